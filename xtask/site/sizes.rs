//! Compresses the built site and prints its sizes.

use crate::{landing_pages, single_file, stills};
use anyhow::{Context, Result};
use brotli::enc::backward_references::{BrotliEncoderMode, BrotliEncoderParams};
use faultline::labs;
use faultline_build::output::{list_files_recursively, relative_files};
use faultline_build::{editor, font, languages, page};
use faultline_translation::PSEUDO_TAG;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::thread;

/// The budget for a first visit to a lab, in bytes after brotli. A browser test fails above 960 kB.
const LAB_BUDGET_BYTES: u64 = 800_000;

/// Additional budget for the Python interpreter and its editor, in bytes.
const INTERPRETER_BUDGET_BYTES: u64 = 1_600_000;

/// The budget for an embedded lab before it scrolls into view, in bytes.
const FRAME_BUDGET_BYTES: u64 = 25_000;

/// Extensions of files that are already compressed.
const COMPRESSED_EXTENSIONS: &[&str] = &["br", "gz", "png", "jpg", "webp", "woff2", "zip"];

/// Writes a `.br` and a `.gz` beside each file.
pub fn compress(dist: &Path) -> Result<()> {
    let files: Vec<_> = list_files_recursively(dist)?
        .into_iter()
        .filter(|file| !has_extension(file, COMPRESSED_EXTENSIONS))
        .filter(|file| !file.ends_with(languages::file_name(PSEUDO_TAG)))
        .collect();
    thread::scope(|scope| {
        let work: Vec<_> = files
            .iter()
            .flat_map(|file| [scope.spawn(|| write_brotli(file)), scope.spawn(|| write_gzip(file))])
            .collect();
        work.into_iter().try_for_each(|work| work.join().expect("compressing does not panic"))
    })
}

fn write_brotli(file: &Path) -> Result<()> {
    let mut params = BrotliEncoderParams { quality: 11, lgwin: 22, ..Default::default() };
    // WebAssembly gets smaller with short blocks, and with the low bits of the previous byte as its context.
    if has_extension(file, &["wasm"]) {
        params.mode = BrotliEncoderMode::BROTLI_FORCE_LSB_PRIOR;
        params.lgblock = 16;
    }
    let mut out = fs::File::create(with_added_extension(file, "br"))?;
    brotli::BrotliCompress(&mut fs::File::open(file)?, &mut out, &params)?;
    Ok(())
}

fn write_gzip(file: &Path) -> Result<()> {
    let mut out = flate2::write::GzEncoder::new(
        fs::File::create(with_added_extension(file, "gz"))?,
        flate2::Compression::best(),
    );
    out.write_all(&fs::read(file)?)?;
    out.finish()?;
    Ok(())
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
        let (panel, budget) = match (lab.designer, lab.program) {
            (Some(_), _) => (part("design")?, LAB_BUDGET_BYTES),
            (None, Some(_)) => (
                add_sizes(part("program")?, in_program(&editor::SCRIPT_FILE_NAME.into())?),
                LAB_BUDGET_BYTES + INTERPRETER_BUDGET_BYTES,
            ),
            (None, None) => ([0; 3], LAB_BUDGET_BYTES),
        };
        let visit = [still(lab.id)?, part(lab.id)?, panel].into_iter().fold(start, add_sizes);
        print_row_with_budget(&format!("first visit to {}", lab.id), visit, budget);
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
    print_row_with_budget("a frame until it comes into view", frame, FRAME_BUDGET_BYTES);
    Ok(())
}

/// Prints a row, with a warning if it exceeds its budget by more than a fifth, which makes 960 kB for a lab.
fn print_row_with_budget(name: &str, sizes: [u64; 3], budget: u64) {
    print_row(name, sizes);
    if sizes[2] > budget + budget / 5 {
        println!("warning: this is far over its budget of {budget} bytes (brotli)");
    }
}

/// Returns a file's raw, gzip and brotli sizes.
fn raw_and_compressed_sizes(file: &Path) -> Result<[u64; 3]> {
    let raw = file_size(file)?;
    let compressed = |extension| file_size(&with_added_extension(file, extension)).unwrap_or(raw);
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

/// Appends an extension to a path: `page.js` → `page.js.br`.
fn with_added_extension(file: &Path, extension: &str) -> PathBuf {
    let mut name = file.as_os_str().to_owned();
    name.push(".");
    name.push(extension);
    name.into()
}
