//! The actions of a run, with what another run needs to repeat them.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::sync::Arc;

use faultline_kit::{Run, Setup};
use faultline_sim::view::Envelope;
use faultline_sim::{Input, MsgId, NodeId, Time};
use serde::{Deserialize, Serialize};

use super::cast::Cast;
use crate::jobs::wire;
use crate::script::{Action, Line, Script, Template, Trigger};

/// The actions of a run, with the roles that their nodes had.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[serde(into = "SerializedActions", from = "SerializedActions")]
pub struct PastActions {
    /// The setup of that run.
    pub(super) setup: Setup,
    pub(super) actions: Arc<[PastAction]>,
    /// The time of the run's first action, even if that has been left out since.
    pub(super) start: Option<Time>,
    /// The time up to which the run was watched.
    pub(super) end: Time,
}

/// An action of a run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PastAction {
    pub time: Time,
    pub template: Template,
    /// The nodes just before the action. Without them, the action keeps its names.
    pub(super) cast: Cast,
    /// The message that the action targeted, if any.
    pub message: Option<MessageSignature>,
}

/// The features by which a message is recognized in another run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct MessageSignature {
    pub kind: Cow<'static, str>,
    pub from: NodeId,
    pub to: NodeId,
    id: MsgId,
    pub(super) sent_at: Time,
}

impl MessageSignature {
    pub fn of(&Envelope { kind, from, to, id, sent_at, .. }: &Envelope) -> MessageSignature {
        MessageSignature { kind: kind.into(), from, to, id, sent_at }
    }

    /// Returns the message in flight that has this kind, sender and recipient, and the nearest time of sending.
    pub fn nearest_in(&self, run: &dyn Run) -> Option<MsgId> {
        let flights = run.outline_with_messages().messages;
        let messages = flights.iter().map(|flight| &flight.message);
        let alike =
            messages.filter(|it| (it.kind, it.from, it.to) == (&*self.kind, self.from, self.to));
        let distance =
            |it: &&Envelope| (it.sent_at.0.abs_diff(self.sent_at.0), Reverse(it.id == self.id));
        alike.min_by_key(distance).map(|it| it.id)
    }
}

impl PastAction {
    /// Describes an input that `run` is about to get.
    pub fn of(input: &Input, run: &dyn Run) -> PastAction {
        let message = input.message().and_then(|id| {
            let flights = run.outline_with_messages().messages;
            flights
                .iter()
                .find(|it| it.message.id == id)
                .map(|it| MessageSignature::of(&it.message))
        });
        PastAction { time: run.now(), template: input.clone().into(), cast: Cast::of(run), message }
    }

    /// Describes an action that no run has taken, so that the roles of its nodes are unknown.
    pub fn by_name(
        time: Time,
        template: Template,
        message: Option<MessageSignature>,
    ) -> PastAction {
        PastAction { time, template, cast: Cast::default(), message }
    }
}

impl PastActions {
    /// Creates the list for a run with this setup, which was watched until `end`.
    pub(crate) fn new(setup: Setup, actions: Vec<PastAction>, end: Time) -> PastActions {
        PastActions {
            setup,
            start: actions.first().map(|it| it.time),
            actions: actions.into(),
            end,
        }
    }

    /// Returns the setup of the run that had the actions.
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// Returns whether there are no actions.
    pub fn is_empty(&self) -> bool {
        self.actions.is_empty()
    }

    /// Returns the actions as a script, with the names that they had.
    pub fn script(&self) -> Script {
        let line = |(action, number): (&PastAction, usize)| Line {
            number,
            trigger: Trigger::At(action.time),
            act: Action::Input(action.template.clone()),
        };
        let lines = self.actions.iter().zip(2..).map(line).collect();
        Script { setup: self.setup.clone(), lines, digest: None }
    }

    /// Leaves out the actions that set one of these parameters.
    pub(crate) fn without_settings(&self, names: &[&str]) -> PastActions {
        let is_kept = |it: &&PastAction| match it.template.fixed() {
            Some(Input::Set(name, _)) => !names.contains(&name.as_str()),
            _ => true,
        };
        let actions = self.actions.iter().filter(is_kept).cloned().collect();
        PastActions { actions, ..self.clone() }
    }
}

/// The form in which a worker gets the actions. Only a script can be read back without knowing its lab.
#[derive(Serialize, Deserialize)]
struct SerializedActions {
    #[serde(with = "wire::script")]
    script: Script,
    details: Vec<(Time, Cast, Option<MessageSignature>)>,
    start: Option<Time>,
    end: Time,
}

impl From<PastActions> for SerializedActions {
    fn from(past: PastActions) -> SerializedActions {
        let details = past.actions.iter().map(|it| (it.time, it.cast.clone(), it.message.clone()));
        let PastActions { start, end, .. } = past;
        SerializedActions { script: past.script(), details: details.collect(), start, end }
    }
}

impl From<SerializedActions> for PastActions {
    fn from(SerializedActions { script, details, start, end }: SerializedActions) -> PastActions {
        let action = |(line, (time, cast, message)): (Line, _)| match line.act {
            Action::Input(template) => Some(PastAction { time, template, cast, message }),
            Action::Expect(_) | Action::Say(_) | Action::Stop => None,
        };
        let actions = script.lines.into_iter().zip(details).filter_map(action).collect();
        PastActions { setup: script.setup, actions, start, end }
    }
}
