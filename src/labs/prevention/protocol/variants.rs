//! The corrected rollout and its mutations.

use faultline_kit::variants;

variants! {
    corrected: "Each step waits for enough requests, a failed gate triggers a rollback, and the \
                router confirms it.",
    mutations: {
        IgnoresGate {
            what: "The next step begins when the time is up, whatever the gate has measured.",
            witness: "witnesses/ignores-gate.txt",
        }
        TwoErrors {
            what: "Two failed requests with the new version are enough to roll back.",
            witness: "witnesses/two-errors.txt",
        }
        RoundsDown {
            what: "The router computes both shares separately and rounds them down.",
            witness: "witnesses/rounds-down.txt",
        }
        BelievesRollback {
            what: "A rollback counts as done as soon as it is ordered.",
            witness: "witnesses/believes-rollback.txt",
        }
    }
}
