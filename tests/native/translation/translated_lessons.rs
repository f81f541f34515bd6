//! Lessons and shifts are shown in the reader's language, but their runs, marks and submissions do not depend on it.

use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::course;
use faultline_course::lesson::submission::{
    CardWork, LessonKey, LessonRef, Replay, Score, TaskWork, Work, write,
};
use faultline_course::lesson::{
    CardView, Lesson, LessonPlayer, Move, Offers, Prompt, read, text_of,
};
use faultline_course::outage::incident::{DESIGNS, LAB_ID, Level, built_in_design, generate};
use faultline_course::outage::{Briefing, OnCallShift, translate_text};
use faultline_grading::Grading;
use faultline_kit::catalogue;
use faultline_sim::Span;
use faultline_sim::language::{self, Catalogue};
use faultline_testkit::effort;
use faultline_testkit::languages::{all, chinese, pseudo};

/// Everything that must be equal in all languages.
#[derive(Debug, Default, PartialEq)]
struct Record {
    digests: Vec<String>,
    /// The work that each displayed choice records, which shows their order.
    choices: Vec<Option<CardWork>>,
    score: Score,
    submission: String,
}

/// Plays an exercise with its solutions. Returns the record, and the texts that were shown.
fn play(
    id: Option<&str>,
    text: &str,
    catalogue: Option<&'static Catalogue>,
) -> (Record, Vec<String>) {
    language::with(catalogue, || {
        let lesson = read(text, ALL).unwrap();
        let mut record = Record::default();
        let mut shown = Vec::new();
        let work = match lesson.outage {
            Some(_) => play_shift(&lesson, text, &mut shown),
            None => play_cards(&lesson, &mut record, &mut shown),
        };
        let key = Rc::new(LessonKey::new(LessonRef::new(id, text), lesson));

        record.score = Replay::new(key.clone(), work.clone()).finish().unwrap();
        record.submission = write("李华", &key, &work, &record.score);
        (record, shown)
    })
}

fn play_cards(lesson: &Lesson, record: &mut Record, shown: &mut Vec<String>) -> Work {
    let (mut player, mut session) = LessonPlayer::begin(lesson.clone(), 0).unwrap();
    for (index, card) in lesson.cards.iter().enumerate() {
        for choice in 0..player.card_view(&session).question.map_or(0, |it| it.offers.len()) {
            session = player.go(Move::Again).unwrap().unwrap();
            player.record().work.remove(&index);
            player.choose(choice, &mut session).unwrap();
            record.choices.push(player.record().work.get(&index).cloned());
        }

        if let Prompt::Try(task) = &card.prompt {
            task.hints.iter().for_each(|_| player.reveal_hint());
            session = player.go(Move::ShowHow).unwrap().unwrap();
        }

        for _ in 0..120 {
            player.follow(&session);
            while player.examine() {}
            if player.card_view(&session).is_done {
                break;
            }
            session.play_for(Span::from_secs(1), u64::MAX);
        }

        record.digests.push(session.digest());
        shown.extend(texts_of(player.card_view(&session)));
        shown.extend(player.guidance().buttons.into_iter().map(|it| it.label));
        session = player.go(Move::Next).unwrap().unwrap_or(session);
    }

    player.record().work.clone()
}

fn texts_of(view: CardView) -> Vec<String> {
    let mut texts = [vec![view.title, view.heading], view.texts].concat();
    if let Some(question) = view.question {
        texts.extend(question.offers.into_iter().map(|(text, _)| text).chain([question.text]));
        texts.extend(
            question.outcome.into_iter().flat_map(|it| it.reply.into_iter().chain(it.answer)),
        );
    }

    if let Some(task) = view.task {
        texts.extend(task.goals.into_iter().map(|it| it.text));
        texts.extend([vec![task.text], task.hints, task.done].concat());
    }
    texts.extend(view.ending.into_iter().flat_map(|it| it.recap));
    texts
}

fn play_shift(lesson: &Lesson, text: &str, shown: &mut Vec<String>) -> Work {
    let outage = Rc::new(*lesson.outage.clone().unwrap());
    let shift = OnCallShift::play(outage.clone(), &outage.solutions[0]).unwrap();
    let dashboard = shift.dashboard();
    let briefing = Briefing::read(text, ALL).unwrap();
    shown.extend(dashboard.alert.map(|(_, text)| text));
    shown.extend(dashboard.charts.into_iter().map(|it| it.title));
    shown.extend(dashboard.actions.into_iter().map(|(label, _)| label));
    shown.extend(dashboard.incident_channel.into_iter().chain(dashboard.logs).map(|it| it.text));

    let Prompt::Ask(question) = &lesson.cards[1].prompt else { panic!("no question") };
    let Offers::Choices(choices) = &question.offers else { panic!("no choices") };
    let mut written = vec![&lesson.title, &question.text];
    written.extend(outage.runbook.iter().chain(&question.answer));
    written.extend(outage.hints.iter().map(|it| &it.text));
    written.extend(briefing.actions.iter().map(|it| &it.description));
    written.extend(choices.iter().flat_map(|it| it.feedback.iter().chain([&it.text])));
    shown.extend(written.into_iter().map(|text| translate_text(text)));
    Work::from([
        (0, CardWork::Tried(TaskWork::from_shift(&shift, false))),
        (1, CardWork::Answered(0)),
    ])
}

fn assert_only_texts_differ(id: Option<&str>, text: &str) {
    let (english, originals) = play(id, text, None);
    // Grading a program takes seconds, so it is repeated only once.
    let catalogues = if text.contains("allow program") {
        vec![pseudo()]
    } else {
        effort(vec![chinese(), pseudo()], all().to_vec())
    };

    for catalogue in catalogues {
        let (record, shown) = play(id, text, Some(catalogue));
        assert_eq!(record, english, "{id:?} in {}", catalogue.language);
        // Only the pseudo-locale is always complete.
        for (shown, original) in
            shown.iter().zip(&originals).filter(|_| std::ptr::eq(catalogue, pseudo()))
        {
            let has_words = original.split(|it: char| !it.is_alphabetic()).any(|it| it.len() > 3);
            assert!(shown != original || !has_words, "{id:?}: not translated: {shown}");
        }
    }
}

#[test]
fn lessons_and_challenges_differ_only_in_their_texts() {
    let is_sampled = |lab: &str| effort(["heartbeat", "commit"].contains(&lab), true);
    for exercise in course::tasks().filter(|it| is_sampled(it.lab)) {
        assert_only_texts_differ(Some(exercise.id), text_of(exercise.id).unwrap());
    }
}

#[test]
fn shifts_differ_only_in_their_texts() {
    for outage in catalogue::outages().into_iter().take(effort(1, usize::MAX)) {
        assert_only_texts_differ(Some(outage.exercise.id), text_of(outage.exercise.id).unwrap());
    }
}

#[test]
fn a_number_gives_the_same_incident_in_every_language() {
    for (id, _) in &DESIGNS[..effort(1, DESIGNS.len())] {
        let design = built_in_design(catalogue::find(LAB_ID).unwrap(), id).unwrap();
        for &level in &Level::ALL[..effort(1, Level::ALL.len())] {
            let file = || generate(&design, level, 1).finish().unwrap().text;
            let english = file();
            for catalogue in effort(vec![pseudo()], all().to_vec()) {
                assert_eq!(language::with(Some(catalogue), file), english);
            }
            assert_only_texts_differ(None, &english);
        }
    }
}

#[test]
fn a_teachers_own_words_stay_as_they_are_written() {
    for text in
        ["", "Restart the coffee machine", "No host of db was faulty. Ask Ada.", "重启 {node"]
    {
        assert_eq!(language::with(Some(pseudo()), || translate_text(text)), text);
    }
}

#[test]
fn a_submission_made_in_chinese_is_graded_in_english() {
    for id in [course::lessons_of("heartbeat").next().unwrap().id, "outage-1"] {
        let (record, _) = play(Some(id), text_of(id).unwrap(), Some(chinese()));
        let mut grading = Grading::default();
        grading.add("file.txt", &record.submission);
        while grading.advance(ALL) {}
        let row = grading.rows().remove(0);
        assert!(row.is_as_claimed && record.score.goals.got > 0, "{id}: {}", row.note);
        assert_eq!(row.score, Some(record.score));
    }
}
