//! An author's text with `*emphasis*`, `**strong emphasis**` and `` `code` ``, and its form in each output.

use crate::is_ideographic;

/// The most bytes between two marks that belong together.
const SPAN_BYTES_MAX: usize = 1_000;

/// How a part of a text is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// Ordinary text.
    Plain,
    /// Text between single asterisks.
    Emphasis,
    /// Text between double asterisks.
    Strong,
    /// Text between backticks.
    Code,
}

impl Style {
    /// Returns the name of the HTML element, if the style needs one.
    pub fn element(self) -> Option<&'static str> {
        [None, Some("em"), Some("strong"), Some("code")][self as usize]
    }

    fn mark(self) -> &'static str {
        ["", "*", "**", "`"][self as usize]
    }

    /// Returns the content of a span in this style at the start of `text`. Asterisks must enclose whole words.
    fn content_of(self, before: Option<char>, text: &str) -> Option<&str> {
        let text = text[..text.floor_char_boundary(SPAN_BYTES_MAX)].strip_prefix(self.mark())?;
        let (content, after) = text.split_once(self.mark())?;
        let is_in_word = |c: char| c == '*' || c.is_alphanumeric() && !is_ideographic(c);
        let is_whole = content == content.trim()
            && !before.is_some_and(is_in_word)
            && !after.starts_with(is_in_word);
        (!content.is_empty() && (self == Style::Code || is_whole)).then_some(content)
    }
}

/// The parts of a text, without their marks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuthorText(pub Vec<(Style, String)>);

impl AuthorText {
    /// Parses a text. A mark without a partner, or after a backslash, is an ordinary character.
    pub fn new(text: &str) -> AuthorText {
        let mut parts = Vec::<(Style, String)>::new();
        let mut at = 0;

        while at < text.len() {
            let before = text[..at].chars().next_back();
            let rest = &text[at..];
            let marked = [Style::Code, Style::Strong, Style::Emphasis]
                .into_iter()
                .find_map(|style| Some((style, style.content_of(before, rest)?)));

            let (style, content, mark_bytes) = match (marked, rest.get(..2)) {
                (Some((style, content)), _) => (style, content, 2 * style.mark().len()),
                (_, Some("\\*" | "\\`" | "\\#")) => (Style::Plain, &rest[1..2], 1),
                _ => (Style::Plain, &rest[..rest.ceil_char_boundary(1)], 0),
            };
            at += content.len() + mark_bytes;

            match parts.last_mut() {
                Some((last, part)) if *last == style => part.push_str(content),
                _ => parts.push((style, content.into())),
            }
        }
        AuthorText(parts)
    }

    /// Returns the text without styles.
    pub fn to_plain(&self) -> String {
        self.0.iter().map(|(_, text)| text.as_str()).collect()
    }

    /// Returns the text as HTML.
    pub fn to_html(&self) -> String {
        let html = |(style, text): &(Style, String)| match style.element() {
            Some(name) => format!("<{name}>{}</{name}>", escape_html(text)),
            None => escape_html(text),
        };
        self.0.iter().map(html).collect()
    }

    /// Returns the text as Markdown.
    pub fn to_markdown(&self) -> String {
        let markdown = |(style, text): &(Style, String)| match style {
            Style::Code => format!("`{text}`"),
            _ => format!("{mark}{}{mark}", escape_markdown(text), mark = style.mark()),
        };
        self.0.iter().map(markdown).collect()
    }
}

/// Escapes a text for the content or a double-quoted attribute of an HTML or XML element.
///
/// XML 1.0 cannot contain most control characters, even as references, so they become spaces.
pub fn escape_html(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            '\t' | '\n' | '\r' => escaped.push(c),
            '\0'..='\u{1f}' | '\u{fffe}' | '\u{ffff}' => escaped.push(' '),
            _ => escaped.push(c),
        }
    }
    escaped
}

/// Escapes a line of text for Markdown.
pub fn escape_markdown(text: &str) -> String {
    let list_marker = text.find(|c: char| !c.is_ascii_digit() && c != ' ');
    let mut escaped = String::new();
    for (index, c) in text.char_indices() {
        if "\\`*_[]<>&|#~$".contains(c) || Some(index) == list_marker && "-+.)=".contains(c) {
            escaped.push('\\');
        }
        escaped.push(c);
    }
    escaped
}
