//! Checks circuit breaker and retry programs, using the answers that users get and the calls that reach the payment
//! service.

use std::collections::VecDeque;

use crate::protocol::config::{CheckStrictness, EarlierRules, ProgramClass};
use crate::protocol::message::format_truncated;
use crate::protocol::node::{COMPUTER_PREFIX, Node, PAYMENT_SERVICE};
use crate::protocol::payments::{PaymentService, receipt};
use crate::protocol::reported_state::BreakerState;
use crate::protocol::rules::Rule;
use crate::protocol::user::User;
use faultline_sim::program::ProgramError;
use faultline_sim::stage::{Stage, SuggestedAction};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Audience, Broken, Condition, Input, NodeId, Outcome, Phrase, Protocol, Request, RequestLog,
    SharedVec, Span, StepIndex, Time, World, phrase, tr,
};

use super::attempts::Attempts;
use super::retries::RetryPauses;
use super::{ClassChecker, last_step_computer, live_computers, whole_ms};

/// A number of calls and a time window. The payment service counts as quiet (goal `spared`) if it has received at most
/// that many calls within the window.
const QUIET_SERVICE_CALL_LIMIT: (usize, Span) = (3, Span::from_secs(3));

/// The node that runs the circuit breaker.
const BREAKER: NodeId = NodeId::new(COMPUTER_PREFIX, 1);

#[derive(Clone, Default)]
pub struct ServiceCallChecker {
    /// Start of the service's current outage, if any.
    outage_start: Option<Time>,
    pub had_quiet_period: bool,
    /// The total number of calls that have reached the payment service.
    pub call_count: u64,
    recent_calls: VecDeque<Time>,
    pub served_orders: u64,
    pub failed_orders: u64,
    double_charge_count: u64,
    /// The invalid orders that the service has refused.
    refused_orders: SharedVec<u64>,
    /// The first invalid order that has reached the service twice, and the node that sent it.
    pub repeated_invalid_order: Option<(u64, NodeId)>,
    /// The first user who has given up waiting, and the node that took the order.
    pub unanswered_user: Option<(NodeId, NodeId)>,
    retry_pauses: RetryPauses,
    pub attempts: Attempts,
    /// The number of calls that have timed out or found the service failing since the breaker last closed.
    failures_since_closing: u64,
    /// The number of failed calls after which the breaker has first opened, if they were too few.
    pub needless_opening: Option<u64>,
    /// Whether the service has issued a receipt since the breaker last changed its state.
    has_issued_receipt: bool,
    /// The state that the circuit breaker last reported.
    breaker_state: BreakerState,
    breaker_changed_at: StepIndex,
}

impl ServiceCallChecker {
    fn observe_service(
        &mut self,
        caller: NodeId,
        payments: &PaymentService,
        world: &World<Node>,
    ) -> Result<(), Broken> {
        self.call_count += 1;
        self.recent_calls.push_front(world.now());
        self.recent_calls.truncate(QUIET_SERVICE_CALL_LIMIT.0 + 1);
        self.has_issued_receipt |=
            world.fired().any(|rule| matches!(rule, Rule::Charge | Rule::RepeatReceipt));

        let Some(order) = payments.last_order else { return Ok(()) };
        if world.fired().any(|rule| rule == Rule::RefuseInvalid) {
            if self.refused_orders.iter().any(|known| *known == order) {
                self.repeated_invalid_order.get_or_insert((order, caller));
            }
            self.refused_orders.push(order);
        }

        if world.config().class == ProgramClass::Retry
            && world.fired().any(|rule| rule == Rule::Unavailable)
        {
            self.retry_pauses.record_failure(order, world.now());
        }

        if world.config().class == ProgramClass::Retry
            && world.fired().any(|rule| rule == Rule::Charge)
            && payments.charges.iter().rev().skip(1).any(|charge| charge.order == order)
        {
            self.double_charge_count += 1;
            let why = phrase!(
                "{PAYMENT_SERVICE} has charged order {order} twice: the two requests of {caller} had no key in common"
            );
            return Err(Broken { invariant: "charged-once", why });
        }
        Ok(())
    }

    fn observe_breaker(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let Some((me, computer)) = last_step_computer(world) else { return Ok(()) };
        let state = computer.reported_state.breaker_state().unwrap_or_default();
        let before = std::mem::replace(&mut self.breaker_state, state);
        let call_has_ended =
            world.fired().any(|rule| matches!(rule, Rule::TakeAnswer | Rule::GiveUp));
        self.failures_since_closing += u64::from(call_has_ended && computer.has_failed_call);

        let had_success = self.has_issued_receipt;
        if before != state {
            self.has_issued_receipt = false;
            self.breaker_changed_at = world.last().index;
            match state {
                BreakerState::Closed => self.failures_since_closing = 0,
                BreakerState::Open if self.failures_since_closing < 2 => {
                    self.needless_opening.get_or_insert(self.failures_since_closing);
                }
                BreakerState::Open | BreakerState::HalfOpen => {}
            }
        }

        let has_restarted = world.fired().any(|rule| rule == Rule::Begin);
        if (before, state) == (BreakerState::Open, BreakerState::Closed) && !has_restarted {
            let why = phrase!("the breaker of {me} went from open to closed without a trial call");
            return Err(Broken { invariant: "closes-after-probe", why });
        }
        if (before, state) == (BreakerState::HalfOpen, BreakerState::Closed)
            && world.config().checks == CheckStrictness::Thorough
            && !has_restarted
            && !had_success
        {
            let why = match (call_has_ended, computer.has_failed_call) {
                (true, true) => {
                    phrase!("the breaker of {me} closed, although its trial call failed")
                }
                (true, false) => {
                    phrase!(
                        "the breaker of {me} closed, although its trial call got no receipt: an invalid order does not show that the service works"
                    )
                }
                (false, _) => {
                    phrase!("the breaker of {me} closed, although no trial call has succeeded")
                }
            };

            return Err(Broken { invariant: "closes-after-probe", why });
        }

        let probes = computer.open_calls_since(self.breaker_changed_at);
        if state == BreakerState::HalfOpen && probes > 1 {
            let why = phrase!(
                [probes]
                "the half-open breaker of {me} has {probes} calls in flight",
                "the half-open breaker of {me} has {probes} calls in flight"
            );
            return Err(Broken { invariant: "one-probe", why });
        }
        Ok(())
    }

    pub fn describe_backoff_flaw(&self, world: &World<Node>) -> Option<String> {
        let checks_silence = world.config().legacy == EarlierRules::Off;
        let after_timeouts = || self.attempts.describe_backoff_flaw().filter(|_| checks_silence);
        self.retry_pauses.describe_flaw().or_else(after_timeouts)
    }

    pub fn is_service_quiet(&self, now: Time) -> bool {
        self.recent_calls
            .get(QUIET_SERVICE_CALL_LIMIT.0)
            .is_none_or(|at| now.since(*at) > QUIET_SERVICE_CALL_LIMIT.1)
    }

    /// Returns the breaker's state. The breaker counts as closed while its node is down.
    pub fn effective_breaker_state(&self, world: &World<Node>) -> BreakerState {
        if live_computers(world).next().is_some() {
            self.breaker_state
        } else {
            BreakerState::Closed
        }
    }
}

impl ClassChecker for ServiceCallChecker {
    fn observe(&mut self, world: &World<Node>) -> Vec<Broken> {
        if world.config().class == ProgramClass::Retry {
            self.attempts.observe(world);
        }
        self.served_orders += world.fired().filter(|rule| *rule == Rule::Served).count() as u64;
        self.failed_orders += world.fired().filter(|rule| *rule == Rule::NotServed).count() as u64;

        let last = world.last();
        let now = world.now();
        if last.happening == StepKind::Timer && world.fired().any(|rule| rule == Rule::NotServed) {
            let user = users(world).find(|(id, _)| Some(*id) == last.node);
            self.unanswered_user = self.unanswered_user.or(user.map(|(id, it)| (id, it.shop)));
        }

        if !world.node(PAYMENT_SERVICE).is_some_and(Node::has_active_fault) {
            self.outage_start = None;
        } else if let Some(start) = self.outage_start {
            self.had_quiet_period |=
                now.since(start) >= QUIET_SERVICE_CALL_LIMIT.1 && self.is_service_quiet(now);
        } else {
            self.outage_start = Some(now);
            self.had_quiet_period = false;
        }

        match (last.node.and_then(|node| world.node(node)), last.happening) {
            (Some(Node::Payments(payments)), StepKind::Deliver { from, .. }) => {
                self.observe_service(from, payments, world).err().into_iter().collect()
            }
            _ if world.config().class == ProgramClass::Breaker => {
                let results = [self.observe_breaker(world), check_shown_state(world)];
                results.into_iter().filter_map(Result::err).collect()
            }
            _ => Vec::new(),
        }
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        let (node, _) = live_computers(world).find(|(_, computer)| computer.has_failed_call)?;
        Some(phrase!("{node}'s last call failed"))
    }

    fn audience(&self, world: &World<Node>) -> Audience {
        Audience::Clients("users", world.roster().all('c').len())
    }

    fn record(&self, world: &World<Node>, log: &mut RequestLog) {
        log.set_damage(self.double_charge_count, || {
            phrase!("orders charged twice: {count}", count = self.double_charge_count)
        });

        let Some(node) = world.last().node.filter(|node| node.is_client()) else { return };
        let user = usize::from(node.number()) - 1;
        if world.node(node).is_none() {
            log.withdraw_all(user);
        }

        let by_timer = world.last().happening == StepKind::Timer;
        for rule in world.fired() {
            match rule {
                // A user waits for an answer only if the order was sent on a timer. No user waits for an invalid order,
                // which is sent by a command.
                Rule::Order if by_timer => {
                    log.send(Request::of(user, world.config().user_timeout()))
                }
                Rule::Served => log.answer(user as u64, Outcome::Correct),
                Rule::NotServed if by_timer => log.answer(user as u64, Outcome::Unanswered),
                Rule::NotServed => log.answer(user as u64, Outcome::Refused),
                _ => {}
            }
        }
    }

    fn is_working(&self, world: &World<Node>) -> bool {
        self.served_orders > 0 && users(world).all(|(_, user)| user.was_served == Some(true))
    }

    fn has_served(&self, _: &World<Node>) -> bool {
        // No program can serve an order if the service has been failing from the start.
        self.served_orders > 0 || self.call_count > 0 && self.outage_start == Some(Time::ZERO)
    }

    fn explain(&self, condition: &str, world: &World<Node>) -> Option<String> {
        let (calls_max, window) = QUIET_SERVICE_CALL_LIMIT;
        let state = || match self.effective_breaker_state(world) {
            BreakerState::Closed => tr!("the breaker of {BREAKER} is closed"),
            BreakerState::Open => tr!("the breaker of {BREAKER} is open"),
            BreakerState::HalfOpen => tr!("the breaker of {BREAKER} is half-open"),
        };

        let with_state = |first: String| match world.config().class {
            ProgramClass::Breaker => tr!("{first}; {second}", second = state()),
            _ => first,
        };
        Some(match condition {
            "served" => with_state(explain_unserved_user(world)?),
            "open" | "not open" | "closed" | "not closed" => state(),
            "spared" => with_state(tr!(
                "{PAYMENT_SERVICE} has received more than {calls_max} calls within {window}"
            )),
            "rested" => with_state(tr!(
                "{PAYMENT_SERVICE} has been failing since {time}, and has received more than {calls_max} calls in every {window}",
                time = whole_ms(self.outage_start?)
            )),
            "tolerant" => match self.needless_opening? {
                0 => {
                    tr!("the breaker of {BREAKER} opened, although no call had failed or timed out")
                }
                _ => tr!("the breaker of {BREAKER} opened after a single failed call"),
            },
            "invalid-once" => {
                let (order, node) = self.repeated_invalid_order?;
                tr!(
                    "{PAYMENT_SERVICE} got the invalid order {order} from {node} again, after it had refused it"
                )
            }
            "answered" => {
                let (user, shop) = self.unanswered_user?;
                tr!(
                    "{user} got no answer from {shop} within {timeout}",
                    timeout = world.config().user_timeout()
                )
            }
            "backs-off" => self.describe_backoff_flaw(world)?,
            "restrained" => self.attempts.describe_excess()?,
            _ => return None,
        })
    }

    fn warning(&self, world: &World<Node>) -> Option<(NodeId, ProgramError)> {
        let goals: &[&str] = match (world.config().checks, world.config().class) {
            (CheckStrictness::Thorough, ProgramClass::Retry) => {
                &["backs-off", "restrained", "answered", "invalid-once"]
            }
            (CheckStrictness::Thorough, _) => &["tolerant"],
            _ => &[],
        };

        let message = goals.iter().find_map(|goal| self.explain(goal, world))?;
        let (node, _) = live_computers(world).next()?;
        Some((node, ProgramError { message, frames: Vec::new() }))
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        let is_failing = world.node(PAYMENT_SERVICE).is_some_and(Node::has_active_fault);
        let has_breaker = world.config().class == ProgramClass::Breaker;
        let shop = NodeId::new(COMPUTER_PREFIX, 1);
        let mut acts = vec![
            match world.condition(PAYMENT_SERVICE) {
                Some(Condition::Down) => SuggestedAction::new(
                    tr!("Restart the service"),
                    vec![Input::Restart(PAYMENT_SERVICE)],
                ),
                Some(Condition::Paused) => SuggestedAction::new(
                    tr!("Resume the service"),
                    vec![Input::Resume(PAYMENT_SERVICE)],
                ),
                _ if is_failing => SuggestedAction::new(
                    tr!("Repair the service"),
                    vec![Input::Command(PAYMENT_SERVICE, "mend".into())],
                ),
                _ => SuggestedAction::new(
                    tr!("Fail 4 calls of 5"),
                    vec![Input::Fault(PAYMENT_SERVICE, "failing 80%".into())],
                ),
            },
            if world.is_cut(PAYMENT_SERVICE, shop) {
                SuggestedAction::new(tr!("Heal the network"), vec![Input::HealAll])
            } else {
                SuggestedAction::new(
                    tr!("Lose the answers to n1"),
                    vec![Input::Cut(PAYMENT_SERVICE, shop)],
                )
            },
        ];

        if !has_breaker {
            acts.reverse();
        }
        Stage { acts }
    }
}

/// Checks that a breaker treats an order as the state that it shows demands.
fn check_shown_state(world: &World<Node>) -> Result<(), Broken> {
    let Some((me, computer)) = last_step_computer(world) else { return Ok(()) };
    let has_fired = |rule| world.fired().any(|fired| fired == rule);
    let has_order = has_fired(Rule::Receive) && world.config().checks != CheckStrictness::Basic;
    let why = match computer.reported_state.breaker_state() {
        _ if !has_order || !computer.is_running() => return Ok(()),
        None => phrase!(
            "the breaker of {me} has no \"state\" in show() that is \"closed\", \"open\" or \"half-open\""
        ),
        Some(BreakerState::Open) if has_fired(Rule::Call) => {
            phrase!("the breaker of {me} shows \"open\" but calls the service")
        }
        Some(BreakerState::Closed) if has_fired(Rule::Answer) && !has_fired(Rule::Call) => {
            phrase!(
                "the breaker of {me} shows \"closed\" but answers an order without calling the service"
            )
        }
        Some(_) => return Ok(()),
    };

    Err(Broken { invariant: "true-state", why })
}

/// Describes what a user whose last order was not served got instead.
fn explain_unserved_user(world: &World<Node>) -> Option<String> {
    let unserved = users(world).filter(|(_, user)| user.was_served != Some(true));
    let (id, user) = unserved.min_by_key(|(_, user)| user.was_served.is_none())?;
    let shop = user.shop;
    if let Some(disk) = world.durable(PAYMENT_SERVICE)
        && disk.charges.iter().any(|it| user.last_answer == Some(receipt(it.order)))
    {
        return Some(tr!(
            "{id} got the receipt of another order from {shop}: each order needs a key of its own"
        ));
    }

    Some(match (&user.last_answer, user.was_served) {
        (Some(answer), _) => {
            let answer = format_truncated(answer.value(), 60);
            tr!("{id} got `{answer}` from {shop} instead of the receipt for its order")
        }
        (None, Some(_)) => {
            tr!(
                "{id} got no answer from {shop} within {timeout}",
                timeout = world.config().user_timeout()
            )
        }
        (None, None) => tr!("{id} has not had an answer from {shop} yet"),
    })
}

fn users(world: &World<Node>) -> impl Iterator<Item = (NodeId, &User)> {
    world.living().filter_map(|(id, node)| match node {
        Node::User(user) => Some((id, user)),
        _ => None,
    })
}
