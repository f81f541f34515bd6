//! The player, which plays one to four runs on one clock. A lab is a comparison with a single run.
//!
//! ```text
//! click ─▶ Msg ─▶ Comparison (applies it) ─▶ View of each run (plain data) ─▶ DOM
//! ```
//!
//! Each concern has its own file, state and message type:
//!
//! | file | state | message | concern |
//! |---|---|---|---|
//! | `playback.rs` | `Playback` | `PlaybackMsg` | playing and seeking |
//! | `travel.rs` | `Travel` | | moves to a moment |
//! | `story.rs` | `StoryState` | `StoryMsg` | the lab's story |
//! | `selection.rs` | `SelectionState` | `SelectionMsg` | selection and hover |
//! | `editing.rs` | `EditState` | `Edit` | actions, undo, markers |
//! | `panels.rs` | `Panels` | `PanelMsg` | panels and dialogs |
//! | `comparison.rs` | `ComparisonState` | `ComparisonMsg` | opening and closing comparisons |
//! | `notifier.rs` | `Notifier` | `NotifyMsg` | screen reader announcements and toasts |
//! | `screen.rs` | `WindowState` | `BrowserEvent` | browser events |
//! | `hosting.rs` | | `LessonCommand`, `HostMessage` | lessons and embedding pages |
//!
//! `view.rs` and `panel_data.rs` derive the view data from a session, `render.rs` decides when to render, and
//! `url_sync.rs` updates the URL. The other files render: `page.rs` a lab, `comparison_page.rs` a comparison,
//! `print.rs` the print layout, and `bar.rs`, `side.rs`, `timeline.rs`, `dialogs.rs` and `tables.rs` their sections.
//! `design.rs` places the design editor, `manual.rs` the manual network, and `new_run.rs` opens a script as another run.

mod bar;
mod comparison;
mod comparison_page;
mod design;
mod dialogs;
mod editing;
mod hosting;
mod keys;
mod language;
mod lazy;
mod manual;
mod new_run;
mod notifier;
mod open;
mod page;
mod panel_data;
mod panels;
mod playback;
mod print;
mod render;
mod screen;
mod selection;
mod side;
mod story;
mod tables;
mod tabs;
mod timeline;
mod travel;
mod url_sync;
mod view;

use yew::prelude::*;

use faultline_play_core::Session;
use faultline_play_core::analysis::compare::Comparison;
use faultline_sim::StepIndex;

use super::host::HostRef;
use super::settings::Settings;
use super::share::SHARE;
use super::state::{Edit, Msg, SelectionMsg};
use super::timeline::TimelineState;
use super::{browser, crash_report, keyboard_nav};

use comparison::{ComparisonState, SuspendedLab};
use editing::EditState;
use notifier::Notifier;
use panels::Panels;
use playback::Playback;
use render::{Redraw, RenderThrottle};
use screen::WindowState;
use selection::SelectionState;
use url_sync::UrlState;
pub use view::{RunView, ViewOptions};

pub use open::{COMPARE, OpenRequest, PlayerUrl, render_lab, render_player};

pub struct Player {
    runs: Comparison,
    /// View data for each run, in the order of `runs`.
    views: Vec<RunView>,
    playback: Playback,
    selection_state: SelectionState,
    editing: EditState,
    story: story::StoryState,
    design_state: design::DesignState,
    panels: Panels,
    /// Comparison state; `None` for a lab.
    comparison_state: Option<ComparisonState>,
    /// The suspended lab, if the comparison was opened from a lab.
    suspended_lab: Option<SuspendedLab>,
    notifier: Notifier,
    window_state: WindowState,
    url_state: UrlState,
    /// The screen layout to restore, while the page is laid out for printing.
    saved_screen_layout: Option<print::MediaLayout>,
    /// The time and position shown by the timeline.
    clock: TimelineState,
    throttle: RenderThrottle,
    host: Option<HostRef>,
    /// Whether the host has been told that the runs are ready.
    is_host_connected: bool,
    /// Whether messages are labelled with their protocol names. Copied from [`Settings::protocol_names`].
    shows_protocol_names: bool,
    /// Id of the scenario named in the URL.
    scenario_id: Option<&'static str>,
    /// The scenario's captions, which are the comments in its script.
    captions: Vec<(usize, String)>,
    /// Position at which to panic deliberately, for testing the crash screen.
    panic_at_step: Option<StepIndex>,
    /// Selector of the element to focus after the next render.
    pending_focus: Option<String>,
    /// Whether the last action came from the dock, in which case the button that was pressed may have been removed.
    acted_from_dock: bool,
    /// One callback for each of the four possible runs. Each callback tags messages with its run's index.
    dispatch: [Callback<Msg>; 4],
}

#[derive(Properties, PartialEq)]
pub struct PlayerProps {
    pub request: OpenRequest,
    pub settings: Settings,
    pub set_settings: Callback<Settings>,
    /// The embedding page or lesson that controls the player, if any.
    pub host: Option<HostRef>,
}

impl Component for Player {
    /// The index of a run, and a message for it.
    type Message = (usize, Msg);
    type Properties = PlayerProps;

    fn create(ctx: &Context<Player>) -> Player {
        Player::open(ctx)
    }

    fn update(&mut self, _ctx: &Context<Player>, (side, msg): (usize, Msg)) -> bool {
        let acts = matches!(
            msg,
            Msg::Edit(Edit::ApplyInputs(_) | Edit::ApplyMainAction(_) | Edit::Partition(_))
                | Msg::Story(_)
                | Msg::Selection(SelectionMsg::Select(_))
        );
        self.acted_from_dock |= acts && keyboard_nav::is_dock_focused();
        // A delivered message loses its button in the same way.
        self.acted_from_dock |=
            matches!(msg, Msg::Edit(_)) && browser::focus_is_in("[data-tip]:focus-visible");
        if keyboard_nav::deselects_in_dock(&msg) {
            self.pending_focus = Some(keyboard_nav::FIRST_ACTION_SELECTOR.to_string());
        }
        let redraw = self.handle(side, msg);
        self.update_view_data(redraw);
        self.notify_host();
        redraw != Redraw::Nothing
    }

    fn changed(&mut self, ctx: &Context<Player>, old: &PlayerProps) -> bool {
        if ctx.props().host != self.host {
            self.host = ctx.props().host.clone();
            self.connect_host();
        }
        self.shows_protocol_names = ctx.props().settings.shows_protocol_names;
        self.notifier.level = ctx.props().settings.announcement_level;
        self.url_state.on_theme_change(ctx.props().settings.theme);
        self.window_state.apply_settings(&ctx.props().settings, self.dispatch(0));
        if ctx.props().settings.language_changes != old.settings.language_changes {
            self.retranslate(&ctx.props().request);
        }
        true
    }

    fn view(&self, ctx: &Context<Player>) -> Html {
        match self.has_lab_page() {
            true => self.lab_page(ctx),
            false => (COMPARE.get().render_page)(self, ctx),
        }
    }

    fn rendered(&mut self, _ctx: &Context<Player>, _first: bool) {
        if !self.is_host_connected && !self.is_preparing() {
            self.connect_host();
        }
        self.after_rendering();
    }

    fn destroy(&mut self, _ctx: &Context<Player>) {
        crash_report::record_report(None);
    }
}

impl Player {
    /// Handles a message and returns how much to render.
    fn handle(&mut self, side: usize, msg: Msg) -> Redraw {
        // Ignore late messages from the runs of a closed comparison.
        if side >= self.views.len() {
            return Redraw::Nothing;
        }
        match msg {
            Msg::Playback(msg) => self.handle_playback_msg(side, msg),
            Msg::Selection(msg) => self.handle_selection_msg(side, msg),
            Msg::Edit(msg) => self.handle_edit(side, msg),
            Msg::Story(msg) => {
                self.handle_story_msg(msg);
                Redraw::All
            }
            Msg::Panel(msg) => self.handle_panel_msg(side, msg),
            Msg::Comparison(msg) => self.handle_comparison(msg),
            Msg::Notify(msg) => self.handle_notify(msg),
            Msg::Browser(msg) => self.handle_browser_event(side, msg),
            Msg::Key(command) => {
                self.handle_key(command);
                Redraw::All
            }
            Msg::FromHost(message) => self.handle_host_message(&message),
            Msg::Lesson(command) => self.handle_lesson(command),
            Msg::Export(request) => {
                (SHARE.get().export)(self.runs.session(side), request);
                Redraw::Nothing
            }
        }
    }

    fn session(&self, side: usize) -> &Session {
        self.runs.sides()[side].session()
    }

    /// Returns the callback for messages about a run.
    fn dispatch(&self, side: usize) -> Callback<Msg> {
        self.dispatch[side].clone()
    }

    /// Discards the selection and any unfinished edit, which belong to the previous run.
    fn reset_interaction(&mut self) {
        self.editing = EditState::new();
        // Keep the selection in the design editor: every change in its form starts a new run, and the form must stay
        // open.
        if !self.has_designer() {
            self.selection_state = SelectionState::default();
        }
    }

    // ---- after rendering ----

    /// Attaches the painter to the newly rendered elements, opens any dialog, and restores the focus.
    fn after_rendering(&mut self) {
        self.restore_focus();
        if std::mem::take(&mut self.acted_from_dock) {
            keyboard_nav::restore_focus(self.selection_state.selection);
        }
        if let Some(next) = self.pending_focus.take() {
            browser::focus(&next);
        }
        if self.panels.dialog.is_some()
            && let Some(dialog) = browser::query_selector("dialog")
        {
            browser::open_dialog(&dialog);
        }
        for (view, dispatch) in self.views.iter_mut().zip(&self.dispatch) {
            view.attach_to_dom(self.playback.zoom, dispatch.clone());
        }
        if let Some(view) = self.views.first() {
            view.attach_clocks();
        }
        self.paint();
        self.window_state
            .scroll_to_current(self.panels.tab, self.selection_state.hovered_step.is_some());
    }
}
