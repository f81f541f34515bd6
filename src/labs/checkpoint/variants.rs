//! The corrected variant, the course's code, and mutations that each break one decision.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "Writes a temporary file, syncs it, renames it, and loads the newest complete one.",
    as_printed: "The course's Python: each file is named by the time, and the newest is loaded.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        NoSync {
            what: "Renames the file without waiting until its contents are on disk.",
            shows: "The power fails just after a checkpoint is done. The new name is on disk, but \
                    the contents are not.",
            script: include_str!("witnesses/no-sync.txt"),
            breaks: "finished-is-kept",
        }
        InPlace {
            what: "Writes each checkpoint over the last one.",
            shows: "The power fails while the second checkpoint is written. The first one is \
                    already overwritten.",
            script: include_str!("witnesses/in-place.txt"),
            breaks: "finished-is-kept",
        }
        UsesTwice {
            what: "The customer does not check for duplicate results.",
            shows: "After a restart the last pieces are repeated, and their results are used \
                    twice.",
            script: include_str!("witnesses/uses-twice.txt"),
            breaks: "used-once",
        }
        ForgetsMessages {
            what: "A snapshot contains the balances but not the money in transit.",
            shows: "Money was in transit while the branches saved. It is in no balance, and lost \
                    after a rollback.",
            script: include_str!("witnesses/forgets-messages.txt"),
            breaks: "money-kept",
        }
        SavesAlone {
            what: "Each branch saves its balance when b1 says so, and sends no markers of its own.",
            shows: "One branch saves, then sends money to another, which receives it before it \
                    saves. The money is saved twice.",
            script: include_str!("witnesses/saves-alone.txt"),
            breaks: "money-kept",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "CP-1",
        shows: "The newest file is incomplete. Loading it raises an exception, although the one \
                before it is valid.",
        script: include_str!("witnesses/cp-1.txt"),
        breaks: "works",
    },
    Witness {
        flaw: "CP-2",
        shows: "Two checkpoints within a second have the same name. The second is incomplete and \
                has overwritten the first.",
        script: include_str!("witnesses/cp-2.txt"),
        breaks: "works",
    },
    Witness {
        flaw: "CP-3",
        shows: "The clock is set back, so the newest checkpoint has an older time in its name.",
        script: include_str!("witnesses/cp-3.txt"),
        breaks: "finished-is-kept",
    },
    Witness {
        flaw: "CP-4",
        shows: "JSON has no sets. Writing raises an exception in the middle of the file, and from \
                then on so does loading.",
        script: include_str!("witnesses/cp-4.txt"),
        breaks: "works",
    },
    Witness {
        flaw: "CP-5",
        shows: "The state changes while it is written: the file mixes parts of three states.",
        script: include_str!("witnesses/cp-5.txt"),
        breaks: "restores-what-was",
    },
    Witness {
        flaw: "CP-6",
        shows: "A new version of the program counts in another unit and reads the old file as if \
                it were its own.",
        script: include_str!("witnesses/cp-6.txt"),
        breaks: "finished-is-kept",
    },
    Witness {
        flaw: "CP-7",
        shows: "There is no log, so the work since the last checkpoint is repeated.",
        script: include_str!("witnesses/cp-7.txt"),
        breaks: "ahead",
    },
    Witness {
        flaw: "CP-8",
        shows: "No file is ever removed.",
        script: include_str!("witnesses/cp-8.txt"),
        breaks: "few-files",
    },
];
