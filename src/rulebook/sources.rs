//! The released format for excerpts of a lab's Rust source. The page reads a [`listing`](crate::listing) instead.
//!
//! Each rule has one section: `[grant_vote]`, `at: FILE:LINE`, `marks: 4 9` (the zero-based lines that mention the
//! rule), then the source lines, each indented by two spaces.

/// The handler in which a rule fires.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Source {
    /// The rule's name, such as `grant_vote`.
    pub rule: String,
    /// Location of the handler's first line, such as `src/labs/raft/protocol/election.rs:42`.
    pub at: String,
    /// The handler's source code.
    pub lines: Vec<String>,
    /// Indices of the lines that mention the rule.
    pub marks: Vec<usize>,
}

/// Serializes sources in the format described in the module's documentation.
pub fn write(sources: &[Source]) -> String {
    let mut text = String::new();
    for source in sources {
        let marks: Vec<String> = source.marks.iter().map(usize::to_string).collect();
        text.push_str(&format!(
            "[{}]\nat: {}\nmarks: {}\n",
            source.rule,
            source.at,
            marks.join(" ")
        ));

        for line in &source.lines {
            text.push_str("  ");
            text.push_str(line);
            text.push('\n');
        }
    }
    text
}

/// Parses the output of [`write()`]. Ignores lines that it does not recognize.
pub fn parse(text: &str) -> Vec<Source> {
    let mut sources: Vec<Source> = Vec::new();
    for line in text.lines() {
        if let Some(rule) = line.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
            sources.push(Source { rule: rule.to_string(), ..Source::default() });
            continue;
        }
        let Some(source) = sources.last_mut() else { continue };

        if let Some(code) = line.strip_prefix("  ") {
            source.lines.push(code.to_string());
        } else if let Some(at) = line.strip_prefix("at: ") {
            source.at = at.to_string();
        } else if let Some(marks) = line.strip_prefix("marks: ") {
            source.marks.extend(marks.split(' ').filter_map(|mark| mark.parse::<usize>().ok()));
        }
    }
    sources
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sources_round_trip_through_text() {
        let source = |rule: &str| Source {
            rule: rule.to_string(),
            at: "src/labs/raft/protocol/election.rs:42".into(),
            lines: vec!["fn f() {".into(), "    [x]".into(), String::new(), "}".into()],
            marks: vec![1, 2],
        };
        let both = [source("a"), source("b")];
        assert_eq!(parse(&write(&both)), both);
        assert_eq!(parse("<!doctype html>"), []);
    }
}
