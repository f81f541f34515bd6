//! Tabulates a batch's results.

use faultline_play::analysis::batch::{Axes, Batch, Curve, Curves, Distribution, setup_difference};
use faultline_play::analysis::measure::Measure;
use faultline_sim::language::translate;
use faultline_sim::tr;
use yew::prelude::{Html, html};

use crate::route::script_hash;

/// Maximum number of rows in the table of runs.
const MAX_LISTED_RUNS: usize = 400;

/// Renders the curves as a table, with a row per value and a column per setup.
pub(super) fn curves_table(batch: &Batch, curves: &Curves, axes: Axes<'_>) -> Html {
    let Some(sweep) = batch.sweep() else { return html! {} };
    let values = sweep.values();
    let head = |index: usize| {
        html! {
            <th><span class={format!("swatch set-{index}")} />{ setup_name(batch, index * values.len()) }</th>
        }
    };

    // The theoretical curve, if any, is the last column.
    let formula = curves.expected.iter().map(|(name, _)| {
        html! {
            <th><span class={format!("swatch set-{}", curves.lines.len())} />{ translate(name) }</th>
        }
    });

    let lines = || curves.lines.iter().chain(curves.expected.iter().map(|(_, curve)| curve));
    let row = |(at, value): (usize, &u64)| {
        let cell = |curve: &Curve| html! { <td class="number">{ curve.words(at, axes) }</td> };
        html! {
            <tr>
                <th scope="row">{ sweep.param().text(*value) }</th>
                <>{ for lines().map(cell) }</>
            </tr>
        }
    };

    html! {
        <div class="scroll" tabindex="0">
            <table class="table spread-table">
                <thead>
                    <tr>
                        <th>{ translate(sweep.param().label) }</th>
                        <>{ for (0..curves.lines.len()).map(head) }</>
                        <>{ for formula }</>
                    </tr>
                </thead>
                <tbody>{ for values.iter().enumerate().map(row) }</tbody>
            </table>
        </div>
    }
}

/// Renders the summary statistics of each setup.
pub(super) fn render_summary_table(
    batch: &Batch,
    distributions: &[Distribution],
    measure: &Measure,
) -> Html {
    let words =
        |value: Option<u64>| value.map_or(tr!("never").to_string(), |value| measure.words(value));
    let row = |(index, spread): (usize, &Distribution)| {
        let own = batch.played().iter().filter(|run| run.setup == index);
        let wrong =
            own.filter(|run| !(run.violations.is_empty() && run.problems.is_empty())).count();
        html! {
            <tr>
                <th scope="row">
                    <span class={format!("swatch set-{index}")} />{ setup_name(batch, index) }
                </th>
                <td class="number">{ spread.runs() as u64 }</td>
                <td class="number">{ spread.runs_without_value() as u64 }</td>
                <>{ for [0, 50, 90, 99, 100].map(|percent| html! {
                    <td class="number">{ words(spread.quantile(percent)) }</td>
                }) }</>
                <td class="number">{ wrong as u64 }</td>
            </tr>
        }
    };

    html! {
        <div class="scroll" tabindex="0">
            <table class="table spread-table">
                <thead><tr>
                    <th>{ tr!("Settings") }</th><th>{ tr!("Runs") }</th><th>{ tr!("Never") }</th><th>{ tr!("Min") }</th>
                    <th>{ tr!("Median") }</th><th>{ "90 %" }</th><th>{ "99 %" }</th><th>{ tr!("Max") }</th>
                    <th>{ tr!("Went wrong") }</th>
                </tr></thead>
                <tbody>{ for distributions.iter().enumerate().map(row) }</tbody>
            </table>
        </div>
    }
}

/// Returns a setup's name, which lists how the setup differs from the first setup. The first setup is named after its
/// own values for the parameters that the other setups change.
fn setup_name(batch: &Batch, index: usize) -> Html {
    let in_script_words = |words: String| html! { <span lang="en">{ words }</span> };
    let setups = batch.setups();
    if index > 0 {
        let apart = setup_difference(&setups[index], &setups[0]);
        return if apart.is_empty() { tr!("same settings").into() } else { in_script_words(apart) };
    }

    // Compare only with setups that have the same value of the swept parameter.
    let each = batch.sweep().map_or(1, |sweep| sweep.values().len());
    let mut words: Vec<String> = Vec::new();
    for other in setups.iter().step_by(each).skip(1) {
        for word in setup_difference(&setups[0], other).split_whitespace() {
            if !words.iter().any(|known| known == word) {
                words.push(word.to_string());
            }
        }
    }

    if words.is_empty() { tr!("as in the script").into() } else { in_script_words(words.join(" ")) }
}

/// Lists the runs by descending value, each with a link that opens it.
pub(super) fn render_run_list(batch: &Batch, measure: usize) -> Html {
    let mut order: Vec<usize> = Vec::new();
    let value = |index: usize| batch.played()[index].values[measure].unwrap_or(u64::MAX);
    for index in 0..batch.played().len() {
        let at = order.partition_point(|&known| value(known) >= value(index));
        order.insert(at, index);
    }

    let left_out = order.len().saturating_sub(MAX_LISTED_RUNS);
    order.truncate(MAX_LISTED_RUNS);
    html! {
        <details>
            <summary>{ tr!("Individual runs") }</summary>
            <div class="scroll runs-list" tabindex="0">
                <table class="table">
                    <thead>
                        <tr>
                            <th>{ tr!("noun: one run of a simulation" => "Run") }</th>
                            <th>{ tr!("Settings") }</th>
                            <th>{ tr!("Value") }</th>
                            <th>{ tr!("What went wrong") }</th>
                        </tr>
                    </thead>
                    <tbody>{ for order.into_iter().map(|index| render_run_row(batch, index, measure)) }</tbody>
                </table>
            </div>
            if left_out > 0 {
                <p class="soft small">{ tr!("And {left_out} with smaller values.") }</p>
            }
        </details>
    }
}

fn render_run_row(batch: &Batch, index: usize, measure: usize) -> Html {
    let played = &batch.played()[index];
    let script = batch.script(played.setup, played.seed);
    let href = format!("#{}", script_hash(script.setup.lab(), &script.to_string()));
    let value = played.values[measure];
    let value =
        value.map_or(tr!("never").to_string(), |value| batch.measures()[measure].words(value));

    let wrong = played.violations.first().map(|broken| {
        tr!(
            "broke {invariant}",
            invariant = faultline_play::explain::names::labels::keyword_label(broken)
        )
    });

    let wrong = wrong.or(played.problems.first().cloned()).unwrap_or_default();
    html! {
        <tr>
            <td><a href={href}>{ tr!("Seed {seed}", seed = played.seed) }</a></td>
            <td>{ setup_name(batch, played.setup) }</td>
            <td class="number">{ value }</td>
            <td>{ wrong }</td>
        </tr>
    }
}
