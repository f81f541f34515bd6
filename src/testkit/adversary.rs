//! Checks that the corrected variant survives random faults and recovers from them, and that the mutations
//! (deliberately buggy variants) do not.

use faultline_kit::{Run, Setup, VariantKind};
use faultline_play::search::{
    Attack, AttackResult, Failure, attack, healing, run_until, script, shrink,
};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, Look, Span, Time};

use crate::{Suite, seed_count};

/// Checks that random faults break no invariant of the corrected variant, and that the variant recovers once the faults
/// end.
pub fn the_corrected_variant_survives_an_adversary_and_recovers(suite: &Suite) {
    let lab = suite.lab;
    let (mut acts, mut unjudged) = (0, 0);
    let played = suite.adversary_seeds();
    for &seed in &played {
        let setup = suite.setup(seed);
        let pace = Span::from_ms([20, 60, 150, 400][(seed % 4) as usize]);
        let plan = Attack { time: Span::from_secs(8), pace, wipe: false };
        let attacked = attack(&setup, seed, plan).expect("the setup is valid");
        acts += attacked.acts.len() as u64;
        unjudged += u64::from(gave_up_on_linearizability(&attacked));
        assert_no_violation(&attacked);
        assert_recovers(suite, &setup, attacked);
    }
    // The test proves nothing if most of the adversary's actions are rejected.
    assert!(acts > 10 * played.len() as u64, "{}: only {acts} actions", lab.id);
    // The test also proves nothing if many runs had too many concurrent operations to check linearizability.
    let (id, all) = (lab.id, played.len() as u64);
    assert!(
        unjudged <= 1 + all / 10,
        "{id}: {unjudged} of {all} runs were not fully checked for linearizability"
    );
}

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

/// Returns whether the linearizability checker gave up on some key.
fn gave_up_on_linearizability(attacked: &AttackResult) -> bool {
    let panels = attacked.run.scene().panels;
    panels.iter().any(|panel| panel.title() == "linearizability no longer checked")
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
    let found: Vec<_> =
        mutations.filter_map(|variant| find_and_shrink(suite, variant.name)).collect();
    // Random faults cannot find every mutation: some break only liveness, and some need the specific sequence of
    // actions in their witness script.
    assert!(found.len() * 3 >= count, "{}: finds {} of {count}", lab.id, found.len());
    assert!(found.iter().all(|(before, after)| after <= before), "{found:?}");
    assert!(found.iter().any(|(before, after)| after < before), "{found:?}");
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
fn assert_recovers(suite: &Suite, setup: &Setup, mut attacked: AttackResult) {
    let goal = suite.lab.recovers_to;
    let undisturbed = count_goal_samples(&mut *setup.start().expect("the setup is valid"), goal);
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
        if held > 0 && held * 100 >= undisturbed * suite.min_recovered_goal_percent {
            return;
        }
        assert!(
            started < deadline,
            "`{goal}` holds in {held} of {GOAL_SAMPLES_PER_PERIOD} samples {} after the last fault, and in {undisturbed} without faults:\n{}",
            suite.recovers_within,
            script(setup, &attacked.acts, attacked.run.now())
        );
    }
}
