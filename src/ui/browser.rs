//! Every use of the browser: the address, frames, focus, storage, clipboard, preferences.
//!
//! What a browser may refuse (storage in a third-party frame, the clipboard without a permission) is
//! tried and, if refused, done without.

use std::cell::Cell;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use web_sys::{Document, Element, Event, HtmlDialogElement, HtmlElement, KeyboardEvent, Window};

pub fn window() -> Window {
    web_sys::window().expect("the page runs in a window")
}

pub fn document() -> Document {
    window().document().expect("a window has a document")
}

pub fn body() -> HtmlElement {
    document().body().expect("the page has a body")
}

// ---- the address ----

/// What follows `#` in the address: `/lab/raft?seed=4`.
pub fn hash() -> String {
    window().location().hash().unwrap_or_default().trim_start_matches('#').to_string()
}

/// Goes to another place in the page. Listeners of [`on_hash`] hear of it.
pub fn go(hash: &str) {
    // Refused only while the page is being closed.
    let _ = window().location().set_hash(hash);
}

/// Shows another hash in the address bar for the place that the page is at: nobody hears of it, and "back" leads to
/// where it led before.
pub fn show_hash(hash: &str) {
    if let Ok(history) = window().history() {
        // Refused if it is too long, or shown too often: the next one will be taken.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&format!("#{hash}")));
    }
}

/// Loads the page again.
pub fn reload() {
    // Refused only while the page is being closed.
    let _ = window().location().reload();
}

/// The address of the page with another hash.
pub fn address(hash: &str) -> String {
    let href = window().location().href().unwrap_or_default();
    let base = href.split('#').next().unwrap_or_default();
    format!("{base}#{hash}")
}

/// The address of something that lies beside the page.
pub fn beside(path: &str) -> String {
    let page = window().location().href().unwrap_or_default();
    web_sys::Url::new_with_base(path, &page).map_or_else(|_| path.to_string(), |url| url.href())
}

/// Whether this is the site as it is built, with a page for each lab beside it, and not one file alone:
/// only the site can be installed.
pub fn is_site() -> bool {
    find("link[rel=manifest]").is_some()
}

pub fn on_hash(heard: impl Fn() + 'static) -> EventListener {
    EventListener::new(&window(), "hashchange", move |_| heard())
}

/// Text that may stand in a hash after `=`.
pub fn encode(text: &str) -> String {
    js_sys::encode_uri_component(text).into()
}

/// The reverse of [`encode`]; text that is not well encoded stays as it is.
pub fn decode(text: &str) -> String {
    let decoded = js_sys::decode_uri_component(&text.replace('+', " "));
    decoded.map_or_else(|_| text.to_string(), String::from)
}

// ---- events ----

/// Hears every key before the elements do, unless they stop it.
pub fn on_key(heard: impl Fn(KeyboardEvent) + 'static) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&document(), "keydown", options, move |event| {
        if let Some(key) = event.dyn_ref::<KeyboardEvent>() {
            heard(key.clone());
        }
    })
}

/// Hears when the page is hidden or shown again.
pub fn on_visibility(heard: impl Fn(bool) + 'static) -> EventListener {
    EventListener::new(&document(), "visibilitychange", move |_| heard(document().hidden()))
}

/// Calls back when the element's size changes, and once at the beginning. Ends when dropped.
pub struct SizeWatch {
    observer: web_sys::ResizeObserver,
    _heard: Closure<dyn FnMut()>,
}

impl SizeWatch {
    pub fn new(element: &Element, heard: impl Fn(f64, f64) + 'static) -> SizeWatch {
        let watched = element.clone();
        let heard = Closure::<dyn FnMut()>::new(move || {
            let (width, height) = size(&watched);
            heard(width, height);
        });
        let observer = web_sys::ResizeObserver::new(heard.as_ref().unchecked_ref())
            .expect("the browser has ResizeObserver");
        observer.observe(element);
        SizeWatch { observer, _heard: heard }
    }
}

impl Drop for SizeWatch {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Where in an element a pointer is, as shares of its width and height.
pub fn share_in(element: &Element, client_x: f64, client_y: f64) -> (f64, f64) {
    let rect = element.get_bounding_client_rect();
    let share = |at: f64, start: f64, length: f64| {
        if length > 0.0 { ((at - start) / length).clamp(0.0, 1.0) } else { 0.0 }
    };
    (share(client_x, rect.left(), rect.width()), share(client_y, rect.top(), rect.height()))
}

/// Hears when the window changes its size.
pub fn on_resize(heard: impl Fn() + 'static) -> EventListener {
    EventListener::new(&window(), "resize", move |_| {
        measure_again();
        heard();
    })
}

/// The room for the page, in multiples of the text size.
pub fn room() -> (f64, f64) {
    let text = text_unit() * 16.0;
    let (width, height) = match document().document_element() {
        // Not the window's own: on a phone it grows with what does not fit.
        Some(root) => (f64::from(root.client_width()), f64::from(root.client_height())),
        None => (1_280.0, 800.0),
    };
    (width / text, height / text)
}

/// The page's text size in sixteenths: 1 pixel, unless the reader or the theme wants it otherwise.
pub fn text_unit() -> f64 {
    units().0
}

/// The same for the words in stage and diagram, which a theme may want larger than those around.
pub fn drawing_unit() -> f64 {
    units().1
}

thread_local! {
    /// Both units. To ask the browser, it has to bring all styles up to date: too much for each frame.
    static UNITS: Cell<Option<(f64, f64)>> = const { Cell::new(None) };
}

fn units() -> (f64, f64) {
    let known = UNITS.get();
    let (text, drawing) = known.unwrap_or_else(|| {
        let text = root_size("font-size").unwrap_or(16.0) / 16.0;
        (text, text * root_size("--drawn").unwrap_or(100.0) / 100.0)
    });
    UNITS.set(Some((text, drawing)));
    (text, drawing)
}

/// The text may have another size than it had.
pub fn measure_again() {
    UNITS.set(None);
}

/// Returns a positive length or percentage from the styles of the document's root.
fn root_size(name: &str) -> Option<f64> {
    let style = window().get_computed_style(&document().document_element()?).ok().flatten()?;
    let size = style.get_property_value(name).ok()?;
    let number = size.trim().trim_end_matches("px").trim_end_matches('%').parse::<f64>().ok()?;
    (number > 0.0).then_some(number)
}

/// Width and height inside the border, in CSS pixels.
pub fn size(element: &Element) -> (f64, f64) {
    (f64::from(element.client_width()), f64::from(element.client_height()))
}

/// Milliseconds on a clock that never runs back.
pub fn now_ms() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

// ---- pointer and focus ----

/// From now on, all that this pointer does goes to the button or the diagram that it is on, until it is let
/// go.
pub fn hold_pointer(event: &web_sys::PointerEvent) {
    if let Some(element) = closest(event, "button, [data-plot]") {
        // Refused only if the pointer is gone already.
        let _ = element.set_pointer_capture(event.pointer_id());
    }
}

/// Returns the nearest element around an event's target that matches a selector.
pub fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?
}

/// Returns whether an event's target is inside an element.
pub fn is_within(event: &Event, element: &Element) -> bool {
    element.contains(event.target().as_ref().and_then(|target| target.dyn_ref()))
}

/// Moves the focus to the next or the previous match of a selector inside an element, going round at the ends.
pub fn focus_next(root: &Element, selector: &str, forward: bool) {
    let mut all = all(root, selector);
    if !forward {
        all.reverse();
    }
    let after = all.iter().position(|it| Some(it) == focused().as_ref()).map_or(0, |here| here + 1);
    // What a style sheet hides cannot take the focus.
    all.iter().cycle().skip(after).take(all.len()).any(focus_again);
}

/// Shifts the match of a selector inside an element sideways, so that it lies within the window.
pub fn fit_into_window(root: &Element, selector: &str) {
    const MARGIN: f64 = 8.0;
    let (Some(element), Some(page)) = (all(root, selector).pop(), document().document_element())
    else {
        return;
    };
    let (rect, width) = (element.get_bounding_client_rect(), f64::from(page.client_width()));
    let shift = (width - MARGIN - rect.right()).min(0.0).max(MARGIN - rect.left());
    if let Some(element) =
        element.dyn_ref::<HtmlElement>().filter(|_| rect.width() < width - 2.0 * MARGIN)
    {
        let _ = element.style().set_property("translate", &format!("{shift}px"));
    }
}

/// Calls back when an element comes into sight or leaves it. Ends when dropped.
pub struct SightWatch {
    observer: web_sys::IntersectionObserver,
    _heard: Closure<dyn FnMut(js_sys::Array)>,
}

impl SightWatch {
    pub fn new(element: &Element, heard: impl Fn(bool) + 'static) -> Option<SightWatch> {
        let heard = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
            heard(
                entries
                    .pop()
                    .unchecked_into::<web_sys::IntersectionObserverEntry>()
                    .is_intersecting(),
            );
        });
        let observer = web_sys::IntersectionObserver::new(heard.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(SightWatch { observer, _heard: heard })
    }
}

impl Drop for SightWatch {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Whether an event comes from a button, or from what is in one.
pub fn is_on_button(event: &Event) -> bool {
    closest(event, "button").is_some()
}

/// The element that has the focus.
pub fn focused() -> Option<Element> {
    document().active_element()
}

/// Whether the focus is within an element that a selector finds.
pub fn focus_is_in(selector: &str) -> bool {
    focused().is_some_and(|element| element.closest(selector).ok().flatten().is_some())
}

/// Whether nothing has the focus: what had it is gone.
pub fn focus_is_lost() -> bool {
    focused().is_none_or(|element| element == *body())
}

/// The first element that a selector finds.
pub fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok().flatten()
}

/// All elements in another one that a selector finds, in their order.
pub fn all(root: &Element, selector: &str) -> Vec<Element> {
    let Ok(list) = root.query_selector_all(selector) else { return Vec::new() };
    (0..list.length()).filter_map(|place| list.get(place)?.dyn_into().ok()).collect()
}

/// Focuses the first element that a selector finds. False if there is none.
pub fn focus(selector: &str) -> bool {
    let Some(element) = find(selector).and_then(|element| element.dyn_into::<HtmlElement>().ok())
    else {
        return false;
    };
    element.focus().is_ok()
}

/// Focuses an element again. False if it can no longer have the focus.
pub fn focus_again(element: &Element) -> bool {
    let focused = element.dyn_ref::<HtmlElement>().is_some_and(|element| element.focus().is_ok());
    focused && element.is_connected() && document().active_element().as_ref() == Some(element)
}

/// Whether a key pressed now would go into a field.
pub fn is_typing() -> bool {
    focus_is_in("input:not([type=checkbox]):not([type=radio]):not([type=range]), textarea, select")
}

/// Whether a dialog is open.
pub fn dialog_is_open() -> bool {
    find("dialog[open]").is_some()
}

/// Closes the `<dialog>` that an event comes from; the focus goes back to where it was before.
pub fn close_dialog(event: &Event) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let dialog = target.and_then(|target| target.closest("dialog").ok().flatten());
    if let Some(dialog) = dialog.and_then(|dialog| dialog.dyn_into::<HtmlDialogElement>().ok()) {
        dialog.close();
    }
}

/// Opens a `<dialog>` over the page; the focus goes into it.
pub fn open_dialog(element: &Element) {
    if let Some(dialog) = element.dyn_ref::<HtmlDialogElement>()
        && !dialog.open()
    {
        // Refused only if it is not in the page.
        let _ = dialog.show_modal();
    }
}

/// Scrolls the nearest list or panel around an element until that is in sight. The page itself stays where it is.
pub fn scroll_within(element: &Element) {
    /// Room for what sticks to the edges of a panel, in pixels.
    const MARGIN: f64 = 72.0;
    let Some(scroller) = element.closest(".sequence, .panel").ok().flatten() else { return };
    let (own, outer) = (element.get_bounding_client_rect(), scroller.get_bounding_client_rect());
    let by =
        (own.bottom() + MARGIN - outer.bottom()).max(0.0).min(own.top() - MARGIN - outer.top());
    scroller.scroll_by_with_x_and_y(0.0, by);
}

// ---- preferences ----

/// Whether things should not move: as the page was asked, or else as the system says.
pub fn prefers_less_motion() -> bool {
    let root = document().document_element();
    if let Some(asked) = root.and_then(|root| root.get_attribute("data-motion")) {
        return asked == "reduce";
    }
    let query = window().match_media("(prefers-reduced-motion: reduce)");
    query.ok().flatten().is_some_and(|list| list.matches())
}

/// An attribute of the document's root.
pub fn root(name: &str) -> Option<String> {
    document().document_element()?.get_attribute(name)
}

/// Sets or takes away an attribute of the document's root.
pub fn set_root(name: &str, value: Option<&str>) {
    let Some(root) = document().document_element() else { return };
    let _ = match value {
        Some(value) => root.set_attribute(name, value),
        None => root.remove_attribute(name),
    };
}

pub fn set_title(title: &str) {
    document().set_title(title);
}

/// What was kept under this name, if the browser lets us keep anything.
pub fn kept(name: &str) -> Option<String> {
    storage()?.get_item(name).ok().flatten()
}

/// Keeps something on this computer, if the browser lets us.
pub fn keep(name: &str, value: &str) {
    if let Some(storage) = storage() {
        let _ = storage.set_item(name, value);
    }
}

/// Removes what was kept under this name.
pub fn forget(name: &str) {
    if let Some(storage) = storage() {
        let _ = storage.remove_item(name);
    }
}

/// Where things are kept. In somebody else's page nothing is, and nothing is looked at.
fn storage() -> Option<web_sys::Storage> {
    let framed = window().parent().ok().flatten().is_none_or(|parent| parent != window());
    if framed { None } else { window().local_storage().ok().flatten() }
}

/// Hears when the page is about to be printed, and when that is over.
pub fn on_print(heard: impl Fn(bool) + Clone + 'static) -> [EventListener; 2] {
    let after = heard.clone();
    [
        EventListener::new(&window(), "beforeprint", move |_| heard(true)),
        EventListener::new(&window(), "afterprint", move |_| after(false)),
    ]
}

/// Opens the browser's dialog for printing.
pub fn print() {
    // Refused in a frame that may not open dialogs: then nothing happens.
    let _ = window().print();
}

/// Puts a text on the clipboard and says whether that worked.
pub fn copy(text: &str, done: impl FnOnce(bool) + 'static) {
    let navigator = window().navigator();
    let clipboard = js_sys::Reflect::get(&navigator, &JsValue::from_str("clipboard"));
    if !clipboard.is_ok_and(|clipboard| clipboard.is_object()) {
        return done(false);
    }
    let promise = navigator.clipboard().write_text(text);
    wasm_bindgen_futures::spawn_local(async move {
        done(wasm_bindgen_futures::JsFuture::from(promise).await.is_ok());
    });
}

/// The address of a file that belongs to this build alone: it lies beside the script that has started the program.
pub fn of_build(file: &str) -> String {
    const BOOT: &str = "boot.js";
    let script = find(&format!("script[src$='/{BOOT}']"));
    let source = script.and_then(|script| script.get_attribute("src"));
    let folder = source.as_ref().and_then(|source| source.strip_suffix(BOOT));
    format!("{}{file}", folder.unwrap_or_default())
}

/// Fetches a text file that stands beside the page; `None` if it is not there or the network is not.
pub fn fetch_text(file: &str, done: impl FnOnce(Option<String>) + 'static) {
    let answer = window().fetch_with_str(file);
    wasm_bindgen_futures::spawn_local(async move { done(text_of(answer).await) });
}

async fn text_of(answer: js_sys::Promise) -> Option<String> {
    let answer = wasm_bindgen_futures::JsFuture::from(answer).await.ok()?;
    let answer = answer.dyn_into::<web_sys::Response>().ok().filter(web_sys::Response::ok)?;
    let text = wasm_bindgen_futures::JsFuture::from(answer.text().ok()?).await.ok()?;
    text.as_string()
}

/// Puts `new` in the place of a part of a text, as if it were typed: the browser can undo it, and tells of it. Places are
/// in units of UTF-16.
pub fn type_over(
    area: &web_sys::HtmlTextAreaElement,
    replaced: std::ops::Range<usize>,
    new: &str,
    marked: std::ops::Range<usize>,
) {
    let mark = |range: std::ops::Range<usize>| {
        let _ = area.set_selection_range(range.start as u32, range.end as u32);
    };
    mark(replaced);
    if let Some(page) = document().dyn_ref::<web_sys::HtmlDocument>() {
        // There is no other way that keeps what can be undone; every browser has it.
        let command = if new.is_empty() { "delete" } else { "insertText" };
        let _ = page.exec_command_with_show_ui_and_value(command, false, new);
    }
    mark(marked);
}

/// The value of a field, by its name, in the form that an event came from.
pub fn field(event: &Event, name: &str) -> String {
    field_of(event, name).map(|field| value(&field)).unwrap_or_default()
}

/// Gives a field of the form that an event came from another value.
pub fn set_field(event: &Event, name: &str, value: &str) {
    if let Some(field) = field_of(event, name) {
        let _ =
            js_sys::Reflect::set(&field, &JsValue::from_str("value"), &JsValue::from_str(value));
    }
}

/// Of several radio buttons, the one that is chosen.
fn field_of(event: &Event, name: &str) -> Option<Element> {
    let form = event.target()?.dyn_into::<Element>().ok()?.closest("form").ok()??;
    let chosen = form.query_selector(&format!("[name={name}]:checked")).ok()?;
    chosen.or(form.query_selector(&format!("[name={name}]")).ok()?)
}

fn value(of: &JsValue) -> String {
    let value = js_sys::Reflect::get(of, &JsValue::from_str("value")).ok();
    value.and_then(|value| value.as_string()).unwrap_or_default()
}

/// The value of the field that an event came from.
pub fn value_of(event: &Event) -> String {
    event.target().map(|target| value(&target)).unwrap_or_default()
}

/// Whether the box that an event came from is ticked.
pub fn checked(event: &Event) -> bool {
    let target = event.target();
    let checked = target.and_then(|target| {
        js_sys::Reflect::get(&target, &JsValue::from_str("checked")).ok()?.as_bool()
    });
    checked.unwrap_or_default()
}
