//! Reads zip archives, including office documents.

use std::io::{Cursor, Read};

use zip::ZipArchive;
use zip::result::ZipError;

use super::{Document, DocumentReader, DocumentSource, FILE_MAX, is_hidden_path, markup};

/// Maximum number of files in one archive.
const ENTRIES_MAX: usize = 100_000;

const DAMAGED_MESSAGE: &str = "this archive or Word document is damaged: download it again";
const TOO_LARGE_MESSAGE: &str = "it unpacks to more than 256 MiB for one file or 512 MiB in all: unpack it and leave out the large files";

type Archive<'a> = ZipArchive<Cursor<&'a [u8]>>;

impl DocumentReader {
    pub(super) fn read_archive(&mut self, source: &DocumentSource, bytes: &[u8]) -> Vec<Document> {
        let Ok(mut archive) = ZipArchive::new(Cursor::new(bytes)) else {
            return source.single_document(Err(DAMAGED_MESSAGE.into()));
        };
        if archive.len() > ENTRIES_MAX {
            return source.single_document(Err(format!(
                "the archive has more than {ENTRIES_MAX} files: split it"
            )));
        }
        if archive.index_for_name("xl/workbook.xml").is_some() {
            return source.single_document(Err("this is an Excel workbook: save it as CSV".into()));
        }

        let open_document =
            archive.index_for_name("mimetype").and(archive.index_for_name("content.xml"));
        if let Some(index) = archive.index_for_name("word/document.xml").or(open_document) {
            let xml = self.unpack(&mut archive, index);
            return source.single_document(
                xml.and_then(|xml| markup::office_text(&xml).ok_or(DAMAGED_MESSAGE.into())),
            );
        }

        let mut documents = Vec::new();
        let mut is_empty = true;
        for index in 0..archive.len() {
            let path = entry_path(&mut archive, index);
            if path.ends_with('/') || is_hidden_path(&path) {
                continue;
            }

            is_empty = false;
            let inner = source.nested(&path);
            documents.extend(match self.unpack(&mut archive, index) {
                Ok(bytes) => self.read(&inner, &bytes),
                Err(why) => inner.single_document(Err(why)),
            });
        }

        if is_empty {
            source.single_document(Err("the archive is empty".into()))
        } else {
            documents
        }
    }

    /// Decompresses an entry within the size limits, without trusting its declared size.
    fn unpack(&mut self, archive: &mut Archive<'_>, index: usize) -> Result<Vec<u8>, String> {
        let entry = archive.by_index(index).map_err(|error| match error {
            ZipError::UnsupportedArchive(ZipError::PASSWORD_REQUIRED) => {
                "it is protected by a password: unpack it"
            }
            ZipError::UnsupportedArchive(_) => "it is compressed in an unusual way: unpack it",
            _ => DAMAGED_MESSAGE,
        })?;
        let limit = self.unpack_budget.min(FILE_MAX as usize);
        let packed_len = entry.compressed_size();
        if entry.size().max(packed_len) > limit as u64 {
            return Err(TOO_LARGE_MESSAGE.into());
        }

        let mut bytes = Vec::new();
        let result = entry.take(limit as u64 + 1).read_to_end(&mut bytes);
        // Count a failed entry too, so that many failing entries cannot take unbounded time.
        self.unpack_budget =
            self.unpack_budget.saturating_sub(bytes.len().max(packed_len as usize));

        match result {
            Ok(len) if len > limit => Err(TOO_LARGE_MESSAGE.into()),
            Ok(_) => Ok(bytes),
            Err(_) => Err(DAMAGED_MESSAGE.into()),
        }
    }
}

/// Returns the name of an entry. Tries UTF-8 first, because macOS writes UTF-8 names without setting the ZIP format's
/// UTF-8 flag.
fn entry_path(archive: &mut Archive<'_>, index: usize) -> String {
    let name = archive.by_index_raw(index).ok().and_then(|entry| {
        let unicode = str::from_utf8(entry.name_raw()).map(String::from);
        unicode.or_else(|_| entry.name().map(String::from)).ok()
    });
    name.unwrap_or_else(|| format!("file {}", index + 1))
}
