//! Somebody without a plan plays with the page: by pointer (`?fuzz=SEED`) or by keys (`?fuzzboard=SEED`),
//! as PhET's simulations are tried out. Whatever they do, nothing may fail.
//!
//! What they do comes from the seed alone: its *n*th act has the *n*th draw. What it meets depends on how
//! far a run has come that plays meanwhile. `data-fuzzed` of the document's root counts the acts.

use gloo_timers::callback::Interval;
use js_sys::{Array, Function, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlDialogElement, HtmlElement};

use faultline_play::link::pairs;
use faultline_sim::rng::{Purpose, Rng};

use super::browser;
use super::keys::{Chord, MAP};

/// How long an act takes, in milliseconds: as long as a picture on the screen.
const PACE_MS: u32 = 16;

/// What can be operated.
const OPERABLE: &str =
    "button:not(:disabled), select, input, textarea, summary, [tabindex='0'], [role=button]";

/// What leaves the page, or files behind, is left alone.
const LEFT_ALONE: &str =
    "a[href], input[type=file], .share button:not([role=tab]), .print, .share-preview";

/// Texts for fields, some of which mean something.
const TEXTS: [&str; 6] = ["", "0", "-1", "99999999999999999999", "crash leader", "<b>é\u{202e}"];

/// What somebody plays with.
#[derive(Clone, Copy)]
enum Hand {
    Pointer,
    Keys,
}

/// Begins to play as a place in the page asks.
pub fn begin(place: &str) {
    let (_, query) = place.split_once('?').unwrap_or_default();
    for (name, value) in pairs(query) {
        let hand = match name.as_str() {
            "fuzz" => Hand::Pointer,
            "fuzzboard" => Hand::Keys,
            _ => continue,
        };
        play(hand, value.parse().unwrap_or_default());
    }
}

/// Plays until the page is left, or has failed.
fn play(hand: Hand, seed: u64) {
    let mut acts = 0;
    let act = move || {
        if browser::find(".failed").is_some() {
            return;
        }
        let mut rng = Rng::new(seed, Purpose::Outside(hand as u64), acts);
        // What the page does not have now cannot be touched: then this act is none.
        let _ = match hand {
            Hand::Pointer => point(&mut rng),
            Hand::Keys => press(&mut rng),
        };
        acts += 1;
        browser::set_root("data-fuzzed", Some(&acts.to_string()));
    };
    Interval::new(PACE_MS, act).forget();
}

// ---- by pointer ----

/// A click or a drag, as often on something that can be operated as anywhere.
fn point(rng: &mut Rng) -> Option<()> {
    let from = if rng.below(2) == 0 { anywhere(rng) } else { middle(&any(rng)?) };
    let element = at(from)?;
    if is_left_alone(&element) {
        return None;
    }
    pointer(&element, "pointerover", from);
    pointer(&element, "pointermove", from);
    pointer(&element, "pointerdown", from);
    let mut to = from;
    for _ in 0..rng.below(4) {
        to = anywhere(rng);
        pointer(&at(to)?, "pointermove", to);
    }
    pointer(&at(to)?, "pointerup", to);
    if to == from {
        click(&element, rng);
    }
    Some(())
}

fn anywhere(rng: &mut Rng) -> (i32, i32) {
    let root = browser::document().document_element();
    let (width, height) = root.map_or((1, 1), |root| (root.client_width(), root.client_height()));
    let mut draw = |length: i32| rng.below(length.unsigned_abs().into()) as i32;
    (draw(width), draw(height))
}

/// Something that can be operated, whether or not it can be seen.
fn any(rng: &mut Rng) -> Option<Element> {
    let all = browser::document().query_selector_all(OPERABLE).ok()?;
    all.item(rng.below(all.length().into()) as u32)?.dyn_into().ok()
}

fn middle(element: &Element) -> (i32, i32) {
    let place = element.get_bounding_client_rect();
    ((place.x() + place.width() / 2.0) as i32, (place.y() + place.height() / 2.0) as i32)
}

fn at((x, y): (i32, i32)) -> Option<Element> {
    browser::document().element_from_point(x as f32, y as f32)
}

fn is_left_alone(element: &Element) -> bool {
    element.closest(LEFT_ALONE).ok().flatten().is_some()
}

fn pointer(element: &Element, kind: &str, (x, y): (i32, i32)) {
    let buttons = i32::from(kind != "pointerup");
    let about = [("clientX", x), ("clientY", y), ("buttons", buttons)];
    tell(element, "PointerEvent", kind, about.map(|(name, value)| (name, value.into())));
}

/// Lets the element hear of something: an event of this class, and what it says about itself. False if the
/// page took it for itself.
fn tell<const N: usize>(
    element: &Element,
    class: &str,
    kind: &str,
    about: [(&str, JsValue); N],
) -> bool {
    let said = Object::new();
    let all = [("bubbles", JsValue::TRUE), ("cancelable", JsValue::TRUE)].into_iter().chain(about);
    for (name, value) in all {
        // An object of our own takes everything.
        let _ = Reflect::set(&said, &name.into(), &value);
    }
    let event = Reflect::get(&browser::window(), &class.into()).and_then(|class| {
        Reflect::construct(class.unchecked_ref::<Function>(), &Array::of2(&kind.into(), &said))
    });
    // Every browser knows these classes.
    event.is_ok_and(|event| element.dispatch_event(event.unchecked_ref()).unwrap_or_default())
}

/// What a browser does at a click by itself, and what a person does with what opens then.
fn click(element: &Element, rng: &mut Rng) {
    let pointed = element.closest(OPERABLE).ok().flatten();
    let pointed = pointed.unwrap_or_else(|| element.clone());
    if let Some(element) = pointed.dyn_ref::<HtmlElement>() {
        // Refused only by what cannot have the focus.
        let _ = element.focus();
    }
    tell(element, "MouseEvent", "click", []);
    fill(&pointed, rng);
}

/// Chooses or enters something, if that is what the element is for.
fn fill(element: &Element, rng: &mut Rng) {
    let set = |name: &str, value: JsValue| Reflect::set(element, &name.into(), &value).is_ok();
    let done = match element.tag_name().as_str() {
        "SELECT" => {
            let count = element.query_selector_all("option").map_or(0, |options| options.length());
            set("selectedIndex", JsValue::from(rng.below(count.into()) as u32))
        }
        "INPUT" if element.get_attribute("type").as_deref() == Some("range") => {
            set("value", JsValue::from(rng.below(2_000) as u32))
        }
        "INPUT" if !element.matches("[type=checkbox], [type=radio]").unwrap_or_default() => {
            set("value", JsValue::from_str(TEXTS[rng.below(TEXTS.len() as u64) as usize]))
        }
        _ => false,
    };
    if done {
        for kind in ["input", "change"] {
            tell(element, "Event", kind, []);
        }
    }
}

// ---- by keys ----

/// Keys that the browser, too, does something with.
const PLAIN: [&str; 7] =
    [" ", "Enter", "Escape", "ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown"];

/// Goes on to something that can be operated, or presses a key on what has the focus.
fn press(rng: &mut Rng) -> Option<()> {
    if rng.below(3) == 0 {
        return any(rng)?.dyn_ref::<HtmlElement>()?.focus().ok();
    }
    let element = browser::focused()?;
    if rng.below(2) == 0 {
        let chords: Vec<&Chord> = MAP.iter().flat_map(|binding| binding.keys).collect();
        let chord = chords[rng.below(chords.len() as u64) as usize];
        key_down(&element, chord.key, [chord.shift, chord.control, chord.alt]);
        return Some(());
    }
    let key = PLAIN[rng.below(PLAIN.len() as u64) as usize];
    if key_down(&element, key, [false; 3]) && !is_left_alone(&element) {
        // What the page does not take, the browser does.
        match key {
            " " | "Enter" => click(&element, rng),
            "Escape" => browser::find("dialog[open]")?.dyn_ref::<HtmlDialogElement>()?.close(),
            _ => {}
        }
    }
    Some(())
}

/// Presses a key with or without shift, control and alt. False if the page took it for itself.
fn key_down(element: &Element, key: &str, [shift, control, alt]: [bool; 3]) -> bool {
    // The keyboard map names a key by its letter or by its place; whichever it is, it will do.
    let about = [
        ("key", key.into()),
        ("code", key.into()),
        ("shiftKey", shift.into()),
        ("ctrlKey", control.into()),
        ("altKey", alt.into()),
    ];
    tell(element, "KeyboardEvent", "keydown", about)
}
