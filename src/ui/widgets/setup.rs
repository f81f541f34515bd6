//! The setup dialog: a run's variant, seed and parameters.

use yew::prelude::{Callback, Event, Html, MouseEvent, Properties, SubmitEvent, component, html};

use faultline_kit::{Lab, Param, Setup, Variant, VariantKind};
use faultline_play::script::values;
use faultline_sim::language::translate;
use faultline_sim::{Input, msg, tr, trn};

use crate::browser;
use crate::state::{Edit, Msg, NotifyMsg};
use crate::text::with_markup;

use super::{render_choice_options, render_prose};

/// Properties of [`SetupDialog`].
#[derive(Clone, PartialEq, Properties)]
pub struct SetupDialogProps {
    pub setup: Setup,
    pub dispatch: Callback<Msg>,
}

/// The form with all settings of a run.
#[component]
pub fn SetupDialog(props: &SetupDialogProps) -> Html {
    let setup = props.setup.clone();
    let onsubmit = props.dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        match setup_from_form(&setup, &event) {
            Ok(setup) => Msg::from(Edit::ReplayWithSetup(setup)),
            Err(why) => Msg::Notify(NotifyMsg::ShowError(why)),
        }
    });

    html! {
        <form class="stack" {onsubmit}>
            { render_variant_choices(&props.setup) }
            { render_seed_field(props.setup.seed) }
            <div class="params">
                { for props.setup.lab().params.iter().map(|param| render_param_field(props, param)) }
            </div>
            <div class="row">
                <button type="submit" class="button main">{ tr!("Replay with these settings") }</button>
                <span class="soft small">{ tr!("Settings that can change during a run have their own button.") }</span>
            </div>
        </form>
    }
}

fn setup_from_form(old: &Setup, event: &Event) -> Result<Setup, String> {
    let mut setup = old.clone();
    setup.seed =
        values::whole(&browser::field_value(event, "seed")).map_err(|why| tr!("seed: {why}"))?;
    setup.set_variant(&browser::field_value(event, "variant"))?;
    for param in setup.lab().params {
        setup.set_param(
            param.name,
            values::param(param, &browser::field_value(event, param.name))?,
        )?;
    }

    setup.start().map(|_| setup)
}

fn render_variant_choices(setup: &Setup) -> Html {
    let option = |variant: &'static Variant| {
        let chosen = setup.variant().name == variant.name;
        html! {
            <label class="choice">
                <input type="radio" name="variant" value={variant.name} ~defaultChecked={chosen} />
                <span>
                    <strong>{ translate(&variant.name.replace('-', " ")) }</strong>
                    <span class="soft">{ render_prose(translate(variant.what)) }</span>
                </span>
            </label>
        }
    };

    let broken = |variant: &&Variant| variant.kind == VariantKind::Mutation;
    let (broken, usual): (Vec<&'static Variant>, Vec<_>) =
        setup.lab().variants.iter().partition(broken);
    let open = setup.variant().kind == VariantKind::Mutation;
    html! {
        <fieldset class="stack">
            <legend>{ tr!("Variant") }</legend>
            if usual.iter().any(|it| it.kind == VariantKind::AsPrinted) { { super::explain_course(setup.lab()) } }
            <>{ for usual.into_iter().map(option) }</>
            if !broken.is_empty() {
                <details {open}>
                    <summary>
                        { trn!(
                            broken.len(),
                            "{count} variants with a deliberate bug",
                            "{count} variants with a deliberate bug",
                            count = broken.len()
                        ) }
                    </summary>
                    <>{ for broken.into_iter().map(option) }</>
                </details>
            }
        </fieldset>
    }
}

fn render_seed_field(seed: u64) -> Html {
    let another = Callback::from(|event: MouseEvent| {
        let seed = (js_sys::Math::random() * 10_000.0) as u64;
        browser::set_field_value(&event, "seed", &seed.to_string());
    });
    html! {
        <div class="param">
            <label class="field">
                <span>{ tr!("Seed: the same seed and the same actions give the same run") }</span>
                <input class="number" type="text" inputmode="numeric" name="seed" ~defaultValue={seed.to_string()} />
            </label>
            <button type="button" class="button" onclick={another}>{ tr!("New random seed") }</button>
        </div>
    }
}

fn render_param_field(props: &SetupDialogProps, param: &'static Param) -> Html {
    let live = param.live.then(|| {
        let onclick = props.dispatch.reform(move |event: MouseEvent| {
            match values::param(param, &browser::field_value(&event, param.name)) {
                Ok(value) => {
                    Msg::from(Edit::ApplyInputs(vec![Input::Set(param.name.to_string(), value)]))
                }
                Err(why) => Msg::Notify(NotifyMsg::ShowError(why)),
            }
        });

        html! {
            <button type="button" class="button" {onclick}>
                { tr!("Set now") }<span class="unseen">{ format!(": {}", translate(param.label)) }</span>
            </button>
        }
    });

    let value = props.setup.param(param.name);
    let entry = if param.choices.is_empty() {
        render_number_field(param, value)
    } else {
        render_choice_field(props.setup.lab(), param, value)
    };

    html! {
        <div class="param">
            <label class="field">
                { entry }
                <span>{ render_prose(translate(param.meaning)) }</span>
            </label>
            { live }
        </div>
    }
}

fn render_number_field(param: &Param, value: u64) -> Html {
    let (least, greatest) = param.range;
    let label = html! { <strong>{ translate(param.label) }</strong> };
    let template = match param.unit {
        "" => msg!("{label}; {least} to {greatest}"),
        _ => msg!("{label}, {unit}; {least} to {greatest}"),
    };

    let parts = [
        ("label", label),
        ("unit", translate(param.unit).into()),
        ("least", least.into()),
        ("greatest", greatest.into()),
    ];

    html! {
        <>
            <span>{ with_markup(template, &parts) }</span>
            <input class="number" type="text" inputmode="numeric" name={param.name} ~defaultValue={value.to_string()} />
        </>
    }
}

fn render_choice_field(lab: &Lab, param: &Param, value: u64) -> Html {
    html! {
        <>
            <span><strong>{ translate(param.label) }</strong></span>
            <select name={param.name}>
                { render_choice_options(lab, param, value) }
            </select>
        </>
    }
}
