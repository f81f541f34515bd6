//! The properties of the lanes, the count, the headline and "What caused this?", which hold in any run of any lab.

use std::rc::Rc;

use faultline_play::analysis::causes::{CauseQuestion, Experiment, HarmedShare};
use faultline_play::explain::faults::Fault;
use faultline_play::explain::faults::lanes::{Entry, Lane, Lanes, Subject};
use faultline_play::explain::headline::{CheckedHeadline, false_claims};
use faultline_play::explain::press::Presses;
use faultline_play::jobs::RunningTask;
use faultline_play::{Limits, REPLAY_MAX, Script, Session, watch_script};
use faultline_sim::Span;
use faultline_sim::faults::SystemError;

/// Returns a session at the end of a script.
pub fn session_after(script: &Script) -> Session {
    let mut session = Session::play_script(script).expect("the script starts");
    session.follow_script(REPLAY_MAX);
    session
}

/// Checks the experiments at the end of a script, and the observations at several moments before.
pub fn check_run(script: &Script) {
    let mut session = session_after(script);
    check_experiment(&session, CauseQuestion::Failure);
    check_experiment(&session, CauseQuestion::Damage);
    let mut times: Vec<_> = session.inputs().map(|it| it.time).collect();
    times.dedup();
    for time in times.into_iter().flat_map(|it| [it, it + Span::from_ms(1_300)]) {
        session.seek_time(time);
        check_observations(&session);
    }

    // The session has arrived by seeking backwards and in jumps. A link replays the run.
    let mut linked = Session::play_script(&session.shared()).expect("the script starts");
    linked.seek_time(session.clock());
    assert_eq!(
        linked.run().outline().observations,
        session.run().outline().observations,
        "{script}"
    );
}

/// Checks the lanes, the count and the headline at the playhead.
pub fn check_observations(session: &Session) {
    let lab = session.lab();
    let run = session.run();
    let scene = session.run().outline();
    let script = session.script_to_here();
    let count = run.user_count();
    let is_over = scene.service.failed && !run.requests().present_service().failed;
    let forgotten = if is_over { scene.service.failing } else { 0 };
    assert_eq!(count.failed + forgotten, scene.service.failing, "{script}");
    // Waiting requests have no outcome yet, so a crowd's total leaves them out.
    assert!(
        [count.total(), count.total() - count.waiting].contains(&(scene.service.total - forgotten)),
        "{count:?}\n{script}"
    );
    let headline = CheckedHeadline::of(lab, run, &scene);
    assert_eq!(headline.added.is_empty(), headline.claim() == headline.sentence.text, "{script}");
    assert_eq!(false_claims(lab, run, &scene), [], "{script}");

    let faults = Fault::all(session.setup(), &scene, &Presses::of(session));
    let lanes = Lanes { lab, scene: &scene, faults: &faults };
    let entries = lanes.entries();
    let is_past =
        |it: &Entry<'_>| it.start <= it.end.unwrap_or(scene.time) && it.end <= Some(scene.time);
    assert!(entries.iter().all(is_past), "{entries:?}\n{script}");

    let is_lit = |lane| lanes.ongoing(lane).is_some();
    let has_damage =
        entries.iter().any(|it| matches!(it.subject, Subject::Damage(_)) && it.end.is_none());
    let has_setting =
        faults.iter().any(|it| it.is_change() && !it.is_harmless_change() && it.ended.is_none());
    assert_eq!(
        is_lit(Lane::Fault),
        has_setting || scene.faults.iter().any(|it| it.present),
        "{entries:?}\n{script}"
    );
    assert_eq!(
        is_lit(Lane::Failure),
        count.failed > 0 && scene.service.failed,
        "{entries:?}\n{script}"
    );
    let is_waiting =
        entries.iter().any(|it| matches!(it.subject, Subject::Waiting(_)) && it.end.is_none());
    assert!(is_waiting || run.requests().held_up(scene.time) == 0, "{entries:?}\n{script}");
    assert!(!is_waiting || count.waiting + count.failed > 0, "{count:?}\n{script}");
    assert!(!is_lit(Lane::Failure) || is_lit(Lane::Error), "{entries:?}\n{script}");
    assert_eq!(has_damage, scene.damage.is_some(), "{entries:?}\n{script}");

    // Only start-up may hide an error, and nothing is drawn before it ends.
    let is_starting =
        entries.iter().all(|it| it.subject.lane() == Lane::Fault || it.subject.mark().is_some());
    if let Some(error) =
        scene.error.as_ref().filter(|it| **it != SystemError::NotServed && !is_starting)
    {
        assert_eq!(scene.observations.errors.ongoing(), Some(error), "{script}");
    }
}

/// Checks that each row's script has the harm that the row shows, and that the full set repeats the run.
pub fn check_experiment(session: &Session, question: CauseQuestion) {
    let Ok(experiment) = Experiment::new(session, question).map(Rc::new) else { return };
    let answer =
        RunningTask::new(experiment.clone().run(|_| {})).finish().expect("the replays end");
    let own = session.script_to_here();

    for row in &answer.rows {
        let script: Script = row.script.to_string().parse().expect("the script is valid");
        let mut worst = script.setup.start().expect("it started before");
        let end = watch_script(&script, Limits::default(), &mut |_, run| {
            assert!(
                run.now() < experiment.period.0
                    || HarmedShare::of(run, question).ppm() <= row.harm.ppm(),
                "{script}"
            );
            if run.next_step() == row.worst_at.0 {
                worst = run.snapshot();
            }
        });

        assert_eq!(end.expect("it started before").problems, [], "{script}");
        worst.wait_until(row.worst_at.1);
        assert_eq!(HarmedShare::of(&*worst, question), row.harm, "{script}");

        if row.faults.len() == experiment.varied.len() {
            let inputs = &row.script.lines[..row.script.lines.len() - 1];
            assert!(own.lines.starts_with(inputs) && row.harm.failing > 0, "{script}\n{own}");
        }
    }
}
