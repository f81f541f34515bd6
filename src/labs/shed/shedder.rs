//! Connects load shedding at the service, and throttling at the client, to the request path.

use std::collections::VecDeque;
use std::str::FromStr;

use faultline_kit::fire;
use faultline_kit::path::shares::ClassCounts;
use faultline_kit::path::{
    self, AfterCall, CallId, CallResult, Class, Dequeue, Job, Load, Mechanism, Nothing, Outcome,
    PathCx, Rejection, Request, Rule as PathRule, SequenceMap, Step,
};
use faultline_sim::panel::{Mark, Scale};
use faultline_sim::{Field, NodeId, Panel, Span, Time};

use super::config::{
    Config, HIGHEST_CLASS, LOWEST_IMPORTANT_CLASS, SheddingPolicy, effective_priority,
};
use super::mechanism::{AdmissionControl, Arrival, DequeueDecision, should_serve_newest_first};
use super::printed::{self, PrintedShedder};
use super::rules::{Rule, reasons};
use super::throttle::Throttle;
use super::variants::Flaw;

#[derive(Clone, Debug)]
pub struct Shedder {
    me: NodeId,
    pub admission: AdmissionControl,
    throttle: Throttle,
    pub printed_shedder: PrintedShedder,
    cpu_meter: CpuMeter,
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

/// Measures thread utilization over the last whole second.
#[derive(Clone, Copy, Debug, Default)]
struct CpuMeter {
    current_second: u64,
    updated_at: Time,
    busy_us: u64,
    utilization_percent: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Asks the service whether it would shed a request now.
    Peek,
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        match text {
            "peek" => Ok(Command::Peek),
            _ => Err(format!(
                "there is no command `{text}`; the commands are request, request invalid, batch, mend and peek"
            )),
        }
    }
}

/// The first service, and by default the only one.
pub const SERVICE: NodeId = NodeId::new('s', 1);

fn fire_rule(cx: PathCx<Shedder>, rule: Rule, because: impl FnOnce() -> String) {
    cx.fire(PathRule::Own(rule), because);
}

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
        let (now, user_timeout) = (cx.now(), cx.config().user_timeout);
        // A service never waits longer than its own caller does.
        let known = job.left(now).filter(|_| cx.config().checks_deadlines());
        let left = known.map_or(user_timeout, |left| left.min(user_timeout));
        let limit = Some(left);
        let call = |to| Step::Call { to, timeout: limit, left: limit, ticket: (), again: None };
        if self.me.letter() == 's' {
            return match path::next_service(self.me, self.layers) {
                Some(_) if left == Span::ZERO => {
                    let (key, age) = (job.key, now.since(job.came));
                    fire!(cx, DropExpired, key, age);
                    Step::Answer(Outcome::Expired)
                }
                Some(next) => call(next),
                None => Step::Answer(job.nature.outcome()),
            };
        }
        if let Some(k) = cx.config().throttle_multiplier() {
            let share = self.throttle.drop_probability(k);
            self.throttle.record_request(now);
            if share > 0 && cx.pick(1_000_000) < share {
                fire_rule(cx, Rule::HoldBack, || {
                    let percent = share / 10_000;
                    format!("many requests were rejected, so {percent} % are not sent")
                });
                return Step::Answer(Outcome::Refused);
            }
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
        if cx.config().is_printed() {
            return self.printed_on_arrival(request, load, cx);
        }
        self.total_requests += 1;
        let (class, in_service) = (request.class.0, load.busy + load.waiting);
        let low = effective_priority(class) < LOWEST_IMPORTANT_CLASS;
        let randomly_shed = cx.config().has(Flaw::ShedsIdle) && low && cx.pick(10) == 0;
        let arrival = Arrival {
            class,
            in_service,
            has_free_thread: load.busy < load.room.threads,
            randomly_shed,
        };
        let reason = self.admission.check_admission(cx.now(), &arrival, cx.config());
        let shed = reason.is_some();
        let by_load = matches!(reason, Some(Rule::RefuseClass | Rule::HighFirst));
        self.last_decision = Some(AdmissionDecision {
            class,
            in_service,
            was_shed: shed,
            shed_by_load_threshold: by_load,
        });
        let full = cx.config().policy.is_bounded() && in_service >= cx.config().bound;
        let rule = reason.unwrap_or(if full { Rule::OneTooMany } else { Rule::Admit });
        let (config, limit) = (cx.config(), self.admission.limit.current());
        let room = match rule {
            Rule::RefuseBound | Rule::OneTooMany => Some(config.bound),
            Rule::RefuseClass => Some(config.admission_limit_for_class(class)),
            Rule::RefuseLimit => limit,
            _ => None,
        };
        fire_rule(cx, rule, || match room {
            Some(room) if rule == Rule::RefuseClass => {
                format!("it has {in_service} requests, and the limit for class {class} is {room}")
            }
            Some(room) => format!("it has {in_service} requests, and the limit is {room}"),
            None => format!("it has {in_service} requests, and this one is of class {class}"),
        });
        if shed { Err(OVERLOAD_REJECTION) } else { Ok(()) }
    }

    fn next(
        &mut self,
        queue: &mut VecDeque<u64>,
        jobs: &SequenceMap<u64, Job<()>>,
        cx: PathCx<Self>,
    ) -> Dequeue {
        if cx.config().is_printed() {
            return self.printed_dequeue_next(queue, jobs, cx);
        }
        let (now, policy) = (cx.now(), cx.config().policy);
        let newest = should_serve_newest_first(queue.len(), cx.config());
        // First drop the expired requests at the front of the queue. Otherwise, serving the newest request first (LIFO)
        // would leave them queued forever.
        let old = queue.front().is_some_and(|id| is_too_late(jobs, id, now, cx));
        let id = if newest && !old { queue.pop_back() } else { queue.pop_front() };
        let Some(id) = id else { return Dequeue::Nobody };
        let Some(job) = jobs.get(id) else { return Dequeue::Nobody };
        let (key, age) = (job.key, now.since(job.came));
        let late = is_too_late(jobs, &id, now, cx);
        let decision = self.admission.decide_dequeue(now, job.came, late, cx.config());
        if decision == DequeueDecision::DropExpired {
            fire!(cx, DropExpired::Case2, key, age);
            return Dequeue::Drop(id, Outcome::Expired);
        }
        if late && policy != SheddingPolicy::None {
            fire!(cx, ServeExpired, key, age);
        }
        if decision == DequeueDecision::DropByCodel {
            fire!(cx, CodelDrop, key, age, target = cx.config().target);
            return Dequeue::Drop(id, Outcome::Refused);
        }
        if newest {
            fire!(cx, NewestFirst, key, count = queue.len());
        }
        Dequeue::Take(id)
    }

    fn on_finish(&mut self, job: &Job<()>, outcome: Outcome, cx: PathCx<Self>) {
        let now = cx.now();
        if job.caller.is_none() {
            return self.outcomes_by_class.count(job.class.0, outcome.is_good());
        }
        if job.began.is_some() {
            self.cpu_meter.advance(
                now,
                self.printed_shedder.current_queue_size,
                cx.config().threads,
            );
            self.printed_shedder.current_queue_size =
                self.printed_shedder.current_queue_size.saturating_sub(1);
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
        if cx.config().is_printed() {
            let verdict = self.printed_should_shed(HIGHEST_CLASS, cx);
            let (total, cpu) =
                (self.printed_shedder.total_requests, self.cpu_meter.utilization_percent);
            if verdict == printed::PrintedDecision::ShedForCpu && cpu >= 100 {
                fire!(cx, PrintedEverything, cpu);
            }
            fire!(cx, PrintedTwice, total);
        } else {
            fire!(cx, Peek);
        }
        Vec::new()
    }

    fn fault(&mut self, fault: Nothing, _: PathCx<Self>) {
        match fault {}
    }

    fn accepts_command(me: NodeId, Command::Peek: &Command) -> Result<(), String> {
        match me.letter() {
            's' => Ok(()),
            _ => Err(format!("{me} rejects no requests; {SERVICE} does")),
        }
    }

    fn fields(&self) -> Vec<Field> {
        if self.me.letter() != 's' {
            return Vec::new();
        }
        vec![Field::new("limit", self.admission.limit.current().map_or(0, u64::from))]
    }

    fn panels(&self) -> Vec<Panel> {
        let Some(most) = self.admission.limit.current().filter(|_| self.me.letter() == 's') else {
            return Vec::new();
        };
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

const OVERLOAD_REJECTION: Rejection = Rejection { outcome: Outcome::Refused, pushback: None };

/// Returns whether a request has too little time left to be served, assuming that it needs the average work time.
fn is_too_late(jobs: &SequenceMap<u64, Job<()>>, id: &u64, now: Time, cx: PathCx<Shedder>) -> bool {
    jobs.get(*id).is_some_and(|job| job.is_too_late(now, cx.config().work_time))
}

impl Shedder {
    /// Reports a finished request to the adaptive limit. `dropped` means that the request was rejected or ran out of
    /// time.
    fn update_limit(&mut self, now: Time, arrived_at: Time, dropped: bool) {
        let in_service = self.last_decision.map_or(0, |last_decision| last_decision.in_service);
        self.admission.record_completion(now, arrived_at, in_service, dropped);
    }
}

/// Handlers for the `as-printed` variant, which uses the course's class for admission.
impl Shedder {
    fn printed_should_shed(&mut self, class: u8, cx: PathCx<Self>) -> printed::PrintedDecision {
        let (now, threads, bound) = (cx.now(), cx.config().threads, cx.config().bound);
        self.cpu_meter.advance(now, self.printed_shedder.current_queue_size, threads);
        let cpu = self.cpu_meter.utilization_percent;
        let mut chance = |share: u64| cx.pick(1_000_000) < share;
        self.printed_shedder.should_shed_request(class, bound, cpu, &mut chance)
    }

    /// Models `process_request`. Returns the error outcome if the request is shed, or `None` if it is admitted.
    fn printed_process_request(
        &mut self,
        class: u8,
        late: bool,
        in_service: u32,
        cx: PathCx<Self>,
    ) -> Option<Outcome> {
        use printed::PrintedDecision::{
            Admit, ShedForCpu, ShedForPriority, ShedForQueueSize, TypeError,
        };
        let verdict = self.printed_should_shed(class, cx);
        let (size, cpu, bound) = (
            self.printed_shedder.current_queue_size,
            self.cpu_meter.utilization_percent,
            cx.config().bound,
        );
        let important = class >= LOWEST_IMPORTANT_CLASS;
        let rule = match verdict {
            Admit if late => Rule::PrintedNoAge,
            Admit if size == bound => Rule::PrintedOneMore,
            Admit => Rule::PrintedAdmit,
            ShedForQueueSize => Rule::PrintedShed,
            ShedForPriority if size == 0 => Rule::PrintedIdle,
            ShedForPriority => Rule::PrintedShedLow,
            ShedForCpu if cpu >= 100 => Rule::PrintedEverything,
            ShedForCpu if important => Rule::PrintedCpu,
            ShedForCpu => Rule::PrintedShed,
            TypeError => Rule::PrintedTypeError,
        };
        fire_rule(cx, rule, || {
            format!(
                "its class is {class}, {size} requests are being handled, and the CPU is at {cpu} %"
            )
        });
        let shed = verdict != Admit;
        self.last_decision = Some(AdmissionDecision {
            class,
            in_service,
            was_shed: shed,
            shed_by_load_threshold: verdict == ShedForCpu,
        });
        match verdict {
            Admit => {
                self.printed_shedder.current_queue_size += 1;
                None
            }
            TypeError => Some(Outcome::Failed),
            ShedForQueueSize | ShedForPriority | ShedForCpu => Some(Outcome::Refused),
        }
    }

    fn printed_on_arrival(
        &mut self,
        request: &Request,
        load: Load,
        cx: PathCx<Self>,
    ) -> Result<(), Rejection> {
        let in_service = load.busy + load.waiting;
        if load.busy >= load.room.threads {
            let waiting = load.waiting;
            fire!(cx, PrintedNotSeen, waiting);
            self.last_decision = None;
            return Ok(());
        }
        let outcome = self.printed_process_request(request.class.0, false, in_service, cx);
        self.total_requests = self.printed_shedder.total_requests;
        match outcome {
            None => Ok(()),
            Some(outcome) => Err(Rejection { outcome, pushback: None }),
        }
    }

    fn printed_dequeue_next(
        &mut self,
        queue: &mut VecDeque<u64>,
        jobs: &SequenceMap<u64, Job<()>>,
        cx: PathCx<Self>,
    ) -> Dequeue {
        let Some(id) = queue.pop_front() else { return Dequeue::Nobody };
        let Some(job) = jobs.get(id) else { return Dequeue::Nobody };
        let late = job.is_expired(cx.now());
        let outcome = self.printed_process_request(job.class.0, late, jobs.len() as u32, cx);
        self.total_requests = self.printed_shedder.total_requests;
        match outcome {
            None => Dequeue::Take(id),
            Some(outcome) => Dequeue::Drop(id, outcome),
        }
    }
}

impl CpuMeter {
    /// Advances the measurement to `now`. `busy` is the number of threads that have been busy since the last update.
    fn advance(&mut self, now: Time, busy: u32, threads: u32) {
        let (busy, most) = (u64::from(busy), u64::from(threads) * 1_000_000);
        let second = now.0 / 1_000_000;
        if second > self.current_second {
            let end = Time((self.current_second + 1) * 1_000_000);
            let whole = if second > self.current_second + 1 {
                busy * 1_000_000
            } else {
                self.busy_us + busy * end.since(self.updated_at).us()
            };
            self.utilization_percent = (whole * 100 / most.max(1)).min(100);
            (self.current_second, self.busy_us, self.updated_at) =
                (second, 0, Time(second * 1_000_000));
        }
        self.busy_us += busy * now.since(self.updated_at).us();
        self.updated_at = now;
    }
}
