//! The way back to a text that another one has replaced.

use yew::prelude::*;

use faultline_course::store::StoreKey;
use faultline_sim::tr;

use crate::store;

#[derive(Properties, PartialEq)]
pub struct OtherVersionProps {
    /// The keys under which the editor's text is stored.
    pub keys: Vec<StoreKey>,
    /// The editor's text.
    pub text: AttrValue,
    /// Puts a text into the editor.
    pub on_switch: Callback<String>,
    pub class: &'static str,
}

/// Offers the oldest other version of an editor's text, if there is one. Switching keeps the editor's text in its place.
#[component]
pub fn OtherVersion(
    OtherVersionProps { keys, text, on_switch, class }: &OtherVersionProps,
) -> Html {
    let update = use_force_update();
    use_effect_with((), {
        let update = update.clone();
        move |()| {
            let listeners = store::on_change(move || update.force_update());
            move || drop(listeners)
        }
    });

    let desk = store::with_work(|store| store.desk());
    let oldest = |key: &StoreKey| {
        let versions = store::with_work(|store| store.versions(desk, key));
        versions.into_iter().find(|it| it != text.as_str()).map(|it| (key.clone(), it))
    };
    let Some((key, version)) = keys.iter().find_map(oldest) else { return html! {} };

    let discard = {
        let key = key.clone();
        let version = version.clone();
        Callback::from(move |_: MouseEvent| {
            store::with_work(|store| store.discard_version(desk, &key, &version));
            update.force_update();
        })
    };
    let switch = {
        let text = text.clone();
        let on_switch = on_switch.clone();
        let discard = discard.clone();
        move |event: MouseEvent| {
            store::with_work(|store| store.keep_version(desk, &key, &text));
            discard.emit(event);
            on_switch.emit(version.clone());
        }
    };
    html! {
        <div class={classes!(*class, "other-version")} role="status">
            <span>{ tr!("Another version of this text is kept.") }</span>
            <button type="button" class="button small quiet" onclick={switch}>{ tr!("Switch versions") }</button>
            <button type="button" class="button small quiet" onclick={discard}>
                { tr!("Delete the other version") }
            </button>
        </div>
    }
}
