//! Resolves a role such as `leader` to the node that has this role when a question or a task begins.
//!
//! In actions and script conditions, a role refers to whichever node has that role at the moment. The lines handled
//! here must refer to one fixed node, so their role is resolved only once.

use faultline_play::script::Verb;
use faultline_play::script::action::{ParseResult, Word};
use faultline_play::script::parse::error_at_column;

use super::LessonParser;
use crate::lesson::Prompt;
use crate::lesson::judging::judge::open_session;

impl LessonParser<'_> {
    /// Finds the roles that a line uses in place of nodes. Returns each word's index and its replacement.
    pub(super) fn resolve_roles(
        &mut self,
        verb: &str,
        words: &[Word<'_>],
    ) -> ParseResult<Vec<(usize, String)>> {
        let Some(card) = &self.card else { return Ok(Vec::new()) };
        let lab = card.script.setup.lab();
        let mut names = Vec::new();
        for index in node_word_indexes(verb, words) {
            let Word { text, column, .. } = words[index];
            let (role, mark) = text.split_at(text.trim_end_matches([',', ':']).len());
            let Some(role) = lab.all_selectors().find(|it| it.name.eq_ignore_ascii_case(role))
            else {
                continue;
            };
            let Some(node) = open_session(card, None).ok().and_then(|run| run.find(role.name))
            else {
                let message = format!(
                    "no node is `{}` when this question or task begins: begin it later, or name a node",
                    role.name
                );
                return error_at_column(column, message);
            };

            self.resolved_role = Some((card.line, role.name));
            names.push((index, format!("{node}{mark}")));
        }

        self.reject_roles_with_seeds(words[0])?;
        Ok(names)
    }

    /// Rejects a resolved role in a task that is replayed with other seeds, where a different node may have the role.
    pub(super) fn reject_roles_with_seeds(&self, first: Word<'_>) -> ParseResult<()> {
        let (Some(card), Some((line, role))) = (&self.card, self.resolved_role) else {
            return Ok(());
        };

        match &card.prompt {
            Prompt::Try(task) if task.seeds > 1 && line == card.line => error_at_column(
                first.column,
                format!(
                    "with other `seeds`, another node may be `{role}`: leave out one of the two"
                ),
            ),
            _ => Ok(()),
        }
    }
}

/// Returns the indexes of the words of a line that may name a node.
fn node_word_indexes(verb: &str, words: &[Word<'_>]) -> Vec<usize> {
    let text = |index: usize| words.get(index).map_or("", |word| word.text);
    match verb {
        "pick" => (2..words.len()).collect(),
        // In a command or a fault, the words after the node are lab-specific arguments.
        "allow" => (2..words.len())
            .filter(|index| {
                let start = (1..*index).rfind(|it| text(*it).ends_with(',')).map_or(1, |it| it + 1);
                let count = Verb::from_word(text(start)).map_or(usize::MAX, Verb::node_count);
                *index > start && index - start <= count
            })
            .collect(),
        "if" | "goal" => {
            let node_index = |first: usize| {
                let start = first + usize::from(text(first) == "not");
                let next = text(start + 1).trim_end_matches(':');
                // `leader`, `leader n3` and `leader for 1s` are conditions on the role itself.
                let is_field = !text(start).ends_with(':')
                    && !matches!(next, "" | "for" | "from" | "and")
                    && next.parse::<faultline_sim::NodeId>().is_err();
                match text(start) {
                    "fired" => Some(start + 2),
                    _ => is_field.then_some(start),
                }
            };

            let condition =
                (1..words.len()).take_while(|it| *it == 1 || !text(it - 1).ends_with(':'));
            let firsts = condition.filter(|it| *it == 1 || text(it - 1) == "and");
            firsts.filter_map(node_index).filter(|index| *index < words.len()).collect()
        }
        _ => Vec::new(),
    }
}

/// Returns `words` with the given replacements applied by index.
pub(super) fn replace_words<'a>(words: &[Word<'a>], names: &'a [(usize, String)]) -> Vec<Word<'a>> {
    let mut words = words.to_vec();
    names.iter().for_each(|(index, name)| words[*index].text = name);
    words
}
