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
            script: include_str!("../content/witnesses/ph-4.txt"),
            breaks: "keeps-judging",
        }
        OneMinusCdf {
            what: "Computes the tail as 1 − cdf.",
            witness: "../content/witnesses/one-minus-cdf.txt",
        }
        NoFirstEstimate {
            what: "Computes no phi until there are two intervals.",
            shows: "n1 crashes after its first heartbeat and is never suspected.",
            script: include_str!("../content/witnesses/ph-6.txt"),
            breaks: "suspects-the-dead",
        }
        CountsOutages {
            what: "Records the interval that spans an outage.",
            flaw: "PH-7",
            shows: "n1 was down for half a minute. After that it takes the monitor minutes to \
                    suspect it. The course's code records such gaps, too, but there PH-1 hides it.",
            script: include_str!("../content/witnesses/ph-7.txt"),
            breaks: "suspects-the-dead",
        }
        TakesOldBeats {
            what: "Accepts every heartbeat, even an outdated one.",
            witness: "../content/witnesses/takes-old-beats.txt",
        }
        TrustsTimer {
            what: "Suspects a node whenever its timer fires, without checking phi.",
            witness: "../content/witnesses/trusts-timer.txt",
        }
        DeclaresAgain {
            what: "Reports the same suspicion again in every interval.",
            witness: "../content/witnesses/declares-again.txt",
        }
        CountsSilence {
            what: "Records a silence as an interval while it still lasts.",
            witness: "../content/witnesses/counts-silence.txt",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness::from_file("PH-1", include_str!("../content/witnesses/ph-1.txt")),
    Witness::from_file("PH-2", include_str!("../content/witnesses/ph-2.txt")),
    Witness::from_file("PH-3", include_str!("../content/witnesses/ph-3.txt")),
    Witness::from_file("PH-5", include_str!("../content/witnesses/ph-5.txt")),
    Witness {
        flaw: "PH-6",
        shows: "n1 crashes after its first heartbeat. Its phi stays 0 forever.",
        script: include_str!("../content/witnesses/ph-6.txt"),
        breaks: "suspects-the-dead",
    },
];
