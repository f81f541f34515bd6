//! Tests of runs with several faults: each error and failure belongs to the faults that caused it.

use std::collections::BTreeSet;

use faultline::labs::ALL;
use faultline_kit::{Run, Setup};
use faultline_play::analysis::search::run_until;
use faultline_play::{Limits, Script, run_script, watch_script};
use faultline_sim::faults::FaultStage;
use faultline_sim::{Cause, Input, Look, NodeId, Scene, Span, Time};
use faultline_testkit::effort;

/// Plays a script whose lines are separated by semicolons, and returns its last scene.
fn play(text: &str) -> Scene {
    let script: Script = text.replace("; ", "\n").parse().expect(text);
    let outcome = run_script(&script, Limits::default()).expect(text);
    assert_eq!(outcome.problems, [], "{text}");
    outcome.scene()
}

const WEB: &str = "lab system seed=1; | users people rate=100; | balancer lb; | service web replicas=3 threads=50; \
                   | people -> lb; | lb -> web: timeout 1s";

const JOBS: &str = "lab system seed=1; | users people rate=50; | queue jobs; \
                    | service worker replicas=2 threads=8 work=20ms; | people -> jobs; | jobs -> worker";

const RAFT: &str = "lab raft seed=1; 1ms fire n1 election";

#[test]
fn a_failure_belongs_to_the_faults_that_harm_clients() {
    // Each case lists the numbers of the faults that reach the stage "failure".
    let cases: [(&str, &str, &[u32]); 19] = [
        (
            "lab heartbeat seed=1040",
            "1020ms crash n2; 1036ms cut n1 m1; +0ms cut n1 m2; 2145ms",
            &[1],
        ),
        (
            "lab redundancy seed=1191",
            "1013ms fault s3 half-speed; 2939ms skew s3 -194917ppm; 3450ms",
            &[1],
        ),
        (
            "lab bully seed=1104",
            "4813ms crash n5; 5036ms cut n2 n3; 8165ms heal all; +0ms restart n5; 9s",
            &[1],
        ),
        (
            "lab ecc seed=2114",
            "1356ms pause c1; 1381ms fault s1 flip 1 5; 1722ms set loss_percent 84; 2898ms resume c1; 4361ms",
            &[3],
        ),
        ("lab shed seed=1046", "3602ms set rate 200; 4910ms", &[1, 2]),
        (WEB, "4s fault web1 slow 1ms; 5s crash web3; 9s", &[2]),
        (WEB, "2s crash web3; 3s fault web1 capacity 90%; 3s skew lb +5%; 9s", &[1]),
        (WEB, "2s crash web3; 5s crash web2; 7s", &[1, 2]),
        (WEB, "2s crash web3; 5s fault web1 failing 50%; 6s", &[1, 2]),
        ("lab system seed=1", "2s fault items flush; 12s crash lb; 15s", &[1, 2]),
        ("lab raid seed=1", "2s crash d1; 5s crash a1; 10s", &[2]),
        ("lab retry seed=1", "1s fault d1 slow 2s; 5s crash s1; 12s", &[1, 2]),
        ("lab breaker seed=1", "1s slow g1 1ms; 2s fault s1 failing 100%; 5s", &[2]),
        (RAFT, "1s crash n5; 3s crash n4; 5s crash n3; 7s", &[3]),
        (RAFT, "1s crash n5; 3s crash n1; 6s", &[2]),
        (RAFT, "1s crash n5; 1200ms crash n1; 4s", &[2]),
        (RAFT, "1s partition n1 c1 | n2 n3 n4 n5 c2; 3s crash c2; 5s", &[1]),
        ("lab phi seed=1", "10s crash n1; 20s crash n2; 30s", &[1, 2]),
        ("lab shed seed=1 policy=none", "500ms skew c1 +1ppm; 1s set rate 400; 9s", &[2]),
    ];

    let mut wrong = Vec::new();
    for (setup, actions, expected) in cases {
        let faults = play(&format!("{setup}; {actions} stop")).faults;
        let failed = faults.iter().filter(|fault| fault.has(FaultStage::Failure));
        if !failed.map(|fault| fault.id.0).eq(expected.iter().copied()) {
            wrong.push(format!("{actions}: {faults:?}"));
        }
    }

    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_fault_that_has_ended_harmlessly_does_not_share_the_error_of_a_later_one() {
    let run = "lab retry seed=1004; 1074ms pause d1; 1111ms resume d1; 2558ms pause d1";
    play(&format!("{run}; 4209ms expect not fault 1 error; +0ms expect fault 2 error; +0ms stop"));
    // This first fault is not harmless: a request that it caught times out after the second fault has begun.
    let run = "lab bulkhead seed=1004; 1074ms fault s1 slow 30s; 1111ms command s1 mend; 2558ms fault s2 slow 30s";
    play(&format!(
        "{run}; 3300ms expect fault 1 failure; +0ms expect not fault 2 error; +0ms stop"
    ));
}

#[test]
fn a_delay_or_cut_adds_nothing_while_no_user_can_be_served() {
    for run in [
        "lab ecc seed=1; 1s partition c1 | s1; 2s slow s1 500ms; 8s",
        "lab ecc seed=1; 1s cut s1 c1; 2s slow s1 500ms; 8s",
        "lab retry seed=1; 1s crash d1; 4s partition c1 | s1 d1; 9s",
        "lab shed seed=1 rate=20; 1s crash s1; 4s cut c1 s1; 9s",
    ] {
        play(&format!("{run} expect not fault 2 failure; +0ms expect fault 1 failure; +0ms stop"));
    }

    play(
        "lab retry seed=1; 1s crash d1; 4s cut c1 s1; 9s restart d1; 14s expect fault 2 failure; +0ms stop",
    );
}

#[test]
fn a_detection_belongs_to_the_fault_that_caused_the_symptom() {
    for run in [
        "lab system seed=1002; 3887ms fault items flush; 6289ms crash web3; 6800ms",
        "lab redundancy seed=1000; 2451ms cut s1 b1; 2814ms fault s1 half-speed; 4516ms",
        "lab breaker seed=1064; 1017ms fault s1 slow 30s; 3185ms partition s1 | c1 g1; 3500ms",
        "lab request seed=1000; 2451ms cut c1 s1; 2814ms crash s1; 4516ms",
        "lab swim seed=1008; 1065ms crash n3; 3902ms slow-disk n2 5ms; 4320ms fault n1 slander n2; 6s",
    ] {
        play(&format!(
            "{run} expect not fault 2 detected; +0ms expect fault 1 detected; +0ms stop"
        ));
    }
}

#[test]
fn a_monitor_that_was_paused_detects_nothing_that_is_over() {
    play(
        "lab detectors seed=2044; 1436ms pause m1; 3541ms pause n4; 5290ms resume n4; +0ms resume m1; \
         7s expect fault 1 false-alarm; +0ms expect not fault 2 detected; +0ms stop",
    );
}

#[test]
fn an_error_that_a_repair_exposes_belongs_to_the_repaired_fault() {
    let scene = play(
        "lab heartbeat seed=1004; 1074ms cut n1 m1; +0ms cut n1 m2; 1111ms crash n2; 2558ms heal n1 m1; \
         +0ms heal n1 m2; 2560ms stop",
    );
    assert!(scene.faults[0].harms() && !scene.faults[2].harms(), "{:?}", scene.faults);
}

#[test]
fn a_setting_that_accompanies_a_repair_is_not_blamed_for_what_the_repair_exposes() {
    play(
        "lab bully seed=11000; 2335ms crash n5; 6115ms set coordinator_timeout_ms 400; +0ms restart n5; \
         6417ms expect faults 1; +0ms stop",
    );
}

#[test]
fn a_setting_is_blamed_only_if_it_made_things_worse() {
    for (run, is_blamed) in [
        (
            "lab shed seed=1100; 1163ms crash c1; 8427ms set important_percent 56; +0ms restart c1; 20s",
            false,
        ),
        (
            "lab health seed=1 check_ms=5000 loss_percent=5; 2s fault s2 zombie; 3s set check_ms 500; 9s",
            false,
        ),
        (
            "lab replication seed=1 write_quorum=1 read_quorum=2 read_ms=300; 3s set write_quorum 4; 5s crash n1; 12s restart n1; 32s",
            false,
        ),
        (
            "lab supervisor seed=1074; 3829ms set loss_percent 77; 3902ms link c1 w3 latency=252ms loss=77%; 8s",
            true,
        ),
    ] {
        let faults = play(&format!("{run} stop")).faults;
        assert_eq!(
            faults.iter().any(|it| it.what.starts_with("set ")),
            is_blamed,
            "{run}: {faults:?}"
        );
    }
}

#[test]
fn an_error_that_outlives_one_fault_belongs_to_the_fault_that_remains() {
    play(
        "lab raid seed=1194; 1255ms crash a1; 2391ms crash d1; 6926ms restart a1; 9s expect fault 2 error; +0ms stop",
    );
}

#[test]
fn a_split_brain_belongs_to_the_partition_and_not_to_a_crashed_client() {
    let split =
        "lab raft seed=1 load=0; 1ms fire n1 election; 500ms partition n1 n2 c1 | n3 n4 n5 c2";
    let scene = play(&format!("{split}; +1s expect two-believe; +0ms stop"));
    let error = scene.faults[0].reached(FaultStage::Error).map(|it| it.note.clone());
    assert_eq!(
        error,
        scene.error.map(|it| it.phrase()),
        "the ledger describes the error that lasts"
    );
    play(&format!(
        "{split}; +1s command c1 put x 2; +1s crash c1; +0ms heal all; +1s expect fault 1 failure; \
         +0ms expect not fault 2 error; +0ms stop"
    ));
}

#[test]
fn a_fault_is_not_masked_while_jobs_pile_up_or_are_dropped() {
    play(&format!("{JOBS}; 2s crash worker; 9s expect not masked; +0ms expect error; +0ms stop"));
    let once = JOBS.replace("queue jobs", "queue jobs deliveries=1");
    play(&format!(
        "{once}; 2s fault worker failing 50%; 3s command worker mend; 12s expect not masked; \
         +0ms expect damage; +0ms stop"
    ));
}

#[test]
fn no_fault_recovers_while_a_backlog_grows_towards_the_next_failure() {
    let overloaded = "lab system seed=1; | users people rate=100; | balancer lb; \
                      | service web replicas=3 threads=1 work=21ms spread=constant queue=1000; | people -> lb; \
                      | lb -> web: timeout 1s; | goal 99% within 1s; 2s crash web3; 25s stop";
    for text in [
        "lab redundancy seed=1; 2s crash s3; 12s stop",
        "lab redundancy seed=1 rate=210; 2s crash s3; 30s stop",
        overloaded,
    ] {
        let script: Script = text.replace("; ", "\n").parse().expect(text);
        let mut stages = Vec::new();
        watch_script(&script, Limits::default(), &mut |step, _| {
            stages.extend(step.faults.iter().map(|change| (change.stage, step.time)));
        })
        .expect(text);

        let last_failure = stages.iter().rposition(|(stage, _)| *stage == FaultStage::Failure);
        let before = &stages[..last_failure.expect(text)];
        assert!(
            before.iter().all(|(stage, _)| *stage != FaultStage::Recovered),
            "{text}: {stages:?}"
        );
    }
}

const BEFORE: Time = Time(1_803_000);
const CRASH: Time = Time(2_001_000);
const DURING: Time = Time(3_507_000);
const END: Time = Time(7_000_000);

/// A finished run, with the links that carried a message and the nodes that took a step after [`BEFORE`].
struct Observed {
    run: Box<dyn Run>,
    used_links: BTreeSet<(NodeId, NodeId)>,
    busy_nodes: BTreeSet<NodeId>,
}

/// Continues a copy of `start` until [`END`]. Returns `None` if an input is refused.
fn observe(start: &dyn Run, mut inputs: Vec<(Time, Input)>) -> Option<Observed> {
    let mut run = start.snapshot();
    let mut used_links = BTreeSet::new();
    let mut busy_nodes = BTreeSet::new();
    inputs.sort_by_key(|(time, _)| *time);
    for (time, input) in inputs.into_iter().map(|(time, it)| (time, Some(it))).chain([(END, None)])
    {
        while run.next_at().is_some_and(|next| next <= time) {
            let step = run.step_outline()?;
            busy_nodes.extend(step.node);
            if let Cause::Deliver(message) | Cause::Undelivered { message, .. } = &step.cause {
                used_links.insert((message.from, message.to));
            }
        }

        run.wait_until(time);
        if let Some(input) = input {
            run.apply(&input).ok()?;
        }
    }

    Some(Observed { run, used_links, busy_nodes })
}

/// Crashes servers until clients are harmed, and adds one mild fault before or during the failure.
#[test]
fn a_fault_that_changes_no_outcome_has_no_failure() {
    let mut compared = 0;
    let mut wrong = Vec::new();
    for (lab, seed) in ALL.iter().flat_map(|lab| (1..=effort(1, 8)).map(move |seed| (lab, seed))) {
        let mut start = Setup::new(lab, seed).start().expect("the defaults are valid");
        run_until(start.as_mut(), BEFORE);
        let nodes = start.outline().nodes;
        let pick = |offset: usize| &nodes[(seed as usize + offset) % nodes.len()];
        let mut servers = (0..nodes.len()).map(pick).filter(|node| node.view.look != Look::Client);
        let mut crashes = Vec::new();
        let failing = servers.find_map(|server| {
            crashes.push((CRASH, Input::Crash(server.id)));
            observe(start.as_ref(), crashes.clone()).filter(|it| !it.run.failures().is_empty())
        });
        let Some(base) = failing else { continue };

        let ids = || (0..nodes.len()).map(|offset| pick(offset).id);
        let mut pairs = ids().flat_map(|from| ids().map(move |to| (from, to)));
        let unused = pairs.find(|link| link.0 != link.1 && !base.used_links.contains(link));
        let idle = ids().find(|node| !base.busy_nodes.contains(node));
        for (offset, time) in [(3, BEFORE), (4, DURING)] {
            let mild = [
                Some(Input::Skew(pick(offset).id, 1)),
                Some(Input::Slow(pick(offset + 2).id, Span::from_ms(1))),
                Some(Input::Fault(pick(offset + 1).id, "slow 1ms".into())),
                unused.map(|(from, to)| Input::Cut(from, to)),
                idle.map(Input::Crash),
            ];

            for input in mild.into_iter().flatten() {
                let inputs = crashes.iter().cloned().chain([(time, input.clone())]).collect();
                let Some(Observed { run, .. }) = observe(start.as_ref(), inputs) else { continue };
                if run.outline().requests.totals() != base.run.outline().requests.totals() {
                    continue;
                }

                compared += 1;
                let added = run.faults().into_iter().find(|it| it.introduced().time == time);
                if added.expect("the fault is recorded").has(FaultStage::Failure) {
                    wrong.push(format!(
                        "{} seed={seed}: {input} at {time}, with {crashes:?}",
                        lab.id
                    ));
                }
            }
        }
    }

    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(compared >= 4 * ALL.len(), "only {compared} faults left all outcomes unchanged");
}
