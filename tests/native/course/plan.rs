//! The course: sections, notes for teachers, the plan of a term and the glossary.

use std::collections::BTreeSet;

use faultline::labs::{CHALLENGES, LESSONS, LISTING, find};
use faultline_course::course::{Item, Matches, PATHS, Path, Record, Week, schedule, search, *};
use faultline_course::glossary;
use faultline_kit::Listing;

#[test]
fn the_course_lists_each_task_once_and_each_section_is_contiguous() {
    let ids: BTreeSet<&str> = tasks().map(|task| task.id).collect();
    assert_eq!(ids.len(), LESSONS.len() + CHALLENGES.len());
    assert_eq!(tasks().count(), ids.len());
    let titles: BTreeSet<&str> = sections().map(|labs| labs[0].section).collect();
    assert_eq!(titles.len(), sections().count());
}

/// Returns whether a line is a heading, a list item or empty. The notes support nothing else.
fn is_supported_markdown_line(line: &str) -> bool {
    let (mark, text) = line.split_once(' ').unwrap_or((line, ""));
    let is_number = mark.strip_suffix('.').is_some_and(|number| number.parse::<u8>().is_ok());
    line.is_empty() || (["##", "-"].contains(&mark) || is_number) && !text.trim().is_empty()
}

#[test]
fn lab_notes_consist_of_four_plain_text_lists() {
    for lab in LISTING {
        let text = find(lab.id).expect("it is listed").notes;
        let unknown: Vec<&str> =
            text.lines().filter(|line| !is_supported_markdown_line(line)).collect();
        assert!(unknown.is_empty(), "{}: no item of a list: {unknown:?}", lab.id);
        let markup = ["**", "`", "]("].into_iter().find(|markup| text.contains(markup));
        assert_eq!(markup, None, "{}: the notes are plain text", lab.id);

        let notes = notes_of(lab.id).expect("each lab has notes");
        let headings: Vec<&str> = notes.iter().map(|chapter| chapter.heading).collect();
        assert_eq!(headings, HEADINGS, "{}", lab.id);
        let numbered: Vec<bool> = notes.iter().map(|chapter| chapter.is_numbered).collect();
        assert_eq!(numbered, [false, true, false, false], "{}", lab.id);
        let listed: usize = notes.iter().map(|chapter| chapter.items.len()).sum();
        let lines = text.lines().filter(|line| !line.is_empty()).count();
        assert_eq!(listed + HEADINGS.len(), lines, "{}", lab.id);
        assert!(notes.iter().all(|chapter| chapter.items.len() >= 2), "{}", lab.id);
    }

    assert_eq!(notes_of("nothing"), None);
}

#[test]
fn weekly_schedule_lists_every_lab_in_course_order() {
    for count in allowed_week_counts(faultline::labs::LISTING.len()) {
        let weeks = weeks(count);
        assert_eq!(weeks.len(), count);
        let labs: Vec<&str> = weeks.concat().iter().map(|lab| lab.id).collect();
        assert_eq!(labs, LISTING.iter().map(|lab| lab.id).collect::<Vec<_>>());
        let most = weeks.iter().map(|labs| labs.len()).max().unwrap_or_default();
        assert!(most <= LISTING.len().div_ceil(count) + 1, "{count} weeks: {most} labs in one");
    }

    assert_eq!(weeks(0).len(), *allowed_week_counts(faultline::labs::LISTING.len()).start());
    assert_eq!(weeks(99).len(), LISTING.len());
}

#[test]
fn the_schedule_has_every_task_once_and_introduces_programming_gently() {
    for count in allowed_week_counts(faultline::labs::LISTING.len()) {
        let term = schedule(count);
        let order: Vec<_> = term.iter().flat_map(Week::tasks).collect();
        let ids: BTreeSet<&str> = order.iter().map(|task| task.id).collect();
        assert_eq!((ids.len(), ids), (order.len(), tracked_tasks().map(|task| task.id).collect()));
        let assignments: Vec<usize> =
            (0..order.len()).filter(|at| order[*at].lab != order[*at].topic).collect();
        let editor = order.iter().position(|task| task.lab == "workbench").unwrap();
        assert!(editor < assignments[0], "{count} weeks");
        assert!(assignments.iter().all(|at| order[*at].minutes >= order[assignments[0]].minutes));
    }
}

#[test]
fn fifteen_week_schedule_never_mixes_sections_within_a_week() {
    let mixed = |weeks: Vec<&[Listing]>| {
        weeks.iter().filter(|labs| labs[0].section != labs[labs.len() - 1].section).count()
    };
    assert_eq!(mixed(weeks(15)), 0);
    assert!(mixed(weeks(4)) > 0);
}

#[test]
fn course_headings_are_nonempty_and_list_labs_in_order() {
    assert!(TEXT.iter().all(|(_, labs)| !labs.is_empty()));
    let mut met: Vec<&str> = Vec::new();
    for lab in TEXT.iter().flat_map(|(_, labs)| *labs) {
        if !met.contains(lab) {
            met.push(lab);
        }
    }

    let labs: Vec<&str> = LISTING.iter().map(|lab| lab.id).collect();
    assert_eq!(met, labs[..met.len()], "the labs of the text come first, in its order");
    assert!(LISTING[met.len()..].iter().all(|lab| lab.section != LISTING[met.len() - 1].section));
}

#[test]
fn glossary_terms_refer_to_existing_labs() {
    for term in glossary::chapters().into_iter().flat_map(|(_, terms)| terms) {
        let known = |id: &&str| LISTING.iter().any(|lab| lab.id == *id);
        assert!(term.labs.iter().all(known), "{}: {:?}", term.name, term.labs);
    }
}

#[test]
fn following_next_visits_each_story_and_first_lesson_once_and_continue_agrees() {
    for path in &PATHS {
        let mut record = Record::default();
        let mut visited = Vec::new();
        let first = path.remaining(&record).first().copied();
        for item in std::iter::successors(first, |it| path.after(*it).next()) {
            assert_eq!(path.remaining(&record)[0], item);
            record.places.insert(item.id(), Place { is_done: true, step: 0 });
            record.mastered.extend(item.has_questions().then(|| item.id()));
            visited.push(item);
        }

        let steps_of = |lab: &'static Listing| {
            [Item::Story(lab.id), Item::Task(lessons_of(lab.id).next().unwrap())]
        };
        let expected: Vec<Item> = path.labs().into_iter().flat_map(steps_of).collect();
        assert_eq!(visited, expected, "{}", path.id);
        assert_eq!(path.remaining(&record), []);
        assert_eq!(Record::read(&record.to_string()), Ok(record));
    }
}

#[test]
fn the_first_hour_begins_with_fault_error_and_failure_and_takes_an_hour() {
    let path = Path::find("first-hour").unwrap();
    assert_eq!(path.steps()[0], Item::Story("progression"));
    assert_eq!(path.steps()[3].id(), "the-highest-node-leads");
    assert_eq!(path.steps().len(), 14);
    assert!((50..=60).contains(&path.minutes()), "{}", path.minutes());
}

#[test]
fn the_groups_of_the_whole_course_offer_every_other_task_once() {
    let path = Path::all();
    let optional = path.groups().into_iter().flat_map(|group| path.optional_items(&group));
    let offered: Vec<Item> = optional.chain(path.steps()).collect();
    for task in LESSONS.iter().chain(CHALLENGES) {
        assert_eq!(offered.iter().filter(|it| **it == Item::Task(task)).count(), 1, "{}", task.id);
    }
    assert_eq!(offered.len(), path.items().len());
}

#[test]
fn an_optional_item_keeps_its_progress_and_leads_to_the_next_step() {
    let mut record = Record::read("find-the-bug-in-bully: done\nstory-bully: done").unwrap();
    record.latest = Some("find-the-bug-in-bully".into());
    let bug_hunt = Item::Task(lessons_of("bully").nth(1).unwrap());

    assert!(record.is_finished(bug_hunt) && !bug_hunt.is_required());
    assert_eq!(PATHS[0].after(bug_hunt).next(), Some(Item::Story("raft")));
    assert_eq!(PATHS[0].remaining(&record)[0], Item::Story("raft"));
}

#[test]
fn every_chapter_is_in_the_course_under_its_title() {
    for file in
        std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/docs/read")).unwrap().flatten()
    {
        let name = file.file_name().into_string().unwrap();
        let text = std::fs::read_to_string(file.path()).unwrap();
        let chapter = Record::items()
            .find(|it| it.id() + ".md" == format!("read{}", &name[1..]))
            .expect(&name);
        assert!(text[2..].starts_with(chapter.title()), "{name}");
    }
}

#[test]
fn search_finds_every_lab_task_and_term_by_its_name() {
    assert!(LISTING.iter().all(|lab| search(lab.title).labs.contains(&lab)));
    assert!(tasks().all(|task| search(&task.title.to_ascii_uppercase()).tasks.contains(&task)));
    let mut terms = glossary::chapters().into_iter().flat_map(|(_, terms)| terms);
    assert!(terms.all(|term| search(term.name).definitions.contains(&term)));
}

#[test]
fn search_finds_a_lab_by_a_term_that_it_demonstrates() {
    let cases = [
        ("vector clocks", "clocks"),
        ("CRDTs", "conflicts"),
        ("linearizability", "conflicts"),
        ("consistent-hashing", "shards"),
        ("three-phase commit", "commit"),
        ("consensus", "paxos"),
        ("outbox", "queue"),
        ("rate limit", "shed"),
        ("two generals", "request"),
    ];

    for (query, lab) in cases {
        assert!(search(query).labs.iter().any(|it| it.id == lab), "{query}");
        assert!(search(query).tasks.iter().any(|it| it.topic == lab), "{query}");
    }
    assert_eq!(search(" Retries ").labs[0].id, "retry");

    for query in ["", "?!", "zebra", "时钟"] {
        assert_eq!(search(query), Matches::default(), "{query}");
    }
}
