//! The lab's variants: the correct phone, and mutations that each introduce one deliberate bug.

faultline_kit::variants! {
    corrected: "Each phone advances its logical clocks with every post that it shows, and saves them.",
    mutations: {
        IgnoresTimestamps {
            what: "Received posts do not advance the Lamport clock.",
            witness: "../content/witnesses/ignores-timestamps.txt",
        }
        NoTieBreak {
            what: "Posts with equal stamps stay in the order in which they arrived.",
            witness: "../content/witnesses/no-tie-break.txt",
        }
        ClockNotSaved {
            what: "The Lamport clock starts at 0 again after a restart.",
            witness: "../content/witnesses/clock-not-saved.txt",
        }
        CountsReceipts {
            what: "A phone also counts receipts in its own entry. That is right for general vector clocks, but causal broadcast then waits for posts that do not exist.",
            witness: "../content/witnesses/counts-receipts.txt",
        }
        ChecksAuthorOnly {
            what: "Causal delivery waits only for earlier posts by the same author, which is FIFO delivery.",
            witness: "../content/witnesses/checks-author-only.txt",
        }
    }
}
