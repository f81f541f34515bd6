//! The lab's variants: the correct array, and mutations that each introduce one deliberate bug.

use faultline_kit::variants;

variants! {
    corrected: "Has a journal and a checksum for each chunk, and knows which writes a disk has \
                missed.",
    mutations: {
        NoJournal {
            what: "Writes the chunks of a stripe without saving them in a journal first.",
            witness: "../content/witnesses/no-journal.txt",
        }
        NoChecksums {
            what: "Accepts every chunk that a disk returns without checking it.",
            witness: "../content/witnesses/no-checksums.txt",
        }
        GivesUpEarly {
            what: "Declares a record lost if it cannot be computed now, although missing disks may come \
                   back.",
            witness: "../content/witnesses/gives-up-early.txt",
        }
        TrustsReturned {
            what: "Uses a disk that was unavailable as if it had missed no writes.",
            witness: "../content/witnesses/trusts-returned.txt",
        }
    }
}
