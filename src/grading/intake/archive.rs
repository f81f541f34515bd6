//! Reads zip archives, including office documents.

use std::collections::BTreeSet;
use std::io::{Cursor, ErrorKind, Read};

use zip::ZipArchive;
use zip::read::{ZipFile, read_zipfile_from_stream};
use zip::result::{ZipError, ZipResult};

use super::{Document, DocumentReader, DocumentSource, FILE_MAX, is_hidden_path, markup};

/// Maximum number of files in one archive.
const ENTRIES_MAX: usize = 100_000;

const DAMAGED_MESSAGE: &str = "this archive or Word document is damaged: download it again";
const TOO_LARGE_MESSAGE: &str = "it unpacks to more than 256 MiB for one file or 512 MiB in all: unpack it and leave out the large files";
const UNSUPPORTED_MESSAGE: &str = "it is compressed with a method other than Deflate, such as bzip2: unpack the archive, and grade its folder";
const SAME_NAMES_MESSAGE: &str = "several files in this archive have the same name, and not all could be read: unpack it, and keep each of them";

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
            let xml = self.unpack(archive.by_index(index));
            return source.single_document(
                xml.and_then(|xml| markup::office_text(&xml).ok_or(DAMAGED_MESSAGE.into())),
            );
        }

        let mut files = Vec::new();
        let mut offsets = BTreeSet::new();
        for index in 0..archive.len() {
            let raw = archive.by_index_raw(index).ok();
            offsets.extend(raw.as_ref().map(ZipFile::header_start));
            let path = raw.and_then(|it| entry_path(&it));
            let path = path.unwrap_or_else(|| format!("file {}", index + 1));
            files.extend(self.read_entry(source, &path, archive.by_index(index)));
        }
        if archive.has_duplicate_names() {
            files.splice(..0, self.read_shadowed_entries(source, bytes, &offsets));
        }

        if files.is_empty() {
            source.single_document(Err("the archive is empty".into()))
        } else {
            files.concat()
        }
    }

    /// Reads the entries that do not begin at one of these offsets. An archive's index has only the last of each name.
    fn read_shadowed_entries(
        &mut self,
        source: &DocumentSource,
        bytes: &[u8],
        indexed_offsets: &BTreeSet<u64>,
    ) -> Vec<Vec<Document>> {
        let mut files = Vec::new();
        let mut stream = Cursor::new(bytes);
        for _ in 0..=ENTRIES_MAX {
            let offset = stream.position();
            match read_zipfile_from_stream(&mut stream) {
                Ok(None) => return files,
                Ok(Some(_)) if indexed_offsets.contains(&offset) => {}
                Ok(Some(entry)) => {
                    let path = entry_path(&entry).unwrap_or_default();
                    files.extend(self.read_entry(source, &path, Ok(entry)));
                }
                Err(_) => break,
            }
        }

        files.push(source.single_document(Err(SAME_NAMES_MESSAGE.into())));
        files
    }

    /// Returns the documents of an entry, or `None` for a folder or a hidden file.
    fn read_entry(
        &mut self,
        archive: &DocumentSource,
        path: &str,
        entry: ZipResult<ZipFile<'_, impl Read>>,
    ) -> Option<Vec<Document>> {
        if path.ends_with('/') || is_hidden_path(path) {
            return None;
        }

        let source = archive.nested(path);
        Some(match self.unpack(entry) {
            Ok(bytes) => self.read(&source, &bytes),
            Err(why) => source.single_document(Err(why)),
        })
    }

    /// Decompresses an entry within the size limits, without trusting its declared size.
    fn unpack(&mut self, entry: ZipResult<ZipFile<'_, impl Read>>) -> Result<Vec<u8>, String> {
        let entry = entry.map_err(|error| match error {
            ZipError::UnsupportedArchive(ZipError::PASSWORD_REQUIRED) => {
                "it is protected by a password: unpack it"
            }
            ZipError::UnsupportedArchive(_) => UNSUPPORTED_MESSAGE,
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
            Err(error) if error.kind() == ErrorKind::Unsupported => Err(UNSUPPORTED_MESSAGE.into()),
            Err(_) => Err(DAMAGED_MESSAGE.into()),
        }
    }
}

/// Returns the name of an entry. Tries UTF-8 first, because macOS writes UTF-8 names without setting the ZIP format's
/// UTF-8 flag.
fn entry_path(entry: &ZipFile<'_, impl Read>) -> Option<String> {
    let unicode = str::from_utf8(entry.name_raw()).map(String::from);
    unicode.or_else(|_| entry.name().map(String::from)).ok()
}
