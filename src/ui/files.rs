//! Reading chosen or dropped files, and saving files.

use std::borrow::Cow;

use gloo_timers::callback::Timeout;
use js_sys::{Array, Promise, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, DataTransfer, File, FileList, FileSystemDirectoryEntry, FileSystemEntry,
    FileSystemFileEntry,
};

use faultline_sim::language::translate;
use faultline_sim::tr;

use super::browser;
use super::chunk::{AnyChunk, LOAD_ERROR_MESSAGE, chunk};

chunk!(DECODER: fn(&[u8]) -> Cow<'_, str> = faultline_encoding::decode_text, in encodings);

/// Delay in milliseconds after which a download has certainly started, so that its URL can be revoked.
const REVOKE_DELAY_MS: u32 = 60_000;

/// Maximum size in bytes of a file that is read as a program. A stricter limit applies when the program is run.
const MAX_PROGRAM_FILE_BYTES: f64 = 1e6;

/// Wraps a string or a byte array in a `Blob` with the given MIME type.
pub fn create_blob(mime: &str, part: &JsValue) -> Option<Blob> {
    let kind = web_sys::BlobPropertyBag::new();
    kind.set_type(mime);
    let parts = Array::of1(part);
    Blob::new_with_buffer_source_sequence_and_options(&parts, &kind).ok()
}

/// Downloads a blob as a file.
pub fn download_blob(name: &str, blob: &Blob) {
    let Ok(url) = web_sys::Url::create_object_url_with_blob(blob) else { return };
    let anchor = browser::document().create_element("a");
    if let Ok(anchor) = anchor
        && let Some(anchor) = anchor.dyn_ref::<web_sys::HtmlAnchorElement>()
    {
        anchor.set_href(&url);
        anchor.set_download(name);
        anchor.click();
    }

    // Revoke the URL after a delay, because Safari reads the blob some time after the click. If revoking fails, the
    // only consequence is that the blob stays in memory.
    let forget = move || _ = web_sys::Url::revoke_object_url(&url);
    Timeout::new(REVOKE_DELAY_MS, forget).forget();
}

/// Reads a file as text.
pub async fn read_text(file: &File) -> Result<String, String> {
    let bytes = read_bytes(file).await?;
    if !DECODER.fetch().await {
        return Err(translate(LOAD_ERROR_MESSAGE).into());
    }
    Ok(DECODER.get()(&bytes).into())
}

/// Returns whether a file's name is that of a Python program.
pub fn is_program(file: &File) -> bool {
    file.name().to_lowercase().ends_with(".py")
}

/// Reads a file as the text of a program, unless the file is far too large to be a program.
pub async fn read_program(file: &File) -> Result<String, String> {
    if file.size() > MAX_PROGRAM_FILE_BYTES {
        return Err(tr!("the file is too large for a program").into());
    }
    read_text(file).await.map(|text| text.replace("\r\n", "\n"))
}

/// Reads a file as bytes.
pub async fn read_bytes(file: &File) -> Result<Vec<u8>, String> {
    let bytes = JsFuture::from(file.array_buffer()).await;
    bytes
        .map(|bytes| Uint8Array::new(&bytes).to_vec())
        .map_err(|_| tr!("the browser could not read the file").to_string())
}

/// Downloads text as a file.
pub fn download_text(name: &str, mime: &str, text: &str) {
    create_blob(mime, &JsValue::from_str(text)).iter().for_each(|blob| download_blob(name, blob));
}

// ---- multiple files ----

/// Returns the chosen files. Each is paired with its relative path if a folder was chosen, and otherwise with its name.
pub fn selected_files(files: &FileList) -> Vec<(String, File)> {
    let path = |file: &File| {
        let path = js_sys::Reflect::get(file, &"webkitRelativePath".into()).ok();
        let path = path.and_then(|path| path.as_string()).filter(|path| !path.is_empty());
        path.unwrap_or_else(|| file.name())
    };
    let files = (0..files.length()).filter_map(|index| files.get(index));
    files.map(|file| (path(&file), file)).collect()
}

/// Returns the dropped items as file system entries, or as plain files if the source provides no entries. Call this
/// during the event: the browser clears the data afterwards.
pub fn dropped_items(data: &DataTransfer) -> (Vec<FileSystemEntry>, Vec<(String, File)>) {
    let items = data.items();
    let entry = |index| items.get(index)?.webkit_get_as_entry().ok()?;
    let entries: Vec<FileSystemEntry> = (0..items.length()).filter_map(entry).collect();
    let files = data.files().filter(|_| entries.is_empty());
    (entries, files.map_or_else(Vec::new, |files| selected_files(&files)))
}

/// Lists the files in these entries recursively, each with its path. Skips entries that cannot be read.
pub async fn list_files(mut entries: Vec<FileSystemEntry>) -> Vec<(String, File)> {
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
            // `readEntries` returns the entries in batches, and an empty batch at the end.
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
