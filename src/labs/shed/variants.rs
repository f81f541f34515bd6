//! The lab's variants. Each flawed variant has witness scripts, which reproduce its bug and pass with the correct
//! variant.

use faultline_kit::Witness;
use faultline_kit::path;
use faultline_kit::variants;

variants! {
    corrected: "Load shedding as configured.",
    as_printed: "The course's class, line by line, with the settings chosen here. The course itself uses a bound of 1000.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        ShedsIdle {
            what: "Rejects one low-priority request in ten, whatever the load is.",
            shows: "There is hardly any load, and requests are rejected.",
            script: include_str!("witnesses/ls-3.txt"),
            breaks: "idle-sheds-nothing",
        }
        HighFirst {
            what: "Rejects higher priority classes first.",
            shows: "Important requests are rejected, while low-priority ones are accepted.",
            script: include_str!("witnesses/high-first.txt"),
            breaks: "high-class-last",
        }
        ServesExpired {
            what: "Ignores how long a request has waited.",
            shows: "Threads work for users who have left.",
            script: include_str!("witnesses/ls-8.txt"),
            breaks: "served-fresh",
        }
        OneTooMany {
            what: "Accepts one request more than the bound.",
            shows: "The bound is 3, and the service accepts four requests.",
            script: include_str!("witnesses/ls-1.txt"),
            breaks: "in-hand-within-bound",
        }
        OffByOne {
            what: "Compares with ≤ instead of <: when all threads are busy or the queue is full, it accepts one more.",
            shows: "The service has one thread and works on two requests.",
            script: include_str!("witnesses/off-by-one.txt"),
            breaks: path::THREADS_HOLD.name,
            flaw: "off-by-one, queue",
            shows: "The memory is full, and one more request is accepted.",
            script: include_str!("witnesses/off-by-one.txt"),
            breaks: path::QUEUE_HOLDS.name,
            flaw: "off-by-one, goodput",
            shows: "More requests are served in time than one thread can handle.",
            script: include_str!("witnesses/off-by-one.txt"),
            breaks: "goodput-within-capacity",
        }
    }
}

/// Scripts that reproduce each flaw in the course's code.
const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "LS-1",
        shows: "The maximum is 3, and 4 requests are handled.",
        script: include_str!("witnesses/ls-1.txt"),
        breaks: "in-hand-within-bound",
    },
    Witness {
        flaw: "LS-2",
        shows: "Two threads, a maximum of 20, and 60 requests in the service: those that wait are not counted.",
        script: include_str!("witnesses/ls-2.txt"),
        breaks: "in-hand-within-bound",
    },
    Witness {
        flaw: "LS-3",
        shows: "There is hardly any load, and a tenth of the low-priority requests is rejected.",
        script: include_str!("witnesses/ls-3.txt"),
        breaks: "idle-sheds-nothing",
    },
    Witness {
        flaw: "LS-4",
        shows: "Near full load, important requests are rejected while low-priority ones are accepted.",
        script: include_str!("witnesses/ls-4.txt"),
        breaks: "high-class-last",
    },
    Witness {
        flaw: "LS-5",
        shows: "At 100 % CPU everything is rejected, health checks included. Then it is at 0 %, and everything is accepted again.",
        script: include_str!("witnesses/ls-5.txt"),
        breaks: "important-served",
    },
    Witness {
        flaw: "LS-6",
        shows: "A request whose priority is None raises a TypeError.",
        script: include_str!("witnesses/ls-6.txt"),
        breaks: "serving",
    },
    Witness {
        flaw: "LS-7",
        shows: "One health check and one request are counted as two requests.",
        script: include_str!("witnesses/ls-7.txt"),
        breaks: "counted-once",
    },
    Witness {
        flaw: "LS-8",
        shows: "Threads work for users who have left.",
        script: include_str!("witnesses/ls-8.txt"),
        breaks: "served-fresh",
    },
];
