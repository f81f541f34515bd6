//! The dialog for choosing what to compare the current run with.

use yew::prelude::{Callback, Html, MouseEvent, Properties, SubmitEvent, component, html};

use faultline_kit::{Lab, Setup, Variant, VariantKind};
use faultline_play::analysis::compare::pairs::available_pairs;
use faultline_play::analysis::compare::suggestions::{Suggestion, suggestions};
use faultline_play::explain::names::labels::keyword_label;
use faultline_play::script::change_setup;
use faultline_sim::language::translate;
use faultline_sim::{tr, trn};

use crate::browser;
use crate::route::{compare_hash, find_listing};
use crate::state::{ComparisonMsg, Msg, NotifyMsg};

use super::render_prose;

/// Properties of [`CompareDialog`].
#[derive(Clone, PartialEq, Properties)]
pub struct CompareDialogProps {
    pub setup: Setup,
    pub dispatch: Callback<Msg>,
}

/// Dialog for choosing a setup to compare the current run with.
#[component]
pub fn CompareDialog(props: &CompareDialogProps) -> Html {
    let setup = props.setup.clone();
    let onsubmit = props.dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        match setup_from_form(&setup, &event) {
            Ok(setup) => Msg::Comparison(ComparisonMsg::CompareWith(setup, None)),
            Err(why) => Msg::Notify(NotifyMsg::ShowError(why)),
        }
    });

    let lab = props.setup.lab();
    let seed = props.setup.seed + 1;
    html! {
        <>
            if lab.variants.iter().any(|it| it.kind == VariantKind::AsPrinted) {
                { super::explain_course(lab) }
            }
            <ul class="suggestions">
                { for suggestions(&props.setup).into_iter().map(|it| render_suggestion(props, it)) }
            </ul>
            { render_lab_comparisons(lab) }
            <h3>{ tr!("Your actions with another variant") }</h3>
            { render_main_variants(props) }
            <form class="stack" {onsubmit}>
                <h3>{ tr!("Other settings, or another seed") }</h3>
                <div class="params">
                    <label class="field"><span>{ tr!("Parameter") }</span>
                        <select name="param">
                            <option value="">{ tr!("no parameter" => "none") }</option>
                            <>{ for lab.params.iter().map(|param| {
                                let now = keyword_label(&param.text(props.setup.param(param.name)));
                                html! {
                                    <option value={param.name}>
                                        { tr!(
                                            "{label} (now {now} {unit})",
                                            label = translate(param.label),
                                            unit = translate(param.unit)
                                        ) }
                                    </option>
                                }
                            }) }</>
                        </select>
                    </label>
                    <label class="field">
                        <span>{ tr!("New value") }</span><input name="value" inputmode="numeric" />
                    </label>
                </div>
                <details>
                    <summary>{ tr!("Advanced") }</summary>
                    <label class="field"><span>{ tr!("More parameters, or a seed") }</span>
                        <input
                            name="more"
                            lang="en"
                            placeholder={format!("name=value seed={seed}")}
                            autocomplete="off"
                        />
                    </label>
                </details>
                <div class="row"><button type="submit" class="button main">{ tr!("Compare settings") }</button></div>
            </form>
            { render_mutations(props) }
        </>
    }
}

fn render_suggestion(
    props: &CompareDialogProps,
    Suggestion { title, shows, setup, witness }: Suggestion,
) -> Html {
    let onclick = props.dispatch.reform(move |_: MouseEvent| {
        Msg::Comparison(ComparisonMsg::CompareWith(setup.clone(), witness))
    });
    html! {
        <li>
            <button type="button" {onclick}>
                <b>{ translate(&title) }</b>{ " " }<small>{ render_prose(translate(&shows)) }</small>
            </button>
        </li>
    }
}

/// Returns the variants other than the current one: the mutations if `mutations` is true, and the remaining variants
/// otherwise.
fn other_variants(
    props: &CompareDialogProps,
    mutations: bool,
) -> impl Iterator<Item = &'static Variant> {
    let own = props.setup.variant().name;
    let wanted = move |variant: &&Variant| {
        variant.name != own && (variant.kind == VariantKind::Mutation) == mutations
    };
    props.setup.lab().variants.iter().filter(wanted)
}

/// Renders the variants that are not mutations: the algorithm as printed in the course text, and its corrected version.
fn render_main_variants(props: &CompareDialogProps) -> Html {
    html! {
        <ul class="stack">{ for other_variants(props, false).map(|variant| self::render_variant(props, variant)) }</ul>
    }
}

/// Lists the mutations, each of which has one deliberate bug.
fn render_mutations(props: &CompareDialogProps) -> Html {
    let count = other_variants(props, true).count();
    if count == 0 {
        return html! {};
    }

    html! {
        <details>
            <summary>
                { trn!(
                    count,
                    "{count} mutations, each with one deliberate bug",
                    "{count} mutations, each with one deliberate bug"
                ) }
            </summary>
            <ul class="stack">
                { for other_variants(props, true).map(|variant| self::render_variant(props, variant)) }
            </ul>
        </details>
    }
}

/// Renders the buttons that start a comparison with `variant`: one uses the current actions, and the others use the
/// variant's witnesses (scripts that expose its flaw).
fn render_variant(props: &CompareDialogProps, variant: &Variant) -> Html {
    let mut setup = props.setup.clone();
    if setup.set_variant(variant.name).is_err() {
        return html! {};
    }

    let here = setup.clone();
    let onclick = props.dispatch.reform(move |_: MouseEvent| {
        Msg::Comparison(ComparisonMsg::CompareWith(here.clone(), None))
    });
    html! {
        <li class="stack compare-variant">
            <div class="row">
                <button type="button" class="button" {onclick}>
                    { tr!("Compare with {variant}", variant = keyword_label(variant.name)) }
                </button>
                <span class="small soft">{ render_prose(translate(variant.what)) }</span>
            </div>
            if !variant.witnesses.is_empty() {
                <details class="small">
                    <summary>{ tr!("On a script that shows the difference") }</summary>
                    <ul>
                        { for variant.witnesses.iter().map(|witness| {
                            let setup = setup.clone();
                            let onclick = props.dispatch.reform(move |_: MouseEvent| {
                                Msg::Comparison(ComparisonMsg::CompareWith(setup.clone(), Some(witness)))
                            });
                            html! {
                                <li><button type="button" class="button small quiet compare-witness" {onclick}>
                                    { tr!(
                                        "{label}: {value}",
                                        label = keyword_label(witness.flaw),
                                        value = translate(witness.shows)
                                    ) }
                                </button></li>
                            }
                        }) }
                    </ul>
                </details>
            }
        </li>
    }
}

/// Links to comparisons with other labs that solve the same problem.
fn render_lab_comparisons(lab: &Lab) -> Html {
    let own = available_pairs().filter(|pair| pair.labs.contains(&lab.id));
    html! {
        <>
            { for own.map(|pair| {
                let titles = pair.labs.map(|id| find_listing(id).map_or(id, |lab| translate(lab.title))).join(" | ");
                html! {
                    <section class="stack">
                        <h3>{ tr!("Another algorithm") }</h3>
                        <p>
                            <a class="button" href={format!("#{}", compare_hash(pair.id, &[]))}>{ titles }</a>
                            { " " }
                            { translate(pair.summary) }
                        </p>
                    </section>
                }
            }) }
        </>
    }
}

fn setup_from_form(setup: &Setup, event: &SubmitEvent) -> Result<Setup, String> {
    let mut other = setup.clone();
    let field = |name: &str| browser::field_value(event, name).trim().to_string();
    if let Some(param) = setup.lab().param(&field("param")) {
        let typed = field("value");
        let choice = param.choices.iter().copied().find(|word| keyword_label(word) == typed);
        other.set_param(param.name, param.read(choice.unwrap_or(&typed))?)?;
    }

    change_setup(&mut other, &field("more"))?;
    if other == *setup {
        return Err(tr!("choose a parameter and another value for it, or another seed").to_string());
    }
    Ok(other)
}
