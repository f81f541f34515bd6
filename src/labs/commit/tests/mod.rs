//! The reference figures, the windows in which a fault does harm, and the searches.

mod picture;

use faultline_kit::{Setup, run_until};
use faultline_play::analysis::search::{Plan, Search, Target};
use faultline_play::{Limits, Script, ScriptOutcome, run_script};
use faultline_sim::{Input, Time};
use faultline_testkit::effort;
use faultline_testkit::played_script::play_script;

use crate::LAB;
use crate::protocol::message::{BANKS, COORDINATOR};

faultline_testkit::lab_tests!(crate::LAB, vary: hurry);

/// Makes transfers frequent, so that random faults hit them. Two seeds in three get the plain protocol, in which the
/// invariant applies and no bank covers up for the coordinator.
pub fn hurry(setup: &mut Setup) {
    let timing = [("pause_ms", 100), ("latency_ms", 10), ("timeout_ms", 250)];
    let plain = (!setup.seed.is_multiple_of(3)).then_some([("phases", 0), ("peers", 0)]);
    for (name, value) in timing.into_iter().chain(plain.into_iter().flatten()) {
        setup.set_param(name, value).unwrap();
    }
}

fn play(lines: &str) -> ScriptOutcome {
    let script = format!("lab commit {lines}").replace("; ", "\n");
    let outcome = run_script(&script.parse().unwrap(), Limits::default()).unwrap();
    assert_eq!(outcome.problems, [], "{script}");
    outcome
}

/// Returns the start of each 100 ms interval in which a fault makes a goal hold at 9 s.
fn window(setup: &str, fault: &str, goal: &str) -> Vec<u64> {
    let holds =
        |ms: &u64| play(&format!("{setup}; {}ms {fault}; 8950ms stop", ms + 50)).holds(goal);
    (2_800..4_600).step_by(100).filter(holds).collect()
}

#[test]
fn a_transfer_takes_eight_messages_or_twelve_with_three_phases() {
    for (setup, messages) in [("lab commit", 8), ("lab commit phases=3", 12)] {
        let mut run = crate::start(&setup.parse::<Script>().unwrap().setup);
        run_until(&mut run, Time(6_000_000));
        assert_eq!(
            (run.world().messages_sent(), run.as_dyn().holds("unlocked")),
            (messages, Some(true))
        );
        assert_eq!(run.world().roster().all('s'), BANKS);
    }
}

#[test]
fn three_writes_lie_between_prepare_and_the_first_commit() {
    let played = play_script("lab commit\n", "4s stop");
    let [begin, commit] = ["begin", "announce"].map(|rule| played.first_firing("o1", rule).0.index);
    assert_eq!(
        played.steps.iter().filter(|it| it.saved && begin < it.index && it.index < commit).count(),
        3
    );
}

#[test]
fn a_crash_blocks_only_two_phases_and_a_partition_breaks_only_three() {
    assert_eq!(window("", "crash o1", "both-locked"), [3_000, 3_100, 3_200, 3_300, 3_400]);
    for goal in ["unlocked", "agreed"] {
        assert_eq!(window("phases=3", "crash o1", goal).len(), 18);
    }
    assert_eq!(
        window("phases=3", "partition o1 s2 | s3", "money-lost"),
        [3_400, 3_500, 3_600, 3_700]
    );
    assert_eq!(window("", "partition o1 s2 | s3", "agreed").len(), 18);
}

#[test]
fn the_challenges_depend_on_the_moment() {
    assert_eq!(window("guess=commit", "partition o1 s2 | s3", "money-created"), [3_200, 3_300]);
    assert_eq!(
        window("", "partition o1 | s2 s3", "both-locked"),
        [3_200, 3_300, 3_400, 3_500, 3_600]
    );
    assert_eq!(window("", "partition o1 s2 | s3", "both-locked"), [0; 0]);
}

#[test]
fn a_restarted_service_commits_only_what_it_had_saved() {
    play(
        "; 3300ms crash o1; 10s restart o1; 10599ms expect both-locked; 10600ms expect s2 state aborted; +0ms expect s3 state aborted; +0ms stop",
    );
    play(
        "peers=off; 3550ms crash o1; 10s restart o1; 10399ms expect locked s3; 10400ms expect s3 state committed; +0ms stop",
    );
}

#[test]
fn a_guess_survives_a_restart_and_is_not_passed_on() {
    play(
        "; 3450ms crash o1; 4s fault s3 guess-abort; 5s crash s3; 5s restart s3; 9s expect locked s2; +0ms expect s3 state aborted; +0ms stop",
    );
}

#[test]
fn three_phases_recover_after_all_nodes_have_crashed() {
    let restarts = ["o1", "s2", "s3"]
        .map(|node| format!("3450ms crash {node}; 3450ms restart {node}"))
        .join("; ");
    play(&format!(
        "phases=3; {restarts}; 6s expect s2 money 70; +0ms expect s3 money 80; +0ms stop"
    ));
}

#[test]
fn a_transfer_can_be_played_by_hand() {
    let moves = [
        "fire o1 next",
        "deliver PREPARE o1 s3",
        "deliver PREPARE o1 s2",
        "deliver oldest",
        "deliver oldest",
        "fire o1 send",
        "deliver COMMIT o1 s2",
    ];

    let moves = moves.map(|it| format!("+10ms {it}")).join("; ");
    play(&format!(
        "network=manual; {moves}; 9s expect locked s3; +0ms expect s2 money 70; +0ms set network automatic; +9s expect not failure; +0ms stop"
    ));
}

#[test]
fn each_bug_changes_the_total_and_the_search_finds_it() {
    for (variant, total) in LAB.variants[1..].iter().zip([120, 120, 120, 180]) {
        let script = variant.witnesses[0]
            .script
            .parse::<Script>()
            .unwrap()
            .with_variant(variant.name)
            .unwrap();

        assert_eq!(run_script(&script, Limits::default()).unwrap().scene().metrics[2].value, total);
        if effort(variant.name != "vote-not-saved", false) {
            continue;
        }

        let target = Target::Invariant("all-or-nothing");
        let mut search =
            Search::new(Plan { target, runs: 10_000, ..Plan::new(script.setup) }).unwrap();
        while search.advance(100_000) {}
        assert!(search.found().is_some(), "{}", variant.name);
    }
}

#[test]
fn atomicity_falls_only_to_a_lost_disk_and_availability_to_one_crash() {
    let [atomicity, availability] = [0, 1].map(|index| {
        let mut search =
            Search::for_promise(Setup::new(&LAB, 1), &LAB.promises[index], effort(200, 2_000))
                .unwrap();
        while search.advance(100_000) {}
        let found = search.found().unwrap_or_else(|| panic!("promise {index} holds"));
        assert!(!found.why.contains(". "), "{found}");
        found.acts.iter().map(|it| it.input.clone()).filter(Input::is_fault).collect::<Vec<_>>()
    });
    assert!(atomicity.iter().any(|it| matches!(it, Input::Wipe(_))), "{atomicity:?}");
    assert_eq!(availability, [Input::Crash(COORDINATOR)]);
}
