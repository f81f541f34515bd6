//! The display names of nodes. Scripts and exports use ids such as `d1`; everything that a learner reads uses these
//! names.

use faultline_sim::NodeId;
use faultline_sim::language::{is_ideographic, polish, translate};

use crate::Lab;
use crate::words::capitalized;

impl Lab {
    /// Returns a node's name for a label or a heading: "Database". A node without a name is shown by its id.
    ///
    /// Names are declared in [`Lab::labels`] as `("node=d1", "Database | the database")`: first the label, then the
    /// form within a sentence, if it differs. The key `node=s` names all other nodes with that letter, and `{0}` stands
    /// for the node's number: `("node=s", "Server {0} | server {0}")`.
    pub fn node_name(&self, node: NodeId) -> String {
        self.name_forms(node).map_or_else(|| node.to_string(), |(label, _)| label)
    }

    /// Returns a node's name as it is written within a sentence: "the database".
    pub fn node_in_sentence(&self, node: NodeId) -> String {
        self.name_forms(node).map_or_else(|| node.to_string(), |(_, in_sentence)| in_sentence)
    }

    /// Replaces the node ids in a text with [their names](Lab::node_in_sentence). A name that begins a sentence is
    /// capitalized. Code between backticks is left as it is.
    pub fn with_node_names(&self, text: &str) -> String {
        let mut named = String::with_capacity(text.len());
        let is_boundary = |c: char| !c.is_alphanumeric() && c != '_' || is_ideographic(c);
        let mut is_code = false;
        for piece in text.split_inclusive(is_boundary) {
            let word = piece.trim_end_matches(is_boundary);
            let node = if !is_code { word.parse().ok() } else { None };
            match node.and_then(|node| self.name_forms(node)) {
                Some((_, name)) if is_sentence_start(&named) => named += &capitalized(&name),
                Some((_, name)) => named += &name,
                None => named += word,
            }
            named += &piece[word.len()..];
            is_code ^= piece.ends_with('`');
        }
        polish(named)
    }

    /// Returns the label and the form within a sentence, if the lab names this node.
    fn name_forms(&self, node: NodeId) -> Option<(String, String)> {
        let declared = |id: &str| self.label(crate::LabelKey::Node(id));
        let name = declared(&node.to_string()).or_else(|| declared(&node.letter().to_string()))?;
        let name = translate(name).replace("{0}", &node.number().to_string());
        let (label, in_sentence) = name.split_once('|').unwrap_or((&name, &name));
        Some((label.trim().into(), in_sentence.trim().into()))
    }
}

/// Returns whether the word that follows `before` begins a sentence.
fn is_sentence_start(before: &str) -> bool {
    before.is_empty() || [". ", "! ", "? "].iter().any(|end| before.ends_with(end))
}

#[cfg(test)]
mod tests {
    use super::*;

    const LAB: Lab = Lab {
        labels: &[
            ("node=s", "Server {0} | server {0}"),
            ("node=s2", "Anna's bank"),
            ("node=d1", "Database | the database"),
        ],
        ..Lab::EMPTY
    };

    #[test]
    fn a_node_has_its_own_name_or_that_of_its_letter_or_its_id() {
        let name = |id: &str| LAB.node_name(id.parse().unwrap());
        let names = ["d1", "s2", "s12", "d2"].map(name);
        assert_eq!(names, ["Database", "Anna's bank", "Server 12", "d2"]);
    }

    #[test]
    fn only_whole_ids_outside_code_are_replaced() {
        assert_eq!(
            LAB.with_node_names("d1 waits for s1, n1 and é s2. s3 runs `crash d1` as d1_x or ad1"),
            "The database waits for server 1, n1 and é Anna's bank. Server 3 runs `crash d1` as d1_x or ad1"
        );
    }
}
