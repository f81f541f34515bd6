//! The identity of a sentence at the playhead, with which another session of the same run can show it in any language.

use faultline_sim::{StepIndex, Time};

use super::{Moment, Moments, Source, walk};
use crate::Session;
use crate::explain::actions::{ACTION_HEADLINE, last_action, tell_steps};
use crate::explain::headline::CheckedHeadline;

/// One of the sentences that can be shown at an instant. The way by which the learner got there decides which it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SentenceKey {
    /// The moment at which *Step* stops.
    Walk,
    /// The moment of the [walk](super::walk) that ends where the script stops, as on a slide.
    Slide,
    /// Only the decisions of the walk's moment from this step on.
    Reaction(StepIndex),
    /// The result of a *Step* from this time that has found no news.
    Quiet(Time),
    /// The last event.
    Event,
    /// The script's captions.
    Caption,
    /// The story's written stop with this number.
    Stop(usize),
    /// The last action, which has this many inputs.
    Action(usize),
    /// The headline with this id.
    Claim(String),
}

impl SentenceKey {
    /// Returns the key of a headline that is no moment's.
    pub fn of_headline(headline: &CheckedHeadline, session: &Session) -> SentenceKey {
        match headline.id {
            ACTION_HEADLINE => SentenceKey::Action(last_action(session).len()),
            id => SentenceKey::Claim(id.into()),
        }
    }
}

impl Moments {
    /// Returns the sentence with this key, or `None` if the run has none at the playhead. Only a story knows its stops.
    pub fn with_key(&mut self, key: &SentenceKey, session: &Session) -> Option<Moment> {
        let now = session.clock();
        let moment = match key {
            SentenceKey::Walk => self.up_to(session, now).last()?.clone(),
            SentenceKey::Slide => {
                let end = session.stop_time().unwrap_or(now);
                walk(session, end).into_iter().find(|it| it.time == now)?
            }
            SentenceKey::Reaction(step) => {
                self.up_to(session, now).last()?.decisions_from(*step)?
            }
            SentenceKey::Quiet(start) => {
                let mut earlier = session.copy();
                earlier.seek_time(now.min(*start));
                Moments::default().next(&earlier)
            }
            SentenceKey::Event => Moment::last_event(&mut session.copy())?,
            SentenceKey::Caption => Moment::caption(session)?,
            SentenceKey::Stop(_) => return None,
            SentenceKey::Action(count) => {
                let past = session.inputs().take_while(|it| it.step < session.position());
                let past: Vec<_> = past.map(|it| it.step).collect();
                let inputs = past.rchunks((*count).max(1)).next()?;

                let mut copy = session.copy();
                let steps: Vec<_> = inputs.iter().filter_map(|it| copy.step_at(*it)).collect();
                Moment::new(now, Source::Action, tell_steps(session.lab(), &steps))
            }
            SentenceKey::Claim(id) => {
                let all =
                    CheckedHeadline::candidates(session.lab(), session.run(), &session.scene());
                Moment::new(now, Source::Claim, all.into_iter().rfind(|it| it.id == id)?)
            }
        };

        (moment.time == now).then(|| moment.with_key(key.clone()))
    }
}
