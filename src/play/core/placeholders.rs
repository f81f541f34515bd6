//! Placeholders such as `{leader}` in the texts of stories and lessons.

use faultline_kit::Run;
use faultline_sim::tr;

/// Expands a text for display: `{leader}` becomes the current leader, `{{` and `}}` become braces, and `\#` becomes
/// `#`.
pub fn expand_placeholders(text: &str, run: &dyn Run) -> String {
    let (mut expanded, mut rest) = (String::new(), text);
    while let Some(index) = rest.find(['{', '}', '\\']) {
        expanded.push_str(&rest[..index]);
        rest = &rest[index..];
        let (shown, length) = match (rest.get(..2), rest.find('}')) {
            (Some(pair @ ("{{" | "}}" | "\\#")), _) => (pair[1..].to_string(), 2),
            (_, Some(end)) if rest.starts_with('{') => (
                run.find(&rest[1..end]).map_or(tr!("nobody").into(), |node| node.to_string()),
                end + 1,
            ),
            _ => (rest[..1].to_string(), 1),
        };
        expanded.push_str(&shown);
        rest = &rest[length..];
    }
    expanded + rest
}
