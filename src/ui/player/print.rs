//! The print layout: a lab's lanes, stage, diagram, actions and link on one page.
//!
//! The stage and the diagram are laid out again at their printed size, so that their text stays readable. A comparison
//! is printed as tables.

use yew::prelude::{Html, html};

use faultline_play::explain::names::words::format_clock;
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::browser;
use crate::chunk::AnyChunk;
use crate::route::is_framed;
use crate::settings::Theme;
use crate::share::SHARE;
use crate::state::{self, Dialog, Layout, PlaybackMsg};

use super::Player;

/// Printed width and height of the stage, in CSS pixels. The whole printout must fit into 700 by 960, which suits both
/// A4 and Letter. The sizes of the stage and the diagram must match the style sheet.
const PRINTED_STAGE_SIZE: (f64, f64) = (700.0, 350.0);
const PRINTED_DIAGRAM_SIZE: (f64, f64) = (700.0, 210.0);

/// Maximum number of actions printed. The link includes all of them.
const MAX_PRINTED_ACTIONS: usize = 20;

/// The sizes, layout and theme that differ between screen and print.
pub struct MediaLayout {
    stage_size: (f64, f64),
    diagram_size: (f64, f64),
    layout: Layout,
    theme: Option<String>,
}

impl Player {
    /// Switches to the print layout (`true`) or back. An open dialog is printed unchanged. Returns whether the page
    /// has changed.
    pub fn set_printing(&mut self, begins: bool) -> bool {
        if !begins {
            let screen = self.saved_screen_layout.take().map(|screen| self.swap_layout(screen));
            let tables = std::mem::take(&mut self.panels.is_dialog_open_for_print);
            if tables {
                self.panels.dialog = None;
            }
            return screen.is_some() || tables;
        }

        // A frame is printed as a part of its host page, in the room that it has there.
        let is_inset = is_framed() && browser::query_selector(".frame-full").is_none();
        if is_inset || self.panels.dialog.is_some() || self.saved_screen_layout.is_some() {
            return false;
        }

        if self.controller.runs().has_single_side() {
            self.send(0, PlaybackMsg::Interrupt);
            let paper = MediaLayout {
                stage_size: PRINTED_STAGE_SIZE,
                diagram_size: PRINTED_DIAGRAM_SIZE,
                layout: Layout::Medium,
                theme: Some(Theme::Light.id().to_string()),
            };
            self.saved_screen_layout = Some(self.swap_layout(paper));
        } else {
            self.open_dialog(Dialog::Table);
            self.panels.is_dialog_open_for_print = true;
        }
        true
    }

    /// Defers a resize that arrives during printing until the screen layout is restored. Returns whether it consumed
    /// `msg`.
    pub fn defer_resize_while_printing(&mut self, msg: &state::BrowserEvent) -> bool {
        let Some(screen) = &mut self.saved_screen_layout else { return false };
        match *msg {
            state::BrowserEvent::StageResized(width, height) => screen.stage_size = (width, height),
            state::BrowserEvent::DiagramResized(width, height) => {
                screen.diagram_size = (width, height)
            }
            state::BrowserEvent::Resized => {}
            state::BrowserEvent::PanelsLoaded
            | state::BrowserEvent::Print(_)
            | state::BrowserEvent::UpdateUrl => {
                return false;
            }
        }
        true
    }

    /// Applies a layout and returns the previous one.
    fn swap_layout(&mut self, next: MediaLayout) -> MediaLayout {
        let view = &mut self.views[0];
        let before = MediaLayout {
            stage_size: view.stage_size,
            diagram_size: view.diagram_size,
            layout: self.window_state.layout,
            theme: browser::root_attribute("data-theme"),
        };

        view.resize_stage(next.stage_size);
        view.resize_diagram(next.diagram_size);
        self.window_state.layout = next.layout;
        browser::set_root_attribute("data-theme", next.theme.as_deref());
        browser::invalidate_scales();
        before
    }

    /// Renders the printed header: the lab, its setup and the current time.
    pub fn print_header(&self) -> Html {
        if self.saved_screen_layout.is_none() {
            return html! {};
        }

        let session = self.session(0);
        let scenario = self.controller.scenario_id().and_then(|id| session.lab().scenario(id));
        html! {
            <header class="paper-head">
                <h2>
                    { translate(session.lab().title) }
                    if let Some(scenario) = scenario { { format!(": {}", translate(scenario.title)) } }
                </h2>
                <p class="number">{ tr!("at {time}", time = format_clock(session.clock())) }</p>
                <code lang="en">{ session.setup().to_string() }</code>
            </header>
        }
    }

    /// Renders the printed footer: the actions and a link to the run.
    pub fn print_footer(&self) -> Html {
        if self.saved_screen_layout.is_none() {
            return html! {};
        }

        let session = self.session(0);
        let chips = self.views[0].panel_data.markers.iter().filter(|chip| chip.refused.is_none());
        let mut acts: Vec<String> =
            chips.map(|chip| format!("{} {}", format_clock(chip.time), chip.words)).collect();

        // Also list the script's remaining lines, which are part of the experiment.
        if let (Some(script), Some(next)) = (session.followed(), session.waits_for()) {
            let left = script.lines.iter().filter(|line| line.number >= next.number);
            acts.extend(left.map(|line| tr!("then {line}")));
        }

        let more = acts.len().saturating_sub(MAX_PRINTED_ACTIONS);
        html! {
            <footer class="paper-foot">
                <section>
                    <h2>{ tr!("Actions") }</h2>
                    if acts.is_empty() { <p>{ tr!("Nothing yet.") }</p> }
                    <ol>{ for acts.iter().take(MAX_PRINTED_ACTIONS).map(|act| html! { <li>{ act.clone() }</li> }) }</ol>
                    if more > 0 { <p>{ tr!("… and {more} more: the link has them all.") }</p> }
                </section>
                if SHARE.is_loaded() { { (SHARE.get().print_view)(&self.controller.link(0)) } }
            </footer>
        }
    }
}
