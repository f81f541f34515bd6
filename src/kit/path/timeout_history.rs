//! Decides when a caller suspects a callee. One timeout is weak evidence, since the answer may be late or the timeout
//! too short. Several timeouts in a row without any reply are stronger evidence.

use faultline_sim::{NodeId, Time};

/// Number of consecutive timeouts after which a callee is suspected, provided that the callee has not replied since the
/// first of those calls was sent.
const TIMEOUTS_TO_SUSPECT: u32 = 3;

/// A caller's timeout history for each of its callees.
#[derive(Clone, Debug, Default)]
pub struct TimeoutHistory(Vec<CalleeHistory>);

#[derive(Clone, Copy, Debug)]
struct CalleeHistory {
    callee: NodeId,
    /// The time of the callee's latest reply, including late answers and errors. A callee that has never replied has no
    /// entry, and is never suspected.
    last_reply_at: Time,
    /// Number of calls sent after `last_reply_at` that have timed out.
    timeouts: u32,
}

impl TimeoutHistory {
    /// Records a reply from a callee.
    pub fn record_reply(&mut self, callee: NodeId, now: Time) {
        let silence = CalleeHistory { callee, last_reply_at: now, timeouts: 0 };
        match self.0.iter_mut().find(|silence| silence.callee == callee) {
            Some(known) => *known = silence,
            None => self.0.push(silence),
        }
    }

    /// Records the timeout of a call that was sent at `sent`. Returns whether the callee should now be suspected.
    pub fn record_timeout(&mut self, callee: NodeId, sent: Time) -> bool {
        let Some(silence) = self.0.iter_mut().find(|silence| silence.callee == callee) else {
            return false;
        };
        silence.timeouts += u32::from(sent >= silence.last_reply_at);
        silence.timeouts >= TIMEOUTS_TO_SUSPECT
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SERVICE: NodeId = NodeId::new('s', 1);

    #[test]
    fn callee_is_suspected_after_three_consecutive_timeouts() {
        let mut silences = TimeoutHistory::default();
        silences.record_reply(SERVICE, Time(10));
        let suspected = [20, 30, 40].map(|sent| silences.record_timeout(SERVICE, Time(sent)));
        assert_eq!(suspected, [false, false, true]);

        // A late answer to one of those calls resets the count.
        silences.record_reply(SERVICE, Time(50));
        assert!(
            !silences.record_timeout(SERVICE, Time(45))
                && !silences.record_timeout(SERVICE, Time(60))
        );
    }

    #[test]
    fn a_callee_that_never_replied_is_not_suspected() {
        let mut silences = TimeoutHistory::default();
        assert!((0..10).all(|sent| !silences.record_timeout(SERVICE, Time(sent))));
    }
}
