//! Tests of Bully's message counts, rules and parameters. The scenarios, the witnesses and the generic adversary are
//! run by `faultline-testkit`.

mod picture;
mod variants;

use faultline_kit::{Run, Setup};
use faultline_sim::faults::FaultStage;
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, NodeId, Span, Time};

use crate::protocol::node::Node;
use crate::protocol::printed::PrintedNode;
use crate::spec::BullySpec;
use crate::{LAB, Running, as_printed_cluster, corrected_cluster};

faultline_testkit::lab_tests!(crate::LAB);

const SECOND: Span = Span::from_secs(1);

fn setup(params: &[(&str, u64)]) -> Setup {
    let mut setup = Setup::new(&LAB, 1);
    for &(name, value) in params {
        setup.set_param(name, value).unwrap();
    }
    setup
}

fn run_for(run: &mut dyn Run, span: Span) {
    let end = run.now() + span;
    while run.next_at().is_some_and(|next| next <= end) {
        run.skip();
    }
    run.wait_until(end);
}

fn apply_input(run: &mut dyn Run, input: &str) {
    let words: Vec<&str> = input.split(' ').collect();
    let node: NodeId = words[1].parse().unwrap();
    let rest = words[2..].join(" ");
    let input = match words[0] {
        "crash" => Input::Crash(node),
        "restart" => Input::Restart(node),
        "pause" => Input::Pause(node),
        "slow" => Input::Slow(node, rest.parse().unwrap()),
        "fire" => Input::FireTimer(node, rest),
        "command" => Input::Command(node, rest),
        "fault" => Input::Fault(node, rest),
        other => panic!("no {other} here"),
    };

    run.apply(&input).unwrap();
}

/// Returns a corrected cluster that has run for one second and agrees on a leader.
fn settled_cluster(nodes: u64) -> Running<Node, BullySpec> {
    let mut run = corrected_cluster(&setup(&[("nodes", nodes)]));
    run_for(&mut run, SECOND);
    assert_eq!(run.as_dyn().holds("agreed"), Some(true));
    run
}

/// Returns the last election's number of ELECTION, OK and COORDINATOR messages.
fn message_counts(run: &Running<Node, BullySpec>) -> (u64, u64, u64) {
    run.spec().last_election().unwrap().counts_by_kind()
}

// ---- message counts ----

/// Returns the message counts that the crate docs predict for a cluster of `n` nodes in which node `i` starts an
/// election and all nodes above `h` are down.
fn predicted_counts(n: u64, i: u64, h: u64) -> (u64, u64, u64) {
    ((i..=h).map(|j| n - j).sum(), (h - i) * (h - i + 1) / 2, h - 1)
}

#[test]
fn message_count_formula_matches_the_documented_examples() {
    assert_eq!(predicted_counts(5, 1, 4), (10, 6, 3));
    assert_eq!(predicted_counts(5, 4, 4), (1, 0, 3));
    assert_eq!(predicted_counts(7, 1, 6), (21, 15, 5));
}

#[test]
fn message_counts_match_the_formula_for_every_initiator() {
    for n in 3..=9 {
        for dead in 1..=2 {
            let h = n - dead;
            for i in 1..=h {
                let mut run = settled_cluster(n);
                for id in h + 1..=n {
                    apply_input(&mut run, &format!("crash n{id}"));
                }
                apply_input(&mut run, &format!("fire n{i} silence"));
                run_for(&mut run, SECOND);
                assert_eq!(run.as_dyn().find("leader"), Some(NodeId::server(h as u8)));
                assert_eq!(message_counts(&run), predicted_counts(n, i, h), "n={n}, i={i}, h={h}");
            }
        }
    }
}

#[test]
fn fault_free_election_costs_one_exchange_per_pair_plus_one_announcement() {
    for n in 3..=9 {
        let pairs = n * (n - 1) / 2;
        // Use a constant latency: if messages are reordered, a node may receive the COORDINATOR early and never hold
        // its own election, which would change the message counts.
        let constant = [("nodes", n), ("latency_ms_min", 10), ("latency_ms_max", 10)];
        let mut run = corrected_cluster(&setup(&constant));
        run_for(&mut run, SECOND);
        assert_eq!(message_counts(&run), (pairs, pairs, n - 1), "all start at once, n={n}");

        apply_input(&mut run, "command n1 election");
        run_for(&mut run, SECOND);
        assert_eq!(message_counts(&run), (pairs, pairs, n - 1), "n1 asks, n={n}");
    }
}

#[test]
fn lost_coordinator_message_causes_one_extra_election() {
    let mut run = settled_cluster(3);
    apply_input(&mut run, "crash n3");
    apply_input(&mut run, "fire n1 silence");
    loop {
        let step = run.step().unwrap();
        if let Some(sent) = step.sent.iter().find(|sent| sent.message.kind == "COORDINATOR") {
            run.apply(&Input::Drop(sent.message.id)).unwrap();
            break;
        }
    }

    run_for(&mut run, SECOND);
    assert_eq!(run.as_dyn().holds("agreed"), Some(true));
    assert_eq!(message_counts(&run), (5, 2, 2));
}

#[test]
fn as_printed_message_count_doubles_with_each_added_node() {
    for n in 3..=9u32 {
        let mut run = as_printed_cluster(&setup(&[("nodes", n.into()), ("ok_timeout_ms", 60_000)]));
        run_for(&mut run, SECOND);
        apply_input(&mut run, "command n1 election");
        run_for(&mut run, Span::from_secs(55));
        assert_eq!(run.as_dyn().holds("agreed"), Some(true));
        let (election, _, coordinator) = run.spec().last_election().unwrap().counts_by_kind();
        let n = u64::from(n);
        assert_eq!(election, (1 << (n - 1)) - 1, "n={n}");
        assert_eq!(coordinator, (n - 1) << (n - 2), "n={n}");
    }
}

// ---- as printed ----

#[test]
fn as_printed_node_ignores_election_commands_after_a_send_error() {
    let mut run = as_printed_cluster(&setup(&[("nodes", 3)]));
    run_for(&mut run, SECOND);
    apply_input(&mut run, "fault n1 send-error");
    apply_input(&mut run, "command n1 election");

    let sent = run.world().messages_sent();
    for _ in 0..10 {
        apply_input(&mut run, "command n1 election");
        run_for(&mut run, SECOND);
    }
    assert_eq!(run.world().messages_sent(), sent);
}

#[test]
fn as_printed_cluster_elects_two_leaders_after_a_late_ok_message() {
    let mut run: Running<PrintedNode, BullySpec> =
        as_printed_cluster(&setup(&[("ok_timeout_ms", 500), ("coordinator_timeout_ms", 5_000)]));
    run_for(&mut run, SECOND);
    apply_input(&mut run, "crash n5");
    apply_input(&mut run, "command n3 election");
    run_for(&mut run, Span::from_secs(20));
    let views: Vec<_> = run.world().living().map(|(_, node)| node.leader_id.unwrap()).collect();
    let n = NodeId::server;
    assert_eq!(views, [n(3), n(3), n(3), n(4)]);
}

// ---- rules and parameters ----

#[test]
fn every_course_code_flaw_has_a_dedicated_rule_and_witness_script() {
    let rules = LAB.rulebook().rules;
    let as_printed = LAB.variant("as-printed").unwrap();
    for number in 1..=9 {
        let flaw = format!("BU-{number}");
        let own = |rule: &&faultline_kit::RuleText| {
            rule.name.starts_with("printed_") && rule.cite.starts_with(&format!("{flaw}, "))
        };
        assert_eq!(rules.iter().filter(own).count(), 1, "{flaw}");
        assert!(as_printed.witnesses.iter().any(|witness| witness.flaw == flaw), "{flaw}");
    }
}

#[test]
fn only_live_parameters_can_change_during_a_run() {
    let mut run = settled_cluster(5);
    for param in LAB.params {
        let mut set = |value| run.apply(&Input::Set(param.name.into(), value));
        assert_eq!(set(param.range.1).is_ok(), param.live, "{}", param.name);
        assert!(set(param.range.1 + 1).is_err(), "{}", param.name);
    }
    let crossed = setup(&[("timeout_ms_min", 700)]).start();
    assert!(crossed.is_err_and(|why| why.contains("“Longest heartbeat timeout”")));
}

// ---- verdicts and metrics ----

fn first_fault_stages(run: &dyn Run) -> Vec<FaultStage> {
    run.faults()[0].history.iter().map(|reached| reached.stage).collect()
}

#[test]
fn a_leader_crash_passes_through_every_fault_stage() {
    let mut run = settled_cluster(5);
    apply_input(&mut run, "crash n5");
    assert!(run.scene().service.failed);

    let n1 = run.scene().nodes.remove(0);
    assert_eq!(n1.beliefs[0].note, "n5 is down");
    assert!(!n1.beliefs[0].right);

    run_for(&mut run, Span::from_secs(2));
    use FaultStage::{Activated, Detected, Error, Failure, Introduced, Recovered};
    assert_eq!(
        first_fault_stages(&run),
        [Introduced, Activated, Error, Failure, Detected, Recovered]
    );
    assert!(!run.scene().service.failed && run.scene().error.is_none());
}

#[test]
fn cutting_the_leader_to_follower_link_is_a_service_failure() {
    let mut run = settled_cluster(5);
    let n = NodeId::server;
    run.apply(&Input::Cut(n(5), n(1))).unwrap();
    let scene = run.scene();
    assert!(scene.error.is_some());
    assert_eq!((scene.service.failing, scene.service.failed), (1, true));
}

#[test]
fn suspecting_a_hung_leader_is_not_a_false_alarm() {
    let mut run = settled_cluster(5);
    apply_input(&mut run, "slow n5 700ms");
    run_for(&mut run, Span::from_secs(2));
    let scene = run.scene();
    assert!(scene.false_alarms.is_empty(), "{:?}", scene.false_alarms);
    assert!(first_fault_stages(&run).contains(&FaultStage::Detected));
}

#[test]
fn the_scene_counts_messages_by_kind_for_each_election() {
    let mut run = settled_cluster(5);
    apply_input(&mut run, "crash n5");
    apply_input(&mut run, "fire n1 silence");
    run_for(&mut run, SECOND);
    let panels = serde_json::to_string(&run.scene().panels).unwrap();
    assert!(panels.contains(r#"[2,"n1",10,6,3,19,"n4","#), "{panels}");
    let metrics = run.scene().metrics;
    assert_eq!(metrics[0].value, 19);
    assert!((100_000..200_000).contains(&metrics[2].value), "{metrics:?}");
}

// ---- an adversary with this lab's own faults ----

/// Injects random faults for six seconds, then heals everything and lets the cluster recover.
fn run_with_random_faults(seed: u64) -> Box<dyn Run> {
    let mut setup = setup(&[("nodes", 3 + seed % 7), ("quorum", seed / 7 % 2)]);
    setup.seed = seed;
    let mut run = setup.start().unwrap();
    let mut draws = (0..).map(|index| Rng::new(seed, Purpose::Outside(7), index));
    let mut below = |n| draws.next().expect("the iterator is infinite").below(n);
    while run.now() < Time(6_000_000) && run.violations().is_empty() {
        run_for(&mut *run, Span::from_ms(below(120)));
        let nodes = run.scene().nodes;
        let [id, other] = [below(9), below(9)].map(|n| nodes[n as usize % nodes.len()].id);
        let fault = ["send-error", "claim", "ask-all"][below(3) as usize].to_string();
        let input = match below(12) {
            0 => Input::Crash(id),
            1..=2 => Input::Restart(id),
            3 => Input::Pause(id),
            4 => Input::Resume(id),
            5 => Input::Cut(id, other),
            6 => Input::HealAll,
            7 => Input::Wipe(id),
            8..=9 => Input::Fault(id, fault),
            10 => Input::Command(id, "election".into()),
            _ => Input::Slow(id, Span::from_ms(below(40))),
        };

        // Inputs that are invalid in the current state are rejected, which is harmless here.
        let _ = run.apply(&input);
    }

    for node in run.scene().nodes {
        for input in [
            Input::HealAll,
            Input::Restart(node.id),
            Input::Resume(node.id),
            Input::Slow(node.id, Span::ZERO),
        ] {
            let _ = run.apply(&input);
        }
    }

    run_for(&mut *run, Span::from_secs(8));
    run
}

#[test]
fn corrected_cluster_recovers_from_random_faults() {
    // Same number of seeds as in `faultline-testkit`.
    let seeds = std::env::var("FAULTLINE_SEEDS").ok().and_then(|text| text.parse().ok());
    for seed in 0..seeds.unwrap_or(200) {
        let run = run_with_random_faults(seed);
        let violations = run.violations();
        assert!(violations.is_empty(), "seed {seed}: {violations:?}");
        assert_eq!(run.holds("agreed"), Some(true), "seed {seed}");
    }
}

// ---- other failure detectors ----

#[test]
fn leader_crash_triggers_failover_with_every_failure_detector() {
    for detector in 0..6 {
        let mut run = setup(&[("detector", detector)]).start().unwrap();
        run_for(&mut *run, Span::from_secs(5));
        assert_eq!(run.holds("agreed"), Some(true), "detector {detector}");
        assert!(run.scene().false_alarms.is_empty(), "detector {detector}");
        run.apply(&Input::Crash(NodeId::server(5))).unwrap();
        run_for(&mut *run, Span::from_secs(5));
        assert_eq!(run.find("leader"), Some(NodeId::server(4)), "detector {detector}");
        assert!(first_fault_stages(&*run).contains(&FaultStage::Detected), "detector {detector}");
    }
}

#[test]
fn phi_detects_a_leader_crash_sooner_than_a_fixed_timeout() {
    let detected = |detector| {
        let mut run = setup(&[("detector", detector)]).start().unwrap();
        run_for(&mut *run, Span::from_secs(5));
        run.apply(&Input::Crash(NodeId::server(5))).unwrap();
        run_for(&mut *run, Span::from_secs(5));
        let faults = run.faults();
        let [from, to] = [FaultStage::Introduced, FaultStage::Detected]
            .map(|stage| faults[0].reached(stage).expect("the fault reached this stage").time);
        to.since(from)
    };

    let timeout = detected(0);
    let phi = detected(3);
    assert!(phi < timeout, "phi {phi}, timeout {timeout}");
}
