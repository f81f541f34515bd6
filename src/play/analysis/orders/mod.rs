//! "Try every order": runs the [exhaustive search](faultline_sim::orders) of a setup, and reports its result.

mod replay;

use faultline_kit::Setup;
use faultline_sim::language::{grouped, translate};
use faultline_sim::orders::{Bounds, MEMORY_MAX_MB, Scope, Search, System, Verdict};
use faultline_sim::{msg, tr, trn};

pub use replay::FailingOrder;

/// Number of states that one call of [`OrderSearch::advance`] checks.
const STATES_PER_SLICE: usize = 100;

const ASSUMPTIONS: &str = msg!(
    "Any message may be delayed, lost or duplicated, any timer may fire at any time, and any node may stop for good."
);

/// A search in progress. Dropping it cancels it.
pub struct OrderSearch {
    setup: Setup,
    scope: Scope,
    bounds: Bounds,
    search: Search,
}

/// The result of a search.
#[derive(Clone, Debug)]
pub struct Report {
    /// How the search ended.
    pub conclusion: Conclusion,
    /// The number of states checked.
    pub states: u64,
    /// No run with fewer deliveries fails. A failing run has exactly this many.
    pub deliveries: u16,
    /// Sentences that state what was checked, within which bounds.
    pub remarks: Vec<String>,
}

/// How a search ended.
#[derive(Clone, Debug)]
pub enum Conclusion {
    /// This is the failing run with the fewest deliveries.
    Broken(FailingOrder),
    /// No run within the bounds fails.
    Safe,
    /// The search reached its memory limit first.
    Incomplete,
}

/// Returns what a search of this setup checks, and the bounds that it offers. Fails if the lab has no such search.
pub fn scope(setup: &Setup) -> Result<Scope, String> {
    Ok(system(setup)?.scope())
}

fn system(setup: &Setup) -> Result<System, String> {
    let lab = setup.lab().id;
    setup.start()?.order_search().ok_or_else(|| {
        format!("the lab `{lab}` cannot try every order; use `paxos` or `commit`, or search at random with `faultline break {lab}`")
    })
}

impl OrderSearch {
    /// Starts a search with the setup's variant and settings. The error states what is allowed.
    pub fn new(setup: &Setup, bounds: Bounds) -> Result<OrderSearch, String> {
        let system = system(setup)?;
        let scope = system.scope();
        Ok(OrderSearch {
            setup: setup.clone(),
            scope,
            bounds,
            search: Search::new(system, bounds)?,
        })
    }

    /// Searches for about a millisecond. Returns the result if the search has ended; do not call it again after that.
    /// The result is an error if the simulator does not confirm the failing run.
    pub fn advance(&mut self) -> Option<Result<Report, String>> {
        let conclusion = match self.search.advance(STATES_PER_SLICE)? {
            Verdict::Broken(moves) => FailingOrder::new(&self.setup, &moves, self.scope.goal)
                .map(Conclusion::Broken)
                .map_err(|why| tr!("the search found a failing run that does not replay ({why}); please report this bug")),
            Verdict::Safe => Ok(Conclusion::Safe),
            _ => Ok(Conclusion::Incomplete),
        };

        let states = self.search.states();
        let deliveries = self.search.deliveries();
        Some(conclusion.map(|conclusion| Report {
            conclusion,
            states,
            deliveries,
            remarks: self.remarks(),
        }))
    }

    /// Describes how far the search has come.
    pub fn progress(&self) -> String {
        let states = grouped(self.search.states());
        let deliveries = self.search.deliveries();
        tr!("States checked: {states}. Deliveries per run: up to {deliveries}.")
    }

    fn remarks(&self) -> Vec<String> {
        let Scope { goal, rounds_label, omissions, .. } = self.scope;
        let Bounds { rounds, crashes, .. } = self.bounds;
        let definition = self.setup.lab().goal(goal);
        let property = definition.map_or(goal, |it| translate(it.means));
        vec![
            tr!("The search looks for a run in which this is false: “{property}”"),
            tr!(
                "{rounds_label}: at most {rounds}. Crashes with a restart: at most {crashes}.",
                rounds_label = translate(rounds_label)
            ),
            translate(ASSUMPTIONS).into(),
            translate(omissions).into(),
        ]
    }
}

impl Report {
    /// States the result.
    pub fn summary(&self) -> String {
        let states = grouped(self.states);
        let deliveries = self.deliveries;
        match self.conclusion {
            Conclusion::Broken(_) => trn!(
                deliveries,
                "The shortest failing run has {deliveries} delivery. The search checked {states} states.",
                "The shortest failing run has {deliveries} deliveries. The search checked {states} states."
            ),
            Conclusion::Safe => {
                tr!("No order fails within these bounds. The search checked {states} states.")
            }
            Conclusion::Incomplete => tr!(
                "The search is incomplete: it reached its memory limit of {MEMORY_MAX_MB} MB after {states} states. \
                 A run with {deliveries} or more deliveries may still fail. Lower the bounds for a complete answer."
            ),
        }
    }
}
