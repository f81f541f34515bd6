//! Reads CSV and TSV files, including exports of online forms.

use csv::ReaderBuilder;

use super::{Document, DocumentSource, markup};
use faultline_course::lesson::submission::text::has_submission;

/// The start of the header of each table that Faultline writes. These tables are recognized and skipped, because they
/// may be in the same folder as the submissions.
const OUTPUT_TABLE_HEADERS: [&str; 3] =
    ["name,task,seed of the name,", "name,id,attempts,", "task,question,answered,"];

/// The cells of a table.
#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    pub separator: u8,
    pub rows: Vec<Vec<String>>,
    /// The number of the line on which each row begins, counted from 1.
    pub lines: Vec<usize>,
}

impl Table {
    /// Parses a table, choosing the separator that splits its first rows most consistently.
    pub fn read(text: &str) -> Table {
        let file = text.trim_start_matches('\u{feff}');
        let text = file
            .strip_prefix("sep=")
            .and_then(|rest| rest.split_once('\n'))
            .map_or(file, |(_, rest)| rest);

        let rows = |separator: u8| {
            let reader = ReaderBuilder::new()
                .delimiter(separator)
                .has_headers(false)
                .flexible(true)
                .from_reader(text.as_bytes());
            reader.into_records().flatten()
        };

        let fit = |separator: &u8| {
            let widths: Vec<usize> = rows(*separator).take(20).map(|row| row.len()).collect();
            let percent = |width: usize| {
                widths.iter().filter(|it| **it == width).count() * 100 / widths.len()
            };
            widths.iter().filter(|width| **width > 1).map(|&width| (percent(width), width)).max()
        };

        let separator = b"\t;,".iter().copied().max_by_key(fit).unwrap_or(b',');
        let mut table = Table { separator, rows: Vec::new(), lines: Vec::new() };
        let line_starts: Vec<(usize, usize)> = line_starts(file).collect();
        for row in rows(separator) {
            // A row's position lies before any empty lines above it.
            let offset = row.position().map_or(0, |it| it.byte() as usize);
            let offset = offset + file.len() - text.len();
            let index = line_starts.partition_point(|(start, _)| *start < offset);

            table.lines.push(line_starts.get(index).map_or(1, |(_, line)| *line));
            table.rows.push(row.iter().map(str::to_string).collect());
        }
        table
    }

    /// Returns a table with one column, which has this header and then each line of a text that is not blank.
    pub(crate) fn of_lines(header: &str, text: &str) -> Table {
        let mut table = Table { separator: b',', rows: vec![vec![header.into()]], lines: vec![1] };
        for (start, line) in line_starts(text) {
            let cell = text[start..].split(['\r', '\n']).next().unwrap_or_default();
            let cell = cell.trim().trim_matches('"');
            if !cell.is_empty() {
                table.rows.push(vec![cell.into()]);
                table.lines.push(line);
            }
        }
        table
    }
}

/// Returns the byte offset and the number of each line that is not empty. Lines may end with LF, CR or both.
fn line_starts(text: &str) -> impl Iterator<Item = (usize, usize)> {
    let mut line = 1;
    let mut previous = b'\n';
    text.bytes().enumerate().filter_map(move |(offset, byte)| {
        let before = std::mem::replace(&mut previous, byte);
        if byte == b'\r' || byte == b'\n' && before != b'\r' {
            line += 1;
        }

        let is_start = b"\r\n".contains(&before) && !b"\r\n".contains(&byte);
        is_start.then_some((offset, line))
    })
}

pub(crate) fn is_email_address(cell: &str) -> bool {
    cell.split_once('@').is_some_and(|(user, host)| !user.is_empty() && host.contains('.'))
        && !cell.trim().contains(char::is_whitespace)
}

/// Returns a document for each row below the header.
pub(crate) fn documents_from_form_rows(source: &DocumentSource, text: &str) -> Vec<Document> {
    // Ignore Faultline's own output, including an empty file to which that output is about to be written.
    if text.is_empty() && source.id.is_empty()
        || OUTPUT_TABLE_HEADERS.iter().any(|header| text.starts_with(header))
    {
        return Vec::new();
    }

    let rows = Table::read(text).rows;
    let filled =
        |row: &[String]| row.iter().filter(|cell| cell.contains(char::is_alphanumeric)).count();
    let texts: Vec<String> = rows.iter().map(|row| markup::extract_text(&row.join("\n"))).collect();
    let Some(first) = texts.iter().position(|text| has_submission(text)) else {
        return source.single_document(Err("this table contains no submission".into()));
    };

    // This file is a plain submission that merely has a `.csv` or `.tsv` extension. Splitting it into rows would break
    // the submission apart.
    if !texts[first].to_lowercase().contains("[digest")
        && rows.iter().all(|row| row.len() <= 3)
        && first == 0
    {
        return source.single_document(Ok(text.into()));
    }

    let widest = rows[..first].iter().map(|row| filled(row)).max().unwrap_or_default();
    let header = rows[..first].iter().position(|row| {
        filled(row) >= widest.min(2) && !row.iter().any(|cell| is_email_address(cell))
    });

    let below = rows.iter().zip(texts).enumerate().skip(header.map_or(0, |index| index + 1));
    below
        .filter(|(_, (row, _))| filled(row) > 0)
        .map(|(index, (row, text))| {
            let id = row
                .iter()
                .find(|cell| !source.is_upload() && is_email_address(cell))
                .map_or_else(|| source.id.clone(), |it| it.trim().to_lowercase());
            let place = format!("{}, row {}", source.place, index + 1);
            Document { source: DocumentSource { place, id, ..source.clone() }, text: Ok(text) }
        })
        .collect()
}
