//! Forms for actions with numeric parameters: slowdown, clock skew and link settings.

use yew::prelude::{Callback, Html, MouseEvent, Properties, SubmitEvent, component, html};

use faultline_controller::Shared;
use faultline_kit::{Definition, Lab};
use faultline_play::explain::names::labels;
use faultline_play::script::{Verb, values};
use faultline_sim::language::translate;
use faultline_sim::{Input, LinkSettings, NodeId, Scene, tr};

use crate::allowed::AllowedActions;
use crate::browser;
use crate::state::{Edit, Msg, NotifyMsg};

use super::render_prose;

/// Renders an uncontrolled text field: the DOM holds its value until the form is submitted.
fn render_text_field(
    label: &'static str,
    field: &'static str,
    value: String,
    name: String,
) -> Html {
    html! {
        <label class="field">
            <span>{ label }</span>
            <input type="text" class="number" name={field} aria-label={name} ~defaultValue={value} />
        </label>
    }
}

/// Renders buttons that fill a field with common values.
pub fn render_preset_buttons(field: &'static str, values: &'static [&'static str]) -> Html {
    html! {
        <div class="row presets">
            { for values.iter().map(|value| {
                let onclick =
                    Callback::from(move |event: MouseEvent| browser::set_field_value(&event, field, value));
                html! { <button type="button" class="button small" {onclick}>{ *value }</button> }
            }) }
        </div>
    }
}

/// Properties of [`NodeForm`].
#[derive(PartialEq, Properties)]
pub struct NodeFormProps {
    pub node: NodeId,
    pub lab: &'static Lab,
    pub down: bool,
    #[prop_or_default]
    pub allowed: AllowedActions,
    pub dispatch: Callback<Msg>,
}

/// Preset delays. The first removes the slowdown, and the second is the default.
const DELAY_PRESETS: &[&str] = &["0s", "50ms", "200ms", "1s"];
/// Preset clock skews, in percent.
const SKEW_PRESETS: &[&str] = &["0", "5", "-5", "20"];

/// Form for injecting faults into a node.
#[component]
pub fn NodeForm(props: &NodeFormProps) -> Html {
    let id = props.node;
    if props.down {
        return super::empty_view();
    }

    let name = props.lab.node_in_sentence(id);
    html! {
        <section class="facts">
            <h2>{ tr!("Inject a fault") }</h2>
            { render_action_form(props, tr!("Each event takes"), DELAY_PRESETS, tr!("Slow {name}"), |id, text| {
                values::span(text, "").map(|span| Input::Slow(id, span))
            }) }
            { render_action_form(props, tr!("Each write takes"), DELAY_PRESETS, tr!("Slow disk of {name}"), |id, text| {
                values::span(text, "").map(|span| Input::SlowDisk(id, span))
            }) }
            { render_action_form(props, tr!("Clock off by, %"), SKEW_PRESETS, tr!("Skew clock of {name}"), |id, text| {
                values::skew(text, "%").map(|ppm| Input::Skew(id, ppm))
            }) }
            <>{ for props.lab.faults_of(id).into_iter().map(|fault| render_lab_fault_form(props, fault)) }</>
        </section>
    }
}

/// Renders a form with one numeric field. `read` parses the field's text into a simulation input.
fn render_action_form(
    props: &NodeFormProps,
    label: &'static str,
    values: &'static [&'static str],
    words: String,
    read: fn(NodeId, &str) -> Result<Input, String>,
) -> Html {
    let id = props.node;
    if read(id, values[1]).is_ok_and(|example| !props.allowed.includes_at(Verb::of(&example), id)) {
        return html! {};
    }

    let onsubmit = props.dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        match read(id, &browser::field_value(&event, "number")) {
            Ok(input) => Msg::from(Edit::ApplyInputs(vec![input])),
            Err(why) => Msg::Notify(NotifyMsg::ShowError(why)),
        }
    });

    html! {
        <form class="acts-form" {onsubmit}>
            { render_text_field(
                label, "number", values[1].to_string(), tr!("{label}: {value}", label = words, value = label)
            ) }
            <div class="row">
                { render_preset_buttons("number", values) }
                <button type="submit" class="button small main">{ words }</button>
            </div>
        </form>
    }
}

/// Renders the form for a lab-specific fault. If the fault takes arguments, the form has a text field.
fn render_lab_fault_form(props: &NodeFormProps, fault: &'static Definition) -> Html {
    let id = props.node;
    if !props.allowed.includes_own(Verb::Fault, id, fault) {
        return html! {};
    }

    let onsubmit = props.dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        Msg::from(Edit::ApplyInputs(vec![Input::Fault(
            id,
            browser::field_value(&event, "words").trim().to_string(),
        )]))
    });

    let is_fixed = !fault.name.contains(' ');
    let (kind, label) = if is_fixed {
        ("hidden", labels::input_label(props.lab, &Input::Fault(id, fault.name.into())))
    } else {
        ("text", tr!("Inject into {node}", node = props.lab.node_in_sentence(id)))
    };

    html! {
        <form class="row" {onsubmit}>
            <input
                type={kind}
                name="words"
                aria-label={tr!("Fault: {fault}", fault = fault.name)}
                ~defaultValue={fault.example()}
            />
            <button type="submit" class="button small">
                { label }
            </button>
            <span class="small soft">{ render_prose(translate(fault.means)) }</span>
        </form>
    }
}

/// Properties of [`LinkForm`].
#[derive(PartialEq, Properties)]
pub struct LinkFormProps {
    pub lab: &'static Lab,
    pub scene: Shared<Scene>,
    pub a: NodeId,
    pub b: NodeId,
    pub dispatch: Callback<Msg>,
}

/// Form for injecting faults into the link between two nodes.
#[component]
pub fn LinkForm(props: &LinkFormProps) -> Html {
    let a = props.a;
    let b = props.b;
    let now = link_settings(&props.scene, a, b);
    let default = props.scene.default_link;
    let onsubmit = props.dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        let mut settings = default;
        let set = |name: &str| {
            settings.set(&values::link_setting(name, &browser::field_value(&event, name)))
        };

        match ["latency", "loss", "duplication", "corruption"].into_iter().try_for_each(set) {
            Ok(()) => Msg::from(Edit::ApplyInputs(link_inputs(
                &browser::field_value(&event, "way"),
                a,
                b,
                settings,
            ))),
            Err(why) => Msg::Notify(NotifyMsg::ShowError(why)),
        }
    });

    let first = props.lab.node_name(a);
    let second = props.lab.node_name(b);
    let choice = |value: &'static str, words: String| {
        html! {
            <label class="check">
                <input type="radio" name="way" {value} ~defaultChecked={value == "both"} />{ words }
            </label>
        }
    };

    html! {
        <>
            <p class="inspect-head"><strong>{ tr!("link {first} to {second}") }</strong></p>
            <form class="facts" {onsubmit}>
                <h2>{ tr!("Effects on messages") }</h2>
                <div class="acts-form two">
                    { render_text_field(
                        tr!("Latency: 10ms, 5ms..15ms, pareto:5ms,1.5"),
                        "latency",
                        now.latency.to_string(),
                        tr!("Latency").into()
                    ) }
                    { render_text_field(tr!("Loss"), "loss", now.loss.to_string(), tr!("Loss").into()) }
                    { render_text_field(
                        tr!("Duplication"), "duplication", now.duplication.to_string(), tr!("Duplication").into()
                    ) }
                    { render_text_field(
                        tr!("Corruption"), "corruption", now.corruption.to_string(), tr!("Corruption").into()
                    ) }
                </div>
                { render_preset_group(tr!("Latency"), "latency", &["5ms", "50ms", "20ms..200ms", "1s"]) }
                { render_preset_group(tr!("Loss"), "loss", &["0%", "10%", "30%", "100%"]) }
                { render_preset_group(tr!("Duplication"), "duplication", &["0%", "10%", "50%"]) }
                <fieldset>
                    <legend class="unseen">{ tr!("Direction") }</legend>
                    { choice("both", tr!("both ways").into()) }
                    { choice("there", tr!("only {first} → {second}")) }
                    { choice("back", tr!("only {second} → {first}")) }
                </fieldset>
                <button type="submit" class="button main">{ tr!("Apply to the link") }</button>
            </form>
        </>
    }
}

fn render_preset_group(
    label: &'static str,
    field: &'static str,
    values: &'static [&'static str],
) -> Html {
    html! {
        <div class="row" role="group" aria-label={tr!("{label} presets")}>
            <span class="small soft preset-label">{ label }</span>{ render_preset_buttons(field, values) }
        </div>
    }
}

/// Returns the inputs that apply `settings` to one or both directions of a link.
fn link_inputs(direction: &str, a: NodeId, b: NodeId, settings: LinkSettings) -> Vec<Input> {
    let there = Input::Link(a, b, settings);
    let back = Input::Link(b, a, settings);
    match direction {
        "there" => vec![there],
        "back" => vec![back],
        _ => vec![there, back],
    }
}

fn link_settings(scene: &Scene, a: NodeId, b: NodeId) -> LinkSettings {
    let own = scene.links.iter().find(|link| (link.from, link.to) == (a, b));
    own.and_then(|link| link.settings).unwrap_or(scene.default_link)
}
