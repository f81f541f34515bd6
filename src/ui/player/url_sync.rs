//! Keeps the URL in sync with the run, so that copying the URL or reloading the page loses nothing.
//!
//! Updates are throttled: browsers reject frequent URL changes, and encoding thousands of actions takes time.

use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;

use faultline_play_core::Session;
use faultline_play_core::analysis::compare::Side;
use faultline_play_core::explain::story::StoryAddress;
use faultline_play_core::share::link::{Link, Look, opened_at};
use faultline_sim::{Span, StepIndex};

use crate::browser;
use crate::chunk::AnyChunk;
use crate::route::lab_hash;
use crate::settings::Theme;
use crate::share::SHARE;
use crate::state::{BrowserEvent, Msg};

use super::{COMPARE, Player};

/// Delay between an action and the update of the URL, in milliseconds.
const DELAY_AFTER_ACTION_MS: u32 = 0;
const DELAY_AFTER_SEEK_MS: u32 = 300;
const DELAY_WHILE_PLAYING_MS: u32 = 1_000;

/// Maximum fraction of the time that may be spent on updating the URL.
const MAX_URL_UPDATE_TIME_FRACTION: f64 = 1.0 / 20.0;

pub struct UrlState {
    /// The URL hash that the lab was opened with, if all of its parts were valid. This hash is reused until the user
    /// performs an action.
    pub initial_hash: Option<String>,
    /// The display options (theme, speed and panel) in the URL that the lab was opened with.
    pub display_options: Look,
    /// Whether the next update keeps the current URL in the browser's history.
    pub adds_history_entry: bool,
    /// The URL hash that this player last read or wrote.
    own_hash: String,
    /// The state of each run that the URL currently encodes.
    encoded_runs: Vec<RunSummary>,
    /// Timer for the next update, and its delay in milliseconds.
    update_timer: Option<(Timeout, u32)>,
    /// Duration of the last update, in milliseconds.
    last_update_ms: f64,
}

/// A summary of a run for detecting a stale URL: its id, its number of actions and its position.
#[derive(Clone, Copy, PartialEq)]
struct RunSummary {
    run: u32,
    action_count: usize,
    position: StepIndex,
}

impl RunSummary {
    fn from_side(side: &Side) -> RunSummary {
        let session = side.session();
        RunSummary {
            run: session.run_id().0,
            action_count: session.inputs().len(),
            position: session.position(),
        }
    }
}

impl UrlState {
    /// Returns the URL state for runs that have just been opened.
    pub fn new(sides: &[Side]) -> UrlState {
        UrlState {
            initial_hash: None,
            display_options: Look::default(),
            adds_history_entry: false,
            own_hash: browser::hash(),
            encoded_runs: sides.iter().map(RunSummary::from_side).collect(),
            update_timer: None,
            last_update_ms: 0.0,
        }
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
        if self.host.is_some() || self.controller.is_preparing() {
            return;
        }

        let encoded: Vec<RunSummary> =
            self.controller.runs().sides().iter().map(RunSummary::from_side).collect();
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
        if self.controller.playback().is_playing()
            && self.url_state.initial_hash.is_some()
            && self.session(0).is_untouched()
        {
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
            if std::mem::take(&mut self.url_state.adds_history_entry) {
                browser::push_hash(&hash);
            } else {
                browser::replace_hash(&hash);
            }
            self.url_state.own_hash = browser::hash();
            self.url_state.encoded_runs =
                self.controller.runs().sides().iter().map(RunSummary::from_side).collect();
            self.url_state.last_update_ms = browser::now_ms() - begun;
        }
    }

    /// Returns the hash that reproduces the current state, or `None` while the share chunk is still loading.
    fn current_url_hash(&self) -> Option<String> {
        let [side] = self.controller.runs().sides() else {
            return Some((COMPARE.get().route)(self));
        };

        let session = side.session();
        let story = self.controller.story_with_bar();
        if let (Some(story), Some(_)) = (story, self.controller.story_caption()) {
            return Some(self.stop_hash(story.address()));
        }

        if let Some(opened) = &self.url_state.initial_hash
            && session.is_untouched()
        {
            if session.position() == self.controller.playback().initial_position.0 {
                return Some(opened.clone());
            } else if story.is_none() {
                return Some(opened_at(opened, session.position()));
            }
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

        let progress = story.map(|it| format!("&{}", it.address())).unwrap_or_default();
        Some((SHARE.get().route)(&self.current_link(session)) + &progress)
    }

    /// Returns the hash of a written stop. Its run is fixed, so it needs none of the actions.
    fn stop_hash(&self, address: StoryAddress) -> String {
        let Look { theme, speed, view } = self.url_state.display_options.clone();
        let options = [("theme", theme), ("speed", speed.map(Span::to_script)), ("view", view)];
        let options =
            options.into_iter().filter_map(|(name, value)| Some(format!("&{name}={}", value?)));
        format!("{}?{address}{}", lab_hash(self.session(0).lab().id), options.collect::<String>())
    }

    /// Returns a link to a run, with all its actions and its current position.
    pub fn current_link(&self, session: &Session) -> Link {
        // A run without actions needs no script.
        let link = if session.followed().is_none() && session.inputs().len() == 0 {
            Link::new(session.setup().clone())
        } else {
            Link::of_script(&session.shared(), None)
        };
        Link { at: Some(session.position()), look: self.url_state.display_options.clone(), ..link }
    }
}
