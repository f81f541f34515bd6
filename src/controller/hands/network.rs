//! The sides of a split network, and the inputs that change them. Each change has several equivalent ways.

use faultline_kit::scene::{SceneExt, connected_groups};
use faultline_sim::view::SceneLink;
use faultline_sim::{Input, Look, NodeId, Scene, SharedSort};

/// Alternative lists of inputs with the same effect, the plainest first. There are none if nothing would change.
pub type Ways = Vec<Vec<Input>>;

pub fn is_client(scene: &Scene, node: NodeId) -> bool {
    scene.node(node).is_some_and(|it| it.view.look == Look::Client)
}

/// Returns the sides of the whole network. See [`sides_of`].
pub fn sides(scene: &Scene) -> Vec<Vec<NodeId>> {
    sides_of(scene, &scene.nodes.iter().map(|it| it.id).collect::<Vec<_>>())
}

/// Divides nodes into the sides that are cut off from each other. A client passes nothing on, so it joins no sides: it
/// belongs to the side with the most servers that it can reach, preferably in both directions.
pub fn sides_of(scene: &Scene, nodes: &[NodeId]) -> Vec<Vec<NodeId>> {
    let (clients, servers): (Vec<NodeId>, Vec<NodeId>) =
        nodes.iter().partition(|it| is_client(scene, **it));
    let mut sides = connected_groups(scene, &servers);
    let mut stranded = Vec::new();
    for client in clients {
        let open_directions = |side: &Vec<NodeId>| {
            let open = |node: &NodeId| {
                usize::from(!scene.is_cut(client, *node))
                    + usize::from(!scene.is_cut(*node, client))
            };
            side.iter().filter(|it| servers.contains(it)).map(open).max().unwrap_or_default()
        };
        match sides.iter_mut().max_by_key(|side| open_directions(side)) {
            Some(side) if open_directions(side) > 0 => side.push(client),
            _ => stranded.push(client),
        }
    }

    sides.extend(connected_groups(scene, &stranded));
    sides
}

/// Cuts a link in both directions.
pub fn cut_link(scene: &Scene, a: NodeId, b: NodeId) -> Ways {
    let open = [(a, b), (b, a)].into_iter().filter(|(from, to)| !scene.is_cut(*from, *to));
    let cuts: Vec<Input> = open.map(|(from, to)| Input::Cut(from, to)).collect();
    let partition = |one, other| vec![Input::Partition(vec![vec![one], vec![other]])];
    match cuts.len() {
        0 => Vec::new(),
        1 => vec![cuts],
        _ => vec![partition(a, b), partition(b, a), cuts],
    }
}

/// Heals the cut links that pass a test.
pub fn heal(scene: &Scene, test: impl Fn(&SceneLink) -> bool) -> Ways {
    let links = scene.links.iter().filter(|link| link.cut && test(link));
    let heals: Vec<Input> = links.map(|link| Input::Heal(link.from, link.to)).collect();
    let is_everything =
        heals.len() == scene.links.len() && scene.links.iter().all(|link| link.settings.is_none());
    match heals.len() {
        0 => Vec::new(),
        1 | 2 if is_everything => vec![heals, vec![Input::HealAll]],
        _ if is_everything => vec![vec![Input::HealAll], heals],
        _ => vec![heals],
    }
}

/// Separates groups of nodes. A partition heals the links within each group, so those that were cut are cut again, except
/// for the links of a node that has `moved` into its group.
pub fn separate(scene: &Scene, groups: &[Vec<NodeId>], moved: Option<NodeId>) -> Ways {
    let group_of = |node| groups.iter().position(|group| group.iter().any(|it| it.covers(node)));
    let is_inside =
        |link: &SceneLink| group_of(link.from).is_some_and(|it| Some(it) == group_of(link.to));
    let has_moved =
        |link: &SceneLink| moved.is_some_and(|it| it.covers(link.from) || it.covers(link.to));
    if groups.len() < 2 {
        return heal(scene, |link| is_inside(link) && has_moved(link));
    }

    let kept = scene.links.iter().filter(|link| link.cut && is_inside(link) && !has_moved(link));
    let heals = moved.map(|it| open_direction(scene, groups, it)).unwrap_or_default();
    let way = |groups: Vec<Vec<NodeId>>| {
        let cuts = kept.clone().map(|link| Input::Cut(link.from, link.to));
        [Input::Partition(groups)].into_iter().chain(cuts).chain(heals.clone()).collect()
    };
    vec![way(groups.to_vec()), way(groups.iter().rev().cloned().collect())]
}

/// Returns the inputs that keep a split one-way, if it was before a node `moved` to give these groups.
fn open_direction(scene: &Scene, groups: &[Vec<NodeId>], moved: NodeId) -> Vec<Input> {
    let [one, other] = groups else { return Vec::new() };
    let server =
        |group: &[NodeId]| group.iter().copied().find(|it| *it != moved && !is_client(scene, *it));
    let cuts =
        server(one).zip(server(other)).map(|(a, b)| (scene.is_cut(a, b), scene.is_cut(b, a)));

    let (from, to) = match cuts {
        Some((false, true)) => (one, other),
        Some((true, false)) => (other, one),
        _ => return Vec::new(),
    };
    directions(from, to).map(|(from, to)| Input::Heal(from, to)).collect()
}

/// Lets messages pass from one group to another, and none the other way, on the links that are cut in any direction.
pub fn one_way(scene: &Scene, from: &[NodeId], to: &[NodeId]) -> Vec<Input> {
    let cuts = directions(to, from).filter(|(a, b)| !scene.is_cut(*a, *b) && scene.is_cut(*b, *a));
    let heals = directions(from, to).filter(|(a, b)| scene.is_cut(*a, *b));
    cuts.map(|(a, b)| Input::Cut(a, b)).chain(heals.map(|(a, b)| Input::Heal(a, b))).collect()
}

/// Makes a one-way split an ordinary one. A client that reaches both sides keeps its links.
pub fn both_ways(scene: &Scene, sides: &[Vec<NodeId>]) -> Ways {
    let has_cut = |node: &NodeId| {
        scene.links.iter().any(|it| it.cut && (node.covers(it.from) || node.covers(it.to)))
    };
    let groups = sides.iter().map(|side| side.iter().copied().filter(has_cut).collect());
    separate(scene, &groups.collect::<Vec<_>>(), None)
}

fn directions(from: &[NodeId], to: &[NodeId]) -> impl Iterator<Item = (NodeId, NodeId)> {
    from.iter().flat_map(move |a| to.iter().map(move |b| (*a, *b)))
}

/// Returns the sides after a node has moved to the one with this index, or else to a new one. The smallest is first.
pub fn with_node_moved(
    mut sides: Vec<Vec<NodeId>>,
    node: NodeId,
    side: Option<usize>,
) -> Vec<Vec<NodeId>> {
    sides.iter_mut().for_each(|side| side.retain(|it| *it != node));
    match side {
        Some(index) => sides[index].push(node),
        None => sides.insert(0, vec![node]),
    }
    tidied(sides)
}

/// Removes the empty groups, and orders the others as authors write them: the smallest first, each by its servers.
pub fn tidied(mut groups: Vec<Vec<NodeId>>) -> Vec<Vec<NodeId>> {
    groups.retain(|group| !group.is_empty());
    groups.iter_mut().for_each(|group| group.shared_sort_by_key(|node| (!node.is_member(), *node)));
    groups.shared_sort_by_key(Vec::len);
    groups
}
