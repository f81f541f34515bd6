//! The lab's variants, with the witness scripts that distinguish each flawed variant from the corrected variant.
//!
//! The course has a diagram of bulkheads but no code, so there is no `as-printed` variant. The diagram corresponds to
//! the default setup: `walls=pools`, with three pools of ten threads.

use faultline_kit::path;
use faultline_kit::variants;

variants! {
    corrected: "Bulkheads as configured.",
    mutations: {
        Borrows {
            what: "When its own pool is full, a call takes a thread from another pool.",
            shows: "A is slow. Its calls use up their own pool, and then those of B and C.",
            script: include_str!("../content/witnesses/borrows.txt"),
            breaks: "in-flight-within-wall",
        }
        PermitLeaks {
            what: "A failed call does not release its permit.",
            witness: "../content/witnesses/permit-leaks.txt",
        }
        WaitsForEver {
            what: "Requests wait for a thread without a time limit.",
            witness: "../content/witnesses/waits-for-ever.txt",
        }
        CountsAll {
            what: "One limit for all dependencies together.",
            shows: "A is slow, and requests for B are rejected although all permits for B are free.",
            script: include_str!("../content/witnesses/counts-all.txt"),
            breaks: "refused-only-when-full",
            flaw: "counts-all, pools",
            shows: "A's pool is full, and requests for B are rejected although B's pool is nearly idle.",
            script: include_str!("../content/witnesses/borrows.txt"),
            breaks: "refused-only-when-full",
        }
        NoReadTimeout {
            what: "After a timeout, the thread waits for the answer forever.",
            witness: "../content/witnesses/no-read-timeout.txt",
        }
        OffByOne {
            what: "Compares with ≤ instead of <: when all threads are busy or the queue is full, it accepts one more.",
            shows: "The gateway has three threads and works on four requests.",
            script: include_str!("../content/witnesses/off-by-one.txt"),
            breaks: path::THREADS_HOLD.name,
            flaw: "off-by-one, queue",
            shows: "The queue has room for three requests, and four wait in it.",
            script: include_str!("../content/witnesses/off-by-one.txt"),
            breaks: path::QUEUE_HOLDS.name,
        }
    }
}
