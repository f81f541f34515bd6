//! The lab's variants: the correct protocol, and mutations that each introduce one deliberate bug.

use faultline_kit::variants;

variants! {
    corrected: "Counts each replica once, and rejects messages from the primary of an old epoch.",
    mutations: {
        SameEpoch {
            what: "A failover does not begin a new epoch.",
            witness: "../content/witnesses/same-epoch.txt",
        }
        ConfirmsEarly {
            what: "The primary confirms each write at once, whatever the setting says.",
            witness: "../content/witnesses/confirms-early.txt",
        }
        TakesTheFirst {
            what: "The first replica that answers becomes the primary, not the one with the newest version.",
            witness: "../content/witnesses/takes-the-first.txt",
        }
        KeepsItsOwn {
            what: "A replica keeps writes that its new primary does not have.",
            witness: "../content/witnesses/keeps-its-own.txt",
        }
        CountsTwice {
            what: "A duplicated answer is counted as if another replica had sent it.",
            witness: "../content/witnesses/counts-twice.txt",
        }
        TakesTies {
            what: "A replica accepts a write although it already has another one with the same \
                   number.",
            witness: "../content/witnesses/takes-ties.txt",
        }
        ForgetsOwnWrites {
            what: "A session remembers what the client has read, but not what it has written.",
            witness: "../content/witnesses/forgets-own-writes.txt",
        }
    }
}
