//! Browser events for the player: resizing, keys, visibility, printing and dropped files.

use std::cell::Cell;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::Callback;

use crate::chunk::{AUTOFOCUS_SELECTOR, AnyChunk};
use crate::settings::Settings;
use crate::share::SHARE;
use crate::state::{BrowserEvent, Layout, Msg, NotifyMsg, PlaybackMsg, Tab};
use crate::timeline::LaneRoom;
use crate::{browser, import};

use super::comparison::ComparisonRoom;
use super::lazy::INSIDE;
use super::{Player, Redraw, keys};

/// Delay before prefetching other chunks, in milliseconds, so that the lab downloads first. A single-file build needs
/// no delay.
const PREFETCH_DELAY_MS: u32 = if cfg!(feature = "split") { 3_000 } else { 0 };

/// The player's window state and event listeners.
pub struct WindowState {
    pub layout: Layout,
    /// The window's height in `rem`.
    pub height: f64,
    pub comparison_room: ComparisonRoom,
    /// The highest lanes that leave the picture its room.
    pub fitting_lanes: LaneRoom,
    /// Whether single-character shortcuts are enabled.
    character_keys_enabled: Rc<Cell<bool>>,
    /// Timer for work deferred until after the next render.
    deferred_timer: Option<Timeout>,
    /// The panel's last scroll target, and whether the user caused that scroll by hovering over an event.
    last_scroll: (Option<(Tab, String)>, bool),
    _listeners: Vec<EventListener>,
}

impl WindowState {
    pub fn new(settings: &Settings, dispatch: &Callback<Msg>) -> WindowState {
        let character_keys = Rc::new(Cell::new(settings.character_keys_enabled));
        prefetch_chunks();
        let (width, height) = browser::viewport_rem();
        let layout = Layout::for_width(width);
        WindowState {
            layout,
            height,
            fitting_lanes: if layout == Layout::Phone { LaneRoom::Short } else { LaneRoom::Full },
            comparison_room: ComparisonRoom::of_window(),
            _listeners: create_listeners(dispatch, &character_keys),
            character_keys_enabled: character_keys,
            deferred_timer: None,
            last_scroll: (None, false),
        }
    }

    /// Applies changed settings.
    pub fn apply_settings(&mut self, settings: &Settings, dispatch: Callback<Msg>) {
        self.character_keys_enabled.set(settings.character_keys_enabled);
        // A theme may change the font size, which takes effect only after this render.
        let resized = move || dispatch.emit(Msg::Browser(BrowserEvent::Resized));
        self.deferred_timer = Some(Timeout::new(0, resized));
    }

    /// Scrolls the panel to its current item. Does not scroll while the pointer is over the panel, or when the current
    /// item changed because the user stopped hovering over an event.
    pub fn scroll_to_current(&mut self, tab: Tab, is_step_hovered: bool) {
        let here = browser::query_selector("#panel [data-here]");
        let scrolled = here.as_ref().and_then(|here| Some((tab, here.get_attribute("data-here")?)));
        if scrolled == self.last_scroll.0 {
            return;
        }

        let back = self.last_scroll.1 && !is_step_hovered;
        self.last_scroll = (scrolled, is_step_hovered);
        if let Some(here) = here
            && !back
            && browser::query_selector("#panel:hover").is_none()
        {
            browser::scroll_into_panel_view(&here);
        }
    }
}

impl Player {
    pub fn handle_browser_event(&mut self, side: usize, msg: BrowserEvent) {
        if self.defer_resize_while_printing(&msg) {
            return;
        }

        let changed = match msg {
            BrowserEvent::StageResized(width, height) => {
                let has_changed = self.views[side].resize_stage((width, height));
                if has_changed && self.saved_screen_layout.is_none() {
                    self.fit_lanes(side);
                }
                has_changed
            }
            BrowserEvent::DiagramResized(width, height) => {
                self.views[side].resize_diagram((width, height))
            }
            BrowserEvent::Resized => {
                let (width, height) = browser::viewport_rem();
                self.window_state.layout = Layout::for_width(width);
                self.window_state.height = height;
                self.window_state.comparison_room = ComparisonRoom::of_window();
                true
            }
            BrowserEvent::PanelsLoaded => {
                self.offered_focus = self.panels.dialog.map(|_| AUTOFOCUS_SELECTOR);
                true
            }
            BrowserEvent::Print(begins) => self.set_printing(begins),
            BrowserEvent::UpdateUrl => {
                self.write_url();
                false
            }
        };

        if changed {
            self.redraw = Redraw::All;
        }
    }
}

/// Downloads the chunks for the panels and for sharing in advance, because printing needs them and cannot wait for a
/// download.
fn prefetch_chunks() {
    let fetch = || {
        spawn_local(async {
            INSIDE.fetch().await;
            SHARE.fetch().await;
        });
    };
    Timeout::new(PREFETCH_DELAY_MS, fetch).forget();
}

fn create_listeners(
    dispatch: &Callback<Msg>,
    character_keys: &Rc<Cell<bool>>,
) -> Vec<EventListener> {
    let hidden = dispatch.clone();
    let pressed = dispatch.clone();
    let resized = dispatch.clone();
    let printed = dispatch.clone();
    let character_keys = character_keys.clone();
    let blank_screen = Rc::new(super::blank::BlankScreen::default());

    let clicked_screen = blank_screen.clone();
    let listeners = [
        EventListener::new(&browser::document(), "click", move |_| clicked_screen.set(false)),
        browser::on_visibility_change(move |is_hidden| {
            if is_hidden {
                hidden.emit(PlaybackMsg::PageHidden.into());
            }
        }),
        browser::on_resize(move || resized.emit(Msg::Browser(BrowserEvent::Resized))),
        browser::on_keydown(move |event| {
            if blank_screen.handle_key(&event, character_keys.get()) {
                event.prevent_default();
            } else if let Some(command) = keys::command_for_event(&event, character_keys.get()) {
                event.prevent_default();
                pressed.emit(Msg::Key(command));
            }
        }),
    ];

    let print =
        browser::on_print(move |begins| printed.emit(Msg::Browser(BrowserEvent::Print(begins))));
    let report_error = dispatch.reform(|why| Msg::Notify(NotifyMsg::ShowError(why)));
    let imported = import::listen_for_imports(&browser::document(), report_error);
    let talk = super::talk_controls::listeners();
    listeners.into_iter().chain(print).chain(imported).chain(talk).collect()
}
