//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_kit::scene::partition_groups;
use faultline_picture::Sign;
use faultline_testkit::drawn::Drawn;

use crate::view::{Facts, Mode, Quorums};

/// Returns the picture at the end of a script, which starts with the lab's parameters.
fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab replication seed=1 {lines}"))
}

fn quorums(drawn: &Drawn) -> &Quorums {
    let Mode::Quorums(quorums) = &drawn.subject::<Facts>().mode else {
        panic!("there is a primary")
    };
    quorums
}

#[test]
fn no_copies_flow_to_a_stopped_replica() {
    let sources = |end| {
        after(&format!("primary=on nodes=3; {end}")).subject::<Facts>().replicas[2].sources.len()
    };
    assert_eq!([sources("5s stop"), sources("5s pause n3; +1ms stop")], [1, 0]);
}

#[test]
fn a_band_disappears_when_it_no_longer_agrees_with_its_nodes() {
    let bands = |end| {
        let drawn = after(&format!("read_quorum=5 write_quorum=5; {end}"));
        let Quorums { write, read, .. } = quorums(&drawn);
        write.iter().chain(read).filter(|it| it.is_current).count()
    };
    assert_eq!(bands("3s stop"), 2);
    assert_eq!(bands("4300ms stop"), 1);
    assert_eq!(bands("3s crash n2; +1ms stop"), 0);
    assert_eq!(bands("3s pause c1; +0ms pause c2; +1ms stop"), 0);
}

#[test]
fn a_partly_healed_partition_has_no_groups() {
    let groups = |end| {
        partition_groups(&after(&format!("; 1s partition n4 | n1 n2 n3 n5 c1 c2; {end}")).scene)
            .len()
    };
    assert_eq!([groups("3s stop"), groups("2s heal n1 n4; 3s stop")], [7, 0]);
}

#[test]
fn only_clients_that_are_not_served_have_a_cross() {
    for (lines, failing) in [
        ("write_quorum=3; 3s cut n2 n1; 3s slow n3 2s; 8s stop", 0),
        ("write_quorum=2; 3s crash m1; 3s pause n1; 9s stop", 1),
    ] {
        let drawn = after(&format!("primary=on nodes=3 {lines}"));
        let clients = drawn.subject::<Facts>().clients.iter();
        let crosses = clients.filter(|(_, it)| it.note().2 == Some(Sign::Wrong)).count() as u32;
        assert_eq!([crosses, drawn.scene.service.failing], [failing; 2], "{lines}");
    }
}

#[test]
fn a_replica_that_misses_a_write_while_unavailable_is_an_error() {
    for fault in ["partition n5 | n1 n2 n3 n4 c1 c2", "pause n5"] {
        let has_error =
            |end| after(&format!("read_quorum=3; 2s {fault}; {end} stop")).scene.error.is_some();
        assert_eq!(["+1ms", "9s"].map(has_error), [false, true], "{fault}");
    }
}

#[test]
fn a_stale_read_says_that_it_preceded_the_write_in_the_picture() {
    let drawn = Drawn::after(
        "lab replication seed=5217; 1715ms command c2 read n1 n2; 4061ms crash n1; 6051ms stop",
    );
    assert!(drawn.texts().any(|it| it.contains("read") && it.contains("#3")));
}

#[test]
fn a_write_loses_its_band_once_a_newer_one_is_stored() {
    faultline_testkit::moments::assert_always(&crate::LAB, |drawn, _| {
        let replicas = &drawn.subject::<Facts>().replicas;
        let banded = quorums(drawn).write.as_ref().filter(|it| it.is_current && !it.has_failed);
        banded.is_none_or(|write| replicas.iter().all(|it| it.newest.number <= write.number))
    });
}
