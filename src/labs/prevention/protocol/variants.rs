//! The corrected rollout and its mutations.

use faultline_kit::variants;

variants! {
    corrected: "Each step waits for enough requests, a failed gate triggers a rollback, and the \
                router confirms it.",
    mutations: {
        IgnoresGate {
            what: "The next step begins when the time is up, whatever the gate has measured.",
            witness: "../content/witnesses/ignores-gate.txt",
        }
        TwoErrors {
            what: "Two failed requests with the new version are enough to roll back.",
            witness: "../content/witnesses/two-errors.txt",
        }
        RoundsDown {
            what: "The router computes both shares separately and rounds them down.",
            witness: "../content/witnesses/rounds-down.txt",
        }
        BelievesRollback {
            what: "A rollback counts as done as soon as it is ordered.",
            witness: "../content/witnesses/believes-rollback.txt",
        }
    }
}
