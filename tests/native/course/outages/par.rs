//! Grading against par, cancelling, and the measured effect of each action.

use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::lesson::submission::{
    CardWork, LessonKey, LessonRef, Replay, TaskWork, Work,
};
use faultline_course::lesson::{read, text_of};
use faultline_course::outage::{
    ActionEffect, OnCallShift, ShiftEnd, Strategy, post_mortem, review_actions,
};
use faultline_kit::catalogue;

use super::{documented_text, parse_outage, play_shift, shift_at_alert};

/// Returns the points of a shift, out of five, before the cause is named.
pub fn points(text: &str, shift: &OnCallShift, was_shown: bool) -> u64 {
    let key = Rc::new(LessonKey::new(LessonRef::new(None, text), read(text, ALL).unwrap()));
    let mut replay = Replay::new(
        key,
        Work::from([(0, CardWork::Tried(TaskWork::from_shift(shift, was_shown)))]),
    );
    std::iter::repeat_with(|| replay.advance()).flatten().next().unwrap().unwrap();
    assert_eq!(replay.points().of, 5);
    replay.points().got
}

#[test]
fn slow_shifts_and_needless_actions_lose_points() {
    let text = documented_text();
    let outage = parse_outage(documented_text());
    let plans = ["2", "1 > 2", "wait 17s > 2", "wait 14s > 1 > 2", "1"];
    assert_eq!(plans.map(|plan| points(text, &play_shift(&outage, plan), false)), [4, 2, 2, 1, 0]);
    assert_eq!(points(text, &play_shift(&outage, "2"), true), 0);
}

#[test]
fn in_written_outages_guessing_earns_under_half_and_a_late_solution_meets_par() {
    for id in catalogue::outages().iter().map(|it| it.exercise.id) {
        let text = text_of(id).unwrap();
        let outage = parse_outage(text);
        for strategy in Strategy::ALL {
            assert!(
                points(text, &strategy.play(&outage).unwrap(), false) <= 2,
                "{id}, {strategy:?}"
            );
        }

        let solution = text.lines().find_map(|line| line.strip_prefix("solution ")).unwrap();
        assert_eq!(
            points(text, &play_shift(&outage, &format!("wait 10s > {solution}")), false),
            4,
            "{id}"
        );
    }
}

#[test]
fn a_cancelled_action_has_no_effect_and_costs_no_point() {
    let outage = parse_outage(documented_text());
    let mut shift = shift_at_alert(&outage);
    shift.issue_action(0).unwrap();
    (0..2).for_each(|_| shift.advance());
    shift.cancel_action();
    shift.issue_action(1).unwrap();
    (0..8).for_each(|_| shift.advance());
    assert_eq!(shift.issued_actions().len(), 1);
    assert!(!shift.summary().script.to_string().contains("crash"));

    // Only this needless action keeps the shift open, so cancelling it ends the shift, as its replay does.
    shift.issue_action(1).unwrap();
    (0..5).for_each(|_| shift.advance());
    assert_eq!(shift.end(), None);
    shift.cancel_action();
    assert_eq!(
        (shift.end(), points(documented_text(), &shift, false)),
        (Some(ShiftEnd::Restored), 4)
    );
}

#[test]
fn the_review_finds_a_fix_that_was_undone() {
    use ActionEffect::{Harmed, Helped, Neutral, Unfinished};
    let shift = play_shift(&parse_outage(text_of("outage-1").unwrap()), "2 > 3 > 4 > 6");
    let reviews = review_actions(&shift).finish().unwrap();
    let effects: Vec<_> = reviews.iter().map(|it| it.effect).collect();
    assert!(matches!(effects[..], [Neutral, Helped(_), Harmed(_), Unfinished]), "{effects:?}");
    assert!(reviews[2].until > shift.now() && reviews[2].costs[0] > shift.budget_spent());

    let report = post_mortem("Title", &[], &shift, &reviews);
    for review in reviews {
        let time = shift.dashboard().time_of_day(review.at);
        assert!(report.lines().any(|line| line.contains(&time) && line.contains(&review.label)));
    }
}

#[test]
fn the_post_mortem_keeps_an_authors_text_as_text() {
    let shift = play_shift(&parse_outage(include_str!("../../../authoring/outage-text.txt")), "3");
    let reviews = review_actions(&shift).finish().unwrap();
    let html = crate::cli::authoring::rendered(&post_mortem("List<Photo>", &[], &shift, &reviews));
    for text in ["List&lt;Photo&gt;", "[x](y) and __init__ | &lt;u&gt;", "a|b to 2*3*4"] {
        assert!(html.contains(text), "{html}");
    }
}

#[test]
fn an_outage_is_solved_by_restoring_the_service_and_naming_the_cause_even_over_par() {
    let text = documented_text();
    let key = Rc::new(LessonKey::new(LessonRef::new(None, text), read(text, ALL).unwrap()));
    let result = |(plan, choice)| {
        let tried = TaskWork::from_shift(&play_shift(&parse_outage(text), plan), false);
        let work = Work::from([(0, CardWork::Tried(tried)), (1, CardWork::Answered(choice))]);
        let mut replay = Replay::new(key.clone(), work);
        while replay.advance().is_none() {}
        (replay.points().got, replay.is_outage_solved().unwrap())
    };

    assert_eq!(
        [("wait 14s > 1 > 2", 0), ("2", 1), ("1", 0)].map(result),
        [(2, true), (4, false), (1, false)]
    );
}

#[test]
fn the_uses_of_a_repeated_action_do_not_hide_each_other() {
    let plan = "Add metadata servers > Pause lookups > Add metadata servers > Resume lookups";
    let shift = play_shift(&parse_outage(text_of("outage-6").unwrap()), plan);
    let reviews = review_actions(&shift).finish().unwrap();
    assert!(matches!(reviews[0].effect, ActionEffect::Helped(_)), "{reviews:?}");
    assert_eq!(reviews[2].effect, reviews[0].effect);
}
