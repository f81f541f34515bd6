//! The users of a client, who decide when requests are sent.

use faultline_sim::{Cx, Span, Time};

use super::load::{self, Arrivals};
use super::mechanism::{CLASS_DRAWS, Config, Job, JobState, Mechanism};
use super::message::{BATCH_MAX, Class, Key, Outcome, Validity};
use super::node::{
    ARRIVAL_DEADLINES, JOBS_MAX, PathNode, UNIT_INTERVAL_RESOLUTION, to_unit_interval,
};
use super::rule::reasons;
use crate::{Serial, fire};

/// The state of a client's users. With closed arrivals, each user sends a request, waits for the answer, thinks, and
/// repeats.
#[derive(Clone, Copy, Debug)]
pub struct Users {
    /// Number of users with closed-loop arrivals, whether they are waiting for an answer or thinking.
    closed_loop_users: u64,
    /// The id of the newest user. Ids are never reused.
    last_user_id: u64,
    /// The position in the users' random stream, which the open-loop generator also uses.
    random_stream_position: u64,
}

impl Users {
    /// Creates an empty set of users. The position in the random stream starts at `now` in microseconds, so that a
    /// restarted client does not repeat its earlier draws. No client draws a million numbers per second, so the new
    /// position is beyond every position used before.
    pub fn new(now: Time) -> Users {
        Users { closed_loop_users: 0, last_user_id: 0, random_stream_position: now.0 }
    }

    /// Draws uniformly from the open interval (0, 1).
    fn draw_uniform<M: Mechanism>(&mut self, cx: &mut Cx<'_, PathNode<M>>) -> f64 {
        to_unit_interval(
            cx.pick_for_users(&mut self.random_stream_position, UNIT_INTERVAL_RESOLUTION),
        )
    }
}

/// Minimum time between an answer and the same user's next request.
const THINK_TIME_MIN: Span = Span::from_ms(1);

/// The id that the open-loop load generator uses in the queue of arrival deadlines. User ids start at 1.
const GENERATOR_ID: u64 = 0;

impl<M: Mechanism> PathNode<M> {
    pub(super) fn begin_arrivals(&mut self, cx: &mut Cx<'_, Self>) {
        let plan = cx.config().plan();
        if let Some(wait) = load::first_arrival_delay(plan, &mut || self.users.draw_uniform(cx)) {
            self.deadline_queues[ARRIVAL_DEADLINES].add(self.clock + wait, GENERATOR_ID);
        }
        self.add_users(cx);
    }

    /// With closed arrivals, adds users until their number matches the configured load. If there are too many users,
    /// each surplus user leaves when that user's next request is due.
    pub(super) fn add_users(&mut self, cx: &mut Cx<'_, Self>) {
        let plan = cx.config().plan();
        while plan.arrivals == Arrivals::Closed && self.users.closed_loop_users < plan.rate {
            self.users.closed_loop_users += 1;
            self.users.last_user_id += 1;
            self.schedule_next_request(self.users.last_user_id, cx);
        }
    }

    /// Schedules the next request of a user who is new or has just got an answer.
    pub(super) fn schedule_next_request(&mut self, user: u64, cx: &mut Cx<'_, Self>) {
        let pause = load::exponential(cx.config().plan().think, self.users.draw_uniform(cx));
        self.deadline_queues[ARRIVAL_DEADLINES].add(self.clock + pause + THINK_TIME_MIN, user);
    }

    /// Handles the moment at which the next request of a user, or of the open-loop load generator, is due.
    pub(super) fn on_arrival(&mut self, user: u64, cx: &mut Cx<'_, Self>) {
        let plan = cx.config().plan();
        let since = self.clock.since(self.started_at);
        if let Some(wait) =
            load::next_arrival_delay(plan, since, &mut || self.users.draw_uniform(cx))
        {
            self.deadline_queues[ARRIVAL_DEADLINES].add(self.clock + wait, GENERATOR_ID);
        }

        match plan.arrivals {
            Arrivals::Batch => self.issue_batch(plan.rate as u32, cx),
            Arrivals::Closed if self.users.closed_loop_users > plan.rate => {
                self.users.closed_loop_users -= 1
            }
            Arrivals::Closed => {
                let class = self.draw_class(cx);
                self.issue_request(Validity::Sound, class, Some(user), cx);
            }
            Arrivals::ByHand
            | Arrivals::Constant
            | Arrivals::Poisson
            | Arrivals::Burst
            | Arrivals::Ramp => {
                let class = self.draw_class(cx);
                self.issue_request(Validity::Sound, class, None, cx);
            }
        }
    }

    pub(super) fn issue_batch(&mut self, count: u32, cx: &mut Cx<'_, Self>) {
        for _ in 0..count.min(BATCH_MAX) {
            let class = self.draw_class(cx);
            self.issue_request(Validity::Sound, class, None, cx);
        }
    }

    pub(super) fn draw_class(&mut self, cx: &mut Cx<'_, Self>) -> Class {
        let drawn = cx.pick_for_users(&mut self.users.random_stream_position, CLASS_DRAWS);
        cx.config().class(drawn)
    }

    /// Starts a new request. `user` is the id of the sending user, and is set only for closed-loop arrivals.
    pub(super) fn issue_request(
        &mut self,
        nature: Validity,
        class: Class,
        user: Option<u64>,
        cx: &mut Cx<'_, Self>,
    ) {
        self.tally.issued += 1;
        if self.jobs.len() >= JOBS_MAX {
            self.tally.bad += 1;
            self.waits.just_changed.extend([(Key(0), None), (Key(0), Some(Outcome::Refused))]);
            if let Some(user) = user {
                self.schedule_next_request(user, cx);
            }
            return;
        }

        let key = Key(Serial::start(cx).0 + self.next_job_id * 100 + u64::from(self.me.number()));
        let job = Job {
            key,
            class,
            nature,
            caller: None,
            user,
            attempt: 1,
            came: self.clock,
            began: None,
            deadline: None,
            calls: 0,
            open: 0,
            pool: 0,
            extra_work: Span::ZERO,
            given_up: false,
            note: M::Note::default(),
            state: JobState::Calling,
            trace: cx.begin_request(),
        };

        fire!(cx, SendRequest, key);
        self.waits.just_changed.push((key, None));
        let id = self.insert_job(job);
        self.advance_request(id, cx);
    }
}
