//! The variants: corrected, as printed in the course, and mutations that each break one decision.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "Answers first, holds one election per epoch, limits every wait, and never follows a lower id.",
    as_printed: "The course's Python code, with its blocking calls and nine flaws.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        AdoptsLower {
            what: "Follows every node that sends a COORDINATOR, even one with a lower id.",
            witness: "../content/witnesses/adopts-lower.txt",
        }
        WaitsForEver {
            what: "After an OK, waits for the COORDINATOR without a timer.",
            witness: "../content/witnesses/waits-for-ever.txt",
        }
        ElectionForEach {
            what: "Starts a new election for every ELECTION that it receives.",
            witness: "../content/witnesses/election-for-each.txt",
        }
        OkToAnyone {
            what: "Answers OK to nodes with higher ids, too.",
            witness: "../content/witnesses/ok-to-anyone.txt",
        }
        DeafToRivals {
            what: "Ignores the heartbeats of a second leader.",
            witness: "../content/witnesses/deaf-to-rivals.txt",
        }
        TakesAnyToken {
            what: "The storage accepts every write, whatever its fencing token.",
            witness: "../content/witnesses/takes-any-token.txt",
        }
    }
}

/// One witness for each flaw of the course's code.
const PRINTED_WITNESSES: &[Witness] = &[
    Witness::from_file("BU-1", include_str!("../content/witnesses/bu-1.txt")),
    Witness::from_file("BU-2", include_str!("../content/witnesses/bu-2.txt")),
    Witness::from_file("BU-3", include_str!("../content/witnesses/bu-3.txt")),
    Witness::from_file("BU-4", include_str!("../content/witnesses/bu-4.txt")),
    Witness::from_file("BU-5", include_str!("../content/witnesses/bu-5.txt")),
    Witness::from_file("BU-6", include_str!("../content/witnesses/bu-6.txt")),
    Witness::from_file("BU-7", include_str!("../content/witnesses/bu-7.txt")),
    Witness::from_file("BU-8", include_str!("../content/witnesses/bu-8.txt")),
    Witness::from_file("BU-9", include_str!("../content/witnesses/bu-9.txt")),
];
