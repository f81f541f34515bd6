//! Stepping from moment to moment, and from caption to caption.

use faultline::sim::{Span, Time};
use faultline_play_core::Session;
use faultline_play_core::explain::moments::{Moment, Moments};

fn open(script: &str) -> Session {
    Session::play_script(&script.replace("; ", "\n").parse().unwrap()).unwrap()
}

/// Returns the moments from the crash at 1.5 s until nothing new happens, and the session after them.
fn moments_after_crash(lab: &str, seed: u64, victim: &str) -> (Vec<Moment>, Session) {
    let repair = if victim == "leader" { "" } else { "; +4s restart down" };
    let mut session = open(&format!("lab {lab} seed={seed}; 1.5s crash {victim}{repair}"));
    session.seek_time(Time(1_499_999));
    let mut moments = Moments::default();
    let steps = std::iter::from_fn(|| {
        let moment = moments.next(&session);
        session.play_through(moment.time);
        Some(moment).filter(|it| it.headline.id != "nothing_new")
    });
    (steps.take(100).collect(), session)
}

#[test]
fn a_crash_and_its_recovery_take_few_steps_in_both_directions() {
    let crashes = [
        ("bully", "leader"),
        ("raft", "leader"),
        ("breaker", "s1"),
        ("retry", "d1"),
        ("shed", "s1"),
        ("detectors", "n2"),
    ];
    for ((lab, victim), seed) in
        crashes.into_iter().flat_map(|it| (1..=3).map(move |seed| (it, seed)))
    {
        let (visited, mut session) = moments_after_crash(lab, seed, victim);
        assert!((4..=15).contains(&visited.len()), "{lab} {seed}: {visited:#?}");
        for moment in visited.iter().rev() {
            assert_eq!(
                Moments::default().previous(&session).as_ref(),
                Some(moment),
                "{lab} {seed}"
            );
            session.play_through(moment.time);
        }
    }
}

#[test]
fn the_moments_of_an_election_follow_its_mechanism() {
    let ids =
        Vec::from_iter(moments_after_crash("raft", 1, "leader").0.iter().map(|it| it.headline.id));
    assert_eq!(
        ids,
        [
            "leader_down_unnoticed",
            "start_election",
            "grant_vote",
            "become_leader",
            "follow_leader",
            "failure",
            "recovered"
        ]
    );
}

#[test]
fn looking_ahead_leaves_the_future_open_and_an_action_changes_it() {
    let (mut session, mut moments) = (open("lab raft"), Moments::default());
    session.seek_time(Time(2_000_000));
    assert_eq!(moments.next(&session).time, session.clock() + Span::from_secs(10));
    assert_eq!(session.act_from_text("crash leader").unwrap().kept, None);
    assert_eq!(moments.next(&session).headline.id, "start_election");
}

#[test]
fn each_press_of_a_clicker_shows_a_caption_with_its_event() {
    let (mut session, mut shown) = (open(include_str!("raft-talk.txt")), Vec::new());
    while let Some(time) = session.next_caption_time() {
        session.play_through(time);
        let number: usize =
            Moment::caption(&session).unwrap().headline.claim()[..1].parse().unwrap();
        shown.push((number, session.inputs().len()));
    }
    assert_eq!(shown, Vec::from_iter((1..).zip([0, 0, 1, 1, 2, 2, 4, 5])));
}
