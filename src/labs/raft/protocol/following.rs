//! Tells the walk which commands a rule has handled, so that it can follow a learner's write. This is not part of Raft.

use faultline_sim::Cx;

use super::kv::{Command, RequestId, RequestNumber};
use super::log::{Index, Log, Payload, Position};
use super::node::Node;

/// The identity of a command, which is the same on every node and in every retry.
#[derive(Hash)]
pub(crate) enum CommandId {
    /// A client's request. The command is part of it, because a crash frees the numbers of the queued commands.
    Request(RequestId, Command),
    /// A command that was given directly to the leader.
    Entry(Position),
}

impl CommandId {
    /// Returns the identity of the command in an entry.
    pub fn of(command: Command, request: Option<RequestId>, entry: Position) -> CommandId {
        request.map_or(CommandId::Entry(entry), |it| CommandId::Request(it, command))
    }

    /// Returns the identity of a request of the client that runs `cx`.
    pub fn own(number: RequestNumber, command: Command, cx: &Cx<'_, Node>) -> CommandId {
        CommandId::Request(RequestId { client: cx.me(), number }, command)
    }
}

/// Reports that the last rule has appended the entries from `first` to the end of the log.
pub(crate) fn report_appended(log: &Log, first: Index, cx: &mut Cx<'_, Node>) {
    commands(log, first, log.last_index()).for_each(|id| cx.handle_request(id));
}

/// Reports that the last rule has committed the entries after `committed`, up to `last`.
pub(crate) fn report_committed(log: &Log, committed: Index, last: Index, cx: &mut Cx<'_, Node>) {
    for id in commands(log, committed.next(), last) {
        match id {
            CommandId::Request(..) => cx.handle_request(id),
            CommandId::Entry(_) => cx.finish_request(id),
        }
    }
}

fn commands(log: &Log, first: Index, last: Index) -> impl Iterator<Item = CommandId> {
    (first.0..=last.0).map(Index).filter_map(|index| {
        let entry = log.get(index)?;
        let Payload::Command { command, request } = entry.payload else { return None };
        Some(CommandId::of(command, request, Position { index, term: entry.term }))
    })
}
