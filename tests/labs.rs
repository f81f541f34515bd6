//! What every lab owes: content that holds together, scenarios that show what they say, variants that
//! are told apart, and a corrected variant that survives an adversary.

#[path = "labs/agree.rs"]
mod agree;
#[path = "labs/claims.rs"]
mod claims;
#[path = "labs/numbers.rs"]
mod numbers;

use std::collections::BTreeSet;

use faultline::draw::Ring;
use faultline::labs::{ALL, Claim, Lab, Param, Setup, VariantKind, Witness};
use faultline::play::narrate::Narrator;
use faultline::play::search::{
    Attack, Attacked, Failure, attack, heal_everything, healing, run_until, script, shrink,
};
use faultline::play::{Limits, Outcome, Script, run_script, watch_script};
use faultline::sim::rng::{Purpose, Rng};
use faultline::sim::{Cause, Input, Look, NodeId, Span, Standing, Time};

/// Every lab, or the one that `FAULTLINE_LAB` names.
fn labs() -> impl Iterator<Item = &'static Lab> {
    let only = std::env::var("FAULTLINE_LAB").ok();
    ALL.iter().copied().filter(move |lab| only.as_deref().is_none_or(|only| only == lab.id))
}

// ---- content ----

#[test]
fn every_lab_is_complete() {
    assert!(!ALL.is_empty());
    for lab in labs() {
        let id = lab.id;
        let kinds: Vec<VariantKind> = lab.variants.iter().map(|variant| variant.kind).collect();
        assert_eq!(kinds[0], VariantKind::Corrected, "{id}: the default is the corrected variant");
        let mutations = kinds.iter().filter(|kind| **kind == VariantKind::Mutation).count();
        assert!(mutations >= 3, "{id} has {mutations} mutations");
        assert!(lab.scenarios.len() >= 5, "{id} has {} scenarios", lab.scenarios.len());
        for claims in [lab.invariants, lab.goals, lab.selectors] {
            assert!(!claims.is_empty(), "{id} lacks claims");
        }
        for param in lab.params {
            let (least, greatest) = param.range;
            let name = param.name;
            assert!((least..=greatest).contains(&param.default), "{id}: {name} is out of range");
        }
    }
}

#[test]
fn every_name_is_used_once() {
    for lab in labs() {
        let id = lab.id;
        assert_distinct(id, "variant", lab.variants.iter().map(|variant| variant.name));
        assert_distinct(id, "scenario", lab.scenarios.iter().map(|scenario| scenario.id));
        assert_distinct(id, "parameter", lab.params.iter().map(|param| param.name));
        assert_distinct(id, "invariant", lab.invariants.iter().map(|claim| claim.name));
        let conditions = lab.goals.iter().chain(lab.selectors).map(|claim| claim.name);
        assert_distinct(id, "goal or selector", conditions);
        assert_distinct(id, "flaw", witnesses(lab).map(|(_, witness)| witness.flaw));
    }
    assert_distinct("the catalogue", "lab", ALL.iter().map(|lab| lab.id));
}

fn assert_distinct<'a>(place: &str, what: &str, names: impl Iterator<Item = &'a str>) {
    let mut seen = BTreeSet::new();
    for name in names {
        assert!(!name.is_empty(), "{place} has a {what} without a name");
        assert!(seen.insert(name), "{place} has the {what} {name} twice");
    }
}

#[test]
fn every_goal_and_selector_is_answered() {
    for lab in labs() {
        let run = Setup::new(lab, 1).start().expect("the defaults make sense");
        for goal in lab.goals {
            assert!(run.holds(goal.name).is_some(), "{} does not know {}", lab.id, goal.name);
        }
        assert_eq!(run.holds("no-such-goal"), None);
        assert_eq!(run.find("no-such-selector"), None);
    }
}

#[test]
fn every_rule_of_the_book_fires_somewhere_and_every_rule_that_fires_is_in_the_book() {
    for lab in labs() {
        let book: BTreeSet<String> =
            lab.rulebook().rules.into_iter().map(|rule| rule.name).collect();
        let mut fired = BTreeSet::new();
        for script in all_scripts(lab) {
            watch_script(&script, Limits::default(), &mut |step, _| {
                fired.extend(step.fired.iter().map(|firing| firing.rule.to_string()));
            })
            .expect("the script is right");
        }
        let unknown: Vec<_> = fired.difference(&book).collect();
        assert!(unknown.is_empty(), "{}: not in rules.txt: {unknown:?}", lab.id);
        let unused: Vec<_> = book.difference(&fired).collect();
        assert!(unused.is_empty(), "{}: in rules.txt, but never fired: {unused:?}", lab.id);
    }
}

#[test]
fn every_because_has_something_to_say() {
    for lab in labs() {
        for scenario in lab.scenarios {
            let script = parse(lab, scenario.id, scenario.script);
            watch_script(&script, Limits::default(), &mut |step, _| {
                // Of a step with more, such as one that clears a long queue, only so many are put into words.
                for firing in step.fired.iter().take(100) {
                    assert!(!firing.because.is_empty(), "{}: {}", lab.id, firing.rule);
                }
            })
            .expect("the script is right");
        }
    }
}

/// The rules that are not told by words of their own are told by what they send.
#[test]
fn every_step_is_told_as_something_that_is_done() {
    for lab in labs() {
        let narrator = Narrator::new(lab);
        for scenario in lab.scenarios {
            let script = parse(lab, scenario.id, scenario.script);
            watch_script(&script, Limits::default(), &mut |step, _| {
                let decides = matches!(step.cause, Cause::Deliver(_) | Cause::Timer(_));
                let sentence = narrator.sentence(step);
                let (deed, _facts) = sentence.split_once(" (").unwrap_or((&sentence, ""));
                let told = [" and ", ": it ", ", "].iter().any(|word| deed.contains(word));
                let idle = !decides || step.fired.is_empty();
                assert!(idle || told, "{}, {}: {sentence}", lab.id, scenario.id);
            })
            .expect("the script is right");
        }
    }
}

#[test]
fn the_links_that_are_drawn_are_those_that_carry_requests_however_many_services_stand_in_a_row() {
    for lab in labs() {
        let Some(param) = lab.param("layers") else { continue };
        for layers in param.range.0..=param.range.1 {
            let mut setup = Setup::new(lab, 1);
            setup.set_param(param.name, layers).expect("it is within the range");
            let mut run = setup.start().expect("the setup is right");
            let link = |a: NodeId, b: NodeId| (a.min(b), a.max(b));
            let mut used = BTreeSet::new();
            while run.now() < Time(2_000_000)
                && let Some(step) = run.step()
            {
                used.extend(step.sent.iter().map(|it| link(it.message.from, it.message.to)));
            }
            let ring = Ring::new(&run.scene().nodes, 900.0, 400.0, 1.0);
            let drawn: BTreeSet<_> = ring.ties.iter().map(|tie| link(tie.a, tie.b)).collect();
            assert_eq!(drawn, used, "{setup}");
        }
    }
}

// ---- scenarios ----

/// Scenarios of the corrected variant that take away what it relies on, and the invariants that this breaks.
const BROKEN_ON_PURPOSE: &[(&str, &str, &[&str])] = &[
    // A clock that is slower than the leases allow for.
    ("raft", "lease-and-clocks", &["one-lease", "lease-reads-fresh", "linearizable"]),
    ("raft", "lost-disk", &["never-back", "one-leader-a-term"]),
    // The story is about a program that is wrong.
    ("workbench", "a-mistake-in-the-text", &["runs-on"]),
    // Two liars among four replicas, which bear one.
    ("pbft", "two-liars-two-histories", &["one-history"]),
];

#[test]
fn every_scenario_shows_what_it_says_and_breaks_an_invariant_only_where_that_is_its_point() {
    let mut surprises = Vec::new();
    for lab in labs() {
        for scenario in lab.scenarios {
            let script = parse(lab, scenario.id, scenario.script);
            let outcome = run_script(&script, Limits::default()).expect("the script is right");
            let place = format!("{}/{}", lab.id, scenario.id);
            assert!(scenario.script.contains("expect"), "{place} expects nothing");
            let has_picture = !outcome.scene().stage.parts.is_empty();
            assert!(!(lab.ring_only && has_picture), "{place} has a picture: remove `ring_only`");
            let problems = outcome.problems.iter();
            surprises.extend(problems.map(|problem| format!("{place}: {problem:?}")));
            if script.setup.variant().kind != VariantKind::Corrected {
                continue;
            }
            let here = (lab.id, scenario.id);
            let row = BROKEN_ON_PURPOSE.iter().find(|(lab, id, _)| (*lab, *id) == here);
            let should = row.map(|(.., invariants)| *invariants).unwrap_or_default();
            for broken in outcome.violations.iter().filter(|it| !should.contains(&it.invariant)) {
                surprises.push(format!("{place} breaks `{}`: {}", broken.invariant, broken.why));
            }
            for kept in should.iter().filter(|invariant| !outcome.has_broken(invariant)) {
                surprises.push(format!("{place} keeps `{kept}`"));
            }
        }
    }
    assert!(surprises.is_empty(), "{}", surprises.join("\n"));
}

/// One server is busy, its pages go to the others, and they are too busy for them. Nobody broke anything: the load is
/// the fault.
#[test]
fn servers_that_tip_one_after_the_other_are_a_failure_of_which_load_is_the_cause() {
    let lab = faultline::labs::find("health").expect("there is such a lab");
    let scenario = lab.scenario("printed-the-next-one-tips").expect("there is such a scenario");
    let script = parse(lab, scenario.id, scenario.script);
    let scene = run_script(&script, Limits::default()).expect("the script is right").scene();
    assert_eq!(scene.faults[0].what, "command s1 load 90", "{:?}", scene.faults);
    let (first, _) = scene.failures.first().expect("there was a failure");
    let (_, last) = scene.failures.last().expect("there was a failure");
    // Before s1 is busy all is well. At the end hardly more than half of the last second's pages came.
    assert!(*first > Time(1_500_000), "{:?}", scene.failures);
    assert!(scene.time.since(*last) < Span::from_ms(100), "{:?}", scene.failures);
}

// ---- witnesses ----

#[test]
fn every_variant_is_told_from_the_corrected_one_by_its_witnesses() {
    for lab in labs() {
        for variant in &lab.variants[1..] {
            assert!(!variant.witnesses.is_empty(), "{}: {} has none", lab.id, variant.name);
        }
        for (variant, witness) in witnesses(lab) {
            let place = format!("{} {} {}", lab.id, variant, witness.flaw);
            let broken = play_with(lab, witness, variant);
            assert!(breaks(lab, witness, &broken), "{place} keeps `{}`", witness.breaks);
            let corrected = play_with(lab, witness, lab.variants[0].name);
            let kept = !breaks(lab, witness, &corrected) && corrected.violations.is_empty();
            assert!(kept, "{place}: corrected breaks {:#?}", corrected.violations);
        }
    }
}

fn witnesses(lab: &'static Lab) -> impl Iterator<Item = (&'static str, &'static Witness)> {
    let of = |variant: &'static faultline::labs::Variant| {
        variant.witnesses.iter().map(move |witness| (variant.name, witness))
    };
    lab.variants.iter().flat_map(of)
}

fn play_with(lab: &'static Lab, witness: &Witness, variant: &str) -> Outcome {
    let mut script = parse(lab, witness.flaw, witness.script);
    script.setup.set_variant(variant).expect("it is in the table");
    run_script(&script, Limits::default()).expect("the script is right")
}

fn breaks(lab: &Lab, witness: &Witness, outcome: &Outcome) -> bool {
    let named = |claims: &[Claim]| claims.iter().any(|claim| claim.name == witness.breaks);
    if named(lab.invariants) {
        outcome.has_broken(witness.breaks)
    } else {
        assert!(named(lab.goals), "{}: {} is no claim of the lab", witness.flaw, witness.breaks);
        !outcome.holds(witness.breaks)
    }
}

fn parse(lab: &Lab, name: &str, text: &str) -> Script {
    match text.parse::<Script>() {
        Ok(script) => script,
        Err(error) => panic!("{}/{name}: {error}", lab.id),
    }
}

/// Every script that comes with a lab, witnesses in their own variant.
fn all_scripts(lab: &'static Lab) -> Vec<Script> {
    let mut scripts: Vec<Script> =
        lab.scenarios.iter().map(|scenario| parse(lab, scenario.id, scenario.script)).collect();
    for (variant, witness) in witnesses(lab) {
        let mut script = parse(lab, witness.flaw, witness.script);
        scripts.push(script.clone());
        script.setup.set_variant(variant).expect("it is in the table");
        scripts.push(script);
    }
    scripts
}

// ---- the adversary ----

/// How many seeds an adversary gets: 200, or what `FAULTLINE_SEEDS` says.
fn seeds() -> u64 {
    match std::env::var("FAULTLINE_SEEDS") {
        Ok(text) => text.parse().expect("FAULTLINE_SEEDS is a number"),
        Err(_) => 200,
    }
}

#[test]
fn the_corrected_variant_survives_an_adversary_and_recovers_when_it_has_gone() {
    for lab in labs() {
        let (mut acts, mut unjudged) = (0, 0);
        for seed in 0..seeds() {
            let setup = varied_setup(lab, seed);
            let pace = Span::from_ms([20, 60, 150, 400][(seed % 4) as usize]);
            let plan = Attack { time: Span::from_secs(8), pace, wipe: false };
            let attacked = attack(&setup, seed, plan).expect("the setup is right");
            acts += attacked.acts.len() as u64;
            unjudged += u64::from(has_given_up_judging(&attacked));
            assert_unbroken(&attacked);
            assert_recovers(lab, &setup, attacked);
        }
        // An adversary that is refused everything proves nothing.
        assert!(acts > 10 * seeds(), "{}: only {acts} acts", lab.id);
        // Nor does a run in which too much was under way for linearizability to be judged.
        let (id, all) = (lab.id, seeds());
        assert!(unjudged <= 1 + all / 10, "{id}: {unjudged} of {all} runs were not judged whole");
    }
}

/// Whatever stops Raft for good is cured by the next write, the next election or the next fault, so it has to
/// be looked for often, and where nothing else happens. Here one outage follows the other; each begins with
/// orders to change the cluster while a server sleeps, and ends with answers that are lost. After each
/// everybody is quiet but a majority, which has to come to one log.
#[test]
fn raft_survives_one_outage_after_the_other_and_catches_up_each_time() {
    for lab in labs().filter(|lab| lab.id == "raft") {
        for seed in 0..4 * seeds() {
            let setup = varied_setup(lab, seed);
            let run = setup.start().expect("the setup is right");
            let mut attacked = Attacked { acts: Vec::new(), run, failure: None };
            for outage in 0..8 {
                let mut draws = 1_000 * outage;
                let mut below = |n: u64| {
                    draws += 1;
                    Rng::new(seed, Purpose::Outside(102), draws).below(n)
                };
                go_on(&mut attacked, 400);
                change_the_cluster(&mut attacked, &mut below);
                let time = Span::from_ms(100 + below(900));
                let plan = Attack { time, pace: Span::from_ms(40), wipe: false };
                attacked.again(&setup, 8 * seed + outage, plan);
                lose_answers(&mut attacked, &mut below);
                assert_unbroken(&attacked);
                assert_quiet_cluster_catches_up(&setup, &mut attacked, &mut below);
            }
        }
    }
}

fn go_on(attacked: &mut Attacked, ms: u64) {
    let end = attacked.run.now() + Span::from_ms(ms);
    run_until(&mut *attacked.run, end);
}

fn server(number: u64) -> NodeId {
    NodeId::server(number as u8 + 1)
}

/// Orders the leader to let a server vote that is asleep, and meanwhile others come and go.
fn change_the_cluster(attacked: &mut Attacked, below: &mut dyn FnMut(u64) -> u64) {
    let nodes = attacked.run.scene().nodes;
    let servers = nodes.iter().filter(|node| node.id.letter() == 'n').count() as u64;
    let outside = nodes.iter().find(|node| node.standing == Some(Standing::Outside));
    let asleep = outside.map_or_else(|| server(below(servers)), |node| node.id);
    attacked.act(Input::Pause(asleep));
    let mut order = format!("add {asleep}");
    for _ in 0..below(6) {
        let Some(leader) = attacked.run.find("leader") else { break };
        attacked.act(Input::Command(leader, order));
        go_on(attacked, 30 + below(60));
        let what = ["add", "learn", "remove", "remove"][below(4) as usize];
        order = format!("{what} {}", server(below(servers)));
    }
    attacked.act(Input::Resume(asleep));
}

/// Writes a little while the leader does not hear one of its followers; and often it fails then.
fn lose_answers(attacked: &mut Attacked, below: &mut dyn FnMut(u64) -> u64) {
    let Some(leader) = attacked.run.find("leader") else { return };
    let Some(follower) = attacked.run.find(["follower", "other-follower"][below(2) as usize])
    else {
        return;
    };
    attacked.act(Input::Cut(follower, leader));
    for value in 0..below(8) {
        let key = ["a", "b", "c", "d", "e", "f"][below(6) as usize];
        attacked.act(Input::Command(leader, format!("put {key} {value}")));
        go_on(attacked, 10 + below(20));
    }
    if below(2) == 0 {
        attacked.act(Input::Crash(leader));
    }
}

fn assert_quiet_cluster_catches_up(
    setup: &Setup,
    attacked: &mut Attacked,
    below: &mut dyn FnMut(u64) -> u64,
) {
    for input in healing(&*attacked.run, setup) {
        attacked.act(input);
    }
    for down in minority(setup, below) {
        attacked.act(Input::Crash(down));
    }
    let nodes = attacked.run.scene().nodes;
    for user in nodes.iter().filter(|node| node.id.letter() != 'n') {
        attacked.act(Input::Crash(user.id));
    }
    for _ in 0..100 {
        go_on(attacked, 200);
        let run = &attacked.run;
        assert_eq!(run.violations(), [], "{}", script(setup, &attacked.acts, run.now()));
        if run.holds("agreed") == Some(true) && run.holds("all-committed") == Some(true) {
            for node in nodes {
                attacked.act(Input::Restart(node.id));
            }
            return;
        }
    }
    panic!("not `all-committed`:\n{}", script(setup, &attacked.acts, attacked.run.now()));
}

/// Raft promises to go on with any majority, so some of the others may be down; but only where the cluster
/// is always the same it is known whose majority counts.
fn minority(setup: &Setup, below: &mut dyn FnMut(u64) -> u64) -> Vec<NodeId> {
    if setup.param("membership") != 0 {
        return Vec::new();
    }
    let voters = setup.param("nodes") - setup.param("spares");
    let (first, down) = (below(voters), below((voters - 1) / 2 + 1));
    (first..first + down).map(|place| server(place % voters)).collect()
}

/// Raft relies on its disks. Without them it may break its word, but no learner can bring the page to a stop.
#[test]
fn a_lost_disk_may_break_what_raft_promises_and_never_the_program() {
    for lab in labs().filter(|lab| lab.id == "raft") {
        let mut lost = 0;
        for seed in 0..seeds() {
            let setup = varied_setup(lab, seed);
            let plan = Attack { time: Span::from_secs(6), pace: Span::from_ms(40), wipe: true };
            let Attacked { acts, mut run, .. } =
                attack(&setup, seed, plan).expect("the setup is right");
            lost += acts.iter().filter(|act| matches!(act.input, Input::Wipe(_))).count() as u64;
            heal_everything(&mut *run, &setup);
            let end = run.now() + Span::from_secs(4);
            while run.next_at().is_some_and(|next| next <= end) {
                run.skip();
            }
        }
        assert!(lost > seeds() / 4, "only {lost} disks were lost");
    }
}

/// What can be wrong with a server on a request path, besides what can be wrong with any node.
const SERVER_FAULTS: [&str; 6] =
    ["slow 40ms", "slow 700ms", "failing 30%", "failing 100%", "capacity 40%", "pattern FFFFS"];

#[test]
fn the_corrected_variant_survives_servers_that_are_slow_that_fail_and_that_are_short_of_threads() {
    let on_a_path = |lab: &&Lab| lab.faults.iter().any(|claim| claim.name == "capacity SHARE");
    for lab in labs().filter(on_a_path) {
        for seed in 0..seeds() / 2 {
            let setup = varied_setup(lab, seed);
            let mut draws = 0;
            let mut below = |n: u64| {
                draws += 1;
                Rng::new(seed, Purpose::Outside(2), draws).below(n)
            };
            let mut run = setup.start().expect("the setup is right");
            let mut acts = 0;
            while run.now() < Time::ZERO + Span::from_secs(6) {
                let pause = Span(1 + below(400_000));
                let end = run.now() + pause;
                run_until(&mut *run, end);
                let mut nodes = run.scene().nodes;
                nodes.retain(|node| node.view.look != Look::Client);
                let node = nodes[below(nodes.len() as u64) as usize].id;
                let input = match below(3) {
                    0 => Input::Command(node, "mend".into()),
                    _ => Input::Fault(node, SERVER_FAULTS[below(6) as usize].into()),
                };
                acts += u64::from(run.apply(&input).is_ok());
                let violations = run.violations();
                assert!(violations.is_empty(), "{setup}: {violations:#?}");
            }
            assert!(acts > 10, "{setup}: only {acts} acts");
        }
    }
}

/// Whether there is a key of which linearizability was not judged to the end.
fn has_given_up_judging(attacked: &Attacked) -> bool {
    let panels = attacked.run.scene().panels;
    panels.iter().any(|panel| panel.title() == "linearizability no longer checked")
}

fn assert_unbroken(attacked: &Attacked) {
    if let Some(failure) = &attacked.failure {
        let small = shrink(failure);
        let violation = &small.violation;
        panic!("`{}`: {}\n\n{}", violation.invariant, violation.why, small.script());
    }
}

/// When every fault is over, the lab comes to its goal and stays well.
fn assert_recovers(lab: &Lab, setup: &Setup, mut attacked: Attacked) {
    for input in healing(&*attacked.run, setup) {
        attacked.act(input);
    }
    go_on(&mut attacked, 30_000);
    let broken = attacked.run.violations().first().cloned();
    attacked.failure = broken.map(|violation| {
        let (setup, acts) = (setup.clone(), attacked.acts.clone());
        Failure { setup, acts, violation }
    });
    assert_unbroken(&attacked);
    let mut run = attacked.run;
    // A client that holds back by itself (SRE book, ch. 21) sends one request in R + 1 after an outage in
    // which all R of its last two minutes were refused, and K more for each that is accepted: what it sends
    // grows by a factor of e each R / (K × load), here in a minute, from one in two minutes to one a second.
    for _ in 0..60 {
        if run.holds(lab.recovers_to) == Some(true) {
            return;
        }
        let later = run.now() + Span::from_secs(10);
        run_until(&mut *run, later);
    }
    panic!("not `{}`:\n{}", lab.recovers_to, script(setup, &attacked.acts, run.now()));
}

/// Sizes of Raft that make much happen, or little: how long logs get, how often they are compacted, and how
/// much travels at once.
const SIZES: [(&str, [u64; 4]); 5] = [
    ("think_ms", [500, 200, 500, 50]),
    ("snapshot_every", [1, 3, 8, 20]),
    ("chunk_items", [1, 2, 4, 16]),
    ("window", [1, 3, 6, 16]),
    ("batch_max", [1, 3, 64, 64]),
];

/// A setup with other sizes and other switches for other seeds.
fn varied_setup(lab: &'static Lab, seed: u64) -> Setup {
    let mut setup = (0..)
        .map(|attempt| switched_setup(lab, seed, attempt))
        .find(|setup| setup.start().is_ok())
        .expect("some choices go together");
    for name in ["nodes", "clients", "members", "workers", "monitors", "layers"] {
        if let Some(param) = lab.param(name) {
            let (least, greatest) = param.range;
            // Nine are many enough to go wrong, and few enough to be quick.
            let value = least + seed % (greatest.min(9) - least + 1);
            setup.set_param(name, value).expect("it is within the range");
        }
    }
    if lab.id == "raft" {
        setup.set_param("spares", seed / 7 % 3).expect("it is within the range");
        for (place, (name, sizes)) in (0..).zip(SIZES) {
            let mut rng = Rng::new(seed, Purpose::Outside(101), place);
            setup.set_param(name, sizes[rng.below(4) as usize]).expect("it is within the range");
        }
    }
    setup
}

/// A setup with one combination of the lab's switches. Those of Raft itself take turns, so that no
/// combination is left out; all others are drawn.
fn switched_setup(lab: &'static Lab, seed: u64, attempt: u64) -> Setup {
    let mut setup = Setup::new(lab, seed);
    let switches = lab.params.iter().enumerate().filter(|(_, it)| !it.choices.is_empty());
    // A step that has no divisor in common with the number of combinations comes past all of them.
    let mut turn = (seed + 61 * attempt) * 137;
    for (place, param) in switches.rev() {
        let (least, greatest) = param.range;
        let count = greatest - least + 1;
        let choice = if lab.id == "raft" && is_of_raft(param.name) {
            let choice = turn % count;
            turn /= count;
            choice
        } else {
            Rng::new(seed, Purpose::Outside(3 + place as u64), attempt).below(count)
        };
        setup.set_param(param.name, least + choice).expect("it is within the range");
    }
    setup
}

/// With 2,000 seeds, as in a long run, every two choices of two switches meet that may; and of Raft's own
/// switches, without those of the leader's job and who watches it, every combination there is.
#[test]
fn the_adversary_meets_every_combination_of_switches() {
    for lab in labs() {
        let choices: Vec<_> = lab.params.iter().filter(|it| !it.choices.is_empty()).collect();
        let values = |setup: &Setup| -> Vec<u64> {
            choices.iter().map(|param| setup.param(param.name)).collect()
        };
        let met: Vec<Vec<u64>> = (0..2_000).map(|seed| values(&varied_setup(lab, seed))).collect();
        for (a, first) in choices.iter().enumerate() {
            for (b, second) in choices.iter().enumerate().skip(a + 1) {
                let together: BTreeSet<(u64, u64)> = met.iter().map(|it| (it[a], it[b])).collect();
                let size = |param: &Param| param.choices.len();
                // Whatever else is chosen, a few pairs are refused, such as a lease without CheckQuorum.
                let refused = size(first) * size(second) - together.len();
                assert!(refused <= 1, "{}: {} with {}", lab.id, first.name, second.name);
            }
        }
        if lab.id != "raft" {
            continue;
        }
        let own: Vec<usize> =
            (0..choices.len()).filter(|at| is_of_raft(choices[*at].name)).collect();
        let met: BTreeSet<Vec<u64>> =
            met.iter().map(|it| own.iter().map(|at| it[*at]).collect()).collect();
        // Six switches of two; reads and membership of three. A lease takes CheckQuorum, and membership
        // that or PreVote: 576 less those.
        assert_eq!((own.len(), met.len()), (8, 416));
    }
}

fn is_of_raft(param: &str) -> bool {
    !["job", "fencing", "idempotent", "monotonic", "detector"].contains(&param)
}

#[test]
fn an_adversary_finds_mutations_by_chance_and_shrinks_what_it_finds() {
    for lab in labs() {
        let mutations = lab.variants.iter().filter(|v| v.kind == VariantKind::Mutation);
        let count = mutations.clone().count();
        let found: Vec<_> = mutations.filter_map(|variant| hunt(lab, variant.name)).collect();
        // The others break a promise of progress, or need a story that only a witness tells.
        assert!(found.len() * 3 >= count, "{}: finds {} of {count}", lab.id, found.len());
        assert!(found.iter().all(|(before, after)| after <= before), "{found:?}");
        assert!(found.iter().any(|(before, after)| after < before), "{found:?}");
    }
}

/// The number of acts of a failure, before and after shrinking: the first one with several, if there is one.
fn hunt(lab: &'static Lab, variant: &str) -> Option<(usize, usize)> {
    let mut failures = (0..40)
        .filter_map(|seed| {
            let mut setup = varied_setup(lab, seed);
            setup.set_variant(variant).expect("it is in the table");
            let plan = Attack { time: Span::from_secs(5), pace: Span::from_ms(40), wipe: false };
            let attacked = attack(&setup, seed, plan).expect("the setup is right");
            let small = shrink(&attacked.failure?);
            Some((attacked.acts.len(), small.acts.len()))
        })
        .peekable();
    let first = failures.peek().copied();
    failures.find(|(before, _)| *before > 1).or(first)
}

/// Disk d2 comes back while the array looks for a record, and errs when it is asked for the first time.
#[test]
fn a_disk_that_has_just_come_back_is_asked_twice_before_a_record_is_given_up() {
    let text = "lab raid seed=205 scheme=raid6\n\
        0.309794s crash d1\n0.382458s crash d4\n0.559461s restart d1\n0.619075s pause d2\n\
        5.297336s crash a1\n7.414695s resume d2\n7.597637s fault d2 lie\n8s restart d4\n8s restart a1\n12s stop\n";
    let script: Script = text.parse().expect("it is right");
    let outcome = run_script(&script, Limits::default()).expect("it starts");
    assert!(outcome.violations.is_empty(), "{:?}", outcome.violations);
}
