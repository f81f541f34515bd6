//! Varies the lab's parameters over their whole ranges. A run without faults must raise no alarm, and the ledger
//! must always match the state of the service.

use faultline_kit::{Lab, Param, Setup};
use faultline_play::analysis::search::{Attack, attack, run_until};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Scene, Span, Time};

use crate::adversary::has_lost_disk;
use crate::{Suite, seed_count};

/// Returns the number of random setups for each lab.
fn random_setup_count() -> u64 {
    seed_count().div_ceil(10).max(12)
}

/// Maximum number of steps checked per run.
const STEPS_MAX: u64 = 4_000;

/// Parameters that randomly lose or delay messages, and so cause false suspicions.
const NETWORK_NOISE_PARAMS: [&str; 2] = ["loss_percent", "jitter_ms"];

/// Returns the setup without message loss or random delay.
fn without_network_noise(mut setup: Setup) -> Setup {
    let lab = setup.lab();
    for name in NETWORK_NOISE_PARAMS.iter().filter(|name| lab.param(name).is_some()) {
        setup.set_param(name, 0).expect("the value is within range");
    }
    if lab.param("latency_ms_min").is_some() {
        let latency = setup.param("latency_ms_min");
        setup.set_param("latency_ms_max", latency).expect("both parameters have the same range");
    }
    setup
}

/// Returns a valid setup with random parameter values. They are drawn on a logarithmic scale, so every order of
/// magnitude is equally likely.
fn random_setup(lab: &'static Lab, seed: u64, is_deterministic: bool) -> Setup {
    let one = |attempt: u64| {
        let mut setup = Setup::new(lab, seed);
        for (index, param) in (0..).zip(lab.params) {
            let mut rng = Rng::new(seed, Purpose::Outside(200 + index), attempt);
            let (least, greatest) = param.range;

            // Keep half of the parameters at their defaults. Otherwise, almost no combination would be valid.
            if rng.below(2) == 0 || param.is_network_switch() {
                continue;
            }

            let bits = u64::from(64 - (greatest - least).leading_zeros());
            let size = rng.below(bits + 1);
            let above = rng.below(1 << size).min(greatest - least);
            setup.set_param(param.name, least + above).expect("the value is within range");
        }

        if is_deterministic { without_network_noise(setup) } else { setup }
    };

    let made = (0..1_000).map(one).find(|setup| setup.start().is_ok());
    made.unwrap_or_else(|| panic!("{}: no combination of parameters is valid", lab.id))
}

/// Returns an error if the ledger contradicts the state of the service.
pub(crate) fn ledger_contradiction(scene: &Scene) -> Option<String> {
    let failed = scene.service.failed;
    if failed && scene.service.failing == 0 {
        return Some(format!("at {} the service has failed, but no client is failing", scene.time));
    }

    // The ledger may still have a failure while it waits for proof of the recovery.
    (failed && !scene.faults.iter().any(|it| it.has_open_failure())).then(|| {
        let histories: Vec<_> = scene.faults.iter().map(|it| (&it.what, &it.history)).collect();
        format!("at {} {}, and the ledger says: {histories:#?}", scene.time, scene.service)
    })
}

/// Returns every valid setup in which one parameter is at its minimum or maximum, followed by setups with random
/// parameter values.
fn fault_free_setups(lab: &'static Lab) -> Vec<Setup> {
    let alone = |param: &Param, value: u64| {
        let mut setup = Setup::new(lab, 1);
        setup.set_param(param.name, value).expect("the value is within range");
        without_network_noise(setup)
    };
    let ends = lab.params.iter().flat_map(|it| [alone(it, it.range.0), alone(it, it.range.1)]);
    let mixed = (0..random_setup_count()).map(|seed| random_setup(lab, seed, true));
    ends.filter(|setup| setup.start().is_ok()).chain(mixed).collect()
}

/// Runs a setup without faults, and describes any violation, false alarm, restart or contradiction.
pub fn problem_without_faults(setup: &Setup) -> Option<String> {
    let mut run = setup.start().expect("the setup is valid");
    // Settings that cannot work count as a fault that is present from the start, so alarms are expected with such
    // settings.
    let has_initial_fault = !run.faults().is_empty();
    while run.next_step() < STEPS_MAX && run.now() < Time(3_600_000_000) && run.skip() {}

    let scene = run.scene();
    let violated = scene.violations.first().map(|it| format!("{it:?}"));
    let alarm = if !has_initial_fault {
        scene.false_alarms.first().map(|it| format!("{it:?}"))
    } else {
        None
    };

    let restarted = run.holds("no-restart") == Some(false);
    let restarted = restarted.then(|| "a server is restarted".to_string());
    violated.or(alarm).or(restarted).or_else(|| ledger_contradiction(&scene))
}

/// Checks [`problem_without_faults`] for extreme and random parameter values.
pub fn no_alarm_is_raised_without_faults(suite: &Suite) {
    let mut problems = Vec::new();
    let lab = suite.lab;
    for setup in fault_free_setups(lab) {
        problems.extend(problem_without_faults(&setup).map(|it| format!("{setup}: {it}")));
    }
    assert!(problems.is_empty(), "{} problems:\n{}", problems.len(), problems.join("\n"));
}

/// Checks that, under random faults and parameter values, the strip matches the service, and that no invariant breaks
/// unless a disk is lost.
pub fn the_fault_strip_matches_the_service_under_random_faults(suite: &Suite) {
    let mut problems = Vec::new();
    let lab = suite.lab;
    for seed in 0..random_setup_count() {
        let setup = random_setup(lab, seed, false);
        let plan = Attack { time: Span::from_secs(3), pace: Span::from_ms(150), wipe: true };
        let mut attacked = attack(&setup, seed, plan).expect("the setup is valid");
        if let Some(failure) = attacked.failure.as_ref().filter(|_| !has_lost_disk(&attacked)) {
            problems.push(format!("{setup}: {:?}", failure.violation));
            continue;
        }

        for _ in 0..20 {
            let scene = attacked.run.scene();
            if let Some(it) = ledger_contradiction(&scene) {
                problems.push(format!("{setup}: {it}"));
                break;
            }
            let later = attacked.run.now() + Span::from_ms(100);
            run_until(&mut *attacked.run, later);
        }
    }

    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
