//! Changes of the browser's name, and what this tab knows about who is using it.

use yew::prelude::*;

use faultline_course::lesson::submission::normalize_name;
use faultline_sim::tr;

use crate::{browser, store};

/// The key, in this tab's session storage, of the name that the user has entered or confirmed.
const CONFIRMED_KEY: &str = "faultline learner";

/// Changes to a learner, or to none if the name is empty.
pub fn enter(name: &str) {
    store::with(|store| store.set_name(name));
    confirm();
}

/// Notes that the user of this tab is the browser's current learner.
pub fn confirm() {
    remember(CONFIRMED_KEY);
}

/// Notes that the current learner has worked on a task in this tab.
pub fn confirm_for(task: &str) {
    remember(&format!("{CONFIRMED_KEY} in {task}"));
}

/// Returns whether this tab may show a finished task without asking who is there. It may if it could not remember the
/// reply.
pub fn is_confirmed_for(task: &str) -> bool {
    let Some(session) = session_storage() else { return true };
    let name = store::with(|store| store.name());
    let keys = [CONFIRMED_KEY.into(), format!("{CONFIRMED_KEY} in {task}")];
    keys.iter().any(|key| session.get_item(key).ok().flatten() == name)
}

fn remember(key: &str) {
    let name = store::with(|store| store.name()).unwrap_or_default();
    if let Some(session) = session_storage() {
        // If this fails, the page only asks again.
        _ = session.set_item(key, &name);
    }
}

fn session_storage() -> Option<web_sys::Storage> {
    if store::local::is_allowed() {
        browser::window().session_storage().ok().flatten()
    } else {
        None
    }
}

#[derive(Properties, PartialEq)]
pub struct NameChoiceProps {
    /// The browser's name.
    pub name: AttrValue,
    /// Called once the name is corrected, and when the user cancels.
    pub on_close: Callback<()>,
    /// Called to switch to another learner.
    pub on_leave: Callback<()>,
}

/// The reply to *Not you?*: correcting the name, which keeps the work, or leaving that work.
#[component]
pub fn NameChoice(NameChoiceProps { name, on_close, on_leave }: &NameChoiceProps) -> Html {
    let is_missing = use_state(|| false);
    let onsubmit = {
        let is_missing = is_missing.setter();
        let on_close = on_close.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            let name = normalize_name(&browser::field_value(&event, "name"));
            if !name.contains(char::is_alphanumeric) {
                return is_missing.set(true);
            }

            store::warn_unless(store::with(|store| store.correct_name(&name)));
            confirm();
            store::announce_change();
            on_close.emit(());
        }
    };

    html! {
        <form class="stack name-choice" {onsubmit}>
            <label class="field"><span>{ tr!("Your name") }</span>
                <input type="text" name="name" autocomplete="name" ~defaultValue={name.as_str()} />
            </label>
            if *is_missing { <p class="notice" role="alert">{ tr!("Write your name first.") }</p> }
            <p class="soft">
                { tr!("A correction applies to all of your tasks, and keeps your work. To add a partner to all of them, write both names with “&” between them.") }
            </p>
            <p class="soft">
                { tr!("To work with a partner on one task only, choose “I am someone else” and enter both names. Switch back to your own name in the same way.") }
            </p>
            <p class="row">
                <button type="submit" class="button main">{ tr!("Correct my name") }</button>
                <button type="button" class="button" onclick={on_leave.reform(|_: MouseEvent| ())}>
                    { tr!("I am someone else") }
                </button>
                <button type="button" class="button quiet" onclick={on_close.reform(|_: MouseEvent| ())}>
                    { tr!("Cancel") }
                </button>
            </p>
        </form>
    }
}
