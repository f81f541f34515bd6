//! The search for failing runs finds known flaws with few actions, and reports when it finds nothing.

use faultline::labs::find;
use faultline_kit::Setup;
use faultline_play::analysis::search::{
    Counterexample, Plan, RUNS, Search, Target, applicable_promises,
};
use faultline_play::{Limits, Script, ScriptOutcome, run_script};

/// Returns a search plan for the setup in a script's first line.
fn search_plan(setup: &str, target: &str) -> Plan {
    let script: Script = setup.parse().expect("the setup is valid");
    let target = Target::read(target, script.setup.lab()).expect("the lab has this");
    Plan { target, runs: 2_000, ..Plan::new(script.setup) }
}

fn run_search(plan: Plan) -> Search {
    let mut search = Search::new(plan).expect("the plan is valid");
    while search.advance(1_000_000) {}
    search
}

fn find_counterexample(setup: &str, target: &str) -> Counterexample {
    let search = run_search(search_plan(setup, target));
    search
        .found()
        .unwrap_or_else(|| panic!("{setup}, {target}: {}", search.nothing_found()))
        .clone()
}

fn replay_with_variant(found: &Counterexample, variant: &str) -> ScriptOutcome {
    let script: Script = found.to_string().parse().expect("what is printed can be read");
    let script = script.with_variant(variant).expect("the lab has this variant");
    run_script(&script, Limits::default()).expect("it starts")
}

/// Each entry has a setup, the invariant that the setup violates, and the number of actions in a known script that
/// triggers the violation.
const KNOWN_VIOLATIONS: [(&str, &str, usize); 5] = [
    ("lab raft variant=two-votes", "one-leader-a-term", 2),
    ("lab raft nodes=3 variant=no-log-check", "leader-completeness", 6),
    ("lab saga variant=no-keys", "done-once", 1),
    ("lab bully variant=waits-for-ever", "no-wait-without-timer", 3),
    ("lab replication primary=on variant=same-epoch", "one-writer-an-epoch", 2),
];

#[test]
fn search_finds_a_short_reproducible_counterexample_for_each_known_violation() {
    for (setup, invariant, acts) in KNOWN_VIOLATIONS {
        let found = find_counterexample(setup, invariant);
        assert!(found.acts.len() <= 2 * acts, "{setup} takes {acts} acts, not\n{found}");
        let flawed = replay_with_variant(&found, found.setup.variant().name);
        assert!(flawed.has_broken(invariant), "{found}");
        assert_eq!(flawed.violations[0].step, found.step, "{found}");
        let corrected = replay_with_variant(&found, "corrected");
        assert!(!corrected.has_broken(invariant), "{found}");
    }
}

#[test]
fn liveness_counterexample_fails_only_the_flawed_variant() {
    let found = find_counterexample("lab ecc variant=no-write-back scrub_ms=0", "all-right");
    assert_eq!(found.is_survived, Some(true));
    assert_eq!(
        found.end.since(found.time),
        faultline_play::analysis::search::DEFAULT_FAILURE_DURATION
    );
    let flawed = replay_with_variant(&found, "no-write-back");
    assert!(!flawed.holds("all-right") && flawed.problems.is_empty(), "{:?}", flawed.problems);
    assert!(replay_with_variant(&found, "corrected").holds("all-right"), "{found}");
}

#[test]
fn search_makes_a_correct_service_fail_without_targeting_clients() {
    let found = find_counterexample("lab raft clients=2", "users");
    assert_eq!(found.is_survived, None);
    // The search must not attack the clients, which would trivially leave them unserved.
    let harmed: Vec<String> = found.acts.iter().map(|act| act.input.to_string()).collect();
    assert!(!harmed.is_empty() && !harmed.iter().any(|act| act.contains(" c")), "{harmed:?}");
    assert!(replay_with_variant(&found, "corrected").scene().service.failed, "{found}");
}

#[test]
fn incremental_search_matches_an_uninterrupted_search() {
    for (setup, target, is_found) in [
        ("lab raft nodes=3 variant=no-log-check", "invariants", true),
        ("lab shed", "users", true),
        ("lab raft", "invariants", false),
    ] {
        let plan = Plan { runs: 60, ..search_plan(setup, target) };
        let whole = run_search(plan.clone());
        let mut pieces = Search::new(plan).expect("the plan is valid");
        while pieces.advance(137) {}
        assert_eq!(pieces.progress(), whole.progress(), "{setup}");
        let text = |search: &Search| search.found().map(Counterexample::to_string);
        assert_eq!(text(&whole).is_some(), is_found, "{setup}");
        assert_eq!(text(&pieces), text(&whole));
    }
}

#[test]
fn unsuccessful_search_reports_run_and_event_counts_and_can_resume() {
    let mut search = run_search(Plan { runs: 20, ..search_plan("lab raft", "invariants") });
    let runs = search.progress().runs;
    let events = search.progress().events;
    assert_eq!((runs, search.found().is_none()), (20, true));
    assert!(events > 1_000, "{events}");

    let message = search.nothing_found();
    assert!(
        message.contains("20 runs") && message.contains(&format!("{events} events")),
        "{message}"
    );

    search.resume(5);
    while search.advance(1_000_000) {}
    assert_eq!(search.progress().runs, 25);
}

#[test]
fn the_default_search_target_is_among_the_offered_targets() {
    for lab in faultline::labs::ALL {
        for variant in lab.variants {
            let mut setup = Setup::new(lab, 1);
            setup.set_variant(variant.name).expect("the variant exists");
            let offered = Target::offered(&setup).expect("the defaults are valid");
            let likely = Target::likely(&setup);
            assert!(offered.contains(&likely), "{setup}: {likely} is not in {offered:?}");
            for target in offered {
                assert_eq!(Target::read(&target.to_string(), lab), Ok(target));
            }
        }
    }
}

#[test]
fn targets_are_parsed_leniently_and_a_typo_gets_a_suggestion() {
    let raft = find("raft").expect("there is such a lab");
    let read = |text| Target::read(text, raft);
    assert_eq!(read("One leader a term"), Ok(Target::Invariant("one-leader-a-term")));
    assert_eq!(read(" not two_believe "), Ok(Target::Not(raft.goal("two-believe").unwrap())));
    assert_eq!(read("Users"), Ok(Target::Users));
    assert!(read("two-belive").unwrap_err().contains("did you mean `two-believe`?"));
}

fn search_default_promise(setup: &str) -> Search {
    let setup = setup.parse::<Script>().expect("the setup is valid").setup;
    let promise =
        Search::default_promise(&setup).unwrap_or_else(|| panic!("{setup} promises nothing"));
    let mut search = Search::for_promise(setup, promise, RUNS).expect("the promise is valid");
    while search.advance(1_000_000) {}
    search
}

fn action_texts(found: &Counterexample) -> Vec<String> {
    found.acts.iter().map(|act| act.input.to_string()).collect()
}

#[test]
fn every_lab_declares_valid_guarantees_to_search_against() {
    for lab in faultline::labs::ALL.iter().filter(|lab| lab.designer.is_none()) {
        assert!(!applicable_promises(&Setup::new(lab, 1)).is_empty(), "{}", lab.id);
        for promise in lab.promises {
            assert!(Target::read(promise.target_property, lab).is_ok(), "{promise:?}");
            assert!(
                promise.challenge.starts_with(char::is_uppercase)
                    && !promise.challenge.ends_with('.')
            );
            if let Some(faultline_kit::Assumption::WithoutSettings(settings)) = promise.assumption {
                faultline_play::script::change_setup(&mut Setup::new(lab, 1), settings).unwrap();
            }
        }
    }
}

#[test]
fn violated_guarantee_has_a_reproducing_script_and_a_short_explanation() {
    let sample =
        ["prevention", "replication", "ecc", "generals", "phi", "supervisor", "saga", "bully"];
    let is_full = faultline_testkit::effort(0, 1) == 1;
    for lab in faultline::labs::ALL.iter().filter(|lab| lab.designer.is_none()) {
        if is_full || sample.contains(&lab.id) {
            let search = search_default_promise(&format!("lab {}", lab.id));
            let found =
                search.found().unwrap_or_else(|| panic!("{}: {}", lab.id, search.nothing_found()));
            assert!(found.why.ends_with('.') && !found.why.contains(". "), "{found}");
            assert!(found.acts.len() <= 10, "{found}");

            let outcome = replay_with_variant(found, "corrected");
            assert_eq!(outcome.problems, [], "{found}");
            assert!(
                found.target.lasts() || outcome.has_broken(&found.target.to_string()),
                "{found}"
            );
        }
    }
}

#[test]
fn search_relaxes_assumptions_only_after_finding_no_failure() {
    let search = search_default_promise("lab request");
    assert!(action_texts(search.found().unwrap()).contains(&"wipe s1".into()));
    assert!(search.remarks()[0].contains("while every disk survived"), "{:?}", search.remarks());

    let search = search_default_promise("lab bulkhead");
    assert_eq!(search.found().unwrap().setup.text("walls").unwrap(), "shared");
    assert!(search.remarks()[0].contains("walls=shared"), "{:?}", search.remarks());
    assert_eq!(search_default_promise("lab bulkhead walls=shared").remarks(), [""; 0]);
}

#[test]
fn the_search_skips_single_points_of_failure() {
    let search = search_default_promise("lab raid");
    assert_eq!(search.remarks(), ["Skipped as too easy: the array is a single point of failure."]);
    assert!(!action_texts(search.found().unwrap()).concat().contains("a1"));
    let harm = action_texts(&find_counterexample("lab breaker", "users"));
    assert!(
        harm.iter().all(|action| !action.starts_with("crash") && !action.starts_with("pause")),
        "{harm:?}"
    );
}

#[test]
fn counterexample_faults_are_temporary_and_use_round_numbers() {
    let search = search_default_promise("lab breaker");
    let found = search.found().unwrap();
    let last = action_texts(found).pop().unwrap();
    assert!(
        ["command s1 mend", "slow s1 0s"].contains(&last.as_str()),
        "the fault does not end:\n{found}"
    );
    assert!(found.acts.iter().all(|act| act.at.0.is_multiple_of(100_000)), "{found}");

    let significant = |action: &String| {
        action.rsplit(' ').next().unwrap().matches(|digit| ('1'..='9').contains(&digit)).count()
    };
    assert!(action_texts(found).iter().all(|action| significant(action) <= 1), "{found}");
}

#[test]
fn search_finds_bugs_that_need_precise_timing_or_long_delays() {
    for (setup, invariant) in [
        ("lab raft nodes=5 clients=2 load=0 variant=stale-reads", "linearizable"),
        (
            "lab breaker arrivals=by-hand window=count size=5 minimum=5 permits=1 open_ms=60000 variant=probes-unbounded",
            "probes-within-permits",
        ),
        ("lab raid variant=no-checksums", "never-wrong"),
    ] {
        let found = find_counterexample(setup, invariant);
        assert!(!replay_with_variant(&found, "corrected").has_broken(invariant), "{found}");
    }
}
