//! Witnesses for the course's Raft code: one script per flaw, which reproduces that flaw.
//!
//! Most scripts use long timeouts and start elections manually, so that each script shows a single flaw. Otherwise the
//! servers constantly disrupt each other, because a new leader sends no immediate heartbeat (flaw RF-14).

use faultline_kit::Witness;

/// Includes the witness script of the flaw with this number.
macro_rules! script {
    ($number:literal) => {
        include_str!(concat!("../witnesses/printed_rf_", $number, ".txt"))
    };
}

/// One reproducing script for each of the 14 flaws (RF-1 to RF-14) in the course's Raft code.
pub const WITNESSES: &[Witness] = &[
    Witness {
        flaw: "RF-1",
        shows: "While n1 counts votes of term 1, n5 wins term 2 with its help; n1 keeps counting and leads term 2 as well.",
        script: script!("1"),
        breaks: "one-leader-a-term",
    },
    Witness {
        flaw: "RF-2",
        shows: "n2 votes for n1, restarts without remembering it, and votes for n3 in the same term.",
        script: script!("2"),
        breaks: "one-leader-a-term",
    },
    Witness {
        flaw: "RF-3",
        shows: "A write is committed although the followers discarded it, so the next leader does not have it.",
        script: script!("3"),
        breaks: "leader-completeness",
    },
    Witness {
        flaw: "RF-4",
        shows: "n1 is alone and starts 85 elections in 2 seconds instead of 8, each right after the last.",
        script: script!("4"),
        breaks: "patient",
    },
    Witness {
        flaw: "RF-5",
        shows: "n1 is a candidate in term 1 among servers in term 10. After two replies that say so, it has only reached term 2.",
        script: script!("5"),
        breaks: "same-term",
    },
    Witness {
        flaw: "RF-6",
        shows: "n3 tells n1 with every answer that term 2 has begun; n1 continues to lead term 1.",
        script: script!("6"),
        breaks: "one-leader",
    },
    Witness {
        flaw: "RF-7",
        shows: "A leader cut off with a minority continues to lead, and answers a read with a value that was overwritten.",
        script: script!("7"),
        breaks: "linearizable",
    },
    Witness {
        flaw: "RF-8",
        shows: "Four servers are split into two halves, and each half elects a leader of term 1.",
        script: script!("8"),
        breaks: "one-leader-a-term",
    },
    Witness {
        flaw: "RF-9",
        shows: "Two of five servers are down. After two seconds, every candidate is still waiting for the second of them.",
        script: script!("9"),
        breaks: "agreed",
    },
    Witness {
        flaw: "RF-10",
        shows: "A candidate with too few votes immediately becomes a follower, although it has not heard from a leader.",
        script: script!("10"),
        breaks: "role-changes",
    },
    Witness {
        flaw: "RF-11",
        shows: "Two candidates that need each other's vote collide 16 times in 5 seconds. A single new timeout would separate them.",
        script: script!("11"),
        breaks: "agreed",
    },
    Witness {
        flaw: "RF-12",
        shows: "In term 3 a leader commits an entry of term 1 by counting, although the leader of term 2 did not have it.",
        script: script!("12"),
        breaks: "commits-own-term",
    },
    Witness {
        flaw: "RF-13",
        shows: "A leader hears another leader of its own term, and silently follows it.",
        script: script!("13"),
        breaks: "role-changes",
    },
    Witness {
        flaw: "RF-14",
        shows: "Without any fault, five servers start 134 elections in 3 seconds, because none hears from a new leader in time.",
        script: script!("14"),
        breaks: "first-leader",
    },
];
