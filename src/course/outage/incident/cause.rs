//! The cause of one incident: where its story happens, how strongly, and which actions cure it.

use faultline_sim::NodeId;
use faultline_sim::rng::Rng;

use super::actions::Operation::{
    self, AddThreads, Drain, Move, Reroute, Restart, RestoreSettings, RollBack,
};
use super::changes::{self, Event};
use super::story::Story::{self, *};
use super::wording::{self, english};
use super::{Level, pick};
use crate::outage::{MapPart, SystemMap};

/// How long a cause lasts if it ends by itself, in seconds.
pub(super) const TRIGGER_SECONDS: u64 = 4;

/// The cause of one incident.
pub(super) struct Cause {
    pub story: Story,
    /// The part at fault, or both ends of a link.
    pub parts: Vec<NodeId>,
    /// The second at which the fault begins.
    pub onset: u64,
    /// The hidden script lines.
    pub events: Vec<Event>,
    /// The sentences of the debrief.
    pub explanation: Vec<String>,
    /// The action that removes the cause, unless it ends by itself.
    pub cure: Option<Operation>,
    /// The caller whose retries were made eager earlier, which did no harm until the onset.
    pub eager_caller: Option<NodeId>,
}

/// A place for a story: the part at fault, and the part that it is meant to slow down or cut off.
pub(super) type Place<'a> = (&'a MapPart, &'a MapPart);

/// Returns the places in which a story can raise the alert. Only a busy server can be overloaded.
pub(super) fn places(story: Story, level: Level, map: &SystemMap) -> Vec<Place<'_>> {
    let demand = map.parts.iter().filter(|it| it.is_users()).map(|it| it.rate).min().unwrap_or(0);
    let highest_load = map.parts.iter().map(load_percent).max().unwrap_or(0);
    let fits = |(part, victim): &Place| {
        let is_related = match story {
            Surge => victim.is_server(),

            LossyLink => part.callees.contains(&victim.id),
            MisledCheck | EmptiedCache | BadSetting => {
                part.callees.contains(&victim.id) && victim.is_server()
            }
            _ => part.id == victim.id,
        };

        let is_busy = 2 * load_percent(victim) >= highest_load;
        let matters = if level == Level::Lasting || story == Surge {
            is_busy
        } else {
            4 * victim.rate >= demand
        };
        story.fits(part) && is_related && matters
    };

    map.parts
        .iter()
        .flat_map(|part| map.parts.iter().map(move |victim| (part, victim)))
        .filter(fits)
        .collect()
}

/// Returns the share of a server's threads that its own work keeps busy.
fn load_percent(part: &MapPart) -> u64 {
    (part.rate * part.work.us() / 10_000)
        .checked_div(part.threads * part.replicas.len() as u64)
        .unwrap_or(0)
}

impl Cause {
    /// Draws a time and a strength for a story.
    pub fn draw(
        story: Story,
        (part, victim): Place,
        level: Level,
        map: &SystemMap,
        rng: &mut Rng,
    ) -> Cause {
        let is_one_replica = matches!(
            (story, level),
            (SickHost | StuckProcess, _) | (BadRelease, Level::Misleading)
        );
        let node = pick(&part.replicas, rng).filter(|_| is_one_replica).unwrap_or(part.id);
        let callee = victim.id;
        let onset = 13 + rng.below(6);

        // One replica of several must be hit harder to raise the alert.
        let tenths = if node == part.id { 4 } else { 12 } + rng.below(12);
        let slow_ms = (map.time_limit.us() / 1_000 * tenths / 10).clamp(1, 5_000);
        let mut events = Vec::new();
        let mut parts = vec![part.id];
        let mend = (onset + TRIGGER_SECONDS, format!("command {node} mend"));

        let surge_percent =
            |load: u64| (10 * load / load_percent(victim).max(1)).clamp(15, 100) * 10;
        let (fault, explanation, cure) = match story {
            BadRelease => {
                events.push(changes::release(onset, part, is_one_replica, rng));
                let (fault, explanation) = bad_release(node, part, slow_ms, rng);
                (fault, explanation, Some(RollBack(part.id)))
            }
            SickHost => (
                format!("command {node} change stall={slow_ms}ms"),
                english(wording::SICK_HOST, &[&node, &slow_ms]),
                Some(if node == part.id || part.is_sharded { Move(node) } else { Drain(node) }),
            ),
            StuckProcess => (
                format!("fault {node} slow 600s"),
                english(wording::STUCK_PROCESS, &[&node]),
                Some(Restart(node)),
            ),
            Surge if level == Level::Lasting => {
                let percent = surge_percent(150 + rng.below(100));
                events.push(mend);
                (
                    format!("fault {node} surge {percent}%"),
                    english(wording::BRIEF_SURGE, &[&node, &percent, &TRIGGER_SECONDS]),
                    None,
                )
            }
            Surge => {
                let percent = surge_percent(90 + rng.below(40));
                (
                    format!("fault {node} surge {percent}%"),
                    english(wording::SURGE, &[&node, &percent]),
                    Some(AddThreads(callee)),
                )
            }
            LossyLink => {
                let percent = (60 + 10 * rng.below(7)).min(100);
                parts.push(callee);
                (
                    format!("link {node} {callee} loss={percent}%"),
                    english(wording::LOSSY_LINK, &[&percent, &node, &callee]),
                    Some(Reroute(node)),
                )
            }
            MisledCheck => {
                let ms = 1 + rng.below(3);
                events.push(changes::settings(onset, node));
                (
                    format!("command {node} change checks={ms}ms"),
                    english(wording::MISLED_CHECK, &[&node, &ms]),
                    Some(RestoreSettings(node)),
                )
            }
            BadSetting => {
                let (attempts, percent) = if rng.below(2) == 0 {
                    (1, 30 + rng.below(40))
                } else {
                    (4 + rng.below(4), 70 + rng.below(30))
                };
                events.push(changes::settings(onset, node));
                let (fault, explanation) = set_policies(node, victim, attempts, percent);
                (fault, explanation, Some(RestoreSettings(node)))
            }
            EmptiedCache => {
                events.push(changes::entry(onset, &english(wording::CLEANUP, &[&node])));
                (
                    format!("fault {node} flush"),
                    english(wording::EMPTIED_CACHE, &[&node, &callee]),
                    None,
                )
            }
            SlowBackup | Overload => {
                events.extend(changes::backup(onset, node).into_iter().chain([mend]));
                (
                    format!("fault {node} slow {slow_ms}ms"),
                    english(wording::BRIEF_BACKUP, &[&node, &TRIGGER_SECONDS]),
                    None,
                )
            }
        };

        events.push((onset, fault));
        Cause {
            story,
            parts,
            onset,
            events,
            explanation: vec![explanation],
            cure,
            eager_caller: None,
        }
    }

    /// Lets an earlier change give the busiest caller of `victim` many quick retries, which can keep it overloaded.
    pub(crate) fn add_eager_retries(&mut self, victim: &MapPart, map: &SystemMap, rng: &mut Rng) {
        let callers = map
            .callers(victim.id)
            .filter(|it| BadSetting.fits(it) && self.cure != Some(RestoreSettings(it.id)));
        let Some(caller) = callers.max_by_key(|it| it.rate).map(|it| it.id) else { return };

        let at = changes::well_before(self.onset, rng);
        let (line, explanation) =
            set_policies(caller, victim, 7 + rng.below(4), 500 + rng.below(200));
        self.events.extend([(at, line), changes::settings(at, caller)]);
        self.explanation.extend([explanation, wording::EARLIER_CHANGE.into()]);
        self.eager_caller = Some(caller);
    }
}

/// Returns the script line and the explanation of new policies, whose timeout is a percentage of the callee's work.
fn set_policies(caller: NodeId, callee: &MapPart, attempts: u64, percent: u64) -> (String, String) {
    let ms = (callee.work.us() * percent / 100_000).clamp(1, 60_000);
    let callee = callee.id;
    let (retry, explanation) = match attempts {
        1 => (String::new(), english(wording::SHORT_TIMEOUT, &[&caller, &callee, &ms])),
        _ => (
            format!("retry attempts={attempts} backoff=0ms, "),
            english(wording::EAGER_RETRIES, &[&caller, &callee, &attempts, &ms]),
        ),
    };

    (format!("command {caller} change {callee}: {retry}timeout {ms}ms"), explanation)
}

/// Returns the script line and the explanation of a release that is slow or fails requests.
fn bad_release(node: NodeId, part: &MapPart, slow_ms: u64, rng: &mut Rng) -> (String, String) {
    if rng.below(2) == 0 {
        let percent = if node == part.id { 40 } else { 75 } + 5 * rng.below(6);
        (
            format!("command {node} change errors={percent}%"),
            english(wording::FAILING_RELEASE, &[&node, &percent]),
        )
    } else {
        let usual = part.work;
        let work_ms = (part.work.us() / 1_000 + slow_ms).min(10_000);
        (
            format!("command {node} change work={work_ms}ms"),
            english(wording::SLOW_RELEASE, &[&node, &usual, &work_ms]),
        )
    }
}
