//! The lab's variants: the correct array, and mutations that each introduce one deliberate bug.

use faultline_kit::variants;

variants! {
    corrected: "Has a journal and a checksum for each chunk, and knows which writes a disk has \
                missed.",
    mutations: {
        NoJournal {
            what: "Writes the chunks of a stripe without saving them in a journal first.",
            shows: "The array crashes between data and parity: the write hole. Later a disk fails, \
                    and the data computed in its place are wrong.",
            script: include_str!("witnesses/no-journal.txt"),
            breaks: "never-wrong",
        }
        NoChecksums {
            what: "Accepts every chunk that a disk returns without checking it.",
            shows: "A disk has a flipped bit and reports no error. Another disk is rebuilt from it \
                    and is wrong, too.",
            script: include_str!("witnesses/no-checksums.txt"),
            breaks: "never-wrong",
        }
        GivesUpEarly {
            what: "Declares a record lost if it cannot be computed now, although missing disks may come \
                   back.",
            shows: "Two disks pause for a moment, and a third has a bad sector. A write overwrites \
                    with zeros what the two still have.",
            script: include_str!("witnesses/gives-up-early.txt"),
            breaks: "keeps-what-it-can",
        }
        TrustsReturned {
            what: "Uses a disk that was unavailable as if it had missed no writes.",
            shows: "A disk is unavailable during a write and comes back with the old record.",
            script: include_str!("witnesses/trusts-returned.txt"),
            breaks: "never-wrong",
        }
    }
}
