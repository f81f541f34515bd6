//! Previews PO files over the shipped translation. The report does not use them, so that it stays readable.

use std::cell::RefCell;

use wasm_bindgen_futures::spawn_local;
use web_sys::{File, FileList};
use yew::prelude::*;

use faultline_sim::{language, tr};
use faultline_translation::{FILE_SIZE_MAX, Translation, find_language, pack, read};

use super::{
    CHOSEN, ENGLISH, LanguageChange, Loaded, WANTED, download, downloaded, notify, switch_to,
};
use crate::chunk::{AnyChunk, LOAD_ERROR_MESSAGE, chunk};
use crate::files::read_bytes;
use crate::route::is_framed;
use crate::store;

/// Maximum number of files in a preview.
const FILES_MAX: usize = 200;
/// Maximum number of problems that the report lists.
const PROBLEMS_SHOWN: usize = 100;

chunk! {
    PREVIEW: fn(Vec<File>) = |files| spawn_local(preview(files)), in translation
}

thread_local! {
    /// The name and the content of each previewed file, oldest first.
    static FILES: RefCell<Vec<(String, Translation)>> = const { RefCell::new(Vec::new()) };
}

/// Previews the PO files among these files. Returns whether there are any.
pub fn preview_files(files: &FileList) -> bool {
    let files = (0..files.length()).filter_map(|index| files.get(index));
    let files: Vec<File> =
        files.filter(|file| file.name().to_ascii_lowercase().ends_with(".po")).collect();
    let has_any = !files.is_empty() && !is_framed();
    if has_any && store::may_close_work() {
        spawn_local(async move {
            if PREVIEW.fetch().await {
                PREVIEW.get()(files)
            } else {
                show_report(&[LOAD_ERROR_MESSAGE.into()], None)
            }
        });
    }
    has_any
}

/// Forgets the previewed files, and removes their report.
pub(super) fn forget_files() {
    FILES.take();
    notify(LanguageChange::Report(Html::default()));
}

/// Adds a file to the preview. It replaces an earlier file of that name only if it can be read.
async fn add_file(file: &File) -> Result<(), String> {
    if file.size() > FILE_SIZE_MAX as f64 {
        return Err(format!("a file may have at most {} KiB", FILE_SIZE_MAX >> 10));
    }

    let translation = read(&read_bytes(file).await?).map_err(|problem| problem.to_string())?;
    let name = file.name();
    FILES.with_borrow_mut(|files| {
        files.retain(|(other, _)| *other != name);
        if files.len() >= FILES_MAX {
            return Err(format!("a preview may have at most {FILES_MAX} files"));
        }
        files.push((name, translation));
        Ok(())
    })
}

/// Returns the files that have the language of the newest file, newest first.
fn shown_files(files: &[(String, Translation)], problems: &mut Vec<String>) -> Vec<Translation> {
    let mut shown: Vec<Translation> = Vec::new();
    for (name, file) in files.iter().rev() {
        if shown.first().is_some_and(|newest| newest.language != file.language) {
            problems.push(format!("{name}: not shown, because its language is {}", file.language));
        } else {
            problems.extend(file.problems.iter().map(|it| format!("{name}: {it}")));
            shown.push(file.clone());
        }
    }
    shown
}

async fn preview(files: Vec<File>) {
    let mut problems = Vec::new();
    for file in &files {
        problems.extend(add_file(file).await.err().map(|why| format!("{}: {why}", file.name())));
    }

    let has_new_file = problems.len() < files.len();
    let translations = FILES.with_borrow(|files| shown_files(files, &mut problems));
    let previewed = translations.first().map(|it| it.language.as_str());
    if let Some(name) = previewed
        && has_new_file
    {
        let tag = find_language(name).unwrap_or(ENGLISH);
        let shipped = download(tag).await;
        if shipped.is_none() && tag != ENGLISH {
            problems.push("The rest of this language could not be downloaded.".into());
        }
        let mut catalogue = shipped.map(|it| it.catalogue.clone()).unwrap_or_default();
        translations.iter().rev().for_each(|it| it.apply_to(&mut catalogue));
        CHOSEN.set(Some(Loaded { packed: pack(&catalogue).leak(), catalogue: catalogue.leak() }));
        notify(LanguageChange::Catalogue);
    }

    let translated = translations.iter().map(|it| it.translated).sum();
    show_report(&problems, previewed.map(|name| (name, translated)));
}

/// Shows the report in the learner's own language. `previewed` is the files' language and their number of entries.
fn show_report(problems: &[String], previewed: Option<(&str, usize)>) {
    let onclick = |_: MouseEvent| spawn_local(switch_to(WANTED.get()));
    let catalogue = downloaded(WANTED.get()).map(|it| it.catalogue);
    let report = language::with(catalogue, || {
        let summary = match previewed {
            Some((tag, entries)) => tr!(
                "Previewing {tag}. Translated entries: {entries}. Problems: {count}.",
                count = problems.len()
            ),
            None => tr!("No file could be read.").into(),
        };

        html! {
            <aside
                class="translation-preview notice plain"
                lang={catalogue.map_or(ENGLISH, |it| &it.language)}
                aria-label={tr!("Translation preview")}
            >
                <p role="alert">{ summary }</p>
                <button type="button" class="button small" {onclick}>{ tr!("End the preview") }</button>
                if !problems.is_empty() {
                    <ul lang="en" tabindex="0">
                        { for problems.iter().take(PROBLEMS_SHOWN).map(|it| html! { <li>{ it }</li> }) }
                    </ul>
                }
            </aside>
        }
    });

    notify(LanguageChange::Report(report));
}
