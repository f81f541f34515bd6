//! Reading chosen or dropped files, and saving files.

use std::borrow::Cow;

use gloo_timers::callback::Timeout;
use js_sys::{Array, Promise, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    Blob, DragEvent, Event, File, FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry,
    HtmlInputElement,
};
use yew::{Callback, TargetCast};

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

/// A file that the user has chosen or dropped.
pub struct ChosenFile {
    /// The path from the chosen folder, or else the file's name.
    pub path: String,
    /// `None` if the browser has refused the file or its folder.
    file: Option<File>,
}

impl ChosenFile {
    /// Reads the file, or fails with `too_large` if it has more than `limit` bytes.
    pub async fn read(&self, limit: u64, too_large: &str) -> Result<Vec<u8>, String> {
        match &self.file {
            Some(file) if file.size() > limit as f64 => Err(too_large.into()),
            Some(file) => read_bytes(file).await,
            None => Err(tr!("the browser could not read the file").into()),
        }
    }
}

/// Takes the files of the input that has fired an event. It is emptied, so that a corrected file with the same name fires
/// another.
pub fn take_chosen_files(event: &Event) -> Vec<ChosenFile> {
    let input: HtmlInputElement = event.target_unchecked_into();
    let chosen = |file: File| {
        let path = js_sys::Reflect::get(&file, &"webkitRelativePath".into()).ok();
        let path = path.and_then(|path| path.as_string()).filter(|path| !path.is_empty());
        ChosenFile { path: path.unwrap_or_else(|| file.name()), file: Some(file) }
    };

    let list = input.files();
    let files = list.iter().flat_map(|list| (0..list.length()).filter_map(|at| list.get(at)));
    let files = files.map(chosen).collect();
    input.set_value("");
    files
}

/// Takes the files and folders of a drop, so that nothing else handles it, and passes on all files in them. A drop of
/// text is left alone.
pub fn take_dropped_files(event: &DragEvent, receive: Callback<Vec<ChosenFile>>) {
    let Some(items) = event.data_transfer().map(|it| it.items()) else { return };
    let mut files = Vec::new();
    let mut folders = Vec::new();
    for item in (0..items.length()).filter_map(|index| items.get(index)) {
        match item.webkit_get_as_entry().ok().flatten().filter(FileSystemEntry::is_directory) {
            Some(folder) => folders.push(folder),
            None => files.extend(item.get_as_file().ok().flatten()),
        }
    }
    if files.is_empty() && folders.is_empty() {
        return;
    }

    event.prevent_default();
    event.stop_propagation();
    spawn_local(async move {
        let files = files.into_iter().map(|it| ChosenFile { path: it.name(), file: Some(it) });
        receive.emit(files.chain(list_files(folders).await).collect());
    });
}

/// Lists the files in these entries recursively. Chromium has no globals for their classes, so `instanceof` fails there.
async fn list_files(mut entries: Vec<FileSystemEntry>) -> Vec<ChosenFile> {
    let mut files = Vec::new();
    while let Some(entry) = entries.pop() {
        let path = entry.full_path().trim_start_matches('/').to_string();
        if entry.is_directory() {
            match read_folder(entry.unchecked_ref()).await {
                Some(inside) => entries.extend(inside),
                None => files.push(ChosenFile { path, file: None }),
            }
        } else {
            let read = Promise::new(&mut |done, failed| {
                let entry: &FileSystemFileEntry = entry.unchecked_ref();
                entry.file_with_callback_and_callback(&done, &failed);
            });
            let file = JsFuture::from(read).await.ok().map(JsCast::unchecked_into);
            files.push(ChosenFile { path, file });
        }
    }
    files
}

async fn read_folder(folder: &FileSystemDirectoryEntry) -> Option<Vec<FileSystemEntry>> {
    let reader = folder.create_reader();
    let mut entries = Vec::new();

    // `readEntries` returns the entries in batches, and an empty batch at the end.
    loop {
        let read = Promise::new(&mut |done, failed| {
            let _ = reader.read_entries_with_callback_and_callback(&done, &failed);
        });
        let batch: Array = Array::unchecked_from_js(JsFuture::from(read).await.ok()?);
        if batch.length() == 0 {
            return Some(entries);
        }
        entries.extend(batch.iter().map(JsCast::unchecked_into));
    }
}
