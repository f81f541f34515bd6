//! "What caused this?": replays an incident with every subset of its faults, and says which subsets are enough.

mod replay;
mod suspects;
mod verdict;

use std::rc::Rc;

use faultline_kit::{Run, Setup};
use faultline_sim::requests::WINDOW;
use faultline_sim::{Scene, StepIndex, Time, tr};

use crate::explain::faults::Fault;
use crate::explain::press::Presses;
use crate::{Recorded, Session};

pub use replay::{HarmedShare, Row};
pub use verdict::{AnswerKind, Verdict};

/// Maximum number of varied faults. Each one doubles the replays.
const VARIED_MAX: usize = 4;

/// The subject of an experiment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CauseQuestion {
    /// The latest failure.
    Failure,
    /// The lasting damage at the playhead.
    Damage,
}

/// The replays that answer a question.
pub struct Experiment {
    question: CauseQuestion,
    setup: Setup,
    /// The run before the period, and before the first varied fault.
    start: Box<dyn Run>,
    /// All inputs, each with the most events of its own instant that may directly precede it.
    inputs: Vec<(Recorded, StepIndex)>,
    failed_since: Time,
    /// The first and the last time at which harm counts.
    pub period: (Time, Time),
    /// The faults that the replays include or leave out.
    pub varied: Vec<Fault>,
    /// The other faults, which stay in every replay.
    pub fixed: Vec<Fault>,
}

/// The result of an experiment.
pub struct CauseAnswer {
    /// The conclusion from the rows.
    pub verdict: Verdict,
    /// One replay for each subset, the most harmful first.
    pub rows: Vec<Row>,
}

impl Experiment {
    /// Plans the experiment for a session's playhead, or says why there is nothing to try.
    pub fn new(session: &Session, question: CauseQuestion) -> Result<Experiment, String> {
        let scene = session.run().outline();
        let (began, ended) = question.interval(&scene)?;
        let inputs =
            || session.inputs().take_while(|it| it.step < scene.next_step && it.time <= ended);
        let mut faults = Fault::all(session.setup(), &scene, &Presses::of(session));
        faults.retain(|it| it.time <= ended);

        let mut period = (ended, ended);
        if question == CauseQuestion::Failure {
            faults = suspects::suspects(&scene, &faults);
            let end = ended.max(began + WINDOW);
            period = (Time(end.0 - WINDOW.0), end);
        }

        // The id of a message means nothing in another history.
        let last_message =
            inputs().filter(|it| it.input.message().is_some()).last().map(|it| it.step);
        let (mut varied, mut fixed): (Vec<_>, Vec<_>) = faults
            .into_iter()
            .partition(|it| it.number.is_some() && last_message < Some(it.steps.end));
        fixed.extend(varied.drain(..varied.len().saturating_sub(VARIED_MAX)));

        let first = varied.first().ok_or_else(|| match last_message {
            Some(_) => tr!("No fault can be left out, because a later action names a message that exists only in this run."),
            None => tr!("This incident has no injected fault that a replay could leave out."),
        })?;
        let start = match first.time.min(period.0).0.checked_sub(1) {
            Some(before) => session.run_at_time(Time(before)),
            None => session.setup().start()?,
        };

        let mut after_previous = 0;
        let inputs: Vec<_> = inputs()
            .map(|it| {
                let first_event =
                    session.marks().between(it.time, it.time).start.max(after_previous);
                after_previous = it.step + 1;
                (it.clone(), if it.crowded { it.step - first_event } else { StepIndex::MAX })
            })
            .collect();

        Ok(Experiment {
            question,
            setup: session.setup().clone(),
            start,
            inputs,
            failed_since: began,
            period,
            varied,
            fixed,
        })
    }

    /// Returns the number of replays.
    pub fn replay_count(&self) -> usize {
        1 << self.varied.len()
    }

    /// Runs the replays as a [task](crate::jobs::RunningTask), and reports how many have finished.
    pub async fn run(self: Rc<Self>, progress: impl Fn(usize)) -> Result<CauseAnswer, String> {
        let mut rows = Vec::new();
        for subset in 0..self.replay_count() {
            let kept = self.varied.iter().enumerate().filter(|(index, _)| subset >> index & 1 == 1);
            rows.push(self.replay(kept.filter_map(|(_, it)| it.number).collect()).await?);
            progress(rows.len());
        }

        let harms: Vec<_> = rows.iter().map(|it| (it.faults.clone(), it.harm)).collect();
        let kept = self.fixed.iter().filter_map(|it| it.number).collect();
        let verdict = Verdict { kept, ..Verdict::of(&harms) };
        rows.sort_by_key(|it| {
            (std::cmp::Reverse((it.harm.ppm(), it.faults.len())), it.faults.clone())
        });
        Ok(CauseAnswer { verdict, rows })
    }

    /// Returns a fault's description, with its place in the experiment if that is unusual.
    pub fn describe(&self, fault: &Fault) -> String {
        let label = fault.label(self.setup.lab());
        if self.fixed.contains(fault) {
            tr!("{label}, in every replay")
        } else if fault.time > self.failed_since {
            tr!("{label}, after the failure began")
        } else {
            label
        }
    }
}

impl CauseQuestion {
    /// Returns when the harm began, and the last time at which an input can have affected it.
    fn interval(self, scene: &Scene) -> Result<(Time, Time), &'static str> {
        match (self, scene.failures.last()) {
            (CauseQuestion::Failure, Some(&(began, _))) if scene.service.failed => {
                Ok((began, scene.time))
            }
            (CauseQuestion::Failure, Some(failure)) => Ok(*failure),
            (CauseQuestion::Failure, None) => Err(tr!("The service has not failed in this run.")),
            (CauseQuestion::Damage, _) if scene.damage.is_some() => Ok((scene.time, scene.time)),
            (CauseQuestion::Damage, _) => Err(tr!("This run has no lasting damage.")),
        }
    }
}
