//! The text that learners write for the nodes: where it runs, and what keys do to it in an editor.
//!
//! Places in a text are counted as browsers count them, in units of UTF-16.

use std::ops::Range;

use faultline_kit::PROGRAM_PLACE;
use faultline_sim::view::SceneNode;
use faultline_sim::{NodeId, Panel, Scene, Value};

/// What one level of a Python text is set in by.
const LEVEL: &str = "    ";

/// Where a node is in its program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    pub node: NodeId,
    /// The line that it is in, from 1 upward.
    pub line: Option<usize>,
    /// Why it has stopped there, if it has.
    pub error: Option<String>,
}

/// Where each node of a scene is.
pub fn places(scene: &Scene) -> Vec<Place> {
    let place = |node: &SceneNode| {
        let line = node.panels.iter().find_map(|panel| match panel {
            Panel::Table { title: PROGRAM_PLACE, rows, .. } => match rows.last()?.first()? {
                Value::Number(line) => usize::try_from(*line).ok(),
                _ => None,
            },
            _ => None,
        });
        let error = node.view.fields.iter().find_map(|field| match &field.value {
            Value::Text(why) if field.name == "error" => Some(why.clone()),
            _ => None,
        });
        Place { node: node.id, line, error }
    };
    scene.nodes.iter().map(place).collect()
}

/// What a key changes in a text: `new` takes the place of what was in `replaced`, and then `marked` is marked.
#[derive(Debug, PartialEq, Eq)]
pub struct Change {
    pub replaced: Range<usize>,
    pub new: String,
    pub marked: Range<usize>,
}

/// Enter: the next line is set in like this one, and one level more after a colon.
pub fn new_line(text: &str, marked: Range<usize>) -> Change {
    let before = until(text, marked.start);
    let line = before.rsplit('\n').next().unwrap_or_default();
    let code = line.split('#').next().unwrap_or_default();
    let set_in = &line[..line.len() - line.trim_start().len()];
    let deeper = if code.trim_end().ends_with(':') { LEVEL } else { "" };
    typed(marked, format!("\n{set_in}{deeper}"))
}

/// Tab: sets the marked lines in by one level; without any, goes on to the next level.
pub fn indent(text: &str, marked: Range<usize>) -> Change {
    if marked.is_empty() {
        let line = until(text, marked.start).rsplit('\n').next().unwrap_or_default();
        let column = line.chars().count() % LEVEL.len();
        return typed(marked, LEVEL[column..].to_string());
    }
    each_line(
        text,
        marked,
        |line| if line.is_empty() { String::new() } else { format!("{LEVEL}{line}") },
    )
}

/// Shift+Tab: takes one level from the lines that are marked, or from the one with the cursor.
pub fn outdent(text: &str, marked: Range<usize>) -> Change {
    each_line(text, marked, |line| {
        let blanks = line.chars().take(LEVEL.len()).take_while(|c| *c == ' ').count();
        line.strip_prefix('\t').unwrap_or(&line[blanks..]).to_string()
    })
}

/// The cursor stands behind what was typed.
fn typed(replaced: Range<usize>, new: String) -> Change {
    let end = replaced.start + units(&new);
    Change { replaced, new, marked: end..end }
}

/// Changes all lines that something marked is in. They stay marked, or the cursor where it was in its line.
fn each_line(text: &str, marked: Range<usize>, change: impl Fn(&str) -> String) -> Change {
    let before = until(text, marked.start);
    let from = before.rfind('\n').map_or(0, |place| place + 1);
    let inside = until(text, marked.end);
    // A mark that ends at the start of a line does not mean that line.
    let inside =
        if marked.is_empty() { inside } else { inside.strip_suffix('\n').unwrap_or(inside) };
    let to = text[inside.len()..].find('\n').map_or(text.len(), |place| inside.len() + place);
    let old = &text[from..to];
    let new = old.split('\n').map(change).collect::<Vec<_>>().join("\n");
    let start = units(&text[..from]);
    let replaced = start..start + units(old);
    let end = start + units(&new);
    let marked = if marked.is_empty() {
        let cursor = (marked.start + units(&new)).saturating_sub(units(old)).clamp(start, end);
        cursor..cursor
    } else {
        start..end
    };
    Change { replaced, new, marked }
}

/// The text up to a place.
fn until(text: &str, place: usize) -> &str {
    let mut passed = 0;
    let end = text.char_indices().find(|(_, c)| {
        passed += c.len_utf16();
        passed > place
    });
    end.map_or(text, |(end, _)| &text[..end])
}

fn units(text: &str) -> usize {
    text.chars().map(char::len_utf16).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The text after a key, with `|` where the cursor or the ends of the mark are.
    fn after(key: fn(&str, Range<usize>) -> Change, text: &str) -> String {
        let marks: Vec<usize> = text.match_indices('|').map(|(at, _)| units(&text[..at])).collect();
        let text = text.replace('|', "");
        let marked = marks[0]..marks.get(1).map_or(marks[0], |end| end - 1);
        let Change { replaced, new, marked } = key(&text, marked);
        let (start, end) = (until(&text, replaced.start), until(&text, replaced.end));
        let text = [start, &new, &text[end.len()..]].concat();
        let (first, second) = (until(&text, marked.start).len(), until(&text, marked.end).len());
        let mark = if first == second { "" } else { "|" };
        format!("{}|{}{mark}{}", &text[..first], &text[first..second], &text[second..])
    }

    #[test]
    fn a_new_line_is_set_in_like_the_last_and_deeper_after_a_colon() {
        assert_eq!(after(new_line, "    x = 1|"), "    x = 1\n    |");
        assert_eq!(after(new_line, "  if x:  # ✅ so|\ny"), "  if x:  # ✅ so\n      |\ny");
        assert_eq!(after(new_line, "a # b:|"), "a # b:\n|");
    }

    #[test]
    fn tab_goes_on_to_the_next_level_or_sets_lines_in() {
        assert_eq!(after(indent, "|"), "    |");
        assert_eq!(after(indent, "✅ab|"), "✅ab |");
        assert_eq!(after(indent, "a\n|b\n\nc|\nd"), "a\n|    b\n\n    c|\nd");
        assert_eq!(after(indent, "|a\n|b"), "|    a|\nb");
    }

    #[test]
    fn shift_tab_takes_one_level() {
        assert_eq!(after(outdent, "        x|y"), "    x|y");
        assert_eq!(after(outdent, "  |x"), "|x");
        assert_eq!(after(outdent, "|    a\n      b\n\tc|"), "|a\n  b\nc|");
    }
}
