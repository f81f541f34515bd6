//! The labels of messages.

use faultline_sim::{MessageLabel, Topic, tr, trn};

use super::kv::Command;
use super::log::{Payload, Term};
use super::message::{AppendOutcome, AskedIn, Msg, Outcome, RequestVote, RequestVoteReply};

pub(crate) fn message_label(message: &Msg) -> Option<MessageLabel> {
    use Topic::{Election, Routine, Work};
    Some(match message {
        Msg::RequestVote(request) => candidacy_label(request),
        Msg::RequestVoteReply(reply) => vote_label(reply),
        Msg::PreVote(_) => MessageLabel::request(Election, tr!("Would you vote?")),
        Msg::PreVoteReply(reply) => answer_label(reply.granted),
        Msg::TimeoutNow(_) => MessageLabel::request(Election, tr!("Take over")),
        Msg::AppendEntries(request) => match request.entries.iter().next() {
            None => MessageLabel::request(Routine, tr!("Heartbeat")),
            Some((_, entry)) => {
                MessageLabel::request(Work, entries_label(request.entries.len(), &entry.payload))
            }
        },
        Msg::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Matches(_) => MessageLabel::reply(Routine, tr!("OK")),
            AppendOutcome::Conflict(_) => MessageLabel::reply(Work, tr!("My log differs")),
            AppendOutcome::StaleTerm => MessageLabel::reply(Election, tr!("You are outdated"))
                .with_long_text(refusal(reply.term, reply.asked_in)),
        },
        Msg::InstallSnapshot(_) => MessageLabel::request(Work, tr!("Snapshot")),
        Msg::InstallSnapshotReply(_) => MessageLabel::reply(Work, tr!("Received")),
        Msg::ClientRequest(request) => match request.command {
            Command::Put { key, value } => MessageLabel::request(Work, tr!("Write {key}={value}")),
            Command::Get { key } => MessageLabel::request(Work, tr!("Read {key}")),
        },
        Msg::ClientReply(reply) => match reply.outcome {
            Outcome::Done(_) => MessageLabel::reply(Work, tr!("message between nodes" => "Done")),
            Outcome::NotLeader(Some(leader)) => MessageLabel::reply(Work, tr!("Ask {leader}")),
            Outcome::NotLeader(None) => MessageLabel::reply(Work, tr!("No leader")),
        },
        Msg::Printed(rpc) => rpc.label(),
        Msg::Job(_) => return None,
    })
}

pub(crate) fn candidacy_label(request: &RequestVote) -> MessageLabel {
    MessageLabel::request(Topic::Election, tr!("Vote for me?"))
        .with_long_text(tr!("Vote for me? Term {term}", term = request.term))
}

pub(crate) fn vote_label(
    &RequestVoteReply { term, granted, asked_in }: &RequestVoteReply,
) -> MessageLabel {
    answer_label(granted).with_long_text(if granted {
        tr!("Yes, in term {term}")
    } else {
        refusal(term, asked_in)
    })
}

fn refusal(term: Term, AskedIn(asked): AskedIn) -> String {
    if term > asked {
        tr!("No: term {term} is newer than {asked}")
    } else {
        tr!("No, in term {term}")
    }
}

fn answer_label(granted: bool) -> MessageLabel {
    MessageLabel::reply(Topic::Election, if granted { tr!("Yes") } else { tr!("No") })
}

fn entries_label(count: u64, first: &Payload) -> String {
    match (count, first) {
        (1, Payload::Command { command: Command::Put { key, value }, .. }) => {
            tr!("Store {key}={value}")
        }
        // A new leader appends an empty entry first.
        (1, Payload::NoOp) => tr!("I am the leader").into(),
        _ => trn!(count, "Store {count} entry", "Store {count} entries"),
    }
}
