//! What a part counts of itself.

use faultline_sim::Span;

use super::message::{Class, Key, Outcome};

/// Counts since the part started.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Requests of this client's users.
    pub issued: u64,
    /// Requests that arrived at this server.
    pub arrived: u64,
    /// Requests that were turned away at the door.
    pub turned: u64,
    /// Requests that left, by how they were answered.
    pub ok: u64,
    pub degraded: u64,
    pub bad: u64,
    /// Those of the bad that were refused rather than tried.
    pub refused: u64,
    /// Those that were worked on although nobody waited for the answer any more.
    pub wasted: u64,
    /// How long threads were taken by those that were answered well and in time, all together.
    pub spent_well: Span,
    /// Calls that this part made, and those that were not the first for their request.
    pub called: u64,
    pub again: u64,
    pub timed_out: u64,
    /// Good answers to calls that were over: what was done for them, nobody has anything of.
    pub late: u64,
}

/// How long a client's users waited.
#[derive(Clone, Debug, Default)]
pub struct Waits {
    /// Those that were served, in steps of [`WAITS_WIDTH`]; the last one holds all that is longer, too.
    pub served: [u32; WAITS],
    /// The last user, served or not.
    pub last: Span,
    /// Users who were served in the client's last step, each with the class of the request.
    pub just_served: Vec<(Class, Span)>,
    /// Requests that began in the client's last step, and those that ended, with their outcome.
    pub just_changed: Vec<(Key, Option<Outcome>)>,
}

/// How many buckets there are for the waits of users.
pub const WAITS: usize = 20;

/// How wide each is.
pub const WAITS_WIDTH: Span = Span::from_ms(100);

impl Waits {
    /// A user was answered after so long.
    pub fn add(&mut self, class: Class, span: Span, good: bool) {
        self.last = span;
        if good {
            let bucket = (span.us() / WAITS_WIDTH.us()) as usize;
            self.served[bucket.min(WAITS - 1)] += 1;
            self.just_served.push((class, span));
        }
    }
}
