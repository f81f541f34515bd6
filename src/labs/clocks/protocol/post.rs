//! A post, its three stamps, and its place on a screen.

use faultline_sim::language::translate;
use faultline_sim::{NodeId, msg};

use super::config::Order;
use super::variants::Flaw;

pub const PHONES: usize = 3;
pub const NAMES: [&str; PHONES] = ["Anna", "Ben", "Cara"];

/// The length is a multiple of `PHONES`, so that no two people ask the same question.
const DIALOGUES: [(&str, &str); 9] = [
    (msg!("Shall I order pizza?"), msg!("Yes, please!")),
    (msg!("Who has the keys?"), msg!("I do.")),
    (msg!("When do we meet?"), msg!("At seven.")),
    (msg!("Is it raining?"), msg!("Not yet.")),
    (msg!("Tea or coffee?"), msg!("Coffee!")),
    (msg!("Where is the cat?"), msg!("On the roof.")),
    (msg!("How was the film?"), msg!("Too long.")),
    (msg!("Are you at home?"), msg!("No, at work.")),
    (msg!("What is for dinner?"), msg!("Soup.")),
];
const REMARKS: [&str; 6] = [
    msg!("I passed my exam."),
    msg!("My train is late."),
    msg!("I could delete the backups."),
    msg!("The sun is out."),
    msg!("I need a holiday."),
    msg!("The printer is on fire."),
];

pub fn phone_id(index: usize) -> NodeId {
    NodeId::server(index as u8 + 1)
}

pub fn phone_index(id: NodeId) -> usize {
    usize::from(id.number()) - 1
}

/// A number of posts for each author.
pub type Vector = [u32; PHONES];

pub fn merged(one: Vector, other: Vector) -> Vector {
    std::array::from_fn(|author| one[author].max(other[author]))
}

/// Returns whether no entry of `one` exceeds that of `other`.
pub fn is_within(one: Vector, other: Vector) -> bool {
    merged(one, other) == other
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    Question,
    /// An answer to the post with this id.
    Answer(u64),
    Remark,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Post {
    /// A nonce. Phones only compare it for equality.
    pub id: u64,
    pub author: usize,
    /// The position among the author's posts, starting at 1.
    pub number: u32,
    pub kind: Kind,
    /// Selects the words. An answer has the topic of its question.
    pub topic: usize,
    /// The author's wall clock, in microseconds since noon.
    pub wall: i64,
    pub lamport: u32,
    pub vector: Vector,
}

impl Post {
    pub fn text(&self) -> &'static str {
        match self.kind {
            Kind::Question => DIALOGUES[self.topic % DIALOGUES.len()].0,
            Kind::Answer(_) => DIALOGUES[self.topic % DIALOGUES.len()].1,
            Kind::Remark => REMARKS[self.topic % REMARKS.len()],
        }
    }

    /// Returns the translated words, with the post's number once its author may have used them before.
    pub fn label(&self) -> String {
        let topics = if self.kind == Kind::Remark { REMARKS.len() } else { DIALOGUES.len() };
        let text = translate(self.text());
        // An answer carries the number of its question.
        let number = if self.is_answer() { self.topic / PHONES + 1 } else { self.number as usize };
        if self.topic < topics { text.into() } else { format!("{text} #{number}") }
    }

    pub fn is_answer(&self) -> bool {
        matches!(self.kind, Kind::Answer(_))
    }

    pub fn answers(&self, question: &Post) -> bool {
        self.kind == Kind::Answer(question.id)
    }

    /// Returns whether the words of this post read as an answer to `question`.
    pub fn seems_to_answer(&self, question: &Post) -> bool {
        self.is_answer()
            && question.kind == Kind::Question
            && self.topic % DIALOGUES.len() == question.topic % DIALOGUES.len()
    }

    /// Returns the other posts that the vector counts.
    pub fn causes(&self) -> Vector {
        let mut causes = self.vector;
        causes[self.author] -= 1;
        causes
    }

    /// Returns the key by which a screen sorts the post, if the phone showed it at the position `arrival`.
    pub fn sort_key(&self, arrival: usize, order: Order, flaw: Option<Flaw>) -> (i64, usize, u32) {
        let stamp = match order {
            Order::Arrival => arrival as i64,
            Order::Wall => self.wall,
            Order::Lamport => self.lamport.into(),
        };
        (stamp, if flaw == Some(Flaw::NoTieBreak) { arrival } else { self.author }, self.number)
    }

    /// Formats the wall clock as a time of day.
    pub fn time_of_day(&self) -> String {
        let tenths = (self.wall.div_euclid(100_000) + 12 * 36_000).rem_euclid(24 * 36_000);
        format!(
            "{}:{:02}:{:02}.{}",
            tenths / 36_000,
            tenths / 600 % 60,
            tenths / 10 % 60,
            tenths % 10
        )
    }
}
