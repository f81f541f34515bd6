//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_kit::scene::partition_groups;
use faultline_picture::Sign;
use faultline_testkit::drawn::Drawn;

use crate::view::{ClientState, Facts, Mode, Quorums};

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
fn the_error_does_not_count_a_paused_replica_as_running() {
    let error = |lines| after(lines).scene.error;
    assert_eq!(
        error("read_quorum=3; 2s crash n1; +0ms pause n2; +1ms stop"),
        error("read_quorum=3; 2s crash n1; +0ms crash n2; +1ms stop"),
    );
}

#[test]
fn the_error_does_not_count_an_isolated_replica_as_available() {
    let error = |fault| after(&format!("; 2s crash n1; +0ms {fault}; +1ms stop")).scene.error;
    assert_eq!(error("partition n2 | c1 c2"), error("crash n2"));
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
fn a_read_shows_which_replica_gave_the_result() {
    let drawn = after("; 2700ms command c2 read n2 n3; 2800ms stop");
    let read = quorums(&drawn).read.as_ref().unwrap();
    let sources = read.answers.iter().filter(|(_, it)| it.number == read.number);
    assert_eq!(sources.map(|(id, _)| id.number()).collect::<Vec<_>>(), [3]);
}

#[test]
fn the_lost_writes_remain_on_the_disk_of_the_crashed_primary() {
    let drawn = after(
        "primary=on nodes=3 write_quorum=1 lag_ms=200 write_ms=100 batch=50; 5050ms crash n1; 9s stop",
    );
    let facts = drawn.subject::<Facts>();
    assert_eq!([facts.lost_writes, facts.replicas[0].lost, facts.replicas[1].lost], [100, 100, 0]);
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
fn a_served_client_that_lost_a_write_has_no_cross() {
    let drawn = after(
        "primary=on nodes=3 write_quorum=1 write_ms=60000 read_ms=60000; 1s command c1 write; 1100ms crash n1; 4s stop",
    );
    let state = drawn.subject::<Facts>().clients[0].1;
    assert!(matches!(state, ClientState::LostWrite { .. }));
    assert_eq!((state.note().2, drawn.scene.service.failing), (None, 0));
}

#[test]
fn a_replica_that_lacks_an_unconfirmed_write_is_behind() {
    let drawn = after("primary=on nodes=3 write_quorum=2; 3s crash m1; 3s pause n1; 4s stop");
    let facts = drawn.subject::<Facts>();
    assert_eq!((facts.confirmed, facts.missing_writes(&facts.replicas[1])), (0, 1));
}

#[test]
fn a_waiting_client_does_not_seem_to_wait_for_a_confirmed_write() {
    for run in [
        "seed=4458; 1988ms pause n2; 4522ms cut n4 c1; 6336ms command c2 read n2 n3; 8974ms stop",
        "seed=1222; 1978ms set read_quorum 3; 3303ms partition n4 | n1 n2 n3 n5 c1 c2; 4311ms slow n2 200ms; 7025ms stop",
    ] {
        let drawn = Drawn::after(&format!("lab replication {run}"));
        let Facts { clients: [(_, state), _], confirmed, .. } = drawn.subject();
        assert!(*state == ClientState::Reading || *state == ClientState::Writing(confirmed + 1));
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

#[test]
fn an_old_stale_read_does_not_hide_that_a_client_waits() {
    let drawn =
        Drawn::after("lab replication seed=4004; 2679ms crash n5; 4255ms crash n2; 5055ms stop");
    assert!(drawn.subject::<Facts>().clients[0].1 == ClientState::Reading);
}

#[test]
fn a_read_with_a_smaller_quorum_says_so() {
    let drawn = after("; 3s set read_quorum 3; +1ms stop");
    assert!(drawn.texts().any(|it| it.contains("fewer")));
}

#[test]
fn a_read_loses_its_band_once_its_client_reads_again() {
    let drawn = Drawn::after(
        "lab replication seed=7393; 1989ms set read_quorum 3; 4200ms crash c1; 6575ms partition n3 | n1 n2 n4 n5 c1 c2; 7757ms stop",
    );
    assert!(drawn.subject::<Facts>().clients[1].1 == ClientState::Reading);
    assert!(!quorums(&drawn).read.as_ref().unwrap().is_current);
}

#[test]
fn the_caption_of_a_read_names_its_client() {
    let drawn = Drawn::after(
        "lab replication seed=6162; 3039ms partition c2 | n1 n2 n3 n4 n5 c1; 3606ms pause n3; 5604ms stop",
    );
    assert!(drawn.texts().any(|it| it.starts_with("Client 1") && it.contains("#2")));
}

#[test]
fn a_write_that_was_sent_only_to_its_quorum_says_so() {
    let is_unsent = |end| after(end).texts().any(|it| it.contains("not sent"));
    assert_eq!(["; 3s stop", "; 1s crash n1; 3900ms stop"].map(is_unsent), [true, false]);
}

#[test]
fn a_replica_that_has_acknowledged_is_not_called_unconfirmed() {
    let drawn = Drawn::after(
        "lab replication seed=9958; 3564ms crash n1; 4390ms slow n3 200ms; 4795ms command c2 read n2 n3; 8060ms stop",
    );
    assert_eq!(drawn.texts().filter(|it| *it == "stored #4").count(), 3);
}

#[test]
fn a_correct_read_does_not_seem_to_miss_a_later_write() {
    let drawn = Drawn::after(
        "lab replication seed=6060; 1449ms cut n1 n3; 4114ms crash n1; 6036ms cut n2 n4; 6833ms heal all; 8153ms stop",
    );
    assert!(!quorums(&drawn).read.as_ref().unwrap().is_current);
}

#[test]
fn an_unsent_write_does_not_explain_what_a_cut_has_lost() {
    for run in [
        "seed=3219; 2573ms cut c1 n1; 5458ms crash c2; 8241ms stop",
        "seed=6576; 2911ms partition n1 | n2 n3 n4 n5 c1 c2; 5861ms pause c2; 7943ms heal all; 8478ms stop",
    ] {
        let drawn = Drawn::after(&format!("lab replication {run}"));
        assert!(!drawn.texts().any(|it| it.contains("not sent")), "{run}");
    }
}

#[test]
fn the_error_does_not_count_a_replica_behind_a_cut_as_available() {
    let error = after("read_quorum=3; 1s cut c1 n1; 2s crash n5; 4s stop").scene.error.unwrap();
    assert!(error.contains("unavailable") && !error.contains("of 5"), "{error}");
}
