//! Data for the program editor: line annotations such as errors, and the diff against the initial program.

use faultline_kit::Setup;
use faultline_sim::program::{ProgramError, ProgramState};
use faultline_sim::{NodeId, Span, Time, tr, trn};
use serde::Serialize;

/// Number of unchanged lines that are shown before and after a change.
const CONTEXT_LINES: usize = 2;
/// Maximum number of pairs of lines that are compared to find the changes.
const DIFF_COMPARISONS_MAX: usize = 4_000_000;
/// Maximum number of steps to run at time zero while looking for errors at startup.
const START_STEPS_MAX: usize = 100;

/// A highlighted line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LineMark {
    /// The line, starting at 1, or 0 if it is unknown.
    pub line: usize,
    /// The reason why the line is highlighted.
    pub kind: MarkKind,
    /// Short label that names the affected nodes: "n2 stopped here".
    pub label: String,
    /// The error or warning. It is empty if the mark only shows where nodes are waiting.
    pub message: String,
    /// The calls that led to an error, innermost first: the line and its description.
    pub callers: Vec<(usize, String)>,
}

/// The reason for a [`LineMark`]. The variants are in descending order of importance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum MarkKind {
    /// A program has stopped here, or an invariant has failed.
    Error,
    /// The line is valid, but probably contains a bug.
    Warning,
    /// Nodes wait here.
    Waiting,
}

/// Returns the marks for the programs of a run: at most one for each line, the most important first.
pub fn marks(state: &ProgramState) -> Vec<LineMark> {
    let mut found: Vec<(MarkKind, usize, Option<&ProgramError>, Option<NodeId>)> = Vec::new();
    let line_of = |error: &ProgramError| error.line().unwrap_or(0);
    for it in &state.nodes {
        let node = Some(it.node);
        found.extend(it.warning.iter().map(|it| (MarkKind::Warning, line_of(it), Some(it), node)));
        found.extend(match &it.error {
            Some(error) => Some((MarkKind::Error, line_of(error), Some(error), node)),
            None => it.line.map(|line| (MarkKind::Waiting, line, None, node)),
        });
    }

    found.extend(
        state.failed_invariant.iter().map(|it| (MarkKind::Error, line_of(it), Some(it), None)),
    );
    found.sort_by_key(|(kind, line, ..)| (*kind, *line));

    let mut marks: Vec<LineMark> = Vec::new();
    for group in found.chunk_by(|a, b| (a.0, a.1) == (b.0, b.1)) {
        let (kind, line, error, _) = group[0];
        if marks.iter().any(|mark| mark.line == line) {
            continue;
        }

        let nodes: Vec<String> = group.iter().filter_map(|it| Some(it.3?.to_string())).collect();
        let label = match (kind, nodes.len()) {
            (_, 0) => tr!("invariant failed").to_string(),
            (MarkKind::Warning, _) => tr!("warning").to_string(),
            (MarkKind::Error, _) => trn!(
                nodes.len(),
                "{nodes} stopped here",
                "{nodes} stopped here",
                nodes = nodes.join(", ")
            ),
            (MarkKind::Waiting, count) => {
                trn!(count, "{nodes} is here", "{nodes} are here", nodes = nodes.join(", "))
            }
        };

        let callers =
            error.iter().flat_map(|error| error.frames.iter().rev().skip(1)).map(|frame| {
                let line = frame.line;
                match &frame.function {
                    Some(function) => (line, tr!("Called from line {line}, in {function}()")),
                    None => (line, tr!("Called from line {line}")),
                }
            });

        let message = error.map(|error| error.message.clone()).unwrap_or_default();
        marks.push(LineMark { line, kind, label, message, callers: callers.collect() });
    }
    marks
}

/// Returns the errors and warnings that a program has as soon as it starts, such as a syntax error.
pub fn marks_at_start(setup: &Setup) -> Vec<LineMark> {
    let Ok(mut run) = setup.start() else { return Vec::new() };
    for _ in 0..START_STEPS_MAX {
        let has_failed = !run.violations().is_empty();
        if has_failed || run.next_at() != Some(Time::ZERO) || !run.skip() {
            break;
        }
    }

    let mut marks = run.program().map(|state| marks(&state)).unwrap_or_default();
    marks.retain(|mark| mark.kind == MarkKind::Error);
    marks.iter_mut().for_each(|mark| mark.label = tr!("error").into());
    marks
}

/// Returns the warnings about a program after its first second, each once.
pub fn warnings(setup: &Setup) -> Vec<ProgramError> {
    let Ok(mut run) = setup.start() else { return Vec::new() };
    faultline_kit::run_until(run.as_mut(), Time::ZERO + Span::from_secs(1));
    let nodes = run.program().map(|state| state.nodes).unwrap_or_default();
    let mut warnings = Vec::new();
    for warning in nodes.into_iter().filter_map(|node| node.warning) {
        if !warnings.contains(&warning) {
            warnings.push(warning);
        }
    }
    warnings
}

/// Returns marks as the JSON that `assets/editor/marks.js` reads.
pub fn marks_as_json(marks: &[LineMark]) -> String {
    serde_json::to_string(marks).expect("marks are plain data")
}

/// A line in the comparison of two texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiffLine<'a> {
    /// An unchanged line near a change, with its number in the new text.
    Same(usize, &'a str),
    /// A line of the new text only, with its number.
    Added(usize, &'a str),
    /// A line of the old text only.
    Removed(&'a str),
    /// Unchanged lines that are left out.
    Gap,
}

/// Returns the changes from `old` to `new`, with a few unchanged lines around each change. White space at line ends is
/// ignored.
pub fn changes<'a>(old: &'a str, new: &'a str) -> Vec<DiffLine<'a>> {
    let lines = |text: &'a str| text.trim_end().lines().map(str::trim_end).collect::<Vec<_>>();
    let old = lines(old);
    let new = lines(new);
    let compared = if old.len().saturating_mul(new.len()) <= DIFF_COMPARISONS_MAX {
        diff::slice(&old, &new)
    } else {
        old.iter().map(diff::Result::Left).chain(new.iter().map(diff::Result::Right)).collect()
    };

    let mut shown = Vec::new();
    let mut number = 0;
    for (index, line) in compared.iter().enumerate() {
        let near = &compared
            [index.saturating_sub(CONTEXT_LINES)..compared.len().min(index + CONTEXT_LINES + 1)];
        let is_near_change = near.iter().any(|it| !matches!(it, diff::Result::Both(..)));
        number += usize::from(!matches!(line, diff::Result::Left(_)));
        match line {
            diff::Result::Left(text) => shown.push(DiffLine::Removed(text)),
            diff::Result::Right(text) => shown.push(DiffLine::Added(number, text)),
            diff::Result::Both(text, _) if is_near_change => {
                shown.push(DiffLine::Same(number, text))
            }
            diff::Result::Both(..) if shown.last().is_none_or(|last| *last == DiffLine::Gap) => {}
            diff::Result::Both(..) => shown.push(DiffLine::Gap),
        }
    }

    shown.pop_if(|last| *last == DiffLine::Gap);
    shown
}

#[cfg(test)]
mod tests {
    use faultline_sim::program::{Frame, NodeProgram};

    use super::*;

    #[test]
    fn nodes_on_the_same_source_line_share_a_marker_that_prioritizes_errors() {
        let frame = |line, function: &str| Frame { line, function: Some(function.into()) };
        let error = ProgramError {
            message: "KeyError: 3".into(),
            frames: vec![frame(9, "start"), frame(4, "vote")],
        };

        let node = |number, line, error: Option<&ProgramError>| NodeProgram {
            node: NodeId::new('n', number),
            line: Some(line),
            error: error.cloned(),
            warning: None,
        };

        let nodes =
            vec![node(1, 7, None), node(2, 4, Some(&error)), node(3, 7, None), node(4, 4, None)];
        let state = ProgramState {
            nodes,
            failed_invariant: None,
            output: Default::default(),
            omitted_lines: 0,
        };

        let marks = marks(&state);
        let labels: Vec<_> = marks.iter().map(|mark| (mark.line, mark.label.as_str())).collect();
        assert_eq!(labels, [(4, "n2 stopped here"), (7, "n1, n3 are here")]);
        assert_eq!(marks[0].callers, [(9, "Called from line 9, in start()".to_string())]);
    }

    #[test]
    fn diff_has_line_numbers_and_two_lines_of_context() {
        use DiffLine::{Added, Gap, Removed, Same};
        let shown = changes("a\nb\nc\nd\ne\nf\ng\nh", "A\nb\nc\nd\ne\nf\ng \nh\ni\n");
        let start = [Removed("a"), Added(1, "A"), Same(2, "b"), Same(3, "c"), Gap];
        assert_eq!(shown, [&start[..], &[Same(7, "g"), Same(8, "h"), Added(9, "i")]].concat());
        assert_eq!(changes("a\nb", "a \nb\n\n"), []);
    }
}
