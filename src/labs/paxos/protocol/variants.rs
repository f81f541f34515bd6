//! The lab's variants: correct Paxos, and mutations that can each sell the seat twice.

faultline_kit::variants! {
    corrected: "Acceptors keep their promises, and an agent proposes the name from the highest reported round.",
    mutations: {
        PromiseNotSaved {
            what: "After a restart, an acceptor's promise falls back to the round that it last accepted.",
            witness: "../content/witnesses/promise-not-saved.txt",
        }
        StalePromise {
            what: "An agent also counts promises for its earlier rounds.",
            witness: "../content/witnesses/stale-promise.txt",
        }
        AcceptKeepsPromise {
            what: "Accepting a name does not raise the acceptor's promise to that round.",
            witness: "../content/witnesses/accept-keeps-promise.txt",
        }
        LastReport {
            what: "An agent proposes the name that was reported last, instead of the one from the highest round.",
            witness: "../content/witnesses/last-report.txt",
        }
    }
}
