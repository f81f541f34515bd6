//! Plays one run of a search, and records what its judge needs.

use std::collections::BTreeMap;
use std::ops::Range;

use faultline_kit::Run;
use faultline_sim::{Input, NodeId, Time};

use super::cures::Cure;
use super::diagnosis::diagnose;
use super::runs::{TRIAL_SECONDS, hidden_seconds};
use crate::SystemRun;
use crate::protocol::language::Design;
use crate::protocol::{RequestEvent, Role};
use crate::spec::goals::Tally;
use crate::spec::{Symptom, active_node};

/// The second at which every fault begins.
pub const FAULT_START_SECOND: u64 = 5;

/// The length of the window in which a goal must be met, in seconds.
pub const WINDOW_SECONDS: u64 = 5;

/// A recovery counts once it has lasted this many seconds.
pub const HOLD_SECONDS: u64 = 10;

/// The seconds between two samples of the backlogs.
const BACKLOG_INTERVAL_SECONDS: u64 = 10;

/// When a run ends.
#[derive(Clone, Copy, Debug)]
pub enum Ending {
    /// When the requests of this many seconds have been evaluated.
    After(u64),
    /// Once the system has recovered and no error remains, or if no recovery begins within `seconds` after the fault.
    Recovery { seconds: u64 },
}

/// The requests that needed the same parts.
#[derive(Clone, Copy, Debug)]
pub struct NeedGroup {
    /// The parts, as a set of [`need_bit`]s.
    pub needs: u64,
    pub tally: Tally,
}

/// Returns the bit that stands for a part, or for its first replica. It is 0 for any other replica.
pub fn need_bit(design: &Design, node: NodeId) -> u64 {
    match design.index_of(node) {
        Some(part) if node == node.group() => 1 << part,
        Some(part) if node == node.group().replica(1) => 1 << (32 + part),
        _ => 0,
    }
}

/// The measurements of one run.
#[derive(Clone, Debug, Default)]
pub struct Measurement {
    /// For each goal, the requests by the second in which they began. All lists have the same length.
    pub tallies: Vec<Vec<Tally>>,
    /// For each goal, the requests that began during the fault.
    pub need_groups: Vec<Vec<NeedGroup>>,
    /// The whole seconds at which `goal-met` did not hold.
    pub missed_at: Vec<u64>,
    /// For each part, the number of waiting requests or jobs every ten seconds.
    pub backlogs: Vec<Vec<u64>>,
    /// The number of jobs that were dropped since the fault began.
    pub dropped_jobs: u64,
    /// The changes that the state at the end of the fault suggests.
    pub cures_during: Vec<Cure>,
    /// The changes that the failing state afterwards suggests.
    pub cures_after: Vec<Cure>,
}

impl Measurement {
    /// Returns the number of seconds that were evaluated.
    pub fn seconds(&self) -> u64 {
        self.tallies[0].len() as u64
    }

    /// Returns the tally of a goal's requests that began in these seconds.
    pub fn tally(&self, goal: usize, seconds: Range<u64>) -> Tally {
        seconds.filter_map(|second| self.tallies[goal].get(second as usize).copied()).sum()
    }

    /// Writes the measurement as lists of numbers, each preceded by its length.
    pub fn encode(&self) -> Vec<u64> {
        let cures = |cures: &[Cure]| cures.iter().map(|it| it.encode().into()).collect();
        let mut lists: Vec<Vec<u64>> = vec![
            vec![self.tallies.len() as u64, self.dropped_jobs],
            self.missed_at.clone(),
            cures(&self.cures_during),
            cures(&self.cures_after),
        ];

        for (tallies, groups) in self.tallies.iter().zip(&self.need_groups) {
            lists.push(tallies.iter().flat_map(|it| [it.total, it.served_in_time]).collect());
            let numbers = |it: &NeedGroup| [it.needs, it.tally.total, it.tally.served_in_time];
            lists.push(groups.iter().flat_map(numbers).collect());
        }

        lists.extend_from_slice(&self.backlogs);
        lists.into_iter().flat_map(|list| [list.len() as u64].into_iter().chain(list)).collect()
    }

    /// Reads what [`Measurement::encode`] has written.
    pub fn decode(mut numbers: &[u64]) -> Option<Measurement> {
        let mut next = || {
            let length = *numbers.split_off_first()?;
            numbers.split_off(..length as usize)
        };
        let cures = |list: &[u64]| list.iter().filter_map(|it| Cure::decode(*it as u16)).collect();
        let &[goals, dropped_jobs] = next()? else { return None };

        let mut measurement = Measurement {
            dropped_jobs,
            missed_at: next()?.to_vec(),
            cures_during: cures(next()?),
            cures_after: cures(next()?),
            ..Measurement::default()
        };

        let tally = |&[total, served_in_time]: &[u64; 2]| Tally { total, served_in_time };
        for _ in 0..goals {
            measurement.tallies.push(next()?.as_chunks().0.iter().map(tally).collect());
            let group =
                |&[needs, ref counts @ ..]: &[u64; 3]| NeedGroup { needs, tally: tally(counts) };
            measurement.need_groups.push(next()?.as_chunks().0.iter().map(group).collect());
        }

        measurement.backlogs = std::iter::from_fn(next).map(<[u64]>::to_vec).collect();
        Some(measurement)
    }
}

/// Converts whole seconds since the start of the run to a time.
pub fn start_of_second(second: u64) -> Time {
    Time(second * 1_000_000)
}

/// Advances a run to `second`, subtracting each event from the budget `events`. Returns `false` if the budget runs out
/// first.
#[cfg(test)]
pub fn play_until(run: &mut SystemRun, second: u64, events: &mut u64) -> bool {
    play_observed(run, second, events, |_| {})
}

fn play_observed(
    run: &mut SystemRun,
    second: u64,
    events: &mut u64,
    mut observe: impl FnMut(&SystemRun),
) -> bool {
    while run.next_at().is_some_and(|next| next <= start_of_second(second)) {
        if *events == 0 {
            return false;
        }
        *events -= 1;
        run.skip();
        observe(run);
    }

    run.wait_until(start_of_second(second));
    true
}

/// The requests or jobs of one goal that began during the fault, by their number: the parts that each has needed, and
/// whether it was served in time.
type WatchedRequests = BTreeMap<u64, (u64, bool)>;

/// Updates the watched requests of each goal with the last step. New requests are added if `is_open`.
fn watch_requests(watched: &mut [WatchedRequests], run: &SystemRun, is_open: bool) {
    let Some((id, node)) = active_node(run.world()) else { return };
    let design = &run.world().config().design;

    for (requests, goal) in watched.iter_mut().zip(&design.goals) {
        let source = design.parts[goal.part].id;
        for event in node.base.events.iter().filter(|_| id == source) {
            match *event {
                RequestEvent::Began(number) if is_open => {
                    requests.insert(number, (0, false));
                }
                RequestEvent::Began(_) => {}
                RequestEvent::Ended(number, outcome, took) => {
                    let is_in_time = outcome.is_served() && took <= goal.time_limit;
                    requests.get_mut(&number).into_iter().for_each(|it| it.1 = is_in_time);
                }
            }
        }

        for (trace, callee) in
            node.base.caller.tracer.needs.iter().filter(|it| it.0.source == source)
        {
            if let Some((needs, _)) = requests.get_mut(&trace.number) {
                *needs |= need_bit(design, *callee) | need_bit(design, callee.group());
            }
        }
    }
}

/// A run that is advanced until its measurement is complete.
pub struct Measurer {
    run: SystemRun,
    /// The inputs with their seconds, in order.
    inputs: Vec<(u64, Input)>,
    ending: Ending,
    /// The requests that begin before this second are watched, from the start of the fault.
    watched_until: u64,
    watched: Vec<WatchedRequests>,
    /// The second that the run is being advanced to.
    next_second: u64,
    dropped_before: u64,
    measurement: Measurement,
}

impl Measurer {
    /// Returns a measurer of a new run, which watches the requests of the fault's first `watched_seconds`.
    pub fn new(
        run: SystemRun,
        inputs: Vec<(u64, Input)>,
        ending: Ending,
        watched_seconds: u64,
    ) -> Measurer {
        let design = &run.world().config().design;
        let backlogs = vec![Vec::new(); design.parts.len()];
        Measurer {
            watched: vec![WatchedRequests::default(); design.goals.len()],
            run,
            inputs,
            ending,
            watched_until: FAULT_START_SECOND + watched_seconds,
            next_second: 1,
            dropped_before: 0,
            measurement: Measurement { backlogs, ..Measurement::default() },
        }
    }

    /// Continues the run, subtracting each event from the budget `events`. Returns the measurement once it is complete.
    pub fn advance(&mut self, events: &mut u64) -> Option<Measurement> {
        loop {
            let second = self.next_second;
            let watched = &mut self.watched;
            let is_open = (FAULT_START_SECOND + 1..=self.watched_until).contains(&second);
            if !play_observed(&mut self.run, second, events, |run| {
                watch_requests(watched, run, is_open)
            }) {
                return None;
            }

            self.sample(second);
            for (_, input) in self.inputs.iter().filter(|(at, _)| *at == second) {
                self.run.apply(input).expect("the faults are made for this design");
            }
            if self.is_finished() {
                return Some(self.finish());
            }
            self.next_second += 1;
        }
    }

    fn fault_end(&self) -> u64 {
        self.inputs.last().map_or(0, |(second, _)| *second)
    }

    fn sample(&mut self, second: u64) {
        let world = self.run.world();
        let spec = self.run.spec();
        let end = self.fault_end();
        let measurement = &mut self.measurement;
        if second == FAULT_START_SECOND {
            self.dropped_before = spec.dropped_jobs;
        }

        if !spec.all_goals_met() {
            measurement.missed_at.push(second);
        }

        // A flush has no duration, and a run without a fault is diagnosed once it has settled.
        if second == if end > FAULT_START_SECOND { end } else { self.watched_until } {
            measurement.cures_during = diagnose(world, true);
        }

        if second == end + WINDOW_SECONDS
            || second == end + TRIAL_SECONDS
                && measurement.cures_after.is_empty()
                && !spec.all_goals_met()
        {
            measurement.cures_after = diagnose(world, false);
        }

        if second.is_multiple_of(BACKLOG_INTERVAL_SECONDS) {
            for (part, samples) in world.config().design.parts.iter().zip(&mut measurement.backlogs)
            {
                let backlogs =
                    part.nodes().filter_map(|id| world.node(id)).map(|node| match &node.role {
                        Role::Server(server) => server.waiting.len() as u64,
                        Role::Queue(queue) => queue.waiting_count() as u64,
                        Role::Users(_) | Role::Balancer(_) | Role::Cache(_) => 0,
                    });
                samples.push(backlogs.sum());
            }
        }
    }

    /// Returns the number of seconds whose requests have been evaluated for all goals.
    fn evaluated_seconds(&self) -> u64 {
        let last_step = self.run.world().last().time;
        self.run.spec().trackers.iter().map(|it| it.evaluated_seconds(last_step)).min().unwrap_or(0)
    }

    fn is_finished(&self) -> bool {
        let world = self.run.world();
        let spec = self.run.spec();
        let evaluated = self.evaluated_seconds();
        let end = self.fault_end();
        let seconds = match self.ending {
            Ending::After(seconds) => return evaluated >= seconds,
            Ending::Recovery { seconds } => seconds,
        };

        let is_met_since = |from: u64| {
            spec.trackers.iter().all(|tracker| {
                let windows = (from..=evaluated - WINDOW_SECONDS)
                    .map(|it| tracker.tally(it..it + WINDOW_SECONDS));
                (tracker.tally(from.max(end)..evaluated).total > 0
                    || tracker.tally(0..evaluated).total == 0)
                    && windows
                        .into_iter()
                        .all(|it| tracker.goal.is_met_by(it.served_in_time, it.total))
            })
        };

        let is_met = evaluated >= end + WINDOW_SECONDS && is_met_since(1)
            || evaluated >= end + HOLD_SECONDS && is_met_since(evaluated - HOLD_SECONDS);

        // A cache can hide an overloaded part until its entries have expired.
        let design = &world.config().design;
        let overloaded = world.living().filter(|(id, node)| {
            is_met
                && Symptom::detect(node, world.clock(*id).unwrap_or_default())
                    == Some(Symptom::AbandonedRequest)
        });

        let hidden = overloaded
            .filter_map(|(id, _)| design.index_of(id))
            .map(|part| hidden_seconds(design, part))
            .max();
        is_met && spec.most_informative_symptom(world).is_none()
            || evaluated >= end + seconds + HOLD_SECONDS + hidden.unwrap_or(0)
    }

    fn finish(&mut self) -> Measurement {
        let spec = self.run.spec();
        let seconds = self.evaluated_seconds();
        let group = |requests: &WatchedRequests| {
            let mut groups = BTreeMap::<u64, Tally>::default();
            for (needs, is_in_time) in requests.values() {
                groups.entry(*needs).or_default().add(*is_in_time);
            }
            groups.into_iter().map(|(needs, tally)| NeedGroup { needs, tally }).collect()
        };

        let tallies =
            spec.trackers.iter().map(|it| (0..seconds).map(|at| it.tally(at..at + 1)).collect());
        Measurement {
            tallies: tallies.collect(),
            need_groups: self.watched.iter().map(group).collect(),
            dropped_jobs: spec.dropped_jobs - self.dropped_before,
            ..std::mem::take(&mut self.measurement)
        }
    }
}
