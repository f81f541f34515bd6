//! The highlighted source files of a lab's mechanisms, as the build writes them and the page reads them.
//!
//! A file starts with `@PATH`. Each line of code follows as the name of the rule that it fires, if any, a tab, and HTML.

/// One source file.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SourceFile {
    /// The path in the repository, with forward slashes.
    pub path: String,
    /// The lines, in order.
    pub lines: Vec<SourceLine>,
}

/// One line of a source file.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SourceLine {
    /// The rule that this line fires.
    pub rule: Option<String>,
    /// The code, escaped and highlighted.
    pub html: String,
}

impl SourceFile {
    /// Returns whether the compiler's path, which may be absolute or have backslashes, names this file.
    pub fn is_at(&self, path: &str) -> bool {
        path.replace('\\', "/").ends_with(&self.path)
    }
}

/// Parses a listing. Any other text, such as an error page, has no files.
pub fn parse(text: &str) -> Vec<SourceFile> {
    let mut files: Vec<SourceFile> = Vec::new();
    for line in text.lines() {
        match (line.strip_prefix('@'), line.split_once('\t'), files.last_mut()) {
            (Some(path), ..) => files.push(SourceFile { path: path.into(), lines: Vec::new() }),
            (None, Some((rule, html)), Some(file)) => {
                let rule = (!rule.is_empty()).then(|| rule.into());
                file.lines.push(SourceLine { rule, html: html.into() });
            }
            _ => return Vec::new(),
        }
    }
    files
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_listing_keeps_empty_lines_and_an_error_page_is_not_one() {
        let files = parse("@src/a.rs\n\t\npay\tfire!\n");
        let rules: Vec<_> = files[0].lines.iter().map(|line| line.rule.as_deref()).collect();
        assert_eq!(rules, [None, Some("pay")]);
        assert!(files[0].is_at("C:\\repo\\src\\a.rs") && !files[0].is_at("src/b.rs"));
        assert_eq!(parse("<!doctype html>\n@media\n\t<script>"), []);
    }
}
