//! The reason that a learner gets for a missed goal.

use faultline::labs::{ALL, CHALLENGES, LESSONS};
use faultline_course::lesson::submission::LessonRef;
use faultline_course::lesson::{
    GoalExplanations, LessonPlayer, Prompt, read, read_with_explanations, text_of,
};
use faultline_play::explain::headline::CheckedHeadline;
use faultline_sim::{Span, Time};

const CHALLENGE: &str = "challenge Idle\nlab raft seed=1 load=0\n1s try Stop it.\nallow crash\nlimit 3s\n\
    goal agreed: Somebody leads.\ngoal not agreed for 2s: Nobody leads.\nmissed Three can vote.\nsolution crash n4\n";

#[test]
fn an_explanation_belongs_to_the_goal_above_it_however_it_is_typed() {
    for text in [CHALLENGE.into(), CHALLENGE.replace("missed", "- Missed:").replace('\n', "\r\n")] {
        let (_, explanations) = read_with_explanations(&text, ALL).unwrap();
        assert_eq!(explanations, GoalExplanations::from([(7, "Three can vote.".into())]));
    }
    assert_eq!(read(&CHALLENGE.replace("limit 3s", "missed Why."), ALL).unwrap_err().line, 5);
}

#[test]
fn an_explanation_does_not_change_the_version_of_a_task() {
    let bare = CHALLENGE.replace("missed Three can vote.\n", "");
    assert_eq!(LessonRef::new(None, CHALLENGE), LessonRef::new(None, &bare));
}

#[test]
fn every_built_in_goal_that_is_reached_by_acting_or_programming_has_an_explanation() {
    for listed in LESSONS.iter().chain(CHALLENGES) {
        let text = text_of(listed.id).unwrap();
        let (lesson, explanations) = read_with_explanations(text, ALL).unwrap();
        for card in &lesson.cards {
            let Prompt::Try(task) = &card.prompt else { continue };
            let is_design = task.assignment.is_some() && card.script.setup.lab().designer.is_some();
            for goal in task.goals.iter().filter(|_| !is_design) {
                assert!(explanations.contains_key(&goal.line), "{}: {}", listed.id, goal.text);
            }
        }
    }
}

#[test]
fn the_reason_quotes_the_headline_at_the_time_limit_however_far_the_run_has_played() {
    for played in [Span::from_ms(3_001), Span::from_secs(40)] {
        let (mut player, mut session) =
            LessonPlayer::begin(read(CHALLENGE, ALL).unwrap(), 0).unwrap();
        session.act_from_text("crash leader").unwrap();
        session.play_for(played, u64::MAX);
        player.follow(&session);
        let reason = player.card_view(&session).task.unwrap().missed.unwrap().reason.unwrap();
        session.seek_time(Time(4_000_000));
        let headline = CheckedHeadline::of(session.lab(), session.run(), &session.scene());
        assert!(reason.contains("4.000 s") && reason.contains(&headline.sentence.text), "{reason}");
    }
}

#[test]
fn a_goal_about_an_overload_gets_no_credit_for_the_time_before_it() {
    let lesson = read(text_of("a-queue-for-a-burst").unwrap(), ALL).unwrap();
    let (mut player, mut session) = LessonPlayer::begin(lesson, 0).unwrap();
    session.act_from_text("set bound 500").unwrap();
    session.play_for(Span::from_secs(26), u64::MAX);
    player.follow(&session);
    let reason = player.card_view(&session).task.unwrap().missed.unwrap().reason.unwrap();
    assert!(reason.contains("held for only 2.3 s"), "{reason}");
}

#[test]
fn the_run_after_a_question_is_the_one_that_decided_its_answer() {
    let text = "lesson Lost\nlab bully seed=1\nstep Start\nask Do they agree?\nif agreed: Yes\n\
        if not agreed: No\nevery sent ELECTION n1 *: drop it\n+1ms answer Not yet.\n";
    let (mut player, mut session) = LessonPlayer::begin(read(text, ALL).unwrap(), 0).unwrap();
    player.choose(0, &mut session);
    session.follow_script(1_000);
    assert_eq!(session.inputs().len(), 4, "the messages that n1 sends at its start are dropped");
}
