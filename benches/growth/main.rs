//! Compares runs of the usual length with runs that have ten times the length and ten times the actions.
//!
//! `cargo bench --bench growth -- [LAB]...` prints each lab's largest growth factors, that is, the cost of the long run
//! divided by the cost of the short run. `--all` also prints the factors of each workload. `--long` compares runs of 10
//! and 100 times the usual length instead, and `--simulate` measures only the simulation, which is quicker.

mod cost;
#[path = "../world/counting.rs"]
mod counting;
mod faults;

use cost::{PHASE_NAMES, RunCost, growth_factor, mode_workloads, workloads};
use faultline::labs;

/// Minimum time counted for a phase, in seconds. Shorter measurements are dominated by noise.
const MIN_PHASE_SECONDS: f64 = 0.001;

/// The factor from which a workload is measured again.
const SUSPECT_FACTOR: f64 = 14.0;

fn main() {
    let (flags, chosen): (Vec<_>, Vec<_>) =
        std::env::args().skip(1).partition(|argument| argument.starts_with('-'));
    let has = |flag: &str| flags.iter().any(|given| given == flag);
    let columns = PHASE_NAMES.map(|phase| format!("{phase:>7}")).concat();
    println!("{:36}{:>28}{:>28}", "factor for ten times the run", "time", "bytes allocated");
    println!("{:36}{columns}{columns}{:>7}{:>7}", "", "kept", "steps");

    for lab in labs::ALL {
        if !chosen.is_empty() && !chosen.iter().any(|id| id == lab.id) {
            continue;
        }

        let mut largest = [0.0_f64; 10];
        for load in workloads(lab).into_iter().chain(mode_workloads(lab)) {
            let measure = |repetitions| {
                if has("--simulate") {
                    load.measure_simulation(repetitions)
                } else {
                    load.measure(repetitions)
                }
            };

            let factors = median_factors(measure, if has("--long") { 10 } else { 1 });
            if has("--all") {
                print_row(&format!("{}: {}", lab.id, load.name), &factors);
            }
            largest.iter_mut().zip(factors).for_each(|(max, factor)| *max = max.max(factor));
        }

        print_row(lab.id, &largest);
    }
}

/// Returns a workload's growth factors. If one is high, which noise can cause, each is the median of three measurements.
fn median_factors(measure: impl Fn(u64) -> RunCost, repetitions: u64) -> Vec<f64> {
    let sample = || growth_factors(&measure(repetitions), &measure(10 * repetitions));
    let first = sample();
    if first.iter().all(|factor| factor.is_nan() || *factor < SUSPECT_FACTOR) {
        return first;
    }

    let samples = [first, sample(), sample()];
    let median = |index: usize| {
        let mut values = samples.each_ref().map(|sample| sample[index]);
        values.sort_by(f64::total_cmp);
        values[1]
    };
    (0..samples[0].len()).map(median).collect()
}

/// Returns the growth factors of a workload: for the time of each phase, for the allocations of each phase, for the
/// retained memory, and for the number of steps. Only the last shows a flood: the others are scaled to the steps.
fn growth_factors(usual: &RunCost, long: &RunCost) -> Vec<f64> {
    let factor_of = |quantity: &dyn Fn(&RunCost) -> f64| growth_factor(usual, long, quantity);
    let phases = 0..PHASE_NAMES.len();
    let times = phases
        .clone()
        .map(|phase| factor_of(&|run| run.phases[phase].seconds.max(MIN_PHASE_SECONDS)));
    let bytes = phases.map(|phase| factor_of(&|run| run.phases[phase].allocated_bytes as f64));
    let kept = factor_of(&|run| run.retained_bytes as f64);
    let steps = long.steps as f64 / usual.steps as f64;
    times.chain(bytes).chain([kept, steps]).collect()
}

fn print_row(name: &str, factors: &[f64]) {
    let factors: String = factors.iter().map(|factor| format!("{factor:7.1}")).collect();
    println!("{name:36}{factors}");
}
