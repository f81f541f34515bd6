//! The lab's variants, with the witness scripts that distinguish each flawed variant from the corrected variant.

use faultline_kit::Witness;
use faultline_kit::path;
use faultline_kit::variants;

variants! {
    corrected: "A breaker like resilience4j's, with generations as in gobreaker.",
    as_printed: "The course's class, line by line, with the settings chosen here. The course itself uses size=5 and \
               open_ms=60000.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        StaleCounts {
            what: "A late success of an earlier call closes the breaker.",
            shows: "A call from before the outage succeeds, and the breaker closes during the outage.",
            script: include_str!("../content/witnesses/stale-counts.txt"),
            breaks: "open-for-the-wait",
            flaw: "stale-counts, half open",
            shows: "The probe is still in progress when a call from before the outage closes the breaker.",
            script: include_str!("../content/witnesses/stale-counts-half-open.txt"),
            breaks: "closed-by-its-probes",
        }
        LateFailureRestarts {
            what: "A late failure restarts the timer of an open breaker.",
            witness: "../content/witnesses/late-failure-restarts.txt",
        }
        ProbesUnbounded {
            what: "While half-open, the breaker lets every call through.",
            witness: "../content/witnesses/probes-unbounded.txt",
        }
        PermitLeaks {
            what: "A cancelled probe does not release its permit.",
            witness: "../content/witnesses/permit-leaks.txt",
        }
        CallersErrorsCount {
            what: "Invalid requests count as failures of the service.",
            witness: "../content/witnesses/callers-errors-count.txt",
        }
        RetryTakesPermit {
            what: "With the breaker outermost, each retry takes another permit.",
            witness: "../content/witnesses/retry-takes-permit.txt",
        }
        RetryUnasked {
            what: "Only the first attempt asks the breaker. Retries go straight to the service.",
            witness: "../content/witnesses/retry-unasked.txt",
        }
        OffByOne {
            what: "Compares with ≤ instead of <: when all threads are busy or the queue is full, it accepts one more.",
            shows: "The service has one thread and works on two requests.",
            script: include_str!("../content/witnesses/off-by-one.txt"),
            breaks: path::THREADS_HOLD.name,
            flaw: "off-by-one, queue",
            shows: "The queue has room for one request, and two wait in it.",
            script: include_str!("../content/witnesses/off-by-one.txt"),
            breaks: path::QUEUE_HOLDS.name,
        }
    }
}

/// Witness scripts that demonstrate the flaws in the course's code, one script per flaw.
const PRINTED_WITNESSES: &[Witness] = &[
    Witness::from_file("CB-1", include_str!("../content/witnesses/cb-1.txt")),
    Witness::from_file("CB-2", include_str!("../content/witnesses/cb-2.txt")),
    Witness::from_file("CB-3", include_str!("../content/witnesses/cb-3.txt")),
    Witness::from_file("CB-4", include_str!("../content/witnesses/cb-4.txt")),
    Witness::from_file("CB-5", include_str!("../content/witnesses/cb-5.txt")),
    Witness::from_file("CB-6", include_str!("../content/witnesses/cb-6.txt")),
    Witness::from_file("CB-7", include_str!("../content/witnesses/cb-7.txt")),
    Witness::from_file("CB-8", include_str!("../content/witnesses/cb-8.txt")),
    Witness::from_file("CB-9", include_str!("../content/witnesses/cb-9.txt")),
    Witness::from_file("CB-10", include_str!("../content/witnesses/cb-10.txt")),
];
