//! What is sent, waited for, asked, and suffered.

use std::fmt;
use std::str::FromStr;

use faultline_kit::records::{Answer, Request, Wait, parse_request};
use faultline_sim::{Message, NodeId};

use super::code::Chunk;

/// The number of a stripe, from 0.
pub type Stripe = u8;

/// What a disk keeps of one stripe: a chunk, and a checksum that the array made of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Sector {
    pub chunk: Chunk,
    pub sum: u16,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    Ask(Request),
    Answer(Answer),
    /// From the array to a disk. `task` comes back with the answer.
    Get {
        stripe: Stripe,
        task: u64,
    },
    Put {
        stripe: Stripe,
        task: u64,
        sector: Sector,
        /// The number of the write that the sector is of. A disk keeps the greatest.
        version: u64,
    },
    /// From a disk: what it has, if it can be read.
    Chunk {
        stripe: Stripe,
        task: u64,
        sector: Option<Sector>,
        /// The number of the write that the sector is of.
        version: u64,
    },
    Done {
        stripe: Stripe,
        task: u64,
    },
    /// From the array to a disk that is out.
    Ping,
    /// From a disk: it is there, and has all of its sectors, or not.
    Hello {
        whole: bool,
    },
}

/// A chunk as two bytes: `de 01`.
pub fn bytes(chunk: Chunk) -> String {
    format!("{:02x} {:02x}", chunk[0], chunk[1])
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let stripe = |stripe: &Stripe| stripe + 1;
        match self {
            Msg::Ask(request) => request.fmt(f),
            Msg::Answer(answer) => answer.fmt(f),
            Msg::Get { stripe: of, .. } | Msg::Done { stripe: of, .. } => {
                write!(f, "stripe {}", stripe(of))
            }
            Msg::Put { stripe: of, sector, .. }
            | Msg::Chunk { stripe: of, sector: Some(sector), .. } => {
                write!(f, "stripe {}: {}", stripe(of), bytes(sector.chunk))
            }
            Msg::Chunk { stripe: of, sector: None, .. } => {
                write!(f, "stripe {} cannot be read", stripe(of))
            }
            Msg::Ping => f.write_str("are you up?"),
            Msg::Hello { whole: true } => f.write_str("all sectors are there"),
            Msg::Hello { whole: false } => f.write_str("sectors are missing"),
        }
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &[
        "READ", "WRITE", "VALUE", "LOST", "WRITTEN", "GET", "PUT", "CHUNK", "DONE", "PING", "HELLO",
    ];

    fn kind(&self) -> &'static str {
        match self {
            Msg::Ask(request) => request.kind(),
            Msg::Answer(answer) => answer.kind(),
            Msg::Get { .. } => "GET",
            Msg::Put { .. } => "PUT",
            Msg::Chunk { .. } => "CHUNK",
            Msg::Done { .. } => "DONE",
            Msg::Ping => "PING",
            Msg::Hello { .. } => "HELLO",
        }
    }
}

impl From<Request> for Msg {
    fn from(request: Request) -> Msg {
        Msg::Ask(request)
    }
}

/// What a node waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Client(Wait),
    /// The array: some disk has not answered about this stripe.
    Patience(Stripe),
    /// The array: rebuild the next chunk.
    Rebuild,
    /// The array: look whether disks that are out are back.
    Look,
    /// A disk: the request that it works on is done.
    Work,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Client(wait) => wait.fmt(f),
            Timer::Patience(stripe) => write!(f, "patience-{}", stripe + 1),
            Timer::Rebuild => f.write_str("rebuild"),
            Timer::Look => f.write_str("look"),
            Timer::Work => f.write_str("work"),
        }
    }
}

impl From<Wait> for Timer {
    fn from(wait: Wait) -> Timer {
        Timer::Client(wait)
    }
}

/// What the client may be asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Command(pub Request);

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        let refused =
            || format!("there is no command `{text}`; the client knows `read 1` and `write 1 6`");
        parse_request(text).map(Command).ok_or_else(refused)
    }
}

/// Faults of a disk that goes on working.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The sector of this stripe can no longer be read. Stripes are numbered from 1 here.
    LoseSector(Stripe),
    /// A bit of it is flipped, and the disk does not know.
    Flip(Stripe, u8),
    /// The next answer holds the sector of another stripe.
    Lie,
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault, String> {
        let fault = match text.split_whitespace().collect::<Vec<_>>()[..] {
            ["lose-sector", stripe] => stripe.parse().ok().map(Fault::LoseSector),
            ["flip", stripe, bit] => {
                stripe.parse().ok().zip(bit.parse().ok()).map(|it| Fault::Flip(it.0, it.1))
            }
            ["lie"] => Some(Fault::Lie),
            _ => None,
        };
        fault.ok_or_else(|| {
            format!(
                "this lab has no fault `{text}`; it has `lose-sector 1` (stripe), `flip 1 5` (stripe, bit) \
                 and `lie`"
            )
        })
    }
}

/// The array, which spreads records over the disks.
pub const ARRAY: NodeId = NodeId::new('a', 1);
