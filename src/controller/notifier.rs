//! Toasts, and announcements for screen readers. An [`Announcer`] paces the announcements.

use faultline_play_core::RunId;
use faultline_play_core::explain::announce::Announcer;
use faultline_play_core::explain::labels::{with_quotation_marks, with_setting_labels};
use faultline_sim::language::translate;

use crate::{Controller, NoticeMsg, to_sentence};

/// A short notification, with an optional button to return to a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Toast {
    /// One or more sentences.
    pub text: String,
    /// Whether the toast reports an error.
    pub is_error: bool,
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
    /// The headline that was last queued for an announcement.
    headline: String,
    /// The current toast. It stays until it is dismissed or the user acts again.
    pub toast: Option<Toast>,
}

impl Notifier {
    pub fn take_announcement(&mut self) -> Option<String> {
        self.announcement.take()
    }

    /// Announces the result of a user's action.
    pub fn announce(&mut self, text: &str) {
        // This discards a queued headline, so queue it again.
        self.headline.clear();
        self.announcement = Some(self.announcer.answer(text, self.now_ms));
    }

    /// Announces a text that the user requested, without shortening it.
    pub fn announce_in_full(&mut self, text: String) {
        self.announcement = Some(self.announcer.report(text, self.now_ms));
    }

    /// Announces playback events once an announcement is due. `count` is the number of new events, and `last` describes
    /// the latest of them.
    pub fn announce_events(&mut self, last: Option<String>, count: u64) {
        let due = match last {
            Some(last) => self.announcer.queue_events(last, count, self.now_ms),
            None => self.announcer.due(self.now_ms),
        };
        if due.is_some() {
            self.announcement = due;
        }
    }

    /// Announces the current headline once an announcement is due, unless it has not changed.
    pub fn announce_headline(&mut self, text: &str) {
        if self.headline == text {
            return self.announce_events(None, 0);
        }
        self.headline = text.into();
        self.announce_events(Some(text.into()), 0);
    }

    /// Empties the live region.
    pub fn clear_announcement(&mut self) {
        self.announcement = Some(String::new());
    }

    /// Shows an informational toast without announcing it.
    pub fn show_toast(&mut self, text: String, return_to_run: Option<RunId>) {
        self.toast = Some(Toast { text, is_error: false, return_to_run });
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
        self.toast = Some(Toast { text, is_error: true, return_to_run: None });
    }
}

impl Controller {
    /// Returns the toast to show, if any.
    pub fn toast(&self) -> Option<&Toast> {
        self.notifier.toast.as_ref()
    }

    pub(crate) fn handle_notice(&mut self, message: NoticeMsg) {
        match message {
            NoticeMsg::Confirm(text) => self.notifier.notify(text),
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
