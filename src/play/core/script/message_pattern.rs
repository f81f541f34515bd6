//! Names a message in flight by what it is: `oldest`, or `ACCEPT p1 a3 round 1`.

use faultline_kit::Run;
use faultline_sim::view::{DeliveryOutcome, Envelope, Flight};
use faultline_sim::{MsgId, NodeId};

use super::suggest::is_same_name;

/// Maximum number of messages that an error lists.
const LISTED_MAX: usize = 4;

/// A description of messages. An empty part matches every message.
#[derive(Clone, Debug, Default)]
pub struct MessagePattern {
    pub(super) kind: Option<String>,
    pub(super) from: Option<NodeId>,
    pub(super) to: Option<NodeId>,
    /// Consecutive words of the message's content.
    pub(super) content: String,
}

impl MessagePattern {
    /// Returns the oldest matching message that can still be delivered. The error lists the closest alternatives.
    pub(crate) fn find(&self, run: &dyn Run) -> Result<MsgId, String> {
        let scene = run.outline();
        let is_open = |flight: &&Flight| match scene.is_network_manual() {
            true => scene.is_waiting(flight.message.id),
            false => {
                matches!(flight.fate, DeliveryOutcome::Travelling | DeliveryOutcome::Corrupted)
            }
        };
        let open = scene.messages.iter().filter(is_open).map(|flight| &flight.message);
        let Some(best) = open.clone().min_by_key(|it| self.mismatches(it)) else {
            return Err("no message is in flight; fire a timer or send a command first".into());
        };
        let fewest = self.mismatches(best);
        if fewest == 0 {
            return Ok(best.id);
        }
        let closest = open.filter(|it| self.mismatches(it) == fewest).take(LISTED_MAX);
        let describe = |Envelope { kind, from, to, text, .. }: &Envelope| {
            format!("`{}`", format!("{kind} {from} {to} {text}").trim_end())
        };
        let closest = closest.map(describe).collect::<Vec<_>>().join(", ");
        Err(format!("no such message is in flight; the most similar: {closest}"))
    }

    fn mismatches(&self, message: &Envelope) -> u8 {
        u8::from(self.kind.as_ref().is_some_and(|kind| !is_same_name(kind, message.kind)))
            + u8::from(self.from.is_some_and(|from| !from.covers(message.from)))
            + u8::from(self.to.is_some_and(|to| !to.covers(message.to)))
            + u8::from(!spaced_words(&message.text).contains(&spaced_words(&self.content)))
    }
}

/// Returns the words of a text in lower case and without punctuation, each between two spaces.
fn spaced_words(text: &str) -> String {
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.fold(" ".into(), |all: String, word| all + &word.to_lowercase() + " ")
}
