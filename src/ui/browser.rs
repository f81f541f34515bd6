//! Wrappers for browser APIs: URL, events, focus, storage, clipboard and preferences.
//!
//! The browser may deny some calls, such as storage in a third-party frame or the clipboard without permission. The
//! page then continues without the feature.

use std::net::IpAddr;
use std::pin::pin;
use std::task::{Context, Waker};

use std::cell::Cell;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use web_sys::{Document, Element, Event, HtmlDialogElement, HtmlElement, KeyboardEvent, Window};

use faultline_sim::tr;

use crate::link_language;

/// Whether the code runs in a browser. This is false while the build renders the front page as static HTML.
pub const IS_BROWSER: bool = cfg!(target_arch = "wasm32");

pub fn window() -> Window {
    web_sys::window().expect("the page runs in a window")
}

pub fn document() -> Document {
    window().document().expect("a window has a document")
}

pub fn body() -> HtmlElement {
    document().body().expect("the page has a body")
}

// ---- URL ----

/// Returns the part of the URL after `#`, such as `/lab/raft?seed=4`, without its `lang` parameter.
pub fn hash() -> String {
    link_language::split_language(&full_hash()).0
}

/// Returns the whole part of the URL after `#`.
pub fn full_hash() -> String {
    window().location().hash().unwrap_or_default().trim_start_matches('#').to_string()
}

/// Navigates to another route and notifies the [`on_hash_change`] listeners.
pub fn navigate(hash: &str) {
    // Fails only while the page is closing.
    let _ = window().location().set_hash(hash);
}

/// Replaces the hash in the address bar without notifying listeners or adding a history entry.
pub fn replace_hash(hash: &str) {
    let hash = link_language::keep_language(hash);
    let state = history_state().unwrap_or(JsValue::NULL);
    if let Ok(history) = window().history() {
        // Fails if the URL is too long or updates are too frequent. A later call can still succeed.
        let _ = history.replace_state_with_url(&state, "", Some(&format!("#{hash}")));
    }
}

/// Returns the data of the current history entry.
pub fn history_state() -> Option<JsValue> {
    if IS_BROWSER { window().history().ok()?.state().ok() } else { None }
}

/// Sets the data of the current history entry, which the browser keeps across a reload.
pub fn set_history_state(state: &JsValue) {
    // Fails like `replace_hash`.
    let _ = window().history().and_then(|history| history.replace_state(state, ""));
}

/// Like [`replace_hash`], but the browser's Back returns to the previous hash.
pub fn push_hash(hash: &str) {
    let hash = link_language::keep_language(hash);
    if let Ok(history) = window().history() {
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(&format!("#{hash}")));
    }
}

/// Goes to another route in place of the current one, so that Back skips the current one.
pub fn redirect(hash: &str) {
    set_history_state(&JsValue::NULL);
    replace_hash(hash);
    // Neither call fails with a valid name.
    let _ = Event::new("hashchange").and_then(|it| window().dispatch_event(&it));
}

/// Reloads the page.
pub fn reload() {
    // Fails only while the page is closing.
    let _ = window().location().reload();
}

/// Resolves a relative URL such as `#/lab/raft` to an address that the user can copy. It may work only on this computer.
///
/// A page that was opened from a disk has none: its path is useless elsewhere, and usually contains the user's name.
pub fn page_url(relative: &str) -> Result<String, NoPublicUrl> {
    let page = window().location().href().unwrap_or_default();
    let url = web_sys::Url::new_with_base(relative, &page).map_err(|_| NoPublicUrl::File)?;
    if url.protocol() == "file:" { Err(NoPublicUrl::File) } else { Ok(url.href()) }
}

/// Like [`page_url`], for an address that is handed to other people: in a task's link, a QR code, a deck or a printout.
pub fn public_url(relative: &str) -> Result<String, NoPublicUrl> {
    let url = page_url(relative)?;
    let host = window().location().hostname().unwrap_or_default();
    let is_loopback = match host.trim_matches(['[', ']']).parse::<IpAddr>() {
        Ok(address) => address.is_loopback() || address.is_unspecified(),
        Err(_) => host == "localhost" || host.ends_with(".localhost"),
    };
    if is_loopback { Err(NoPublicUrl::Loopback) } else { Ok(url) }
}

/// The reason why there is no [`public_url`].
#[derive(Clone, Copy, PartialEq)]
pub enum NoPublicUrl {
    File,
    Loopback,
}

impl NoPublicUrl {
    /// Returns the explanation for the user, with what to do instead.
    pub fn advice(self) -> &'static str {
        match self {
            NoPublicUrl::File => tr!(
                "Faultline is open from a file on this computer, so it has no address that others can open. Share a file instead, or open Faultline from a website."
            ),
            NoPublicUrl::Loopback => tr!(
                "Faultline is served only to this computer, so others cannot open its address. Share a file instead, or open Faultline from a website."
            ),
        }
    }
}

/// Returns whether this is the full site, which has a landing page per lab, rather than the single-file build. Only the
/// full site links to a web app manifest.
pub fn is_full_site() -> bool {
    query_selector("link[rel=manifest]").is_some()
}

pub fn on_hash_change(handler: impl Fn() + 'static) -> EventListener {
    EventListener::new(&window(), "hashchange", move |_| handler())
}

/// Percent-encodes text for use as a query value.
pub fn percent_encode(text: &str) -> String {
    js_sys::encode_uri_component(text).into()
}

// ---- events ----

/// Listens for `keydown` on the document. The callback may prevent the default action.
pub fn on_keydown(handler: impl Fn(KeyboardEvent) + 'static) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&document(), "keydown", options, move |event| {
        if let Some(key) = event.dyn_ref::<KeyboardEvent>() {
            handler(key.clone());
        }
    })
}

/// Calls back with `true` when the page is hidden, and with `false` when it is shown again.
pub fn on_visibility_change(handler: impl Fn(bool) + 'static) -> EventListener {
    EventListener::new(&document(), "visibilitychange", move |_| handler(document().hidden()))
}

/// Reports an element's size initially and after each change, until the observer is dropped.
pub struct SizeObserver {
    observer: web_sys::ResizeObserver,
    _handler: Closure<dyn FnMut()>,
}

impl SizeObserver {
    pub fn new(element: &Element, handler: impl Fn(f64, f64) + 'static) -> SizeObserver {
        let watched = element.clone();
        let handler = Closure::<dyn FnMut()>::new(move || {
            let (width, height) = client_size(&watched);
            handler(width, height);
        });
        let observer = web_sys::ResizeObserver::new(handler.as_ref().unchecked_ref())
            .expect("the browser has ResizeObserver");
        observer.observe(element);
        SizeObserver { observer, _handler: handler }
    }
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Returns a pointer's position within an element, as fractions of its width and height.
pub fn relative_position(element: &Element, client_x: f64, client_y: f64) -> (f64, f64) {
    let rect = element.get_bounding_client_rect();
    let share = |at: f64, start: f64, length: f64| {
        if length > 0.0 { ((at - start) / length).clamp(0.0, 1.0) } else { 0.0 }
    };
    (share(client_x, rect.left(), rect.width()), share(client_y, rect.top(), rect.height()))
}

/// Listens for window resizes, and invalidates the cached text size.
pub fn on_resize(handler: impl Fn() + 'static) -> EventListener {
    EventListener::new(&window(), "resize", move |_| {
        invalidate_scales();
        handler();
    })
}

/// Returns the viewport's width and height in `rem`.
pub fn viewport_rem() -> (f64, f64) {
    let text = text_scale() * 16.0;
    let (width, height) = match document().document_element() {
        // Do not use `innerWidth`: on a phone, it grows when the content overflows.
        Some(root) => (f64::from(root.client_width()), f64::from(root.client_height())),
        None => (1_280.0, 800.0),
    };
    (width / text, height / text)
}

/// Returns the root font size divided by 16 px. This is 1 unless the user or the theme changes the size.
pub fn text_scale() -> f64 {
    text_and_drawing_scales().0
}

/// Like [`text_scale`], but for text in the stage and the diagram, which a theme may enlarge further.
pub fn drawing_scale() -> f64 {
    text_and_drawing_scales().1
}

thread_local! {
    /// Cached scale factors for text and for drawings. Reading them from the DOM forces a style recalculation, which is
    /// too slow for every frame.
    static CACHED_SCALES: Cell<Option<(f64, f64)>> = const { Cell::new(None) };
}

fn text_and_drawing_scales() -> (f64, f64) {
    let known = CACHED_SCALES.get();
    let (text, drawing) = known.unwrap_or_else(|| {
        let text = root_style_number("font-size").unwrap_or(16.0) / 16.0;
        (text, text * root_style_number("--drawn").unwrap_or(100.0) / 100.0)
    });
    CACHED_SCALES.set(Some((text, drawing)));
    (text, drawing)
}

/// Invalidates the cached scale factors. Call this when the font size may have changed.
pub fn invalidate_scales() {
    CACHED_SCALES.set(None);
}

/// Returns the number in the root element's CSS property `name`, which is a length in pixels or a percentage. Returns
/// `None` unless the number is positive.
fn root_style_number(name: &str) -> Option<f64> {
    style_number(&document().document_element()?, name)
}

/// Like `root_style_number`, for any element.
pub fn style_number(element: &Element, name: &str) -> Option<f64> {
    let style = window().get_computed_style(element).ok().flatten()?;
    let size = style.get_property_value(name).ok()?;
    let number = size.trim().trim_end_matches("px").trim_end_matches('%').parse::<f64>().ok()?;
    (number > 0.0).then_some(number)
}

/// Returns an element's width and height inside its border, in CSS pixels.
pub fn client_size(element: &Element) -> (f64, f64) {
    (f64::from(element.client_width()), f64::from(element.client_height()))
}

/// Returns the monotonic time in milliseconds.
pub fn now_ms() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

// ---- pointer and focus ----

/// Makes the button or diagram under the pointer receive all of the pointer's events, until the pointer is released.
pub fn capture_pointer(event: &web_sys::PointerEvent) {
    if let Some(element) = closest(event, "button, [data-plot]") {
        // Fails only if the pointer is no longer active.
        let _ = element.set_pointer_capture(event.pointer_id());
    }
}

/// Returns the event's target or its nearest ancestor that matches a selector.
pub fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?
}

/// Returns whether an event's target is inside an element.
pub fn is_within(event: &Event, element: &Element) -> bool {
    element.contains(event.target().as_ref().and_then(|target| target.dyn_ref()))
}

/// Focuses the next or previous match of a selector inside `root`, wrapping around at the ends.
pub fn focus_next(root: &Element, selector: &str, forward: bool) {
    let mut all = query_selector_all(root, selector);
    if !forward {
        all.reverse();
    }
    let after =
        all.iter().position(|it| Some(it) == focused_element().as_ref()).map_or(0, |here| here + 1);
    // Skip elements that cannot take the focus because CSS hides them.
    all.iter().cycle().skip(after).take(all.len()).any(try_focus);
}

/// Finds the last element inside `root` that matches a selector, and shifts it horizontally so that it fits in the
/// window.
pub fn fit_into_window(root: &Element, selector: &str) {
    const MARGIN: f64 = 8.0;
    let (Some(element), Some(page)) =
        (query_selector_all(root, selector).pop(), document().document_element())
    else {
        return;
    };

    let rect = element.get_bounding_client_rect();
    let width = f64::from(page.client_width());
    let shift = (width - MARGIN - rect.right()).min(0.0).max(MARGIN - rect.left());
    if let Some(element) = element.dyn_ref::<HtmlElement>()
        && rect.width() < width - 2.0 * MARGIN
    {
        let _ = element.style().set_property("translate", &format!("{shift}px"));
    }
}

/// Reports when an element enters or leaves the viewport, until the observer is dropped.
pub struct VisibilityObserver {
    observer: web_sys::IntersectionObserver,
    _handler: Closure<dyn FnMut(js_sys::Array)>,
}

impl VisibilityObserver {
    pub fn new(element: &Element, handler: impl Fn(bool) + 'static) -> Option<VisibilityObserver> {
        let handler = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
            handler(
                entries
                    .pop()
                    .unchecked_into::<web_sys::IntersectionObserverEntry>()
                    .is_intersecting(),
            );
        });

        let observer = web_sys::IntersectionObserver::new(handler.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(VisibilityObserver { observer, _handler: handler })
    }
}

impl Drop for VisibilityObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Returns whether an event's target is a button or is inside one.
pub fn is_on_button(event: &Event) -> bool {
    closest(event, "button").is_some()
}

/// Returns the focused element.
pub fn focused_element() -> Option<Element> {
    document().active_element()
}

/// Returns whether the focus is inside an element that matches a selector.
pub fn focus_is_in(selector: &str) -> bool {
    focused_element().is_some_and(|element| element.closest(selector).ok().flatten().is_some())
}

/// Returns whether no element has the focus, as happens when the focused element is removed.
pub fn focus_is_lost() -> bool {
    focused_element().is_none_or(|element| element == *body())
}

/// Returns the first element that matches a selector.
pub fn query_selector(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok().flatten()
}

/// Returns all descendants of `root` that match a selector, in document order.
pub fn query_selector_all(root: &Element, selector: &str) -> Vec<Element> {
    let Ok(list) = root.query_selector_all(selector) else { return Vec::new() };
    (0..list.length()).filter_map(|index| list.get(index)?.dyn_into().ok()).collect()
}

/// Focuses the first element that matches a selector. Returns `false` if there is none.
pub fn focus(selector: &str) -> bool {
    let Some(element) =
        query_selector(selector).and_then(|element| element.dyn_into::<HtmlElement>().ok())
    else {
        return false;
    };
    move_focus(|| element.focus().is_ok())
}

thread_local! {
    static IS_MOVING_FOCUS: Cell<bool> = const { Cell::new(false) };
}

/// Runs a function that moves the focus, and marks the events that it causes as the page's own.
pub fn move_focus(run: impl FnOnce() -> bool) -> bool {
    let was_moving = IS_MOVING_FOCUS.replace(true);
    let result = run();
    IS_MOVING_FOCUS.set(was_moving);
    result
}

/// Returns whether the current focus event was caused by the page, and not by the user.
pub fn is_moving_focus() -> bool {
    IS_MOVING_FOCUS.get()
}

/// Focuses an element. Returns `false` if it can no longer take the focus.
pub fn try_focus(element: &Element) -> bool {
    let focused =
        element.dyn_ref::<HtmlElement>().is_some_and(|it| move_focus(|| it.focus().is_ok()));
    focused && element.is_connected() && document().active_element().as_ref() == Some(element)
}

/// Returns whether the focus is in a field that takes keyboard input.
pub fn is_typing() -> bool {
    focus_is_in(
        "input:not([type=checkbox]):not([type=radio]):not([type=range]), textarea, select, .cm-content",
    )
}

/// Returns whether a dialog is open.
pub fn dialog_is_open() -> bool {
    query_selector("dialog[open]").is_some()
}

/// Closes the `<dialog>` that contains an event's target. The browser restores the previous focus.
pub fn close_dialog(event: &Event) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let dialog = target.and_then(|target| target.closest("dialog").ok().flatten());
    if let Some(dialog) = dialog.and_then(|dialog| dialog.dyn_into::<HtmlDialogElement>().ok()) {
        dialog.close();
    }
}

/// Opens a `<dialog>` as a modal, which moves the focus to its `autofocus` field, or else to its heading.
pub fn open_dialog(element: &Element) {
    /// Orca ignores a move of the focus that reaches it together with the page becoming inert.
    const HEADING_DELAY_MS: u32 = 400;

    let Some(dialog) = element.dyn_ref::<HtmlDialogElement>().filter(|it| !it.open()) else {
        return;
    };
    // Fails only if the dialog is not attached to the document.
    move_focus(|| dialog.show_modal().is_ok());

    if !focus_is_in("[autofocus]")
        && let Ok(Some(heading)) = dialog.query_selector("h2")
    {
        let first = focused_element();
        let focus_heading = move || {
            if focused_element() == first {
                let _ = heading.set_attribute("tabindex", "-1");
                try_focus(&heading);
            }
        };
        gloo_timers::callback::Timeout::new(HEADING_DELAY_MS, focus_heading).forget();
    }
}

/// Scrolls the nearest enclosing list or panel until an element is visible, without scrolling the page.
pub fn scroll_into_panel_view(element: &Element) {
    /// Space reserved for a panel's sticky header and footer, in pixels.
    const MARGIN: f64 = 72.0;
    let Some(scroller) = element.closest(".sequence, .panel").ok().flatten() else { return };
    let own = element.get_bounding_client_rect();
    let outer = scroller.get_bounding_client_rect();
    let by =
        (own.bottom() + MARGIN - outer.bottom()).max(0.0).min(own.top() - MARGIN - outer.top());
    scroller.scroll_by_with_x_and_y(0.0, by);
}

// ---- preferences ----

/// Returns whether to reduce motion. The root's `data-motion` attribute overrides the system preference.
pub fn prefers_reduced_motion() -> bool {
    let root = document().document_element();
    if let Some(asked) = root.and_then(|root| root.get_attribute("data-motion")) {
        return asked == "reduce";
    }
    thread_local! {
        static QUERY: Option<web_sys::MediaQueryList> = window()
            .match_media("(prefers-reduced-motion: reduce)")
            .ok()
            .flatten();
    }
    QUERY.with(|query| query.as_ref().is_some_and(|list| list.matches()))
}

/// Returns whether the main pointer is a mouse or a touchpad.
pub fn has_mouse() -> bool {
    window().match_media("(pointer: fine)").ok().flatten().is_some_and(|list| list.matches())
}

/// Returns whether the page was opened as an app, for example from the Home Screen.
pub fn is_standalone() -> bool {
    window().match_media("(display-mode: standalone)").ok().flatten().is_some_and(|it| it.matches())
}

/// Returns a text in a Unicode normalization form, such as `NFC`.
pub fn normalize(text: &str, form: &str) -> String {
    js_sys::JsString::from(text).normalize(form).into()
}

/// Returns an attribute of the root element.
pub fn root_attribute(name: &str) -> Option<String> {
    document().document_element()?.get_attribute(name)
}

/// Sets an attribute of the root element, or removes it if `value` is `None`.
pub fn set_root_attribute(name: &str, value: Option<&str>) {
    let Some(root) = document().document_element() else { return };
    let _ = match value {
        Some(value) => root.set_attribute(name, value),
        None => root.remove_attribute(name),
    };
}

pub fn set_title(title: &str) {
    document().set_title(title);
}

/// Reads a value from local storage. Returns `None` if it is missing or storage is unavailable.
pub fn storage_get(name: &str) -> Option<String> {
    storage()?.get_item(name).ok().flatten()
}

/// Writes a value to local storage, if storage is available.
pub fn storage_set(name: &str, value: &str) {
    try_storage_set(name, value);
}

/// Writes a value to local storage. Returns false if storage is full or unavailable.
pub fn try_storage_set(name: &str, value: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(name, value).is_ok())
}

/// Removes a value from local storage.
pub fn storage_remove(name: &str) {
    if let Some(storage) = storage() {
        let _ = storage.remove_item(name);
    }
}

/// Returns local storage, or `None` in a frame: an embedded page has no preferences.
fn storage() -> Option<web_sys::Storage> {
    if is_in_frame() { None } else { window().local_storage().ok().flatten() }
}

pub fn is_in_frame() -> bool {
    window().parent().ok().flatten().is_none_or(|parent| parent != window())
}

/// Calls back with `true` before the page is printed, and with `false` afterwards.
pub fn on_print(handler: impl Fn(bool) + Clone + 'static) -> [EventListener; 2] {
    let after = handler.clone();
    let before = move |_: &_| {
        handler(true);
        // The browser prints as soon as this returns, whereas Yew would spread a long render over several tasks.
        _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(Waker::noop()));
    };
    [
        EventListener::new(&window(), "beforeprint", before),
        EventListener::new(&window(), "afterprint", move |_| after(false)),
    ]
}

/// Opens the browser's print dialog. Call it from a listener, and not during a component's update, because it renders.
pub fn print() {
    // Does nothing in a sandboxed frame that may not open dialogs.
    let _ = window().print();
}

/// Copies text to the clipboard, then calls `done` with whether that succeeded.
pub fn copy_to_clipboard(text: &str, done: impl FnOnce(bool) + 'static) {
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

/// Returns the URL of a build-specific file. Such files are in the same folder as `boot.js`.
pub fn build_file_url(file: &str) -> String {
    const BOOT: &str = "boot.js";
    let script = query_selector(&format!("script[src$='/{BOOT}']"));
    let source = script.and_then(|script| script.get_attribute("src"));
    let folder = source.as_ref().and_then(|source| source.strip_suffix(BOOT));
    format!("{}{file}", folder.unwrap_or_default())
}

/// Fetches a text file relative to the page. Passes `None` to `done` if the request fails.
pub fn fetch_text(file: &str, done: impl FnOnce(Option<String>) + 'static) {
    let answer = window().fetch_with_str(file);
    wasm_bindgen_futures::spawn_local(async move { done(response_text(answer).await) });
}

/// Returns the text that a `fetch` gives, or `None` if it fails.
pub async fn response_text(answer: js_sys::Promise) -> Option<String> {
    let answer = wasm_bindgen_futures::JsFuture::from(answer).await.ok()?;
    let answer = answer.dyn_into::<web_sys::Response>().ok().filter(web_sys::Response::ok)?;
    let text = wasm_bindgen_futures::JsFuture::from(answer.text().ok()?).await.ok()?;
    text.as_string()
}

/// Returns the value of a named field in the form that contains an event's target.
pub fn field_value(event: &Event, name: &str) -> String {
    find_field(event, name).map(|field| value_property(&field)).unwrap_or_default()
}

/// Sets the value of a named field in the form that contains an event's target.
pub fn set_field_value(event: &Event, name: &str, value: &str) {
    if let Some(field) = find_field(event, name) {
        let _ =
            js_sys::Reflect::set(&field, &JsValue::from_str("value"), &JsValue::from_str(value));
    }
}

/// Finds a named field in the event's form. For a radio group, returns the checked button.
fn find_field(event: &Event, name: &str) -> Option<Element> {
    let form = event.target()?.dyn_into::<Element>().ok()?.closest("form").ok()??;
    let chosen = form.query_selector(&format!("[name={name}]:checked")).ok()?;
    chosen.or(form.query_selector(&format!("[name={name}]")).ok()?)
}

fn value_property(element: &JsValue) -> String {
    let value = js_sys::Reflect::get(element, &JsValue::from_str("value")).ok();
    value.and_then(|value| value.as_string()).unwrap_or_default()
}

/// Returns the value of the field that fired an event.
pub fn target_value(event: &Event) -> String {
    event.target().map(|target| value_property(&target)).unwrap_or_default()
}

/// Returns whether the checkbox that fired an event is checked.
pub fn is_checked(event: &Event) -> bool {
    let target = event.target();
    let checked = target.and_then(|target| {
        js_sys::Reflect::get(&target, &JsValue::from_str("checked")).ok()?.as_bool()
    });
    checked.unwrap_or_default()
}
