//! The setups that the adversary attacks. Each seed selects different cluster sizes and different values of the choice
//! parameters.

use std::collections::BTreeSet;

use faultline_kit::{Param, Setup};
use faultline_sim::rng::{Purpose, Rng};

use crate::{FULL_TEST_SEED_COUNT, Suite, seed_count};

impl Suite {
    /// Returns the setup for this seed. It is always valid.
    pub fn setup(&self, seed: u64) -> Setup {
        let mut setup = (0..)
            .map(|attempt| self.setup_with_choices(seed, attempt))
            .find(|setup| setup.start().is_ok())
            .expect("some combination of choices is valid");
        for name in ["nodes", "clients", "members", "workers", "monitors", "layers"] {
            if let Some(param) = self.lab.param(name) {
                let (least, greatest) = param.range;
                // Nine nodes are enough to expose bugs, and few enough to be quick.
                let value = least + seed % (greatest.min(9) - least + 1);
                setup.set_param(name, value).expect("the value is within range");
            }
        }

        (self.vary)(&mut setup);
        setup
    }

    /// Returns a setup with one combination of values of the lab's choice parameters. The setup may be invalid.
    fn setup_with_choices(&self, seed: u64, attempt: u64) -> Setup {
        let mut setup = Setup::new(self.lab, seed);
        let params = self.lab.params.iter().enumerate();

        // Consecutive seeds step through the combinations with a fixed stride. If the stride is coprime to the number
        // of combinations, every combination is visited.
        let mut combination = (seed + 61 * attempt) * 137;
        for (index, param) in params.filter(|(_, param)| is_varied_choice(param)).rev() {
            let count = param.choices.len() as u64;
            let choice = if (self.is_enumerated)(param.name) {
                let choice = combination % count;
                combination /= count;
                choice
            } else {
                Rng::new(seed, Purpose::Outside(3 + index as u64), attempt).below(count)
            };
            setup.set_param(param.name, param.range.0 + choice).expect("the value is within range");
        }
        setup
    }

    /// Returns the seeds that the adversary runs: all seeds below [`seed_count`], plus each later seed that covers a
    /// new pair of values of two choice parameters.
    pub(crate) fn adversary_seeds(&self) -> Vec<u64> {
        let mut covered = BTreeSet::new();
        let is_played = |seed: &u64| {
            let before = covered.len();
            covered.extend(choice_pairs(&self.setup(*seed)));
            *seed < seed_count() || covered.len() > before
        };
        (0..seed_count().max(FULL_TEST_SEED_COUNT)).filter(is_played).collect()
    }
}

fn is_varied_choice(param: &Param) -> bool {
    !param.choices.is_empty() && !param.is_network_switch() && *param != faultline_kit::QUIET
}

/// Two parameter names, each with a value.
type ChoicePair = [(&'static str, u64); 2];

/// Returns every pair of the lab's choice parameters.
fn param_pairs(setup: &Setup) -> Vec<[&'static Param; 2]> {
    let choices: Vec<_> = setup.lab().params.iter().filter(|it| is_varied_choice(it)).collect();
    let with_later = |index: usize| choices[index + 1..].iter().map(move |later| (index, *later));
    (0..choices.len()).flat_map(with_later).map(|(index, later)| [choices[index], later]).collect()
}

fn choice_pairs(setup: &Setup) -> Vec<ChoicePair> {
    let chosen = |param: &Param| (param.name, setup.param(param.name));
    param_pairs(setup).into_iter().map(|params| params.map(chosen)).collect()
}

/// Checks that the seeds of this test run cover every pair of values of any two choice parameters.
pub fn adversary_seeds_cover_every_pair_of_choices(suite: &Suite) {
    let setups: Vec<_> =
        suite.adversary_seeds().into_iter().map(|seed| suite.setup(seed)).collect();
    let covered: BTreeSet<ChoicePair> = setups.iter().flat_map(choice_pairs).collect();
    for [first, second] in param_pairs(&setups[0]) {
        let is_of_both =
            |pair: &&ChoicePair| pair.map(|(name, _)| name) == [first.name, second.name];
        let missing =
            first.choices.len() * second.choices.len() - covered.iter().filter(is_of_both).count();
        // A lab may reject one pair of values as invalid, such as a lease without CheckQuorum.
        assert!(missing <= 1, "{missing} pairs of {} and {} are missing", first.name, second.name);
    }
}
