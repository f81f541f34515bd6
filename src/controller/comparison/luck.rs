//! The dots under a comparison's numbers: measuring them in the background, and showing the pair of one.

use faultline_play::analysis::compare::{DRAWS, Dots, Luck};

use super::ComparisonState;
use crate::{Controller, Effect, Redraw};

/// Number of steps per slice. It is small, because a step of a learner's program takes a hundred times as long as most.
const STEPS_PER_SLICE: u64 = 400;

impl ComparisonState {
    /// Returns the numbers of the same actions with 20 seeds. During playback, they are slightly behind the playhead.
    pub fn dots(&self) -> Option<&Dots> {
        self.luck.as_ref()?.dots()
    }
}

impl Controller {
    /// Returns whether a measurement of the dots is under way.
    pub fn is_measuring_luck(&self) -> bool {
        self.luck().is_some_and(|it| it.pending_time().is_some())
    }

    fn luck(&self) -> Option<&Luck> {
        self.comparison.as_ref()?.luck.as_ref()
    }

    /// Asks for a slice, unless the dots are those of the playhead.
    pub(super) fn request_luck(&mut self) {
        let is_current =
            self.luck().and_then(Luck::dots).is_some_and(|it| it.time == self.runs.clock());
        if self.replayed_runs().is_some() && (!is_current || self.is_measuring_luck()) {
            self.effects.push(Effect::RequestLuckSlice);
        }
    }

    /// Runs one slice. During playback, the next render of the page shows the result and asks for a newer one.
    pub(super) fn measure_luck(&mut self) -> Option<Redraw> {
        let own = self.suspended_lab.as_ref()?.runs.sides()[0].session();
        let comparison = self.comparison.as_mut().filter(|it| !it.is_preparing)?;
        if comparison.luck.is_none() {
            comparison.luck = Luck::new(&self.runs, own);
        }
        let luck = comparison.luck.as_mut()?;

        let now = self.runs.clock();
        let is_playing = self.playback.is_playing();
        if !luck.pending_time().is_some_and(|time| time == now || is_playing && time < now) {
            luck.measure(&mut self.runs);
        }

        if luck.advance(STEPS_PER_SLICE) {
            return (!is_playing).then_some(Redraw::Page);
        }
        self.effects.push(Effect::RequestLuckSlice);
        None
    }

    /// Shows both sides with another seed. The learner's run stays as it is.
    pub(super) fn show_draw(&mut self, draw: u64) {
        let alternative = self.replayed_runs().and(self.runs.alternative());
        let Some(mut alternative) =
            alternative.filter(|it| it.draw != draw && draw < DRAWS).cloned()
        else {
            return;
        };
        alternative.draw = draw;

        let luck = self.comparison.as_mut().and_then(|it| it.luck.take());
        self.reopen_with(alternative, &|_| {});
        if let Some(comparison) = &mut self.comparison {
            comparison.luck = luck;
        }
    }
}
