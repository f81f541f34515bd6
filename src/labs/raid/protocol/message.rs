//! Messages, timers, commands and faults.

use std::fmt;

use faultline_kit::Syntax;
use faultline_kit::records::{ClientTimer, RecordAnswer, RecordRequest};
use faultline_sim::{Message, NodeId};

use super::code::Chunk;

/// Zero-based index of a stripe.
pub type Stripe = u8;

/// The unit that a disk stores: a chunk, and the checksum that the array computed for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Sector {
    pub chunk: Chunk,
    pub checksum: u16,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    Ask(RecordRequest),
    Answer(RecordAnswer),
    /// The array asks a disk for a sector. The reply echoes `task`, the id of the requesting task.
    Get {
        stripe: Stripe,
        task: u64,
    },
    Put {
        stripe: Stripe,
        task: u64,
        sector: Sector,
        /// Version of the write. A disk ignores a write that is older than the sector that it already stores.
        version: u64,
    },
    /// A disk's reply to `Get`. `sector` is `None` if the sector is unreadable.
    Chunk {
        stripe: Stripe,
        task: u64,
        sector: Option<Sector>,
        /// Version of the write that stored the sector.
        version: u64,
    },
    Done {
        stripe: Stripe,
        task: u64,
    },
    /// The array checks whether a failed disk is back.
    Ping,
    /// A disk announces that it is up. `whole` is set if all of its sectors are readable.
    Hello {
        whole: bool,
    },
}

/// Formats a chunk as two hexadecimal bytes, for example `de 01`.
pub fn format_chunk(chunk: Chunk) -> String {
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
                write!(f, "stripe {}: {}", stripe(of), format_chunk(sector.chunk))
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

impl From<RecordRequest> for Msg {
    fn from(request: RecordRequest) -> Msg {
        Msg::Ask(request)
    }
}

/// The timers of all node types.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Client(ClientTimer),
    /// The array's timeout for the disk requests of this stripe expires.
    DiskTimeout(Stripe),
    /// The array rebuilds the next chunk.
    Rebuild,
    /// The array pings the failed disks.
    Ping,
    /// A disk completes its current request.
    Work,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Client(wait) => wait.fmt(f),
            Timer::DiskTimeout(stripe) => write!(f, "patience-{}", stripe + 1),
            Timer::Rebuild => f.write_str("rebuild"),
            Timer::Ping => f.write_str("look"),
            Timer::Work => f.write_str("work"),
        }
    }
}

impl From<ClientTimer> for Timer {
    fn from(wait: ClientTimer) -> Timer {
        Timer::Client(wait)
    }
}

/// A command that makes the client read or write a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Read this record now.
    #[syntax("read RECORD")]
    Read(u8),
    /// Write this record now.
    #[syntax("write RECORD VALUE")]
    Write(u8, u64),
}

/// Faults that leave a disk running. Stripes are numbered from 1 here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// The disk's sector of this stripe can no longer be read.
    #[syntax("lose-sector STRIPE")]
    LoseSector(Stripe),
    /// A bit of the disk's chunk of this stripe flips without a read error.
    #[syntax("flip STRIPE BIT")]
    Flip(Stripe, u8),
    /// The disk's next answer contains the sector of another stripe.
    Lie,
}

/// The array controller, which stripes records across the disks.
pub const ARRAY: NodeId = NodeId::new('a', 1);
