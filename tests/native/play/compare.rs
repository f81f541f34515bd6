//! Comparisons of runs: where they diverge, and their metrics.

use faultline::labs;
use faultline_kit::pair::Pair;
use faultline_kit::{Setup, VariantKind};
use faultline_play::analysis::compare::{ComparisonKind, ComparisonRequest, Figure, Runs, Sweep};
use faultline_play::script::read_action;
use faultline_play::share::link::Playhead;
use faultline_play::{Limits, Script, Session, run_script};
use faultline_sim::view::Envelope;
use faultline_sim::{Cause, Input, NodeId, Time};

const STEP_BUDGET: u64 = 5_000;

fn time_from_ms(ms: u64) -> Time {
    Time(ms * 1_000)
}

fn prepared_comparison(request: &ComparisonRequest) -> Runs {
    let mut comparison = Runs::new(request.kind, &request.parts).expect("it starts");
    while !comparison.prepare(STEP_BUDGET) {}
    comparison
}

fn parse_request(subject: &str, query: &[(&str, &str)]) -> ComparisonRequest {
    let query: Vec<_> = query.iter().map(|(n, v)| (n.to_string(), v.to_string())).collect();
    ComparisonRequest::read(subject, &query, labs::ALL).unwrap_or_else(|why| panic!("{why}"))
}

fn find_metric(comparison: &Runs, name: &str) -> Figure {
    let mut all = comparison.figures().into_iter().chain(comparison.verdicts());
    all.find(|figure| figure.name == name).unwrap_or_else(|| panic!("there is no metric {name}"))
}

fn cell_texts(figure: &Figure) -> Vec<&str> {
    figure.cells.iter().map(|cell| cell.text.as_str()).collect()
}

fn side_clocks(comparison: &Runs) -> Vec<Time> {
    comparison.sides().iter().map(|side| side.session().clock()).collect()
}

/// Returns a Raft session with `count` runs, each of which crashes a different node at the same step.
fn forked_session(count: u8) -> Session {
    let mut session = Session::new(Setup::new(labs::find("raft").unwrap(), 5)).unwrap();
    session.seek_time(time_from_ms(1_000));
    let position = session.position();
    for node in 1..=count {
        session.seek_step(position);
        session.act(Input::Crash(NodeId::server(6 - node))).unwrap();
        session.seek_time(time_from_ms(3_000));
    }
    session
}

#[test]
fn forked_runs_first_differ_at_the_forking_action() {
    let mut session = forked_session(2);
    let acted = session.inputs().next().unwrap().clone();
    let request = ComparisonRequest::of_runs(&mut session).expect("there are two runs");
    let comparison = prepared_comparison(&request);
    let difference = comparison.sides()[1].differs().expect("they differ");
    assert_eq!((difference.step, difference.time), (acted.step, acted.time));

    let sentence = difference.sentence("First run", "Second run");
    let begins = format!("First difference: step {} at 0.9", acted.step);
    assert!(sentence.starts_with(&begins), "{sentence}");
    assert!(sentence.contains(" First run: n5 crashes."), "{sentence}");
    assert!(sentence.contains(" Second run: n4 crashes."), "{sentence}");
}

#[test]
fn the_first_difference_does_not_depend_on_the_size_of_the_slices() {
    let request = ComparisonRequest::of_runs(&mut forked_session(2)).expect("there are two runs");
    let [whole, sliced @ ..] = [u64::MAX, 3, 50].map(|steps| {
        let mut comparison = Runs::new(request.kind, &request.parts).expect("it starts");
        while !comparison.prepare(steps) {}
        comparison.sides()[1].differs().cloned().expect("they differ")
    });

    assert!(whole.step > 50, "{whole:?}");
    assert_eq!(sliced, [whole.clone(), whole]);
}

#[test]
fn four_run_comparison_keeps_run_names_and_uses_the_first_as_baseline() {
    let request = ComparisonRequest::of_runs(&mut forked_session(4)).unwrap();
    let comparison = prepared_comparison(&request);
    let names: Vec<&str> = comparison.sides().iter().map(|side| side.name.as_str()).collect();
    assert_eq!(names, ["First run", "Second run", "Third run", "Fourth run"]);
    assert!(comparison.sides()[1..].iter().all(|side| side.differs().is_some()));
    let cells = find_metric(&comparison, "Without a leader").cells;
    assert!(cells[0].difference.is_none() && cells[1].difference.is_some(), "{cells:?}");
}

#[test]
fn identical_runs_have_no_divergence() {
    let raft = labs::find("raft").unwrap();
    let script: Script = raft.scenario("leader-crash").unwrap().script.parse().unwrap();
    let setups = [script.setup.clone(), script.setup.clone()];
    let comparison = prepared_comparison(&ComparisonRequest::of_setups(&script, &setups));
    assert_eq!((comparison.sides()[1].differs(), comparison.first_divergence()), (None, None));
    assert!(comparison.figures().iter().chain(&comparison.verdicts()).all(|f| !f.differs));
}

#[test]
fn divergence_between_different_seeds_describes_both_runs() {
    let comparison = prepared_comparison(&parse_request("raft", &[("b", "seed=9")]));
    let difference = comparison.sides()[1].differs().expect("the seeds differ");
    assert_eq!(difference.acts.iter().filter(|acts| **acts).count(), 1, "{difference:?}");
    let idle =
        difference.told.iter().filter(|told| told.starts_with("Nothing happens then")).count();
    assert_eq!(idle, 1, "{difference:?}");
}

#[test]
fn all_runs_share_one_clock() {
    let mut comparison =
        prepared_comparison(&parse_request("bully-raft", &[("story", "leader-crash")]));
    let end = comparison.clock();
    assert_eq!(side_clocks(&comparison), [end, end]);

    comparison.seek(time_from_ms(2_100), STEP_BUDGET);
    assert_eq!(side_clocks(&comparison), [time_from_ms(2_100), time_from_ms(2_100)]);
    let mut seen = Vec::new();
    for _ in 0..10 {
        assert!(comparison.step());
        seen.push(comparison.clock());
        assert_eq!(side_clocks(&comparison), [comparison.clock(); 2]);
    }

    assert!(seen.windows(2).all(|pair| pair[0] < pair[1]), "{seen:?}");
    comparison.back();
    assert_eq!(comparison.clock(), seen[8]);

    comparison.next_change();
    assert!(comparison.clock() >= seen[9]);
    assert_eq!(side_clocks(&comparison), [comparison.clock(); 2]);
}

#[test]
fn high_load_runs_stay_synchronized_under_a_step_budget() {
    let busy = "lab breaker seed=1 rate=1000 threads=100\n";
    let mut comparison =
        prepared_comparison(&parse_request("breaker", &[("script", busy), ("b", "breaker=off")]));
    let begun = comparison.clock().0;
    for _ in 0..100 {
        // A tenth of a second is about 600 steps in each run.
        comparison.seek(Time(comparison.clock().0 + 100_000), 400);
    }

    let clocks: Vec<u64> = side_clocks(&comparison).iter().map(|clock| clock.0 - begun).collect();
    // 20,000 steps per run cover more than three seconds.
    assert!(clocks.iter().all(|us| *us > 2_000_000), "{clocks:?}");
    assert!(clocks[0].abs_diff(clocks[1]) <= 200_000, "{clocks:?}");
}

#[test]
fn high_load_comparison_stops_three_seconds_after_the_last_scripted_action() {
    let busy = "lab breaker seed=1 rate=1000 threads=100\n1s crash s1\n";
    let comparison =
        prepared_comparison(&parse_request("breaker", &[("script", busy), ("b", "breaker=off")]));
    assert_eq!(side_clocks(&comparison), [time_from_ms(4_000); 2]);
}

#[test]
fn metrics_are_unchanged_after_seeking_back_to_a_time() {
    let mut comparison =
        prepared_comparison(&parse_request("bully-raft", &[("story", "minority-cut")]));
    comparison.seek(time_from_ms(3_000), STEP_BUDGET);

    let figures = comparison.figures();
    let verdicts = comparison.verdicts();
    comparison.seek(time_from_ms(6_000), STEP_BUDGET);
    assert_ne!(comparison.figures(), figures);

    comparison.seek(time_from_ms(500), STEP_BUDGET);
    comparison.seek(time_from_ms(3_000), STEP_BUDGET);
    assert_eq!((comparison.figures(), comparison.verdicts()), (figures, verdicts));
}

#[test]
fn partition_causes_split_brain_in_bully_but_not_in_raft() {
    let mut comparison =
        prepared_comparison(&parse_request("bully-raft", &[("story", "minority-cut")]));
    comparison.seek(time_from_ms(4_900), STEP_BUDGET);
    assert_eq!(cell_texts(&find_metric(&comparison, "Most leaders at once")), ["2", "1"]);

    let leaders: Vec<u32> = comparison.sides().iter().map(|s| s.outcome().leaders).collect();
    assert_eq!(leaders, [2, 1]);
    assert_eq!(cell_texts(&find_metric(&comparison, "Writes lost")), ["not applicable", "0"]);

    let divergence = comparison.first_divergence().expect("the outcomes differ");
    assert!(
        (time_from_ms(2_000)..time_from_ms(3_000)).contains(&divergence.time),
        "{divergence:?}"
    );
    assert_eq!(divergence.outcomes[0].words(true), "one leader, service fails");
}

#[test]
fn a_run_without_a_leader_is_not_said_to_work() {
    let query = [("a", ""), ("b", "variant=as-printed"), ("script", "lab raft\n1s crash leader\n")];
    let mut comparison = prepared_comparison(&parse_request("raft", &query));
    comparison.seek(time_from_ms(1_010), STEP_BUDGET);

    assert_eq!(comparison.sides()[0].outcome().words(true), "no leader");
    assert_eq!(cell_texts(&find_metric(&comparison, "Service now"))[0], "no failure");

    assert_eq!(cell_texts(&find_metric(&comparison, "Invariants")), ["all hold", "2 are broken"]);
    let promise =
        "At most one leader is elected in a term, over the whole history (Election Safety)";
    assert_eq!(cell_texts(&find_metric(&comparison, promise)), ["holds", "broken at 0.306 s"]);
}

#[test]
fn comparison_metrics_match_a_standalone_run() {
    let script = "lab bully seed=1 nodes=5\n2s crash n5\n";
    let mut comparison =
        prepared_comparison(&parse_request("bully", &[("script", script), ("b", "seed=2")]));
    comparison.seek(time_from_ms(2_500), STEP_BUDGET);

    let mut session = Session::play_script(&script.parse().unwrap()).unwrap();
    session.seek_time(time_from_ms(2_500));
    let sent: usize = session.steps(0..session.position()).iter().map(|step| step.sent.len()).sum();
    assert_eq!(find_metric(&comparison, "Messages").cells[0].text, sent.to_string());

    // The comparison's metric agrees with the one that the lab measures itself.
    let own = find_metric(&comparison, "Lab: time without a leader").cells[0].text.clone();
    assert_eq!(find_metric(&comparison, "Without a leader").cells[0].text, own);
}

#[test]
fn an_action_applies_to_all_runs_or_is_rejected_with_a_reason() {
    let mut comparison =
        prepared_comparison(&parse_request("bully-raft", &[("story", "leader-crash")]));
    comparison.seek(time_from_ms(1_500), STEP_BUDGET);

    let acted = comparison.act(0, &[Input::Pause(NodeId::server(2))]);
    assert!(acted.told.iter().all(Result::is_ok) && acted.changed_past);
    assert_eq!(comparison.end(), time_from_ms(1_500), "another future begins");

    let put = Input::Command(NodeId::client(1), "put x 1".into());
    let acted = comparison.act(1, &[put]);
    let refused = acted.told[0].as_ref().expect_err("Bully has no clients");
    assert!(refused.0.contains("put") || refused.0.contains("c1"), "{refused}");
    assert!(acted.told[1].is_ok() && !acted.is_refused());
    assert!(comparison.act(0, &[Input::Crash(NodeId::server(9))]).is_refused());

    comparison.seek(time_from_ms(4_000), STEP_BUDGET);
    let paused = |side: usize| comparison.sides()[side].session().scene().nodes[1].condition;
    assert_eq!((paused(0).word(), paused(1).word()), ("paused", "paused"));
}

/// Returns the comparison's clock, end time, digests and metrics.
fn comparison_state(comparison: &Runs) -> (Time, Time, Vec<String>, Vec<Figure>) {
    let digests = comparison.sides().iter().map(|side| side.session().digest()).collect();
    (comparison.clock(), comparison.end(), digests, comparison.figures())
}

#[test]
fn undo_and_redo_apply_to_all_runs() {
    let mut comparison =
        prepared_comparison(&parse_request("bully-raft", &[("story", "leader-crash")]));
    comparison.seek(time_from_ms(1_500), STEP_BUDGET);
    let first = comparison_state(&comparison);
    comparison.act(0, &[Input::Crash(NodeId::server(2))]);
    comparison.seek(time_from_ms(2_500), STEP_BUDGET);
    let second = comparison_state(&comparison);
    // These two inputs form one action. It is applied at the latest simulated time, after the script's crash.
    let cut = [(1, 3), (3, 1)].map(|(a, b)| Input::Cut(NodeId::server(a), NodeId::server(b)));
    comparison.act(1, &cut);
    comparison.seek(time_from_ms(3_500), STEP_BUDGET);
    let third = comparison_state(&comparison);

    // Raft's new leader is n1, and Bully's is n4.
    assert_eq!(comparison.undo_edit().unwrap().what.to_string(), "cut n4 n3, cut n3 n4");
    comparison.seek(time_from_ms(2_500), STEP_BUDGET);
    assert_eq!(comparison_state(&comparison).2, second.2);
    assert_eq!(comparison.undo_edit().unwrap().what.to_string(), "crash n2");
    comparison.seek(time_from_ms(1_500), STEP_BUDGET);
    assert_eq!(comparison_state(&comparison), first, "the old future is known again");
    assert!(comparison.undo_edit().is_err(), "scripted actions cannot be undone");

    assert_eq!(comparison.redo_edit().unwrap().what.to_string(), "crash n2");
    assert_eq!(comparison.redo_edit().unwrap().what.to_string(), "cut n4 n3, cut n3 n4");
    comparison.seek(time_from_ms(3_500), STEP_BUDGET);
    assert_eq!(comparison_state(&comparison), third);
    assert!(comparison.redo_edit().is_err());
}

#[test]
fn undo_skips_a_run_that_rejected_the_action() {
    let mut comparison =
        prepared_comparison(&parse_request("bully-raft", &[("story", "leader-crash")]));
    comparison.seek(time_from_ms(1_500), STEP_BUDGET);
    let before = comparison_state(&comparison);
    let acted = comparison.act(1, &[Input::Crash(NodeId::client(1))]);
    assert!(acted.told[0].is_err() && acted.told[1].is_ok());
    comparison.undo_edit().expect("one run accepted the action");
    assert_eq!(comparison_state(&comparison), before);
}

#[test]
fn a_message_action_applies_to_the_matching_message_in_the_other_run() {
    let request = parse_request("raft", &[("b", "heartbeat_ms=40")]);
    let mut comparison = prepared_comparison(&request);
    comparison.seek(time_from_ms(1_000), STEP_BUDGET);
    let alike = |one: &Envelope, two: &Envelope| {
        (one.kind, one.from, one.to) == (two.kind, two.from, two.to)
    };
    let message = loop {
        let [here, there] = [0, 1].map(|side| comparison.sides()[side].session().scene().messages);
        let twin = |message: &&Envelope| {
            there.iter().any(|other| alike(&other.message, message))
                && there.iter().all(|other| other.message.id != message.id)
        };

        if let Some(message) = here.iter().map(|flight| &flight.message).find(twin) {
            break message.clone();
        }

        assert!(
            comparison.clock() < time_from_ms(10_000),
            "with other heartbeats, messages have other names"
        );
        comparison.next_message(None);
    };
    let acted = comparison.act(0, &[Input::Drop(message.id)]);
    let told: Vec<&String> = acted.told.iter().flatten().collect();
    assert_eq!(told.len(), 2, "{:?}", acted.told);
    assert!(told.iter().all(|told| told.contains(message.kind)), "{told:?}");

    // Adding the first run's actions to a separate session of the second run must select the same messages as the
    // comparison did.
    let mut session = Session::play_script(&request.parts[1].script).unwrap();
    session.seek_time(comparison.clock());
    let actions = comparison.session(0).learner_actions();
    let changed = session.add_actions(actions).unwrap();
    assert!(changed.refused.is_empty(), "{changed:?}");
    let inputs = |session: &Session| -> Vec<Input> {
        session.inputs().map(|made| made.input.clone()).collect()
    };
    assert_eq!(inputs(&session), inputs(comparison.sides()[1].session()));
}

#[test]
fn stepping_by_message_keeps_the_clocks_synchronized() {
    let mut comparison =
        prepared_comparison(&parse_request("bully-raft", &[("story", "leader-crash")]));
    comparison.seek(time_from_ms(1_000), STEP_BUDGET);

    let node = NodeId::server(3);
    let delivered = |comparison: &mut Runs| {
        let clock = comparison.clock();
        [0, 1].into_iter().any(|side| {
            let session = comparison.session(side);
            let steps = session.steps(session.marks().between(clock, clock));
            steps.iter().any(|step| match &step.cause {
                Cause::Deliver(message) => message.to == node,
                _ => false,
            })
        })
    };

    let mut seen = Vec::new();
    for _ in 0..4 {
        comparison.next_message(Some(node));
        assert!(delivered(&mut comparison), "{}", comparison.clock());
        assert_eq!(side_clocks(&comparison), [comparison.clock(); 2]);
        seen.push(comparison.clock());
    }

    for before in seen.iter().rev().skip(1) {
        comparison.last_message(Some(node));
        assert_eq!(comparison.clock(), *before);
    }
}

#[test]
fn action_after_rewinding_recomputes_the_divergence_point() {
    let mut comparison =
        prepared_comparison(&ComparisonRequest::of_runs(&mut forked_session(2)).unwrap());
    assert!(comparison.sides()[1].differs().is_some());
    comparison.seek(time_from_ms(500), STEP_BUDGET);
    comparison.act(0, &[Input::Pause(NodeId::server(1))]);
    assert!(comparison.sides()[1].differs().is_none());
    comparison.seek(time_from_ms(3_000), STEP_BUDGET);
    assert!(comparison.sides()[1].differs().is_some(), "the scripts continue");
}

#[test]
fn as_printed_and_corrected_variants_can_be_compared_in_every_lab() {
    for lab in labs::ALL {
        let request = parse_request(lab.id, &[]);
        assert_eq!(
            (request.kind == ComparisonKind::Setups, request.parts.len()),
            (true, 2),
            "{}",
            lab.id
        );
        prepared_comparison(&request);

        let printed = lab.variants.iter().find(|v| v.kind == VariantKind::AsPrinted);
        let Some(variant) = printed.filter(|variant| !variant.witnesses.is_empty()) else {
            continue;
        };

        let witness = format!("{}:1", variant.name);
        let with = format!("variant={}", variant.name);
        let comparison = prepared_comparison(&parse_request(
            lab.id,
            &[("witness", &witness), ("a", ""), ("b", &with)],
        ));
        let breaks = variant.witnesses[0].breaks;

        let verdicts = comparison.verdicts();
        let told = verdicts.iter().find(|figure| match lab.goals().find(|g| g.name == breaks) {
            Some(goal) => figure.name == goal.means.trim_end_matches('.'),
            None => figure.name == "Invariants",
        });

        let told = told.unwrap_or_else(|| panic!("{}: nothing is said of {breaks}", lab.id));
        let run = comparison.sides()[1].session();
        let known = run.scene().violations.iter().any(|v| v.invariant == breaks);
        assert!(told.differs || known, "{}: {told:?}", lab.id);
    }
}

#[test]
fn comparison_runs_long_enough_to_expose_delayed_violations() {
    let flaws = [("breaker", "CB-4"), ("breaker", "CB-6"), ("breaker", "CB-9"), ("retry", "RT-2")];
    for (lab, flaw) in flaws {
        let printed = labs::find(lab).unwrap().variant("as-printed").unwrap();
        let position = printed.witnesses.iter().position(|witness| witness.flaw == flaw).unwrap();
        let witness = format!("as-printed:{}", position + 1);
        let breaks = printed.witnesses[position].breaks;
        let query = [("witness", witness.as_str()), ("a", ""), ("b", "variant=as-printed")];
        let comparison = prepared_comparison(&parse_request(lab, &query));
        let broken = [0, 1].map(|side| {
            let session = comparison.sides()[side].session();
            let violations = session.scene().violations;
            session.holds(breaks) == Some(false) || violations.iter().any(|v| v.invariant == breaks)
        });
        assert_eq!(broken, [false, true], "{flaw} at {}", comparison.clock());
    }
}

#[test]
fn url_encodes_the_entire_comparison() {
    let raft = labs::find("raft").unwrap();
    let script: Script = raft.scenario("leader-crash").unwrap().script.parse().unwrap();
    let mut other = script.setup.clone();
    other.seed = 9;
    other.set_variant("as-printed").unwrap();
    other.set_param("heartbeat_ms", 20).unwrap();

    let setups = ComparisonRequest::of_setups(&script, &[script.setup.clone(), other]);
    assert_eq!(setups.parts[1].name, "as-printed, Heartbeat interval 20 ms, seed 9");
    for request in [setups, ComparisonRequest::of_runs(&mut forked_session(3)).unwrap()] {
        let (what, query) = &request.address;
        let again = ComparisonRequest::read(what, query, labs::ALL).unwrap();
        assert!(again.kind == request.kind && again.notices.is_empty());

        let scripts = |request: &ComparisonRequest| {
            request
                .parts
                .iter()
                .map(|part| (part.name.clone(), part.script.to_string()))
                .collect::<Vec<_>>()
        };
        assert_eq!(scripts(&again), scripts(&request));
    }
}

#[test]
fn comparison_url_includes_actions_applied_after_loading() {
    let crash = ("story", "leader-crash");
    for (what, query) in [("bully-raft", crash), ("raft", ("b", "variant=as-printed"))] {
        let request = parse_request(what, &[query]);
        let opened = &request.address.1;
        let mut comparison = prepared_comparison(&request);
        let at = [Playhead::read("0@1500").unwrap()];
        assert!(comparison.query(opened, &at, None).starts_with(opened), "nothing was done yet");

        comparison.seek(time_from_ms(1_500), STEP_BUDGET);
        comparison.act(0, &[Input::Crash(NodeId::server(2))]);
        let again =
            ComparisonRequest::read(what, &comparison.query(opened, &at, None), labs::ALL).unwrap();
        assert!(again.kind == request.kind && again.at == Some(time_from_ms(1_500)), "{what}");
        assert_eq!(again.story, request.story);

        let mut again = prepared_comparison(&again);
        again.seek(time_from_ms(1_500), STEP_BUDGET);
        let told = |comparison: &Runs| {
            let sides = comparison.sides().iter();
            sides.map(|side| (side.name.clone(), side.session().digest())).collect::<Vec<_>>()
        };
        assert_eq!(told(&again), told(&comparison), "{what}");
    }
}

#[test]
fn invalid_url_error_lists_the_valid_values() {
    let none = Vec::new();
    let why =
        ComparisonRequest::read("nothing", &none, labs::ALL).err().expect("there is no such lab");
    assert!(why.contains("raft") && why.contains("bully-raft"), "{why}");
    let notices =
        parse_request("raft", &[("b", "variant=none"), ("scenario", "none"), ("at", "x")]).notices;
    assert_eq!(notices.len(), 3, "{notices:?}");
    assert!(notices.iter().any(|notice| notice.contains("has no variant `none`")), "{notices:?}");
    let notices = parse_request("bully-raft", &[("story", "none")]).notices;
    assert!(notices[0].contains("minority-cut"), "{notices:?}");
}

#[test]
fn unsupported_script_line_is_skipped_per_lab_with_a_notice() {
    let script = "2s crash n5\n2500ms command c1 put x 1\n4s stop\n";
    let request = parse_request("bully-raft", &[("script", script)]);
    assert_eq!(
        request.parts.iter().map(|part| part.script.lines.len()).collect::<Vec<_>>(),
        [2, 3]
    );
    assert_eq!(request.notices.len(), 1, "{:?}", request.notices);
    assert!(request.notices[0].contains("skipped in Bully"), "{:?}", request.notices);
}

#[test]
fn every_lab_pair_refers_to_existing_labs_and_invariants() {
    for pair in labs::ALL.iter().filter_map(|it| it.pair) {
        let id = pair.name.id;
        let (_, both) =
            Pair::find(id, labs::ALL).unwrap_or_else(|| panic!("{id}: a lab is not there"));
        for lab in both {
            for name in lab.durability {
                assert!(
                    lab.invariants.iter().any(|claim| claim.name == *name),
                    "{}: {name}",
                    lab.id
                );
            }

            assert!(
                pair.table.is_empty() || read_action("crash leader", lab).is_ok(),
                "{}",
                lab.id
            );
        }

        for story in pair.stories {
            let request = parse_request(id, &[("story", story.id)]);
            assert_eq!(request.notices, Vec::<String>::new(), "{}", story.id);
            let comparison = prepared_comparison(&request);
            let script = find_metric(&comparison, "Script");
            assert_eq!(cell_texts(&script), ["ran as written"; 2], "{}", story.id);
        }
    }
}

#[test]
fn bully_raft_scenarios_behave_as_described() {
    let at = |story: &str, time: u64| {
        let mut comparison = prepared_comparison(&parse_request("bully-raft", &[("story", story)]));
        comparison.seek(time_from_ms(time), STEP_BUDGET);
        let sides = comparison.sides();
        let find = |side: usize| sides[side].session().find("leader").map(|n| n.to_string());
        ([sides[0].outcome().leaders, sides[1].outcome().leaders], [find(0), find(1)])
    };

    assert_eq!(at("leader-crash", 1_990).1, [Some("n5".into()), Some("n5".into())]);
    assert_eq!(at("leader-crash", 5_000).0, [1, 1]);
    assert_eq!(at("leader-cut-off", 4_900).0, [2, 2]);
    assert_eq!(at("leader-cut-off", 8_000).0, [1, 1]);

    let (_, leaders) = at("flapping-top-node", 14_000);
    assert_eq!(leaders[0].as_deref(), Some("n5"));
    assert_ne!(leaders[1].as_deref(), Some("n5"));

    let agreed = |time: u64| {
        let mut comparison =
            prepared_comparison(&parse_request("bully-raft", &[("story", "majority-gone")]));
        comparison.seek(time_from_ms(time), STEP_BUDGET);
        let holds = |side: usize| comparison.sides()[side].session().holds("agreed").unwrap();
        [holds(0), holds(1)]
    };
    assert_eq!(agreed(8_900), [true, false]);
    assert_eq!(agreed(12_000), [true, true]);
}

#[test]
fn bully_raft_table_is_computed_from_reproducible_runs() {
    let mut sweep = Sweep::new("bully-raft", labs::ALL).unwrap();
    while sweep.run_next().unwrap() {}
    let (done, all) = sweep.progress();
    assert!(done == all && all > 200, "{done} of {all}");

    let table = sweep.table();
    let row = |name: &str| table.iter().find(|row| row.name == name).unwrap();
    assert_eq!(row("Use Cases").words, ["Simple coordination", "Critical consensus"]);
    assert!(row("Use Cases").measured.is_empty());

    let cuts = &row("Consistency").measured[0];
    assert_eq!(cuts.figures[0], "two leaders in 10 of 10");
    assert_ne!(cuts.figures[1], cuts.figures[0]);
    assert_eq!(row("Fault Tolerance").measured[0].figures, ["4 of 5", "2 of 5"]);

    let seven = &row("Network Messages").measured[2];
    assert!(seven.figures[0].starts_with("41 "), "{:?}", seven.figures);
    for (lab, runs) in seven.runs.iter().enumerate() {
        assert_eq!(runs.len(), 20, "{lab}");
        let outcome = run_script(&runs[0].script.parse().unwrap(), Limits::default()).unwrap();
        assert!(outcome.holds("agreed") && outcome.problems.is_empty());
    }

    let recovery = &row("Recovery Time").measured[0];
    let script: Script = recovery.runs[0][0].script.parse().unwrap();
    let took = run_script(&script, Limits::default()).unwrap().time.since(time_from_ms(2_000)).us()
        / 1_000;
    assert_eq!(recovery.runs[0][0].gave, format!("{took} ms"));
}

#[test]
fn the_page_labels_a_metric_while_the_command_line_keeps_its_name() {
    let comparison = prepared_comparison(&parse_request("bulkhead", &[("b", "seed=2")]));
    let raw = comparison.figures();
    let labelled = comparison.labelled_figures();
    let row = raw.iter().position(|row| row.name == "Lab: most threads taken").unwrap();
    assert_eq!(labelled[row].name, "Lab: peak busy threads");
    assert_eq!(labelled[row].cells, raw[row].cells);
}

#[test]
fn a_saga_exposes_the_missing_money_while_two_phase_commit_blocks() {
    let observe = |story: &str, ms: u64| {
        let mut comparison =
            prepared_comparison(&parse_request("saga-commit", &[("story", story)]));
        comparison.seek(time_from_ms(ms), STEP_BUDGET);
        let [saga, commit] = [0, 1].map(|side| comparison.sides()[side].session());
        [saga.holds("middle"), commit.holds("balanced"), commit.holds("both-locked")]
            .map(Option::unwrap)
    };

    assert_eq!(observe("service-crash", 3_599), [false, true, true]);
    assert_eq!(observe("service-crash", 3_601), [true, true, true]);
    assert_eq!(observe("service-crash", 10_299), [true, true, true]);
    assert_eq!(observe("service-crash", 10_599), [true, true, false]);
    assert_eq!(observe("service-crash", 10_601), [false, true, false]);
    assert_eq!(observe("bank-refuses", 3_750), [true, true, false]);
    assert_eq!(observe("bank-refuses", 5_900), [false, true, false]);
}
