//! Tests of how faults are classified when a leader coordinates a job, such as a lock or a task queue. A fault that
//! makes the job go wrong counts as an error and as a failure, and counts as recovered once the job is repaired. With
//! the job's safeguard enabled, the same fault is masked.

use faultline::labs;
use faultline_play::{Limits, Script, ScriptOutcome, run_script};
use faultline_sim::faults::{FaultRecord, FaultStage};

/// Plays a lab's scenario with changed parameters.
fn play_scenario(lab: &str, id: &str, changes: &[(&str, u64)]) -> ScriptOutcome {
    let text = labs::find(lab).unwrap().scenario(id).unwrap().script;
    let mut script: Script = text.parse().unwrap_or_else(|error| panic!("{id}: {error}"));
    for (name, value) in changes {
        script.setup.set_param(name, *value).unwrap();
    }
    run_script(&script, Limits::default()).unwrap()
}

/// Returns the first fault whose description starts with `prefix`.
fn find_fault(outcome: &ScriptOutcome, prefix: &str) -> FaultRecord {
    let faults = outcome.run.faults();
    let found = faults.iter().find(|fault| fault.what.starts_with(prefix));
    found.unwrap_or_else(|| panic!("no {prefix}: {faults:#?}")).clone()
}

fn stage_note(fault: &FaultRecord, stage: FaultStage) -> Option<String> {
    fault.history.iter().rev().find(|it| it.stage == stage).map(|it| it.note.to_string())
}

fn metric_value(outcome: &ScriptOutcome, name: &str) -> u64 {
    outcome.scene().metrics.iter().find(|metric| metric.name == name).unwrap().value
}

/// The clients of the key-value store are still served. Their success must not hide the failure of the lock job.
#[test]
fn write_after_lock_expiry_is_reported_as_failure_and_permanent_damage() {
    for (clients, served) in [(0, "users: 1 of 2 served"), (2, "users: 3 of 4 served")] {
        let changes = [("clients", clients), ("load", 0)];
        let outcome = play_scenario("raft", "job-paused-holder", &changes);
        let paused = find_fault(&outcome, "pause w1");
        let late = "the storage holds a late write of an earlier lock holder";
        assert_eq!(stage_note(&paused, FaultStage::Error).as_deref(), Some(late));
        let failure = format!("{served}, after a wrong result");
        assert_eq!(stage_note(&paused, FaultStage::Failure).as_deref(), Some(&*failure));
        assert_eq!(
            outcome.scene().damage.unwrap().to_string(),
            "writes after the lock had expired: 1"
        );
    }
}

/// Fencing is needed under both Bully and Raft, because a replicated log does not protect the lock.
#[test]
fn a_fencing_token_masks_a_paused_lock_holder() {
    for lab in ["bully", "raft"] {
        let unguarded = play_scenario(lab, "job-paused-holder", &[]);
        assert!(
            stage_note(&find_fault(&unguarded, "pause w1"), FaultStage::Failure).is_some(),
            "{lab}"
        );
        assert_eq!(unguarded.run.holds("in-order"), Some(false), "{lab}");

        let guarded = play_scenario(lab, "job-paused-holder", &[("fencing", 1)]);
        assert_eq!(
            stage_note(&find_fault(&guarded, "pause w1"), FaultStage::Failure).as_deref(),
            None,
            "{lab}"
        );

        assert_eq!(guarded.run.holds("in-order"), Some(true), "{lab}");
        assert!(metric_value(&guarded, "writes fenced off") > 0, "{lab}");
    }
}

/// A reader that has read from an outdated server counts as recovered once it reads a newer version.
#[test]
fn stale_reader_recovers_after_reading_a_newer_version() {
    let outcome = play_scenario("raft", "job-stale-reader", &[]);
    let crash = find_fault(&outcome, "crash n2");
    let back = "a reader got an older version than before";
    assert_eq!(stage_note(&crash, FaultStage::Error).as_deref(), Some(back));
    assert_eq!(outcome.scene().service.failing, 0, "it has read a newer one since");
    let guarded = play_scenario("raft", "job-stale-reader", &[("monotonic", 1)]);
    assert_eq!(stage_note(&find_fault(&guarded, "crash n2"), FaultStage::Failure).as_deref(), None);
}

/// Under Bully, two primaries accept writes, and one primary's writes are permanently lost. Under Raft, the writer on
/// the minority side waits, and continues when the partition heals.
#[test]
fn partition_loses_accepted_writes_with_bully_but_not_with_raft() {
    let bully = play_scenario("bully", "job-two-primaries", &[]);
    let cut = find_fault(&bully, "partition");
    assert!(metric_value(&bully, "writes lost") > 0);
    assert!(
        stage_note(&cut, FaultStage::Recovered)
            .unwrap()
            .contains("lasting damage: accepted writes lost")
    );

    let raft = play_scenario("raft", "job-one-primary", &[]);
    let cut = find_fault(&raft, "partition");
    assert_eq!(
        stage_note(&cut, FaultStage::Failure).as_deref(),
        Some("users: 1 of 2 served, after a missed deadline")
    );
    assert_eq!(cut.history.last().unwrap().stage, FaultStage::Recovered);
    assert_eq!((metric_value(&raft, "writes lost"), raft.scene().error), (0, None));
}

/// Duplicated work cannot be undone, but idempotent storage executes each task once.
#[test]
fn duplicate_execution_causes_permanent_damage_unless_tasks_are_idempotent() {
    for lab in ["bully", "raft"] {
        let twice = play_scenario(lab, "job-work-twice", &[]);
        let pause = find_fault(&twice, "pause w1");
        let error = Some("tasks done twice or not at all: 1");
        assert_eq!(stage_note(&pause, FaultStage::Error).as_deref(), error, "{lab}");
        assert_eq!(twice.scene().damage.map(|it| it.to_string()).as_deref(), error, "{lab}");
        let once = play_scenario(lab, "job-work-twice", &[("idempotent", 1)]);
        assert_eq!(
            stage_note(&find_fault(&once, "pause w1"), FaultStage::Failure).as_deref(),
            None,
            "{lab}"
        );
        assert_eq!(once.run.holds("done-once"), Some(true), "{lab}");
    }
}

/// The leader accepts no commands during a transfer, so the worker reports to the next leader.
#[test]
fn a_planned_leader_transfer_duplicates_no_work() {
    for seed in 1..=10 {
        let text = format!(
            "lab raft seed={seed} clients=0 job=tasks workers=1 transfer=on\n1ms fire n1 election\n\
             when sent Finish w1 n1: command n1 transfer n2\nwhen leader n2: expect leader n2\n\
             +2s expect done-once\n+0ms stop\n"
        );
        let outcome = run_script(&text.parse().unwrap(), Limits::default()).unwrap();
        assert_eq!(outcome.problems, [], "{text}");
    }
}

/// The lock holder counts its lease from the time of its request, however late the reply arrives. It does not retake a
/// lock that it has released.
#[test]
fn a_late_reply_does_not_extend_a_lease() {
    for seed in 1..=40 {
        let links: String = (1..=3)
            .map(|n| format!("+0ms link n{n} w1 latency=5ms..900ms duplication=100%\n"))
            .collect();
        let text = format!(
            "lab raft seed={seed} nodes=3 clients=0 job=lock workers=2\n1s expect agreed\n{links}\
             +20s expect in-order\n+0ms stop\n"
        );
        let outcome = run_script(&text.parse().unwrap(), Limits::default()).unwrap();
        assert_eq!(outcome.problems, [], "{text}");
    }
}

/// A restarted Bully leader forgets the tasks that it assigned, so a task is lost if its worker also crashed. The
/// leader also numbers tasks from 1 again, so idempotent storage mistakes the new task 1 for the old task 1.
#[test]
fn task_lost_in_a_crash_violates_exactly_once_execution() {
    let lost =
        "when sent Task * w1: expect done-once\n+50ms crash w1\n+0ms restart w1\n+0ms crash n5";
    for (storage, story) in [("off", lost), ("on", "when sent Accepted * w1: crash n5")] {
        let text = format!(
            "lab bully seed=1 job=tasks workers=1 idempotent={storage}\n{story}\n+0ms restart n5\n+2s stop\n"
        );
        let outcome = run_script(&text.parse().unwrap(), Limits::default()).unwrap();
        assert_eq!(metric_value(&outcome, "done twice or not at all"), 1, "{text}");
        assert_eq!(outcome.run.holds("done-once"), Some(false), "{text}");
    }
}

/// A leader's job decisions are stored in the same log as client writes, but under keys that no client can read or
/// write.
#[test]
fn client_keys_never_collide_with_internal_job_keys() {
    for job in ["none", "primary", "lock", "tasks", "config"] {
        let writes = ["config", "lock", "row1", "t1"]
            .map(|key| format!("+50ms command leader put {key} 513\n+0ms command c1 get {key}\n"));
        let text =
            format!("lab raft seed=1 load=0 job={job}\n1s expect agreed\n{}", writes.concat());
        let outcome = run_script(&text.parse().unwrap(), Limits::default()).unwrap();
        assert!(outcome.is_success(), "{text}: {:?} {:?}", outcome.problems, outcome.violations);

        let c1 =
            outcome.scene().nodes.into_iter().find(|node| node.id.to_string() == "c1").unwrap();
        let answer = c1.view.fields.iter().find(|field| field.name == "last answer").unwrap();
        assert_eq!(answer.value.to_string(), "get t1 → 513", "{text}");
    }
}

/// Measures how long a database's writers wait after its primary crashes.
#[test]
fn a_new_primary_serves_within_a_second_of_a_crash() {
    for (lab, clients) in [("raft", "clients=0 "), ("bully", "")] {
        for seed in 1..=10 {
            let text = format!(
                "lab {lab} seed={seed} {clients}job=primary workers=2\n1500ms crash leader\n+2s stop\n"
            );
            let outcome = run_script(&text.parse().unwrap(), Limits::default()).unwrap();
            let service = outcome.scene().service;
            assert_eq!((service.failing, service.total), (0, 2), "{text}");

            // Failing over took longer than any pause between two writes, and less than a second.
            let gap = metric_value(&outcome, "longest without a write");
            assert!((100_000..1_000_000).contains(&gap), "{text}: {gap} µs");
            if lab == "raft" {
                assert_eq!(metric_value(&outcome, "writes lost"), 0, "{text}");
            }
        }
    }
}

/// w1 misses the message that grants it the lock, and asks all servers again. n1, which is cut off from the other
/// servers, still believes that it is the leader and that w1 holds the lock, but another worker may hold the lock by
/// now.
#[test]
fn partitioned_leader_does_not_regrant_a_lock() {
    let text = "lab raft seed=1 nodes=5 clients=0 job=lock workers=1 lease_ms=60000\n1ms fire n1 election\n\
                when sent Granted n1 w1: drop it\n+0ms partition n1 w1 s1 | n2 n3 n4 n5\n\
                +3s expect two-believe\n+0ms stop\n";
    let outcome = run_script(&text.parse().unwrap(), Limits::default()).unwrap();
    assert!(outcome.is_success(), "{:?} {:?}", outcome.problems, outcome.violations);
    let nodes = outcome.scene().nodes;
    let w1 = nodes.iter().find(|node| node.id.to_string() == "w1").unwrap();
    let done = w1.view.fields.iter().find(|field| field.name == "done").unwrap();
    assert_eq!((w1.view.role, done.value.to_string().as_str()), ("asks", "0"));
}
