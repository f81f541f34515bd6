//! The variants: corrected, as printed in the course, and mutations that each break one decision.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "Answers first, holds one election per epoch, limits every wait, and never follows a lower id.",
    as_printed: "The course's Python code, with its blocking calls and nine flaws.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        AdoptsLower {
            what: "Follows every node that sends a COORDINATOR, even one with a lower id.",
            shows: "An operator makes n2 leader by hand, and all the others follow it.",
            script: include_str!("witnesses/adopts-lower.txt"),
            breaks: "never-follows-lower",
        }
        WaitsForEver {
            what: "After an OK, waits for the COORDINATOR without a timer.",
            shows: "One COORDINATOR is lost, and n1 waits for it forever.",
            script: include_str!("witnesses/waits-for-ever.txt"),
            breaks: "no-wait-without-timer",
        }
        ElectionForEach {
            what: "Starts a new election for every ELECTION that it receives.",
            shows: "One node starts an election, and each ELECTION message causes more of them.",
            script: include_str!("witnesses/election-for-each.txt"),
            breaks: "one-election-an-epoch",
        }
        OkToAnyone {
            what: "Answers OK to nodes with higher ids, too.",
            shows: "The highest node asks a lower one, gets an OK, and waits for a leader that never comes.",
            script: include_str!("witnesses/ok-to-anyone.txt"),
            breaks: "agreed",
        }
        DeafToRivals {
            what: "Ignores the heartbeats of a second leader.",
            shows: "The partition heals, but both leaders stay.",
            script: include_str!("witnesses/deaf-to-rivals.txt"),
            breaks: "agree-when-quiet",
        }
        TakesAnyToken {
            what: "The storage accepts every write, whatever its fencing token.",
            shows: "A paused lock holder wakes up after its lease, and its late write is accepted.",
            script: include_str!("witnesses/takes-any-token.txt"),
            breaks: "fenced",
        }
    }
}

/// One witness for each flaw of the course's code.
const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "BU-1",
        shows: "One COORDINATOR is lost, and n1 never has a leader again, however often it is told to \
                hold an election.",
        script: include_str!("witnesses/bu-1.txt"),
        breaks: "no-wait-without-timer",
    },
    Witness {
        flaw: "BU-2",
        shows: "All nodes are up, and n1 starts one election: n5 holds eight elections in a row.",
        script: include_str!("witnesses/bu-2.txt"),
        breaks: "one-election-an-epoch",
    },
    Witness {
        flaw: "BU-3",
        shows: "n4 answers n3 only after a whole election of its own. By then n3 assumes that n4 has \
                failed, and both become leader.",
        script: include_str!("witnesses/bu-3.txt"),
        breaks: "one-leader",
    },
    Witness {
        flaw: "BU-4",
        shows: "The leader n5 receives a COORDINATOR from n2 and follows it.",
        script: include_str!("witnesses/bu-4.txt"),
        breaks: "never-follows-lower",
    },
    Witness {
        flaw: "BU-5",
        shows: "n5 asks lower nodes by mistake. They answer OK, and n5 waits for one of them to lead.",
        script: include_str!("witnesses/bu-5.txt"),
        breaks: "agreed",
    },
    Witness {
        flaw: "BU-6",
        shows: "A partition leads to a leader on each side. The corrected variant prevents this only \
                with quorum=1: Bully itself has no solution.",
        script: include_str!("witnesses/bu-6.txt"),
        breaks: "one-leader",
    },
    Witness {
        flaw: "BU-7",
        shows: "One send raises an OSError, and n1 stays in its election forever.",
        script: include_str!("witnesses/bu-7.txt"),
        breaks: "no-wait-without-timer",
    },
    Witness {
        flaw: "BU-8",
        shows: "n5 has crashed and its successor is being elected, but all nodes still name n5.",
        script: include_str!("witnesses/bu-8.txt"),
        breaks: "elects-leaderless",
    },
    Witness {
        flaw: "BU-9",
        shows: "Nothing happens at all: no node starts an election.",
        script: include_str!("witnesses/bu-9.txt"),
        breaks: "agreed",
    },
];
