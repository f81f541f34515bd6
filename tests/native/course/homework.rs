//! Lessons as homework, and as packages for a learning management system.

use std::io::{Cursor, Read};

use faultline::labs::{ALL, CHALLENGES, LESSONS};
use faultline_course::lesson::submission::LessonRef;
use faultline_course::lesson::{
    LessonPlayer, Move, Prompt, SavedState, read, text_of, without_solutions,
};
use faultline_course::package::{Item, Lessons};

#[test]
fn homework_keeps_all_lesson_cards_but_omits_solutions() {
    for listed in LESSONS.iter().chain(CHALLENGES.iter()) {
        let text = text_of(listed.id).unwrap();
        let assigned = without_solutions(text);
        assert_eq!(
            LessonRef::new(None, &assigned),
            LessonRef::new(None, text),
            "it is graded with the full text"
        );

        assert_eq!(without_solutions(&assigned), assigned);
        let [full, homework] = [text, &assigned].map(|text| read(text, ALL).unwrap().cards);
        assert_eq!(full.len(), homework.len(), "{}", listed.id);

        for (full, card) in full.iter().zip(&homework) {
            assert_eq!(full.script.to_string(), card.script.to_string(), "{}", listed.id);
            let Prompt::Try(task) = &card.prompt else { continue };
            let has_program =
                task.assignment.iter().any(|it| it.solution.is_some() || !it.attempts.is_empty());
            assert!(
                task.solution.is_empty() && task.attempt.is_empty() && !has_program,
                "{}",
                listed.id
            );
        }
    }
}

#[test]
fn homework_refuses_to_show_the_solution() {
    for id in ["nobody-leads", "retry-without-harm"] {
        let lesson = read(text_of(id).unwrap(), ALL).unwrap();
        for (lesson, has_solution) in [(lesson.clone(), true), (lesson.without_solutions(), false)]
        {
            let (mut playing, session) = LessonPlayer::begin(lesson, 0).unwrap();
            assert_eq!(
                playing.card_view(&session).task.unwrap().has_solution,
                has_solution,
                "{id}"
            );
            assert_eq!(playing.go(Move::ShowHow).is_ok(), has_solution, "{id}");
        }
    }
}

#[test]
fn saved_state_round_trips_and_truncated_state_is_rejected() {
    let saved = SavedState(
        [("step", "2"), ("empty", ""), ("work", "[name: Zoë]\n[task 1]")]
            .map(|(a, b)| (a.into(), b.into()))
            .into(),
    );
    let text = saved.encode();
    assert!(text.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c)), "{text}");
    assert_eq!(SavedState::decode(&text), Some(saved));
    assert!((0..text.len() - 2).all(|length| SavedState::decode(&text[..length]).is_none()));
}

#[test]
fn a_package_has_one_scorm_item_for_the_total_and_one_cmi5_unit_per_task() {
    let item = |id: &str| Item {
        title: format!("<{id}> & co"),
        hash: format!("/embed/learn/{id}"),
        is_challenge: id == "c",
    };

    let week = Lessons { title: "Week 1".into(), items: ["a", "b", "c"].map(item).into() };
    let mut zip = zip::ZipArchive::new(Cursor::new(week.zip(b"program"))).unwrap();
    let mut names: Vec<String> = zip.file_names().map(|it| it.unwrap().into()).collect();
    let mut file = |name: &str| {
        let mut text = String::new();
        zip.by_name(name).unwrap().read_to_string(&mut text).unwrap();
        text
    };

    let values = |xml: &str, tag: &str, attribute: &str| -> Vec<String> {
        let document = roxmltree::Document::parse(xml).unwrap();
        let nodes = document.descendants().filter(|node| node.tag_name().name() == tag);
        nodes.filter_map(|node| node.attribute(attribute).map(String::from)).collect()
    };

    let manifest = file("imsmanifest.xml");
    let mut listed = values(&manifest, "file", "href");
    listed.extend(["imsmanifest.xml".into(), "cmi5.xml".into()]);
    listed.sort();
    names.sort();
    assert_eq!(listed, names);
    assert_eq!(
        values(&manifest, "item", "identifierref"),
        values(&manifest, "resource", "identifier")[..1]
    );
    assert_eq!(values(&manifest, "resource", "href"), ["index.html"]);
    assert_eq!(values(&file("cmi5.xml"), "au", "masteryScore"), ["0.6", "0.6", "1.0"]);

    let page = file("item-2.html");
    assert!(
        page.contains("faultline.html#/embed/learn/b\"") && page.contains("&lt;b&gt; &amp; co"),
        "{page}"
    );
}
