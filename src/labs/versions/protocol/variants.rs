//! The corrected variant, the course's code, and mutations of the vote and the recovery block.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "A vote needs a majority of all versions. A recovery block tests each answer and restores the numbers.",
    as_printed: "The course's try and catch: no acceptance test, and nothing is restored.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        CountsPresent {
            what: "A majority of the versions that have answered is enough.",
            witness: "../content/witnesses/one-voter.txt",
        }
        TakesFirst {
            what: "If there is no majority, the first answer is returned.",
            witness: "../content/witnesses/three-opinions.txt",
        }
        SkipsRestore {
            what: "After a failure, the next version starts without restoring the input.",
            shows: "The first version has lost a number. The next one cannot recover it.",
            script: include_str!("../content/witnesses/lost-number.txt"),
            breaks: "same-start",
        }
        LeavesMess {
            what: "The input is restored only if another version follows.",
            shows: "All versions fail. There is no answer, and the users' input has been changed.",
            script: include_str!("../content/witnesses/all-fail.txt"),
            breaks: "as-it-was",
        }
        TrustsLast {
            what: "The last version's answer is not tested, because there is no alternative to \
                   it.",
            shows: "All versions fail, and the users get the last one's answer.",
            script: include_str!("../content/witnesses/all-fail.txt"),
            breaks: "tested-only",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "no-test",
        shows: "The first version loses a number without throwing an exception, and the users get \
                its answer.",
        script: include_str!("../content/witnesses/lost-number.txt"),
        breaks: "tested-only",
    },
    Witness::from_file("no-restore", include_str!("../content/witnesses/thrown-halfway.txt")),
];
