//! The comparison page: the score, the stages and diagrams side by side, and the tables.

use yew::prelude::{Context, Html, MouseEvent, classes, html};

use faultline_controller::ComparisonState;
use faultline_play::analysis::compare::{ComparisonKind, NOT_APPLICABLE, ScoreRow};
use faultline_play::explain::names::words::format_clock;
use faultline_sim::language::markup::AuthorText;
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::{Time, tr, trn};

use crate::highlight;
use crate::number::decimal;
use crate::state::{ComparisonMsg, Layout, Msg, PlaybackMsg, SelectionMsg, with_run_name};
use crate::widgets::Icon;

use super::Player;
use super::comparison::ComparisonRoom;
use super::dots::DotRow;
use super::headline::render_claim;

impl Player {
    pub fn comparison_page(&self, ctx: &Context<Player>) -> Html {
        let Some(comparison_state) = self.controller.comparison() else { return html! {} };
        let count = self.views.len();
        let is_phone = self.window_state.layout == Layout::Phone;
        let runs = self.controller.runs();
        let is_what_if = runs.is_replay() && !runs.compares_edit()
            || runs.question().is_some() && comparison_state.request.story.is_none();
        let has_tables = self.panels.is_side_panel_open || !is_what_if;
        let is_shown =
            |side: &usize| !self.has_switch() || *side == self.controller.selection().selected_run;

        html! {
            <div
                key={format!("runs {}", ctx.props().settings.language_changes)}
                class={classes!("compare", "lab", is_phone.then_some("is-phone"))}
                data-layout={self.window_state.layout.id()}
                data-room={self.window_state.comparison_room.id()}
                data-inside={self.panels.is_side_panel_open.to_string()}
                data-playing={self.controller.playback().is_playing().to_string()}
            >
                { self.render_top_bar(ctx, self.comparison_bar_content(comparison_state)) }
                <main class="compare-main">
                    <h1 class="unseen">{ self.comparison_title() }</h1>
                    <div class="compare-screen">
                        { self.comparison_header(comparison_state) }
                        if self.has_switch() { { self.render_switch(comparison_state) } }
                        <div class="compare-sides" data-preparing={self.controller.is_preparing().to_string()}>
                            { for (0..count).filter(is_shown).map(|side| self.run_column(comparison_state, side)) }
                        </div>
                    </div>
                    if has_tables { { self.render_comparison_tables(comparison_state) } }
                </main>
                { self.render_console() }
                if self.panels.dialog.is_none() { { self.render_toasts() } }
                { self.render_dialog(ctx) }
            </div>
        }
    }

    fn has_switch(&self) -> bool {
        self.window_state.comparison_room == ComparisonRoom::Single
    }

    /// Renders the sentence that states the score, and what else a reader must know about the runs.
    fn comparison_header(&self, comparison_state: &ComparisonState) -> Html {
        let runs = self.controller.runs();
        let ComparisonState { request, score, .. } = comparison_state;
        let about = match (runs.kind, request.story) {
            // A story's result may not hold once the user has changed the runs.
            (ComparisonKind::Labs(pair), Some(id)) if !runs.can_undo() => {
                pair.story(id).map(|it| it.shows)
            }
            _ => None,
        };

        let head = if self.controller.is_preparing() {
            let label = tr!("Replaying the actions…");
            let done = runs.progress(request).map(|it| decimal(it, 2));
            html! { <p class="compare-result">{ label }<progress value={done} aria-label={label} /></p> }
        } else if let Some(result) = runs.design_result() {
            html! { <p class="compare-result">{ result }</p> }
        } else {
            let is_score = score.rows.iter().any(ScoreRow::is_measured) && !score.has_invalid_run;
            let luck =
                comparison_state.dots().filter(|it| it.time <= runs.clock()).map(|it| &it.sentence);
            // A phone has room for a postponed action, but not for the names of each side's nodes.
            let has_room = !self.has_switch() || comparison_state.have_different_faults;
            let is_asked = runs.is_replay() || runs.question().is_some();
            let redirected = (is_asked && has_room).then_some(&score.redirected);
            let remarks = [luck, Some(&score.departure), redirected].into_iter().flatten();
            let remarks: Vec<&String> = remarks.filter(|it| !it.is_empty()).collect();
            html! { <>
                <p class={classes!("compare-result", is_score.then_some("is-score"))}>{ &score.sentence }</p>
                if !score.skipped.is_empty() { <p class="compare-skipped">{ &score.skipped }</p> }
                if self.has_dots() || !remarks.is_empty() {
                    <p class="compare-about remarks">{ join_sentences(&remarks) }</p>
                }
            </> }
        };

        html! {
            <section class="compare-head" id="region-head" tabindex="-1" aria-label={tr!("Where the runs diverge")}>
                { head }
                { self.render_hint() }
                if let Some(about) = about { <p class="compare-about">{ translate(about) }</p> }
                if runs.alternative().is_some_and(|it| it.draw > 0) {
                    <button type="button" class="button small own-seed"
                        onclick={self.dispatch(0).reform(|_| Msg::Comparison(ComparisonMsg::ShowDraw(0)))}>
                        { tr!("Back to my seed") }
                    </button>
                }
                if self.panels.is_side_panel_open { { self.render_tools(comparison_state) } }
                <div class="unseen">{ self.render_live_region() }</div>
            </section>
        }
    }

    /// Renders the buttons that seek to where the runs diverge, and the switch to the ring of nodes.
    fn render_tools(&self, comparison_state: &ComparisonState) -> Html {
        let first = comparison_state.differences.first().and_then(|first| Some(first.as_ref()?.0));
        let divergence = comparison_state.divergence.as_ref().map(|divergence| divergence.time);
        let divergence = divergence.filter(|time| first != Some(*time) && *time > Time::ZERO);
        html! {
            <div class="row partings">
                { first.map(|time| self.seek_button(time, tr!("First difference"))) }
                { divergence.map(|time| self.seek_button(time, tr!("First different outcome"))) }
                if self.host.is_none() && !self.controller.has_designer() { { self.render_nodes_button() } }
            </div>
        }
    }

    /// Renders the names and the numbers of all runs, as buttons that choose the picture on a phone.
    fn render_switch(&self, comparison_state: &ComparisonState) -> Html {
        let shown = self.controller.selection().selected_run;
        html! {
            <div class="compare-switch" role="group" aria-label={tr!("The run in the picture")}>
                for (side, run) in self.controller.runs().sides().iter().enumerate() {
                    // A click anywhere on the card counts as one on its button.
                    <div class={classes!((side == shown).then_some("shown"))}
                        onclick={self.dispatch(side).reform(|_| Msg::from(SelectionMsg::SelectRun))}>
                        <button type="button" aria-pressed={(side == shown).to_string()}><b>{ &run.name }</b></button>
                        { self.render_score(comparison_state, side) }
                    </div>
                }
            </div>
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
        let (onpointerover, onfocusin) = highlight::hover_listeners(&self.dispatch(side));
        let difference = comparison_state.differences.get(side).cloned().flatten();

        // An event is a detail that belongs to "Look inside".
        let difference = if self.panels.is_side_panel_open { difference } else { None };
        html! {
            <section
                key={side}
                class="compare-side"
                aria-label={run.name.clone()}
                tabindex="-1"
                data-side={side.to_string()}
                {onpointerover}
                {onfocusin}
            >
                <header class="compare-side-head">
                    <h2 title={AuthorText::new(&run.what).to_plain()}>{ &run.name }</h2>
                    <p class="compare-headline">{ render_claim(self.controller.display(side).headline.get()) }</p>
                    if !self.has_switch() { { self.render_score(comparison_state, side) } }
                </header>
                if self.controller.runs().designs().is_some() {
                    <ul class="compare-lines" tabindex="0" aria-label={tr!("Lines that only this design has")}>
                        { for self.controller.runs().changed_design_lines(side).into_iter().map(|line| html! {
                            <li lang="en">{ line }</li>
                        }) }
                    </ul>
                }
                if let Some((time, words)) = difference {
                    <p class="compare-parted">
                        { Icon::Flag.html() }<span class="number">{ format_clock(time) }</span><span>{ words }</span>
                    </p>
                }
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

    /// Returns whether the runs replay the learner's own, and so can be repeated with other seeds.
    fn has_dots(&self) -> bool {
        self.controller.has_suspended_lab() && self.controller.runs().is_replay()
    }

    /// Renders the measures of one run as large numbers, each above its dots.
    fn render_score(&self, comparison_state: &ComparisonState, side: usize) -> Html {
        let runs = self.controller.runs();
        let is_due = |time: Time| time <= runs.clock() || self.controller.is_preparing();
        let dots = comparison_state.dots().filter(|it| is_due(it.time));
        let shown = runs.alternative().map_or(0, |it| it.draw);

        html! {
            <span class={classes!("score", self.has_dots().then_some("has-dots"))}>
                for (index, row) in comparison_state.score.rows.iter().enumerate() {
                    <span class={classes!(row.is_highest(side).then_some("is-highest"))}>
                        <span>
                            { &row.title }
                            if let count @ 1.. = row.waiting[side] {
                                { " " }<small>{ trn!(count, "+{count} waiting", "+{count} waiting") }</small>
                            }
                        </span>
                        { " " }<b class="number">{ &row.texts[side] }</b>{ " " }
                        if let Some(dots) = dots.and_then(|it| it.rows.get(index)?.get(side)) {
                            <DotRow dots={dots.clone()} {shown} dispatch={self.dispatch(0)}
                                name={with_run_name(&runs.sides()[side].name, &row.title)} />
                        }
                    </span>
                }
            </span>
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
