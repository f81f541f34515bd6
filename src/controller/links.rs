//! The links that open what the player shows.

use faultline_play::explain::walk::SentenceKey;
use faultline_play::share::link::{Link, Playhead};
use faultline_play::story::StoryProgress;
use faultline_play::{Origin, RunId, RunTab};

use crate::Controller;

/// An entry in a lab's list of runs, as the page keeps it for a reload.
#[derive(Clone, Debug, PartialEq)]
pub struct SavedRun {
    /// The id, which determines the name.
    pub id: RunId,
    /// The point at which it forked from another run.
    pub origin: Option<Origin>,
    /// The run at the moment at which it was left, or `None` for the run that is shown.
    pub link: Option<Link>,
}

impl Controller {
    /// Returns the step, the time and the sentence that a run shows.
    pub fn playhead(&self, side: usize) -> Playhead {
        let session = self.session(side);
        let display = &self.displays[side];
        let sentence = match display.moment() {
            Some(moment) => moment.key.clone(),
            None => SentenceKey::of_headline(display.headline.get(), session),
        };
        Playhead { sentence: Some(sentence), ..Playhead::of(session) }
    }

    /// Returns the link to a run's present moment. Its receiver gets the actions as a script.
    pub fn link(&self, side: usize) -> Link {
        let session = self.session(side);
        let at = self.playhead(side);
        let stop = match at.sentence {
            Some(SentenceKey::Stop(number)) if !self.is_exploring() => Some(number),
            _ => None,
        };

        match self.approached_stop().or(stop) {
            Some(number) => Link::of_stop(session.lab(), number),
            None => Link {
                at: Some(at),
                story: self.story_with_bar().map(StoryProgress::address),
                is_explored: self.is_exploring(),
                ..Link::of_run(session, self.scenario_id)
            },
        }
    }

    /// Returns the link that a lab reloads with, in which the learner's actions stay the learner's.
    pub fn address(&self) -> Link {
        let link = self.link(0);
        if link.stop().is_some() {
            return link;
        }
        Link { own_actions: self.session(0).own_actions(), ..link }
    }

    /// Returns the path and the query of the open comparison at its present moment.
    pub fn comparison_address(&self) -> Option<(&str, Vec<(String, String)>)> {
        let (path, opened) = &self.comparison.as_ref()?.request.address;
        let playheads: Vec<_> = (0..self.displays.len()).map(|side| self.playhead(side)).collect();

        let mut query = self.runs.query(opened, &playheads, self.own_link().as_ref());
        query.retain(|(name, _)| name != "v");
        query.push(("v".into(), env!("CARGO_PKG_VERSION").into()));
        Some((path, query))
    }

    /// Returns the lab's list of runs, also beneath a comparison.
    pub fn saved_runs(&self) -> Vec<SavedRun> {
        let Some(session) = self.own_session() else { return Vec::new() };
        let save = |RunTab { id, origin, current, .. }| {
            let other = if current { None } else { session.saved_run(id) };
            let link = other.map(|it| Link {
                at: Some(Playhead::of(&it)),
                own_actions: it.own_actions(),
                ..Link::of_run(&it, None)
            });
            SavedRun { id, origin, link }
        };
        session.runs().into_iter().map(save).collect()
    }

    /// Shows the sentence that a link names, unless it is shown anyway.
    pub(crate) fn show_linked_sentence(&mut self, side: usize, at: &Playhead) {
        let Some(key) = at.sentence.as_ref().filter(|_| *at != self.playhead(side)) else { return };
        let session = self.runs.sides()[side].session();
        let display = &mut self.displays[side];

        if let Some(moment) = display.moments.with_key(key, session) {
            display.show_moment(session, Some(moment));
            self.refresh(false);
        }
    }
}
