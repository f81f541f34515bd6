//! One test for each instruction in Figure 2 of the Raft paper (Ongaro and Ousterhout 2014), and for the rules of §5
//! and §8 that appear only in the text.

use faultline_sim::{Cause, Input, Span, Step, Value};
use faultline_testkit::played_script::{message_text, play_script, recipients, sets_timer};

use super::{FIVE_SERVERS, THREE_SERVERS};

// ---- State ----

/// "Persistent state on all servers (updated on stable storage before responding to RPCs)."
#[test]
fn term_vote_and_log_are_saved_before_messages_are_sent() {
    let played = play_script(
        THREE_SERVERS,
        "command n1 put x 1; +100ms crash n2; +0ms restart n2; +0ms stop",
    );
    for step in &played.steps {
        let promises = step.fired.iter().any(|firing| {
            ["grant_vote", "append_entries", "adopt_term", "start_election", "accept_command"]
                .contains(&firing.rule)
        });
        assert!(!promises || step.saved, "{step:#?}");
    }

    let (_, because) = played.firings("n2", "begin_as_follower")[1];
    assert_eq!(because, "its disk holds term 1, a vote for n1 and 2 log entries");
}

/// "… before responding to RPCs": a server that crashes right after replying still has the state that it acknowledged.
#[test]
fn acknowledged_state_survives_an_immediate_crash() {
    let vote = play_script(
        "lab raft seed=1 nodes=3 clients=0\n1ms fire n1 election\n",
        "when sent RequestVoteReply n2 n1: crash n2; +0ms restart n2; +0ms stop",
    );
    let (_, because) = vote.firings("n2", "begin_as_follower")[1];
    assert_eq!(because, "its disk holds term 1, a vote for n1 and 0 log entries");

    let term = play_script(
        THREE_SERVERS,
        "partition n1 n2 | n3; +0ms command n1 put x 1; +100ms heal all; +0ms fire n3 election; \
         when sent RequestVoteReply n2 n3: crash n2; +0ms restart n2; +0ms stop",
    );

    let (_, because) = term.firings("n2", "begin_as_follower")[1];
    assert_eq!(because, "its disk holds term 2, no vote and 2 log entries");
    let entry = play_script(
        THREE_SERVERS,
        "command n1 put x 1; when sent AppendEntriesReply n2 n1: crash n2; +0ms restart n2; +0ms stop",
    );
    let (_, because) = entry.firings("n2", "begin_as_follower")[1];
    assert_eq!(because, "its disk holds term 1, a vote for n1 and 2 log entries");
}

/// "Volatile state on all servers: commitIndex … (initialized to 0)."
#[test]
fn restart_resets_the_commit_index_but_keeps_the_log() {
    let played = play_script(
        THREE_SERVERS,
        "command n1 put x 1; +200ms crash n2; +0ms restart n2; +0ms stop",
    );
    assert_eq!(played.field("n2", "committed"), Value::Number(0));
    assert_eq!(played.field("n2", "last index"), Value::Number(2));
}

/// "nextIndex[] (initialized to leader last log index + 1)."
#[test]
fn first_append_entries_of_a_new_leader_follows_the_last_log_entry() {
    let played = play_script(THREE_SERVERS, "command n1 put x 1; +100ms fire n2 election");
    let (step, _) = played.first_firing("n2", "become_leader");
    assert!(message_text(step, "AppendEntries").starts_with("term 2, after 2 of term 1: 3:no-op"));
}

// ---- AppendEntries RPC, receiver ----

/// "1. Reply false if term < currentTerm (§5.1)."
#[test]
fn a_stale_leader_is_rejected() {
    let played = play_script(
        THREE_SERVERS,
        "cut n2 n1; +0ms cut n3 n1; +0ms fire n2 election; +300ms expect leader n2",
    );
    let (step, because) = played.first_firing("n2", "refuse_append_stale_term");
    assert_eq!(because, "n1 is in term 1, but the current term is 2");
    assert_eq!(message_text(step, "AppendEntriesReply"), "term 2, your term is over");
}

/// "2. Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm
/// (§5.3)."
#[test]
fn follower_rejects_entries_that_would_leave_a_log_gap() {
    let played = play_script(
        THREE_SERVERS,
        "partition n1 n2 | n3; +0ms command n1 put x 1; +100ms fire n2 election; \
         when leader n2: command n2 put x 2; +50ms heal all",
    );
    let (step, because) = played.first_firing("n3", "refuse_gap");
    assert!(because.ends_with("it ends with entry 1 of term 1"), "{because}");
    assert!(message_text(step, "AppendEntriesReply").ends_with("no match at 2"));
}

/// "3. If an existing entry conflicts with a new one (same index but different terms), delete the
/// existing entry and all that follow it (§5.3)."
#[test]
fn follower_truncates_the_log_from_the_first_conflicting_entry() {
    let played = play_script(
        THREE_SERVERS,
        "partition n1 | n2 n3; +0ms command n1 put x 1; +0ms command n1 put x 2; \
         +0ms fire n2 election; when leader n2: expect leader n2; +100ms heal all",
    );

    let (_, because) = played.first_firing("n1", "truncate_conflict");
    assert_eq!(
        because,
        "the leader does not have entries 2 to 3 (put x 1, put x 2); its entry 2 is of term 2, not 1"
    );
}

/// "4. Append any new entries not already in the log." A late or duplicated message removes no entries.
#[test]
fn delayed_append_entries_leaves_existing_entries_unchanged() {
    let played = play_script(
        THREE_SERVERS,
        "command n1 put x 1; when sent AppendEntries n1 n2: delay it 60ms; \
         +1ms command n1 put x 2",
    );
    let (step, because) = played.first_firing("n2", "already_there");
    assert_eq!(because, "its log has entry 2 already");
    assert!(!step.saved && step.changes.iter().all(|change| change.field != "last index"));
    assert_eq!(played.field("n2", "last index"), Value::Number(3));
}

/// "5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)."
#[test]
fn follower_commit_index_never_exceeds_the_last_matching_entry() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=0 batch_max=1\n1ms fire n1 election\n150ms expect leader n1\n+0ms ",
        "partition n1 n2 | n3; +0ms command n1 put x 1; +0ms command n1 put x 2; \
         +100ms command n1 put x 3; +100ms heal all",
    );

    let limits = played.firings("n3", "follow_commit").into_iter().map(|(_, because)| because);
    let limited: Vec<&str> = limits.filter(|it| it.contains("committed up to entry 4")).collect();
    assert!(limited[0].ends_with("the logs match up to entry 2"), "{limited:?}");

    let commits = played.steps.iter().filter(|step| step.node.is_some_and(|id| id.number() == 3));
    let commits = commits.flat_map(|step| &step.changes).filter(|it| it.field == "committed");
    let commits: Vec<String> = commits.map(|change| change.new.to_string()).collect();
    assert_eq!(commits, ["1", "2", "3", "4"]);
}

// ---- RequestVote RPC, receiver ----

/// "1. Reply false if term < currentTerm (§5.1)."
#[test]
fn a_stale_candidate_gets_no_vote() {
    let played = play_script(
        THREE_SERVERS,
        "fire n3 election; when sent RequestVote n3 n1: delay it 60ms; \
         when sent RequestVote n3 n2: delay it 60ms; +0ms fire n2 election; \
         +1ms fire n2 election; +300ms expect leader n2",
    );
    let (step, because) = played.first_firing("n1", "refuse_vote_stale_term");
    assert_eq!(because, "n3 asks in term 2, but the current term is 3");
    assert_eq!(message_text(step, "RequestVoteReply"), "term 3, refused");
}

/// "2. If votedFor is null or candidateId … grant vote (§5.2, §5.4)": first come, first served.
#[test]
fn a_server_votes_once_per_term() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=0\n1ms fire n1 election\n",
        "+0ms fire n3 election; +100ms expect agreed",
    );
    let votes =
        played.firings("n2", "grant_vote").len() + played.firings("n2", "refuse_vote_taken").len();
    assert_eq!((played.firings("n2", "grant_vote").len(), votes), (1, 2));
}

/// "votedFor is … candidateId": a candidate that asks twice is granted the vote twice.
#[test]
fn duplicate_vote_request_is_granted_again_but_counted_once() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=0\n1ms fire n1 election\n",
        "when sent RequestVote n1 n2: duplicate it; +100ms expect leader n1",
    );
    let grants = played.firings("n2", "grant_vote");
    assert_eq!(grants.len(), 2);
    assert!(grants[1].1.starts_with("it already voted for n1 in term 1"));
    // A duplicated vote counts only once.
    assert!(played.firings("n1", "become_leader")[0].1.starts_with("2 of 3 servers"));
}

/// "If the logs have last entries with different terms, then the log with the later term is more
/// up-to-date. If the logs end with the same term, then whichever log is longer" (§5.4.1).
#[test]
fn vote_is_denied_to_a_candidate_with_an_outdated_log() {
    let longer = play_script(
        THREE_SERVERS,
        "partition n1 n2 | n3; +0ms command n1 put x 1; +100ms heal all; +0ms fire n3 election",
    );
    let (_, because) = longer.first_firing("n2", "refuse_vote_log_behind");
    assert_eq!(
        because,
        "n3's log is behind (it ends with entry 1 of term 1, and n2's ends with entry 2 of term 1)"
    );

    let later = play_script(
        THREE_SERVERS,
        "partition n1 | n2 n3; +0ms command n1 put x 1; +0ms command n1 put x 2; \
         +0ms crash n1; +0ms fire n2 election; +100ms heal all; +0ms restart n1; \
         +0ms fire n1 election; +0ms fire n1 election",
    );
    let (_, because) = later.first_firing("n3", "refuse_vote_log_behind");
    assert_eq!(
        because,
        "n1's log is behind (it ends with entry 3 of term 1, and n3's ends with entry 2 of term 2)"
    );
}

// ---- Rules for all servers ----

/// "If commitIndex > lastApplied: increment lastApplied, apply `log[lastApplied]` to state machine."
#[test]
fn committed_entries_are_applied_in_order() {
    let played = play_script(
        THREE_SERVERS,
        "command n1 put x 1; +0ms command n1 put x 2; +0ms command n1 get x",
    );
    for node in ["n1", "n2", "n3"] {
        let applied: Vec<&str> =
            played.firings(node, "apply").into_iter().map(|(_, because)| because).collect();
        let wanted = [
            "entry 1 is committed: no-op",
            "entry 2 is committed: put x 1 → done",
            "entry 3 is committed: put x 2 → done",
            "entry 4 is committed: get x → 2",
        ];
        assert_eq!(applied, wanted, "{node}");
    }
}

/// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to
/// follower (§5.1)."
#[test]
fn a_higher_term_is_adopted_from_requests_and_from_responses() {
    let played = play_script(
        THREE_SERVERS,
        "partition n3 | n1 n2; +0ms fire n3 election; +0ms fire n3 election; +100ms heal all; \
         +1s expect agreed",
    );

    let adopted = played.firings("n1", "adopt_term");
    let by_response = adopted.iter().find(|(step, _)| match &step.cause {
        Cause::Deliver(message) => message.kind == "AppendEntriesReply",
        _ => false,
    });
    let (step, because) = by_response.expect("n3 answers the leader with its higher term");

    assert_eq!(*because, "n3 is in term 3, so n1 is no longer leader of term 1");
    assert!(step.changes.iter().any(|it| it.field == "role" && it.new == "follower".into()));
    let by_request = adopted.iter().any(|(step, _)| match &step.cause {
        Cause::Deliver(message) => message.kind == "RequestVote",
        _ => false,
    });
    assert!(by_request || !played.firings("n2", "adopt_term").is_empty());
}

// ---- Followers ----

/// "If election timeout elapses without receiving AppendEntries RPC from current leader or granting
/// vote to candidate: convert to candidate."
#[test]
fn election_timer_resets_on_heartbeats_and_granted_votes_not_denied_votes() {
    let played = play_script(
        THREE_SERVERS,
        "partition n1 n2 | n3; +0ms command n1 put x 1; +100ms heal all; +0ms fire n3 election; \
         +0ms expect leader n1",
    );

    let (granted, _) = played.first_firing("n2", "grant_vote");
    let (heard, _) = played.first_firing("n2", "heartbeat_heard");
    let (refused, _) = played.first_firing("n2", "refuse_vote_log_behind");
    assert!(sets_timer(granted, "election") && sets_timer(heard, "election"));
    assert!(!sets_timer(refused, "election"), "{refused:#?}");
}

// ---- Candidates ----

/// "On conversion to candidate, start election: increment currentTerm, vote for self, reset election
/// timer, send RequestVote RPCs to all other servers."
#[test]
fn candidate_votes_for_itself_and_requests_votes_from_all_peers() {
    let played = play_script(FIVE_SERVERS, "expect leader n1");
    let (step, _) = played.first_firing("n1", "start_election");
    assert_eq!(recipients(step, "RequestVote"), ["n2", "n3", "n4", "n5"]);
    assert!(step.saved && sets_timer(step, "election"));
    let change = |field| step.changes.iter().find(|it| it.field == field).unwrap().new.to_string();
    assert_eq!((change("term"), change("voted for")), ("1".into(), "n1".into()));
}

/// "If votes received from majority of servers: become leader." The majority is counted among all servers, not just the
/// live servers.
#[test]
fn no_leader_is_elected_while_only_a_minority_is_alive() {
    let played = play_script(
        FIVE_SERVERS,
        "crash n1; +0ms crash n3; +0ms crash n4; +3s expect no-leader; +0ms restart n3; \
         +1s expect agreed",
    );

    let restart = Input::Restart("n3".parse().unwrap());
    let back = played.steps_from(&restart.to_string())[0].time;
    let elected: Vec<&Step> = played
        .steps
        .iter()
        .filter(|it| it.fired.iter().any(|f| f.rule == "become_leader"))
        .collect();
    assert_eq!(elected.len(), 2);
    assert!(elected[1].time > back);
}

/// "If AppendEntries RPC received from new leader: convert to follower."
#[test]
fn candidate_steps_down_on_discovering_a_leader_in_the_same_term() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=0\n1ms fire n1 election\n",
        "+0ms fire n3 election; +200ms expect one-leader",
    );
    let yields = ["n1", "n3"].map(|node| played.firings(node, "yield_to_leader").len());
    assert_eq!(yields.iter().sum::<usize>(), 1, "{yields:?}");
}

/// "If election timeout elapses: start new election", with a new random timeout (§5.2).
#[test]
fn candidate_retries_a_failed_election_after_a_new_random_timeout() {
    let played = play_script(FIVE_SERVERS, "partition n5 | n1 n2 n3 n4; +4s expect leader n1");
    let waits: Vec<Span> = played
        .firings("n5", "start_election")
        .iter()
        .flat_map(|(step, _)| step.timers.iter().map(|set| set.drawn))
        .collect();
    assert!(waits.len() > 10, "{waits:?}");
    assert!(waits.iter().all(|wait| (Span::from_ms(150)..=Span::from_ms(300)).contains(wait)));
    assert!(waits.windows(2).all(|pair| pair[0] != pair[1]), "{waits:?}");
}

/// A vote counts "while it is still candidate in the same term" (§5.2).
#[test]
fn a_late_vote_of_an_earlier_term_does_not_count() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=0\n0s partition n1 | n3\n",
        "1ms fire n1 election; when sent RequestVoteReply n2 n1: delay it 100ms; +0ms cut n1 n2; \
         +1ms fire n1 election; +150ms expect not leader n1; +0ms stop",
    );
    let (_, because) = played.first_firing("n1", "ignore_vote");
    assert_eq!(because, "it is from term 1, and n1 is candidate in term 2");
}

// ---- Leaders ----

/// "Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server; repeat during
/// idle periods to prevent election timeouts (§5.2)."
#[test]
fn a_leader_sends_heartbeats_immediately_and_then_periodically() {
    let played = play_script(FIVE_SERVERS, "expect leader n1; +5s expect leader n1");
    let (elected, _) = played.first_firing("n1", "become_leader");
    assert_eq!(recipients(elected, "AppendEntries"), ["n2", "n3", "n4", "n5"]);
    let beats = played.firings("n1", "send_heartbeats");
    assert!(beats.windows(2).all(|two| two[1].0.time.since(two[0].0.time) == Span::from_ms(50)));
    assert_eq!(played.field("n5", "term"), Value::Number(1));
}

/// "If command received from client: append entry to local log, respond after entry applied to state
/// machine (§5.3)."
#[test]
fn leader_replies_to_the_client_only_after_applying_the_command() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=1 load=0\n1ms fire n1 election\n150ms expect leader n1\n+0ms ",
        "partition n1 c1 | n2 n3; +0ms command c1 put x 1; +100ms expect not nobody-waits; \
         +0ms heal all; +500ms expect nobody-waits",
    );

    let (accepted, _) = played.first_firing("n1", "accept_command");
    assert!(recipients(accepted, "ClientReply").is_empty());
    let (answered, _) = played.first_firing("n1", "answer_client");
    let rules: Vec<&str> = answered.fired.iter().map(|firing| firing.rule).collect();
    let slot = |rule| rules.iter().position(|fired| *fired == rule).unwrap();
    assert!(slot("commit") < slot("apply") && slot("apply") < slot("answer_client"));
}

/// "If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at
/// nextIndex."
#[test]
fn a_follower_is_sent_all_missing_entries() {
    let played = play_script(
        THREE_SERVERS,
        "partition n3 | n1 n2; +0ms command n1 put x 1; +0ms command n1 put x 2; +100ms heal all",
    );
    let (_, because) = played
        .firings("n3", "append_entries")
        .into_iter()
        .find(|(step, _)| step.time.since(played.steps_from("heal all")[0].time) > Span::ZERO)
        .unwrap();
    assert_eq!(because, "entries 2 to 3 had been committed without it");
}

/// "If successful: update nextIndex and matchIndex for follower. If AppendEntries fails because of log
/// inconsistency: decrement nextIndex and retry (§5.3)."
#[test]
fn a_leader_decrements_next_index_until_the_logs_match() {
    let played = play_script(
        THREE_SERVERS,
        "partition n1 | n2 n3; +0ms command n1 put x 1; +0ms command n1 put x 2; \
         +0ms command n1 put x 3; +0ms fire n2 election; when leader n2: command n2 put x 4; \
         +0ms command n2 put x 5; +100ms fire n3 election; +100ms heal all",
    );

    let backs = played.firings("n3", "back_up");
    let why: Vec<&str> = backs.iter().map(|it| it.1).collect();
    let step = |prev| {
        format!("n1 does not have the leader's entry {prev}: next index {} → {prev}", prev + 1)
    };
    assert_eq!(why, [step(4), step(3), step(2)]);
    assert!(played.firings("n3", "advance_match").iter().any(|(_, why)| why.contains("n1's log")));
}

/// "If there exists an N such that N > commitIndex, a majority of `matchIndex[i]` ≥ N, and `log[N].term` ==
/// currentTerm: set commitIndex = N (§5.3, §5.4)."
#[test]
fn a_leader_commits_only_entries_stored_on_a_majority() {
    let played = play_script(
        FIVE_SERVERS,
        "partition n1 n2 | n3 n4 n5; +0ms command n1 put x 1; +60ms stop",
    );
    let (_, because) = played.firings("n1", "wait_for_majority").pop().unwrap();
    assert_eq!(because, "entry 2 is on 2 of 5 servers and needs 3");
    assert_eq!(played.field("n1", "committed"), Value::Number(1));
}

/// "Raft never commits log entries from previous terms by counting replicas" (§5.4.2).
#[test]
fn an_old_term_entry_is_committed_only_with_a_current_term_entry() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=0 batch_max=1\n1ms fire n1 election\n150ms expect leader n1\n+0ms ",
        "partition n1 n2 | n3; +0ms command n1 put x 1; +20ms crash n1; +0ms heal all; \
         +0ms fire n2 election; +1s expect agreed; +0ms expect leader n2",
    );

    let (held, because) = played.first_firing("n2", "hold_old_term");
    assert_eq!(because, "entry 2 is on a majority, but is from term 1, not the current term 2");
    let (committed, _) = played.first_firing("n2", "commit");
    assert!(held.index < committed.index);
    assert_eq!(played.field("n2", "committed"), Value::Number(3));
}

// ---- Clients (§8) ----

/// "If the client's first choice is not the leader, that server will reject the client's request and
/// supply information about the most recent leader it has heard from."
#[test]
fn a_client_is_redirected_to_the_leader() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=1 load=0\n1ms fire n3 election\n150ms expect leader n3\n+0ms ",
        "command c1 put x 1; +200ms expect nobody-waits",
    );
    assert_eq!(
        played.first_firing("n1", "refuse_not_leader").1,
        "it is follower in term 1, and n3 leads"
    );
    assert_eq!(played.first_firing("c1", "client_follow_hint").1, "n1 says that n3 is the leader");
    assert_eq!(played.field("c1", "leader"), Value::Node("n3".parse().unwrap()));
}

/// "If the leader crashes, client requests will time out; clients then try again."
#[test]
fn client_retries_on_another_server_when_the_leader_is_unresponsive() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=1 load=0\n1ms fire n1 election\n150ms expect leader n1\n+0ms ",
        "crash n1; +0ms command c1 put x 1; +2s expect nobody-waits",
    );
    assert_eq!(
        played.first_firing("c1", "client_retry").1,
        "n1 did not answer; after 1 try, #1 goes to n2"
    );
}

/// "If it receives a command whose serial number has already been executed, it responds immediately
/// without re-executing the request."
#[test]
fn a_repeated_request_takes_effect_once() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=1 load=0\n1ms fire n1 election\n150ms expect leader n1\n+0ms ",
        "command c1 put x 1; when sent ClientReply n1 c1: drop it; +1s expect nobody-waits",
    );
    assert_eq!(played.first_firing("n1", "answer_repeat").1, "c1#1 has already taken effect");
    let puts = played.firings("n2", "apply").into_iter().filter(|(_, why)| why.contains("put x 1"));
    assert_eq!(puts.count(), 1);
}

/// "Each leader [has to] commit a blank no-op entry into the log at the start of its term."
#[test]
fn new_leader_commits_earlier_entries_by_appending_a_no_op() {
    let played = play_script(
        THREE_SERVERS,
        "command n1 put x 1; +20ms crash n1; +2s expect agreed; +0ms expect all-committed",
    );
    let elected =
        played.steps.iter().filter(|it| it.fired.iter().any(|f| f.rule == "append_no_op"));
    assert_eq!(elected.count(), 2);
    assert_eq!(played.firings("n2", "apply")[2].1, "entry 3 is committed: no-op");
}
