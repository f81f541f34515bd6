//! Static checks of a parsed script: an invalid setup, and lines that can never run as written.

use faultline_kit::{Lab, Run, catalogue};
use faultline_sim::{Input, NodeId, Time};

use super::action::{ParseError, Word};
use super::parse::parse_node_id;
use super::{
    Action, Condition, Line, Party, Script, ScriptError, Trigger, clean, read_with, suggest, values,
};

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
    /// Whether the line refers to a node that does not exist, which makes playing the script pointless. If this is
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
    let run = script.setup.start();
    let mut run = run.map_err(|message| ScriptError { line: 1, column: 1, message })?;
    while run.next_at() == Some(Time::ZERO) {
        run.skip();
    }
    let nodes: Vec<NodeId> = run.scene().nodes.iter().map(|node| node.id).collect();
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
        let fatal = unknown_node_error(line, &words, &nodes, script.setup.lab());
        let is_fatal = fatal.is_some();
        let found = fatal
            .or_else(|| unknown_message_kind_error(line, &words, run.kinds()))
            .or_else(|| rejected_request_error(line, &words, run.as_ref()))
            .or(late);
        if let Some(ParseError { column, message }) = found {
            let error = ScriptError { line: line.number, column, message };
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
                let (before, after) = (self.earliest_time, faultline_sim::Span(time.0).to_script());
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
    nodes: &[NodeId],
    lab: &Lab,
) -> Option<ParseError> {
    let mut named = Vec::new();
    match &line.trigger {
        Trigger::When(condition) | Trigger::Every(condition) => {
            collect_condition_nodes(condition, &mut named)
        }
        Trigger::At(_) | Trigger::After(_) | Trigger::Before(_) => {}
    }
    match &line.act {
        Action::Input(template) => {
            let is_selector =
                |word: &String| word == "it" || lab.all_selectors().any(|it| it.name == word);
            let words = template
                .words()
                .filter(|word| !is_selector(word) && template.fixed() != Some(&Input::HealAll));
            named.extend(words.filter_map(|word| parse_node_id(lab, &word).ok()))
        }
        Action::Expect(condition) => collect_condition_nodes(condition, &mut named),
        Action::Say(_) | Action::Stop => {}
    }
    let unknown = named.into_iter().find(|name| !nodes.iter().any(|node| name.covers(*node)))?;
    let known: Vec<String> = nodes.iter().map(NodeId::to_string).collect();
    let twin = nodes.iter().find(|node| node.number() == unknown.number());
    let message = match twin.filter(|_| !nodes.iter().any(|node| node.letter() == unknown.letter()))
    {
        Some(twin) => format!("there is no {unknown} here; did you mean {twin}?"),
        None if unknown.is_named()
            && let Some(suggestion) =
                suggest::nearest_match(&unknown.to_string(), known.iter().map(String::as_str)) =>
        {
            format!("there is no {unknown} here; did you mean {suggestion}?")
        }
        None => format!("there is no {unknown} here; there are {}", known.join(", ")),
    };
    // One word may hold several nodes, as in `n1|n2`, and one name may span two words, as in `node 1`.
    let mut pairs = words.iter().zip(words.iter().skip(1).map(Some).chain([None]));
    let position = pairs.find(|(word, next)| {
        let two = next.map(|next| format!("{} {}", word.text, next.text));
        let mut parts = word.text.split(['|', ':', ',', '/']).chain(two.as_deref());
        parts.any(|part| values::node(part) == Ok(unknown) || NodeId::named(part) == Some(unknown))
    });
    Some(ParseError { column: position.map_or(1, |(word, _)| word.column), message })
}

fn collect_condition_nodes(condition: &Condition, named: &mut Vec<NodeId>) {
    match condition {
        Condition::Sent { from, to, .. } => {
            for party in [from, to] {
                match party {
                    Party::Node(node) => named.push(*node),
                    Party::Anybody | Party::Selector(_) => {}
                }
            }
        }
        Condition::Means(_, node) | Condition::Shows(node, _) => named.push(*node),
        Condition::MeansSome(_) | Condition::Goal(_) | Condition::Verdict(_) => {}
        Condition::Not(condition) => collect_condition_nodes(condition, named),
    }
}

/// Returns an error if a trigger refers to a message kind that the lab never sends.
fn unknown_message_kind_error(
    line: &Line,
    words: &[Word<'_>],
    kinds: &[&'static str],
) -> Option<ParseError> {
    let (Trigger::When(condition) | Trigger::Every(condition)) = &line.trigger else { return None };
    let Condition::Sent { kind, .. } = condition else { return None };
    if kinds.is_empty() || kinds.contains(&kind.as_str()) {
        return None;
    }
    let message = match suggest::did_you_mean(kind, kinds.iter().copied()) {
        suggestion if suggestion.is_empty() => {
            format!("there is no message kind `{kind}`; there are {}", kinds.join(", "))
        }
        suggestion => format!("there is no message kind `{kind}`{suggestion}"),
    };
    let column = words.iter().find(|word| word.text == kind).map_or(1, |word| word.column);
    Some(ParseError { column, message })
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
