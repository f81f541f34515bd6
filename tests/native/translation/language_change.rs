//! A change of language keeps all work, and no result depends on the wording of a translation.

use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::course::search;
use faultline_course::lesson::{Lesson, LessonPlayer, Move, read, text_of};
use faultline_course::outage::OnCallShift;
use faultline_play::explain::names::labels::detailed_action_label;
use faultline_play::explain::names::words::{describe_node, kind_name};
use faultline_play::{Limits, Session, run_script};
use faultline_sim::{Span, language};
use faultline_testkit::effort;
use faultline_testkit::languages::{chinese, unmarked_words};

fn in_chinese<T>(work: impl FnOnce() -> T) -> T {
    language::with(Some(chinese()), work)
}

fn start(script: &str) -> Session {
    Session::play_script(&script.parse().unwrap()).unwrap()
}

fn lesson(id: &str) -> Lesson {
    read(text_of(id).unwrap(), ALL).unwrap()
}

#[test]
fn a_session_equals_one_that_was_played_in_the_new_language() {
    let play = || {
        let mut session = start("lab raft seed=1");
        for action in ["crash leader", "pause leader"] {
            session.play_for(Span::from_secs(1), u64::MAX);
            session.act_from_text(action).unwrap();
        }
        session.play_for(Span::from_secs(1), u64::MAX);
        session.undo().unwrap();
        session
    };

    let look = |session: &mut Session| {
        let steps = session.steps(0..session.position());
        let sentences: Vec<_> = steps.iter().map(|step| session.sentence(step)).collect();
        (session.clock(), session.runs().len(), session.run().faults(), sentences)
    };

    let mut changed = play();
    in_chinese(|| {
        let mut expected = play();
        assert!(look(&mut changed) != look(&mut expected));
        changed.retranslate();
        assert_eq!(look(&mut changed), look(&mut expected));
        assert_eq!(changed.redo().unwrap(), expected.redo().unwrap());
        assert_eq!(look(&mut changed), look(&mut expected));
    });
}

#[test]
fn a_change_of_language_replays_nothing() {
    let mut session = start("lab raft seed=1\n1s crash leader\n3s stop");
    let address = |session: &Session| std::ptr::from_ref(session.run()).addr();
    let before = address(&session);
    in_chinese(|| session.retranslate());
    assert_eq!(address(&session), before);
}

#[test]
fn a_run_holds_no_translated_text() {
    let look = |run: &dyn faultline_kit::Run| {
        let scene = run.scene();
        let names: Vec<String> = scene.faults.iter().map(|it| it.name()).collect();
        (serde_json::to_string(&scene).unwrap(), scene.observations, names, run.claims())
    };

    for lab in ALL {
        let witnesses = lab.variants.iter().flat_map(|it| it.witnesses).map(|it| it.script);
        for text in lab.scenarios.iter().map(|it| it.script).chain(witnesses) {
            let script = text.parse().unwrap();
            let play =
                || run_script(&script, Limits { steps: 5_000, ..Limits::default() }).unwrap().run;
            let english = play();
            in_chinese(|| assert!(look(&*english) == look(&*play()), "{text}"));
        }
    }
}

#[test]
fn a_lesson_keeps_its_answers_hints_and_tries() {
    let lesson = lesson("leader-in-the-minority");
    for (card, seconds) in (0..lesson.cards.len()).flat_map(|card| [(card, 0), (card, 2)]) {
        let play = || {
            let (mut player, mut session) = LessonPlayer::begin(lesson.clone(), 0).unwrap();
            for to in std::iter::repeat_n(Move::Next, card).chain([Move::ShowHow]) {
                session = player.go(to).ok().flatten().unwrap_or(session);
            }
            player.reveal_hint();
            player.choose(0, &mut session);
            session.play_for(Span::from_secs(seconds), u64::MAX);
            player.follow(&session);
            (player, session)
        };

        let (mut player, mut session) = play();
        in_chinese(|| {
            player.retranslate().unwrap();
            session.retranslate();
            player.follow(&session);
            let (mut expected, expected_session) = play();
            assert_eq!(player.card_view(&session), expected.card_view(&expected_session));
            assert_eq!(player.record().work, expected.record().work);
        });
    }
}

#[test]
fn a_shift_shows_its_earlier_logs_in_the_new_language() {
    let mut shift = OnCallShift::new(Rc::new(*lesson("outage-1").outage.unwrap())).unwrap();
    while !shift.catch_up(0).unwrap() {}
    (0..5).for_each(|_| shift.advance());
    assert_ne!(shift.dashboard().logs, in_chinese(|| shift.dashboard().logs));
}

#[test]
fn verdicts_stay_the_same_if_all_errors_have_one_translation() {
    let mut catalogue = chinese().clone();
    catalogue.entries.iter_mut().for_each(|(_, forms)| forms.fill("x".into()));
    let catalogue = catalogue.leak();
    let labs = ALL.iter().filter(|lab| ["bully", "raft"].contains(&lab.id));
    for scenario in labs.flat_map(|lab| lab.scenarios.iter().take(effort(8, usize::MAX))) {
        let script = scenario.script.parse().unwrap();
        let stages = || {
            let faults = run_script(&script, Limits::default()).unwrap().run.faults();
            let entries = faults.iter().flat_map(|fault| &fault.history);
            entries.map(|it| (it.stage, it.step)).collect::<Vec<_>>()
        };
        assert_eq!(language::with(Some(catalogue), stages), stages(), "{}", scenario.id);
    }
}

#[test]
fn a_search_needs_neither_spaces_nor_the_exact_term() {
    let finds = |query, id| search(query).labs.iter().any(|lab| lab.id == id);
    assert!(finds("Throttling", "shed"));
    in_chinese(|| {
        for (query, id) in [("raft选举", "raft"), ("共识算法", "paxos"), ("幂等？", "request")]
        {
            assert!(finds(query, id), "{query}");
        }
        assert!(search("香蕉苹果").labs.is_empty());
    });
}

#[test]
fn spoken_names_and_solutions_have_no_english_fields() {
    let mut raft = start("lab raft");
    let paxos = start("lab paxos");
    raft.seek_time(faultline_sim::Time::ZERO);
    in_chinese(|| {
        let scene = raft.scene();
        let node = describe_node(raft.lab(), &scene, &scene.nodes[0]);
        let step = detailed_action_label(paxos.lab(), "deliver PREPARE p1 a1 round 1");
        for text in [node, step] {
            assert!(unmarked_words(&text).is_empty() && !text.contains(','), "{text}");
        }
        assert_eq!(kind_name("ORDER"), "ORDER");
    });
}
