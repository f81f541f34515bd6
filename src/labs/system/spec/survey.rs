//! The facts from which an on-call shift draws its map and generates incidents.

use faultline_sim::World;
use faultline_sim::system::{MapPart, SystemMap};

use crate::protocol::language::{DesignPartKind, Policy};
use crate::protocol::{Node, Role};

pub fn system_map(world: &World<Node>) -> SystemMap {
    let design = &world.config().design;
    let mut parts: Vec<_> = (0..design.parts.len()).map(|index| map_part(world, index)).collect();
    parts.sort_by_key(|part| part.depth);

    let sources = || {
        parts
            .iter()
            .filter(|part| design.goals.iter().any(|it| design.parts[it.part].id == part.id))
    };

    let turned_away = sources().filter_map(|part| match &world.node(part.id)?.role {
        Role::Users(users) => Some(users.turned_away),
        _ => None,
    });
    SystemMap {
        time_limit: design.goals[0].time_limit,
        has_job_goal: sources().any(|it| it.kind == DesignPartKind::Queue),
        turned_away: turned_away.sum(),
        parts,
    }
}

fn map_part(world: &World<Node>, index: usize) -> MapPart {
    let design = &world.config().design;
    let part = &design.parts[index];
    let mut policies = design.calls_from(index).flat_map(|call| &call.clauses.policies);
    let waiting = part.nodes().filter_map(|id| match &world.node(id)?.role {
        Role::Server(server) => Some(server.waiting.len()),
        _ => None,
    });

    MapPart {
        id: part.id,
        kind: part.kind,
        replicas: part.nodes().collect(),
        callees: design.calls_from(index).map(|call| design.parts[call.to].id).collect(),
        depth: design.depth(index),
        threads: part.values.count("threads"),
        work: part.values.span("work"),
        rate: design.baseline_rate(index).ceil() as u64,
        retries: policies.any(|it| matches!(it, Policy::Retry(_))),
        is_sharded: design.calls_to(index).any(|call| call.clauses.calls_each_replica),
        waiting: waiting.sum(),
    }
}
