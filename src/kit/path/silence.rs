//! When a caller takes whoever it calls for failed. One timeout says little: the answer may be late, or the timeout too
//! short. Several calls in a row without a sign of life say more.

use faultline_sim::{NodeId, Time};

/// After so many calls in a row that timed out, and no sign of life since the first of them was sent, the callee is
/// suspected.
const TIMEOUTS: u32 = 3;

/// What a caller knows of those whom it calls.
#[derive(Clone, Debug, Default)]
pub struct Silences(Vec<Silence>);

#[derive(Clone, Copy, Debug)]
struct Silence {
    of: NodeId,
    /// When anything last came from it, late answers and errors included. Who has never been heard cannot fall silent.
    heard: Time,
    /// Calls that were sent after that and have timed out.
    timeouts: u32,
}

impl Silences {
    /// Something came from it.
    pub fn hear(&mut self, of: NodeId, now: Time) {
        let silence = Silence { of, heard: now, timeouts: 0 };
        match self.0.iter_mut().find(|silence| silence.of == of) {
            Some(known) => *known = silence,
            None => self.0.push(silence),
        }
    }

    /// A call that was sent then has timed out. True if the callee is to be suspected.
    pub fn time_out(&mut self, of: NodeId, sent: Time) -> bool {
        let Some(silence) = self.0.iter_mut().find(|silence| silence.of == of) else {
            return false;
        };
        silence.timeouts += u32::from(sent >= silence.heard);
        silence.timeouts >= TIMEOUTS
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SERVICE: NodeId = NodeId::new('s', 1);

    #[test]
    fn three_calls_without_a_sign_of_life_are_a_reason_to_suspect() {
        let mut silences = Silences::default();
        silences.hear(SERVICE, Time(10));
        let suspected = [20, 30, 40].map(|sent| silences.time_out(SERVICE, Time(sent)));
        assert_eq!(suspected, [false, false, true]);
        // A late answer to one of them is a sign of life.
        silences.hear(SERVICE, Time(50));
        assert!(!silences.time_out(SERVICE, Time(45)) && !silences.time_out(SERVICE, Time(60)));
    }

    #[test]
    fn who_was_never_heard_cannot_have_fallen_silent() {
        let mut silences = Silences::default();
        assert!((0..10).all(|sent| !silences.time_out(SERVICE, Time(sent))));
    }
}
