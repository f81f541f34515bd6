//! Replays a run without some of its faults, and measures the harm.

use faultline_kit::Run;
use faultline_sim::{Scene, StepIndex, Time, tr};
use serde::Serialize;

use super::{CauseQuestion, Experiment};
use crate::jobs::pause;
use crate::script::{Action, Line};
use crate::session::recording_line;
use crate::{STEPS_MAX, Script};

/// Number of steps between two pauses. It is small, because a step may run Python.
const STEPS_PER_SLICE: StepIndex = 32;

/// A share of the users. Damage counts as one of one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct HarmedShare {
    /// Number of users that fail.
    pub failing: u32,
    /// Number of all users.
    pub total: u32,
}

impl HarmedShare {
    /// Returns the harm that a run shows now.
    pub fn of(run: &dyn Run, question: CauseQuestion) -> HarmedShare {
        match (question, run.service()) {
            (CauseQuestion::Failure, it) => {
                HarmedShare { failing: if it.failed { it.failing } else { 0 }, total: it.total }
            }
            (CauseQuestion::Damage, _) => {
                HarmedShare { failing: run.requests().damage().is_some().into(), total: 1 }
            }
        }
    }

    /// Returns the share in parts per million, rounded up.
    pub fn ppm(self) -> u64 {
        (u64::from(self.failing) * 1_000_000).div_ceil(self.total.max(1).into())
    }

    /// Returns the harm in words: "1 of 2".
    pub fn describe(self, question: CauseQuestion) -> String {
        match (question, self) {
            (CauseQuestion::Failure, HarmedShare { failing, total }) => tr!("{failing} of {total}"),
            (CauseQuestion::Damage, HarmedShare { failing: 0, .. }) => tr!("No damage").into(),
            (CauseQuestion::Damage, _) => tr!("Damage").into(),
        }
    }
}

/// One replay.
#[derive(Serialize)]
pub struct Row {
    /// The numbers of the varied faults that it includes.
    pub faults: Vec<usize>,
    /// The greatest harm in the period.
    pub harm: HarmedShare,
    /// The position and the time at which it first has that harm.
    #[serde(skip)]
    pub worst_at: (StepIndex, Time),
    /// Its state at the end of the period.
    #[serde(skip)]
    pub end: Scene,
    /// The script that reproduces it.
    #[serde(with = "crate::jobs::wire::script")]
    pub script: Script,
}

impl Experiment {
    pub(super) async fn replay(&self, faults: Vec<usize>) -> Result<Row, String> {
        let omitted: Vec<_> = self
            .varied
            .iter()
            .filter(|it| it.number.is_some_and(|it| !faults.contains(&it)))
            .collect();

        let mut replay = Replay { experiment: self, run: self.start.snapshot(), worst: None };
        let mut lines = Vec::new();
        for (input, events) in &self.inputs {
            let mut step = input.step;
            let mut is_crowded = input.crowded;
            if step >= self.start.next_step() {
                replay.advance(input.time, *events).await?;
                step = replay.run.next_step();
                is_crowded = replay.run.next_at() == Some(input.time);
                // The run refuses to repair a fault that was left out.
                if omitted.iter().any(|it| it.steps.contains(&input.step))
                    || replay.run.apply(&input.input).is_err()
                {
                    continue;
                }
            }

            lines.push(recording_line(step, input.time, is_crowded, input.input.clone().into()));
        }

        replay.advance(self.period.1, StepIndex::MAX).await?;
        lines.push(recording_line(replay.run.next_step(), self.period.1, false, Action::Stop));
        let lines =
            lines.into_iter().zip(2..).map(|(line, number)| Line { number, ..line }).collect();
        let script = Script { setup: self.setup.clone(), lines, digest: Some(replay.run.digest()) };
        let (harm, worst_at) = replay.worst.unwrap_or_default();
        Ok(Row { faults, harm, worst_at, end: replay.run.outline(), script })
    }
}

struct Replay<'a> {
    experiment: &'a Experiment,
    run: Box<dyn Run>,
    worst: Option<(HarmedShare, (StepIndex, Time))>,
}

impl Replay<'_> {
    /// Plays everything before `end`, and at most `events` of the events at that time.
    async fn advance(&mut self, end: Time, mut events: StepIndex) -> Result<(), String> {
        loop {
            self.measure();
            let now = self.run.now();

            if self.run.next_at() == Some(now) && (now < end || events > 0) {
                events -= StepIndex::from(now == end);
                self.run.skip();
                if self.run.next_step() >= STEPS_MAX {
                    return Err(
                        tr!("A replay has too many events. Ask at an earlier moment.").into()
                    );
                } else if self.run.next_step().is_multiple_of(STEPS_PER_SLICE) {
                    pause().await;
                }
            } else if now < end {
                let deadline = self.run.requests().next_change();
                let stops = [self.run.next_at(), deadline, Some(self.experiment.period.0)];
                self.run.wait_until(
                    stops.into_iter().flatten().filter(|it| *it > now).fold(end, Time::min),
                );
            } else {
                return Ok(());
            }
        }
    }

    fn measure(&mut self) {
        if self.run.now() >= self.experiment.period.0 {
            let harm = HarmedShare::of(&*self.run, self.experiment.question);
            if self.worst.is_none_or(|(worst, _)| harm.ppm() > worst.ppm()) {
                self.worst = Some((harm, (self.run.next_step(), self.run.now())));
            }
        }
    }
}
