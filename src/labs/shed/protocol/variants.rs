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
            script: include_str!("../content/witnesses/ls-3.txt"),
            breaks: "idle-sheds-nothing",
        }
        HighFirst {
            what: "Rejects higher priority classes first.",
            witness: "../content/witnesses/high-first.txt",
        }
        ServesExpired {
            what: "Ignores how long a request has waited.",
            shows: "Threads work for users who have left.",
            script: include_str!("../content/witnesses/ls-8.txt"),
            breaks: "served-fresh",
        }
        OneTooMany {
            what: "Accepts one request more than the bound.",
            shows: "The bound is 3, and the service accepts four requests.",
            script: include_str!("../content/witnesses/ls-1.txt"),
            breaks: "in-hand-within-bound",
        }
        OffByOne {
            what: "Compares with ≤ instead of <: when all threads are busy or the queue is full, it accepts one more.",
            shows: "The service has one thread and works on two requests.",
            script: include_str!("../content/witnesses/off-by-one.txt"),
            breaks: path::THREADS_HOLD.name,
            flaw: "off-by-one, queue",
            shows: "The memory is full, and one more request is accepted.",
            script: include_str!("../content/witnesses/off-by-one.txt"),
            breaks: path::QUEUE_HOLDS.name,
            flaw: "off-by-one, goodput",
            shows: "More requests are served in time than one thread can handle.",
            script: include_str!("../content/witnesses/off-by-one.txt"),
            breaks: "goodput-within-capacity",
        }
    }
}

/// Scripts that reproduce each flaw in the course's code.
const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "LS-1",
        shows: "The maximum is 3, and 4 requests are handled.",
        script: include_str!("../content/witnesses/ls-1.txt"),
        breaks: "in-hand-within-bound",
    },
    Witness::from_file("LS-2", include_str!("../content/witnesses/ls-2.txt")),
    Witness {
        flaw: "LS-3",
        shows: "There is hardly any load, and a tenth of the low-priority requests is rejected.",
        script: include_str!("../content/witnesses/ls-3.txt"),
        breaks: "idle-sheds-nothing",
    },
    Witness::from_file("LS-4", include_str!("../content/witnesses/ls-4.txt")),
    Witness::from_file("LS-5", include_str!("../content/witnesses/ls-5.txt")),
    Witness::from_file("LS-6", include_str!("../content/witnesses/ls-6.txt")),
    Witness::from_file("LS-7", include_str!("../content/witnesses/ls-7.txt")),
    Witness {
        flaw: "LS-8",
        shows: "Threads work for users who have left.",
        script: include_str!("../content/witnesses/ls-8.txt"),
        breaks: "served-fresh",
    },
];
