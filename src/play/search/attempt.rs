//! One run of a search: some random actions, after which the system gets time to react.

use std::collections::BTreeSet;

use faultline_kit::Setup;
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, NodeId, Scene, Span, Time};

use super::Attack;
use super::adversary::{Adversary, without_users};
use super::aim::Aim;
use super::monitored_run::{MonitoredRun, StopReason};
use super::moves::{Move, TACTICS, Tactic, one_of, pick};
use super::repairs::performs_repair;

/// Maximum number of random moves tried per turn. The first move that the run accepts ends the turn.
const DRAWS_MAX: u32 = 20;
/// Maximum time to wait for a number of events.
const EVENT_TIMEOUT: Span = Span::from_secs(5);
/// Maximum number of events processed while waiting for a duration from the lab's settings.
const LONG_WAIT_EVENTS: u64 = 3_000;

/// After this many routine steps in a row, a violation is unlikely to follow.
const SETTLED_STEPS: u64 = 120;

/// The ways to wait for the next move.
#[derive(Clone, Copy)]
enum Wait {
    /// A random time.
    Time,
    /// A random number of events, which concentrates the moves in busy periods.
    Events,
    /// A few notable steps.
    Notable,
    /// Until nothing notable happens any more.
    Settled,
    /// One of the durations in the lab's settings, such as a breaker's open time.
    Setting,
}

/// A random style of attack. Many specialized styles find more than one that does everything.
pub(super) struct Attempt<'a> {
    aim: &'a Aim,
    rng: Rng,
    adversary: Adversary,
    tactics: Vec<Tactic>,
    /// The percentage of moves that come from `tactics`, and not from `adversary`.
    tactic_percent: u64,
    /// The wait strategy, or `None` to pick a random strategy for each wait.
    wait: Option<Wait>,
    /// The mean number of events for [`Wait::Events`].
    mean_wait_events: u64,
}

impl<'a> Attempt<'a> {
    pub fn new(setup: &Setup, aim: &'a Aim, seed: u64) -> Attempt<'a> {
        let mut rng = Rng::new(seed, Purpose::Outside(50), 0);
        let pace = Span::from_ms(one_of(&mut rng, [1, 5, 20, 60, 150, 400, 1_000]));
        let adversary =
            Adversary::new(setup, seed, Attack { time: Span::ZERO, pace, wipe: aim.wipes });
        let has_all = rng.below(3) == 0 || aim.promise.is_some();
        let chosen = TACTICS.into_iter().filter(|_| has_all || rng.below(2) == 0);
        let tactics =
            chosen.flat_map(|(tactic, weight)| std::iter::repeat_n(tactic, weight)).collect();
        let tactical =
            if aim.promise.is_some() { 100 } else { one_of(&mut rng, [0, 0, 50, 80, 100, 100]) };
        let wait = one_of(
            &mut rng,
            [
                Some(Wait::Time),
                Some(Wait::Events),
                Some(Wait::Notable),
                Some(Wait::Settled),
                None,
                None,
            ],
        );
        let rhythm = one_of(&mut rng, [2, 8, 30, 120]);
        Attempt {
            aim,
            rng,
            adversary,
            tactics,
            tactic_percent: tactical,
            wait,
            mean_wait_events: rhythm,
        }
    }

    /// Attacks a run that has just started. Some failures occur only during startup, and others need a warm system.
    pub async fn attack_from_start(
        mut self,
        monitored: &mut MonitoredRun<'_>,
    ) -> Result<(), StopReason> {
        let begin = match self.aim.promise(monitored.trace.setup.lab()) {
            Some(promise) => one_of(
                &mut self.rng,
                [Span::from_secs(1), Span::from_secs(2), Span(promise.effect_delay.us() / 2)],
            ),
            None => Span::from_ms(one_of(&mut self.rng, [0, 0, 200, 1_000, 3_000])),
        };
        monitored.play(Time::ZERO + begin).await?;
        let moves = one_of(&mut self.rng, [1, 1, 2, 2, 3, 4, 6, 10, 25, 60]);
        self.attack(monitored, moves).await
    }

    /// Attacks a run that has reached an interesting moment.
    pub async fn attack_from_here(
        mut self,
        monitored: &mut MonitoredRun<'_>,
    ) -> Result<(), StopReason> {
        if self.rng.below(3) == 0 {
            self.wait(monitored).await?;
        }
        let moves = one_of(&mut self.rng, [1, 2, 2, 3, 4, 6, 10]);
        self.attack(monitored, moves).await
    }

    async fn attack(
        &mut self,
        monitored: &mut MonitoredRun<'_>,
        moves: u32,
    ) -> Result<(), StopReason> {
        for _ in 0..moves {
            self.make_move(monitored).await?;
            self.wait(monitored).await?;
        }
        let lab = monitored.trace.setup.lab();
        let promise = self.aim.promise(lab);
        if promise.is_some_and(|promise| promise.outlasts_faults) {
            let duration = Span::from_ms(one_of(&mut self.rng, [500, 1_000, 2_000, 5_000]));
            monitored.play(monitored.run.now() + duration).await?;
            repair_all(monitored).await?;
        } else if self.rng.below(3) == 0 {
            repair_all(monitored).await?;
        }
        let usual = Span::from_ms(one_of(&mut self.rng, [500, 500, 2_000, 6_000]));
        let lasts = if self.aim.target(lab).lasts() { self.aim.lasts } else { Span::ZERO };
        let end =
            monitored.run.now() + promise.map_or(usual, |promise| promise.effect_delay) + lasts;
        let is_impatient = lasts == Span::ZERO && self.rng.below(4) > 0;
        monitored
            .play_until(end, |monitored| is_impatient && monitored.routine_steps >= SETTLED_STEPS)
            .await
    }

    async fn make_move(&mut self, monitored: &mut MonitoredRun<'_>) -> Result<(), StopReason> {
        let (scene, before) = (monitored.run.outline(), monitored.trace.acts.len());
        for _ in 0..DRAWS_MAX {
            let chosen =
                if self.adversary.has_follow_up() || self.rng.below(100) >= self.tactic_percent {
                    self.adversary
                        .choose_in(monitored.run.as_ref(), &scene)
                        .map(|input| Move::All(vec![input]))
                } else {
                    pick(&mut self.rng, &self.tactics)
                        .and_then(|tactic| tactic.choose(monitored, &scene, &mut self.rng))
                };
            match chosen {
                Some(Move::All(inputs)) => {
                    for input in inputs {
                        self.apply(input, monitored, &scene).await?;
                    }
                }
                Some(Move::FirstOf(inputs, times)) => {
                    for input in inputs {
                        if self.apply(input.clone(), monitored, &scene).await? {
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

    /// Applies an input if the aim allows it. Returns whether the run accepted it.
    async fn apply(
        &self,
        input: Input,
        monitored: &mut MonitoredRun<'_>,
        scene: &Scene,
    ) -> Result<bool, StopReason> {
        let lab = monitored.trace.setup.lab();
        // Disabling the clients would trivially leave them unserved.
        let spares_users = self.aim.target(lab).lasts();
        let Some(input) = (if spares_users { without_users(input, scene) } else { Some(input) })
        else {
            return Ok(false);
        };
        let is_repair = monitored.repairs.iter().any(|repair| performs_repair(&input, repair));
        let inputs = monitored.trace.acts.iter().map(|act| &act.input).chain([&input]);
        let liars: BTreeSet<NodeId> = inputs.filter_map(faulty_server).collect();
        let is_allowed = self.aim.allows(&input, lab) && liars.len() as u64 <= self.aim.liars;
        if is_repair || is_allowed { monitored.apply(&input).await } else { Ok(false) }
    }

    async fn wait(&mut self, monitored: &mut MonitoredRun<'_>) -> Result<(), StopReason> {
        let (now, step, notable) =
            (monitored.run.now(), monitored.run.next_step(), monitored.notable_steps);
        let any = one_of(
            &mut self.rng,
            [Wait::Time, Wait::Events, Wait::Notable, Wait::Notable, Wait::Settled, Wait::Setting],
        );
        // A follow-up action of the adversary has its own delay.
        match if self.adversary.has_follow_up() { Wait::Time } else { self.wait.unwrap_or(any) } {
            Wait::Time => monitored.play(now + self.adversary.next_delay()).await,
            Wait::Events => {
                let end = step + 1 + self.rng.below(2 * self.mean_wait_events);
                monitored
                    .play_until(now + EVENT_TIMEOUT, |monitored| monitored.run.next_step() >= end)
                    .await
            }
            Wait::Settled => {
                monitored
                    .play_until(now + EVENT_TIMEOUT, |monitored| {
                        monitored.routine_steps >= SETTLED_STEPS / 2
                    })
                    .await
            }
            Wait::Notable => {
                let end = notable + self.rng.below(2 * self.mean_wait_events.min(8));
                monitored
                    .play_until(now + Span::from_secs(1), |monitored| {
                        monitored.notable_steps >= end
                    })
                    .await
            }
            Wait::Setting => {
                let setup = &monitored.trace.setup;
                let durations = setup.lab().params.iter().filter(|param| param.unit == "ms");
                let durations: Vec<u64> = durations.map(|param| setup.param(param.name)).collect();
                let ms =
                    pick(&mut self.rng, &durations).map_or(0, |ms| ms + self.rng.below(ms / 4 + 1));
                let is_enough =
                    |monitored: &MonitoredRun| monitored.run.next_step() >= step + LONG_WAIT_EVENTS;
                monitored.play_until(now + Span::from_ms(ms), is_enough).await
            }
        }
    }
}

async fn repair_all(monitored: &mut MonitoredRun<'_>) -> Result<(), StopReason> {
    for repair in monitored.repairs.clone() {
        monitored.apply(&repair).await?;
    }
    Ok(())
}

/// Returns the server to which an input gives a lab-specific fault.
fn faulty_server(input: &Input) -> Option<NodeId> {
    match input {
        Input::Fault(node, _) if node.letter() != 'c' => Some(*node),
        _ => None,
    }
}
