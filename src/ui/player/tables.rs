//! A comparison's tables: metrics, verdicts, scripts, and the table of measurements that compares two labs.

use yew::prelude::{Html, MouseEvent, classes, html};

use faultline_controller::ComparisonState;
use faultline_play::Chip;
use faultline_play::analysis::compare::{AspectRow, ComparisonKind, Figure, Measured, MeasuredRun};
use faultline_play::explain::names::words::format_clock;
use faultline_sim::language::translate;
use faultline_sim::{tr, trn};

use crate::browser;
use crate::route::find_listing;
use crate::state::{ComparisonMsg, Msg, PlaybackMsg};
use crate::widgets::render_prose;

use super::Player;

/// Maximum number of actions shown per run.
const MAX_ACTIONS_PER_RUN: usize = 40;

impl Player {
    pub fn render_comparison_tables(&self, comparison_state: &ComparisonState) -> Html {
        let until = tr!("Up to {time}", time = format_clock(self.controller.runs().clock()));
        html! {
            <div class="compare-tables" id="region-tables" tabindex="-1">
                { self.metrics_table(tr!("Metrics"), &until, &comparison_state.metrics) }
                { self.metrics_table(tr!("Verdicts"), tr!("At this moment"), &comparison_state.verdicts) }
                { self.render_scripts() }
                { self.measured_table(comparison_state) }
            </div>
        }
    }

    fn metrics_table(&self, title: &'static str, about: &str, figures: &[Figure]) -> Html {
        html! {
            <section class="stack compare-table">
                <h2>{ title }<span class="soft small">{ format!(" {about}") }</span></h2>
                <div class="scroll" tabindex="0" role="region" aria-label={title}><table class="table">
                    <thead><tr>
                        <th scope="col">{ "" }<span class="unseen">{ tr!("Name") }</span></th>
                        <>
                            { for self.controller.runs().sides().iter().map(|side| html! {
                                <th scope="col">{ &side.name }</th>
                            }) }
                        </>
                    </tr></thead>
                    <tbody>{ for figures.iter().map(metric_row) }</tbody>
                </table></div>
            </section>
        }
    }

    /// Renders each run's actions. The actions can be edited only on the lab page.
    fn render_scripts(&self) -> Html {
        let sides = self.controller.runs().sides().iter().zip(&self.views);
        html! {
            <section class="stack compare-table" aria-label={tr!("Script")}>
                <h2>
                    { tr!("Script") }
                    <span class="soft small">{ " " }{ tr!("The actions in each run, with their times") }</span>
                </h2>
                <>{ for sides.map(|(side, view)| (side, &view.panel_data.markers)).map(|(side, chips)| html! { <>
                    <h3>{ &side.name }</h3>
                    <ul class="row">
                        <>{ for chips.iter().take(MAX_ACTIONS_PER_RUN).map(|chip| self.render_action_button(chip)) }</>
                        if chips.len() > MAX_ACTIONS_PER_RUN {
                            <li>{ tr!("and {more} more", more = chips.len() - MAX_ACTIONS_PER_RUN) }</li>
                        }
                    </ul>
                </> }) }</>
            </section>
        }
    }

    /// Renders an action as a button that seeks to the action's time.
    fn render_action_button(&self, chip: &Chip) -> Html {
        let time = chip.time;
        let onclick =
            self.dispatch(0).reform(move |_: MouseEvent| Msg::from(PlaybackMsg::ToTime(time)));
        let class = classes!(
            "act-chip",
            chip.ahead.then_some("ahead"),
            chip.refused.is_some().then_some("refused")
        );

        let title = chip.refused.clone().unwrap_or_else(|| tr!("Go there").to_string());
        html! {
            <li>
                <button type="button" {class} {onclick} {title}>
                    <code lang="en">{ &chip.words }</code>{ " " }
                    <span class="number soft">{ tr!("at {time}", time = format_clock(time)) }</span>
                </button>
            </li>
        }
    }

    // ---- the measured table ----

    fn measured_table(&self, comparison_state: &ComparisonState) -> Html {
        let ComparisonKind::Labs(pair) = self.controller.runs().kind else { return html! {} };
        if pair.table.is_empty() {
            return html! {};
        }

        let onclick =
            self.dispatch(0).reform(|_: MouseEvent| Msg::Comparison(ComparisonMsg::MeasureLabPair));
        let progress = comparison_state.sweep.as_ref().map(|sweep| sweep.progress());
        html! {
            <section class="stack compare-table compare-measured" id="measured" tabindex="-1">
                <h2>{ tr!("The course’s table, measured") }</h2>
                <p class="soft">
                    { tr!(
                        "The quotations are from {source}. The numbers are measured now, by running the labs in this page.",
                        source = translate(pair.source)
                    ) }
                </p>
                <div class="row">
                    <button type="button" class="button main" {onclick}>{ tr!("Measure it") }</button>
                    if let Some((done, all)) = progress {
                        <progress max={all.to_string()} value={done.to_string()} aria-label={tr!("Finished runs")} />
                        <span class="number">{ trn!(all, "{done} of {all} runs", "{done} of {all} runs") }</span>
                    }
                </div>
                if let Some(sweep) = &comparison_state.sweep {
                    { render_aspect_table(
                        pair.name.labs.into_iter().map(|id| find_listing(id).map_or(id, |it| translate(it.title))),
                        &sweep.table()
                    ) }
                }
            </section>
        }
    }
}

fn metric_row(figure: &Figure) -> Html {
    html! {
        <tr class={classes!("figure", figure.differs.then_some("differs"))} title={figure.means.clone()}>
            <th scope="row">
                <span class="differs-sign" aria-hidden="true">{ if figure.differs { "≠" } else { "" } }</span>
                { &figure.name }
                if figure.differs { <span class="unseen">{ ", " }{ tr!("not the same") }</span> }
            </th>
            <>{ for figure.cells.iter().map(|cell| html! {
                <td class="number">
                    { translate(&cell.text) }
                    if let Some(difference) = &cell.difference {
                        <span class="soft small">{ format!(" ({difference})") }</span>
                    }
                </td>
            }) }</>
        </tr>
    }
}

fn render_aspect_table<'a>(titles: impl Iterator<Item = &'a str>, rows: &[AspectRow]) -> Html {
    html! {
        <div class="scroll" tabindex="0" role="region" aria-label={tr!("The measured table")}><table class="table">
            <thead><tr>
                <th scope="col">{ tr!("Aspect") }</th>
                <>{ for titles.map(|title| html! { <th scope="col">{ title }</th> }) }</>
            </tr></thead>
            <>{ for rows.iter().map(render_aspect_rows) }</>
        </table></div>
    }
}

fn render_aspect_rows(row: &AspectRow) -> Html {
    html! {
        <tbody>
            <tr class="aspect">
                <th scope="rowgroup">{ translate(row.name) }</th>
                <>
                    { for row.words.iter().map(|words| html! {
                        <td class="quoted">{ tr!("“{text}”", text = translate(words)) }</td>
                    }) }
                </>
            </tr>
            if row.measured.is_empty() {
                <tr>
                    <td colspan="3" class="soft small">
                        { tr!("Quoted from the course: this is a judgement, not a measurement.") }
                    </td>
                </tr>
            }
            <>{ for row.measured.iter().map(measurement_row) }</>
            if !row.contradiction.is_empty() {
                <tr><td colspan="3"><p class="notice">{ &row.contradiction }</p></td></tr>
            }
        </tbody>
    }
}

fn measurement_row(measured: &Measured) -> Html {
    html! {
        <tr class="measure">
            <th scope="row" class="small">{ render_prose(&measured.what) }</th>
            <>{ for measured.figures.iter().zip(&measured.runs).map(|(figure, runs)| html! {
                <td>
                    <strong class="number">{ figure }</strong>
                    { source_run_links(runs) }
                </td>
            }) }</>
        </tr>
    }
}

/// Renders links to the runs from which a number was measured.
fn source_run_links(runs: &[MeasuredRun]) -> Html {
    if runs.is_empty() {
        return html! {};
    }

    let count = trn!(runs.len(), "{count} run", "{count} runs", count = runs.len());
    html! {
        <details class="small">
            <summary>{ count }</summary>
            <ol class="runs-behind">
                { for runs.iter().enumerate().map(|(index, run)| {
                    let lab = run.script.split(' ').nth(1).unwrap_or_default();
                    let hash = format!("#/lab/{lab}?script={}", browser::percent_encode(&run.script));
                    let name = tr!("Run {number}: {result}", number = index + 1, result = run.gave);
                    html! { <li><a href={hash} title={run.script.clone()}>{ name }</a></li> }
                }) }
            </ol>
        </details>
    }
}
