//! The goals of the built-in tasks must agree with their words and their pictures.

use faultline::labs::ALL;
use faultline_course::lesson::{LessonPlayer, read, text_of};
use faultline_sim::Span;

fn solves(id: &str, step: usize, inputs: &[String]) -> bool {
    !reached(id, step, inputs).contains(&false)
}

/// Takes one action in a step's task, and returns which goals are reached within a minute. The action may have several
/// inputs.
fn reached(id: &str, step: usize, inputs: &[String]) -> Vec<bool> {
    let lesson = read(text_of(id).unwrap(), ALL).unwrap();
    let (mut player, mut session) = LessonPlayer::begin(lesson, step).unwrap();
    session.act_from_text(&inputs[0]).unwrap();
    for words in &inputs[1..] {
        session.act_too(session.input_of(words).unwrap()).unwrap();
    }

    let mut goals = vec![false];
    for _ in 0..60 {
        if goals.contains(&false) {
            session.play_for(Span::from_secs(1), u64::MAX);
            player.follow(&session);
            let task = player.card_view(&session).task.unwrap();
            goals = task.goals.iter().map(|goal| goal.is_reached).collect();
        }
    }
    goals
}

#[test]
fn a_patience_that_raises_false_alarms_is_not_saved_by_a_lucky_stretch() {
    let is_enough = |it: &u64| solves("seven-opinions", 3, &[format!("set setting {it}")]);
    assert_eq!((3..=8).filter(is_enough).collect::<Vec<_>>(), [7, 8]);
}

#[test]
fn a_leader_that_cannot_receive_has_no_majority() {
    let cuts = [1, 2, 3, 5].map(|follower| format!("cut n{follower} n4"));
    assert!(solves("nobody-leads", 0, &cuts));
    assert!(!solves("nobody-leads", 0, &cuts[..2]));
}

#[test]
fn a_new_leader_does_not_keep_a_majority_with_the_old_one() {
    let goals =
        |groups: &str| reached("leader-in-the-minority", 2, &[format!("partition {groups}")]);
    assert_eq!(goals("n1 n2 n5 | n3 n4"), [true, true]);
    assert_eq!(goals("n1 n5 | n2 n3 n4"), [false, false]);
    assert_eq!(goals("n1 n5 | n2 n3 | n4"), [true, false]);
}
