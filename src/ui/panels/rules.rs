//! The rules panel: the protocol in pseudocode. The rule that just fired is highlighted, with its reason.

use yew::prelude::{Callback, Html, MouseEvent, Properties, classes, component, html};

use faultline_controller::Shared;
use faultline_kit::{Lab, RuleText, Rulebook};
use faultline_play::WhySubject;
use faultline_play::explain::names::words::{format_clock, format_span};
use faultline_play::listing::SourceFile;
use faultline_sim::language::translate;
use faultline_sim::{NodeId, StepIndex, Time, msg, tr};

use crate::state::{Msg, PanelMsg, PlaybackMsg, RulesFormat};
use crate::text::{language_of, with_markup};
use crate::widgets::{Icon, render_prose};

use super::EventDescription;
use super::source::{ShownRule, SourceView};

/// The last firing of a rule.
#[derive(Clone, PartialEq)]
pub struct RuleFiring {
    pub rule: &'static str,
    pub reason: String,
    pub step: StepIndex,
    pub time: Time,
    pub node: Option<NodeId>,
    /// Whether the rule fired in the current step.
    pub is_current: bool,
}

/// Properties of [`Rules`].
#[derive(Clone, PartialEq, Properties)]
pub struct RulesProps {
    pub lab: &'static Lab,
    pub fired: Shared<Vec<RuleFiring>>,
    pub clock: Time,
    /// The current event.
    pub event: Shared<EventDescription>,
    /// The selected version of the rules: as printed in the course material, corrected, or the Rust source.
    pub format: RulesFormat,
    /// Whether the run uses the protocol as printed in the course material, including its bugs.
    pub runs_as_printed: bool,
    /// The name of the run's variant.
    pub variant: &'static str,
    pub decisions: Shared<Vec<ShownRule>>,
    /// The rules' Rust source; empty until it has been requested and downloaded.
    pub sources: Shared<Vec<SourceFile>>,
    pub dispatch: Callback<Msg>,
}

/// The lab's rules, as pseudocode or in Rust.
#[component]
pub fn Rules(props: &RulesProps) -> Html {
    let book = Rulebook::parse(props.lab.rules).unwrap_or_default();
    html! {
        <>
            { version_selector(props, &book) }
            if book.rules.iter().any(|rule| rule.cite.contains("course")) {
                { crate::widgets::explain_course(props.lab) }
            }
            <p class="event-line small">
                <span class="number soft">{ format_clock(props.event.time) }</span>{ " " }{ &props.event.sentence }
            </p>
            if props.format != RulesFormat::Rust {
                { rule_list(props, &book) }
            } else if props.sources.is_empty() {
                <p class="soft small">{ tr!("Loading the source…") }</p>
            } else {
                <SourceView
                    files={props.sources.clone()}
                    runs_as_printed={props.runs_as_printed}
                    variant={props.variant}
                    decisions={props.decisions.clone()}
                    dispatch={props.dispatch.clone()}
                />
            }
        </>
    }
}

/// Renders the rules in pseudocode, with the last firing of each.
fn rule_list(props: &RulesProps, book: &Rulebook) -> Html {
    let now: Vec<&RuleFiring> = props.fired.iter().filter(|fired| fired.is_current).collect();
    let printed = props.format == RulesFormat::Printed;
    let rules = book.rules.iter().filter(|rule| is_as_printed_rule(rule) == printed);
    let rules: Vec<&RuleText> = rules.collect();
    let first = now.first().map(|fired| fired.rule);
    let is_listed = |fired: &&&RuleFiring| rules.iter().any(|rule| rule.name == fired.rule);

    let elsewhere = now.iter().find(|fired| !is_listed(fired)).copied();
    html! {
        <>
            if now.is_empty() {
                <p class="soft small">
                    { tr!("No rule fired in the last event. Below, each rule with its last firing.") }
                </p>
            }
            { elsewhere.map(|fired| other_version_notice(props, fired)) }
            <ol class="rules">
                { for rules.into_iter().map(|text| {
                    let fired = props.fired.iter().find(|fired| fired.rule == text.name);
                    render_rule(props, text, fired, first == Some(text.name.as_str()))
                }) }
            </ol>
        </>
    }
}

/// Renders a notice for when the rule that just fired is not in the displayed version of the rules (as printed, or
/// corrected). The notice has a button that switches to the other version.
fn other_version_notice(props: &RulesProps, fired: &RuleFiring) -> Html {
    let (format, words) = match props.format {
        RulesFormat::Corrected => (
            RulesFormat::Printed,
            msg!("{rule} fired just now. It is one of the rules as printed."),
        ),
        RulesFormat::Printed | RulesFormat::Rust => (
            RulesFormat::Corrected,
            msg!("{rule} fired just now. It is one of the corrected rules."),
        ),
    };

    let show =
        props.dispatch.reform(move |_: MouseEvent| Msg::Panel(PanelMsg::SetRulesForm(format)));
    html! {
        <p class="notice small">
            { with_markup(words, &[("rule", html! {
                <strong lang="en">{ fired.rule.trim_start_matches("printed_").replace('_', " ") }</strong>
            })]) }
            { " " }
            <button type="button" class="button small" onclick={show}>{ tr!("Show it") }</button>
        </p>
    }
}

/// Returns whether a rule belongs to the protocol as printed in the course material, rather than to the corrected
/// protocol.
fn is_as_printed_rule(rule: &RuleText) -> bool {
    rule.name.starts_with("printed_")
}

fn version_selector(props: &RulesProps, book: &Rulebook) -> Html {
    let option = |format: RulesFormat, words: &'static str| {
        let chosen = (props.format == format).to_string();
        let onclick =
            props.dispatch.reform(move |_: MouseEvent| Msg::Panel(PanelMsg::SetRulesForm(format)));
        html! {
            <button type="button" class="button small" aria-pressed={chosen} {onclick}>{ words }</button>
        }
    };

    let both = book.rules.iter().any(is_as_printed_rule);
    html! {
        <div class="row choose" role="group" aria-label={tr!("Version of the rules")}>
            if both { { option(RulesFormat::Printed, tr!("As printed")) } }
            { option(RulesFormat::Corrected, if both { tr!("Corrected") } else { tr!("Pseudo-code") }) }
            { option(RulesFormat::Rust, tr!("Rust source")) }
        </div>
    }
}

fn render_rule(
    props: &RulesProps,
    text: &RuleText,
    fired: Option<&RuleFiring>,
    first: bool,
) -> Html {
    let now = fired.is_some_and(|fired| fired.is_current);
    html! {
        <li key={text.name.clone()} class={classes!("rule", now.then_some("now"))}
            aria-current={now.then_some("step")} data-here={
                fired.filter(|_| first).map(|fired| fired.step.to_string())
            }>
            <p class="rule-head">
                if now { <span class="rule-mark">{ Icon::Play.html() }</span> }
                <strong lang="en">{ text.name.replace('_', " ") }</strong>
                <cite lang="en" class="small soft">{ &text.cite }</cite>
            </p>
            <pre class="code" lang="en" tabindex="0">{ text.code.join("\n") }</pre>
            { fired.map(|fired| firing_details(props, fired)) }
            <details class="rule-why" open={now}>
                <summary>{ tr!("Why this rule exists") }</summary>
                <p lang={language_of(&text.why)}>{ render_prose(translate(&text.why)) }</p>
            </details>
        </li>
    }
}

fn firing_details(props: &RulesProps, fired: &RuleFiring) -> Html {
    let who =
        fired.node.map_or(tr!("the world").to_string(), |node| props.lab.node_in_sentence(node));
    let ago = format_span(props.clock.since(fired.time));
    let when = if fired.is_current {
        tr!("fired just now by {who}")
    } else {
        tr!("last fired {ago} ago by {who}")
    };

    let step = fired.step;
    let seek = props.dispatch.reform(move |_: MouseEvent| Msg::from(PlaybackMsg::ToStep(step + 1)));
    let why = props.dispatch.reform(move |_: MouseEvent| {
        Msg::Panel(PanelMsg::ShowCausalChain(Some(WhySubject::Step(step))))
    });

    html! {
        <p class="because">
            <button
                type="button"
                class="chip"
                data-step={step.to_string()}
                onclick={seek}
                aria-label={tr!("{when}: go there")}
            >
                { when }
            </button>
            if !fired.reason.is_empty() { <span lang="en">{ "because " }{ &fired.reason }</span> }
            <button
                type="button"
                class="button small quiet"
                onclick={why}
                aria-label={tr!("Why did {rule} fire?", rule = fired.rule.replace('_', " "))}
            >
                { tr!("Why?") }
            </button>
        </p>
    }
}
