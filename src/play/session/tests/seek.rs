//! Tests of navigation and of the history's memory bounds.

use crate::testing::{RING, ms};
use crate::{Halt, MarkKind, Session};
use faultline_kit::Setup;
use faultline_sim::{Cause, Input, Span, Time};

use super::{new_session, position_and_clock, server};

#[test]
fn session_starts_at_time_zero_and_processes_one_event_per_step() {
    let mut session = new_session();
    assert_eq!(position_and_clock(&session), (0, Time::ZERO));
    let moved = session.step();
    assert_eq!((moved.steps(), moved.halt), (0..1, Halt::There));
    assert_eq!(session.steps(0..9)[0].cause, Cause::Start);
    assert_eq!(session.marks().get(0).unwrap().kind, MarkKind::Start);
}

#[test]
fn playing_advances_the_clock_between_events() {
    let mut session = new_session();
    session.play_for(Span(1_234_567), 10_000);
    assert_eq!(session.clock(), Time(1_234_567));
    assert_eq!(session.scene().time, Time(1_234_567));
    let last = session.marks().get(session.position() - 1).unwrap().time;
    assert!(last < Time(1_234_567) && session.next_at() > Some(Time(1_234_567)));
}

#[test]
fn playback_halts_as_busy_at_the_step_limit() {
    let mut session = new_session();
    let moved = session.play_for(Span::from_secs(60), 10);
    assert_eq!((moved.steps(), moved.halt), (0..10, Halt::Busy));
    let moved = session.play_for(Span::from_secs(60), 5);
    assert_eq!(moved.steps(), 10..15);
}

#[test]
fn seeking_backward_and_forward_reproduces_steps_and_digests() {
    let mut session = new_session();
    session.play_for(Span::from_secs(2), 10_000);
    session.act(Input::Crash(server(2))).unwrap();
    session.play_for(Span::from_secs(200), 50_000);
    let (end, time) = session.end();
    assert!(end > 7_000, "{end}");
    let digest = session.digest();
    let last = session.steps(end - 300..end);

    // Replay the run step by step.
    session.seek_step(0);
    let mut digests = vec![session.digest()];
    while session.position() < end {
        session.step();
        digests.push(session.digest());
    }
    assert_eq!(session.digest(), digest);

    // Then seek backwards in jumps.
    for position in (0..end).rev().step_by(97) {
        session.seek_step(position);
        assert_eq!(
            (session.position(), session.digest()),
            (position, digests[position as usize].clone())
        );
    }
    session.seek_time(time);
    assert_eq!((session.position(), session.digest()), (end, digest));
    assert_eq!(session.steps(end - 300..end), last);
    assert_eq!(session.runs().len(), 1);
}

#[test]
fn step_back_restores_the_previous_position_and_clock() {
    let mut session = new_session();
    session.play_for(Span::from_secs(1), 10_000);
    let (end, _) = session.end();
    session.step_back();

    let before = session.marks().get(end - 2).unwrap().time;
    assert_eq!(position_and_clock(&session), (end - 1, before));
    let moved = session.seek_step(0);
    assert!(moved.steps().is_empty());
    assert_eq!(position_and_clock(&session), (0, Time::ZERO));
    session.step_back();
    assert_eq!(session.position(), 0);
}

#[test]
fn seek_time_processes_all_events_up_to_the_target_time() {
    let mut session = new_session();
    session.play_for(Span::from_secs(3), 10_000);
    session.seek_time(ms(1_000));
    assert_eq!(session.clock(), ms(1_000));
    let next = session.marks().get(session.position()).unwrap().time;
    let last = session.marks().get(session.position() - 1).unwrap().time;
    assert!(last <= ms(1_000) && next > ms(1_000));
    assert_eq!(session.end().1, ms(3_000), "the later steps are kept");
}

#[test]
fn step_to_delivery_stops_only_at_the_selected_node() {
    let mut session = new_session();
    for _ in 0..20 {
        session.step_to_delivery(Some(server(3)));
        let step = session.step_at(session.position() - 1).unwrap();
        let Cause::Deliver(message) = &step.cause else { panic!("{step:?}") };
        assert_eq!(message.to, server(3));
    }
}

#[test]
fn back_to_delivery_reverses_step_to_delivery() {
    let mut session = new_session();
    let first = session.step_to_delivery(Some(server(2))).to;
    session.step_to_delivery(Some(server(2)));
    session.step();
    session.back_to_delivery(Some(server(2)));
    session.back_to_delivery(Some(server(2)));
    assert_eq!(position_and_clock(&session), first);
    assert_eq!(session.back_to_delivery(Some(server(2))).to.0, 0);
}

#[test]
fn step_to_change_stops_at_a_role_change_or_timeout() {
    let mut session = new_session();
    session.step_to_change();
    let step = session.step_at(session.position() - 1).unwrap();
    assert!(step.changes.iter().any(|change| change.field == "role"), "{step:?}");

    for _ in 0..9 {
        session.step_to_change();
    }

    let clock = session.clock();
    let moved = session.step_to_change();
    assert_eq!((moved.to.1, moved.halt), (clock + Span::from_secs(10), Halt::Unchanged));
}

#[test]
fn long_run_remains_seekable_with_a_bounded_cache() {
    let mut setup = Setup::new(&RING, 3);
    setup.set_param("greet_ms", 1).unwrap();
    let mut session = Session::new(setup).unwrap();
    let mut digests = Vec::new();
    while session.position() < 40_000 {
        session.play_for(Span::from_secs(10), 500);
        digests.push((session.position(), session.digest()));
    }

    assert!(session.cache_sizes().0 <= 256, "{:?}", session.cache_sizes());
    for (position, digest) in digests.iter().rev().step_by(7) {
        session.seek_step(*position);
        assert_eq!(session.digest(), *digest);
        let steps = session.steps(*position..position + 10);
        assert!(steps.iter().zip(*position..).all(|(step, index)| step.index == index));
    }
    assert!(session.cache_sizes().1 <= 32);
}

#[test]
fn seek_time_sets_the_exact_clock_after_the_last_event() {
    let mut session = new_session();
    session.play_for(Span::from_secs(1), 10_000);
    let (position, end) = position_and_clock(&session);
    let last = session.marks().get(position - 1).unwrap().time;
    let between = Time((last.0 + end.0) / 2);
    assert!(last < between && between < end);

    session.step_back();
    session.seek_time(between);
    assert_eq!(position_and_clock(&session), (position, between));

    session.step_back();
    session.seek_step(position);
    assert_eq!(position_and_clock(&session), (position, last));
}

#[test]
fn step_lookup_returns_none_for_an_out_of_range_index() {
    let mut session = new_session();
    session.play_for(Span::from_secs(1), 10_000);
    assert_eq!(session.step_at(u64::MAX), None);
    assert_eq!(session.step_at(session.end().0), None);
    assert!(session.why(u64::MAX).is_empty());
}

#[test]
fn message_backlog_at_a_paused_node_does_not_bloat_keyframes() {
    let mut setup = Setup::new(&RING, 3);
    setup.set_param("greet_ms", 1).unwrap();
    let mut session = Session::new(setup).unwrap();
    session.play_for(Span::from_ms(100), 10_000);
    session.act(Input::Pause(server(1))).unwrap();

    while session.position() < 60_000 {
        session.play_for(Span::from_secs(10), 10_000);
    }
    assert!(session.scene().messages.len() > 10_000, "there is a backlog");
    assert!(session.keyframe_weight() <= 400_000, "{}", session.keyframe_weight());
    assert_eq!(session.seek_step(30_000).to.0, 30_000);
}

#[test]
fn default_playback_speed_shows_about_eight_messages_per_second() {
    // Each of the three nodes sends a greeting every 100 ms and gets an answer. That is 60 messages per second, so
    // eight messages take 133 ms.
    let usual = new_session().tempo().unwrap();
    assert!((Span::from_ms(115)..Span::from_ms(160)).contains(&usual), "{usual}");
    let mut setup = Setup::new(&RING, 1);
    setup.set_param("greet_ms", 1_000).unwrap();
    let slow = Session::new(setup).unwrap().tempo().unwrap();
    assert!(slow > Span(usual.us() * 6), "{slow}");
}
