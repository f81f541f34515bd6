//! Corrects the detections of faults that have the same symptom.

use faultline_kit::scene::SceneExt;
use faultline_sim::faults::FaultStage::{
    Activated, Detected, Error, Failure, FalseAlarm, Recovered,
};
use faultline_sim::faults::{FaultRecord, HistoryEntry};
use faultline_sim::{Condition, Outcome, Span, Time};

use super::Review;
use super::stages::TIME_MARGIN;
use crate::chain::amend::{add_untimed, moment, remove};
use crate::chain::suspects::Suspect;
use crate::chain::{AFTERMATH, ShownFault};
use crate::fault_action::FaultAction;

impl Review<'_> {
    /// Removes a detection that is more likely a reaction to another fault: the detector's own slowness, or a symptom
    /// that the repaired fault does not have alone.
    pub(super) fn remove_doubtful_detection(&mut self, suspect: &Suspect) {
        let fault = &mut self.faults[suspect.index];
        let Some(entry) = fault.record.history.iter().find(|it| it.stage == Detected) else {
            return;
        };
        let slows_detector = |it: &FaultRecord| {
            let action = FaultAction::of(it);
            action.keyword == "slow"
                && it.present
                && it.introduced().time < entry.time
                && entry.by.is_some_and(|by| action.targets(by))
        };
        let is_symptom =
            fault.relevance.has_window && FaultAction::of(&fault.record).keyword == "fault";
        if is_symptom && self.scene.faults.iter().any(slows_detector)
            || fault.is_found_too_late(entry)
                && suspect.alone.is_some_and(|it| it.detection.is_none())
        {
            remove(&mut fault.record, &[Detected]);
        }
    }

    /// Shares the detection of a weakness of the setup with a changed setting, after which requests were refused as well.
    pub(super) fn share_setup_detection(&mut self, suspect: &Suspect) {
        let own = &self.faults[suspect.index].record;
        let is_noticed = self
            .scene
            .faults
            .iter()
            .any(|it| it.introduced().step == 0 && it.harms() && it.has(Detected));
        let (width, bars) = self.scene.requests.intervals();
        let first = (own.introduced().time.0 / width.0) as usize + 1;
        let refusal = (first..bars.len()).find(|it| bars[*it][Outcome::Refused] > 0);
        let is_open =
            FaultAction::of(own).keyword == "set" && own.has(Failure) && !own.has(Detected);
        if let Some(bar) = refusal.filter(|_| is_open && is_noticed) {
            let at = moment(self.session, Time(bar as u64 * width.0));
            add_untimed(&mut self.faults[suspect.index], Detected, at, "");
        }
    }

    /// Adds the detection that a fault has alone, if the ledger has given the same reaction to another fault.
    pub(super) fn inherit_detection(&mut self, suspect: &Suspect) {
        let Some((time, Some(by))) = suspect.alone.and_then(|it| it.detection) else { return };
        let is_idle = self.replays.trial(self.session, suspect).0.changes_nothing(suspect.end);
        let (own, nodes) = (&self.faults[suspect.index].record, &self.scene.nodes);
        let own_action = FaultAction::of(own);
        let target = nodes.iter().find(|it| own_action.targets(it.id));
        // The ledger gives a symptom that names no node to the fault that the detector knows already.
        let is_symptom = own_action.keyword == "fault"
            || own_action.keyword == "slow" && self.faults[suspect.index].relevance.has_window;
        let delay = Span(time.0.saturating_sub(own.introduced().time.0));
        let has_preceded = |ShownFault { record, .. }: &ShownFault| {
            let has_same_symptom = target.is_some_and(|it| FaultAction::of(record).targets(it.id))
                || !own_action.targets(by)
                    && record.ended.is_some_and(|end| end + delay <= self.scene.time);
            // A detector's doubt can outlast the recovery.
            has_same_symptom
                && record.reached(Detected).is_some_and(|it| it.by == Some(by))
                && record.reached(Recovered).is_none_or(|it| it.time + AFTERMATH > time)
        };
        let is_watched = nodes.iter().any(|it| it.id == by && it.condition == Condition::Up);
        // The ledger gives a reaction to one fault, even if another one is enough to bring it about.
        let is_same_reaction = |it: &HistoryEntry| {
            (it.stage, it.by) == (Detected, Some(by))
                && it.time.0.abs_diff(time.0) <= TIME_MARGIN.0
                && own.reached(Activated).is_some_and(|first| first.time <= it.time)
        };
        // A detector that cannot hear the node, or that suspected it wrongly, has learned nothing.
        let is_blind =
            !suspect.is_destructive && target.is_some_and(|it| self.scene.is_cut(it.id, by))
                || self.scene.faults.iter().any(|it| {
                    it.harms() && it.reached(FalseAlarm).is_some_and(|it| it.by == Some(by))
                });
        if is_watched
            && !is_blind
            && !is_idle
            && own.has(Error)
            && !own.has(Detected)
            && (is_symptom && self.faults[..suspect.index].iter().any(has_preceded)
                || self.scene.faults.iter().flat_map(|it| &it.history).any(is_same_reaction))
        {
            let is_late = own.reached(Recovered).is_some_and(|it| it.time < time);
            let at = moment(self.session, if is_late { own.introduced().time } else { time });
            add_untimed(&mut self.faults[suspect.index], Detected, at, "");
        }
    }
}
