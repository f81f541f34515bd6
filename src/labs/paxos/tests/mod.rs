//! Reference figures, and the facts that the lesson, the challenges and the board rely on.

use faultline_kit::Setup;
use faultline_picture::{ClickAction, Layout, fit_drawing_to_area};

use faultline_play::{Limits, Script, ScriptOutcome, run_script};
use faultline_sim::{Input, Time};
use faultline_testkit::effort;

use crate::LAB;

faultline_testkit::lab_tests!(crate::LAB, expected_violations: &[("a-lost-disk", &["sold-once"])]);

fn play(lines: &str) -> ScriptOutcome {
    let script: Script =
        lines.replace("; ", "\n").parse().unwrap_or_else(|why| panic!("{why}: {lines}"));
    let outcome = run_script(&script, Limits::default()).unwrap();
    assert_eq!(outcome.problems, [], "{lines}");
    outcome
}

/// Returns the moves of a round in which these acceptors promise, and those accept.
fn round(agent: &str, promising: &[u8], accepting: &[u8]) -> String {
    let promises = promising.iter().map(|it| {
        format!("+10ms deliver PREPARE {agent} a{it}; +10ms deliver PROMISE a{it} {agent}; ")
    });
    let accepts = accepting.iter().map(|it| format!("+10ms deliver ACCEPT {agent} a{it}; "));
    format!("+10ms command {agent} propose; {}", promises.chain(accepts).collect::<String>())
}

#[test]
fn an_uncontested_round_takes_500_ms_and_four_messages_per_acceptor() {
    for count in 3..=5 {
        let scene = play(&format!("lab paxos acceptors={count}; when p1 answered: stop")).scene();
        let messages = scene.metrics.iter().find(|it| it.name == "messages").unwrap().value;
        assert_eq!((scene.time, messages), (Time(1_500_000), 4 * count));
    }
}

#[test]
fn without_backoff_the_duel_is_endless_for_gaps_between_200_and_300_ms() {
    for gap in [0, 100, 199, 201, 250, 299, 301, 400] {
        let outcome = play(&format!("lab paxos gap_ms={gap} backoff_ms=0; 30s stop"));
        assert_eq!(outcome.holds("undecided"), (201..300).contains(&gap), "{gap}");
    }
}

#[test]
fn with_backoff_nine_in_ten_duels_end_at_1650_ms() {
    let ends = |seed: &usize| {
        play(&format!("lab paxos seed={seed} gap_ms=250; 1649ms expect undecided; 1650ms stop"))
            .holds("ben-chosen")
    };
    let seeds = effort(400, 4_000);
    let percent = (0..seeds).filter(ends).count() * 100 / seeds;
    assert!((86..=94).contains(&percent), "{percent}");
}

#[test]
fn round_2_adopts_anna_exactly_if_it_hears_one_of_her_acceptors() {
    for accepting in [&[1][..], &[1, 2]] {
        for heard in [[1, 2], [2, 1], [1, 3], [3, 1], [2, 3], [3, 2]] {
            let moves = round("p1", &[1, 2], accepting) + &round("p2", &heard, &heard);
            let outcome = play(&format!("lab paxos network=manual; {moves}+0ms stop"));
            let is_reported = heard.iter().any(|it| accepting.contains(it));
            assert_eq!(
                (outcome.holds("anna-chosen"), outcome.holds("ben-chosen")),
                (is_reported, !is_reported)
            );
        }
    }
}

#[test]
fn an_overwritten_acceptance_still_counts_towards_a_choice() {
    let moves = round("p1", &[1, 2], &[1]) + &round("p2", &[1, 2], &[1]);
    let outcome = play(&format!(
        "lab paxos network=manual; {moves}+0ms expect undecided; +10ms deliver ACCEPT p1 a3; +0ms stop"
    ));
    assert!(outcome.holds("anna-chosen"));
}

#[test]
fn each_witness_sells_the_seat_twice_with_its_last_delivery() {
    for (variant, deliveries) in LAB.variants[1..].iter().zip([12, 12, 17, 17]) {
        let script =
            variant.witnesses[0].script.replace("seed=1", &format!("variant={}", variant.name));
        assert_eq!(script.matches("ms deliver ").count(), deliveries);
        assert!(play(&script).has_broken("sold-once"));
        assert!(play(script.rsplit_once("+10ms deliver").unwrap().0).holds("one-owner"));
    }
}

#[test]
fn only_a_promise_quorum_of_four_solves_the_challenge() {
    let lines = include_str!("../content/challenges/two-are-enough.txt").lines();
    let faults = lines
        .filter(|it| it.starts_with(char::is_numeric) && !it.contains(" try "))
        .collect::<Vec<_>>()
        .join("\n");

    for quorum in 1..=5 {
        let outcome = play(&format!(
            "lab paxos seed=1 acceptors=5 accept_quorum=2; 10ms set promise_quorum {quorum}; {faults}; 10s stop"
        ));
        assert_eq!(
            (outcome.holds("both-heard-anna"), outcome.holds("one-owner")),
            (quorum == 4, quorum >= 4)
        );
    }
}

#[test]
fn a_quorum_must_fit_the_acceptors_and_is_fixed_by_round_1() {
    let can_set = |time, size| {
        play(&format!("lab paxos; {time} stop"))
            .run
            .apply(&Input::Set("accept_quorum".into(), size))
            .is_ok()
    };

    assert_eq!([can_set("999ms", 3), can_set("999ms", 4), can_set("1s", 3)], [true, false, false]);
    let mut setup = Setup::new(&LAB, 1);
    setup.set_param("promise_quorum", 4).unwrap();
    assert!(setup.start().is_err());
}

#[test]
fn each_delivery_in_a_solution_has_a_large_control_in_the_picture() {
    for exercise in [&LAB.lessons[0], &LAB.challenges[0]] {
        let mut script = String::new();
        for line in exercise.text.lines() {
            if line.starts_with("lab ") {
                script = format!("{line}; ");
            }

            let action = line.trim_start_matches("solution ");
            if !action.starts_with("+10ms")
                || action.contains(" try ")
                || action.contains(" answer ")
            {
                continue;
            }

            let before = script.clone();
            script += &format!("{action}; ");
            if !line.starts_with("solution +10ms deliver") {
                continue;
            }

            let [scene, after] =
                [&before, &script].map(|it| play(&format!("{it}+1ms stop")).scene());
            let id = scene.waiting_messages().find(|it| !after.is_waiting(it.id)).unwrap().id;
            for layout in Layout::ALL {
                let picture = fit_drawing_to_area(&LAB, &scene, None, layout.size());
                let control =
                    picture.touches.iter().find(|it| it.action == ClickAction::Message(id));
                assert!(
                    control.is_some_and(|it| it.area.height() >= 44.0 && it.area.width() > 100.0),
                    "{layout:?}: {line}"
                );
            }
        }
    }
}

#[test]
fn the_missing_backoff_is_blamed_only_for_a_duel() {
    for (settings, is_duel) in
        [("gap_ms=250", true), ("timeout_ms=200", false), ("gap_ms=250 latency_ms=500", false)]
    {
        let faults = play(&format!("lab paxos backoff_ms=0 {settings}; 8s stop")).scene().faults;
        assert!(!faults.is_empty(), "{settings}");
        assert_eq!(faults.iter().any(|it| it.what.contains("backoff")), is_duel, "{settings}");
    }
}

/// Returns the condition of the first goal in a step of the lesson.
fn goal_of_step(number: usize) -> &'static str {
    let step = LAB.lessons[0].text.split("\nstep ").nth(number).unwrap();
    step.split_once("\ngoal ").unwrap().1.split_once(':').unwrap().0
}

#[test]
fn helping_ben_takes_two_promises() {
    let first = round("p1", &[1, 2], &[1, 2]);
    let goal = goal_of_step(4);
    for (heard, expect) in [(&[3][..], "expect not"), (&[3, 1], "expect")] {
        let second = round("p2", heard, &[]);
        play(&format!("lab paxos network=manual; {first}{second}+1ms {expect} {goal}"));
    }
}

#[test]
fn the_duel_is_solved_only_when_both_clients_are_served() {
    let duel = "lab paxos seed=1 gap_ms=250 backoff_ms=0; 10990ms set backoff_ms 500";
    let scene = play(&format!("{duel}; when {}: stop", goal_of_step(6))).scene();
    assert_eq!(scene.service.failing, 0);
}

#[test]
fn the_headline_includes_an_idle_agent_without_a_quorum() {
    let end = play("lab paxos seed=1; 2600ms crash a3; +0ms partition a1 | p1 p2 a2 a3; 4s stop");
    let stranded = crate::LAB.reading("stranded").unwrap();
    assert_eq!(end.run.read(stranded, &[]).unwrap().nodes().len(), 2);
}

#[test]
fn a_client_in_the_picture_is_not_counted_as_served_at_its_deadline() {
    let end = play("lab paxos seed=8676; 1353ms crash p1; 5565ms restart p1; 6074ms stop");
    assert_eq!(end.run.user_count().served, 1);
}
