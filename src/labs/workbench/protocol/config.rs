//! The parameters of the lab.

use std::sync::Arc;

use faultline_kit::Param;
use faultline_kit::choices;
use faultline_kit::params;
use faultline_sim::rng::mix;
use faultline_sim::{Latency, NodeId, Phrase, Roster, Span, phrase};

use super::node::{COMPUTER_PREFIX, PAYMENT_SERVICE, USER_PREFIX};
use super::variants::Flaw;

choices! {
    /// The kinds of program. Each has its own nodes, initial source code and checker.
    pub enum ProgramClass {
        /// The Bully election.
        Bully,
        /// Raft's election.
        Raft,
        /// The circuit breaker: n1 stands between all users and the payment service.
        Breaker,
        /// Retries with backoff: each user has a node that calls the payment service.
        Retry,
        /// The heartbeat monitor: n1 watches the other nodes.
        Heartbeat,
        /// Reliable broadcast: clients send values to any node, and read them at any node.
        Broadcast,
        /// Two-phase commit: n1 coordinates, and each other node has a database.
        Commit,
        /// A replicated key-value store, which has to be linearizable.
        Store,
        /// Any protocol, judged only by its own invariants.
        Custom,
    }
}

choices! {
    /// How strictly a program is checked, if its class (`ProgramClass`) comes from the course.
    pub enum CheckStrictness {
        /// Trust what `show()` returns.
        Basic,
        /// Also checks that the result of `show()` is consistent with the messages that the nodes have exchanged.
        Strict,
        /// Like `Strict`, but a Raft candidate's majority must have been sent after its election began, a breaker's
        /// trial call must succeed, a monitor must remember its recoveries after a restart, and a node can crash between
        /// a `send` and a following `save`.
        Thorough,
    }
}

choices! {
    /// Selects the rules of an earlier release, by which submissions for its assignments are graded.
    pub enum EarlierRules {
        /// Today's rules.
        Off,
        /// The rules before 0.3.0.
        On,
        /// The rules before 0.5.0.
        Partly,
    }
}

/// On average, a participant's database votes to abort one in this many transactions.
const TRANSACTIONS_PER_ABORT_VOTE: u64 = 12;

impl ProgramClass {
    pub fn is_election(self) -> bool {
        matches!(self, ProgramClass::Bully | ProgramClass::Raft)
    }

    /// Returns whether this class has workload clients ([`Client`](super::client::Client)).
    pub fn has_workload(self) -> bool {
        matches!(self, ProgramClass::Broadcast | ProgramClass::Commit | ProgramClass::Store)
    }
}

params! {
    /// The settings that all nodes share.
    pub struct Config {
        /// The kind of program that the nodes run. It selects the initial source code, and the checks that the program
        /// must pass.
        class: ProgramClass = Param::words("class", "Class", ProgramClass::WORDS, 0);
        /// The number of nodes that run the program. The breaker and retry classes ignore it.
        nodes: u8 = Param::of("nodes", "Nodes", "", (1, 9), 5);
        /// The number of users or clients, in the classes that have them.
        users: u8 = Param::of("users", "Users", "", (1, 5), 3).group(Param::USERS);
        /// How long a message takes.
        latency: Span = Param::of("latency_ms", "Latency", "ms", (0, 1_000), 10).group(Param::LINKS);
        /// Maximum random delay that is added to the latency of each message.
        jitter: Span = Param::of("jitter_ms", "Jitter", "ms", (0, 1_000), 0);
        /// How long a call waits for its answer before it raises a TimeoutError.
        call_timeout: Span = Param::of("call_timeout_ms", "Call timeout", "ms", (1, 60_000), 300).live();
        /// Strict checks also require a majority behind a Raft leader, and a breaker that shows its true state.
        /// Thorough checks also reject old votes, a breaker that closes without a success, and a monitor that forgets
        /// its recoveries. They let a node crash between a send and a following save.
        checks: CheckStrictness = Param::words("checks", "Checks", CheckStrictness::WORDS, 0);
        /// Applies the rules by which earlier versions of the assignments are graded: a node cannot send to itself, and
        /// a program that serves nobody still earns points. With "on" or "partly", only the first leader of a term needs
        /// a majority, and the pauses after timeouts are not checked.
        legacy: EarlierRules = Param::words("legacy", "Earlier rules", EarlierRules::WORDS, 0);
        /// The program's source code.
        text: Arc<str>;
        /// The seed of the run.
        seed: u64;
    }
}

impl Config {
    pub fn roster(&self) -> Roster {
        let shops = match self.class {
            ProgramClass::Bully
            | ProgramClass::Raft
            | ProgramClass::Heartbeat
            | ProgramClass::Custom => {
                return Roster::new(&[(COMPUTER_PREFIX, self.nodes)]);
            }
            ProgramClass::Broadcast | ProgramClass::Commit | ProgramClass::Store => {
                return Roster::new(&[(COMPUTER_PREFIX, self.nodes), (USER_PREFIX, self.users)]);
            }
            ProgramClass::Breaker => 1,
            ProgramClass::Retry => self.users,
        };

        Roster::new(&[
            (USER_PREFIX, self.users),
            (COMPUTER_PREFIX, shops),
            (PAYMENT_SERVICE.letter(), 1),
        ])
    }

    pub fn link_latency(&self) -> Latency {
        match self.jitter {
            Span::ZERO => Latency::Constant(self.latency),
            jitter => Latency::Uniform { min: self.latency, max: self.latency + jitter },
        }
    }

    /// Returns how long a user waits for an answer: enough for several calls, and for the pauses between them.
    pub fn user_timeout(&self) -> Span {
        Span::from_secs(6) + Span(5 * self.call_timeout.us())
    }

    /// Returns whether a participant's database votes against a transaction.
    pub fn votes_against(&self, node: NodeId, transaction: u64) -> bool {
        mix(mix(self.seed ^ mix(transaction)) ^ u64::from(node.number()))
            .is_multiple_of(TRANSACTIONS_PER_ABORT_VOTE)
    }

    /// Returns a warning if no answer can arrive in time.
    pub fn warning(&self) -> Option<Phrase> {
        let answer = self.latency + self.latency;
        let timeout = self.call_timeout;
        let makes_calls = self.class.is_election()
            || matches!(self.class, ProgramClass::Breaker | ProgramClass::Retry);
        (makes_calls && timeout <= answer).then(|| {
            phrase!("the call timeout is {timeout}, but an answer takes {answer}: every call fails")
        })
    }
}
