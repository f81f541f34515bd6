//! The reason that a learner gets for a missed goal.

use faultline::labs::ALL;
use faultline::play::headline::CheckedHeadline;
use faultline::play::lesson::submission::LessonRef;
use faultline::play::lesson::{
    CHALLENGES, GoalExplanations, LESSONS, LessonPlayer, Prompt, read, text_of,
};
use faultline::sim::{Span, Time};

const CHALLENGE: &str = "challenge Idle\nlab raft seed=1 load=0\n1s try Stop it.\nallow crash\nlimit 3s\n\
    goal agreed: Somebody leads.\ngoal not agreed for 2s: Nobody leads.\nmissed Three can vote.\nsolution crash n4\n";

#[test]
fn an_explanation_belongs_to_the_goal_above_it_however_it_is_typed() {
    for text in [CHALLENGE.into(), CHALLENGE.replace("missed", "- Missed:").replace('\n', "\r\n")] {
        let explanations = GoalExplanations::new(&read(&text, ALL).unwrap(), &text);
        let found = ["Somebody leads.", "Nobody leads."].map(|goal| explanations.get(1, goal));
        assert_eq!(found, [None, Some("Three can vote.")]);
    }
    assert_eq!(read(&CHALLENGE.replace("limit 3s", "missed Why."), ALL).unwrap_err().line, 5);
}

#[test]
fn an_explanation_does_not_change_the_version_of_a_task() {
    let bare = CHALLENGE.replace("missed Three can vote.\n", "");
    assert_eq!(LessonRef::new(None, CHALLENGE), LessonRef::new(None, &bare));
}

#[test]
fn every_built_in_goal_that_is_reached_by_acting_has_an_explanation() {
    for listed in LESSONS.iter().chain(CHALLENGES) {
        let text = text_of(listed.id).unwrap();
        let lesson = read(text, ALL).unwrap();
        let explanations = GoalExplanations::new(&lesson, text);
        for card in &lesson.cards {
            let Prompt::Try(task) = &card.then else { continue };
            for goal in task.goals.iter().filter(|_| task.assignment.is_none()) {
                let shown = card.script.setup.lab().with_node_names(&goal.text);
                assert!(
                    explanations.get(card.step + 1, &shown).is_some(),
                    "{}: {shown}",
                    listed.id
                );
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
