//! The lab's variants: the correct router, and mutations that each introduce one deliberate bug.

faultline_kit::variants! {
    corrected: "Ring points and shards depend only on the servers' names, so a failure does not change them.",
    mutations: {
        PointsByIndex {
            what: "A server's points on the ring depend on its position in the list of live servers.",
            witness: "../content/witnesses/points-by-index.txt",
        }
        NoWraparound {
            what: "The search for the next point stops at the end of the ring.",
            witness: "../content/witnesses/no-wraparound.txt",
        }
        RefillsShard {
            what: "Shuffled shards are recomputed from the live servers.",
            witness: "../content/witnesses/refills-shard.txt",
        }
        SameServerTwice {
            what: "A shuffled shard may contain the same server twice.",
            witness: "../content/witnesses/same-server-twice.txt",
        }
    }
}
