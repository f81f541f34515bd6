//! Drop-down menus and their items. On a phone, a menu opens as a bottom sheet.

use gloo_events::EventListener;
use web_sys::Element;
use yew::prelude::*;

use faultline_sim::language::translate;

use crate::browser;

use super::Icon;

/// Selector of the focusable elements in a menu.
const FOCUSABLE_SELECTOR: &str =
    ".menu :is(a, button, input, select, summary, textarea):not(:disabled)";

#[derive(Properties, PartialEq)]
pub struct MenuProps {
    /// The content of the button.
    pub label: Html,
    /// The button's accessible name, if its content is not descriptive enough.
    #[prop_or_default]
    pub name: Option<AttrValue>,
    #[prop_or(classes!("button", "quiet"))]
    pub button: Classes,
    /// CSS classes that position the menu: `end` aligns the menu's right edge with the button's right edge, and `up`
    /// opens the menu above the button.
    #[prop_or_default]
    pub class: Classes,
    #[prop_or(true)]
    pub is_tab_stop: bool,
    /// Whether the menu has room of its own beside the picture, and so stays open while the user works outside it.
    #[prop_or_default]
    pub is_panel: bool,
    #[prop_or_default]
    pub onopen: Callback<()>,
    pub children: Html,
}

/// A button with a drop-down menu. The menu closes on Escape, when an item is chosen, and when the user clicks or
/// focuses outside it.
#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let is_open = use_state_eq(|| false);
    let root = use_node_ref();
    let button = use_node_ref();
    use_effect_with(*is_open, {
        let root = root.clone();
        let is_open = is_open.clone();
        let is_panel = props.is_panel;
        move |&opened| {
            let root = if opened && !is_panel { root.cast::<Element>() } else { None };
            let listeners = root.map(|root| {
                browser::fit_into_window(&root, ".menu");
                close_on_outside_events(&root, &is_open)
            });
            move || drop(listeners)
        }
    });

    // Focus the button before an item opens a dialog, so that closing the dialog returns the focus to the button.
    let close = {
        let is_open = is_open.clone();
        let button = button.clone();
        move || {
            button.cast::<Element>().inspect(|button| _ = browser::try_focus(button));
            is_open.set(false);
        }
    };

    let toggle = {
        let is_open = is_open.clone();
        let onopen = props.onopen.clone();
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
            if browser::closest(&event, ".item:not(.stays), .closes-menu").is_some() {
                close();
            }
        }
    };

    let onkeydown = {
        let opened = *is_open;
        let root = root.clone();
        move |event: KeyboardEvent| {
            let is_field = browser::focus_is_in("[type=range], select, textarea");
            match (event.key().as_str(), root.cast::<Element>()) {
                ("Escape", _) if opened => close(),
                (key @ ("ArrowDown" | "ArrowUp"), Some(root)) if opened && !is_field => {
                    browser::focus_next(&root, FOCUSABLE_SELECTOR, key == "ArrowDown");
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
                tabindex={(!props.is_tab_stop).then_some("-1")}
                aria-label={props.name.clone()} aria-expanded={is_open.to_string()}>
                { props.label.clone() }
            </button>
            if *is_open {
                <div class="menu" onclick={choose}>{ props.children.clone() }</div>
            }
        </div>
    }
}

/// Closes the menu when the pointer is pressed, or the focus moves, outside `root`.
fn close_on_outside_events(root: &Element, is_open: &UseStateHandle<bool>) -> [EventListener; 2] {
    ["pointerdown", "focusin"].map(|kind| {
        let root = root.clone();
        let is_open = is_open.clone();
        EventListener::new(&browser::document(), kind, move |event| {
            if !browser::is_within(event, &root) {
                is_open.set(false);
            }
        })
    })
}

/// Builder for a menu item.
pub struct MenuItem {
    icon: Icon,
    text: AttrValue,
    description: &'static str,
    note: AttrValue,
    is_current: bool,
}

impl MenuItem {
    pub fn new(icon: Icon, text: impl Into<AttrValue>) -> MenuItem {
        MenuItem {
            icon,
            text: text.into(),
            description: "",
            note: AttrValue::default(),
            is_current: false,
        }
    }

    /// Adds a description below the label.
    pub fn with_description(self, about: &'static str) -> MenuItem {
        MenuItem { description: about, ..self }
    }

    /// Adds a short note on the right, such as a duration or a shortcut.
    pub fn with_note(self, aside: impl Into<AttrValue>) -> MenuItem {
        MenuItem { note: aside.into(), ..self }
    }

    /// Marks the item as the current one.
    pub fn with_current(self, is_current: bool) -> MenuItem {
        MenuItem { is_current, ..self }
    }

    /// Renders the item as a button, which is disabled if there is no callback.
    pub fn into_button(self, onclick: impl Into<Option<Callback<MouseEvent>>>) -> Html {
        let onclick = onclick.into();
        html! {
            <button type="button" class="item" disabled={onclick.is_none()} {onclick}
                aria-current={self.is_current.then_some("true")}>{ self.render_content() }</button>
        }
    }

    /// Renders the item as a link to a route.
    pub fn into_link(self, hash: &str) -> Html {
        html! {
            <a class="item" href={format!("#{hash}")} aria-current={self.is_current.then_some("true")}>
                { self.render_content() }
            </a>
        }
    }

    fn render_content(&self) -> Html {
        html! {
            <>
                { self.icon.html() }
                <span>
                    { self.text.clone() }if !self.description.is_empty() { <small>{ self.description }</small> }
                </span>
                if !self.note.is_empty() {
                    <small class="aside">{ self.note.clone() }</small>
                }
            </>
        }
    }
}

/// Renders a segmented control: a row of buttons, one of which is selected. It translates the options.
pub fn segmented_control<T: Clone + PartialEq + 'static>(
    name: &'static str,
    options: impl IntoIterator<Item = (T, &'static str)>,
    chosen: &T,
    choose: &Callback<T>,
) -> Html {
    let segment = |(value, word): (T, &'static str)| {
        let is_chosen = (value == *chosen).to_string();
        let onclick = choose.reform(move |_: MouseEvent| value.clone());
        html! {
            <button type="button" data-segment={word} aria-pressed={is_chosen} {onclick}>{ translate(word) }</button>
        }
    };
    html! { <div class="segments" role="group" aria-label={name}>{ for options.into_iter().map(segment) }</div> }
}

/// Renders a labelled on/off switch.
pub fn render_switch(name: &'static str, is_on: bool, set: &Callback<bool>) -> Html {
    let onclick = set.reform(move |_: MouseEvent| !is_on);
    html! {
        <button type="button" class="toggle" role="switch" aria-checked={is_on.to_string()} {onclick}>{ name }</button>
    }
}
