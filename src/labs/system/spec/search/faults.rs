//! The faults that the search tries.

use faultline_sim::{Input, NodeId, tr};

use super::measure::FAULT_START_SECOND;
use super::runs::{Plan, RunKey};
use crate::protocol::language::{Design, DesignPartKind};

/// The kind and strength of a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// Each request takes this many milliseconds longer.
    Slow(u64),
    /// This percentage of requests fails.
    Failing(u64),
    /// The process stops.
    Crash,
    /// The replica refuses everything but pings.
    Refusing,
    /// Users send this percentage of their usual rate.
    Surge(u64),
    /// The cache loses its entries.
    Flush,
}

impl FaultKind {
    /// Returns whether the part serves nothing during the fault.
    pub fn is_complete_failure(self) -> bool {
        matches!(self, FaultKind::Crash | FaultKind::Refusing | FaultKind::Failing(100))
    }

    /// Names all faults of this kind that a search tries.
    pub fn plural(self) -> &'static str {
        match self {
            FaultKind::Slow(_) => tr!("servers 50 to 3,200 ms slower"),
            FaultKind::Failing(_) => tr!("25 to 100% of requests failing"),
            FaultKind::Crash => tr!("kinds of fault" => "crashes"),
            FaultKind::Refusing => tr!("a replica that refuses requests"),
            FaultKind::Surge(_) => tr!("surges up to 400%"),
            FaultKind::Flush => tr!("cache flushes"),
        }
    }
}

/// The severity per second of a complete failure of a part. Every share of it that is needed is a whole number.
const FULL_WEIGHT: u64 = 8 * 2_520;

/// The faults that are tried on servers, each with its severity per second in eighths of [`FULL_WEIGHT`].
const SERVER_FAULTS: [(FaultKind, u64); 8] = [
    (FaultKind::Slow(50), 1),
    (FaultKind::Slow(200), 2),
    (FaultKind::Slow(800), 4),
    (FaultKind::Slow(3_200), 8),
    (FaultKind::Failing(25), 2),
    (FaultKind::Failing(50), 4),
    (FaultKind::Failing(100), 8),
    (FaultKind::Crash, 8),
];

/// The same for users.
const SURGES: [(FaultKind, u64); 4] = [
    (FaultKind::Surge(125), 1),
    (FaultKind::Surge(150), 2),
    (FaultKind::Surge(200), 4),
    (FaultKind::Surge(400), 8),
];

/// The durations that are tried, in seconds.
const DURATIONS: [u8; 4] = [1, 2, 4, 8];

/// A fault without its duration.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CandidateFault {
    /// The index of the part.
    pub part: usize,
    /// The part, or its first replica.
    pub target: NodeId,
    /// The kind and strength of the fault.
    pub kind: FaultKind,
    /// Severity per second: the weight of this kind of fault, multiplied by the share of the part's replicas that the
    /// fault affects.
    weight: u64,
}

/// Returns all faults to try, which are fewer than 255. Replicas are interchangeable, so faults of a single replica are
/// only tried on the first replica of each part.
pub fn candidate_faults(design: &Design) -> Vec<CandidateFault> {
    let mut all = Vec::new();

    for (index, part) in design.parts.iter().enumerate() {
        let mut add = |target, divisor: usize, faults: &[(FaultKind, u64)]| {
            all.extend(faults.iter().map(|&(kind, eighths)| {
                let weight = FULL_WEIGHT / 8 * eighths / divisor as u64;
                CandidateFault { part: index, target, kind, weight }
            }));
        };

        let faults: &[(FaultKind, u64)] = match part.kind {
            DesignPartKind::Service | DesignPartKind::Database => &SERVER_FAULTS,
            DesignPartKind::Users => &SURGES,
            // A crash also empties a cache.
            DesignPartKind::Cache => &[(FaultKind::Flush, 8), (FaultKind::Crash, 9)],
            DesignPartKind::Balancer | DesignPartKind::Queue => &[(FaultKind::Crash, 8)],
        };

        add(part.id, 1, faults);
        if part.replicas() > 1 {
            add(part.id.replica(1), part.replicas(), faults);
            add(part.id.replica(1), part.replicas(), &[(FaultKind::Refusing, 8)]);
        }
    }
    all
}

/// One fault, or two at the same time, with their duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TimedFault {
    /// The index of a candidate.
    pub first: u8,
    /// The index of another candidate.
    pub second: Option<u8>,
    /// The duration. A flush counts as one second.
    pub seconds: u8,
}

impl TimedFault {
    /// Returns the candidate with this index, at its longest duration.
    pub fn single(index: usize, all: &[CandidateFault]) -> TimedFault {
        let seconds = if all[index].kind == FaultKind::Flush { 1 } else { 8 };
        TimedFault { first: index as u8, second: None, seconds }
    }

    /// Returns the pair of two single faults.
    pub fn with(self, other: TimedFault) -> TimedFault {
        TimedFault { second: Some(other.first), seconds: self.seconds.max(other.seconds), ..self }
    }

    /// Iterates over this fault and its shorter versions.
    pub fn durations(self) -> impl Iterator<Item = TimedFault> {
        let durations = DURATIONS.into_iter().filter(move |seconds| *seconds <= self.seconds);
        durations.map(move |seconds| TimedFault { seconds, ..self })
    }

    /// Returns the trial of this fault with the seed at this offset.
    pub fn trial(self, seed: u8) -> RunKey {
        Plan::Trial(self).with_seed(seed)
    }

    /// Iterates over the one or two candidates.
    pub fn candidates(self, all: &[CandidateFault]) -> impl Iterator<Item = CandidateFault> {
        [self.first].into_iter().chain(self.second).map(|index| all[usize::from(index)])
    }

    /// Returns a number that orders faults from mild to severe.
    pub fn severity(self, all: &[CandidateFault]) -> u64 {
        self.candidates(all).map(|it| it.weight * u64::from(self.seconds)).sum()
    }

    /// Returns the number of seconds whose requests count as sent during the fault.
    pub fn watched_seconds(self) -> u64 {
        self.seconds.max(2).into()
    }

    /// Returns the inputs with their seconds, in order.
    pub fn inputs(self, all: &[CandidateFault]) -> Vec<(u64, Input)> {
        let end = FAULT_START_SECOND + u64::from(self.seconds);
        let starts = self.candidates(all).map(|it| (FAULT_START_SECOND, it.start_input()));
        starts.chain(self.candidates(all).filter_map(|it| Some((end, it.end_input()?)))).collect()
    }

    /// Returns the second at which the fault is over.
    pub fn end_second(self, all: &[CandidateFault]) -> u64 {
        self.inputs(all).last().map_or(FAULT_START_SECOND, |(second, _)| *second)
    }

    /// Describes the fault as a clause: "db is 50 ms slower for 2 s".
    pub fn describe(self, all: &[CandidateFault]) -> String {
        let clauses = self.candidates(all).map(|it| it.describe(self.seconds.into()));
        // Translators: Both are clauses, such as "db is down for 2 s".
        let join = |first, second| tr!("{first} while {second}");
        clauses.reduce(join).unwrap_or_default()
    }
}

impl CandidateFault {
    /// Returns the input that injects the fault.
    fn start_input(&self) -> Input {
        let words = match self.kind {
            FaultKind::Crash => return Input::Crash(self.target),
            FaultKind::Slow(ms) => format!("slow {ms}ms"),
            FaultKind::Failing(percent) => format!("failing {percent}%"),
            FaultKind::Refusing => "refusing".into(),
            FaultKind::Surge(percent) => format!("surge {percent}%"),
            FaultKind::Flush => "flush".into(),
        };
        Input::Fault(self.target, words)
    }

    /// Returns the input that ends the fault, or `None` if the fault ends by itself.
    fn end_input(&self) -> Option<Input> {
        match self.kind {
            FaultKind::Flush => None,
            FaultKind::Crash => Some(Input::Restart(self.target)),
            _ => Some(Input::Command(self.target, "mend".into())),
        }
    }

    fn describe(&self, seconds: u64) -> String {
        let target = self.target;
        match self.kind {
            FaultKind::Slow(ms) => tr!("{target} is {ms} ms slower for {seconds} s"),
            FaultKind::Failing(percent) => {
                tr!("{target} fails {percent}% of its requests for {seconds} s")
            }
            FaultKind::Crash => tr!("{target} is down for {seconds} s"),
            FaultKind::Refusing => tr!("{target} refuses all requests for {seconds} s"),
            FaultKind::Surge(percent) => {
                tr!("the load from {target} surges to {percent}% for {seconds} s")
            }
            FaultKind::Flush => tr!("{target} is flushed once"),
        }
    }
}
