//! Does this machine compute what every other one does?
//!
//! Five runs a lab, spread over its variants, and each Python class both mended and as printed; an adversary disturbs
//! them all. Their digests must be the same natively and in every browser; the page shows them at `#/selftest`, and a test
//! compares.

use std::hash::Hasher;

use faultline_kit::catalogue;
use faultline_kit::detection::phi::{Shape, phi};
use faultline_kit::{Lab, Setup};
use faultline_sim::{Digest, Span};

use super::search::{Attack, attack};

/// Returns the number of runs for a catalogue of `labs` labs.
pub const fn runs(labs: usize) -> u64 {
    PER_LAB * labs as u64 + PRINTED
}

/// The first runs cycle through the labs, and the last ones through the printed Python classes.
const PER_LAB: u64 = 5;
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

/// Returns the setup of the `n`th run.
pub fn setup(n: u64, labs: &[&'static Lab]) -> Setup {
    let first_printed = PER_LAB * catalogue::listing().len() as u64;
    let programmed = labs.iter().find(|lab| lab.program.is_some());
    if let Some(lab) = programmed.filter(|_| (first_printed..first_printed + PRINTED).contains(&n))
    {
        let mut setup = Setup::new(lab, n);
        setup.set_variant("as-printed").expect("its classes are the course's");
        return with_class(setup, n - first_printed);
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
