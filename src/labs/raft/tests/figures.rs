//! Reproduces the figures of the Raft paper (Ongaro and Ousterhout 2014) with scripts that use only faults and
//! commands.

use faultline_play::{Limits, Script, watch_script};
use faultline_sim::{Panel, Scene, Step};

/// Returns the term of each entry in a server's log.
fn log_terms(scene: &Scene, node: &str) -> Vec<u64> {
    let node = scene.nodes.iter().find(|it| it.id.to_string() == node).unwrap();
    let log = node.panels.iter().find_map(|panel| match panel {
        Panel::Log { first: 1, entries, .. } => Some(entries.iter().map(|it| it.term).collect()),
        _ => None,
    });
    log.unwrap_or_else(|| panic!("the whole log of {} is shown", node.id))
}

fn scenario_script(id: &str) -> String {
    crate::LAB.scenario(id).unwrap().script.to_string()
}

/// Runs a script, and returns all its steps and the final scene.
fn run_to_end(text: &str) -> (Vec<Step>, Scene) {
    let script: Script = text.parse().unwrap_or_else(|error| panic!("{error}"));
    let mut steps = Vec::new();
    let outcome =
        watch_script(&script, Limits::default(), &mut |step, _| steps.push(step.clone())).unwrap();
    assert_eq!(outcome.problems, []);
    assert_eq!(outcome.violations, []);
    (steps, outcome.scene())
}

/// Returns the part of a scenario's script that precedes the first occurrence of `line`, followed by a `stop` command.
fn scenario_script_until(id: &str, line: &str) -> String {
    let script = scenario_script(id);
    let end = script.find(line).unwrap_or_else(|| panic!("{id} has a line {line}"));
    format!("{}+0ms stop\n", &script[..end])
}

const FIGURE_7_LEADER_TERMS: [u64; 10] = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];

/// Figure 7: "When the leader at the top comes to power, it is possible that any of scenarios (a–f) could
/// occur in follower logs."
#[test]
fn the_seven_logs_of_figure_7_are_reproduced() {
    let (_, scene) = run_to_end(&scenario_script_until(
        "figure-7",
        "# The leader makes every log equal to its own",
    ));
    assert_eq!(log_terms(&scene, "n1")[..10], FIGURE_7_LEADER_TERMS);
    assert_eq!(log_terms(&scene, "n2"), [1, 1, 1, 4, 4, 5, 5, 6, 6], "(a)");
    assert_eq!(log_terms(&scene, "n3"), [1, 1, 1, 4], "(b)");
    assert_eq!(log_terms(&scene, "n4"), [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], "(c)");
    assert_eq!(log_terms(&scene, "n5"), [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], "(d)");
    assert_eq!(log_terms(&scene, "n6"), [1, 1, 1, 4, 4, 4, 4], "(e)");
    assert_eq!(log_terms(&scene, "n7"), [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], "(f)");

    // The panel shows the logs side by side, as in the figure.
    let logs = scene.panels.iter().find(|panel| panel.title() == "logs").unwrap().table().rows;
    let shown: Vec<String> = logs.iter().map(|row| row[1].to_string()).collect();
    assert_eq!(shown[5].replace(" |", ""), "1 1 1 4 4 4 4", "(e)");
    assert_eq!(shown[6].replace(" |", ""), "1 1 1 2 2 2 3 3 3 3 3", "(f)");
    assert_eq!(shown[0], "1 1 1 4 4 5 5 6 6 | 6 8", "a bar follows the commit index");
}

/// A majority is four of the seven servers, so only the future leader and the servers labelled (a), (c) and (d) in
/// Figure 7 can win. The panel lists the votes that each of these servers could get.
#[test]
fn logs_panel_lists_the_possible_voters_for_each_figure_7_server() {
    let (_, scene) =
        run_to_end(&scenario_script_until("figure-7", "+0ms fire n1 election\nwhen leader n1"));
    let logs = scene.panels.iter().find(|panel| panel.title() == "logs").unwrap().table().rows;
    let votes: Vec<String> = logs.iter().map(|row| row[2].to_string()).collect();
    let leader = "n1, n2, n3, n6, n7";
    let a = "n2, n3, n6, n7";
    let c = "n1, n2, n3, n4, n6, n7";
    let d = "n1, n2, n3, n4, n5, n6, n7";
    assert_eq!(votes, [leader, a, "none", c, d, "none", "none"]);
}

/// §5.4.1: "if the logs have last entries with different terms, then the log with the later term is more up-to-date";
/// otherwise the longer log is more up-to-date. So (a), (b), (e) and (f) vote for the leader of term 8, but (c) and (d)
/// do not.
#[test]
fn figure_7_leader_gets_no_votes_from_followers_with_newer_logs() {
    let (steps, _) = run_to_end(&scenario_script("figure-7"));
    let voted = |rule: &str| -> Vec<String> {
        let fired = |step: &&Step| {
            step.fired.iter().any(|it| it.rule == rule)
                && step.changes.iter().any(|it| it.field == "term" && it.new.to_string() == "8")
        };
        let mut nodes: Vec<String> =
            steps.iter().filter(fired).map(|step| step.node.unwrap().to_string()).collect();
        nodes.sort();
        nodes
    };
    assert_eq!(voted("grant_vote"), ["n2", "n3", "n6", "n7"]);
    assert_eq!(voted("refuse_vote_log_behind"), ["n4", "n5"]);
}

/// §5.3: "In Raft, the leader handles inconsistencies by forcing the followers' logs to duplicate its own."
#[test]
fn every_log_of_figure_7_is_repaired() {
    let (steps, scene) = run_to_end(&scenario_script("figure-7"));
    let mut whole = FIGURE_7_LEADER_TERMS.to_vec();
    whole.push(8);
    for node in ["n1", "n2", "n3", "n4", "n5", "n6", "n7"] {
        assert_eq!(log_terms(&scene, node), whole, "{node}");
    }

    // The extra entries of (c), (d), (e) and (f) were deleted; (a) and (b) only lacked entries.
    let mut truncated: Vec<String> = steps
        .iter()
        .filter(|step| step.fired.iter().any(|it| it.rule == "truncate_conflict"))
        .map(|step| step.node.unwrap().to_string())
        .collect();
    truncated.dedup();
    truncated.sort();
    assert_eq!(truncated, ["n4", "n5", "n6", "n7"]);
}

/// Figure 8 (a) to (c): entry 2 of term 1 reaches a majority in term 3, but is not committed.
#[test]
fn figure_8_replicates_an_old_entry_to_a_majority_without_committing_it() {
    let (steps, scene) =
        run_to_end(&scenario_script_until("figure-8", "# But it is not committed"));
    assert!(log_terms(&scene, "n1").starts_with(&[1, 1, 3]));
    for node in ["n2", "n3"] {
        assert!(log_terms(&scene, node).starts_with(&[1, 1]), "{node}");
    }
    assert_eq!(log_terms(&scene, "n4"), [1]);
    assert!(steps.iter().any(|step| step.fired.iter().any(|it| it.rule == "hold_old_term")));
}

/// Figure 8 (d): "S5 … could … overwrite the entry with its own entry". The overwriting entry has term 2 here, and term
/// 3 in the paper.
#[test]
fn figure_8_d_overwrites_the_uncommitted_entry() {
    let (_, scene) = run_to_end(&scenario_script("figure-8"));
    for node in ["n1", "n2", "n3", "n4", "n5"] {
        assert_eq!(log_terms(&scene, node)[..2], [1, 2], "{node}");
    }
}

/// Figure 8 (e): "if S1 replicates an entry from its current term on a majority of the servers before
/// crashing, … S5 cannot win an election."
#[test]
fn figure_8_e_commits_the_old_entry_with_a_current_term_entry() {
    let (steps, scene) = run_to_end(&scenario_script("figure-8-e"));
    for node in ["n1", "n2", "n3", "n4", "n5"] {
        assert_eq!(log_terms(&scene, node)[..3], [1, 1, 3], "{node}");
    }
    let refused = |step: &&Step| step.fired.iter().any(|it| it.rule == "refuse_vote_log_behind");
    assert!(steps.iter().filter(refused).count() >= 3);
}

/// If a leader commits entries of earlier terms by counting replicas, which §5.4.2 forbids, the entry of Figure 8 is
/// committed in step (c) and then lost in step (d).
#[test]
fn committing_old_term_entries_by_replica_count_violates_leader_completeness() {
    let script: Script = scenario_script("figure-8-lost").parse().unwrap();
    let mut committed = false;
    let outcome = watch_script(&script, Limits::default(), &mut |step, _| {
        let because = "entry 2 of term 1 is on 3 of 5 servers";
        committed |= step.fired.iter().any(|it| it.rule == "commit" && it.because == because);
    })
    .unwrap();

    assert!(committed && outcome.has_broken("leader-completeness"));
    for node in ["n1", "n2", "n3", "n4", "n5"] {
        assert_eq!(log_terms(&outcome.scene(), node)[..2], [1, 2], "{node}");
    }
}
