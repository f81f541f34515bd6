//! Editing in a plain text area, for programs that were written against version 0.1. Positions count UTF-16 units.

use std::ops::Range;

use faultline_kit::PROGRAM_PLACE;
use faultline_sim::view::SceneNode;
use faultline_sim::{NodeId, Panel, Scene, Value};

/// One level of indentation.
const LEVEL: &str = "    ";

/// The line of its program that a node has reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// The node.
    pub node: NodeId,
    /// The line, starting at 1.
    pub line: Option<usize>,
    /// The error that stopped the node at that line, if any.
    pub error: Option<String>,
}

/// Returns where each node of a scene is.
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

/// An edit: `new` replaces the range `replaced`, and then the range `marked` is selected.
#[derive(Debug, PartialEq, Eq)]
pub struct Change {
    /// The range that is replaced.
    pub replaced: Range<usize>,
    /// The replacement.
    pub new: String,
    /// The selection afterwards.
    pub marked: Range<usize>,
}

/// Starts a new line with the same indentation as the current line, or with one more level if the current line ends in
/// a colon.
pub fn new_line(text: &str, marked: Range<usize>) -> Change {
    let before = until(text, marked.start);
    let line = before.rsplit('\n').next().unwrap_or_default();
    let code = line.split('#').next().unwrap_or_default();
    let indentation = &line[..line.len() - line.trim_start().len()];
    let deeper = if code.trim_end().ends_with(':') { LEVEL } else { "" };
    typed(marked, format!("\n{indentation}{deeper}"))
}

/// Indents the selected lines. Without a selection, inserts spaces up to the next indentation level.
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

/// Removes one level of indentation from the selected lines, or from the cursor's line.
pub fn outdent(text: &str, marked: Range<usize>) -> Change {
    each_line(text, marked, |line| {
        let blanks = line.chars().take(LEVEL.len()).take_while(|c| *c == ' ').count();
        line.strip_prefix('\t').unwrap_or(&line[blanks..]).to_string()
    })
}

/// Puts the cursor after the new text.
fn typed(replaced: Range<usize>, new: String) -> Change {
    let end = replaced.start + units(&new);
    Change { replaced, new, marked: end..end }
}

/// Changes every line that the selection touches, and keeps the selection or the cursor.
fn each_line(text: &str, marked: Range<usize>, change: impl Fn(&str) -> String) -> Change {
    let before = until(text, marked.start);
    let from = before.rfind('\n').map_or(0, |place| place + 1);
    let inside = until(text, marked.end);

    // A selection that ends at the start of a line does not include that line.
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

/// Returns the text before a position.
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
