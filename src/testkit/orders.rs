//! Helpers for testing a lab's [model](faultline_sim::orders::Model). Each takes a setup as the words after `lab` in a
//! script, such as `paxos acceptors=4`.

use faultline_kit::Setup;
use faultline_play::Script;
use faultline_play::analysis::orders::{Conclusion, OrderSearch};
use faultline_sim::orders::{Bounds, Search, System};

/// Parses a setup.
pub fn setup(words: &str) -> Setup {
    format!("lab {words}").parse::<Script>().expect("the setup is valid").setup
}

/// Returns the system that a search of this setup explores.
pub fn system(words: &str) -> System {
    setup(words).start().expect("the setup starts").order_search().expect("the lab has a model")
}

/// Tries every order within `bounds`, or else within the lab's default bounds. Returns the number of deliveries in the
/// shortest failing run, if there is one. Panics if the search is incomplete, or if its run does not replay.
pub fn fewest_deliveries(words: &str, bounds: Option<Bounds>) -> Option<u16> {
    let bounds = bounds.unwrap_or_else(|| system(words).scope().default);
    let mut search = OrderSearch::new(&setup(words), bounds).expect("the bounds are valid");
    loop {
        let Some(report) = search.advance() else { continue };
        let report = report.unwrap_or_else(|why| panic!("{words}: {why}"));
        return match report.conclusion {
            Conclusion::Broken(_) => Some(report.deliveries),
            Conclusion::Safe => None,
            _ => panic!("{words}: {}", report.summary()),
        };
    }
}

/// Asserts that the search reaches the same histories, with the same deliveries, with and without its reductions.
pub fn assert_reductions_are_sound(system: impl Fn() -> System, bounds: Bounds) {
    let [reduced, plain] = [Search::new, Search::without_reductions].map(|start| {
        let search = start(system(), bounds).expect("the bounds are valid");
        search.reachable_histories().expect("the search fits in memory")
    });
    assert!(plain.len() > 1, "nothing happens within {bounds:?}");
    assert_eq!(reduced, plain, "{bounds:?}");
}
