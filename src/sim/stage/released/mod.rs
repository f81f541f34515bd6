//! The fixed kinds of part from which a lab of release 0.2 builds its picture.
//!
//! A picture is either wide (landscape) or, on a phone, upright (portrait). [`PartKind::Along`] and
//! [`PartKind::Across`] adapt to the orientation, and [`PartKind::Only`] shows a part in just one orientation.
//! [`Wire`]s connect parts by their keys.
//!
//! The part with the key [`Key::node`] represents that node, and is automatically drawn as crashed, paused or cut off.
//! Nodes without a part are listed below the picture.

mod cells;
mod charts;
mod containers;
mod describe;
mod figures;
mod kind;
mod part;
mod text;
mod traffic;
mod wire;

pub use cells::*;
pub use charts::*;
pub use containers::*;
pub use figures::*;
pub use kind::*;
pub use part::*;
pub use text::*;
pub use traffic::*;
pub use wire::*;

use super::Tone;

pub(super) fn conceal(parts: &mut Vec<Part>) {
    parts.retain(|part| !matches!(part.what, PartKind::Only(VisibilityCondition::Revealed, _)));
    parts.iter_mut().for_each(conceal_descendants);
}

fn conceal_descendants(part: &mut Part) {
    match &mut part.what {
        PartKind::Row(parts)
        | PartKind::Column(parts)
        | PartKind::Along(parts)
        | PartKind::Across(parts) => conceal(parts),
        PartKind::Unit(unit) => conceal(&mut unit.children),
        PartKind::Only(_, part) => conceal_descendants(part),
        // The caption would reveal which requests occupy the threads.
        PartKind::Places(places) if places.tone == Tone::Bad => places.text.clear(),
        _ => {}
    }
}
