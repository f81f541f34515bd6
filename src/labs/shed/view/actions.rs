//! The actions that the dock suggests.

use faultline_kit::path::flow::Counts;
use faultline_kit::path::stage;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::tr;

use super::ShedWorld;
use crate::LAB;
use crate::protocol::config::SheddingPolicy;
use crate::spec::capacity;

pub fn suggested_actions(world: &ShedWorld, last: Counts) -> Vec<SuggestedAction> {
    let config = world.config();
    let mut acts = stage::repair_actions(world, &LAB);
    let repair_count = acts.len();
    let twice = 2 * capacity(world);

    let overloaded = last.offered > capacity(world);
    if overloaded && config.rate > capacity(world) {
        let rate = (capacity(world) * 6 / 10).max(1);
        let label = tr!("Send {rate} calls/s", rate = stage::format_with_separators(rate));
        acts.push(stage::set(label, "rate", rate));
    }

    match config.policy {
        SheddingPolicy::None => acts.push(stage::set(tr!("Bound the queue"), "policy", 1)),
        _ if overloaded => acts.push(stage::set(tr!("Accept every request"), "policy", 0)),
        _ => {}
    }

    if !overloaded && config.rate != twice {
        let label = tr!("Send {rate} calls/s", rate = stage::format_with_separators(twice));
        acts.insert(repair_count, stage::set(label, "rate", twice.clamp(1, 5_000)));
    }
    acts
}
