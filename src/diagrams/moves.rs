//! The timeline's scale while the network is [manual](faultline_sim::manual). It counts moves instead of time.

use faultline_play::script::{ActionWords, Verb};
use faultline_sim::Time;

/// The fewest moves for which the scale has room.
const LENGTH_MIN: usize = 20;

/// The moves of one period in which the network is manual.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MoveScale {
    /// The start of the period, which is move 0, and then the time of each move.
    times: Vec<Time>,
}

impl MoveScale {
    /// Returns the scale of the period around `now`. `actions` are all of the run's, in order and in script syntax.
    pub fn new(actions: &[(Time, &str)], now: Time) -> MoveScale {
        let mut times = vec![Time::ZERO];
        for &(time, action) in actions {
            let switches = ActionWords::parse(action)
                .is_some_and(|it| it.verb == Verb::Set && it.argument(0) == "network");
            if switches && time <= now {
                times.clear();
            }
            if times.last() < Some(&time) {
                times.push(time);
            }

            if switches && time > now {
                break;
            }
        }
        MoveScale { times }
    }

    /// Returns whether an action is an ordinary move, which is drawn as a dot instead of a marker.
    pub fn is_dot(action: &str) -> bool {
        ActionWords::parse(action).is_some_and(|it| matches!(it.verb, Verb::Hurry | Verb::Fire))
    }

    /// Returns the number of moves.
    pub fn count(&self) -> usize {
        self.times.len() - 1
    }

    /// Returns the number at the right end, which leaves room for further moves.
    pub fn length(&self) -> usize {
        (self.count() + 2).next_multiple_of(LENGTH_MIN)
    }

    /// Returns the number of the latest move at `time`.
    pub fn number_at(&self, time: Time) -> usize {
        self.times.partition_point(|it| *it <= time).saturating_sub(1)
    }

    /// Returns the time of a move, or of the last one if there are fewer.
    pub fn time_of(&self, number: usize) -> Time {
        self.times[number.min(self.count())]
    }

    /// Returns the position of the latest move at `time`, as a fraction of the scale.
    pub fn fraction_at(&self, time: Time) -> f64 {
        self.number_at(time) as f64 / self.length() as f64
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_scale_counts_the_instants_between_two_switches() {
        let actions = [
            (1, "crash n1"),
            (5, "set network 1"),
            (6, "hurry m1"),
            (6, "hurry m2"),
            (90, "drop m3"),
            (95, "set network 0"),
            (99, "crash n2"),
        ];

        let scale = MoveScale::new(&actions.map(|(time, action)| (Time(time), action)), Time(7));
        assert_eq!(scale.times, [5, 6, 90, 95].map(Time));
        assert_eq!([0, 5, 89, 90].map(|time| scale.number_at(Time(time))), [0, 0, 1, 2]);
        assert_eq!(scale.time_of(9), Time(95));
    }
}
