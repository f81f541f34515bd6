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
            script: include_str!("witnesses/database.txt"),
            breaks: "floor-kept",
        }
        NoThresholds {
            what: "Changes a server's status after a single result.",
            shows: "One check is lost, and a healthy server is taken out.",
            script: include_str!("witnesses/lost-check.txt"),
            breaks: "thresholds-kept",
        }
        LivenessIsDeep {
            what: "Includes the database in the liveness check.",
            shows: "The database rejects connections, and all servers are restarted as a result.",
            script: include_str!("witnesses/database.txt"),
            breaks: "restarts-only-the-sick",
        }
        TakesAnyAnswer {
            what: "Accepts any answer to a check as a good one.",
            shows: "s2 gives wrong answers, and is never restarted.",
            script: include_str!("witnesses/zombie.txt"),
            breaks: "nobody-deceived",
        }
        SilenceIsGood {
            what: "Counts a missing answer as a good result.",
            shows: "s1 is down, but still counts as live, so it is never restarted.",
            script: include_str!("witnesses/crash.txt"),
            breaks: "suspects-the-dead",
        }
        OptionalIsNeeded {
            what: "Marks a server as not ready when an optional service is down.",
            shows: "The optional service is down, and servers are taken out as a result.",
            script: include_str!("witnesses/optional.txt"),
            breaks: "all-in-rotation",
        }
        AlertsEachTime {
            what: "Sends an alert for every bad result.",
            shows: "One server crashes, and there is an alert in each round.",
            script: include_str!("witnesses/crash.txt"),
            breaks: "one-alert-a-change",
        }
        PassesChecksOn {
            what: "Checks other services before it answers a check.",
            shows: "Servers check each other, and one check becomes many.",
            script: include_str!("witnesses/mutual.txt"),
            breaks: "checks-are-flat",
        }
        NoStartupProbe {
            what: "Counts missing answers from a server that is starting.",
            shows: "Startup takes 1 s, and every server is restarted before it finishes.",
            script: include_str!("witnesses/slow-start.txt"),
            breaks: "starts-undisturbed",
        }
        NoBackoff {
            what: "Restarts a server that is not live with no backoff, even if earlier restarts did not help.",
            shows: "Liveness includes a database that rejects connections. Servers are restarted again and again.",
            script: include_str!("witnesses/restarts-in-vain.txt"),
            breaks: "restarts-wait",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "HC-1",
        shows: "The module requests is not imported. The NameError is swallowed, and every server is unhealthy forever.",
        script: include_str!("witnesses/hc-1.txt"),
        breaks: "all-served",
    },
    Witness {
        flaw: "HC-2",
        shows: "The method check_business_logic is not defined: an AttributeError ends the loop.",
        script: include_str!("witnesses/hc-2.txt"),
        breaks: "verdict-age",
    },
    Witness {
        flaw: "HC-3",
        shows: "One probe raises an exception and ends the loop. The results are never updated again.",
        script: include_str!("witnesses/hc-3.txt"),
        breaks: "verdict-age",
    },
    Witness {
        flaw: "HC-4",
        shows: "The database rejects connections, so the result is clear, but all other checks are still made.",
        script: include_str!("witnesses/database.txt"),
        breaks: "no-needless-checks",
    },
    Witness {
        flaw: "HC-5",
        shows: "One optional service is down, and no server is left in rotation.",
        script: include_str!("witnesses/optional.txt"),
        breaks: "floor-kept",
    },
    Witness {
        flaw: "HC-5, the database",
        shows: "The shared database fails, and all servers are taken out, although half of the pages are cached.",
        script: include_str!("witnesses/database.txt"),
        breaks: "half-served",
    },
    Witness {
        flaw: "HC-5, mutual checks",
        shows: "Each server checks the next one, which checks the next one.",
        script: include_str!("witnesses/mutual.txt"),
        breaks: "checks-are-flat",
    },
    Witness {
        flaw: "HC-5, the zombie",
        shows: "No check looks at whether an answer is right.",
        script: include_str!("witnesses/zombie.txt"),
        breaks: "nobody-deceived",
    },
    Witness {
        flaw: "HC-6",
        shows: "One answer is lost, and a healthy server is taken out.",
        script: include_str!("witnesses/lost-check.txt"),
        breaks: "thresholds-kept",
    },
    Witness {
        flaw: "HC-7",
        shows: "One outage causes an alert for each server in each round.",
        script: include_str!("witnesses/alerts.txt"),
        breaks: "one-alert-a-change",
    },
    Witness {
        flaw: "HC-8",
        shows: "The optional service answers 204, which is a success, but counts as an error.",
        script: include_str!("witnesses/no-content.txt"),
        breaks: "all-in-rotation",
    },
    Witness {
        flaw: "HC-8, the processor",
        shows: "A CPU usage of exactly 90 % counts as too much: s1 is taken out, and its load goes to the others.",
        script: include_str!("witnesses/busy.txt"),
        breaks: "all-in-rotation",
    },
    Witness {
        flaw: "HC-8, the next one",
        shows: "The load of s1 makes the other servers too busy. They are taken out, too, and none is left.",
        script: include_str!("witnesses/cascade.txt"),
        breaks: "half-served",
    },
    Witness {
        flaw: "HC-9",
        shows: "SELECT 1 has no timeout. The database hangs, and so does the checker.",
        script: include_str!("witnesses/hc-9.txt"),
        breaks: "verdict-age",
    },
];
