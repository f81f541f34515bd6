//! The corrected variant, and mutations that violate the chain of fault, error and failure.

use faultline_kit::variants;

variants! {
    corrected: "Faults wait for their condition, a restart clears the damage, and the website has \
                a timeout.",
    mutations: {
        ActsAtOnce {
            what: "A fault takes effect as soon as it is introduced.",
            witness: "../content/witnesses/acts-at-once.txt",
        }
        KeepsMemory {
            what: "A restart keeps the memory of the process.",
            witness: "../content/witnesses/keeps-memory.txt",
        }
        RefusesWhenBusy {
            what: "The order service refuses an order while it works on another one.",
            witness: "../content/witnesses/refuses-when-busy.txt",
        }
        WaitsForEver {
            what: "The website ignores its timeout and waits until an answer arrives.",
            witness: "../content/witnesses/waits-for-ever.txt",
        }
    }
}
