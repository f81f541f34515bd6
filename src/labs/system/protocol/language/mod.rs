//! The text language, and the checked [`Design`] that a text describes.

mod check;
pub mod flow;
pub mod settings;
pub mod syntax;

use std::fmt;

use faultline_sim::{NodeId, Ppm, Span, tr};

pub use check::{CALLS_MAX, GOALS_MAX, NODES_MAX, apply_settings, read_clauses};
use settings::{Setting, SettingValues};

pub use faultline_sim::system::DesignPartKind;

/// Returns the settings that a part of this kind has.
pub fn settings_of(kind: DesignPartKind) -> &'static [Setting] {
    match kind {
        DesignPartKind::Users => &settings::USERS,
        DesignPartKind::Balancer => &settings::BALANCER,
        DesignPartKind::Service => &settings::SERVICE,
        DesignPartKind::Cache => &settings::CACHE,
        DesignPartKind::Queue => &settings::QUEUE,
        DesignPartKind::Database => &settings::DATABASE,
    }
}

/// A declared part.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    /// The kind.
    pub kind: DesignPartKind,
    /// The name, in lower case.
    pub name: String,
    /// The id that refers to all replicas of the part together.
    pub id: NodeId,
    /// The values of the part's settings.
    pub values: SettingValues,
    /// The line that declares the part, counted from 1.
    pub line: usize,
}

impl Part {
    /// Returns the number of replicas, each of which is a node.
    pub fn replicas(&self) -> usize {
        self.values.count("replicas").max(1) as usize
    }

    /// Iterates over the ids of the part's nodes. If the part has only one node, that node has the part's name.
    /// Otherwise the nodes are numbered.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        let id = self.id;
        let count = self.replicas() as u8;
        (1..=count).map(move |number| if count == 1 { id } else { id.replica(number) })
    }

    /// Returns the number of threads of all replicas together.
    pub fn threads(&self) -> u64 {
        self.values.count("threads") * self.replicas() as u64
    }
}

/// A mechanism that wraps a call.
#[derive(Clone, Debug, PartialEq)]
pub enum Policy {
    /// Fails the call after this time, and cancels the inner policies.
    Timeout(Span),
    /// Repeats the call through the inner policies after a failure.
    Retry(SettingValues),
    /// Rejects calls while too many of them fail.
    Breaker(SettingValues),
    /// Rejects calls while this many are in flight.
    Bulkhead(u64),
}

/// The clauses of a call.
#[derive(Clone, Debug, PartialEq)]
pub struct Clauses {
    /// The policies, outermost first. At least one is a timeout.
    pub policies: Vec<Policy>,
    /// Whether the caller still serves its request, in degraded form, if this call fails.
    pub is_optional: bool,
    /// Whether all replicas are called at once.
    pub calls_each_replica: bool,
    /// The share of requests that make the call.
    pub share: Ppm,
    /// The time after which a second copy of an unanswered attempt is sent.
    pub hedge: Option<Span>,
    /// Whether the call ends at the deadline of the request for which it is made.
    pub passes_deadline: bool,
}

/// A connection from one part to another.
#[derive(Clone, Debug, PartialEq)]
pub struct Call {
    /// The index of the calling part.
    pub from: usize,
    /// The index of the called part.
    pub to: usize,
    /// How the call is made.
    pub clauses: Clauses,
    /// The line that declares the call, counted from 1.
    pub line: usize,
}

/// A service-level objective.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Goal {
    /// The index of the part (users or a queue) to which the goal applies.
    pub part: usize,
    /// The share of requests that must be served in time.
    pub share: Ppm,
    /// The time limit.
    pub time_limit: Span,
    /// The line that declares the goal, counted from 1, or `None` for the default goal.
    pub line: Option<usize>,
}

impl Goal {
    /// Returns whether `served` of `total` requests are enough.
    pub fn is_met_by(&self, served: u64, total: u64) -> bool {
        served * 1_000_000 >= total * u64::from(self.share.0)
    }
}

impl Goal {
    /// Describes the goal in the reader's language. `Display` writes it for a design's text.
    pub fn describe(&self) -> String {
        tr!("{share} within {time}", share = self.share, time = self.time_limit)
    }
}

impl fmt::Display for Goal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} within {}", self.share, self.time_limit)
    }
}

/// A valid design. Parse one with [`Design::parse`].
#[derive(Clone, Debug, PartialEq)]
pub struct Design {
    /// The parts, in the order of the text.
    pub parts: Vec<Part>,
    /// The calls, in the order of the text. They form no cycle.
    pub calls: Vec<Call>,
    /// One to three goals.
    pub goals: Vec<Goal>,
}

impl Design {
    /// Returns the index of the part that `node` refers to. `node` may be the id of one replica or the id of the whole
    /// part.
    pub fn index_of(&self, node: NodeId) -> Option<usize> {
        self.parts.iter().position(|part| part.id == node.group())
    }

    /// Iterates over the calls that a part makes.
    pub fn calls_from(&self, part: usize) -> impl Iterator<Item = &Call> {
        self.calls.iter().filter(move |call| call.from == part)
    }

    /// Iterates over the calls that a part receives.
    pub fn calls_to(&self, part: usize) -> impl Iterator<Item = &Call> {
        self.calls.iter().filter(move |call| call.to == part)
    }

    /// Returns the time limit of the strictest goal.
    pub fn shortest_time_limit(&self) -> Span {
        self.goals.iter().map(|goal| goal.time_limit).min().expect("a design has a goal")
    }

    /// Returns the number of nodes, counting replicas.
    pub fn node_count(&self) -> usize {
        self.parts.iter().map(Part::replicas).sum()
    }

    /// Returns whether `to` is `from`, or is called by `from` directly or indirectly.
    pub fn reaches(&self, from: usize, to: usize) -> bool {
        from == to || self.calls_from(from).any(|call| self.reaches(call.to, to))
    }

    /// Returns the length of the longest path from users to a part. Users have depth 0, and any other part that nobody
    /// calls has depth 1.
    pub fn depth(&self, part: usize) -> usize {
        let alone = usize::from(self.parts[part].kind != DesignPartKind::Users);
        self.calls_to(part).map(|call| self.depth(call.from) + 1).max().unwrap_or(alone)
    }
}
