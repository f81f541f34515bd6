//! Collects the messages: the literals of `tr!`, `trn!` and `msg!` in the sources, and those that the labs declare.

use std::collections::BTreeMap;
use std::path::Path;
use std::{fs, io};

use faultline_language::{Message, pieces};
use rustc_lexer::TokenKind;
use walkdir::WalkDir;

use crate::Templates;

/// The file for messages that belong to no lab, or to several.
pub const PAGE: &str = "page";

/// The file for the rules and their reasons, which a language may leave out.
pub const RULES: &str = "rules";

/// The most lines of notes for a message that appears in many places.
const NOTE_LINES_MAX: usize = 3;

/// Returns the messages of each PO file: first the `declared` ones, by file name, then those below the folder `sources`.
///
/// # Errors
///
/// Fails if a source cannot be read.
pub fn templates(
    sources: &Path,
    mut declared: Vec<(String, Vec<Message>)>,
) -> io::Result<Templates> {
    for entry in WalkDir::new(sources).sort_by_file_name() {
        let path = entry?.into_path();
        let place =
            path.strip_prefix(sources).unwrap_or(&path).to_string_lossy().replace('\\', "/");
        if place.ends_with(".rs") && !place.ends_with("tests.rs") && !place.contains("tests/") {
            let lab = place.strip_prefix("labs/").and_then(|rest| rest.split('/').next());
            declared.push((
                lab.unwrap_or(PAGE).into(),
                marked_literals(&fs::read_to_string(&path)?, &place),
            ));
        }
    }

    Ok(without_duplicates(declared))
}

/// Keeps each message in one file, because it has one translation.
pub(crate) fn without_duplicates(mut lists: Vec<(String, Vec<Message>)>) -> Templates {
    lists.sort_by_key(|(file, _)| (file == RULES, file != PAGE));
    let mut unique = Vec::<(&str, Message)>::new();
    let mut positions = BTreeMap::new();
    for (file, messages) in &lists {
        for message in messages.iter().filter(|message| !message.english.trim().is_empty()) {
            let position = *positions.entry(message.fingerprint()).or_insert(unique.len());
            match unique.get_mut(position) {
                None => unique.push((file, message.clone())),
                Some(_) if file == RULES => {}
                Some((home, first)) => {
                    if home != file {
                        *home = PAGE;
                    }
                    if first.note.lines().count() < NOTE_LINES_MAX
                        && !first.note.contains(&message.note)
                    {
                        first.note = format!("{}\n{}", first.note, message.note);
                    }
                }
            }
        }
    }

    let mut templates = Templates::new();
    for (file, message) in unique {
        templates.entry(file.into()).or_default().push(message);
    }
    templates
}

/// Returns the messages in Rust code, up to its tests. Each note has the place, and the `// Translators:` comment if any.
pub(crate) fn marked_literals(code: &str, place: &str) -> Vec<Message> {
    if !["tr!", "trn!", "msg!", "phrase!"].iter().any(|name| code.contains(name)) {
        return Vec::new();
    }

    let tokens = tokens(code);
    let mut messages = Vec::new();
    let mut item = "";
    let mut comment = String::new();
    for start in 0..tokens.len() {
        let (context, one, other) = match &tokens[start..] {
            ["mod", "tests", "{", ..] => break,
            ["fn", name, "(" | "<", ..] | ["const" | "static", name, ":", ..] => {
                item = name;
                continue;
            }
            [line, ..] if line.starts_with("//") => {
                comment += line.trim_start_matches("// Translators:").trim_start_matches('/');
                continue;
            }
            ["tr" | "msg", "!", "(", context, "=", ">", text, ..] => (*context, *text, ""),
            ["tr" | "msg" | "phrase", "!", "(", text, ..] if *text != "[" => ("", *text, ""),
            ["trn" | "phrase", "!", "(", arguments @ ..] => {
                let is_forms =
                    |three: &&[&str]| three[0].starts_with('"') && three[2].starts_with('"');
                arguments
                    .windows(3)
                    .find(is_forms)
                    .map_or(("", "", ""), |three| ("", three[0], three[2]))
            }
            _ => continue,
        };

        let note = format!("{}\n{place}: {item}", std::mem::take(&mut comment));
        let message = Message::new(&text_of(one), note.trim());
        messages.push(message.with_plural(&text_of(other)).in_context(&text_of(context)));
    }
    messages
}

/// Splits code into tokens, without white space and without comments that are not for translators.
fn tokens(mut code: &str) -> Vec<&str> {
    let mut tokens: Vec<&str> = Vec::new();
    for token in rustc_lexer::tokenize(code) {
        let (text, rest) = code.split_at(token.len);
        code = rest;
        let is_kept = match token.kind {
            TokenKind::LineComment => {
                text.starts_with("// Translators:")
                    || tokens.last().is_some_and(|last| last.starts_with("//"))
            }
            kind => !matches!(kind, TokenKind::Whitespace),
        };

        tokens.extend(is_kept.then_some(text));
    }
    tokens
}

/// Returns a string literal's value without formats, so `{share:.1}` becomes `{share}`. Other tokens give no text.
fn text_of(literal: &str) -> String {
    let inside =
        literal.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or_default();
    let mut value = String::new();
    let mut text = String::new();
    rustc_lexer::unescape::unescape_str(inside, &mut |_, character| value.extend(character));

    for piece in pieces(&value) {
        text += piece.text;
        text.extend(
            piece.placeholder.and_then(|it| it.split(':').next()).map(|name| format!("{{{name}}}")),
        );
    }
    text
}
