//! The lab's variants: the correct saga, the course's code, and mutations that each introduce one deliberate bug.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "Saves each step before it is requested, executes it once, and retries an undo \
                until it works.",
    as_printed: "The course's CompensationManager: it keeps the completed steps only in memory and \
                 tries each undo once.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        ForgetsIntent {
            what: "The transfer service keeps its progress only in memory.",
            shows: "It crashes after the first payment and has forgotten it after the restart.",
            script: include_str!("../content/witnesses/crash.txt"),
            breaks: "money-conserved",
        }
        SkipsUnknown {
            what: "A step without an answer counts as not executed.",
            shows: "The $30 was withdrawn, but the answer was lost. The earlier steps are undone, but \
                    this one is not.",
            script: include_str!("../content/witnesses/answer-lost.txt"),
            breaks: "money-conserved",
        }
        GivesUpUndoing {
            what: "Each undo is tried once.",
            shows: "The undo fails, but the transfer counts as undone.",
            script: include_str!("../content/witnesses/undo-fails.txt"),
            breaks: "money-conserved",
        }
        NoKeys {
            what: "Steps do not check whether they have already handled a request.",
            witness: "../content/witnesses/twice.txt",
        }
        LateStep {
            what: "A request is executed even if it arrives after its undo.",
            witness: "../content/witnesses/late.txt",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "SA-1",
        shows: "Anna has paid, but the answer is lost. The code prints \"Transfer failed\", and $30 \
                is missing.",
        script: include_str!("../content/witnesses/answer-lost.txt"),
        breaks: "money-conserved",
    },
    Witness {
        flaw: "SA-2",
        shows: "The undo fails once. The code prints an error and forgets the $30.",
        script: include_str!("../content/witnesses/undo-fails.txt"),
        breaks: "money-conserved",
    },
    Witness {
        flaw: "SA-3",
        shows: "The service crashes between the two steps and has nothing on its disk.",
        script: include_str!("../content/witnesses/crash.txt"),
        breaks: "money-conserved",
    },
    Witness::from_file("SA-5", include_str!("../content/witnesses/undone-twice.txt")),
];
