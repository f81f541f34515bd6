//! Messages, timers, commands and faults.

use std::fmt;
use std::rc::Rc;
use std::str::FromStr;

use faultline_kit::Message;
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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Makes a client send a request to add this amount to the account.
    Add(u64),
    /// Makes a replica stop lying.
    Mend,
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        if text == "mend" {
            return Ok(Command::Mend);
        }
        let Some(amount) = text.strip_prefix("add ") else {
            return Err(format!(
                "`{text}` is not a command; use `add 5` for a client, or `mend` for a replica"
            ));
        };
        match amount.trim().parse() {
            Ok(amount) if amount <= MAX_REQUEST_AMOUNT => Ok(Command::Add(amount)),
            _ => {
                Err(format!("a client can add 0 to {MAX_REQUEST_AMOUNT}, not `{}`", amount.trim()))
            }
        }
    }
}

/// The ways in which a replica can lie.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Sends no messages.
    Silent,
    /// Sends conflicting messages to different replicas.
    Equivocate,
    /// Votes for a request that no client has sent.
    WrongDigest,
    /// Sends clients a wrong result.
    WrongReply,
    /// As primary, assigns sequence numbers that are far too high.
    WrongNumber,
    /// Tells the given replica the given lie, which the user has selected.
    Tell(NodeId, Lie),
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault, String> {
        let words: Vec<&str> = text.split_whitespace().collect();
        match words[..] {
            ["silent"] => Ok(Fault::Silent),
            ["equivocate"] => Ok(Fault::Equivocate),
            ["wrong-digest"] => Ok(Fault::WrongDigest),
            ["wrong-reply"] => Ok(Fault::WrongReply),
            ["wrong-number"] => Ok(Fault::WrongNumber),
            ["tell", node, lie] => Ok(Fault::Tell(node.parse()?, lie.parse()?)),
            _ => Err(format!(
                "`{text}` is not a fault; use `silent`, `equivocate`, `wrong-digest`, `wrong-reply`, \
                 `wrong-number`, or a lie to one replica, such as `tell n2 another`"
            )),
        }
    }
}
