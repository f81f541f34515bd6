//! The words that the page uses, and what they mean: those of the field first, its own last.

use crate::strip::{STAGES, stage_meaning};

/// Words that belong together.
struct Chapter {
    title: &'static str,
    terms: &'static [Term],
}

/// A word and its meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Term {
    pub name: &'static str,
    pub means: &'static str,
    /// Who says so: author and year, or nobody for words of plain use.
    pub source: &'static str,
    /// The labs, by their ids, in which it can be seen.
    pub labs: &'static [&'static str],
}

impl Term {
    /// Its name in links: `split-brain`.
    pub fn id(&self) -> String {
        self.name.to_ascii_lowercase().replace(' ', "-")
    }
}

/// A word of common use.
const fn word(name: &'static str, means: &'static str, labs: &'static [&'static str]) -> Term {
    Term { name, means, source: "", labs }
}

/// A word as somebody defined it.
const fn cited(
    name: &'static str,
    means: &'static str,
    source: &'static str,
    labs: &'static [&'static str],
) -> Term {
    Term { name, means, source, labs }
}

const AVIZIENIS: &str = "Avizienis, Laprie, Randell and Landwehr 2004";
const ONGARO: &str = "Ongaro and Ousterhout 2014";
const CHANDRA: &str = "Chandra and Toueg 1996";
const NYGARD: &str = "Nygard, Release It!, 2018";

const CHAIN: &[Term] = &[
    cited(
        "fault",
        "A cause that may do harm: a crash, a cut cable, a wrong line of code.",
        AVIZIENIS,
        &[],
    ),
    cited(
        "fault tolerance",
        "Giving a correct service although there are faults.",
        AVIZIENIS,
        &["raft", "toggle"],
    ),
    cited(
        "fail-stop",
        "A node that fails by halting, and can be seen to have halted. Real crashes cannot be told from slowness.",
        "Schlichting and Schneider 1983",
        &["heartbeat"],
    ),
    word(
        "service level indicator",
        "The number by which users judge a service: here, how many of them are served well.",
        &[],
    ),
];

const WORLD: &[Term] = &[
    word(
        "node",
        "A process with a clock, memory and perhaps a disk. It learns of others by messages alone.",
        &[],
    ),
    word(
        "event",
        "The smallest thing that happens: a message arrives, a timer fires, somebody acts. All events are in one order.",
        &[],
    ),
    cited(
        "happens before",
        "The order that causes make: an event is before what the same node does next, and a sending before its arrival.",
        "Lamport 1978",
        &[],
    ),
    word(
        "simulated time",
        "The clock of the world on the stage. It is exact, and has nothing to do with yours.",
        &[],
    ),
    word("latency", "How long a message is on its way.", &[]),
    word(
        "partition",
        "The network falls into groups that cannot hear each other.",
        &["raft", "bully"],
    ),
    word("one-way cut", "A link that carries messages one way only.", &["bully", "heartbeat"]),
    word(
        "crash",
        "A node stops and forgets all that is not on its disk. It may be restarted.",
        &["raft"],
    ),
    word(
        "pause",
        "A node stops for a while, as in a long garbage collection, and then continues without noticing.",
        &["heartbeat", "raft"],
    ),
    word(
        "clock skew",
        "A clock that goes faster or slower than true time, in millionths.",
        &["raft"],
    ),
    word("durable state", "What a node has on disk and finds again after a crash.", &["raft"]),
    word(
        "timeout",
        "A wait after which a node acts as if nothing more will come. It may be wrong.",
        &["breaker", "retry", "raft"],
    ),
];

const AGREEMENT: &[Term] = &[
    word("leader", "The one node that decides for all, until another does.", &["raft", "bully"]),
    cited(
        "term",
        "A number for each election. A node that hears of a later term knows that its own is over.",
        ONGARO,
        &["raft"],
    ),
    word(
        "majority",
        "More than half. Any two majorities have a member in common, and that member remembers.",
        &["raft"],
    ),
    word(
        "quorum",
        "As many members as it takes to decide; in Raft a majority.",
        &["raft", "bully"],
    ),
    word(
        "split brain",
        "Two nodes act as leader at the same time.",
        &["bully", "raft", "redundancy"],
    ),
    word(
        "failover",
        "A standby takes over the work of a node that has failed.",
        &["redundancy", "replication"],
    ),
    word("replication lag", "How far a replica is behind its primary.", &["replication"]),
    cited(
        "Byzantine fault",
        "A node does anything at all: it may lie, and tell each of the others something else.",
        "Lamport, Shostak and Pease 1982",
        &["generals", "pbft"],
    ),
    cited(
        "N-version programming",
        "Several teams write the same program, and a vote decides between the answers.",
        "Chen and Avizienis 1978",
        &["versions"],
    ),
    cited(
        "recovery block",
        "A program, a test of its answer, and other programs to try when the test fails.",
        "Randell 1975",
        &["versions"],
    ),
    cited(
        "log",
        "The commands in the order in which every server carries them out.",
        ONGARO,
        &["raft"],
    ),
    cited("committed", "An entry of the log that no later leader can lose.", ONGARO, &["raft"]),
    cited(
        "linearizable",
        "As if each operation took effect at one moment between its call and its answer.",
        "Herlihy and Wing 1990",
        &["raft"],
    ),
    cited(
        "lease",
        "A promise that ends by the clock: until then nobody else is leader, if clocks are right.",
        "Gray and Cheriton 1989",
        &["raft"],
    ),
    word(
        "fencing token",
        "A number that grows with each holder of a lock. Storage refuses smaller ones.",
        &["raft", "bully"],
    ),
];

const PATH: &[Term] = &[
    cited(
        "circuit breaker",
        "Calls to a failing service are rejected at once for a while; then a few are let through to test it.",
        NYGARD,
        &["breaker"],
    ),
    word(
        "retry",
        "Asking again after a failure. Helps against bad luck, and makes overload worse.",
        &["retry"],
    ),
    cited("backoff", "Waiting longer before each retry.", "Metcalfe and Boggs 1976", &["retry"]),
    cited(
        "jitter",
        "Chance in a wait, so that many do not come back at the same moment.",
        "Brooker 2015",
        &["retry"],
    ),
    word("retry budget", "A bound on the share of calls that may be retries.", &["retry"]),
    cited(
        "bulkhead",
        "A pool of its own for each dependency, so that one that is slow takes no threads from the others.",
        NYGARD,
        &["bulkhead"],
    ),
    word(
        "load shedding",
        "Rejecting some requests early, so that the others are served in time.",
        &["shed"],
    ),
    word(
        "goodput",
        "Requests served well and in time, by the second. Throughput counts the late ones, too.",
        &["shed"],
    ),
    cited(
        "metastable failure",
        "A system that stays down after what brought it down has gone, since its own reaction keeps it there.",
        "Bronson and others 2021",
        &["retry"],
    ),
    cited(
        "Little's law",
        "The mean number in a system is the rate at which they come times how long they stay.",
        "Little 1961",
        &["bulkhead", "shed"],
    ),
    word(
        "99th percentile",
        "The time within which 99 of 100 requests are answered.",
        &["retry", "shed"],
    ),
    word(
        "feature toggle",
        "A switch by which an operator turns a part of a service off and on while it runs.",
        &["toggle"],
    ),
    word(
        "graceful degradation",
        "Serving less, but still the part that matters most.",
        &["toggle"],
    ),
    word(
        "idempotent",
        "Of a request that has the same effect once as many times.",
        &["retry", "toggle"],
    ),
];

const DETECTION: &[Term] = &[
    word("heartbeat", "A short message at a fixed pace that says: I am up.", &["heartbeat"]),
    cited(
        "failure detector",
        "What says of each node whether it is suspected. It may be wrong, and may change its mind.",
        CHANDRA,
        &["detectors"],
    ),
    word(
        "suspicion",
        "A node is taken for failed, since nothing was heard of it for too long.",
        &["heartbeat", "swim"],
    ),
    cited(
        "completeness",
        "Every node that has crashed is suspected in the end.",
        CHANDRA,
        &["detectors"],
    ),
    cited(
        "accuracy",
        "Nodes that are up are not suspected; or at least one is not, or not for ever.",
        CHANDRA,
        &["detectors"],
    ),
    cited(
        "phi",
        "How unlikely the present silence is, as a power of ten: at 3 one such silence in a thousand means nothing.",
        "Hayashibara and others 2004",
        &["phi"],
    ),
    cited(
        "incarnation",
        "A number that only a member itself raises, to refute that it is dead.",
        "Das, Gupta and Motivala 2002",
        &["swim"],
    ),
    word("liveness check", "Asks whether a process should be restarted.", &["health"]),
    word("readiness check", "Asks whether a server should be sent requests now.", &["health"]),
    word(
        "supervisor",
        "What restarts a process that has died, and gives up when that does not help.",
        &["supervisor"],
    ),
    word(
        "escalation",
        "A supervisor that gives up hands the matter to the one above, once.",
        &["supervisor"],
    ),
];

const PAGE: &[Term] = &[
    word("lab", "One system to break: its protocol, its settings, its rules and its stories.", &[]),
    word(
        "variant",
        "A way in which the lab's protocol is written: corrected, as the course prints it, or with one decision broken.",
        &[],
    ),
    word("script", "What was done and when, in words. With the seed it is the whole run.", &[]),
    word(
        "seed",
        "The number that starts the random generator: the same seed and the same actions give the same run.",
        &[],
    ),
    word(
        "run",
        "One history. If you change something in the past, a new run begins, and the earlier one is saved.",
        &[],
    ),
    word("invariant", "What must hold after every event.", &[]),
    word(
        "goal",
        "What may hold or not at a moment, and must hold again when all faults are over.",
        &[],
    ),
    word(
        "witness",
        "A script on which a flawed variant breaks its word and the corrected one keeps it.",
        &[],
    ),
];

/// Everything but the stages of a fault, which [`stages`] has.
static CHAPTERS: &[Chapter] = &[
    Chapter { title: "From fault to recovery", terms: CHAIN },
    Chapter { title: "The simulated world", terms: WORLD },
    Chapter { title: "Leaders and logs", terms: AGREEMENT },
    Chapter { title: "The way of a request", terms: PATH },
    Chapter { title: "Noticing and restarting", terms: DETECTION },
    Chapter { title: "Words of this page", terms: PAGE },
];

/// The stages through which a fault goes, as the fault strip names them.
fn stages() -> Vec<Term> {
    let of = |stage| cited("", stage_meaning(stage), AVIZIENIS, &[]);
    STAGES.into_iter().map(|stage| Term { name: stage.word(), ..of(stage) }).collect()
}

/// All words, each chapter with its words, the stages in the first.
pub fn chapters() -> Vec<(&'static str, Vec<Term>)> {
    let mut all: Vec<_> =
        CHAPTERS.iter().map(|chapter| (chapter.title, chapter.terms.to_vec())).collect();
    if let Some((_, first)) = all.first_mut() {
        let rest = first.split_off(1);
        first.extend(stages());
        first.extend(rest);
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn every_word_is_there_once_and_can_be_linked_to() {
        let terms = chapters().into_iter().flat_map(|(_, terms)| terms);
        let mut ids = BTreeSet::new();
        for term in terms {
            assert!(term.means.ends_with('.'), "{}", term.name);
            assert!(ids.insert(term.id()), "{} is there twice", term.name);
        }
        assert!(ids.contains("split-brain") && ids.contains("false-alarm"));
    }
}
