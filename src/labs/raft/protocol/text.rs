//! Text formatting for the values that appear in most recorded steps.

use std::fmt;

use faultline_sim::language::Argument;
use faultline_sim::text::{Text, append_display};
use faultline_sim::{Phrase, append, text};

use super::kv::{Answer, Command, Key, RequestNumber};
use super::log::{Index, Log, Payload, Position, Term};
use super::membership::Membership;
use super::message::{AppendEntries, AppendOutcome, Conflict, ConflictHint, Outcome};

/// Implements `Display` for each listed type by delegating to its [`Text`] implementation.
macro_rules! display {
    ($($type:ty),+) => {$(
        impl fmt::Display for $type {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(&text!(self))
            }
        }
    )+};
}

display!(
    RequestNumber,
    Key,
    Position,
    Command,
    Answer,
    Payload,
    AppendEntries,
    Outcome,
    QuorumSize
);

/// A range of entries: `entry 7` or `entries 7 to 9`.
pub(crate) struct EntryRange(pub Index, pub Index);

/// The size of a configuration's quorum: `3`, or `2 of n1, n2, n3 and 2 of n1, n4, n5` during a change.
pub(crate) struct QuorumSize(pub Membership);

impl Argument for Term {
    fn to_phrase(&self) -> Phrase {
        self.0.to_phrase()
    }
}

impl Argument for Index {
    fn to_phrase(&self) -> Phrase {
        self.0.to_phrase()
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl fmt::Display for Index {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Text for Term {
    fn append_to(&self, out: &mut String) {
        self.0.append_to(out);
    }
}

impl Text for Index {
    fn append_to(&self, out: &mut String) {
        self.0.append_to(out);
    }
}

/// Shows only the position within the session, such as `7`, and omits the session id.
impl Text for RequestNumber {
    fn append_to(&self, out: &mut String) {
        self.count.append_to(out);
    }
}

impl Text for Key {
    #[inline(never)]
    fn append_to(&self, out: &mut String) {
        let letters = self.to_bits().to_le_bytes().into_iter().take_while(|byte| *byte != 0);
        for byte in letters {
            out.push(char::from(byte));
        }
    }
}

/// Shows a position as `7 of term 3`.
impl Text for Position {
    fn append_to(&self, out: &mut String) {
        append!(out, self.index, " of term ", self.term);
    }
}

impl fmt::Display for EntryRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            EntryRange(first, last) if first == last => write!(f, "entry {first}"),
            EntryRange(first, last) => write!(f, "entries {first} to {last}"),
        }
    }
}

impl Text for QuorumSize {
    fn append_to(&self, out: &mut String) {
        let QuorumSize(members @ Membership { voters, outgoing_voters: outgoing, .. }) = self;
        if !members.is_joint() {
            return append!(out, members.majority_size());
        }
        let old = outgoing.len() / 2 + 1;
        let new = members.majority_size();
        append_display(out, &format_args!("{old} of {outgoing} and {new} of {voters}"));
    }
}

impl Text for Command {
    fn append_to(&self, out: &mut String) {
        match self {
            Command::Put { key, value } => append!(out, "put ", key, " ", value),
            Command::Get { key } => append!(out, "get ", key),
        }
    }
}

impl Text for Answer {
    fn append_to(&self, out: &mut String) {
        match self {
            Answer::Done => append!(out, "done"),
            Answer::Value(Some(value)) => append!(out, value),
            Answer::Value(None) => append!(out, "nothing"),
        }
    }
}

impl Text for Payload {
    fn append_to(&self, out: &mut String) {
        match self {
            Payload::NoOp => append!(out, "no-op"),
            Payload::Members(members) => append_display(out, &format_args!("cluster: {members}")),
            Payload::Command { command, .. } => append!(out, command),
            Payload::Record(record) => append_display(out, record),
        }
    }
}

impl Text for AppendEntries {
    fn append_to(&self, out: &mut String) {
        let AppendEntries { term, prev, entries, commit, .. } = self;
        append!(out, "term ", term, ", after ", prev, ": ");
        if entries.is_empty() {
            append!(out, "no new entries");
        }

        // Show the first three entries and count the rest, to fit on one line.
        for (slot, (index, entry)) in entries.iter().take(3).enumerate() {
            if slot > 0 {
                append!(out, ", ");
            }
            append!(out, index, ":", entry.payload, " (term ", entry.term, ")");
        }

        if entries.len() > 3 {
            append!(out, " and ", entries.len() - 3, " more");
        }
        append!(out, "; committed up to ", commit);
    }
}

impl Text for AppendOutcome {
    fn append_to(&self, out: &mut String) {
        match self {
            AppendOutcome::Matches(index) => append!(out, "matches up to ", index),
            AppendOutcome::Conflict(Conflict { prev_index: prev, hint }) => {
                out.push_str(&match hint {
                    None => format!("no match at {prev}"),
                    Some(ConflictHint { term: None, first_index: first }) => {
                        format!("I have no entry {prev}: my log ends before {first}")
                    }
                    Some(ConflictHint { term: Some(term), first_index: first }) => {
                        format!("my entry {prev} is of term {term}, which begins at entry {first}")
                    }
                })
            }
            AppendOutcome::StaleTerm => append!(out, "your term is over"),
        }
    }
}

impl Text for Outcome {
    fn append_to(&self, out: &mut String) {
        match self {
            Outcome::Done(answer) => append!(out, "answer: ", answer),
            Outcome::NotLeader(Some(leader)) => append!(out, "not leader; ask ", leader),
            Outcome::NotLeader(None) => append!(out, "not leader; none known"),
        }
    }
}

/// Describes the entries from `first` on, with the contents of the first three: `entries 2 to 3 (put x 2, put x 3)`.
pub(crate) fn describe_entries(log: &Log, first: Index) -> String {
    let last = log.last_index();
    let shown: Vec<String> =
        log.entries(first, 3).iter().map(|(_, entry)| entry.payload.to_string()).collect();
    let more = if last.0 > first.0 + 2 { ", …" } else { "" };
    format!("{} ({}{more})", EntryRange(first, last), shown.join(", "))
}
