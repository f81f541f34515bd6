//! Messages, timers, commands and faults.

use std::fmt;
use std::rc::Rc;

use faultline_kit::{Message, Syntax};
use faultline_sim::NodeId;

use super::certificate::{NewView, ViewChange};
use super::lies::Lie;

/// Maximum amount that one request can add.
const MAX_REQUEST_AMOUNT: u64 = 99;

/// A client's request. It is signed, so no replica can forge one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    pub client: NodeId,
    /// Timestamp that increases with each request of the client.
    pub timestamp: u64,
    /// Amount to add to the account.
    pub amount: u64,
}

/// The digest of a request. A real digest is a hash; this simulated digest contains the request itself, so that
/// replicas never have to fetch the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Digest {
    Request(Request),
    /// The digest of the null request, which fills a gap in the sequence.
    Null,
    /// A digest that matches no signed request.
    Forged,
}

/// The replicated state: the balance, and the last reply to each client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Account {
    pub balance: u64,
    last_replies: [LastReply; 2],
}

/// A client's last executed request, and its result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct LastReply {
    pub timestamp: u64,
    pub result: u64,
}

/// A signed statement that a sequence number has this digest in this view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    pub view: u64,
    pub sequence: u64,
    pub digest: Digest,
}

#[derive(Clone, Debug, PartialEq, Hash, Message)]
pub enum Msg {
    Request(Request),
    /// The primary assigns a sequence number to a request.
    PrePrepare(Vote),
    /// A backup confirms that it has accepted the primary's proposal.
    Prepare(Vote),
    /// A replica confirms that a quorum has accepted the same proposal.
    Commit(Vote),
    Reply {
        view: u64,
        done: LastReply,
    },
    /// A replica reports its state after executing the request with this sequence number.
    Checkpoint {
        number: u64,
        account: Account,
    },
    ViewChange(Rc<ViewChange>),
    NewView(Rc<NewView>),
}

impl Account {
    /// Returns the client's last executed request.
    pub fn last_reply(&self, client: NodeId) -> LastReply {
        self.last_replies[usize::from(client.number()) - 1]
    }

    pub fn execute(&mut self, request: Request) {
        self.balance += request.amount;
        self.last_replies[usize::from(request.client.number()) - 1] =
            LastReply { timestamp: request.timestamp, result: self.balance };
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "+{} from {}", self.amount, self.client)
    }
}

impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Digest::Request(request) => write!(f, "+{}", request.amount),
            Digest::Null => f.write_str("nothing"),
            Digest::Forged => f.write_str("a forgery"),
        }
    }
}

impl fmt::Display for Vote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "no. {} is {} (view {})", self.sequence, self.digest, self.view)
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Request(request) => request.fmt(f),
            Msg::PrePrepare(vote) | Msg::Prepare(vote) | Msg::Commit(vote) => vote.fmt(f),
            Msg::Reply { done, .. } => write!(f, "the account has {}", done.result),
            Msg::Checkpoint { number, account } => {
                write!(f, "after no. {number} the account has {}", account.balance)
            }
            Msg::ViewChange(change) => {
                write!(f, "view {}, {} prepared", change.view, change.prepared_certificates.len())
            }
            Msg::NewView(new) => write!(f, "view {}, {} proposals", new.view, new.proposals.len()),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A client's next request is due.
    Ask,
    /// A client's request has timed out.
    Answer,
    /// A replica has timed out waiting for a request to be executed, or for a new primary.
    Primary,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Ask => "ask",
            Timer::Answer => "answer",
            Timer::Primary => "primary",
        })
    }
}

/// The lab's commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
#[syntax(check = check_amount)]
pub enum Command {
    /// Make a client add this amount to the account.
    #[syntax("add VALUE")]
    Add(u64),
    /// Make the replica tell the truth again.
    Mend,
}

fn check_amount(command: &Command) -> Result<(), String> {
    match *command {
        Command::Add(amount) if amount > MAX_REQUEST_AMOUNT => {
            Err(format!("a client can add 0 to {MAX_REQUEST_AMOUNT}, not `{amount}`"))
        }
        _ => Ok(()),
    }
}

/// The lab's faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// Sends no messages, although it is up.
    Silent,
    /// Sends conflicting messages to different replicas, and agrees with each of them.
    Equivocate,
    /// Votes for a request that no client has sent.
    WrongDigest,
    /// Tells clients a wrong result.
    WrongReply,
    /// As primary, gives requests numbers that are far too high.
    WrongNumber,
    /// Selects what it tells one replica: a forged request, a different request than the others get, an echo of that
    /// replica's votes, nothing, or the truth.
    #[syntax("tell NODE forgery|another|agree|nothing|truth")]
    Tell(NodeId, Lie),
}
