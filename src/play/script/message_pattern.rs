//! Describes messages in triggers and actions: `ACCEPT p1 a3 round 1`.

use std::fmt;

use faultline_kit::{Lab, Run};
use faultline_sim::view::{DeliveryOutcome, Envelope, Flight};
use faultline_sim::{LinkSettings, MsgId, NodeId, tr};

use super::action::{ParseResult, Word, locate_error_at_word};
use super::parse::{end_column, error_at_column, join_words, parse_node_id};
use super::suggest::{did_you_mean, is_same_name};
use super::{Names, Party, Template};

/// Maximum number of messages that an error lists.
const LISTED_MAX: usize = 4;

/// A description of messages. An empty part matches every message.
#[derive(Clone, Debug, PartialEq)]
pub struct MessagePattern {
    pub(crate) kind: Option<String>,
    pub(crate) from: Party,
    pub(crate) to: Party,
    /// Consecutive words of the message's content.
    pub(crate) content: String,
}

impl MessagePattern {
    pub(super) const ANY: MessagePattern = MessagePattern {
        kind: None,
        from: Party::Anybody,
        to: Party::Anybody,
        content: String::new(),
    };

    /// Parses `KIND FROM TO` and words of the content, which follow the keyword in `words`.
    pub(super) fn parse(
        words: &[Word<'_>],
        party: impl Fn(&str) -> Result<Party, String>,
    ) -> ParseResult<MessagePattern> {
        let [_, kind, from, to, ref content @ ..] = *words else {
            return error_at_column(
                end_column(words),
                "expected a kind of message, a sender and a receiver; `*` matches any",
            );
        };

        let [from, to] = [from, to].map(|word| match word.text {
            "*" => Ok(Party::Anybody),
            name => locate_error_at_word(word, party(name)),
        });
        Ok(MessagePattern {
            kind: (kind.text != "*").then(|| kind.text.into()),
            from: from?,
            to: to?,
            content: join_words(content),
        })
    }

    /// Fails if the run has no such node or kind of message.
    pub(super) fn check(&self, run: &dyn Run) -> Result<(), String> {
        self.from.check(run).and(self.to.check(run))?;
        let kinds = run.kinds();
        match &self.kind {
            Some(kind) if !kinds.is_empty() && !kinds.iter().any(|it| self.has_kind(it, run)) => {
                let error = tr!(
                    "there is no message kind `{kind}`; there are {kinds}",
                    kinds = kinds.join(", ")
                );
                Err(error + &did_you_mean(kind, kinds.iter().copied()))
            }
            _ => Ok(()),
        }
    }

    pub(super) fn matches(&self, message: &Envelope, run: &dyn Run) -> bool {
        self.mismatches(message, run) == 0
    }

    /// Returns the matching messages that can still be delivered, oldest first. Fails with the closest alternatives if
    /// there is none.
    pub(crate) fn find(&self, run: &dyn Run) -> Result<Vec<MsgId>, String> {
        let open = open_messages(run);
        let Some(fewest) = open.iter().map(|it| self.mismatches(it, run)).min() else {
            return Err("no message is in flight; fire a timer or send a command first".into());
        };

        let closest = open.iter().filter(|it| self.mismatches(it, run) == fewest);
        if fewest == 0 {
            return Ok(closest.map(|it| it.id).collect());
        }

        let closest: Vec<_> =
            closest.take(LISTED_MAX).map(|it| format!("`{}`", MessagePattern::from(it))).collect();
        Err(format!("no such message is in flight; the most similar: {}", closest.join(", ")))
    }

    fn has_kind(&self, kind: &str, run: &dyn Run) -> bool {
        self.kind.as_ref().is_none_or(|name| run.is_kind(kind, name) || is_same_name(name, kind))
    }

    fn mismatches(&self, message: &Envelope, run: &dyn Run) -> u8 {
        u8::from(!self.has_kind(message.kind, run))
            + u8::from(!self.from.includes(message.from, run))
            + u8::from(!self.to.includes(message.to, run))
            + u8::from(
                !self.content.is_empty()
                    && !spaced_words(&message.text).contains(&spaced_words(&self.content)),
            )
    }
}

impl From<&Envelope> for MessagePattern {
    fn from(Envelope { kind, from, to, text, .. }: &Envelope) -> MessagePattern {
        MessagePattern {
            kind: Some(kind.to_string()),
            from: Party::Node(*from),
            to: Party::Node(*to),
            content: text.to_string(),
        }
    }
}

impl fmt::Display for MessagePattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let MessagePattern { kind, from, to, content } = self;
        f.write_str(format!("{} {from} {to} {content}", kind.as_deref().unwrap_or("*")).trim_end())
    }
}

/// Fails if an action describes messages with a node or a kind that the run does not have.
pub fn check_messages(action: &Template, lab: &Lab, run: &dyn Run) -> Result<(), String> {
    if !action.is_about_message() {
        return Ok(());
    }
    action.input(&PatternChecker { lab, run }).map(drop)
}

/// Checks the message descriptions of an action, and accepts everything else, which the parser has checked.
struct PatternChecker<'a> {
    lab: &'a Lab,
    run: &'a dyn Run,
}

impl Names for PatternChecker<'_> {
    fn node(&self, word: &str) -> Result<NodeId, String> {
        // A selector may stand for any node later.
        if self.lab.all_selectors().any(|selector| selector.name == word) {
            return Ok(self.run.outline().nodes[0].id);
        }
        parse_node_id(self.lab, word)
    }

    fn message(&self, _: &str) -> Result<MsgId, String> {
        Ok(MsgId(0))
    }

    fn matching_message(&self, pattern: &MessagePattern) -> Result<MsgId, String> {
        pattern.check(self.run).map(|()| MsgId(0))
    }

    fn link(&self) -> LinkSettings {
        self.run.outline().default_link
    }

    fn request(&self, _: &str, _: bool) -> Result<(), String> {
        Ok(())
    }

    fn set(&self, _: &str, _: u64) -> Result<(), String> {
        Ok(())
    }
}

/// Returns the messages that can still be delivered, oldest first.
pub fn open_messages(run: &dyn Run) -> Vec<Envelope> {
    let scene = run.outline_with_messages();
    let is_open = |flight: &&Flight| {
        if scene.is_network_manual() {
            scene.is_waiting(flight.message.id)
        } else {
            matches!(flight.fate, DeliveryOutcome::Travelling | DeliveryOutcome::Corrupted)
        }
    };
    scene.messages.iter().filter(is_open).map(|flight| flight.message.clone()).collect()
}

/// Returns the words of a text in lower case and without punctuation, each between two spaces.
fn spaced_words(text: &str) -> String {
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.fold(" ".into(), |all: String, word| all + &word.to_lowercase() + " ")
}
