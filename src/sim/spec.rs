//! A lab's specification, separate from its nodes: its invariants, and the service that users see.

use std::fmt;

use serde::Serialize;

use crate::{Phrase, Readings, UserState, phrase};

use super::claim::Claim;
use super::id::{NodeId, StepIndex};
use super::input::Input;
use super::panel::Panel;
use super::protocol::Protocol;
use super::requests::{Audience, Outcome, RequestLog};
use super::stage::{Stage, SuggestedAction};
use super::time::{Span, Time};
use super::view::{Belief, Standing};
use super::world::World;

/// The specification of a protocol. It observes every step from outside, and may keep ghost state that no node can
/// read, such as the leader of every term or every committed entry. Its goals, selectors, metrics and facts are
/// declared with [`readings!`](crate::readings).
pub trait Spec<P: Protocol>: Readings<World<P>> + Clone + 'static {
    /// The types of the nodes' fields that hold a word or a text, or that can be `none`. A condition with a value of
    /// another type is an error.
    const FIELD_TYPES: crate::FieldTypes = &[];

    // Required methods.

    /// Creates the observer for a new world.
    fn new(world: &World<P>) -> Self;

    /// Checks the invariants after a step, which [`World::last`] describes. This runs at every step of every run, so
    /// inspect only the node that acted rather than all nodes.
    fn observe(&mut self, world: &World<P>) -> Result<(), Broken>;

    /// Returns the settling time: a fault that does no harm for this long after its first effect counts as masked.
    fn settle(&self, world: &World<P>) -> Span;

    /// Returns a node's beliefs, each compared with the truth.
    fn beliefs(&self, world: &World<P>, node: NodeId) -> Vec<Belief>;

    // Methods that most labs implement.

    /// Describes the current *error*, if any: incorrect internal state that may cause a failure and may outlast that
    /// failure (see [`faults`](super::faults)). It is fine to return `None` during start-up. A violated invariant
    /// counts as an error without being reported here.
    fn current_error(&self, _world: &World<P>) -> Option<Phrase> {
        None
    }

    /// Describes incorrect state that need not have an effect, such as a wrong bit in an unread record. The timeline shows
    /// it as an error, but it advances no fault's stage, so a fault whose state is corrected in time counts as masked.
    fn latent_error(&self, _world: &World<P>) -> Option<Phrase> {
        None
    }

    /// Returns the users of the service.
    fn audience(&self, _world: &World<P>) -> Audience {
        Audience::Dependents
    }

    /// Reports the last step's effects on clients: requests, answers and lasting damage. Called after
    /// [`observe`](Spec::observe). The [request log](super::requests) decides whether they amount to a *failure*.
    fn record(&mut self, world: &World<P>, log: &mut RequestLog) {
        log.sample(self.service(world), Outcome::Unanswered);
    }

    /// Returns the current state of the service for [nodes that depend on it](Audience::Dependents) without sending
    /// requests. A lab whose clients send requests implements [`record`](Spec::record) instead.
    fn service(&self, _world: &World<P>) -> Service {
        Service { users: "clients", failing: 0, total: 0, failed: false, unmet_need: None }
    }

    /// Returns the candidates for the headline. Of two with the same priority, the later one is shown.
    fn claims(&self, _world: &World<P>, _requests: &RequestLog) -> Vec<Claim> {
        Vec::new()
    }

    /// Returns the lab's own picture. Without one, the nodes are drawn in a ring. A count of served users
    /// must come from `requests`, so that it agrees with the rest of the page.
    fn drawing(&self, _world: &World<P>, _requests: &RequestLog) -> Option<crate::stage::Drawing> {
        None
    }

    /// Returns the lab's suggested actions. Called only to draw a scene.
    fn stage(&self, _world: &World<P>) -> Stage {
        Stage::default()
    }

    /// Returns the lab's own actions for a selected node, of which the first two are shown. By default, these are the
    /// suggested commands and faults for that node.
    fn verbs(&self, world: &World<P>, node: NodeId) -> Vec<SuggestedAction> {
        let is_own = |input: &Input| matches!(input, Input::Command(it, _) | Input::Fault(it, _) if it.covers(node));
        self.stage(world).acts.into_iter().filter(|it| it.inputs.iter().any(is_own)).collect()
    }

    /// Returns the longest time for which a node waits for another. *Slow* and *Delay* exceed it, so that they matter.
    fn timeout(&self, world: &World<P>) -> Span {
        self.settle(world)
    }

    /// Returns the panels about the run as a whole, such as a table of events. Called only to draw a scene.
    fn panels(&self, _world: &World<P>) -> Vec<Panel> {
        Vec::new()
    }

    /// Returns those of a node's panels that change as time passes, even when the node takes no step. An example is a
    /// growing suspicion level. They are shown after those of [`Protocol::panels`].
    fn node_panels(&self, _world: &World<P>, _node: NodeId) -> Vec<Panel> {
        Vec::new()
    }

    /// Returns whether the named invariant or goal applies to a run with these settings.
    fn applies(&self, _claim: &str, _world: &World<P>) -> bool {
        true
    }

    /// Returns the name of the fault that is inherent in the run's settings, such as `random bit flips`. Such a fault
    /// is present even if no fault is injected.
    fn weakness(&self, world: &World<P>) -> Option<&'static str> {
        world.default_link().weakness()
    }

    /// Returns whether breaking this invariant does lasting damage to clients, as a double charge does.
    fn is_damage(&self, _invariant: &str) -> bool {
        false
    }

    // Methods for a special kind of lab.

    /// Returns when to call [`record_deadline`](Spec::record_deadline), for a lab that keeps its clients' deadlines
    /// itself. A time that is not in the future is ignored.
    fn next_client_deadline(&self, _world: &World<P>) -> Option<Time> {
        None
    }

    /// Reports the effects on clients of a [deadline](Spec::next_client_deadline) that passes between two steps.
    fn record_deadline(&mut self, _now: Time, _log: &mut RequestLog) {}

    /// Returns whether a repair in progress may interrupt the service again, for example with a pending restart. No
    /// fault counts as recovered meanwhile.
    fn is_repairing(&self, _world: &World<P>) -> bool {
        false
    }

    /// Returns a node's membership status in the group that votes or receives work, or `None` if membership is fixed.
    fn standing(&self, _world: &World<P>, _node: NodeId) -> Option<Standing> {
        None
    }

    /// Returns the caption under a node's role on the stage. If there is no caption, the stage shows the node's belief
    /// or its badge.
    fn caption(
        &self,
        _world: &World<P>,
        _node: &crate::view::SceneNode,
    ) -> Option<crate::NodeCaption> {
        None
    }

    /// Returns how many of the served [dependents](Audience::Dependents) are in fact [waiting](UserState::Waiting) or
    /// [idle](UserState::Idle), which the request log cannot see.
    fn dependents_in(&self, _state: UserState, _world: &World<P>) -> Option<u32> {
        None
    }

    /// Returns what a node knows about its next event, if `practice.txt` asks about that event.
    fn facts(_view: &crate::practice::Viewpoint<P>) -> Option<crate::practice::Facts> {
        None
    }

    /// Returns the clients' requests, and why they are or are not linearizable. Called only to show them.
    fn client_history(&self) -> Option<crate::linearizability::ClientHistory> {
        None
    }

    /// Returns whether a node may gain a field of this name during the run.
    fn may_gain_field(&self, _name: &str, _world: &World<P>) -> bool {
        false
    }

    /// Returns whether the check of an invariant or a goal has reached a limit, and so has no verdict.
    fn is_undecided(&self, _claim: &str) -> bool {
        false
    }

    /// Returns all requests of the clients' history, in a lab that checks it.
    fn request_records(&self) -> Option<Vec<crate::linearizability::RequestRecord>> {
        None
    }

    /// Returns the system to explore, in a lab that offers to [try every order](crate::orders).
    fn order_search(&self, _world: &World<P>) -> Option<crate::orders::System> {
        None
    }

    /// Returns the interpreter of the nodes' programs, in a lab where learners write them.
    fn interpreter(&self) -> Option<&dyn crate::program::Interpreter<P>> {
        None
    }

    /// Returns every kind of message that this run can send, or an empty list if that is unknown.
    fn kinds(&self, _world: &World<P>) -> &'static [&'static str] {
        <P::Msg as crate::Message>::KINDS
    }
}

/// A violated invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Broken {
    /// The invariant's name, as declared by the lab.
    pub invariant: &'static str,
    /// The facts that contradict the invariant.
    pub why: Phrase,
}

impl Broken {
    /// Returns the report of the violation.
    pub fn phrase(&self) -> Phrase {
        phrase!(
            "violated: {invariant} ({why})",
            invariant = Phrase::keyword(self.invariant),
            why = self.why
        )
    }
}

/// A violated invariant, and where in the run it was violated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Violation {
    /// The invariant's name, as declared by the lab.
    pub invariant: &'static str,
    /// The facts that contradict the invariant.
    pub why: Phrase,
    /// The step that violated the invariant.
    pub step: StepIndex,
    /// The time of that step.
    pub time: Time,
}

/// The lab's service-level indicator: how many users are being served.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Service {
    /// A plural noun for the users: `clients`, `nodes with a leader`.
    pub users: &'static str,
    /// Number of users that are not being served.
    pub failing: u32,
    /// Total number of users.
    pub total: u32,
    /// Whether this state counts as a *failure*. This is always false if `failing` is zero.
    pub failed: bool,
    /// What a failure is, if the users are parts of the system that send no requests: `servers lack a working leader`.
    /// Such users are not counted in sentences, and are never said to be served. Mark the clause with
    /// [`msg!`](crate::msg).
    #[serde(skip)]
    pub unmet_need: Option<&'static str>,
}

impl Service {
    /// Returns whether the users send requests, and so can be served and counted.
    pub fn has_requests(&self) -> bool {
        self.unmet_need.is_none()
    }

    /// Returns how many users are served: `1 of 2 served`.
    pub fn served(&self) -> Phrase {
        match self.total {
            0 => phrase!("none so far"),
            total => {
                phrase!("{served} of {total} served", served = total.saturating_sub(self.failing))
            }
        }
    }

    /// Returns the users and how many are served: `clients: 1 of 2 served`.
    pub fn phrase(&self) -> Phrase {
        phrase!("{label}: {value}", label = Phrase::key(self.users), value = self.served())
    }
}

impl fmt::Display for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.phrase().fmt(f)
    }
}
