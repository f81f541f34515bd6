//! A server's card and state.

use faultline_sim::stage::{Card, Part, PartKind, Sign, Tone, Unit};
use faultline_sim::{Condition, NodeId, World};

use crate::path::health::HEALTHY;
use crate::path::mechanism::Mechanism;
use crate::path::node::PathNode;
use crate::path::stage::HANGS;
use crate::words::capitalized;

/// Returns a server's card with these parts in it. The title gets the server's number if there are several of its kind.
pub fn server<M: Mechanism>(
    world: &World<PathNode<M>>,
    id: NodeId,
    title: &str,
    inside: Vec<Part>,
) -> Part {
    let title = match world.roster().all(id.letter()).len() {
        1 => title.to_string(),
        _ => format!("{title} {}", id.number()),
    };
    as_node_part(world, id, Unit::card(title).children(inside))
}

/// Converts a unit to the part that represents a node, and marks that part if the node is unhealthy.
pub fn as_node_part<M: Mechanism>(world: &World<PathNode<M>>, id: NodeId, unit: Unit) -> Part {
    let (state, tone) = state(world, id);
    let note = match world.node(id).map(|part| &part.health) {
        Some(health) if state == "slow" => format!("Slow: {} more per call", health.slow),
        _ if state == "failing" => "Returns errors".into(),
        _ => capitalized(&describe_state(&state)),
    };
    let sign = (world.condition(id) != Some(Condition::Paused)).then_some(Sign::Fault);
    if tone == Tone::Plain { unit } else { unit.tone(Tone::Bad).note(note, Tone::Bad).sign(sign) }
        .into_node_part(id)
}

/// Returns a server's state in a word or two, with its tone.
pub fn state<M: Mechanism>(world: &World<PathNode<M>>, id: NodeId) -> (String, Tone) {
    match (world.condition(id), world.node(id)) {
        (Some(Condition::Up), Some(node)) if node.health.slow >= HANGS => {
            ("hangs".into(), Tone::Bad)
        }
        (Some(Condition::Up), Some(node)) => match node.health.word() {
            HEALTHY => ("works".into(), Tone::Plain),
            word => (word.into(), Tone::Bad),
        },
        (Some(Condition::Paused), _) => ("paused".into(), Tone::Bad),
        (_, _) => ("crashed".into(), Tone::Gone),
    }
}

/// Converts a result of [`state`] to a verb phrase that can follow "which", such as "has crashed".
pub fn describe_state(state: &str) -> String {
    match state {
        "hangs" | "works" => state.into(),
        "crashed" => "has crashed".into(),
        "failing" => "fails".into(),
        state => format!("is {state}"),
    }
}

/// Returns a placeholder card for a circuit breaker that is absent.
pub fn no_lever(text: &str) -> PartKind {
    PartKind::Card(Card {
        sign: None::<Sign>,
        head: text.into(),
        lines: Vec::new(),
        tone: Tone::Pending,
    })
}
