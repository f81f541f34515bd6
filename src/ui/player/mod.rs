//! The player's page, which shows one to four runs. Its behaviour is that of a [`Controller`].
//!
//! ```text
//! click ─▶ Msg ─▶ Controller::update ─▶ Effects ─▶ view of each run (plain data) ─▶ DOM
//! ```
//!
//! | file | concern |
//! |---|---|
//! | `effects.rs` | sends messages to the controller, and performs its effects |
//! | `panels.rs` | panels and dialogs |
//! | `keys.rs`, `selection.rs`, `screen.rs` | turn keys, pointers in a diagram, and browser events into messages |
//! | `notifier.rs` | errors in forms, and the clipboard |
//! | `comparison.rs`, `hosting.rs`, `open.rs` | the comparison chunk; lessons and embedding pages; the URL's request |
//! | `view.rs`, `panel_data.rs`, `render.rs` | derive the view data from a session, and decide when |
//! | `room.rs` | shares the window's height between the picture and the lanes |
//! | `url_sync.rs`, `saved_runs.rs`, `own_text.rs` | update the URL; keep the other runs; keep the learner's program or design |
//!
//! The other files render: `page.rs` a lab, `comparison_page.rs` a comparison, `print.rs` the print layout, and the
//! rest their sections.

mod bar;
mod blank;
mod comparison;
mod comparison_page;
mod design;
mod dialogs;
mod dock;
mod dots;
mod effects;
mod hands;
pub mod headline;
mod hosting;
mod keys;
mod lazy;
mod manual;
mod notifier;
mod open;
mod own_text;
mod page;
mod panel_data;
mod panels;
mod print;
mod render;
mod room;
mod saved_runs;
mod screen;
mod selection;
mod side;
mod story;
mod tables;
mod tabs;
mod talk_controls;
mod timeline;
mod url_sync;
mod view;

use gloo_render::AnimationFrame;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use faultline_controller::{Controller, Message};
use faultline_play::Session;
use faultline_play::explain::announce::Level;
use faultline_sim::StepIndex;

use super::host::HostRef;
use super::settings::Settings;
use super::share::SHARE;
use super::state::{Edit, Msg, PlaybackMsg, SelectionMsg};
use super::timeline::TimelineState;
use super::{browser, crash_report, focus, keyboard_nav};

use panels::Panels;
use render::{Redraw, RenderThrottle};
use screen::WindowState;
use url_sync::UrlState;
pub use view::{RunView, ViewOptions};

pub use open::{COMPARE, OpenRequest, PlayerUrl, render_lab, render_player};

pub struct Player {
    controller: Controller,
    /// View data for each of the controller's runs.
    views: Vec<RunView>,
    panels: Panels,
    /// The views and panels of the lab, while a comparison is open in its place.
    suspended_lab: Option<(Vec<RunView>, Panels)>,
    /// The number of searches that the design editor has been asked for.
    design_searches: u32,
    /// The last announcement, with a counter, so that a repeated text is announced again.
    announcement: (u64, AttrValue),
    announcement_level: Level,
    /// The requests for a frame and for a comparison's next time slices. Dropping one cancels it.
    animation_frame: Option<AnimationFrame>,
    slice_timer: Option<Timeout>,
    luck_timer: Option<Timeout>,
    /// Whether a render has been requested, and is not on the screen yet.
    is_rendering: bool,
    /// How much the current message has changed so far.
    redraw: Redraw,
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
    /// Position at which to panic deliberately, for testing the crash screen.
    panic_at_step: Option<StepIndex>,
    /// Selector of the element to focus after the next render.
    pending_focus: Option<String>,
    /// The same for a result that took time, during which the user may have moved the focus.
    offered_focus: Option<&'static str>,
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
        self.note_focus(&msg);
        let is_slice = matches!(msg, Msg::Comparison(crate::state::ComparisonMsg::RunTimeSlice));
        // A late message may come from a run of a comparison that has closed.
        if side < self.views.len() {
            self.handle(side, msg);
        }

        let redraw = std::mem::replace(&mut self.redraw, Redraw::Nothing);
        // While runs are prepared, only the progress bar moves. Drawing the pictures would take a third of the time.
        if !(is_slice && self.controller.is_preparing()) {
            self.update_view_data(redraw);
        }
        self.is_rendering |= redraw != Redraw::Nothing;
        redraw != Redraw::Nothing
    }

    fn changed(&mut self, ctx: &Context<Player>, old: &PlayerProps) -> bool {
        if ctx.props().host != self.host {
            self.host = ctx.props().host.clone();
            self.connect_host();
        }
        self.shows_protocol_names = ctx.props().settings.shows_protocol_names;
        self.announcement_level = ctx.props().settings.announcement_level;
        self.url_state.on_theme_change(ctx.props().settings.theme);
        self.window_state.apply_settings(&ctx.props().settings, self.dispatch(0));

        if ctx.props().settings.language_changes != old.settings.language_changes {
            self.retranslate(&ctx.props().request);
        }
        true
    }

    fn view(&self, ctx: &Context<Player>) -> Html {
        if self.has_lab_page() {
            self.lab_page(ctx)
        } else {
            (COMPARE.get().render_page)(self, ctx)
        }
    }

    fn rendered(&mut self, _ctx: &Context<Player>, _first: bool) {
        if !self.is_host_connected && !self.controller.is_preparing() {
            self.connect_host();
        }
        self.is_rendering = false;
        self.after_rendering();
    }

    fn destroy(&mut self, _ctx: &Context<Player>) {
        crash_report::record_report(None);
    }
}

impl Player {
    fn handle(&mut self, side: usize, msg: Msg) {
        match msg {
            Msg::Control(message) => self.send(side, message),
            Msg::Frame(now_ms) => self.send_at(side, PlaybackMsg::Frame.into(), now_ms),
            Msg::Comparison(msg) => self.handle_comparison(msg),
            Msg::Diagram(msg) => self.handle_diagram_msg(side, msg),
            Msg::Panel(msg) => self.handle_panel_msg(side, msg),
            Msg::Notify(msg) => self.handle_notify(msg),
            Msg::Browser(event) => self.handle_browser_event(side, event),
            Msg::Key(command) => self.handle_key(command),
            Msg::Export(request) => {
                (SHARE.get().export)(self.controller.session_for_reading(side), request)
            }
        }
    }

    /// Notes whether a message may remove the button that has the focus.
    fn note_focus(&mut self, msg: &Msg) {
        let Msg::Control(message) = msg else { return };
        let acts = matches!(
            message,
            Message::Edit(Edit::ApplyInputs(_) | Edit::ApplyMainAction(_) | Edit::Partition(_))
                | Message::Story(_)
                | Message::Selection(SelectionMsg::Select(_))
        );
        self.acted_from_dock |= acts && keyboard_nav::is_dock_focused();
        // A delivered message loses its button in the same way.
        self.acted_from_dock |=
            matches!(message, Message::Edit(_)) && browser::focus_is_in("[data-tip]:focus-visible");

        if keyboard_nav::deselects_in_dock(msg) {
            self.pending_focus = Some(keyboard_nav::FIRST_ACTION_SELECTOR.to_string());
        }
    }

    /// Follows a change of language. `opened` is the page's request, read in the new language.
    fn retranslate(&mut self, opened: &OpenRequest) {
        let comparison = match opened {
            OpenRequest::Comparison(request) => Some(request.clone()),
            OpenRequest::Lab(_) => None,
        };
        self.send(0, Message::Retranslate(comparison));

        self.views = RunView::of_each(&self.controller);
        if let Some((views, _)) = &mut self.suspended_lab {
            views.clear();
        }
        self.redraw = Redraw::Nothing;
        self.update_view_data(Redraw::All);
    }

    fn session(&self, side: usize) -> &Session {
        self.controller.runs().sides()[side].session()
    }

    /// Returns the callback for messages about a run.
    fn dispatch(&self, side: usize) -> Callback<Msg> {
        self.dispatch[side].clone()
    }

    // ---- after rendering ----

    /// Attaches the painter to the newly rendered elements, opens any dialog, and restores the focus.
    fn after_rendering(&mut self) {
        self.restore_focus();
        if let Some(next) = self.pending_focus.take() {
            browser::focus(&next);
        }
        if let Some(next) = self.offered_focus.take() {
            focus::offer(next);
        }
        focus::settle();
        if std::mem::take(&mut self.acted_from_dock) {
            keyboard_nav::restore_focus(self.controller.selection().selection);
        }

        if self.panels.dialog.is_some()
            && let Some(dialog) = browser::query_selector("dialog")
        {
            browser::open_dialog(&dialog);
        }

        for (view, dispatch) in self.views.iter_mut().zip(&self.dispatch) {
            view.attach_to_dom(self.controller.playback().pace.zoom, dispatch.clone());
        }
        if let Some(view) = self.views.first() {
            view.attach_clocks();
        }

        self.paint();
        self.window_state
            .scroll_to_current(self.panels.tab, self.controller.selection().hovered_step.is_some());
    }
}
