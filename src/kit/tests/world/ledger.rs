//! The ledger follows each fault through its stages, and attributes effects to it.

use faultline_kit::{Run, Running};
use faultline_sim::faults::FaultStage;
use faultline_sim::*;

use super::ping::{Ping, PingSpec};
use super::{N1, N2, TEN_MS_LINK, fault_stages, run_until_ms, two_node_run};

#[test]
fn a_crash_passes_through_all_fault_stages_in_order() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 300);
    run.apply(&Input::Crash(N2)).unwrap();
    run_until_ms(&mut run, 900);
    run.apply(&Input::Restart(N2)).unwrap();
    run_until_ms(&mut run, 1_500);
    use FaultStage::*;
    assert_eq!(fault_stages(&run), [[Introduced, Activated, Error, Failure, Detected, Recovered]]);

    let fault = &run.faults()[0];
    assert!(fault.history.is_sorted_by_key(|reached| reached.time));
    assert_eq!(fault.reached(Detected).unwrap().by, Some(N1));
    assert!(!fault.present);
}

#[test]
fn link_cut_is_latent_if_unnoticed_and_masked_if_tolerated() {
    let mut run: Running<Ping, PingSpec> =
        Running::new(World::new(1, Roster::new(&[('n', 2), ('c', 1)]), 0, TEN_MS_LINK));
    run_until_ms(&mut run, 50);
    run.apply(&Input::Cut(NodeId::client(1), N1)).unwrap();
    run_until_ms(&mut run, 2_000);
    assert_eq!(fault_stages(&run), [[FaultStage::Introduced, FaultStage::Latent]]);

    let mut run = two_node_run(1);
    run_until_ms(&mut run, 50);
    run.apply(&Input::Cut(N1, N2)).unwrap();
    run_until_ms(&mut run, 2_000);
    assert!(fault_stages(&run)[0].starts_with(&[FaultStage::Introduced, FaultStage::Activated]));
    assert!(fault_stages(&run)[0].contains(&FaultStage::Masked));
}

#[test]
fn error_is_not_attributed_to_a_masked_fault() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 50);
    run.apply(&Input::Cut(N1, N2)).unwrap();
    run_until_ms(&mut run, 2_000);
    assert!(fault_stages(&run)[0].contains(&FaultStage::Masked));
    run.apply(&Input::Crash(N1)).unwrap();
    run_until_ms(&mut run, 2_100);
    assert!(!fault_stages(&run)[0].contains(&FaultStage::Error), "{:?}", fault_stages(&run));
    assert!(fault_stages(&run)[1].contains(&FaultStage::Error), "{:?}", fault_stages(&run));
}

#[test]
fn suspecting_a_live_reachable_node_is_a_false_alarm() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 50);
    let mut slow = TEN_MS_LINK;
    slow.set("latency=600ms").unwrap();
    run.apply(&Input::Link(N1, N2, slow)).unwrap();
    run.apply(&Input::Link(N2, N1, slow)).unwrap();
    run_until_ms(&mut run, 1_000);

    let scene = run.scene();
    assert!(scene.false_alarms.iter().any(|alarm| alarm.by == N2 && alarm.of == N1));
    assert!(fault_stages(&run).iter().flatten().any(|&stage| stage == FaultStage::FalseAlarm));
    assert!(fault_stages(&run).iter().flatten().all(|&stage| stage != FaultStage::Detected));
}

#[test]
fn suspicion_of_a_crashed_node_is_attributed_to_the_crash() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 300);
    let crash = run.apply(&Input::Crash(N2)).unwrap();
    let steps = run_until_ms(&mut run, 900);
    let blamed = steps.iter().find_map(|step| step.blames);
    assert_eq!(blamed, Some(crash.index));
}

#[test]
fn receiver_detects_a_corrupted_message() {
    let mut run = two_node_run(1);
    let steps = run_until_ms(&mut run, 111);
    let id = steps.iter().flat_map(|s| &s.sent).next().unwrap().message.id;
    run.apply(&Input::Corrupt(id)).unwrap();
    run_until_ms(&mut run, 150);
    assert_eq!(
        fault_stages(&run),
        [[FaultStage::Introduced, FaultStage::Activated, FaultStage::Detected]]
    );
}

#[test]
fn a_lost_or_held_message_is_attributed_to_the_responsible_fault() {
    let blamed = |input: Input| {
        let mut run = two_node_run(1);
        run_until_ms(&mut run, 300);
        let fault = run.apply(&input).unwrap().index;
        let steps = run_until_ms(&mut run, 900);
        let ended = |step: &&Step| {
            matches!(step.cause, Cause::Undelivered { .. } | Cause::Held(Held::Message(_)))
        };
        let step = steps.iter().find(ended).expect("a message is lost or held");
        assert_eq!(step.blames, Some(fault), "{input}");
    };

    blamed(Input::Cut(N1, N2));
    blamed(Input::Crash(N2));
    blamed(Input::Pause(N2));

    let mut lossy = TEN_MS_LINK;
    lossy.set("loss=100%").unwrap();
    blamed(Input::Link(N1, N2, lossy));
}

/// The link duplicates every message and is also cut. Both copies are lost because of the cut, not because of the
/// duplication.
#[test]
fn lost_duplicate_message_is_attributed_to_the_link_cut() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 300);
    let mut doubling = TEN_MS_LINK;
    doubling.set("duplication=100%").unwrap();
    run.apply(&Input::Cut(N1, N2)).unwrap();

    let cut = run.apply(&Input::Link(N1, N2, doubling)).unwrap().index - 1;
    let steps = run_until_ms(&mut run, 900);
    let ended: Vec<&Step> =
        steps.iter().filter(|step| matches!(step.cause, Cause::Undelivered { .. })).collect();
    assert!(ended.len() >= 2, "both copies are lost");
    assert!(ended.iter().all(|step| step.blames == Some(cut)), "{ended:?}");
}

#[test]
fn restoring_the_default_link_settings_is_not_a_fault() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 300);
    let mut lossy = TEN_MS_LINK;
    lossy.set("loss=100%").unwrap();
    run.apply(&Input::Link(N1, N2, lossy)).unwrap();
    run.apply(&Input::Link(N1, N2, TEN_MS_LINK)).unwrap();
    assert_eq!(run.faults().len(), 1);
    assert!(!run.faults()[0].present);
}

#[test]
fn second_crash_after_recovery_creates_a_separate_fault_record() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 300);
    run.apply(&Input::Crash(N2)).unwrap();
    run_until_ms(&mut run, 900);
    run.apply(&Input::Restart(N2)).unwrap();
    assert!(!fault_stages(&run)[0].contains(&FaultStage::Recovered), "the failure may still recur");

    run_until_ms(&mut run, 2_000);
    assert!(fault_stages(&run)[0].contains(&FaultStage::Recovered));
    run.apply(&Input::Crash(N2)).unwrap();
    run.apply(&Input::Restart(N2)).unwrap();
    run_until_ms(&mut run, 4_000);
    assert_eq!(run.faults().len(), 2);

    for (fault, restart) in run.faults().iter().zip([900_000, 2_000_000]) {
        let recovered = fault.reached(FaultStage::Recovered).expect("it has recovered");
        assert_eq!(recovered.time, Time(restart));
        let times = fault.history.iter().filter(|r| r.stage == FaultStage::Recovered).count();
        assert_eq!(times, 1);
    }
}

#[test]
fn truncated_fault_history_keeps_the_first_and_latest_stages() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 300);

    // A link that loses almost everything causes one false alarm after another.
    let mut deaf = TEN_MS_LINK;
    deaf.set("loss=90%").unwrap();
    run.apply(&Input::Link(N1, N2, deaf)).unwrap();
    run_until_ms(&mut run, 250_000);
    assert!(run.scene().false_alarms.len() > faults::HISTORY_MAX);

    let fault = &run.faults()[0];
    assert!(fault.history.len() <= faults::HISTORY_MAX, "{}", fault.history.len());
    assert_eq!(fault.history[0].stage, FaultStage::Introduced);
    let last = fault.history.last().unwrap();
    assert!(last.time > Time(200_000_000), "the newest stage is kept: {last:?}");
}

#[test]
fn delay_fault_persists_until_the_message_arrives() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 20);
    let step = run.apply(&Input::FireTimer(N1, "ping".into())).unwrap();
    let id = step.sent[0].message.id;
    run.apply(&Input::Delay(id, Span::from_ms(2_000))).unwrap();
    run_until_ms(&mut run, 1_500);
    assert!(run.faults()[0].present);

    // The message is overdue, so the fault is active, but no node depends on the message.
    assert_eq!(
        fault_stages(&run),
        [[FaultStage::Introduced, FaultStage::Activated, FaultStage::Masked]]
    );
    run_until_ms(&mut run, 2_100);
    assert!(!run.faults()[0].present);
}

#[test]
fn dropping_a_delayed_message_ends_the_delay_fault() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 20);
    let step = run.apply(&Input::FireTimer(N1, "ping".into())).unwrap();
    let id = step.sent[0].message.id;
    run.apply(&Input::Delay(id, Span::from_ms(200))).unwrap();
    run.apply(&Input::Drop(id)).unwrap();

    let present: Vec<bool> = run.faults().iter().map(|fault| fault.present).collect();
    assert_eq!(present, [false, true]);
    run_until_ms(&mut run, 500);
    assert!(run.faults().iter().all(|fault| !fault.present));
}
