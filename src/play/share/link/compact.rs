//! A compact encoding of script lines that needs no escaping in a URL.
//!
//! Common actions have a one-letter code: `k1@1000` is `1s crash n1`. The letter is followed by nodes or a message. A
//! digit is a server (`1` is n1), other nodes use their names (`c1`, `n12`), and `.` separates them where necessary. A
//! message is its number (`17` is m17). The trigger follows the `@`: a time in milliseconds, `+` and a delay in
//! milliseconds, or a position such as `s54`. Any other line is written in full, with `_` for each space.
//!
//! | code | action | code | action |
//! |---|---|---|---|
//! | `k1` | crash n1 | `p12-345` | partition n1 n2 \| n3 n4 n5 |
//! | `r1` | restart n1 | `d17` | drop m17 |
//! | `w1` | wipe n1 | `u17` | duplicate m17 |
//! | `z1` | pause n1 | `q17` | hurry m17 |
//! | `y1` | resume n1 | `b17` | corrupt m17 |
//! | `x12` | cut n1 n2 | `h12` | heal n1 n2 |
//! | `e` | stop | `h` | heal all |

use crate::script::{Action, LINES_MAX, Line, Trigger, read_line};
use faultline_kit::Lab;
use faultline_sim::{Input, MsgId, NodeId, Span, Time, tr};

/// Encodes script lines, separated by `~`.
pub fn write(lines: &[Line]) -> String {
    let pieces: Vec<String> = lines
        .iter()
        .map(|line| encode_short_code(line).unwrap_or_else(|| encode_full_line(line)))
        .collect();
    pieces.join("~")
}

/// Decodes script lines. Returns the valid lines, and a notice for each invalid line.
pub fn read(text: &str, lab: &'static Lab) -> (Vec<Line>, Vec<String>) {
    let mut lines = Vec::new();
    let mut notices = Vec::new();
    for (index, piece) in split_escaped(text).into_iter().enumerate() {
        if index == LINES_MAX {
            notices.push(tr!("the link has more than {LINES_MAX} actions; the rest are left out"));
            break;
        }

        let piece = restore_plus_signs(&piece);
        let written = expand_short_code(&piece).unwrap_or_else(|| decode_full_line(&piece));
        match read_line(&written, lab) {
            // Line 1 of the resulting script is its setup.
            Ok(line) => lines.push(Line { number: lines.len() + 2, ..line }),
            Err(why) => notices
                .push(tr!("action {number} of the link, `{written}`: {why}", number = index + 1)),
        }
    }
    (lines, notices)
}

// ---- writing ----

fn encode_full_line(line: &Line) -> String {
    let mut piece = String::new();
    for c in line.to_string().chars() {
        match c {
            ' ' => piece.push('_'),
            '_' | '~' | '!' => piece.extend(['!', c]),
            _ => piece.push(c),
        }
    }
    piece
}

fn encode_short_code(line: &Line) -> Option<String> {
    let trigger_text = match &line.trigger {
        Trigger::At(time) => format_ms(time.0),
        Trigger::After(span) => format!("+{}", format_ms(span.0)),
        Trigger::Before(step) => format!("s{step}"),
        Trigger::When(_) | Trigger::Every(_) => return None,
    };

    let act = match &line.act {
        Action::Stop => "e".to_string(),
        Action::Input(template) => encode_input(template.fixed()?)?,
        Action::Expect(_) | Action::Say(_) => return None,
    };
    Some(format!("{act}@{trigger_text}"))
}

fn encode_input(input: &Input) -> Option<String> {
    let of_nodes = |letter: char, list: &[NodeId]| Some(format!("{letter}{}", encode_nodes(list)?));
    let of_message = |letter: char, msg: &MsgId| Some(format!("{letter}{}", &msg.to_string()[1..]));

    match input {
        Input::Crash(node) => of_nodes('k', &[*node]),
        Input::Restart(node) => of_nodes('r', &[*node]),
        Input::Wipe(node) => of_nodes('w', &[*node]),
        Input::Pause(node) => of_nodes('z', &[*node]),
        Input::Resume(node) => of_nodes('y', &[*node]),
        Input::Cut(from, to) => of_nodes('x', &[*from, *to]),
        Input::Heal(from, to) => of_nodes('h', &[*from, *to]),
        Input::HealAll => Some("h".into()),
        Input::Partition(groups) => {
            let groups: Vec<String> =
                groups.iter().map(|group| encode_nodes(group)).collect::<Option<_>>()?;
            Some(format!("p{}", groups.join("-")))
        }
        Input::Drop(msg) => of_message('d', msg),
        Input::Duplicate(msg) => of_message('u', msg),
        Input::Hurry(msg) => of_message('q', msg),
        Input::Corrupt(msg) => of_message('b', msg),
        Input::Slow(..)
        | Input::SlowDisk(..)
        | Input::Skew(..)
        | Input::Link(..)
        | Input::Delay(..)
        | Input::FireTimer(..)
        | Input::Command(..)
        | Input::Fault(..)
        | Input::Set(..) => None,
    }
}

/// Formats microseconds as milliseconds, without trailing zeros.
pub(super) fn format_ms(us: u64) -> String {
    let whole = us / 1_000;
    let rest = us % 1_000;
    if rest == 0 {
        return whole.to_string();
    }
    let decimals = format!("{rest:03}");
    format!("{whole}.{}", decimals.trim_end_matches('0'))
}

/// Encodes a list of nodes. Named nodes have no short form.
fn encode_nodes(list: &[NodeId]) -> Option<String> {
    let mut text = String::new();
    for node in list {
        let name = node.to_string();
        let bare = name.strip_prefix('n').filter(|digits| digits.len() == 1);
        let needs_separator = bare.is_some() && ends_with_node_name(&text);
        if needs_separator {
            text.push('.');
        }
        text.push_str(bare.unwrap_or(&name));
    }

    (!list.iter().any(|node| node.is_named())).then_some(text)
}

/// Returns whether `text` ends with a full node name, so that another digit would be read as part of its number.
fn ends_with_node_name(text: &str) -> bool {
    let before = text.trim_end_matches(|c: char| c.is_ascii_digit());
    before.len() < text.len() && before.ends_with(|c: char| c.is_ascii_lowercase())
}

// ---- reading ----

/// Splits at each unescaped `~`, leaving the escapes in place.
fn split_escaped(text: &str) -> Vec<String> {
    let mut pieces = vec![String::new()];
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        let piece = pieces.last_mut().expect("the list starts with one piece");
        match c {
            '~' => pieces.push(String::new()),
            '!' => {
                piece.push('!');
                piece.extend(chars.next());
            }
            _ => piece.push(c),
        }
    }

    pieces.retain(|piece| !piece.is_empty());
    pieces
}

/// Restores any `+` that was decoded as a space in transit. A handwritten line, with real spaces and no `_`, is left
/// alone.
fn restore_plus_signs(piece: &str) -> String {
    let mut before = '_';
    let mut chars = piece.chars().peekable();
    let short = piece.contains(['_', '@']);
    let mut written = String::new();
    while let Some(c) = chars.next() {
        let lost = short
            && c == ' '
            && "_@".contains(before)
            && chars.peek().is_some_and(char::is_ascii_digit);
        written.push(if lost { '+' } else { c });
        before = c;
    }
    written
}

/// Decodes a line that was written in full.
fn decode_full_line(piece: &str) -> String {
    let mut line = String::new();
    let mut chars = piece.chars();
    while let Some(c) = chars.next() {
        match c {
            '_' => line.push(' '),
            '!' => line.extend(chars.next()),
            _ => line.push(c),
        }
    }
    line
}

/// Expands a one-letter code into a script line, or returns `None` if the piece is not in that form.
fn expand_short_code(piece: &str) -> Option<String> {
    let (act, trigger_text) = piece.split_once('@')?;
    let mut chars = act.chars();
    let letter = chars.next()?;
    let rest = chars.as_str();
    let one_word = |word: &str| Some(format!("{word} {}", decode_nodes(rest)?));
    let message = |word: &str| {
        let digits = !rest.is_empty() && rest.bytes().all(|byte| byte.is_ascii_digit());
        digits.then(|| format!("{word} m{rest}"))
    };

    let act = match (letter, rest) {
        ('e', "") => "stop".to_string(),
        ('h', "") => "heal all".to_string(),
        ('k', _) => one_word("crash")?,
        ('r', _) => one_word("restart")?,
        ('w', _) => one_word("wipe")?,
        ('z', _) => one_word("pause")?,
        ('y', _) => one_word("resume")?,
        ('x', _) => one_word("cut")?,
        ('h', _) => one_word("heal")?,
        ('p', _) => {
            let groups: Option<Vec<String>> = rest.split('-').map(decode_nodes).collect();
            format!("partition {}", groups?.join(" | "))
        }
        ('d', _) => message("drop")?,
        ('u', _) => message("duplicate")?,
        ('q', _) => message("hurry")?,
        ('b', _) => message("corrupt")?,
        _ => return None,
    };

    Some(format!("{} {act}", decode_trigger(trigger_text)?))
}

/// Expands an encoded node list into names separated by spaces.
fn decode_nodes(text: &str) -> Option<String> {
    let mut names: Vec<String> = Vec::new();
    let mut open = false;
    for c in text.chars() {
        match c {
            'a'..='z' => {
                names.push(c.to_string());
                open = true;
            }
            '0'..='9' if open => names.last_mut()?.push(c),
            '0'..='9' => names.push(format!("n{c}")),
            '.' => open = false,
            _ => return None,
        }
    }

    (!names.is_empty()).then(|| names.join(" "))
}

fn decode_trigger(trigger_text: &str) -> Option<String> {
    if let Some(step) = trigger_text.strip_prefix('s') {
        return Some(format!("@{step}"));
    }

    let (sign, number) = match trigger_text.strip_prefix('+') {
        Some(number) => ("+", number),
        None => ("", trigger_text),
    };
    let us = format!("{number}ms").parse::<Span>().ok()?.0;
    Some(match sign {
        "" => Time(us).to_script(),
        _ => format!("+{}", Span(us).to_script()),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn encoded_node_list_has_separators_only_where_ambiguous() {
        let list: Vec<NodeId> =
            ["n1", "c1", "n2", "n12", "n3", "n4"].map(|name| name.parse().unwrap()).to_vec();
        assert_eq!(encode_nodes(&list).unwrap(), "1c1.2n12.34");
        assert_eq!(decode_nodes("1c1.2n12.34").unwrap(), "n1 c1 n2 n12 n3 n4");
    }

    #[test]
    fn short_codes_expand_to_script_lines() {
        for (piece, line) in [
            ("k1@1000", "1.000s crash n1"),
            ("p12-345c1@1700.5", "1.700500s partition n1 n2 | n3 n4 n5 c1"),
            ("h@+50", "+50ms heal all"),
            ("x12@s54", "@54 cut n1 n2"),
            ("d17@0", "0.000s drop m17"),
            ("e@2000", "2.000s stop"),
        ] {
            assert_eq!(expand_short_code(piece).as_deref(), Some(line));
        }

        for piece in ["", "k", "k1", "k@1000", "k1@", "g1@1000", "d@5", "1s_crash_n1"] {
            assert_eq!(expand_short_code(piece), None, "{piece}");
        }
    }

    #[test]
    fn separators_can_be_escaped() {
        assert_eq!(decode_full_line("1s_set_heartbeat!_ms_50"), "1s set heartbeat_ms 50");
        assert_eq!(split_escaped("a!~b~c!!~d"), ["a!~b", "c!!", "d"]);
        assert_eq!(decode_full_line("a!~b"), "a~b");
    }
}
