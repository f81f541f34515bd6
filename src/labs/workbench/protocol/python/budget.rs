//! Limits on the work and the memory that a program may use. Both are counted deterministically, without a real clock,
//! so a program stops at the same place on every machine.

use faultline_sim::Time;

/// Units of work that a program may do without waiting. One unit is about one simple statement.
const MAX_BURST_WORK_UNITS: u64 = 1_000_000;
/// Units of work that a program earns in a simulated millisecond.
const WORK_UNITS_PER_MS: u64 = 300;
/// Maximum memory of a program, in bytes as [`size_of`](super::size::size_of) counts them.
const MAX_MEMORY_BYTES: usize = 4_000_000;

/// A token bucket for work, and the latest measurement of memory.
#[derive(Clone, Copy, Debug)]
pub struct Budget {
    remaining_work: u64,
    /// The time at which the work budget was last refilled.
    refilled_at: Time,
    /// The last time at which at least half of the budget was left.
    half_full_at: Time,
    /// Multiplier of the refill rate: the number of programs that this budget covers.
    program_count: u64,
    /// The program's memory usage when it was last measured, in bytes.
    pub memory_bytes: usize,
    /// Whether the program has been stopped for exceeding a limit.
    pub is_exceeded: bool,
}

impl Budget {
    /// Returns a full budget for a program that starts now.
    pub fn new(now: Time, program_count: u64) -> Budget {
        Budget {
            remaining_work: MAX_BURST_WORK_UNITS,
            refilled_at: now,
            half_full_at: now,
            program_count,
            memory_bytes: 0,
            is_exceeded: false,
        }
    }

    /// Deducts `work` from the budget, and records the memory usage. If the program has exceeded its work limit or its
    /// memory limit, returns the error message with which to stop the program.
    pub fn charge(&mut self, work: u64, memory: usize, now: Time) -> Result<(), String> {
        let earned =
            now.since(self.refilled_at).us() / 1_000 * WORK_UNITS_PER_MS * self.program_count;
        let available = MAX_BURST_WORK_UNITS.min(self.remaining_work + earned);
        if available >= MAX_BURST_WORK_UNITS / 2 {
            self.half_full_at = now;
        }

        self.refilled_at = now;
        self.memory_bytes = memory;
        self.is_exceeded = memory > MAX_MEMORY_BYTES || work > available;
        if memory > MAX_MEMORY_BYTES {
            let limit = MAX_MEMORY_BYTES / 1_000_000;
            return Err(format!(
                "MemoryError: the program holds more than {limit} MB of data; remove what it no longer needs"
            ));
        }

        self.remaining_work = available.checked_sub(work).ok_or(if now > self.half_full_at {
            "the program does too much work for the time that passes: wait longer, or send and copy less"
        } else {
            "the program computes without waiting: let time pass, as with `time.sleep(0.1)`"
        })?;
        Ok(())
    }
}
