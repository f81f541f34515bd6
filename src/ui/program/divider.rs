//! A divider that resizes the editor. It can be dragged, or moved with the arrow keys.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::{
    Html, KeyboardEvent, PointerEvent, Properties, component, html, use_effect_with, use_node_ref,
    use_state_eq,
};

use faultline_sim::tr;

use crate::browser;

/// The distance that an arrow key moves a divider, in percent.
const KEY_STEP_PERCENT: f64 = 5.0;

/// The edge of the editor at which a divider lies.
#[derive(Clone, Copy, PartialEq)]
pub enum Edge {
    /// Between the editor and the picture. Its position is the editor's share of the window's width.
    Side,
    /// Between the editor and the console. Its position is the console's share of the window's height.
    Bottom,
}

#[derive(Properties, PartialEq)]
pub struct DividerProps {
    pub edge: Edge,
}

#[component]
pub fn Divider(&DividerProps { edge }: &DividerProps) -> Html {
    // The name is that of the CSS variable and of the stored setting.
    let (name, label, orientation, keys, (least, usual, most)) = match edge {
        Edge::Side => (
            "--editor-width",
            tr!("Width of the editor"),
            "vertical",
            ["ArrowLeft", "ArrowRight"],
            (30.0, 50.0, 70.0),
        ),
        Edge::Bottom => (
            "--console-height",
            tr!("Height of the print output"),
            "horizontal",
            ["ArrowDown", "ArrowUp"],
            (0.0, 5.0, 40.0),
        ),
    };

    let bounded = move |percent: f64| percent.clamp(least, most).round();
    let position = use_state_eq(|| {
        let stored = browser::storage_get(name)?.parse::<u8>().ok()?;
        Some(bounded(stored.into()))
    });

    use_effect_with(*position, move |position| {
        if let (Some(percent), Some(root)) = (position, browser::document().document_element()) {
            _ = root
                .unchecked_into::<HtmlElement>()
                .style()
                .set_property(name, &percent.to_string());
            browser::storage_set(name, &percent.to_string());
        }
    });

    let element = use_node_ref();
    let current = position.unwrap_or(usual);
    let onpointerdown = {
        let element = element.clone();
        move |event: PointerEvent| {
            event.prevent_default();
            _ = element.cast::<Element>().map(|it| it.set_pointer_capture(event.pointer_id()));
        }
    };

    let onpointermove = {
        let element = element.clone();
        let position = position.clone();
        move |event: PointerEvent| {
            let is_held = element
                .cast::<Element>()
                .is_some_and(|it| it.has_pointer_capture(event.pointer_id()));
            if let Some(percent) = is_held.then(|| pointer_percent(edge, &event)).flatten() {
                position.set(Some(bounded(percent)));
            }
        }
    };

    let onkeydown = move |event: KeyboardEvent| {
        if let Some(index) = keys.iter().position(|key| *key == event.key()) {
            event.prevent_default();
            event.stop_propagation();
            position.set(Some(bounded(current + [-KEY_STEP_PERCENT, KEY_STEP_PERCENT][index])));
        }
    };

    html! {
        <div class="editor-divider" role="separator" tabindex="0" aria-label={label} aria-orientation={orientation}
            aria-valuemin={least.to_string()} aria-valuemax={most.to_string()} aria-valuenow={current.to_string()}
            ref={element} {onpointerdown} {onpointermove} {onkeydown} />
    }
}

/// Returns the position at which a divider lies under the pointer.
fn pointer_percent(edge: Edge, event: &PointerEvent) -> Option<f64> {
    let (width, height) = browser::client_size(&browser::document().document_element()?);
    let share = match edge {
        Edge::Side => f64::from(event.client_x()) / width,
        Edge::Bottom => {
            let console = browser::query_selector(".console")?.get_bounding_client_rect();
            (console.bottom() - f64::from(event.client_y())) / height
        }
    };
    Some(100.0 * share)
}
