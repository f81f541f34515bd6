//! What is sent, waited for, asked, and suffered.

use std::fmt;
use std::rc::Rc;
use std::str::FromStr;

use faultline_sim::{Message, NodeId};

use super::certificate::{NewView, ViewChange};
use super::lies::Lie;

/// The most that one request can add.
const AMOUNT_MAX: u64 = 99;

/// What a client wants, with its signature: nobody else can make one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    pub client: NodeId,
    /// Greater with each request of the client.
    pub stamp: u64,
    /// What is to be added to the account.
    pub amount: u64,
}

/// The digest of a request. A real one is a short number. This one keeps the request itself, so that whoever has the
/// digest needs not ask for the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Digest {
    Of(Request),
    /// Of the request to do nothing, which fills a gap.
    Null,
    /// Of nothing that a client has signed.
    Forged,
}

/// What the replicas keep: the account, and the last answer to each client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Account {
    pub balance: u64,
    done: [Done; 2],
}

/// The last request of a client that was carried out, and its result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Done {
    pub stamp: u64,
    pub result: u64,
}

/// What somebody says of a number, with a signature.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    pub view: u64,
    pub number: u64,
    pub digest: Digest,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Msg {
    Request(Request),
    /// From the primary: this request has this number.
    PrePrepare(Vote),
    /// I have heard the same from the primary.
    Prepare(Vote),
    /// I know that enough others have heard the same.
    Commit(Vote),
    Reply {
        view: u64,
        done: Done,
    },
    /// This is the state after so many requests.
    Checkpoint {
        number: u64,
        account: Account,
    },
    ViewChange(Rc<ViewChange>),
    NewView(Rc<NewView>),
}

impl Account {
    /// The last request of this client that was carried out.
    pub fn last(&self, client: NodeId) -> Done {
        self.done[usize::from(client.number()) - 1]
    }

    pub fn carry_out(&mut self, request: Request) {
        self.balance += request.amount;
        self.done[usize::from(request.client.number()) - 1] =
            Done { stamp: request.stamp, result: self.balance };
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
            Digest::Of(request) => write!(f, "+{}", request.amount),
            Digest::Null => f.write_str("nothing"),
            Digest::Forged => f.write_str("a forgery"),
        }
    }
}

impl fmt::Display for Vote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "no. {} is {} (view {})", self.number, self.digest, self.view)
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
                write!(f, "view {}, {} prepared", change.view, change.prepared.len())
            }
            Msg::NewView(new) => write!(f, "view {}, {} proposals", new.view, new.proposals.len()),
        }
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &[
        "REQUEST",
        "PRE-PREPARE",
        "PREPARE",
        "COMMIT",
        "REPLY",
        "CHECKPOINT",
        "VIEW-CHANGE",
        "NEW-VIEW",
    ];

    fn kind(&self) -> &'static str {
        match self {
            Msg::Request(_) => "REQUEST",
            Msg::PrePrepare(_) => "PRE-PREPARE",
            Msg::Prepare(_) => "PREPARE",
            Msg::Commit(_) => "COMMIT",
            Msg::Reply { .. } => "REPLY",
            Msg::Checkpoint { .. } => "CHECKPOINT",
            Msg::ViewChange(_) => "VIEW-CHANGE",
            Msg::NewView(_) => "NEW-VIEW",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A client asks for the next thing.
    Ask,
    /// A client has no answer yet.
    Answer,
    /// A replica has waited long enough: for a request to be carried out, or for a new primary.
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
    /// A client asks for this to be added to the account.
    Add(u64),
    /// A replica tells the truth again.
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
                "nobody can be asked `{text}`; it is `add 5` for a client, and `mend` for a replica"
            ));
        };
        match amount.trim().parse() {
            Ok(amount) if amount <= AMOUNT_MAX => Ok(Command::Add(amount)),
            _ => Err(format!("a client can add 0 to {AMOUNT_MAX}, not `{}`", amount.trim())),
        }
    }
}

/// How a replica begins to lie.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// It says nothing at all.
    Silent,
    /// It tells some replicas one thing and some another.
    Equivocate,
    /// It votes for what no client has asked for.
    WrongDigest,
    /// It tells clients a wrong result.
    WrongReply,
    /// As a primary it gives requests numbers that are far too high.
    WrongNumber,
    /// What it tells one replica, chosen by hand.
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
                "there is no fault `{text}`; there are `silent`, `equivocate`, `wrong-digest`, `wrong-reply`, \
                 `wrong-number`, and what one replica is told: `tell n2 another`"
            )),
        }
    }
}
