//! Plays every lesson to its end, and checks the error messages for invalid lessons.

use faultline::labs::{ALL, CHALLENGES, LESSONS};
use faultline_play::Session;

use faultline_course::lesson::submission::{LessonKey, LessonRef};
use faultline_course::lesson::*;
use faultline_sim::Span;
use faultline_testkit::effort;

fn load_lesson(id: &str) -> Lesson {
    read(text_of(id).expect("it has a text"), ALL).unwrap_or_else(|error| panic!("{id}: {error}"))
}

// The lessons themselves are validated by the test of `faultline check` in `cli.rs`.
#[test]
fn every_lesson_matches_its_catalogue_entry() {
    for listed in LESSONS.iter().chain(CHALLENGES) {
        let lesson = load_lesson(listed.id);
        assert_eq!((lesson.title.as_str(), lesson.minutes), (listed.title, listed.minutes));
        let labs = lesson.cards.iter().map(|card| card.script.setup.lab().id);
        assert!(labs.into_iter().all(|lab| lab == listed.lab), "{}", listed.id);
    }
}

fn format_errors(errors: &[faultline_play::ScriptError]) -> String {
    errors.iter().map(|error| format!("{error}\n")).collect()
}

/// Plays a lesson as a learner who always answers correctly, or incorrectly if `wrong` is set. Returns each card as the
/// learner sees it after completing the card.
fn play_lesson(id: &str, wrong: bool) -> Vec<CardView> {
    let lesson = load_lesson(id);
    let (mut player, mut session) = LessonPlayer::begin(lesson.clone(), 0).unwrap();
    let key = LessonKey::new(LessonRef::default(), lesson);
    let mut seen = Vec::new();

    loop {
        let before = player.card_view(&session);
        if let Some(question) = &before.question {
            assert_eq!(question.outcome, None, "{id}: nobody sees the answer before the question");
            let end = session.end();
            session.play_for(Span::from_secs(60), 100_000);
            assert_eq!(
                session.end(),
                end,
                "{id}: nobody sees the future before they have answered"
            );

            assert!(session.act_from_text("crash n1").is_err());
            let is_right = |shown: usize| {
                let mut choices = (0..).map_while(|choice| key.choice(seen.len(), choice));
                let offer = &question.offers[shown].0;
                let choice = choices.find(|it| session.lab().with_node_names(it.0) == *offer);
                choice.unwrap_or_else(|| panic!("{id}: “{offer}” is not in the key")).1
            };

            let choice = (0..question.offers.len()).find(|choice| is_right(*choice) != wrong);
            player.choose(choice.expect("there are both kinds"), &mut session).unwrap();
            assert!(!player.card_view(&session).is_done);

            while !player.follow(&session) {
                session.play_for(Span::from_ms(100), 100_000);
            }
        }

        if before.task.is_some() {
            assert!(!before.is_done);
            session = player.go(Move::ShowHow).unwrap().unwrap();
            while player.is_auditing() {
                player.examine();
            }

            let pace = Span(player.time_scale().us() / 50).max(Span::from_ms(200));
            for _ in 0..10_000 {
                session.play_for(pace, 100_000);
                player.follow(&session);
                let goals = &player.card_view(&session).task.expect("it is a task").goals;
                if goals.iter().all(|goal| goal.is_reached) {
                    break;
                }
            }

            while player.examine() {}
        }

        let after = player.card_view(&session);
        assert!(after.is_done, "{id}, “{}”", after.heading);
        seen.push(after);
        match player.go(Move::Next).unwrap() {
            Some(next) => session = next,
            None => return seen,
        }
    }
}

/// Plays lessons or challenges to the end, with all answers right or all wrong. The default test run samples five labs;
/// `every_lesson_passes_validation` covers every lab.
fn play_to_the_end(tasks: &[Listed], wrong: bool) {
    let sample = ["request", "raft", "saga", "heartbeat", "workbench"];
    // A programming assignment plays 21 runs, so one of them is enough.
    let is_slow =
        |id| id != "one-recovery-per-crash" && text_of(id).unwrap().contains("allow program");
    let is_sampled = |listed: &Listed| {
        sample.contains(&listed.lab) && listed.minutes <= 15 && !is_slow(listed.id)
    };

    for listed in tasks.iter().filter(|listed| effort(is_sampled(listed), true)) {
        let seen = play_lesson(listed.id, wrong);
        let outcomes = seen.iter().filter_map(|shown| shown.question.as_ref()?.outcome.as_ref());
        for outcome in outcomes {
            assert_eq!(
                (outcome.is_right, outcome.turned.is_some()),
                (!wrong, wrong),
                "{outcome:?}"
            );

            assert!(
                !wrong || outcome.reply.is_some(),
                "{}: no reply to “{}”",
                listed.id,
                outcome.said
            );
        }

        let tasks = seen.iter().filter_map(|shown| shown.task.as_ref());
        assert!(tasks.into_iter().all(|task| task.goals.iter().all(|goal| goal.is_reached)));
    }
}

#[test]
fn every_lesson_can_be_finished_with_right_answers() {
    play_to_the_end(LESSONS, false);
}

#[test]
fn every_lesson_can_be_finished_with_wrong_answers() {
    play_to_the_end(LESSONS, true);
}

#[test]
fn reference_solutions_solve_every_challenge() {
    play_to_the_end(CHALLENGES, false);
}

#[test]
fn an_error_has_a_line_number_and_a_suggestion() {
    let good = "lesson Two\nlab raft seed=1 load=0\nstep One\nwhen agreed: say {leader} leads.\n\
        ask What now?\nif agreed: All is well.\nif not agreed: Nobody leads.\n+0ms crash leader\n+50ms answer Nobody.\n\
        step Two\nwhen agreed: try Crash somebody.\nallow crash\ngoal not agreed: Nobody leads.\nsolution crash leader\nattempt crash follower\n";
    assert_eq!(format_errors(&check(good, ALL)), "");

    for (from, to, line, expected) in [
        ("lesson Two\n", "", 1, "begins with `lesson`"),
        ("ask What", "aks What", 5, "did you mean `ask`"),
        ("{leader} leads", "{leeder} leads", 4, "did you mean `{leader}`"),
        ("if agreed:", "if aggreed:", 6, "did you mean `agreed`"),
        ("if agreed: All", "if agreed All", 6, "`:`"),
        ("+0ms crash leader", "+0ms crahs leader", 8, "did you mean `crash`"),
        ("+50ms answer Nobody.\n", "", 9, "no `answer`"),
        ("if agreed: All is well.\n", "", 9, "fewer than two"),
        ("if agreed:", "if not agreed:", 6, "so is the one in line 7"),
        (
            "if not agreed: Nobody leads.\n+0",
            "if leader n9: Nobody leads.\n+0",
            7,
            "there is no n9",
        ),
        ("+50ms answer", "when leader c1: answer", 5, "never"),
        ("allow crash", "allow crush", 12, "did you mean `crash`"),
        ("goal not agreed: Nobody leads.\n", "", 11, "no `goal`"),
        ("solution crash leader", "solution crash follower", 14, "does not reach"),
        ("attempt crash follower", "attempt crash leader", 15, "should fail"),
        ("solution crash leader", "solution cut n1 n2", 14, "does not allow that"),
        ("goal not agreed:", "goal fired comit n1:", 13, "did you mean `commit`"),
        ("if agreed:", "if n1 trem 2:", 6, "`term`"),
        // Typical typing errors.
        ("lesson Two", "leson Two", 1, "did you mean `lesson`"),
        ("lab raft", "lb raft", 2, "did you mean `lab`"),
        ("ask What", "ak What", 5, "did you mean `ask`"),
        ("ask What", "now What", 5, "say, ask, if"),
        ("+50ms answer", "+50ms anser", 9, "did you mean `answer`"),
        ("+50ms answer", "50ms answer", 5, "line 9 has already passed"),
        ("{leader} leads.", "leader} leads.", 4, "a brace is missing"),
        ("solution crash leader", "limit 1s\nsolution crash follower", 15, "within 1"),
    ] {
        let text = good.replacen(from, to, 1);
        assert_ne!(text, good, "{from}");
        let errors = check(&text, ALL);
        assert!(!errors.is_empty(), "{to}");
        assert!(errors[0].message.contains(expected), "{to}: {}", format_errors(&errors));
        assert_eq!(errors[0].line, line, "{to}: {}", format_errors(&errors));
    }
}

/// A challenge whose leader depends on the seed.
const SEED_DEPENDENT_LESSON: &str = "challenge Lucky\nlab raft seed=1 load=0\nwhen agreed: try Nobody shall lead.\n\
    allow crash\nlimit 1 act\nseeds 8\ngoal not agreed: Nobody leads.\nsolution crash n4\n";

#[test]
fn a_missed_goal_is_reported_with_the_deciding_event() {
    let text = SEED_DEPENDENT_LESSON
        .replace("limit 1 act", "limit 3s")
        .replace("not agreed:", "not agreed for 2s:");
    let lesson = read(&text, ALL).unwrap();
    let missed =
        |player: &LessonPlayer, session: &Session| player.card_view(session).task.unwrap().missed;
    let (mut player, mut session) = LessonPlayer::begin(lesson.clone(), 0).unwrap();

    session.play_for(Span::from_secs(4), 100_000);
    player.follow(&session);
    assert_eq!(missed(&player, &session), None, "nobody has tried anything");

    let (mut player, mut session) = LessonPlayer::begin(lesson, 0).unwrap();
    session.act_from_text("crash leader").unwrap();
    session.play_for(Span::from_secs(1), 100_000);
    player.follow(&session);
    assert_eq!(missed(&player, &session), None, "there is time left");

    session.play_for(Span::from_secs(3), 100_000);
    player.follow(&session);
    let missed = missed(&player, &session).expect("a new leader was elected");
    let (step, description) = missed.event.expect("that was an event");
    assert!(description.contains("follows the leader"), "{description}");
    assert!(
        session.step_at(step).is_some_and(|step| description.ends_with(&session.sentence(&step)))
    );
}

#[test]
fn player_rejects_a_seed_dependent_solution_and_shows_the_failing_run() {
    let lesson = read(SEED_DEPENDENT_LESSON, ALL).unwrap();
    let (mut player, mut session) = LessonPlayer::begin(lesson, 0).unwrap();
    session.act_from_text("crash n4").unwrap();
    session.play_for(Span::from_secs(1), 100_000);
    player.follow(&session);

    let shown = |player: &LessonPlayer, session: &Session| player.card_view(session).task.unwrap();
    assert!(shown(&player, &session).goals[0].is_reached);
    while player.examine() {}

    let seeds = shown(&player, &session).seeds.expect("other seeds are tried");
    assert!(seeds.first_failed.is_some() && seeds.tested == 8, "{seeds:?}");
    let missed = seeds.missed.expect("a goal was missed");

    // With the failing seed, n4 is not the leader, so crashing n4 never leaves the cluster without a leader.
    assert_eq!((missed.goal.as_str(), missed.event), ("Nobody leads.", None));
    let mut other = player.go(Move::Failed).unwrap().expect("there is such a run");
    assert_ne!(other.setup().seed, 1);
    assert!(other.act_from_text("crash n1").is_err(), "the run is read-only");
    assert!(!player.card_view(&other).is_done);
    assert_eq!(
        format_errors(&check(SEED_DEPENDENT_LESSON, ALL)),
        "line 8, column 1: the solution does not reach the goals\n"
    );
    assert_eq!(player.go(Move::Again).unwrap().unwrap().setup().seed, 1);
}

#[test]
fn validation_rejects_a_task_that_is_unreachable_with_some_seeds() {
    let text = "challenge Rare\nlab raft seed=1 load=0\nwhen leader n4: try Nobody shall lead.\n\
        allow crash\nseeds 3\ngoal not agreed: Nobody leads.\nsolution crash leader\n";
    let errors = format_errors(&check(text, ALL));
    assert!(errors.starts_with("line 3") && errors.contains("with seed="), "{errors}");
}

#[test]
fn a_goal_can_be_reached_when_no_event_is_pending() {
    // With all nodes down, no event is pending. The goal of ten seconds without a leader must be reached even though no
    // event occurs.
    let text = "challenge Quiet\nlab raft seed=1 nodes=3 clients=0\nwhen agreed: try Stop all.\nallow crash\n\
        goal not agreed for 10s: For ten seconds nobody leads.\nsolution crash n1\n";
    let (mut player, mut session) = LessonPlayer::begin(read(text, ALL).unwrap(), 0).unwrap();
    for node in ["n1", "n2", "n3"] {
        session.act_from_text(&format!("crash {node}")).unwrap();
    }

    while session.next_at().is_some() {
        session.step();
    }
    player.follow(&session);
    assert!(player.card_view(&session).task.unwrap().goals[0].is_reached);
}

#[test]
fn a_lesson_parses_the_same_after_autocorrection() {
    let text = text_of("leader-in-the-minority").unwrap();
    let typed = text
        .replace("\nif ", "\r\n• If ")
        .replace("\nsay ", "\r\n- Say ")
        .replace("\nbut ", "\r\nBut ")
        .replace("1s answer", "1 s Answer");
    assert_ne!(typed, text);
    assert_eq!(read(&typed, ALL), read(text, ALL));
}

#[test]
fn a_lesson_can_highlight_the_logs_only_if_its_nodes_have_logs() {
    let error_count = |lab: &str| {
        let text = format!("lesson T\nlab {lab} seed=1\nstep A\n1s say Look.\nspotlight logs\n");
        check(&text, ALL).len()
    };

    assert_eq!((error_count("raft"), error_count("bully")), (0, 1));
}

#[test]
fn documented_example_lessons_pass_validation() {
    let manual = include_str!("../../../docs/lessons.md");
    let examples =
        manual.split("```faultline\n").skip(1).filter_map(|part| part.split("```").next());
    let examples: Vec<&str> = examples.collect();
    assert_eq!(examples.len(), 4);
    for example in examples {
        assert_eq!(format_errors(&check(example, ALL)), "");
    }
}

#[test]
fn missed_questions_are_asked_until_they_are_right_and_the_work_keeps_the_first_answers() {
    let (mut player, _) = LessonPlayer::begin(load_lesson("leader-in-the-minority"), 0).unwrap();
    let mut first_work = None;
    for choice in 0..4 {
        let missed = player.missed_questions();
        let mut asked = 0;
        let mut next = player.review().unwrap();
        assert!(choice > 1 || !missed.is_empty());

        while let Some(mut session) = next {
            player.choose(choice, &mut session).unwrap();
            asked += 1;
            next = player.go(Move::Next).unwrap();
        }

        let work = player.record().work.clone();
        assert_eq!((asked, &work), (missed.len(), &*first_work.get_or_insert(work.clone())));
    }

    assert!(player.missed_questions().is_empty());
}

#[test]
fn a_question_is_valid_with_one_right_choice_or_cancelled_with_all() {
    let errors = |choices: [&str; 3]| {
        let [a, b, c] = choices;
        let text =
            format!("lesson L\nlab raft\nstep S\nask Which?\n{a} A\n{b} B\n{c} C\nanswer So.\n");
        check(&text, ALL).len()
    };
    assert_eq!(errors(["right", "wrong", "wrong"]), 0);
    assert_eq!(errors(["right", "right", "wrong"]), 1);
    assert_eq!(errors(["right", "right", "right"]), 0);
}
