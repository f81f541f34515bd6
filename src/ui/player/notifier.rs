//! The player's screen reader announcements and toasts. [`Announcer`](faultline_play_core::explain::announce) paces the
//! announcements.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::AttrValue;

use faultline_play_core::RunId;
use faultline_play_core::explain::announce::{Announcer, Level};
use faultline_play_core::explain::labels::{with_quotation_marks, with_setting_labels};
use faultline_play_core::explain::narrate::capital;
use faultline_play_core::share::link::{Link, Look};
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::browser;
use crate::chunk::{AnyChunk, LOAD_ERROR_MESSAGE};
use crate::share::SHARE;
use crate::state::{Msg, NotifyMsg, Tab, Toast};

use super::{Player, Redraw};

pub struct Notifier {
    announcer: Announcer,
    /// Verbosity of announcements during playback.
    pub level: Level,
    /// The last announcement, with a counter. The counter changes with every announcement, so that a repeated text is
    /// announced again.
    pub last_announcement: (u64, AttrValue),
    /// The headline that was last queued for an announcement.
    headline: String,
    /// The current toast. It stays until it is dismissed or the user acts again.
    pub toast: Option<Toast>,
}

impl Notifier {
    pub fn new(level: Level) -> Notifier {
        Notifier {
            announcer: Announcer::default(),
            level,
            last_announcement: Default::default(),
            headline: String::new(),
            toast: None,
        }
    }

    /// Announces the result of a user's action.
    pub fn announce(&mut self, text: &str) {
        // This discards a queued headline, so queue it again.
        self.headline.clear();
        let text = self.announcer.answer(text, monotonic_ms());
        self.announce_text(text);
    }

    /// Announces a text that the user requested, without shortening it.
    pub fn announce_in_full(&mut self, text: String) {
        let text = self.announcer.report(text, monotonic_ms());
        self.announce_text(text);
    }

    /// Announces playback events once an announcement is due. `count` is the number of new events, and `last` describes
    /// the latest of them.
    pub fn announce_events(&mut self, last: Option<String>, count: u64) {
        let text = match last {
            Some(last) => self.announcer.queue_events(last, count, monotonic_ms()),
            None => self.announcer.due(monotonic_ms()),
        };
        text.into_iter().for_each(|text| self.announce_text(text));
    }

    /// Announces the current headline once an announcement is due, unless it has not changed.
    pub fn announce_headline(&mut self, text: &str) {
        let changed = (self.headline != text).then(|| text.to_string());
        changed.iter().for_each(|text| self.headline.clone_from(text));
        self.announce_events(changed, 0);
    }

    /// Empties the live region.
    pub fn clear_announcement(&mut self) {
        self.announce_text(String::new());
    }

    fn announce_text(&mut self, text: String) {
        self.last_announcement = (self.last_announcement.0 + 1, text.into());
    }

    /// Shows an informational toast without announcing it.
    pub fn show_toast(&mut self, text: String, run: Option<RunId>) {
        self.toast = Some(Toast { text, is_error: false, return_to_run: run });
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

impl Player {
    pub fn handle_notify(&mut self, msg: NotifyMsg) -> Redraw {
        match msg {
            NotifyMsg::Confirm(text) => self.notifier.notify(text),
            NotifyMsg::ShowError(why) => self.show_input_error(&why),
            NotifyMsg::Dismiss => self.notifier.toast = None,
            NotifyMsg::Copy(text, what) => self.copy_to_clipboard(&text, what),
            NotifyMsg::CopyLink => self.copy_link(),
        }
        Redraw::All
    }

    /// Shows why a typed value was rejected. Settings have their labels, except beside the script, which uses their ids.
    pub fn show_input_error(&mut self, why: &str) {
        let shows_script = self.is_side_panel_visible() && self.panels.tab == Tab::Script;
        match shows_script && self.panels.dialog.is_none() {
            true => self.notifier.show_error(why),
            false => self.notifier.show_error(&with_setting_labels(self.session(0).lab(), why)),
        }
    }

    /// Copies a link to the current position, downloading the share chunk first if necessary.
    fn copy_link(&self) {
        if SHARE.is_loaded() {
            let link = Link { look: Look::default(), ..self.current_link(self.session(0)) };
            return self.copy_to_clipboard(&(SHARE.get().share_url)(&link), "link");
        }
        let dispatch = self.dispatch(0);
        spawn_local(async move {
            dispatch.emit(Msg::Notify(if SHARE.fetch().await {
                NotifyMsg::CopyLink
            } else {
                NotifyMsg::ShowError(LOAD_ERROR_MESSAGE.into())
            }));
        });
    }

    pub fn copy_to_clipboard(&self, text: &str, what: &'static str) {
        let dispatch = self.dispatch(0);
        let copied = match what {
            "link" | "The link" => tr!("Link copied."),
            "script" => tr!("Script copied."),
            "frame" | "The frame" => tr!("Frame copied."),
            "The code" => tr!("Code copied."),
            _ => tr!("Text copied."),
        };
        browser::copy_to_clipboard(text, move |done| {
            dispatch.emit(Msg::Notify(match done {
                true => NotifyMsg::Confirm(copied.into()),
                false => NotifyMsg::ShowError(
                    tr!("the browser blocked copying: select the text and copy it manually").into(),
                ),
            }));
        });
    }
}

/// Capitalizes a clause and ends it with a full stop, unless it has final punctuation.
pub fn to_sentence(clause: &str) -> String {
    let clause = capital(clause);
    if clause.ends_with(['.', '!', '?', '。', '！', '？']) { clause } else { tr!("{clause}.") }
}

/// Returns the monotonic time in whole milliseconds.
fn monotonic_ms() -> u64 {
    browser::now_ms() as u64
}
