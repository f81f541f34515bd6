//! Messages: Raft's RPCs (Figure 2), their extensions, and client requests.
//!
//! The network identifies the sender, so the paper's `candidateId` and `leaderId` are omitted. A reply is a separate
//! message that may be late, lost or duplicated, so the reply identifies the request that it answers.

use std::fmt;
use std::hash::{Hash, Hasher};

use faultline_kit::jobs::{JobMsg, JobTimer};
use faultline_sim::language::in_english;
use faultline_sim::text::append_display;
use faultline_sim::{Message, MessageLabel, NodeId, Time, append};

use super::kv::{Answer, Command, RequestNumber, SnapshotItem};
use super::log::{Entries, Index, Position, Term};
use super::membership::Membership;
use super::node::Timer;
use super::printed::Rpc;

#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Msg {
    RequestVote(RequestVote),
    RequestVoteReply(RequestVoteReply),
    PreVote(PreVote),
    PreVoteReply(PreVoteReply),
    AppendEntries(AppendEntries),
    AppendEntriesReply(AppendEntriesReply),
    InstallSnapshot(InstallSnapshot),
    InstallSnapshotReply(InstallSnapshotReply),
    /// The leader of this term tells the receiver to start an election immediately (dissertation §3.10).
    TimeoutNow(Term),
    ClientRequest(ClientRequest),
    ClientReply(ClientReply),
    /// An RPC or reply of the as-printed variant, which reproduces the course's flawed Raft code.
    Printed(Rpc),
    /// A message of the leader's optional job, such as a request for a lock.
    Job(JobMsg),
}

/// A candidate asks for a vote (Figure 2, RequestVote RPC).
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub struct RequestVote {
    /// The candidate's term.
    pub term: Term,
    /// The last entry of the candidate's log.
    pub last_log_entry: Position,
    /// Whether the old leader requested this election in order to transfer its leadership (dissertation §3.10, §4.2.3).
    pub is_transfer: bool,
}

/// The term of the request that a reply answers. Only the reply's label reads it, so it is not part of a run's digest.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct AskedIn(pub Term);

impl Hash for AskedIn {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub struct RequestVoteReply {
    /// The voter's term. The candidate adopts this term if it is higher than the candidate's own.
    pub term: Term,
    /// Whether the candidate got the vote.
    pub granted: bool,
    pub asked_in: AskedIn,
}

/// A server asks whether it would get a vote if it started an election (dissertation §9.6).
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub struct PreVote {
    /// The term of the prospective election. Receivers do not adopt it.
    pub next_term: Term,
    /// The last entry of the sender's log.
    pub last_log_entry: Position,
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub struct PreVoteReply {
    /// The replying server's current term.
    pub term: Term,
    /// The term that the request asked about.
    pub next_term: Term,
    /// Whether the server would grant its vote. This is not binding.
    pub granted: bool,
}

/// A leader replicates entries, or sends a heartbeat if there are none (Figure 2, AppendEntries RPC).
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct AppendEntries {
    /// The leader's term.
    pub term: Term,
    /// Position of the entry that immediately precedes the new entries.
    pub prev: Position,
    /// The entries after `prev`. Empty in a heartbeat.
    pub entries: Entries,
    /// The leader's commit index.
    pub commit: Index,
    /// Time at which the leader started this round of messages, by its own clock. The reply echoes this time. This
    /// field is not in the paper.
    pub stamp: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub struct AppendEntriesReply {
    /// The follower's term. The leader adopts this term if it is higher than the leader's own.
    pub term: Term,
    pub outcome: AppendOutcome,
    /// The leader's timestamp, echoed from the request.
    pub stamp: Time,
    pub asked_in: AskedIn,
}

/// The result of an AppendEntries. The paper uses a boolean, and takes the indexes from the pending call.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum AppendOutcome {
    /// The follower's log matches the leader's up to this index.
    Matches(Index),
    /// The follower lacks the entry that precedes the new entries, or has a different entry at that index.
    Conflict(Conflict),
    /// The leader's term is outdated.
    StaleTerm,
}

/// Details of a failed consistency check.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub struct Conflict {
    /// The index that was checked (`prevLogIndex`).
    pub prev_index: Index,
    /// Describes the follower's log at the checked index. Only set if the parameter `conflict_hint` is on.
    pub hint: Option<ConflictHint>,
}

/// Describes a follower's conflicting entries, so that the leader can skip back a whole term at a time (Raft §5.3, "if
/// desired").
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub struct ConflictHint {
    /// The term of the conflicting entry, or `None` if the log is too short.
    pub term: Option<Term>,
    /// The follower's first index of the conflicting term, or the index after its last entry if its log is too short.
    pub first_index: Index,
}

/// A snapshot chunk for a follower that needs entries that the leader has compacted (Figure 13).
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct InstallSnapshot {
    /// The leader's term.
    pub term: Term,
    /// The last entry that the snapshot replaces.
    pub last_included: Position,
    /// Hash of the log up to the snapshot's last entry. Only the invariant checks use it, to compare logs.
    pub fingerprint: u64,
    /// The cluster configuration in effect at the snapshot's last entry.
    pub members: Membership,
    /// Number of items before this chunk.
    pub offset: u32,
    /// Total number of items in the snapshot. It replaces the paper's `done` flag: the chunk that ends at this count is
    /// the last chunk.
    pub total_items: u32,
    /// The snapshot items in this chunk. The paper sends raw bytes instead.
    pub data: Vec<SnapshotItem>,
    /// Time at which the leader started this round of messages, by its own clock. The reply echoes this time.
    pub stamp: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub struct InstallSnapshotReply {
    /// The follower's term. The leader adopts this term if it is higher than the leader's own.
    pub term: Term,
    /// The last index of the snapshot that this reply refers to.
    pub last_included_index: Index,
    pub received: SnapshotProgress,
    /// The leader's timestamp, echoed from the chunk.
    pub stamp: Time,
}

/// A follower's progress in receiving a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum SnapshotProgress {
    /// The follower has received this many items, counted from the start of the snapshot.
    Items(u32),
    /// The follower has the whole snapshot, or already has all entries that the snapshot replaces.
    All,
}

/// A client's request to the server that it believes to be the leader.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub struct ClientRequest {
    /// The request number, which is the same in every retry (Raft §8).
    pub number: RequestNumber,
    pub command: Command,
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub struct ClientReply {
    /// The number of the request being answered.
    pub number: RequestNumber,
    pub outcome: Outcome,
}

/// The outcome of a client's request.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum Outcome {
    /// The request was applied, with this result.
    Done(Answer),
    /// The server is not the leader. Contains the leader's id, if the server knows the leader.
    NotLeader(Option<NodeId>),
}

impl Msg {
    /// Returns the sender's term. Every message between servers carries a term, except PreVote, which must not change
    /// the receiver's term.
    pub fn term(&self) -> Option<Term> {
        match self {
            Msg::RequestVote(request) => Some(request.term),
            Msg::RequestVoteReply(reply) => Some(reply.term),
            Msg::AppendEntries(request) => Some(request.term),
            Msg::AppendEntriesReply(reply) => Some(reply.term),
            Msg::PreVoteReply(reply) => Some(reply.term),
            Msg::InstallSnapshot(chunk) => Some(chunk.term),
            Msg::InstallSnapshotReply(reply) => Some(reply.term),
            Msg::TimeoutNow(term) => Some(*term),
            Msg::Printed(rpc) => Some(rpc.term()),
            Msg::PreVote(_) | Msg::ClientRequest(_) | Msg::ClientReply(_) | Msg::Job(_) => None,
        }
    }

    /// Unwraps a job message. Panics on any other message, because job clients and the storage receive only job
    /// messages.
    pub fn into_job_msg(self) -> JobMsg {
        match self {
            Msg::Job(job) => job,
            other => panic!("{} is not about a job", other.kind()),
        }
    }
}

impl From<JobMsg> for Msg {
    fn from(job: JobMsg) -> Msg {
        Msg::Job(job)
    }
}

impl From<JobTimer> for Timer {
    fn from(timer: JobTimer) -> Timer {
        Timer::Job(timer)
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &[
        "RequestVote",
        "RequestVoteReply",
        "PreVote",
        "PreVoteReply",
        "Heartbeat",
        "AppendEntries",
        "AppendEntriesReply",
        "InstallSnapshot",
        "InstallSnapshotReply",
        "TimeoutNow",
        "ClientRequest",
        "ClientReply",
        "Write",
        "Acquire",
        "Release",
        "Take",
        "Finish",
        "Publish",
        "Read",
        "Accepted",
        "Granted",
        "Busy",
        "Task",
        "Version",
        "NotLeader",
        "Copy",
        "Store",
        "Stored",
        "Fenced",
    ];

    fn kind(&self) -> &'static str {
        match self {
            Msg::RequestVote(_) => "RequestVote",
            Msg::RequestVoteReply(_) => "RequestVoteReply",
            Msg::PreVote(_) => "PreVote",
            Msg::PreVoteReply(_) => "PreVoteReply",
            Msg::AppendEntries(request) if request.entries.is_empty() => "Heartbeat",
            Msg::AppendEntries(_) => "AppendEntries",
            Msg::AppendEntriesReply(_) => "AppendEntriesReply",
            Msg::InstallSnapshot(_) => "InstallSnapshot",
            Msg::InstallSnapshotReply(_) => "InstallSnapshotReply",
            Msg::TimeoutNow(_) => "TimeoutNow",
            Msg::ClientRequest(_) => "ClientRequest",
            Msg::ClientReply(_) => "ClientReply",
            Msg::Printed(rpc) => rpc.kind(),
            Msg::Job(job) => job.kind(),
        }
    }

    fn label(&self) -> Option<MessageLabel> {
        super::labels::message_label(self)
    }

    fn part(&self) -> Option<(u32, u32)> {
        let Msg::InstallSnapshot(chunk) = self else { return None };
        Some((chunk.offset + chunk.data.len() as u32, chunk.total_items))
    }

    fn append_text(&self, out: &mut String) {
        match self {
            Msg::AppendEntries(request) => append!(out, request),
            Msg::AppendEntriesReply(AppendEntriesReply { term, outcome, .. }) => {
                append!(out, "term ", term, ", ", outcome);
            }
            Msg::ClientRequest(ClientRequest { number, command }) => {
                append!(out, "#", number, " ", command);
            }
            Msg::ClientReply(ClientReply { number, outcome }) => {
                append!(out, "#", number, " ", outcome);
            }
            _ => append_display(out, self),
        }
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::RequestVote(RequestVote { term, last_log_entry: last, is_transfer: ordered }) => {
                let why = if *ordered { "; the leader hands over to me" } else { "" };
                write!(f, "term {term}, and my log {}{why}", in_english(|| last.describe_end()))
            }
            Msg::InstallSnapshot(chunk) => fmt::Display::fmt(chunk, f),
            Msg::InstallSnapshotReply(InstallSnapshotReply {
                term,
                last_included_index: last,
                received,
                ..
            }) => match received {
                SnapshotProgress::All => {
                    write!(f, "term {term}, I have everything up to entry {last}")
                }
                SnapshotProgress::Items(count) => {
                    write!(f, "term {term}, I have {count} items of the snapshot up to {last}")
                }
            },
            Msg::TimeoutNow(term) => write!(f, "term {term}, start an election now"),
            Msg::RequestVoteReply(RequestVoteReply { term, granted: true, .. }) => {
                write!(f, "term {term}, granted")
            }
            Msg::RequestVoteReply(RequestVoteReply { term, granted: false, .. }) => {
                write!(f, "term {term}, refused")
            }
            Msg::PreVote(PreVote { next_term: next, last_log_entry: last }) => {
                write!(
                    f,
                    "would you vote for me in term {next}? My log {}",
                    in_english(|| last.describe_end())
                )
            }
            Msg::PreVoteReply(PreVoteReply { term, next_term: next, granted }) => {
                let would = if *granted { "would" } else { "would not" };
                write!(f, "term {term}, I {would} vote for you in term {next}")
            }
            Msg::AppendEntries(_)
            | Msg::AppendEntriesReply(_)
            | Msg::ClientRequest(_)
            | Msg::ClientReply(_) => {
                let mut text = String::new();
                self.append_text(&mut text);
                f.write_str(&text)
            }
            Msg::Printed(rpc) => fmt::Display::fmt(rpc, f),
            Msg::Job(job) => fmt::Display::fmt(job, f),
        }
    }
}
