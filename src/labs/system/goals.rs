//! Measures a goal: which requests were served in time.

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_sim::{Span, Time};

use crate::engine::RequestEvent;
use crate::language::Goal;

/// Length of the sliding window over which a goal is evaluated. A request enters it when its time limit expires.
pub const WINDOW: Span = Span::from_secs(5);

/// A number of requests, and how many of them were served in time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// All requests.
    pub total: u64,
    /// Number of requests served in time.
    pub in_time: u64,
}

impl Tally {
    /// Returns the share that was served in time. It is 1 without requests.
    pub fn share(self) -> f64 {
        if self.total == 0 { 1.0 } else { self.in_time as f64 / self.total as f64 }
    }

    fn add(&mut self, is_in_time: bool) {
        self.total += 1;
        self.in_time += u64::from(is_in_time);
    }
}

#[derive(Clone, Copy, Debug)]
struct Entry {
    id: u64,
    began: Time,
    is_in_time: bool,
}

/// Follows the requests, or the jobs, that one goal applies to.
#[derive(Clone, Debug)]
pub struct GoalTracker {
    /// The goal.
    pub goal: Goal,
    /// The requests of the [`WINDOW`].
    pub window: Tally,
    /// The requests in the window, followed by those whose time limit has not expired yet.
    entries: VecDeque<Entry>,
    /// Tallies of the evaluated requests, indexed by the second in which they began.
    seconds: Rc<Vec<Tally>>,
}

impl GoalTracker {
    /// Returns a tracker without requests.
    pub fn new(goal: Goal) -> GoalTracker {
        GoalTracker {
            goal,
            window: Tally::default(),
            entries: VecDeque::new(),
            seconds: Rc::default(),
        }
    }

    /// Records an event of the goal's part.
    pub fn record(&mut self, event: RequestEvent, now: Time) {
        match event {
            RequestEvent::Began(id) => {
                self.entries.push_back(Entry { id, began: now, is_in_time: false })
            }
            RequestEvent::Ended(id, outcome, _) => {
                if let Ok(index) = self.entries.binary_search_by_key(&id, |entry| entry.id) {
                    let entry = &mut self.entries[index];
                    entry.is_in_time |=
                        outcome.is_served() && now <= entry.began + self.goal.within;
                }
            }
        }
    }

    /// Evaluates the requests whose time limit has expired, and drops those that have left the window.
    pub fn advance(&mut self, now: Time) {
        let within = self.goal.within;
        while let Some(entry) =
            self.entries.get(self.window.total as usize).filter(|entry| entry.began + within < now)
        {
            self.window.add(entry.is_in_time);
            let (seconds, second) =
                (Rc::make_mut(&mut self.seconds), (entry.began.0 / 1_000_000) as usize);
            seconds.resize(seconds.len().max(second + 1), Tally::default());
            seconds[second].add(entry.is_in_time);
        }
        while let Some(entry) =
            self.entries.pop_front_if(|entry| entry.began + within + WINDOW < now)
        {
            self.window.total -= 1;
            self.window.in_time -= u64::from(entry.is_in_time);
        }
    }

    /// Returns whether the goal is met in the window.
    pub fn is_met(&self) -> bool {
        self.goal.is_met_by(self.window.in_time, self.window.total)
    }

    /// Returns the number of whole seconds whose requests have all been evaluated.
    pub fn evaluated_seconds(&self, now: Time) -> u64 {
        (now - self.goal.within).0 / 1_000_000
    }

    /// Returns the tally of the evaluated requests that began in these seconds.
    pub fn tally(&self, seconds: std::ops::Range<u64>) -> Tally {
        let each = seconds.filter_map(|second| self.seconds.get(second as usize));
        each.fold(Tally::default(), |sum, next| Tally {
            total: sum.total + next.total,
            in_time: sum.in_time + next.in_time,
        })
    }
}
