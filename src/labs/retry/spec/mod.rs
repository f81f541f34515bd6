//! The lab's invariants, checked from outside the nodes.

pub mod call_tree;
pub mod give_ups;
mod readings;

use faultline_kit::Definition;
use faultline_kit::backoff::Jitter;
use faultline_kit::budget::{Budget, BudgetKind};
use faultline_kit::path::flow::{self, Flow};
use faultline_kit::path::health::HEALTH_TYPE;
use faultline_kit::path::{self, Outcome, PathNode, Rule as PathRule};
use faultline_picture::requests::Traffic;
use faultline_sim::panel::{Mark, Scale};
use faultline_sim::practice::{Facts, Viewpoint};
use faultline_sim::requests::WINDOW;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Audience, Belief, Broken, Claim, FieldTypes, NodeId, Panel, Phrase, RequestLog, Span, Spec,
    Time, World, phrase,
};

use crate::protocol::config::{Config, DATABASE, is_database};
use crate::protocol::mechanism::{is_permanent_failure, may_have_executed};
use crate::protocol::retrier::{Completion, Retrier, RetryDecision};
use crate::protocol::rules::Rule;
use crate::view::{self, headlines};
use call_tree::CallTree;
use give_ups::{GiveUp, GiveUps};
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "attempts-bounded",
        means: "No caller makes more attempts for a request than it is allowed.",
    },
    Definition {
        name: "one-layer-retries",
        means: "If only the client may retry, no other caller does.",
    },
    Definition {
        name: "wait-in-its-interval",
        means: "Each wait before a retry is within the range of backoff and jitter, and not above the cap.",
    },
    Definition {
        name: "hopeless-not-retried",
        means: "A request that cannot succeed is not retried.",
    },
    Definition {
        name: "unknown-not-retried",
        means: "Without idempotency keys, a request that may have been executed is not retried.",
    },
    Definition {
        name: "sleeps-within-deadline",
        means: "The total wait before a request's retries is shorter than its deadline.",
    },
    Definition {
        name: "pushback-honoured",
        means: "No server is called again before the time it gave in Retry-After.",
    },
    Definition {
        name: "within-budget",
        means: "No caller retries without a token from its retry budget.",
    },
    Definition {
        name: "served-in-time",
        means: "Every request that is served is served before its deadline.",
    },
    Definition { name: "given-up-in-time", means: "No call is abandoned before its timeout." },
    Definition { name: "done-once", means: "With idempotency keys, no request is executed twice." },
    path::THREADS_HOLD,
    path::QUEUE_HOLDS,
];

/// Width of a bucket in the arrival histogram.
pub const ARRIVAL_BUCKET_WIDTH: Span = Span::from_ms(250);
const ARRIVAL_BUCKET_COUNT: usize = 80;

#[derive(Clone)]
pub struct RetrySpec {
    flow: Flow,
    traffic: Traffic,
    /// Ring buffer of (bucket number, calls that reached the database), in buckets of 250 ms.
    arrival_buckets: [(u64, u64); ARRIVAL_BUCKET_COUNT],
    /// Ring buffer of (bucket number, calls, retries) for all callers, in buckets of 100 ms.
    retry_buckets: [(u64, u64, u64); 10],
    database_calls: u64,
    /// An independent copy of each caller's retry budget, rebuilt from the caller's budget events. Indexed by the
    /// caller's position in the roster.
    replayed_budgets: Vec<Budget>,
    calls_by_node: Vec<(u64, u64)>,
    call_tree: CallTree,
    /// When a defect last made the database fail a call.
    call_failed_at: Option<Time>,
    /// When a call last timed out that a fault may have lost or held up.
    timed_out_at: Option<Time>,
    give_ups: GiveUps,
}

type RetryWorld = World<PathNode<Retrier>>;

impl Spec<PathNode<Retrier>> for RetrySpec {
    const FIELD_TYPES: FieldTypes = &[("health", HEALTH_TYPE)];

    fn new(world: &RetryWorld) -> RetrySpec {
        let count = world.roster().ids().len();
        RetrySpec {
            flow: Flow::new(world),
            traffic: Traffic::default(),
            arrival_buckets: [(0, 0); ARRIVAL_BUCKET_COUNT],
            retry_buckets: [(0, 0, 0); 10],
            database_calls: 0,
            replayed_budgets: vec![Budget::new(BudgetKind::None, 0); count],
            calls_by_node: vec![(0, 0); count],
            call_tree: CallTree::default(),
            call_failed_at: None,
            timed_out_at: None,
            give_ups: GiveUps::default(),
        }
    }

    fn observe(&mut self, world: &RetryWorld) -> Result<(), Broken> {
        self.flow.observe(world);
        self.traffic.observe(world);
        self.count_calls(world);
        self.call_tree.observe(world, self.flow.total.offered, self.flow.waiting());

        let Some((id, node)) = flow::active_node(world) else { return Ok(()) };
        if world.last().happening == StepKind::Start {
            let slot = world.roster().slot(id).expect("it is on the roster");
            self.replayed_budgets[slot] = Budget::new(BudgetKind::None, 0);
        }

        let capacity_check = self.flow.check_within_capacity(world);
        if node.is_client() {
            self.give_ups.observe(world);
        }

        if world.fired().any(|it| it == PathRule::Path(path::PathRule::TimeOut))
            && was_disrupted(world, id)
        {
            self.timed_out_at = Some(world.now());
        }

        if is_database(id) {
            if node.health.is_failing()
                && world
                    .last_sent()
                    .any(|(_, it)| matches!(it, path::Msg::Reply(it) if !it.outcome.is_good()))
            {
                self.call_failed_at = Some(world.now());
            }
            return capacity_check.and(check_executed_once(node, world.config()));
        }

        // Update the budget copy even if another invariant is broken.
        let budget = self.check_budget(world, id);
        capacity_check
            .and_then(|()| check_calls(world, id))
            .and_then(|()| check_retry(world, id, node))
            .and_then(|()| check_time_limits(world, id, node))
            .and(budget)
    }

    fn current_error(&self, world: &RetryWorld) -> Option<Phrase> {
        // After a repair, the error ends as soon as the retries are over.
        let is_over = |at| {
            world.config().attempts > 1
                && !self.give_ups.is_recent(GiveUp::Budget, world)
                && world.ledger().faults().all(|it| !it.present)
                && world.living().all(|(_, it)| it.jobs.values().all(|job| job.came >= at))
        };

        let timeouts = (is_recent(self.timed_out_at, world)
            && !self.timed_out_at.is_some_and(is_over))
        .then(|| phrase!("calls timed out"));
        let Some(database) = world.node(DATABASE) else { return timeouts };

        let pool = &database.pools[0];
        if pool.busy >= pool.room.threads && !pool.queue.is_empty() {
            return Some(phrase!("all database threads are busy"));
        }
        if is_recent(self.call_failed_at, world) {
            return Some(phrase!("database calls failed"));
        }

        (!self.has_few_retries(world.now()))
            .then(|| phrase!("first attempts have failed"))
            .or(timeouts)
    }

    fn audience(&self, _: &RetryWorld) -> Audience {
        faultline_kit::path::USERS
    }

    fn record(&mut self, world: &RetryWorld, log: &mut RequestLog) {
        faultline_kit::path::record_requests(world, log);
    }

    fn settle(&self, _: &RetryWorld) -> Span {
        Span::from_secs(3)
    }

    fn timeout(&self, world: &RetryWorld) -> Span {
        let config = world.config();
        if config.timeout > Span::ZERO { config.timeout } else { config.deadline }
    }

    fn is_damage(&self, invariant: &str) -> bool {
        invariant == "done-once"
    }

    fn beliefs(&self, _: &RetryWorld, _: NodeId) -> Vec<Belief> {
        Vec::new()
    }

    fn facts(view: &Viewpoint<PathNode<Retrier>>) -> Option<Facts> {
        crate::protocol::practice::facts(view)
    }

    fn node_panels(&self, world: &RetryWorld, node: NodeId) -> Vec<Panel> {
        path::panels(world, node)
    }

    fn stage(&self, world: &RetryWorld) -> Stage {
        Stage { acts: view::suggested_actions(world, self.flow.last_second(world.now())) }
    }

    fn drawing(&self, world: &RetryWorld, requests: &RequestLog) -> Option<Drawing> {
        let facts = view::Facts::of(
            world,
            requests,
            &self.traffic,
            &self.call_tree,
            &self.arrival_counts(world.now()),
            self.flow.last_second(world.now()),
            self.give_ups.is_recent(GiveUp::Budget, world),
        );
        Some(faultline_picture::drawing(facts))
    }

    fn claims(&self, world: &RetryWorld, requests: &RequestLog) -> Vec<Claim> {
        let history = headlines::History {
            traffic: &self.traffic,
            tree: &self.call_tree,
            give_ups: &self.give_ups,
            has_open_request: self.flow.waiting() > 0,
            retries_often: !self.has_few_retries(world.now()),
        };
        headlines::claims(world, requests, &history)
    }

    fn panels(&self, world: &RetryWorld) -> Vec<Panel> {
        let mut panels = vec![self.arrival_histogram(world.now())];
        panels.extend(path::queue(world, DATABASE, 0, "Database queue"));
        panels.push(self.flow.panel(world.now()));
        panels.extend(self.flow.latencies.panels(world.now()));
        panels
    }
}

impl RetrySpec {
    /// Returns the request statistics.
    #[cfg(test)]
    pub fn flow(&self) -> &Flow {
        &self.flow
    }

    fn count_calls(&mut self, world: &RetryWorld) {
        let now = world.now().0;
        let reached = self.flow.total.reached - self.database_calls;
        if reached > 0 {
            self.database_calls += reached;
            let number = now / ARRIVAL_BUCKET_WIDTH.us();
            let bucket = &mut self.arrival_buckets[(number % ARRIVAL_BUCKET_COUNT as u64) as usize];
            if bucket.0 != number {
                *bucket = (number, 0);
            }
            bucket.1 += reached;
        }

        let Some((id, node)) = flow::active_node(world) else { return };
        let Some(slot) = world.roster().slot(id) else { return };

        let calls = (node.tally.called, node.tally.again);
        let before = std::mem::replace(&mut self.calls_by_node[slot], calls);
        if calls.0 > before.0 {
            let number = now / 100_000;
            let tenth = &mut self.retry_buckets[(number % 10) as usize];
            if tenth.0 != number {
                *tenth = (number, 0, 0);
            }
            tenth.1 += calls.0 - before.0;
            tenth.2 += calls.1.saturating_sub(before.1);
        }
    }

    fn has_few_retries(&self, now: Time) -> bool {
        let number = now.0 / 100_000;
        let recent = self.retry_buckets.iter().filter(|(of, _, _)| of + 10 > number);
        let (calls, again) =
            recent.fold((0, 0), |sum, (_, calls, again)| (sum.0 + calls, sum.1 + again));
        again * 10 <= calls
    }

    /// Returns the number of database arrivals in each bucket, oldest first.
    fn arrival_counts(&self, now: Time) -> Vec<u64> {
        let last = now.0 / ARRIVAL_BUCKET_WIDTH.us();
        let of = |number: u64| {
            let (is, count) = self.arrival_buckets[(number % ARRIVAL_BUCKET_COUNT as u64) as usize];
            if is == number { count } else { 0 }
        };

        (0..ARRIVAL_BUCKET_COUNT as u64)
            .rev()
            .filter_map(|back| last.checked_sub(back))
            .map(of)
            .collect()
    }

    fn are_arrivals_spread_out(&self, now: Time) -> bool {
        let buckets = self.arrival_counts(now);
        let total: u64 = buckets.iter().sum();
        let peak = buckets.windows(4).map(|second| second.iter().sum::<u64>()).max().unwrap_or(0);
        total < 20 || peak * 2 < total
    }

    /// Returns a histogram of database arrivals in the last 20 seconds. A thundering herd shows up as spikes.
    fn arrival_histogram(&self, now: Time) -> Panel {
        let counts = self.arrival_counts(now);
        let first = (now.0 / ARRIVAL_BUCKET_WIDTH.us() + 1).saturating_sub(counts.len() as u64)
            * ARRIVAL_BUCKET_WIDTH.us()
            / 1_000;
        Panel::Histogram {
            title: "Arrivals at the database",
            scale: Scale { unit: "s", decimals: 3 },
            across: "time in the run",
            up: "calls",
            first,
            width: ARRIVAL_BUCKET_WIDTH.us() / 1_000,
            counts,
            open: false,
            marks: Vec::<Mark>::new(),
        }
    }

    fn check_budget(&mut self, world: &RetryWorld, id: NodeId) -> Result<(), Broken> {
        let (Some(slot), Some(node)) = (world.roster().slot(id), world.node(id)) else {
            return Ok(());
        };

        let (kind, percent) = world.config().budget_settings();
        let budget_copy = &mut self.replayed_budgets[slot];
        if !budget_copy.has_settings((kind, percent)) {
            *budget_copy = Budget::new(kind, percent);
        }

        for entry in &node.mech.budget_events {
            if budget_copy.apply(*entry).is_none() {
                let why = phrase!(
                    "{id} retries with only {count} thousandths of a token",
                    count = budget_copy.tokens()
                );
                return violation("within-budget", why);
            }
        }
        Ok(())
    }
}

fn describe_retry(id: NodeId, outcome: Outcome) -> Phrase {
    match outcome {
        Outcome::Ok => phrase!("{id} retries a request that succeeded"),
        Outcome::Degraded => phrase!("{id} retries a request that got a degraded answer"),
        Outcome::Failed => phrase!("{id} retries a request that failed"),
        Outcome::Refused => phrase!("{id} retries a request that was rejected"),
        Outcome::Expired => phrase!("{id} retries a request that expired"),
        Outcome::Invalid => phrase!("{id} retries a request that was invalid"),
        Outcome::Conflict => phrase!("{id} retries a request that hit a conflict"),
        Outcome::TimedOut => phrase!("{id} retries a request that timed out"),
        Outcome::Cancelled => phrase!("{id} retries a request that was cancelled"),
    }
}

fn violation(invariant: &'static str, why: Phrase) -> Result<(), Broken> {
    Err(Broken { invariant, why })
}

fn check_executed_once(database: &PathNode<Retrier>, config: &Config) -> Result<(), Broken> {
    if config.keys && database.mech.store.duplicate_executions > 0 {
        return violation("done-once", phrase!("the database executed a request twice"));
    }
    Ok(())
}

fn is_recent(time: Option<Time>, world: &RetryWorld) -> bool {
    time.is_some_and(|it| world.now().since(it) < WINDOW)
}

/// Returns whether a node is slow or out of a caller's reach, or a fault has ended within the caller's timeout.
fn was_disrupted(world: &RetryWorld, id: NodeId) -> bool {
    let timeout = world.config().call_timeout_of(id);
    world
        .roster()
        .ids()
        .iter()
        .any(|it| !world.reaches(id, *it) || !world.reaches(*it, id) || !world.is_prompt(*it))
        || world
            .ledger()
            .faults()
            .any(|it| it.ended.is_some_and(|end| world.now().since(end) <= timeout))
}

/// Checks the calls sent in the last step.
fn check_calls(world: &RetryWorld, id: NodeId) -> Result<(), Broken> {
    let config = world.config();

    for (flight, msg) in world.last_sent() {
        let path::Msg::Request(request) = msg else { continue };
        if flight.from != id {
            continue;
        }

        let hedge = world.fired().any(|rule| rule == PathRule::Own(Rule::Hedge));
        if hedge && u32::from(request.attempt) > config.attempts {
            let why = phrase!(
                "{id} makes attempt {attempt} for request {number}",
                attempt = request.attempt,
                number = request.key.serial().to_string()
            );
            return violation("attempts-bounded", why);
        }

        if request.attempt > 1 && !id.is_client() && !config.each_layer {
            return violation(
                "one-layer-retries",
                phrase!("{id} retries request {number}", number = request.key.serial().to_string()),
            );
        }
    }
    Ok(())
}

/// Checks the retry scheduled in the last step, if any.
fn check_retry(world: &RetryWorld, id: NodeId, node: &PathNode<Retrier>) -> Result<(), Broken> {
    if !world.fired().any(is_retry_rule) {
        return Ok(());
    }
    let Some(last_decision) = node.mech.last_decision else { return Ok(()) };

    let RetryDecision {
        outcome,
        retry_index: retry,
        delay: wait,
        pushback,
        total_delay: slept,
        request_time_limit: limit,
        ..
    } = last_decision;

    if retry + 2 > world.config().attempts.max(1) {
        let why = phrase!("{id} plans attempt {attempt}", attempt = retry + 2);
        return violation("attempts-bounded", why);
    }
    if !world.config().keys && may_have_executed(outcome) {
        let why =
            // Translators: {retry} is a clause such as "c1 retries a request that timed out".
            phrase!("{retry}, and may have been executed", retry = describe_retry(id, outcome));
        return violation("unknown-not-retried", why);
    }

    if limit.is_some_and(|limit| slept >= limit) {
        let why = phrase!("{id} waits for {slept} in total");
        return violation("sleeps-within-deadline", why);
    }
    if is_permanent_failure(outcome) {
        let why = describe_retry(id, outcome);
        return violation("hopeless-not-retried", why);
    }
    if let Some(retry_after) = pushback
        && wait < retry_after
    {
        return violation(
            "pushback-honoured",
            phrase!("{id} waits for {wait}, and the server asked for {retry_after}"),
        );
    }

    check_retry_delay(&last_decision, world.config(), id)
}

fn is_retry_rule(rule: PathRule<Rule>) -> bool {
    matches!(
        rule,
        PathRule::Own(
            Rule::BackOff
                | Rule::HonourPushback
                | Rule::IgnorePushback
                | Rule::NoCap
                | Rule::PrintedSleep
                | Rule::PrintedSmallJitter
                | Rule::PrintedNoCap
        )
    )
}

/// Checks that the delay is within its range. The cap applies to every backoff except uncapped exponential.
fn check_retry_delay(
    last_decision: &RetryDecision,
    config: &Config,
    id: NodeId,
) -> Result<(), Broken> {
    let RetryDecision { retry_index: retry, delay: wait, previous_delay: before, pushback, .. } =
        *last_decision;
    let (least, most) = config.backoff_policy().delay_range(retry, before);
    let uncapped = config.backoff_policy().backoff == faultline_kit::backoff::Backoff::Exponential
        && !config.is_printed();
    let (least, most) = match config.backoff_policy().jitter {
        Jitter::Decorrelated => {
            (least.min(config.backoff_policy().cap), most.min(config.backoff_policy().cap))
        }
        _ if uncapped => (least, most),
        _ => (
            least.min(config.backoff_policy().cap),
            most.min(config.backoff_policy().cap + Span::from_secs(1)),
        ),
    };

    let most = most.max(pushback.unwrap_or(Span::ZERO));
    if wait < least || wait > most {
        let why = phrase!("{id} waits for {wait}, and the range is {least} to {most}");
        return violation("wait-in-its-interval", why);
    }
    Ok(())
}

/// Checks that no answer was accepted after its deadline, and that no call timed out early.
fn check_time_limits(
    world: &RetryWorld,
    id: NodeId,
    node: &PathNode<Retrier>,
) -> Result<(), Broken> {
    let answered = matches!(world.last().happening, StepKind::Deliver { .. });
    if let Some(Completion { outcome, duration: took, time_limit: limit }) =
        node.mech.last_request_completion
        && answered
        && outcome.is_good()
        && limit.is_some_and(|limit| took > limit)
    {
        return violation("served-in-time", phrase!("{id} got its answer after {took}, too late"));
    }

    let timed_out = |rule| rule == PathRule::Path(path::PathRule::TimeOut);
    if let Some(Completion { outcome: Outcome::TimedOut, duration: took, time_limit: limit }) =
        node.mech.last_call_completion
        && world.fired().any(timed_out)
        && limit.is_none_or(|limit| took < limit)
        && !node.by_hand
    {
        return violation(
            "given-up-in-time",
            phrase!("{id} abandoned a call after {took}, too early"),
        );
    }
    Ok(())
}
