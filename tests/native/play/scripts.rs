//! The scripts of every lab are unchanged after being printed and parsed again. A script recorded from a learner's run
//! reproduces that run.

use std::collections::BTreeSet;

use faultline::labs::ALL;
use faultline_kit::{Lab, Param, Run, Setup};
use faultline_play::{Halt, Limits, Script, Session, run_script, script, watch_script};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, Latency, LinkSettings, MsgId, NodeId, Ppm, Scene, Span, Time};
use faultline_testkit::effort;

/// Returns a lab's scenarios and witnesses, each with a name.
fn built_in_scripts(lab: &Lab) -> Vec<(String, Script)> {
    let scenarios = lab.scenarios.iter().map(|scenario| (scenario.id, scenario.script));
    let witnesses = lab.variants.iter().flat_map(|variant| variant.witnesses);
    let witnesses = witnesses.map(|witness| (witness.flaw, witness.script));
    let read = |(name, text): (&str, &str)| {
        let name = format!("{}/{name}", lab.id);
        let script: Script = text.parse().unwrap_or_else(|error| panic!("{name}: {error}"));
        (name, script)
    };
    scenarios.chain(witnesses).map(read).collect()
}

/// Returns a quarter of each lab's scripts, for the tests of sessions. The lab's own tests play them all.
fn sampled_scripts() -> impl Iterator<Item = (String, Script)> {
    ALL.iter().flat_map(|lab| built_in_scripts(lab).into_iter().step_by(effort(4, 1)))
}

#[test]
fn every_script_round_trips_through_text() {
    for (name, script) in ALL.iter().flat_map(|lab| built_in_scripts(lab)) {
        let text = script.to_string();
        let again: Script = text.parse().unwrap_or_else(|error| panic!("{name}: {error}\n{text}"));
        assert_eq!(again, script, "{name}");
    }
}

#[test]
fn documented_example_script_passes_and_matches_the_module_docs() {
    let manual = include_str!("../../../docs/scripts.md");
    let (_, example) = manual.split_once("```text\nlab ").expect("there is an example");
    let (example, _) = example.split_once("```").expect("it has an end");
    let script: Script = format!("lab {example}").parse().expect("the example parses");
    let outcome = run_script(&script, Limits::default()).expect("the setup is valid");
    assert!(outcome.is_success(), "{:#?}", outcome.problems);

    let lines: Vec<String> =
        format!("lab {example}").lines().map(|l| format!("//! {l}\n")).collect();
    let page = include_str!("../../../src/play/script/mod.rs");
    assert!(page.contains(&lines.concat()), "the module shows the same example");
}

#[test]
fn every_built_in_script_passes_validation() {
    for (name, read) in ALL.iter().flat_map(|lab| built_in_scripts(lab)) {
        assert_eq!(script::check(&read.to_string()), [], "{name}");
    }
}

#[test]
fn a_session_and_the_script_runner_give_the_same_run() {
    for (name, script) in sampled_scripts() {
        let limits = Limits { settle: Span::ZERO, ..Limits::default() };
        let alone = run_script(&script, limits).expect("the setup is valid");
        let mut session = Session::play_script(&script).expect("the setup is valid");
        while session.position() < alone.steps {
            let moved = session.step();
            let ended = matches!(moved.halt, Halt::Quiet | Halt::Full);
            assert!(!ended, "{name} ends early: {:?}", moved.halt);
        }

        assert_eq!(session.digest(), alone.digest, "{name}");
        let recording = session.script();
        let again = run_script(&recording, Limits::default()).expect("the setup is valid");
        assert!(again.problems.is_empty(), "{name}: {:?}\n{recording}", again.problems);
        assert_eq!(again.digest, session.digest(), "{name}");
    }
}

#[test]
fn every_sent_message_kind_is_declared() {
    for lab in ALL {
        for (name, script) in built_in_scripts(lab) {
            let variants = [&lab.variants[0], &lab.variants[1], script.setup.variant()];
            for variant in BTreeSet::from(variants.map(|it| it.name)) {
                let script = script.with_variant(variant).expect("the variant exists");
                let mut sent = Vec::new();
                let limits = Limits { steps: 5_000, ..Limits::default() };

                // Not every script is valid for every variant.
                let Ok(outcome) = watch_script(&script, limits, &mut |step, _| {
                    sent.extend(step.sent.iter().map(|sent| sent.message.kind));
                }) else {
                    continue;
                };

                let kinds = outcome.run.kinds();
                // Only the built-in programs declare their message kinds, so skip scripts that bring their own
                // program.
                if kinds.is_empty() && lab.program.is_some() {
                    continue;
                }

                let missing = sent.iter().find(|kind| !kinds.contains(kind));
                assert_eq!(missing, None, "{name}, {variant}: {kinds:?}");
            }
        }
    }
}

/// Returns a random action, which may be invalid in the current state.
fn random_action(lab: &Lab, scene: &Scene, rng: &mut Rng) -> String {
    let some_node = |rng: &mut Rng| {
        let index = rng.below(scene.nodes.len() as u64) as usize;
        scene.nodes.get(index).map_or("n1".into(), |node| node.id.to_string())
    };
    let one = some_node(rng);
    let other = some_node(rng);
    let count = scene.messages.len() as u64;
    let message = scene.messages.get(rng.below(count) as usize);
    let message = message.map_or("m1".into(), |flight| flight.message.id.to_string());
    let selector =
        lab.selectors().nth(rng.below(lab.selectors().count() as u64) as usize).unwrap().name;

    let timers: Vec<String> = scene
        .nodes
        .iter()
        .flat_map(|node| node.timers.iter().map(|timer| format!("{} {}", node.id, timer.name)))
        .collect();

    let timer = timers.get(rng.below(timers.len() as u64) as usize);
    match rng.below(18) {
        0 => format!("crash {selector}"),
        1 => format!("restart {one}"),
        2 => format!("pause {one}"),
        3 => format!("resume {one}"),
        4 => format!("cut {one} {other}"),
        5 => format!("heal {one} {other}"),
        6 => "heal all".into(),
        7 => format!("partition {one} | {other}"),
        8 => format!("partition {selector} | {other}"),
        9 => format!("slow {one} {}ms", rng.below(40)),
        10 => format!("slow-disk {one} {}ms", rng.below(40)),
        11 => format!("skew {one} {:+}ppm", rng.below(100_000)),
        12 => format!("link {one} {other} loss=20% duplication=10%"),
        13 => timer.map_or("heal all".into(), |timer| format!("fire {timer}")),
        14 => format!("duplicate {message}"),
        15 => format!("delay {message} {}ms", rng.below(500)),
        16 => format!("corrupt {message}"),
        _ => format!("drop {message}"),
    }
}

/// Performs one random operation: seek, act, undo or switch runs. Returns whether the operation was an action that the
/// session accepted.
fn perform_random_operation(session: &mut Session, rng: &mut Rng) -> bool {
    let (end, end_time) = session.end();
    match rng.below(14) {
        0 => drop(session.seek_time(Time(rng.below(end_time.0 + 1)))),
        1 => drop(session.seek_step(rng.below(end + 1))),
        2 => drop(session.step_back()),
        3 => drop(session.step_to_delivery(None)),
        4 => drop(session.step_to_change()),
        5 => drop(session.undo()),
        6 => {
            let tabs = session.runs();
            session.switch_run(tabs[rng.below(tabs.len() as u64) as usize].id);
        }
        7 | 8 => drop(session.play_for(Span(rng.below(800_000)), 2_000)),
        _ => {
            let act = random_action(session.lab(), &session.scene(), rng);
            return session.act_from_text(&act).is_ok();
        }
    }
    false
}

fn assert_reproducible(session: &Session) {
    for recording in [session.script(), session.script_to_here()] {
        let text = recording.to_string();
        let read: Script = text.parse().unwrap_or_else(|error| panic!("{error}\n{text}"));
        let outcome = run_script(&read, Limits::default()).expect("the setup is valid");
        assert!(outcome.problems.is_empty(), "{:?}\n{text}", outcome.problems);
    }
}

#[test]
fn a_recorded_script_reproduces_any_session() {
    for lab in ALL {
        let mut acts = 0;
        let seeds = effort(1, 6);
        for seed in 0..seeds {
            let variant = &lab.variants[seed as usize % lab.variants.len()];
            let mut setup = Setup::new(lab, seed);
            setup.set_variant(variant.name).expect("the variant exists");

            let mut rng = Rng::new(seed, Purpose::Outside(3), 0);
            let mut session = Session::new(setup).expect("the defaults are valid");
            for _ in 0..8 {
                acts +=
                    (0..15).filter(|_| perform_random_operation(&mut session, &mut rng)).count();
                assert_reproducible(&session);
            }
        }

        // The test would prove nothing if most actions were rejected.
        assert!(acts > effort(10, 100), "{}: only {acts} acts", lab.id);
    }
}

#[test]
fn recorded_script_reproduces_a_modified_scenario() {
    for (seed, (_, script)) in sampled_scripts().enumerate() {
        let mut rng = Rng::new(seed as u64, Purpose::Outside(4), 0);
        let mut session = Session::play_script(&script).expect("the setup is valid");
        for _ in 0..30 {
            perform_random_operation(&mut session, &mut rng);
        }
        assert_reproducible(&session);
    }
}

#[test]
fn seeking_restores_the_scene_at_any_step() {
    for lab in ALL {
        let mut session = Session::new(Setup::new(lab, 9)).expect("the defaults are valid");
        let mut seen = Vec::new();
        let mut rng = Rng::new(9, Purpose::Outside(5), 0);
        for _ in 0..400 {
            session.step();
            if rng.below(20) == 0 && session.is_at_end() {
                let act = random_action(lab, &session.scene(), &mut rng);
                let _ = session.act_from_text(&act);
            }
            seen.push((session.position(), session.digest(), session.scene()));
        }

        for _ in 0..100 {
            let (position, digest, scene) = &seen[rng.below(seen.len() as u64) as usize];
            session.seek_step(*position);
            assert_eq!((&session.digest(), &session.scene()), (digest, scene), "{}", lab.id);
        }
    }
}

#[test]
fn parser_never_panics_on_arbitrary_text() {
    let mut lines: Vec<String> = vec!["lab raft seed=1".into(), "1s link n1 n2 loss=20%".into()];
    for (_, script) in ALL.iter().flat_map(|lab| built_in_scripts(lab)) {
        lines.extend(script.to_string().lines().map(str::to_string));
    }

    let pieces: Vec<char> =
        " :#@+|=.,*%mn0159sxé\u{1F4A5}\t\r\u{0}-“•–\u{200b}/'&;ｎ３".chars().collect();
    let mut read = 0;
    for round in 0..effort(5_000, 30_000) {
        let mut rng = Rng::new(round, Purpose::Outside(6), 0);
        let mut text = String::new();
        for _ in 0..=rng.below(3) {
            let line = &lines[rng.below(lines.len() as u64) as usize];
            let mut line: Vec<char> = line.chars().collect();
            for _ in 0..rng.below(4) {
                let index = rng.below(line.len() as u64 + 1) as usize;
                match rng.below(3) {
                    0 => line.insert(index, pieces[rng.below(pieces.len() as u64) as usize]),
                    1 => drop(line.drain(..index)),
                    _ => line.truncate(index),
                }
            }

            text.extend(line);
            text.push('\n');
        }

        if let Ok(script) = text.parse::<Script>() {
            read += 1;
            assert_eq!(script.to_string().parse(), Ok(script), "{text}");
        }
    }

    assert!(read > effort(15, 100), "only {read} were read at all");
}

/// Replays the session's actions from the start, without keyframes, as a reference.
fn replay_from_start(session: &Session) -> Box<dyn Run> {
    let mut run = session.setup().start().expect("it started once");
    let acts = session.inputs().take_while(|act| act.step < session.position());
    for act in acts {
        while run.next_step() < act.step {
            assert!(run.skip());
        }
        run.wait_until(act.time);
        run.apply(&act.input).expect("it was accepted the first time");
    }

    while run.next_step() < session.position() {
        assert!(run.skip());
    }
    run.wait_until(session.clock());
    run
}

#[test]
fn a_session_matches_a_replay_from_the_start() {
    for lab in ALL {
        for seed in 0..effort(1, 4) {
            let mut rng = Rng::new(seed, Purpose::Outside(6), 0);
            let mut session = Session::new(Setup::new(lab, seed)).expect("the defaults are valid");
            for _ in 0..80 {
                perform_random_operation(&mut session, &mut rng);
                let naive = replay_from_start(&session);
                assert_eq!(session.digest(), naive.digest(), "{} {seed}", lab.id);
                assert_eq!(session.scene(), naive.scene(), "{} {seed}", lab.id);

                let marks = session.marks();
                assert_eq!(marks.len(), session.end().0);
                assert!(
                    session.clock()
                        >= marks
                            .get(session.position().saturating_sub(1))
                            .map_or(Time::ZERO, |m| m.time)
                );

                assert!(session.inputs().is_sorted_by_key(|act| act.step));
            }
        }
    }
}

fn random_input(lab: &Lab, rng: &mut Rng) -> Input {
    let node = |rng: &mut Rng| {
        let number = 1 + rng.below(255) as u8;
        match lab.designer {
            Some(_) => NodeId::named("web").expect("it is a name").replica(number),
            None => NodeId::server(number),
        }
    };

    let span = |rng: &mut Rng| {
        let scale = [1, 1_000, 1_000_000][rng.below(3) as usize];
        Span(rng.below(600) * scale)
    };

    let share = |rng: &mut Rng| Ppm(rng.below(1_000_001) as u32);
    let settings = |rng: &mut Rng| LinkSettings {
        latency: match rng.below(4) {
            0 => Latency::Constant(Span(rng.below(60_000_001))),
            1 => {
                Latency::Uniform { min: Span(rng.below(9_999)), max: Span(10_000 + rng.below(99)) }
            }
            2 => Latency::LogNormal { median: Span(7_001), sigma: rng.below(5_001) as u32 },
            _ => Latency::Pareto { min: Span(1), alpha: 100 + rng.below(99_901) as u32 },
        },
        loss: share(rng),
        duplication: share(rng),
        corruption: share(rng),
    };

    let message = MsgId(rng.below(u64::MAX));
    let one = node(rng);
    let other = node(rng);
    match rng.below(20) {
        0 => Input::Crash(one),
        1 => Input::Restart(one),
        2 => Input::Wipe(one),
        3 => Input::Pause(one),
        4 => Input::Resume(one),
        5 => Input::Slow(one, span(rng)),
        6 => Input::SlowDisk(one, span(rng)),
        7 => Input::Skew(one, rng.below(1_000_001) as i32 - 500_000),
        8 => Input::Cut(one, other),
        9 => Input::Heal(one, other),
        10 => Input::HealAll,
        11 => Input::Partition(vec![vec![one], vec![other, node(rng)], vec![node(rng)]]),
        12 => Input::Link(one, other, settings(rng)),
        13 => Input::Drop(message),
        14 => Input::Duplicate(message),
        15 => Input::Delay(message, span(rng)),
        16 => Input::Hurry(message),
        17 => Input::Corrupt(message),
        18 => Input::FireTimer(one, "election".into()),
        _ => {
            let live: Vec<&Param> = lab.params.iter().filter(|param| param.live).collect();
            // Not every lab has a parameter that can change during a run.
            let Some(param) = live.get(rng.below(live.len() as u64) as usize) else {
                return Input::HealAll;
            };
            let (least, greatest) = param.range;
            Input::Set(param.name.into(), least + rng.below(greatest - least + 1))
        }
    }
}

#[test]
fn every_input_round_trips_through_text() {
    for lab in ALL {
        for index in 0..2_000 {
            let input = random_input(lab, &mut Rng::new(1, Purpose::Outside(7), index));
            let text = format!("lab {}\n1s {input}\n", lab.id);
            let read: Script = text.parse().unwrap_or_else(|error| panic!("{error}\n{text}"));
            let script::Action::Input(template) = &read.lines[0].act else { panic!("{text}") };
            assert_eq!(template.fixed(), Some(&input), "{text}");
        }
    }
}

#[test]
fn runs_never_panic_with_in_range_parameters() {
    for lab in ALL {
        for variant in lab.variants {
            for index in 0..effort(3, 12) {
                let mut rng = Rng::new(index, Purpose::Outside(8), 0);
                let mut text = format!("lab {} seed={index} variant={}", lab.id, variant.name);
                for param in lab.params {
                    if rng.below(3) > 0 {
                        continue;
                    }
                    let value = [param.range.0, param.range.1][rng.below(2) as usize];
                    text.push_str(&format!(" {}={value}", param.name));
                }

                let live: Vec<&Param> = lab.params.iter().filter(|param| param.live).collect();
                for second in 1..6 {
                    let Some(param) = live.get(rng.below(live.len() as u64) as usize) else {
                        break;
                    };
                    let value = [param.range.0, param.range.1][rng.below(2) as usize];
                    text.push_str(&format!("\n{second}s set {} {value}", param.name));
                }

                let script: Script = text.parse().unwrap_or_else(|error| panic!("{error}\n{text}"));
                // Ignore the result: a setup whose minimum exceeds its maximum is rejected. The test requires only that
                // an accepted setup does not cause a panic.
                let limits = Limits { steps: 5_000, ..Limits::default() };
                let _ = run_script(&script, limits);
            }
        }
    }
}

#[test]
fn the_causal_chain_stays_short_in_a_long_run() {
    for lab in ALL {
        let mut session = Session::new(Setup::new(lab, 3)).expect("the defaults are valid");
        session.play_for(Span::from_secs(60), 50_000);
        let end = session.position();
        for step in (end - effort(3, 100))..end {
            let chain = session.why(step);
            assert!(chain.len() <= 16, "{}: {chain:#?}", lab.id);
            let last = chain.last().expect("the chain includes the step itself");
            // The chain ends at the start of the run, or at a round that has repeated many times.
            let enough = ["starts", "times before"].iter().any(|end| last.sentence.contains(end));
            assert!(enough, "{}: {chain:#?}", lab.id);
        }
    }
}
