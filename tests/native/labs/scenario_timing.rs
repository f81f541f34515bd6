//! How long the labs' scenarios take on screen.

use faultline::labs::ALL;
use faultline_play::{Limits, Script, Session, run_script};
use faultline_sim::{Span, Time};

#[test]
fn scenario_actions_start_within_5s_and_playback_ends_within_60s() {
    let mut wrong = Vec::new();
    for (lab, scenario) in ALL.iter().flat_map(|lab| lab.scenarios.iter().map(move |it| (lab, it)))
    {
        let script: Script = scenario.script.parse().unwrap();
        let mut session = Session::play_script(&script).unwrap();
        session.seek_time(Time::ZERO);
        if lab.designer.is_some() {
            // The system design lab plays in real time, so its simulated duration is its duration on screen.
            let end = run_script(&script, Limits::default()).unwrap().time;
            assert!(end <= Time(60_000_000), "{}: {end}", scenario.id);
            continue;
        }

        let rhythm = session.rhythm().unwrap_or_else(|| panic!("{}/{}", lab.id, scenario.id));
        session.follow_script(u64::MAX);
        let first = session.inputs().map(|made| made.time).find(|time| *time > Time::ZERO);
        let begins = rhythm.on_screen(first.unwrap_or_default());
        let lasts = rhythm.on_screen(session.clock());
        println!("{}/{}: {begins} until the first act, {lasts} in all", lab.id, scenario.id);

        let minute = Span::from_secs(19)..=Span::from_secs(60);
        if begins > Span::from_secs(5) || !minute.contains(&lasts) {
            wrong.push(format!("{}/{}: {begins}, {lasts}", lab.id, scenario.id));
        }
    }

    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn scenario_playback_duration_matches_the_prediction() {
    let lab = ALL.iter().find(|lab| lab.id == "raft").unwrap();
    let script: Script = lab.scenario("leader-crash").unwrap().script.parse().unwrap();
    let mut session = Session::play_script(&script).unwrap();
    session.follow_script(u64::MAX);

    let end = session.clock();
    let rhythm = session.rhythm().unwrap();
    let frame = Span::from_ms(16);
    let mut now = Time::ZERO;

    let mut frames = 0;
    while let Some(span) = rhythm.passes(now, frame) {
        now = now + span;
        frames += 1;
    }

    assert_eq!(now, end);
    let took = frames * frame.us();
    assert!(took.abs_diff(rhythm.on_screen(end).us()) < 1_000_000, "{took}");
}
