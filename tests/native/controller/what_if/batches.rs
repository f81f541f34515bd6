//! *Run many seeds* replays the learner's actions like a comparison does.

use faultline_play::analysis::batch::{Batch, Sweep};
use faultline_play::analysis::measure::Measure;
use faultline_play::jobs::run_through_json;
use faultline_play::{Limits, REPLAY_MAX, Script, Session};
use faultline_sim::{Input, Time};
use faultline_testkit::effort;

use super::explore;
use super::meaning::{assert_same_meaning, play_randomly, rng};

fn played(text: &str) -> Session {
    let mut session = Session::play_script(&text.parse().unwrap()).unwrap();
    session.follow_script(REPLAY_MAX);
    session
}

/// Runs a session's actions with several seeds, as the page's workers do, and returns the script of each run that has
/// taken them all.
fn scripts(session: &Session, seeds: u64) -> Vec<Script> {
    let actions = session.past_actions();
    let limits = Limits { settle: faultline_sim::Span::ZERO, ..Limits::default() };
    let batch =
        Batch::new(actions.script(), Vec::new(), vec![Measure::violations()], seeds, limits);
    let mut batch = batch.unwrap().replaying(&actions);
    run_through_json(&mut batch);

    let whole = batch.played().iter().filter(|it| it.problems.is_empty());
    whole.map(|it| batch.script(0, it.seed)).collect()
}

#[test]
fn random_actions_mean_the_same_with_every_seed() {
    let mut count = 0;
    for seed in 0..effort(6, 100) {
        let mut player = explore("raft");
        play_randomly(&mut player, &mut rng(seed), 6);
        for script in scripts(player.session(), 4) {
            assert_same_meaning(&player.session().script(), &script, &[]);
            count += 1;
        }
    }
    assert!(count >= 20, "{count}");
}

#[test]
fn a_restart_and_a_split_keep_their_meaning_with_every_seed() {
    for actions in
        ["5s crash n4\n7s restart n4", "5s partition n4 n1 c1 | n2 n3 n5 c2\n7s heal all"]
    {
        let session = played(&format!("lab raft seed=1 reads_percent=0\n{actions}\n8s stop"));
        let scripts = scripts(&session, 20);
        assert_eq!(scripts.len(), 20);
        scripts.iter().for_each(|it| assert_same_meaning(&session.script(), it, &[]));
    }
}

#[test]
fn a_dropped_message_is_dropped_with_every_seed() {
    let mut session = played("lab raft seed=1\n2s stop");
    while session.scene().messages.iter().all(|it| it.message.kind != "AppendEntries") {
        session.step();
    }
    let mut flights = session.scene().messages.into_iter();
    let heartbeat = flights.find(|it| it.message.kind == "AppendEntries").unwrap();
    session.act(Input::Drop(heartbeat.message.id)).unwrap();

    let scripts = scripts(&session, 20);
    assert_eq!(scripts.iter().filter(|it| it.to_string().contains(" drop m")).count(), 20);
}

#[test]
fn a_fault_keeps_its_time_and_a_sweep_shows_its_effect() {
    let session = played("lab breaker seed=1 rate=10\n5s pause s1\n9s resume s1\n25s stop");
    let actions = session.past_actions();
    let lab = session.lab();
    let sweep = Sweep::read("failure_percent=10,100", lab).unwrap();
    let measures = vec![Measure::read("requests not served", lab).unwrap()];
    let batch = Batch::swept(actions.script(), Vec::new(), sweep, measures, 1, Limits::default());

    let mut batch = batch.unwrap().replaying(&actions);
    while batch.advance(10_000) {}
    assert_eq!(batch.script(0, 1).lines, session.followed().unwrap().lines);

    let [eager, patient] = batch.played() else { panic!("{:?}", batch.played()) };
    assert_eq!(eager.time, Time(25_000_000));
    assert_ne!(eager.values, patient.values);
}
