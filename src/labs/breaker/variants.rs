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
            script: include_str!("witnesses/stale-counts.txt"),
            breaks: "open-for-the-wait",
            flaw: "stale-counts, half open",
            shows: "The probe is still in progress when a call from before the outage closes the breaker.",
            script: include_str!("witnesses/stale-counts-half-open.txt"),
            breaks: "closed-by-its-probes",
        }
        LateFailureRestarts {
            what: "A late failure restarts the timer of an open breaker.",
            shows: "A call that hung fails halfway through the wait, and the wait restarts.",
            script: include_str!("witnesses/late-failure-restarts.txt"),
            breaks: "open-for-the-wait",
        }
        ProbesUnbounded {
            what: "While half-open, the breaker lets every call through.",
            shows: "The wait is over, and all callers are let through before the first probe finishes.",
            script: include_str!("witnesses/probes-unbounded.txt"),
            breaks: "probes-within-permits",
        }
        PermitLeaks {
            what: "A cancelled probe does not release its permit.",
            shows: "One probe is cancelled, and its permit is lost.",
            script: include_str!("witnesses/permit-leaks.txt"),
            breaks: "permits-conserved",
        }
        CallersErrorsCount {
            what: "Invalid requests count as failures of the service.",
            shows: "Ten invalid requests open the breaker, and nobody is served.",
            script: include_str!("witnesses/callers-errors-count.txt"),
            breaks: "closed",
        }
        RetryTakesPermit {
            what: "With the breaker outermost, each retry takes another permit.",
            shows: "One probe fails and is retried. Its first permit is never released.",
            script: include_str!("witnesses/retry-takes-permit.txt"),
            breaks: "closed",
        }
        RetryUnasked {
            what: "Only the first attempt asks the breaker. Retries go straight to the service.",
            shows: "The breaker is open, and retries still reach the service.",
            script: include_str!("witnesses/retry-unasked.txt"),
            breaks: "open-calls-nothing",
        }
        OffByOne {
            what: "Compares with ≤ instead of <: when all threads are busy or the queue is full, it accepts one more.",
            shows: "The service has one thread and works on two requests.",
            script: include_str!("witnesses/off-by-one.txt"),
            breaks: path::THREADS_HOLD.name,
            flaw: "off-by-one, queue",
            shows: "The queue has room for one request, and two wait in it.",
            script: include_str!("witnesses/off-by-one.txt"),
            breaks: path::QUEUE_HOLDS.name,
        }
    }
}

/// Witness scripts that demonstrate the flaws in the course's code, one script per flaw.
const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "CB-1",
        shows: "Five failures open it. One second later an earlier call succeeds, and the breaker closes.",
        script: include_str!("witnesses/cb-1.txt"),
        breaks: "open-for-the-wait",
    },
    Witness {
        flaw: "CB-2",
        shows: "Late failures at 10, 25 and 50 s delay the first probe from 60 to 110 s.",
        script: include_str!("witnesses/cb-2.txt"),
        breaks: "open-for-the-wait",
    },
    Witness {
        flaw: "CB-3",
        shows: "While the first probe is in progress, a hundred more calls are let through.",
        script: include_str!("witnesses/cb-3.txt"),
        breaks: "probes-within-permits",
    },
    Witness {
        flaw: "CB-4",
        shows: "The first of two probes fails and opens the breaker; the second succeeds and closes it.",
        script: include_str!("witnesses/cb-4.txt"),
        breaks: "open-for-the-wait",
    },
    Witness {
        flaw: "CB-5",
        shows: "Four of five calls fail, and it never opens.",
        script: include_str!("witnesses/cb-5.txt"),
        breaks: "guarded",
    },
    Witness {
        flaw: "CB-6",
        shows: "Five failures in one day, hours apart, open it. Failures days apart would too, but a script is limited to \
                one day.",
        script: include_str!("witnesses/cb-6.txt"),
        breaks: "closed",
    },
    Witness {
        flaw: "CB-7",
        shows: "Five invalid requests open it.",
        script: include_str!("witnesses/cb-7.txt"),
        breaks: "closed",
    },
    Witness {
        flaw: "CB-8",
        shows: "The clock is set back by one hour, and the breaker stays open for one hour longer.",
        script: include_str!("witnesses/cb-8.txt"),
        breaks: "open-for-the-wait",
    },
    Witness {
        flaw: "CB-9",
        shows: "The probe is cancelled. The breaker stays half-open and lets every call through.",
        script: include_str!("witnesses/cb-9.txt"),
        breaks: "probes-within-permits",
    },
    Witness {
        flaw: "CB-10",
        shows: "Calls take 20 s. All threads of the gateway wait, and the breaker counts successes.",
        script: include_str!("witnesses/cb-10.txt"),
        breaks: "callers-free",
    },
];
