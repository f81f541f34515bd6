//! Splits a Markdown text into fenced code blocks and prose.
//!
//! MkDocs, MDX and MyST nest Markdown in what CommonMark reads as code. So a line that only opens such a container counts
//! as blank, and the content of an indented block or of a directive is parsed again.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};

/// MyST directives whose content is code, not Markdown. Their argument is the language.
const CODE_DIRECTIVES: [&str; 4] = ["{code}", "{code-block}", "{code-cell}", "{sourcecode}"];
const CONTAINER_OPENERS: [&str; 4] = ["!!! ", "???", "=== ", "<"];
const DEPTH_MAX: usize = 8;

/// A fenced code block.
pub struct CodeBlock {
    pub language: String,
    /// Line number of the opening fence, starting at 1.
    pub fence_line: usize,
    /// The content, without the indentation and quote markers of its container.
    pub text: String,
    /// Number of characters that were removed from the start of each line of `text`.
    pub margins: Vec<usize>,
    pub is_closed: bool,
}

/// The parts of a Markdown text.
pub struct Page<'a> {
    pub blocks: Vec<CodeBlock>,
    /// The lines. Those of blocks are empty, so line numbers stay the same.
    pub prose: Vec<&'a str>,
    /// The numbers of the lines that look like a `faultline` fence, but neither open a block nor are quoted on purpose.
    pub skipped_fences: std::collections::BTreeSet<usize>,
}

impl<'a> Page<'a> {
    pub fn parse(markdown: &'a str) -> Page<'a> {
        let prose: Vec<_> = markdown.lines().collect();
        let is_fence = |line: &usize| {
            fence(prose[line - 1]).is_some_and(|(_, info)| language(info) == Some("faultline"))
        };
        let skipped_fences = (1..=prose.len()).filter(is_fence).collect();
        let mut page = Page { blocks: Vec::new(), prose, skipped_fences };
        page.read(&as_common_mark(markdown), 1, 0);
        page
    }

    /// Reads a part of the page that begins in `first_line`.
    fn read(&mut self, text: &str, first_line: usize, depth: usize) {
        let line_ends: Vec<_> = text.match_indices('\n').map(|(at, _)| at).collect();
        let line_at = |at: usize| first_line + line_ends.partition_point(|end| *end < at);
        let mut events = Parser::new(text).into_offset_iter().take_while(|_| depth < DEPTH_MAX);

        while let Some((event, bytes)) = events.next() {
            let lines = line_at(bytes.start)..line_at(bytes.end.saturating_sub(1)) + 1;
            match event {
                Event::Start(Tag::HtmlBlock) if text[bytes].contains("-->") => {
                    lines.for_each(|line| _ = self.skipped_fences.remove(&line))
                }
                Event::Start(Tag::CodeBlock(kind)) => {
                    let texts = events.by_ref().map_while(|(it, _)| {
                        if let Event::Text(text) = it { Some(text.into_string()) } else { None }
                    });
                    let content: String = texts.into_iter().collect();
                    match kind {
                        CodeBlockKind::Indented => self.read(&content, lines.start, depth + 1),
                        CodeBlockKind::Fenced(info) if language(&info).is_none() => {
                            self.read(&content, lines.start + 1, depth + 1)
                        }
                        CodeBlockKind::Fenced(info) => self.add_block(&info, &content, lines),
                    }
                }
                _ => {}
            }
        }
    }

    fn add_block(&mut self, info: &str, content: &str, lines: Range<usize>) {
        let fence_line = lines.start;
        let is_closed = lines.len() > content.lines().count() + 1;
        let marker = fence(self.prose[fence_line - 1]).unwrap_or_default().0;
        let mut text = String::new();
        let mut margins = Vec::new();
        self.skipped_fences.remove(&fence_line);

        for ((line, number), parsed) in
            self.prose[fence_line..].iter().zip(fence_line + 1..).zip(content.lines())
        {
            let (margin, code) =
                line.split_at(line.floor_char_boundary(line.len().saturating_sub(parsed.len())));
            let is_directive_option = info.starts_with('{') && code.starts_with(':');
            text.extend([if is_directive_option { "" } else { code }, "\n"]);
            margins.push(margin.len());
            // A fence can quote only those that cannot close it.
            if is_closed && !code.starts_with(marker) {
                self.skipped_fences.remove(&number);
            }
        }

        self.prose[fence_line - 1..lines.end - 1].fill("");
        let language = language(info).unwrap_or_default().into();
        self.blocks.push(CodeBlock { language, fence_line, text, margins, is_closed });
    }
}

/// Blanks the lines that open a container, and gives MyST's colon fences tildes. Every line keeps its length.
fn as_common_mark(markdown: &str) -> String {
    let mut is_in_colon_fence = false;
    let convert = |line: &str| {
        let converted = match fence(line).filter(|(marker, _)| marker.starts_with(':')) {
            Some((marker, info))
                if is_in_colon_fence || CODE_DIRECTIVES.iter().any(|it| info.starts_with(it)) =>
            {
                is_in_colon_fence = !info.is_empty();
                line.replacen(':', "~", marker.len())
            }
            _ if line.contains("<!--") || line.contains("-->") => line.into(),
            _ if CONTAINER_OPENERS.iter().any(|it| line.trim_start().starts_with(it)) => {
                " ".repeat(line.len())
            }
            _ => line.into(),
        };
        converted + "\n"
    };

    markdown.lines().map(convert).collect()
}

/// Splits a line that looks like a fence into its marker and the rest.
fn fence(line: &str) -> Option<(&str, &str)> {
    let rest = line.trim_start_matches(|c: char| c.is_ascii_digit() || " \t>-+*.)".contains(c));
    let info = rest.trim_start_matches(rest.chars().next().filter(|c| "`~:".contains(*c))?);
    let marker = &rest[..rest.len() - info.len()];
    (marker.len() >= 3 && !info.contains('`')).then_some((marker, info.trim()))
}

/// Returns the language of `faultline`, `faultline,ignore`, `{.faultline}` or `{code-block} faultline`. Returns `None`
/// for a directive that contains Markdown, such as `{note}`.
fn language(info: &str) -> Option<&str> {
    let info = CODE_DIRECTIVES.iter().find_map(|name| info.strip_prefix(name)).unwrap_or(info);
    let mut words = info.trim_start_matches(['{', ' ', '.']).split([' ', '\t', ',', '{', '}']);
    let language = words.next().unwrap_or_default();
    let is_directive = info.starts_with(&format!("{{{language}}}")) && language != "faultline";
    (!is_directive).then_some(language)
}
