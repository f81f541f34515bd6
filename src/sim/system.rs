//! The parts and calls of a design, as its operator knows them. A map says nothing about faults.

use crate::{NodeId, Span, msg};

/// The kind of a part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DesignPartKind {
    /// Sends requests without waiting for earlier requests to be answered.
    Users,
    /// Distributes requests over healthy replicas.
    Balancer,
    /// Works on requests with threads, and calls other parts.
    Service,
    /// Answers from memory, and calls another part on a miss.
    Cache,
    /// Stores jobs and delivers them later.
    Queue,
    /// A service that makes no calls.
    Database,
}

impl DesignPartKind {
    /// Every kind.
    pub const ALL: [DesignPartKind; 6] = [
        DesignPartKind::Users,
        DesignPartKind::Balancer,
        DesignPartKind::Service,
        DesignPartKind::Cache,
        DesignPartKind::Queue,
        DesignPartKind::Database,
    ];

    /// Returns the kind with this keyword.
    pub fn from_keyword(word: &str) -> Option<DesignPartKind> {
        DesignPartKind::ALL.into_iter().find(|kind| kind.keyword() == word)
    }

    /// Returns the keyword.
    pub fn keyword(self) -> &'static str {
        [
            msg!("users"),
            msg!("balancer"),
            msg!("service"),
            msg!("cache"),
            msg!("queue"),
            msg!("database"),
        ][self as usize]
    }

    /// Returns the name that a new part of this kind gets.
    pub fn default_name(self) -> &'static str {
        ["people", "lb", "web", "cache", "jobs", "db"][self as usize]
    }

    /// Returns whether a part of this kind has threads and replicas.
    pub fn is_server(self) -> bool {
        matches!(self, DesignPartKind::Service | DesignPartKind::Database)
    }
}

/// The structure of a designed system.
#[derive(Clone, Debug, PartialEq)]
pub struct SystemMap {
    /// The parts. A caller comes before its callees.
    pub parts: Vec<MapPart>,
    /// The time limit of the design's first goal.
    pub time_limit: Span,
    /// Whether the jobs of a queue count towards a goal.
    pub has_job_goal: bool,
    /// The number of requests so far that were not admitted, among those with a goal.
    pub turned_away: u64,
}

/// A part, as the design declares it.
#[derive(Clone, Debug, PartialEq)]
pub struct MapPart {
    /// The id that stands for all replicas.
    pub id: NodeId,
    /// The kind of the part.
    pub kind: DesignPartKind,
    /// The part's nodes. An unreplicated part is its own only replica.
    pub replicas: Vec<NodeId>,
    /// The parts that it calls.
    pub callees: Vec<NodeId>,
    /// The length of the longest path from users to the part.
    pub depth: usize,
    /// The number of threads of each replica, or 0 if the part is not a server.
    pub threads: u64,
    /// The mean time that a server works on a request.
    pub work: Span,
    /// The expected number of requests per second without a fault, rounded up.
    pub rate: u64,
    /// Whether the part retries any of its calls.
    pub retries: bool,
    /// Whether a caller needs all replicas at once.
    pub is_sharded: bool,
    /// The number of requests that wait for a thread, in all replicas.
    pub waiting: usize,
}

impl SystemMap {
    /// Returns the part to which a node belongs.
    pub fn part(&self, node: NodeId) -> Option<&MapPart> {
        self.parts.iter().find(|part| part.id == node.group())
    }

    /// Iterates over the parts that call a part.
    pub fn callers(&self, part: NodeId) -> impl Iterator<Item = &MapPart> {
        self.parts.iter().filter(move |caller| caller.callees.contains(&part))
    }
}

impl MapPart {
    /// Returns whether the part is a service or a database.
    pub fn is_server(&self) -> bool {
        self.kind.is_server()
    }

    /// Returns whether the part is a group of users.
    pub fn is_users(&self) -> bool {
        self.kind == DesignPartKind::Users
    }
}
