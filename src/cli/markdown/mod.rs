//! Checks the `faultline` blocks of a Markdown file, and the prose that refers to them.

mod fences;
mod tags;

use std::collections::{BTreeMap, BTreeSet};

use faultline_course::block::{self, Block, BlockKind};
use faultline_course::{figure, lesson};
use faultline_kit::catalogue;
use faultline_play::script::{self, TEXT_MAX};
use faultline_play::{Limits, Problem, STEPS_MAX, Script, ScriptError, run_script};

use fences::{CodeBlock, Page};
use tags::Tag;

const EXTENSIONS: [&str; 5] = [".md", ".markdown", ".mdx", ".qmd", ".rmd"];

/// Maximum number of blocks in a file, and of references to them. Each one costs a run.
const ITEMS_MAX: usize = 1_000;

/// The attributes with which prose refers to a figure.
const REFERENCES: [&str; 3] = ["data-act", "data-value", "data-spotlight"];

/// The result of checking a file. Lines and columns are those of the file.
pub struct Report {
    pub block_count: usize,
    pub errors: Vec<ScriptError>,
    pub warnings: Vec<ScriptError>,
}

/// The blocks that prose can refer to.
#[derive(Default)]
struct Figures<'a> {
    /// The text of each block that has an id. It is `None` if the block has errors of its own.
    by_id: BTreeMap<String, Option<&'a str>>,
    /// Whether a block's options could not be read, so that its id is unknown.
    is_incomplete: bool,
}

/// Returns whether a file is a Markdown page. A plain script or lesson is not, even if its name ends in `.md`.
pub(crate) fn is_page(file: &str, text: &str) -> bool {
    let has_extension = EXTENSIONS.iter().any(|ending| file.to_lowercase().ends_with(ending));
    let text = with_line_feeds(text);
    let has_setup = text.lines().any(|line| line.trim_start().starts_with("lab "));
    let is_plain = script::lab_of(&text).is_ok() || (lesson::is_lesson(&text) && has_setup);
    let page = Page::parse(&text);
    if page.blocks.iter().any(is_figure) || !page.skipped_fences.is_empty() {
        return has_extension || file == "-" || !is_plain;
    }
    has_extension && !is_plain
}

fn with_line_feeds(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}

/// Returns a warning if a fence never closes, or would open a figure but for a typo in its language.
fn fence_warning(code: &CodeBlock) -> Option<ScriptError> {
    let language = &code.language;
    let message = if !code.is_closed {
        "warning: this fence is never closed".into()
    } else if strsim::osa_distance(&language.to_lowercase(), "faultline") <= 2 && !is_figure(code) {
        format!("warning: a `{language}` block stays code; write `faultline` for a figure")
    } else {
        return None;
    };
    Some(ScriptError::new(code.fence_line, 1, message))
}

/// Returns the lines inside elements of the class `no-faultline`, whose blocks the page leaves as code.
fn excluded_lines(prose: &str, tags: &[Tag]) -> BTreeSet<usize> {
    let line_ends: Vec<_> = prose.match_indices('\n').map(|(at, _)| at).collect();
    let line_at = |at: usize| 1 + line_ends.partition_point(|end| *end < at);
    let is_excluded = |tag: &&Tag| {
        tag.attribute("class").is_some_and(|all| all.split(' ').any(|it| it == "no-faultline"))
    };
    tags.iter().filter(is_excluded).flat_map(|tag| line_at(tag.offset)..line_at(tag.end)).collect()
}

fn is_figure(code: &CodeBlock) -> bool {
    block::is_block(&code.language, &code.text)
}

/// Checks a page. Runs every script, to check its `expect` lines.
pub fn check(markdown: &str) -> Report {
    let text = with_line_feeds(markdown);
    let Page { mut blocks, prose, skipped_fences } = Page::parse(&text);
    let prose = prose.join("\n");
    let tags = tags::start_tags(&prose);
    let excluded = excluded_lines(&prose, &tags);
    let warnings = blocks.iter().filter_map(fence_warning).collect();
    blocks.retain(|code| is_figure(code) && !excluded.contains(&code.fence_line));
    let is_reference = |tag: &&Tag| REFERENCES.iter().any(|name| tag.attribute(name).is_some());
    let references: Vec<&Tag> = tags.iter().filter(is_reference).collect();
    let mut report = Report { block_count: blocks.len(), errors: Vec::new(), warnings };
    if markdown.contains('\0') {
        let message = "this is not a text file; save the page as Markdown in UTF-8".to_owned();
        report.errors.push(ScriptError::new(1, 1, message));
        return report;
    }
    if markdown.len() > TEXT_MAX || blocks.len().max(references.len()) > ITEMS_MAX {
        let message = format!(
            "a page may have at most {mebibytes} MiB, {ITEMS_MAX} blocks and {ITEMS_MAX} references to them; split it",
            mebibytes = TEXT_MAX >> 20
        );
        report.errors.push(ScriptError::new(1, 1, message));
        return report;
    }

    for &line in skipped_fences.difference(&excluded) {
        let message =
            "this block is not shown; close the fence above it, or put a blank line before it";
        report.errors.push(ScriptError::new(line, 1, message));
    }
    let mut figures = Figures::default();
    for code in &blocks {
        check_block(code, &mut figures, &mut report);
    }
    let elements = tags.iter().filter(|tag| tag.name == "fault-line");
    let element_ids: BTreeSet<&str> = elements.filter_map(|tag| tag.attribute("id")).collect();
    for tag in references {
        if !tag.figure.as_deref().is_some_and(|id| element_ids.contains(id))
            && let Err(message) = check_reference(tag, &figures)
        {
            let before = &prose[..tag.offset];
            let column = 1 + before.chars().rev().take_while(|c| *c != '\n').count();
            report.errors.push(ScriptError::new(before.split('\n').count(), column, message));
        }
    }
    report.errors.sort_by_key(|error| error.line);
    report
}

fn check_block<'a>(code: &'a CodeBlock, figures: &mut Figures<'a>, report: &mut Report) {
    // Empty lines move the block to its place in the file, so that a message that names another line is right too.
    let text = "\n".repeat(code.fence_line) + &code.text;
    let mut errors = block::check(&text, &catalogue::labs());
    if let Ok(block) = Block::read(&text) {
        let is_valid = errors.is_empty();
        if block.kind == BlockKind::Script && is_valid {
            errors = run(&block).unwrap_or_else(|error| vec![error]);
        } else if block.kind == BlockKind::Lesson {
            let warnings = crate::check::lesson_warnings(&block.text);
            report.warnings.extend(warnings.into_iter().map(|warning| locate(warning, code)));
        }

        if let Some(id) = block.option("id")
            && figures.by_id.insert(id.to_owned(), is_valid.then_some(code.text.as_str())).is_some()
        {
            let message = format!("an earlier block already has the id `{id}`; choose another id");
            errors.push(ScriptError::new(1, 1, message));
            figures.by_id.insert(id.to_owned(), None);
        }
    } else {
        figures.is_incomplete = true;
    }

    report.errors.extend(errors.into_iter().map(|error| locate(error, code)));
}

/// Runs a script, and returns where the run deviates from it. A violated invariant is no error, because a figure may
/// be meant to show one.
fn run(block: &Block) -> Result<Vec<ScriptError>, ScriptError> {
    let steps = if block.is_figure() { figure::RUN_STEPS_MAX } else { STEPS_MAX };
    let outcome =
        run_script(&block.text.parse::<Script>()?, Limits { steps, ..Limits::default() })?;
    let to_error = |Problem { line, time, message, .. }: Problem| {
        ScriptError::new(line, 1, format!("at {time}: {message}"))
    };
    Ok(outcome.problems.into_iter().chain(outcome.late).map(to_error).collect())
}

/// Adds the block's margin to an error's column. An error about the whole block moves to the block's first line.
fn locate(error: ScriptError, code: &CodeBlock) -> ScriptError {
    let line = error.line.max(code.fence_line + 1);
    let margin = code.margins.get(line - code.fence_line - 1).copied().unwrap_or(0);
    ScriptError { line, column: error.column + margin, ..error }
}

fn check_reference(tag: &Tag, figures: &Figures) -> Result<(), String> {
    // Without `data-lab`, the attribute may belong to another script of the page.
    let Some(id) = tag.figure.as_deref() else { return Ok(()) };
    let text = match figures.by_id.get(id) {
        Some(Some(text)) => text,
        None if !figures.is_incomplete => {
            return Err(format!("no block has the id `{id}`; add `# figure: id={id}` to a block"));
        }
        _ => return Ok(()),
    };

    let labs = catalogue::labs();
    for name in REFERENCES {
        let Some(value) = tag.attribute(name) else { continue };
        if name == "data-act" && matches!(tag.name.as_str(), "input" | "select") {
            // A form control appends its value to the action.
            for setting in ["value", "min", "max"].into_iter().filter_map(|it| tag.attribute(it)) {
                block::check_reference(text, &labs, name, &format!("{value} {setting}"))?;
            }
        } else {
            block::check_reference(text, &labs, name, value)?;
        }
    }
    Ok(())
}
