//! Connects two parts when a mouse or a pen is dragged from one to the other. A finger scrolls the page instead, so touch and
//! keyboard users have the buttons of the part's form.

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, PointerEvent};

use faultline_sim::NodeId;

use super::DesignContext;
use crate::browser;
use crate::state::Selection;

const PART_SELECTOR: &str = ".stage [data-node]";

/// Marks the part at which a drag began. `design.css` draws the wire from it.
const SOURCE_ATTRIBUTE: &str = "data-wire";

/// Handles drags until the returned listeners are dropped.
pub fn listen(editor: &DesignContext) -> [EventListener; 4] {
    ["pointerdown", "pointermove", "pointerup", "pointercancel"].map(|kind| {
        let editor = editor.clone();
        EventListener::new(&browser::document(), kind, move |event| {
            on_pointer(&editor, kind, event.unchecked_ref());
        })
    })
}

fn on_pointer(editor: &DesignContext, kind: &str, event: &PointerEvent) -> Option<()> {
    let target = browser::closest(event, PART_SELECTOR);
    if kind == "pointerdown" && event.button() == 0 && event.pointer_type() != "touch" {
        // A pen's events would otherwise stay with the part at which it began.
        _ = event.target()?.unchecked_ref::<Element>().release_pointer_capture(event.pointer_id());
        return target?.set_attribute(SOURCE_ATTRIBUTE, "").ok();
    }

    let source = browser::query_selector(&format!("[{SOURCE_ATTRIBUTE}]"))?;
    if kind == "pointermove" && event.buttons() == 1 {
        return point_wire(&source, event);
    }

    source.remove_attribute(SOURCE_ATTRIBUTE).ok()?;
    let from = part_of(&source)?;
    let to = part_of(&target?)?;
    if kind == "pointerup" && from != to {
        let editor = DesignContext { selection: Selection::Node(from), ..editor.clone() };
        let connect = editor.on_change(&format!("connect {to}"));
        // The release also causes a click on the stage, which would deselect the new call.
        Timeout::new(0, move || connect.emit(String::new())).forget();
    }
    Some(())
}

/// Sets the wire's length and angle, so that it leads from the centre of `source` to the pointer.
fn point_wire(source: &Element, event: &PointerEvent) -> Option<()> {
    let area = source.get_bounding_client_rect();
    let x = f64::from(event.client_x()) - area.left() - area.width() / 2.0;
    let y = f64::from(event.client_y()) - area.top() - area.height() / 2.0;
    let style = source.unchecked_ref::<web_sys::HtmlElement>().style();
    style.set_property("--length", &format!("{:.0}px", js_sys::Math::hypot(x, y))).ok()?;
    style.set_property("--angle", &format!("{:.3}rad", js_sys::Math::atan2(y, x))).ok()
}

fn part_of(element: &Element) -> Option<NodeId> {
    NodeId::named(&element.get_attribute("data-node")?).map(NodeId::group)
}
