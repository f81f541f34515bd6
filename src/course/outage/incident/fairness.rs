//! Proves an incident fair by playing it: it pages, doing nothing loses, a short plan wins, and guessing rarely does.

use std::rc::Rc;

use faultline_sim::NodeId;
use faultline_sim::rng::Rng;

use super::Level;
use super::actions::Operation::{self, AddThreads, Admit, Restart, StopRetries};
use super::cause::{Cause, Story};
use super::text::Draft;
use crate::outage::shift::MILLION;
use crate::outage::{OnCallShift, Par, Plan, PlanStep, ShiftEnd, Strategy, THINKING_TIME_SECONDS};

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

const RANDOM_PLAYERS: usize = 20;
const RANDOM_WINS_MAX: usize = 3;

/// The results of the trials of a fair incident.
pub(super) struct Proof {
    pub solution: Plan,
    /// The cost of the solution when it begins after the thinking time.
    pub par: Par,
    pub budget_seconds: u64,
    /// The part at which requests have piled up by the end of the thinking time.
    pub bottleneck: Option<NodeId>,
    pub winning_strategies: Vec<Strategy>,
}

/// Plays a shift without a fault. Returns a goal, in percent, that allows twice the failures that occur.
pub(super) async fn attainable_goal(mut shift: OnCallShift) -> Option<u64> {
    shift.wait_for_alert(BASELINE_SECONDS).await;
    let allowed = (200 * shift.budget_spent() / BASELINE_SECONDS).div_ceil(MILLION).max(2);
    (shift.alert.is_none() && allowed <= 20).then(|| 100 - allowed)
}

/// Plays the trials on a shift that has not begun. Returns `None` as soon as one fails.
pub(super) async fn prove(
    mut paged: OnCallShift,
    cause: &Cause,
    draft: &Draft,
    rng: &mut Rng,
) -> Option<Proof> {
    paged.wait_for_alert(cause.onset + ALERT_DELAY_SECONDS_MAX).await;
    paged.alert?;
    let mut late = paged.fork();
    late.wait(THINKING_TIME_SECONDS).await;
    let (solution, late_cost) = find_solution(&late, cause, draft).await?;
    let cost = late_cost.max(cost_of(&paged, &solution).await?);
    let par = Par {
        budget_seconds: cost.div_ceil(MILLION),
        actions: solution.action_indexes().count() as u64,
    };
    let budget_min = (cost * 6 / 5).div_ceil(MILLION);
    Rc::make_mut(&mut paged.outage).budget_seconds = (cost * 3 / 2).div_ceil(MILLION);
    let mut guessers = Guessers { paged, budget_min };
    if guessers.cost_of_win(&[]).await.is_some() {
        return None;
    }
    let order = |strategy: &Strategy| strategy.order(&late.outage.actions);
    let may_win =
        |it: &&Strategy| (**it, cause.story) == (Strategy::RestartEverything, Story::StuckProcess);
    guessers
        .limit_wins(Strategy::ALL.iter().filter(|it| !may_win(it)).map(order).collect(), 0)
        .await?;
    let random = (0..RANDOM_PLAYERS).map(|_| random_order(draft.operations.len(), rng));
    guessers.limit_wins(random.collect(), RANDOM_WINS_MAX).await?;
    let mut winning_strategies = Vec::new();
    for strategy in Strategy::ALL.iter().filter(may_win) {
        winning_strategies.extend(guessers.cost_of_win(&order(strategy)).await.map(|_| *strategy));
    }
    Some(Proof {
        solution,
        par,
        bottleneck: bottleneck(&late),
        budget_seconds: guessers.paged.outage.budget_seconds,
        winning_strategies,
    })
}

fn random_order(count: usize, rng: &mut Rng) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    (1..count).for_each(|index| order.swap(index, rng.below(index as u64 + 1) as usize));
    order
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
    async fn limit_wins(&mut self, mut orders: Vec<Vec<usize>>, allowed: usize) -> Option<()> {
        let mut wins = Vec::new();
        while wins.len() + orders.len() > allowed {
            wins.extend(self.cost_of_win(&orders.pop()?).await);
            if wins.len() > allowed {
                let budget = wins.iter().copied().max().filter(|it| *it >= self.budget_min)?;
                Rc::make_mut(&mut self.paged.outage).budget_seconds = budget;
                wins.retain(|cost| *cost < budget);
            }
        }
        Some(())
    }

    /// Returns the whole seconds of budget with which a guesser restores the service, or `None` if the guesser loses.
    async fn cost_of_win(&self, order: &[usize]) -> Option<u64> {
        let mut shift = self.paged.fork();
        shift.guess(order).await;
        (shift.end == Some(ShiftEnd::Restored)).then(|| shift.budget_spent() / MILLION)
    }
}

/// Returns the shortest plan that restores the service, and its cost, provided that the plan suits the level.
async fn find_solution(late: &OnCallShift, cause: &Cause, draft: &Draft) -> Option<(Plan, u64)> {
    let overloaded = bottleneck(late);
    if late.end.is_some() || cause.story == Story::Overload && overloaded != Some(cause.node) {
        return None;
    }
    let part = overloaded.unwrap_or(cause.node.group());
    let mut reliefs = vec![Vec::new()];
    if draft.level != Level::Plain {
        let retrying = draft.map.callers(part).map(|caller| vec![StopRetries(caller.id)]);
        reliefs.extend(retrying.chain([vec![AddThreads(part)], vec![Restart(part)]]));
    }
    if draft.level == Level::Lasting {
        reliefs.extend([vec![Admit(25), Admit(100)], vec![AddThreads(part), Restart(part)]]);
    }
    if cause.story == Story::Overload {
        reliefs.push(vec![AddThreads(part), Admit(60), Admit(100)]);
    }
    for relief in &reliefs {
        for cure in cause.cures(part) {
            let Some(plan) = plan_of(cure.iter().chain(relief), draft) else { continue };
            if let Some(cost) = cost_of(late, &plan).await {
                return (draft.level != Level::Lasting || !relief.is_empty())
                    .then_some((plan, cost));
            }
        }
    }
    None
}

/// Returns the deepest part at which requests pile up. The parts in front of it may only be waiting for it.
fn bottleneck(shift: &OnCallShift) -> Option<NodeId> {
    Some(shift.run.system_map()?.parts.iter().rfind(|part| part.waiting >= BACKLOG_MIN)?.id)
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

/// Returns the budget with which a plan restores the service, or `None` if it does not.
async fn cost_of(start: &OnCallShift, plan: &Plan) -> Option<u64> {
    let mut shift = start.fork();
    for step in &plan.steps {
        match *step {
            PlanStep::Wait(seconds) => shift.wait(seconds).await,
            PlanStep::Action(action) => shift.perform(action).await,
        }
    }
    shift.wait(RECOVERY_SECONDS_MAX).await;
    (shift.end == Some(ShiftEnd::Restored)).then(|| shift.budget_spent())
}
