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
            witness: "../content/witnesses/ignores-parity.txt",
        }
        NoWriteBack {
            what: "Corrects the value it returns but leaves the wrong bit in memory.",
            witness: "../content/witnesses/no-write-back.txt",
        }
        ScrubTrustsData {
            what: "Scrubbing computes new checks from the data it finds, damaged or not.",
            witness: "../content/witnesses/scrub-trusts-data.txt",
        }
        ForgetsLabel {
            what: "The digest covers only the data, not the record's number and version.",
            shows: "A write is confirmed but lost. The old record still matches its digest.",
            script: include_str!("../content/witnesses/lost-write.txt"),
            breaks: "digest-notices",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "CK-1",
        shows: "A write is lost. The old data still match their old digest, so the check passes.",
        script: include_str!("../content/witnesses/lost-write.txt"),
        breaks: "digest-notices",
    },
    Witness::from_file("CK-2", include_str!("../content/witnesses/misplaced-write.txt")),
    Witness::from_file("CK-3", include_str!("../content/witnesses/flipped-digest.txt")),
    Witness::from_file("CK-4", include_str!("../content/witnesses/tampered.txt")),
];
