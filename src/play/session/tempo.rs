//! How fast a lab lives: a second may bring hundreds of messages or one.

use faultline_sim::{Cause, Span};

use super::Session;

/// So many messages can be followed by eye in a second.
const FOLLOWED: u64 = 8;
/// It is judged by so many events to come,
const EVENTS: u32 = 400;
/// or by what comes in this time.
const AHEAD: Span = Span::from_secs(30);

impl Session {
    /// So much simulated time brings as many messages as an eye can follow in a second; `None` if
    /// nothing is sent. It is played ahead to see, on a copy.
    pub fn tempo(&self) -> Option<Span> {
        let mut run = self.run.snapshot();
        let begin = run.now();
        let mut arrived = 0;
        for _ in 0..EVENTS {
            if run.next_at().is_none_or(|next| next > begin + AHEAD) {
                break;
            }
            let step = run.step();
            arrived += u64::from(step.is_some_and(|it| matches!(it.cause, Cause::Deliver(_))));
        }
        Some(Span(run.now().since(begin).us() * FOLLOWED / std::num::NonZero::new(arrived)?))
    }
}
