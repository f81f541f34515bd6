//! Importing a run or a translation that is dropped or pasted anywhere in the page.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{ClipboardEvent, DataTransfer, DragEvent, Event, EventTarget};
use yew::prelude::Callback;

use super::browser;
use super::chunk::{AnyChunk, LOAD_ERROR_MESSAGE};
use super::language::preview_files;
use super::share::{Imported, SHARE};

/// Opens dropped or pasted runs, and passes error messages to `report_error`.
///
/// A player listens on the document. The root component listens on the window, so it receives each event later, and
/// skips the events that a player has already handled.
pub fn listen_for_imports(
    target: &EventTarget,
    report_error: Callback<String>,
) -> [EventListener; 3] {
    let listen_to = |kind: &'static str, handler: Box<dyn Fn(&Event)>| {
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(target, kind, options, move |event| {
            if !event.default_prevented() {
                handler(event);
            }
        })
    };

    let pasted = report_error.clone();
    [
        // Without this, the browser would navigate to the dropped file.
        listen_to("dragover", Box::new(Event::prevent_default)),
        listen_to(
            "drop",
            Box::new(move |event| {
                let data = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer);
                // Let the browser handle text that is dropped into a field.
                handle_transfer(
                    event,
                    data.filter(|data| !targets_text_field(event) || has_file(data)),
                    &report_error,
                );
            }),
        ),
        listen_to(
            "paste",
            Box::new(move |event| {
                let data =
                    event.dyn_ref::<ClipboardEvent>().and_then(ClipboardEvent::clipboard_data);
                handle_transfer(event, data.filter(|_| !browser::is_typing()), &pasted);
            }),
        ),
    ]
}

fn handle_transfer(event: &Event, data: Option<DataTransfer>, report_error: &Callback<String>) {
    if data.as_ref().and_then(DataTransfer::files).is_some_and(|files| preview_files(&files)) {
        return event.prevent_default();
    }
    let Some(imported) = data.as_ref().and_then(read_transfer) else { return };

    event.prevent_default();
    let report_error = report_error.clone();
    spawn_local(async move {
        if SHARE.fetch().await {
            (SHARE.get().import)(imported, report_error)
        } else {
            report_error.emit(LOAD_ERROR_MESSAGE.to_string())
        }
    });
}

fn read_transfer(data: &DataTransfer) -> Option<Imported> {
    let file = data.files().and_then(|files| files.get(0));
    let text = || data.get_data("text/plain").ok().filter(|text| !text.trim().is_empty());
    file.map(Imported::File).or_else(|| text().map(Imported::Text))
}

fn has_file(data: &DataTransfer) -> bool {
    data.files().is_some_and(|files| files.length() > 0)
}

fn targets_text_field(event: &Event) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    target.is_some_and(|target| target.closest("input, textarea").ok().flatten().is_some())
}
