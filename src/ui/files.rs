//! Files that somebody chooses or drops, and those that the page saves.

use gloo_timers::callback::Timeout;
use js_sys::{Array, ArrayBuffer, Promise, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, DataTransfer, File, FileList, FileSystemDirectoryEntry, FileSystemEntry,
    FileSystemFileEntry, TextDecoder, TextDecoderOptions,
};

use super::browser;

/// By then a browser has begun to save a file.
const SAVED_MS: u32 = 60_000;

/// A file's content, of a text or of bytes.
pub fn blob(mime: &str, part: &JsValue) -> Option<Blob> {
    let kind = web_sys::BlobPropertyBag::new();
    kind.set_type(mime);
    let parts = Array::of1(part);
    Blob::new_with_buffer_source_sequence_and_options(&parts, &kind).ok()
}

/// Lets the browser save something as a file.
pub fn save(name: &str, blob: &Blob) {
    let Ok(url) = web_sys::Url::create_object_url_with_blob(blob) else { return };
    let anchor = browser::document().create_element("a");
    if let Ok(anchor) = anchor
        && let Some(anchor) = anchor.dyn_ref::<web_sys::HtmlAnchorElement>()
    {
        anchor.set_href(&url);
        anchor.set_download(name);
        anchor.click();
    }
    // Safari takes hold of it some time after the click. A refusal only keeps it in memory.
    let forget = move || _ = web_sys::Url::revoke_object_url(&url);
    Timeout::new(SAVED_MS, forget).forget();
}

/// The text of a file, in whichever encoding it was saved.
pub async fn text_of(file: &File) -> Result<String, String> {
    let bytes = JsFuture::from(file.array_buffer()).await;
    let text = bytes.and_then(|bytes| decoded(&bytes.unchecked_into()));
    text.map_err(|_| "the browser could not read the file".to_string())
}

/// Returns the content of a file.
pub async fn bytes_of(file: &File) -> Result<Vec<u8>, String> {
    let bytes = JsFuture::from(file.array_buffer()).await;
    bytes
        .map(|bytes| Uint8Array::new(&bytes).to_vec())
        .map_err(|_| "the browser could not read the file".to_string())
}

/// A mark at the beginning tells UTF-8 and UTF-16 apart. What is neither comes from an older editor.
fn decoded(bytes: &ArrayBuffer) -> Result<String, JsValue> {
    let begin = Uint8Array::new(bytes);
    let encoding = match (begin.get_index(0), begin.get_index(1)) {
        (0xff, 0xfe) => "utf-16le",
        (0xfe, 0xff) => "utf-16be",
        _ => "utf-8",
    };
    let strict = TextDecoderOptions::new();
    strict.set_fatal(true);
    let decoder = TextDecoder::new_with_label_and_options(encoding, &strict)?;
    decoder
        .decode_with_buffer_source(bytes)
        .or_else(|_| TextDecoder::new_with_label("windows-1252")?.decode_with_buffer_source(bytes))
}

/// Lets the browser save a text as a file.
pub fn save_text(name: &str, mime: &str, text: &str) {
    blob(mime, &JsValue::from_str(text)).iter().for_each(|blob| save(name, blob));
}

// ---- many files ----

/// The files that were chosen, each with its path in the folder if a folder was.
pub fn chosen(files: &FileList) -> Vec<(String, File)> {
    let path = |file: &File| {
        let path = js_sys::Reflect::get(file, &"webkitRelativePath".into()).ok();
        let path = path.and_then(|path| path.as_string()).filter(|path| !path.is_empty());
        path.unwrap_or_else(|| file.name())
    };
    let files = (0..files.length()).filter_map(|place| files.get(place));
    files.map(|file| (path(&file), file)).collect()
}

/// What was dropped: folders and files, or, from some programs, files alone. The browser forgets it when the event is
/// over.
pub fn dropped(data: &DataTransfer) -> (Vec<FileSystemEntry>, Vec<(String, File)>) {
    let items = data.items();
    let entry = |place| items.get(place)?.webkit_get_as_entry().ok()?;
    let entries: Vec<FileSystemEntry> = (0..items.length()).filter_map(entry).collect();
    let files = data.files().filter(|_| entries.is_empty());
    (entries, files.map_or_else(Vec::new, |files| chosen(&files)))
}

/// The files among these entries and in their folders, each with its path. What cannot be read is left out.
pub async fn files_in(mut entries: Vec<FileSystemEntry>) -> Vec<(String, File)> {
    let mut files = Vec::new();
    while let Some(entry) = entries.pop() {
        if let Some(file) = entry.dyn_ref::<FileSystemFileEntry>() {
            let read = Promise::new(&mut |done, failed| {
                file.file_with_callback_and_callback(&done, &failed);
            });
            let path = entry.full_path().trim_start_matches('/').to_string();
            let file = JsFuture::from(read).await.ok().and_then(|file| file.dyn_into().ok());
            files.extend(file.map(|file| (path, file)));
        } else if let Some(folder) = entry.dyn_ref::<FileSystemDirectoryEntry>() {
            let reader = folder.create_reader();
            // A browser tells some at a time, and at the end none.
            loop {
                let read = Promise::new(&mut |done, failed| {
                    let _ = reader.read_entries_with_callback_and_callback(&done, &failed);
                });
                let some = JsFuture::from(read).await.map(Array::unchecked_from_js);
                let some = some.unwrap_or_default();
                if some.length() == 0 {
                    break;
                }
                entries.extend(some.iter().filter_map(|entry| entry.dyn_into().ok()));
            }
        }
    }
    files
}
