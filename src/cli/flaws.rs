//! `faultline break --flaws`: tests whether the search finds each known flaw. Each search uses the setup of the flaw's
//! witness, which is the script that demonstrates the flaw. If the random search misses a flaw, a lab that can try
//! every order does so.

use std::io::{self, Write};

use serde::{Deserialize, Serialize};

use faultline_kit::{Lab, Setup, Variant, Witness, catalogue};
use faultline_play::analysis::orders::{self, Conclusion, OrderSearch};
use faultline_play::analysis::search::{
    DEFAULT_FAILURE_DURATION, Plan, Progress, RUNS_MAX, Search, Target,
};
use faultline_play::jobs::{Task, pause};
use faultline_play::script::{Action, Script};

use super::progress::{self, TaskListJob};

/// The [effort](Search::effort) that is spent on each flaw.
const EFFORT_PER_FLAW: u64 = 5_000_000;
/// Number of events that the search simulates before it yields to the scheduler.
const EVENTS_PER_SLICE: u64 = 1_000;

/// The search for one flaw, identified by the lab's id, the index of the variant and the index of the witness script.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct FlawSearchTask {
    lab: String,
    variant: usize,
    witness: usize,
}

#[derive(Serialize, Deserialize)]
struct FlawResult {
    runs: u64,
    events: u64,
    /// Number of actions in the counterexample, or `None` if the search did not find the flaw.
    acts: Option<usize>,
    witness_acts: usize,
    /// Whether the counterexample comes from trying every order.
    is_exhaustive: bool,
}

impl FlawSearchTask {
    fn resolve_witness(&self) -> (&'static Lab, &'static Variant, &'static Witness) {
        let lab = catalogue::find(&self.lab).expect("every listed lab is loaded");
        let variant = &lab.variants[self.variant];
        (lab, variant, &variant.witnesses[self.witness])
    }
}

impl Task for FlawSearchTask {
    type Output = FlawResult;

    fn labs(&self) -> Vec<&'static str> {
        vec![self.resolve_witness().0.id]
    }

    async fn run(self) -> FlawResult {
        let (lab, variant, witness) = self.resolve_witness();
        let mut script: Script = witness.script.parse().expect("a lab's own scripts are valid");
        script.setup.set_variant(variant.name).expect("it is a variant of this lab");

        let witness_acts =
            script.lines.iter().filter(|line| matches!(line.act, Action::Input(_))).count();
        let target = Target::read(witness.breaks, lab)
            .expect("a witness names an invariant or a goal of its lab");
        let plan = Plan {
            setup: script.setup.with_automatic_network(),
            target,
            lasts: DEFAULT_FAILURE_DURATION,
            wipe: witness.script.contains(" wipe "),
            runs: RUNS_MAX,
        };

        let mut search = Search::new(plan).expect("the witness starts");
        while search.advance(EVENTS_PER_SLICE) {
            if search.effort() >= EFFORT_PER_FLAW {
                search.stop_exploring();
            }
            pause().await;
        }

        let Progress { runs, events, .. } = search.progress();
        let acts = search
            .found()
            .filter(|found| found.is_survived != Some(false))
            .map(|found| found.acts.len());

        let fallback = if acts.is_none() { try_every_order(&script.setup).await } else { None };
        FlawResult {
            runs,
            events,
            acts: acts.or(fallback),
            witness_acts,
            is_exhaustive: fallback.is_some(),
        }
    }
}

/// Returns the number of actions in the shortest failing run, if the lab can try every order and that finds one.
async fn try_every_order(setup: &Setup) -> Option<usize> {
    let mut search = OrderSearch::new(setup, orders::scope(setup).ok()?.default).ok()?;
    loop {
        if let Some(report) = search.advance() {
            let Conclusion::Broken(run) = report.ok()?.conclusion else { return None };
            return Some(run.steps.len());
        }
        pause().await;
    }
}

/// Searches for each known flaw of these labs and prints a table of the results. If `variant_name` is given, only
/// variants with that name are searched.
pub(super) fn search_known_flaws(
    labs: &[&'static Lab],
    variant_name: Option<&str>,
    out: &mut impl Write,
) -> io::Result<()> {
    let mut tasks = Vec::new();
    for lab in labs {
        for (variant, it) in lab
            .variants
            .iter()
            .enumerate()
            .filter(|(_, it)| variant_name.is_none_or(|name| name == it.name))
        {
            tasks.extend((0..it.witnesses.len()).map(|witness| FlawSearchTask {
                lab: lab.id.into(),
                variant,
                witness,
            }));
        }
    }

    writeln!(
        out,
        "{:<12} {:<26} {:<26} {:>6} {:>10} {:>5} {:>8}",
        "lab", "flaw", "breaks", "runs", "events", "acts", "witness"
    )?;

    let bar = progress::new_progress_bar(tasks.len(), "flaws");
    let mut job = TaskListJob { tasks, outputs: Vec::new() };
    progress::run_and_print_results(&mut job, &bar, |TaskListJob { tasks, outputs }| {
        let index = outputs.len() - 1;
        let (lab, _, Witness { flaw, breaks, .. }) = tasks[index].resolve_witness();
        let FlawResult { runs, events, acts, witness_acts, is_exhaustive } = outputs[index];
        let note = if is_exhaustive { "  (by trying every order)" } else { "" };
        let acts = acts.map_or("-".to_string(), |acts| acts.to_string());
        bar.inc(1);

        bar.suspend(|| {
            writeln!(
                out,
                "{:<12} {flaw:<26} {breaks:<26} {runs:>6} {events:>10} {acts:>5} {witness_acts:>8}{note}",
                lab.id
            )?;
            out.flush()
        })
    })?;

    let mut shares: Vec<usize> =
        job.outputs.iter().filter_map(|it| Some(100 * it.acts? / it.witness_acts.max(1))).collect();
    shares.sort_unstable();

    let median = shares.get(shares.len() / 2).copied().unwrap_or(0);
    writeln!(
        out,
        "{} of {} found; median: {median} % of the witness's actions",
        shares.len(),
        job.tasks.len()
    )
}
