//! One run of a search: some random actions, after which the system gets time to react.

use std::collections::BTreeSet;

use faultline_kit::Setup;
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, NodeId, Scene, Span, Time};

use super::Attack;
use super::adversary::{Adversary, without_client_faults};
use super::monitored_run::{MonitoredRun, StopReason};
use super::moves::{AttackMove, TACTIC_WEIGHTS, Tactic, pick_random, random_one_of};
use super::objective::SearchObjective;
use super::repairs::performs_repair;

/// Maximum number of random moves tried per turn. The first move that the run accepts ends the turn.
const MOVE_TRIES_MAX: u32 = 20;
/// Maximum time that an attacker waits for a given number of events to occur, or for the run to settle.
const EVENT_WAIT_TIMEOUT: Span = Span::from_secs(5);
/// Maximum number of events that are processed during a `WaitStrategy::ParamDuration` wait.
const TIMED_WAIT_EVENTS_MAX: u64 = 3_000;

/// After this many routine steps in a row, a violation is unlikely to follow.
const ROUTINE_STEPS_UNTIL_SETTLED: u64 = 120;

/// The ways to wait for the next move.
#[derive(Clone, Copy)]
enum WaitStrategy {
    /// A random time.
    RandomTime,
    /// Wait for a random number of events. This concentrates the attacker's moves in busy periods.
    RandomEventCount,
    /// Wait until a few notable steps have run. A step is notable if its node has not fired the same rules recently.
    NotableSteps,
    /// Until nothing notable happens any more.
    UntilSettled,
    /// Wait for one of the durations in the lab's settings, such as the time for which a circuit breaker stays open.
    ParamDuration,
}

/// Attacks one run, with a randomly chosen mix of tactics and waits. A set of specialized attackers finds more failures
/// than a single attacker that uses every tactic.
pub(super) struct Attacker<'a> {
    objective: &'a SearchObjective,
    rng: Rng,
    adversary: Adversary,
    tactics: Vec<Tactic>,
    /// The percentage of moves that come from `tactics`, and not from `adversary`.
    tactic_percent: u64,
    /// The wait strategy, or `None` to pick a random strategy for each wait.
    wait_strategy: Option<WaitStrategy>,
    /// The mean number of events for [`WaitStrategy::RandomEventCount`].
    mean_wait_events: u64,
}

impl<'a> Attacker<'a> {
    pub fn new(setup: &Setup, objective: &'a SearchObjective, seed: u64) -> Attacker<'a> {
        let mut rng = Rng::new(seed, Purpose::Outside(50), 0);
        let pace = Span::from_ms(random_one_of(&mut rng, [1, 5, 20, 60, 150, 400, 1_000]));
        let adversary = Adversary::new(
            setup,
            seed,
            Attack { time: Span::ZERO, pace, wipe: objective.allows_wipes },
        );

        let has_all = rng.below(3) == 0 || objective.promise.is_some();
        let chosen = TACTIC_WEIGHTS.into_iter().filter(|_| has_all || rng.below(2) == 0);
        let tactics =
            chosen.flat_map(|(tactic, weight)| std::iter::repeat_n(tactic, weight)).collect();
        let tactic_percent = if objective.promise.is_some() {
            100
        } else {
            random_one_of(&mut rng, [0, 0, 50, 80, 100, 100])
        };

        let wait_strategy = random_one_of(
            &mut rng,
            [
                Some(WaitStrategy::RandomTime),
                Some(WaitStrategy::RandomEventCount),
                Some(WaitStrategy::NotableSteps),
                Some(WaitStrategy::UntilSettled),
                None,
                None,
            ],
        );

        let mean_wait_events = random_one_of(&mut rng, [2, 8, 30, 120]);
        Attacker {
            objective,
            rng,
            adversary,
            tactics,
            tactic_percent,
            wait_strategy,
            mean_wait_events,
        }
    }

    /// Attacks a run that has just started. Some failures occur only during startup, and others only after the system
    /// has warmed up.
    pub async fn attack_from_start(
        mut self,
        monitored: &mut MonitoredRun<'_>,
    ) -> Result<(), StopReason> {
        let begin = match self.objective.promise(monitored.trace.setup.lab()) {
            Some(promise) => random_one_of(
                &mut self.rng,
                [Span::from_secs(1), Span::from_secs(2), Span(promise.effect_delay.us() / 2)],
            ),
            None => Span::from_ms(random_one_of(&mut self.rng, [0, 0, 200, 1_000, 3_000])),
        };

        monitored.advance_to(Time::ZERO + begin).await?;
        let moves = random_one_of(&mut self.rng, [1, 1, 2, 2, 3, 4, 6, 10, 25, 60]);
        self.attack(monitored, moves).await
    }

    /// Attacks a run that has been replayed to a point where an earlier run reached rare behaviour.
    pub async fn attack_from_current_state(
        mut self,
        monitored: &mut MonitoredRun<'_>,
    ) -> Result<(), StopReason> {
        if self.rng.below(3) == 0 {
            self.wait_for_next_move(monitored).await?;
        }
        let moves = random_one_of(&mut self.rng, [1, 2, 2, 3, 4, 6, 10]);
        self.attack(monitored, moves).await
    }

    async fn attack(
        &mut self,
        monitored: &mut MonitoredRun<'_>,
        moves: u32,
    ) -> Result<(), StopReason> {
        for _ in 0..moves {
            self.make_move(monitored).await?;
            self.wait_for_next_move(monitored).await?;
        }

        let lab = monitored.trace.setup.lab();
        let promise = self.objective.promise(lab);
        if promise.is_some_and(|promise| promise.outlasts_faults) {
            let duration = Span::from_ms(random_one_of(&mut self.rng, [500, 1_000, 2_000, 5_000]));
            monitored.advance_to(monitored.run.now() + duration).await?;
            repair_all(monitored).await?;
        } else if self.rng.below(3) == 0 {
            repair_all(monitored).await?;
        }

        let usual = Span::from_ms(random_one_of(&mut self.rng, [500, 500, 2_000, 6_000]));
        let lasts = if self.objective.target(lab).lasts() {
            self.objective.failure_duration
        } else {
            Span::ZERO
        };

        let end =
            monitored.run.now() + promise.map_or(usual, |promise| promise.effect_delay) + lasts;
        let stops_when_settled = lasts == Span::ZERO && self.rng.below(4) > 0;
        monitored
            .advance_until(end, |monitored| {
                stops_when_settled && monitored.steps_since_notable >= ROUTINE_STEPS_UNTIL_SETTLED
            })
            .await
    }

    async fn make_move(&mut self, monitored: &mut MonitoredRun<'_>) -> Result<(), StopReason> {
        let scene = monitored.run.outline_with_messages();
        let before = monitored.trace.acts.len();

        for _ in 0..MOVE_TRIES_MAX {
            let chosen =
                if self.adversary.has_follow_up() || self.rng.below(100) >= self.tactic_percent {
                    self.adversary
                        .choose_action_in_scene(monitored.run.as_ref(), &scene)
                        .map(|input| AttackMove::ApplyAll(vec![input]))
                } else {
                    pick_random(&mut self.rng, &self.tactics)
                        .and_then(|tactic| tactic.choose_move(monitored, &scene, &mut self.rng))
                };

            match chosen {
                Some(AttackMove::ApplyAll(inputs)) => {
                    for input in inputs {
                        self.apply_if_allowed(input, monitored, &scene).await?;
                    }
                }
                Some(AttackMove::ApplyFirstAccepted(inputs, times)) => {
                    for input in inputs {
                        if self.apply_if_allowed(input.clone(), monitored, &scene).await? {
                            for _ in 1..times {
                                monitored.apply(&input).await?;
                            }
                            break;
                        }
                    }
                }
                None => {}
            }

            if monitored.trace.acts.len() > before {
                break;
            }
        }
        Ok(())
    }

    /// Applies an input if the search's objective allows it. Returns whether the run accepted the input.
    async fn apply_if_allowed(
        &self,
        input: Input,
        monitored: &mut MonitoredRun<'_>,
        scene: &Scene,
    ) -> Result<bool, StopReason> {
        let lab = monitored.trace.setup.lab();
        // Disabling the clients would trivially leave them unserved.
        let spares_users = self.objective.target(lab).lasts();
        let Some(input) =
            (if spares_users { without_client_faults(input, scene) } else { Some(input) })
        else {
            return Ok(false);
        };

        let is_repair =
            monitored.pending_repairs.iter().any(|repair| performs_repair(&input, repair));
        let inputs = monitored.trace.acts.iter().map(|act| &act.input).chain([&input]);
        let liars: BTreeSet<NodeId> = inputs.filter_map(faulty_server).collect();
        let is_allowed = self.objective.allows_input(&input, lab)
            && liars.len() as u64 <= self.objective.faulty_nodes_max;
        if is_repair || is_allowed { monitored.apply(&input).await } else { Ok(false) }
    }

    async fn wait_for_next_move(
        &mut self,
        monitored: &mut MonitoredRun<'_>,
    ) -> Result<(), StopReason> {
        let now = monitored.run.now();
        let step = monitored.run.next_step();
        let notable = monitored.notable_steps;
        let any = random_one_of(
            &mut self.rng,
            [
                WaitStrategy::RandomTime,
                WaitStrategy::RandomEventCount,
                WaitStrategy::NotableSteps,
                WaitStrategy::NotableSteps,
                WaitStrategy::UntilSettled,
                WaitStrategy::ParamDuration,
            ],
        );

        // A follow-up action of the adversary has its own delay.
        match if self.adversary.has_follow_up() {
            WaitStrategy::RandomTime
        } else {
            self.wait_strategy.unwrap_or(any)
        } {
            WaitStrategy::RandomTime => {
                monitored.advance_to(now + self.adversary.next_delay()).await
            }
            WaitStrategy::RandomEventCount => {
                let end = step + 1 + self.rng.below(2 * self.mean_wait_events);
                monitored
                    .advance_until(now + EVENT_WAIT_TIMEOUT, |monitored| {
                        monitored.run.next_step() >= end
                    })
                    .await
            }
            WaitStrategy::UntilSettled => {
                monitored
                    .advance_until(now + EVENT_WAIT_TIMEOUT, |monitored| {
                        monitored.steps_since_notable >= ROUTINE_STEPS_UNTIL_SETTLED / 2
                    })
                    .await
            }
            WaitStrategy::NotableSteps => {
                let end = notable + self.rng.below(2 * self.mean_wait_events.min(8));
                monitored
                    .advance_until(now + Span::from_secs(1), |monitored| {
                        monitored.notable_steps >= end
                    })
                    .await
            }
            WaitStrategy::ParamDuration => {
                let setup = &monitored.trace.setup;
                let durations = setup.lab().params.iter().filter(|param| param.unit == "ms");
                let durations: Vec<u64> = durations.map(|param| setup.param(param.name)).collect();
                let ms = pick_random(&mut self.rng, &durations)
                    .map_or(0, |ms| ms + self.rng.below(ms / 4 + 1));
                let is_enough = |monitored: &MonitoredRun| {
                    monitored.run.next_step() >= step + TIMED_WAIT_EVENTS_MAX
                };
                monitored.advance_until(now + Span::from_ms(ms), is_enough).await
            }
        }
    }
}

async fn repair_all(monitored: &mut MonitoredRun<'_>) -> Result<(), StopReason> {
    for repair in monitored.pending_repairs.clone() {
        monitored.apply(&repair).await?;
    }
    Ok(())
}

/// Returns the server to which an input gives a lab-specific fault.
fn faulty_server(input: &Input) -> Option<NodeId> {
    match input {
        Input::Fault(node, _) if !node.is_client() => Some(*node),
        _ => None,
    }
}
