//! The faults that the search tries.

use faultline_sim::{Input, NodeId};

use crate::language::{Design, DesignPartKind};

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

/// The faults that are tried on servers, each with its severity per second.
const SERVER_FAULTS: [(FaultKind, f64); 8] = [
    (FaultKind::Slow(50), 0.125),
    (FaultKind::Slow(200), 0.25),
    (FaultKind::Slow(800), 0.5),
    (FaultKind::Slow(3_200), 1.0),
    (FaultKind::Failing(25), 0.25),
    (FaultKind::Failing(50), 0.5),
    (FaultKind::Failing(100), 1.0),
    (FaultKind::Crash, 1.0),
];

/// The load surges that are tried, each as (percentage of the usual rate, severity per second).
const SURGES: [(u64, f64); 4] = [(125, 0.125), (150, 0.25), (200, 0.5), (400, 1.0)];

/// A fault without its duration.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CandidateFault {
    /// A part, or one of its replicas.
    pub target: NodeId,
    /// The kind and strength of the fault.
    pub kind: FaultKind,
    /// Severity per second: the weight of this kind of fault, multiplied by the share of the part's replicas that the
    /// fault affects.
    pub weight: f64,
    /// The share of requests that are lost as a direct result of the fault. It is estimated from the design, and
    /// excludes knock-on effects.
    pub direct_loss: f64,
}

/// Returns all faults to try. Replicas are interchangeable, so faults of a single replica are only tried on the first
/// replica of each part.
pub fn candidate_faults(design: &Design) -> Vec<CandidateFault> {
    let mut all = Vec::new();
    for (index, part) in design.parts.iter().enumerate() {
        let on_server = |target, share: f64, need: f64, (fault_kind, weight): (FaultKind, f64)| {
            let failing = if let FaultKind::Failing(percent) = fault_kind {
                percent as f64 / 100.0
            } else {
                1.0
            };
            CandidateFault {
                target,
                kind: fault_kind,
                weight: weight * share,
                direct_loss: need * failing,
            }
        };
        match part.kind {
            DesignPartKind::Service | DesignPartKind::Database => {
                let need = design.dependent_share(index);
                all.extend(
                    SERVER_FAULTS.map(|fault_kind| on_server(part.id, 1.0, need, fault_kind)),
                );
                if part.replicas() > 1 {
                    let (share, need) =
                        (1.0 / part.replicas() as f64, design.replica_dependent_share(index));
                    let harms = SERVER_FAULTS.into_iter().chain([(FaultKind::Refusing, 1.0)]);
                    all.extend(
                        harms.map(|fault_kind| {
                            on_server(part.id.replica(1), share, need, fault_kind)
                        }),
                    );
                }
            }
            DesignPartKind::Users => all.extend(SURGES.map(|(percent, weight)| CandidateFault {
                target: part.id,
                kind: FaultKind::Surge(percent),
                weight,
                direct_loss: 1.0 - 100.0 / percent as f64,
            })),
            DesignPartKind::Cache => all.push(CandidateFault {
                target: part.id,
                kind: FaultKind::Flush,
                weight: 1.0,
                direct_loss: 0.0,
            }),
            DesignPartKind::Balancer | DesignPartKind::Queue => {}
        }
    }
    all
}

impl CandidateFault {
    /// Returns the durations to try, in seconds, shortest first. A flush counts as one second.
    pub fn durations(&self) -> &'static [u64] {
        if self.kind == FaultKind::Flush { &[1] } else { &[1, 2, 4, 8] }
    }

    /// Returns whether the fault completely stops a part that every request needs. No design can meet its goal under
    /// such a fault.
    pub fn is_total_outage(&self) -> bool {
        self.direct_loss >= 1.0 && !matches!(self.kind, FaultKind::Slow(_))
    }

    /// Returns the input that injects the fault.
    pub fn start_input(&self) -> Input {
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
    pub fn end_input(&self) -> Option<Input> {
        match self.kind {
            FaultKind::Flush => None,
            FaultKind::Crash => Some(Input::Restart(self.target)),
            _ => Some(Input::Command(self.target, "mend".into())),
        }
    }

    /// Describes the fault as a clause: "db is 50 ms slower for 2 s".
    pub fn describe(&self, seconds: u64) -> String {
        let target = self.target;
        match self.kind {
            FaultKind::Slow(ms) => format!("{target} is {ms} ms slower for {seconds} s"),
            FaultKind::Failing(percent) => {
                format!("{target} fails {percent}% of its requests for {seconds} s")
            }
            FaultKind::Crash => format!("{target} is down for {seconds} s"),
            FaultKind::Refusing => format!("{target} refuses all requests for {seconds} s"),
            FaultKind::Surge(percent) => {
                format!("the load from {target} surges to {percent}% for {seconds} s")
            }
            FaultKind::Flush => format!("{target} is flushed once"),
        }
    }
}
