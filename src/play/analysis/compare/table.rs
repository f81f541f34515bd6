//! Tests the course's comparison table against measurements.
//!
//! The runs are computed on demand, one per call. Each measurement keeps the scripts of the runs from which it was
//! computed.

use std::collections::BTreeSet;

use crate::explain::names::words::format_span;
use crate::script::{Action, read_with};
use crate::{Limits, Problem, ProblemKind, Script, watch_script};
use faultline_kit::pair::{Aspect, AspectTest, Pair};
use faultline_kit::{Lab, Run};
use faultline_sim::language::translate;
use faultline_sim::{Cause, Condition, Look, NodeId, Span, Step, Time, tr, trn};

/// The seeds for each crash experiment.
const CRASH_EXPERIMENT_SEEDS: std::ops::RangeInclusive<u64> = 1..=20;

/// The time of the crash or partition, long after the nodes have agreed on a leader.
const FAULT_TIME: &str = "2s";

/// Runs all experiments of a comparison table, one at a time.
pub struct Sweep {
    pair: &'static Pair,
    labs: [&'static Lab; 2],
    planned_runs: Vec<PlannedRun>,
    /// The results of the completed runs, in the order in which they were planned.
    observations: Vec<RunObservation>,
}

/// One run of an experiment.
struct PlannedRun {
    /// Index of the lab within the pair.
    lab_index: usize,
    experiment: Experiment,
    script: Script,
}

/// The faults injected in a run. Several measures may share an experiment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Experiment {
    /// The leader of a cluster of size `nodes` crashes. If `same_timeouts` is true, both labs use the same timeouts.
    LeaderCrash { nodes: u8, same_timeouts: bool },
    /// Two of five nodes are partitioned from the rest.
    Partition,
    /// The nodes crash one after another.
    CascadingCrashes,
}

/// The observations from one run.
struct RunObservation {
    /// Time from the leader's crash to the next agreement.
    recovery_time: Option<Span>,
    /// Number of messages between nodes from the leader's crash to the next agreement.
    messages: u64,
    /// Number of leaders at the end.
    leaders: u64,
    /// Number of the script's `expect` lines that were met before any expectation failed. The `expect` line that
    /// precedes the first fault is not counted.
    expectations_met: u64,
    violations: Vec<&'static str>,
    fired_rules: BTreeSet<&'static str>,
    message_kinds: BTreeSet<&'static str>,
}

/// One row of the comparison table, with its measurements.
#[derive(Clone, Debug, PartialEq)]
pub struct AspectRow {
    /// The row's heading.
    pub name: &'static str,
    /// The course's assessment of each lab in this respect, such as "Fast".
    pub words: [&'static str; 2],
    /// One entry per measure of the row.
    pub measured: Vec<Measured>,
    /// Explanation of how the measurements contradict the course's assessment, or empty if they do not.
    pub contradiction: String,
}

/// One measurement of both labs.
#[derive(Clone, Debug, PartialEq)]
pub struct Measured {
    /// Description of the measure and its method.
    pub what: String,
    /// The formatted result for each lab.
    pub figures: [String; 2],
    /// The runs behind each result.
    pub runs: [Vec<MeasuredRun>; 2],
}

/// One of the runs from which a measurement was computed.
#[derive(Clone, Debug, PartialEq)]
pub struct MeasuredRun {
    /// The script that reproduces the run.
    pub script: String,
    /// The formatted result of the run.
    pub gave: String,
}

impl Sweep {
    /// Plans the experiments for the table of the pair with this id. Fails if either of its labs is missing from `labs`.
    pub fn new(id: &str, labs: &[&'static Lab]) -> Result<Sweep, String> {
        let (pair, both) = Pair::find(id, labs)
            .ok_or_else(|| tr!("“{pair}” needs a lab that is not available", pair = id))?;
        let mut experiments: Vec<Experiment> = Vec::new();
        for measure in pair.table.iter().flat_map(|aspect| aspect.measures) {
            let wanted = experiment_for(*measure);
            if !wanted.is_some_and(|wanted| experiments.contains(&wanted)) {
                experiments.extend(wanted);
            }
        }

        let mut jobs = Vec::new();
        for experiment in experiments {
            for (index, lab) in both.into_iter().enumerate() {
                for text in experiment_scripts(lab, experiment) {
                    let script =
                        read_with(&text, &[lab]).map_err(|why| format!("{text}: {why}"))?;
                    jobs.push(PlannedRun { lab_index: index, experiment, script });
                }
            }
        }

        Ok(Sweep { pair, labs: both, planned_runs: jobs, observations: Vec::new() })
    }

    /// Returns the number of completed runs and the total.
    pub fn progress(&self) -> (usize, usize) {
        (self.observations.len(), self.planned_runs.len())
    }

    /// Executes the next run. Returns false if all runs were already complete.
    pub fn run_next(&mut self) -> Result<bool, String> {
        let Some(job) = self.planned_runs.get(self.observations.len()) else { return Ok(false) };
        self.observations.push(observe_run(&job.script)?);
        Ok(true)
    }

    /// Returns the table with the results so far.
    pub fn table(&self) -> Vec<AspectRow> {
        let rows = self.pair.table.iter().map(|aspect| AspectRow {
            name: translate(aspect.name),
            words: aspect.words.map(translate),
            measured: aspect
                .measures
                .iter()
                .map(|measure| self.summarize_measure(*measure))
                .collect(),
            contradiction: self.describe_contradiction(aspect).unwrap_or_default(),
        });
        rows.collect()
    }

    /// Returns an explanation if the measurements contradict the course: the course calls the first lab faster, but
    /// that lab recovered more slowly. Returns `None` until all runs are complete.
    fn describe_contradiction(&self, aspect: &Aspect) -> Option<String> {
        let usual = AspectTest::Recovery { alike: false };
        if !aspect.measures.contains(&usual) || self.observations.len() < self.planned_runs.len() {
            return None;
        }

        let median = |lab: usize| {
            let times =
                self.runs_for(usual, lab).filter_map(|(_, observation)| observation.recovery_time);
            median(&sorted(times.map(Span::us).collect())).map(Span)
        };

        let first = median(0)?;
        let second = median(1)?;
        let words = aspect.words.map(|it| translate(it).to_lowercase());
        (first > second).then(|| {
            tr!(
                "The course says {first_rating} versus {second_rating}, but the runs measure {first_time} versus {second_time}. {reason}", first_rating =
                words[0], second_rating =
                words[1], first_time =
                format_span(first), second_time =
                format_span(second), reason =
                translate(aspect.reason)
            )
        })
    }

    /// Returns the completed runs of one lab that `measure` uses.
    fn runs_for(
        &self,
        measure: AspectTest,
        lab: usize,
    ) -> impl Iterator<Item = (&PlannedRun, &RunObservation)> {
        let wanted = experiment_for(measure);
        let fits = move |job: &PlannedRun| wanted.is_none_or(|wanted| wanted == job.experiment);
        let all = self.planned_runs.iter().zip(&self.observations);
        all.filter(move |(job, _)| job.lab_index == lab && fits(job))
    }

    fn summarize_measure(&self, measure: AspectTest) -> Measured {
        let mut figures = [String::new(), String::new()];
        let mut runs = [Vec::new(), Vec::new()];
        for lab in 0..2 {
            let own: Vec<(&PlannedRun, &RunObservation)> = self.runs_for(measure, lab).collect();
            figures[lab] = if own.is_empty() {
                tr!("not yet").to_string()
            } else {
                self.format_summary(measure, lab, &own)
            };

            runs[lab] = own
                .iter()
                .map(|(job, observation)| MeasuredRun {
                    script: job.script.to_string(),
                    gave: format_result(measure, observation),
                })
                .collect();
        }

        Measured { what: describe_measure(measure), figures, runs }
    }

    fn format_summary(
        &self,
        measure: AspectTest,
        lab: usize,
        runs: &[(&PlannedRun, &RunObservation)],
    ) -> String {
        let probes = || runs.iter().map(|(_, observation)| *observation);
        let count = |wanted: &dyn Fn(&RunObservation) -> bool| {
            probes().filter(|observation| wanted(observation)).count()
        };

        match measure {
            AspectTest::Machinery => {
                let rules: BTreeSet<&str> =
                    probes().flat_map(|p| p.fired_rules.iter().copied()).collect();
                let kinds: BTreeSet<&str> =
                    probes().flat_map(|p| p.message_kinds.iter().copied()).collect();
                tr!(
                    "{rules} rules, {kinds} kinds of message",
                    rules = rules.len(),
                    kinds = kinds.len()
                )
            }
            AspectTest::CrashesBorne => {
                let least =
                    probes().map(|observation| observation.expectations_met).min().unwrap_or(0);
                tr!("{least} of 5")
            }
            AspectTest::LeadersInCuts => {
                tr!(
                    "two leaders in {count} of {runs}",
                    count = count(&|observation| observation.leaders > 1),
                    runs = runs.len()
                )
            }
            AspectTest::WritesLost => match self.labs[lab].durability {
                [] => tr!("not applicable: no writes").to_string(),
                durability_invariants => {
                    let lost = count(&|observation| {
                        observation
                            .violations
                            .iter()
                            .any(|name| durability_invariants.contains(name))
                    });
                    tr!("in {lost} of {runs}", runs = runs.len())
                }
            },
            AspectTest::Messages { .. } => median_and_range(
                probes().map(|observation| observation.messages).collect(),
                |messages| messages.to_string(),
            ),
            AspectTest::Recovery { .. } => {
                let times: Vec<u64> = probes()
                    .filter_map(|observation| observation.recovery_time)
                    .map(Span::us)
                    .collect();
                let never = runs.len() - times.len();
                let summary = median_and_range(times, |us| format_span(Span(us)));
                if never == 0 { summary } else { tr!("{summary}; never in {never}") }
            }
        }
    }
}

/// Returns the experiment that a measure uses, or `None` if the measure uses all experiments.
fn experiment_for(measure: AspectTest) -> Option<Experiment> {
    match measure {
        AspectTest::Machinery => None,
        AspectTest::CrashesBorne => Some(Experiment::CascadingCrashes),
        AspectTest::LeadersInCuts | AspectTest::WritesLost => Some(Experiment::Partition),
        AspectTest::Messages { nodes } => {
            Some(Experiment::LeaderCrash { nodes, same_timeouts: false })
        }
        AspectTest::Recovery { alike } => {
            Some(Experiment::LeaderCrash { nodes: 5, same_timeouts: alike })
        }
    }
}

fn describe_measure(measure: AspectTest) -> String {
    let seeds = CRASH_EXPERIMENT_SEEDS.count();
    match measure {
        AspectTest::Machinery => {
            tr!("The number of rules that fired, and of kinds of message between nodes, in all runs of this \
             table.")
                .to_string()
        }
        AspectTest::CrashesBorne => {
            tr!("Crashes tolerated: five nodes crash one after another. After how many crashes do the rest still \
             agree within 4 s?")
                .to_string()
        }
        AspectTest::LeadersInCuts => {
            tr!("All ten ways to cut off two of five nodes, checked after 4 s.").to_string()
        }
        AspectTest::WritesLost => {
            tr!("Acknowledged writes lost in those cuts, as detected by the invariants.").to_string()
        }
        AspectTest::Messages { nodes } => tr!(
            "Messages from the leader's crash to the next agreement, {nodes} nodes: the median \
             of {seeds} seeds, and the range."
        ),
        AspectTest::Recovery { alike: false } => tr!(
            "Time from the leader's crash to the next agreement, five nodes, each lab's default timeouts: \
             the median of {seeds} seeds, and the range."
        ),
        AspectTest::Recovery { alike: true } => tr!(
            "The same, when followers of both wait 150 to 300 ms for a heartbeat that comes every \
             50 ms: the median of {seeds} seeds, and the range."
        ),
    }
}

fn format_result(measure: AspectTest, observation: &RunObservation) -> String {
    match measure {
        AspectTest::Machinery => {
            tr!(
                "{rules} rules, {kinds} kinds",
                rules = observation.fired_rules.len(),
                kinds = observation.message_kinds.len()
            )
        }
        AspectTest::CrashesBorne => {
            let count = observation.expectations_met;
            trn!(count, "{count} crash", "{count} crashes")
        }
        AspectTest::LeadersInCuts => {
            let count = observation.leaders;
            trn!(count, "{count} leader", "{count} leaders")
        }
        AspectTest::WritesLost if observation.violations.is_empty() => {
            tr!("all invariants hold").to_string()
        }
        AspectTest::WritesLost => {
            tr!("broken: {invariants}", invariants = observation.violations.join(", "))
        }
        AspectTest::Messages { .. } => {
            let count = observation.messages;
            trn!(count, "{count} message", "{count} messages")
        }
        AspectTest::Recovery { .. } => {
            observation.recovery_time.map_or(tr!("never").to_string(), format_span)
        }
    }
}

// ---- scripts ----

fn experiment_scripts(lab: &Lab, experiment: Experiment) -> Vec<String> {
    match experiment {
        Experiment::LeaderCrash { nodes, same_timeouts: alike } => CRASH_EXPERIMENT_SEEDS
            .map(|seed| leader_crash_script(lab, nodes, alike, seed))
            .collect(),
        Experiment::Partition => all_partitions()
            .into_iter()
            .map(|cut| {
                format!("lab {} seed=1 nodes=5\n{FAULT_TIME} partition {cut}\n+4s stop\n", lab.id)
            })
            .collect(),
        Experiment::CascadingCrashes => {
            let mut text = format!("lab {} seed=1 nodes=5\n{FAULT_TIME} expect agreed\n", lab.id);
            for node in [5, 4, 3, 2] {
                text.push_str(&format!("+1ms crash n{node}\n+4s expect agreed\n"));
            }
            vec![format!("{text}+1ms stop\n")]
        }
    }
}

fn leader_crash_script(lab: &Lab, nodes: u8, alike: bool, seed: u64) -> String {
    let mut head = format!("lab {} seed={seed} nodes={nodes}", lab.id);
    // Disable clients below, so that only messages between nodes are counted.
    let mut choose = |name: &str, value: u64| {
        if lab.param(name).is_some() {
            head.push_str(&format!(" {name}={value}"));
        }
    };

    choose("clients", 0);
    if alike {
        choose("heartbeat_ms", 50);
        for (least, greatest) in
            [("timeout_ms_min", "timeout_ms_max"), ("election_ms_min", "election_ms_max")]
        {
            choose(least, 150);
            choose(greatest, 300);
        }
    }

    format!("{head}\n{FAULT_TIME} crash leader\nwhen agreed: stop\n")
}

/// Returns all partitions of five nodes into groups of two and three.
fn all_partitions() -> Vec<String> {
    let mut cuts = Vec::new();
    for a in 1..=5_u8 {
        for b in a + 1..=5 {
            let rest = (1..=5).filter(|n| *n != a && *n != b).map(|n| format!("n{n}"));
            let rest: Vec<String> = rest.collect();
            cuts.push(format!("n{a} n{b} | {}", rest.join(" ")));
        }
    }
    cuts
}

// ---- runs ----

fn observe_run(script: &Script) -> Result<RunObservation, String> {
    let mut observation = RunObservation {
        recovery_time: None,
        messages: 0,
        leaders: 0,
        expectations_met: 0,
        violations: Vec::new(),
        fired_rules: BTreeSet::new(),
        message_kinds: BTreeSet::new(),
    };

    let mut fault_at: Option<Time> = None;
    let mut watch = |step: &Step, _: &dyn Run| {
        let server = |id: NodeId| id.is_member();
        let between = step.sent.iter().map(|sent| &sent.message);
        for message in between.filter(|message| server(message.from) && server(message.to)) {
            observation.messages += u64::from(fault_at.is_some());
            observation.message_kinds.insert(message.kind);
        }

        if step.node.is_none_or(server) {
            observation.fired_rules.extend(step.fired.iter().map(|firing| firing.rule));
        }
        if matches!(step.cause, Cause::Input { .. }) {
            fault_at = fault_at.or(Some(step.time));
        }
    };

    let limits = Limits { wait: Span::from_secs(30), ..Limits::default() };
    let outcome = watch_script(script, limits, &mut watch).map_err(|why| why.to_string())?;
    let never = |problem: &Problem| problem.kind == ProblemKind::NeverReached;
    if !outcome.problems.iter().any(never) {
        observation.recovery_time = fault_at.map(|fault_at| outcome.time.since(fault_at));
    }

    let scene = outcome.scene();
    let leads = scene
        .nodes
        .iter()
        .filter(|node| node.condition == Condition::Up && node.view.look == Look::Leader);
    observation.leaders = leads.count() as u64;
    observation.expectations_met = expectations_met(script, &outcome.problems);
    observation.violations =
        outcome.violations.iter().map(|violation| violation.invariant).collect();
    Ok(observation)
}

/// Counts the script's `expect` lines that were met before any expectation failed. The `expect` line that precedes the
/// first fault is not counted.
fn expectations_met(script: &Script, problems: &[Problem]) -> u64 {
    let failed = problems.iter().filter(|problem| problem.kind == ProblemKind::Expectation);
    let first = failed.map(|problem| problem.line).min().unwrap_or(usize::MAX);
    let expects = script.lines.iter().filter(|line| match line.act {
        Action::Expect(_) => line.number < first,
        Action::Input(_) | Action::Say(_) | Action::Stop => false,
    });
    (expects.count() as u64).saturating_sub(1)
}

/// Formats the median and the range of `values`.
fn median_and_range(values: Vec<u64>, format_value: impl Fn(u64) -> String) -> String {
    let values = sorted(values);
    match (median(&values), &values[..]) {
        (Some(median), [first, .., last]) if first != last => {
            tr!(
                "{median} ({min} to {max})",
                median = format_value(median),
                min = format_value(*first),
                max = format_value(*last)
            )
        }
        (_, [first, ..]) => format_value(*first),
        (_, []) => tr!("never").to_string(),
    }
}

fn sorted(mut values: Vec<u64>) -> Vec<u64> {
    values.sort();
    values
}

/// Returns the median, or the upper of the two middle values if the count is even.
fn median(sorted: &[u64]) -> Option<u64> {
    sorted.get(sorted.len() / 2).copied()
}
