//! The faults as a learner counts them: one for each press, even if the ledger has a record for each of its inputs.

use faultline_kit::Lab;
use faultline_sim::Scene;
use faultline_sim::faults::{FaultRecord, FaultStage, HistoryEntry};
use faultline_sim::{Input, language, tr};

use super::bearing::Bearing;
use super::relevance::Relevance;
use super::times::Timing;
use crate::fault_action::FaultAction;
use crate::press::{Press, Presses};
use crate::{Recorded, labels};

/// One fault as the page shows it.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct ShownFault {
    /// The fault's name: "Make the service hang", "n4 crashed".
    pub label: String,
    /// The label in English, on which length limits are measured.
    pub(crate) english_label: String,
    /// The ledger's record. The records of a press with several inputs are merged.
    pub record: FaultRecord,
    /// Whether a [replay](super::BlameReview) has shown that the failure also occurs without this fault.
    pub is_bystander: bool,
    pub(crate) relevance: Relevance,
    /// The stages whose exact time is unknown, because only a replay has shown them.
    pub(super) untimed: Vec<FaultStage>,
    /// The stages of the record that may belong to another fault.
    pub(super) doubtful: Vec<FaultStage>,
    pub(super) timing: Timing,
    pub(super) bearings: Vec<(&'static str, Bearing)>,
}

impl ShownFault {
    /// Returns whether the fault has a failure that goes on, and that no other fault has taken over.
    pub fn is_blamed_now(&self) -> bool {
        self.record.harms() && self.record.has(FaultStage::Failure) && !self.relevance.is_superseded
    }

    /// Returns whether this fault only repeats an earlier one that was still present.
    pub(super) fn repeats(&self, earlier: &ShownFault) -> bool {
        // Different buttons can begin with the same defect, and the later one may fail through its others.
        let is_same_press = self.label == earlier.label
            || !self.record.has(FaultStage::Failure)
            || FaultAction::of(&self.record).keyword != "fault";
        let (own, earlier) = (&self.record, &earlier.record);
        is_same_press
            && earlier.id < own.id
            && earlier.what == own.what
            && earlier.ended.is_none_or(|it| it > own.introduced().time)
    }
}

/// Returns the faults of a scene in the ledger's order. `presses` must belong to the scene's run.
pub fn shown_faults(lab: &Lab, scene: &Scene, presses: &Presses) -> Vec<ShownFault> {
    show_records(lab, scene, presses, &scene.faults)
}

pub(super) fn show_records(
    lab: &Lab,
    scene: &Scene,
    presses: &Presses,
    records: &[FaultRecord],
) -> Vec<ShownFault> {
    let mut groups: Vec<(Option<&Press>, Vec<&FaultRecord>)> = Vec::new();
    for record in records {
        let press = press_of(record, presses);
        match groups.iter_mut().find(|(other, _)| press.is_some() && *other == press) {
            Some((_, records)) => records.push(record),
            None => groups.push((press, vec![record])),
        }
    }
    let shown = |(press, records): (Option<&Press>, Vec<&FaultRecord>)| {
        let name = || match press {
            Some(press) if press.button.is_some() || press.inputs.len() > 1 => press.label(lab),
            Some(_) | None => match FaultAction::of(records[0]).isolated_node(scene) {
                Some(node) => labels::note_with_names(lab, &tr!("{node} cut off")),
                None => labels::fault_label(lab, &records[0].what),
            },
        };
        let is_partly_undone =
            press.is_some_and(|it| is_partly_undone(it, &records, presses, scene));
        let is_partly_healed =
            records[0].present && FaultAction::of(records[0]).is_partly_healed(scene);
        let describe = || match is_partly_undone || is_partly_healed {
            true => tr!("{label} (partly ended)", label = name()),
            false => name(),
        };
        let label = describe();
        let english_label = match language::current() {
            Some(_) => language::in_english(describe),
            None => label.clone(),
        };
        let mut record = merge(&records);
        follow_repetitions(&mut record, scene);
        share_detection(&mut record, scene);
        let may_be_back = presses.all().iter().flat_map(|it| &it.inputs).any(|it| {
            matches!(it.input, Input::Set(..))
                && record.ended.is_some_and(|end| end < it.time && it.time <= scene.time)
        });
        let relevance =
            Relevance { is_partly_undone, may_be_back, ..Relevance::of(&record, scene) };
        ShownFault {
            label,
            english_label,
            timing: Timing::of(&record, scene),
            record,
            is_bystander: false,
            relevance,
            untimed: Vec::new(),
            doubtful: Vec::new(),
            bearings: Vec::new(),
        }
    };
    groups.into_iter().map(shown).collect()
}

/// Returns whether later presses have repaired some of a press's faults or changed one of its settings, but not all.
fn is_partly_undone(
    press: &Press,
    records: &[&FaultRecord],
    presses: &Presses,
    scene: &Scene,
) -> bool {
    let later = presses.all().iter().flat_map(|it| &it.inputs);
    let mut later = later.filter(|it| press.inputs[0].time < it.time && it.time <= scene.time);
    let undoes = |later: &Recorded| match &later.input {
        Input::Set(name, _) => {
            press.inputs.iter().any(|it| matches!(&it.input, Input::Set(own, _) if own == name))
        }
        _ => records.iter().any(|it| it.ended == Some(later.time)),
    };
    let is_repeated = |record: &&FaultRecord| {
        scene.faults.iter().any(|it| it.id > record.id && it.what == record.what)
    };
    // A setting stays in force when the rest of the press ends, and can shape the effects of a later fault.
    let keeps_setting = press.inputs.iter().any(|it| matches!(it.input, Input::Set(..)))
        && scene.faults.iter().any(|it| it.introduced().time > press.inputs[0].time)
        && !later.clone().any(|it| matches!(it.input, Input::Set(..)) && undoes(it));
    press.inputs.len() > 1
        && (records.iter().any(|it| it.present) || keeps_setting)
        && !records.iter().any(is_repeated)
        && later.any(undoes)
}

/// Extends a fault to the end of the repetition that replaced it.
fn follow_repetitions(fault: &mut FaultRecord, scene: &Scene) {
    let start = fault.introduced().time;
    for later in scene.faults.iter().filter(|it| it.introduced().time > start) {
        let time = Some(later.introduced().time);
        if fault.ended == time && fault.what == later.what {
            (fault.present, fault.ended) = (later.present, later.ended);
        }
    }
}

/// Copies the detection of an identical fault that overlapped this one, because no node can tell the two apart.
fn share_detection(fault: &mut FaultRecord, scene: &Scene) {
    let start = fault.introduced();
    let is_twin = |it: &&FaultRecord| {
        it.what == fault.what
            && it.ended.is_none_or(|end| end >= start.time)
            && fault.ended.is_none_or(|end| end >= it.introduced().time)
    };
    let detection =
        scene.faults.iter().filter(is_twin).find_map(|it| it.reached(FaultStage::Detected));
    // The ledger gives all later effects to a repetition.
    let is_active = fault.has(FaultStage::Activated)
        || scene.faults.iter().filter(is_twin).any(|it| it.id > fault.id);
    if let Some(entry) = detection.filter(|_| is_active && !fault.has(FaultStage::Detected)) {
        let (time, step) = (entry.time.max(start.time), entry.step.max(start.step));
        let place = fault.history.partition_point(|it| it.step <= step);
        fault.history.insert(place, HistoryEntry { time, step, ..entry.clone() });
    }
}

/// Returns the press that injected a fault.
pub(super) fn press_of<'a>(record: &FaultRecord, presses: &'a Presses) -> Option<&'a Press> {
    // A fault of the setup is dated to step 0, which may have applied an unrelated input.
    let is_cause =
        |press: &&Press| press.inputs.iter().any(|it| it.input.to_string() == record.what);
    presses.at_step(record.introduced().step).filter(is_cause)
}

/// Merges records into one that reaches a stage when the first of them does, and recovers when the last of them does.
fn merge(records: &[&FaultRecord]) -> FaultRecord {
    let first = records[0];
    if records.len() == 1 {
        return first.clone();
    }
    let mut entries: Vec<(usize, &HistoryEntry)> = Vec::new();
    for (member, record) in records.iter().enumerate() {
        entries.extend(record.history[1..].iter().map(|entry| (member, entry)));
    }
    entries.sort_by_key(|(_, entry)| entry.step);
    let mut history = vec![first.introduced().clone()];
    let mut is_harming = vec![false; records.len()];
    for (member, entry) in entries {
        let mut episode = history.iter().rev().take_while(|it| it.stage != FaultStage::Recovered);
        let is_first_in_episode = episode.all(|earlier| earlier.stage != entry.stage);
        let is_kept = match entry.stage {
            FaultStage::Error | FaultStage::Failure => {
                is_harming[member] = true;
                is_first_in_episode
            }
            FaultStage::Recovered => {
                is_harming[member] = false;
                !is_harming.contains(&true)
            }
            FaultStage::Activated | FaultStage::Detected => is_first_in_episode,
            FaultStage::FalseAlarm => true,
            FaultStage::Introduced | FaultStage::Latent | FaultStage::Masked => false,
        };
        // Nobody sees the state between two inputs of one press.
        let is_interim =
            |it: &&mut HistoryEntry| (it.stage, it.time) == (FaultStage::Error, entry.time);
        if let Some(interim) =
            history.iter_mut().find(is_interim).filter(|it| it.stage == entry.stage)
        {
            interim.note.clone_from(&entry.note);
        }
        history.extend(is_kept.then(|| entry.clone()));
    }
    history.extend(harmless_ending(records).cloned());
    let present = records.iter().any(|record| record.present);
    FaultRecord {
        present,
        ended: records.iter().filter_map(|record| record.ended).max().filter(|_| !present),
        known: records.iter().map(|record| record.known).min().unwrap_or(first.known),
        history,
        ..first.clone()
    }
}

/// Returns the entry that makes the records masked or latent as a whole, provided that each of them is either.
fn harmless_ending<'a>(records: &[&'a FaultRecord]) -> Option<&'a HistoryEntry> {
    let ending = |record: &&'a FaultRecord| {
        let latent =
            record.reached(FaultStage::Latent).filter(|_| !record.has(FaultStage::Activated));
        record.reached(FaultStage::Masked).or(latent).filter(|_| !record.has(FaultStage::Error))
    };
    let endings: Vec<&HistoryEntry> = records.iter().map(ending).collect::<Option<_>>()?;
    endings.into_iter().max_by_key(|entry| (entry.stage == FaultStage::Masked, entry.step))
}

#[cfg(test)]
mod tests {
    use faultline_sim::faults::FaultStage::{
        Activated, Error, Failure, Introduced, Masked, Recovered,
    };
    use faultline_sim::{FaultId, Time};

    use super::*;

    fn record(history: &[(FaultStage, u64)]) -> FaultRecord {
        let entry = |&(stage, step): &(FaultStage, u64)| HistoryEntry {
            stage,
            time: Time(step),
            step,
            by: None,
            note: String::new(),
        };
        let history = [(Introduced, 0)].iter().chain(history).map(entry).collect();
        let what = String::new();
        FaultRecord { id: FaultId(1), what, present: true, ended: None, history, known: 0 }
    }

    #[test]
    fn a_press_fails_with_its_first_record_and_recovers_with_its_last() {
        let early = record(&[(Error, 1), (Failure, 2), (Recovered, 5)]);
        let late = record(&[(Error, 3), (Failure, 4), (Recovered, 9)]);
        let expected = record(&[(Error, 1), (Failure, 2), (Recovered, 9)]);
        assert_eq!(merge(&[&late, &early]), expected);
        assert!(merge(&[&early, &record(&[(Error, 3)])]).harms());
    }

    #[test]
    fn a_press_is_masked_only_if_all_of_its_records_are_harmless() {
        let masked = record(&[(Activated, 1), (Masked, 5)]);
        let with = |other: &[_]| merge(&[&masked, &record(other)]).has(Masked);
        assert!(with(&[(Activated, 2), (Masked, 6)]));
        assert!(!with(&[(Activated, 2)]));
        assert!(!with(&[(Activated, 2), (Error, 3), (Recovered, 4)]));
    }
}
