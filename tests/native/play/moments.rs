//! The walk of a run. Each lab also has text cases for the facts that its walks must tell.

use faultline::labs;
use faultline_play::explain::headline::suggested_actions;
use faultline_play::explain::walk::{Moment, Moments, Source, walk};
use faultline_play::script::read_with;
use faultline_play::{Script, Session};
use faultline_sim::{Input, Span, Time};
use faultline_testkit::cases::describe_moment;
use faultline_testkit::effort;
use faultline_testkit::walk::{has_long_sentence, ill_formed, random_run};
use serde_json::{Value, json};

use crate::cli::{run_faultline, stdout_of};

const CORE_LABS: [&str; 6] = ["bully", "raft", "breaker", "retry", "shed", "detectors"];

fn open(script: &str) -> Session {
    Session::play_script(&script.replace("; ", "\n").parse().unwrap()).unwrap()
}

fn walk_of(script: &Script, end: Time) -> Vec<Moment> {
    walk(&Session::play_script(script).unwrap(), end)
}

fn listed(moments: &[Moment]) -> String {
    moments.iter().map(describe_moment).collect::<Vec<_>>().join("\n")
}

/// Returns scripts with `count` random faults and their repairs, each with its end. Different faults may overlap.
fn random_runs(count: usize) -> impl Iterator<Item = (Script, Time)> {
    let labs = CORE_LABS.into_iter().map(|id| labs::find(id).unwrap());
    labs.flat_map(move |lab| (1..=effort(4, 40)).map(move |seed| random_run(lab, seed, count)))
}

/// Splits a walk into the moments after each action, without those of the start-up.
fn by_action(moments: &[Moment]) -> Vec<&[Moment]> {
    let parts = moments.chunk_by(|_, next| next.source != Source::Action);
    parts.filter(|part| part[0].source == Source::Action).collect()
}

#[test]
fn an_action_on_many_nodes_is_told_briefly() {
    let script = "lab swim\n1s partition n3 | n1 n2 n4 n5 n6 n7 n8\n2s stop".parse().unwrap();
    let walk = walk_of(&script, Time(2_000_000));
    assert_eq!(ill_formed(&walk).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn a_decision_just_before_an_action_is_told_before_it() {
    let script = "lab commit\nwhen votes-counted: crash o1\n+1s stop".parse().unwrap();
    let walk = walk_of(&script, Time(4_400_000));
    let action = walk.iter().find(|it| it.source == Source::Action).unwrap();
    let ids: Vec<&str> = action.topics.iter().map(|it| it.id).collect();
    assert_eq!(ids, ["decide_commit", "action"]);
}

#[test]
fn every_walk_has_written_sentences_causes_and_outcomes() {
    for (script, end) in random_runs(1).chain(random_runs(2)) {
        let moments = walk_of(&script, end);
        let context = format!("{script}\n{}", listed(&moments));
        assert!(moments.is_sorted_by(|one, next| one.time < next.time), "{context}");

        for moment in &moments {
            assert_ne!(moment.source, Source::Trace, "{context}");
            assert!(moment.source != Source::Decision || !has_long_sentence(moment), "{context}");
            assert!(!moment.headline.claim().contains(['{', '*']), "{context}");
        }

        let parts = by_action(&moments);
        for (index, part) in parts.iter().enumerate() {
            let last = &part[part.len() - 1];
            let next_action = parts.get(index + 1).map_or(end, |it| it[0].time);
            let is_interrupted = next_action <= last.time + Span::from_secs(1);
            assert!(last.source == Source::Outcome || is_interrupted, "{context}");
        }

        check_candidacies(&moments, &context);
    }
}

/// Checks that a node is said to stand for election before it is said to win.
fn check_candidacies(moments: &[Moment], context: &str) {
    const CANDIDACIES: [&str; 7] = [
        "start_election",
        "start_with_election",
        "suspect_leader",
        "join_election",
        "retry_in_new_epoch",
        "meet_rival",
        "refuse_lower_coordinator",
    ];
    let tells = |moment: &Moment, ids: &[&str]| moment.topics.iter().any(|it| ids.contains(&it.id));

    let wins = moments.iter().enumerate().filter(|(_, it)| tells(it, &["become_leader"]));
    for (index, won) in wins {
        let so_far = &moments[..=index];
        let Some(action) = so_far.iter().rfind(|it| it.source == Source::Action) else { continue };
        let candidacies = || so_far.iter().filter(|it| tells(it, &CANDIDACIES));

        // A slow node may have begun its election seconds before the action.
        let winner = won.headline.nodes()[0];
        let has_stood = candidacies()
            .filter(|it| it.time >= action.time || it.time + Span::from_secs(3) > won.time)
            .any(|it| it.headline.nodes().contains(&winner));

        // A walk does not look back beyond its action, which may have come during the election.
        let is_early = won.time < action.time + Span::from_ms(500)
            && candidacies().all(|it| it.time < action.time);
        assert!(has_stood || is_early, "{context}");
    }
}

#[test]
fn a_fault_and_its_repair_take_few_steps_in_both_directions() {
    for (script, end) in random_runs(1) {
        let moments = walk_of(&script, end);
        let context = format!("{script}\n{}", listed(&moments));
        let parts = by_action(&moments);
        assert!(parts.iter().all(|part| part.len() <= 17), "{context}");

        let mut session = Session::play_script(&script).unwrap();
        let mut forward = Moments::default();
        let told = parts.concat();
        let told = &told[..told
            .iter()
            .position(|it| it.time + Span::from_secs(10) > end)
            .unwrap_or(told.len())];
        session.play_through(told[0].time);
        for moment in &told[1..] {
            let stops = std::iter::repeat_with(|| {
                let next = forward.next(&session);
                session.play_through(next.time);
                next
            });

            assert_eq!(
                stops.take(3).find(|it| it.time >= moment.time).as_ref(),
                Some(moment),
                "{context}"
            );
        }

        let mut backward = Moments::default();
        for moment in told.iter().rev().skip(1) {
            assert_eq!(backward.previous(&session).as_ref(), Some(moment), "{context}");
            session.play_through(moment.time);
        }
    }
}

#[test]
fn users_are_served_again_when_a_failure_ends_and_the_count_agrees() {
    let usual = ("lab raft seed=1\n1s crash leader".parse().unwrap(), Time(5_000_000));
    let mut told = 0;
    for (script, end) in random_runs(2).chain([usual]) {
        let mut session = Session::play_script(&script).unwrap();
        for moment in walk(&session, end) {
            if moment.headline.sentence.text.contains("served again") {
                session.play_through(moment.time);
                let count = session.run().user_count();
                assert_eq!((count.failed, count.waiting, count.silence), (0, 0, None), "{script}");

                // It is told when the lamp goes dark, or when the last wait ends just after that.
                let recovery = session.run().outline().observations.latest_recovery();
                assert_eq!(recovery.map(|it| it.1), Some(moment.time), "{script}");
                told += 1;
            }
        }
    }
    assert!(told > 5, "{told}");
}

#[test]
fn the_first_suggested_action_repairs_a_fault() {
    for (script, _) in random_runs(1) {
        let mut session = Session::play_script(&script).unwrap();
        while session.inputs().len() == 0 {
            session.step();
        }

        let mut run = session.run().snapshot();
        let repair = suggested_actions(session.lab(), &session.scene()).remove(0);
        for input in &repair.inputs {
            run.apply(input).unwrap();
        }
        assert!(!repair.inputs.iter().any(Input::is_fault), "{script}");
        assert!(run.outline().faults_from(Input::is_fault).all(|it| !it.present), "{script}");
    }
}

#[test]
fn a_lab_without_sentences_keeps_its_trace() {
    let swim = labs::find("swim").unwrap();
    let lines = swim.rules.lines().filter(|line| !line.starts_with("moment"));
    let rules = lines.collect::<Vec<_>>().join("\n").leak();
    let lab = Box::leak(Box::new(faultline_kit::Lab { rules, ..*swim }));

    let script = read_with("lab swim\n1s crash n1\n5s stop", &[lab]).unwrap();
    let session = Session::play_script(&script).unwrap();
    assert!(walk(&session, Time(5_000_000)).iter().any(|it| it.source == Source::Trace));
}

#[test]
fn looking_ahead_leaves_the_future_open_and_an_action_changes_it() {
    let mut session = open("lab raft");
    let mut moments = Moments::default();
    session.seek_time(Time(2_000_000));

    let idle = moments.next(&session);
    assert_eq!(
        (idle.time, idle.source, idle.headline.id),
        (Time(12_000_000), Source::Outcome, "leader")
    );

    assert_eq!(idle.topics[1].id, "nothing_new");

    assert_eq!(session.act_from_text("crash leader").unwrap().kept, None);
    assert_eq!(moments.next(&session).headline.id, "leader_down_unnoticed");
}

#[test]
fn the_command_line_prints_a_walk_as_json() {
    let script = "lab raft seed=1 load=0\n1500ms command c1 put x 1\n3s stop";
    let output = stdout_of(&run_faultline(&["run", "-", "--moments", "--json"], script));
    let moments: Vec<_> = output.lines().map(|line| line.parse::<Value>().unwrap()).collect();

    let commit = moments.iter().find(|it| it["id"] == "commit").unwrap();
    assert_eq!([&commit["source"], &commit["nodes"]], [&json!("decision"), &json!(["n4"])]);
    assert_eq!(
        commit["text"],
        "n4 commits “put x 1”, because it knows of copies on 3 of 5 servers."
    );

    let [.., answer, outcome] = &moments[..] else { panic!("{output}") };
    assert_eq!(outcome["source"], "outcome");
    assert_eq!(outcome["time_us"], answer["time_us"].as_u64().unwrap() + 1_000_000);
}

#[test]
fn each_press_of_a_clicker_shows_a_caption_with_its_event() {
    let mut session = open(include_str!("raft-talk.txt"));
    let mut shown = Vec::new();
    while let Some(time) = session.next_caption_time() {
        session.play_through(time);
        let number: usize =
            Moment::caption(&session).unwrap().headline.claim()[..1].parse().unwrap();
        shown.push((number, session.inputs().len()));
    }
    assert_eq!(shown, (1..).zip([0, 0, 1, 1, 2, 2, 4, 5]).collect::<Vec<_>>());
}

#[test]
fn a_write_is_followed_back_to_its_own_client_if_one_commit_answers_two() {
    let session = open("lab raft seed=1 reads_percent=0; 500ms command c1 put x 1; 1s stop");
    let moments = walk(&session, Time::ZERO + Span::from_secs(1));

    let answer = moments.iter().find(|it| it.headline.id == "client_answered").unwrap();
    assert_eq!(answer.headline.nodes()[0].to_string(), "c1", "{}", listed(&moments));
}
