//! A UI fuzzer, modelled on the fuzzer in PhET's simulations. It sends random pointer input (`?fuzz=SEED`) or key input
//! (`?fuzzboard=SEED`), none of which may crash the page.
//!
//! The input depends only on the seed and the action's index. Which element receives the input also depends on timing,
//! since the run may be playing. The root element's `data-fuzzed` attribute counts the actions.

use gloo_timers::callback::Interval;
use js_sys::{Array, Function, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlDialogElement, HtmlElement};

use faultline_play::share::link::pairs;
use faultline_sim::rng::{Purpose, Rng};

use super::browser;
use super::keys::{BINDINGS, Chord};

/// Interval between actions in milliseconds: about one frame.
const ACTION_INTERVAL_MS: u32 = 16;

/// Selector of interactive elements.
const INTERACTIVE_SELECTOR: &str =
    "button:not(:disabled), select, input, textarea, summary, [tabindex='0'], [role=button]";

/// Selector of the elements to avoid, because they leave the page or create files.
const AVOIDED_SELECTOR: &str =
    "a[href], input[type=file], .share button:not([role=tab]), .print, .share-preview, .languages";

/// Values to type into fields; some are valid.
const FIELD_VALUES: [&str; 6] =
    ["", "0", "-1", "99999999999999999999", "crash leader", "<b>é\u{202e}"];

/// The input device to simulate.
#[derive(Clone, Copy)]
enum Device {
    Pointer,
    Keys,
}

/// Starts the fuzzers that a URL hash requests.
pub fn start(hash: &str) {
    let (_, query) = hash.split_once('?').unwrap_or_default();
    for (name, value) in pairs(query) {
        let device = match name.as_str() {
            "fuzz" => Device::Pointer,
            "fuzzboard" => Device::Keys,
            _ => continue,
        };
        run_fuzzer(device, value.parse().unwrap_or_default());
    }
}

/// Sends input until the page is closed or crashes.
fn run_fuzzer(device: Device, seed: u64) {
    let mut acts = 0;
    let act = move || {
        if browser::query_selector(".failed").is_some() {
            return;
        }

        let mut rng = Rng::new(seed, Purpose::Outside(device as u64), acts);
        // If the target does not exist right now, the action does nothing.
        let _ = match device {
            Device::Pointer => click_or_drag(&mut rng),
            Device::Keys => press_random_key(&mut rng),
        };
        acts += 1;
        browser::set_root_attribute("data-fuzzed", Some(&acts.to_string()));
    };

    Interval::new(ACTION_INTERVAL_MS, act).forget();
}

// ---- pointer ----

/// Clicks or drags, starting on an interactive element half of the time and at a random point otherwise.
fn click_or_drag(rng: &mut Rng) -> Option<()> {
    let from = if rng.below(2) == 0 { random_point(rng) } else { center(&random_element(rng)?) };
    let element = element_at(from)?;
    if is_avoided(&element) {
        return None;
    }

    dispatch_pointer(&element, "pointerover", from);
    dispatch_pointer(&element, "pointermove", from);
    dispatch_pointer(&element, "pointerdown", from);

    let mut to = from;
    for _ in 0..rng.below(4) {
        to = random_point(rng);
        dispatch_pointer(&element_at(to)?, "pointermove", to);
    }

    dispatch_pointer(&element_at(to)?, "pointerup", to);
    if to == from {
        click(&element, rng);
    }
    Some(())
}

fn random_point(rng: &mut Rng) -> (i32, i32) {
    let root = browser::document().document_element();
    let (width, height) = root.map_or((1, 1), |root| (root.client_width(), root.client_height()));
    let mut draw = |length: i32| rng.below(length.unsigned_abs().into()) as i32;
    (draw(width), draw(height))
}

/// Returns a random interactive element, which may be hidden.
fn random_element(rng: &mut Rng) -> Option<Element> {
    let all = browser::document().query_selector_all(INTERACTIVE_SELECTOR).ok()?;
    all.item(rng.below(all.length().into()) as u32)?.dyn_into().ok()
}

fn center(element: &Element) -> (i32, i32) {
    let rect = element.get_bounding_client_rect();
    ((rect.x() + rect.width() / 2.0) as i32, (rect.y() + rect.height() / 2.0) as i32)
}

fn element_at((x, y): (i32, i32)) -> Option<Element> {
    browser::document().element_from_point(x as f32, y as f32)
}

fn is_avoided(element: &Element) -> bool {
    element.closest(AVOIDED_SELECTOR).ok().flatten().is_some()
}

fn dispatch_pointer(element: &Element, kind: &str, (x, y): (i32, i32)) {
    let buttons = i32::from(kind != "pointerup");
    let properties = [("clientX", x), ("clientY", y), ("buttons", buttons)];
    dispatch_event(
        element,
        "PointerEvent",
        kind,
        properties.map(|(name, value)| (name, value.into())),
    );
}

/// Dispatches an event with the given class, type and properties. Returns `false` if a handler prevented the default
/// action.
fn dispatch_event<const N: usize>(
    element: &Element,
    class: &str,
    kind: &str,
    properties: [(&str, JsValue); N],
) -> bool {
    let init = Object::new();
    let all =
        [("bubbles", JsValue::TRUE), ("cancelable", JsValue::TRUE)].into_iter().chain(properties);
    for (name, value) in all {
        // Setting a property of a plain object cannot fail.
        let _ = Reflect::set(&init, &name.into(), &value);
    }

    let event = Reflect::get(&browser::window(), &class.into()).and_then(|class| {
        Reflect::construct(class.unchecked_ref::<Function>(), &Array::of2(&kind.into(), &init))
    });

    // Every browser has these event classes.
    event.is_ok_and(|event| element.dispatch_event(event.unchecked_ref()).unwrap_or_default())
}

/// Simulates a click: focuses the element, dispatches the event, and enters a value if the element is a field.
fn click(element: &Element, rng: &mut Rng) {
    let pointed = element.closest(INTERACTIVE_SELECTOR).ok().flatten();
    let pointed = pointed.unwrap_or_else(|| element.clone());
    if let Some(element) = pointed.dyn_ref::<HtmlElement>() {
        // Fails only if the element is not focusable.
        let _ = element.focus();
    }
    dispatch_event(element, "MouseEvent", "click", []);
    fill_random_value(&pointed, rng);
}

/// Gives a random value to a select, a slider or a text field. Ignores other elements.
fn fill_random_value(element: &Element, rng: &mut Rng) {
    let set = |name: &str, value: JsValue| Reflect::set(element, &name.into(), &value).is_ok();
    let done = match element.tag_name().as_str() {
        "SELECT" => {
            let count = element.query_selector_all("option").map_or(0, |options| options.length());
            set("selectedIndex", JsValue::from(rng.below(count.into()) as u32))
        }
        "INPUT" if element.get_attribute("type").as_deref() == Some("range") => {
            set("value", JsValue::from(rng.below(2_000) as u32))
        }
        "INPUT" if !element.matches("[type=checkbox], [type=radio]").unwrap_or_default() => set(
            "value",
            JsValue::from_str(FIELD_VALUES[rng.below(FIELD_VALUES.len() as u64) as usize]),
        ),
        _ => false,
    };

    if done {
        for kind in ["input", "change"] {
            dispatch_event(element, "Event", kind, []);
        }
    }
}

// ---- keyboard ----

/// Keys that have a default action in the browser.
const DEFAULT_ACTION_KEYS: [&str; 7] =
    [" ", "Enter", "Escape", "ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown"];

/// Focuses a random interactive element, or presses a key on the focused element.
fn press_random_key(rng: &mut Rng) -> Option<()> {
    if rng.below(3) == 0 {
        return random_element(rng)?.dyn_ref::<HtmlElement>()?.focus().ok();
    }

    let element = browser::focused_element()?;
    if rng.below(2) == 0 {
        let chords: Vec<&Chord> = BINDINGS.iter().flat_map(|binding| binding.keys).collect();
        let chord = chords[rng.below(chords.len() as u64) as usize];
        key_down(&element, chord.key, [chord.shift, chord.control, chord.alt]);
        return Some(());
    }

    let key = DEFAULT_ACTION_KEYS[rng.below(DEFAULT_ACTION_KEYS.len() as u64) as usize];
    if key_down(&element, key, [false; 3]) && !is_avoided(&element) {
        // Synthetic events have no default action, so simulate what the browser would do for this key.
        match key {
            " " | "Enter" => click(&element, rng),
            "Escape" => {
                browser::query_selector("dialog[open]")?.dyn_ref::<HtmlDialogElement>()?.close()
            }
            _ => {}
        }
    }
    Some(())
}

/// Presses a key with the given modifiers. Returns `false` if a handler prevented the default action.
fn key_down(element: &Element, key: &str, [shift, control, alt]: [bool; 3]) -> bool {
    // A shortcut is matched by either the event's `key` or its `code`, so set both.
    let properties = [
        ("key", key.into()),
        ("code", key.into()),
        ("shiftKey", shift.into()),
        ("ctrlKey", control.into()),
        ("altKey", alt.into()),
    ];
    dispatch_event(element, "KeyboardEvent", "keydown", properties)
}
