//! Finds the HTML elements in Markdown prose, with the figure that each refers to.

/// Elements that have no end tag.
const VOID_ELEMENTS: [&str; 8] = ["br", "col", "hr", "img", "input", "link", "meta", "source"];

/// Maximum number of open elements that are tracked. Prose such as `Vec<T>` opens elements that never end.
const DEPTH_MAX: usize = 256;

/// A start tag.
pub struct Tag<'a> {
    /// Byte offset of the `<`.
    pub offset: usize,
    /// Byte offset at which the element ends.
    pub end: usize,
    pub name: &'a str,
    /// The `data-lab` of the element or of its nearest ancestor that has one.
    pub figure: Option<&'a str>,
    attributes: Vec<(&'a str, &'a str)>,
}

impl<'a> Tag<'a> {
    /// Returns an attribute's value, as written.
    pub fn attribute(&self, name: &str) -> Option<&'a str> {
        self.attributes.iter().find(|(own, _)| own.eq_ignore_ascii_case(name)).map(|found| found.1)
    }
}

/// Returns the start tags outside code spans and comments.
pub fn start_tags(prose: &str) -> Vec<Tag<'_>> {
    let mut tags: Vec<Tag> = Vec::new();
    let mut open: Vec<usize> = Vec::new();
    let mut rest = prose;

    while let Some(start) = rest.find(['<', '`', '\\']) {
        rest = &rest[start..];
        if let Some(escaped) = rest.strip_prefix('\\') {
            rest = escaped.strip_prefix(['<', '`', '\\']).unwrap_or(escaped);
        } else if rest.starts_with('`') {
            rest = skip_code_span(rest);
        } else if rest.starts_with("<!--") {
            rest = rest.split_once("-->").unwrap_or_default().1;
        } else if let Some(end_tag) = rest.strip_prefix("</") {
            let (name, after) = split_name(end_tag);
            let depth = open.iter().rposition(|it| tags[*it].name.eq_ignore_ascii_case(name));
            for closed in open.drain(depth.unwrap_or(open.len())..) {
                tags[closed].end = prose.len() - rest.len();
            }
            rest = after;
        } else if let Some((mut tag, after)) = parse_tag(&rest[1..], prose.len() - rest.len()) {
            tag.figure =
                tag.attribute("data-lab").or(open.last().and_then(|parent| tags[*parent].figure));
            if !VOID_ELEMENTS.contains(&tag.name) && open.len() < DEPTH_MAX {
                open.push(tags.len());
            }
            tags.push(tag);
            rest = after;
        } else {
            rest = &rest[1..];
        }
    }
    tags
}

/// Returns the text after the code span that `text` starts with. If the span does not end in its paragraph, skips only
/// the backticks.
fn skip_code_span(text: &str) -> &str {
    let content = text.trim_start_matches('`');
    let span = content.split_once(&text[..text.len() - content.len()]);
    span.filter(|(code, _)| !code.contains("\n\n")).map_or(content, |(_, after)| after)
}

fn split_name(text: &str) -> (&str, &str) {
    let end = text.find(|c: char| !c.is_ascii_alphanumeric() && !"-_:".contains(c));
    text.split_at(end.unwrap_or(text.len()))
}

/// Parses the text after a `<`. Returns the tag and the text after it.
fn parse_tag(text: &str, offset: usize) -> Option<(Tag<'_>, &str)> {
    let (name, mut rest) = split_name(text);
    let mut attributes = Vec::new();
    loop {
        let (key, after) = split_name(rest.trim_start());
        if name.is_empty() || key.is_empty() {
            let after = after.trim_start_matches('/').strip_prefix('>')?;
            return Some((Tag { offset, end: offset, name, figure: None, attributes }, after));
        }

        let (value, after) = match after.trim_start().strip_prefix('=').map(str::trim_start) {
            Some(quoted) if quoted.starts_with(['"', '\'']) => {
                quoted[1..].split_once(&quoted[..1])?
            }
            Some(bare) => bare.split_at(bare.find([' ', '\t', '\n', '<', '>'])?),
            None => ("", after),
        };
        attributes.push((key, value));
        rest = after;
    }
}
