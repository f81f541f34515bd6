//! The faults of a run as a learner counts them: one for each press.

mod description;
pub mod lanes;
pub mod stages;

use std::collections::BTreeMap;

use faultline_kit::{Lab, Setup};
use faultline_sim::faults::FaultRecord;
use faultline_sim::{FaultId, Input, Scene, SharedSort, StepIndex, Time, tr};

use crate::explain::actions::tell_inputs;
use crate::explain::names::labels::note_with_names;
use crate::explain::narrate::capitalized_unless_name;
use crate::explain::press::Presses;

use description::describe;

/// A time, and the step that orders the events at that time.
pub(crate) type Instant = (Time, StepIndex);

/// A press that has a ledger record or moves a setting away from the setup, or a record that no press has caused.
#[derive(Clone, Debug, PartialEq)]
pub struct Fault {
    /// The number of a press, from 1. The setup's own faults have none.
    pub number: Option<usize>,
    /// When it began.
    pub time: Time,
    /// The steps of its inputs.
    pub steps: std::ops::Range<StepIndex>,
    /// When the last of its parts ended.
    pub ended: Option<Time>,
    pub(crate) records: Vec<FaultId>,
    /// Whether the press keeps a setting at or beyond a value that the ledger has blamed.
    aggravates: bool,
    source: Source,
}

#[derive(Clone, Debug, PartialEq)]
enum Source {
    /// The inputs that make a press a fault.
    Press(Vec<Input>),
    /// The ledger's description.
    Setup(String),
}

impl Fault {
    /// Lists the faults up to a scene, in order. `presses` must belong to the scene's run.
    pub fn all(setup: &Setup, scene: &Scene, presses: &Presses) -> Vec<Fault> {
        let records: BTreeMap<_, _> =
            scene.faults_from(|_| true).map(|it| (it.introduced().step, it)).collect();
        let changes = setting_changes(setup, scene, presses, |step| records.contains_key(&step));
        let mut faults = Vec::new();
        for press in presses.all() {
            let steps = press.inputs[0].step..press.inputs[press.inputs.len() - 1].step + 1;
            let parts = press.inputs.iter().filter_map(|it| {
                let end = records
                    .get(&it.step)
                    .map(|record| &record.ended)
                    .or(changes.get(&it.step).map(|change| &change.ended))?;
                Some((it.input.clone(), *end))
            });

            let (mut inputs, ends): (Vec<Input>, Vec<Option<Time>>) = parts.unzip();
            // A button that restarts a running node must not read as a crash.
            if let [Input::Crash(node)] = inputs[..] {
                inputs.extend(
                    press
                        .inputs
                        .iter()
                        .map(|it| it.input.clone())
                        .filter(|it| *it == Input::Restart(node)),
                );
            }

            if !inputs.is_empty() {
                faults.push(Fault {
                    number: Some(faults.len() + 1),
                    time: press.inputs[0].time,
                    ended: ends.into_iter().try_fold(Time::ZERO, |last, end| Some(last.max(end?))),
                    records: records.range(steps.clone()).map(|(_, it)| it.id).collect(),
                    aggravates: changes.range(steps.clone()).any(|(_, it)| it.aggravates),
                    source: Source::Press(inputs),
                    steps,
                });
            }
        }

        faults.extend(
            scene
                .faults
                .iter()
                .filter(|it| scene.fault_input(it.id).is_none())
                .map(|it| Fault::of_setup(it)),
        );

        faults.shared_sort_by_key(Fault::start);
        faults
    }

    fn of_setup(record: &FaultRecord) -> Fault {
        let start = record.introduced();
        Fault {
            number: None,
            time: start.time,
            steps: start.step..start.step,
            ended: record.ended,
            records: vec![record.id],
            aggravates: false,
            source: Source::Setup(record.name()),
        }
    }

    pub(crate) fn start(&self) -> Instant {
        (self.time, self.steps.start)
    }

    /// Returns whether the press only changes settings, and so may be a remedy.
    pub fn is_change(&self) -> bool {
        matches!(&self.source, Source::Press(inputs) if inputs.iter().all(|it| matches!(it, Input::Set(..))))
    }

    /// Returns whether the press changes a setting that the ledger has not blamed for anything.
    pub fn is_harmless_change(&self) -> bool {
        self.records.is_empty() && !self.aggravates
    }

    /// Says what happened: "n4 crashed".
    pub fn description(&self, lab: &Lab) -> String {
        match &self.source {
            Source::Press(inputs) => describe(lab, &inputs.iter().collect::<Vec<_>>()),
            Source::Setup(text) => note_with_names(lab, text),
        }
    }

    /// Says the same in whole sentences: "n4 crashes."
    pub(crate) fn sentences(&self, lab: &Lab) -> String {
        match &self.source {
            Source::Press(inputs) => tell_inputs(lab, inputs),
            Source::Setup(_) => {
                tr!("{clause}.", clause = capitalized_unless_name(&self.description(lab)))
            }
        }
    }

    /// Returns the text of the fault's chip: "n4 crashed (ended)".
    pub fn label(&self, lab: &Lab) -> String {
        let label = self.description(lab);
        if self.ended.is_some() { tr!("{label} (ended)") } else { label }
    }
}

/// A setting's value other than the setup's.
struct Change {
    /// When the setting changed again.
    ended: Option<Time>,
    aggravates: bool,
}

/// Returns the change of each step that moves a setting away from the setup.
fn setting_changes(
    setup: &Setup,
    scene: &Scene,
    presses: &Presses,
    is_blamed: impl Fn(StepIndex) -> bool,
) -> BTreeMap<StepIndex, Change> {
    let mut changes: BTreeMap<StepIndex, Change> = BTreeMap::new();
    let mut latest: BTreeMap<&String, (StepIndex, u64)> = BTreeMap::new();
    let mut blamed_values: BTreeMap<&String, u64> = BTreeMap::new();
    let inputs = presses.all().iter().flat_map(|press| &press.inputs);
    for recorded in inputs.take_while(|it| it.step < scene.next_step) {
        let Input::Set(name, value) = &recorded.input else { continue };
        if latest.get(name).is_some_and(|(_, current)| current == value) {
            continue;
        }

        // The ledger cannot tell the harm of a change from that of the fault or the failure that it continues.
        let mut failures = scene.observations.failures.iter();
        let mut continues = failures
            .any(|it| it.start < recorded.time && it.end.is_none_or(|end| recorded.time < end));
        if let Some((step, _)) = latest.remove(name)
            && let Some(previous) = changes.get_mut(&step)
        {
            previous.ended = Some(recorded.time);
            continues |= previous.aggravates || is_blamed(step);
        }

        let original = setup.param(name);
        if *value != original {
            let is_number =
                setup.lab().params.iter().any(|it| it.name == name && it.choices.is_empty());
            let passed = original.min(*value)..=original.max(*value);
            let aggravates = is_number
                && continues
                && blamed_values.get(name).is_some_and(|it| passed.contains(it));
            changes.insert(recorded.step, Change { ended: None, aggravates });
            latest.insert(name, (recorded.step, *value));
            if is_blamed(recorded.step) && !aggravates {
                blamed_values.insert(name, *value);
            }
        }
    }
    changes
}
