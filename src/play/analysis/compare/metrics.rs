//! The comparison table: metrics and verdicts of all runs, side by side.

use std::rc::Rc;

use crate::explain::headline::{has_leaders, state_without_requests};
use crate::explain::names::labels::{fault_label, keyword_in_words, labelled, reading_label};
use crate::explain::names::words::{format_clock, format_span};
use crate::session::leadership::Tally;
use faultline_kit::Lab;
use faultline_kit::jobs::WRITES_LOST_METRIC;
use faultline_kit::words::without_full_stop;
use faultline_sim::faults::FaultRecord;
use faultline_sim::language::translate;
use faultline_sim::{Metric, Scene, Service, Span, Unit, Violation, msg, tr, trn};

use super::{ComparisonKind, Runs, Side};

/// Cell text for a metric that does not apply to a run. It is translated where it is shown.
pub const NOT_APPLICABLE: &str = msg!("not applicable");

/// One row of the table: a metric or verdict for all runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Figure {
    /// The row's heading.
    pub name: String,
    /// One-sentence explanation, or empty if the name is self-explanatory.
    pub means: String,
    /// One cell per run.
    pub cells: Vec<FigureCell>,
    /// Whether the value differs between the runs.
    pub differs: bool,
    /// Whether this is one of the few key metrics shown next to each run.
    pub main: bool,
}

/// The value of a metric or verdict in one run.
#[derive(Clone, Debug, PartialEq)]
pub struct FigureCell {
    /// The formatted value, with its unit.
    pub text: String,
    /// Difference from the first run's value: `+12`.
    pub difference: Option<String>,
}

/// The most metrics that are shown next to each run.
const KEY_METRICS_MAX: usize = 4;

/// The unit of a plain number.
const COUNT: Unit = Unit::Count("");

impl Runs {
    /// Returns whether all compared labs have leaders.
    pub fn has_leaders(&self) -> bool {
        let leads = |side: &Side| has_leaders(side.session.lab());
        self.sides().iter().all(leads)
    }

    /// Returns the metrics up to the current time: first those computed the same way for every lab, then the labs' own.
    pub fn figures(&self) -> Vec<Figure> {
        self.figures_named(|_, name| name)
    }

    /// Like [`Runs::figures`], but names the labs' own metrics by their labels, as the Charts panel does.
    pub fn labelled_figures(&self) -> Vec<Figure> {
        self.figures_named(reading_label)
    }

    fn figures_named(&self, name_of: fn(&Lab, &'static str) -> &'static str) -> Vec<Figure> {
        let scenes: Vec<Scene> = self.sides().iter().map(|side| side.session.scene()).collect();
        let key = |figure| Figure { main: true, ..figure };
        let tally = |side: &Side| side.session.leadership().tally_at(side.session.clock());
        let tallies: Vec<Tally> = self.sides().iter().map(tally).collect();
        let counted = |name: &str, means: &str, unit: Unit, of: fn(&Tally) -> u64| {
            numeric_row(name, means, unit, tallies.iter().map(|tally| Some(of(tally))).collect())
        };
        let mut figures = Vec::new();

        let values = |name| -> Vec<Option<u64>> {
            let value = |side: &Side| {
                side.session.run().read(side.session.lab().reading(name)?, &[])?.amount()
            };
            self.sides().iter().map(value).collect()
        };
        let of_nodes = values("messages between nodes");
        let of_clients = values("client messages");
        let any = |counts: &[Option<u64>]| counts.iter().any(|it| *it > Some(0));
        // Omit this row if all messages involve clients, as in a lab with a single server.
        if !any(&of_clients) || any(&of_nodes) {
            let means = tr!("Messages between nodes, not counting clients.");
            figures.push(key(numeric_row(tr!("Messages"), means, COUNT, of_nodes)));
        }

        if any(&of_clients) {
            let means = tr!("Messages to and from clients.");
            figures.push(numeric_row(tr!("Client messages"), means, COUNT, of_clients));
        }

        if self.has_leaders() {
            let means = tr!("Time since the first election in which no leader could do its work.");
            figures.push(key(numeric_row(
                tr!("Without a leader"),
                means,
                Unit::Time,
                values("time without a leader"),
            )));

            let means = tr!(
                "The largest number of nodes that considered themselves the leader at the same time."
            );
            let of = |t: &Tally| u64::from(t.most_leaders);
            figures.push(key(counted(tr!("Most leaders at once"), means, COUNT, of)));

            let means =
                tr!("Time during which two or more nodes considered themselves the leader.");
            figures.push(counted(tr!("Time with two or more leaders"), means, Unit::Time, |t| {
                t.rivals.us()
            }));
        }

        figures.extend(self.lost_writes_row(&scenes).map(key));
        let means = tr!("How long the system failed at its job.");
        figures.push(key(numeric_row(tr!("Downtime"), means, Unit::Time, values("downtime"))));

        let common = matches!(self.kind, ComparisonKind::Labs(_));
        let labs = self.sides().iter().map(|side| side.session.lab());
        let metrics = labs.zip(&scenes).flat_map(|(lab, scene)| {
            scene.metrics.iter().map(move |it| (it, name_of(lab, it.name)))
        });

        let mut own = lab_metric_rows(metrics, &scenes, common);
        // Without leaders, the key metrics are the downtime and the lab's own.
        if !self.has_leaders() && !own.is_empty() {
            figures.iter_mut().rev().skip(1).for_each(|it| it.main = false);
            own.iter_mut().for_each(|it| it.main = true);
        }

        figures.extend(own);
        figures
            .iter_mut()
            .filter(|it| it.main)
            .skip(KEY_METRICS_MAX)
            .for_each(|it| it.main = false);
        figures
    }

    /// Returns the verdicts at the current time: service, invariants, each broken one, last fault, script and goals.
    pub fn verdicts(&self) -> Vec<Figure> {
        let scenes: Vec<Scene> = self.sides().iter().map(|side| side.session.scene()).collect();
        let all = |name: &str, means: &str, describe: &dyn Fn(&Side, &Scene) -> String| {
            let texts = self.sides().iter().zip(&scenes);
            text_row(name, means, texts.map(|(side, scene)| describe(side, scene)).collect())
        };

        let mut verdicts = vec![
            all(tr!("Service now"), "", &|_, scene| describe_service(scene)),
            all(
                tr!("Invariants"),
                tr!("Properties that always hold in the corrected variant."),
                &|_, scene| describe_violations(scene),
            ),
        ];

        let mut listed = std::collections::BTreeSet::new();
        for (side, scene) in self.sides().iter().zip(&scenes) {
            for Violation { invariant, .. } in
                scene.violations.iter().filter(|it| listed.insert(it.invariant))
            {
                verdicts.push(all(&promise(side.session.lab(), invariant), "", &|side, scene| {
                    describe_invariant(side.session.lab(), scene, invariant)
                }));
            }
        }

        verdicts.extend([
            all(tr!("Last fault"), "", &|side, scene| {
                describe_last_fault(side.session.lab(), &scene.faults)
            }),
            all(tr!("Script"), tr!("Whether the script ran as written."), &|side, _| {
                describe_script_problems(side)
            }),
        ]);

        let first = self.sides()[0].session.lab();
        let goals = first
            .goals()
            .filter(|goal| self.sides().iter().any(|side| side.session.run().applies(goal.name)))
            .filter(|goal| self.sides().iter().all(|side| side.session.holds(goal.name).is_some()));

        verdicts.extend(goals.map(|goal| {
            let name = without_full_stop(translate(goal.means));
            all(name, "", &|side, _| match side.session.holds(goal.name) {
                Some(true) => tr!("yes").to_string(),
                Some(false) | None => tr!("no").to_string(),
            })
        }));
        verdicts
    }

    /// Returns the row for acknowledged writes that were lost, when two labs are compared. If a lab has its own metric
    /// for lost writes, the value comes from that metric. Otherwise it comes from the lab's violated invariants.
    fn lost_writes_row(&self, scenes: &[Scene]) -> Option<Figure> {
        let has_writes = |side: &Side| !side.session.lab().durability.is_empty();
        if !matches!(self.kind, ComparisonKind::Labs(_)) || !self.sides().iter().any(has_writes) {
            return None;
        }

        let texts = scenes.iter().zip(self.sides()).map(|(scene, side)| {
            let durability_invariants = side.session.lab().durability;
            if let Some(metric) =
                scene.metrics.iter().find(|metric| metric.name == WRITES_LOST_METRIC)
            {
                return metric.value.to_string();
            }
            if durability_invariants.is_empty() {
                return NOT_APPLICABLE.to_string();
            }

            let broken =
                scene.violations.iter().find(|v| durability_invariants.contains(&v.invariant));
            broken.map_or("0".to_string(), |v| {
                tr!("some: “{invariant}” is broken", invariant = keyword_in_words(v.invariant))
            })
        });

        let means = tr!(
            "Writes that were acknowledged to a client and then lost, as detected by the invariants. \
            Not applicable to a lab without writes."
        );
        Some(text_row(tr!("Writes lost"), means, texts.collect()))
    }
}

/// Returns the labs' own metrics, aligned by name. If `common` is true, only metrics that every run has are included.
fn lab_metric_rows<'a>(
    named_metrics: impl Iterator<Item = (&'a Metric, &'a str)>,
    scenes: &[Scene],
    common: bool,
) -> Vec<Figure> {
    let mut figures = Vec::new();
    let mut listed = std::collections::BTreeSet::from([WRITES_LOST_METRIC]);
    for (metric, name) in named_metrics.filter(|(it, _)| listed.insert(it.name)) {
        let name = tr!("Lab: {metric}", metric = translate(name));
        let own = |scene: &Scene| {
            let same = |other: &&Metric| (other.name, other.unit) == (metric.name, metric.unit);
            scene.metrics.iter().find(same).map(|metric| metric.value)
        };
        let unit = if metric.unit == "µs" { Unit::Time } else { COUNT };

        let values: Vec<Option<u64>> = scenes.iter().map(own).collect();
        if !common || values.iter().all(Option::is_some) {
            figures.push(numeric_row(&name, "", unit, values));
        }
    }
    figures
}

fn numeric_row(name: &str, means: &str, unit: Unit, values: Vec<Option<u64>>) -> Figure {
    let first = values.first().copied().flatten();
    let cell = |(index, value): (usize, &Option<u64>)| FigureCell {
        text: value.map_or("—".to_string(), |value| format_value(value, unit)),
        difference: match (index, first, value) {
            (0, _, _) | (_, None, _) | (_, _, None) => None,
            (_, Some(first), Some(value)) => Some(format_signed_difference(first, *value, unit)),
        },
    };

    let cells = values.iter().enumerate().map(cell).collect();
    let differs = values.iter().any(|value| *value != first);
    Figure { name: name.to_string(), means: means.to_string(), cells, differs, main: false }
}

fn text_row(name: &str, means: &str, texts: Vec<String>) -> Figure {
    let differs = texts.iter().any(|text| *text != texts[0]);
    let cells = texts.into_iter().map(|text| FigureCell { text, difference: None }).collect();
    Figure { name: name.to_string(), means: means.to_string(), cells, differs, main: false }
}

pub(super) fn format_value(value: u64, unit: Unit) -> String {
    match unit {
        Unit::Time if value == 0 => "0 ms".to_string(),
        Unit::Time => format_span(Span(value)),
        _ => value.to_string(),
    }
}

fn format_signed_difference(first: u64, value: u64, unit: Unit) -> String {
    if first == value {
        return tr!("same").to_string();
    }
    let sign = if value > first { '+' } else { '−' };
    format!("{sign}{}", format_value(value.abs_diff(first), unit))
}

fn describe_service(scene: &Scene) -> String {
    let Service { users, failing, total, failed, .. } = scene.service;
    match state_without_requests(scene) {
        _ if !failed => tr!("no failure").into(),
        _ if failing == 0 => tr!("the service" => "fails").into(),
        Some(state) => translate(state).into(),
        None => tr!("fails for {failing} of {total} {users}", users = translate(users)),
    }
}

fn describe_violations(scene: &Scene) -> String {
    match scene.violations.len() {
        0 => tr!("all hold").into(),
        count => trn!(count, "{count} is broken", "{count} are broken"),
    }
}

fn describe_invariant(lab: &Lab, scene: &Scene, invariant: &str) -> String {
    match scene.violations.iter().find(|it| it.invariant == invariant) {
        Some(violation) => tr!("broken at {time}", time = format_clock(violation.time)),
        None if lab.invariants.iter().any(|it| it.name == invariant) => tr!("holds").into(),
        None => NOT_APPLICABLE.into(),
    }
}

/// Returns what an invariant promises, without a full stop.
fn promise(lab: &Lab, invariant: &str) -> String {
    match lab.invariants.iter().find(|it| it.name == invariant) {
        Some(definition) => without_full_stop(translate(definition.means)).replace('`', ""),
        None => keyword_in_words(invariant),
    }
}

fn describe_last_fault(lab: &Lab, faults: &[Rc<FaultRecord>]) -> String {
    let Some(fault) = faults.last() else { return tr!("no fault" => "none").to_string() };
    labelled(&fault_label(lab, &fault.name()), translate(fault.stage().word()))
}

fn describe_script_problems(side: &Side) -> String {
    let here = (side.session.position(), side.session.clock());
    let texts = side.session.problems().filter(|problem| (problem.step, problem.time) <= here);
    let texts: Vec<&str> = texts.map(|problem| problem.message.as_str()).collect();
    match texts.as_slice() {
        [] => tr!("ran as written").to_string(),
        [only] => (*only).to_string(),
        [first, rest @ ..] => tr!("{first}; and {count} more", count = rest.len()),
    }
}
