//! The sides of a split network, and their order in a picture.

use faultline_sim::faults::FaultRecord;
use faultline_sim::{Input, Look, NodeId, Scene, SharedSort};

use super::SceneExt;

/// Divides nodes into the groups that are cut off from each other. Two groups may be cut off in only one direction, if
/// that is the same for all their links. Each group is sorted, and the smallest is first.
pub fn connected_groups(scene: &Scene, nodes: &[NodeId]) -> Vec<Vec<NodeId>> {
    one_way_groups(scene, nodes)
        .unwrap_or_else(|| groups_by(nodes, &|a, b| !scene.is_severed(a, b)))
}

/// Returns the two sides of a one-way split. A single link is no split.
fn one_way_groups(scene: &Scene, nodes: &[NodeId]) -> Option<Vec<Vec<NodeId>>> {
    if nodes.len() <= 2 || scene.links.iter().all(|it| !it.cut) {
        return None;
    }

    let groups = groups_by(nodes, &|a, b| !scene.is_cut(a, b) && !scene.is_cut(b, a));
    let [one, other] = &groups[..] else { return None };
    let is_open = |from: &[NodeId], to: &[NodeId]| {
        from.iter().all(|a| to.iter().all(|b| !scene.is_cut(*a, *b)))
    };
    (is_open(one, other) || is_open(other, one)).then_some(groups)
}

fn groups_by(nodes: &[NodeId], are_joined: &dyn Fn(NodeId, NodeId) -> bool) -> Vec<Vec<NodeId>> {
    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    for &node in nodes {
        let (reached, others): (Vec<_>, Vec<_>) = groups
            .into_iter()
            .partition(|group| group.iter().any(|other| are_joined(node, *other)));
        groups = others;
        groups.push(reached.into_iter().flatten().chain([node]).collect());
    }

    groups.iter_mut().for_each(|group| group.sort());
    groups.shared_sort_by_key(|group| (group.len(), group[0]));
    groups
}

/// Returns each partition of more than two nodes with its groups, the latest first.
fn partitions(scene: &Scene) -> impl Iterator<Item = (&FaultRecord, &Vec<Vec<NodeId>>)> {
    scene.faults.iter().rev().filter_map(|fault| match scene.fault_input(fault.id) {
        Some(Input::Partition(groups)) if groups.iter().flatten().count() > 2 => {
            Some((&**fault, groups))
        }
        _ => None,
    })
}

/// Orders the sides of a split so that a node that changes sides moves no other node.
///
/// `arrange` orders the sides of a split that follows no other. Each later side takes the place of the one that it
/// has replaced.
pub fn keep_places(
    scene: &Scene,
    sides: Vec<Vec<NodeId>>,
    arrange: &dyn Fn(&mut [Vec<NodeId>]),
) -> Vec<Vec<NodeId>> {
    let nodes = sides.concat();
    let members = |group: &Vec<NodeId>| -> Vec<NodeId> {
        nodes.iter().copied().filter(|node| group.iter().any(|it| it.covers(*node))).collect()
    };

    let mut splits = vec![sides];
    let mut replaced_at = None;
    for (fault, groups) in partitions(scene) {
        let was_replaced = fault.ended.is_some_and(|end| Some(end) == replaced_at);
        if fault.present || was_replaced {
            splits.push(groups.iter().map(members).filter(|it| !it.is_empty()).collect());
            replaced_at = Some(fault.introduced().time);
        }
    }

    splits.into_iter().rev().fold(Vec::new(), |earlier: Vec<Vec<NodeId>>, mut sides| {
        arrange(&mut sides);
        sides.shared_sort_by_key(|side| {
            let kept_percent = |old: &Vec<NodeId>| {
                100 * old.iter().filter(|it| side.contains(it)).count() / old.len()
            };
            (0..earlier.len()).max_by_key(|index| kept_percent(&earlier[*index]))
        });
        sides
    })
}

/// Returns each node of the latest active partition, or of a one-way split, together with the letter of the node's
/// group. The groups are derived from the links that are currently cut. A single cut link does not count as a partition,
/// and there are no groups once a link between two of them works again.
pub fn partition_groups(scene: &Scene) -> Vec<(NodeId, char)> {
    let groups = match partitions(scene).find(|(fault, _)| fault.present) {
        Some((_, partition)) => groups_of_partition(scene, partition),
        None if scene.shows_network() => {
            let servers = scene.nodes.iter().filter(|it| it.view.look != Look::Client);
            one_way_groups(scene, &servers.map(|it| it.id).collect::<Vec<_>>()).unwrap_or_default()
        }
        None => Vec::new(),
    };
    if groups.len() < 2 {
        return Vec::new();
    }

    let lettered = keep_places(scene, groups, &|_| {}).into_iter().zip('A'..);
    lettered.flat_map(|(group, letter)| group.into_iter().map(move |it| (it, letter))).collect()
}

/// Returns what remains of a partition's groups, in its order.
fn groups_of_partition(scene: &Scene, partition: &[Vec<NodeId>]) -> Vec<Vec<NodeId>> {
    let members =
        |name: &NodeId| scene.nodes.iter().map(|it| it.id).filter(|id| name.covers(*id)).collect();
    let nodes = partition.iter().flatten().map(members).collect::<Vec<Vec<_>>>().concat();
    let one_way = one_way_groups(scene, &nodes);
    let are_joined = |a: &NodeId, b: &NodeId| match &one_way {
        Some(sides) => sides[0].contains(a) == sides[0].contains(b),
        None => !scene.is_severed(*a, *b),
    };

    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    for node in nodes {
        match groups.iter_mut().find(|group| are_joined(&group[0], &node)) {
            Some(group) => group.push(node),
            None => groups.push(vec![node]),
        }
    }

    let is_bridged = groups.iter().enumerate().any(|(index, one)| {
        groups[..index].iter().flatten().any(|a| one.iter().any(|b| are_joined(a, b)))
    });
    if is_bridged { Vec::new() } else { groups }
}
