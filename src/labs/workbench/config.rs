//! What may be chosen.

use std::sync::Arc;

use faultline_kit::Param;
use faultline_kit::choices;
use faultline_kit::params;
use faultline_sim::{Latency, Roster, Span};

use super::node::{COMPUTERS, SERVICE, USERS};
use super::variants::Flaw;

choices! {
    /// The classes of the course with which one may begin.
    pub enum Class {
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
    }
}

impl Class {
    pub fn elects(self) -> bool {
        matches!(self, Class::Bully | Class::Raft)
    }
}

params! {
    /// What all nodes of a run have in common.
    pub struct Config {
        /// The course's class that the nodes run. A text of your own is judged as one of that kind.
        class: Class = Param::words("class", "Class", Class::WORDS, 0);
        /// How many nodes run the program, with an election or heartbeats.
        nodes: u8 = Param::of("nodes", "Nodes", "", (1, 9), 5);
        /// How many users place orders, with a breaker or retries.
        users: u8 = Param::of("users", "Users", "", (1, 5), 3);
        /// How long a message takes.
        latency: Span = Param::of("latency_ms", "Latency", "ms", (0, 1_000), 10);
        /// A message takes up to this much longer, at random.
        jitter: Span = Param::of("jitter_ms", "Jitter", "ms", (0, 1_000), 0);
        /// How long a call waits for its answer before it raises a TimeoutError.
        patience: Span = Param::of("call_timeout_ms", "Timeout of a call", "ms", (1, 60_000), 300).live();
        /// The program.
        text: Arc<str>;
    }
}

impl Config {
    pub fn roster(&self) -> Roster {
        let shops = match self.class {
            Class::Bully | Class::Raft | Class::Heartbeat => {
                return Roster::new(&[(COMPUTERS, self.nodes)]);
            }
            Class::Breaker => 1,
            Class::Retry => self.users,
        };
        Roster::new(&[(USERS, self.users), (COMPUTERS, shops), (SERVICE.letter(), 1)])
    }

    pub fn link_latency(&self) -> Latency {
        match self.jitter {
            Span::ZERO => Latency::Constant(self.latency),
            jitter => Latency::Uniform { min: self.latency, max: self.latency + jitter },
        }
    }

    /// How long a user waits for an answer: enough for several calls, and for the pauses between them.
    pub fn user_timeout(&self) -> Span {
        Span::from_secs(6) + Span(5 * self.patience.us())
    }

    /// What is wrong with the times, if no answer can come in time.
    pub fn too_impatient(&self) -> Option<String> {
        let answer = self.latency + self.latency;
        (self.class != Class::Heartbeat && self.patience <= answer).then(|| {
            let patience = self.patience;
            format!("call_timeout_ms is {patience}, and an answer takes {answer}: every call fails")
        })
    }
}
