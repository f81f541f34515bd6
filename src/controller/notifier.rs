//! Toasts, and announcements for screen readers. An [`Announcer`] paces the announcements.

use faultline_play::RunId;
use faultline_play::explain::actions::ACTION_HEADLINE;
use faultline_play::explain::announce::{Announcer, PAUSE_MS};
use faultline_play::explain::headline::CheckedHeadline;
use faultline_play::explain::names::labels::{with_quotation_marks, with_setting_labels};
use faultline_play::explain::walk::Moment;
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::{NodeId, Time};

use crate::{Controller, NoticeMsg, to_sentence};

/// A short notification, with an optional button to return to a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Toast {
    /// One or more sentences.
    pub text: String,
    /// Whether the toast reports an error.
    pub is_error: bool,
    /// Whether the toast only confirms a press, and so leaves by itself.
    pub is_brief: bool,
    /// The run that the toast offers to return to.
    pub return_to_run: Option<RunId>,
}

#[derive(Default)]
pub struct Notifier {
    announcer: Announcer,
    /// The time of the message that is being handled.
    pub now_ms: u64,
    /// The latest announcement of that message.
    announcement: Option<String>,
    /// The id and the nodes of the headline that was last queued for an announcement.
    headline: Option<(&'static str, Vec<NodeId>)>,
    /// The moments that answer a prediction, and that have not been announced yet.
    pub untold: Vec<Moment>,
    /// The time of their latest announcement.
    told_at_ms: u64,
    /// The current toast. It stays until it is dismissed or the user acts again.
    pub toast: Option<Toast>,
}

impl Notifier {
    pub(crate) fn take_announcement(&mut self) -> Option<String> {
        self.announcement.take()
    }

    /// Announces the result of a user's action.
    pub fn announce(&mut self, text: &str) {
        // This discards a queued headline, so queue it again.
        self.headline = None;
        self.announcement = Some(self.announcer.answer(text, self.now_ms));
    }

    /// Announces an action in full.
    pub(crate) fn announce_action(&mut self, text: &str) {
        self.headline = None;
        self.announce_in_full(text.into());
    }

    /// Announces a text that the user requested, without shortening it.
    pub(crate) fn announce_in_full(&mut self, text: String) {
        self.announcement = Some(self.announcer.report(text, self.now_ms));
    }

    /// Announces playback events once an announcement is due. `count` is the number of new events, and `last` describes
    /// the latest of them.
    pub(crate) fn announce_events(&mut self, last: Option<String>, count: u64) {
        let due = match last {
            Some(last) => self.announcer.queue_events(last, count, self.now_ms),
            None => self.announcer.due(self.now_ms),
        };
        if due.is_some() {
            self.announcement = due;
        }
    }

    /// Announces the current headline once an announcement is due, unless only its numbers have changed.
    pub(crate) fn announce_headline(&mut self, headline: &CheckedHeadline) {
        let is_new = self.note_headline(headline)
            && !headline.sentence.text.is_empty()
            && headline.id != ACTION_HEADLINE;
        self.announce_events(is_new.then(|| headline.sentence.text.clone()), 0);
    }

    /// Announces the headline at which playback has stopped, unless it has been announced.
    pub(crate) fn announce_last_headline(&mut self, headline: &CheckedHeadline) {
        let was_queued = self.announcer.has_pending();
        if self.note_headline(headline) || was_queued {
            self.announce_in_full(headline.sentence.text.clone());
        }
    }

    /// Records a headline, and returns whether it says something new.
    fn note_headline(&mut self, headline: &CheckedHeadline) -> bool {
        let subject = Some((headline.id, headline.nodes().to_vec()));
        std::mem::replace(&mut self.headline, subject) != self.headline
    }

    /// Announces the untold moments up to `now`. During playback, those of one pause are joined.
    pub(crate) fn announce_moments(&mut self, now: Time, is_playing: bool) {
        let count = self.untold.partition_point(|it| it.time <= now);
        if count == 0 || is_playing && self.now_ms < self.told_at_ms + PAUSE_MS {
            return;
        }

        let moments = self.untold.drain(..count);
        let sentences: Vec<String> = moments.map(|it| it.headline.sentence.text).collect();
        self.told_at_ms = self.now_ms;
        self.announce_in_full(join_sentences(&sentences));
    }

    /// Empties the live region.
    pub(crate) fn clear_announcement(&mut self) {
        self.announcement = Some(String::new());
    }

    /// Shows an informational toast without announcing it.
    pub(crate) fn show_toast(&mut self, text: String, return_to_run: Option<RunId>) {
        self.toast = Some(Toast { text, is_error: false, is_brief: false, return_to_run });
    }

    /// Shows an informational toast and announces it.
    pub fn notify(&mut self, text: String) {
        self.announce(&text);
        self.show_toast(text, None);
    }

    /// Shows and announces the reason why a request was rejected.
    pub fn show_error(&mut self, why: &str) {
        let text = to_sentence(&with_quotation_marks(translate(why)));
        self.announce(&text);
        self.toast = Some(Toast { text, is_error: true, is_brief: false, return_to_run: None });
    }
}

impl Controller {
    /// Returns the toast to show, if any.
    pub fn toast(&self) -> Option<&Toast> {
        self.notifier.toast.as_ref()
    }

    pub(crate) fn handle_notice(&mut self, message: NoticeMsg) {
        match message {
            NoticeMsg::Inform(text) => self.notifier.notify(text),
            NoticeMsg::Confirm(text) => {
                self.notifier.announce(&text);
                self.notifier.toast =
                    Some(Toast { text, is_error: false, is_brief: true, return_to_run: None });
            }
            NoticeMsg::Error(why) => self.notifier.show_error(&why),
            NoticeMsg::InputError(why) => self.show_input_error(&why),
            NoticeMsg::Report(text) => self.notifier.announce_in_full(text),
            NoticeMsg::Dismiss => self.notifier.toast = None,
        }
    }

    pub(crate) fn show_input_error(&mut self, why: &str) {
        self.notifier.show_error(&with_setting_labels(self.session(0).lab(), why));
    }
}
