//! Decides when to render. Views are rebuilt after each message and, during playback, several times a second.

use gloo_timers::callback::Timeout;

use faultline_controller::Message;
use faultline_diagrams::sequence::SequenceOptions;
use faultline_sim::{Time, tr};

use crate::chunk::AnyChunk;
use crate::keyboard_nav::anchor_node;
use crate::route::script_hash;
use crate::state::{Dialog, Msg, PanelMsg, Selection, Tab};
use crate::timeline::TimelineState;
use crate::{browser, crash_report};

use super::Player;
use super::lazy::INSIDE;
use super::panel_data::PanelNeeds;
use super::view::ViewOptions;

/// How much of the page to render after a message.
#[derive(Clone, Copy, PartialEq)]
pub enum Redraw {
    Nothing,
    /// Only the stages and diagrams, which the user watches during playback.
    Animated,
    All,
}

/// Minimum interval between renders of the panels and bars during playback, in milliseconds. Faster updates would be
/// unreadable.
const PANEL_RENDER_INTERVAL_MS: f64 = 190.0;
/// The longest time for which the headline, the count and the controls may lag behind the picture.
const IDLE_RENDER_INTERVAL_MS: f64 = 95.0;
/// The shortest time between two renders of a ring. Its messages still move in every frame.
const RING_RENDER_INTERVAL_MS: f64 = 45.0;

/// Render throttling during playback. Times are in milliseconds on the page's clock.
#[derive(Default)]
pub struct RenderThrottle {
    animation_rendered_at: f64,
    page_rendered_at: f64,
    /// Whether an event has occurred since the last render.
    is_stale: bool,
    /// Id and action count of each run when the crash report was last updated.
    reported_runs: Vec<(u32, usize)>,
}

impl Player {
    /// Returns how much to render in the frame that starts at `now`. A frame that renders nothing still updates the
    /// animated DOM attributes.
    pub fn redraw_for_frame(&mut self, now: f64, stepped: bool) -> Redraw {
        self.throttle.is_stale |= stepped;
        let flows = self.views.iter().any(|view| view.flows.is_some());
        let has_ring = (0..self.views.len()).any(|side| self.shows_nodes(side));
        let is_moving = !browser::prefers_reduced_motion();

        // A selection or an open question changes the picture, and the controls on it.
        let is_plain = self.controller.selection().selection == Selection::Nothing
            && self.controller.guidance().is_none_or(|it| !it.conceals_outcome);
        let interval = match () {
            () if !is_plain && is_moving && !self.shows_nodes(0) => 0.0,
            () if has_ring && self.throttle.is_stale && !flows => RING_RENDER_INTERVAL_MS,
            () => IDLE_RENDER_INTERVAL_MS,
        };

        if now - self.throttle.animation_rendered_at < interval {
            for side in 0..self.views.len() {
                if is_plain && is_moving && !self.shows_nodes(side) {
                    self.views[side].animate(self.controller.runs().sides()[side].session());
                }
            }
            self.paint();
            return Redraw::Nothing;
        }

        self.throttle.is_stale = false;
        self.throttle.animation_rendered_at = now;
        if now - self.throttle.page_rendered_at < PANEL_RENDER_INTERVAL_MS {
            return Redraw::Animated;
        }

        self.throttle.page_rendered_at = now;
        // Yew postpones `rendered` for as long as every frame is slow, which would freeze the playhead.
        self.views[0].attach_clocks();
        self.paint();
        Redraw::All
    }

    pub fn update_view_data(&mut self, draw: Redraw) {
        if draw == Redraw::Nothing {
            return;
        }

        self.send(0, Message::Refresh { is_whole_page: draw == Redraw::All });
        self.update_views();
        if draw == Redraw::All {
            self.update_panels();
        }

        self.update_crash_report();
        self.sync_url();
    }

    fn update_views(&mut self) {
        let alone = self.controller.runs().has_single_side();
        let span = self.controller.playback().pace.diagram_span();
        let playing = self
            .controller
            .playback()
            .is_moving()
            .then_some(self.controller.playback().pace.effective_speed);

        let differs =
            |side: usize| self.controller.runs().sides()[side].differs().map(|it| it.time);
        let first = (0..self.views.len()).find_map(differs);
        let moments: Vec<Option<Time>> =
            (0..self.views.len()).map(|side| differs(side).or(first)).collect();
        let is_to_scale = self.panels.tab == Tab::Diagram && self.panels.is_to_scale;
        let is_on_paper =
            self.saved_screen_layout.is_some() || self.panels.dialog == Some(Dialog::Table);
        let shows_diagram =
            is_on_paper || self.panels.is_side_panel_open && (is_to_scale || !alone);

        let shows_nodes: Vec<bool> =
            (0..self.views.len()).map(|side| self.shows_nodes(side)).collect();
        let keeps_logs = self.has_lab_page()
            && (self.host.is_none()
                || self.controller.options().is_exercise
                || self.controller.story_caption().is_some());

        let reached_from = anchor_node(self.controller.selection().selection);
        for ((side, view), differs) in self.views.iter_mut().enumerate().zip(moments) {
            let from =
                self.controller.playback().start_positions.get(side).copied().unwrap_or_default();
            let moment = ViewOptions {
                playing: playing.map(|speed| (speed, from)),
                hovered_step: self.controller.selection().hovered_step_in(side),
                keeps_logs,
                is_only_run: alone,
                shows_nodes: shows_nodes[side],
                window: shows_diagram
                    .then_some((self.controller.playback().pace.window_start, span)),
                shows_protocol_names: self.shows_protocol_names,
                time_markers: differs
                    .map(|time| (time, tr!("first difference").to_string()))
                    .into_iter()
                    .collect(),
            };
            let display = self.controller.display(side);
            view.offers_replays = alone && self.controller.options().offers_setup;
            view.scene = display.scene.clone();
            view.panel_data.presses = display.presses.clone();

            let session = self.controller.session_for_reading(side);
            view.update(session, moment);
            view.panel_data.sample_metrics(session, &view.scene);
            view.ring.update(view.ring.reaching(reached_from));
        }
    }

    fn update_panels(&mut self) {
        let dialog = self.panels.dialog;
        let beside = self.has_lab_page() && self.is_side_panel_visible();
        let tab = (beside || dialog == Some(Dialog::ComparisonPanels)).then_some(self.panels.tab);
        for (side, view) in self.views.iter_mut().enumerate() {
            let wanted = PanelNeeds {
                tab,
                shows_tables: dialog == Some(Dialog::Table),
                filter: &self.panels.log_filter,
                sequence: (!self.panels.is_to_scale).then_some(SequenceOptions {
                    folds_routine_rounds: self.panels.folds_routine_rounds,
                    unfolded_step: self.panels.unfolded_step,
                    selected_node: anchor_node(self.controller.selection().selection),
                }),
                explained_step: if side == self.controller.selection().selected_run {
                    self.panels.explained_step
                } else {
                    None
                },
                hovered_step: self.controller.selection().hovered_step_in(side),
                is_playing: self.controller.playback().is_playing(),
            };

            view.panel_data.update(self.controller.session_for_reading(side), &view.scene);
            if INSIDE.is_loaded() {
                (INSIDE.get().update_open_panels)(
                    &mut view.panel_data,
                    self.controller.session_for_reading(side),
                    &wanted,
                );
            }
        }

        if !self.controller.playback().is_playing()
            && self.views.iter().any(|view| view.panel_data.is_searching)
        {
            let dispatch = self.dispatch(0);
            let continue_search = move || dispatch.emit(Msg::Panel(PanelMsg::ContinueSearch));
            self.panels.log_search_timer = Some(Timeout::new(0, continue_search));
        }
        self.clock = self.timeline_clock();
    }

    pub fn timeline_clock(&mut self) -> TimelineState {
        let (can_undo, can_redo) = self.controller.can_undo_and_redo();
        let playing = self.controller.playback().is_playing();
        let session = self.session(0);
        let events =
            self.controller.runs().has_single_side().then(|| (session.position(), session.end().0));
        let last = events.filter(|_| !playing).and_then(|(position, _)| {
            let session = self.controller.session_for_reading(0);
            let step = session.step_at(position.checked_sub(1)?)?;
            Some(session.sentence(&step))
        });

        TimelineState {
            time: self.controller.runs().clock(),
            simulated_until: self.controller.runs().end(),
            position_and_step_count: events,
            playing_since: playing.then_some(self.clock.playing_since.unwrap_or(self.clock.time)),
            last_event: last.unwrap_or_default().into(),
            can_undo,
            can_redo,
            has_user_faults: self.controller.can_edit_past() && self.session(0).has_own_faults(),
        }
    }

    /// Updates the animations between two events.
    pub fn paint(&self) {
        for view in &self.views {
            view.paint(self.controller.runs().clock(), self.controller.playback().is_moving());
        }
    }

    /// Updates the crash report: the scripts of all runs, and a link to the selected run.
    fn update_crash_report(&mut self) {
        let sides = self.controller.runs().sides();
        let written: Vec<_> = sides
            .iter()
            .map(|side| (side.session().run_id().0, side.session().inputs().len()))
            .chain([(self.controller.selection().selected_run as u32, 0)])
            .collect();

        let shown = sides[self.controller.selection().selected_run].session();
        if self.throttle.reported_runs != written {
            self.throttle.reported_runs = written;
            let scripts: Vec<String> =
                sides.iter().map(|side| side.session().resumable().to_string()).collect();
            crash_report::record_report(Some(crash_report::CrashReport {
                event_index: shown.position(),
                seed: shown.setup().seed,
                url_hash: script_hash(
                    shown.lab(),
                    &scripts[self.controller.selection().selected_run],
                ),
                script: scripts.join("\n"),
            }));
        }

        crash_report::record_event(shown.position());
        if self.panic_at_step.is_some_and(|fail| shown.position() >= fail) {
            panic!("deliberate panic, requested by the URL's `fail` parameter");
        }
    }
}
