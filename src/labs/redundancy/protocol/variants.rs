//! The lab's variants: the correct design, the design in the course's diagram, and mutations that each introduce one
//! deliberate bug.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "Each primary has its own epoch, and steps down when it learns of a newer one.",
    as_printed: "The course's diagram: the standby takes over when heartbeats stop. There are no \
                 epochs, and no primary ever steps down.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        KeepsTheDead {
            what: "The balancer keeps sending requests to a server that does not answer.",
            witness: "../content/witnesses/keeps-the-dead.txt",
        }
        FillsTheFirst {
            what: "The balancer sends everything to the first server that works.",
            witness: "../content/witnesses/fills-the-first.txt",
        }
        ConfirmsFirst {
            what: "The primary confirms requests before the storage has them.",
            witness: "../content/witnesses/confirms-first.txt",
        }
        GivesEpochTwice {
            what: "The storage gives the new primary the epoch of the old one.",
            witness: "../content/witnesses/gives-epoch-twice.txt",
        }
        ForgetsEpoch {
            what: "The storage keeps the newest epoch in memory only.",
            witness: "../content/witnesses/forgets-epoch.txt",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] =
    &[Witness::from_file("no-fencing", include_str!("../content/witnesses/no-fencing.txt"))];
