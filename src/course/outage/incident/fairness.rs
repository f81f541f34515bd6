//! Proves an incident fair by playing it: it pages, doing nothing loses, a short plan wins, and guessing rarely does.
//!
//! The plan must win both at the alert and 10 s later. Its higher cost is par, and the budget is 1.2 to 1.5 times that.
//! Guessers try the actions in order or quickest first, or restart everything, which may cure a stuck process. They may
//! win if the cause ends by itself.

use std::rc::Rc;

use faultline_sim::NodeId;
use faultline_sim::rng::Rng;

use super::actions::Operation::{self, AddThreads, Admit, Restart, RestoreSettings, StopRetries};
use super::cause::Cause;
use super::story::Story;
use super::text::Draft;
use super::{Level, shuffled};
use crate::outage::shift::MILLION;
use crate::outage::{OnCallShift, Plan, PlanStep, ShiftEnd, Strategy, THINKING_TIME_SECONDS};

/// How long a design must run without a fault and without an alert, in seconds.
const BASELINE_SECONDS: u64 = 70;

/// The alert must fire within this many seconds of the fault, so that the two can be connected.
const ALERT_DELAY_SECONDS_MAX: u64 = 8;

/// A plan must restore the service within this many seconds of its last action.
const RECOVERY_SECONDS_MAX: u64 = 16;

/// How long a plan keeps users out before it admits all of them again, in seconds.
const SHEDDING_SECONDS: u64 = 12;

/// The number of waiting requests from which a part counts as overloaded.
const BACKLOG_MIN: usize = 8;

/// A shift has time for about five actions, so random players are not tried on a design with this many.
const MANY_ACTIONS: usize = 50;

const RANDOM_PLAYERS: usize = 20;
const RANDOM_WINS_MAX: usize = 3;

/// Why a candidate is no fair incident, in the order of the trials.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rejection {
    FailsWithoutFault,
    NoAlert,
    EndsWithItsCause,
    OutlastsItsCause,
    NoSolution,
    Guessable,
}

/// The results of the trials of a fair incident.
pub(super) struct Proof {
    pub solution: Plan,
    /// The budget that the solution uses, at once or after the thinking time, whichever is more.
    pub cost: u64,
    pub budget_seconds: u64,
    /// The steps of the solution that follow the removal of the cause.
    pub relief: Vec<Operation>,
    /// The part that stays overloaded without those steps.
    pub bottleneck: Option<NodeId>,
    pub winning_strategies: Vec<Strategy>,
}

/// Plays a shift without a fault. Returns a goal, in percent, that allows twice the failures that occur.
pub(super) async fn attainable_goal(mut shift: OnCallShift) -> Option<u64> {
    shift.wait_for_alert(BASELINE_SECONDS).await;
    let allowed = (200 * shift.budget_spent() / BASELINE_SECONDS).div_ceil(MILLION).max(2);
    (shift.alert.is_none() && allowed <= 20).then(|| 100 - allowed)
}

/// Plays the trials on a shift that has not begun, until one fails.
pub(super) async fn prove(
    mut paged: OnCallShift,
    cause: &Cause,
    draft: &Draft,
    rng: &mut Rng,
) -> Result<Proof, Rejection> {
    paged.wait(cause.onset).await;
    let was_healthy = paged.failed_share(cause.onset as usize) <= paged.allowed_failure_share();
    paged.wait_for_alert(cause.onset + ALERT_DELAY_SECONDS_MAX).await;
    paged.alert.filter(|(at, _)| was_healthy && *at > cause.onset).ok_or(Rejection::NoAlert)?;
    let mut late = paged.fork();
    late.wait(THINKING_TIME_SECONDS).await;
    let mut proof = solve(&late, cause, draft).await?;
    let early = play(&paged, &proof.solution).await.map_err(|_| Rejection::NoSolution)?;
    let cost = proof.cost.max(early);
    proof.cost = cost;
    let budget_min = (cost * 6 / 5).div_ceil(MILLION);
    Rc::make_mut(&mut paged.outage).budget_seconds = (cost * 3 / 2).div_ceil(MILLION);
    let mut guessers = Guessers { paged, budget_min };
    if guessers.cost_of_win(&[]).await.is_some() {
        return Err(Rejection::Guessable);
    }
    let order = |strategy: &Strategy| strategy.order(&late.outage.actions);
    // Any relief ends an overload whose trigger is over, so only the question about its cause needs a diagnosis.
    let may_win = |it: &&Strategy| {
        cause.cure.is_none()
            || (**it, cause.story) == (Strategy::RestartEverything, Story::StuckProcess)
    };
    guessers
        .limit_wins(Strategy::ALL.iter().filter(|it| !may_win(it)).map(order).collect(), 0)
        .await?;
    if cause.cure.is_some() && draft.operations.len() < MANY_ACTIONS {
        let random = (0..RANDOM_PLAYERS).map(|_| shuffled(0..draft.operations.len(), rng));
        guessers.limit_wins(random.collect(), RANDOM_WINS_MAX).await?;
    }

    for strategy in Strategy::ALL.iter().filter(may_win) {
        proof
            .winning_strategies
            .extend(guessers.cost_of_win(&order(strategy)).await.map(|_| *strategy));
    }
    Ok(Proof { budget_seconds: guessers.paged.outage.budget_seconds, ..proof })
}

/// The trials of players who guess.
struct Guessers {
    /// The shift at its alert, with the budget so far.
    paged: OnCallShift,
    /// The smallest budget that leaves room for a slower diagnosis, in seconds.
    budget_min: u64,
}

impl Guessers {
    /// Lowers the budget until at most `allowed` of these orders of actions win. Fails if it would become too small.
    async fn limit_wins(
        &mut self,
        mut orders: Vec<Vec<usize>>,
        allowed: usize,
    ) -> Result<(), Rejection> {
        let mut wins = Vec::new();
        while wins.len() + orders.len() > allowed
            && let Some(order) = orders.pop()
        {
            wins.extend(self.cost_of_win(&order).await);
            if wins.len() > allowed {
                let budget = wins
                    .iter()
                    .copied()
                    .max()
                    .filter(|it| *it >= self.budget_min)
                    .ok_or(Rejection::Guessable)?;
                Rc::make_mut(&mut self.paged.outage).budget_seconds = budget;
                wins.retain(|cost| *cost < budget);
            }
        }
        Ok(())
    }

    /// Returns the whole seconds of budget with which a guesser restores the service, or `None` if the guesser loses.
    async fn cost_of_win(&self, order: &[usize]) -> Option<u64> {
        let mut shift = self.paged.fork();
        shift.guess(order).await;
        (shift.end == Some(ShiftEnd::Restored)).then(|| shift.budget_spent() / MILLION)
    }
}

/// Finds a plan that suits the level: the cure alone, or the cure and the relief of the overload that it leaves.
async fn solve(late: &OnCallShift, cause: &Cause, draft: &Draft) -> Result<Proof, Rejection> {
    let proof = |solution, cost, relief, bottleneck| Proof {
        solution,
        cost,
        relief,
        bottleneck,
        budget_seconds: 0,
        winning_strategies: Vec::new(),
    };

    let cure = plan_of(cause.cure.iter(), draft).ok_or(Rejection::NoSolution)?;
    let part = match (play(late, &cure).await, draft.level) {
        (Ok(_), Level::Lasting) => return Err(Rejection::EndsWithItsCause),
        (Ok(cost), _) => return Ok(proof(cure, cost, Vec::new(), None)),
        (Err(None), _) | (_, Level::Plain) => return Err(Rejection::NoSolution),
        (Err(Some(_)), Level::Misleading) => return Err(Rejection::OutlastsItsCause),
        (Err(Some(part)), _) => part,
    };

    let reliefs = match cause.eager_caller {
        Some(caller) => vec![vec![RestoreSettings(caller)], vec![StopRetries(caller)]],
        None => {
            let retrying = draft.map.callers(part).map(|caller| vec![StopRetries(caller.id)]);
            retrying
                .chain([
                    vec![AddThreads(part)],
                    vec![Restart(part)],
                    vec![Admit(25), Admit(100)],
                    vec![AddThreads(part), Admit(25), Admit(100)],
                ])
                .collect()
        }
    };

    for relief in reliefs {
        if let Some(plan) = plan_of(cause.cure.iter().chain(&relief), draft)
            && let Ok(cost) = play(late, &plan).await
        {
            return Ok(proof(plan, cost, relief, Some(part)));
        }
    }
    Err(Rejection::NoSolution)
}

/// Returns the deepest part at which requests pile up. The parts in front of it may only be waiting for it.
fn bottleneck(shift: &OnCallShift) -> Option<NodeId> {
    Some(
        shift
            .outage
            .setup
            .lab()
            .system_map(&*shift.run)?
            .parts
            .iter()
            .rfind(|part| part.waiting >= BACKLOG_MIN)?
            .id,
    )
}

/// Returns the plan with these operations, or `None` if one of them is repeated or not offered.
fn plan_of<'a>(operations: impl Iterator<Item = &'a Operation>, draft: &Draft) -> Option<Plan> {
    let mut steps = Vec::new();
    for operation in operations {
        let step = PlanStep::Action(draft.operations.iter().position(|it| it == operation)?);
        if steps.contains(&step) {
            return None;
        }
        steps.extend((*operation == Admit(100)).then_some(PlanStep::Wait(SHEDDING_SECONDS)));
        steps.push(step);
    }

    Some(Plan { line: 0, steps })
}

/// Returns the budget with which a plan restores the service, or else the part that stays overloaded, if any.
async fn play(start: &OnCallShift, plan: &Plan) -> Result<u64, Option<NodeId>> {
    let mut shift = start.fork();
    for step in &plan.steps {
        match *step {
            PlanStep::Wait(seconds) => shift.wait(seconds).await,
            PlanStep::Action(action) => shift.perform(action).await,
        }
    }

    shift.wait(RECOVERY_SECONDS_MAX).await;
    (shift.end == Some(ShiftEnd::Restored))
        .then(|| shift.budget_spent())
        .ok_or_else(|| bottleneck(&shift))
}
