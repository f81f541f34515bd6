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
            script: include_str!("../content/witnesses/hb-6.txt"),
            breaks: "old-beats-revive-nobody",
        }
        DeclaresAgain {
            what: "Reports the same suspicion again in every interval.",
            shows: "One crash causes an alarm in every interval.",
            script: include_str!("../content/witnesses/hb-1.txt"),
            breaks: "one-event-a-change",
        }
        AsksNobody {
            what: "Starts a recovery without asking the other monitors.",
            witness: "../content/witnesses/asks-nobody.txt",
        }
        TakesAnyToken {
            what: "Accepts every write, whatever its token.",
            shows: "n1 was only paused. It resumes and writes to its shard after the spare has \
                    taken over.",
            script: include_str!("../content/witnesses/no-fence.txt"),
            breaks: "one-writer",
        }
    }
}

const PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "HB-1",
        shows: "One crash causes a recovery at every tick while n1 is down.",
        script: include_str!("../content/witnesses/hb-1.txt"),
        breaks: "one-event-a-change",
    },
    Witness::from_file("HB-2", include_str!("../content/witnesses/hb-2.txt")),
    Witness::from_file("HB-3", include_str!("../content/witnesses/hb-3.txt")),
    Witness::from_file("HB-4", include_str!("../content/witnesses/hb-4.txt")),
    Witness::from_file("HB-5", include_str!("../content/witnesses/hb-5.txt")),
    Witness {
        flaw: "HB-6",
        shows: "Because of a delayed heartbeat, a crashed node is trusted again.",
        script: include_str!("../content/witnesses/hb-6.txt"),
        breaks: "old-beats-revive-nobody",
    },
    Witness::from_file("HB-7", include_str!("../content/witnesses/hb-7.txt")),
    Witness::from_file("HB-8", include_str!("../content/witnesses/hb-8.txt")),
    Witness {
        flaw: "HB-9",
        shows: "n1 was only paused. It resumes and writes to its shard after the spare has taken \
                over.",
        script: include_str!("../content/witnesses/no-fence.txt"),
        breaks: "one-writer",
    },
];
