//! The facts from which an on-call shift draws its map and generates incidents.

use faultline_sim::{Fact, World};

use crate::protocol::language::{DesignPartKind, Policy};
use crate::protocol::{Node, Role};

/// Returns a fact about the whole design, or about one part.
pub fn fact(name: &str, arguments: &[Fact], world: &World<Node>) -> Option<Fact> {
    let design = &world.config().design;
    let sources = design
        .parts
        .iter()
        .enumerate()
        .filter(|(index, _)| design.goals.iter().any(|it| it.part == *index));
    let mut sources = sources.map(|(_, part)| part);
    match name {
        "design-parts" => {
            return Some(Fact::Nodes(design.parts.iter().map(|part| part.id).collect()));
        }
        "has-job-goal" => {
            return Some(Fact::Flag(sources.any(|it| it.kind == DesignPartKind::Queue)));
        }
        "turned-away-total" => {
            let counts = sources.filter_map(|part| match &world.node(part.id)?.role {
                Role::Users(users) => Some(users.turned_away),
                _ => None,
            });
            return Some(counts.sum::<u64>().into());
        }
        _ => {}
    }
    let index = design.index_of(arguments.first()?.node()?)?;
    let (part, calls) = (&design.parts[index], design.calls_from(index));
    Some(match name {
        "part-kind" => Fact::Text(part.kind.keyword().into()),
        "part-replicas" => Fact::Nodes(part.nodes().collect()),
        "part-callees" => Fact::Nodes(calls.map(|call| design.parts[call.to].id).collect()),
        "part-depth" => design.depth(index).into(),
        "part-threads" => part.values.count("threads").into(),
        "part-work" => part.values.span("work").into(),
        "part-retries" => Fact::Flag(
            calls.flat_map(|call| &call.clauses.policies).any(|it| matches!(it, Policy::Retry(_))),
        ),
        "part-is-sharded" => {
            Fact::Flag(design.calls_to(index).any(|call| call.clauses.calls_each_replica))
        }
        "part-waiting" => {
            let waiting = part.nodes().filter_map(|id| match &world.node(id)?.role {
                Role::Server(server) => Some(server.waiting.len()),
                _ => None,
            });
            waiting.sum::<usize>().into()
        }
        _ => return None,
    })
}
