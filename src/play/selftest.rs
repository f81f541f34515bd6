//! Does this machine compute what every other one does?
//!
//! Five runs a lab, spread over its variants, and each Python class both mended and as printed; an adversary disturbs
//! them all. Their digests must be the same natively and in every browser; the page shows them at `#/selftest`, and a test
//! compares.

use std::hash::Hasher;

use crate::labs::kit::detection::phi::{Shape, phi};
use crate::labs::{LISTING, Lab, Setup};
use crate::sim::{Digest, Span};

use super::search::{Attack, attack};

/// How many runs there are.
pub const RUNS: u64 = SPREAD + PRINTED;

/// The first runs go round all labs, and the last ones round the printed Python classes.
const SPREAD: u64 = 5 * LISTING.len() as u64;
const PRINTED: u64 = 5;

/// What one run came to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// How the run begins, as in a script.
    pub setup: String,
    pub steps: u64,
    /// Over everything that happened, over the whole scene at the end as the page gets it, and over phi at
    /// a few silences, bit by bit: all runs together go through the whole range that is tested natively.
    pub digest: String,
}

/// Plays the `n`th run over these labs.
pub fn run(n: u64, labs: &[&'static Lab]) -> Outcome {
    let setup = setup(n, labs);
    let plan = Attack { time: Span::from_secs(3), pace: Span::from_ms(40), wipe: true };
    let attacked = attack(&setup, n, plan).expect("the defaults make sense");
    let scene = serde_json::to_string(&attacked.run.scene()).expect("a scene is plain data");
    let mut digest = Digest::default();
    digest.write(attacked.run.digest().as_bytes());
    digest.write(scene.as_bytes());
    for shape in Shape::ALL {
        for tenth in 0..4 {
            // In tenths of a deviation, from 5 below the mean to 35 beyond it.
            let silence = (50 + n * 4 + tenth) as f64;
            digest.write_u64(phi(shape, silence, 100.0, 10.0).to_bits());
        }
    }
    Outcome { setup: setup.to_string(), steps: attacked.run.next_step(), digest: digest.text() }
}

/// How the `n`th run begins.
fn setup(n: u64, labs: &[&'static Lab]) -> Setup {
    let programmed = labs.iter().find(|lab| lab.program.is_some());
    if let Some(lab) = programmed.filter(|_| (SPREAD..RUNS).contains(&n)) {
        let mut setup = Setup::new(lab, n);
        setup.set_variant("as-printed").expect("its classes are the course's");
        return with_class(setup, n - SPREAD);
    }
    let (lab, round) = (labs[(n % labs.len() as u64) as usize], n / labs.len() as u64);
    let mut setup = Setup::new(lab, n);
    if lab.program.is_some() {
        return with_class(setup.corrected(), round);
    }
    let variant = &lab.variants[(round % lab.variants.len() as u64) as usize];
    setup.set_variant(variant.name).expect("it is in the table");
    setup
}

/// Chooses one of the lab's programs, each in turn.
fn with_class(mut setup: Setup, turn: u64) -> Setup {
    let class = &setup.lab().params[0];
    setup.set_param(class.name, turn % (class.range.1 + 1)).expect("it is in its range");
    setup
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::labs::ALL;

    #[test]
    fn every_python_class_runs_mended_and_as_printed() {
        let programs: BTreeSet<_> = (0..RUNS).filter_map(|n| setup(n, ALL).program()).collect();
        assert_eq!(programs.len(), 10);
    }
}
