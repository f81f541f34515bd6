//! A port of the course's load shedder.
//!
//! The original does not define `get_cpu_usage`. In this port, `get_cpu_usage` returns the thread utilization over the
//! last whole second, in percent, as an operating system would. `process_request` runs on the thread that takes a
//! request from the listen queue, so it cannot see the requests that are still queued.

/// The result of `should_shed_request`, with the condition that triggered it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PrintedDecision {
    Admit,
    /// Shed because the queue is too long: `current_queue_size > max_queue_size`.
    ShedForQueueSize,
    /// Shed because of low priority: `priority < 5 and random() < shed_probability`.
    ShedForPriority,
    /// Shed because of high CPU usage: `random() < (cpu_usage - 80) / 20`.
    ShedForCpu,
    /// The request's priority is `None`, so the comparison `None < 5` raises a TypeError.
    TypeError,
}

/// The course's `LoadShedder(max_queue_size, shed_probability=0.1)` class.
#[derive(Clone, Copy, Debug, Default)]
pub struct PrintedShedder {
    pub current_queue_size: u32,
    pub total_requests: u64,
}

/// Class of a request whose priority is Python's `None`.
pub const PYTHON_NONE_PRIORITY: u8 = 255;

/// Class of a request without a priority attribute.
pub const MISSING_PRIORITY: u8 = 0;

impl PrintedShedder {
    /// Decides whether to shed a request. `chance(p)` returns true with probability `p`, in millionths.
    pub fn should_shed_request(
        &mut self,
        priority: u8,
        max_queue_size: u32,
        cpu_usage: u64,
        chance: &mut dyn FnMut(u64) -> bool,
    ) -> PrintedDecision {
        self.total_requests += 1;
        if self.current_queue_size > max_queue_size {
            return PrintedDecision::ShedForQueueSize;
        }
        if priority == PYTHON_NONE_PRIORITY {
            return PrintedDecision::TypeError;
        }
        if priority != MISSING_PRIORITY && priority < 5 && chance(100_000) {
            return PrintedDecision::ShedForPriority;
        }

        if cpu_usage > 80 && chance((cpu_usage - 80) * 1_000_000 / 20) {
            return PrintedDecision::ShedForCpu;
        }
        PrintedDecision::Admit
    }
}
