//! Connects load shedding at the service, and throttling at the client, to the request path.

use std::collections::VecDeque;

use faultline_kit::path::shares::ClassCounts;
use faultline_kit::path::{
    self, AfterCall, CallId, CallResult, Class, Dequeue, Job, Load, Mechanism, Nothing, Outcome,
    PathCx, Rejection, Request, SequenceMap, Step, TimeNeeded, time_to_answer,
};
use faultline_kit::{Syntax, fire, seeded_bug};
use faultline_sim::panel::{Mark, Scale};
use faultline_sim::{Field, NodeId, Panel, Span, Time, tr};

use super::config::{Config, LOWEST_IMPORTANT_CLASS, effective_priority};
use super::mechanism::{
    AdmissionControl, Arrival, DequeueDecision, Refusal, should_serve_newest_first,
};
use super::mutations;
use super::printed::PrintedShedder;
use super::printed_handlers::CpuMeter;
use super::rules::{Rule, reasons};
use super::throttle::Throttle;
use super::variants::Flaw;

#[derive(Clone, Debug)]
pub struct Shedder {
    me: NodeId,
    pub admission: AdmissionControl,
    throttle: Throttle,
    time_needed: TimeNeeded,
    pub printed_shedder: PrintedShedder,
    pub cpu_meter: CpuMeter,
    /// The last admission decision, kept for the invariant checks.
    pub last_decision: Option<AdmissionDecision>,
    /// Number of requests that the shedder has counted.
    pub total_requests: u64,
    /// Request outcomes per class, counted at the client.
    pub outcomes_by_class: ClassCounts,
    /// Number of services in the chain.
    layers: u8,
}

/// An admission decision, with the load at which it was made.
#[derive(Clone, Copy, Debug)]
pub struct AdmissionDecision {
    pub class: u8,
    pub in_service: u32,
    pub was_shed: bool,
    /// Whether the request was shed because a load threshold (per class, or on CPU usage) was exceeded. Such shedding
    /// should affect lower classes first.
    pub shed_by_load_threshold: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
#[syntax(besides = path::COMMAND_KEYWORDS)]
pub enum Command {
    /// A load balancer asks the service whether it has spare capacity.
    Peek,
}

/// The first service, and by default the only one.
pub const SERVICE: NodeId = NodeId::new('s', 1);

impl Mechanism for Shedder {
    type Config = Config;
    type Rule = Rule;
    type Command = Command;
    type Fault = Nothing;
    type Ticket = ();
    type Note = ();

    fn new(me: NodeId, config: &Config, now: Time) -> Shedder {
        Shedder {
            me,
            admission: AdmissionControl::new(now, config),
            throttle: Throttle::default(),
            time_needed: TimeNeeded::default(),
            printed_shedder: PrintedShedder::default(),
            cpu_meter: CpuMeter::default(),
            last_decision: None,
            total_requests: 0,
            outcomes_by_class: ClassCounts::default(),
            layers: config.layers,
        }
    }

    fn apply_config(&mut self, config: &Config) {
        self.admission.reconfigure(config);
    }

    fn before(&mut self, job: &mut Job<()>, cx: PathCx<Self>) -> Step<()> {
        let now = cx.now();
        let user_timeout = cx.config().user_timeout;

        // A service never waits longer than its own caller does.
        let known = if cx.config().checks_deadlines() { time_to_answer(job, cx) } else { None };
        let left = known.map_or(user_timeout, |left| left.min(user_timeout));
        let limit = Some(left);
        let call = |to| Step::Call { to, timeout: limit, left: limit, ticket: (), again: None };
        if self.me.letter() == 's' {
            return match path::next_service(self.me, self.layers) {
                Some(_) if left == Span::ZERO => {
                    fire!(cx, DropExpired::BeforeCall, key = job.key, age = now.since(job.came));
                    Step::Answer(Outcome::Expired)
                }
                Some(next) => call(next),
                None => Step::Answer(job.nature.outcome()),
            };
        }

        // Requests are counted even while throttling is off, like accepts, so that it can be turned on at any time.
        let share =
            cx.config().throttle_multiplier().map_or(0, |k| self.throttle.drop_probability(k));
        self.throttle.record_request(now);
        if share > 0 && cx.pick(1_000_000) < share {
            fire!(cx, HoldBack, percent = share / 10_000);
            return Step::Answer(Outcome::Refused);
        }
        call(SERVICE)
    }

    fn after(&mut self, job: &mut Job<()>, result: CallResult<()>, cx: PathCx<Self>) -> AfterCall {
        match result.outcome {
            Outcome::Ok
            | Outcome::Degraded
            | Outcome::Failed
            | Outcome::Invalid
            | Outcome::Conflict => self.throttle.record_accept(cx.now()),
            Outcome::Refused | Outcome::Expired | Outcome::TimedOut | Outcome::Cancelled => {}
        }

        if result.outcome == Outcome::TimedOut && job.caller.is_some() {
            // The next service timed out. The timeout is returned to the caller as an ordinary failure, and the
            // adaptive limit ignores ordinary failures. So report the timeout to the limit here, as a sign of overload.
            self.update_limit(cx.now(), job.came, true);
        }
        AfterCall::Answer(path::forwarded_outcome(self.me, result.outcome))
    }

    fn arrive(&mut self, request: &Request, load: Load, cx: PathCx<Self>) -> Result<(), Rejection> {
        seeded_bug!(cx.config(), as_printed, return self.printed_on_arrival(request, load, cx));
        self.total_requests += 1;
        let arrival = Arrival {
            class: request.class.0,
            in_service: load.busy + load.waiting,
            has_free_thread: load.busy < load.room.threads,
        };
        seeded_bug!(
            cx.config(),
            Flaw::ShedsIdle,
            if mutations::shed_at_random(self, arrival, cx) {
                return Err(OVERLOAD_REJECTION);
            }
        );

        let refusal = self.admission.check_admission(cx.now(), &arrival, cx.config());
        self.last_decision = Some(AdmissionDecision {
            class: arrival.class,
            in_service: arrival.in_service,
            was_shed: refusal.is_some(),
            shed_by_load_threshold: matches!(refusal, Some(Refusal::Class(_))),
        });

        match refusal {
            None => report_admission(arrival, load, cx),
            Some(refusal) => report_refusal(arrival, refusal, cx),
        }
        cx.decided_at(self.admission.line.get());

        if refusal.is_some() { Err(OVERLOAD_REJECTION) } else { Ok(()) }
    }

    fn next(
        &mut self,
        queue: &mut VecDeque<u64>,
        jobs: &SequenceMap<u64, Job<()>>,
        cx: PathCx<Self>,
    ) -> Dequeue {
        seeded_bug!(cx.config(), as_printed, return self.printed_dequeue_next(queue, jobs, cx));
        let now = cx.now();

        // First drop the expired requests at the front of the queue. Otherwise, serving the newest request first (LIFO)
        // would leave them queued forever.
        let is_newest_first = should_serve_newest_first(queue.len(), cx.config());
        let oldest = queue.front().and_then(|id| jobs.get(*id));
        let is_oldest_late = oldest.is_some_and(|job| self.is_too_late(job, cx));
        let id =
            if is_newest_first && !is_oldest_late { queue.pop_back() } else { queue.pop_front() };
        let Some(id) = id else { return Dequeue::Nobody };
        let Some(job) = jobs.get(id) else { return Dequeue::Nobody };

        let key = job.key;
        let age = now.since(job.came);
        let is_late = self.is_too_late(job, cx);
        seeded_bug!(
            cx.config(),
            Flaw::ServesExpired,
            if is_late {
                mutations::report_expired_request(key, age, cx);
            }
        );
        match self.admission.decide_dequeue(now, job.came, is_late, cx.config()) {
            DequeueDecision::DropExpired => {
                fire!(cx, DropExpired::InQueue, key, age);
                cx.decided_at(self.admission.line.get());
                Dequeue::Drop(id, Outcome::Expired)
            }
            DequeueDecision::DropByCodel => {
                fire!(cx, CodelDrop, key, age, target = cx.config().target);
                cx.decided_at(self.admission.line.get());
                Dequeue::Drop(id, Outcome::Refused)
            }
            DequeueDecision::Serve => {
                if is_newest_first {
                    fire!(cx, NewestFirst, key, older = queue.len());
                }
                Dequeue::Take(id)
            }
        }
    }

    fn on_finish(&mut self, job: &Job<()>, outcome: Outcome, cx: PathCx<Self>) {
        let now = cx.now();
        if job.caller.is_none() {
            return self.outcomes_by_class.count(job.class.0, outcome.is_good());
        }

        if let Some(began) = job.began {
            self.time_needed.record(now.since(began));
            seeded_bug!(cx.config(), as_printed, self.printed_on_finish(cx));
        }

        let dropped = match outcome {
            Outcome::Ok | Outcome::Degraded => false,
            Outcome::Refused | Outcome::Expired | Outcome::TimedOut => true,
            // These errors come from the work itself and say nothing about the load.
            Outcome::Failed | Outcome::Invalid | Outcome::Conflict | Outcome::Cancelled => return,
        };
        self.update_limit(now, job.came, dropped);
    }

    fn command(&mut self, Command::Peek: Command, _: Vec<CallId>, cx: PathCx<Self>) -> Vec<CallId> {
        seeded_bug!(cx.config(), as_printed, {
            self.printed_peek(cx);
            return Vec::new();
        });
        fire!(cx, Peek);
        Vec::new()
    }

    fn fault(&mut self, fault: Nothing, _: PathCx<Self>) {
        match fault {}
    }

    fn accepts_command(me: NodeId, Command::Peek: &Command) -> Result<(), String> {
        match me.letter() {
            's' => Ok(()),
            _ => Err(tr!("{me} rejects no requests; {SERVICE} does")),
        }
    }

    fn fields(&self) -> Vec<Field> {
        if self.me.letter() != 's' {
            return Vec::new();
        }
        vec![Field::new("limit", self.admission.limit.current().map_or(0, u64::from))]
    }

    fn panels(&self) -> Vec<Panel> {
        if self.me.letter() != 's' {
            return Vec::new();
        }
        let Some(most) = self.admission.limit.current() else { return Vec::new() };

        vec![Panel::Gauge {
            title: "Adaptive limit",
            scale: Scale::whole("requests"),
            value: most.into(),
            max: self.admission.limit.upper_bound().into(),
            marks: Vec::<Mark>::new(),
        }]
    }

    fn calls(&self) -> Option<Vec<NodeId>> {
        path::callees_in_chain(self.me, self.layers)
    }

    fn class_word(class: Class) -> &'static str {
        if effective_priority(class.0) >= LOWEST_IMPORTANT_CLASS { "important" } else { "low" }
    }
}

/// The shortest queue that the walk tells.
const LONG_QUEUE_MIN: u32 = 3;

const OVERLOAD_REJECTION: Rejection = Rejection { outcome: Outcome::Refused, pushback: None };

fn report_admission(arrival: Arrival, load: Load, cx: PathCx<Shedder>) {
    let Arrival { class, in_service, .. } = arrival;
    seeded_bug!(
        cx.config(),
        Flaw::OneTooMany,
        if mutations::report_one_too_many(in_service, cx) {
            return;
        }
    );

    if load.waiting >= load.room.threads.max(LONG_QUEUE_MIN) {
        fire!(cx, Admit::LongQueue, in_service, class);
    } else {
        fire!(cx, Admit, in_service, class);
    }
}

fn report_refusal(arrival: Arrival, refusal: Refusal, cx: PathCx<Shedder>) {
    let Arrival { class, in_service, .. } = arrival;
    match refusal {
        Refusal::Bound(limit) if in_service > limit => {
            fire!(cx, RefuseBound::OverLimit, in_service, limit)
        }
        Refusal::Bound(limit) => fire!(cx, RefuseBound, in_service, limit),
        Refusal::Class(limit) => {
            seeded_bug!(
                cx.config(),
                Flaw::HighFirst,
                return mutations::report_high_first(in_service, class, cx)
            );
            fire!(cx, RefuseClass, in_service, class, limit);
        }
        Refusal::AdaptiveLimit(limit) => fire!(cx, RefuseLimit, in_service, limit),
    }
}

impl Shedder {
    /// Returns whether a request can no longer be answered in time.
    fn is_too_late(&self, job: &Job<()>, cx: PathCx<Self>) -> bool {
        time_to_answer(job, cx).is_some_and(|left| self.time_needed.exceeds(left))
    }

    /// Reports a finished request to the adaptive limit. `dropped` means that the request was rejected or ran out of
    /// time.
    fn update_limit(&mut self, now: Time, arrived_at: Time, dropped: bool) {
        let in_service = self.last_decision.map_or(0, |last_decision| last_decision.in_service);
        self.admission.record_completion(now, arrived_at, in_service, dropped);
    }
}
