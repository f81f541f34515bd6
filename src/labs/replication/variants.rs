//! The ways of replicating: as it should be, and with one decision broken.

use faultline_kit::variants;

variants! {
    corrected: "Counts each replica once, and takes nothing from a primary whose epoch is over.",
    mutations: {
        SameEpoch {
            what: "A failover begins no new epoch.",
            shows: "The primary only stood still. When it goes on, two replicas take writes, and nobody can tell them apart.",
            script: include_str!("witnesses/same-epoch.txt"),
            breaks: "one-writer-an-epoch",
        }
        ConfirmsEarly {
            what: "The primary confirms each write at once, whatever the setting says.",
            shows: "Synchronous replication is set, and the failover loses confirmed writes all the same.",
            script: include_str!("witnesses/confirms-early.txt"),
            breaks: "confirmed-survives",
        }
        TakesTheFirst {
            what: "The first replica that answers becomes the primary, not the one with the newest version.",
            shows: "One other replica has every confirmed write, and it answers a moment later.",
            script: include_str!("witnesses/takes-the-first.txt"),
            breaks: "nothing-lost",
        }
        KeepsItsOwn {
            what: "A replica keeps writes that its new primary does not have.",
            shows: "The old primary comes back with writes that nobody else has, and goes on showing them.",
            script: include_str!("witnesses/keeps-its-own.txt"),
            breaks: "prefix-of-primary",
        }
        CountsTwice {
            what: "A repeated answer counts as that of another replica.",
            shows: "The network delivers an answer twice. The write counts as confirmed by three, and two have it.",
            script: include_str!("witnesses/counts-twice.txt"),
            breaks: "reads-meet-writes",
        }
        TakesTies {
            what: "A replica takes a write though it has another one with the same number.",
            shows: "Two clients write at the same moment, and both are told that theirs is number 1.",
            script: include_str!("witnesses/takes-ties.txt"),
            breaks: "one-write-a-number",
        }
        ForgetsOwnWrites {
            what: "A session remembers what the client has read, and not what it has written.",
            shows: "The client writes, reads, and does not find its own write.",
            script: include_str!("witnesses/forgets-own-writes.txt"),
            breaks: "sessions-hold",
        }
    }
}
