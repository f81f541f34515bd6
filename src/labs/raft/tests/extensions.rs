//! Tests of each rule of Raft's extensions, with quotations from the sources.

use faultline_kit::{Setup, VariantKind};
use faultline_play::{Limits, Script, run_script};
use faultline_sim::{Panel, Span, Value};
use faultline_testkit::played_script::{message_text, play_script, recipients, sets_timer};

/// Returns the start of a script with five servers, the given switches, and n1 as the leader of term 1.
fn five_server_script(switches: &str) -> String {
    format!(
        "lab raft seed=1 nodes=5 clients=0 {switches}\n1ms fire n1 election\n150ms expect leader n1\n+0ms "
    )
}

// ---- PreVote (dissertation §9.6) ----

/// "In the Pre-Vote algorithm, a candidate only increments its term if it first learns from a majority of
/// the cluster that they would be willing to grant the candidate their votes."
#[test]
fn pre_vote_prevents_term_increases_in_a_minority_partition() {
    let played = play_script(
        &five_server_script("pre_vote=on"),
        "partition n4 n5 | n1 n2 n3; +3s expect leader n1",
    );
    assert!(played.firings("n5", "start_pre_vote").len() > 5);
    assert!(played.firings("n5", "start_election").is_empty());
    assert_eq!(played.field("n5", "term"), Value::Number(1));
}

/// Servers grant a pre-vote only "if the candidate's log is sufficiently up-to-date" (dissertation §9.6).
#[test]
fn a_pre_vote_is_refused_if_the_candidate_log_is_behind() {
    let played = play_script(
        &five_server_script("pre_vote=on"),
        "partition n5 | n1 n2 n3 n4; +0ms command n1 put x 1; +100ms crash n1; +0ms heal n5 n2; \
         +160ms fire n5 election",
    );

    let (_, because) = played.first_firing("n2", "refuse_pre_vote_log_behind");
    assert_eq!(
        because,
        "n5's log is behind (it ends with entry 1 of term 1, and n2's ends with entry 2 of term 1)"
    );
}

/// A pre-vote is granted only if "the voters have not received heartbeats from a valid leader for at least a baseline
/// election timeout" (dissertation §9.6).
#[test]
fn pre_vote_is_refused_while_a_leader_is_active() {
    let played =
        play_script(&five_server_script("pre_vote=on"), "fire n5 election; +1s expect leader n1");
    for node in ["n1", "n2", "n3", "n4"] {
        assert_eq!(played.firings(node, "refuse_pre_vote_led").len(), 1, "{node}");
    }
    assert_eq!(played.field("n1", "term"), Value::Number(1));
}

/// Granting a pre-vote changes neither the server's vote, nor its term, nor its timer.
#[test]
fn granting_a_pre_vote_changes_no_state() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=0 pre_vote=on\n1ms fire n1 election\n",
        "+0ms fire n3 election; +1s expect agreed",
    );
    let (step, _) = played.first_firing("n2", "grant_pre_vote");
    assert!(!step.saved && !sets_timer(step, "election"), "{step:#?}");
    assert_eq!(played.firings("n2", "grant_pre_vote").len(), 2);
}

/// A server needs pre-votes "from a majority of the cluster". The new term starts with the reply that completes the
/// majority.
#[test]
fn an_election_starts_once_a_majority_grants_pre_votes() {
    let played = play_script(&five_server_script("pre_vote=on"), "crash n1; +2s expect agreed");
    let won: Vec<_> = played
        .steps
        .iter()
        .filter(|step| step.fired.iter().any(|firing| firing.rule == "start_election"))
        .filter(|step| step.index > played.steps_from("crash n1")[0].index)
        .collect();

    let rules: Vec<&str> = won[0].fired.iter().map(|firing| firing.rule).collect();
    assert_eq!(rules, ["count_pre_vote", "start_election"]);
    assert!(won[0].fired[0].because.split(", ").count() == 3, "{:?}", won[0].fired);
}

/// A late pre-vote for an earlier term does not count towards the pre-vote for a later term.
#[test]
fn a_pre_vote_reply_for_an_earlier_term_is_ignored() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=0 pre_vote=on\n0s cut n3 n2\n",
        "1ms fire n3 election; when sent PreVoteReply n1 n3: delay it 200ms; +30ms fire n1 election; \
         +60ms expect leader n1; +105ms fire n3 election; +15ms stop",
    );
    let (late, because) = played.first_firing("n3", "ignore_pre_vote");
    assert_eq!(because, "the answer is about term 1, and n3 is pre-candidate; its next term is 2");
    assert!(late.sent.is_empty() && late.changes.is_empty());
    assert!(played.firings("n3", "start_election").is_empty());
}

/// A reconnected server requests a pre-vote for a term that has already started. The refusal reports the current term.
#[test]
fn a_pre_vote_for_a_stale_term_is_refused() {
    let played = play_script(
        &five_server_script("pre_vote=on"),
        "partition n5 | n1 n2 n3 n4; +0ms crash n1; +2s expect agreed; \
         +0ms heal n5 n4; +0ms fire n5 election; +100ms stop",
    );
    let (step, because) = played.first_firing("n4", "refuse_pre_vote_stale");
    assert_eq!(because, "n5 asks about term 2, but the current term is 2");
    assert_eq!(message_text(step, "PreVoteReply"), "term 2, I would not vote for you in term 2");
}

// ---- CheckQuorum (dissertation §6.2, §4.2.3) ----

/// "A leader in Raft steps down if an election timeout elapses without a successful round of heartbeats
/// to a majority of its cluster" (§6.2).
#[test]
fn leader_without_a_quorum_steps_down_in_the_same_term() {
    let played = play_script(
        &five_server_script("check_quorum=on"),
        "partition n1 n2 | n3 n4 n5; +1s expect not leader n1",
    );
    let (step, because) = played.first_firing("n1", "resign");
    assert!(because.ends_with("(300 ms)"), "{because}");
    assert!(step.changes.iter().any(|it| it.field == "role" && it.new == "follower".into()));
    assert!(step.changes.iter().all(|it| it.field != "term"));
}

/// A leader does not step down if only a minority of the servers stops replying.
#[test]
fn a_leader_with_a_quorum_does_not_step_down() {
    let played = play_script(
        &five_server_script("check_quorum=on"),
        "partition n1 n2 n3 | n4 n5; +3s expect leader n1",
    );
    assert!(played.firings("n1", "resign").is_empty());
}

/// "If a server receives a RequestVote request within the minimum election timeout of hearing from a
/// current leader, it does not update its term or grant its vote" (§4.2.3).
#[test]
fn vote_requests_are_ignored_while_a_leader_is_active() {
    let played =
        play_script(&five_server_script("check_quorum=on"), "cut n1 n5; +2s expect leader n1");
    let (step, _) = played.first_firing("n2", "refuse_vote_led");
    assert!(step.sent.is_empty() && step.changes.is_empty() && !step.saved);
    assert_eq!(played.field("n2", "term"), Value::Number(1));
    assert!(matches!(played.field("n5", "term"), Value::Number(term) if term > 3));
}

/// A restarted server may have acknowledged a leader just before its crash, so it withholds its vote as if it had just
/// heard from a leader.
#[test]
fn server_refuses_to_vote_immediately_after_a_restart() {
    let played = play_script(
        &five_server_script("check_quorum=on"),
        "partition n1 n2 n3 | n4 n5; +160ms crash n4; +0ms restart n4; +1ms fire n5 election",
    );
    let (_, because) = played.first_firing("n4", "refuse_vote_led");
    assert!(because.starts_with("n4 started"), "{because}");
}

/// Even an election that the user triggers by firing the timer is postponed, because the server has just acknowledged
/// its leader.
#[test]
fn follower_starts_no_election_after_recent_leader_contact() {
    let played = play_script(
        &five_server_script("check_quorum=on"),
        "fire n3 election; +1s expect leader n1",
    );
    let (step, _) = played.first_firing("n3", "hold_election");
    assert!(step.sent.is_empty() && sets_timer(step, "election"));
}

// ---- Reads (dissertation §6.4) ----

/// Returns the start of a script with five servers and two clients. c1 first contacts n1, which is the leader.
fn five_server_script_with_clients(reads: &str) -> String {
    format!(
        "lab raft seed=1 nodes=5 clients=2 load=0 {reads}\n1ms fire n1 election\n150ms expect leader n1\n+0ms "
    )
}

fn scenario_script(id: &str) -> &'static str {
    crate::LAB.scenario(id).unwrap().script
}

/// "This approach is more efficient than committing read-only queries as new entries in the log."
#[test]
fn read_index_serves_reads_without_appending_log_entries() {
    let played = play_script(
        &five_server_script_with_clients("reads=read-index"),
        "command c1 put x 1; +200ms command c1 get x; +200ms expect nobody-waits",
    );
    assert_eq!(played.field("c1", "last answer"), Value::Text("get x → 1".into()));
    assert_eq!(played.field("n1", "last index"), Value::Number(2));
}

/// "The leader needs to make sure it has not been superseded by a newer leader …: it issues a new round
/// of heartbeats and waits for their acknowledgments from a majority of the cluster."
#[test]
fn read_index_waits_for_a_new_heartbeat_round() {
    let played = play_script(
        &five_server_script_with_clients("reads=read-index"),
        "command c1 put x 1; +200ms command c1 get x; +200ms expect nobody-waits",
    );
    let (asked, _) = played.first_firing("n1", "read_index");
    assert_eq!(recipients(asked, "Heartbeat"), ["n2", "n3", "n4", "n5"]);

    let (answered, _) = played.first_firing("n1", "answer_read");
    let acks = played.steps.iter().filter(|step| {
        step.index > asked.index && step.index <= answered.index && {
            let node = step.node.map(|node| node.to_string());
            node.as_deref() == Some("n1")
        }
    });
    assert!(acks.count() >= 2, "two followers and the leader are a majority");
}

/// ReadIndex writes nothing for a read, so the read does not wait for the disk.
#[test]
fn slow_disk_delays_log_based_reads_but_not_read_index() {
    let surprises = |reads: &str| {
        let text = scenario_script("read-index").replace("reads=read-index", reads);
        run_script(&text.parse().unwrap(), Limits::default()).unwrap().problems.len()
    };
    assert_eq!((surprises("reads=read-index"), surprises("reads=log")), (0, 1));
}

/// Without the confirmation round of ReadIndex, a deposed leader returns stale values.
#[test]
fn a_deposed_leader_without_read_index_returns_a_stale_value() {
    let script = scenario_script("old-value").parse().unwrap();
    assert!(run_script(&script, Limits::default()).unwrap().has_broken("linearizable"));
}

/// "If the leader has not yet marked an entry from its current term committed, it waits until it has done
/// so."
#[test]
fn new_leader_defers_reads_until_a_current_term_entry_commits() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=1 load=0 reads=read-index\n1ms fire n1 election\n",
        "when leader n1: partition n1 c1 | n2 n3; +0ms command c1 get x; +50ms heal all; \
         +500ms expect nobody-waits",
    );
    let (waits, _) = played.first_firing("n1", "read_waits");
    let (committed, _) = played.first_firing("n1", "commit");
    let (answered, _) = played.first_firing("n1", "answer_read");
    assert!(waits.index < committed.index && committed.index < answered.index);
}

/// "… the leader would then … reply to read-only queries without any communication" while the lease lasts
/// (§6.4.1).
#[test]
fn a_lease_read_needs_no_messages_between_servers() {
    let played = play_script(
        &five_server_script_with_clients("reads=lease check_quorum=on"),
        "command c1 put x 1; +200ms command c1 get x; +200ms expect nobody-waits",
    );
    let (step, because) = played.first_firing("n1", "answer_by_lease");
    assert_eq!(step.sent.len(), 1);
    assert_eq!(message_text(step, "ClientReply"), "#2 answer: 1");
    assert!(because.contains("no other leader can be elected"), "{because}");
}

/// "The lease … start + election timeout / clock drift bound" (§6.4.1). With 20% drift in either direction, a timeout
/// of 150 ms gives a lease of 100 ms.
#[test]
fn a_lease_expires_before_another_leader_can_be_elected() {
    let played = play_script(
        &five_server_script_with_clients("reads=lease check_quorum=on"),
        "partition n1 c1 | n2 n3 n4 n5 c2; +130ms command c1 get x; +60ms expect one-leader; +0ms stop",
    );
    let (step, because) = played.first_firing("n1", "lease_over");
    assert!(because.starts_with("its lease ended"), "{because}");
    assert!(recipients(step, "ClientReply").is_empty());
    let cut = played.steps_from("partition n1 c1 | n2 n3 n4 n5 c2")[0].time;
    assert!(step.time.since(cut) < Span::from_ms(150));
}

/// "The leader would … extend its lease to start + election timeout / clock drift bound", where start is the time at
/// which the round was sent, not the time at which it was acknowledged (§6.4.1).
#[test]
fn lease_starts_when_the_heartbeat_round_is_sent() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=0 reads=lease check_quorum=on latency_ms_min=30 latency_ms_max=30\n",
        "1ms fire n1 election; 175ms expect leader n1; +0ms stop",
    );
    let lease = played.scene.panels.iter().find(|panel| panel.title() == "leader's lease");
    let Some(Panel::Gauge { value, .. }) = lease else { panic!("there is a lease: {lease:?}") };
    // The round was sent at 111 ms and acknowledged at 171 ms. At 175 ms, 36 ms of the 100 ms lease remain.
    assert!((30_000..40_000).contains(value), "{value} µs");
}

/// A linearizability violation shows the offending operations with their start and end times: the write that was read,
/// the later write, and the read. Reads by other clients in between do not change the table.
#[test]
fn stale_read_report_lists_the_non_linearizable_operations() {
    let variant = crate::LAB.variant("stale-reads").unwrap();
    let text = variant.witnesses[0].script;
    let stale_read = "+500ms command c1 get x";
    assert!(text.contains(stale_read), "{text}");
    let others_read = "+500ms command c2 get x\n".repeat(6);
    assert_shows_non_linearizable_operations(text, "1.201 s");
    let text = text.replace(stale_read, &format!("{others_read}{stale_read}"));
    assert_shows_non_linearizable_operations(&text, "4.201 s");
}

fn assert_shows_non_linearizable_operations(text: &str, read_at: &str) {
    let mut script: Script = text.parse().unwrap();
    let panel = |script: &Script| {
        let outcome = run_script(script, Limits::default()).unwrap();
        let panels = outcome.scene().panels;
        let found = panels.into_iter().find(|it| it.title() == "non-linearizable operations");
        (found, outcome.violations)
    };

    assert_eq!(panel(&script), (None, Vec::new()), "nothing to explain");
    script.setup.set_variant("stale-reads").unwrap();
    let (shown, violations) = panel(&script);
    let rows = shown.expect("it is shown").table().rows;
    let words = |row: &Vec<Value>| row[..4].iter().map(Value::to_string).collect::<Vec<_>>();
    let shown: Vec<String> = rows.iter().map(|row| words(row).join(" ")).collect();
    let read = format!("c1 get 1 {read_at}");

    assert_eq!(shown, ["c1 put 1 done 0.101 s", "c2 put 2 done 0.701 s", read.as_str()]);
    // Each operation ended before the next one started.
    let order = [&rows[0][4], &rows[1][3], &rows[1][4], &rows[2][3]].map(Value::to_string);
    assert!(order.is_sorted(), "{order:?}");
    assert_eq!(violations[0].invariant, "linearizable");

    let why =
        "no order of the operations on x explains that c1's get answered 1: it could only answer 2";
    assert!(violations[0].why.to_string().starts_with(why), "{}", violations[0].why);
}

/// The linearizability check is abandoned for a key with too many concurrent operations. A panel lists such keys, so
/// that the user does not assume that their histories are linearizable.
#[test]
fn panel_lists_keys_no_longer_checked_for_linearizability() {
    let writes = |count| vec!["+0ms command n1 put x 1"; count].join("; ");
    let reported_key = |count| {
        let played = play_script(
            &five_server_script(""),
            &format!("partition n1 | n2 n3 n4 n5; {}; +0ms stop", writes(count)),
        );
        let panel = played.scene.panels.iter().find(|it| it.title().ends_with("no longer checked"));
        panel.map(|panel| panel.table().rows[0][0].to_string())
    };

    assert_eq!((reported_key(128), reported_key(129)), (None, Some("x".into())));
}

// ---- Conflict hint (Raft §5.3, last paragraphs) ----

/// "The protocol can be optimized to reduce the number of rejected AppendEntries RPCs. … One AppendEntries
/// RPC will be required for each term with conflicting entries, rather than one RPC per entry."
#[test]
fn a_conflict_hint_lets_the_leader_skip_whole_terms() {
    let script = crate::LAB.scenario("conflict-hint").unwrap().script;
    let steps = |rule, script: &str| play_script("", script.trim_end()).firings("n3", rule).len();
    let played = play_script("", script.trim_end());
    assert_eq!(
        played.first_firing("n3", "follow_hint").1,
        "n1's entry 7 is of term 1: next index 8 → 2"
    );

    let entry_by_entry = script
        .replace("conflict_hint=on", "conflict_hint=off")
        .replace("+1s expect all-committed", "+5s expect all-committed");
    assert_eq!((steps("follow_hint", script), steps("back_up", &entry_by_entry)), (1, 6));
}

// ---- Pipelining (dissertation §10.2.2) ----

/// Returns the start of a script with a high latency, one entry per message, and the given switches.
fn high_latency_script(switches: &str) -> String {
    format!(
        "lab raft seed=1 nodes=3 clients=0 batch_max=1 latency_ms_min=100 latency_ms_max=100 \
         election_ms_min=1000 election_ms_max=2000 heartbeat_ms=200 {switches}\n\
         1ms fire n1 election\n600ms expect leader n1\n+0ms "
    )
}

const FOUR_WRITES: &str = "command n1 put a 1; +0ms command n1 put b 2; +0ms command n1 put c 3; \
                           +0ms command n1 put d 4; ";

/// The leader "updates the next index to send immediately after sending the previous entry, rather than waiting for the
/// previous entry's acknowledgment". Four entries are committed in one round trip, instead of four round trips.
#[test]
fn pipelined_entries_are_committed_in_one_round_trip() {
    let commits = |pipeline: &str| {
        let played = play_script(
            &high_latency_script(pipeline),
            &format!("{FOUR_WRITES}+3s expect all-committed"),
        );
        let (accepted, _) = played.first_firing("n1", "accept_command");
        let (last, _) = played.firings("n1", "commit").pop().unwrap();
        last.time.since(accepted.time)
    };
    assert_eq!(commits("pipeline=on"), Span::from_ms(200));
    assert!(commits("pipeline=off") >= Span::from_ms(800));
}

/// Like etcd's `MaxInflightMsgs`, the window limits the entries in flight.
#[test]
fn pipeline_window_limits_the_entries_in_flight() {
    let played = play_script(
        &high_latency_script("pipeline=on window=3"),
        &format!("{FOUR_WRITES}+2s expect all-committed"),
    );
    let (_, because) = played.first_firing("n1", "window_full");
    assert_eq!(because, "n2 has not acknowledged entry 2, and 3 entries are in flight");
}

/// "If the AppendEntries consistency check fails, the leader may decrement the next index even further."
#[test]
fn pipelined_entries_after_a_gap_are_rejected_and_resent() {
    let played = play_script(
        &high_latency_script("pipeline=on"),
        &format!(
            "command n1 put x 0; when sent AppendEntries n1 n2: drop it; +0ms {FOUR_WRITES}\
             +3s expect all-committed"
        ),
    );

    assert!(played.first_firing("n2", "refuse_gap").1.contains("ends with entry 1 of term 1"));
    assert_eq!(
        played.first_firing("n1", "back_up").1,
        "n2 does not have the leader's entry 2: next index 7 → 2"
    );
}

// ---- Leadership transfer (dissertation §3.10) ----

/// "1. The prior leader stops accepting new client requests. 2. [It] fully updates the target server's log
/// to match its own … 3. [It] sends a TimeoutNow request to the target server."
#[test]
fn transfer_target_catches_up_before_receiving_the_timeout_now_message() {
    let played = play_script(
        &five_server_script("transfer=on"),
        "partition n2 | n1 n3 n4 n5; +0ms command n1 put x 1; +100ms heal all; \
         +0ms command n1 transfer n2; +10ms command n1 put x 2; +300ms expect leader n2",
    );
    assert!(played.first_firing("n1", "hold_during_transfer").0.sent.is_empty());

    let (told, because) = played.first_firing("n1", "send_timeout_now");
    assert_eq!(because, "n2's log matches up to entry 2");
    let (took, _) = played.first_firing("n2", "take_over");
    assert!(took.time.since(told.time) <= Span::from_ms(15));
}

/// "This request has the same effect as the target server's election timer firing". The target does not wait for a
/// timeout, and servers vote even though they hear from the old leader (§4.2.3).
#[test]
fn leadership_transfer_bypasses_pre_vote_and_check_quorum() {
    let played = play_script(
        &five_server_script("transfer=on pre_vote=on check_quorum=on"),
        "command n1 transfer n4; +100ms expect leader n4",
    );
    assert!(played.firings("n4", "start_pre_vote").is_empty());
    let (started, _) = played.first_firing("n1", "start_transfer");
    let (elected, _) = played.first_firing("n4", "become_leader");
    assert!(elected.time.since(started.time) <= Span::from_ms(60));
}

/// "If leadership transfer does not complete after about an election timeout, the prior leader aborts the
/// transfer and resumes accepting client requests."
#[test]
fn leadership_transfer_to_a_crashed_server_is_aborted() {
    let played = play_script(
        &five_server_script("transfer=on"),
        "crash n2; +0ms command n1 transfer n2; +100ms command n1 put x 1; +400ms command n1 put x 2; \
         +200ms expect leader n1",
    );
    assert_eq!(played.firings("n1", "abort_transfer").len(), 1);
    assert_eq!(played.firings("n1", "hold_during_transfer").len(), 1);
    assert!(played.firings("n3", "apply").iter().any(|(_, why)| why.contains("put x 2")));
}

/// TimeoutNow carries a term like every message (§5.1), and is ignored if that term is outdated.
#[test]
fn a_timeout_now_message_from_a_stale_term_is_ignored() {
    let played = play_script(
        &five_server_script("transfer=on"),
        "command n1 transfer n2; when sent TimeoutNow n1 n2: delay it 80ms; +0ms fire n3 election; \
         +60ms expect leader n3; +200ms expect leader n3",
    );
    let (late, because) = played.first_firing("n2", "ignore_timeout_now");
    assert!(because.contains("term 1") && late.sent.is_empty(), "{because}");
    assert!(played.firings("n2", "take_over").is_empty());
}

/// A leader stops using its lease once it has sent TimeoutNow, because §6.4.1 assumes that no election starts early.
#[test]
fn leadership_transfer_revokes_the_leader_lease() {
    let played = play_script(
        &five_server_script_with_clients("reads=lease check_quorum=on transfer=on"),
        "command n1 transfer n2; when sent TimeoutNow n1 n2: drop it; +400ms command c1 get x; \
         +200ms expect nobody-waits",
    );
    assert_eq!(played.first_firing("n1", "lease_over").1, "it has no lease");
    assert!(played.firings("n1", "answer_by_lease").is_empty());
}

/// The transfer target would not be elected if its log lacked the newest configuration.
#[test]
fn leadership_transfer_is_refused_during_a_membership_change() {
    let played = play_script(
        &five_server_script("transfer=on membership=single spares=1 check_quorum=on"),
        "crash n5; +0ms command n1 add n5; +50ms command n1 transfer n2",
    );
    let why = played.first_firing("n1", "refuse_order").1;
    assert_eq!(why, "a membership change must be committed first");
}

/// A server refuses an administrative command, and gives the reason, if the server is not the leader or the command is
/// invalid.
#[test]
fn invalid_admin_commands_are_refused() {
    let played = play_script(
        &five_server_script("transfer=on"),
        "command n2 transfer n3; +0ms command n1 transfer n1; +0ms command n1 transfer n9",
    );
    let why =
        |node| played.firings(node, "refuse_order").into_iter().map(|it| it.1).collect::<Vec<_>>();

    assert_eq!(why("n2"), ["it is follower in term 1, not the leader"]);
    assert_eq!(why("n1"), ["it already leads", "n9 has no vote"]);
    let off = play_script(&five_server_script(""), "command n1 transfer n2");
    assert!(
        off.first_firing("n1", "refuse_order").1.ends_with("leadership transfer is switched off")
    );
}

// ---- Mutations ----

/// Each extension is enabled in the witness script of at least one mutation (a variant with a deliberate bug).
#[test]
fn each_extension_is_exercised_by_a_mutation_witness() {
    let lab = &crate::LAB;
    let mutations = lab.variants.iter().filter(|it| it.kind == VariantKind::Mutation);
    let witnesses = mutations.flat_map(|variant| variant.witnesses);
    let setups: Vec<Setup> =
        witnesses.map(|it| it.script.parse::<Script>().unwrap().setup).collect();
    assert!(setups.len() >= 14, "{}", setups.len());

    for extension in
        ["pre_vote", "check_quorum", "transfer", "conflict_hint", "pipeline", "snapshots"]
    {
        assert!(setups.iter().any(|it| it.param(extension) == 1), "{extension} is never broken");
    }

    for choice in ["membership", "reads"] {
        for value in 0..3 {
            assert!(setups.iter().any(|it| it.param(choice) == value), "{choice} {value}");
        }
    }
}
