//! Runs one script with many seeds to obtain distributions.
//!
//! A [`Batch`] plays a script once per seed and setup, using the same seeds for every setup, and records the
//! [`Measure`]s of each run. Drive it as a [job](crate::jobs), or with [`Batch::advance`].

mod chart;
mod distribution;
mod part;
mod player;
mod sweep;

use std::ops::Range;

use serde::Serialize;

use faultline_kit::{Param, Setup};
use faultline_sim::{StepIndex, Time, tr};

use crate::analysis::measure::{Measure, MeasureRecorder};
use crate::replay::PastActions;
use crate::script::run::Limits;
use crate::script::{Script, ScriptError};

pub use chart::{DistributionChart, SIDE, Shape, Tick};
pub use distribution::{Buckets, Distribution};
pub use part::{BatchPart, PartResult};
use player::Player;
pub use sweep::{Axes, Curve, Curves, Sweep};

/// Maximum number of seeds in a batch.
pub const SEEDS_MAX: u64 = 100_000;

/// The runs of one script over many seeds and one or more setups.
pub struct Batch {
    script: Script,
    /// The actions that each run repeats, in place of the script's lines.
    actions: Option<PastActions>,
    setups: Vec<Setup>,
    sweep: Option<Sweep>,
    measures: Vec<Measure>,
    /// The indexes of the runs to play. The range starts at zero, except when this batch runs a [`BatchPart`] of a
    /// larger batch.
    run_indexes: Range<usize>,
    limits: Limits,
    /// Results so far, ordered by seed and then by setup.
    results: Vec<RunResult>,
    current_run: Option<(Player, MeasureRecorder)>,
}

/// The result of one run in a batch.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct RunResult {
    /// Index into [`Batch::setups`].
    pub setup: usize,
    /// The seed of the run.
    pub seed: u64,
    /// The value of each measure, in the batch's order. `None` if the measured event never occurred.
    pub values: Vec<Option<u64>>,
    /// Names of the violated invariants.
    pub violations: Vec<&'static str>,
    /// Failed expectations and other problems in the script.
    pub problems: Vec<String>,
    /// Number of steps in the run.
    pub steps: StepIndex,
    /// Simulated time at the end of the run.
    #[serde(rename = "time_us")]
    pub time: Time,
    /// The script that a [replay](Batch::replaying) has come to.
    #[serde(skip)]
    replayed: Option<Box<Script>>,
}

impl RunResult {
    /// Returns the index of the first measure at or after `from` that has a nonzero value, or `from` if there is none.
    pub fn first_nonzero_measure(&self, from: usize) -> usize {
        let is_nonzero = |value: &Option<u64>| value.is_some_and(|value| value > 0);
        self.values.iter().skip(from).position(is_nonzero).map_or(from, |offset| from + offset)
    }
}

/// Returns, in script syntax, the settings in which `setup` differs from `other`. A differing setting is included even
/// if `setup` has the default value for it. Both setups must belong to the same lab. The seed is ignored.
pub fn setup_difference(setup: &Setup, other: &Setup) -> String {
    let differs = |param: &&Param| setup.param(param.name) != other.param(param.name);
    let params = setup.lab().params.iter().filter(differs);
    let word = |param: &Param| format!("{}={}", param.name, param.text(setup.param(param.name)));
    let mut words: Vec<String> = params.map(word).collect();
    if setup.variant().name != other.variant().name {
        words.push(format!("variant={}", setup.variant().name));
    }
    words.join(" ")
}

impl Batch {
    /// Creates a batch without running it. `others` are additional setups of the same lab. Every setup uses the same
    /// consecutive seeds, starting with the script's seed. Fails if a setup is invalid or `seeds` is out of range.
    pub fn new(
        script: Script,
        others: Vec<Setup>,
        measures: Vec<Measure>,
        seeds: u64,
        limits: Limits,
    ) -> Result<Batch, ScriptError> {
        let refuse = |message| ScriptError::new(1, 1, message);
        if seeds == 0 || seeds > SEEDS_MAX {
            return Err(refuse(tr!("the number of seeds must be from 1 to {SEEDS_MAX}")));
        }

        let mut setups = vec![script.setup.clone()];
        setups.extend(others);
        for setup in &setups {
            setup.start().map_err(refuse)?;
        }

        let run = crate::script::started_run(&script.setup).map_err(refuse)?;
        measures.iter().try_for_each(|it| it.term.check(&*run)).map_err(refuse)?;
        MeasureRecorder::new(&measures, script.setup.lab()).check(&*run).map_err(refuse)?;
        let run_indexes = 0..seeds as usize * setups.len();
        let script = Script { digest: None, ..script };
        Ok(Batch {
            script,
            actions: None,
            setups,
            sweep: None,
            measures,
            run_indexes,
            limits,
            results: Vec::new(),
            current_run: None,
        })
    }

    /// Creates a batch that runs each setup at each value of a sweep. [`Batch::setups`] lists the first setup with
    /// every value, then the second, and so on.
    pub fn swept(
        script: Script,
        others: Vec<Setup>,
        sweep: Sweep,
        measures: Vec<Measure>,
        seeds: u64,
        limits: Limits,
    ) -> Result<Batch, ScriptError> {
        let mut setups = vec![script.setup.clone()];
        setups.extend(others);
        let all = sweep.setups(&setups);
        let mut all = all.map_err(|message| ScriptError::new(1, 1, message))?;
        let others = all.split_off(1);
        let script = Script { setup: all.swap_remove(0), ..script };
        let batch = Batch::new(script, others, measures, seeds, limits)?;
        Ok(Batch { sweep: Some(sweep), ..batch })
    }

    /// Makes each run [replay](crate::replay) these actions. A setting in which the setups differ stays constant.
    pub fn replaying(self, actions: &PastActions) -> Batch {
        let own = actions.setup();
        let names = own.lab().params.iter().map(|it| it.name);
        let differs = |name: &&str| self.setups.iter().any(|it| it.param(name) != own.param(name));
        let constant: Vec<&str> = names.filter(differs).collect();
        Batch { actions: Some(actions.without_settings(&constant)), ..self }
    }

    /// Runs about `steps` more steps. Returns false once all runs are complete.
    pub fn advance(&mut self, steps: u64) -> bool {
        let mut left = steps;
        while left > 0 {
            let Some((mut player, mut recorder)) =
                self.current_run.take().or_else(|| self.start_next_run())
            else {
                return false;
            };

            loop {
                let Some(acted) = player.advance() else {
                    self.record_result(player, &recorder);
                    left -= 1;
                    break;
                };

                recorder.observe(player.run(), acted);
                left -= 1;
                if left == 0 {
                    self.current_run = Some((player, recorder));
                    break;
                }
            }
        }

        self.results.len() < self.total_runs()
    }

    /// Returns the total number of runs, including those not yet played.
    pub fn total_runs(&self) -> usize {
        self.run_indexes.len()
    }

    /// Returns the results so far, ordered by seed and then by setup.
    pub fn played(&self) -> &[RunResult] {
        &self.results
    }

    /// Returns the setups, starting with the script's own. The batch overrides their seeds.
    pub fn setups(&self) -> &[Setup] {
        &self.setups
    }

    /// Returns the parameter sweep, if any.
    pub fn sweep(&self) -> Option<&Sweep> {
        self.sweep.as_ref()
    }

    /// Returns the measures, in the order of [`RunResult::values`].
    pub fn measures(&self) -> &[Measure] {
        &self.measures
    }

    /// Returns the distribution of a measure under a setup, over the runs played so far. `setup` and `measure` are
    /// indexes.
    pub fn distribution(&self, setup: usize, measure: usize) -> Distribution {
        let under = self.results.iter().filter(|result| result.setup == setup);
        Distribution::new(under.map(|result| result.values[measure]))
    }

    /// Returns the script that reproduces one run of the batch.
    pub fn script(&self, setup: usize, seed: u64) -> Script {
        let result = self.results.iter().find(|it| (it.setup, it.seed) == (setup, seed));
        match result.and_then(|it| it.replayed.as_deref()) {
            Some(script) => script.clone(),
            None => self.seeded_script(setup, seed),
        }
    }

    fn seeded_script(&self, setup: usize, seed: u64) -> Script {
        let mut script = self.script.clone();
        script.setup = self.setups[setup].clone();
        script.setup.seed = seed;
        script
    }

    /// Returns the setup index and the seed of the next run.
    fn next_setup_and_seed(&self) -> (usize, u64) {
        let done = self.run_indexes.start + self.results.len();
        let setups = self.setups.len();
        (done % setups, self.script.setup.seed.wrapping_add((done / setups) as u64))
    }

    fn start_next_run(&self) -> Option<(Player, MeasureRecorder)> {
        if self.results.len() == self.total_runs() {
            return None;
        }
        let (setup, seed) = self.next_setup_and_seed();
        let player =
            Player::new(&self.seeded_script(setup, seed), self.actions.as_ref(), self.limits);
        Some((player, MeasureRecorder::new(&self.measures, self.script.setup.lab())))
    }

    fn record_result(&mut self, player: Player, recorder: &MeasureRecorder) {
        let (setup, seed) = self.next_setup_and_seed();
        let run = player.run();
        let values = self.measures.iter().map(|measure| recorder.evaluate(measure, run)).collect();
        let violations = run.violations().iter().map(|broken| broken.invariant).collect();
        let steps = run.next_step();
        let time = run.now();

        let invariants = self.script.setup.lab().invariants.iter();
        let unchecked = invariants.filter(|it| run.applies(it.name) && run.is_undecided(it.name));
        let unchecked: Vec<_> =
            unchecked.map(|it| format!("`{}` could not be checked", it.name)).collect();

        let (mut problems, replayed) = player.finish();
        problems.extend(unchecked);
        self.results.push(RunResult {
            setup,
            seed,
            values,
            violations,
            problems,
            steps,
            time,
            replayed,
        });
    }
}
