//! Static checks of a parsed script: an invalid setup, and lines that can never run as written.

use faultline_kit::{Lab, Run, Setup, catalogue};
use faultline_sim::{Input, NodeId, Time};

use super::action::{ParseError, Word};
use super::message_pattern::check_messages;
use super::parse::parse_node_id;
use super::{
    Action, Line, Party, Predicate, Script, ScriptError, Trigger, clean, read_with, values,
};
use crate::explain::names::placeholders::check_placeholders;

/// A parsed script and the findings of the static checks.
#[derive(Clone, Debug)]
pub struct Reviewed {
    /// The parsed script.
    pub script: Script,
    /// At most one finding per line, in line order.
    pub findings: Vec<Finding>,
}

/// A line that can never run as written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The location and description of the problem.
    pub error: ScriptError,
    /// Whether the action refers to a node that does not exist, which makes playing the script pointless. If this is
    /// false, the script can be played, but the line does not do what it appears to.
    pub is_fatal: bool,
}

/// Parses a script and checks it against its lab without playing it. Returns the first syntax error, or else at most
/// one finding per line.
pub fn check(text: &str) -> Vec<ScriptError> {
    match review(text, &catalogue::labs()) {
        Ok(reviewed) => reviewed.findings.into_iter().map(|finding| finding.error).collect(),
        Err(error) => vec![error],
    }
}

/// Parses a script for one of `labs` and checks it without playing it. Fails on a syntax error or an invalid setup.
pub fn review(text: &str, labs: &[&'static Lab]) -> Result<Reviewed, ScriptError> {
    let script = read_with(text, labs)?;
    let findings = find(&script, text)?;
    Ok(Reviewed { script, findings })
}

/// Finds the lines of `script` that cannot run as written. `text` is the source that `script` was parsed from. The
/// script's setup may have been changed after parsing.
pub fn find(script: &Script, text: &str) -> Result<Vec<Finding>, ScriptError> {
    let run = started_run(&script.setup).map_err(|message| ScriptError::new(1, 1, message))?;

    let mut timeline = TimingChecker::default();
    let mut findings = Vec::new();
    let programs = run.program().map(|state| state.nodes).unwrap_or_default();
    if let Some(error) = programs.into_iter().find_map(|node| node.error) {
        let mut program = clean::lines(text).filter(|line| line.program_line().is_some());
        let line =
            error.line().and_then(|line| program.nth(line - 1)).map_or(1, |line| line.number);
        let error = ScriptError {
            line,
            column: 1,
            message: format!("the program stops at once: {}", error.message),
        };
        findings.push(Finding { error, is_fatal: false });
    }

    let mut typed = clean::lines(text);
    for line in &script.lines {
        let Some(typed) = typed.find(|typed| typed.number == line.number) else { break };
        let words = typed.words();
        let late = timeline.check_timing(line, &words);
        let fatal = unknown_node_error(line, &words, &*run, script.setup.lab());
        let is_fatal = fatal.is_some();

        let found = fatal
            .or_else(|| {
                let (is_expected, message) = condition_error(line, script.setup.lab(), &*run)?;
                let keyword = words
                    .iter()
                    .position(|it| !is_expected || it.text.eq_ignore_ascii_case("expect"));
                Some(ParseError {
                    column: keyword.and_then(|it| words.get(it + 1)).map_or(1, |it| it.column),
                    message,
                })
            })
            .or_else(|| {
                let Action::Say(text) = &line.act else { return None };
                let column = words.iter().find(|it| it.text.contains(['{', '}']))?.column;
                Some(ParseError {
                    column,
                    message: check_placeholders(text, script.setup.lab()).err()?,
                })
            })
            .or_else(|| {
                let Action::Input(template) = &line.act else { return None };
                let message = check_messages(template, script.setup.lab(), &*run).err()?;
                Some(ParseError { column: words.get(1).map_or(1, |word| word.column), message })
            })
            .or_else(|| rejected_request_error(line, &words, run.as_ref()))
            .or(late);

        if let Some(ParseError { column, message }) = found {
            let error = ScriptError::new(line.number, column, message);
            findings.push(Finding { error, is_fatal });
        }
        if timeline.record_stop(line) {
            break;
        }
    }
    Ok(findings)
}

/// Tracks when a script's lines run, as far as the text alone determines it.
#[derive(Default)]
struct TimingChecker {
    /// The earliest time at which the previous line can run.
    earliest_time: Time,
    /// The line number of the `stop` that ends the run.
    stop_line: Option<usize>,
}

impl TimingChecker {
    /// Returns an error if a line is scheduled earlier than the previous line, or if it follows a `stop`.
    fn check_timing(&mut self, line: &Line, words: &[Word<'_>]) -> Option<ParseError> {
        let column = words.first().map_or(1, |word| word.column);
        if let Some(stop) = self.stop_line {
            let message =
                format!("the run ends at the `stop` in line {stop}: nothing after it runs");
            return Some(ParseError { column, message });
        }

        match line.trigger {
            Trigger::At(time) if time < self.earliest_time => {
                let before = self.earliest_time;
                let after = faultline_sim::Span(time.0).to_script();
                let message = format!(
                    "{after} is before the line above, which runs at {before}; did you mean +{after}?"
                );
                return Some(ParseError { column, message });
            }
            Trigger::At(time) => self.earliest_time = time,
            Trigger::After(span) => self.earliest_time = self.earliest_time + span,
            Trigger::Before(_) | Trigger::When(_) | Trigger::Every(_) => {}
        }
        None
    }

    /// Records `line` if it is a `stop`. Returns true if an earlier line was a `stop`. In that case, the lines after
    /// `line` need no further errors.
    fn record_stop(&mut self, line: &Line) -> bool {
        let over = self.stop_line.is_some();
        if line.act == Action::Stop && !matches!(line.trigger, Trigger::Every(_)) {
            self.stop_line.get_or_insert(line.number);
        }
        over
    }
}

fn unknown_node_error(
    line: &Line,
    words: &[Word<'_>],
    run: &dyn Run,
    lab: &Lab,
) -> Option<ParseError> {
    let Action::Input(template) = &line.act else { return None };
    let is_selector = |word: &String| word == "it" || lab.all_selectors().any(|it| it.name == word);
    let arguments = template
        .words()
        .filter(|word| !is_selector(word) && template.fixed() != Some(&Input::HealAll));
    let named = arguments.filter_map(|word| parse_node_id(lab, &word).ok());
    let (unknown, message) =
        named.into_iter().find_map(|it| Some((it, Party::Node(it).check(run).err()?)))?;

    // One word may hold several nodes, as in `n1|n2`, and one name may span two words, as in `node 1`.
    let mut pairs = words.iter().zip(words.iter().skip(1).map(Some).chain([None]));
    let position = pairs.find(|(word, next)| {
        let two = next.map(|next| format!("{} {}", word.text, next.text));
        let mut parts = word.text.split(['|', ':', ',', '/']).chain(two.as_deref());
        parts.any(|part| values::node(part) == Ok(unknown) || NodeId::named(part) == Some(unknown))
    });
    Some(ParseError { column: position.map_or(1, |(word, _)| word.column), message })
}

/// Starts a run, and lets its nodes start.
pub fn started_run(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let mut run = setup.start()?;
    while run.next_at() == Some(Time::ZERO) {
        run.skip();
    }
    Ok(run)
}

/// Returns an error for each line whose condition has an unknown name or an impossible value. Such a script can be
/// played, but it checks nothing there.
pub fn condition_errors(script: &Script) -> Vec<ScriptError> {
    let Ok(run) = started_run(&script.setup) else { return Vec::new() };
    let error = |line: &Line| {
        let (_, message) = condition_error(line, script.setup.lab(), &*run)?;
        Some(ScriptError::new(line.number, 1, message))
    };
    script.lines.iter().filter_map(error).collect()
}

/// Returns the error of a line's first invalid condition, and whether that is its expectation.
fn condition_error(line: &Line, lab: &'static Lab, run: &dyn Run) -> Option<(bool, String)> {
    let mut conditions = line.conditions().into_iter().zip([false, true]);
    conditions.find_map(|(it, is_expected)| {
        Some((is_expected, Predicate::new(it?, lab).check(run).err()?))
    })
}

/// Returns an error if the lab rejects the lab-specific command or fault in `line`.
fn rejected_request_error(line: &Line, words: &[Word<'_>], run: &dyn Run) -> Option<ParseError> {
    let Action::Input(template) = &line.act else { return None };
    let input = template.fixed()?;
    let (Input::Command(node, request) | Input::Fault(node, request)) = input else { return None };

    let mut message = run.snapshot().apply(input).err()?.0;
    // Suggest `put x 1` for `put x=1`.
    let with_spaces = request.replace(['=', ','], " ");
    let with_spaces = with_spaces.split_whitespace().collect::<Vec<_>>().join(" ");
    let suggestion = match input {
        Input::Command(..) => Input::Command(*node, with_spaces.clone()),
        _ => Input::Fault(*node, with_spaces.clone()),
    };

    if with_spaces != *request
        && !message.contains(&with_spaces)
        && run.snapshot().apply(&suggestion).is_ok()
    {
        message = format!("{message}; did you mean `{with_spaces}`?");
    }

    // The command or fault extends to the end of the line.
    let first = words.len().saturating_sub(request.split(' ').count());
    Some(ParseError { column: words.get(first).map_or(1, |word| word.column), message })
}
