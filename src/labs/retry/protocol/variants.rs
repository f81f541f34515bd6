//! The lab's variants. Each flawed variant has witness scripts, which reproduce its bug and pass with the correct
//! variant.

use faultline_kit::Witness;
use faultline_kit::path;
use faultline_kit::variants;

variants! {
    corrected: "Calls carry deadlines, and only useful retries are made, within a budget.",
    as_printed: "The course's two functions, one inside the other, at every caller, with the settings chosen here. The \
               course itself uses attempts=4, base_ms=1000 and deadline_ms=30000.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        RetriesHopeless {
            what: "Retries requests that cannot succeed.",
            shows: "An invalid request is sent four times.",
            script: include_str!("../content/witnesses/rt-4.txt"),
            breaks: "hopeless-not-retried",
        }
        IgnoresPushback {
            what: "Ignores Retry-After.",
            shows: "The database asks for 3 s without calls, and is called after 0.1 s.",
            script: include_str!("../content/witnesses/rt-6.txt"),
            breaks: "pushback-honoured",
        }
        IgnoresBudget {
            what: "Retries even when the retry budget is empty.",
            witness: "../content/witnesses/ignores-budget.txt",
        }
        ForgetsKeys {
            what: "The database ignores idempotency keys.",
            witness: "../content/witnesses/forgets-keys.txt",
        }
        NoCap {
            what: "The wait doubles without a limit.",
            witness: "../content/witnesses/no-cap.txt",
        }
        CountsRetries {
            what: "Treats the number of attempts as the number of retries.",
            witness: "../content/witnesses/counts-retries.txt",
        }
        OffByOne {
            what: "Compares with ≤ instead of <: when all threads are busy or the queue is full, it accepts one more.",
            shows: "The database has one thread and works on two requests.",
            script: include_str!("../content/witnesses/off-by-one.txt"),
            breaks: path::THREADS_HOLD.name,
            flaw: "off-by-one, queue",
            shows: "The queue has room for one request, and two wait in it.",
            script: include_str!("../content/witnesses/off-by-one.txt"),
            breaks: path::QUEUE_HOLDS.name,
        }
    }
}

/// Scripts that reproduce each flaw in the course's code.
const PRINTED_WITNESSES: &[Witness] = &[
    Witness::from_file("RT-1", include_str!("../content/witnesses/rt-1.txt")),
    Witness::from_file("RT-2", include_str!("../content/witnesses/rt-2.txt")),
    Witness::from_file("RT-3", include_str!("../content/witnesses/rt-3.txt")),
    Witness {
        flaw: "RT-4",
        shows: "An invalid request is sent four times.",
        script: include_str!("../content/witnesses/rt-4.txt"),
        breaks: "hopeless-not-retried",
    },
    Witness::from_file("RT-4, done again", include_str!("../content/witnesses/rt-4-twice.txt")),
    Witness::from_file("RT-5", include_str!("../content/witnesses/rt-5.txt")),
    Witness {
        flaw: "RT-6",
        shows: "The database asks for 3 s without calls, and is called after 1 s at most.",
        script: include_str!("../content/witnesses/rt-6.txt"),
        breaks: "pushback-honoured",
    },
    Witness::from_file("TO-1", include_str!("../content/witnesses/to-1.txt")),
    Witness::from_file("TO-2", include_str!("../content/witnesses/to-2.txt")),
    Witness::from_file("TO-3", include_str!("../content/witnesses/to-3.txt")),
    Witness::from_file("TO-4", include_str!("../content/witnesses/to-4.txt")),
    Witness::from_file("TO-4, in a thread", include_str!("../content/witnesses/to-4-thread.txt")),
    Witness::from_file("TO-5", include_str!("../content/witnesses/to-5.txt")),
    Witness::from_file("TO-6", include_str!("../content/witnesses/to-6.txt")),
    Witness::from_file(
        "TO-6, the old handler",
        include_str!("../content/witnesses/to-6-handler.txt"),
    ),
];
