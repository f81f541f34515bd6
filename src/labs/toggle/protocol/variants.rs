//! The lab's variants, with the witness scripts that distinguish each flawed variant from the corrected variant.

use faultline_kit::Witness;
use faultline_kit::path;
use faultline_kit::variants;

variants! {
    corrected: "The operator's decision, failures and a lack of threads are separate reasons to turn a feature off, and each can end.",
    as_printed: "The course's class, line by line.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        OneFailure {
            what: "One failure turns a feature off for all users.",
            witness: "../content/witnesses/one-failure.txt",
        }
        NoWayBack {
            what: "A feature that was turned off for failures stays off.",
            witness: "../content/witnesses/no-way-back.txt",
        }
        TrialsUnbounded {
            what: "After the wait, every request tests the feature.",
            witness: "../content/witnesses/trials-unbounded.txt",
        }
        OneSwitch {
            what: "One switch for the operator's decision and for failures.",
            witness: "../content/witnesses/one-switch.txt",
        }
        NewKey {
            what: "The card is charged under a new key.",
            shows: "The wallet charges and then fails, and the card is charged again.",
            script: include_str!("../content/witnesses/ft-5.txt"),
            breaks: "charged-once",
        }
        BestFirst {
            what: "First turns off the feature that loses the most value per millisecond.",
            witness: "../content/witnesses/best-first.txt",
        }
        OffByOne {
            what: "Compares with ≤ instead of <: when all threads are busy or the queue is full, it accepts one more.",
            shows: "The gateway has one thread and builds two pages at the same time.",
            script: include_str!("../content/witnesses/off-by-one.txt"),
            breaks: path::THREADS_HOLD.name,
            flaw: "off-by-one, queue",
            shows: "The queue has room for 20 requests, and 21 wait in it.",
            script: include_str!("../content/witnesses/off-by-one.txt"),
            breaks: path::QUEUE_HOLDS.name,
        }
    }
}

/// Witnesses for each flaw in the course's code.
const PRINTED_WITNESSES: &[Witness] = &[
    Witness::from_file("FT-1", include_str!("../content/witnesses/ft-1.txt")),
    Witness::from_file("FT-1, for good", include_str!("../content/witnesses/ft-1-for-good.txt")),
    Witness::from_file("FT-2", include_str!("../content/witnesses/ft-2.txt")),
    Witness::from_file("FT-3", include_str!("../content/witnesses/ft-3.txt")),
    Witness::from_file("FT-4", include_str!("../content/witnesses/ft-4.txt")),
    Witness {
        flaw: "FT-5",
        shows: "The wallet charges and then fails. The fallback charges too.",
        script: include_str!("../content/witnesses/ft-5.txt"),
        breaks: "charged-once",
    },
    Witness::from_file("FT-6", include_str!("../content/witnesses/ft-6.txt")),
    Witness::from_file("FT-6, slow", include_str!("../content/witnesses/ft-6-slow.txt")),
];
