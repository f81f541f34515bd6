//! RAID and erasure coding: for the same disk space, "any two of four" beats "two copies", but every rebuild is a risk.
//!
//! Start reading in `protocol/array`, which reads and writes the stripes.
//!
//! # What it is for
//!
//! When a disk fails, its data is lost. An array therefore spreads data over several disks, together with redundant
//! chunks computed from it. The chunks of a failed disk can then be reconstructed from the others.
//!
//! # How it works
//!
//! Some data blocks and the redundancy computed from them form a **stripe**, with one **chunk** on each disk. Every
//! scheme is a matrix of factors (`protocol/code.rs`): each chunk is a weighted sum of the data blocks, and a missing
//! chunk is a weighted sum of other chunks. The arithmetic is that of a field with 256 elements (`protocol/field.rs`),
//! so with enough chunks the equations have exactly one solution.
//!
//! | `scheme` | chunks for 2 blocks | tolerates the loss of |
//! |---|---|---|
//! | `raid0` | 2 | no disk |
//! | `raid10` | 4: two copies | any one, and some pairs |
//! | `raid5` | 3: parity | any one |
//! | `raid6` | 4: two parities | any two |
//! | `reed-solomon` | 2 + `coded_chunks` | any `coded_chunks` |
//!
//! A disk that comes back has missed some writes, and a replacement disk is empty. The array **rebuilds** such a disk
//! chunk by chunk while clients keep reading. Disks handle one request at a time, so the rebuild and the clients slow
//! each other down. Until the rebuild is complete, another failure may lose data.
//!
//! # Example
//!
//! With the default Reed–Solomon code, every record can still be read after two of the four disks fail.
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Time};
//!
//! let mut setup = Setup::new(&faultline_raid::LAB, 1);
//! setup.set_param("read_ms", 20).unwrap();
//! let mut run = setup.start().unwrap();
//! run_until(run.as_mut(), Time(2_000_000));
//! for disk in [1, 2] {
//!     run.apply(&Input::Crash(NodeId::new('d', disk))).unwrap();
//! }
//! run_until(run.as_mut(), Time(5_000_000));
//! assert_eq!(run.holds("served"), Some(true));
//! ```
//!
//! # What it assumes, and what happens when that fails
//!
//! * **Data and parity change together.** They are on different disks, so a crash between the two writes leaves them
//!   inconsistent: the *write hole*. The inconsistency goes undetected until a disk fails and its chunk is
//!   reconstructed from the inconsistent chunks. The journal closes the hole (mutation `no-journal`).
//! * **A disk reports read errors.** Some disks silently return wrong data. An erasure code can reconstruct missing
//!   chunks, but cannot identify a wrong chunk, so each chunk has a checksum (mutation `no-checksums`).
//! * **Faults occur one at a time**, or at least no faster than the rebuild (scenario `the-rebuild-window`).
//!
//! # Where this lab departs from its sources
//!
//! * A chunk is two bytes, and an array has a few stripes. Real chunks are hundreds of kilobytes, and a rebuild takes
//!   hours or days.
//! * A write reads the whole stripe. Real arrays compute the new parity from the old parity when that is cheaper.
//! * Reed–Solomon uses a systematic Vandermonde matrix, as several storage systems do. Others use Cauchy matrices; with
//!   either kind of matrix, any `k` of `n` chunks suffice.
//! * Each chunk carries a version, as objects do in distributed stores. The outdated chunks of a disk that was
//!   unavailable are therefore recognized without a list of missed writes.
//! * The journal is part of the array and survives a crash. Real journals are on a separate disk.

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
use spec::RaidSpec;

/// The lab about RAID and erasure coding.
pub static LAB: Lab = Lab {
    id: "raid",
    title: "RAID and erasure coding",
    section: "Data redundancy",
    tagline: "Lose any two disks, and none of the data.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "With erasure coding any two of four disks may fail, for the same disk space as two \
              copies.",
    params: config::PARAMS,
    beside_stage: &["rebuild_ms", "read_ms"],
    variants: variants::VARIANTS,
    rules: faultline_kit::join!(include_str!("protocol/rules.txt"), faultline_kit::records::RULES),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "all-there",
    promises: &[Promise::new("Lose a record for good", "all-there")
        .with_actions(&["lose-sector", "flip", "lie", "crash"])
        .with_failure_description("too few chunks are left to compute a record")],
    commands: message::Command::DEFINITIONS,
    faults: message::Fault::DEFINITIONS,
    targets: &[
        Recipients::with_letter('c', &["read", "write"]),
        Recipients::with_letter('d', &["lose-sector", "flip", "lie"]),
    ],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("node=a1", "Array | the array"),
        ("node=d", "Disk {0} | disk {0}"),
        ("node=c1", "Client | the client"),
        ("lose-sector", "Bad sector on {0}"),
        ("flip", "Flip a bit on {0}"),
        ("done=flip", "a bit flips on {0}"),
        ("lie", "{0} returns wrong data"),
        ("read", "Read record {1}"),
        ("write", "Write {2} to record {1}"),
        ("scheme=raid0", "RAID-0"),
        ("scheme=raid10", "RAID-10"),
        ("scheme=raid5", "RAID-5"),
        ("scheme=raid6", "RAID-6"),
        ("scheme=reed-solomon", "Reed–Solomon"),
        ("done=lose-sector", "a sector of {0} goes bad"),
        ("done=read", "{0} asks for record {1}"),
        ("done=write", "{0} asks to write {2} to record {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    Ok(Box::new(new_run(setup)?))
}

fn new_run(setup: &Setup) -> Result<Running<Node, RaidSpec>, String> {
    let config = Config::try_from_setup(setup)?;
    let link = config.network.link();
    // Start the disks first, then the array, then the client.
    let roster = Roster::new(&[('d', config.disk_count()), ('a', 1), ('c', 1)]);
    let warning = config.timeout_warning();
    Ok(Running::new(World::new(setup.seed, roster, config, link).with_config_warning(warning)))
}
