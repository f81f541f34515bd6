//! The comparison page: the points of divergence, the stages and diagrams side by side, and the tables.

use yew::prelude::{Context, Html, MouseEvent, html};

use faultline_controller::ComparisonState;
use faultline_play::analysis::compare::{Health, Kind, NOT_APPLICABLE, story_for};
use faultline_play::explain::names::words::format_clock;
use faultline_sim::language::translate;
use faultline_sim::{Time, tr};

use crate::highlight;
use crate::state::{ComparisonMsg, Layout, Msg, PlaybackMsg};
use crate::widgets::{Icon, render_prose};

use super::Player;

impl Player {
    pub fn comparison_page(&self, ctx: &Context<Player>) -> Html {
        let Some(comparison_state) = self.controller.comparison() else { return html! {} };
        let count = self.views.len();

        html! {
            <div
                key={format!("runs {}", ctx.props().settings.language_changes)}
                class={yew::classes!(
                    "compare", "lab", (self.window_state.layout == crate::state::Layout::Phone).then_some("is-phone")
                )}
                data-layout={self.window_state.layout.id()}
                data-count={count.to_string()}
                data-inside={self.panels.is_side_panel_open.to_string()}
                data-playing={self.controller.playback().is_playing().to_string()}
            >
                { self.render_top_bar(ctx, self.comparison_bar_content(comparison_state)) }
                <main class="compare-main">
                    <h1 class="unseen">{ self.comparison_title() }</h1>
                    <div class="compare-screen">
                        { self.comparison_header(comparison_state) }
                        <div class="compare-sides">
                            { for (0..count).map(|side| self.run_column(comparison_state, side)) }
                        </div>
                        <section
                            class="compare-dock"
                            id="region-acts"
                            tabindex="-1"
                            aria-label={tr!("Actions in all runs")}
                        >
                            { self.render_dock() }
                        </section>
                    </div>
                    { self.render_comparison_tables(comparison_state) }
                </main>
                { self.render_timeline() }
                if self.panels.dialog.is_none() { { self.render_toasts() } }
                { self.render_dialog(ctx) }
            </div>
        }
    }

    /// Renders the comparison's description, and buttons that seek to where the runs diverge.
    fn comparison_header(&self, comparison_state: &ComparisonState) -> Html {
        let result = if self.controller.is_preparing() {
            None
        } else {
            self.controller.runs().design_result()
        };

        let about = match self.controller.runs().kind {
            Kind::Labs(pair) => match comparison_state.request.story {
                // A story's result may not hold once the user has changed the runs.
                Some(id) if !self.controller.runs().can_undo() => story_for(pair, Some(id)).shows,
                _ => pair.summary,
            },
            Kind::Setups if self.controller.runs().designs().is_some() => match &result {
                Some(result) => result,
                None => tr!("Your actions are replayed with both designs."),
            },
            Kind::Setups => {
                tr!(
                    "The same actions and the same random seed, with different settings. Your actions apply to all runs."
                )
            }
            Kind::Runs => {
                tr!("Your runs, from the same beginning. Your actions apply to all of them.")
            }
        };

        let first = comparison_state.differences.first().and_then(|first| Some(first.as_ref()?.0));
        let divergence = comparison_state.divergence.as_ref().map(|divergence| divergence.time);
        let divergence = divergence.filter(|time| first != Some(*time) && *time > Time::ZERO);
        html! {
            <section class="compare-head" id="region-head" tabindex="-1" aria-label={tr!("Where the runs diverge")}>
                <p class="compare-about">{ translate(about) }</p>
                <div class="row partings">
                    // The bar of a phone has no room for this button, and a designer needs it after every change.
                    if result.is_some()
                        && self.controller.has_suspended_lab()
                        && self.window_state.layout == Layout::Phone {
                        <button
                            type="button"
                            class="button small"
                            onclick={self.dispatch(0).reform(|_: MouseEvent| Msg::Comparison(ComparisonMsg::Close))}
                        >
                            { Icon::Back.html() }{ tr!("Back to my design") }
                        </button>
                    }
                    if matches!(self.controller.runs().kind, Kind::Labs(pair) if !pair.table.is_empty()) {
                        <button
                            type="button"
                            class="button small"
                            onclick={
                                self.dispatch(0).reform(|_: MouseEvent| Msg::Comparison(ComparisonMsg::MeasureLabPair))
                            }
                        >
                            { Icon::Table.html() }{ tr!("Measure the course’s table") }
                        </button>
                    }
                    <>{ for first.into_iter().map(|time| self.seek_button(time, tr!("First difference"))) }</>
                    <>
                        {
                            for divergence.into_iter()
                                .map(|time| self.seek_button(time, tr!("First different outcome")))
                        }
                    </>
                    if self.host.is_none() && !self.controller.has_designer() { { self.render_nodes_button() } }
                </div>
                { self.render_live_region() }
            </section>
        }
    }

    /// Renders a button that seeks to a named time.
    fn seek_button(&self, time: Time, name: &'static str) -> Html {
        let onclick =
            self.dispatch(0).reform(move |_: MouseEvent| Msg::from(PlaybackMsg::ToTime(time)));
        html! {
            <button type="button" class="button small" {onclick} title={tr!("Go there")}>
                { Icon::Flag.html() }<span>{ name }</span>{ " " }<span class="number">{ format_clock(time) }</span>
            </button>
        }
    }

    fn run_column(&self, comparison_state: &ComparisonState, side: usize) -> Html {
        let run = &self.controller.runs().sides()[side];
        let view = &self.views[side];
        let outcome = run.outcome();
        let (onpointerover, onfocusin) = highlight::hover_listeners(&self.dispatch(side));
        let fate = match self.controller.runs().health(run) {
            Health::Well => "well",
            Health::Doubtful => "doubtful",
            Health::Ill => "ill",
        };
        let difference = comparison_state.differences.get(side).cloned().flatten();

        // An event is a detail that belongs to "Look inside".
        let difference = if self.panels.is_side_panel_open { difference } else { None };
        html! {
            <section
                class="compare-side"
                aria-label={run.name.clone()}
                tabindex="-1"
                data-side={side.to_string()}
                {onpointerover}
                {onfocusin}
            >
                <header class="compare-side-head">
                    <h2>{ &run.name }</h2>
                    if self.controller.runs().designs().is_none() {
                        <p class="small soft">{ render_prose(translate(&run.what)) }</p>
                    }
                    if !self.controller.is_preparing() {
                        <p class="compare-outcome" data-fate={fate}>
                            { outcome.words(self.controller.runs().has_leaders()) }
                        </p>
                    }
                </header>
                if self.controller.runs().designs().is_some() {
                    <ul class="compare-lines" tabindex="0" aria-label={tr!("Lines that only this design has")}>
                        { for self.controller.runs().changed_design_lines(side).into_iter().map(|line| html! {
                            <li lang="en">{ line }</li>
                        }) }
                    </ul>
                }
                <p class="compare-parted">
                    if let Some((time, words)) = difference {
                        { Icon::Flag.html() }<span class="number">{ format_clock(time) }</span><span>{ words }</span>
                    }
                </p>
                <p class="unseen">{ view.panel_data.summary.as_str() }</p>
                <div class="compare-stage">{ self.render_stage(side) }</div>
                if self.panels.is_side_panel_open {
                    { render_main_metrics(comparison_state, side) }
                    <div
                        class="diagram-region compare-diagram"
                        role="group"
                        aria-label={tr!("{run}, messages to scale", run = run.name)}
                    >
                        { self.render_diagram(side, view.measured.1, view.node_refs.1.clone()) }
                    </div>
                }
            </section>
        }
    }
}

/// Renders the main metrics of one run.
fn render_main_metrics(comparison_state: &ComparisonState, side: usize) -> Html {
    html! {
        <dl class="counters">
            { for comparison_state.metrics.iter().filter(|figure| figure.main).map(|figure| {
                let cell = figure.cells.get(side);
                html! {
                    <div class={if figure.differs { "differs" } else { "same" }} title={figure.means.clone()}>
                        <dt>{ &figure.name }</dt>
                        <dd class="number">
                            { cell.map(|cell| short_metric(&cell.text)) }
                            if let Some(difference) = cell.and_then(|cell| cell.difference.as_ref())
                                .filter(|_| figure.differs) {
                                <span class="soft small">{ format!(" {difference}") }</span>
                            }
                        </dd>
                    </div>
                }
            }) }
        </dl>
    }
}

/// Renders a metric compactly: "not applicable" becomes a dash.
fn short_metric(text: &str) -> Html {
    if text == NOT_APPLICABLE {
        return html! { <><span aria-hidden="true">{ "–" }</span><span class="unseen">{ translate(text) }</span></> };
    }
    html! { <>{ text }</> }
}
