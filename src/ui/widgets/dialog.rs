//! The dialog frame, and two dialogs: keyboard help, and sending a command to a node.

use yew::prelude::{Callback, Event, Html, MouseEvent, Properties, SubmitEvent, component, html};

use faultline_kit::Lab;
use faultline_play::explain::announce::Level;
use faultline_play::explain::faults::stages::STAGES;
use faultline_play::script::Verb;
use faultline_play::share::embed::options::Motion;
use faultline_sim::language::translate;
use faultline_sim::{NodeId, tr};

use crate::allowed::AllowedActions;
use crate::browser;
use crate::keys::{BINDINGS, Binding, Chord, Scope};
use crate::settings::{Settings, Theme, parse_motion};
use crate::state::{Edit, Msg, PanelMsg};

use super::{Icon, icon_button, render_prose};

/// Renders a modal `<dialog>`, which the caller must open. Escape or the close button closes the dialog and restores
/// the focus.
pub fn render_dialog(title: &'static str, dispatch: &Callback<Msg>, body: Html) -> Html {
    let closed = dispatch.reform(|_: Event| Msg::Panel(PanelMsg::SetDialog(None)));
    // Closing the dialog through the DOM API fires the same `close` event as pressing Escape.
    let close = Callback::from(|event: MouseEvent| browser::close_dialog(&event));
    html! {
        <dialog onclose={closed} aria-labelledby="dialog-title">
            <div class="dialog-head">
                <h2 id="dialog-title">{ title }</h2>
                { icon_button("button square quiet", Icon::Cross, tr!("Close"), close) }
            </div>
            <div class="dialog-body">{ body }</div>
        </dialog>
    }
}

/// Properties of [`Help`].
#[derive(Clone, PartialEq, Properties)]
pub struct HelpProps {
    pub settings: Settings,
    pub set_settings: Callback<Settings>,
    /// Whether the help is for a comparison, which lacks some shortcuts.
    pub is_comparison: bool,
}

/// The keyboard map and the accessibility settings.
#[component]
pub fn Help(props: &HelpProps) -> Html {
    let settings = props.settings.clone();
    let onchange = props.set_settings.reform(move |event: Event| Settings {
        character_keys_enabled: browser::is_checked(&event),
        ..settings.clone()
    });
    let settings = props.settings.clone();
    let announce = props.set_settings.reform(move |event: Event| Settings {
        announcement_level: Level::read(&browser::target_value(&event)).unwrap_or(Level::KeyEvents),
        ..settings.clone()
    });

    let settings = props.settings.clone();
    let theme = props.set_settings.reform(move |event: Event| Settings {
        theme: Theme::from_id(&browser::target_value(&event)).unwrap_or(Theme::Auto),
        ..settings.clone()
    });
    let settings = props.settings.clone();
    let motion = props.set_settings.reform(move |event: Event| Settings {
        motion: parse_motion(&browser::target_value(&event)),
        ..settings.clone()
    });

    html! {
        <>
            <label class="field row">
                <span>{ tr!("Colours and sizes") }</span>
                <select onchange={theme}>
                    { for Theme::ALL.into_iter().map(|theme| html! {
                        <option value={theme.id()} selected={theme == props.settings.theme}>{ theme.label() }</option>
                    }) }
                </select>
            </label>
            <label class="field row">
                <span>{ tr!("Motion") }</span>
                <select onchange={motion}>
                    { for [
                        (Motion::Auto, tr!("Automatic")),
                        (Motion::Reduce, tr!("amount of motion" => "Reduced")),
                        (Motion::Full, tr!("amount of motion" => "Full"))
                    ].into_iter().map(|(motion, word)| html! {
                        <option value={motion.word()} selected={motion == props.settings.motion}>{ word }</option>
                    }) }
                </select>
            </label>
            <label class="field row">
                <span>{ tr!("Screen reader announcements during playback") }</span>
                <select onchange={announce}>
                    { for Level::ALL.into_iter().map(|level| html! {
                        <option value={level.id()} selected={level == props.settings.announcement_level}>
                            { translate(level.word()) }
                        </option>
                    }) }
                </select>
            </label>
            <label class="check">
                <input type="checkbox" checked={props.settings.character_keys_enabled} {onchange} />
                { tr!("Use single-key shortcuts while the stage has focus") }
            </label>
            <p>
                { tr!("With a screen reader, press Tab until you hear a node. The keys below then reach the picture. Enter leads to the node's actions, and Escape leaves the picture.") }
            </p>
            <>{ for Scope::ALL.into_iter().map(|scope| render_shortcuts(scope, props.is_comparison)) }</>
        </>
    }
}

fn render_shortcuts(scope: Scope, is_comparison: bool) -> Html {
    let has = |binding: &&Binding| {
        let counts = |chord: &Chord| !is_comparison || chord.command.applies_to_comparison();
        binding.scope == scope && binding.keys.iter().all(counts)
    };

    let bindings: Vec<&Binding> = BINDINGS.iter().filter(has).collect();
    if bindings.is_empty() {
        return html! {};
    }

    html! {
        <section class="stack">
            <h2 class="keys-head">{ scope.heading() }</h2>
            <dl class="keys">
                { for bindings.into_iter().map(|binding| html! {
                    <div>
                        <dt>
                            <kbd>
                                {
                                    if binding.label == "Delete" {
                                        tr!("keyboard key" => "Delete")
                                    } else {
                                        translate(binding.label)
                                    }
                                }
                            </kbd>
                        </dt>
                        <dd>{ translate(binding.description) }</dd>
                    </div>
                }) }
            </dl>
        </section>
    }
}

/// Renders the definitions of the fault stages.
pub fn render_stage_definitions() -> Html {
    html! {
        <dl class="terms">
            { for STAGES.into_iter().map(|stage| html! {
                <div>
                    <dt>{ Icon::for_fault_stage(stage).html() }{ translate(stage.word()) }</dt>
                    <dd>{ stage.meaning() }</dd>
                </div>
            }) }
        </dl>
    }
}

/// Properties of [`CommandDialog`].
#[derive(Clone, PartialEq, Properties)]
pub struct CommandDialogProps {
    pub lab: &'static Lab,
    pub node: NodeId,
    pub allowed: AllowedActions,
    pub dispatch: Callback<Msg>,
}

/// The form that sends a command to a node.
#[component]
pub fn CommandDialog(props: &CommandDialogProps) -> Html {
    let node = props.node;
    let mut commands = props.lab.commands_of(node);
    commands.retain(|command| props.allowed.includes_own(Verb::Command, node, command));

    let example = commands.first().map_or(String::new(), |command| command.example());
    let onsubmit = props.dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        Msg::from(Edit::SendCommand(node, browser::field_value(&event, "words")))
    });

    html! {
        <form class="stack" {onsubmit}>
            <label class="field">
                <span>{ tr!("Request from {node}", node = props.lab.node_in_sentence(node)) }</span>
                <input type="text" name="words" lang="en" ~defaultValue={example} autofocus=true />
            </label>
            <dl class="claims">
                { for commands.iter().map(|command| html! {
                    <div>
                        <dt><code lang="en">{ command.name }</code></dt>
                        <dd>{ render_prose(translate(command.means)) }</dd>
                    </div>
                }) }
            </dl>
            <div class="row"><button type="submit" class="button main">{ tr!("Send") }</button></div>
        </form>
    }
}
