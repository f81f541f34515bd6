//! Reviews which faults are blamed for a failure.

use faultline_sim::faults::FaultStage::{Activated, Detected, Error, Failure, Masked, Recovered};
use faultline_sim::faults::{FaultRecord, NOT_SERVED};
use faultline_sim::{Scene, Time, msg};

use super::Review;
use super::stages::TIME_MARGIN;
use crate::chain::ShownFault;
use crate::chain::amend::{blame, clear, moment, remove};
use crate::chain::episode::began_during_failure;
use crate::chain::pending::{are_clients_stopped, stops_client};
use crate::chain::replay::recent_failing_percent;
use crate::chain::solo::has_backlog;
use crate::chain::suspects::Suspect;
use crate::fault_action::FaultAction;
use crate::headline::has_goal_window;

impl Review<'_> {
    /// Blames a fault if users are better off without it. Returns whether it has a failure that occurs anyway.
    pub(super) fn judge_without(&mut self, suspect: &Suspect) -> bool {
        let (scene, is_destructive) = (self.scene, suspect.is_destructive);
        let ShownFault { record, relevance, untimed, .. } = &mut self.faults[suspect.index];
        let is_unexplained =
            scene.service.failed && !scene.faults.iter().any(|it| it.present && it.harms());
        let overlaps = |it: &(Time, Time)| it.0 < suspect.end && it.1 > record.introduced().time;
        let may_matter = record.has(Activated) || record.present && is_unexplained;
        if !may_matter || !scene.failures.iter().any(overlaps) {
            return false;
        }
        let (trial, is_covered) = self.replays.trial(self.session, suspect);
        let is_obstacle = is_destructive && record.present && record.harms();
        let decisive = trial
            .decisive_harm(scene.time)
            .or_else(|| trial.blocked_recovery(scene.time).filter(|_| is_obstacle));
        relevance.is_needed = decisive.is_some();
        if let Some(failure) = record.reached(Failure) {
            relevance.is_decisive = decisive.is_some();
            let had_begun =
                |it: &(Time, Time)| it.0 < record.introduced().time && failure.time <= it.1;
            let begins_anyway = suspect.alone.is_some_and(|it| it.failure_at.is_none())
                && (trial.happens_anyway(failure) || scene.failures.iter().any(had_begun));
            untimed.extend(begins_anyway.then_some(Failure));
            let adds_nothing = || begins_anyway && trial.added_harm(is_destructive).is_none();
            return decisive.is_none()
                && is_covered
                && (trial.fails_anyway(failure.time, is_destructive) || adds_nothing());
        }
        let blocking = decisive
            .filter(|_| relevance.swamps_client || may_block(record, is_destructive, scene));
        let harm = trial.added_harm(is_destructive).or(blocking.map(|it| (it, scene.time)));
        let only_delays = FaultAction::of(record).keyword == "slow"
            && decisive.is_none()
            && suspect.alone.is_some_and(|it| it.error_at.is_none());
        // A client that was away during a failure has merely asked for other things than it would have.
        let was_away = stops_client(scene, record) && began_during_failure(record, scene);
        let harm = harm.filter(|it| !only_delays && !was_away && !fails_by_setup(scene, it.0.time));
        let is_last_suspect = blocking.is_some() && is_unexplained;
        if let Some((first, last)) =
            harm.filter(|it| is_last_suspect || !was_tolerated(record, it.0.time, scene))
        {
            relevance.is_decisive = decisive.is_some();
            let note = msg!("a replay without this fault harms fewer requests");
            blame(record, (first.time, first.step), last, note, scene);
        }
        false
    }

    /// Blames a fault that has had an effect, and that alone makes users fail. Returns whether it is blamed.
    pub(super) fn judge_alone(&mut self, suspect: &Suspect, all: &[Suspect]) -> bool {
        let (scene, alone) = (self.scene, suspect.alone.unwrap_or_default());
        let is_successor = self.is_successor(suspect);
        let start = self.faults[suspect.index].record.introduced().time;
        // The crash of a paused node continues the failure of the pause.
        let continues = is_successor
            && self.faults.iter().any(|it| {
                it.record.ended == Some(start)
                    && FaultAction::of(&it.record).is_stop()
                    && it.is_blamed_now()
            });
        // A fault behind a present crash, pause or cut may meet no request at all. So may a cut behind any fault.
        let is_cut = FaultAction::of(&self.faults[suspect.index].record).is_cut();
        let is_hidden = self.is_unused_cut(suspect)
            || !self.has_effect(suspect)
                && all.iter().any(|it| {
                    let ShownFault { record, relevance, .. } = &self.faults[it.index];
                    it.index != suspect.index
                        && (it.is_destructive || is_cut)
                        && (it.fails_alone()
                            || relevance.stops_all_requests
                            || !suspect.is_destructive)
                        && record.present
                });
        let ShownFault { record, relevance, untimed, .. } = &mut self.faults[suspect.index];
        relevance.is_tolerated_alone = suspect.alone.is_some()
            && if record.has(Failure) { alone.failure_at } else { alone.error_at }.is_none();
        relevance.is_handled_alone = alone.is_overcome
            || suspect.is_destructive && alone.detection.is_some() && !alone.delays;
        relevance.is_overcome_alone = relevance.is_tolerated_alone && alone.is_overcome;
        let mut errors = record.history.iter().filter(|it| it.stage == Error);
        relevance.has_error_alone = errors.all(|it| Some(&it.note) == suspect.own_error.as_ref());
        let actual = if are_clients_stopped(scene) {
            100
        } else {
            recent_failing_percent(self.session.run())
        };
        let is_over = actual == 0 && has_goal_window(&scene.service);
        relevance.fails_alone = scene.service.failed && !is_over && suspect.fails_alone();
        relevance.is_sufficient = relevance.fails_alone && alone.failing >= Some(actual * 5 / 6);
        relevance.stalls = alone.stalls
            && suspect.is_destructive
            && record.present
            && record.has(Activated)
            && has_backlog(self.session.run());
        let is_as_bad = |it: &&Suspect| it.alone.is_some_and(|it| it.failing >= alone.failing);
        let is_worst = all.iter().filter(is_as_bad).count() == 1;
        let is_comparable = |it: &&Suspect| {
            it.alone.is_some_and(|it| it.unserved.map(|it| it * 3 / 2) >= alone.unserved)
        };
        relevance.is_dominant =
            relevance.fails_alone && all.iter().filter(is_comparable).count() == 1;
        let fails_at = |time| scene.failures.iter().any(|it| it.0 <= time && time <= it.1);
        let is_masked = !(is_worst && relevance.is_sufficient)
            && record.reached(Masked).is_some_and(|it| !fails_at(it.time));
        let fails_now = relevance.fails_alone
            && (suspect.is_destructive && record.present
                || relevance.keeps_node_down
                || is_worst && (record.present || record.has(Failure)));
        let Some(time) =
            alone.failure_at.or(continues.then_some(start)).filter(|_| !is_hidden && !is_masked)
        else {
            return false;
        };
        // The replay without a successor proves nothing, because the replaced fault remains in it.
        let has_failed = is_successor && fails_at(time) && (continues || record.has(Activated));
        let mut onsets = scene.failures.iter().map(|it| it.0).chain(resumption_near(time, scene));
        let onset = onsets
            .find(|it| it.0.abs_diff(time.0) <= TIME_MARGIN.0)
            .filter(|it| record.reached(Activated).is_some_and(|first| first.time <= *it))
            .filter(|onset| {
                let starts = all.iter().filter_map(|it| it.alone?.failure_at);
                starts.filter(|it| it.0.abs_diff(onset.0) <= TIME_MARGIN.0).count() == 1
            });
        if !fails_now && !has_failed && onset.is_none() {
            return false;
        }
        let time = onset.unwrap_or(time);
        if fails_now && !relevance.is_needed && !relevance.has_window {
            // The failure that the fault has alone may not be the one that has occurred.
            let (trial, _) = self.replays.trial(self.session, suspect);
            let has_elder = all.iter().any(|it| it.index < suspect.index && it.fails_alone());
            let is_harmless = match suspect.is_destructive {
                true => {
                    is_cut
                        && is_successor
                        && !record.has(Failure)
                        && trial.first_harm(scene.time).is_none()
                }
                false => {
                    has_elder && !relevance.keeps_node_down && trial.changes_nothing(suspect.end)
                }
            };
            if is_harmless {
                relevance.is_sufficient &= suspect.is_destructive;
                return false;
            }
        }
        if !record.has(Failure) {
            if record.reached(Error).is_none_or(|it| it.time > time) {
                untimed.push(Error);
            }
            untimed.push(Failure);
            blame(record, moment(self.session, time), time, NOT_SERVED, scene);
        }
        if fails_now && record.present && !record.harms() {
            remove(record, &[Recovered]);
        }
        true
    }

    /// Returns whether the suspect has replaced a fault, as a crash replaces a pause, or a partition another one.
    pub(super) fn is_successor(&self, suspect: &Suspect) -> bool {
        let start = self.faults[suspect.index].record.introduced().time;
        suspect.is_destructive
            && self.faults[..suspect.index].iter().any(|it| {
                let action = FaultAction::of(&it.record);
                it.record.ended == Some(start) && (action.is_cut() || action.is_stop())
            })
    }

    pub(super) fn has_effect(&self, suspect: &Suspect) -> bool {
        let record = &self.faults[suspect.index].record;
        [Activated, Error, Detected].iter().any(|it| record.has(*it)) || self.is_successor(suspect)
    }

    /// Returns whether the suspect cuts a link that no message has needed, and the ledger blames an active fault.
    fn is_unused_cut(&self, suspect: &Suspect) -> bool {
        let record = &self.faults[suspect.index].record;
        // A lab can call a cut an error at once, so only the requests show whether it is used.
        let is_bypassed = || {
            self.session
                .run()
                .requests()
                .is_some_and(|log| log.latest_obstacles().all(|it| it != record.id))
                && self.scene.faults.iter().any(|it| {
                    it.id > record.id
                        && !it.present
                        && it.has(Failure)
                        && FaultAction::of(it).keyword == "crash"
                })
        };
        FaultAction::of(record).keyword == "cut"
            && record
                .reached(Activated)
                .is_none_or(|it| it.step == record.introduced().step && is_bypassed())
            && self.scene.faults.iter().any(|it| it.has(Activated) && it.has(Failure))
    }

    /// Takes the failure from such a cut, if it has harmed no further request. Returns whether it did so.
    pub(super) fn clear_unused_cut(&mut self, suspect: &Suspect) -> bool {
        let is_cleared = self.is_unused_cut(suspect)
            && self.faults[suspect.index].record.has(Failure)
            && self.replays.trial(self.session, suspect).0.adds_no_harm(suspect.end);
        if is_cleared {
            clear(&mut self.faults[suspect.index]);
        }
        is_cleared
    }

    /// Takes a past failure from a slowdown that has none alone, if another fault had one alone at that time.
    pub(super) fn clear_slowdown(&mut self, suspect: &Suspect) {
        let failed_at = self.faults[suspect.index].record.reached(Failure).map(|it| it.time);
        let has_cause = self.faults.iter().any(|ShownFault { record, relevance, .. }| {
            let end = record.reached(Recovered).filter(|_| !record.harms());
            record.has(Failure)
                && !relevance.is_tolerated_alone
                && end.is_none_or(|it| Some(it.time) >= failed_at)
        });
        let fault = &mut self.faults[suspect.index];
        let is_slight =
            FaultAction::of(&fault.record).keyword == "slow" && fault.relevance.is_tolerated_alone;
        if has_cause && is_slight && fault.record.has(Failure) && !self.scene.service.failed {
            clear(fault);
        }
    }

    /// Takes the failure from a fault that has none alone, if no request has been harmed since its injection.
    pub(super) fn clear_latecomer(&mut self, suspect: &Suspect) {
        let fault = &mut self.faults[suspect.index];
        let (width, bars) = self.scene.requests.intervals();
        let (before, since) =
            bars.split_at(bars.len().min((fault.record.introduced().time.0 / width.0) as usize));
        let is_late =
            before.iter().any(|it| it.harmed() > 0) && since.iter().all(|it| it.harmed() == 0);
        if is_late
            && fault.relevance.is_tolerated_alone
            && fault.record.has(Failure)
            && !self.scene.service.failed
        {
            clear(fault);
        }
    }

    /// Blames the defect that the suspect has ended, if users failed too early for the suspect, but not for that defect.
    pub(super) fn blame_predecessor(&mut self, suspect: &Suspect, all: &[Suspect]) {
        let own = &self.faults[suspect.index].record;
        let Some(failure) = own.history.iter().find(|it| it.stage == Failure) else { return };
        let (start, at) = (own.introduced().time, (failure.time, failure.step));
        let fails_in_time = |it: &Suspect| {
            it.alone.map(|it| it.failure_at.is_some_and(|time| time <= at.0 + TIME_MARGIN))
        };
        let is_predecessor = |it: &&Suspect| {
            let record = &self.faults[it.index].record;
            !it.is_destructive && record.ended == Some(start) && !record.has(Failure)
        };
        let cause = all.iter().filter(is_predecessor).find(|it| fails_in_time(it) == Some(true));
        if let Some(cause) = cause.filter(|_| fails_in_time(suspect) == Some(false)) {
            let fault = &mut self.faults[cause.index];
            blame(&mut fault.record, at, at.0, NOT_SERVED, self.scene);
            fault.untimed.push(Failure);
            self.faults[suspect.index].relevance.is_superseded = true;
        }
    }

    /// Acquits a fault of the present failure if it would not cause one now, whereas another one alone explains it.
    pub(super) fn supersede(&mut self, suspect: &Suspect) {
        let failed_at = |it: &ShownFault| it.record.reached(Failure).map(|it| it.time);
        // Stopped nodes raise the fraction of users who fail, although the same ones would fail without them.
        let own = self.faults[suspect.index].relevance;
        let only_shrinks = own.hits_one_of_many
            && !own.has_window
            && !own.is_needed
            && suspect.alone.is_some_and(|it| it.failure_at.is_none() || it.is_overcome);
        let cause = self.faults.iter().find(|it| {
            it.is_blamed_now()
                && (it.relevance.is_sufficient
                    || only_shrinks
                        && it.relevance.is_dominant
                        && it.relevance.is_needed
                        && FaultAction::of(&it.record).isolated_node(self.scene).is_some())
        });
        let Some((since, alone)) = cause.and_then(failed_at).zip(suspect.alone) else { return };
        let fault = &mut self.faults[suspect.index];
        let may_damage =
            self.scene.damage.is_some() && FaultAction::of(&fault.record).keyword == "fault";
        if suspect.fails_alone()
            || fault.relevance.is_decisive
            || fault.relevance.has_done_damage
            || may_damage
        {
            return;
        }
        fault.relevance.is_superseded = true;
        if alone.failure_at.is_none() && !suspect.is_destructive && failed_at(fault) >= Some(since)
        {
            clear(fault);
        }
        for index in suspect.index + 1..self.faults.len() {
            if self.faults[index].repeats(&self.faults[suspect.index]) {
                self.faults[index].relevance.is_superseded = true;
            }
        }
    }
}

/// Returns `time`, if requests began to fail again about then. The service counts as failing through a short lull.
fn resumption_near(time: Time, scene: &Scene) -> Option<Time> {
    let (width, bars) = scene.requests.intervals();
    let [index, margin] = [time.0, TIME_MARGIN.0].map(|it| (it / width.0) as usize);
    let resumes = |index: usize| {
        let lull = bars.get(index.saturating_sub(margin + 1)..index).unwrap_or_default();
        let is_calm = !lull.is_empty() && lull.iter().all(|it| it.harmed() == 0 && it.served() > 0);
        is_calm && bars.get(index).is_some_and(|it| it.harmed() > 0)
    };
    (index.saturating_sub(margin)..=index + margin).any(resumes).then_some(time)
}

/// Returns whether a fault may be blamed because users would be better off now without it. A fault that only used up
/// the redundancy leaves the blame to the later one.
fn may_block(fault: &FaultRecord, is_destructive: bool, scene: &Scene) -> bool {
    let is_later_cause =
        |it: &FaultRecord| it.id > fault.id && it.present && it.harms() && it.has(Failure);
    let is_plausible =
        if is_destructive { !scene.faults.iter().any(is_later_cause) } else { fault.harms() };
    fault.present && is_plausible && !stops_client(scene, fault)
}

/// Returns whether the system had coped with the fault until a later one arrived, which then takes the blame alone.
pub(super) fn was_tolerated(fault: &FaultRecord, failed_at: Time, scene: &Scene) -> bool {
    let coped = fault.reached(Masked).or(fault.reached(Recovered));
    coped.is_some_and(|coped| {
        scene.faults.iter().any(|it| (coped.time..=failed_at).contains(&it.introduced().time))
    })
}

/// Returns whether `other` is blamed for a failure at the time of the bystander's, and for as long.
/// A fault that has ended does not excuse a present crash, pause or cut (`is_obstacle`), unless it alone suffices.
pub(super) fn explains(other: &ShownFault, bystander: &FaultRecord, is_obstacle: bool) -> bool {
    let (suffices, other) = (other.relevance.is_sufficient, &other.record);
    let time = |fault: &FaultRecord, stage| fault.reached(stage).map(|it| it.time);
    let outlasts = !bystander.harms() && time(other, Recovered) >= time(bystander, Recovered);
    let is_gone = is_obstacle && !other.present;
    other.id != bystander.id
        && (!is_gone || suffices)
        && other.has(Failure)
        && (other.harms() || outlasts)
}

/// Returns whether a weakness of the setup begins a failure at this time. Any fault can shift such a matter of chance.
fn fails_by_setup(scene: &Scene, time: Time) -> bool {
    let setup = scene.faults.iter().filter(|it| it.introduced().step == 0);
    setup.flat_map(|it| &it.history).any(|it| (it.stage, it.time) == (Failure, time))
}
