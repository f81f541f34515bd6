//! The lab's invariants, checked from outside the nodes.

mod readings;

use std::rc::Rc;

use faultline_kit::Definition;
use faultline_kit::breaker::{Breaker, State};
use faultline_kit::path::flow::{Flow, LifetimeCount};
use faultline_kit::path::health::HEALTH_TYPE;
use faultline_kit::path::health::HEALTHY;
use faultline_kit::path::{self, PathNode, Rule as PathRule};
use faultline_picture::requests::Traffic;
use faultline_sim::panel::format_time;
use faultline_sim::practice::{Facts, Viewpoint};
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Panel, Phrase,
    RequestLog, Span, Spec, Time, Value, World, phrase,
};

use crate::protocol::fields;
use crate::protocol::guard::{BreakerGuard, BreakerImpl, ChangeReason, GATEWAY, SERVICE};
use crate::protocol::printed::StateKind;
use crate::protocol::retries::Outermost;
use crate::protocol::rules::Rule;
use crate::view::{self, Trials, headlines};
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "open-calls-nothing",
        means: "While the breaker is open, it lets no call through. If it is outermost, retries of earlier requests continue.",
    },
    Definition {
        name: "open-for-the-wait",
        means: "An open breaker stays open for its whole wait, and rejects no call after that.",
    },
    Definition {
        name: "probes-within-permits",
        means: "While half-open, no more calls are in progress than there are permits.",
    },
    Definition {
        name: "closed-by-its-probes",
        means: "While half-open, it closes only after enough probes have finished.",
    },
    Definition {
        name: "permits-conserved",
        means: "While half-open, every permit is free, in use, or counted as a result. None is lost.",
    },
    path::THREADS_HOLD,
    path::QUEUE_HOLDS,
];

/// Number of recent outcomes used to decide whether the breaker should have opened.
const OUTCOME_WINDOW_SIZE: usize = 20;

/// Number of state changes shown in the history panel.
const TRANSITIONS_SHOWN: usize = 12;

#[derive(Clone)]
pub struct BreakerSpec {
    flow: Flow,
    traffic: Traffic,
    trials: Option<Trials>,
    /// The last time at which the breaker was closed. Its count dates from then.
    closed_until: Time,
    /// The breaker's state when it was last observed.
    last_state: Option<StateKind>,
    /// Time at which the breaker opened, on the gateway's clock, and the length of its wait.
    open_period: (Time, Span),
    /// Number of probe permits at the time when the breaker last became half-open.
    permits: u32,
    probes_needed: u32,
    /// Number of results counted since the breaker last became half-open.
    results_counted: u32,
    /// The gateway's recent calls, oldest first. True means that a call failed or was slow.
    recent_calls_failed_or_slow: Rc<Vec<bool>>,
    transitions: Rc<Vec<(Time, StateKind, ChangeReason)>>,
    times_opened: u64,
    /// Total time spent open, excluding the current open period.
    total_open_time: Span,
    open_since: Option<Time>,
    /// Waiting time saved by rejecting calls, in microseconds.
    time_saved_us: LifetimeCount,
}

type PathWorld = World<PathNode<BreakerGuard>>;

impl Spec<PathNode<BreakerGuard>> for BreakerSpec {
    const FIELD_TYPES: FieldTypes =
        &[("health", HEALTH_TYPE), ("breaker", FieldType::Words(&["closed", "open", "half-open"]))];

    fn new(world: &PathWorld) -> BreakerSpec {
        BreakerSpec {
            flow: Flow::new(world),
            traffic: Traffic::default(),
            trials: None,
            closed_until: Time::ZERO,
            last_state: None,
            open_period: (Time::ZERO, Span::ZERO),
            permits: 0,
            probes_needed: 0,
            results_counted: 0,
            recent_calls_failed_or_slow: Rc::default(),
            transitions: Rc::default(),
            times_opened: 0,
            total_open_time: Span::ZERO,
            open_since: None,
            time_saved_us: LifetimeCount::default(),
        }
    }

    fn observe(&mut self, world: &PathWorld) -> Result<(), Broken> {
        self.flow.observe(world);
        self.traffic.observe(world);
        if self.last_state == Some(StateKind::Closed) {
            self.closed_until = world.now();
        }
        let is_gateway = world.last().node == Some(GATEWAY);
        if is_gateway {
            self.trials = Trials::after_step(self.trials.take(), world);
        }

        let breaker = if is_gateway { self.check_breaker(world) } else { Ok(()) };
        breaker.and(self.flow.check_within_capacity(world))
    }

    fn current_error(&self, world: &PathWorld) -> Option<Phrase> {
        let gateway = world.node(GATEWAY)?;
        match gateway.mech.state_kind() {
            Some(StateKind::Open) => return Some(phrase!("calls do not reach the service")),
            Some(StateKind::HalfOpen) => {
                return Some(phrase!("the service may still be failing"));
            }
            Some(StateKind::Closed) | None => {}
        }
        (!has_half_of_threads_free(gateway)).then(|| phrase!("most gateway threads are busy"))
    }

    fn audience(&self, _: &PathWorld) -> Audience {
        faultline_kit::path::USERS
    }

    fn record(&mut self, world: &PathWorld, log: &mut RequestLog) {
        faultline_kit::path::record_requests(world, log);
    }

    fn settle(&self, world: &PathWorld) -> Span {
        world.config().breaker_settings().open_for + Span::from_secs(2)
    }

    fn timeout(&self, world: &PathWorld) -> Span {
        world.config().call_timeout
    }

    fn beliefs(&self, world: &PathWorld, node: NodeId) -> Vec<Belief> {
        let Some(state) = world.node(node).and_then(|node_state| node_state.mech.state_kind())
        else {
            return Vec::new();
        };

        let well = |is_well: bool| Value::Word(if is_well { HEALTHY } else { "unwell" });
        let problem = describe_unhealthy_service(world);
        let believes = state == StateKind::Closed;
        let truth = problem.is_none();

        let note = problem.unwrap_or_else(|| format!("{SERVICE} is {HEALTHY}"));
        vec![Belief {
            about: "service",
            believes: well(believes),
            truth: well(truth),
            right: believes == truth,
            note,
        }]
    }

    fn facts(view: &Viewpoint<PathNode<BreakerGuard>>) -> Option<Facts> {
        crate::protocol::practice::facts(view)
    }

    fn node_panels(&self, world: &PathWorld, node: NodeId) -> Vec<Panel> {
        let Some(node_state) = world.node(node) else { return Vec::new() };
        let mut panels = fields::panels(&node_state.mech, &world.config().breaker_settings());
        panels.extend(path::panels(world, node));
        panels
    }

    fn stage(&self, world: &PathWorld) -> Stage {
        Stage { acts: view::suggested_actions(world) }
    }

    fn drawing(&self, world: &PathWorld, requests: &RequestLog) -> Option<Drawing> {
        let facts = view::Facts::of(
            world,
            requests,
            &self.traffic,
            self.closed_until,
            self.trials.as_ref(),
        );
        Some(faultline_picture::drawing(facts))
    }

    fn claims(&self, world: &PathWorld, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(world, requests, self.flow.last_second(world.now()))
    }

    fn panels(&self, world: &PathWorld) -> Vec<Panel> {
        let mut panels = Vec::new();
        if let Some(gateway) = world.node(GATEWAY) {
            panels.extend(fields::switch_panel(&gateway.mech));
            panels.push(fields::time_saved_gauge(&gateway.mech));
            panels.push(path::pools(world, GATEWAY, "Threads of the gateway"));
        }

        panels.push(self.flow.panel(world.now()));
        panels.extend(self.flow.latencies.panels(world.now()));
        panels.push(self.history_panel());
        panels
    }
}

impl BreakerSpec {
    /// Checks the breaker's invariants after a step of the gateway.
    fn check_breaker(&mut self, world: &PathWorld) -> Result<(), Broken> {
        if world.last().happening == StepKind::Start {
            self.last_state = None;
        }

        let Some(gateway) = world.node(GATEWAY) else { return Ok(()) };
        self.time_saved_us.observe(gateway.mech.time_saved.us());
        let Some(state) = gateway.mech.state_kind() else { return Ok(()) };

        let before = self.last_state.replace(state);
        self.record_outcome(world);
        let results_counted = self.results_counted;
        let needed = self.probes_needed;
        let clock = gateway.clock;
        let (since, wait) = self.open_period;
        let over = clock > since + wait;

        if before != Some(state) {
            self.record_transition(world, before, state);
        }

        if before == Some(StateKind::Open) && state == StateKind::Open {
            if world
                .last_sent()
                .any(|(flight, msg)| flight.to == SERVICE && !is_admitted_retry(world, msg))
            {
                return violation(
                    "open-calls-nothing",
                    phrase!("a call was sent while the breaker was open"),
                );
            }

            if over && world.fired().any(is_rejection_by_open_breaker) {
                let why =
                    phrase!("it opened at {since} for {wait}, and still rejects calls at {clock}");
                return violation("open-for-the-wait", why);
            }
            if let BreakerImpl::Corrected(Breaker { state: State::Open { since: now, .. }, .. }) =
                &gateway.mech.breaker
                && *now != since
            {
                let why = phrase!("it opened at {since}, and restarted its timer at {now}");
                return violation("open-for-the-wait", why);
            }
        }

        let closes = before == Some(StateKind::HalfOpen) && state == StateKind::Closed;
        // The course's code closes the breaker on any success, so it is exempt from this invariant.
        if closes && results_counted < needed && !world.config().is_printed() {
            let why = phrase!(
                [needed]
                "it closed after {results_counted} of {needed} probes",
                "it closed after {results_counted} of {needed} probes"
            );
            return violation("closed-by-its-probes", why);
        }

        if before == Some(StateKind::Open) && state != StateKind::Open && !over {
            let why = match state {
                StateKind::Closed => {
                    phrase!("it opened at {since} for {wait}, and is already closed at {clock}")
                }
                _ => {
                    phrase!("it opened at {since} for {wait}, and is already half-open at {clock}")
                }
            };
            return violation("open-for-the-wait", why);
        }

        check_permits(gateway, self.permits)
    }

    fn record_transition(
        &mut self,
        world: &PathWorld,
        before: Option<StateKind>,
        state: StateKind,
    ) {
        let (Some(gateway), now) = (world.node(GATEWAY), world.now()) else { return };
        if state == StateKind::Open {
            let wait = match &gateway.mech.breaker {
                BreakerImpl::Corrected(breaker) => match breaker.state {
                    State::Open { wait, .. } => wait,
                    State::Closed | State::HalfOpen(_) => Span::ZERO,
                },
                BreakerImpl::None | BreakerImpl::AsPrinted { .. } => {
                    world.config().breaker_settings().open_for
                }
            };
            self.open_period = (gateway.clock, wait);
            self.times_opened += 1;
        }

        if state == StateKind::HalfOpen {
            let settings = world.config().breaker_settings();
            self.permits = settings.permits;
            self.probes_needed = settings.probes_needed();
            self.results_counted = 0;
        }

        if state == StateKind::Closed {
            self.recent_calls_failed_or_slow = Rc::default();
        }

        // Half-open time does not count as open time, because some calls get through.
        let since = self.open_since.take();
        self.total_open_time += since.map_or(Span::ZERO, |since| now.since(since));
        self.open_since = (state == StateKind::Open).then_some(now);
        if before.is_some() {
            let transitions = Rc::make_mut(&mut self.transitions);
            if transitions.len() == TRANSITIONS_SHOWN {
                transitions.remove(0);
            }
            transitions.push((now, state, gateway.mech.last_change.1));
        }
    }

    /// Records the call outcomes indicated by the rules that just fired.
    fn record_outcome(&mut self, world: &PathWorld) {
        for rule in world.fired() {
            let PathRule::Own(rule) = rule else { continue };
            let bad = match rule {
                Rule::RecordSuccess | Rule::PrintedSuccess | Rule::PrintedForgive => false,
                Rule::RecordFailure
                | Rule::RecordSlow
                | Rule::PrintedFailure
                | Rule::PrintedNeverExpires
                | Rule::PrintedSlowUnseen => true,
                _ => continue,
            };

            self.results_counted += 1;
            let outcomes = Rc::make_mut(&mut self.recent_calls_failed_or_slow);
            if outcomes.len() == OUTCOME_WINDOW_SIZE {
                outcomes.remove(0);
            }
            outcomes.push(bad);
        }
    }

    fn should_open(&self, world: &PathWorld) -> bool {
        let settings = &world.config().breaker_settings();
        let bad = self.recent_calls_failed_or_slow.iter().filter(|bad| **bad).count() as u32;
        let calls = self.recent_calls_failed_or_slow.len() as u32;
        calls >= settings.minimum.min(OUTCOME_WINDOW_SIZE as u32)
            && bad * 100 >= settings.failure_percent * calls
    }

    fn history_panel(&self) -> Panel {
        let rows = self.transitions.iter().rev().map(|(time, state, why)| {
            vec![
                format_time(*time).into(),
                Value::Word(state.label()),
                fields::describe_change(*why).into(),
            ]
        });

        Panel::Table {
            title: "State changes of the breaker",
            columns: vec!["at", "to", "because"],
            rows: rows.collect(),
        }
    }
}

fn violation(invariant: &'static str, why: Phrase) -> Result<(), Broken> {
    Err(Broken { invariant, why })
}

/// Returns whether `msg` is a retry that needs no admission, because the breaker wraps the retries and has already
/// admitted the request.
fn is_admitted_retry(world: &PathWorld, msg: &path::Msg) -> bool {
    let outermost = world.config().retry_settings().outermost == Outermost::Breaker;
    outermost && matches!(msg, path::Msg::Request(request) if request.attempt > 1)
}

fn is_rejection_by_open_breaker(rule: PathRule<Rule>) -> bool {
    matches!(rule, PathRule::Own(Rule::RefuseOpen | Rule::PrintedRefuse))
}

/// Checks that a half-open breaker has no more probes in flight than permits, and has lost no permit.
fn check_permits(gateway: &PathNode<BreakerGuard>, permits: u32) -> Result<(), Broken> {
    match &gateway.mech.breaker {
        BreakerImpl::None => Ok(()),
        // The course's code has no permits. The course's text says that a single call tests the service, so the limit
        // here is one probe.
        BreakerImpl::AsPrinted { breaker, probes, .. } => {
            if breaker.state == StateKind::HalfOpen && *probes > 1 {
                return violation(
                    "probes-within-permits",
                    phrase!(
                        [*probes]
                        "{probes} probes are in progress, and the limit is 1",
                        "{probes} probes are in progress, and the limit is 1"
                    ),
                );
            }
            Ok(())
        }
        BreakerImpl::Corrected(breaker) => {
            let State::HalfOpen(probes) = breaker.state else { return Ok(()) };
            if probes.in_flight > permits {
                let why = phrase!(
                    [probes.in_flight]
                    "{count} probes are in progress, with {permits} permits",
                    "{count} probes are in progress, with {permits} permits",
                    count = probes.in_flight
                );
                return violation("probes-within-permits", why);
            }

            let sum = probes.free + probes.in_flight + probes.completed;
            if sum != permits {
                let why = phrase!(
                    [permits]
                    "only {sum} of {permits} permits are left",
                    "only {sum} of {permits} permits are left"
                );
                return violation("permits-conserved", why);
            }
            Ok(())
        }
    }
}

fn has_half_of_threads_free(gateway: &PathNode<BreakerGuard>) -> bool {
    gateway.pools.iter().all(|pool| pool.busy * 2 <= pool.room.threads)
}

/// Describes the first unhealthy or unreachable service behind the gateway, if any.
fn describe_unhealthy_service(world: &PathWorld) -> Option<String> {
    let mut caller = GATEWAY;
    let mut next = Some(SERVICE);
    while let Some(service) = next {
        let condition = world.condition(service)?;
        let state = match world.node(service) {
            Some(node_state) if condition == Condition::Up => {
                let linked = world.reaches(caller, service) && world.reaches(service, caller);
                if linked { node_state.health.word() } else { "cut off" }
            }
            Some(_) | None => condition.word(),
        };

        if state != HEALTHY {
            return Some(format!("{service} is {state}"));
        }

        caller = service;
        next = world.config().next_in_chain(service);
    }
    None
}
