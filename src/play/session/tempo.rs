//! Estimates a suitable playback speed, since labs send anything from one to hundreds of messages per second.

use faultline_sim::{Cause, Span};

use super::Session;

/// Number of messages per real second that a viewer can follow.
const MESSAGES_PER_SECOND: u64 = 8;
/// Maximum number of upcoming events to sample.
const SAMPLE_EVENTS_MAX: u32 = 400;
/// Maximum simulated time to sample.
const SAMPLE_TIME_MAX: Span = Span::from_secs(30);

impl Session {
    /// Returns the simulated time per real second at which a viewer can follow the messages. The message rate is
    /// measured by running a snapshot of the current state forward. Returns `None` if no message is delivered.
    pub fn tempo(&self) -> Option<Span> {
        if let Some(tempo) = self.lab().tempo {
            return Some(tempo);
        }

        // Labs in which the learner designs a system show request rates instead of single messages, so they play in
        // real time.
        if self.lab().designer.is_some() {
            return Some(Span::from_secs(1));
        }

        let mut run = self.run.snapshot();
        let begin = run.now();
        let mut arrived = 0;
        for _ in 0..SAMPLE_EVENTS_MAX {
            if run.next_at().is_none_or(|next| next > begin + SAMPLE_TIME_MAX) {
                break;
            }
            let step = run.step();
            arrived += u64::from(step.is_some_and(|it| matches!(it.cause, Cause::Deliver(_))));
        }

        Some(Span(
            run.now().since(begin).us() * MESSAGES_PER_SECOND / std::num::NonZero::new(arrived)?,
        ))
    }
}
