//! Splits an outage file into keyword lines and script lines, and passes the script lines to the script parser.

use faultline_kit::{Lab, Setup};
use faultline_play::script::parse::{join_prose, join_words};
use faultline_play::script::{Action, Line, ScriptError, Trigger, clean, read_with};
use faultline_sim::{Span, Time};

use super::super::shift::ALERT_DEADLINE_SECONDS;
use super::{KEYWORDS, unknown_keyword_error};
use crate::bullet::strip_bullet;

/// Maximum size of an outage file, in bytes.
const TEXT_MAX: usize = 200_000;
const LINES_MAX: usize = 2_000;

/// Maximum delay of a script line, in seconds. The delay counts from the start of the run or, if the line belongs to an
/// action, from the time at which that action takes effect.
const LINE_DELAY_SECONDS_MAX: u64 = 2 * ALERT_DEADLINE_SECONDS;

/// The default time of a `do` line.
const DEFAULT_ACTION_TIME: &str = "+0ms ";

/// A line that begins with one of the outage keywords.
pub(super) struct KeywordLine {
    pub line: usize,
    /// The column at which the text after the keyword starts.
    pub column: usize,
    pub keyword: &'static str,
    /// Everything after the keyword.
    pub text: String,
    /// The parsed content of a `do` line. The times count from the moment at which the line's action takes effect.
    pub script_lines: Vec<Line>,
}

/// An outage's lines by kind.
pub(super) struct OutageLines {
    pub setup: Setup,
    pub lab_line: usize,
    /// The script lines outside the actions, with absolute times.
    pub hidden_lines: Vec<Line>,
    pub keyword_lines: Vec<KeywordLine>,
}

pub(super) fn split_outage_lines(
    text: &str,
    labs: &[&'static Lab],
) -> Result<OutageLines, ScriptError> {
    if text.len() > TEXT_MAX || clean::lines(text).count() > LINES_MAX {
        let message = format!("the outage is too long: at most {LINES_MAX} lines and 200 kB");
        return Err(ScriptError::new(1, 1, message));
    }

    // Give the extracted script one line for each line of the file, so that script errors report the file's line
    // numbers.
    let mut script = String::new();
    let mut entries = Vec::new();
    let mut lab_line = None;
    for line in clean::lines(text) {
        let words = line.words();
        let error = |column, message| Err(ScriptError::new(line.number, column, message));
        let (first, rest) = match strip_bullet(&words) {
            [first, rest @ ..] if line.program_line().is_none() => (first, rest),
            _ => {
                script.extend([
                    if line.program_line().is_some() { line.original() } else { "" },
                    "\n",
                ]);
                continue;
            }
        };

        let word = first.text.trim_end_matches(':').to_lowercase();
        match KEYWORDS.into_iter().find(|keyword| *keyword == word) {
            Some(keyword) if rest.is_empty() => {
                return error(first.column, format!("expected a text after `{keyword}`"));
            }
            Some(keyword) => {
                let is_prose = PROSE_KEYWORDS.contains(&keyword);
                let text = if is_prose { join_prose(rest) } else { join_words(rest) };
                if keyword == "do" {
                    script.extend([
                        if text.starts_with('+') { "" } else { DEFAULT_ACTION_TIME },
                        &text,
                    ]);
                }

                let line = line.number;
                let column = rest[0].column;
                let text = text.replace("\\#", "#");
                entries.push(KeywordLine { line, column, keyword, text, script_lines: Vec::new() });
            }
            None if word == "lab" && lab_line.replace(line.number).is_some() => {
                return error(first.column, "an outage has one `lab` line".into());
            }
            None if word.chars().all(char::is_alphabetic) && !SCRIPT_KEYWORDS.contains(&&*word) => {
                return error(first.column, unknown_keyword_error(&word));
            }
            None => script.push_str(line.original()),
        }
        script.push('\n');
    }

    let script = read_with(&script, labs).map_err(|mut error| {
        let entry = entries.iter().find(|entry| entry.line == error.line);
        error.column = entry.map_or(error.column, |entry| entry.column);
        error
    })?;

    let hidden_lines = assign_script_lines(script.lines, &mut entries)?;
    Ok(OutageLines {
        setup: script.setup,
        lab_line: lab_line.unwrap_or(1),
        hidden_lines,
        keyword_lines: entries,
    })
}

/// The keywords that are followed by nothing but a text for readers.
const PROSE_KEYWORDS: [&str; 14] = [
    "about",
    "dashboard",
    "outage",
    "alert",
    "runbook",
    "hint",
    "ask",
    "right",
    "wrong",
    "but",
    "answer",
    "otherwise",
    "fact",
    "model",
];

/// The words with which a script line may begin.
const SCRIPT_KEYWORDS: [&str; 5] = ["lab", "at", "after", "when", "every"];

/// Assigns each `do` entry its script lines, and returns the remaining lines. All times are resolved.
fn assign_script_lines(
    lines: Vec<Line>,
    entries: &mut [KeywordLine],
) -> Result<Vec<Line>, ScriptError> {
    let mut hidden = Vec::new();
    let mut hidden_time = Time::ZERO;

    // The line number of the current `action` entry, and the time of that action's latest script line.
    let mut action = (0, Time::ZERO);
    for line in lines {
        let is_above = |entry: &&KeywordLine| entry.keyword == "action" && entry.line < line.number;
        let own_action = entries.iter().rfind(is_above).map_or(0, |entry| entry.line);
        match entries.iter_mut().find(|entry| entry.line == line.number) {
            Some(entry) => {
                if action.0 != own_action {
                    action = (own_action, Time::ZERO);
                }
                entry.script_lines.push(with_absolute_time(line, &mut action.1)?);
            }
            None => hidden.push(with_absolute_time(line, &mut hidden_time)?),
        }
    }
    Ok(hidden)
}

/// Converts a line's time to an absolute one, and stores that time in `previous`.
fn with_absolute_time(line: Line, previous: &mut Time) -> Result<Line, ScriptError> {
    let error = |message: String| Err(ScriptError::new(line.number, 1, message));
    let time = match line.trigger {
        Trigger::At(time) if time < *previous => {
            return error("this time is earlier than that of the line before it".into());
        }
        Trigger::At(time) => time,
        Trigger::After(span) => *previous + span,
        _ => return error("the lines of an outage have times, such as `15s` or `+1s`".into()),
    };

    if time > Time::ZERO + Span::from_secs(LINE_DELAY_SECONDS_MAX) {
        return error(format!(
            "no shift lasts that long: the latest time is {LINE_DELAY_SECONDS_MAX}s"
        ));
    }
    if matches!(line.act, Action::Expect(_) | Action::Stop) {
        return error(
            "an outage has no `expect` or `stop`: its `goal` decides when it ends".into(),
        );
    }

    *previous = time;
    Ok(Line { trigger: Trigger::At(time), ..line })
}
