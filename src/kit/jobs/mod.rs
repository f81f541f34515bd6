//! Four jobs for an elected leader, shared by all labs with an election.
//!
//! The jobs are those named in the course: acting as the **primary** of a database, granting **locks**, assigning
//! **tasks**, and publishing **configuration**. Whether they work correctly depends on how the leader was elected and
//! on how it records its decisions.
//!
//! * [`LeaderState`] is a member's copy of the job state. The leader [decides](LeaderState::decide) whether to answer a
//!   request immediately, or to store a [`Record`] first and answer afterwards. Each lab stores records in its own way,
//!   and the labs compare these approaches. Bully keeps the records in the leader's memory and sends copies to the
//!   other members, while Raft uses its replicated log.
//! * [`JobClient`] is a node that uses the leader, named `w1`, `w2` and so on: a writer, lock holder, worker or
//!   configuration reader. It sends its requests to the presumed leader, and tries another member if it gets no answer.
//! * [`Storage`] is the node `s1`, to which lock holders and workers write. It knows nothing about leaders.
//! * [`JobMonitor`] checks the results from outside: lost writes, time without writes, late writes, duplicated or
//!   forgotten tasks, and stale reads.
//!
//! A lock is a **lease**: it expires, so that a crashed holder does not keep it forever. The holder checks its clock
//! before each write. If the holder is paused between the check and the write, the write may arrive after the lease has
//! expired. No clock can prevent such a late write (Kleppmann, *How to do distributed locking*, 2016). A **fencing
//! token** solves this problem. The token is a number that grows with each grant and accompanies each write. The
//! storage rejects any write whose token is lower than the highest token that it has seen.
//!
//! # Caveats
//!
//! * The leader decides from its local state. Raft's leader therefore decides on locks, tasks and versions only after
//!   it has applied its whole log. It answers only once the decision is committed, even for a repeated request, because
//!   it may have been deposed without knowing it.
//! * Leases are measured on the clocks of the leader and the holder, so they may overlap if the clocks drift.
//! * The storage is assumed not to fail. If the learner crashes the storage anyway, its data is lost.
//! * A task's effect is a single write to the storage, after which the worker reports to the leader.

mod client;
mod leader_state;
mod message;
mod monitor;
mod readings;
mod rules;
mod storage;

pub use client::JobClient;
pub use leader_state::{LeaderDecision, LeaderState};
pub use message::{JobAnswer, JobMsg, JobRequest, JobTimer, Record};
pub use monitor::{FENCED, JobMonitor, find_storage, sole_leader};
pub use rules::{JobRule, reasons};
pub use storage::Storage;

/// Name of the metric that counts a primary's lost writes. Scripts, exports and comparisons identify the metric by it.
pub const WRITES_LOST_METRIC: &str = msg!("writes lost");

use faultline_sim::{NodeId, Protocol, Span, msg};

use crate::config::ParamValue;
use crate::{Param, SWITCH, Setup};

/// The rule texts of the leader's jobs. A lab with jobs [appends](crate::join) them to its own rules.
pub const RULES: &str = include_str!("rules.txt");

/// A job for a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Job {
    /// The leader is the primary of a database, and accepts its writes.
    Primary,
    /// The leader grants a lock for a limited time.
    Lock,
    /// The leader assigns tasks to workers.
    Tasks,
    /// The leader publishes a configuration for the clients to read.
    Config,
}

/// The job settings of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Jobs {
    /// The leader's job, or `None` if it has none.
    pub job: Option<Job>,
    /// Whether the storage rejects a write whose token is lower than the highest token seen so far.
    pub fencing: bool,
    /// Whether the storage ignores tokens even with `fencing` on, as in the [`TAKES_ANY_TOKEN`] variant.
    pub takes_any_token: bool,
    /// Whether the storage recognizes a repeated task and applies it only once.
    pub idempotent: bool,
    /// Whether a reader rejects a version that is older than the newest version that the reader has seen.
    pub monotonic: bool,
    /// How long a lock is granted for, and how long a worker has for a task.
    pub lease: Span,
    /// Average time that a client waits between two requests.
    pub pause: Span,
    /// Timeout after which a client tries another member.
    pub patience: Span,
}

/// Name of the variant whose storage ignores fencing tokens. Every lab with jobs has this variant.
pub const TAKES_ANY_TOKEN: &str = "takes-any-token";

/// A deliberate flaw of the storage.
enum Flaw {
    TakesAnyToken,
}

impl Jobs {
    fn has(&self, flaw: Flaw) -> bool {
        match flaw {
            Flaw::TakesAnyToken => self.takes_any_token,
        }
    }
}

/// The `job` parameter, which selects the leader's job.
pub const JOB: Param = Param {
    name: "job",
    label: "Leader's job",
    unit: "",
    choices: &["none", "primary", "lock", "tasks", "config"],
    range: (0, 4),
    default: 0,
    live: false,
    meaning: "What the leader does: nothing, be the primary of a database, manage a lock, assign \
              tasks, or publish a configuration.",
    group: Param::JOB,
};

/// The `workers` parameter: the number of job clients.
pub const WORKERS: Param = Param {
    name: "workers",
    label: "Clients of the leader",
    unit: "",
    choices: &[],
    range: (1, 4),
    default: 2,
    live: false,
    meaning: "With a job: the number of clients that write, take the lock, work or read. They are `w1`, `w2` and so on.",
    group: Param::JOB,
};

/// The `fencing` parameter, which sets [`Jobs::fencing`].
pub const FENCING: Param = Param {
    name: "fencing",
    label: "Fencing tokens",
    unit: "",
    choices: SWITCH,
    range: (0, 1),
    default: 0,
    live: false,
    meaning: "`job=lock`: the storage rejects a write if it has already seen a higher token.",
    group: Param::JOB,
};

/// The `idempotent` parameter, which sets [`Jobs::idempotent`].
pub const IDEMPOTENT: Param = Param {
    name: "idempotent",
    label: "Idempotent work",
    unit: "",
    choices: SWITCH,
    range: (0, 1),
    default: 0,
    live: false,
    meaning: "`job=tasks`: the storage recognizes a task by its number, so it takes effect once.",
    group: Param::JOB,
};

/// The `monotonic` parameter, which sets [`Jobs::monotonic`].
pub const MONOTONIC: Param = Param {
    name: "monotonic",
    label: "Monotonic reads",
    unit: "",
    choices: SWITCH,
    range: (0, 1),
    default: 0,
    live: false,
    meaning: "`job=config`: a reader rejects a version older than the newest that it has seen.",
    group: Param::JOB,
};

/// The `lease_ms` parameter, which sets [`Jobs::lease`].
pub const LEASE: Param = Param {
    name: "lease_ms",
    label: "Lease",
    unit: "ms",
    choices: &[],
    range: (50, 60_000),
    default: 500,
    live: false,
    meaning: "How long a lock is granted for, and how long a worker may take for a task before the \
              task is given to another worker.",
    group: Param::JOB,
};

impl Jobs {
    /// Returns settings without a job.
    #[cfg(test)]
    pub fn none() -> Jobs {
        Jobs::with_settings(None, [false; 3], Span::from_ms(500))
    }

    /// Reads the job settings from a setup. The lab must declare this module's parameters.
    pub fn new(setup: &Setup) -> Jobs {
        let job = match setup.param(JOB.name) {
            1 => Some(Job::Primary),
            2 => Some(Job::Lock),
            3 => Some(Job::Tasks),
            4 => Some(Job::Config),
            _ => None,
        };

        let switches = [FENCING, IDEMPOTENT, MONOTONIC].map(|param| setup.param(param.name) == 1);
        let takes_any_token = setup.variant().name == TAKES_ANY_TOKEN;
        Jobs {
            takes_any_token,
            ..Jobs::with_settings(job, switches, Span::from_ms(setup.param(LEASE.name)))
        }
    }

    fn with_settings(job: Option<Job>, switches: [bool; 3], lease: Span) -> Jobs {
        let [fencing, idempotent, monotonic] = switches;
        let pause = Span::from_ms(150);
        let patience = Span::from_ms(250);
        let takes_any_token = false;
        Jobs { job, fencing, takes_any_token, idempotent, monotonic, lease, pause, patience }
    }

    /// Returns the roster entries that the job adds: its clients, and the storage if the job uses it.
    pub fn nodes(&self, setup: &Setup) -> Vec<(char, u8)> {
        let workers = ('w', setup.param(WORKERS.name) as u8);
        match self.job {
            None => Vec::new(),
            Some(Job::Primary | Job::Config) => vec![workers],
            Some(Job::Lock | Job::Tasks) => vec![workers, ('s', 1)],
        }
    }
}

impl ParamValue for Jobs {
    fn chosen(setup: &Setup, _: &[&str]) -> Jobs {
        Jobs::new(setup)
    }
}

/// Gives a spec access to the job state of a protocol's nodes. By default, a node has no role in the job.
pub trait JobView: Protocol {
    /// Returns the job settings within the lab's configuration.
    fn jobs(config: &Self::Config) -> &Jobs;

    /// Returns this node's rank and job state, if the node is a leader and its state is up to date. If two nodes both
    /// believe that they are the leader, the node with the higher rank is the real leader.
    fn in_charge(&self) -> Option<(u64, &LeaderState)> {
        None
    }

    /// Returns this node as a job client, or `None` if it is another kind of node.
    fn outsider(&self) -> Option<&JobClient> {
        None
    }

    /// Returns this node as the storage, or `None` if it is another kind of node.
    fn storage(&self) -> Option<&Storage> {
        None
    }
}

/// A protocol whose messages, timers and rules include those of the jobs.
pub trait JobProtocol:
    JobView<Msg: From<JobMsg>, Timer: From<JobTimer>, Rule: From<JobRule>>
{
}

impl<P> JobProtocol for P where
    P: JobView<Msg: From<JobMsg>, Timer: From<JobTimer>, Rule: From<JobRule>>
{
}

/// Returns a node's zero-based index among the nodes whose ids start with the same letter.
fn node_index(id: NodeId) -> usize {
    usize::from(id.number()) - 1
}
