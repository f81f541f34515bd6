//! Checks that the corrected variant survives random faults and recovers from them, and that the mutations
//! (deliberately buggy variants) do not.

use std::cell::LazyCell;

use faultline_kit::{Run, Setup, VariantKind};
use faultline_play::analysis::search::{
    Attack, AttackResult, Failure, attack, healing, run_until, script, shrink,
};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, Look, Span, Time};

use crate::{Suite, seed_count};

/// Faults specific to servers on a request path.
const SERVER_FAULTS: [&str; 6] =
    ["slow 40ms", "slow 700ms", "failing 30%", "failing 100%", "capacity 40%", "pattern FFFFS"];

/// Checks that slow, failing and undersized servers break no invariant. Applies only to labs with a request path.
pub fn the_corrected_variant_survives_server_faults(suite: &Suite) {
    let lab = suite.lab;
    if !lab.faults.iter().any(|claim| claim.name == "capacity SHARE") {
        return;
    }

    for seed in 0..seed_count() / 2 {
        let setup = suite.setup(seed);
        let mut draws = 0;
        let mut below = |n: u64| {
            draws += 1;
            Rng::new(seed, Purpose::Outside(2), draws).below(n)
        };
        let mut run = setup.start().expect("the setup is valid");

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

        assert!(acts > 10, "{setup}: only {acts} actions");
    }
}

/// Returns whether the attack wiped a disk other than a client's. Most protocols promise nothing after that.
pub(crate) fn has_lost_disk(attacked: &AttackResult) -> bool {
    attacked.acts.iter().any(|it| matches!(it.input, Input::Wipe(node) if !node.is_client()))
}

/// Panics if the attack broke an invariant. The panic message contains a minimized script that reproduces the
/// violation.
pub fn assert_no_violation(attacked: &AttackResult) {
    if let Some(failure) = &attacked.failure {
        let small = shrink(failure);
        let violation = &small.violation;
        panic!("`{}`: {}\n\n{}", violation.invariant, violation.why, small.script());
    }
}

/// Checks that the adversary finds at least a third of the mutations, and that shrinking shortens some failures.
pub fn the_adversary_finds_mutations_and_shrinks_the_failures(suite: &Suite) {
    let lab = suite.lab;
    let mutations = lab.variants.iter().filter(|v| v.kind == VariantKind::Mutation);
    let count = mutations.clone().count();
    let mut found = 0;

    let mut has_shrunk = false;
    for (before, after) in mutations.filter_map(|variant| find_and_shrink(suite, variant.name)) {
        assert!(after <= before, "{before} actions became {after}");
        found += 1;
        has_shrunk |= after < before;
        // Random faults cannot find every mutation: some break only liveness, and some need the specific sequence of
        // actions in their witness script.
        if has_shrunk && found * 3 >= count {
            return;
        }
    }

    panic!("{}: finds {found} of {count}; shrinks any: {has_shrunk}", lab.id);
}

/// Attacks `variant` to find a failure, and returns the failure's number of actions before and after shrinking. Uses
/// the first failure with more than one action, or else the first failure.
fn find_and_shrink(suite: &Suite, variant: &str) -> Option<(usize, usize)> {
    let mut failures = (0..40)
        .filter_map(|seed| {
            let mut setup = suite.setup(seed);
            setup.set_variant(variant).expect("the lab has this variant");
            let plan = Attack { time: Span::from_secs(5), pace: Span::from_ms(40), wipe: false };
            let attacked = attack(&setup, seed, plan).expect("the setup is valid");
            let small = shrink(&attacked.failure?);
            Some((attacked.acts.len(), small.acts.len()))
        })
        .peekable();

    let first = failures.peek().copied();
    failures.find(|(before, _)| *before > 1).or(first)
}

/// Advances the run by `ms` simulated milliseconds, or until an invariant is violated.
pub fn advance(attacked: &mut AttackResult, ms: u64) {
    let end = attacked.run.now() + Span::from_ms(ms);
    run_until(&mut *attacked.run, end);
}

/// The number of times that a goal is sampled in one period of about 30 s.
const GOAL_SAMPLES_PER_PERIOD: u64 = 60;

/// The time between two samples. It is not a round number, so that the samples do not synchronize with a lab's periodic
/// timers.
const GOAL_SAMPLE_INTERVAL_MS: u64 = 497;

/// Advances the run by one sampling period, and returns how many of the [`GOAL_SAMPLES_PER_PERIOD`] samples found that
/// the goal held.
fn count_goal_samples(run: &mut dyn Run, goal: &str) -> u64 {
    let mut holds_next = || {
        let end = run.now() + Span::from_ms(GOAL_SAMPLE_INTERVAL_MS);
        run_until(run, end);
        run.holds(goal) == Some(true)
    };
    (0..GOAL_SAMPLES_PER_PERIOD).filter(|_| holds_next()).count() as u64
}

/// Ends every fault, then checks that the lab returns to its goal in time and stays there.
///
/// A goal may lapse without any fault, for example during a burst of requests. The check therefore samples the goal
/// over a whole period, and compares how often it holds with how often it holds in a run without faults: see
/// [`Suite::min_recovered_goal_percent`].
pub(crate) fn assert_recovers(suite: &Suite, setup: &Setup, mut attacked: AttackResult) {
    let goal = suite.lab.recovers_to;
    let undisturbed = LazyCell::new(|| {
        count_goal_samples(&mut *setup.start().expect("the setup is valid"), goal)
    });
    for input in healing(&*attacked.run, setup) {
        attacked.act(input);
    }

    let deadline = attacked.run.now() + suite.recovers_within;
    loop {
        let started = attacked.run.now();
        let held = count_goal_samples(&mut *attacked.run, goal);
        attacked.failure = attacked.run.violations().first().cloned().map(|violation| Failure {
            setup: setup.clone(),
            acts: attacked.acts.clone(),
            violation,
        });

        assert_no_violation(&attacked);
        let is_enough_for = |usual| held * 100 >= usual * suite.min_recovered_goal_percent;
        if held > 0 && (is_enough_for(GOAL_SAMPLES_PER_PERIOD) || is_enough_for(*undisturbed)) {
            return;
        }

        assert!(
            started < deadline,
            "`{goal}` holds in {held} of {GOAL_SAMPLES_PER_PERIOD} samples {} after the last fault, and in {} without faults:\n{}",
            suite.recovers_within,
            *undisturbed,
            script(setup, &attacked.acts, attacked.run.now())
        );
    }
}
