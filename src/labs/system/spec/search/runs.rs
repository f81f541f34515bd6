//! The runs of a search. Their keys and results are plain numbers, so that any worker can execute the runs.

use faultline_kit::design::DesignRun;
use faultline_sim::Input;

use super::Search;
use super::cures::Cure;
use super::faults::TimedFault;
use super::measure::{Ending, FAULT_START_SECOND, Measurer};
use crate::protocol::language::{Design, DesignPartKind};
use crate::start_run;

/// The length of a run without a fault, in seconds.
pub const BASELINE_SECONDS: u64 = 40;

/// A trial waits at most this many seconds after its fault for a recovery to begin.
pub const TRIAL_SECONDS: u64 = 30;

/// The same for a long trial.
pub const LONG_TRIAL_SECONDS: u64 = 120;

/// The fault that a run injects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Plan {
    /// No fault.
    Baseline,
    /// The first replica of the part with this index crashes for good.
    Crash(u8),
    /// A temporary fault.
    Trial(TimedFault),
    /// A temporary fault, with more time to recover.
    LongTrial(TimedFault),
}

impl Plan {
    /// Returns the run of the unchanged design with the seed at this offset.
    pub fn with_seed(self, seed: u8) -> RunKey {
        RunKey { plan: self, seed, cure: None }
    }
}

/// Identifies a run of the search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RunKey {
    pub plan: Plan,
    /// The offset of the seed.
    pub seed: u8,
    /// The change to the design.
    pub cure: Option<Cure>,
}

impl RunKey {
    pub fn encode(self) -> u64 {
        let timed = |it: TimedFault| [it.first, it.second.map_or(0, |it| it + 1), it.seconds];
        let (plan, [first, second, seconds]) = match self.plan {
            Plan::Baseline => (0, [0; 3]),
            Plan::Crash(part) => (1, [part, 0, 0]),
            Plan::Trial(fault) => (2, timed(fault)),
            Plan::LongTrial(fault) => (3, timed(fault)),
        };
        let [low, high] = self.cure.map_or(0, Cure::encode).to_le_bytes();
        u64::from_le_bytes([plan, first, second, seconds, self.seed, low, high, 0])
    }

    pub fn decode(key: u64) -> RunKey {
        let [plan, first, second, seconds, seed, low, high, _] = key.to_le_bytes();
        let fault = TimedFault { first, second: second.checked_sub(1), seconds };
        let plan = match plan {
            0 => Plan::Baseline,
            1 => Plan::Crash(first),
            2 => Plan::Trial(fault),
            _ => Plan::LongTrial(fault),
        };
        RunKey { plan, seed, cure: Cure::decode(u16::from_le_bytes([low, high])) }
    }

    /// Starts the run. The run's result is a list that begins with the number of events processed. The measurement
    /// follows, unless the run reached the event limit.
    pub fn start(self, search: &Search) -> DesignRun {
        let mut setup = search.setup.clone();
        let design = &search.design;
        setup.seed = setup.seed.wrapping_add(self.seed.into());
        if let Some(cured) = self.cure.and_then(|cure| cure.advice(search)) {
            setup.set_program(&cured.design).expect("a cure keeps the design valid");
        }

        let trial = |fault: TimedFault, seconds| {
            (
                fault.inputs(&search.candidates),
                Ending::Recovery { seconds },
                fault.watched_seconds(),
            )
        };

        let (inputs, ending, watched_seconds) = match self.plan {
            Plan::Baseline => (Vec::new(), Ending::After(BASELINE_SECONDS), 20),
            Plan::Crash(index) => {
                let node = design.parts[usize::from(index)].nodes().next();
                let crash = node.map(|node| (FAULT_START_SECOND, Input::Crash(node)));
                let seconds =
                    FAULT_START_SECOND + hidden_seconds(design, index.into()) + TRIAL_SECONDS;
                (crash.into_iter().collect(), Ending::After(seconds), 0)
            }
            Plan::Trial(fault) => trial(fault, TRIAL_SECONDS),
            Plan::LongTrial(fault) => trial(fault, LONG_TRIAL_SECONDS),
        };

        let run = start_run(&setup).expect("the design has started before");
        let mut measurer = Measurer::new(run, inputs, ending, watched_seconds);
        let mut total = 0;
        let events_max = search.events_max;
        Box::new(move |events| {
            let granted = events.min(events_max - total);
            let mut left = granted;
            let result = measurer.advance(&mut left).map(|it| it.encode());
            total += granted - left;
            let result = result.or((total == events_max).then(Vec::new))?;
            Some([total].into_iter().chain(result).collect())
        })
    }
}

/// Returns the number of seconds for which the caches in front of a part can hide its failure.
pub fn hidden_seconds(design: &Design, part: usize) -> u64 {
    let through = design.calls_to(part).map(|call| {
        let caller = &design.parts[call.from];
        let ttl = if caller.kind == DesignPartKind::Cache { caller.values.count("ttl") } else { 0 };
        ttl.div_ceil(1_000_000) + hidden_seconds(design, call.from)
    });
    through.max().unwrap_or(0)
}
