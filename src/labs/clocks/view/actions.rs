//! The actions that the dock suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, Latency, LinkSettings, Protocol, Span, World, tr};

use crate::protocol::node::Phone;
use crate::protocol::post::phone_id;

pub fn suggested_actions(world: &World<Phone>) -> Vec<SuggestedAction> {
    let [anna, ben, cara] = [0, 1, 2].map(phone_id);
    let is_up = |phone| world.condition(phone) == Some(Condition::Up);
    let is_slowed = world.altered_links().next().is_some();
    let is_shifted = world.node(ben).is_some_and(Phone::has_active_fault);
    let latency = Latency::Constant(Span::from_secs(2).max(Span(world.config().latency.0 * 5)));
    let slow = LinkSettings { latency, ..world.default_link() };

    // The story's first press slows the link as well, so the button beside it does something else.
    let actions = [
        (
            is_up(ben) && !is_shifted,
            tr!("Set Ben's clock back"),
            Input::Fault(ben, "clock -2s".into()),
        ),
        (!is_slowed, tr!("Slow the link from Anna to Cara"), Input::Link(anna, cara, slow)),
        (is_up(anna), tr!("Let Anna ask"), Input::Command(anna, "ask".into())),
        (is_up(ben) && is_shifted, tr!("Correct Ben's clock"), Input::Command(ben, "mend".into())),
        (is_slowed, tr!("Heal the network"), Input::HealAll),
    ];

    let offered = actions.into_iter().filter(|(applies, ..)| *applies);
    offered.map(|(_, label, input)| SuggestedAction::new(label, vec![input])).collect()
}
