//! The list of recent changes, in which harmless entries look like the one that may have caused the incident.

use faultline_sim::NodeId;
use faultline_sim::rng::Rng;

use super::cause::{Cause, TRIGGER_SECONDS};
use super::wording::{self, english};
use super::{Level, pick};
use crate::outage::{CHANGE_AUTHOR, MapPart, SystemMap};

/// A hidden script line: its second and its action.
pub(super) type Event = (u64, String);

pub(super) fn entry(at: u64, text: &str) -> Event {
    (at, format!("say {CHANGE_AUTHOR}: {text}"))
}

pub(super) fn release(at: u64, part: &MapPart, is_one_replica: bool, rng: &mut Rng) -> Event {
    // A later release has a higher number.
    let name = part.id;
    let number = 100 + 20 * at + rng.below(20);
    let text = match (part.replicas.len(), is_one_replica) {
        (1, _) => english(wording::RELEASE, &[&number, &name]),
        (_, true) => english(wording::PARTIAL_RELEASE, &[&number, &name]),
        (_, false) => english(wording::FULL_RELEASE, &[&number, &name]),
    };
    entry(at, &text)
}

pub(super) fn backup(at: u64, part: NodeId) -> [Event; 2] {
    [
        entry(at, &english(wording::BACKUP_STARTED, &[&part])),
        entry(at + TRIGGER_SECONDS, &english(wording::BACKUP_FINISHED, &[&part])),
    ]
}

pub(super) fn settings(at: u64, part: NodeId) -> Event {
    entry(at, &english(wording::SETTINGS, &[&part]))
}

/// Draws a second so long before the onset that the charts show the difference.
pub(super) fn well_before(onset: u64, rng: &mut Rng) -> u64 {
    2 + rng.below(onset - 6)
}

/// Returns the cause's lines among harmless changes, in the order of time. Above level 1, a change to another part
/// coincides with the onset, and the part at fault often has an earlier one.
pub(super) fn timeline(cause: &Cause, level: Level, map: &SystemMap, rng: &mut Rng) -> Vec<Event> {
    let parts: Vec<_> = map.parts.iter().filter(|part| !part.is_users()).collect();
    let (guilty, others): (Vec<&MapPart>, Vec<_>) =
        parts.iter().partition(|it| cause.parts.contains(&it.id));
    let mut events = cause.events.clone();
    let onset = cause.onset;
    events.extend(pick(&parts, rng).map(|part| chore(onset - rng.below(6), part.id, rng.below(4))));

    let mut suspects = vec![(well_before(onset, rng), &others)];
    if level != Level::Plain {
        suspects.extend([
            (onset - rng.below(2), &others),
            (well_before(onset, rng), if rng.below(3) > 0 { &guilty } else { &others }),
        ]);
    }

    for (at, candidates) in suspects {
        let Some(part) = pick(candidates, rng) else { continue };
        match (part.is_server(), rng.below(6)) {
            (false, _) | (true, 0) => events.push(settings(at, part.id)),
            (true, 1) if !cause.parts.contains(&part.id) => events.extend(backup(at, part.id)),
            (true, kind) => events.push(release(at, part, kind % 2 == 0, rng)),
        }
    }

    // Within a minute, the order of the entries must not depend on which one is the cause.
    events.sort();
    events.dedup();
    events
}

fn chore(at: u64, part: NodeId, kind: u64) -> Event {
    let text = match kind % 4 {
        0 => english(wording::CERTIFICATE, &[&part]),
        1 => english(wording::CLEANUP, &[&part]),
        2 => english(wording::LOG_LEVEL, &[&part]),
        _ => english(wording::ACCESS_KEYS, &[&part]),
    };
    entry(at, &text)
}
