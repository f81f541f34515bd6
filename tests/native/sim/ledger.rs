//! Tests of the fault ledger over whole runs: which fault each effect is attributed to, and whether each fault's
//! recorded stages are accurate.

use faultline::labs::ALL;
use faultline_kit::{Run, Setup};
use faultline_play::{Limits, Script, ScriptOutcome, run_script, watch_script};
use faultline_sim::faults::{FaultRecord, FaultStage, SETUP};
use faultline_sim::{Condition, Look, NodeId, Scene, Step, Time};

/// Plays a script, and asserts that all of its lines ran and its expectations were met.
fn run_to_completion(text: &str) -> ScriptOutcome {
    let script: Script = text.parse().expect("the script is valid");
    let outcome = run_script(&script, Limits::default()).expect("the script is valid");
    assert!(outcome.problems.is_empty(), "{text}{:?}", outcome.problems);
    outcome
}

fn final_scene(text: &str) -> Scene {
    run_to_completion(text).scene()
}

/// Returns a script's faults at the end of the run, and the nodes that were falsely suspected.
fn faults_and_false_alarms(text: &str) -> (Vec<FaultRecord>, Vec<NodeId>) {
    let scene = final_scene(text);
    (
        scene.faults.into_iter().map(std::rc::Rc::unwrap_or_clone).collect(),
        scene.false_alarms.into_iter().map(|alarm| alarm.of).collect(),
    )
}

/// Heartbeats are lost, so n2 to n4 are occasionally suspected long after the crash of n1 was detected.
#[test]
fn false_alarm_is_not_attributed_to_an_unrelated_crash() {
    let mut later = 0;
    for seed in 0..10 {
        let text = format!(
            "lab phi seed={seed} nodes=4 loss_percent=20\n3s crash n1\n+60s expect suspected n1\n+1ms stop\n"
        );
        let (faults, alarms) = faults_and_false_alarms(&text);
        let crash = faults.iter().find(|fault| fault.what == "crash n1").unwrap();
        assert!(crash.present && crash.has(FaultStage::Detected), "{text}{:?}", crash.history);
        let errors = crash.history.iter().filter(|it| it.stage == FaultStage::Error).count();
        assert_eq!(errors, 1, "{text}{:?}", crash.history);
        later += alarms.iter().filter(|&&of| of != NodeId::server(1)).count();
    }

    assert!(later > 0, "there were false alarms");
}

/// False alarms caused by message loss on n2's link are attributed to that fault, not to the earlier crash.
#[test]
fn false_alarm_is_attributed_to_the_causing_fault() {
    let text = "lab phi seed=1 nodes=4\n3s crash n1\n+20s link n2 m1 loss=60%\n+30s stop\n";
    let (faults, alarms) = faults_and_false_alarms(text);
    assert!(alarms.contains(&NodeId::server(2)));

    let [crash, loss] = &faults[..] else { panic!("two faults, not {faults:?}") };
    assert!(crash.has(FaultStage::Detected), "{:?}", crash.history);
    assert!(
        crash.reached(FaultStage::Recovered).is_none(),
        "n1 is still down: {:?}",
        crash.history
    );
    assert!(loss.reached(FaultStage::Error).is_some(), "{:?}", loss.history);
}

/// Health checks are a minute apart, so only failed requests reveal the crash and cause the server to be ejected. The
/// server must be trusted again when it returns, or its next crash would not count as detected.
#[test]
fn repeated_crashes_are_each_detected_through_failed_requests() {
    let text = "lab health seed=1 check_ms=60000 eject_after=3\n1s crash s1\n\
                when out s1: expect not all-judged-right\n+1ms restart s1\n\
                when all-in-rotation: crash s1\nwhen out s1: expect not all-judged-right\n+1ms stop\n";
    let (faults, alarms) = faults_and_false_alarms(text);
    let [first, second] = &faults[..] else { panic!("two faults, not {faults:?}") };
    assert!(first.has(FaultStage::Detected), "{:?}", first.history);
    assert!(second.has(FaultStage::Detected), "{:?}", second.history);
    assert!(alarms.is_empty(), "{alarms:?}");
}

/// The process is gone because an operator killed it, which is not a fault, or because the process's machine restarted.
/// The supervisor's suspicion is correct in both cases, although the machine is up.
#[test]
fn suspecting_a_dead_process_is_not_a_false_alarm() {
    for how in ["command w1 kill", "crash w1\n+1ms restart w1"] {
        let text = format!("lab supervisor seed=1\n1s {how}\n+2s expect all-ready\n+1ms stop\n");
        let (_, alarms) = faults_and_false_alarms(&text);
        assert!(alarms.is_empty(), "{how}: {alarms:?}");
    }
}

/// The load balancer restarts the zombie server, which ends the fault without any action by the user.
#[test]
fn self_healed_fault_ends_and_later_faults_are_tracked_separately() {
    let text = "lab health seed=1\n1s fault s2 zombie\n+8s expect all-in-rotation\n\
                +0ms cut s2 b1\n+10s stop\n";
    let (faults, alarms) = faults_and_false_alarms(text);
    let [zombie, cut] = &faults[..] else { panic!("two faults, not {faults:?}") };
    assert!(!zombie.present, "{:?}", zombie.history);
    assert!(cut.has(FaultStage::Detected), "{:?}", cut.history);
    assert!(alarms.is_empty(), "{alarms:?}");
}

/// The machine restarts before its supervisor notices, and reports that no process is running.
#[test]
fn crash_fault_persists_until_the_supervised_process_restarts() {
    let crash = |end: &str| {
        let text =
            format!("lab supervisor seed=1\n1s crash w1\n+1ms restart w1\n{end}\n+0ms stop\n");
        faults_and_false_alarms(&text).0.swap_remove(0)
    };
    let soon = crash("when sent EXITED w1 *: expect not all-ready");
    assert!(soon.present, "{:?}", soon.history);
    let later = crash("+3s expect all-ready");
    assert!(!later.present && later.has(FaultStage::Detected), "{:?}", later.history);
}

/// The supervisor has given up and stopped all processes, so no process has to be restarted. The crash fault therefore
/// ends as soon as the machine restarts.
#[test]
fn crash_fault_on_an_idle_machine_ends_on_restart() {
    let text = "lab supervisor seed=1\n1s fault w1 bad-config\n+0ms fault w1 exit\nwhen given-up: expect given-up\n+100ms crash w2\n\
                +1s restart w2\n+0ms stop\n";
    let (faults, _) = faults_and_false_alarms(text);
    let crash = faults.last().unwrap();
    assert!(crash.what == "crash w2" && !crash.present, "{:?}", crash.history);
}

/// The fault corrupts the node's member list until the node is restarted.
#[test]
fn corrupt_bully_member_list_persists_until_the_node_crashes() {
    for (act, lasts) in [("stop", true), ("crash n5", false)] {
        for variant in ["corrected", "as-printed"] {
            let text = format!(
                "lab bully seed=1 variant={variant}\n1s fault n5 ask-all\n+9s {act}\n+1ms stop\n"
            );
            assert_eq!(faults_and_false_alarms(&text).0[0].present, lasts, "{text}");
        }
    }
}

// ---- the stages are accurate ----

/// A script that isolates the leader n1, so that the other servers elect a new one.
const ISOLATED_LEADER_SCRIPT: &str =
    "lab raft seed=1\n1ms fire n1 election\n1s partition n1 | n2 n3 n4 n5 c1 c2\n+20s stop\n";

#[test]
fn failure_ends_when_service_resumes_despite_a_remaining_error() {
    let scene = final_scene(ISOLATED_LEADER_SCRIPT);
    assert!(!scene.service.failed && scene.service.failing == 0, "{:?}", scene.service);
    let error = scene.error.as_ref().expect("two nodes consider themselves leader").to_string();
    assert!(error.starts_with("split brain"), "{error}");

    let partition = scene.faults.last().unwrap();
    assert_eq!(partition.stage(), FaultStage::Recovered, "{:?}", partition.history);
    let recovered = partition.reached(FaultStage::Recovered).unwrap();
    assert!(recovered.note.to_string().contains(&error), "{}", recovered.note);

    let (_, until) = *scene.failures.last().unwrap();
    assert_eq!(until, recovered.time, "the diagram ends the failure where the strip does");
    assert!(until < Time(2_000_000), "{until}");
}

/// The service is repaired between two attempts of one request. The breaker counts the duration of all attempts
/// together, so it can trip after the repair.
#[test]
fn delayed_breaker_trip_after_a_repair_is_not_a_false_alarm() {
    let text = "lab breaker seed=1 rate=10 arrivals=constant window=count size=10 attempts=3 retry_ms=100 \
                outermost=breaker\n450ms fault s1 failing 100%\n2650ms command s1 mend\n+3s expect serving\n+1ms stop\n";
    let (faults, alarms) = faults_and_false_alarms(text);
    assert!(alarms.is_empty() && faults.len() == 1, "{alarms:?}, {faults:?}");
}

/// The limit adapts to the overload. For a few milliseconds almost no request is rejected, and then requests fail as
/// before.
#[test]
fn a_brief_gap_in_failures_is_not_a_recovery() {
    let text =
        "lab shed seed=1 policy=none limit=gradient2 bound=500 work=constant rate=125\n10s stop\n";
    let (faults, _) = faults_and_false_alarms(text);
    let stages: Vec<FaultStage> = faults[0].history.iter().map(|reached| reached.stage).collect();
    let once = [
        FaultStage::Introduced,
        FaultStage::Activated,
        FaultStage::Error,
        FaultStage::Detected,
        FaultStage::Failure,
    ];

    assert_eq!(stages, once);
}

#[test]
fn servers_detect_crashed_paused_and_slow_leaders() {
    for how in ["crash n1", "pause n1", "slow n1 60s", "slow-disk n1 60s"] {
        let scene =
            final_scene(&format!("lab raft seed=1\n1ms fire n1 election\n1s {how}\n+20s stop\n"));
        let fault = scene.faults.last().unwrap();
        let detected = fault.reached(FaultStage::Detected);
        let by = detected.and_then(|reached| reached.by).map(NodeId::letter);
        assert_eq!(by, Some('n'), "{how}: a server detects it, not a client: {:?}", fault.history);
        assert!(scene.false_alarms.is_empty(), "{how}: {:?}", scene.false_alarms);
    }
}

/// A violated invariant is an error, whatever its cause.
#[test]
fn every_invariant_violation_appears_in_the_ledger() {
    for lab in ALL {
        for variant in &lab.variants[1..] {
            for witness in variant.witnesses {
                let mut script: Script = witness.script.parse().expect("the script is valid");
                script.setup.set_variant(variant.name).expect("the variant exists");
                let mut opened = true;
                let mut look = |step: &Step, run: &dyn Run| {
                    if step.violation.is_some() {
                        let faults = run.faults();
                        opened &= faults.iter().any(|it| it.reached(FaultStage::Error).is_some());
                        opened &= run.scene().error.is_some();
                    }
                };
                watch_script(&script, Limits::default(), &mut look).expect("the script is valid");
                assert!(opened, "{} {} {}", lab.id, variant.name, witness.flaw);
            }
        }
    }
}

/// An overload without an injected fault is attributed to the changed setting.
#[test]
fn harmful_setting_counts_as_a_fault_until_reverted() {
    let text = "lab shed seed=1 policy=none\n1s set rate 400\n+10s expect not serving\n+0ms stop\n";
    let scene = final_scene(text);
    let [load] = &scene.faults[..] else { panic!("one fault: {:?}", scene.faults) };

    assert_eq!((load.what.as_str(), load.introduced().time), ("set rate 400", Time(1_000_000)));
    assert!(load.present && load.reached(FaultStage::Failure).is_some(), "{:?}", load.history);
    let text = text.replace("+0ms stop", "+0ms set rate 50\n+100s expect serving\n+0ms stop");
    let scene = final_scene(&text);
    assert_eq!(scene.faults.len(), 1, "{:?}", scene.faults);
    assert!(!scene.faults[0].present);
    assert_eq!(scene.faults[0].stage(), FaultStage::Recovered, "{:?}", scene.faults[0].history);
}

/// Bully as printed in the course never starts an election by itself, so the cluster has no leader from the start. The
/// later crash of n5 is not the cause of that failure.
#[test]
fn initial_failure_is_not_attributed_to_a_later_action() {
    let scene = final_scene("lab bully seed=1 variant=as-printed\n9s crash n5\n+1s stop\n");
    let failed = scene.faults.iter().find(|it| it.reached(FaultStage::Failure).is_some());
    assert_eq!(failed.map(|fault| fault.what.as_str()), Some(SETUP), "{:?}", scene.faults);
}

/// No fault is injected, but the setup loses 20 % of heartbeats.
#[test]
fn an_unexplained_alarm_is_attributed_to_the_setup() {
    let scene = final_scene("lab phi seed=1 nodes=4 loss_percent=20\n60s stop\n");
    assert!(!scene.false_alarms.is_empty());
    let [setup] = &scene.faults[..] else { panic!("one fault: {:?}", scene.faults) };
    assert_eq!(
        (setup.what.as_str(), setup.introduced().time),
        ("irregular or lost heartbeats", Time::ZERO)
    );
}

/// Nothing replaces a crashed node in these labs, so detecting the crash does not restore the service.
#[test]
fn a_node_without_a_replacement_recovers_only_by_restarting() {
    for lab in ["phi", "detectors", "swim"] {
        let text = format!("lab {lab} seed=1\n10s crash n1\n+20s stop\n");
        let crash = &final_scene(&text).faults[0];
        assert!(crash.has(FaultStage::Detected), "{lab}: {:?}", crash.history);
        assert!(crash.reached(FaultStage::Recovered).is_none(), "{lab}: {:?}", crash.history);
        let text = text.replace("+20s stop", "+20s restart down\n+20s stop");
        let crash = &final_scene(&text).faults[0];
        assert_eq!(crash.stage(), FaultStage::Recovered, "{lab}: {:?}", crash.history);
    }
}

/// The selector `down` works in every lab and with every seed.
#[test]
fn the_down_selector_restarts_the_crashed_node() {
    for lab in ALL {
        let nodes = Setup::new(lab, 1).start().expect("the defaults are valid");
        let nodes = {
            let mut run = nodes;
            while run.now() == Time::ZERO {
                run.skip();
            }
            run.scene().nodes
        };

        let node =
            nodes.iter().find(|node| node.view.look != Look::Client).expect("a server exists").id;
        for seed in 1..4 {
            let text = format!(
                "lab {} seed={seed}\n3s crash {node}\n+1s expect down {node}\n+0ms restart down\n+10ms stop\n",
                lab.id
            );
            let scene = final_scene(&text);
            assert!(scene.nodes.iter().all(|node| node.condition == Condition::Up), "{text}");
        }
    }
}

#[test]
fn a_snapshot_keeps_checking_an_error_between_two_steps() {
    let script = "lab phi seed=2\n1s crash n2\n+0ms stop".parse().unwrap();
    let run = faultline_play::run_script(&script, Default::default()).unwrap().run;

    for mut run in [run.snapshot(), run] {
        run.wait_until(Time(1_031_000));
        assert_eq!(run.failures(), [(Time(1_000_000), Time(1_030_000))]);
    }
}
