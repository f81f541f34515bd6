//! The causes of generated incidents: what goes wrong, where, and which actions may cure it.

use faultline_sim::rng::Rng;
use faultline_sim::{NodeId, msg};

use super::actions::Operation;
use super::changes::{self, Event};
use super::wording::{self, english};
use super::{Level, pick};
use crate::outage::{DesignPartKind, MapPart, SystemMap};

/// How long the trigger of a lasting overload is present, in seconds.
const TRIGGER_SECONDS: u64 = 4;

/// A kind of cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Story {
    BadRelease,
    SickHost,
    StuckProcess,
    Surge,
    Overload,
}

use Story::*;

impl Story {
    /// Draws a story. Stuck processes are rare, because restarting everything cures them.
    pub fn draw(level: Level, rng: &mut Rng) -> Story {
        match (level, rng.below(10)) {
            (_, 0) => StuckProcess,
            (Level::Lasting, 3 | 4 | 8..) => Overload,
            (_, 1..=4) => BadRelease,
            (Level::Plain, 8..) | (Level::Lasting, 7) => Surge,
            _ => SickHost,
        }
    }

    /// Returns the stories that a player may name for a part.
    pub fn offered_for(part: &MapPart) -> &'static [Story] {
        if part.is_users() { &[Surge] } else { &[BadRelease, SickHost, StuckProcess, Overload] }
    }

    /// Returns the answer that blames a part with this story.
    pub fn choice(self, part: NodeId) -> String {
        let text = match self {
            BadRelease => msg!("A bad release made it slow or made it fail"),
            SickHost => msg!("A faulty host slowed down one of its servers"),
            StuckProcess => msg!("A stuck process stopped finishing its work"),
            Surge => msg!("A lasting surge sent more requests than usual"),
            Overload => msg!("It stayed overloaded after a brief trigger had ended"),
        };
        english(wording::CHOICE, &[&part, &text])
    }
}

/// The cause of one incident.
pub(super) struct Cause {
    pub story: Story,
    /// The part or replica at fault.
    pub node: NodeId,
    /// The second at which the fault begins.
    pub onset: u64,
    /// The hidden script lines.
    pub events: Vec<Event>,
    /// The explanation in the debrief.
    pub explanation: String,
}

impl Cause {
    /// Draws a place and a strength for a story. Returns `None` if the design has no such place.
    pub fn draw(story: Story, level: Level, map: &SystemMap, rng: &mut Rng) -> Option<Cause> {
        let parts: Vec<&MapPart> =
            map.parts.iter().filter(|part| fits(story, level, part, map)).collect();
        let part = pick(&parts, rng)?;
        let is_one_replica = matches!(
            (story, level),
            (SickHost | StuckProcess, _) | (BadRelease, Level::Misleading)
        );
        let node = if is_one_replica { pick(&part.replicas, rng)? } else { part.id };
        let onset = 13 + rng.below(6);
        // One replica of several must be hit harder to raise the alert.
        let is_partial = node != part.id;
        let tenths = if is_partial { 12 } else { 4 } + rng.below(12);
        let slow_ms = (map.time_limit.us() / 1_000 * tenths / 10).clamp(1, 5_000);
        let mut events = Vec::new();
        let (fault, explanation) = match story {
            BadRelease => {
                events.push(changes::release(onset, part, is_one_replica, rng));
                bad_release(node, part, slow_ms, rng)
            }
            SickHost => (
                format!("command {node} change stall={slow_ms}ms"),
                english(wording::SICK_HOST, &[&node, &slow_ms]),
            ),
            StuckProcess => {
                (format!("fault {node} slow 600s"), english(wording::STUCK_PROCESS, &[&node]))
            }
            Surge => {
                let percent = 150 + 25 * rng.below(9);
                (
                    format!("fault {node} surge {percent}%"),
                    english(wording::SURGE, &[&node, &percent]),
                )
            }
            Overload => {
                match map
                    .callers(node)
                    .find(|it| it.kind == DesignPartKind::Cache)
                    .filter(|_| rng.below(2) == 0)
                {
                    Some(MapPart { id: cache, .. }) => {
                        events.push(changes::entry(onset, &english(wording::CLEANUP, &[cache])));
                        (
                            format!("fault {cache} flush"),
                            english(wording::EMPTIED_CACHE, &[&cache, &node]),
                        )
                    }
                    None => {
                        events.extend(changes::backup(onset, TRIGGER_SECONDS, node));
                        events.push((onset + TRIGGER_SECONDS, format!("command {node} mend")));
                        (
                            format!("fault {node} slow {slow_ms}ms"),
                            english(wording::SLOW_BACKUP, &[&node, &TRIGGER_SECONDS, &node]),
                        )
                    }
                }
            }
        };
        events.push((onset, fault));
        Some(Cause { story, node, onset, events, explanation })
    }

    /// Returns the alternative ways to remove the cause. `bottleneck` is the part at which requests pile up.
    pub fn cures(&self, bottleneck: NodeId) -> Vec<Option<Operation>> {
        match self.story {
            BadRelease => vec![Some(Operation::RollBack(self.node.group()))],
            SickHost => vec![Some(Operation::Drain(self.node)), Some(Operation::Move(self.node))],
            StuckProcess => vec![Some(Operation::Restart(self.node))],
            Surge => vec![Some(Operation::AddThreads(bottleneck))],
            Overload => vec![None],
        }
    }
}

fn fits(story: Story, level: Level, part: &MapPart, map: &SystemMap) -> bool {
    let is_replicated = part.replicas.len() > 1;
    match (story, level) {
        (Surge, _) => part.is_users(),
        _ if !part.is_server() => false,
        // A small design would otherwise have the same cause nearly every time.
        (SickHost | StuckProcess, Level::Plain) => {
            !is_replicated || map.parts.iter().filter(|it| it.is_server()).count() < 3
        }
        (_, Level::Misleading) => is_replicated || map.callers(part.id).any(|it| !it.is_users()),
        (_, Level::Lasting) => part.callees.is_empty() || map.callers(part.id).any(|it| it.retries),
        _ => true,
    }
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
        let (usual, work_ms) = (part.work, (part.work.us() / 1_000 + slow_ms).min(10_000));
        (
            format!("command {node} change work={work_ms}ms"),
            english(wording::SLOW_RELEASE, &[&node, &usual, &work_ms]),
        )
    }
}
