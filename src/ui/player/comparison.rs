//! Loads the code for comparisons, and shares a comparison as a link or a frame.

use wasm_bindgen_futures::spawn_local;

use faultline_play::share::embed::{Frame, SNIPPETS};

use crate::browser;
use crate::chunk::{AnyChunk, LOAD_ERROR_MESSAGE};
use crate::route::compare_hash;
use crate::state::{ComparisonMsg, Copied, Dialog, Msg, NotifyMsg};

use super::{COMPARE, Player, Redraw};

/// Height of an embedded comparison in pixels, enough for the stages and the diagrams.
const FRAME_HEIGHT: u32 = 900;

impl Player {
    /// Handles a comparison message, downloading the comparison chunk first if necessary.
    pub fn handle_comparison(&mut self, msg: ComparisonMsg) {
        self.redraw = Redraw::All;
        let is_one_run = self.controller.comparison().is_none() && self.session(0).runs().len() < 2;
        match msg {
            ComparisonMsg::CompareSavedRuns if is_one_run => self.open_dialog(Dialog::Compare),
            ComparisonMsg::Close if !self.controller.has_suspended_lab() => {}
            msg if COMPARE.is_loaded() => self.send(0, (COMPARE.get().message)(msg)),
            msg => {
                // An open dialog stays until the comparison replaces the lab, so nobody begins to use a page that is about to go.
                let dispatch = self.dispatch(0);
                spawn_local(async move {
                    dispatch.emit(if COMPARE.fetch().await {
                        Msg::Comparison(msg)
                    } else {
                        Msg::Notify(NotifyMsg::ShowError(LOAD_ERROR_MESSAGE.to_string()))
                    });
                });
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
        let url = browser::public_url(&format!("#/embed{}", self.comparison_route()));
        let frame =
            url.map(|url| Frame { url, title: self.comparison_title(), height: FRAME_HEIGHT });
        self.copy_if_public(frame.map(|it| (SNIPPETS[0].write)(&it)), Copied::Frame);
    }
}
