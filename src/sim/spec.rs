//! What is checked of a run, apart from the nodes: invariants, goals, selectors, and the service that
//! users see.

use std::borrow::Cow;
use std::fmt;

use serde::Serialize;

use super::id::{NodeId, StepIndex};
use super::panel::Panel;
use super::protocol::Protocol;
use super::requests::{Audience, Outcome, RequestLog};
use super::stage::Stage;
use super::time::{Span, Time};
use super::view::{Belief, Metric, Standing};
use super::world::World;

/// The claims that a lab makes of its protocol. It watches every step from outside and may keep
/// ghost state (every leader of every term, all that was ever committed), which no node can read.
pub trait Spec<P: Protocol>: Clone + 'static {
    fn new(world: &World<P>) -> Self;

    /// Looks at the world after each step and says which invariant is broken, if one is. What the
    /// step did is in [`World::last`]. Called at every step of every run: look at the node that
    /// acted, not at all of them.
    fn observe(&mut self, world: &World<P>) -> Result<(), Broken>;

    /// What is wrong inside the system at this moment, if anything: an *error*, which may lead to a failure and
    /// may outlast it (see [`faults`](super::faults)). `None` is also right while the system has not yet begun
    /// to work. A violated invariant is an error without being told here.
    fn error(&self, world: &World<P>) -> Option<Cow<'static, str>>;

    /// Returns who uses the service.
    fn audience(&self, _world: &World<P>) -> Audience {
        Audience::Dependents
    }

    /// Reports what the last step did for clients: requests, answers and lasting damage. Called after
    /// [`observe`](Spec::observe). Whether that is a *failure* is decided by the [log](super::requests).
    fn record(&mut self, world: &World<P>, log: &mut RequestLog) {
        log.sample(self.service(world), Outcome::Unanswered);
    }

    /// Returns how the [dependents](Audience::Dependents) are served now. A lab whose clients send requests
    /// implements [`record`](Spec::record) instead.
    fn service(&self, _world: &World<P>) -> Service {
        Service { users: "clients", failing: 0, total: 0, failed: false }
    }

    /// No longer asked: the [ledger](super::faults::Ledger) keeps account of every failure.
    fn failures(&self) -> Vec<(Time, Time)> {
        Vec::new()
    }

    /// How long after its first effect a fault without consequences counts as masked.
    fn settle(&self, world: &World<P>) -> Span;

    /// Returns what causes trouble with these settings although no fault is injected, such as `random bit flips`.
    fn weakness(&self, world: &World<P>) -> Option<&'static str> {
        world.default_link().weakness()
    }

    /// Returns whether a repair is under way that may interrupt the service again, such as a restart that is still to
    /// come. No fault counts as recovered meanwhile.
    fn is_repairing(&self, _world: &World<P>) -> bool {
        false
    }

    /// Returns whether breaking this invariant does lasting damage to clients, as a double charge does.
    fn is_damage(&self, _invariant: &str) -> bool {
        false
    }

    /// Whether an invariant or a goal says anything about a run with these settings.
    fn applies(&self, _claim: &str, _world: &World<P>) -> bool {
        true
    }

    /// Whether a goal holds now; `None` if there is no goal of that name.
    fn holds(&self, goal: &str, world: &World<P>) -> Option<bool>;

    /// The node that a selector means now, as in `leader`; `None` if there is none now.
    fn find(&self, selector: &str, world: &World<P>) -> Option<NodeId>;

    /// What a node believes, beside what is so.
    fn beliefs(&self, world: &World<P>, node: NodeId) -> Vec<Belief>;

    /// What a node is to the group that decides or gets the work. Nothing where it is as it always is.
    fn standing(&self, _world: &World<P>, _node: NodeId) -> Option<Standing> {
        None
    }

    /// The figures of the run so far, at most four that matter.
    fn metrics(&self, world: &World<P>) -> Vec<Metric>;

    /// The larger things that a node shows which change with the time and not only with its steps, such
    /// as a suspicion that grows. They stand after those of [`Protocol::panels`].
    fn node_panels(&self, _world: &World<P>, _node: NodeId) -> Vec<Panel> {
        Vec::new()
    }

    /// The larger things that are known of the run as a whole, such as a table of what happened.
    /// Called only to draw a scene.
    fn panels(&self, _world: &World<P>) -> Vec<Panel> {
        Vec::new()
    }

    /// Returns the line under a node's role on the stage. Without one, the stage shows its belief or its badge.
    fn caption(
        &self,
        _world: &World<P>,
        _node: &crate::view::SceneNode,
    ) -> Option<crate::NodeCaption> {
        None
    }

    /// The lab's large picture. Empty where its nodes stand in a ring. Called only to draw a scene.
    fn stage(&self, _world: &World<P>) -> Stage {
        Stage::default()
    }
}

/// An invariant that does not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Broken {
    /// Its name, as in the lab's list.
    pub invariant: &'static str,
    /// The facts that contradict it.
    pub why: String,
}

impl fmt::Display for Broken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "violated: {} ({})", self.invariant.replace('-', " "), self.why)
    }
}

/// A broken invariant, with its place in the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Violation {
    pub invariant: &'static str,
    pub why: String,
    pub step: StepIndex,
    pub time: Time,
}

/// The service that users see: the lab's service-level indicator. Its `Display` is what the fault strip says.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Service {
    /// Who uses it, in the plural: `clients`, `nodes with a leader`.
    pub users: &'static str,
    pub failing: u32,
    pub total: u32,
    /// Whether this counts as a *failure*. It is none if nobody is failing.
    pub failed: bool,
}

impl Service {
    /// How many of how many are served: `1 of 2 served`.
    pub fn served(&self) -> String {
        match self.total {
            0 => "none so far".into(),
            total => format!("{} of {total} served", total.saturating_sub(self.failing)),
        }
    }
}

impl fmt::Display for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.users, self.served())
    }
}
