//! Checksums and error-correcting codes: detecting an error is not correcting it, and too many errors fool any code.
//!
//! Start reading in `protocol/hamming.rs`, which corrects a bit, and `protocol/server.rs`, which stores the records.
//!
//! # What it is for
//!
//! Bits flip in memory, disks confirm writes that they never perform, and attackers change data. None of this causes an
//! error message. Systems therefore store redundant information computed from the data: when that information no longer
//! matches the data, something has changed.
//!
//! # How it works
//!
//! A **checksum** is a short number that is computed when data is written, and again when it is read. If the two
//! checksums differ, the data is damaged, but a checksum cannot restore the data. The parameter `code` offers five
//! checksums, from a single parity bit to a digest that requires a key:
//!
//! | `code` | bits | does not detect |
//! |---|---|---|
//! | `parity` | 1 | two flipped bits |
//! | `internet` | 16 | two swapped words |
//! | `crc32` | 32 | an attacker who writes data and checksum |
//! | `md5` | 128 | the same |
//! | `keyed` | 128 | no known weakness |
//!
//! An **error-correcting code** uses its extra bits to locate a single wrong bit. `secded` is Hamming's code with an
//! overall parity bit (see `protocol/hamming.rs` for the layout): it corrects one flipped bit in a record and detects
//! two. ECC memory uses it, with 8 check bits for every 64 data bits.
//!
//! **Scrubbing** regularly reads and corrects all records. Single flips are harmless as long as each flip is corrected
//! before the next flip hits the same record.
//!
//! # Example
//!
//! A read corrects a flipped bit, both in the answer and in memory.
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Time};
//!
//! let mut run = Setup::new(&faultline_ecc::LAB, 1).start().unwrap();
//! run_until(run.as_mut(), Time(1_500_000));
//! run.apply(&Input::Fault(NodeId::new('s', 1), "flip 1 5".into())).unwrap();
//! assert_eq!(run.holds("unharmed"), Some(false));
//!
//! run.apply(&Input::Command(NodeId::new('c', 1), "read 1".into())).unwrap();
//! run_until(run.as_mut(), Time(6_500_000));
//! assert_eq!(run.holds("unharmed"), Some(true));
//! ```
//!
//! # What it assumes, and what happens when that fails
//!
//! * **At most two bits flip between two reads.** Three flipped bits look like a single flipped bit. The code then
//!   "corrects" a bit that was right and reports success. With 4 data bits, all 896 ways to flip three bits of a word
//!   end like this (`three-flips`).
//! * **Damage is accidental.** A checksum without a key does not stop an attacker, who can write a matching checksum
//!   along with the data (`an-intruder`).
//! * **The check covers more than the data.** After a lost write, the old data still matches its old digest. A record
//!   that was written to the wrong place also matches its own digest. In the corrected variant the digest also covers
//!   the record's number and the number of its last write, which the server stores separately (`a-lost-write`).
//!   `secded` has too few bits for that.
//!
//! # Where this lab departs from its sources
//!
//! * One server stores the records and checks them. Real systems check in several places, including the reader, since
//!   data can also be damaged in transit.
//! * The key is a constant of the program, and the attacker does not know it.
//! * `keyed` is HMAC-SHA-256, truncated to 128 bits.
//!
//! # The variants
//!
//! `as-printed` is the course's `store_data_with_checksum` and `verify_data_integrity`, which store data next to its
//! MD5 digest. CK-1 to CK-4 are its flaws. Two more flaws crash the program instead of returning wrong data, and are
//! not shown: `bytes` objects have no `encode` method (CK-5), and `DataCorruptionError` is never defined.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Roster, World};

use protocol::config::Config;
use protocol::node::Node;
use protocol::{config, message, variants};
use spec::EccSpec;

/// The lab about checksums and error-correcting codes.
pub static LAB: Lab = Lab {
    id: "ecc",
    title: "Checksums and ECC",
    section: "Error detection and correction",
    tagline: "Flip a bit, and see if the code finds it.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Checksums detect errors. Error-correcting codes repair one wrong bit, but three \
              wrong bits fool them.",
    params: config::PARAMS,
    beside_stage: &["flips_a_minute", "scrub_ms"],
    variants: variants::VARIANTS,
    rules: faultline_kit::join!(include_str!("protocol/rules.txt"), faultline_kit::records::RULES),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "all-right",
    promises: &[Promise::new("Make a client accept a wrong value", "nobody-misled")
        .with_failure_description("a client accepts a wrong value")
        .with_actions(&["flip"])],
    commands: message::Command::DEFINITIONS,
    faults: message::Fault::DEFINITIONS,
    targets: &[
        Recipients::with_letter('c', &["read", "write"]),
        Recipients::with_letter('s', &["scrub", "flip", "lose-write", "misplace-write", "tamper"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("node=s1", "Server | the server"),
        ("node=c1", "Client | the client"),
        ("metric=wrong values handed out", "wrong values returned"),
        ("flip", "Flip bit {2} of record {1}"),
        ("done=flip", "bit {2} of record {1} flips"),
        ("lose-write", "Lose the next write"),
        ("done=lose-write", "a write gets lost"),
        ("misplace-write", "Misplace the next write"),
        ("done=misplace-write", "a write gets misplaced"),
        ("tamper", "Tamper with record {1}"),
        ("done=tamper", "an attacker tampers with record {1}"),
        ("read", "Read record {1}"),
        ("done=read", "{0} asks for record {1}"),
        ("write", "Write {2} to record {1}"),
        ("scrub", "Scrub the memory"),
        ("code=internet", "Internet checksum"),
        ("code=crc32", "CRC-32"),
        ("code=md5", "MD5"),
        ("code=keyed", "keyed digest"),
        ("code=secded", "Hamming (SECDED)"),
        ("done=write", "{0} asks to write {2} to record {1}"),
        ("done=scrub", "{0} is told to check all records"),
        ("done=set flips_a_minute", "the rate of random flips is now {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    setup.check_order("latency_ms_min", "latency_ms_max")?;
    Ok(Box::new(build_run(setup)))
}

fn build_run(setup: &Setup) -> Running<Node, EccSpec> {
    let config = Config::new(setup);
    let link = config.network.link();
    Running::new(World::new(setup.seed, Roster::new(&[('s', 1), ('c', 1)]), config, link))
}
