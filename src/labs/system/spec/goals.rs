//! Measures a goal: which requests were served in time.

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_sim::{Span, Time};

use crate::protocol::RequestEvent;
use crate::protocol::language::Goal;

/// Length of the sliding window over which a goal is evaluated. A request enters the window when its time limit
/// expires.
pub const GOAL_WINDOW: Span = Span::from_secs(5);

/// A number of requests, and how many of them were served in time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// All requests.
    pub total: u64,
    /// Number of requests served in time.
    pub served_in_time: u64,
}

impl Tally {
    /// Returns the share of requests that were served in time, or 1 if there were no requests.
    pub fn share_in_time(self) -> f64 {
        if self.total == 0 { 1.0 } else { self.served_in_time as f64 / self.total as f64 }
    }

    /// Returns the number of requests that were late or failed.
    pub fn lost(self) -> u64 {
        self.total - self.served_in_time
    }

    /// Counts one more request.
    pub fn add(&mut self, is_in_time: bool) {
        self.total += 1;
        self.served_in_time += u64::from(is_in_time);
    }
}

impl std::iter::Sum for Tally {
    fn sum<I: Iterator<Item = Tally>>(tallies: I) -> Tally {
        tallies.fold(Tally::default(), |sum, next| Tally {
            total: sum.total + next.total,
            served_in_time: sum.served_in_time + next.served_in_time,
        })
    }
}

#[derive(Clone, Copy, Debug)]
struct TrackedRequest {
    id: u64,
    started_at: Time,
    is_in_time: bool,
}

/// Follows the requests, or the jobs, that one goal applies to.
#[derive(Clone, Debug)]
pub struct GoalTracker {
    /// The goal.
    pub goal: Goal,
    /// Tally of the requests in the [`GOAL_WINDOW`].
    pub window_tally: Tally,
    /// When the users last came back from a crash or pause, or `None` while they are stopped.
    pub(crate) sending_since: Option<Time>,
    /// The requests in the window, followed by the requests whose time limit has not expired yet.
    entries: VecDeque<TrackedRequest>,
    /// Tallies of the evaluated requests, indexed by the second in which they began.
    tallies_by_second: Rc<Vec<Tally>>,
}

impl GoalTracker {
    /// Returns a tracker without requests.
    pub fn new(goal: Goal) -> GoalTracker {
        GoalTracker {
            goal,
            window_tally: Tally::default(),
            sending_since: Some(Time::ZERO),
            entries: VecDeque::new(),
            tallies_by_second: Rc::default(),
        }
    }

    /// Records the start or the end of a request at the part to which the goal applies.
    pub fn record(&mut self, event: RequestEvent, now: Time) {
        match event {
            RequestEvent::Began(id) => {
                self.entries.push_back(TrackedRequest { id, started_at: now, is_in_time: false })
            }
            RequestEvent::Ended(id, outcome, _) => {
                if let Ok(index) = self.entries.binary_search_by_key(&id, |entry| entry.id) {
                    let entry = &mut self.entries[index];
                    entry.is_in_time |=
                        outcome.is_served() && now <= entry.started_at + self.goal.time_limit;
                }
            }
        }
    }

    /// Evaluates the requests whose time limit has expired, and drops the requests that have left the window.
    pub fn advance(&mut self, now: Time) {
        let within = self.goal.time_limit;
        while let Some(entry) = self
            .entries
            .get(self.window_tally.total as usize)
            .filter(|entry| entry.started_at + within < now)
        {
            self.window_tally.add(entry.is_in_time);
            let seconds = Rc::make_mut(&mut self.tallies_by_second);
            let second = (entry.started_at.0 / 1_000_000) as usize;
            seconds.resize(seconds.len().max(second + 1), Tally::default());
            seconds[second].add(entry.is_in_time);
        }

        let was_met = self.is_met();
        self.drop_requests_before(now - within - GOAL_WINDOW);

        // A stop of the users shrinks the window, which must not turn tolerated losses into a missed goal.
        if was_met && !self.is_met() {
            self.drop_requests_before(self.sending_since.unwrap_or(now).min(now - within));
        }
    }

    fn drop_requests_before(&mut self, start: Time) {
        while let Some(entry) = self.entries.pop_front_if(|entry| entry.started_at < start) {
            self.window_tally.total -= 1;
            self.window_tally.served_in_time -= u64::from(entry.is_in_time);
        }
    }

    /// Returns when a request next enters or leaves the window.
    pub fn next_change(&self) -> Option<Time> {
        let due =
            |index| Some(self.entries.get(index)?.started_at + self.goal.time_limit + Span(1));
        Time::earliest(due(self.window_tally.total as usize), due(0).map(|it| it + GOAL_WINDOW))
    }

    /// Returns whether the goal is met in the window.
    pub fn is_met(&self) -> bool {
        self.goal.is_met_by(self.window_tally.served_in_time, self.window_tally.total)
    }

    /// Returns the tally of the requests whose time limit expired in the last second.
    pub fn latest_tally(&self, now: Time) -> Tally {
        let evaluated = self.entries.iter().take(self.window_tally.total as usize).rev();
        let age_max = self.goal.time_limit + Span::from_secs(1);
        let mut tally = Tally::default();
        evaluated
            .take_while(|it| now.since(it.started_at) <= age_max)
            .for_each(|it| tally.add(it.is_in_time));
        tally
    }

    /// Returns the tally, so far, of the requests whose time limit has not expired yet.
    pub fn pending_tally(&self) -> Tally {
        let mut tally = Tally::default();
        self.entries
            .iter()
            .skip(self.window_tally.total as usize)
            .for_each(|it| tally.add(it.is_in_time));
        tally
    }

    /// Returns the number of whole seconds whose requests have all been evaluated.
    pub fn evaluated_seconds(&self, now: Time) -> u64 {
        (now - self.goal.time_limit).0 / 1_000_000
    }

    /// Returns the tally of all evaluated requests.
    pub fn total_tally(&self) -> Tally {
        self.tallies_by_second.iter().copied().sum()
    }

    /// Returns the tally of the evaluated requests that began in these seconds.
    pub fn tally(&self, seconds: std::ops::Range<u64>) -> Tally {
        seconds.filter_map(|second| self.tallies_by_second.get(second as usize).copied()).sum()
    }
}
