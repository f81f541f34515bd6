//! Checks that the headline (the sentence above the stage) is consistent with the inputs applied so far, and with the
//! lab's goals and selectors.

use std::collections::BTreeSet;

use faultline::labs::{ALL, Lab, Run, Setup};
use faultline::play::search::{Attack, attack};
use faultline::play::{Limits, Script, watch_script};
use faultline::sim::{Cause, Input, NodeId, Scene, Span, Step, Time};

use faultline::play::headline::{headline, leader, suggested_actions};

/// Interval at which the headline is checked, in steps. The headline is also checked at each notable step, if at least
/// `MIN_STEPS_BETWEEN_CHECKS` steps have passed since the last check.
const CHECK_INTERVAL_STEPS: u64 = 400;
const MIN_STEPS_BETWEEN_CHECKS: u64 = 40;

/// Checks headlines during a run, tracking the crashed nodes from the run's steps.
#[derive(Default)]
struct HeadlineChecker {
    crashed_nodes: BTreeSet<NodeId>,
    last_checked_step: u64,
}

impl HeadlineChecker {
    fn record_step(&mut self, step: &Step) {
        if let Cause::Input { input, .. } = &step.cause {
            match input {
                Input::Crash(node) => _ = self.crashed_nodes.insert(*node),
                Input::Restart(node) => _ = self.crashed_nodes.remove(node),
                _ => {}
            }
        }
    }

    /// Checks the headline if a sample is due.
    fn sample_headline(&mut self, lab: &Lab, step: &Step, run: &dyn Run) {
        self.record_step(step);
        let due = step.index >= self.last_checked_step + CHECK_INTERVAL_STEPS;
        if due
            || step.is_turning_point()
                && step.index >= self.last_checked_step + MIN_STEPS_BETWEEN_CHECKS
        {
            self.last_checked_step = step.index;
            self.check_headline(lab, run, &run.scene());
        }
    }

    /// Checks each statement in the headline against the run's actual state.
    fn check_headline(&self, lab: &Lab, run: &dyn Run, scene: &Scene) {
        let shown = headline(lab, scene);
        let (text, service) = (shown.text.as_str(), run.service());
        let context = format!("{} at {}: {text} {}", lab.id, run.now(), shown.more);
        assert!(text.trim_end_matches('"').ends_with(['.', '!', '?']), "{context}");
        assert!(!text.contains("  ") && !text.contains('`') && !text.contains(".."), "{context}");
        if text.starts_with("A promise is broken") {
            return assert!(!run.violations().is_empty(), "{context}");
        }
        assert!(text.chars().count() <= 130, "{context}");
        assert!(shown.more != "Users are not served.", "{context}: the headline gives no reason");
        for sentence in text.split(". ") {
            for verb in [" has crashed", " have crashed"] {
                let Some((before, _)) = sentence.split_once(verb) else { continue };
                // The list may be empty, because a sentence such as "Only one of them has crashed" names no node.
                let named: Vec<NodeId> = mentioned_nodes(before);
                assert!(
                    named.iter().all(|node| self.crashed_nodes.contains(node)),
                    "{context}: {:?}",
                    self.crashed_nodes
                );
            }
        }
        if text.contains(" is the leader") || text.contains(" is the new leader") {
            // Compare with the `leader` selector only in Raft, because Bully's selector also matches a leader without
            // followers.
            let leader = mentioned_nodes(text)[0];
            assert!(lab.id != "raft" || run.find("leader") == Some(leader), "{context}");
            let node = scene.nodes.iter().find(|node| node.id == leader).expect("it is there");
            assert!(
                node.view.role == "leader" && !self.crashed_nodes.contains(&leader),
                "{context}"
            );
        }
        for (id, words, goal, expected) in GOALS_IMPLIED_BY_PHRASES {
            if *id == lab.id && text.contains(words) {
                assert_eq!(run.holds(goal), Some(*expected), "{context}: {goal}");
            }
        }
        if text.starts_with("Everything works") {
            assert!(
                self.crashed_nodes.is_empty() && !service.failed && scene.error.is_none(),
                "{context}"
            );
            assert!(
                scene.faults.iter().all(|fault| !fault.present),
                "{context}: a fault is dormant"
            );
        }
        let nobody = ["nobody is served", "Nobody is served", "still get nothing", "No page loads"];
        if nobody.iter().any(|words| text.contains(words)) && !text.contains("most users") {
            assert!(
                service.total > 0 && service.failing == service.total,
                "{context}: {service:?}"
            );
        }
        if text.contains("everybody is served") || text.contains("users do not notice") {
            assert!(!service.failed, "{context}: {service:?}");
        }
    }
}

/// Headline phrases that imply the state of a goal. Each entry has the lab, the phrase, the goal, and the value that
/// the goal must have while the phrase is shown.
const GOALS_IMPLIED_BY_PHRASES: &[(&str, &str, &str, bool)] = &[
    ("system", "The design meets its goal", "goal-met", true),
    ("system", "The goal is missed", "goal-met", false),
    ("breaker", "The breaker is open", "open", true),
    ("breaker", "The breaker lets a few calls test", "half-open", true),
    ("bulkhead", "nobody can use B and C", "b-served", false),
    ("bulkhead", "nobody can use B and C", "c-served", false),
    ("bulkhead", "B and C are not affected", "b-served", true),
    ("bulkhead", "B and C are not affected", "c-served", true),
    ("heartbeat", "suspect", "nobody-suspected", false),
    ("health", "taken out", "all-in-rotation", false),
    ("phi", "suspect", "nobody-suspected", false),
    ("detectors", "wrong", "no-false-alarm", false),
    ("pbft", "the others still agree", "outvoted", true),
    ("pbft", "nothing is decided any more", "served", false),
    ("prevention", "The gate has stopped", "stopped", true),
    ("prevention", "Some requests fail with version", "canary", true),
    ("prevention", "only now does it prove to be worse", "everybody", true),
    ("prevention", "is turned off", "flag-off", true),
    ("versions", "All versions make the same mistake", "unanimous", true),
    ("versions", "fails far less often", "far-better", true),
    ("versions", "is no better than one version", "no-better", true),
    ("replication", "After the failover", "nothing-lost", false),
    ("replication", "were both confirmed as", "no-conflict", false),
    ("replication", "both accept writes", "led", false),
    ("replication", "has taken over, and no confirmed write was lost", "led", true),
    ("redundancy", "can be spared", "one-may-fail", false),
    ("redundancy", "have failed as well", "all-down", true),
    ("redundancy", "two servers are", "two-primaries", true),
    ("generals", "still act together", "together", true),
    ("generals", "splits the loyal generals", "a-lie-works", true),
    ("generals", "stay together", "no-lie-works", true),
    ("generals", "can prove that", "unmasked", true),
    ("supervisor", "given up", "given-up", true),
    ("supervisor", "has paged the operator", "given-up", true),
    ("supervisor", "has paged the operator", "operator-called", true),
];

/// Returns the nodes that a text names, such as `n3`.
fn mentioned_nodes(text: &str) -> Vec<NodeId> {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric());
    words.filter_map(|word| word.parse().ok()).collect()
}

fn built_in_scripts(lab: &'static Lab) -> Vec<Script> {
    let mut texts: Vec<(Option<&str>, &str)> =
        lab.scenarios.iter().map(|it| (None, it.script)).collect();
    for variant in lab.variants {
        texts.extend(variant.witnesses.iter().map(|witness| (Some(variant.name), witness.script)));
    }
    let read = |(variant, text): (Option<&str>, &str)| {
        let mut script: Script = text.parse().expect("a built-in script is valid");
        if let Some(variant) = variant {
            script.setup.set_variant(variant).expect("the variant exists");
        }
        script
    };
    texts.into_iter().map(read).collect()
}

#[test]
fn the_headline_is_true_in_every_scenario_of_every_lab() {
    for lab in ALL {
        for script in built_in_scripts(lab) {
            let mut checker = HeadlineChecker::default();
            let limits = Limits { steps: 15_000, ..Limits::default() };
            watch_script(&script, limits, &mut |step, run| checker.sample_headline(lab, step, run))
                .unwrap();
        }
    }
}

#[test]
fn the_headline_is_true_under_random_faults() {
    for lab in ALL {
        for seed in 0..6 {
            let setup = Setup::new(lab, seed);
            let plan = Attack { time: Span::from_secs(4), pace: Span::from_ms(150), wipe: false };
            let attacked = attack(&setup, seed, plan).expect("the setup is valid");
            let mut checker = HeadlineChecker::default();
            let mut run = setup.start().expect("the setup is valid");
            for act in &attacked.acts {
                while run.next_at().is_some_and(|next| next <= act.at) {
                    let Some(step) = run.step() else { break };
                    checker.sample_headline(lab, &step, run.as_ref());
                }
                run.wait_until(act.at);
                let step = run.apply(&act.input).expect("it was possible then");
                checker.record_step(&step);
                checker.check_headline(lab, run.as_ref(), &run.scene());
            }
        }
    }
}

#[test]
fn the_headline_is_deterministic_and_suggests_only_valid_actions() {
    for lab in ALL {
        let mut run = Setup::new(lab, 7).start().expect("the defaults are valid");
        for second in 1..=4 {
            faultline::play::search::run_until(run.as_mut(), Time::ZERO + Span::from_secs(second));
            let scene = run.scene();
            let again = run.snapshot().scene();
            assert_eq!(headline(lab, &scene), headline(lab, &again), "{}", lab.id);
            let acts = suggested_actions(lab, &scene);
            if scene.stage.parts.is_empty() && run.find("leader").is_none() {
                continue;
            }
            assert!((1..=3).contains(&acts.len()), "{}: {acts:?}", lab.id);
            for act in &acts {
                let mut other = run.snapshot();
                for input in &act.inputs {
                    other
                        .apply(input)
                        .unwrap_or_else(|error| panic!("{}: {}: {error}", lab.id, act.label));
                }
            }
            run.apply(&acts[0].inputs[0]).expect("it was just tried");
        }
    }
}

#[test]
fn headline_reports_the_newer_of_two_leaders() {
    let mut run =
        Setup::new(&faultline::labs::raft::LAB, 1).start().expect("the defaults are valid");
    faultline::play::search::run_until(run.as_mut(), Time(2_000_000));
    let old = leader(&run.scene()).expect("a leader exists");
    let others = run.scene().nodes.iter().map(|node| node.id).filter(|id| *id != old).collect();
    run.apply(&Input::Partition(vec![vec![old], others])).expect("links can be cut");
    faultline::play::search::run_until(run.as_mut(), Time(5_000_000));
    let scene = run.scene();
    let leading = scene.nodes.iter().filter(|node| node.view.role == "leader").count();
    assert_eq!(leading, 2);
    assert!(leader(&scene) != Some(old) && leader(&scene) == run.find("leader"), "{old}");
}

/// A setup, a list of actions, and the headline expected at the end. Each action is paired with the time to wait after
/// it, in milliseconds.
type HeadlineCase = (&'static str, &'static [(&'static str, u64)], &'static str);

/// For each lab, sequences of suggested actions as a learner would perform them, with the expected headline. An action
/// is identified by the start of its label. The expected headline may list alternatives, separated by `|`.
const HEADLINE_CASES: &[HeadlineCase] = &[
    ("lab system seed=1", &[], "The design meets its goal"),
    ("lab workbench seed=1 class=breaker", &[("Fail 4 calls", 4_000)], "The breaker is open"),
    (
        "lab workbench seed=1 class=retry variant=as-printed",
        &[("Lose the answers", 3_000)],
        "no order is charged twice",
    ),
    ("lab workbench seed=1 class=heartbeat", &[("Crash the worker", 5_000)], "considers n2 dead"),
    ("lab raft seed=1", &[("Kill n", 2_000)], "is the new leader"),
    ("lab bully seed=1", &[("Kill n", 3_000)], "is the new leader"),
    (
        "lab progression seed=1",
        &[("Add a memory leak", 3_000), ("Begin the sale", 15_000)],
        "The internal state is wrong, but no user has noticed yet",
    ),
    (
        "lab progression seed=1",
        &[("Add a memory leak", 3_000), ("Begin the sale", 40_000)],
        "The failure of the order service is a fault of the website",
    ),
    (
        "lab prevention seed=1",
        &[("Release a version with a bug", 20_000)],
        "The gate has stopped version 2",
    ),
    (
        "lab prevention seed=1",
        &[("Release a version with a bug", 20_000), ("Release a bug to 1 %", 25_000)],
        "Bad build, or bad luck?",
    ),
    (
        "lab prevention seed=1",
        &[("Release a bug that needs many users", 40_000)],
        "All users have version 2, and only now",
    ),
    (
        "lab prevention seed=1",
        &[("Release a bug that needs many users", 40_000), ("Turn the flag off", 5_000)],
        "The new code of version 2 is turned off",
    ),
    (
        "lab redundancy seed=1",
        &[("Kill server s3", 8_000)],
        "The overloaded servers have failed as well",
    ),
    (
        "lab redundancy seed=1",
        &[("Send 200 requests", 2_000), ("Kill server s3", 8_000)],
        "The remaining servers carry the load, and users do not notice",
    ),
    (
        "lab redundancy seed=1 arrangement=active-passive",
        &[("Cut the link", 5_000)],
        "s2 has taken over, and the storage rejects the writes of s1",
    ),
    (
        "lab redundancy seed=1 arrangement=active-passive",
        &[("Cut it without the epoch check", 5_000)],
        "Split brain: no server has crashed, but two servers are primary",
    ),
    (
        "lab versions seed=1",
        &[("Give each version a mistake", 1_500)],
        "v1 is outvoted, and users get the right answer",
    ),
    (
        "lab versions seed=1",
        &[("Give each version a mistake", 3_000), ("Let v2 copy the program of v1", 1_500)],
        "Two versions make the same mistake, and outvote the third",
    ),
    (
        "lab versions seed=1",
        &[("Give each version a mistake", 3_000), ("Send 40 requests a second", 30_000)],
        "The vote fails far less often than one version alone",
    ),
    (
        "lab versions seed=1",
        &[
            ("Give each version a mistake", 3_000),
            ("Send 40 requests a second", 5_000),
            ("Share all mistakes", 30_000),
        ],
        "The vote is no better than one version alone",
    ),
    (
        "lab versions seed=1",
        &[("Use a recovery block", 3_000), ("Give each version a mistake", 2_000)],
        "The test has rejected the answer of v1",
    ),
    (
        "lab versions seed=1 method=recovery-block",
        &[("Give each version a mistake", 3_000), ("Remove the test", 1_500)],
        "A wrong answer has passed the test",
    ),
    (
        "lab replication seed=1",
        &[("Read where the data are oldest", 100)],
        "although write 2 was already confirmed",
    ),
    (
        "lab replication seed=1",
        &[("Let reads ask one more", 3_000)],
        "Every read finds the newest write",
    ),
    (ASYNC_REPLICATION_SETUP, &[("Crash the primary", 2_000)], "100 confirmed writes are lost"),
    (
        ASYNC_REPLICATION_SETUP,
        &[("Cut the primary off", 3_000)],
        "n1 and n3 both accept writes|n1 and n2 both",
    ),
    (
        ASYNC_REPLICATION_SETUP,
        &[("Let writes wait for another replica", 1_000), ("Crash the primary", 2_000)],
        "no confirmed write was lost",
    ),
    ("lab generals seed=1", &[("Let n3 lie to n2", 5_000)], "n1 attacks, n2 retreats"),
    (
        "lab generals seed=1",
        &[("Let n3 lie to n2", 5_000), ("Add a fourth general", 5_000), ("Try every lie", 100)],
        "Whatever n3 may say, the loyal generals stay together",
    ),
    (
        "lab saga seed=1",
        &[("Refuse, and let the undo fail, too", 8_000)],
        "The undo fails and is retried until it works",
    ),
    (
        "lab saga seed=1 variant=as-printed",
        &[("Refuse, and let the undo fail, too", 4_000)],
        "$30 is lost forever",
    ),
    ("lab breaker seed=1 rate=100", &[("Make the service hang", 8_000)], "The breaker"),
    (
        "lab breaker seed=1 rate=100",
        &[("Make the service hang", 8_000), ("Restart the service", 5_000)],
        "Everything works again",
    ),
    (
        METASTABLE_SETUP,
        &[("Pause the database", 10_000), ("Resume the database", 20_000)],
        "still get nothing",
    ),
    (
        METASTABLE_SETUP,
        &[
            ("Pause the database", 10_000),
            ("Resume the database", 5_000),
            ("Send deadlines with calls", 20_000),
        ],
        // The database runs at 90 % of its capacity, so some requests always wait, and the database may still count as
        // overloaded.
        "Everything works again|The database is overloaded",
    ),
    (
        "lab retry seed=1 variant=as-printed",
        &[("Pause the database", 10_000)],
        "Users wait beyond their deadline, because no timeout fires",
    ),
    (
        "lab bulkhead seed=1 walls=shared rate=30 call_timeout_ms=60000",
        &[("Make service A hang", 15_000)],
        "Service A hangs, and nobody can use B and C, either",
    ),
    (
        "lab bulkhead seed=1 walls=pools rate=30 call_timeout_ms=60000",
        &[("Make service A hang", 15_000)],
        "Service A hangs, and B and C are not affected",
    ),
    (
        "lab shed seed=1 policy=none",
        &[("Send 200 calls/s", 12_000)],
        "No call is rejected, and nobody is served in time",
    ),
    (
        "lab shed seed=1 policy=none",
        &[("Send 200 calls/s", 12_000), ("Bound the queue", 6_000)],
        "rejected at once",
    ),
    (
        "lab toggle seed=1",
        &[("Take away 4 of 9 threads", 6_000)],
        "4 threads are gone, so the page has no recommendations",
    ),
    (
        "lab heartbeat seed=1",
        &[("Cut n1 off", 10), ("Crash n2", 1_000)],
        "2 nodes are suspected. Only one of them has crashed",
    ),
    (
        "lab health seed=1",
        &[("Make the database reject connections", 3_000)],
        "One database fails, and all 5 servers are taken out",
    ),
    (
        "lab health seed=1",
        &[("Make the database reject connections", 3_000), ("Use shallow checks only", 4_000)],
        "pages still load",
    ),
    (
        "lab toggle seed=1",
        &[("Take away 4 of 9 threads", 6_000), ("Give the threads back", 6_000)],
        "Everything works again",
    ),
    (
        "lab swim seed=1 members=50",
        &[("Crash member n17", 6_000), ("Restart member n17", 6_000)],
        "n17 is back, and all 49 others know about it",
    ),
    (
        "lab swim seed=1 members=50",
        &[("Crash member n17", 6_000)],
        "n17 has crashed, and all 49 others know about it",
    ),
    (
        PHI_SETUP,
        &[("Make the link of n2 irregular", 50_000), ("Crash n1 and n2 together", 1_700)],
        "but n1 is suspected|n1 has crashed, and the monitor suspects it",
    ),
    (
        "lab detectors seed=1",
        &[("Lose a fifth of the heartbeats", 20_000), ("Crash n3", 3_000)],
        "was wrong",
    ),
    (
        "lab ecc seed=1 read_ms=1000 write_ms=600000",
        &[("Flip three bits at once", 500)],
        "Three bits were flipped. The code \"corrected\" another one",
    ),
    (
        "lab ecc seed=1 read_ms=1000 write_ms=600000",
        &[("Flip three bits at once", 500), ("Rewrite record 1", 500), ("Flip two bits", 500)],
        "Two bits were flipped. The code detects the error but cannot correct it",
    ),
    (
        "lab ecc seed=1 code=md5 write_ms=600000",
        &[("Let an attacker change it", 500)],
        "An attacker has changed record 1, but the checks match",
    ),
    ("lab pbft seed=1", &[("Make n4 lie", 5_000)], "n4 lies, and the others still agree"),
    (
        "lab pbft seed=1",
        &[("Make n4 lie", 5_000), ("Make n3 lie too", 10_000)],
        "n3 and n4 lie, and nothing is decided any more",
    ),
    (
        "lab pbft seed=1",
        &[("Let the primary n1 tell two stories", 500), ("Make n2 lie too", 15_000)],
        "are honest, and have different histories",
    ),
    (
        "lab raid seed=1",
        &[("Kill disk d1", 2_000), ("Kill disk d2 too", 2_000)],
        "Disks d1 and d2 have failed, but every record can still be read",
    ),
    (
        "lab raid seed=1 scheme=raid10",
        &[("Burn down rack 1", 2_000), ("Kill disk d3 too", 2_000)],
        "some records can no longer be read",
    ),
    (
        "lab raid seed=1 scheme=raid5 rebuild_ms=2000",
        &[("Kill disk d1", 1_000), ("Replace disk d1", 1_000)],
        "Disk d1 is being rebuilt. If another one fails now, data may be lost",
    ),
    (
        "lab checkpoint seed=1 interval_s=4 save_ms=1000",
        &[("Save now", 1_500), ("Kill the process", 1_200)],
        "It continues from its last checkpoint and repeats the work since then",
    ),
    (
        "lab checkpoint seed=1 interval_s=4 save_ms=4000",
        &[("Cut the power while it saves", 1_000), ("Restore the power of w1", 1_000)],
        "There was no checkpoint, so the worker starts from scratch",
    ),
    (
        "lab checkpoint seed=1 system=bank interval_s=60 latency_ms_min=200 latency_ms_max=600",
        &[("Take a snapshot of all branches", 5_000)],
        "The last snapshot contains all 300",
    ),
    (
        "lab checkpoint seed=1 system=bank interval_s=60 variant=forgets-messages latency_ms_min=200 latency_ms_max=600",
        &[("Take a snapshot of all branches", 8_000)],
        ", but the bank has 300",
    ),
    (
        "lab supervisor seed=1",
        &[("Break w2's configuration and kill it", 6_000)],
        "Restarts did not help",
    ),
    (
        "lab supervisor seed=1",
        &[
            ("Break w2's configuration and kill it", 6_000),
            ("Repair w2 and reset the supervisor", 3_000),
        ],
        "Everything works again",
    ),
];

const METASTABLE_SETUP: &str = "lab retry seed=1 layers=0 rate=280 threads=30 work_ms=100 work=exponential attempts=2 \
     backoff=none jitter=none timeout_ms=1000 deadline_ms=2500 pushback_ms=0 budget=none propagate=off \
     queue=2000";
const ASYNC_REPLICATION_SETUP: &str =
    "lab replication seed=1 primary=on nodes=3 write_quorum=1 lag_ms=200 write_ms=100 batch=50";
const PHI_SETUP: &str = "lab phi seed=1 interval_ms=1000 jitter_ms=50 deviation_ms_min=50 estimate_ms=1000 \
     longest_ms=3000";

#[test]
fn suggested_actions_lead_to_the_expected_headlines() {
    let mut wrong = Vec::new();
    for (setup, actions, expected) in HEADLINE_CASES {
        let script: Script = setup.parse().expect("the setup is valid");
        let lab = script.setup.lab();
        let mut run = script.setup.start().expect("the setup is valid");
        faultline::play::search::run_until(run.as_mut(), Time::ZERO + Span::from_secs(5));
        for (label, ms) in *actions {
            let offered = suggested_actions(lab, &run.scene());
            let Some(act) = offered.iter().find(|act| act.label.starts_with(label)) else {
                wrong.push(format!("{setup}: no act {label}, but {offered:?}"));
                break;
            };
            for input in &act.inputs {
                run.apply(input).unwrap_or_else(|error| panic!("{label}: {error}"));
            }
            let end = run.now() + Span::from_ms(*ms);
            faultline::play::search::run_until(run.as_mut(), end);
        }
        let actual = headline(lab, &run.scene());
        if !expected.split('|').any(|text| actual.text.contains(text)) {
            wrong.push(format!("{setup}: \"{}\" rather than \"{expected}\"", actual.text));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn dormant_fault_is_not_reported_as_resolved() {
    let text = |script: &str| {
        let script: Script = script.parse().unwrap();
        let mut session = faultline::play::Session::play_script(&script).unwrap();
        session.seek_time(Time(1_500_000));
        headline(script.setup.lab(), &session.scene()).text
    };
    assert_eq!(
        text("lab ecc seed=1 read_ms=60000 scrub_ms=0\n1s fault s1 flip 1 5\n2s stop"),
        "A bit of record 1 has flipped, but nobody has read it yet."
    );
    assert_eq!(
        text("lab supervisor seed=1\n1s fault w2 bad-config\n2s stop"),
        "A fault is dormant: it has done no harm yet."
    );
}

#[test]
fn during_a_split_vote_the_headline_counts_the_votes_of_the_leading_candidate() {
    let lab = &faultline::labs::raft::LAB;
    let mut split_votes = 0;
    for seed in 0..40 {
        let mut run = Setup::new(lab, seed).start().expect("the defaults are valid");
        faultline::play::search::run_until(run.as_mut(), Time(1_000_000));
        run.apply(&Input::Crash(run.find("leader").expect("a leader exists"))).unwrap();
        while run.find("leader").is_none() && run.skip() {
            let scene = run.scene();
            let candidates = scene.nodes.iter().filter(|node| node.view.role == "candidate");
            let votes: Vec<_> =
                candidates.map(|node| (node.id, node.caption.as_ref().unwrap().progress)).collect();
            let text = headline(lab, &scene).text;
            if votes.len() > 1 && text.starts_with("The leader") {
                split_votes += 1;
                let is_described = |&(id, progress): &(NodeId, _)| match progress {
                    Some((2, 3)) => text.contains(&format!("{id} needs one more vote")),
                    _ => text.contains(&format!("{id} needs 2 more votes")),
                };
                assert!(votes.iter().any(is_described), "seed {seed}: {text} {votes:?}");
            }
        }
    }
    assert!(split_votes > 0);
}
