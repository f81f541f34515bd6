//! The highlighted source files of a lab's mechanisms, as the build writes them and the page reads them.
//!
//! A file starts with `@PATH`. Each line of code follows as the name of the rule that it fires, if any, a tab, and HTML.
//! If the line belongs to a seeded bug, a space and the name of the bug's variant precede the tab.

/// One source file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceFile {
    /// The path in the repository, with forward slashes.
    pub path: String,
    /// The lines, in order.
    pub lines: Vec<SourceLine>,
}

/// One line of a source file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceLine {
    /// The rule that this line fires.
    pub rule: Option<String>,
    /// The variant whose seeded bug this line belongs to.
    pub bug: Option<String>,
    /// The code, escaped and highlighted.
    pub html: String,
}

impl SourceFile {
    /// Returns whether the compiler's path, which may be absolute or have backslashes, names this file.
    pub fn is_at(&self, path: &str) -> bool {
        path.replace('\\', "/").ends_with(&self.path)
    }

    /// Returns the lines with their numbers, without the seeded bugs that `is_shown` rejects.
    pub fn fold(&self, is_shown: impl Fn(&str) -> bool) -> Vec<(u32, &SourceLine)> {
        let mut shown: Vec<(u32, &SourceLine)> = Vec::new();
        for (number, line) in (1..).zip(&self.lines) {
            let is_folded = line.bug.as_deref().is_some_and(|bug| !is_shown(bug));
            // A folded statement would leave a blank line after another, or at the start of a block.
            let is_spare_blank = line.html.is_empty()
                && shown.last().is_some_and(|(_, it)| it.html.is_empty() || it.html.ends_with('{'));
            if !is_folded && !is_spare_blank {
                shown.push((number, line));
            }
        }
        shown
    }
}

/// Parses a listing. Any other text, such as an error page, has no files.
pub fn parse(text: &str) -> Vec<SourceFile> {
    let mut files: Vec<SourceFile> = Vec::new();
    for line in text.lines() {
        match (line.strip_prefix('@'), line.split_once('\t'), files.last_mut()) {
            (Some(path), ..) => files.push(SourceFile { path: path.into(), lines: Vec::new() }),
            (None, Some((names, html)), Some(file)) => {
                let (rule, bug) = names.split_once(' ').unwrap_or((names, ""));
                let rule = (!rule.is_empty()).then(|| rule.into());
                let bug = (!bug.is_empty()).then(|| bug.into());
                file.lines.push(SourceLine { rule, bug, html: html.into() });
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

    #[test]
    fn folding_keeps_the_selected_bug_and_the_line_numbers() {
        let files = parse("@a.rs\n\tfn vote() {\n one\tbug\n\t\n two\tbug\n\tgrant\n\t}\n");
        let numbers = |variant: &str| -> Vec<u32> {
            files[0].fold(|bug| bug == variant).iter().map(|(number, _)| *number).collect()
        };

        assert_eq!(numbers("corrected"), [1, 5, 6]);
        assert_eq!(numbers("one"), [1, 2, 3, 5, 6]);
        assert_eq!(numbers("two"), [1, 4, 5, 6]);
    }
}
