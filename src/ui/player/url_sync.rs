//! Keeps the URL in sync with the run, so that copying the URL or reloading the page loses nothing.
//!
//! Updates are throttled: browsers reject frequent URL changes, and encoding thousands of actions takes time.

use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;

use faultline_controller::Controller;
use faultline_play::RunId;
use faultline_play::share::link::{Link, Look, Playhead};

use crate::browser;
use crate::chunk::AnyChunk;
use crate::settings::Theme;
use crate::share::SHARE;
use crate::state::{BrowserEvent, Msg};

use super::{COMPARE, Player, saved_runs};

/// Delay between an action and the update of the URL, in milliseconds.
const DELAY_AFTER_ACTION_MS: u32 = 0;
const DELAY_AFTER_SEEK_MS: u32 = 300;
const DELAY_WHILE_PLAYING_MS: u32 = 1_000;

/// Maximum fraction of the time that may be spent on updating the URL.
const MAX_URL_UPDATE_TIME_FRACTION: f64 = 1.0 / 20.0;

pub struct UrlState {
    /// The URL hash that the lab was opened with, if all of its parts were valid. It is reused at `initial_playhead`,
    /// until the user performs an action.
    pub initial_hash: Option<String>,
    initial_playhead: Playhead,
    was_explored: bool,
    /// The display options (theme, speed and panel) in the URL that the lab was opened with.
    pub display_options: Look,
    /// Whether the next update keeps the current URL in the browser's history.
    pub adds_history_entry: bool,
    /// The URL hash that this player last read or wrote.
    own_hash: String,
    /// Whether that hash describes a comparison.
    has_comparison: bool,
    /// The state of each run that the URL currently encodes.
    encoded_runs: Vec<RunSummary>,
    /// The run that was shown when the others were last stored.
    stored_run: Option<RunId>,
    /// Timer for the next update, and its delay in milliseconds.
    update_timer: Option<(Timeout, u32)>,
    /// Duration of the last update, in milliseconds.
    last_update_ms: f64,
}

/// A summary of a run for detecting a stale URL: its id, its number of actions and its moment.
#[derive(PartialEq)]
struct RunSummary {
    run: RunId,
    action_count: usize,
    playhead: Playhead,
    is_explored: bool,
}

impl RunSummary {
    fn of_each(controller: &Controller) -> Vec<RunSummary> {
        let summary = |side| RunSummary {
            run: controller.session(side).run_id(),
            action_count: controller.session(side).inputs().len(),
            playhead: controller.playhead(side),
            is_explored: controller.is_exploring(),
        };
        (0..controller.runs().sides().len()).map(summary).collect()
    }
}

impl UrlState {
    /// Returns the URL state for runs that have just been opened.
    pub fn new(controller: &Controller) -> UrlState {
        UrlState {
            initial_hash: None,
            initial_playhead: controller.playhead(0),
            was_explored: controller.is_exploring(),
            display_options: Look::default(),
            adds_history_entry: false,
            own_hash: browser::hash(),
            has_comparison: controller.comparison().is_some(),
            encoded_runs: RunSummary::of_each(controller),
            stored_run: None,
            update_timer: None,
            last_update_ms: 0.0,
        }
    }

    /// Requests an update although the summaries may be equal. Those of two comparisons can be.
    pub fn mark_stale(&mut self) {
        self.encoded_runs.clear();
    }

    /// Removes the theme from the URL if the user has switched to a different one.
    pub fn on_theme_change(&mut self, theme: Theme) {
        if self.display_options.theme.as_ref().is_some_and(|id| id != theme.id()) {
            self.display_options.theme = None;
            self.initial_hash = None;
        }
    }
}

impl Player {
    /// Schedules a URL update if the runs have changed. Does nothing if a host controls the player.
    pub fn sync_url(&mut self) {
        if self.host.is_some()
            || self.controller.is_preparing()
            || self.controller.arrival_progress().is_some()
        {
            return;
        }

        let encoded = RunSummary::of_each(&self.controller);
        if encoded == self.url_state.encoded_runs {
            return;
        }

        let acted = encoded.len() != self.url_state.encoded_runs.len()
            || encoded
                .iter()
                .zip(&self.url_state.encoded_runs)
                .any(|(new, old)| (new.run, new.action_count) != (old.run, old.action_count));

        // During playback, keep the initial URL as long as the user has performed no action, so that a copy of the URL
        // also starts playing when it is opened.
        if self.controller.playback().is_playing() && self.untouched_hash().is_some() {
            return;
        }

        let wait = match (acted, self.controller.playback().is_playing()) {
            (true, false) => DELAY_AFTER_ACTION_MS,
            (true, true) | (false, false) => DELAY_AFTER_SEEK_MS,
            (false, true) => DELAY_WHILE_PLAYING_MS,
        };

        let wait = wait.max((self.url_state.last_update_ms / MAX_URL_UPDATE_TIME_FRACTION) as u32);
        if self.url_state.update_timer.as_ref().is_none_or(|(_, before)| wait < *before) {
            let dispatch = self.dispatch(0);
            let write = move || dispatch.emit(Msg::Browser(BrowserEvent::UpdateUrl));
            self.url_state.update_timer = Some((Timeout::new(wait, write), wait));
        }
    }

    /// Makes a scheduled update now.
    pub fn write_pending_url(&mut self) {
        if self.url_state.update_timer.is_some() {
            self.write_url();
        }
    }

    /// Writes the run's actions and position to the address bar.
    pub fn write_url(&mut self) {
        self.url_state.update_timer = None;
        // The browser changes the address some time before it reports the navigation.
        if browser::hash() != self.url_state.own_hash {
            return;
        }

        let begun = browser::now_ms();
        if let Some(hash) = self.current_url_hash() {
            // The browser's Back returns from a comparison to its lab.
            let opens_comparison =
                self.controller.has_suspended_lab() && !self.url_state.has_comparison;
            if std::mem::take(&mut self.url_state.adds_history_entry) || opens_comparison {
                browser::push_hash(&hash);
                self.url_state.stored_run = None;
            } else {
                browser::replace_hash(&hash);
            }
            self.url_state.own_hash = browser::hash();
            self.url_state.has_comparison = self.controller.comparison().is_some();
            self.url_state.encoded_runs = RunSummary::of_each(&self.controller);
            self.store_other_runs();
            self.url_state.last_update_ms = browser::now_ms() - begun;
        }
    }

    /// Stores the runs that the URL leaves out. They change only when another run is shown.
    fn store_other_runs(&mut self) {
        let shown = self.controller.own_session().map(|it| it.run_id());
        if std::mem::replace(&mut self.url_state.stored_run, shown) != shown {
            saved_runs::store(&self.controller.saved_runs());
        }
    }

    /// Returns the hash with which the lab was opened, if the user has changed nothing but the playhead since.
    fn untouched_hash(&self) -> Option<&String> {
        let is_untouched = self.session(0).is_untouched()
            && self.controller.is_exploring() == self.url_state.was_explored;
        self.url_state.initial_hash.as_ref().filter(|_| is_untouched)
    }

    /// Returns the hash that reproduces the current state, or `None` while the share chunk is still loading.
    fn current_url_hash(&self) -> Option<String> {
        if !self.controller.runs().has_single_side() {
            return Some((COMPARE.get().route)(self));
        }
        if let Some(opened) = self.untouched_hash()
            && self.controller.playhead(0) == self.url_state.initial_playhead
        {
            return Some(opened.clone());
        }

        let link =
            Link { look: self.url_state.display_options.clone(), ..self.controller.address() };
        if link.lines.is_empty() && link.setup.written_program().is_none() {
            return Some(link.hash());
        }

        if !SHARE.is_loaded() {
            let dispatch = self.dispatch(0);
            spawn_local(async move {
                if SHARE.fetch().await {
                    dispatch.emit(Msg::Browser(BrowserEvent::UpdateUrl));
                }
            });
            return None;
        }
        Some((SHARE.get().route)(&link))
    }
}
