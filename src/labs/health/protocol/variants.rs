//! The lab's variants, with the witness scripts that distinguish each flawed variant from the corrected variant.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "Separate checks for liveness and readiness, thresholds, a panic threshold, and questions with known answers.",
    as_printed: "The course's Python code: one loop, one call of all(checks), one dictionary.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        NoFloor {
            what: "Has no panic threshold: takes out every unhealthy server.",
            shows: "The database rejects connections, and no server is left, not even for cached pages.",
            script: include_str!("../content/witnesses/database.txt"),
            breaks: "floor-kept",
        }
        NoThresholds {
            what: "Changes a server's status after a single result.",
            shows: "One check is lost, and a healthy server is taken out.",
            script: include_str!("../content/witnesses/lost-check.txt"),
            breaks: "thresholds-kept",
        }
        LivenessIsDeep {
            what: "Includes the database in the liveness check.",
            shows: "The database rejects connections, and all servers are restarted as a result.",
            script: include_str!("../content/witnesses/database.txt"),
            breaks: "restarts-only-the-sick",
        }
        TakesAnyAnswer {
            what: "Accepts any answer to a check as a good one.",
            shows: "s2 gives wrong answers, and is never restarted.",
            script: include_str!("../content/witnesses/zombie.txt"),
            breaks: "nobody-deceived",
        }
        SilenceIsGood {
            what: "Counts a missing answer as a good result.",
            shows: "s1 is down, but still counts as live, so it is never restarted.",
            script: include_str!("../content/witnesses/crash.txt"),
            breaks: "suspects-the-dead",
        }
        OptionalIsNeeded {
            what: "Marks a server as not ready when an optional service is down.",
            shows: "The optional service is down, and servers are taken out as a result.",
            script: include_str!("../content/witnesses/optional.txt"),
            breaks: "all-in-rotation",
        }
        AlertsEachTime {
            what: "Sends an alert for every bad result.",
            shows: "One server crashes, and there is an alert in each round.",
            script: include_str!("../content/witnesses/crash.txt"),
            breaks: "one-alert-a-change",
        }
        PassesChecksOn {
            what: "Checks other services before it answers a check.",
            shows: "Servers check each other, and one check becomes many.",
            script: include_str!("../content/witnesses/mutual.txt"),
            breaks: "checks-are-flat",
        }
        NoStartupProbe {
            what: "Counts missing answers from a server that is starting.",
            witness: "../content/witnesses/slow-start.txt",
        }
        NoBackoff {
            what: "Restarts a server that is not live with no backoff, even if earlier restarts did not help.",
            witness: "../content/witnesses/restarts-in-vain.txt",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness::from_file("HC-1", include_str!("../content/witnesses/hc-1.txt")),
    Witness::from_file("HC-2", include_str!("../content/witnesses/hc-2.txt")),
    Witness::from_file("HC-3", include_str!("../content/witnesses/hc-3.txt")),
    Witness {
        flaw: "HC-4",
        shows: "The database rejects connections, so the result is clear, but all other checks are still made.",
        script: include_str!("../content/witnesses/database.txt"),
        breaks: "no-needless-checks",
    },
    Witness {
        flaw: "HC-5",
        shows: "One optional service is down, and no server is left in rotation.",
        script: include_str!("../content/witnesses/optional.txt"),
        breaks: "floor-kept",
    },
    Witness {
        flaw: "HC-5, the database",
        shows: "The shared database fails, and all servers are taken out, although half of the pages are cached.",
        script: include_str!("../content/witnesses/database.txt"),
        breaks: "half-served",
    },
    Witness {
        flaw: "HC-5, mutual checks",
        shows: "Each server checks the next one, which checks the next one.",
        script: include_str!("../content/witnesses/mutual.txt"),
        breaks: "checks-are-flat",
    },
    Witness {
        flaw: "HC-5, the zombie",
        shows: "No check looks at whether an answer is right.",
        script: include_str!("../content/witnesses/zombie.txt"),
        breaks: "nobody-deceived",
    },
    Witness {
        flaw: "HC-6",
        shows: "One answer is lost, and a healthy server is taken out.",
        script: include_str!("../content/witnesses/lost-check.txt"),
        breaks: "thresholds-kept",
    },
    Witness::from_file("HC-7", include_str!("../content/witnesses/alerts.txt")),
    Witness::from_file("HC-8", include_str!("../content/witnesses/no-content.txt")),
    Witness::from_file("HC-8, the processor", include_str!("../content/witnesses/busy.txt")),
    Witness::from_file("HC-8, the next one", include_str!("../content/witnesses/cascade.txt")),
    Witness::from_file("HC-9", include_str!("../content/witnesses/hc-9.txt")),
];
