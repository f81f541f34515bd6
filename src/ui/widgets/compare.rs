//! The dialogs that compare the current run with other settings, or with a faulty implementation.

use yew::prelude::{Callback, Event, Html, MouseEvent, Properties, component, html, use_state};

use faultline_kit::words::capitalized;
use faultline_kit::{Param, Setup, Variant, VariantKind, Witness};
use faultline_play::explain::names::labels::keyword_in_words;
use faultline_play::script::values;
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::browser;
use crate::state::{ComparisonMsg, Msg, NotifyMsg};

use super::{Setting, render_prose};

/// Properties of [`ChangeSettings`].
#[derive(Clone, PartialEq, Properties)]
pub struct ChangeSettingsProps {
    /// The run's current settings.
    pub setup: Setup,
    pub dispatch: Callback<Msg>,
}

/// All settings of the second run.
#[component]
pub fn ChangeSettings(ChangeSettingsProps { setup, dispatch }: &ChangeSettingsProps) -> Html {
    let draft = use_state(|| setup.clone());
    let change = {
        let draft = draft.clone();
        let dispatch = dispatch.clone();
        Callback::from(move |changed: Result<Setup, String>| match changed {
            Ok(setup) => draft.set(setup),
            Err(why) => dispatch.emit(Msg::Notify(NotifyMsg::ShowError(why))),
        })
    };

    let before = (*draft).clone();
    let onchange = change.reform(move |changed: Result<(&'static Param, u64), String>| {
        let (param, value) = changed?;
        let mut setup = before.clone();
        setup.set_param(param.name, value).map(|()| setup)
    });
    let before = (*draft).clone();
    let onseed = change.reform(move |event: Event| {
        let mut setup = before.clone();
        setup.seed =
            values::whole(&browser::target_value(&event)).map_err(|why| tr!("seed: {why}"))?;
        Ok(setup)
    });

    let wanted = (*draft).clone();
    let obstacle = match wanted.start() {
        Ok(_) if wanted == *setup => Some(tr!("Change a setting or the seed first.").to_string()),
        started => started.err(),
    };
    let compare = dispatch.reform(move |_: MouseEvent| {
        Msg::Comparison(ComparisonMsg::CompareWith(wanted.clone(), None))
    });

    let lab = setup.lab();
    let seed = draft.seed.to_string();
    html! { <>
        <p>{ tr!("Your actions are replayed with these settings, beside your own run.") }</p>
        <div class="compare-settings">
            for param in lab.params.iter().filter(|it| !it.is_network_switch()) {
                <div data-changed={(draft.param(param.name) != setup.param(param.name)).to_string()}>
                    <Setting {lab} params={vec![(param, draft.param(param.name))]} onchange={onchange.clone()} />
                </div>
            }
            <div data-changed={(draft.seed != setup.seed).to_string()}>
                <label class="setting">
                    <span>{ tr!("Seed") }</span>
                    <span class="value">
                        <input type="text" inputmode="numeric" maxlength="40"
                            ~style={format!("--digits:{}", seed.len() + 2)} value={seed.clone()} onchange={onseed} />
                    </span>
                </label>
            </div>
        </div>
        <div class="row compare-submit">
            <button type="button" class="button main" disabled={obstacle.is_some()} onclick={compare}>
                { tr!("Show both runs") }
            </button>
            <span class="soft" role="status">{ obstacle }</span>
        </div>
    </> }
}

/// Lists the variants other than that of `setup`.
pub fn render_variants(setup: &Setup, dispatch: &Callback<Msg>) -> Html {
    let lab = setup.lab();
    let others = lab.variants.iter().filter(|it| it.name != setup.variant().name);
    html! { <>
        if lab.variants.iter().any(|it| it.kind == VariantKind::AsPrinted) {
            { super::explain_course(lab) }
        }
        <ul class="stack">{ for others.map(|variant| render_variant(setup, variant, dispatch)) }</ul>
    </> }
}

/// Renders the buttons that compare with a variant: one replays the run's actions, and the others play the variant's
/// witnesses (scripts that expose its flaw).
fn render_variant(setup: &Setup, variant: &Variant, dispatch: &Callback<Msg>) -> Html {
    let mut setup = setup.clone();
    if setup.set_variant(variant.name).is_err() {
        return html! {};
    }

    let compare = |witness: Option<&'static Witness>| {
        let setup = setup.clone();
        dispatch.reform(move |_: MouseEvent| {
            Msg::Comparison(ComparisonMsg::CompareWith(setup.clone(), witness))
        })
    };
    let name = keyword_in_words(variant.name);
    html! {
        <li class="compare-variant">
            <h3>{ capitalized(&name) }</h3>
            <button type="button" class="button small" onclick={compare(None)}
                aria-label={tr!("{label}: {value}", label = tr!("Replay my actions"), value = name)}>
                { tr!("Replay my actions") }
            </button>
            <p class="small soft">{ render_prose(translate(variant.what)) }</p>
            if !variant.witnesses.is_empty() {
                <details class="small">
                    <summary>{ tr!("On a script that shows the difference") }</summary>
                    for witness in variant.witnesses {
                        <button type="button" class="button small quiet compare-witness" onclick={compare(Some(witness))}>
                            <span>{ render_prose(translate(witness.shows)) }</span>
                        </button>
                    }
                </details>
            }
        </li>
    }
}
