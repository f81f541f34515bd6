//! Loads the CodeMirror editor script that is built from `assets/editor`, and calls its functions.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, Response};
use yew::prelude::Callback;

use faultline_play::program::{LineMark, marks_as_json};

use crate::browser;

/// File name of the editor's script.
const SCRIPT_FILE: &str = "editor.js";
const GLOBAL_NAME: &str = "faultlineEditor";

/// CodeMirror, while it is attached to an element.
pub struct CodeMirror {
    on_change: Closure<dyn Fn(String)>,
    _on_run: Closure<dyn Fn()>,
}

fn editor_object() -> Option<JsValue> {
    Reflect::get(&browser::window(), &GLOBAL_NAME.into()).ok().filter(JsValue::is_object)
}

fn call_editor_method(method: &str, arguments: &[JsValue]) -> Option<JsValue> {
    let editor = editor_object()?;
    let function: Function = Reflect::get(&editor, &method.into()).ok()?.unchecked_into();
    function.apply(&editor, &arguments.iter().collect::<Array>()).ok()
}

/// Returns whether the script has run.
pub fn is_loaded() -> bool {
    editor_object().is_some()
}

/// Downloads and runs the editor's script. Returns whether it succeeded.
pub async fn load() -> bool {
    add_script().await.is_ok() && is_loaded()
}

async fn add_script() -> Result<JsValue, JsValue> {
    let script = browser::document().create_element("script")?;
    let url = browser::build_file_url(SCRIPT_FILE);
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
    /// Attaches the editor to `parent` and shows `text`. If the editor held the same text before, the cursor position
    /// and the undo history are kept.
    pub fn attach(
        parent: &Element,
        text: &str,
        changed: Callback<String>,
        run: Callback<()>,
    ) -> CodeMirror {
        let changed = Closure::<dyn Fn(String)>::new(move |text| changed.emit(text));
        let run = Closure::<dyn Fn()>::new(move || run.emit(()));
        call_editor_method(
            "attach",
            &[parent.into(), text.into(), changed.as_ref().clone(), run.as_ref().clone()],
        );
        CodeMirror { on_change: changed, _on_run: run }
    }

    /// Replaces the text, in a step that can be undone.
    pub fn set_text(&self, text: &str) {
        call_editor_method("setText", &[text.into()]);
    }

    pub fn set_marks(&self, marks: &[LineMark]) {
        call_editor_method("setMarks", &[marks_as_json(marks).into()]);
    }

    /// Scrolls to a line, and leaves the focus where it is.
    pub fn scroll_to_line(&self, line: usize) {
        call_editor_method("goToLine", &[(line as u32).into(), false.into()]);
    }

    /// Indents the selected lines by one level if `is_deeper` is true, and unindents them otherwise.
    pub fn indent(&self, is_deeper: bool) {
        call_editor_method("indent", &[is_deeper.into()]);
    }

    /// Saves the focus and the scroll position for the next [`attach`](CodeMirror::attach).
    pub fn save_view_state(&self) {
        call_editor_method("remember", &[]);
    }
}

impl Drop for CodeMirror {
    fn drop(&mut self) {
        call_editor_method("detach", &[self.on_change.as_ref().clone()]);
    }
}
