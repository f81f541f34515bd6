//! Tests of each rule for snapshots and membership changes, with quotations from the sources, and tests with 25
//! servers.

use faultline_diagrams::{NodeCard, tag};
use faultline_kit::Setup;
use faultline_play::analysis::search::{Attack, attack, heal_everything, run_until};
use faultline_play::explain::names::words::{format_kind, node_name};
use faultline_sim::{Condition, Panel, Span, Value};
use faultline_testkit::played_script::{PlayedScript, message_text, play_script, recipients};

// ---- Snapshots (Raft §7, Figure 13; dissertation §5) ----

/// Three servers that take a snapshot every three entries. n1 is the leader.
const THREE_SERVERS_WITH_SNAPSHOTS: &str = "lab raft seed=1 nodes=3 clients=0 snapshots=on snapshot_every=3 chunk_items=1\n\
                          1ms fire n1 election\n150ms expect leader n1\n+0ms ";

/// Script lines that make four writes while n3 is down, so that n3 later needs entries that have been compacted.
const WRITES_WHILE_N3_IS_DOWN: &str = "crash n3; +0ms command n1 put a 1; +0ms command n1 put b 2; +0ms command n1 put c 3; \
                       +0ms command n1 put d 4; +200ms restart n3; ";

/// "Once a server completes writing a snapshot, it may delete all log entries up through the last included
/// index."
#[test]
fn taking_a_snapshot_compacts_the_covered_log_entries() {
    let played = play_script(
        THREE_SERVERS_WITH_SNAPSHOTS,
        "command n1 put a 1; +0ms command n1 put b 2; +200ms command n1 put c 3",
    );
    let (step, because) = played.first_firing("n1", "take_snapshot");
    assert_eq!(because, "3 items of state replace entries 1 to 3");
    assert!(step.saved);

    let node = played.scene.nodes.iter().find(|it| it.id.to_string() == "n1").unwrap();
    let first = node.panels.iter().find_map(|panel| match panel {
        Panel::Log { first, .. } => Some(*first),
        _ => None,
    });
    assert_eq!(first, Some(4));
}

/// "[A restarted server] resets its state machine using snapshot contents."
#[test]
fn restarted_server_resumes_from_the_saved_snapshot() {
    let played = play_script(
        THREE_SERVERS_WITH_SNAPSHOTS,
        "command n1 put a 1; +0ms command n1 put b 2; +200ms crash n2; +0ms restart n2; +0ms stop",
    );
    assert_eq!(played.field("n2", "applied"), Value::Number(3));
}

/// Sessions are part of a snapshot (dissertation §6.3), so a request applied before the snapshot is not applied again.
#[test]
fn a_snapshot_preserves_client_sessions() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=1 load=0 snapshots=on snapshot_every=2 client_timeout_ms=400\n\
         1ms fire n1 election\n150ms expect leader n1\n+0ms ",
        "command c1 put x 1; when sent ClientReply n1 c1: drop it; +0ms crash n1; \
         +50ms restart n1; +0ms fire n1 election; +2s expect nobody-waits",
    );
    assert!(!played.firings("n1", "take_snapshot").is_empty());
    assert_eq!(played.first_firing("n1", "answer_repeat").1, "c1#1 has already taken effect");
}

/// "The leader must … send snapshots to followers that lag behind … when the leader has already discarded the next log
/// entry that it needs to send to a follower". The chunks are sent in order.
#[test]
fn follower_missing_compacted_entries_receives_a_chunked_snapshot() {
    let played = play_script(
        THREE_SERVERS_WITH_SNAPSHOTS,
        &format!("{WRITES_WHILE_N3_IS_DOWN}+1s expect all-committed"),
    );
    let (chunk, _) = played.first_firing("n1", "send_chunk");
    assert_eq!(recipients(chunk, "InstallSnapshot"), ["n3"]);

    let taken: Vec<&str> = played.firings("n3", "take_chunk").into_iter().map(|it| it.1).collect();
    assert_eq!(taken[0], "1 of 3 items have arrived for the snapshot up to 3 of term 1");
    assert_eq!(taken.len(), 3);

    let (_, because) = played.first_firing("n3", "install_snapshot");
    assert!(because.contains("the whole log, which ended with entry 1"), "{because}");
    let (arrived, because) = played.first_firing("n1", "snapshot_arrived");
    assert_eq!((because, arrived.sent.len()), ("n3's log matches up to entry 3", 1));
    assert_eq!(played.field("n3", "applied"), Value::Number(5));
}

#[test]
fn snapshot_chunk_label_shows_transfer_progress() {
    let played = play_script(
        THREE_SERVERS_WITH_SNAPSHOTS,
        &format!("{WRITES_WHILE_N3_IS_DOWN}when sent InstallSnapshot n1 n3: stop"),
    );
    let chunk = played.scene.messages.iter().find(|it| it.message.kind == "InstallSnapshot");
    let message = &chunk.expect("it is in flight").message;
    assert_eq!((tag(message), format_kind(message)), ("1/3".into(), "InstallSnapshot 1/3".into()));
}

/// Figure 13, steps 2 to 4: the offset reveals a lost, duplicated or reordered chunk.
#[test]
fn snapshot_transfer_tolerates_lost_duplicated_and_delayed_chunks() {
    let played = play_script(
        THREE_SERVERS_WITH_SNAPSHOTS,
        &format!(
            "{WRITES_WHILE_N3_IS_DOWN}when sent InstallSnapshot n1 n3: drop it; when sent InstallSnapshot n1 n3: duplicate it; \
             when sent InstallSnapshotReply n3 n1: duplicate it; when sent InstallSnapshot n1 n3: delay it 120ms; \
             +2s expect all-committed"
        ),
    );
    assert!(!played.firings("n3", "refuse_chunk").is_empty());
    assert_eq!(played.firings("n3", "install_snapshot").len(), 1);
}

/// "Reply immediately if term < currentTerm" (Figure 13, 1). Here a chunk is delayed until the next term.
#[test]
fn a_chunk_from_a_stale_leader_is_rejected() {
    let played = play_script(
        THREE_SERVERS_WITH_SNAPSHOTS,
        &format!(
            "{WRITES_WHILE_N3_IS_DOWN}when sent InstallSnapshot n1 n3: delay it 120ms; +0ms fire n2 election; \
             +2s expect leader n2"
        ),
    );

    let (step, because) = played.first_firing("n3", "refuse_append_stale_term");
    assert_eq!(because, "n1 is in term 1, but the current term is 2");
    assert_eq!(
        message_text(step, "InstallSnapshotReply"),
        "term 2, I have 0 items of the snapshot up to 3"
    );
    assert!(step.changes.is_empty() && !step.saved);
}

/// "If existing log entry has same index and term as snapshot's last included entry, retain log entries following it"
/// (Figure 13, 6). Here n3 has all entries, and only n3's replies to the leader were lost.
#[test]
fn installing_a_snapshot_retains_later_log_entries() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=0 snapshots=on snapshot_every=3 chunk_items=64 latency_ms_min=10 \
         latency_ms_max=10\n1ms fire n1 election\n225ms ",
        "cut n3 n1; +0ms command n1 put a 1; +0ms command n1 put b 2; +0ms command n1 put c 3; \
         +100ms heal all; +1s expect all-committed",
    );

    let (installed, because) = played.first_firing("n3", "install_snapshot");
    assert_eq!(because, "it replaces the entries up to 3 of term 1; later ones stay");
    assert!(installed.changes.iter().all(|change| change.field != "last index"));
    assert_eq!(played.first_firing("n3", "already_there").1, "its log has entry 4 already");
    assert_eq!(played.field("n3", "applied"), Value::Number(4));
}

/// "If instead the follower receives a snapshot that describes a prefix of its log …, then log entries
/// covered by the snapshot are deleted but entries following the snapshot are still valid and must be
/// retained."
#[test]
fn already_installed_snapshot_is_ignored() {
    let played = play_script(
        THREE_SERVERS_WITH_SNAPSHOTS,
        &format!(
            "{WRITES_WHILE_N3_IS_DOWN}when sent InstallSnapshot n1 n3: duplicate it; \
                  every sent InstallSnapshot n1 n3: duplicate it; +2s expect all-committed"
        ),
    );

    let applied = played.firings("n3", "install_snapshot")[0].0.index;
    let known = played.firings("n3", "snapshot_known");
    assert!(known.iter().all(|(step, _)| step.index > applied && step.changes.is_empty()));
    assert!(!known.is_empty());
}

/// "The leader must … send snapshots to followers that lag behind". Transfers are independent, so a follower that is
/// down does not block the others.
#[test]
fn crashed_follower_does_not_block_snapshot_transfer_to_other_followers() {
    let played = play_script(
        "lab raft seed=1 nodes=5 clients=0 snapshots=on snapshot_every=1\n1ms fire n1 election\n300ms ",
        "crash n5; +0ms command n1 put a 1; +200ms crash n4; +0ms command n1 put b 2; \
         +200ms command n1 put c 3; +200ms restart n4; +1s expect all-committed",
    );
    assert!(!played.firings("n4", "install_snapshot").is_empty());
}

/// Compacted entries are committed, so every later leader has them (§5.4). A follower must not reject entries just
/// because it has compacted the entry that precedes them.
#[test]
fn compacted_entries_pass_the_consistency_check() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=0 snapshots=on snapshot_every=1000 latency_ms_min=10 \
         latency_ms_max=10\n1ms fire n1 election\n225ms ",
        "cut n3 n1; +0ms command n1 put a 1; +25ms set snapshot_every 1; +50ms heal all; +0ms crash n2; \
         +0ms command n1 put b 2; +1s expect all-committed",
    );
    assert!(played.firings("n3", "refuse_gap").is_empty());
}

/// A new leader's snapshot may end at a lower index than the snapshot that the follower has partially received.
#[test]
fn snapshot_from_a_new_leader_replaces_a_partially_received_snapshot() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=0 snapshots=on snapshot_every=3 chunk_items=1 latency_ms_min=10 \
         latency_ms_max=10 heartbeat_ms=200 election_ms_min=1000 election_ms_max=2000\n\
         1ms fire n1 election\n100ms ",
        "crash n3; +0ms command n1 put a 1; +0ms command n1 put b 2; +30ms command n1 put c 3; \
         +30ms command n1 put d 4; +0ms command n1 put e 5; +25ms cut n1 n2; +0ms restart n3; \
         when sent InstallSnapshotReply n3 n1: crash n1; +0ms fire n2 election; +2s expect all-committed",
    );

    let taken = played.firings("n3", "take_chunk");
    let of: Vec<&str> = taken.iter().map(|(_, why)| why.split(" up to ").nth(1).unwrap()).collect();
    assert_eq!((of[0], of[1]), ("6 of term 1", "3 of term 1"), "{taken:#?}");
}

// ---- Membership changes (Raft §6; dissertation §4) ----

/// Returns the start of a script with `voters` voters, two spare servers, and n1 as the leader.
fn cluster_script(voters: u8, membership: &str) -> String {
    format!(
        "lab raft seed=1 nodes={} spares=2 clients=0 check_quorum=on membership={membership}\n\
         1ms fire n1 election\n200ms expect leader n1\n+0ms ",
        voters + 2
    )
}

fn membership_statuses(played: &PlayedScript) -> Vec<String> {
    let panel = played.scene.panels.iter().find(|panel| panel.title() == "cluster").unwrap();
    panel.table().rows.iter().map(|row| format!("{} {}", row[0], row[1])).collect()
}

/// Returns the configuration in the log of the server with this number.
fn configuration_in_log(played: &PlayedScript, server: usize) -> String {
    let panel = played.scene.panels.iter().find(|panel| panel.title() == "cluster").unwrap();
    panel.table().rows[server - 1][2].to_string()
}

/// "A server always uses the latest configuration in its log, regardless of whether the entry is committed"
/// (§6).
#[test]
fn configuration_takes_effect_on_append_before_commit() {
    let played = play_script(
        &cluster_script(3, "single"),
        "command n1 learn n4; +200ms partition n1 | n2 n3 n4 n5; +0ms command n1 add n4; +50ms stop",
    );
    assert_eq!(
        membership_statuses(&played),
        ["n1 votes", "n2 votes", "n3 votes", "n4 votes", "n5 outside"]
    );
    assert_eq!(played.field("n1", "committed"), Value::Number(2));
}

/// "A log entry for a configuration change can be removed (if leadership changes); in this case, a server must
/// be prepared to fall back to the previous configuration in its log" (dissertation §4.1).
#[test]
fn truncating_a_configuration_entry_restores_the_previous_configuration() {
    let played = play_script(
        &cluster_script(3, "single"),
        "partition n1 | n2 n3; +0ms command n1 remove n3; when not leader n1: heal all; \
         +1s expect all-committed",
    );

    assert_eq!(
        played.first_firing("n1", "append_members").1,
        "the cluster is n1, n2 from now on (entry 2)"
    );
    assert!(
        played
            .first_firing("n1", "truncate_conflict")
            .1
            .starts_with("the leader does not have entry 2")
    );

    assert_eq!(configuration_in_log(&played, 1), "n1, n2, n3");
}

/// "Reset state machine using snapshot contents (and load snapshot's cluster configuration)" (Figure 13, 8). Here n3
/// never receives the entry that made n4 a learner.
#[test]
fn a_snapshot_includes_the_configuration() {
    let start =
        cluster_script(3, "single").replace("clients=0", "clients=0 snapshots=on snapshot_every=3");
    let played = play_script(
        &start,
        "crash n3; +0ms command n1 learn n4; +50ms command n1 put a 1; +50ms restart n3; \
         +1s expect all-committed",
    );

    let (_, because) = played.first_firing("n3", "install_snapshot");
    assert!(because.contains("the whole log, which ended with entry 1"), "{because}");
    assert_eq!(configuration_in_log(&played, 3), "n1, n2, n3, learning: n4");
}

/// "New servers join the cluster as non-voting members (the leader replicates log entries to them, but they
/// are not considered for majorities)" (§6; dissertation §4.2.1).
#[test]
fn new_server_catches_up_before_becoming_a_voter() {
    let played =
        play_script(&cluster_script(3, "single"), "command n1 add n4; +300ms expect leader n1");
    let appended: Vec<&str> =
        played.firings("n1", "append_members").into_iter().map(|it| it.1).collect();
    assert!(appended[0].contains("n1, n2, n3, learning: n4 from"), "{appended:?}");
    assert!(appended[1].contains("n1, n2, n3, n4 from"), "{appended:?}");
    let (caught_up, _) = played.first_firing("n1", "caught_up");
    assert!(caught_up.index <= played.firings("n1", "append_members")[1].0.index);
}

/// "The replication of entries to the new server is split into rounds. … If the last round lasts less than
/// an election timeout, then the leader adds the new server" (dissertation §4.2.1).
#[test]
fn a_slow_new_server_gets_another_catch_up_round() {
    let played = play_script(
        &cluster_script(3, "single"),
        "link n1 n4 latency=170ms; +0ms command n1 add n4; +100ms command n1 put x 1; \
         +240ms command n1 put x 2; +60ms link n1 n4 latency=5ms; +1s expect leader n1",
    );

    let (slow, because) = played.first_firing("n1", "catch_up_round");
    assert!(because.starts_with("round 1 took "), "{because}");
    let (quick, because) = played.first_firing("n1", "caught_up");
    assert!(because.starts_with("n4 caught up in round 2"), "{because}");
    assert!(
        played.first_firing("n1", "catch_up_first").0.index < slow.index
            && slow.index < quick.index
    );
}

/// A new server that has the whole log has caught up, however long its round took.
#[test]
fn slow_new_server_becomes_a_voter_once_fully_caught_up() {
    let played = play_script(
        &cluster_script(3, "single"),
        "link n1 n4 latency=170ms; +0ms command n1 add n4; +100ms command n1 put x 1; \
         +1s expect leader n1",
    );
    let (_, because) = played.first_firing("n1", "caught_up");
    assert!(because.starts_with("n4 caught up in round 1"), "{because}");
    assert_eq!(membership_statuses(&played)[3], "n4 votes");
}

/// "If the new server is unavailable … [the leader] should abort the change" (dissertation §4.2.1).
#[test]
fn membership_change_is_aborted_if_the_new_server_is_down() {
    let played = play_script(
        &cluster_script(3, "single"),
        "crash n4; +0ms command n1 add n4; +4s expect leader n1; +0ms command n1 put x 1; \
         +200ms expect leader n1",
    );
    assert_eq!(played.firings("n1", "give_up_change").len(), 1);
    assert_eq!(membership_statuses(&played)[3], "n4 learns");
}

/// "Only one server can be added or removed from the cluster at a time" (§4.1). A pending change is relative to the
/// current cluster, so no other change may intervene. In this script, the intervening changes would have allowed two
/// disjoint majorities among six servers.
#[test]
fn other_membership_changes_are_refused_while_a_new_server_catches_up() {
    let played = play_script(
        "lab raft seed=1 nodes=6 spares=1 clients=0 membership=single pre_vote=on\n1ms fire n1 election\n",
        "300ms pause n6; +0ms command n1 add n6; +100ms command n1 remove n2; +100ms command n1 remove n3; \
         +100ms partition n1 n2 n3 n6 | n4 n5; +0ms resume n6; +2s stop",
    );
    let why: Vec<&str> = played.firings("n1", "refuse_order").into_iter().map(|it| it.1).collect();
    assert_eq!(why.len(), 2);
    assert_eq!(why[0], "n6 must first catch up, or be removed again");
    assert_eq!(membership_statuses(&played)[5], "n6 votes");
}

/// If an unreachable new server could not be removed, it would block all membership changes until its addition is
/// aborted.
#[test]
fn new_server_can_be_removed_during_catch_up() {
    let played = play_script(
        &cluster_script(3, "single"),
        "crash n4; +0ms command n1 add n4; +100ms command n1 remove n4; +100ms command n1 add n5; \
         +1s restart n4; +1s expect leader n1",
    );
    assert_eq!(played.first_firing("n1", "give_up_change").1, "`remove n4` withdraws it");
    assert_eq!(membership_statuses(&played)[3..], ["n4 outside", "n5 votes"]);
}

/// "Only one server can be added or removed from the cluster at a time" (dissertation §4.1).
#[test]
fn single_server_mode_refuses_concurrent_and_multi_server_changes() {
    let played = play_script(
        &cluster_script(3, "single"),
        "command n1 voters n1 n2; +0ms command n1 remove n2; +200ms command n1 voters n1 n2 n3; \
         +0ms command n1 remove n7; +200ms expect leader n1",
    );
    let why: Vec<&str> = played.firings("n1", "refuse_order").into_iter().map(|it| it.1).collect();
    assert!(why[0].contains("is not committed yet"), "{why:?}");
    let two = play_script(&cluster_script(3, "single"), "command n1 voters n1 n4 n5");
    assert!(two.first_firing("n1", "refuse_order").1.contains("change one at a time"));
}

/// "A leader … must [not] append a new configuration entry until it has committed an entry from its current
/// term" (Ongaro on raft-dev, 2015).
#[test]
fn leader_refuses_membership_changes_until_a_current_term_entry_commits() {
    let played = play_script(
        "lab raft seed=1 nodes=5 spares=2 clients=0 check_quorum=on membership=single\n1ms fire n1 election\n",
        "when leader n1: command n1 remove n3; +300ms expect leader n1",
    );
    assert!(
        played
            .first_firing("n1", "refuse_order")
            .1
            .ends_with("no entry of term 1 is committed yet")
    );
}

/// "Once Cold,new has been committed, neither Cold nor Cnew can make decisions without approval of the
/// other, [and] it is now safe for the leader to create a log entry describing Cnew" (§6).
#[test]
fn joint_consensus_commits_the_joint_then_the_new_configuration() {
    let played =
        play_script(&cluster_script(3, "joint"), "command n1 voters n3 n4 n5; +2s expect agreed");
    let appended: Vec<&str> =
        played.firings("n1", "append_members").into_iter().map(|it| it.1).collect();
    assert!(appended[1].contains("n3, n4, n5 (before: n1, n2, n3)"), "{appended:?}");
    assert!(appended[2].contains("n3, n4, n5 from"), "{appended:?}");
    assert_eq!(played.firings("n1", "leave_joint").len(), 1);
}

/// "Agreement requires separate majorities from both the old and new configurations" (§6).
#[test]
fn in_a_joint_configuration_the_new_servers_cannot_commit_alone() {
    let played = play_script(
        &cluster_script(3, "joint"),
        "command n1 learn n4; +100ms command n1 learn n5; +200ms partition n1 n4 n5 | n2 n3; \
         +0ms command n1 voters n1 n4 n5; +100ms stop",
    );
    assert_eq!(played.field("n1", "last index"), Value::Number(4));
    assert_eq!(played.field("n1", "committed"), Value::Number(3));
}

/// The page shows both majorities of a joint configuration, and labels each node as a member of the old configuration,
/// the new configuration, or both.
#[test]
fn joint_configuration_display_distinguishes_old_and_new_voters() {
    let played = play_script(
        &cluster_script(3, "joint"),
        "command n1 learn n4; +100ms command n1 learn n5; +200ms partition n1 n4 n5 | n2 n3; \
         +0ms command n1 voters n1 n4 n5; +100ms stop",
    );

    let card = |node| NodeCard::new(&played.scene, node);
    let halves: Vec<_> = played.scene.nodes.iter().map(|node| card(node).half.unwrap()).collect();
    assert_eq!(halves, ["both", "old", "old", "new", "new"]);

    let panel = played.scene.panels.iter().find(|panel| panel.title() == "majority").unwrap();
    let rows: Vec<String> = panel.table().rows.iter().map(|row| format_row(row)).collect();
    assert_eq!(rows, ["old | n1, n2, n3 | 2 of 3 | n1", "new | n1, n4, n5 | 2 of 3 | n1, n4, n5"]);
    let (_, because) = played.firings("n1", "wait_for_majority").pop().unwrap();
    assert!(because.ends_with("2 of n1, n2, n3 and 2 of n1, n4, n5 are needed"), "{because}");
}

fn format_row(row: &[Value]) -> String {
    row.iter().map(Value::to_string).collect::<Vec<_>>().join(" | ")
}

/// Voters, learners and non-members are distinguished by text on the stage and for screen readers.
#[test]
fn node_labels_show_membership_status() {
    let played = play_script(&cluster_script(3, "single"), "command n1 learn n4; +100ms stop");
    let labels = |number: usize| {
        let node = &played.scene.nodes[number - 1];
        (NodeCard::new(&played.scene, node).role, node_name(&played.scene, node))
    };
    assert_eq!(labels(1), ("leader".into(), "n1, leader, term 1, votes, up".into()));
    assert_eq!(labels(4), ("learner".into(), "n4, follower, term 1, learns, up".into()));
    assert_eq!(labels(5), ("outside".into(), "n5, follower, term 0, outside, up".into()));

    let fixed = play_script("lab raft seed=1 nodes=3 clients=0\n", "50ms stop");
    assert!(
        fixed.scene.nodes.iter().all(|node| node.standing.is_none()),
        "a fixed cluster shows no membership"
    );
}

/// "The cluster leader may not be part of the new configuration. In this case, the leader steps down …
/// once it has committed the Cnew log entry" (§6), and is "managing a cluster that does not include itself".
#[test]
fn removed_leader_steps_down_once_the_removal_is_committed() {
    let played = play_script(
        &cluster_script(3, "single"),
        "command n1 remove n1; +1s expect agreed; +0ms expect not leader n1",
    );
    let (asked, _) = played.first_firing("n1", "append_members");
    let (gone, because) = played.first_firing("n1", "step_down_removed");

    assert!(
        asked.index < gone.index && because.contains("no longer in the cluster (n2, n3)"),
        "{because}"
    );
    assert!(gone.fired.iter().any(|it| it.rule == "commit"));
}

/// "A server that is not part of its own latest configuration should still start new elections, as it might still be
/// needed until the Cnew entry is committed" (dissertation §4.2.2). Here n2 cannot win, because its log is behind.
#[test]
fn removed_server_can_be_elected_until_the_removal_is_committed() {
    let played = play_script(
        &cluster_script(2, "single"),
        "cut n1 n2; +0ms command n1 remove n1; +0ms crash n1; +0ms heal all; +0ms restart n1; \
         when leader n2: expect agreed",
    );
    assert!(!played.firings("n1", "refuse_vote_log_behind").is_empty());
    assert_eq!(played.firings("n1", "become_leader").len(), 2);
    assert_eq!(
        played.first_firing("n1", "step_down_removed").1,
        "it is no longer in the cluster (n2)"
    );
}

/// "Removed servers (those not in Cnew) can disrupt the cluster. … To prevent this problem, servers disregard
/// RequestVote RPCs when they believe a current leader exists" (§6).
#[test]
fn a_removed_server_does_not_disrupt_the_cluster() {
    let played = play_script(
        &cluster_script(4, "single"),
        "cut n1 n4; +0ms command n1 remove n4; +3s expect leader n1; +0ms expect first-leader",
    );
    assert!(played.firings("n4", "start_election").len() > 5);
    assert!(played.firings("n2", "refuse_vote_led").len() > 5);
}

/// Learners and non-members do not start elections.
#[test]
fn non_voters_do_not_start_elections() {
    let played = play_script(
        &cluster_script(3, "single"),
        "command n1 learn n4; +200ms crash n1; +0ms crash n2; +0ms crash n3; +2s expect no-leader",
    );
    assert!(!played.firings("n4", "no_vote").is_empty());
    assert!(played.firings("n4", "start_election").is_empty());
}

/// A setup with membership changes is refused unless CheckQuorum or PreVote protects the cluster from removed servers.
/// The error message says how to fix the setup.
#[test]
fn membership_changes_require_check_quorum_or_pre_vote() {
    let mut setup = Setup::new(&crate::LAB, 1);
    setup.set_param("membership", 1).unwrap();
    let error = setup.start().err().unwrap();
    assert!(error.contains("check_quorum=on or pre_vote=on"), "{error}");
}

// ---- Scale ----

/// With 25 voters, twelve may be down, because thirteen are a majority.
#[test]
fn cluster_of_25_voters_makes_progress_with_12_crashed() {
    let crashes: Vec<String> = (14..=25).map(|number| format!("+0ms crash n{number}")).collect();
    let played = play_script(
        "lab raft seed=1 nodes=25 clients=2 pipeline=on pre_vote=on\n1s expect agreed\n",
        &format!("{}; +3s expect agreed; +1s expect agreed", crashes.join("; ")),
    );

    let committed = played
        .scene
        .nodes
        .iter()
        .filter(|it| it.condition == Condition::Up && it.view.role == "leader")
        .map(|leader| {
            let field = leader.view.fields.iter().find(|it| it.name == "committed").unwrap();
            field.value.clone()
        });

    let committed: Vec<Value> = committed.collect();
    assert!(matches!(committed[..], [Value::Number(index)] if index > 5), "{committed:?}");
}

#[test]
fn cluster_of_25_voters_stays_safe_under_random_faults() {
    for seed in 0..3 {
        let mut setup = Setup::new(&crate::LAB, seed);
        setup.set_param("nodes", 25).unwrap();
        let plan = Attack { time: Span::from_secs(4), pace: Span::from_ms(30), wipe: false };
        let attacked = attack(&setup, seed, plan).unwrap();
        let mut run = attacked.run;
        heal_everything(&mut *run, &setup);

        let end = run.now() + Span::from_secs(20);
        run_until(&mut *run, end);
        assert_eq!(run.violations(), [], "{setup}");
        assert_eq!(run.holds("agreed"), Some(true), "{setup}");
    }
}
