//! What can be wrong with a vote and with a recovery block.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "A vote needs a majority of all versions. A recovery block tests each answer and restores the numbers.",
    as_printed: "The course's try and catch: no acceptance test, and nothing is restored.",
    witnesses: PRINTED,
    mutations: {
        CountsPresent {
            what: "A majority of those that have answered is enough.",
            shows: "Two versions are down. The third one errs, and is the majority of itself.",
            script: include_str!("witnesses/one-voter.txt"),
            breaks: "two-agree",
        }
        TakesFirst {
            what: "If there is no majority, the first answer goes out.",
            shows: "Three versions say three things, and one of them is taken.",
            script: include_str!("witnesses/three-opinions.txt"),
            breaks: "two-agree",
        }
        SkipsRestore {
            what: "After a failure the next version goes on with the numbers as they are.",
            shows: "The first version has lost a number. The next one cannot find it again.",
            script: include_str!("witnesses/lost-number.txt"),
            breaks: "same-start",
        }
        LeavesMess {
            what: "The numbers are put back only if another version follows.",
            shows: "All versions fail. There is no answer, and the users' numbers are not what they were.",
            script: include_str!("witnesses/all-fail.txt"),
            breaks: "as-it-was",
        }
        TrustsLast {
            what: "The last version is not tested: there is no other one to ask.",
            shows: "All versions fail, and the answer of the last one goes out.",
            script: include_str!("witnesses/all-fail.txt"),
            breaks: "tested-only",
        }
    }
}

const PRINTED: &[Witness] = &[
    Witness {
        flaw: "no-test",
        shows: "The first version loses a number and throws nothing. Its answer goes out.",
        script: include_str!("witnesses/lost-number.txt"),
        breaks: "tested-only",
    },
    Witness {
        flaw: "no-restore",
        shows: "The first version loses a number and throws. The second one sorts those that are left.",
        script: include_str!("witnesses/thrown-halfway.txt"),
        breaks: "same-start",
    },
];
