//! The corrected variant, the course's code, and mutations that each break one decision.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "Writes a temporary file, syncs it, renames it, and loads the newest complete one.",
    as_printed: "The course's Python: each file is named by the time, and the newest is loaded.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        NoSync {
            what: "Renames the file without waiting until its contents are on disk.",
            witness: "../content/witnesses/no-sync.txt",
        }
        InPlace {
            what: "Writes each checkpoint over the last one.",
            witness: "../content/witnesses/in-place.txt",
        }
        UsesTwice {
            what: "The customer does not check for duplicate results.",
            witness: "../content/witnesses/uses-twice.txt",
        }
        ForgetsMessages {
            what: "A snapshot contains the balances but not the money in transit.",
            witness: "../content/witnesses/forgets-messages.txt",
        }
        SavesAlone {
            what: "Each branch saves its balance when b1 says so, and sends no markers of its own.",
            witness: "../content/witnesses/saves-alone.txt",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness::from_file("CP-1", include_str!("../content/witnesses/cp-1.txt")),
    Witness::from_file("CP-2", include_str!("../content/witnesses/cp-2.txt")),
    Witness::from_file("CP-3", include_str!("../content/witnesses/cp-3.txt")),
    Witness::from_file("CP-4", include_str!("../content/witnesses/cp-4.txt")),
    Witness::from_file("CP-5", include_str!("../content/witnesses/cp-5.txt")),
    Witness::from_file("CP-6", include_str!("../content/witnesses/cp-6.txt")),
    Witness::from_file("CP-7", include_str!("../content/witnesses/cp-7.txt")),
    Witness::from_file("CP-8", include_str!("../content/witnesses/cp-8.txt")),
];
