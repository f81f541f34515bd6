//! Running one script with many seeds: the measures, and their agreement with single runs.

use faultline::labs;
use faultline_kit::Setup;
use faultline_play::analysis::batch::{Batch, Curves, Sweep, setup_difference};
use faultline_play::analysis::measure::Measure;
use faultline_play::{Limits, Script, Session, run_script, script};
use faultline_sim::faults::FaultStage;
use faultline_sim::{Span, Time};

/// Crashes the leader and waits for the next one.
const LEADER_CRASH_SCRIPT: &str =
    "lab raft seed=1 clients=0\nwhen agreed: crash leader\nwhen leader: stop\n";

fn new_batch(text: &str, measures: &[&str], others: &[&str], seeds: u64) -> Batch {
    let script: Script = text.parse().expect("the script is valid");
    let lab = script.setup.lab();
    let read = |text: &&str| Measure::read(text, lab).expect("there is such a measure");
    let measures = measures.iter().map(read).collect();

    let other = |change: &&str| {
        let mut setup = script.setup.clone();
        script::change_setup(&mut setup, change).expect("the lab has these parameters");
        setup
    };

    let others: Vec<Setup> = others.iter().map(other).collect();
    Batch::new(script, others, measures, seeds, Limits::default()).expect("it can be played")
}

/// Raft §9.3, Figure 16, with the same settings as the command in the manual. With a wide range of election timeouts, a
/// new leader is elected soon after the crash. A narrow range causes repeated split votes and a long tail of failover
/// times. Short timeouts give a fast failover, provided that they are well above the message latency.
#[test]
fn leader_failover_times_match_raft_paper_figure_16() {
    let crash =
        LEADER_CRASH_SCRIPT.replace("clients=0", "clients=0 latency_ms_min=2 latency_ms_max=3");
    let others = ["election_ms_min=12 election_ms_max=24 heartbeat_ms=5", "election_ms_max=155"];
    let mut batch = new_batch(&crash, &["last act to leader"], &others, 200);
    while batch.advance(1_000_000) {}

    let [usual, short, narrow] = [0, 1, 2].map(|setup| batch.distribution(setup, 0));
    for spread in [&usual, &short, &narrow] {
        assert_eq!((spread.runs(), spread.runs_without_value()), (200, 0));
    }

    let ms = |value: Option<u64>| value.expect("every run has a value") / 1_000;
    // A follower's election timeout is between 150 and 300 ms. The timeout counts from the last heartbeat that the
    // follower received, not from the crash.
    assert!(ms(usual.quantile(0)) >= 130, "{:?}", usual.quantile(0));
    assert!(ms(usual.quantile(50)) < 300 && ms(usual.quantile(99)) < 1_000);
    assert!(ms(short.quantile(50)) * 5 < ms(usual.quantile(50)));

    // With a timeout range that is only 5 ms wide, other servers become candidates before a vote request arrives. Most
    // first elections therefore have no winner, and the second election starts at least 150 ms later. In one run of
    // ten, the second election has no winner either.
    assert!(ms(narrow.quantile(0)) < 300);
    assert!(ms(narrow.quantile(50)) >= 290, "{:?}", narrow.quantile(50));
    assert!(ms(narrow.quantile(90)) >= 440, "{:?}", narrow.quantile(90));
}

#[test]
fn batch_results_match_individual_runs() {
    let text = "lab raft seed=7\nwhen agreed: crash leader\n+3s restart n1\n+0s restart n2\n\
                +0s restart n3\n+0s restart n4\n+0s restart n5\n+2s stop\n";
    let measures = ["introduced to recovered", "elections", "violations"];
    let mut batch = new_batch(text, &measures, &["variant=majority-of-the-living"], 6);
    while batch.advance(1_000_000) {}
    assert_eq!(batch.played().len(), 12);

    for played in batch.played() {
        let script = batch.script(played.setup, played.seed);
        assert_eq!(script.setup.seed, played.seed);
        let outcome = run_script(&script, Limits::default()).expect("it plays alone too");
        let faults = outcome.run.faults();
        let recovered =
            faults[0].history.iter().find(|reached| reached.stage == FaultStage::Recovered);
        let span = recovered.map(|to| to.time.since(faults[0].introduced().time).us());

        assert_eq!(played.values[0], span);
        let scene = outcome.scene();
        let figure = scene.metrics.iter().find(|metric| metric.name == "elections");
        assert_eq!(played.values[1], figure.map(|figure| figure.value));
        assert_eq!(played.values[2], Some(outcome.violations.len() as u64));
        assert_eq!(played.problems.len(), outcome.problems.len());
    }

    assert!(batch.played().iter().any(|played| played.values[0].is_some()));
}

#[test]
fn batch_results_are_independent_of_the_step_budget() {
    let mut whole = new_batch(LEADER_CRASH_SCRIPT, &["last act to agreed"], &[], 5);
    while whole.advance(u64::MAX) {}
    let mut sliced = new_batch(LEADER_CRASH_SCRIPT, &["last act to agreed"], &[], 5);
    let mut slices = 0;
    while sliced.advance(7) {
        slices += 1;
    }
    assert!(slices > 20, "{slices}");
    assert_eq!(whole.played(), sliced.played());
}

#[test]
fn runs_that_never_reach_the_measured_event_are_counted() {
    let text = "lab raft\nwhen agreed: crash n1\n+0s crash n2\n+0s crash n3\n+5s stop\n";
    let mut batch = new_batch(text, &["last act to agreed", "start to agreed"], &[], 3);
    while batch.advance(1_000_000) {}
    assert_eq!(
        (
            batch.distribution(0, 0).runs_without_value(),
            batch.distribution(0, 1).runs_without_value()
        ),
        (3, 0)
    );
}

#[test]
fn the_default_measure_is_the_first_with_a_nonzero_value() {
    let first = |text: &str, measures: &[&str]| {
        let mut batch = new_batch(text, measures, &[], 1);
        while batch.advance(1_000_000) {}
        batch.played()[0].first_nonzero_measure(0)
    };
    assert_eq!(first(LEADER_CRASH_SCRIPT, &["last act to leader", "elections"]), 0);

    // The service never fails, so the first measure is always zero.
    let measures = ["last act to service", "violations", "served"];
    assert_eq!(first("lab shed\n5s stop\n", &measures), 2);
    assert_eq!(first("lab shed\n5s stop\n", &measures[..2]), 0, "there is nothing better");
}

#[test]
fn offered_measures_parse_and_unknown_measure_errors_list_the_alternatives() {
    for lab in labs::ALL {
        let script: Script = format!("lab {}\n", lab.id).parse().expect("the defaults are valid");
        for measure in Measure::offered(&script).unwrap() {
            assert_eq!(Measure::read(&measure.to_string(), lab), Ok(measure));
        }

        let wrong = |text: &str| Measure::read(text, lab).expect_err(text);
        assert!(wrong("speed").contains("`violations`"), "{}", wrong("speed"));
        assert!(wrong("start to nowhere").contains("`last act`"), "{}", wrong("start to nowhere"));
        assert!(wrong("failure of fault 0 to start").contains("from 1"));
        assert!(wrong("sent Vote * * to start").contains("cannot be used in a measure"));
    }
}

// ---- converting a learner's run into a script for other seeds ----

#[test]
fn a_scenario_keeps_its_triggers_until_the_first_user_action() {
    let script: Script = LEADER_CRASH_SCRIPT.parse().expect("the text is valid");
    let mut session = Session::play_script(&script).expect("the setup is valid");
    session.seek_time(Time::ZERO + Span::from_secs(2));
    assert_eq!(session.untouched_scenario(), Some(script));

    session.act_from_text("restart down").expect("a node is down");
    assert_eq!(session.untouched_scenario(), None);
}

/// The experiment of "Exponential Backoff And Jitter" (Brooker, AWS Architecture Blog 2015): N clients write one row at
/// once. It matches the command in the documentation of the lab `retry`.
const CONTENTION_SCRIPT: &str =
    include_str!("../../../src/labs/retry/content/scenarios/one-row.txt");

#[test]
fn client_contention_reproduces_the_aws_jitter_article() {
    let script: Script = CONTENTION_SCRIPT.parse().expect("the script is valid");
    let lab = script.setup.lab();
    let read = |text: &str| Measure::read(text, lab).expect("there is such a measure");
    let other = |change: &str| {
        let mut setup = script.setup.clone();
        script::change_setup(&mut setup, change).expect("the lab has these parameters");
        setup
    };

    let others = ["backoff=none jitter=none", "jitter=none", "jitter=equal", "jitter=decorrelated"]
        .map(other);
    let sweep = Sweep::read("rate=20,80,40", lab).expect("the lab has this parameter");
    assert_eq!(sweep.values(), [20, 40, 80]);

    let measures = vec![read("calls"), read("start to answered")];
    let limits = Limits::default();
    let mut batch = Batch::swept(script, others.to_vec(), sweep, measures, 5, limits).unwrap();
    while batch.advance(1_000_000) {}
    assert_eq!(batch.total_runs(), 5 * 5 * 3);

    let medians = |measure: usize, line: usize| {
        let curves = Curves::new(&batch, measure, None).expect("something is swept");
        curves.lines[line].medians.iter().map(|median| median.unwrap()).collect::<Vec<u64>>()
    };
    let [full, none, exponential, equal, decorrelated] = [0, 1, 2, 3, 4];
    let calls = |line| medians(0, line);
    let time = |line| medians(1, line);

    // Without backoff the work grows almost as N²: twice as many clients make about three times as many calls.
    let without = calls(none);
    assert!(without[2] > 3 * without[1] && without[1] * 2 > 5 * without[0], "{without:?}");

    // Backoff alone helps, and jitter helps much more because it keeps the clients from all retrying at the same time.
    for jittered in [equal, full, decorrelated] {
        assert!(calls(none)[2] > calls(exponential)[2]);
        assert!(calls(exponential)[2] * 10 > calls(jittered)[2] * 13, "{:?}", calls(jittered));
        let long = time(exponential)[2];
        let short = time(jittered)[2];
        assert!(long > 2 * short, "{long} {short}");
    }

    // Equal jitter makes more calls than full jitter, as in the article.
    assert!(calls(equal)[2] > calls(full)[2], "{:?} {:?}", calls(equal), calls(full));
}

/// A script in which 10 % of messages are lost and one node crashes. Both detectors receive the same heartbeats.
const DETECTORS_SCRIPT: &str =
    "lab detectors seed=1 loss_percent=10\n6s crash n1\n+7s restart n1\n14s stop\n";

#[test]
fn plot_has_a_line_per_detector_and_a_point_per_setting() {
    let script: Script = DETECTORS_SCRIPT.parse().expect("the script is valid");
    let lab = script.setup.lab();
    let read = |text: &str| Measure::read(text, lab).expect("there is such a measure");
    let mut timeout = script.setup.clone();
    script::change_setup(&mut timeout, "detector=timeout").expect("the lab has this parameter");

    let sweep = Sweep::read("setting=2,4,6", lab).expect("the lab has this parameter");
    let measures = vec![read("false alarms"), read("mean detection")];
    let limits = Limits::default();
    let mut batch = Batch::swept(script, vec![timeout], sweep, measures, 10, limits).unwrap();
    while batch.advance(1_000_000) {}

    let curves = Curves::new(&batch, 0, Some(1)).expect("something is swept");
    assert_eq!(curves.lines.len(), 2);
    for line in &curves.lines {
        // With a higher setting, a detector takes longer to detect a crash, and never raises more false alarms.
        assert!(line.over[0].is_some() && line.over.is_sorted_by(|a, b| a < b), "{line:?}");
        assert!(line.medians[0] > Some(0), "{line:?}");
        assert!(line.medians.is_sorted_by(|a, b| a >= b), "{line:?}");
        assert_eq!(line.path.matches('v').count(), 3, "a cross for each setting: {line:?}");
    }

    assert!(curves.across.iter().any(|tick| tick.label.ends_with("ms")), "{:?}", curves.across);
    // The medians are the same when the x axis shows the swept setting instead of the detection time.
    let over_setting = Curves::new(&batch, 0, None).expect("something is swept");
    assert_eq!(over_setting.lines[1].medians, curves.lines[1].medians);
    assert_eq!(over_setting.lines[1].over, [Some(2), Some(4), Some(6)]);
}

#[test]
fn invalid_sweep_is_rejected_with_a_descriptive_error() {
    let lab = labs::find("retry").unwrap();
    let wrong = |text: &str| Sweep::read(text, lab).err().unwrap();
    assert_eq!(wrong("rate"), "`rate` is not a sweep; write it like rate=10,20,50");
    assert_eq!(wrong("rate=10"), "`rate=10` is not a sweep; write it like rate=10,20,50");
    assert_eq!(wrong("colour=1,2"), "retry has no parameter `colour`");
    assert!(wrong("rate=1,x").contains("whole number"));
    // A sweep over an enumerated parameter lists its values by name.
    let sweep = Sweep::read("jitter=none,full", lab).unwrap();
    assert_eq!(sweep.values(), [0, 3]);
}

#[test]
fn setup_difference_includes_parameters_reset_to_defaults() {
    let script = labs::find("retry").unwrap().scenario("one-row").unwrap().script;
    let batch = new_batch(script, &[], &["jitter=none", "base_ms=100 variant=no-cap"], 1);
    let [own, none, base] = batch.setups() else { panic!("expected three setups") };

    assert_eq!(
        (setup_difference(own, own), setup_difference(none, own)),
        (String::new(), "jitter=none".into())
    );

    // 100 ms is the lab's default for `base_ms`, but `base_ms=100` is still listed as a difference, because the
    // scenario sets another value.
    assert_eq!(setup_difference(base, own), "base_ms=100 variant=no-cap");
}

#[test]
fn every_predefined_experiment_is_valid() {
    let mut found = 0;
    for lab in labs::ALL {
        for study in lab.studies {
            found += 1;
            let script = lab.scenario(study.scenario).expect("the lab has the scenario").script;
            let versus: Vec<&str> = study.versus.split(';').collect();
            let measures: Vec<&str> = study.against.into_iter().chain([study.measure]).collect();
            let batch = new_batch(script, &measures, &versus, 1);
            assert_eq!(batch.setups().len(), 1 + versus.len(), "{}", study.title);

            if !study.across.is_empty() {
                let sweep = Sweep::read(study.across, lab).expect("it can be swept");
                assert!(sweep.values().len() > 1, "{}", study.title);
            }
        }
    }
    assert!(found > 0);
}

#[test]
fn a_timed_script_applies_the_same_actions_under_other_settings() {
    let text = "lab breaker seed=1 rate=20\n400ms pause s1\nwhen open: resume s1\n+2s stop\n";
    let script: Script = text.parse().unwrap();
    let mut session = Session::play_script(&script).unwrap();
    session.follow_script(100_000);

    let resumed = session.inputs().last().unwrap().time;
    session.replay_with("breaker", 0).unwrap();
    assert_eq!(session.setup().text("breaker").unwrap(), "off");

    session.follow_script(100_000);
    let done: Vec<Time> = session.inputs().map(|made| made.time).collect();
    assert_eq!(done, [Time(400_000), resumed], "nothing opens there, and yet the service is back");
}
