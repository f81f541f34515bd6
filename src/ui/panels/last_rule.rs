//! The rule that fired in the last event, under the message diagram.

use yew::prelude::{Callback, Html, MouseEvent, Properties, component, html};

use faultline_controller::Shared;
use faultline_kit::{Lab, Rulebook};
use faultline_sim::tr;

use crate::state::{Msg, PanelMsg};
use crate::widgets::Icon;

use super::EventDescription;

/// Properties of [`LastRule`].
#[derive(PartialEq, Properties)]
pub struct LastRuleProps {
    pub lab: &'static Lab,
    pub event: Shared<EventDescription>,
    pub dispatch: Callback<Msg>,
}

/// The rule that fired in the current event.
#[component]
pub fn LastRule(props: &LastRuleProps) -> Html {
    let why = props.dispatch.reform(|_: MouseEvent| Msg::Panel(PanelMsg::ShowCausalChain(None)));
    let fired = props.event.rules.last();
    let book = fired.and_then(|_| Rulebook::parse(props.lab.rules).ok()).unwrap_or_default();
    let text = fired.and_then(|(name, _)| book.rules.iter().find(|rule| rule.name == *name));
    html! {
        <section class="last-rule">
            <div class="row">
                <h2>
                    {
                        if fired.is_some() {
                            tr!("The rule that just fired")
                        } else {
                            tr!("No rule fired in the last event")
                        }
                    }
                </h2>
                <button type="button" class="link" onclick={why}>
                    { tr!("What led to this?") }{ Icon::Arrow.html() }
                </button>
            </div>
            <pre class="code" lang="en" tabindex="0">
                { text.map(|text| text.code.join("\n")) }
                if let Some((_, because)) = fired.filter(|(_, because)| !because.is_empty()) {
                    <em>{ format!("because {because}") }</em>
                }
            </pre>
        </section>
    }
}
