//! The sequence diagram: time runs down with one row per event, and routine heartbeat rounds are folded.

use std::rc::Rc;

use faultline_kit::Lab;
use faultline_play::explain::names::labels;
use faultline_play::explain::names::words::format_kind;
use faultline_play::explain::narrate::capitalized_unless_name;
use faultline_sim::faults::FaultStage;
use faultline_sim::language::translate;
use faultline_sim::view::Envelope;
use faultline_sim::{Cause, MessageLabel, NodeId, Scene, Step, StepIndex, Time, Topic, tr, trn};

use crate::traffic::loss_label_and_fraction;

/// Minimum number of consecutive routine rounds that are folded into one row.
const MIN_ROUNDS_TO_FOLD: usize = 3;

/// With up to this many nodes, every node has a column. In a larger system, only the nodes involved in the visible rows
/// have a column.
const MAX_NODES_TO_SHOW_ALL_COLUMNS: usize = 6;
const COLUMNS_MAX: usize = 8;

/// Maximum number of rows up to and including the current step.
const PAST_ROWS_MAX: usize = 40;
const FUTURE_ROWS_MAX: usize = 8;

/// The sequence diagram around the current step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sequence {
    /// The nodes that have a column, from left to right.
    pub columns: Vec<NodeId>,
    /// The rows, oldest first.
    pub rows: Vec<SequenceRow>,
}

/// One row of the diagram. Clicking it seeks to just after its step.
#[derive(Clone, Debug, PartialEq)]
pub struct SequenceRow {
    /// The step that the row belongs to. A step can have several rows.
    pub step: StepIndex,
    /// The time of that step.
    pub time: Time,
    /// The message or event in the row.
    pub content: RowContent,
}

/// The content of a row.
#[derive(Clone, Debug, PartialEq)]
pub enum RowContent {
    /// A message that was sent.
    Message {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// The message's plain-language label.
        label: MessageLabel,
        /// The message's name in the protocol, shown only in the first row that has this kind of message.
        name: Option<String>,
        /// The fraction of its path that the message has travelled, if it is in flight.
        travelled: Option<f64>,
    },
    /// A message that did not arrive.
    Loss {
        /// The sender.
        from: NodeId,
        /// The intended receiver.
        to: NodeId,
        /// The message's label and the reason for the loss.
        text: String,
    },
    /// An input, a detection, a violation or a change of state.
    Event {
        /// The node involved, or `None` if the event concerns the whole system.
        node: Option<NodeId>,
        /// The category, which determines the row's style.
        kind: EventKind,
        /// The description of the event.
        text: String,
    },
    /// Several routine rounds, folded into one row.
    Folded {
        /// A summary, such as "5 rounds of heartbeats from n1".
        text: String,
    },
}

/// The category of an event that gets a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// An injected fault or a violated invariant.
    Fault,
    /// An input that is not a fault.
    Action,
    /// A node detected a fault.
    Detection,
    /// A new role, term or leader.
    Change,
}

/// The user's settings that determine which rows are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SequenceOptions {
    /// Whether routine rounds are folded.
    pub folds_routine_rounds: bool,
    /// The step of a folded row that the user has expanded.
    pub unfolded_step: Option<StepIndex>,
    /// The selected node. In a large system, rows that involve only other nodes are hidden.
    pub selected_node: Option<NodeId>,
}

impl Sequence {
    /// Builds the diagram of these consecutive steps, some of which may be later than the moment that `scene` shows.
    pub fn new(lab: &Lab, scene: &Scene, steps: &[Rc<Step>], options: SequenceOptions) -> Sequence {
        let (past, future) =
            steps.split_at(steps.partition_point(|step| step.index < scene.next_step));
        let only = if scene.nodes.len() > COLUMNS_MAX { options.selected_node } else { None };
        let rows_of = |steps: &[Rc<Step>]| {
            let runs = steps.chunk_by(|one, next| is_routine_step(one) && is_routine_step(next));
            let rows = runs.flat_map(|run| match folded_row(run, options) {
                Some(row) => vec![row],
                None => run.iter().flat_map(|step| step_rows(lab, scene, step)).collect(),
            });
            let is_wanted = |row: &SequenceRow| {
                only.is_none_or(|id| row.nodes().is_empty() || row.nodes().contains(&id))
            };
            rows.filter(is_wanted).collect::<Vec<_>>()
        };

        let mut columns: Vec<NodeId> = Vec::new();
        let mut fits = |row: &SequenceRow| {
            let new: Vec<NodeId> =
                row.nodes().into_iter().filter(|id| !columns.contains(id)).collect();
            let fits = columns.len() + new.len() <= COLUMNS_MAX;
            columns.extend(new.into_iter().filter(|_| fits));
            fits
        };

        let mut rows: Vec<_> =
            rows_of(past).into_iter().rev().take(PAST_ROWS_MAX).take_while(&mut fits).collect();
        rows.reverse();
        rows.extend(rows_of(future).into_iter().take(FUTURE_ROWS_MAX).take_while(&mut fits));
        remove_repeated_names(&mut rows);

        let shows_all = scene.nodes.len() <= MAX_NODES_TO_SHOW_ALL_COLUMNS;
        let ids = scene.nodes.iter().map(|node| node.id);
        Sequence { columns: ids.filter(|id| shows_all || columns.contains(id)).collect(), rows }
    }
}

impl SequenceRow {
    /// Returns the nodes involved in the row.
    pub fn nodes(&self) -> Vec<NodeId> {
        match self.content {
            RowContent::Message { from, to, .. } | RowContent::Loss { from, to, .. } => {
                vec![from, to]
            }
            RowContent::Event { node, .. } => node.into_iter().collect(),
            RowContent::Folded { .. } => Vec::new(),
        }
    }

    /// Describes the row in one sentence without a full stop.
    pub fn description(&self) -> String {
        match &self.content {
            RowContent::Message { from, to, label, .. } => {
                tr!("{from} to {to}: {text}", text = label.text)
            }
            RowContent::Loss { from, to, text } => tr!("{from} to {to}: {text}"),
            RowContent::Event {
                node: Some(node),
                kind: EventKind::Change | EventKind::Detection,
                text,
            } => {
                format!("{node}: {text}")
            }
            RowContent::Event { text, .. } | RowContent::Folded { text } => text.clone(),
        }
    }
}

fn is_routine_message(message: &Envelope) -> bool {
    labels::message_label(message).topic == Topic::Routine
}

/// Returns whether a step is part of a routine round of heartbeats. A step with a fault, a message loss or a notable
/// state change is never routine.
fn is_routine_step(step: &Step) -> bool {
    let has_routine_cause = match &step.cause {
        Cause::Timer(_) => true,
        Cause::Deliver(message) => is_routine_message(message),
        Cause::Start | Cause::Input { .. } | Cause::Undelivered { .. } | Cause::Held(_) => false,
    };
    has_routine_cause
        && !step.is_turning_point()
        && step.sent.iter().all(|it| is_routine_message(&it.message))
}

/// Returns a single summary row for these steps, if they contain enough routine rounds to be folded.
fn folded_row(steps: &[Rc<Step>], options: SequenceOptions) -> Option<SequenceRow> {
    let begins_round =
        |step: &&Rc<Step>| matches!(step.cause, Cause::Timer(_)) && !step.sent.is_empty();
    let rounds: Vec<&Rc<Step>> = steps.iter().filter(begins_round).collect();
    let first = rounds.first()?;
    if rounds.len() < MIN_ROUNDS_TO_FOLD
        || !options.folds_routine_rounds
        || options.unfolded_step == Some(first.index)
    {
        return None;
    }

    let sender = if rounds.iter().all(|step| step.node == first.node) { first.node } else { None };
    let count = rounds.len();
    let text = match sender {
        Some(node) => trn!(
            count,
            "{count} rounds of heartbeats from {node}",
            "{count} rounds of heartbeats from {node}"
        ),
        None => trn!(count, "{count} rounds of heartbeats", "{count} rounds of heartbeats"),
    };

    let content = RowContent::Folded { text };
    Some(SequenceRow { step: first.index, time: first.time, content })
}

fn step_rows(lab: &Lab, scene: &Scene, step: &Step) -> Vec<SequenceRow> {
    let messages = step.sent.iter().map(|sent| {
        let message = &sent.message;
        let is_flying = scene.messages.iter().any(|flight| flight.message.id == message.id);
        let whole = message.arrives_at.since(message.sent_at).us().max(1) as f64;
        let travelled =
            is_flying.then(|| (scene.time.since(message.sent_at).us() as f64 / whole).min(1.0));
        let travelled = if scene.is_waiting(message.id) { Some(0.5) } else { travelled };
        let label = labels::message_label(message);
        let name = Some(format_kind(message));
        RowContent::Message { from: message.from, to: message.to, label, name, travelled }
    });

    let contents = event_content(lab, step).into_iter().chain(messages);
    contents.map(|content| SequenceRow { step: step.index, time: step.time, content }).collect()
}

fn event_content(lab: &Lab, step: &Step) -> Option<RowContent> {
    // A node that becomes a candidate or a leader obviously stops following its old leader, so omit that change.
    let has_own_role =
        step.changes.iter().any(|it| it.field == "role" && it.new.to_string() != "follower");
    let changes = step
        .changes
        .iter()
        .filter(|it| it.notable && !(has_own_role && it.field == "leader"))
        .map(|change| match change.field {
            "role" => tr!("becomes {role}", role = translate(&change.new.to_string())),
            "leader" if change.new == faultline_sim::Value::None => tr!("knows no leader").into(),
            "leader"
                if step.node.is_some_and(|node| node.to_string() != change.new.to_string()) =>
            {
                tr!("follows {leader}", leader = change.new)
            }
            field => format!("{field} {}", change.new),
        });

    let changes = capitalized_unless_name(&changes.collect::<Vec<_>>().join(", "));
    let detects = step.faults.iter().any(|change| change.stage == FaultStage::Detected);
    let (kind, text) = match (&step.cause, &step.violation) {
        (Cause::Undelivered { message, why }, _) => {
            let text = tr!(
                "{label}: {value}",
                label = labels::message_label(message).text,
                value = loss_label_and_fraction(*why).0
            );
            return Some(RowContent::Loss { from: message.from, to: message.to, text });
        }
        (Cause::Input { input: faultline_sim::Input::Hurry(_), message: Some(message), .. }, _) => {
            let label = labels::message_label(message).text;
            let from = lab.node_in_sentence(message.from);
            let text = tr!("Deliver “{label}” from {from}");
            return Some(RowContent::Event {
                node: Some(message.to),
                kind: EventKind::Action,
                text,
            });
        }
        (Cause::Input { input, .. }, _) => {
            let kind = if input.is_fault() { EventKind::Fault } else { EventKind::Action };
            (kind, labels::input_label(lab, input))
        }
        (_, Some(violation)) => (
            EventKind::Fault,
            tr!(
                "Broken: {invariant}",
                invariant = translate(&violation.invariant.replace('-', " "))
            ),
        ),
        _ if detects && changes.is_empty() => {
            (EventKind::Detection, tr!("Detects the fault").into())
        }
        _ if detects => (EventKind::Detection, changes),
        (Cause::Start, _) => return None,
        _ if changes.is_empty() => return None,
        _ => (EventKind::Change, changes),
    };

    Some(RowContent::Event { node: step.node, kind, text })
}

/// Keeps the protocol name only on the first message of each kind, and only if the name differs from the label.
fn remove_repeated_names(rows: &mut [SequenceRow]) {
    let mut named = Vec::new();
    for row in rows {
        if let RowContent::Message { name, label, .. } = &mut row.content {
            name.take_if(|name| named.contains(name) || name.eq_ignore_ascii_case(&label.text));
            named.extend(name.clone());
        }
    }
}
