//! Loads the code for comparisons, chooses their layout, and shares a comparison as a link or a frame.

use wasm_bindgen_futures::spawn_local;

use faultline_play::share::embed::{Frame, SNIPPETS};

use crate::chunk::{AnyChunk, LOAD_ERROR_MESSAGE};
use crate::route::{compare_hash, is_framed};
use crate::state::{ComparisonMsg, Copied, Dialog, Layout, Msg, NotifyMsg};
use crate::{browser, labs};

use super::{COMPARE, Player, Redraw};

/// Height of an embedded comparison in pixels, enough for the stages and the diagrams.
const FRAME_HEIGHT: u32 = 900;

/// Real time for which runs are prepared between two renders, in milliseconds.
const PREPARATION_MS: f64 = 45.0;

/// Real time for which the dots are measured at once, in milliseconds: in a paused comparison, and between two frames.
const LUCK_MS: f64 = 30.0;
const LUCK_IN_PLAYBACK_MS: f64 = 5.0;

/// The room that a window has for compared runs.
#[derive(Clone, Copy, PartialEq)]
pub enum ComparisonRoom {
    /// One picture, and a switch.
    Single,
    /// Narrow pictures, below their names and numbers.
    Narrow,
    /// Wide pictures, with little height for anything else.
    Short,
    /// Everything at its full size.
    Full,
}

impl ComparisonRoom {
    pub fn of_window() -> ComparisonRoom {
        let (width, height) = browser::viewport_rem();
        match Layout::for_width(width) {
            // The text column of a course page has room for a pair.
            Layout::Phone if !is_framed() || width < 35.0 => ComparisonRoom::Single,
            Layout::Phone | Layout::Medium => ComparisonRoom::Narrow,
            // A frame's height follows its content, so it must not choose the content.
            Layout::Wide if is_framed() || height < 52.0 => ComparisonRoom::Short,
            Layout::Wide => ComparisonRoom::Full,
        }
    }

    /// Returns the name in the style sheets.
    pub fn id(self) -> &'static str {
        match self {
            ComparisonRoom::Single => "single",
            ComparisonRoom::Narrow => "narrow",
            ComparisonRoom::Short => "short",
            ComparisonRoom::Full => "full",
        }
    }
}

impl Player {
    /// Handles a comparison message, downloading the comparison chunk first if necessary.
    pub fn handle_comparison(&mut self, msg: ComparisonMsg) {
        if matches!(msg, ComparisonMsg::MeasureLuck) {
            return self.measure_luck();
        }

        self.redraw = Redraw::All;
        let is_one_run = self.controller.comparison().is_none() && self.session(0).runs().len() < 2;
        let mut chunks: Vec<&'static dyn AnyChunk> = vec![&COMPARE];
        if let ComparisonMsg::Ask(question) = &msg {
            let labs = question.sides.iter().filter_map(|it| labs::find(it.lab));
            chunks.extend(labs.map(|lab| lab as &dyn AnyChunk));
        }

        match msg {
            ComparisonMsg::CompareSavedRuns if is_one_run => {
                self.open_dialog(Dialog::ChangeSettings)
            }
            ComparisonMsg::Close if self.controller.comparison().is_none() => {}
            ComparisonMsg::Close if self.host.is_some() && !self.controller.has_suspended_lab() => {
            }
            msg if chunks.iter().all(|it| it.is_loaded()) => self.send_and_prepare(msg),
            msg => {
                // An open dialog stays until the comparison replaces the lab, so nobody begins to use a page that is about to go.
                let dispatch = self.dispatch(0);
                spawn_local(async move {
                    for chunk in chunks {
                        if !chunk.fetch().await {
                            return dispatch.emit(Msg::Notify(NotifyMsg::ShowError(
                                LOAD_ERROR_MESSAGE.into(),
                            )));
                        }
                    }
                    dispatch.emit(Msg::Comparison(msg));
                });
            }
        }
    }

    /// Sends a message, and prepares the runs for as long as the page can wait.
    fn send_and_prepare(&mut self, msg: ComparisonMsg) {
        let until = browser::now_ms() + PREPARATION_MS;
        if !matches!(msg, ComparisonMsg::RunTimeSlice) {
            self.write_pending_url();
            self.url_state.mark_stale();
        }

        self.send(0, (COMPARE.get().message)(msg));
        while self.controller.is_preparing() && browser::now_ms() < until {
            self.send(0, (COMPARE.get().message)(ComparisonMsg::RunTimeSlice));
        }
    }

    /// Replays the actions with other seeds, for as long as neither a frame nor a press has to wait.
    fn measure_luck(&mut self) {
        let is_playing = self.controller.playback().is_playing();
        let until = browser::now_ms() + if is_playing { LUCK_IN_PLAYBACK_MS } else { LUCK_MS };
        self.luck_timer = None;

        // Yew handles messages before it finishes a render, so these slices would keep the runs from being painted.
        if self.is_rendering {
            return self.perform(faultline_controller::Effect::RequestLuckSlice, 0.0);
        }

        loop {
            self.send(0, (COMPARE.get().message)(ComparisonMsg::MeasureLuck));
            if !self.controller.is_measuring_luck() {
                return self.luck_timer = None;
            }
            if browser::now_ms() >= until {
                return;
            }
        }
    }

    /// Returns the runs' names, joined as a title.
    pub fn comparison_title(&self) -> String {
        let names: Vec<&str> =
            self.controller.runs().sides().iter().map(|side| side.name.as_str()).collect();
        names.join(" | ")
    }

    /// Returns the route that reproduces the comparison, with all actions and its present moment.
    pub fn comparison_route(&self) -> String {
        let address = self.controller.comparison_address();
        address.map_or_else(String::new, |(path, query)| compare_hash(path, &query))
    }

    /// Copies an HTML snippet that embeds the comparison.
    pub fn copy_embed_snippet(&self) {
        let url = browser::page_url(&format!("#/embed{}", self.comparison_route()));
        let frame =
            url.map(|url| Frame { url, title: self.comparison_title(), height: FRAME_HEIGHT });
        self.copy_if_public(frame.map(|it| (SNIPPETS[0].write)(&it)), Copied::Frame);
    }
}
