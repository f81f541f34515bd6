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
            script: include_str!("../content/witnesses/sv-1.txt"),
            breaks: "at-most-i-in-p",
        }
        HalfOpenWindow {
            what: "Forgets an attempt that is exactly one window old.",
            witness: "../content/witnesses/sv-5.txt",
        }
        ForgetsRecord {
            what: "Keeps its record of attempts in memory only.",
            witness: "../content/witnesses/forgets-record.txt",
        }
        NoBackoff {
            what: "Restarts without backoff.",
            shows: "The configuration is bad, and all attempts are used up almost at once.",
            script: include_str!("../content/witnesses/sv-1.txt"),
            breaks: "waits-before-restart",
        }
        SpawnedIsReady {
            what: "Treats a running process as ready.",
            shows: "The process needs 1 s to become ready, and is marked as up at once.",
            script: include_str!("../content/witnesses/ready.txt"),
            breaks: "ready-before-up",
        }
        OnlyTheFailed {
            what: "Restarts only the failed process, whatever the strategy is.",
            witness: "../content/witnesses/strategy.txt",
        }
        GoesOn {
            what: "Restarts again one window after it has given up.",
            shows: "The configuration is bad. The supervisor gives up, and then tries again.",
            script: include_str!("../content/witnesses/sv-6.txt"),
            breaks: "stays-given-up",
        }
        NewNumbers {
            what: "Gives each repeated page a new number.",
            witness: "../content/witnesses/new-numbers.txt",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "SV-1",
        shows: "The configuration is bad. Failed attempts are not recorded, so the limit is never reached.",
        script: include_str!("../content/witnesses/sv-1.txt"),
        breaks: "at-most-i-in-p",
    },
    Witness::from_file("SV-2", include_str!("../content/witnesses/sv-2.txt")),
    Witness {
        flaw: "SV-3",
        shows: "There is no backoff: the next attempt follows at once.",
        script: include_str!("../content/witnesses/sv-1.txt"),
        breaks: "waits-before-restart",
    },
    Witness {
        flaw: "SV-3, readiness",
        shows: "start() has returned, so the process is marked as up. It is ready only 1 s later.",
        script: include_str!("../content/witnesses/ready.txt"),
        breaks: "ready-before-up",
    },
    Witness::from_file("SV-4", include_str!("../content/witnesses/sv-4.txt")),
    Witness::from_file("SV-5", include_str!("../content/witnesses/on-the-edge.txt")),
    Witness {
        flaw: "SV-6",
        shows: "At the limit it only raises an exception: the operator is not paged.",
        script: include_str!("../content/witnesses/sv-6.txt"),
        breaks: "operator-called",
    },
    Witness::from_file("SV-7", include_str!("../content/witnesses/sv-7.txt")),
];
