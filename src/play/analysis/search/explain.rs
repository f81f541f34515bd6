//! Explains a failing run as its faults and then their effect, in one sentence or in numbered steps.

use faultline_kit::words::{capitalized, format_list, without_full_stop};
use faultline_kit::{Lab, Run};
use faultline_sim::language::{self, translate};
use faultline_sim::{Cause, Input, Latency, Ppm, Reading, Span, Step, Time, msg, tr, trn};

use super::Target;
use super::objective::SearchObjective;
use super::shrink::FailingTrace;
use crate::Rhythm;
use crate::explain::names::labels;
use crate::session::Segment;

/// Maximum number of action kinds that the explanation lists. If there are more kinds, the explanation gives only the
/// number of actions.
const LISTED_ACTION_KINDS_MAX: usize = 4;

/// An action as a noun phrase. Actions of the same kind are merged: "crashes of n1 and n2".
struct ActionPhrase {
    time: Time,
    singular: &'static str,
    plural: &'static str,
    subject: String,
}

/// Real microseconds from one step of a replay to the next.
const STEP_PLAYBACK_US: u64 = 2_000_000;
/// A replay begins this long before its first step.
const REPLAY_LEAD_IN: Span = Span::from_ms(200);

/// A failing run as numbered steps, and the pace of its replay.
#[derive(Clone, Debug, PartialEq)]
pub struct Walkthrough {
    /// The faults in order, and finally their effect, each with its time.
    pub steps: Vec<(Time, String)>,
    /// The time at which the replay begins.
    pub start: Time,
    /// The pacing that gives each step the same time on screen.
    pub rhythm: Option<Rhythm>,
}

impl Walkthrough {
    pub(super) fn new(finding: &FailingTrace, objective: &SearchObjective) -> Walkthrough {
        let lab = finding.trace.setup.lab();
        let (phrases, effect) = describe_run(finding, objective);
        let groups = phrases.chunk_by(|one, next| one.singular == next.singular);
        let causes = groups.map(|group| (group[0].time, capitalized(&merge_phrases(group))));
        let steps = causes.chain([(finding.broken.time, tr!("The result: {effect}"))]);
        let steps: Vec<_> = steps.map(|(time, text)| (time, lab.with_node_names(&text))).collect();
        let start = steps[0].0 - REPLAY_LEAD_IN;
        let times: Vec<Time> = [start].into_iter().chain(steps.iter().map(|it| it.0)).collect();
        let segment = |pair: &[Time]| Segment::shown_for(pair[0], pair[1], STEP_PLAYBACK_US);
        let rhythm = Rhythm::from_segments(times.windows(2).map(segment).collect());
        Walkthrough { steps, start, rhythm }
    }
}

pub(super) fn explain_finding(finding: &FailingTrace, objective: &SearchObjective) -> String {
    let (phrases, effect) = describe_run(finding, objective);
    let mut kinds = Vec::<Vec<ActionPhrase>>::new();
    for phrase in phrases {
        match kinds.iter_mut().find(|kind| kind[0].singular == phrase.singular) {
            Some(kind) => kind.push(phrase),
            None => kinds.push(vec![phrase]),
        }
    }

    let sentence = match kinds.len() {
        0 => tr!("Without any fault, {effect}."),
        1..=LISTED_ACTION_KINDS_MAX => tr!(
            "After {actions}, {effect}.",
            actions = kinds
                .iter()
                .map(|kind| merge_phrases(kind))
                .reduce(|earlier, later| tr!("{earlier}, then {later}"))
                .unwrap_or_default()
        ),
        _ => {
            let count = finding.trace.acts.len();
            trn!(count, "After {count} action, {effect}.", "After {count} actions, {effect}.")
        }
    };

    finding.trace.setup.lab().with_node_names(&sentence)
}

/// Replays a failing run. Returns a phrase for each action that is not a repair, and the effect as a clause.
fn describe_run(
    FailingTrace { trace, broken }: &FailingTrace,
    objective: &SearchObjective,
) -> (Vec<ActionPhrase>, String) {
    let lab = trace.setup.lab();
    let mut run = trace.setup.start().expect("the setup has started before");
    let causes = trace.non_repair_indexes();
    let mut phrases = Vec::new();
    for (index, act) in trace.acts.iter().enumerate() {
        advance_past_violations(run.as_mut(), act.at);
        let Some(step) = run.apply(&act.input).ok() else {
            continue;
        };
        if !causes.contains(&index) {
            continue;
        }

        let mut phrase = describe_action(&act.input, &step, lab);
        let duration = trace.repair_index(index).map(|end| trace.acts[end].at.since(act.at));
        if let Some(duration) = duration.filter(|duration| *duration > Span::ZERO) {
            phrase.subject = tr!("{target} for {duration}", target = phrase.subject);
        }
        phrases.push(phrase);
    }

    advance_past_violations(run.as_mut(), broken.time);
    (phrases, describe_effect(run.as_ref(), objective, lab))
}

/// Advances the run to `time`. Does not stop at invariant violations, because they may be unrelated to the target.
fn advance_past_violations(run: &mut dyn Run, time: Time) {
    while run.next_at().is_some_and(|next| next <= time) {
        run.skip();
    }
    run.wait_until(time);
}

fn merge_phrases(kind: &[ActionPhrase]) -> String {
    let mut subjects: Vec<&str> = kind.iter().map(|phrase| phrase.subject.as_str()).collect();
    subjects.dedup();
    let template = if kind.len() == 1 { kind[0].singular } else { kind[0].plural };
    language::format(template, &[&format_list(&subjects)])
}

fn describe_action(input: &Input, step: &Step, lab: &Lab) -> ActionPhrase {
    let message = match &step.cause {
        Cause::Input { message: Some(it), .. } => {
            tr!(
                "“{message}” from {from} to {to}",
                message = labels::message_label(it).text,
                from = it.from,
                to = it.to
            )
        }
        _ => String::new(),
    };

    let (singular, plural, subject) = match input {
        Input::Crash(node) => {
            (msg!("a crash of {targets}"), msg!("crashes of {targets}"), node.to_string())
        }
        Input::Wipe(node) => (
            msg!("the loss of the disk of {targets}"),
            msg!("the loss of the disks of {targets}"),
            node.to_string(),
        ),
        Input::Pause(node) => {
            (msg!("a pause of {targets}"), msg!("pauses of {targets}"), node.to_string())
        }
        Input::Slow(node, span) => (
            msg!("a slowdown of {targets}"),
            msg!("slowdowns of {targets}"),
            tr!("{node} by {span}"),
        ),
        Input::SlowDisk(node, _) => {
            (msg!("a slow disk at {targets}"), msg!("slow disks at {targets}"), node.to_string())
        }
        Input::Skew(node, _) => (
            msg!("a drifting clock at {targets}"),
            msg!("drifting clocks at {targets}"),
            node.to_string(),
        ),
        Input::Cut(from, to) => {
            (msg!("a cut link {targets}"), msg!("cut links {targets}"), tr!("from {from} to {to}"))
        }
        Input::Partition(groups) => {
            let smallest =
                groups.iter().filter(|group| !group.is_empty()).min_by_key(|group| group.len());
            (
                msg!("a partition that cuts off {targets}"),
                msg!("partitions that cut off {targets}"),
                format_list(smallest.map_or(&[][..], Vec::as_slice)),
            )
        }
        Input::Link(from, to, link) => {
            let trouble = match link.latency {
                _ if link.loss != Ppm::NEVER => {
                    tr!("{share} loss from {from} to {to}", share = link.loss)
                }
                Latency::Constant(span) => tr!("a latency of {span} from {from} to {to}"),
                _ => tr!("damaged messages from {from} to {to}"),
            };
            ("{targets}", "{targets}", trouble)
        }
        Input::Drop(_) | Input::Corrupt(_) => {
            (msg!("the loss of {targets}"), msg!("the loss of {targets}"), message)
        }
        Input::Duplicate(_) => {
            (msg!("a duplicate of {targets}"), msg!("duplicates of {targets}"), message)
        }
        Input::Delay(_, span) => {
            (msg!("a delay of {targets}"), msg!("delays of {targets}"), tr!("{message} by {span}"))
        }
        Input::Hurry(_) => (
            msg!("the early arrival of {targets}"),
            msg!("the early arrival of {targets}"),
            message,
        ),
        Input::FireTimer(node, timer) => (
            msg!("an early timeout {targets}"),
            msg!("early timeouts {targets}"),
            tr!("at {node} ({timer})", timer = crate::explain::names::words::timer_name(timer)),
        ),
        _ => ("{targets}", "{targets}", tr!("“{text}”", text = labels::input_label(lab, input))),
    };

    ActionPhrase { time: step.time, singular, plural, subject }
}

/// Returns the broken state as a clause.
fn describe_effect(run: &dyn Run, objective: &SearchObjective, lab: &'static Lab) -> String {
    let target = objective.target(lab);
    let outcome = objective.promise(lab).map(|promise| translate(promise.failure_description));
    let facts = target.violation(run).map(|it| without_full_stop(&it.why.to_string()).to_string());

    match (outcome.filter(|it| !it.is_empty()), facts) {
        (Some(outcome), Some(facts)) => tr!("{outcome} ({facts})"),
        (Some(outcome), None) => outcome.into(),
        (None, Some(facts)) => facts,
        (None, None) => match target {
            Target::Goal(goal) => tr!("this is false: “{property}”", property = property(goal)),
            Target::Not(goal) => tr!("this is true: “{property}”", property = property(goal)),
            Target::Users | Target::Invariants | Target::Invariant(_) => {
                tr!("users are not served").into()
            }
        },
    }
}

fn property(goal: &Reading) -> &'static str {
    without_full_stop(translate(goal.means))
}
