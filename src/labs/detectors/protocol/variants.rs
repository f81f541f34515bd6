//! The lab's variants, with the witness scripts that distinguish each flawed variant from the corrected variant.

use faultline_kit::variants;

variants! {
    corrected: "Seven detectors with eight settings each, on the same heartbeats.",
    mutations: {
        TakesOldBeats {
            what: "Accepts every heartbeat, even an outdated one.",
            witness: "../content/witnesses/old-beat.txt",
        }
        DeclaresAgain {
            what: "Reports the same suspicion again at every tick.",
            witness: "../content/witnesses/crash.txt",
        }
        LearnsFromOutages {
            what: "Records an outage as if it were an interval.",
            shows: "n1 was down for half a minute. When it crashes again, phi waits just as long.",
            script: include_str!("../content/witnesses/two-outages.txt"),
            breaks: "suspects-the-dead",
        }
        WatchesOnce {
            what: "Stops monitoring a node after trusting it again.",
            shows: "n1 crashes, restarts, and crashes again. The second crash is never detected.",
            script: include_str!("../content/witnesses/two-outages.txt"),
            breaks: "suspects-the-dead",
        }
    }
}
