//! The lab's variants: the correct protocol, and mutations that each introduce one deliberate bug.

use faultline_kit::variants;

variants! {
    corrected: "Counts each replica once, and rejects messages from the primary of an old epoch.",
    mutations: {
        SameEpoch {
            what: "A failover does not begin a new epoch.",
            shows: "The primary was only paused. When it resumes, two replicas accept writes in \
                    the same epoch.",
            script: include_str!("witnesses/same-epoch.txt"),
            breaks: "one-writer-an-epoch",
        }
        ConfirmsEarly {
            what: "The primary confirms each write at once, whatever the setting says.",
            shows: "Synchronous replication is set, but the failover still loses confirmed \
                    writes.",
            script: include_str!("witnesses/confirms-early.txt"),
            breaks: "confirmed-survives",
        }
        TakesTheFirst {
            what: "The first replica that answers becomes the primary, not the one with the newest version.",
            shows: "Another replica has every confirmed write, but it answers a moment later.",
            script: include_str!("witnesses/takes-the-first.txt"),
            breaks: "nothing-lost",
        }
        KeepsItsOwn {
            what: "A replica keeps writes that its new primary does not have.",
            shows: "The old primary comes back with writes that no other replica has, and keeps \
                    serving them.",
            script: include_str!("witnesses/keeps-its-own.txt"),
            breaks: "prefix-of-primary",
        }
        CountsTwice {
            what: "A duplicated answer is counted as if another replica had sent it.",
            shows: "The network delivers an answer twice. The write counts as confirmed by three \
                    replicas, but only two have it.",
            script: include_str!("witnesses/counts-twice.txt"),
            breaks: "reads-meet-writes",
        }
        TakesTies {
            what: "A replica accepts a write although it already has another one with the same \
                   number.",
            shows: "Two clients write at the same moment, and both are told that theirs is number 1.",
            script: include_str!("witnesses/takes-ties.txt"),
            breaks: "one-write-a-number",
        }
        ForgetsOwnWrites {
            what: "A session remembers what the client has read, but not what it has written.",
            shows: "The client writes, reads, and does not find its own write.",
            script: include_str!("witnesses/forgets-own-writes.txt"),
            breaks: "sessions-hold",
        }
    }
}
