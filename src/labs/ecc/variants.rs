//! The corrected variant, the course's code, and mutations that each break one decision.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "Corrects errors in memory, too. Checksums cover the record's number and the number \
                of its last write.",
    as_printed: "The course's Python: data stored with their MD5 digest.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        IgnoresParity {
            what: "Ignores the overall parity bit.",
            shows: "Two bits are flipped. The code mistakes them for a single error and \
                    \"corrects\" a third bit.",
            script: include_str!("witnesses/ignores-parity.txt"),
            breaks: "two-flips-noticed",
        }
        NoWriteBack {
            what: "Corrects the value it returns but leaves the wrong bit in memory.",
            shows: "A bit flips and is corrected in the answer only. When a second one flips, \
                    there are two errors.",
            script: include_str!("witnesses/no-write-back.txt"),
            breaks: "all-right",
        }
        ScrubTrustsData {
            what: "Scrubbing computes new checks from the data it finds, damaged or not.",
            shows: "The checks are recomputed after a bit has flipped: from then on the wrong \
                    value looks right.",
            script: include_str!("witnesses/scrub-trusts-data.txt"),
            breaks: "one-flip-corrected",
        }
        ForgetsLabel {
            what: "The digest covers only the data, not the record's number and version.",
            shows: "A write is confirmed but lost. The old record still matches its digest.",
            script: include_str!("witnesses/lost-write.txt"),
            breaks: "digest-notices",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "CK-1",
        shows: "A write is lost. The old data still match their old digest, so the check passes.",
        script: include_str!("witnesses/lost-write.txt"),
        breaks: "digest-notices",
    },
    Witness {
        flaw: "CK-2",
        shows: "A write goes to the wrong record, with data and a matching digest, so the check \
                passes.",
        script: include_str!("witnesses/misplaced-write.txt"),
        breaks: "digest-notices",
    },
    Witness {
        flaw: "CK-3",
        shows: "A bit of the digest flips. The data are correct but can no longer be read.",
        script: include_str!("witnesses/flipped-digest.txt"),
        breaks: "all-right",
    },
    Witness {
        flaw: "CK-4",
        shows: "An attacker writes different data with a matching digest, which needs no key.",
        script: include_str!("witnesses/tampered.txt"),
        breaks: "nobody-misled",
    },
];
