//! The ways of doing it: as it should be, as the course draws it, and with one decision broken.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "Each primary has an epoch of its own, and steps down when it learns of a newer one.",
    as_printed: "The course's drawing: the standby takes over when it hears nothing. There are no epochs, and no primary ever stops.",
    witnesses: PRINTED,
    mutations: {
        KeepsTheDead {
            what: "The balancer goes on sending requests to a server that does not answer.",
            shows: "One of three servers dies, and one in three requests has no answer from then on.",
            script: include_str!("witnesses/keeps-the-dead.txt"),
            breaks: "all-served",
        }
        FillsTheFirst {
            what: "The balancer sends everything to the first server that works.",
            shows: "Two servers have nothing to do, and the first one has too much.",
            script: include_str!("witnesses/fills-the-first.txt"),
            breaks: "equal-shares",
        }
        ConfirmsFirst {
            what: "The primary confirms requests before the storage has them.",
            shows: "The write is lost, and the users were told that all is well.",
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
            shows: "It restarts, and takes a write of a primary that was replaced long ago.",
            script: include_str!("witnesses/forgets-epoch.txt"),
            breaks: "old-epoch-refused",
        }
    }
}

const PRINTED: &[Witness] = &[Witness {
    flaw: "no-fencing",
    shows: "The link between the two servers is cut. Both are primary, and each overwrites what the other has stored.",
    script: include_str!("witnesses/no-fencing.txt"),
    breaks: "nothing-lost",
}];
