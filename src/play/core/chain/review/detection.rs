//! Corrects the detections of faults that have the same symptom.

use faultline_sim::faults::FaultRecord;
use faultline_sim::faults::FaultStage::{Activated, Detected, Error, Failure};
use faultline_sim::{Outcome, Span, Time};

use super::Review;
use super::stages::TIME_MARGIN;
use crate::chain::amend::{add_untimed, moment, remove};
use crate::chain::suspects::Suspect;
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
                && it.id != fault.record.id
                && it.present
                && it.introduced().time < entry.time
                && entry.by.is_some_and(|by| action.targets(by))
        };
        let keyword = FaultAction::of(&fault.record).keyword;
        let is_symptom = fault.relevance.has_window && keyword == "fault"
            || keyword == "slow" && !fault.record.has(Error);
        if is_symptom && self.scene.faults.iter().any(slows_detector)
            || fault.is_found_too_late(entry)
                && suspect.alone.is_some_and(|it| it.detection.is_none())
        {
            remove(&mut fault.record, &[Detected]);
        }
    }

    /// Adds the detection that a fault has alone, if the ledger has given the same reaction to another fault.
    pub(super) fn inherit_detection(&mut self, suspect: &Suspect) {
        let Some((time, by)) = suspect.alone.and_then(|it| it.detection) else { return };
        let own = &mut self.faults[suspect.index].record;
        let reaction = self.scene.faults.iter().flat_map(|it| &it.history).find(|it| {
            (it.stage, it.by) == (Detected, by)
                && it.time.0.abs_diff(time.0) <= TIME_MARGIN.0
                && (suspect.is_destructive || own.ended.is_none_or(|end| it.time <= end))
                && own.reached(Activated).is_some_and(|first| first.time <= it.time)
        });
        if let Some(entry) = reaction.filter(|_| own.has(Error) && !own.has(Detected))
            && !self.replays.trial(self.session, suspect).0.happens_anyway(entry)
        {
            own.history
                .insert(own.history.partition_point(|it| it.time <= entry.time), entry.clone());
        }
    }

    /// Shows a crash, pause or slowdown as detected if it is detected alone and its node is suspected, unless that node
    /// had another fault at the time.
    pub(super) fn confirm_detection(&mut self, suspect: &Suspect) {
        let (scene, fault) = (self.scene, &mut self.faults[suspect.index]);
        let Some((time, _)) = suspect.alone.and_then(|it| it.detection) else { return };
        let (start, action) = (fault.record.introduced().time, FaultAction::of(&fault.record));
        let is_found =
            scene.nodes.iter().filter(|it| it.slow == Span::ZERO).flat_map(|it| &it.suspects).any(
                |node| {
                    let earlier = scene.faults.iter().filter(|it| {
                        it.id < fault.record.id && it.ended.is_none_or(|end| end >= start)
                    });
                    action.targets(*node)
                        && earlier
                            .map(FaultAction::of)
                            .all(|it| it.keyword == "link" || !it.mentions(*node))
                },
            );
        if is_found
            && (action.is_stop() || fault.relevance.is_far_behind)
            && fault.record.present
            && (!fault.record.has(Detected) || fault.doubtful.contains(&Detected))
        {
            remove(&mut fault.record, &[Detected]);
            fault.doubtful.retain(|it| *it != Detected);
            add_untimed(fault, Detected, moment(self.session, time), "");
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
}
