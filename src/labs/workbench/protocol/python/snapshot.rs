//! Snapshots of suspended programs. Most bytes of a serialized program are its code, so all snapshots of the same
//! program share those bytes.

use std::ops::Range;

use monty::{Dump, RunProgress, Session, SessionRef, dump};

use super::compile::CompiledProgram;

/// A byte sequence that occurs in the code of every program, and never before the code in a serialized program. Two
/// snapshots are aligned at this sequence in order to find the bytes that they share.
const CODE_ANCHOR: &[u8] = b"\n__SLICE = ";

/// A serialized, suspended program. Its bytes are `head`, then `shared_range` of the program's first snapshot, then
/// `tail`.
pub struct Snapshot {
    head: Vec<u8>,
    shared_range: Range<usize>,
    tail: Vec<u8>,
}

impl Snapshot {
    /// Serializes a suspended program.
    pub fn capture(progress: &RunProgress, compiled: &CompiledProgram) -> Snapshot {
        let bytes = dump("", None, SessionRef::Running(progress)).expect("a run can be serialized");
        let reference = compiled.reference_snapshot.get_or_init(|| bytes.clone());
        let anchor = |bytes: &[u8]| memchr::memmem::find(bytes, CODE_ANCHOR).unwrap_or_default();
        let here = anchor(&bytes);
        let there = anchor(reference);
        let same = |pair: &(&u8, &u8)| pair.0 == pair.1;
        let before = bytes[..here].iter().rev().zip(reference[..there].iter().rev());
        let before = before.take_while(same).count();

        let after = bytes[here..].iter().zip(&reference[there..]).take_while(same).count();
        Snapshot {
            head: bytes[..here - before].to_vec(),
            shared_range: there - before..there + after,
            tail: bytes[here + after..].to_vec(),
        }
    }

    /// Returns a copy of the program that can be resumed.
    pub fn restore(&self, compiled: &CompiledProgram) -> RunProgress {
        let reference = compiled.reference_snapshot.get().expect("taking a snapshot has set it");
        let bytes = [&self.head, &reference[self.shared_range.clone()], &self.tail].concat();
        match Dump::load(&bytes).expect("a snapshot can be read").state {
            Session::Running(progress) => *progress,
            Session::Idle(_) | Session::Suspended(_) => unreachable!("only runs are serialized"),
        }
    }
}
