//! The lab's variants, with the witness scripts that distinguish each variant from the corrected variant.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "Stores the last arrival separately, starts with an estimate, and ignores outages.",
    as_printed: "The course's Python, which reads an interval as a time stamp.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        NoLeastDeviation {
            what: "Has no minimum for the standard deviation.",
            flaw: "PH-4",
            shows: "With perfectly regular heartbeats the deviation is 0, and the detector divides \
                    by zero. In the course's code PH-1 hides this.",
            script: include_str!("witnesses/ph-4.txt"),
            breaks: "keeps-judging",
        }
        OneMinusCdf {
            what: "Computes the tail as 1 − cdf.",
            shows: "With a threshold of 16, the computed tail is 0 before phi reaches it.",
            script: include_str!("witnesses/one-minus-cdf.txt"),
            breaks: "keeps-judging",
        }
        NoFirstEstimate {
            what: "Computes no phi until there are two intervals.",
            shows: "n1 crashes after its first heartbeat and is never suspected.",
            script: include_str!("witnesses/ph-6.txt"),
            breaks: "suspects-the-dead",
        }
        CountsOutages {
            what: "Records the interval that spans an outage.",
            flaw: "PH-7",
            shows: "n1 was down for half a minute. After that it takes the monitor minutes to \
                    suspect it. The course's code records such gaps, too, but there PH-1 hides it.",
            script: include_str!("witnesses/ph-7.txt"),
            breaks: "suspects-the-dead",
        }
        TakesOldBeats {
            what: "Accepts every heartbeat, even an outdated one.",
            shows: "A delayed heartbeat arrives long after its sender crashed, and the monitor \
                    trusts the node again.",
            script: include_str!("witnesses/takes-old-beats.txt"),
            breaks: "old-beats-revive-nobody",
        }
        TrustsTimer {
            what: "Suspects a node whenever its timer fires, without checking phi.",
            shows: "The timer is fired by hand, and a node is suspected after a moment of silence.",
            script: include_str!("witnesses/trusts-timer.txt"),
            breaks: "suspected-at-threshold",
        }
        DeclaresAgain {
            what: "Reports the same suspicion again in every interval.",
            shows: "One crash causes ten alarms per second.",
            script: include_str!("witnesses/declares-again.txt"),
            breaks: "one-event-a-change",
        }
        CountsSilence {
            what: "Records a silence as an interval while it still lasts.",
            shows: "n1 is down, but its phi falls: the monitor learns from the silence itself.",
            script: include_str!("witnesses/counts-silence.txt"),
            breaks: "phi-never-falls-in-silence",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "PH-1",
        shows: "Heartbeats come every second, but the second entry of the list is 1 700 000 001 s.",
        script: include_str!("witnesses/ph-1.txt"),
        breaks: "intervals-are-intervals",
    },
    Witness {
        flaw: "PH-2",
        shows: "n1 has been down for a minute, and its phi has not changed.",
        script: include_str!("witnesses/ph-2.txt"),
        breaks: "suspects-the-dead",
    },
    Witness {
        flaw: "PH-3",
        shows: "cdf is not defined: at the third heartbeat the loop ends.",
        script: include_str!("witnesses/ph-3.txt"),
        breaks: "keeps-judging",
    },
    Witness {
        flaw: "PH-5",
        shows: "With a clock that starts at 0, phi grows until 1 − cdf is 0 and the loop ends.",
        script: include_str!("witnesses/ph-5.txt"),
        breaks: "keeps-judging",
    },
    Witness {
        flaw: "PH-6",
        shows: "n1 crashes after its first heartbeat. Its phi stays 0 forever.",
        script: include_str!("witnesses/ph-6.txt"),
        breaks: "suspects-the-dead",
    },
];
