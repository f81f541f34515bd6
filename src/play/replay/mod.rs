//! Repeats the actions of one run in a run with another setup. Comparisons, changed settings, batches, and edited
//! programs and designs all use these rules:
//!
//! * An action keeps its time, and goes to the node with the same role: the leader stands for the leader, and a
//!   follower for a follower. An action on a message goes to the nearest message like it.
//! * A repair goes wherever its fault went.
//! * An action waits for a leader or a message that is about to appear. Later actions keep their gaps.
//! * An action without a counterpart is skipped, and so is its repair.

mod cast;
mod past;
mod recast;
mod run;

use faultline_kit::Run;
use faultline_sim::{Input, InputError, Span, Time};

pub use past::PastActions;
pub(crate) use past::{MessageSignature, PastAction};
pub(crate) use recast::{Counterpart, Missing, Recast, paired_inputs};
pub use run::{Progress, ReplayedRun};

/// A run in which actions are repeated.
pub(crate) trait ReplayTarget {
    fn run(&self) -> &dyn Run;

    fn apply(&mut self, input: Input) -> Result<(), InputError>;
}

/// A replay that is under way.
pub(crate) struct Replay {
    past: PastActions,
    /// Index of the next action.
    next: usize,
    recast: Recast,
    /// Total time for which actions have waited.
    delay: Span,
    /// Each action that the new run could not take, with the reason.
    pub skipped: Vec<(PastAction, String)>,
}

impl Replay {
    pub fn new(past: PastActions) -> Replay {
        let recast = Recast::new(past.setup.lab());
        Replay { past, next: 0, recast, delay: Span::ZERO, skipped: Vec::new() }
    }

    /// Returns the time at which the next action is due, unless all have been repeated.
    pub fn next_at(&self) -> Option<Time> {
        Some(self.past.actions.get(self.next)?.time + self.delay)
    }

    /// Repeats the next action, postpones it or skips it. The run must have had all events up to
    /// [`next_at`](Replay::next_at).
    pub fn repeat_next(&mut self, target: &mut impl ReplayTarget) {
        let action = &self.past.actions[self.next];
        let run = target.run();
        let input = self.recast.input(action, run);

        if let Err(missing) = &input
            && let Some(time) = self.recast.time_of_counterpart(action, missing, run)
        {
            self.delay += time.since(run.now());
            return;
        }

        if matches!(input, Err(Missing::LinkOfSplit(_))) {
            self.next += 1;
            return;
        }

        let applied = input.map_err(|missing| missing.to_string()).and_then(|input| {
            target.apply(input.clone()).map_err(|why| why.0)?;
            Ok(input)
        });
        if let Some(earlier) = action.template.fixed() {
            self.recast.note(earlier, applied.as_ref().ok());
        }
        self.skipped.extend(applied.err().map(|why| (action.clone(), why)));
        self.next += 1;
    }

    /// Skips all actions that have not been repeated yet.
    pub fn skip_rest(&mut self, why: &str) {
        let rest = self.past.actions[self.next..].iter();
        self.skipped.extend(rest.map(|action| (action.clone(), why.to_string())));
        self.next = self.past.actions.len();
    }
}
