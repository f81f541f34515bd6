//! Splits a Markdown text into fenced code blocks and prose.
//!
//! A CommonMark parser would miss blocks that course pages show: MkDocs indents the content of tabs and admonitions by
//! four spaces, and MyST nests blocks in a directive's fence. This scanner therefore accepts a fence at any indentation.

/// MyST directives whose content is code, not Markdown. Their argument is the language.
const CODE_DIRECTIVES: [&str; 4] = ["{code}", "{code-block}", "{code-cell}", "{sourcecode}"];

/// A fenced code block.
pub struct CodeBlock<'a> {
    pub language: &'a str,
    /// Line number of the opening fence, starting at 1.
    pub fence_line: usize,
    /// The content, without the indentation and quote markers of its container.
    pub text: String,
    /// Number of characters that were removed from the start of each line of `text`.
    pub margins: Vec<usize>,
}

/// A line that opens or closes a block.
struct Fence<'a> {
    /// Indentation, quote markers and list markers.
    prefix: &'a str,
    /// The backticks or tildes.
    marker: &'a str,
    info: &'a str,
}

impl<'a> Fence<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let rest =
            line.trim_start_matches(|c: char| c.is_ascii_digit() || " \t>-+*.):".contains(c));
        let symbol = rest.chars().next().filter(|c| matches!(c, '`' | '~'))?;
        let info = rest.trim_start_matches(symbol);
        let (prefix, marker) = (&line[..line.len() - rest.len()], &rest[..rest.len() - info.len()]);
        let is_fence = marker.len() >= 3 && !(symbol == '`' && info.contains('`'));
        is_fence.then_some(Fence { prefix, marker, info: info.trim() })
    }

    fn is_closed_by(&self, line: &str) -> bool {
        Fence::parse(&line[self.margin(line)..]).is_some_and(|end| {
            "   ".starts_with(end.prefix)
                && end.marker.starts_with(self.marker)
                && end.info.is_empty()
        })
    }

    /// Returns the length of the part of a line that belongs to the block's container.
    fn margin(&self, line: &str) -> usize {
        let is_margin = |c: &char| matches!(c, ' ' | '\t') || (*c == '>' && self.is_quoted());
        line.chars().take(self.prefix.len()).take_while(is_margin).count()
    }

    fn is_quoted(&self) -> bool {
        self.prefix.contains('>')
    }

    /// Returns the language of `faultline`, `faultline,ignore`, `{.faultline}` or `{code-block} faultline`. Returns
    /// `None` for a directive that contains Markdown, such as `{note}`.
    fn language(&self) -> Option<&'a str> {
        let code = CODE_DIRECTIVES.iter().find_map(|name| self.info.strip_prefix(name));
        let info = code.unwrap_or(self.info);
        let mut words = info.trim_start_matches(['{', ' ', '.']).split([' ', '\t', ',', '{', '}']);
        let language = words.next().unwrap_or_default();
        let is_directive = info.starts_with(&format!("{{{language}}}")) && language != "faultline";
        (!is_directive).then_some(language)
    }
}

/// Returns the code blocks, and the prose. In the prose, the lines of blocks are empty, so line numbers stay the same.
pub fn split(markdown: &str) -> (Vec<CodeBlock<'_>>, String) {
    let (mut blocks, mut prose) = (Vec::new(), String::new());
    let mut directives: Vec<Fence> = Vec::new();
    let mut is_in_comment = false;
    let mut lines = markdown.lines().zip(1..).peekable();
    while let Some((line, fence_line)) = lines.next() {
        is_in_comment |= line.trim_start().starts_with("<!--");
        let Some(fence) = Fence::parse(line).filter(|_| !is_in_comment) else {
            is_in_comment &= !line.contains("-->");
            prose.extend([line, "\n"]);
            continue;
        };
        prose.push('\n');
        if directives.pop_if(|directive| directive.is_closed_by(line)).is_some() {
            continue;
        }
        let Some(language) = fence.language() else {
            directives.push(fence);
            continue;
        };
        let mut block =
            CodeBlock { language, fence_line, text: String::new(), margins: Vec::new() };
        let is_inside = |line: &str| !fence.is_quoted() || line.trim_start().starts_with('>');
        while let Some((line, _)) = lines.next_if(|(line, _)| is_inside(line)) {
            prose.push('\n');
            if fence.is_closed_by(line) {
                break;
            }
            let (margin, code) = line.split_at(fence.margin(line));
            let is_directive_option = fence.info.starts_with('{') && code.starts_with(':');
            block.text.extend([if is_directive_option { "" } else { code }, "\n"]);
            block.margins.push(margin.len());
        }
        blocks.push(block);
    }
    (blocks, prose)
}
