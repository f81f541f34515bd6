//! Users: an open-loop load, which does not slow down when the system slows down.

use faultline_kit::fire;
use faultline_kit::path::load::exponential;
use faultline_sim::tracing::{SpanId, SpanKind};
use faultline_sim::{Ppm, Span, exactly};

use super::language::settings::SettingValues;
use super::message::{Attempt, Outcome, Purpose, Timer};
use super::rules::reasons;
use super::tracing::Origin;
use super::{
    BaseState, Context, Request, RequestEvent, UNIFORM_DRAW_RANGE, draw_bool, to_unit_interval,
};

/// The number of distinct items that users request. It is large enough that items map almost uniformly to cache keys,
/// whatever the size of the cache.
const ITEM_COUNT: u64 = 1_000_000_000;

/// A population of users.
#[derive(Clone, Debug)]
pub struct Users {
    rate: u64,
    has_constant_arrivals: bool,
    /// The current request rate, as a percentage of the usual rate.
    pub surge_percent: u64,
    /// The share of users that are let in.
    pub admitted_share: Ppm,
    /// The number of requests that were not let in.
    pub turned_away: u64,
    /// Position in the users' own random stream. Nothing else draws from that stream, so all designs receive the same
    /// requests.
    random_stream_position: u64,
    last_id: u64,
}

impl Users {
    /// Returns users who are about to send their first request.
    pub fn start(values: &SettingValues, cx: &mut Context<'_>) -> Users {
        let random_stream_position = cx.now().0;
        let last_id = cx.unique();
        let mut users = Users {
            rate: 1,
            has_constant_arrivals: false,
            surge_percent: 100,
            admitted_share: Ppm::ALWAYS,
            turned_away: 0,
            random_stream_position,
            last_id,
        };

        users.configure(values);
        users.schedule_next_arrival(cx);
        users
    }

    /// Applies changed settings.
    pub fn configure(&mut self, values: &SettingValues) {
        self.rate = values.count("rate");
        self.has_constant_arrivals = values.has_keyword("arrivals", "constant");
    }

    /// Returns the current number of requests per second.
    pub fn rate(&self) -> u64 {
        self.rate * self.surge_percent / 100
    }

    /// Sends the next user's request.
    pub fn on_arrival(&mut self, base: &mut BaseState, cx: &mut Context<'_>) {
        self.last_id += 1;
        let id = self.last_id;
        let now = cx.now();
        let item = cx.pick_for_users(&mut self.random_stream_position, ITEM_COUNT) as u32;

        let attempt = Attempt { call: id, number: 1 };
        let request = Request {
            id,
            from: cx.me(),
            attempt,
            purpose: Purpose::Request,
            item,
            arrived_at: now,
            deadline: now,
            trace: cx.begin_request(),
            origin: Origin::root(cx.me(), id),
            span: SpanId::new(SpanKind::Request, cx.me(), id, 0),
        };

        base.caller.tracer.begin(request.span, request.origin, None);
        base.events.push(RequestEvent::Began(id));
        base.meter.record(now, |counts| counts.calls += 1);
        if draw_bool(self.admitted_share, cx) {
            base.caller.start(0, 0, request, cx);
        } else {
            self.turned_away += 1;
            fire!(cx, TurnAway, admitted_share = self.admitted_share);
            Users::on_finished(request, Outcome::Refused, base, cx);
        }

        self.schedule_next_arrival(cx);
    }

    /// Records how a user's request has ended.
    pub fn on_finished(
        request: Request,
        outcome: Outcome,
        base: &mut BaseState,
        cx: &mut Context<'_>,
    ) {
        let took = cx.now().since(request.arrived_at);
        fire!(cx, Complete, took, outcome = outcome.label());
        base.meter.count_completion(cx.now(), request.arrived_at, outcome.is_served());
        base.caller.tracer.end(request.span, outcome);
        base.events.push(RequestEvent::Ended(request.id, outcome, took));
    }

    fn schedule_next_arrival(&mut self, cx: &mut Context<'_>) {
        let mean = Span(100_000_000 / (self.rate * self.surge_percent));
        let draw = to_unit_interval(
            cx.pick_for_users(&mut self.random_stream_position, UNIFORM_DRAW_RANGE),
        );
        cx.set_timer(
            Timer::Arrival,
            exactly(if self.has_constant_arrivals { mean } else { exponential(mean, draw) }),
        );
    }
}
