//! Tests of the statements in §5 of the Raft paper (Ongaro and Ousterhout 2014) that go beyond Figure 2, and of the
//! figure's finer details.
//!
//! `sentences.txt` maps each sentence to its test, here or in `figure2.rs`. Another test checks that this list is
//! complete.

use std::collections::{BTreeMap, BTreeSet};

use faultline_play::{Limits, Script, watch_script};
use faultline_sim::view::SceneNode;
use faultline_sim::{Cause, Condition, Panel, Span, Step, Value};
use faultline_testkit::played_script::{
    PlayedScript, message_text, play_script, recipients, sets_timer,
};

use super::{FIVE_SERVERS, THREE_SERVERS};

/// The paper's sentences, each with the tests that cover it.
const PAPER_SENTENCES_WITH_TESTS: &str = include_str!("sentences.txt");
const CORE_TEST_SOURCES: [&str; 2] = [include_str!("figure2.rs"), include_str!("paper.rs")];
const EXTENSION_TEST_SOURCES: [&str; 2] =
    [include_str!("extensions.rs"), include_str!("cluster.rs")];

/// Returns the names of the tests in a source file.
fn test_names(source: &str) -> Vec<&str> {
    let after = source.split("#[test]\nfn ").skip(1);
    after.map(|rest| rest.split('(').next().unwrap()).collect()
}

#[test]
fn every_paper_sentence_has_a_test_and_every_test_cites_a_sentence() {
    let there: BTreeSet<&str> =
        CORE_TEST_SOURCES.iter().flat_map(|source| test_names(source)).collect();
    let lists: BTreeSet<&str> =
        EXTENSION_TEST_SOURCES.iter().flat_map(|it| test_names(it)).collect();
    let mut named = BTreeSet::new();
    let mut sentence = "";

    let mut left = 0;
    for line in PAPER_SENTENCES_WITH_TESTS.lines().map(str::trim).filter(|line| !line.is_empty()) {
        if line.starts_with('"') {
            assert!(sentence.is_empty(), "no test covers {sentence}");
            sentence = line;
            left -= 1;
        } else if let Some(count) =
            line.split(": ").nth(1).and_then(|it| it.split_once(" sentence"))
        {
            assert_eq!(left, 0, "the sentence count is wrong before {line}");
            left = count.0.parse::<i32>().unwrap();
        } else if let Some(test) = line.strip_prefix("= ") {
            assert!(there.contains(test) || lists.contains(test), "there is no test {test}");
            named.insert(test);
            sentence = "";
        }
    }

    assert!(sentence.is_empty(), "no test covers {sentence}");
    assert_eq!(left, 0, "the sentence count is wrong in the last section");
    let about_the_list = |test: &&&str| test.starts_with("every_");
    let unnamed: Vec<_> = there.difference(&named).filter(|it| !about_the_list(it)).collect();
    assert!(unnamed.is_empty(), "these tests cover no sentence of the list: {unnamed:?}");
}

/// Checks that a test covers each rule in `extensions.txt`. Each rule in that file cites its source, so the extensions
/// need no separate list like `sentences.txt`.
#[test]
fn every_extension_rule_is_covered_by_a_test() {
    let book = include_str!("../protocol/extensions.txt");
    let rules = book.lines().filter_map(|line| line.strip_prefix('[')?.strip_suffix(']'));
    let untested: Vec<&str> = rules
        .filter(|rule| {
            let quoted = format!("\"{rule}\"");
            !EXTENSION_TEST_SOURCES.iter().any(|source| source.contains(&quoted))
        })
        .collect();
    assert!(untested.is_empty(), "{untested:?}");
}

/// Returns the successive values of a field in a node's view.
fn field_values(played: &PlayedScript, node: &str, field: &str) -> Vec<Value> {
    let own = played.steps.iter().filter(|step| step.node.is_some_and(|id| id.to_string() == node));
    let changes = own.flat_map(|step| &step.changes).filter(|change| change.field == field);
    changes.map(|change| change.new.clone()).collect()
}

fn field_numbers(played: &PlayedScript, node: &str, field: &str) -> Vec<u64> {
    let number = |value: Value| match value {
        Value::Number(number) => number,
        other => panic!("{field} of {node} is {other}"),
    };
    field_values(played, node, field).into_iter().map(number).collect()
}

/// Returns the term and the text of each entry in a server's log.
fn log_entries(played: &PlayedScript, node: &str) -> Vec<(u64, String)> {
    node_log_entries(played.scene.nodes.iter().find(|it| it.id.to_string() == node).unwrap())
}

fn node_log_entries(node: &SceneNode) -> Vec<(u64, String)> {
    let log = node.panels.iter().find_map(|panel| match panel {
        Panel::Log { first: 1, entries, .. } => Some(entries),
        _ => None,
    });
    let entries = log.expect("the whole log is shown");
    entries.iter().map(|entry| (entry.term, entry.text.clone())).collect()
}

/// Returns the leader's next index and match index for each follower.
fn follower_progress(played: &PlayedScript, leader: &str) -> Vec<(String, u64, u64)> {
    let node = played.scene.nodes.iter().find(|it| it.id.to_string() == leader).unwrap();
    let table = node.panels.iter().find(|panel| panel.title() == "followers");
    let rows = table.unwrap_or_else(|| panic!("{leader} leads")).table().rows;
    let number = |value: &Value| value.to_string().parse().unwrap();
    rows.iter().map(|row| (row[0].to_string(), number(&row[1]), number(&row[2]))).collect()
}

/// Returns the kind and the sender of the message that a step delivers.
fn delivered_message(step: &Step) -> Option<(&'static str, String)> {
    match &step.cause {
        Cause::Deliver(message) => Some((message.kind, message.from.to_string())),
        _ => None,
    }
}

/// A script that exercises much of Raft: two successive leaders, a follower with conflicting entries, and a crash.
const FAILOVER_AND_CONFLICT_SCRIPT: &str = "partition n1 | n2 n3; +0ms command n1 put x 1; +0ms command n1 put x 2; \
     +0ms fire n2 election; when leader n2: command n2 put x 3; +100ms heal all; \
     +100ms crash n2; +1s restart n2; +1s expect agreed";

// ---- Figure 2, State ----

/// "currentTerm: latest term server has seen (initialized to 0 on first boot, increases monotonically)."
#[test]
fn current_term_starts_at_0_and_increases_monotonically() {
    let played = play_script(THREE_SERVERS, FAILOVER_AND_CONFLICT_SCRIPT);
    for node in ["n1", "n2", "n3"] {
        let (_, because) = played.first_firing(node, "begin_as_follower");
        assert_eq!(because, "its disk holds term 0, no vote and 0 log entries");
        let terms = field_numbers(&played, node, "term");
        assert!(terms.len() >= 3 && terms.is_sorted(), "{node}: {terms:?}");
    }
}

/// "votedFor: candidateId that received vote in current term (or null if none)."
#[test]
fn adopting_a_new_term_clears_the_recorded_vote() {
    let played = play_script(
        THREE_SERVERS,
        "partition n1 n2 | n3; +0ms command n1 put x 1; +100ms heal all; +0ms fire n3 election; \
         when sent RequestVoteReply n2 n3: stop",
    );
    let (refused, _) = played.first_firing("n2", "refuse_vote_log_behind");
    let change = |field| refused.changes.iter().find(|it| it.field == field).unwrap();
    assert_eq!((&change("term").new, &change("voted for").new), (&2_u64.into(), &Value::None));
}

/// "log[]: log entries; each entry contains command for state machine, and term when entry was received
/// by leader (first index is 1)"; and "log entries retain their original term numbers when a leader
/// replicates entries from previous terms" (§5.4.2).
#[test]
fn entry_index_and_term_are_preserved_across_leader_changes() {
    let played = play_script(
        THREE_SERVERS,
        "partition n1 n2 | n3; +0ms command n1 put x 1; +100ms fire n2 election; \
         when leader n2: command n2 put x 2; +50ms heal all",
    );

    let wanted = [(1, "no-op"), (1, "put x 1"), (2, "no-op"), (2, "put x 2")];
    let wanted: Vec<(u64, String)> = wanted.iter().map(|it| (it.0, it.1.to_string())).collect();
    for node in ["n1", "n2", "n3"] {
        assert_eq!(log_entries(&played, node), wanted, "{node}");
    }
}

/// "commitIndex … lastApplied (initialized to 0, increases monotonically)." A late message decreases neither index.
#[test]
fn the_commit_and_applied_indexes_only_increase() {
    let played = play_script(
        THREE_SERVERS,
        "command n1 put x 1; when sent AppendEntries n1 n2: delay it 90ms; +1ms command n1 put x 2; \
         +200ms expect all-committed",
    );

    let late = played.firings("n2", "already_there");
    assert!(!late.is_empty(), "the delayed message arrives after its entries are stored");
    for field in ["committed", "applied"] {
        let marks = field_numbers(&played, "n2", field);
        assert!(marks.is_sorted() && marks.last() == Some(&3), "{field}: {marks:?}");
    }
}

/// "nextIndex[] (initialized to leader last log index + 1), matchIndex[] (initialized to 0)",
/// "reinitialized after election."
#[test]
fn a_new_leader_initializes_next_index_and_match_index() {
    let played = play_script(
        THREE_SERVERS,
        "command n1 put x 1; +100ms fire n2 election; when leader n2: stop",
    );
    let wanted = [("n1".to_string(), 3, 0), ("n3".to_string(), 3, 0)];
    assert_eq!(follower_progress(&played, "n2"), wanted);
}

/// "matchIndex[] … increases monotonically"; and "if successful: update nextIndex and matchIndex for
/// follower."
#[test]
fn replies_advance_next_index_and_match_index_monotonically() {
    let played = play_script(
        THREE_SERVERS,
        "command n1 put x 1; when sent AppendEntriesReply n2 n1: delay it 90ms; \
         +1ms command n1 put x 2; +200ms stop",
    );

    let moved = played.firings("n1", "advance_match");
    let of_n2: Vec<&str> =
        moved.iter().map(|it| it.1).filter(|because| because.starts_with("n2")).collect();
    assert_eq!(of_n2[1], "n2's log matches up to entry 3", "{of_n2:?}");

    let late = played.firings("n1", "confirm_match");
    assert!(
        late.iter().any(|(_, why)| *why == "n2's log was already known to match up to entry 3")
    );
    assert_eq!(follower_progress(&played, "n1")[0], ("n2".to_string(), 4, 3));
}

// ---- Figure 2, the RPCs ----

/// "entries[]: log entries to store (empty for heartbeat …)"; "leaders send periodic heartbeats (AppendEntries RPCs
/// that carry no log entries) to all followers in order to maintain their authority" (§5.2). A follower that is up to
/// date gets no entries.
#[test]
fn a_heartbeat_carries_no_entries() {
    let played = play_script(THREE_SERVERS, "command n1 put x 1; +500ms expect leader n1");
    let beats = played.firings("n1", "send_heartbeats");
    let quiet = &beats[beats.len() - 5..];
    for (step, _) in quiet {
        assert_eq!(recipients(step, "Heartbeat"), ["n2", "n3"]);
        let heartbeat_text = message_text(step, "Heartbeat");
        assert_eq!(heartbeat_text, "term 1, after 2 of term 1: no new entries; committed up to 2");
    }
}

/// "leaderCommit: leader's commitIndex": an uncommitted entry is stored, but not applied.
#[test]
fn follower_applies_only_entries_committed_by_the_leader() {
    let played = play_script(THREE_SERVERS, "command n1 put x 1; +100ms stop");
    let (_, because) = played.firings("n2", "append_entries")[1];
    assert_eq!(because, "entry 2 is new to its log");
    let (appended, _) = played.firings("n2", "append_entries")[1];
    assert!(appended.fired.iter().all(|firing| firing.rule != "apply"), "{appended:#?}");
    let committed = played.firings("n1", "commit")[1].0;
    let (applied, _) = played.firings("n2", "apply")[1];
    assert!(committed.index < applied.index);
}

/// "term: currentTerm, for candidate to update itself."
#[test]
fn candidate_adopts_a_higher_term_from_a_vote_rejection() {
    let played = play_script(
        THREE_SERVERS,
        "cut n2 n3; +0ms cut n1 n3; +0ms fire n2 election; +0ms fire n2 election; +60ms heal n1 n3; \
         +0ms fire n3 election; +0ms expect leader n2; +100ms stop",
    );
    let (step, because) = played.firings("n3", "adopt_term")[1];
    assert_eq!(delivered_message(step), Some(("RequestVoteReply", "n1".into())));
    assert_eq!(because, "n1 is in term 3, so n3 is no longer candidate of term 2");
}

/// "term: candidate's term", "candidateId: candidate requesting vote", "lastLogIndex, lastLogTerm: index and
/// term of candidate's last log entry (§5.4)."
#[test]
fn vote_request_contains_term_candidate_id_and_last_log_position() {
    let played = play_script(
        THREE_SERVERS,
        "command n1 put x 1; +100ms fire n2 election; +100ms expect leader n2",
    );
    let (asks, _) = played.first_firing("n2", "start_election");
    assert_eq!(message_text(asks, "RequestVote"), "term 2, and my log ends with entry 2 of term 1");
    assert_eq!(played.field("n3", "voted for"), Value::Node("n2".parse().unwrap()));
}

// ---- Figure 2, Rules for Servers ----

/// "Followers: respond to RPCs from candidates and leaders", including the RPCs that a follower rejects; and "followers
/// are passive: they issue no requests on their own" (§5.1).
#[test]
fn follower_replies_to_every_request_and_sends_no_requests() {
    let played =
        play_script(FIVE_SERVERS, "partition n4 n5 | n1 n2 n3; +2s heal all; +0ms expect agreed");
    let requests = ["RequestVote", "AppendEntries", "Heartbeat"];
    let mut answered = 0;

    let mut role = Value::from("follower");
    for step in played.steps.iter().filter(|step| step.node.is_some_and(|id| id.number() == 2)) {
        let asked = delivered_message(step).filter(|(kind, _)| requests.contains(kind));
        let replied_to = recipients(step, "RequestVoteReply").into_iter();
        let replied_to: Vec<String> =
            replied_to.chain(recipients(step, "AppendEntriesReply")).collect();
        assert_eq!(replied_to, asked.map(|(_, from)| from).into_iter().collect::<Vec<_>>());

        answered += replied_to.len();
        let change = step.changes.iter().find(|change| change.field == "role");
        role = change.map_or(role, |change| change.new.clone());
        let asks = requests.iter().any(|kind| !recipients(step, kind).is_empty());
        assert!(!asks || role != "follower".into(), "{step:#?}");
    }

    assert!(answered > 40, "{answered}");
}

// ---- §5.1 ----

/// "Time is divided into terms … numbered with consecutive integers. Each term begins with an election."
#[test]
fn every_term_begins_with_an_election_and_is_one_more_than_the_last() {
    let played = play_script(THREE_SERVERS, FAILOVER_AND_CONFLICT_SCRIPT);
    let mut begun = BTreeSet::from([0]);
    for step in &played.steps {
        let Some(term) = step.changes.iter().find(|change| change.field == "term") else {
            continue;
        };
        let (Value::Number(old), Value::Number(new)) = (&term.old, &term.new) else { continue };
        if step.fired.iter().any(|firing| firing.rule == "start_election") {
            assert_eq!(*new, old + 1, "{step:#?}");
            begun.insert(*new);
        }
        assert!(begun.contains(new), "term {new} has begun without an election: {step:#?}");
    }

    assert!(begun.len() > 3, "{begun:?}");
}

/// "Raft ensures that there is at most one leader in a given term". This holds even with two candidates, or while the
/// previous leader still believes that it leads.
#[test]
fn a_term_has_at_most_one_leader() {
    let two_stand = play_script(
        "lab raft seed=1 nodes=3 clients=0\n1ms fire n1 election\n",
        "+0ms fire n3 election; +200ms expect one-leader",
    );
    for (played, least) in
        [(two_stand, 1), (play_script(THREE_SERVERS, FAILOVER_AND_CONFLICT_SCRIPT), 3)]
    {
        let mut won = Vec::new();
        for node in ["n1", "n2", "n3"] {
            // Extract the term from an explanation such as "2 of 3 servers voted for it in term 1: n1, n2".
            let elected = played.firings(node, "become_leader").into_iter();
            won.extend(elected.filter_map(|(_, why)| why.split_once(" in ")?.1.split(':').next()));
        }
        let terms: BTreeSet<&str> = won.iter().copied().collect();
        assert!(terms.len() == won.len() && won.len() >= least, "{won:?}");
    }
}

/// "If a candidate wins the election, then it serves as leader for the rest of the term". Even a leader without
/// followers remains the leader until it sees a higher term.
#[test]
fn partitioned_leader_steps_down_only_on_seeing_a_higher_term() {
    let played = play_script(
        THREE_SERVERS,
        "partition n1 | n2 n3; +2s expect old-leader n1; +0ms heal all; +1s expect agreed",
    );
    let (_, because) = played.first_firing("n1", "adopt_term");
    assert_eq!(because, "n2 is in term 2, so n1 is no longer leader of term 1");
}

/// "Servers retry RPCs if they do not receive a response in a timely manner."
#[test]
fn an_unacknowledged_entry_is_resent() {
    let played = play_script(
        THREE_SERVERS,
        "command n1 put x 0; when sent AppendEntries n1 n2: drop it; +100ms expect all-committed",
    );
    let all = played.steps.iter().flat_map(|step| &step.sent);
    let to_n2 = all.filter(|sent| sent.message.to.number() == 2);
    let with_entry = to_n2.filter(|sent| sent.message.text.contains("put x 0"));
    assert_eq!(with_entry.count(), 2, "the entry is lost once and resent once");
}

/// "… and they issue RPCs in parallel for best performance"; "the leader appends the command to its log as
/// a new entry, then issues AppendEntries RPCs in parallel to each of the other servers" (§5.3).
#[test]
fn a_new_entry_is_sent_to_all_followers_in_parallel() {
    let played = play_script(FIVE_SERVERS, "command n1 put x 1");
    let (accepted, _) = played.first_firing("n1", "accept_command");
    assert!(accepted.saved);
    assert_eq!(recipients(accepted, "AppendEntries"), ["n2", "n3", "n4", "n5"]);
}

/// "In some situations an election will result in a split vote. In this case the term will end with no
/// leader; a new term (with a new election) will begin shortly."
#[test]
fn split_vote_causes_a_new_election_in_the_next_term() {
    let script = crate::LAB.scenario("split-vote").unwrap().script;
    let played = play_script("", script.trim_end());
    let elected: Vec<&Step> = played
        .steps
        .iter()
        .filter(|step| step.fired.iter().any(|firing| firing.rule == "become_leader"))
        .collect();

    assert_eq!(elected.len(), 1);
    let begins = |step: &&Step, term: u64| {
        let raised = step.changes.iter().any(|it| it.field == "term" && it.new == term.into());
        raised && step.fired.iter().any(|firing| firing.rule == "start_election")
    };
    let first = played.steps.iter().filter(|step| begins(step, 1)).collect::<Vec<_>>();
    let next = played.steps.iter().find(|step| begins(step, 2)).unwrap();
    assert_eq!(first.len(), 2, "two candidates in term 1");
    assert!(next.time.since(first[0].time) <= Span::from_ms(300) && next.index < elected[0].index);
}

// ---- §5.2 ----

/// "When servers start up, they begin as followers". This includes a server that was the leader when it crashed.
#[test]
fn a_restarted_leader_starts_as_a_follower() {
    let played = play_script(THREE_SERVERS, "crash n1; +50ms restart n1; +0ms stop");
    let (_, because) = played.firings("n1", "begin_as_follower")[1];
    assert_eq!(because, "its disk holds term 1, a vote for n1 and 1 log entries");
    let n1 = &played.scene.nodes[0];
    assert_eq!((n1.view.role, n1.condition), ("follower", Condition::Up));
}

/// "If the term in the RPC is smaller than the candidate's current term, then the candidate rejects the RPC
/// and continues in candidate state."
#[test]
fn a_candidate_rejects_a_stale_leader_and_stays_a_candidate() {
    let played = play_script(
        THREE_SERVERS,
        "cut n2 n1; +0ms cut n2 n3; +0ms fire n2 election; +70ms expect candidate n2; +0ms stop",
    );
    let (step, because) = played.first_firing("n2", "refuse_append_stale_term");
    assert_eq!(because, "n1 is in term 1, but the current term is 2");
    assert!(step.changes.is_empty() && !sets_timer(step, "election"), "{step:#?}");
    assert_eq!(message_text(step, "AppendEntriesReply"), "term 2, your term is over");
}

/// "A candidate continues in this state until one of three things happens: (a) it wins the election, (b) another server
/// establishes itself as leader, or (c) a period of time goes by with no winner." Being refused by all other servers is
/// not on this list.
#[test]
fn rejected_candidate_remains_a_candidate_until_the_election_timeout() {
    let played = play_script(
        THREE_SERVERS,
        "partition n1 n2 | n3; +0ms command n1 put x 1; +100ms heal all; +0ms fire n3 election; \
         +40ms expect candidate n3; +0ms partition n1 n2 | n3; +400ms stop",
    );

    let refusals = played.firings("n3", "count_refusal");
    assert_eq!(refusals[1].1, "n1, n2 did not vote for it in term 2");
    assert!(refusals.iter().all(|(step, _)| step.changes.is_empty()));
    let (_, because) = played.firings("n3", "start_election")[1];
    assert_eq!(because, "1 of 3 votes did not win term 2, so term 3 begins");
}

/// "Election timeouts are chosen randomly from a fixed interval (e.g., 150–300ms)". A new timeout is chosen each time
/// that the timer is set.
#[test]
fn every_election_timeout_is_drawn_from_the_interval() {
    let played = play_script(FIVE_SERVERS, "crash n1; +2s restart n1; +1s expect agreed");
    let drawn: Vec<Span> = played
        .steps
        .iter()
        .flat_map(|step| &step.timers)
        .filter(|set| set.name == "election")
        .map(|set| set.drawn)
        .collect();

    assert!(drawn.iter().all(|wait| (Span::from_ms(150)..=Span::from_ms(300)).contains(wait)));
    let different: BTreeSet<&Span> = drawn.iter().collect();
    assert!(different.len() > drawn.len() * 9 / 10, "{} of {}", different.len(), drawn.len());
}

// ---- §5.3 ----

/// "If followers crash or run slowly, or if network packets are lost, the leader retries AppendEntries RPCs
/// indefinitely (even after it has responded to the client) until all followers eventually store all log
/// entries"; and "if the crashed server restarts, then the RPC will complete successfully" (§5.5).
#[test]
fn a_leader_retries_until_every_follower_has_all_entries() {
    let played = play_script(
        "lab raft seed=1 nodes=3 clients=1 load=0\n1ms fire n1 election\n150ms expect leader n1\n+0ms ",
        "crash n3; +0ms command c1 put x 1; +5s expect nobody-waits; +0ms restart n3; \
         +100ms expect all-committed",
    );

    let (answered, _) = played.first_firing("n1", "answer_client");
    let sent = |step: &&Step| recipients(step, "AppendEntries").contains(&"n3".to_string());
    let after = played.steps.iter().filter(|step| step.index > answered.index).filter(sent);
    assert!(after.count() > 50, "one for each heartbeat of five seconds");
    assert_eq!(played.field("n3", "last index"), Value::Number(2));
}

/// "The leader keeps track of the highest index it knows to be committed, and it includes that index in
/// future AppendEntries RPCs (including heartbeats) so that the other servers eventually find out. Once a
/// follower learns that a log entry is committed, it applies the entry."
#[test]
fn a_heartbeat_carries_the_commit_index() {
    let played =
        play_script(THREE_SERVERS, "expect leader n1; +20ms command n1 put x 1; +100ms stop");
    let (step, because) = played.firings("n3", "follow_commit")[1];
    assert_eq!(delivered_message(step), Some(("Heartbeat", "n1".into())));
    assert_eq!(because, "the leader has committed up to entry 2, and the logs match up to entry 2");
    assert!(
        step.fired.iter().any(|firing| firing.because == "entry 2 is committed: put x 1 → done")
    );
}

/// "Raft guarantees that committed entries are durable and will eventually be executed by all of the available state
/// machines". This includes a server that was down, even if all other servers crash before that server restarts.
#[test]
fn committed_entries_survive_a_power_failure_and_are_applied_by_all() {
    let played = play_script(
        THREE_SERVERS,
        "crash n3; +0ms command n1 put x 1; +100ms crash n1; +0ms crash n2; +100ms restart n1; \
         +0ms restart n2; +0ms restart n3; +3s expect all-committed",
    );

    let (committed, _) = played.firings("n1", "commit")[1];
    assert!(committed.index < played.steps_from("crash n1")[0].index);
    let back = played.steps_from("restart n3")[0].index;
    for node in ["n1", "n2", "n3"] {
        let applied = played.firings(node, "apply");
        let again = applied.iter().filter(|(step, _)| step.index > back).nth(1);
        assert_eq!(
            again.map(|(_, why)| *why),
            Some("entry 2 is committed: put x 1 → done"),
            "{node}"
        );
    }
}

/// Checks the Log Matching Property after each step of a script in which logs diverge and are repaired.
#[test]
fn logs_that_share_an_entry_are_identical_up_to_that_entry() {
    let script: Script =
        format!("{THREE_SERVERS}{}\n", FAILOVER_AND_CONFLICT_SCRIPT.replace("; ", "\n"))
            .parse()
            .unwrap();
    let mut same = 0;

    let mut parted = 0;
    watch_script(&script, Limits::default(), &mut |step, run| {
        if !step.saved {
            return;
        }

        let nodes = run.scene().nodes;
        let up = nodes.iter().filter(|node| node.condition == Condition::Up);
        let logs: Vec<_> = up.map(node_log_entries).collect();
        let pairs = logs.iter().enumerate();
        for (a, b) in pairs.flat_map(|(slot, a)| logs[..slot].iter().map(move |b| (a, b))) {
            let both = a.iter().zip(b).rposition(|(a, b)| a.0 == b.0);
            let shared = both.map_or(0, |last| last + 1);
            assert_eq!(a[..shared], b[..shared]);
            same += shared;
            parted += a.len().min(b.len()) - shared;
        }
    })
    .unwrap();

    assert!(same > 20 && parted > 2, "{same} entries matched, {parted} diverged");
}

/// "A leader never overwrites or deletes entries in its own log" (Leader Append-Only), regardless of its followers'
/// logs.
#[test]
fn leader_never_overwrites_or_deletes_local_log_entries() {
    let played = play_script(
        THREE_SERVERS,
        "partition n1 | n2 n3; +0ms command n1 put x 1; +0ms command n1 put x 2; \
         +0ms command n1 put x 3; +0ms command n1 put x 4; +0ms fire n2 election; \
         when leader n2: command n2 put x 5; +100ms fire n3 election; +100ms expect leader n3; \
         +0ms heal all; +300ms expect all-committed",
    );

    assert_eq!(
        played.firings("n3", "back_up").len(),
        2,
        "it repaired a conflicting log that was longer than its own"
    );

    assert_eq!(played.firings("n1", "truncate_conflict").len(), 1);
    assert!(field_numbers(&played, "n3", "last index").is_sorted());
    assert_eq!(log_entries(&played, "n3"), log_entries(&played, "n1"));
}

/// "In the normal case a new entry can be replicated with a single round of RPCs to a majority of the
/// cluster; and a single slow follower will not impact performance."
#[test]
fn one_slow_follower_does_not_delay_commits() {
    let played = play_script(
        FIVE_SERVERS,
        "link n1 n5 latency=120ms; +100ms command n1 put x 1; +50ms command n1 put x 2; +1s expect leader n1",
    );
    let accepted = played.firings("n1", "accept_command");

    let commits: BTreeMap<&str, &Step> =
        played.firings("n1", "commit").into_iter().map(|(step, why)| (why, step)).collect();
    for ((asked, _), index) in accepted.iter().zip(2..) {
        let entry = format!("entry {index} of");
        let (_, done) = commits.iter().find(|(why, _)| why.starts_with(&entry)).unwrap();
        assert!(done.time.since(asked.time) <= Span::from_ms(30), "{index}");
    }
}

// ---- §5.4 ----

/// "The leader for any given term contains all of the entries committed in previous terms" (Leader Completeness). Here
/// n3 is the first candidate, but lacks a committed entry.
#[test]
fn a_new_leader_has_all_committed_entries() {
    let played = play_script(
        THREE_SERVERS,
        "partition n1 n2 | n3; +0ms command n1 put x 1; +100ms crash n1; +0ms heal all; \
         +0ms fire n3 election; when agreed: expect leader n2; +100ms expect all-committed",
    );
    assert!(!played.firings("n3", "start_election").is_empty());
    assert_eq!(
        played.first_firing("n2", "append_no_op").1,
        "term 3 has no entry yet; this is entry 3"
    );
    assert_eq!(log_entries(&played, "n3")[1], (1, "put x 1".to_string()));
}

/// "If a server has applied a log entry at a given index to its state machine, no other server will ever apply a
/// different log entry for the same index" (§5.4.3). Here n1 temporarily stores entries that differ from the entries
/// that are eventually applied at the same indexes.
#[test]
fn servers_never_apply_different_entries_at_the_same_index() {
    let played = play_script(THREE_SERVERS, FAILOVER_AND_CONFLICT_SCRIPT);
    let mut applied: BTreeMap<&str, &str> = BTreeMap::new();
    for node in ["n1", "n2", "n3"] {
        for (_, because) in played.firings(node, "apply") {
            let (entry, what) = because.split_once(": ").unwrap();
            assert_eq!(*applied.entry(entry).or_insert(what), what, "{node}, {entry}");
        }
    }
    assert_eq!(applied["entry 3 is committed"], "put x 3 → done");
}

// ---- §5.5 ----

/// "If a server crashes after completing an RPC but before responding, then it will receive the same RPC
/// again after it restarts. Raft RPCs are idempotent, so this causes no harm."
#[test]
fn repeating_an_unanswered_rpc_is_harmless() {
    let played = play_script(
        THREE_SERVERS,
        "command n1 put x 1; when sent AppendEntriesReply n2 n1: drop it; +0ms crash n2; \
         +10ms restart n2; +200ms expect all-committed",
    );

    let (_, because) = played.firings("n2", "begin_as_follower")[1];
    assert!(because.ends_with("2 log entries"), "{because}");
    let (again, _) = played.first_firing("n2", "already_there");
    assert!(!again.saved);
    assert_eq!(played.field("n2", "last index"), Value::Number(2));
}

// ---- §5.6 ----

/// "Safety must not depend on timing … Raft will be able to elect and maintain a steady leader as long as
/// the system satisfies: broadcastTime ≪ electionTimeout ≪ MTBF."
#[test]
fn timeouts_shorter_than_a_round_trip_prevent_progress_but_stay_safe() {
    let played = play_script(
        "lab raft seed=1 nodes=5 clients=2 latency_ms_min=40 latency_ms_max=60 election_ms_min=20 \
         election_ms_max=40 heartbeat_ms=10\n",
        "3s expect no-leader; +0ms set election_ms_max 400; +0ms set election_ms_min 250; \
         +3s expect agreed; +1s expect agreed",
    );

    let healed = played.steps_from("set election_ms_min 250")[0].time;
    let first = played
        .steps
        .iter()
        .find(|step| step.fired.iter().any(|firing| firing.rule == "become_leader"));
    assert!(first.unwrap().time > healed);
}
