//! Compresses the built site and prints its sizes.

use crate::{landing_pages, single_file, stills};
use anyhow::{Context, Result};
use faultline::labs;
use faultline_build::output::{list_files_recursively, relative_files};
use faultline_build::{editor, font, languages, page};
use faultline_translation::PSEUDO_TAG;
use rayon::prelude::*;
use std::fs;
use std::path::Path;

/// Extensions of files that are already compressed.
const COMPRESSED_EXTENSIONS: &[&str] = &["br", "gz", "png", "jpg", "webp", "woff2", "zip"];

/// The large files of the largest first visit and of a whole visit to Raft, whose sizes browser tests limit.
const MEASURED_FILES: [&str; 7] = [
    "page_bg.wasm",
    "system.wasm",
    "design.wasm",
    "embed.wasm",
    "raft.wasm",
    "inside.wasm",
    "share.wasm",
];

/// Writes a `.br` and a `.gz` beside each file. If `is_for_tests`, the other programs and texts are compressed quickly.
pub fn compress(dist: &Path, is_for_tests: bool) -> Result<()> {
    let files: Vec<_> = list_files_recursively(dist)?
        .into_iter()
        .filter(|file| !has_extension(file, COMPRESSED_EXTENSIONS))
        .filter(|file| !file.ends_with(languages::file_name(PSEUDO_TAG)))
        .collect();

    files.par_iter().with_max_len(1).try_for_each(|file| {
        let bytes = fs::read(file)?;
        // The single file is compressed data in base 85, on which Brotli gains almost nothing over gzip.
        if !file.ends_with(single_file::HTML_FILE_NAME) {
            let is_quick = is_for_tests
                && has_extension(file, &["wasm", "txt"])
                && !MEASURED_FILES.iter().any(|name| file.ends_with(name));
            let quality = if is_quick { compress::QUICK } else { compress::BEST };
            let packed = compress::brotli(&bytes, quality, has_extension(file, &["wasm"]))?;
            fs::write(file.with_added_extension("br"), packed)?;
        }

        Ok(fs::write(file.with_added_extension("gz"), compress::gzip(&bytes)?)?)
    })
}

/// Prints the size of each program file, and the total download for each kind of first visit.
pub fn print_size_report(dist: &Path, program: &str, parts: &[String]) -> Result<()> {
    println!("{:<40}{:>10}{:>10}{:>10}", "bytes", "raw", "gzip", "brotli");
    let sizes_of = |file: &str| raw_and_compressed_sizes(&dist.join(file));
    let in_program = |file: &String| sizes_of(&format!("{program}/{file}"));
    let part = |name: &str| in_program(&format!("{name}.wasm"));
    let page = sizes_of("index.html")?;
    let mut start = page;

    // Skip the compressed copies. Also skip sources and catalogues (`txt`), because they load on demand, and the
    // prerendered pages (`html`), because a visit needs only one such page.
    let own = |file: &&String| !has_extension(file, &["br", "gz", "txt", "html"]);
    let still = |name: &str| in_program(&stills::file_name(name));
    for file in relative_files(&dist.join(program))?.iter().filter(own) {
        print_row(file, in_program(file)?);
        let is_part = parts.iter().any(|part| *part == file.trim_end_matches(".wasm"));
        // The initial download excludes the editor, the font (a lab plays before the font arrives) and the worker
        // script (only long jobs need it). Only frames load their script.
        if !is_part
            && file != page::FRAME_SCRIPT
            && ![editor::SCRIPT_FILE_NAME, font::FONT_FILE_NAME, page::JOB_WORKER_SCRIPT]
                .contains(&file.as_str())
        {
            start = add_sizes(start, in_program(file)?);
        }
    }

    print_row(single_file::HTML_FILE_NAME, sizes_of(single_file::HTML_FILE_NAME)?);
    let front = add_sizes(still(stills::FRONT_PAGE_NAME)?, part("front").unwrap_or_default());
    print_row("first visit to the catalogue", add_sizes(start, front));
    for lab in parts.iter().filter_map(|part| labs::find(part)) {
        let panel = match (lab.designer, lab.program) {
            (Some(_), _) => part("design")?,
            (None, Some(_)) => {
                add_sizes(part("program")?, in_program(&editor::SCRIPT_FILE_NAME.into())?)
            }
            (None, None) => [0; 3],
        };
        let visit = [still(lab.id)?, part(lab.id)?, panel].into_iter().fold(start, add_sizes);
        print_row(&format!("first visit to {}", lab.id), visit);
    }

    let posters = labs::ALL.iter().map(|lab| {
        sizes_of(&format!("{}/{}/poster.svg", landing_pages::LANDING_PAGES_DIR, lab.id))
    });
    let posters: Vec<_> = posters.collect::<Result<_>>()?;
    let largest = posters.into_iter().max_by_key(|[.., brotli]| *brotli).unwrap_or_default();

    let frame =
        [page::FIRST_PAINT_CSS_FILE, page::BOOT_SCRIPT].map(|file| in_program(&file.to_owned()));
    let frame = frame
        .into_iter()
        .collect::<Result<Vec<_>>>()?
        .into_iter()
        .fold(add_sizes(page, largest), add_sizes);
    print_row("a frame until it comes into view", frame);
    Ok(())
}

/// Returns a file's raw, gzip and brotli sizes.
fn raw_and_compressed_sizes(file: &Path) -> Result<[u64; 3]> {
    let raw = file_size(file)?;
    let compressed = |extension| file_size(&file.with_added_extension(extension)).unwrap_or(raw);
    Ok([raw, compressed("gz"), compressed("br")])
}

fn add_sizes(a: [u64; 3], b: [u64; 3]) -> [u64; 3] {
    std::array::from_fn(|i| a[i] + b[i])
}

fn print_row(name: &str, [raw, gzip, brotli]: [u64; 3]) {
    println!("{name:<40}{raw:>10}{gzip:>10}{brotli:>10}");
}

fn file_size(file: &Path) -> Result<u64> {
    Ok(fs::metadata(file).with_context(|| file.display().to_string())?.len())
}

/// Returns whether a file has one of these extensions.
pub fn has_extension(file: impl AsRef<Path>, extensions: &[&str]) -> bool {
    file.as_ref()
        .extension()
        .is_some_and(|own| extensions.iter().any(|extension| own == *extension))
}
