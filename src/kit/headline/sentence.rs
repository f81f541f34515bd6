//! Fills a claim's arguments into the words of its headline.

use std::ops::Range;

use faultline_sim::language::{self, translate};
use faultline_sim::{Claim, Fact, NodeId, Span, trn};

use crate::Lab;
use crate::words::format_list;

/// Maximum number of nodes that a sentence lists in full.
const LISTED_NODES_MAX: usize = 4;

/// One or more sentences, with the part to emphasize.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sentence {
    /// The text, without any markup.
    pub text: String,
    /// The byte range to emphasize. May be empty.
    pub emphasis: Range<usize>,
}

impl Sentence {
    /// Returns a text with no emphasis.
    pub fn plain(text: impl Into<String>) -> Sentence {
        Sentence { text: text.into(), emphasis: 0..0 }
    }

    /// Fills in a template such as `*{leader} leads* in term {term}.` Arguments are never read as markup.
    pub fn fill(template: &str, claim: &Claim) -> Sentence {
        let mut parts = template.splitn(3, '*').map(|part| fill_placeholders(part, claim));
        let mut text = parts.next().unwrap_or_default();
        let start = text.len();
        text.extend(parts.next());
        let emphasis = start..text.len();
        text.extend(parts);
        Sentence { text, emphasis }
    }

    /// Replaces the node ids with the nodes' display names.
    pub fn with_node_names(&self, lab: &Lab) -> Sentence {
        let text = lab.with_node_names(&self.text);
        let moved =
            |at: usize| text.floor_char_boundary(lab.with_node_names(&self.text[..at]).len());
        Sentence { emphasis: moved(self.emphasis.start)..moved(self.emphasis.end), text }
    }
}

/// Returns the names of a template's placeholders.
pub(super) fn placeholders(template: &str) -> impl Iterator<Item = &str> {
    template.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0))
}

fn fill_placeholders(template: &str, claim: &Claim) -> String {
    let mut pieces = template.split('{');
    let mut text = pieces.next().unwrap_or_default().to_string();
    for (name, rest) in pieces.filter_map(|piece| piece.split_once('}')) {
        text.extend(claim.argument(name).map(format_fact));
        text += rest;
    }
    text
}

/// Formats a fact as a sentence shows it.
fn format_fact(fact: &Fact) -> String {
    match fact {
        Fact::Number(number) => number.to_string(),
        Fact::Span(span) => language::number(rounded(*span)),
        Fact::Text(text) => language::number(translate(text)),
        Fact::Nodes(nodes) => format_nodes(nodes),
        other => format!("{other:?}"),
    }
}

/// Rounds to a tenth of a second, or to a millisecond if the duration is below one second.
fn rounded(span: Span) -> Span {
    let unit = match span.us() {
        0..1_000 => 1,
        1_000..1_000_000 => 1_000,
        _ => 100_000,
    };
    Span(span.us().saturating_add(unit / 2) / unit * unit)
}

fn format_nodes(nodes: &[NodeId]) -> String {
    match nodes {
        [first, second, third, rest @ ..] if nodes.len() > LISTED_NODES_MAX => {
            let count = rest.len();
            trn!(
                count,
                "{first}, {second}, {third} and {count} other",
                "{first}, {second}, {third} and {count} others"
            )
        }
        _ => format_list(nodes),
    }
}

#[cfg(test)]
mod tests {
    use faultline_sim::claim;

    use super::*;

    #[test]
    fn the_emphasis_follows_arguments_and_names() {
        const LAB: Lab = Lab { labels: &[("node=d1", "Database | the database")], ..Lab::EMPTY };
        let claim = claim!(x, node = NodeId::new('d', 1), key = "*{node}é", wait = Span(1_260_000));
        let sentence = Sentence::fill("{node} has {key}. *{node} takes {wait}*.", &claim);
        let Sentence { text, emphasis } = sentence.with_node_names(&LAB);
        assert_eq!(text, "The database has *{node}é. The database takes 1.3 s.");
        assert_eq!(&text[emphasis], "The database takes 1.3 s");
    }
}
