//! A button that opens a menu, and what menus contain. On a phone a menu is a sheet from the bottom.

use gloo_events::EventListener;
use web_sys::Element;
use yew::prelude::*;

use crate::browser;

use super::Icon;

/// What can have the focus in a menu.
const FOCUSABLE: &str = ".menu :is(a, button, input, select, textarea):not(:disabled)";

#[derive(Properties, PartialEq)]
pub struct MenuProps {
    /// The content of the button.
    pub label: Html,
    /// Its accessible name, if the content does not say enough.
    #[prop_or_default]
    pub name: Option<AttrValue>,
    #[prop_or(classes!("button", "quiet"))]
    pub button: Classes,
    /// Where the menu opens: `end` aligns its right edge, `up` puts it above the button.
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub onopen: Callback<()>,
    pub children: Html,
}

/// A menu closes on Escape, on a click or the focus outside it, and when one of its items is chosen.
#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let is_open = use_state_eq(|| false);
    let (root, button) = (use_node_ref(), use_node_ref());
    use_effect_with(*is_open, {
        let (root, is_open) = (root.clone(), is_open.clone());
        move |&opened| {
            let root = root.cast::<Element>().filter(|_| opened);
            let listeners = root.map(|root| {
                browser::fit_into_window(&root, ".menu");
                ["pointerdown", "focusin"].map(|kind| {
                    let (root, is_open) = (root.clone(), is_open.clone());
                    EventListener::new(&browser::document(), kind, move |event| {
                        if !browser::is_within(event, &root) {
                            is_open.set(false);
                        }
                    })
                })
            });
            move || drop(listeners)
        }
    });
    // The button gets the focus before an item opens a dialog, so that the dialog gives it back there.
    let close = {
        let (is_open, button) = (is_open.clone(), button.clone());
        move || {
            button.cast::<Element>().inspect(|button| _ = browser::focus_again(button));
            is_open.set(false);
        }
    };
    let toggle = {
        let (is_open, onopen) = (is_open.clone(), props.onopen.clone());
        move |_: MouseEvent| {
            if !*is_open {
                onopen.emit(());
            }
            is_open.set(!*is_open);
        }
    };
    let choose = {
        let close = close.clone();
        move |event: MouseEvent| {
            if browser::closest(&event, ".item:not(.stays)").is_some() {
                close();
            }
        }
    };
    let onkeydown = {
        let (opened, root) = (*is_open, root.clone());
        move |event: KeyboardEvent| {
            let is_field = browser::focus_is_in("[type=range], select, textarea");
            match (event.key().as_str(), root.cast::<Element>()) {
                ("Escape", _) if opened => close(),
                (key @ ("ArrowDown" | "ArrowUp"), Some(root)) if opened && !is_field => {
                    browser::focus_next(&root, FOCUSABLE, key == "ArrowDown");
                }
                _ => return,
            }
            event.prevent_default();
            event.stop_propagation();
        }
    };
    html! {
        <div class={classes!("menu-anchor", props.class.clone())} ref={root} {onkeydown}>
            <button type="button" class={props.button.clone()} ref={button} onclick={toggle}
                aria-label={props.name.clone()} aria-expanded={is_open.to_string()}>
                { props.label.clone() }
            </button>
            if *is_open {
                <div class="menu" onclick={choose}>{ props.children.clone() }</div>
            }
        </div>
    }
}

/// One line of a menu.
pub struct Item {
    icon: Icon,
    text: AttrValue,
    about: &'static str,
    aside: AttrValue,
    is_current: bool,
}

impl Item {
    pub fn new(icon: Icon, text: impl Into<AttrValue>) -> Item {
        Item { icon, text: text.into(), about: "", aside: AttrValue::default(), is_current: false }
    }

    /// Adds a second line.
    pub fn about(self, about: &'static str) -> Item {
        Item { about, ..self }
    }

    /// Adds a few words at the right: a duration, or a key.
    pub fn aside(self, aside: impl Into<AttrValue>) -> Item {
        Item { aside: aside.into(), ..self }
    }

    /// Marks it as the one that is shown now.
    pub fn current(self, is_current: bool) -> Item {
        Item { is_current, ..self }
    }

    /// Returns it as a button, which is disabled without a callback.
    pub fn button(self, onclick: impl Into<Option<Callback<MouseEvent>>>) -> Html {
        let onclick = onclick.into();
        html! {
            <button type="button" class="item" disabled={onclick.is_none()} {onclick}
                aria-current={self.is_current.then_some("true")}>{ self.content() }</button>
        }
    }

    /// Returns it as a link to a place in the page.
    pub fn link(self, hash: &str) -> Html {
        html! {
            <a class="item" href={format!("#{hash}")} aria-current={self.is_current.then_some("true")}>
                { self.content() }
            </a>
        }
    }

    fn content(&self) -> Html {
        html! {
            <>
                { self.icon.html() }
                <span>{ self.text.clone() }if !self.about.is_empty() { <small>{ self.about }</small> }</span>
                if !self.aside.is_empty() {
                    <small class="aside">{ self.aside.clone() }</small>
                }
            </>
        }
    }
}

/// Returns a row of buttons of which one is chosen.
pub fn segments<T: Clone + PartialEq + 'static>(
    name: &'static str,
    options: impl IntoIterator<Item = (T, &'static str)>,
    chosen: &T,
    choose: &Callback<T>,
) -> Html {
    let segment = |(value, word): (T, &'static str)| {
        let is_chosen = (value == *chosen).to_string();
        let onclick = choose.reform(move |_: MouseEvent| value.clone());
        html! { <button type="button" data-segment={word} aria-pressed={is_chosen} {onclick}>{ word }</button> }
    };
    html! { <div class="segments" role="group" aria-label={name}>{ for options.into_iter().map(segment) }</div> }
}

/// Returns a switch with its name.
pub fn switch(name: &'static str, is_on: bool, set: &Callback<bool>) -> Html {
    let onclick = set.reform(move |_: MouseEvent| !is_on);
    html! { <button type="button" class="toggle" role="switch" aria-checked={is_on.to_string()} {onclick}>{ name }</button> }
}
