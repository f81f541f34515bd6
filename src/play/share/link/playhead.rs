//! The value of a link's `at`: the step, the time and the sentence at which a run opens.
//!
//! ```text
//! 54                     after 54 steps, at the time of the last
//! 54@1300.5              the same, with the clock at 1,300.5 ms
//! 54@1300.5:claim.leader the same, with this sentence
//! ```

use std::fmt;

use faultline_sim::{StepIndex, Time};

use super::compact::format_ms;
use crate::Session;
use crate::explain::walk::SentenceKey;
use crate::script::values;

/// A moment of a run, as a link names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Playhead {
    /// The number of steps that have run. It tells apart the events of one instant.
    pub step: StepIndex,
    /// The clock, which may lie between two events.
    pub time: Option<Time>,
    /// The sentence above the picture.
    pub sentence: Option<SentenceKey>,
}

impl Playhead {
    /// Returns a session's step and time.
    pub fn of(session: &Session) -> Playhead {
        Playhead { time: Some(session.clock()), ..session.position().into() }
    }

    /// Moves a session to the step and the time.
    pub fn seek(&self, session: &mut Session) {
        match self.time {
            Some(time) => session.seek_exactly((self.step, time)),
            None => session.seek_far(self.step),
        }
    }

    /// Parses the value. An unknown sentence is left out, because it does not change the run.
    pub fn read(text: &str) -> Option<Playhead> {
        let Some((step, rest)) = text.split_once('@') else {
            return values::whole(text).ok().map(Playhead::from);
        };
        let (time, sentence) = rest.split_once(':').unwrap_or((rest, ""));

        Some(Playhead {
            step: values::whole(step).ok()?,
            time: Some(values::time(time, "ms").ok()?),
            sentence: read_sentence(sentence),
        })
    }
}

impl From<StepIndex> for Playhead {
    fn from(step: StepIndex) -> Playhead {
        Playhead { step, time: None, sentence: None }
    }
}

impl fmt::Display for Playhead {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.step)?;
        let Some(time) = self.time else { return Ok(()) };
        write!(f, "@{}", format_ms(time.0))?;

        match &self.sentence {
            // A link names a story's stop with `stop`, in place of its run.
            None | Some(SentenceKey::Stop(_)) => Ok(()),
            Some(SentenceKey::Walk) => f.write_str(":walk"),
            Some(SentenceKey::Slide) => f.write_str(":slide"),
            Some(SentenceKey::Event) => f.write_str(":event"),
            Some(SentenceKey::Caption) => f.write_str(":caption"),
            Some(SentenceKey::Reaction(step)) => write!(f, ":reaction.{step}"),
            Some(SentenceKey::Quiet(start)) => write!(f, ":quiet.{}", format_ms(start.0)),
            Some(SentenceKey::Action(count)) => write!(f, ":action.{count}"),
            Some(SentenceKey::Claim(id)) => write!(f, ":claim.{id}"),
        }
    }
}

fn read_sentence(text: &str) -> Option<SentenceKey> {
    Some(match text.split_once('.').unwrap_or((text, "")) {
        ("walk", "") => SentenceKey::Walk,
        ("slide", "") => SentenceKey::Slide,
        ("event", "") => SentenceKey::Event,
        ("caption", "") => SentenceKey::Caption,
        ("reaction", step) => SentenceKey::Reaction(step.parse().ok()?),
        ("quiet", start) => SentenceKey::Quiet(values::time(start, "ms").ok()?),
        ("action", count) => SentenceKey::Action(count.parse().ok()?),
        ("claim", id) => SentenceKey::Claim(id.into()),
        _ => return None,
    })
}
