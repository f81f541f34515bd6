//! The folder with one language's PO files.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::fs;
use std::path::{Path, PathBuf};

use faultline_language::{Catalogue, Message, placeholders};
use ferrocat_po::{Header, MsgStr, PoFile, PoItem, SerializeOptions, stringify_po};

use crate::plural;
use crate::read::{decode, key_of, parse, read};

/// The messages of each PO file, by its name without the extension.
pub type Templates = BTreeMap<String, Vec<Message>>;

/// Makes Poedit and Weblate check placeholders in braces.
const BRACE_FLAG: &str = "python-brace-format";

fn error_in(path: &Path, error: impl Display) -> String {
    format!("{}: {error}", path.display())
}

fn read_files(folder: &Path) -> Result<BTreeMap<PathBuf, Vec<u8>>, String> {
    let entries = fs::read_dir(folder).map_err(|error| error_in(folder, error))?;
    let paths = entries.flatten().map(|entry| entry.path());
    let read = |path: PathBuf| {
        Ok((path.clone(), fs::read(&path).map_err(|error| error_in(&path, error))?))
    };
    paths
        .filter(|path| path.extension().is_some_and(|extension| extension == "po"))
        .map(read)
        .collect()
}

/// Reads all PO files in a folder. An entry for English text that has since changed is merely never looked up.
///
/// # Errors
///
/// Lists the broken entries, or names the first broken file.
pub fn load(folder: &Path) -> Result<Catalogue, String> {
    let mut catalogue = Catalogue::default();
    let mut problems = Vec::new();
    for (path, bytes) in read_files(folder)? {
        let translation = read(&bytes).map_err(|problem| error_in(&path, problem))?;
        problems.extend(translation.problems.iter().map(|problem| error_in(&path, problem)));
        translation.apply_to(&mut catalogue);
    }
    if problems.is_empty() { Ok(catalogue) } else { Err(problems.join("\n")) }
}

/// Rewrites a language's files for the current messages. A translation follows its message into another file. If the
/// message is gone, the translation is kept as an obsolete entry.
///
/// # Errors
///
/// Fails if a file cannot be read or written. Nothing is written if a file is broken.
pub fn update(folder: &Path, language: &str, templates: &Templates) -> Result<(), String> {
    fs::create_dir_all(folder).map_err(|error| error_in(folder, error))?;
    let mut files = BTreeMap::new();
    let mut earlier = BTreeMap::new();
    for (path, bytes) in read_files(folder)? {
        let mut file = decode(&bytes)
            .and_then(|text| parse(&text))
            .map_err(|problem| error_in(&path, problem))?;
        let translated =
            file.items.drain(..).filter(|item| item.msgstr.iter().any(|form| !form.is_empty()));
        earlier.extend(translated.map(|item| (key_of(&item), (path.clone(), item))));
        files.insert(path, file);
    }

    let blank = files.values().next().cloned().unwrap_or_else(|| new_file(language));
    for (name, messages) in templates {
        let file = files.entry(folder.join(format!("{name}.po"))).or_insert_with(|| blank.clone());
        let forms = form_count(file).unwrap_or(2);
        for message in messages {
            let item = earlier
                .remove(&message.fingerprint())
                .map_or_else(|| PoItem::new(forms), |(_, item)| item);
            file.items.push(with_message(item, message));
        }
    }

    for (path, item) in earlier.into_values() {
        files.entry(path).or_default().items.push(PoItem { obsolete: true, ..item });
    }

    let options = SerializeOptions::default().with_fold_length(0);
    files.iter().try_for_each(|(path, file)| {
        fs::write(path, stringify_po(file, &options)).map_err(|error| error_in(path, error))
    })
}

fn form_count(file: &PoFile) -> Option<usize> {
    let header = file.headers.iter().find(|header| header.key == "Plural-Forms")?;
    Some(usize::from(plural::table(&header.value)?.into_iter().max()?) + 1)
}

fn new_file(language: &str) -> PoFile {
    let headers = [
        ("Project-Id-Version", "Faultline"),
        ("Language", &language.replace('-', "_")),
        ("MIME-Version", "1.0"),
        ("Content-Type", "text/plain; charset=UTF-8"),
        ("Content-Transfer-Encoding", "8bit"),
        ("Plural-Forms", plural::ENGLISH),
    ];

    let headers =
        headers.map(|(key, value)| Header { key: key.into(), value: value.into() }).into();
    PoFile { headers, ..PoFile::default() }
}

fn with_message(mut item: PoItem, message: &Message) -> PoItem {
    let optional = |text: &String| (!text.is_empty()).then(|| text.clone());
    item.msgid.clone_from(&message.english);
    item.msgctxt = optional(&message.context);
    item.msgid_plural = optional(&message.plural);
    item.extracted_comments = message.note.lines().map(String::from).collect();
    item.obsolete = false;

    if item.msgstr.is_empty() && item.msgid_plural.is_some() {
        item.msgstr = MsgStr::plural(vec![String::new(); item.nplurals]);
    }

    let is_checkable = message.plural.is_empty() && placeholders(&message.english).next().is_some();
    if is_checkable && !item.flags.iter().any(|flag| flag == BRACE_FLAG) {
        item.flags.push(BRACE_FLAG.into());
    }
    item
}
