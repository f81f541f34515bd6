//! The lab's variants: the corrected supervisor, the course's code, and mutations that each introduce one deliberate
//! bug.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "Counts every attempt before it is made, backs off, waits until a process is ready, and escalates once.",
    as_printed: "The course's Python code: stop, sleep, start, and a list of successful restarts.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        CountsSuccesses {
            what: "Counts an attempt only when the process is ready.",
            shows: "The configuration is bad, so no attempt succeeds, and none is counted.",
            script: include_str!("witnesses/sv-1.txt"),
            breaks: "at-most-i-in-p",
        }
        HalfOpenWindow {
            what: "Forgets an attempt that is exactly one window old.",
            shows: "There are four failures, the last exactly one window after the first.",
            script: include_str!("witnesses/sv-5.txt"),
            breaks: "given-up",
        }
        ForgetsRecord {
            what: "Keeps its record of attempts in memory only.",
            shows: "The supervisor restarts between two attempts, and counts from zero again.",
            script: include_str!("witnesses/forgets-record.txt"),
            breaks: "at-most-i-in-p",
        }
        NoBackoff {
            what: "Restarts without backoff.",
            shows: "The configuration is bad, and all attempts are used up almost at once.",
            script: include_str!("witnesses/sv-1.txt"),
            breaks: "waits-before-restart",
        }
        SpawnedIsReady {
            what: "Treats a running process as ready.",
            shows: "The process needs 1 s to become ready, and is marked as up at once.",
            script: include_str!("witnesses/ready.txt"),
            breaks: "ready-before-up",
        }
        OnlyTheFailed {
            what: "Restarts only the failed process, whatever the strategy is.",
            shows: "w1 fails and is restarted alone. w2 keeps its session with the old process.",
            script: include_str!("witnesses/strategy.txt"),
            breaks: "strategy-kept",
        }
        GoesOn {
            what: "Restarts again one window after it has given up.",
            shows: "The configuration is bad. The supervisor gives up, and then tries again.",
            script: include_str!("witnesses/sv-6.txt"),
            breaks: "stays-given-up",
        }
        NewNumbers {
            what: "Gives each repeated page a new number.",
            shows: "The operator's confirmations are lost, so the operator is paged again and again for one problem.",
            script: include_str!("witnesses/new-numbers.txt"),
            breaks: "one-escalation",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "SV-1",
        shows: "The configuration is bad. Failed attempts are not recorded, so the limit is never reached.",
        script: include_str!("witnesses/sv-1.txt"),
        breaks: "at-most-i-in-p",
    },
    Witness {
        flaw: "SV-2",
        shows: "The process is gone, so stop() raises an exception, and start() is never reached.",
        script: include_str!("witnesses/sv-2.txt"),
        breaks: "all-ready",
    },
    Witness {
        flaw: "SV-3",
        shows: "There is no backoff: the next attempt follows at once.",
        script: include_str!("witnesses/sv-1.txt"),
        breaks: "waits-before-restart",
    },
    Witness {
        flaw: "SV-3, readiness",
        shows: "start() has returned, so the process is marked as up. It is ready only 1 s later.",
        script: include_str!("witnesses/ready.txt"),
        breaks: "ready-before-up",
    },
    Witness {
        flaw: "SV-4",
        shows: "The wall clock is set back by two hours. Old restarts now appear to be in the \
                future, and are never forgotten.",
        script: include_str!("witnesses/sv-4.txt"),
        breaks: "all-ready",
    },
    Witness {
        flaw: "SV-5",
        shows: "Restarts at 0, 1 and 2 s in a window of 3 s, and a failure at 3 s: OTP gives up, and this code restarts.",
        script: include_str!("witnesses/on-the-edge.txt"),
        breaks: "given-up",
    },
    Witness {
        flaw: "SV-6",
        shows: "At the limit it only raises an exception: the operator is not paged.",
        script: include_str!("witnesses/sv-6.txt"),
        breaks: "operator-called",
    },
    Witness {
        flaw: "SV-7",
        shows: "Two threads see that one restart is left, and both restart the process.",
        script: include_str!("witnesses/sv-7.txt"),
        breaks: "at-most-i-in-p",
    },
];
