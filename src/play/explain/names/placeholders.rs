//! Placeholders such as `{leader}` in the texts of scripts, stories and lessons.

use faultline_kit::{Lab, Run};
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::script::suggest;

/// Expands a text for display: `{leader}` becomes the current leader, `{{` and `}}` become braces, and `\#` becomes
/// `#`.
pub fn expand_placeholders(text: &str, run: &dyn Run) -> String {
    let mut expanded = String::new();
    let mut rest = text;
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

/// Translates and expands a script's caption. Returns `None` if it is to be shown as it is written.
pub(crate) fn expand_caption(text: &str, lab: &Lab, run: &dyn Run) -> Option<String> {
    (text.contains(['{', '}']) && check_placeholders(text, lab).is_ok())
        .then(|| lab.with_node_names(&expand_placeholders(translate(text), run)))
}

/// Checks that braces are balanced and that each `{word}` is one of the lab's node selectors.
pub fn check_placeholders(text: &str, lab: &Lab) -> Result<(), String> {
    let text = &text.replace("{{", "").replace("}}", "");
    if text.matches('{').count() != text.matches('}').count() {
        return Err("a brace is missing: a role must be written between `{` and `}`".into());
    }

    for part in text.split('{').skip(1) {
        let word = part.split('}').next().unwrap_or_default();
        let mut known = lab.all_selectors().map(|definition| definition.name);
        if !known.any(|name| name == word) {
            let known: Vec<&str> = lab.all_selectors().map(|definition| definition.name).collect();
            let near = suggest::nearest_match(word, known.iter().copied());
            let near = near.unwrap_or(known[0]);
            return Err(format!(
                "`{{{word}}}` is not a role in this lab, and a brace is written `{{{{`; did you mean `{{{near}}}`?"
            ));
        }
    }
    Ok(())
}
