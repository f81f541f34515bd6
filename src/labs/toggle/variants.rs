//! The lab's variants, with the witness scripts that distinguish each flawed variant from the corrected variant.

use faultline_kit::Witness;
use faultline_kit::path;
use faultline_kit::variants;

variants! {
    corrected: "The operator's decision, failures and a lack of threads are separate reasons to turn a feature off, and each can end.",
    as_printed: "The course's class, line by line.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        OneFailure {
            what: "One failure turns a feature off for all users.",
            shows: "One call fails, and nobody gets recommendations for 2 s.",
            script: include_str!("witnesses/one-failure.txt"),
            breaks: "off-only-for-cause",
        }
        NoWayBack {
            what: "A feature that was turned off for failures stays off.",
            shows: "The service works again, and no request tests it.",
            script: include_str!("witnesses/no-way-back.txt"),
            breaks: "all-on",
        }
        TrialsUnbounded {
            what: "After the wait, every request tests the feature.",
            shows: "The service is still slow, and a dozen users wait for the timeout.",
            script: include_str!("witnesses/trials-unbounded.txt"),
            breaks: "one-trial-at-a-time",
        }
        OneSwitch {
            what: "One switch for the operator's decision and for failures.",
            shows: "The operator turns recommendations off, and 2 s later they are on again.",
            script: include_str!("witnesses/one-switch.txt"),
            breaks: "operators-off-wins",
        }
        NewKey {
            what: "The card is charged under a new key.",
            shows: "The wallet charges and then fails, and the card is charged again.",
            script: include_str!("witnesses/ft-5.txt"),
            breaks: "charged-once",
        }
        BestFirst {
            what: "First turns off the feature that loses the most value per millisecond.",
            shows: "Capacity falls to 60 %, and the delivery date is turned off before the recommendations.",
            script: include_str!("witnesses/best-first.txt"),
            breaks: "least-loss-first",
        }
        OffByOne {
            what: "Compares with ≤ instead of <: when all threads are busy or the queue is full, it accepts one more.",
            shows: "The gateway has one thread and builds two pages at the same time.",
            script: include_str!("witnesses/off-by-one.txt"),
            breaks: path::THREADS_HOLD.name,
            flaw: "off-by-one, queue",
            shows: "The queue has room for 20 requests, and 21 wait in it.",
            script: include_str!("witnesses/off-by-one.txt"),
            breaks: path::QUEUE_HOLDS.name,
        }
    }
}

/// Witnesses for each flaw in the course's code.
const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "FT-1",
        shows: "One request for an unknown user turns recommendations off for everybody.",
        script: include_str!("witnesses/ft-1.txt"),
        breaks: "off-only-for-cause",
    },
    Witness {
        flaw: "FT-1, for good",
        shows: "The service was down for 1 s. One minute later there are still no recommendations.",
        script: include_str!("witnesses/ft-1-for-good.txt"),
        breaks: "all-on",
    },
    Witness {
        flaw: "FT-2",
        shows: "The operator turns a feature off. A deploy registers it again, and it is on.",
        script: include_str!("witnesses/ft-2.txt"),
        breaks: "operators-off-wins",
    },
    Witness {
        flaw: "FT-3",
        shows: "A feature is off, and the error is not recorded.",
        script: include_str!("witnesses/ft-3.txt"),
        breaks: "cause-kept",
    },
    Witness {
        flaw: "FT-4",
        shows: "The fallback is an empty cache, and users get an error.",
        script: include_str!("witnesses/ft-4.txt"),
        breaks: "fallback-used",
    },
    Witness {
        flaw: "FT-5",
        shows: "The wallet charges and then fails. The fallback charges too.",
        script: include_str!("witnesses/ft-5.txt"),
        breaks: "charged-once",
    },
    Witness {
        flaw: "FT-6",
        shows: "The operator mistypes a name, and there is a toggle for a feature that does not exist.",
        script: include_str!("witnesses/ft-6.txt"),
        breaks: "known-features",
    },
    Witness {
        flaw: "FT-6, slow",
        shows: "A feature takes 10 s. There is no fallback, and all threads wait for it.",
        script: include_str!("witnesses/ft-6-slow.txt"),
        breaks: "serving",
    },
];
