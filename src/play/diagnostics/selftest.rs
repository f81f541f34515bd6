//! A determinism self-test: checks that this machine computes the same runs as every other.
//!
//! The self-test plays five runs per lab, spread across the lab's variants. It also plays each of the course's Python
//! classes, both corrected and in its original, as-printed form. An adversary attacks every run. The digests must be
//! equal natively and in every browser. The page shows the digests at `#/selftest`, and a test compares them.

use std::hash::Hasher;

use faultline_kit::catalogue;
use faultline_kit::detection::phi::{Shape, phi};
use faultline_kit::{Lab, Setup};
use faultline_sim::{Digest, Span};

use crate::analysis::search::{Attack, attack};

/// Returns the number of runs for a catalogue of `labs` labs.
pub const fn runs(labs: usize) -> u64 {
    RUNS_PER_LAB * labs as u64 + AS_PRINTED_RUNS
}

/// Number of runs per lab. These runs come first. They are followed by `AS_PRINTED_RUNS` runs of the course's Python
/// classes in their original, uncorrected form.
const RUNS_PER_LAB: u64 = 5;
const AS_PRINTED_RUNS: u64 = 5;

/// The result of one self-test run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SelfTestResult {
    /// The run's setup, as the first line of a script.
    pub setup: String,
    /// The number of steps taken.
    pub steps: u64,
    /// Digest of all steps, of the final scene as the page receives it, and of the exact bits of a few outputs of the
    /// phi accrual failure detector. Together, the runs cover the same range of phi inputs as the native tests.
    pub digest: String,
}

/// Plays the `n`th run of the self-test.
pub fn run(n: u64, labs: &[&'static Lab]) -> SelfTestResult {
    let setup = setup(n, labs);
    let plan = Attack { time: Span::from_secs(3), pace: Span::from_ms(40), wipe: true };
    let attacked = attack(&setup, n, plan).expect("the default setup is valid");
    let scene = serde_json::to_string(&attacked.run.scene()).expect("a scene is plain data");
    let mut digest = Digest::default();
    digest.write(attacked.run.digest().as_bytes());
    digest.write(scene.as_bytes());

    for shape in Shape::ALL {
        for tenth in 0..4 {
            // The standard deviation is 10, so across all runs, `silence` sweeps from 5 standard deviations below the
            // mean to 35 above it.
            let silence = (50 + n * 4 + tenth) as f64;
            digest.write_u64(phi(shape, silence, 100.0, 10.0).to_bits());
        }
    }

    SelfTestResult {
        setup: setup.to_string(),
        steps: attacked.run.next_step(),
        digest: digest.text(),
    }
}

/// Returns the setup of the `n`th run.
pub fn setup(n: u64, labs: &[&'static Lab]) -> Setup {
    let first_printed = RUNS_PER_LAB * catalogue::listing().len() as u64;
    let programmed = labs.iter().find(|lab| lab.program.is_some() && lab.designer.is_none());
    if let Some(lab) = programmed
        && (first_printed..first_printed + AS_PRINTED_RUNS).contains(&n)
    {
        let mut setup = Setup::new(lab, n);
        setup.set_variant("as-printed").expect("its classes are the course's");
        return with_program_at(setup, n - first_printed);
    }

    let lab = labs[(n % labs.len() as u64) as usize];
    let round = n / labs.len() as u64;
    let mut setup = Setup::new(lab, n);
    if lab.program.is_some() && lab.designer.is_none() {
        return with_program_at(setup.corrected(), round);
    }

    let variant = &lab.variants[(round % lab.variants.len() as u64) as usize];
    setup.set_variant(variant.name).expect("the variant belongs to this lab");
    setup
}

/// Selects the lab's program at `index`, modulo the number of programs.
fn with_program_at(mut setup: Setup, index: u64) -> Setup {
    let class = &setup.lab().params[0];
    setup.set_param(class.name, index % (class.range.1 + 1)).expect("the value is in range");
    setup
}
