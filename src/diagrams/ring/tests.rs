use std::collections::BTreeSet;

use super::*;
use crate::label_of_node;
use faultline_sim::Look;
use faultline_sim::fixtures::node;

fn ring_of_size(members: u8, clients: u8, width: f64, height: f64) -> Ring {
    ring_on_stage(members, clients, (width, height, 1.0))
}

fn ring_on_stage(members: u8, clients: u8, (width, height, unit): (f64, f64, f64)) -> Ring {
    let members = (1..=members).map(|n| node(NodeId::server(n), Look::Follower));
    let clients = (1..=clients).map(|n| node(NodeId::client(n), Look::Client));
    Ring::new(&members.chain(clients).collect::<Vec<_>>(), width, height, unit)
}

/// The stage's width, height and text scale on the lab page, for viewports of 1440×900, 1280×720, 1024×768, 800×600,
/// 390×844 and 320×640. The last three entries are for the first three viewports again, but in projector mode.
const STAGE_SIZES: [(f64, f64, f64); 9] = [
    (1376.0, 550.0, 1.0),
    (786.0, 550.0, 1.0),
    (976.0, 430.0, 1.0),
    (752.0, 280.0, 1.0),
    (358.0, 430.0, 1.0),
    (288.0, 380.0, 1.0),
    (1360.0, 470.0, 1.6),
    (1200.0, 310.0, 1.6),
    (964.0, 350.0, 1.6),
];

/// Stage sizes in other situations: the lab page without a script, an embedded lab, and two runs side by side.
const OTHER_STAGE_SIZES: [(f64, f64); 8] = [
    (1046.0, 400.0),
    (1016.0, 430.0),
    (720.0, 430.0),
    (632.0, 300.0),
    (800.0, 210.0),
    (390.0, 330.0),
    (390.0, 300.0),
    (320.0, 300.0),
];

/// Describes every box that overlaps another or leaves the stage.
fn describe_overlaps(ring: &Ring) -> Vec<String> {
    let all: Vec<(NodeId, Rect)> = ring
        .seats
        .iter()
        .flat_map(|seat| ring.boxes(seat).into_iter().map(|rect| (seat.id, rect)))
        .collect();

    let mut found = Vec::new();
    for (place, (id, rect)) in all.iter().enumerate() {
        if !rect.is_within(ring.width, ring.height) {
            found.push(format!("{id} leaves the stage: {rect:?}"));
        }
        for (other, theirs) in &all[place + 1..] {
            if rect.overlaps(theirs) {
                found.push(format!("{id} {rect:?} meets {other} {theirs:?}"));
            }
        }
    }
    found
}

#[test]
fn layout_has_no_overlaps_with_three_to_nine_nodes() {
    for (width, height) in OTHER_STAGE_SIZES {
        for members in 3..=9 {
            for clients in 0..=4 {
                let ring = ring_of_size(members, clients, width, height);
                let found = describe_overlaps(&ring);
                let what = format!("{width}×{height}, {members} + {clients}, {:?}", ring.detail);
                assert!(found.is_empty(), "{what}: {found:#?}");
            }
        }
    }
}

#[test]
fn layout_of_up_to_twelve_nodes_never_overlaps_on_any_screen() {
    for stage in STAGE_SIZES {
        for members in 3..=12 {
            for clients in 0..=4 {
                let ring = ring_on_stage(members, clients, stage);
                let found = describe_overlaps(&ring);
                let what = format!("{stage:?}, {members} + {clients}, {:?}", ring.detail);
                assert!(found.is_empty(), "{what}: {found:#?}");
            }
        }
    }
}

#[test]
fn no_link_crosses_a_third_node_with_three_to_nine_nodes() {
    for stage in STAGE_SIZES.into_iter().filter(|(.., unit)| *unit < 1.5) {
        for members in 3..=9 {
            let ring = ring_on_stage(members, 2, stage);
            for tie in &ring.ties {
                let a = ring.at(tie.a);
                let b = ring.at(tie.b);
                let others = ring.seats.iter().filter(|seat| seat.id != tie.a && seat.id != tie.b);
                for seat in others {
                    let on_the_way = (1..100).map(|part| a.towards(b, f64::from(part) / 100.0));
                    let near = on_the_way.map(|at| at.distance(seat.at)).fold(f64::MAX, f64::min);
                    assert!(near > ring.radius, "{stage:?}, {members}: {tie:?} over {}", seat.id);
                }
            }
        }
    }
}

fn scene_with(nodes: &[SceneNode]) -> Scene {
    let mut scene = faultline_sim::fixtures::scene(0);
    scene.nodes = nodes.to_vec();
    scene
}

#[test]
fn layout_is_recomputed_only_when_nodes_or_dimensions_change() {
    let nodes: Vec<_> = (1..=5).map(|n| node(NodeId::server(n), Look::Follower)).collect();
    let ring = Ring::new(&nodes, 700.0, 400.0, 1.0);
    assert_eq!(ring.relayout(&scene_with(&nodes), (700.0, 400.0), 1.0, false), None);
    for (count, width, unit) in [(4, 700.0, 1.0), (5, 699.0, 1.0), (5, 700.0, 1.25)] {
        let renewed = ring.relayout(&scene_with(&nodes[..count]), (width, 400.0), unit, false);
        assert_eq!(renewed, Some(Ring::new(&nodes[..count], width, 400.0, unit)));
    }
}

#[test]
fn layout_has_no_overlaps_at_125_percent_text_size() {
    for (width, height) in [(1046.0, 400.0), (632.0, 400.0), (390.0, 330.0)] {
        for members in 3..=7 {
            let nodes = (1..=members).map(|n| node(NodeId::server(n), Look::Follower));
            let ring = Ring::new(&nodes.collect::<Vec<_>>(), width, height, 1.25);
            assert!(describe_overlaps(&ring).is_empty(), "{width}×{height}, {members}");
        }
    }
}

#[test]
fn five_node_layout_shows_beliefs_on_every_screen_size() {
    for stage in STAGE_SIZES.into_iter().filter(|(.., unit)| *unit < 1.5) {
        let detail = ring_on_stage(5, 2, stage).detail;
        assert!(matches!(detail, Detail::Full | Detail::Belief), "{stage:?}: {detail:?}");
    }
}

#[test]
fn most_nodes_without_captions_have_space_for_a_crashed_label() {
    let crowds = STAGE_SIZES
        .into_iter()
        .filter(|(width, ..)| *width > 320.0)
        .map(|stage| ring_on_stage(12, 2, stage));
    let dots: Vec<Ring> = crowds.filter(|ring| ring.detail == Detail::Dots).collect();
    assert!(!dots.is_empty());

    for ring in dots {
        // Not every node needs space for the label, because a crashed node is drawn as cracked even without it.
        let has_room =
            |seat: &&Seat| label_of_node(&ring, seat, "crashed", &mut Vec::new()).is_some();
        let count = ring.seats.iter().filter(|seat| seat.id.is_member()).filter(has_room).count();
        assert!(count >= 9, "{}×{}: {count} of 12", ring.width, ring.height);
    }
}

#[test]
fn services_are_arranged_in_tiers_from_clients_to_stores() {
    let looks = [Look::Store, Look::Server, Look::Server, Look::Relay];
    let members = (1_u8..).zip(looks).map(|(n, look)| node(NodeId::server(n), look));
    let clients = (1..=2).map(|n| node(NodeId::client(n), Look::Client));
    let nodes: Vec<SceneNode> = members.chain(clients).collect();

    for (width, height) in OTHER_STAGE_SIZES {
        let ring = Ring::new(&nodes, width, height, 1.0);
        assert!(
            describe_overlaps(&ring).is_empty(),
            "{width}×{height}: {:?}",
            describe_overlaps(&ring)
        );

        // Two links from the clients to the relay, two from the relay to the servers, and two from the servers to the
        // store.
        assert_eq!(ring.ties.len(), 2 + 2 + 2);
        let order = [NodeId::client(1), NodeId::server(4), NodeId::server(2), NodeId::server(1)];
        let places = order.map(|id| ring.at(id));
        let is_in_order =
            places.is_sorted_by(|a, b| a.x <= b.x) || places.is_sorted_by(|a, b| a.y <= b.y);
        assert!(is_in_order, "{width}×{height}: {places:?}");
    }
}

#[test]
fn service_is_linked_only_to_declared_callees() {
    let relay = NodeId::new('g', 1);
    let first = NodeId::server(1);
    let second = NodeId::server(2);
    let store = NodeId::new('d', 1);

    let calls = |id, look, calls: Vec<NodeId>| SceneNode { calls: Some(calls), ..node(id, look) };
    let nodes = [
        node(NodeId::client(1), Look::Client),
        calls(relay, Look::Relay, vec![first, second, store]),
        calls(first, Look::Server, Vec::new()),
        calls(second, Look::Server, vec![store]),
        node(store, Look::Store),
    ];

    let ring = Ring::new(&nodes, 900.0, 300.0, 1.0);
    let ties: BTreeSet<(NodeId, NodeId)> = ring.ties.iter().map(|tie| (tie.a, tie.b)).collect();
    let client = NodeId::client(1);
    let used = [(client, relay), (relay, first), (relay, second), (relay, store), (second, store)];
    assert_eq!(ties, BTreeSet::from(used));
}

#[test]
fn link_handles_never_overlap_nodes() {
    for (width, height) in OTHER_STAGE_SIZES {
        for members in 2..=9 {
            let ring = ring_of_size(members, 0, width, height);
            assert_eq!(ring.ties.len(), usize::from(members) * usize::from(members - 1) / 2);
            for tie in &ring.ties {
                let near = ring.seats.iter().map(|seat| seat.at.distance(tie.handle));
                let near = near.fold(f64::MAX, f64::min);
                assert!(near > ring.radius, "{width}×{height}, {members}: {tie:?}");
            }
        }
    }
}

#[test]
fn a_selected_client_has_a_link_to_every_member() {
    let client = NodeId::client(2);
    let other = NodeId::server(1);
    for (width, height) in OTHER_STAGE_SIZES {
        let usual = ring_of_size(5, 2, width, height);
        let reaching = usual.reaching(Some(client));
        let own = &reaching.ties[usual.ties.len()..];
        let ends: Vec<_> = own.iter().map(|tie| (tie.a, tie.b)).collect();
        assert_eq!(ends, [1, 2, 3, 4, 5].map(|n| (client, NodeId::server(n))));

        for tie in own {
            let near = reaching.seats.iter().map(|seat| seat.at.distance(tie.handle));
            let near = near.fold(f64::MAX, f64::min);
            assert!(near > reaching.radius, "{width}×{height}: {tie:?} is hidden by a node");
        }

        assert_eq!(
            reaching.reaching(Some(other)),
            usual,
            "only one client's links are shown at a time"
        );
    }
}

#[test]
fn client_links_are_kept_when_the_stage_is_resized() {
    let members = (1..=5).map(|n| node(NodeId::server(n), Look::Follower));
    let client = NodeId::client(1);
    let nodes: Vec<_> = members.chain([node(client, Look::Client)]).collect();
    let ring = Ring::new(&nodes, 700.0, 400.0, 1.0).reaching(Some(client));
    assert_eq!(ring.relayout(&scene_with(&nodes), (700.0, 400.0), 1.0, false), None);
    let larger = Ring::new(&nodes, 900.0, 400.0, 1.0).reaching(Some(client));
    assert_eq!(ring.relayout(&scene_with(&nodes), (900.0, 400.0), 1.0, false), Some(larger));
}

/// Links are omitted when there are too many to distinguish, and no node hides another.
#[test]
fn fifty_node_layout_omits_links_and_fits_a_desktop_screen() {
    for (width, height) in [(1046.0, 400.0), (1046.0, 330.0), (1016.0, 430.0)] {
        let ring = ring_of_size(50, 0, width, height);
        assert_eq!(ring.ties, []);
        for (place, seat) in ring.seats.iter().enumerate() {
            for other in &ring.seats[place + 1..] {
                let apart = seat.at.distance(other.at);
                assert!(apart >= 1.8 * ring.radius, "{} and {}: {apart}", seat.id, other.id);
            }
        }
    }
}

#[test]
fn node_state_changes_do_not_affect_the_layout() {
    let mut nodes =
        vec![node(NodeId::server(1), Look::Follower), node(NodeId::server(2), Look::Follower)];
    let before = Ring::new(&nodes, 700.0, 400.0, 1.0);
    nodes[1].view.look = Look::Leader;
    nodes[0].condition = faultline_sim::Condition::Down;
    assert_eq!(Ring::new(&nodes, 700.0, 400.0, 1.0), before);
}

#[test]
fn a_larger_stage_never_shows_less_detail() {
    let rank = |detail| match detail {
        Detail::Full => 4,
        Detail::Belief => 3,
        Detail::Words => 2,
        Detail::Bare => 1,
        Detail::Dots => 0,
    };

    for (members, clients) in [(3, 0), (5, 2), (7, 3), (9, 4)] {
        let small = rank(ring_of_size(members, clients, 640.0, 300.0).detail);
        let large = rank(ring_of_size(members, clients, 1280.0, 600.0).detail);
        assert!(large >= small, "{members} + {clients}");
    }
}

#[test]
fn five_nodes_with_logs_form_a_round_ring_that_grows_with_its_stage() {
    let ring_size = |stage: (f64, f64)| {
        let nodes = ring_of_size(5, 2, stage.0, stage.1).structure;
        let structure = LayoutStructure { has_logs: true, keeps_logs: true, ..nodes };
        let ring = arrangement::best_layout(&structure, stage, 1.0);
        let at = |number: u8| ring.at(NodeId::server(number % 5 + 1));
        let sides = (0..5).map(|number| at(number).distance(at(number + 1)));
        (sides.clone().fold(f64::MAX, f64::min), sides.fold(0.0, f64::max))
    };

    let mut previous = 0.0;
    for stage in [(1_318.0, 380.0), (1_392.0, 470.0), (1_392.0, 540.0), (1_392.0, 630.0)] {
        let (shortest, longest) = ring_size(stage);
        assert!(longest < 1.15 * shortest, "{stage:?}: {shortest} to {longest}");
        assert!(shortest >= previous && shortest > 0.4 * stage.1, "{stage:?}: {shortest}");
        previous = shortest;
    }
}

#[test]
fn five_nodes_are_large_with_full_captions_on_a_desktop() {
    let ring = ring_of_size(5, 2, 1376.0, 550.0);
    assert_eq!(ring.detail, Detail::Full);
    assert!(ring.radius >= 50.0, "{}", ring.radius);
}

/// Returns a scene in which the first `minority` of `count` nodes are cut off from the others.
fn partitioned_scene(count: u8, minority: u8) -> Scene {
    let mut scene = faultline_sim::fixtures::scene(count);
    for (a, b) in (1..=minority).flat_map(|a| (minority + 1..=count).map(move |b| (a, b))) {
        let link = |from, to| faultline_sim::view::SceneLink {
            from: NodeId::server(from),
            to: NodeId::server(to),
            cut: true,
            settings: None,
        };
        scene.links.extend([link(a, b), link(b, a)]);
    }
    scene
}

#[test]
fn partition_is_drawn_as_two_regions_separated_by_a_border() {
    for (width, height, unit) in STAGE_SIZES {
        for (count, minority) in [(3, 1), (5, 1), (5, 2), (7, 3)] {
            let ring = Ring::from_scene(&partitioned_scene(count, minority), width, height, unit);
            let what = format!("{width}×{height}, {minority} of {count}");
            assert_eq!(describe_overlaps(&ring), [""; 0], "{what}");

            let [few, many] = &ring.regions[..] else { panic!("{what}: {:?}", ring.regions) };
            assert!(few.text.ends_with(&format!("{minority} of {count} nodes")), "{what}");
            let (start, end) = ring.borders[0];
            let side = |id: &NodeId| {
                let at = ring.at(*id);
                (end.x - start.x) * (at.y - start.y) > (end.y - start.y) * (at.x - start.x)
            };
            let of_few = side(&few.nodes[0]);
            assert!(few.nodes.iter().all(|id| side(id) == of_few), "{what}");
            assert!(many.nodes.iter().all(|id| side(id) != of_few), "{what}");
        }
    }
}

#[test]
fn an_incomplete_partition_has_no_regions() {
    let mut scene = partitioned_scene(5, 2);
    scene.links.truncate(scene.links.len() - 1);
    assert_eq!(Ring::from_scene(&scene, 976.0, 430.0, 1.0).regions, []);
}

#[test]
fn captions_avoid_the_messages_that_run_into_a_partition() {
    let ring = Ring::from_scene(&partitioned_scene(5, 2), 1_376.0, 536.0, 1.0);
    let (few, many) = ring.seats.split_at(2);
    for seat in few {
        assert!(many.iter().all(|other| !seat.card.rect().is_crossed(seat.at, other.at)));
    }
}

#[test]
fn a_cut_is_not_marked_where_two_links_cross() {
    let ring = ring_of_size(4, 0, 1376.0, 550.0);
    let [forward, backward] = [(1, 3), (3, 1)]
        .map(|(from, to)| ring.path_fraction_at_cut(NodeId::server(from), NodeId::server(to)));
    assert!((forward - 0.5).abs() > 0.05 && (forward + backward - 1.0).abs() < 1e-9);
}

#[test]
fn a_timer_that_waits_at_a_paused_node_is_no_backlog() {
    let mut scene = faultline_sim::fixtures::scene(3);
    let ring = ring_of_size(3, 0, 1376.0, 550.0);
    scene.nodes[1].condition = faultline_sim::Condition::Paused;
    let [idle, with_timer] = [0, 1].map(|waiting| {
        scene.nodes[1].waiting = waiting;
        crate::caption(&scene, &ring, &scene.nodes[1], &ring.seats[1])
    });
    assert_eq!(idle, with_timer);
}
