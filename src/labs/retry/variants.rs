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
            script: include_str!("witnesses/rt-4.txt"),
            breaks: "hopeless-not-retried",
        }
        IgnoresPushback {
            what: "Ignores Retry-After.",
            shows: "The database asks for 3 s without calls, and is called after 0.1 s.",
            script: include_str!("witnesses/rt-6.txt"),
            breaks: "pushback-honoured",
        }
        IgnoresBudget {
            what: "Retries even when the retry budget is empty.",
            shows: "Everything fails, and every request is sent four times.",
            script: include_str!("witnesses/ignores-budget.txt"),
            breaks: "within-budget",
        }
        ForgetsKeys {
            what: "The database ignores idempotency keys.",
            shows: "The answer is late, the client retries, and the database does the work twice.",
            script: include_str!("witnesses/forgets-keys.txt"),
            breaks: "done-once",
        }
        NoCap {
            what: "The wait doubles without a limit.",
            shows: "The cap is 4 s, and the client waits longer.",
            script: include_str!("witnesses/no-cap.txt"),
            breaks: "wait-in-its-interval",
        }
        CountsRetries {
            what: "Treats the number of attempts as the number of retries.",
            shows: "Four attempts are allowed, and five are made.",
            script: include_str!("witnesses/counts-retries.txt"),
            breaks: "attempts-bounded",
        }
        OffByOne {
            what: "Compares with ≤ instead of <: when all threads are busy or the queue is full, it accepts one more.",
            shows: "The database has one thread and works on two requests.",
            script: include_str!("witnesses/off-by-one.txt"),
            breaks: path::THREADS_HOLD.name,
            flaw: "off-by-one, queue",
            shows: "The queue has room for one request, and two wait in it.",
            script: include_str!("witnesses/off-by-one.txt"),
            breaks: path::QUEUE_HOLDS.name,
        }
    }
}

/// Scripts that reproduce each flaw in the course's code.
const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "RT-1",
        shows: "A hundred clients fail together, and all retry within one second out of twenty.",
        script: include_str!("witnesses/rt-1.txt"),
        breaks: "spread",
    },
    Witness {
        flaw: "RT-2",
        shows: "The wait doubles from 1 s to 18 hours within a day. Before the 20th retry it would be 6 days.",
        script: include_str!("witnesses/rt-2.txt"),
        breaks: "wait-in-its-interval",
    },
    Witness {
        flaw: "RT-3",
        shows: "With max_retries = −1 the function is never called.",
        script: include_str!("witnesses/rt-3.txt"),
        breaks: "serving",
    },
    Witness {
        flaw: "RT-4",
        shows: "An invalid request is sent four times.",
        script: include_str!("witnesses/rt-4.txt"),
        breaks: "hopeless-not-retried",
    },
    Witness {
        flaw: "RT-4, done again",
        shows: "Nobody knows whether the request was executed. It is sent four times, and executed four times.",
        script: include_str!("witnesses/rt-4-twice.txt"),
        breaks: "unknown-not-retried",
    },
    Witness {
        flaw: "RT-5",
        shows: "Three callers make four attempts each: 64 calls for one request.",
        script: include_str!("witnesses/rt-5.txt"),
        breaks: "one-layer-retries",
    },
    Witness {
        flaw: "RT-6",
        shows: "The database asks for 3 s without calls, and is called after 1 s at most.",
        script: include_str!("witnesses/rt-6.txt"),
        breaks: "pushback-honoured",
    },
    Witness {
        flaw: "TO-1",
        shows: "One call fails at once. One second later, its alarm ends another call that has no time limit.",
        script: include_str!("witnesses/to-1.txt"),
        breaks: "given-up-in-time",
    },
    Witness {
        flaw: "TO-2",
        shows: "The inner limit of 5 s replaces the outer one of 1 s: an answer after 2.5 s is still accepted.",
        script: include_str!("witnesses/to-2.txt"),
        breaks: "served-in-time",
    },
    Witness {
        flaw: "TO-3",
        shows: "No time is left, so no alarm is set: the call runs for 1.5 s.",
        script: include_str!("witnesses/to-3.txt"),
        breaks: "served-in-time",
    },
    Witness {
        flaw: "TO-4",
        shows: "0.5 is not a whole number of seconds: every call ends with a TypeError before it starts.",
        script: include_str!("witnesses/to-4.txt"),
        breaks: "serving",
    },
    Witness {
        flaw: "TO-4, in a thread",
        shows: "A worker thread makes the call. Signals reach only the main thread: a ValueError.",
        script: include_str!("witnesses/to-4-thread.txt"),
        breaks: "serving",
    },
    Witness {
        flaw: "TO-5",
        shows: "The deadline of 1 s is caught like any other failure, and the request succeeds after 2.39 s.",
        script: include_str!("witnesses/to-5.txt"),
        breaks: "served-in-time",
    },
    Witness {
        flaw: "TO-6",
        shows: "The database's own TimeoutError looks like the alarm's. The alarm stays set, and ends another call.",
        script: include_str!("witnesses/to-6.txt"),
        breaks: "given-up-in-time",
    },
    Witness {
        flaw: "TO-6, the old handler",
        shows: "All calls are over. Another part of the program sets an alarm, and gets a TimeoutError instead of its own handler.",
        script: include_str!("witnesses/to-6-handler.txt"),
        breaks: "given-up-in-time",
    },
];
