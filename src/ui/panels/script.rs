//! The script panel: every action of the run, as text that reproduces it.

use yew::prelude::{Callback, Html, MouseEvent, Properties, component, html};

use faultline_controller::Shared;
use faultline_kit::Lab;
use faultline_play::Chip;
use faultline_play::explain::names::labels;
use faultline_play::explain::names::words::format_clock;
use faultline_sim::tr;

use crate::state::{Copied, Dialog, MarkerMsg, Msg, NotifyMsg, PanelMsg};
use crate::widgets::Icon;

/// Properties of [`Script`].
#[derive(Clone, PartialEq, Properties)]
pub struct ScriptProps {
    pub lab: &'static Lab,
    pub script: Shared<String>,
    pub chips: Shared<Vec<Chip>>,
    pub dispatch: Callback<Msg>,
}

/// The run's script and its actions.
#[component]
pub fn Script(props: &ScriptProps) -> Html {
    let text = props.script.to_string();
    let copy = props
        .dispatch
        .reform(move |_: MouseEvent| Msg::Notify(NotifyMsg::Copy(text.clone(), Copied::Script)));

    // Let the share dialog build the link, so that the compression code stays out of the panels' chunk.
    let share =
        props.dispatch.reform(|_: MouseEvent| Msg::Panel(PanelMsg::SetDialog(Some(Dialog::Share))));
    let rows = (props.script.lines().count() + 1).clamp(6, 24).to_string();
    html! {
        <>
            <p class="soft">
                { tr!("This is the whole experiment: anyone who plays it gets the same run, event for event.") }
            </p>
            <textarea
                class="script"
                lang="en"
                readonly=true
                {rows}
                aria-label={tr!("Script")}
                value={props.script.to_string()}
            />
            <div class="row">
                <button type="button" class="button" onclick={copy}>
                    { Icon::Copy.html() }{ tr!("Copy script") }
                </button>
                <button type="button" class="button" onclick={share}>
                    { Icon::Link.html() }{ tr!("Share a link") }
                </button>
            </div>
            if !props.chips.is_empty() {
                <section class="facts">
                    <h2>{ tr!("Actions") }</h2>
                    <ul>
                        {
                            for props.chips.iter()
                                .enumerate()
                                .map(|(index, chip)| render_action_row(props, index, chip))
                        }
                    </ul>
                </section>
            }
        </>
    }
}

/// Renders a row that opens an action's form. This is the only way to pick among timeline markers that overlap.
fn render_action_row(props: &ScriptProps, index: usize, chip: &Chip) -> Html {
    let onclick = props.dispatch.reform(move |_: MouseEvent| Msg::from(MarkerMsg::Click(index)));
    html! {
        <li><button type="button" class="node-line" {onclick}>
            <span class="unseen">{ tr!("Edit:") }{ " " }</span>{ labels::action_label(props.lab, &chip.words) }
            if let Some(why) = &chip.refused { <span class="is-fault">{ tr!("not done: {why}") }</span> }
            <span class="soft number">{ format_clock(chip.time) }</span>
        </button></li>
    }
}
