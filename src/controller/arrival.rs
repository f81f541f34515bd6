//! Replays a long linked run up to its moment, a slice in each frame, so that the page stays responsive.

use std::ops::RangeInclusive;

use faultline_play::share::link::Playhead;
use faultline_play::{REPLAY_MAX, STEPS_MAX, Session};
use faultline_sim::StepIndex;
use faultline_sim::language::translate;

use crate::open::POSITION_AHEAD_MESSAGE;
use crate::playback::Driver;
use crate::{Controller, LabRequest, Redraw};

/// Number of steps per frame, which a browser plays in less than a tenth of a second.
const STEPS_PER_FRAME: StepIndex = 15_000;

/// The moment that a linked run has still to reach. Until then, it follows the link's actions as a script.
pub struct Arrival {
    at: Playhead,
    /// The script's actions that were the learner's.
    own_actions: Vec<RangeInclusive<usize>>,
}

impl Arrival {
    /// Returns the moment of a request, if it is too far ahead to be reached at once, and a run can reach it at all.
    pub(crate) fn of(request: &LabRequest) -> Option<Arrival> {
        let at = request
            .position
            .clone()
            .filter(|it| (REPLAY_MAX + 1..=STEPS_MAX).contains(&it.step))?;
        Some(Arrival { at, own_actions: request.own_actions.clone() })
    }

    /// Plays up to `steps` steps. Returns whether the run is at the moment, or can go no further.
    pub(crate) fn advance(&self, session: &mut Session, steps: StepIndex) -> bool {
        let before = session.position();
        session.seek_far(self.at.step.min(before + steps));

        let is_over = session.position() == self.at.step || session.position() == before;
        if is_over {
            self.at.seek(session);
        }
        is_over
    }

    pub(crate) fn claim_actions(&self, session: &mut Session) {
        session.claim_actions(&self.own_actions);
    }
}

impl Controller {
    /// Returns the share of a linked run that has been replayed, while that is under way.
    pub fn arrival_progress(&self) -> Option<f64> {
        let Driver::Arrival(arrival) = &self.playback.driver else { return None };
        Some(self.session(0).position() as f64 / arrival.at.step as f64)
    }

    pub(crate) fn arrival_frame(&mut self, arrival: Arrival) -> Redraw {
        if !arrival.advance(self.runs.session(0), STEPS_PER_FRAME) {
            self.playback.driver = Driver::Arrival(arrival);
            return Redraw::Frame { has_stepped: true };
        }

        self.warn_of_digest_mismatch();
        arrival.claim_actions(self.runs.session(0));
        if self.session(0).position() < arrival.at.step {
            self.notifier.show_toast(translate(POSITION_AHEAD_MESSAGE).to_string(), None);
        }

        self.note_edit();
        self.refresh(true);
        self.show_linked_sentence(0, &arrival.at);
        Redraw::Page
    }
}
