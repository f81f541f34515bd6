//! The glossary shown on the page: first the standard terms of distributed systems, then Faultline's own terms.

use faultline_sim::language::{Message, in_english, translate, translate_in};

use faultline_play::explain::faults::stages::STAGES;
use faultline_sim::faults::FaultStage;

/// The context in which the names of terms are translated.
const TERM_CONTEXT: &str = "glossary";

/// A group of related terms.
struct Chapter {
    title: &'static str,
    terms: &'static [Term],
}

/// A term and its definition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Term {
    /// The term as displayed: `split brain`.
    pub name: &'static str,
    /// The definition, in a sentence or two.
    pub means: &'static str,
    /// Author and year of the definition, or empty for a term in common use.
    pub source: &'static str,
    /// Ids of the labs that demonstrate the term.
    pub labs: &'static [&'static str],
}

impl Term {
    /// Returns the identifier used in links: `split-brain`.
    pub fn id(&self) -> String {
        self.english_name().to_ascii_lowercase().replace(' ', "-")
    }

    /// Returns the term's name in English.
    pub fn english_name(&self) -> &'static str {
        let mut terms = english_chapters().into_iter().flat_map(|(_, terms)| terms);
        terms.find(|it| it.translated() == *self).map_or(self.name, |it| it.name)
    }

    fn translated(self) -> Term {
        Term { name: translate_in(TERM_CONTEXT, self.name), means: translate(self.means), ..self }
    }
}

/// Defines a term in common use.
const fn common_term(
    name: &'static str,
    means: &'static str,
    labs: &'static [&'static str],
) -> Term {
    Term { name, means, source: "", labs }
}

/// Defines a term with a citation.
const fn cited_term(
    name: &'static str,
    means: &'static str,
    source: &'static str,
    labs: &'static [&'static str],
) -> Term {
    Term { name, means, source, labs }
}

const AVIZIENIS_CITATION: &str = "Avizienis, Laprie, Randell and Landwehr 2004";
const ONGARO_CITATION: &str = "Ongaro and Ousterhout 2014";
const CHANDRA_CITATION: &str = "Chandra and Toueg 1996";
const NYGARD_CITATION: &str = "Nygard, Release It!, 2018";

const FAULT_TERMS: &[Term] = &[
    cited_term(
        "fault",
        "A cause that may do harm: a crash, a cut cable, a bug in the code.",
        AVIZIENIS_CITATION,
        &["progression"],
    ),
    cited_term(
        "fault tolerance",
        "Providing correct service despite faults.",
        AVIZIENIS_CITATION,
        &["raft", "toggle"],
    ),
    cited_term(
        "fail-stop",
        "A node fails by halting, and other nodes can detect that it has halted. In practice, a crashed node \
         cannot be distinguished from a slow one.",
        "Schlichting and Schneider 1983",
        &["heartbeat"],
    ),
    common_term(
        "service level indicator",
        "A measure of a service's quality as users see it: here, how many of them are served successfully.",
        &[],
    ),
];

const SIMULATION_TERMS: &[Term] = &[
    common_term(
        "node",
        "A process with a clock, memory and perhaps a disk. It learns about other nodes only through messages.",
        &[],
    ),
    common_term(
        "event",
        "One step of the simulation: a message arrives, a timer fires, or you perform an action. Events \
         happen one at a time.",
        &[],
    ),
    cited_term(
        "happens before",
        "The causal order of events: each event precedes the later events of the same node, and sending a \
         message precedes receiving it.",
        "Lamport 1978",
        &["clocks"],
    ),
    common_term(
        "simulated time",
        "The time inside the simulation. It is exact, and independent of real time.",
        &[],
    ),
    common_term("latency", "The time that a message takes to arrive.", &[]),
    common_term(
        "partition",
        "The network splits into groups that cannot reach each other.",
        &["raft", "bully"],
    ),
    common_term(
        "one-way cut",
        "A link that carries messages one way only.",
        &["bully", "heartbeat"],
    ),
    common_term(
        "crash",
        "A node stops and loses everything that is not on its disk. It may be restarted.",
        &["raft"],
    ),
    common_term(
        "pause",
        "A node stops for a while, as in a long garbage collection, and then continues without noticing.",
        &["heartbeat", "raft"],
    ),
    common_term(
        "clock skew",
        "How much faster or slower than true time a clock runs, in parts per million.",
        &["raft"],
    ),
    common_term(
        "durable state",
        "The data that a node stores on disk, which survives a crash.",
        &["raft"],
    ),
    common_term(
        "timeout",
        "The time after which a node stops waiting and assumes that no message will come. That assumption \
         may be wrong.",
        &["breaker", "retry", "raft"],
    ),
];

const AGREEMENT_TERMS: &[Term] = &[
    common_term(
        "leader",
        "The node that makes decisions for the whole cluster, until another node replaces it.",
        &["raft", "bully"],
    ),
    cited_term(
        "term",
        "A number that increases with each election. A node that sees a higher term knows that its own is over.",
        ONGARO_CITATION,
        &["raft"],
    ),
    common_term(
        "majority",
        "More than half. Any two majorities share a member, so a later majority always learns what an \
         earlier one decided.",
        &["raft"],
    ),
    common_term(
        "quorum",
        "The minimum number of members needed for a decision; in Raft, a majority.",
        &["raft", "bully", "paxos"],
    ),
    common_term(
        "split brain",
        "Two nodes act as leader at the same time.",
        &["bully", "raft", "redundancy"],
    ),
    common_term(
        "failover",
        "A standby takes over the work of a node that has failed.",
        &["redundancy", "replication"],
    ),
    common_term("replication lag", "How far a replica is behind its primary.", &["replication"]),
    cited_term(
        "Byzantine fault",
        "A node behaves arbitrarily: it may lie, and even tell different nodes different things.",
        "Lamport, Shostak and Pease 1982",
        &["generals", "pbft"],
    ),
    cited_term(
        "N-version programming",
        "Several teams write the same program, and a vote decides between the answers.",
        "Chen and Avizienis 1978",
        &["versions"],
    ),
    cited_term(
        "recovery block",
        "A program, a test of its answer, and other programs to try when the test fails.",
        "Randell 1975",
        &["versions"],
    ),
    cited_term(
        "log",
        "The commands in the order in which every server executes them.",
        ONGARO_CITATION,
        &["raft"],
    ),
    cited_term(
        "committed",
        "A log entry is committed once no later leader can lose it.",
        ONGARO_CITATION,
        &["raft"],
    ),
    cited_term(
        "linearizable",
        "Each operation appears to take effect at a single instant between its request and its response.",
        "Herlihy and Wing 1990",
        &["conflicts", "raft", "replication"],
    ),
    cited_term(
        "lease",
        "A promise with an expiry time: until then, no other node becomes leader, provided that the clocks \
         are accurate.",
        "Gray and Cheriton 1989",
        &["raft"],
    ),
    common_term(
        "fencing token",
        "A number that grows with each holder of a lock. Storage refuses smaller ones.",
        &["raft", "bully"],
    ),
];

const REQUEST_TERMS: &[Term] = &[
    cited_term(
        "circuit breaker",
        "Calls to a failing service are rejected at once for a while; then a few are let through to test it.",
        NYGARD_CITATION,
        &["breaker"],
    ),
    common_term(
        "half-open",
        "The state in which a circuit breaker lets a few calls through, to test whether the service has recovered.",
        &["breaker"],
    ),
    common_term(
        "retry",
        "Sending a request again after it fails. This helps with transient faults, but makes an overload worse.",
        &["retry"],
    ),
    cited_term(
        "backoff",
        "Waiting longer before each retry. Exponential backoff multiplies the wait each time.",
        "Metcalfe and Boggs 1976",
        &["retry"],
    ),
    cited_term(
        "jitter",
        "Random variation of a delay, so that clients do not all retry at the same moment.",
        "Brooker 2015",
        &["retry"],
    ),
    common_term("retry budget", "A bound on the share of calls that may be retries.", &["retry"]),
    cited_term(
        "bulkhead",
        "A separate thread pool for each dependency, so that a slow one cannot take threads from the others.",
        NYGARD_CITATION,
        &["bulkhead"],
    ),
    common_term(
        "load shedding",
        "Rejecting some requests early, so that the others are served in time.",
        &["shed"],
    ),
    common_term(
        "rate limiting",
        "Admitting only a fixed number of requests per second. Load shedding instead reacts to the actual load.",
        &["shed"],
    ),
    common_term(
        "two generals problem",
        "If messages can be lost, no number of acknowledgements makes both sides certain that they agree.",
        &["request"],
    ),
    common_term(
        "goodput",
        "The number of requests per second that are served successfully and in time. Throughput also counts \
         the late ones.",
        &["shed"],
    ),
    cited_term(
        "metastable failure",
        "A failure that persists after its trigger has gone, because the system's own reaction sustains it.",
        "Bronson and others 2021",
        &["retry"],
    ),
    cited_term(
        "Little's law",
        "The mean number of requests in a system equals their arrival rate times the mean time that they stay.",
        "Little 1961",
        &["bulkhead", "shed"],
    ),
    common_term(
        "99th percentile",
        "The time within which 99 of 100 requests are answered.",
        &["retry", "shed"],
    ),
    common_term(
        "feature toggle",
        "A switch that lets an operator turn part of a service off and on while it runs.",
        &["toggle"],
    ),
    common_term(
        "graceful degradation",
        "Providing a reduced service that keeps the most important features working.",
        &["toggle"],
    ),
    common_term(
        "idempotent",
        "A request is idempotent if repeating it has the same effect as executing it once.",
        &["request", "retry", "toggle", "queue"],
    ),
];

const DETECTION_TERMS: &[Term] = &[
    common_term(
        "heartbeat",
        "A short message that a node sends at a fixed interval to show that it is up.",
        &["heartbeat"],
    ),
    cited_term(
        "failure detector",
        "A component that reports which nodes it suspects of having failed. It may be wrong, and may change its mind.",
        CHANDRA_CITATION,
        &["detectors"],
    ),
    common_term(
        "suspicion",
        "The belief that a node has failed, because it has been silent for too long.",
        &["heartbeat", "swim"],
    ),
    cited_term(
        "completeness",
        "Every node that has crashed is eventually suspected.",
        CHANDRA_CITATION,
        &["detectors"],
    ),
    cited_term(
        "accuracy",
        "Running nodes are not suspected. Weaker forms require this for only one node, or only eventually.",
        CHANDRA_CITATION,
        &["detectors"],
    ),
    cited_term(
        "phi",
        "How unlikely the current silence is for a healthy node, as a power of ten: at 3, the probability is \
         one in a thousand.",
        "Hayashibara and others 2004",
        &["phi"],
    ),
    cited_term(
        "incarnation",
        "A counter that only the member itself increments, to refute a suspicion that it has failed.",
        "Das, Gupta and Motivala 2002",
        &["swim"],
    ),
    common_term(
        "gossip",
        "Each member passes news to a few others, who pass it on, until all members have it.",
        &["swim"],
    ),
    common_term("liveness check", "Asks whether a process should be restarted.", &["health"]),
    common_term(
        "readiness check",
        "Asks whether a server should be sent requests now.",
        &["health"],
    ),
    common_term(
        "supervisor",
        "A process that restarts its children when they crash, and gives up if that does not help.",
        &["supervisor"],
    ),
    common_term(
        "escalation",
        "A supervisor that gives up reports the failure to its own supervisor, once.",
        &["supervisor"],
    ),
];

const DATA_TERMS: &[Term] = &[
    cited_term(
        "Lamport clock",
        "A counter that gives every cause a smaller number than its effects. A smaller number does not prove a cause.",
        "Lamport 1978",
        &["clocks"],
    ),
    cited_term(
        "vector clock",
        "One counter per node. Comparing two vectors shows whether one event happened before the other, or neither did.",
        "Fidge 1988; Mattern 1989",
        &["clocks"],
    ),
    common_term(
        "causal delivery",
        "A node holds a message until it has delivered every message that happened before it.",
        &["clocks"],
    ),
    common_term(
        "eventual consistency",
        "Replicas may differ for a while, but agree once they have received the same changes.",
        &["conflicts"],
    ),
    cited_term(
        "sequential consistency",
        "One order of all requests explains every answer and keeps each client's own order. It may contradict real time.",
        "Lamport 1979",
        &["conflicts"],
    ),
    cited_term(
        "CAP theorem",
        "During a partition, a replicated store cannot both answer every request and remain linearizable.",
        "Gilbert and Lynch 2002",
        &["conflicts"],
    ),
    cited_term(
        "CRDT",
        "A conflict-free replicated data type: replicas that have received the same changes, in any order, have the same value.",
        "Shapiro and others 2011",
        &["conflicts"],
    ),
    common_term(
        "shard",
        "The part of the data or of the customers for which one server, or one group of servers, is responsible.",
        &["shards"],
    ),
    cited_term(
        "consistent hashing",
        "Keys and servers are placed on a ring, so that losing a server moves only that server's keys.",
        "Karger and others 1997",
        &["shards"],
    ),
    common_term(
        "shuffle sharding",
        "Each customer gets a small combination of servers, so that few customers share all of their servers.",
        &["shards"],
    ),
];

const COORDINATION_TERMS: &[Term] = &[
    common_term(
        "two-phase commit",
        "A coordinator collects votes, and commits a transaction only if all are yes. A participant that voted yes must wait for the decision.",
        &["commit"],
    ),
    common_term(
        "three-phase commit",
        "An extra round lets participants decide without a crashed coordinator. During a partition, they may decide differently.",
        &["commit"],
    ),
    common_term(
        "compensating transaction",
        "A step of a saga that reverses the effect of an earlier step, such as a refund for a payment.",
        &["saga"],
    ),
    common_term(
        "heuristic decision",
        "A participant stops waiting, and commits or aborts by itself. It may contradict the coordinator.",
        &["commit"],
    ),
    common_term(
        "consensus",
        "Nodes choose one of the proposed values, and the choice never changes.",
        &["paxos", "raft"],
    ),
    common_term(
        "proposer",
        "In Paxos, a node that collects promises for a round. It then proposes the value of the highest reported round, or else its own.",
        &["paxos"],
    ),
    common_term(
        "acceptor",
        "In Paxos, a node that accepts a proposal unless it has promised a higher round. A value is chosen once a quorum accepts it in one round.",
        &["paxos"],
    ),
    common_term(
        "model checking",
        "Checking every state that a system can reach within stated bounds, instead of a random sample of runs.",
        &["commit", "paxos"],
    ),
    common_term(
        "dual write",
        "Updating two systems in separate steps. A crash between the steps leaves only one of them updated.",
        &["queue"],
    ),
    common_term(
        "transactional outbox",
        "A service saves a change and its message in one write, and then sends the message until the queue confirms it.",
        &["queue"],
    ),
    common_term(
        "at-least-once delivery",
        "A message is repeated until it is acknowledged, so it may be processed more than once.",
        &["queue"],
    ),
    common_term(
        "visibility timeout",
        "How long a queue hides a delivered message. Without an acknowledgement, the message then becomes available again.",
        &["queue"],
    ),
    common_term(
        "poison message",
        "A message whose processing fails on every delivery.",
        &["queue"],
    ),
    common_term(
        "dead-letter queue",
        "The place for messages that have used up their deliveries, where they no longer delay others.",
        &["queue"],
    ),
];

const FAULTLINE_TERMS: &[Term] = &[
    common_term(
        "lab",
        "One system to break: its protocol, its settings, its rules and its scenarios.",
        &[],
    ),
    common_term(
        "variant",
        "A version of the lab's protocol: corrected, as printed in the course, or with one deliberate bug.",
        &[],
    ),
    common_term(
        "script",
        "A text that lists the actions and their times. Together with the seed, it determines the \
        whole run.",
        &[],
    ),
    common_term(
        "seed",
        "The number that starts the random generator: the same seed and the same actions give the same run.",
        &[],
    ),
    common_term(
        "run",
        "One history. If you change something in the past, a new run begins, and the earlier one is saved.",
        &[],
    ),
    common_term("invariant", "A property that must hold after every event.", &[]),
    common_term(
        "goal",
        "A property that may be false for a while, but must hold again once all faults are over.",
        &[],
    ),
    common_term(
        "witness",
        "A script that breaks an invariant or a goal in a flawed variant, but not in the corrected one.",
        &[],
    ),
];

/// All terms except the fault stages, which come from [`stage_terms`].
static CHAPTERS: &[Chapter] = &[
    Chapter { title: "From fault to recovery", terms: FAULT_TERMS },
    Chapter { title: "The simulated world", terms: SIMULATION_TERMS },
    Chapter { title: "Leaders and logs", terms: AGREEMENT_TERMS },
    Chapter { title: "Handling requests", terms: REQUEST_TERMS },
    Chapter { title: "Detection and restarts", terms: DETECTION_TERMS },
    Chapter { title: "Time and data", terms: DATA_TERMS },
    Chapter { title: "Agreement", terms: COORDINATION_TERMS },
    Chapter { title: "Faultline's own terms", terms: FAULTLINE_TERMS },
];

/// Returns the fault stages as terms.
fn stage_terms() -> Vec<Term> {
    let of = |stage: FaultStage| cited_term("", stage.meaning(), AVIZIENIS_CITATION, &[]);
    STAGES.into_iter().map(|stage| Term { name: stage.word(), ..of(stage) }).collect()
}

/// Returns each chapter's title and terms. The first chapter includes the fault stages.
pub fn chapters() -> Vec<(&'static str, Vec<Term>)> {
    let translated = |(title, terms): (&'static str, Vec<Term>)| {
        (translate(title), terms.into_iter().map(Term::translated).collect())
    };
    english_chapters().into_iter().map(translated).collect()
}

fn english_chapters() -> Vec<(&'static str, Vec<Term>)> {
    let mut all: Vec<_> =
        CHAPTERS.iter().map(|chapter| (chapter.title, chapter.terms.to_vec())).collect();
    if let Some((_, first)) = all.first_mut() {
        let rest = first.split_off(1);
        first.extend(in_english(stage_terms));
        first.extend(rest);
    }
    all
}

/// Returns the glossary's texts for translators.
pub(crate) fn messages() -> Vec<Message> {
    let mut messages = Vec::new();
    for (title, terms) in english_chapters() {
        messages.push(Message::new(title, "chapter of the glossary"));
        for term in terms {
            messages.push(Message::new(term.name, "term").in_context(TERM_CONTEXT));
            messages.push(Message::new(term.means, &format!("definition of “{}”", term.name)));
        }
    }
    messages
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn every_term_has_a_unique_link_id() {
        let terms = chapters().into_iter().flat_map(|(_, terms)| terms);
        let mut ids = BTreeSet::new();
        for term in terms {
            assert!(term.means.ends_with('.'), "{}", term.name);
            assert!(ids.insert(term.id()), "{} is there twice", term.name);
        }
        assert!(ids.contains("split-brain") && ids.contains("false-alarm"));
    }
}
