//! Rounds of *Be the node*: their questions, their consequences and their grading.

mod solver;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use faultline::labs::{ALL, find};
use faultline_course::lesson;
use faultline_course::lesson::submission::{self, CardWork, LessonKey, LessonRef, Replay, Work};
use faultline_course::practice::{
    Book, BugEffect, LABS, PracticeLine, PracticeQuestion, Round, asking_order,
};
use faultline_grading::Grading;
use faultline_play::{Limits, Script, Session, run_script};
use faultline_sim::{NodeId, Time};
use faultline_testkit::effort;
use proptest::prelude::*;

use solver::solve;

fn round(line: &str, number: u64) -> Round {
    Round::read(line, ALL, Some(number)).unwrap_or_else(|why| panic!("{line}, {number}: {why}"))
}

fn assert_harm(question: &PracticeQuestion, harm: BugEffect) {
    let measure = question.mistake.measure;
    let scripts = [question.mistake.seeded_into(&question.script), question.script.clone()];
    let outcomes = scripts.map(|it| run_script(&it, Limits::default()).unwrap());
    assert_eq!(
        (&outcomes[1].problems, &outcomes[1].violations),
        (&vec![], &vec![]),
        "{}",
        question.script
    );

    match harm {
        BugEffect::Worse { with, without } => {
            assert_eq!(
                outcomes.map(|it| it
                    .run
                    .metrics()
                    .iter()
                    .find(|it| it.name == measure)
                    .unwrap()
                    .value),
                [with, without]
            );

            assert!(with >= without + 3 && 10 * with >= 11 * without);
        }
        _ => assert_eq!(
            outcomes.map(|it| it.has_broken(measure) || it.run.holds(measure) == Some(false)),
            [true, false]
        ),
    }
}

/// Returns the displayed values that are neither names nor times.
fn shape(PracticeQuestion { facts, .. }: &PracticeQuestion) -> Vec<String> {
    let tiles = facts.panel.iter().flat_map(|it| &it.1).map(|it| &it[0]);
    let values = facts.event.iter().chain(&facts.memory).map(|it| &it.1).chain(tiles);
    values.filter(|it| !it.contains(" ms") && it.parse::<NodeId>().is_err()).cloned().collect()
}

fn assert_fair(lab: &str) {
    let book = Book::of(find(lab).unwrap());
    let rules = find(lab).unwrap().rulebook().rules;
    for decision in &book.decisions {
        for name in decision.rules.iter().chain(decision.choices.iter().flat_map(|it| &it.0)) {
            assert!(rules.iter().any(|it| it.name == *name), "{name}");
        }
    }

    let mut shapes: BTreeMap<_, _> =
        book.mistakes.iter().map(|it| (it.id, BTreeSet::new())).collect();
    let mut blind_points = [0; 4];
    let mut possible = 0;
    for number in 0..effort(40, 200) {
        let round = round(&format!("practice {lab}"), number);
        let questions: Vec<_> = round.turns().into_iter().map(|it| it.question).collect();
        for pair in questions.windows(2) {
            assert!(pair[0].mistake != pair[1].mistake, "{lab}, {number}");
        }

        for question in &questions {
            let facts = question.wording().facts;
            assert_eq!((&facts, solve(lab, &facts, "")), (&question.facts, question.answer));
            assert!(facts.event.len() + facts.memory.len() <= 6);
            let Some(trap) = question.trap else { continue };
            assert_eq!(solve(lab, &facts, question.mistake.id), trap.choice, "{facts:?}");
            assert_harm(question, trap.harm);
            shapes.get_mut(question.mistake.id).unwrap().insert(shape(question));
        }

        for mistake in round.mistakes {
            let asked = || questions.iter().enumerate().filter(|(_, it)| it.mistake == mistake);
            let cautious = asked()
                .find(|(_, it)| it.trap.is_some_and(|trap| trap.choice != it.answer))
                .unwrap()
                .1
                .answer;

            for (strategy, points) in blind_points.iter_mut().enumerate() {
                *points += usize::from(asked().all(|(at, it)| {
                    let last = it.decision.choices.len() - 1;
                    let opposite = if at > 0 && questions[at - 1].answer == 0 { last } else { 0 };
                    [0, last, cautious, opposite][strategy] == it.answer
                }));
            }
            possible += 1;
        }
    }

    println!("{lab}: blind strategies earn {blind_points:?} of {possible}");
    assert!(blind_points.iter().all(|it| 100 * it <= effort(45, 40) * possible));
    assert!(shapes.len() >= 2);
    shapes.iter().for_each(|(id, it)| assert!(it.len() >= 6, "{id}: {it:?}"));
}

macro_rules! fair {
    ($($lab:ident)*) => {$(
        #[test]
        fn $lab() {
            assert_fair(stringify!($lab));
        }
    )*};
}

fair!(raft breaker bully retry shed heartbeat);

fn played_until(script: &Script, time: Time) -> Session {
    let mut session = Session::play_script(script).unwrap();
    session.follow_script(faultline_play::REPLAY_MAX);
    session.seek_time_fully(time).unwrap();
    session
}

/// Returns the number of failing users with and without the question's mistake.
fn failing_users(question: &PracticeQuestion, time: Time) -> [u32; 2] {
    [question.mistake.seeded_into(&question.script), question.script.clone()].map(|script| {
        let session = played_until(&script, time);
        session.service().failing + session.run().user_count().failed
    })
}

#[test]
fn both_runs_stop_while_more_users_fail_with_the_mistake() {
    let mut hidden = Vec::new();
    for lab in LABS {
        for number in 0..effort(8, 60) {
            for question in round(&format!("practice {lab}"), number).questions {
                let Some(visible) = question.visible_harm() else { continue };
                let BugEffect::Worse { with, without } = visible.harm else { continue };
                assert!(with >= without + 3 && visible.time >= question.time);

                let [with, without] = failing_users(&question, visible.time);
                if with <= without {
                    hidden.push((question.mistake.id, number, with, without));
                }
            }
        }
    }

    assert_eq!(hidden, []);
}

/// The conditions that are judged, each with the most that a verdict may say if it is broken.
const VERDICTS: &[(&str, &str, &str)] = &[
    ("raft", "one-leader-a-term", "one term has two leaders."),
    ("raft", "applied-stays", "a server loses a committed entry."),
    ("raft", "leader-completeness", "a new leader lacks a committed entry."),
    ("raft", "log-matching", "two logs share an entry, but differ before it."),
    ("raft", "agreed", "the dead leader is not replaced."),
    ("bully", "agreed", "the highest node does not lead all the others."),
    ("bully", "one-leader", "two leaders remain after the network heals."),
    ("retry", "done-once", "a write is executed twice."),
    ("heartbeat", "all-served", "a shard is left unserved."),
    ("heartbeat", "no-needless-recovery", "a healthy node loses its shard."),
    ("heartbeat", "one-writer", "two nodes write to one shard."),
];

#[test]
fn a_verdict_names_the_condition_that_is_broken_when_the_runs_stop() {
    for lab in LABS {
        for mistake in Book::of(find(lab).unwrap()).mistakes {
            for question in round(&format!("practice {lab} {}", mistake.id), 64_809).questions {
                let Some(BugEffect::At(time)) = question.trap.map(|it| it.harm) else { continue };
                let verdict = mistake.harm.split('*').nth(1).unwrap();
                assert!(VERDICTS.contains(&(lab, mistake.measure, verdict)), "{}", mistake.harm);

                let scripts = [mistake.seeded_into(&question.script), question.script.clone()];
                let is_broken = scripts.map(|script| {
                    let session = played_until(&script, time);
                    let run = session.run();
                    run.holds(mistake.measure) == Some(false)
                        || run.violations().iter().any(|it| it.invariant == mistake.measure)
                });
                assert_eq!(is_broken, [true, false], "{}", mistake.id);
            }
        }
    }
}

#[test]
fn clients_that_ignore_pushback_are_shown_before_they_recover() {
    for question in round("practice retry ignores-pushback", 7).questions {
        let Some(visible) = question.visible_harm() else { continue };
        assert_eq!(failing_users(&question, question.wording().end)[0], 0);
        assert!(failing_users(&question, visible.time)[0] > 0);
    }
}

#[test]
fn the_question_is_about_the_write_that_does_the_harm() {
    for number in 1..=10 {
        let turns = round("practice heartbeat takes-any-token", number).turns();
        for question in turns.into_iter().filter(|it| it.index.is_some()).map(|it| it.question) {
            let Some(BugEffect::At(harm)) = question.trap.map(|it| it.harm) else { continue };
            assert!(question.time.0.abs_diff(harm.0) <= 20_000, "{number}: {}", question.time);
        }
    }
}

#[test]
fn neighbouring_questions_about_one_mistake_are_asked_apart() {
    let line = "practice breaker probes-unbounded late-failure-restarts callers-errors-count";
    let round = round(line, 97_845);
    assert!(round.questions[1].mistake == round.questions[2].mistake);
    assert_eq!(round.asking_order(), [0, 1, 3, 2, 4, 5]);

    assert_eq!(asking_order(b"abab"), [0, 1, 2, 3]);
    assert_eq!(asking_order(b"ababcc"), [0, 1, 2, 4, 3, 5]);
    assert_eq!(asking_order(b"aa"), [0, 1]);
}

#[test]
fn a_round_with_one_mistake_has_an_ungraded_question_between_its_two() {
    for lab in LABS {
        for mistake in Book::of(find(lab).unwrap()).mistakes {
            for number in 0..effort(1, 20) {
                let turns = round(&format!("practice {lab} {}", mistake.id), number).turns();
                let asked: Vec<_> =
                    turns.iter().map(|it| (it.index, it.question.mistake == mistake)).collect();
                assert_eq!(
                    asked,
                    [(Some(0), true), (None, false), (Some(1), true)],
                    "{}",
                    mistake.id
                );
            }
        }
    }
}

#[test]
fn exactly_the_listed_labs_have_practice() {
    for lab in ALL {
        let book = Book::try_of(lab).unwrap();
        assert_eq!(book.mistakes.is_empty(), !LABS.contains(&lab.id), "{}", lab.id);
    }
}

/// Returns the homework of a learner who has this mistake.
fn homework(name: &str, mistake: &str) -> String {
    let text = lesson::without_solutions("practice raft two-votes keeps-old-vote");
    let (seed, lesson) = submission::for_name(&lesson::read(&text, ALL).unwrap(), name).unwrap();
    let key = Rc::new(LessonKey::new(
        LessonRef { seed: Some(seed), ..LessonRef::new(None, &text) },
        lesson,
    ));
    let answer = |it: &PracticeQuestion| {
        if it.mistake.id == mistake { it.trap.map_or(it.answer, |it| it.choice) } else { it.answer }
    };

    let work: Work = round(&text, seed)
        .questions
        .iter()
        .map(answer)
        .map(CardWork::Answered)
        .enumerate()
        .collect();
    submission::write(name, &key, &work, &Replay::new(key.clone(), work.clone()).finish().unwrap())
}

#[test]
fn the_grader_generates_each_round_again_and_groups_the_answers_by_mistake() {
    let ada = homework("Ada", "");
    let mut grading = Grading::default();
    for text in [
        ada.replacen("=name ", "=name 0", 1),
        ada.replacen(": answer ", ": answer 9", 1),
        ada,
        homework("Ben", "two-votes"),
    ] {
        grading.add("file.txt", &text);
    }

    while grading.advance(ALL) {}
    let rows = grading.rows();
    let marks = rows.iter().map(|it| (it.points.map(|it| (it.got, it.of)), it.note.is_empty()));
    assert_eq!(
        marks.into_iter().collect::<Vec<_>>(),
        [(None, false), (None, false), (Some((2, 2)), true), (Some((1, 2)), true)]
    );

    let table = faultline_grading::questions(&rows);
    assert_eq!(
        table.iter().map(|it| (it.answered, it.wrong > 0)).collect::<Vec<_>>(),
        [(4, true), (4, false)]
    );
    assert_eq!(table[0].question, round("practice raft two-votes", 1).mistakes[0].title);
}

#[test]
fn an_error_has_its_position_and_the_valid_values() {
    for (line, column, valid) in [
        ("practice rafter", 10, "heartbeat"),
        ("practice paxos", 10, "raft"),
        ("practice raft votes", 15, "two-votes"),
        ("practice raft number=-1", 15, "4294967295"),
        ("practice raft a b c d e f", 25, "5"),
    ] {
        let error = lesson::read(line, ALL).unwrap_err();
        assert!(error.column == column && error.message.contains(valid), "{line}: {error}");
    }

    assert_eq!(lesson::check("Practice: Raft\n- Two_Votes, number = 7", ALL), []);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_line_keeps_its_meaning_when_it_is_written_again(rest in "(number|name|two-votes|[ =,7é\n#]){0,12}") {
        find("raft").unwrap();
        if let Ok(request) = PracticeLine::read(&format!("practice raft {rest}")) {
            prop_assert_eq!(PracticeLine::read(&request.to_string()).unwrap().id(), request.id());
        }
    }
}
