//! The lab's variants: the correct protocol, and mutations that each introduce one deliberate bug.

faultline_kit::variants! {
    corrected: "A bank saves its yes vote before it replies, and the service keeps a commit on disk until both banks have it.",
    mutations: {
        VoteNotSaved {
            what: "A bank keeps its yes vote only in memory.",
            witness: "../content/witnesses/vote-not-saved.txt",
        }
        DecisionNotSaved {
            what: "The transfer service keeps its decision only in memory.",
            witness: "../content/witnesses/decision-not-saved.txt",
        }
        ForgetsEarly {
            what: "The transfer service erases its decision after sending it, without waiting for acknowledgements.",
            witness: "../content/witnesses/forgets-early.txt",
        }
        PresumesTooEarly {
            what: "The transfer service answers a question with ABORT while it is still collecting votes.",
            witness: "../content/witnesses/presumes-too-early.txt",
        }
    }
}
