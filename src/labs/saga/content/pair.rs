//! The comparison with two-phase commit.

use faultline_kit::pair::{Pair, PairName, PairScenario};
use faultline_sim::msg;

pub static PAIR: Pair = Pair {
    name: PairName { id: "saga-commit", labs: ["saga", "commit"] },
    summary: msg!("The same transfer and the same faults, with and without locks."),
    stories: &[
        PairScenario {
            id: "service-crash",
            title: msg!("The transfer service crashes"),
            shows: msg!(
                "In the saga, $30 is in neither account for 7 s. Two-phase commit keeps all \
                    $150, but locks both customers out."
            ),
            seed: 1,
            script: "3450ms crash o1\n10s restart o1\n12s stop\n",
        },
        PairScenario {
            id: "bank-refuses",
            title: msg!("Ben's bank refuses"),
            shows: msg!(
                "The saga takes Anna's money and refunds it. Two-phase commit asks first, so \
                    her balance never changes."
            ),
            seed: 1,
            script: "2s fault s3 refuse\n6s stop\n",
        },
    ],
    table: &[],
    source: "",
};
