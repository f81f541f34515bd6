//! Loads and calls the script of `assets/editor`.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, Response};
use yew::prelude::Callback;

use faultline_play::program::{Mark, marks_as_json};

use crate::browser;

/// The script's file, and the global variable that it defines.
const SCRIPT_FILE: &str = "editor.js";
const GLOBAL_NAME: &str = "faultlineEditor";

/// CodeMirror, while it is attached to an element.
pub struct CodeMirror {
    on_change: Closure<dyn Fn(String)>,
    _run: Closure<dyn Fn()>,
}

fn editor() -> Option<JsValue> {
    Reflect::get(&browser::window(), &GLOBAL_NAME.into()).ok().filter(JsValue::is_object)
}

fn call(method: &str, arguments: &[JsValue]) -> Option<JsValue> {
    let editor = editor()?;
    let function: Function = Reflect::get(&editor, &method.into()).ok()?.unchecked_into();
    function.apply(&editor, &arguments.iter().collect::<Array>()).ok()
}

/// Returns whether the script has run.
pub fn is_loaded() -> bool {
    editor().is_some()
}

/// Downloads and runs the script. Returns whether that has worked.
pub async fn load() -> bool {
    add_script().await.is_ok() && is_loaded()
}

async fn add_script() -> Result<JsValue, JsValue> {
    let (script, url) =
        (browser::document().create_element("script")?, browser::build_file_url(SCRIPT_FILE));
    // The single-file build has no separate files. It serves `fetch` requests itself, and allows inline scripts.
    if url == SCRIPT_FILE {
        let response: Response =
            JsFuture::from(browser::window().fetch_with_str(SCRIPT_FILE)).await?.unchecked_into();
        script.set_text_content(JsFuture::from(response.text()?).await?.as_string().as_deref());
        return browser::body().append_child(&script).map(JsValue::from);
    }
    script.set_attribute("src", &url)?;
    let loaded = Promise::new(&mut |resolve, reject| {
        _ = script.add_event_listener_with_callback("load", &resolve);
        _ = script.add_event_listener_with_callback("error", &reject);
    });
    browser::body().append_child(&script)?;
    JsFuture::from(loaded).await
}

impl CodeMirror {
    /// Shows a text in `parent`. If the editor held the same text before, its cursor and history are kept.
    pub fn attach(
        parent: &Element,
        text: &str,
        changed: Callback<String>,
        run: Callback<()>,
    ) -> CodeMirror {
        let changed = Closure::<dyn Fn(String)>::new(move |text| changed.emit(text));
        let run = Closure::<dyn Fn()>::new(move || run.emit(()));
        call(
            "attach",
            &[parent.into(), text.into(), changed.as_ref().clone(), run.as_ref().clone()],
        );
        CodeMirror { on_change: changed, _run: run }
    }

    /// Replaces the text, in a step that can be undone.
    pub fn set_text(&self, text: &str) {
        call("setText", &[text.into()]);
    }

    pub fn set_marks(&self, marks: &[Mark]) {
        call("setMarks", &[marks_as_json(marks).into()]);
    }

    /// Scrolls to a line, and leaves the focus where it is.
    pub fn reveal(&self, line: usize) {
        call("goToLine", &[(line as u32).into(), false.into()]);
    }

    /// Moves the selected lines one level in or out.
    pub fn indent(&self, is_deeper: bool) {
        call("indent", &[is_deeper.into()]);
    }

    /// Saves the focus and the scroll position for the next [`attach`](CodeMirror::attach).
    pub fn save_view_state(&self) {
        call("remember", &[]);
    }
}

impl Drop for CodeMirror {
    fn drop(&mut self) {
        call("detach", &[self.on_change.as_ref().clone()]);
    }
}
