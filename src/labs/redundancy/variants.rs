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
            shows: "One of three servers crashes, and from then on a third of the requests go \
                    unanswered.",
            script: include_str!("witnesses/keeps-the-dead.txt"),
            breaks: "all-served",
        }
        FillsTheFirst {
            what: "The balancer sends everything to the first server that works.",
            shows: "Two servers are idle while the first one is overloaded.",
            script: include_str!("witnesses/fills-the-first.txt"),
            breaks: "equal-shares",
        }
        ConfirmsFirst {
            what: "The primary confirms requests before the storage has them.",
            shows: "The write is lost, although the users have received a confirmation.",
            script: include_str!("witnesses/confirms-first.txt"),
            breaks: "confirmed-is-stored",
        }
        GivesEpochTwice {
            what: "The storage gives the new primary the epoch of the old one.",
            shows: "Both servers write in epoch 32, and the storage cannot tell which of them is old.",
            script: include_str!("witnesses/gives-epoch-twice.txt"),
            breaks: "one-writer-an-epoch",
        }
        ForgetsEpoch {
            what: "The storage keeps the newest epoch in memory only.",
            shows: "The storage restarts, and then accepts a write from a primary that was \
                    replaced long ago.",
            script: include_str!("witnesses/forgets-epoch.txt"),
            breaks: "old-epoch-refused",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[Witness {
    flaw: "no-fencing",
    shows: "The link between the two servers is cut. Both are primary, and each overwrites what the other has stored.",
    script: include_str!("witnesses/no-fencing.txt"),
    breaks: "nothing-lost",
}];
