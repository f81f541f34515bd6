//! Tests of the names and formats.

use super::*;
use faultline_sim::fixtures::*;
use faultline_sim::{Condition, NodeId, Scene, Span, Time};

fn cut_link(scene: &mut Scene, from: u8, to: u8) {
    let from = NodeId::server(from);
    let to = NodeId::server(to);
    scene.links.push(faultline_sim::view::SceneLink { from, to, cut: true, settings: None });
}

#[test]
fn node_label_includes_role_and_faults() {
    let mut scene = scene(3);
    cut_link(&mut scene, 3, 1);
    cut_link(&mut scene, 1, 3);
    scene.nodes[2].condition = Condition::Paused;
    scene.nodes[2].skew_ppm = 5_000;
    scene.nodes[0].suspects = vec![NodeId::server(3)];
    assert_eq!(
        node_name(&scene, &scene.nodes[2]),
        "n3, follower, term 4, paused, clock +0.5 %, cut from n1, suspected by n1"
    );
    assert_eq!(node_name(&scene, &scene.nodes[1]), "n2, follower, term 4, up");
    scene.nodes[1].condition = Condition::Down;
    assert_eq!(node_name(&scene, &scene.nodes[1]), "n2, term 4, crashed");
}

#[test]
fn link_label_states_which_directions_are_cut() {
    let mut scene = scene(3);
    let a = NodeId::server(1);
    let b = NodeId::server(2);
    assert_eq!(link_name(&scene, a, b), "Link n1 to n2, open");
    cut_link(&mut scene, 2, 1);
    assert_eq!(link_name(&scene, a, b), "Link n1 to n2, cut from n2 to n1");
    cut_link(&mut scene, 1, 2);
    assert_eq!(link_name(&scene, a, b), "Link n1 to n2, cut both ways");
}

#[test]
fn formatted_times_omit_insignificant_digits() {
    let brief = |us| format_span(Span(us));
    assert_eq!(brief(0), "at once");
    assert_eq!(brief(198_690), "198 ms");
    assert_eq!(brief(8_420), "8.4 ms");
    assert_eq!(brief(1_250_000), "1.2 s");
    assert_eq!(format_clock(Time(407_274)), "0.407 s");
}

#[test]
fn long_text_is_truncated_with_an_ellipsis() {
    assert_eq!(cropped("suspected by 2", 14), "suspected by 2");
    assert_eq!(cropped("suspected by 12", 14), "suspected by…");
    assert_eq!(cropped("größer", 4), "grö…");
}

#[test]
fn message_kind_abbreviations_are_short_and_unique_within_a_lab() {
    // The message kinds of each lab. The list for Raft includes the message kinds of the jobs that run on Raft.
    let labs = [
        "RequestVote RequestVoteReply PreVote PreVoteReply Heartbeat AppendEntries AppendEntriesReply \
             InstallSnapshot InstallSnapshotReply TimeoutNow ClientRequest ClientReply \
             Write Acquire Release Take Finish Publish Read Accepted Granted Busy Task Version NotLeader \
             Copy Store Stored Fenced",
        "REQUEST REPLY CHECK CHECKED QUERY ROWS HEALTH STATUS USAGE USED RESTART ALERT",
        "HEARTBEAT WRITE REFUSED FENCE FENCED TAKE-OVER TOOK DO-YOU-HEAR OPINION",
        "START STOP SPAWNED READY EXITED ALIVE ESCALATE NOTED REQUEST REPLY CALL ANSWER",
        "PING ACK PING-REQ HEARTBEAT",
    ];

    for kinds in labs {
        let short: Vec<String> = kinds.split(' ').map(initials).collect();
        let distinct: std::collections::BTreeSet<&String> = short.iter().collect();
        assert_eq!(distinct.len(), short.len(), "{short:?}");
        assert!(short.iter().all(|letters| (2..=3).contains(&letters.len())), "{short:?}");
    }

    assert_eq!(initials("RequestVote"), "RV");
    assert_eq!(initials("Heartbeat"), "HEA");
    assert_eq!(initials("ok"), "OK");
    assert_eq!(initials("ELECTION"), "ELE");
    assert_eq!(initials("PING-REQ"), "PRQ");
}
