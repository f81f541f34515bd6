//! The lab's variants, with the witness scripts that distinguish each flawed variant from the corrected variant.

use faultline_kit::Witness;
use faultline_kit::variants;

variants! {
    corrected: "A timer for each node, numbered heartbeats, a second opinion, and fencing before a \
                recovery.",
    as_printed: "The course's Python: one loop that counts, sleeps and recovers.",
    witnesses: PRINTED_WITNESSES,
    mutations: {
        TakesOldBeats {
            what: "Accepts every heartbeat, even an outdated one.",
            shows: "A delayed heartbeat arrives long after its sender crashed, and the monitor \
                    trusts the node again.",
            script: include_str!("witnesses/hb-6.txt"),
            breaks: "old-beats-revive-nobody",
        }
        DeclaresAgain {
            what: "Reports the same suspicion again in every interval.",
            shows: "One crash causes an alarm in every interval.",
            script: include_str!("witnesses/hb-1.txt"),
            breaks: "one-event-a-change",
        }
        AsksNobody {
            what: "Starts a recovery without asking the other monitors.",
            shows: "Only the link from n1 to m1 is cut; m2 hears n1 all the time.",
            script: include_str!("witnesses/asks-nobody.txt"),
            breaks: "no-needless-recovery",
        }
        TakesAnyToken {
            what: "Accepts every write, whatever its token.",
            shows: "n1 was only paused. It resumes and writes to its shard after the spare has \
                    taken over.",
            script: include_str!("witnesses/no-fence.txt"),
            breaks: "one-writer",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "HB-1",
        shows: "One crash causes a recovery at every tick while n1 is down.",
        script: include_str!("witnesses/hb-1.txt"),
        breaks: "one-event-a-change",
    },
    Witness {
        flaw: "HB-2",
        shows: "An interval of 5 s and a threshold of 3 take up to 20 s, not 15 s: the first tick \
                after the last heartbeat does not count.",
        script: include_str!("witnesses/hb-2.txt"),
        breaks: "suspects-the-dead",
    },
    Witness {
        flaw: "HB-3",
        shows: "The recovery of n1 blocks the loop for five seconds. n3 crashes, and no one \
                notices.",
        script: include_str!("witnesses/hb-3.txt"),
        breaks: "suspects-the-dead",
    },
    Witness {
        flaw: "HB-4",
        shows: "The wall clock is set back by an hour, and for an hour no node counts as late.",
        script: include_str!("witnesses/hb-4.txt"),
        breaks: "suspects-the-dead",
    },
    Witness {
        flaw: "HB-5",
        shows: "n3 is added to the list before its first heartbeat: the loop ends with a KeyError.",
        script: include_str!("witnesses/hb-5.txt"),
        breaks: "keeps-judging",
    },
    Witness {
        flaw: "HB-6",
        shows: "Because of a delayed heartbeat, a crashed node is trusted again.",
        script: include_str!("witnesses/hb-6.txt"),
        breaks: "old-beats-revive-nobody",
    },
    Witness {
        flaw: "HB-7",
        shows: "At 20 % loss, three heartbeats in a row are lost sooner or later, and a node that \
                works is replaced.",
        script: include_str!("witnesses/hb-7.txt"),
        breaks: "no-needless-recovery",
    },
    Witness {
        flaw: "HB-8",
        shows: "The loop overwrites a counter that a heartbeat has just reset.",
        script: include_str!("witnesses/hb-8.txt"),
        breaks: "patient-enough",
    },
    Witness {
        flaw: "HB-9",
        shows: "n1 was only paused. It resumes and writes to its shard after the spare has taken \
                over.",
        script: include_str!("witnesses/no-fence.txt"),
        breaks: "one-writer",
    },
];
