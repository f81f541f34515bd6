//! Converts the files that a teacher receives into plain text: one document per file, email or form row.

mod archive;
mod mail;
mod markup;
pub(crate) mod table;
pub(crate) mod uploader;

use serde::{Deserialize, Serialize};

use faultline_encoding::decode_text;

use faultline_course::lesson::is_lesson;
use faultline_course::lesson::submission::{InvalidSubmission, Submission, find_in_plain};
use uploader::{Platform, Uploader, is_sakai_boilerplate};

/// Maximum size of an input file, in bytes.
pub const FILE_MAX: u64 = 256 << 20;

/// The error message for a file larger than [`FILE_MAX`].
pub const FILE_TOO_LARGE: &str = "the file is larger than 256 MiB: split it";

/// Maximum total unpacked size of the archives in one file, in bytes.
const UNPACKED_MAX: usize = 512 << 20;

/// Maximum nesting depth of archives and emails.
const DEPTH_MAX: usize = 4;

/// One file, email or form row.
#[derive(Clone, Debug, PartialEq)]
pub struct Document {
    pub source: DocumentSource,
    /// The document's text, or the reason why it could not be read.
    pub text: Result<String, String>,
}

/// The origin of a document.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct DocumentSource {
    /// The file and the location within it: `forms.csv, row 3`.
    pub place: String,
    /// The student's platform id or email address. Empty if neither is known.
    pub id: String,
    /// The student's name according to the platform or the email. Empty if unknown.
    pub name: String,
}

impl DocumentSource {
    /// Returns the source of a file, including the student if the path follows a platform's naming scheme.
    pub fn from_path(path: &str) -> DocumentSource {
        let (name, id) = match Uploader::of_path(path) {
            Some(Uploader { platform: Platform::Canvas, number, .. }) => ("", number),
            Some(Uploader { name, number, .. }) => (name, number),
            None => ("", ""),
        };
        DocumentSource { place: path.into(), id: id.into(), name: name.into() }
    }

    /// Returns the source of a nested file. The nested file belongs to the same student as the enclosing file, unless
    /// `path` identifies another student. Inside a student's upload, the student chose the paths, so they
    /// identify nobody.
    fn nested(&self, path: &str) -> DocumentSource {
        let own = DocumentSource::from_path(path);
        let place = format!("{}/{path}", self.place);
        if own.id.is_empty() || self.is_upload() {
            DocumentSource { place, ..self.clone() }
        } else {
            DocumentSource { place, ..own }
        }
    }

    /// Returns whether the file is certain to be a student's upload to a platform.
    fn is_upload(&self) -> bool {
        Uploader::with_number(&self.place, &self.id)
            .is_some_and(|it| it.platform != Platform::Canvas)
    }

    fn single_document(&self, text: Result<String, String>) -> Vec<Document> {
        vec![Document { source: self.clone(), text }]
    }
}

/// Returns whether a path names a hidden file or a file in a hidden folder. Such files are not submissions.
pub fn is_hidden_path(path: &str) -> bool {
    let is_hidden = |part: &str| part.starts_with('.') && !matches!(part, "." | "..");
    path.split(['/', '\\']).any(|part| is_hidden(part) || part == "__MACOSX")
}

/// Returns the documents in a file. The result is empty only if Faultline or a platform has written the file.
pub(crate) fn read_documents(path: &str, bytes: &[u8]) -> Vec<Document> {
    let source = DocumentSource::from_path(path);
    if bytes.len() as u64 > FILE_MAX {
        return source.single_document(Err(FILE_TOO_LARGE.into()));
    }

    let mut documents =
        DocumentReader { unpack_budget: UNPACKED_MAX, depth: 0 }.read(&source, bytes);
    documents.retain(|Document { source, text }| {
        !text.as_ref().is_ok_and(|text| is_sakai_boilerplate(&source.place, text))
    });
    documents
}

/// Returns every submission in a text, which may be an email or HTML. Quoted duplicates are skipped.
pub fn find(text: &str) -> Vec<Result<Submission, InvalidSubmission>> {
    let texts =
        read_documents("", text.as_bytes()).into_iter().filter_map(|document| document.text.ok());
    find_in_plain(&texts.collect::<Vec<_>>().join("\n"))
}

/// Returns the text of a lesson that the teacher has saved as plain text, or in a word processor.
pub fn read_lesson_file(path: &str, bytes: &[u8]) -> Result<String, String> {
    let plain = decode_text(bytes);
    if is_lesson(&plain) {
        return Ok(plain.into());
    }

    // An archive of submissions is named by mistake, and may contain a student's lesson.
    match read_documents(path, bytes).pop().filter(|it| it.source.place == path).map(|it| it.text) {
        Some(Ok(text)) if is_lesson(&text) => Ok(text),
        Some(Err(why)) => Err(why),
        Some(Ok(_)) | None => Err("a lesson begins with `lesson` and its title".into()),
    }
}

/// Tracks the remaining size budget and the nesting depth while one file is read.
struct DocumentReader {
    unpack_budget: usize,
    depth: usize,
}

impl DocumentReader {
    fn read(&mut self, source: &DocumentSource, bytes: &[u8]) -> Vec<Document> {
        if self.depth > DEPTH_MAX {
            return source.single_document(Err(format!(
                "it is nested inside more than {DEPTH_MAX} archives or emails: unpack them"
            )));
        }
        if let Some(why) = unsupported_format_error(bytes) {
            return source.single_document(Err(why.into()));
        }

        self.depth += 1;
        let documents = if bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06") {
            self.read_archive(source, bytes)
        } else if bytes.starts_with(b"\xff\xfe") || bytes.starts_with(b"\xfe\xff") {
            // The mail parser decodes each part of a message itself, but cannot read headers in UTF-16.
            self.read(source, decode_text(bytes).as_bytes())
        } else if let Some(documents) =
            self.read_mails(source, bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes))
        {
            documents
        } else if [".csv", ".tsv"]
            .iter()
            .any(|ending| source.place.to_lowercase().ends_with(ending))
        {
            table::documents_from_form_rows(source, &decode_text(bytes))
        } else {
            source.single_document(Ok(markup::extract_text(&decode_text(bytes))))
        };

        self.depth -= 1;
        documents
    }
}

/// Returns an error message with advice if the file is in a known but unsupported format.
fn unsupported_format_error(bytes: &[u8]) -> Option<&'static str> {
    let formats: [(&[u8], &str); 7] = [
        (b"%PDF", "this is a PDF file: ask for the text, or copy it from the file and paste it"),
        (b"{\\rtf", "this is an RTF file: save it as text or as .docx"),
        (
            b"\xd0\xcf\x11\xe0",
            "this is an old Office or Outlook file: save it as text, .docx or .eml",
        ),
        (b"Rar!\x1a", "this is a RAR archive: unpack it"),
        (b"7z\xbc\xaf", "this is a 7z archive: unpack it"),
        (b"\x89PNG", "this is an image: ask for the text"),
        (b"\xff\xd8\xff", "this is an image: ask for the text"),
    ];

    formats.into_iter().find(|(mark, _)| bytes.starts_with(mark)).map(|(_, why)| why)
}
