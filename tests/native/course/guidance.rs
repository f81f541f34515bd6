//! Questions cannot be guessed, and lessons give help without giving their answers away.

use faultline::labs::{ALL, CHALLENGES, LESSONS};
use faultline_course::lesson::paper::{PaperPrompt, PaperQuestion, paper_cards};
use faultline_course::lesson::submission::{LessonKey, LessonRef, Replay};
use faultline_course::lesson::{
    GuessingStrategy, Lesson, LessonPlayer, Move, Prompt, check, giveaway_warnings, read, text_of,
};
use faultline_play::Session;
use faultline_sim::{NodeId, Span};

use crate::diagrams::picture_says;

fn load_lesson(id: &str) -> Lesson {
    read(text_of(id).expect("it is listed"), ALL).expect("the text is valid")
}

fn worksheet_questions(lesson: &Lesson) -> Vec<PaperQuestion> {
    let question =
        |then| if let PaperPrompt::Question(question) = then { Some(*question) } else { None };
    paper_cards(lesson)
        .expect("it plays")
        .into_iter()
        .filter_map(|leaf| question(leaf.prompt))
        .collect()
}

/// Returns the lesson without its tasks, which take long to play.
fn lesson_without_tasks(id: &str) -> Lesson {
    let mut lesson = load_lesson(id);
    lesson.cards.retain(|card| matches!(card.prompt, Prompt::Ask(_)));
    lesson
}

#[test]
fn answers_cannot_be_guessed_from_heuristics_or_visible_labels() {
    let mut all: Vec<_> = LESSONS
        .iter()
        .flat_map(|listed| worksheet_questions(&lesson_without_tasks(listed.id)))
        .collect();
    let chance =
        all.iter().map(|it| 100.0 / it.choices.len() as f64).sum::<f64>() / all.len() as f64;
    assert!(all.len() > 80 && chance < 34.0, "{} questions, chance {chance}", all.len());
    let scores = GuessingStrategy::ALL.map(|strategy| {
        let score = |question: &PaperQuestion| {
            let picks = strategy.picked_indexes(
                &question.choices.iter().map(|it| it.text.as_str()).collect::<Vec<_>>(),
            );
            100.0 * picks.iter().filter(|pick| question.choices[**pick].is_right).count() as f64
                / picks.len() as f64
        };
        (strategy, all.iter().map(score).sum::<f64>() / all.len() as f64)
    });
    println!("chance {chance:.0}: {scores:.0?}");
    assert!(
        scores.iter().all(|(_, score)| (score - chance).abs() <= 15.0),
        "chance {chance}: {scores:?}"
    );

    for question in &mut all {
        question.run.back_to(question.asked);
        let shown = format!("{:?}", question.run.scene().table()).to_lowercase();
        let right = question.choices.iter().find(|choice| choice.is_right).expect("one is right");
        assert!(!shown.contains(&right.text.to_lowercase()), "{}: {shown}", question.text);
    }
}

#[test]
fn the_stage_conceals_the_answer_while_a_question_is_open() {
    for (id, step, answer) in
        [("the-money-in-the-middle", 0, "$120"), ("any-two-of-four", 1, "1 is needed")]
    {
        let (mut player, mut session) = LessonPlayer::begin(load_lesson(id), step).unwrap();
        while player.card_view(&session).question.is_none() {
            assert!(!player.guidance().conceals_outcome);
            session = player.go(Move::Next).unwrap().expect("there is a question");
        }

        assert!(player.guidance().conceals_outcome);
        let mut scene = session.scene();
        assert!(picture_says(session.lab(), &scene, answer), "{id}");

        scene.is_concealed = true;
        assert!(!picture_says(session.lab(), &scene, answer), "{id}");
        assert!(!format!("{:?}", scene.table()).contains(answer), "{id}");
        player.choose(0, &mut session).unwrap();
        assert!(!player.guidance().conceals_outcome);
    }
}

#[test]
fn the_page_and_the_worksheet_shuffle_choices_identically() {
    let lesson = lesson_without_tasks("the-code-that-lies");
    let (mut player, mut session) = LessonPlayer::begin(lesson.clone(), 0).unwrap();
    let mut moved = 0;

    for (card, question) in lesson.cards.iter().zip(worksheet_questions(&lesson)) {
        let offers: Vec<String> = player
            .card_view(&session)
            .question
            .unwrap()
            .offers
            .into_iter()
            .map(|(text, _)| text)
            .collect();

        assert_eq!(offers, question.choices.iter().map(|it| it.text.clone()).collect::<Vec<_>>());
        let Prompt::Ask(faultline_course::lesson::LessonQuestion {
            offers: faultline_course::lesson::Offers::Choices(written),
            ..
        }) = &card.prompt
        else {
            panic!("it has choices")
        };

        moved += usize::from(written[0].text != offers[0]);
        session = player.go(Move::Next).unwrap().unwrap_or(session);
    }
    assert!(moved > 0);
}

#[test]
fn every_task_has_a_hint_and_every_lesson_a_recap() {
    for listed in LESSONS.iter().chain(CHALLENGES) {
        let lesson = load_lesson(listed.id);
        let lacks_hint = lesson
            .cards
            .iter()
            .any(|card| matches!(&card.prompt, Prompt::Try(task) if task.hints.is_empty()));

        assert!(
            !lacks_hint && (lesson.steps.len() == 1 || !lesson.recap.is_empty()),
            "{}",
            listed.id
        );
    }
}

const CUSTOM_LESSON: &str = "lesson Mine\nlab raft seed=1 load=0\nstep One\nwhen agreed: ask Is write \\#1 in {{x}} safe on {leader}?\n\
    spotlight leader\nright Only later\nwrong Right now\nanswer Later.\n\
    step Two\ntry Crash it.\nallow crash\ngoal not agreed for 100ms: Nobody leads.\nhint Who matters?\nlook follower: Not this one.\n\
    offer Crash the leader: crash leader\nsolution crash leader\nrecap Leaders crash.\n";

fn play_for_seconds(player: &mut LessonPlayer, session: &mut Session, seconds: u64) {
    for _ in 0..seconds * 10 {
        session.play_for(Span::from_ms(100), 100_000);
        player.follow(session);
    }
}

#[test]
fn hints_appear_in_order_and_revealed_solutions_earn_no_credit() {
    assert_eq!(check(CUSTOM_LESSON, ALL), []);
    let (mut player, mut session) =
        LessonPlayer::begin(read(CUSTOM_LESSON, ALL).unwrap(), 0).unwrap();
    let leader = session.find("leader").unwrap();
    let question = player.card_view(&session).question.unwrap();
    assert_eq!(question.text, format!("Is write #1 in {{x}} safe on {leader}?"));
    assert_eq!(player.guidance().spotlight.nodes, [leader]);
    player.choose(
        question.offers.iter().position(|(text, _)| text == "Only later").unwrap(),
        &mut session,
    );
    play_for_seconds(&mut player, &mut session, 1);

    player.go(Move::Next).unwrap();
    let session = player.go(Move::Back).unwrap().unwrap();
    assert!(
        player
            .card_view(&session)
            .question
            .unwrap()
            .outcome
            .is_some_and(|outcome| outcome.is_right)
    );

    let mut session = player.go(Move::Next).unwrap().unwrap();
    let follower: NodeId = session.find("follower").unwrap();
    session.act_from_text(&format!("crash {follower}")).unwrap();
    play_for_seconds(&mut player, &mut session, 20);
    assert_eq!(player.card_view(&session).task.unwrap().missed, None);
    play_for_seconds(&mut player, &mut session, 11);
    assert_eq!(player.card_view(&session).task.unwrap().missed.unwrap().goal, "Nobody leads.");

    player.reveal_hint();
    assert_eq!(player.card_view(&session).task.unwrap().hints, ["Who matters?"]);
    assert_eq!(player.guidance().spotlight.nodes, []);
    player.reveal_hint();
    assert_eq!(player.guidance().spotlight.nodes, [follower]);

    let mut session = player.go(Move::ShowHow).unwrap().unwrap();
    play_for_seconds(&mut player, &mut session, 1);
    let shown = player.card_view(&session);
    assert_eq!(shown.task.unwrap().solution.unwrap(), ["Crash the leader"]);
    let ending = shown.ending.unwrap();
    assert_eq!(
        (ending.right_answers, ending.solved_tasks, ending.solutions_shown, ending.recap.len()),
        (1, 0, 1, 1)
    );
}

#[test]
fn hints_and_recaps_do_not_affect_the_lesson_checksum() {
    let is_help = |line: &&str| {
        ["hint", "look", "offer", "spotlight", "recap"].iter().any(|word| line.starts_with(word))
    };
    let bare: Vec<&str> = CUSTOM_LESSON.lines().filter(|line| !is_help(line)).collect();
    assert_eq!(LessonRef::new(None, CUSTOM_LESSON), LessonRef::new(None, &bare.join("\n")));
    assert_ne!(
        LessonRef::new(None, CUSTOM_LESSON),
        LessonRef::new(None, &CUSTOM_LESSON.replace("Right now", "Never"))
    );
}

#[test]
fn errors_in_several_steps_are_reported_together() {
    let lines =
        |text: &str| check(text, ALL).into_iter().map(|error| error.line).collect::<Vec<_>>();
    assert_eq!(
        lines(&CUSTOM_LESSON.replace("spotlight", "spotlite").replace("allow crash", "allow crsh")),
        [5, 11]
    );

    assert_eq!(
        lines(
            &CUSTOM_LESSON
                .replace("spotlight leader", "spotlight tank")
                .replace("leader: crash", "leader: pause")
        ),
        [4, 15]
    );
}

#[test]
fn conspicuous_correct_answer_triggers_a_warning() {
    let warnings = |text: &str| {
        giveaway_warnings(&read(text, ALL).unwrap())
            .into_iter()
            .map(|it| it.message)
            .collect::<String>()
    };

    assert_eq!(warnings(CUSTOM_LESSON), "");
    assert!(
        warnings(&CUSTOM_LESSON.replace("Right now", "Yes. It leads"))
            .contains("the only one without a reason")
    );
    assert!(
        warnings(&CUSTOM_LESSON.replace("Only later", "Only when a majority has stored it"))
            .contains("much longer")
    );
}

#[test]
fn selectors_are_accepted_in_place_of_node_ids() {
    let head = "lesson T\nlab raft seed=1 load=0\nstep A\nwhen agreed: say Hi.\n";
    let task = "try Crash it.\nallow crash leader, cut leader follower, command leader\n\
        goal not agreed: Nobody leads.\nsolution crash leader\n";
    let question = "ask Which?\nif fired commit leader: It commits\nif not leader term 1: It has a new term\n\
        if not leader: Nobody leads\n+0ms command c1 put x 1\n+1s answer So.\n";

    let pick = "ask Which rule?\npick rule leader\n+1s answer So.\n";
    for body in [task, question, pick] {
        assert_eq!(check(&format!("{head}{body}"), ALL), [], "{body}");
    }

    let refusal = |text: String| check(&text, ALL).remove(0).message;
    let joined =
        task.replace("goal not agreed:", "goal down and not leader and not leader term 9:");
    assert_eq!(check(&format!("{head}{joined}"), ALL), []);

    let other_node = task.replace("solution crash leader", "solution crash follower");
    assert!(refusal(format!("{head}{other_node}")).contains("does not allow that"));
    assert!(refusal(format!("{head}{task}seeds 2\n")).contains("another node may be"));
    assert!(
        refusal(format!("{}{pick}", head.replace("when agreed:", "1ms")))
            .contains("no node is `leader`")
    );
}

fn task_solutions(id: &str) -> Vec<(String, Vec<String>)> {
    let task = |card: faultline_course::lesson::Card| {
        let Prompt::Try(task) = card.prompt else { return None };
        let solution = task.solution.into_iter().map(|step| step.words).collect();
        Some((card.script.setup.lab().id.to_string(), solution))
    };
    load_lesson(id).cards.into_iter().filter_map(task).collect()
}

#[test]
fn no_challenge_has_the_same_solution_as_a_lesson_task() {
    let taught: Vec<_> = LESSONS.iter().flat_map(|it| task_solutions(it.id)).collect();
    let repeats = |id: &&str| {
        task_solutions(id).iter().any(|task| !task.1.is_empty() && taught.contains(task))
    };
    assert_eq!(CHALLENGES.iter().map(|it| it.id).filter(repeats).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn no_challenge_solution_is_just_the_first_action_button() {
    let is_solved = |id: &&str| {
        load_lesson(id).cards.iter().any(|card| match &card.prompt {
            Prompt::Try(task) => match (&task.solution[..], task.buttons.first()) {
                ([step], Some(button)) => step.after == Span::ZERO && step.words == button.action,
                _ => false,
            },
            _ => false,
        })
    };

    assert_eq!(CHALLENGES.iter().map(|it| it.id).filter(is_solved).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn programming_assignments_are_listed_under_the_related_lab() {
    let ids =
        |lab| faultline_course::course::challenges_of(lab).map(|it| it.id).collect::<Vec<_>>();
    assert_eq!(ids("raft").last(), Some(&"one-leader-per-term"));
    assert_eq!(ids("workbench"), ["two-winners", "one-crash-too-many"]);
}

#[test]
fn a_spotlight_on_a_link_includes_both_nodes() {
    let text =
        "lesson T\nlab raft seed=1 load=0\nstep A\nwhen agreed: say Look.\nspotlight c1-leader\n";
    let (player, session) = LessonPlayer::begin(read(text, ALL).unwrap(), 0).unwrap();
    let ends = (NodeId::client(1), session.find("leader").unwrap());
    let spotlight = player.guidance().spotlight;
    assert_eq!((spotlight.links, spotlight.nodes), (vec![ends], vec![ends.0, ends.1]));
    assert!(check(&text.replace("c1-", "n9-"), ALL)[0].message.contains("there is no n9"));
}

/// Plays a challenge in frames of `frame_ms`, and returns whether its goal is reached within the time limit `limit_ms`.
/// The goal completes 1.02 s after the learner's action. No event occurs between the goal's completion and the time
/// limit.
fn is_goal_reached_with_frame_length(limit_ms: u64, frame_ms: u64) -> bool {
    let text = format!(
        "challenge T\nlab ecc seed=1 read_ms=60000 write_ms=600000 scrub_ms=0\n1s try Flip.\nallow fault\n\
         limit {limit_ms}ms\ngoal harmed for 1020ms: A bit is wrong.\nsolution fault s1 flip 1 5\n"
    );
    let (mut player, mut session) = LessonPlayer::begin(read(&text, ALL).unwrap(), 0).unwrap();
    session.act_from_text("fault s1 flip 1 5").unwrap();

    for _ in 0..2_000 / frame_ms {
        session.play_for(Span::from_ms(frame_ms), u64::MAX);
        player.follow(&session);
    }

    let is_done = player.card_view(&session).is_done;
    let key = LessonKey::new(LessonRef::new(None, &text), read(&text, ALL).unwrap());
    let score = Replay::new(key.into(), player.record().work.clone()).finish().unwrap();
    assert_eq!(score.is_full(), is_done, "the replay agrees, with frames of {frame_ms} ms");
    is_done
}

#[test]
fn the_result_of_a_task_does_not_depend_on_the_playback_speed() {
    for frame_ms in [5, 100, 2_000] {
        assert!(is_goal_reached_with_frame_length(1_050, frame_ms), "{frame_ms} ms");
        assert!(!is_goal_reached_with_frame_length(1_010, frame_ms), "{frame_ms} ms");
    }
}

#[test]
fn no_lesson_reveals_the_solution_of_a_challenge() {
    let repeats = |challenge: &&faultline_course::lesson::Listed| {
        let lessons = LESSONS.iter().filter(|lesson| lesson.lab == challenge.lab);
        let lines: Vec<&str> = lessons.flat_map(|it| text_of(it.id).unwrap().lines()).collect();
        let times_shown = |action: &str| {
            lines.iter().filter(|it| it.ends_with(action) && !it.starts_with("attempt")).count()
        };
        task_solutions(challenge.id).iter().any(|(_, all)| {
            let times = |action: &String| all.iter().filter(|it| *it == action).count();
            !all.is_empty() && all.iter().all(|action| times_shown(action) >= times(action))
        })
    };

    let ids: Vec<&str> = CHALLENGES.iter().filter(repeats).map(|it| it.id).collect();
    assert_eq!(ids, [""; 0]);
}
