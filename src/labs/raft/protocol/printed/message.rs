//! RPC requests and replies of the as-printed variant, which reproduces the course's Raft code.

use std::fmt;

use crate::protocol::labels;
use crate::protocol::log::Term;
use crate::protocol::message::{AppendEntries, RequestVote, RequestVoteReply};
use faultline_sim::language::in_english;
use faultline_sim::{MessageLabel, Topic, tr};

/// A call or its reply. The messages are the same as in the Raft paper, but each call has its own connection.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Rpc {
    /// The caller's id for the call, echoed in the reply. The id stands for the call's connection: after a timeout, a
    /// reply with this id is dropped.
    pub call_id: u64,
    pub body: RpcBody,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub enum RpcBody {
    RequestVote(RequestVote),
    RequestVoteReply(RequestVoteReply),
    AppendEntries(AppendEntries),
    AppendEntriesReply {
        /// The follower's term, which the caller ignores.
        term: Term,
        success: bool,
    },
}

impl Rpc {
    /// Returns the sender's term.
    pub fn term(&self) -> Term {
        match &self.body {
            RpcBody::RequestVote(request) => request.term,
            RpcBody::RequestVoteReply(reply) => reply.term,
            RpcBody::AppendEntries(request) => request.term,
            RpcBody::AppendEntriesReply { term, .. } => *term,
        }
    }

    /// Returns the message kind, named as in the corrected variant.
    pub fn kind(&self) -> &'static str {
        match &self.body {
            RpcBody::RequestVote(_) => "RequestVote",
            RpcBody::RequestVoteReply(_) => "RequestVoteReply",
            RpcBody::AppendEntries(request) if request.entries.is_empty() => "Heartbeat",
            RpcBody::AppendEntries(_) => "AppendEntries",
            RpcBody::AppendEntriesReply { .. } => "AppendEntriesReply",
        }
    }

    /// Returns the message's label on the stage.
    pub fn label(&self) -> MessageLabel {
        match &self.body {
            RpcBody::RequestVote(request) => labels::candidacy_label(request),
            RpcBody::RequestVoteReply(reply) => labels::vote_label(reply),
            RpcBody::AppendEntries(request) if request.entries.is_empty() => {
                MessageLabel::request(Topic::Routine, tr!("Heartbeat"))
            }
            RpcBody::AppendEntries(_) => MessageLabel::request(Topic::Work, tr!("Store entries")),
            RpcBody::AppendEntriesReply { .. } => MessageLabel::reply(Topic::Routine, tr!("Reply")),
        }
    }
}

impl fmt::Display for Rpc {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.body {
            RpcBody::RequestVote(RequestVote { term, last_log_entry: last, .. }) => {
                write!(f, "term {term}, and my log {}", in_english(|| last.describe_end()))
            }
            RpcBody::RequestVoteReply(RequestVoteReply { term, granted, .. }) => {
                write!(f, "term {term}, {}", if *granted { "granted" } else { "refused" })
            }
            RpcBody::AppendEntries(request) => write!(f, "{request}"),
            RpcBody::AppendEntriesReply { term, success } => {
                write!(f, "term {term}, {}", if *success { "success" } else { "failure" })
            }
        }
    }
}
