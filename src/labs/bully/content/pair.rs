//! The comparison with Raft.

use faultline_kit::pair::{Aspect, AspectTest, Pair, PairName, PairScenario};
use faultline_sim::msg;

pub static PAIR: Pair = Pair {
    name: PairName { id: "bully-raft", labs: ["bully", "raft"] },
    summary: msg!("The same faults, two leader elections, side by side."),
    stories: &[
        PairScenario {
            id: "leader-crash",
            title: msg!("The leader crashes"),
            shows: msg!(
                "Both elect a new leader soon. Which one is faster depends on the timeouts, not \
                    on the algorithm."
            ),
            seed: 5,
            script: "2s crash n5\n5s stop\n",
        },
        PairScenario {
            id: "minority-cut",
            title: msg!("Two of five are cut off"),
            shows: msg!(
                "In Bully the two elect a second leader. In Raft two of five are not a \
                    majority, so they elect none."
            ),
            seed: 5,
            script: "2s partition n1 n2 | n3 n4 n5\n5s heal all\n8s stop\n",
        },
        PairScenario {
            id: "leader-cut-off",
            title: msg!("The leader is cut off with one other node"),
            shows: msg!(
                "Both end up with two leaders. In Raft the old one can commit nothing, and it \
                    steps down when the network heals."
            ),
            seed: 5,
            script: "2s partition n1 n2 n3 | n4 n5\n5s heal all\n8s stop\n",
        },
        PairScenario {
            id: "flapping-top-node",
            title: msg!("The highest node keeps restarting"),
            shows: msg!(
                "Bully makes n5 the leader again after each restart. Raft keeps the leader it \
                    has."
            ),
            seed: 5,
            script: "2s crash n5\n4s restart n5\n6s crash n5\n8s restart n5\n10s crash n5\n12s \
                     restart n5\n14s stop\n",
        },
        PairScenario {
            id: "one-way-cut",
            title: msg!("A one-way cut"),
            shows: msg!(
                "n1 cannot hear the leader, but the leader hears n1. In both algorithms one \
                    election follows another."
            ),
            seed: 5,
            script: "2s cut n5 n1\n5s heal all\n8s stop\n",
        },
        PairScenario {
            id: "majority-gone",
            title: msg!("Three of five crash"),
            shows: msg!(
                "Bully continues with the remaining nodes. Raft has no majority, so nothing can \
                    be committed, and clients wait instead of getting wrong answers."
            ),
            seed: 5,
            script: "2s crash n5\n4s crash n4\n6s crash n3\n9s restart n3\n12s stop\n",
        },
    ],
    table: &[
        Aspect {
            name: msg!("Complexity"),
            words: [msg!("Simple"), msg!("Moderate")],
            measures: &[AspectTest::Machinery],
            reason: "",
        },
        Aspect {
            name: msg!("Fault Tolerance"),
            words: [msg!("Basic"), msg!("Strong")],
            measures: &[AspectTest::CrashesBorne],
            reason: "",
        },
        Aspect {
            name: msg!("Consistency"),
            words: [msg!("Eventual"), msg!("Strong")],
            measures: &[AspectTest::LeadersInCuts, AspectTest::WritesLost],
            reason: "",
        },
        Aspect {
            name: msg!("Network Messages"),
            words: [msg!("High during election"), msg!("Moderate")],
            measures: &[
                AspectTest::Messages { nodes: 3 },
                AspectTest::Messages { nodes: 5 },
                AspectTest::Messages { nodes: 7 },
                AspectTest::Messages { nodes: 9 },
            ],
            reason: "",
        },
        Aspect {
            name: msg!("Use Cases"),
            words: [msg!("Simple coordination"), msg!("Critical consensus")],
            measures: &[],
            reason: "",
        },
        Aspect {
            name: msg!("Recovery Time"),
            words: [msg!("Fast"), msg!("Moderate")],
            measures: &[
                AspectTest::Recovery { alike: false },
                AspectTest::Recovery { alike: true },
            ],
            reason: msg!(
                "A node in Bully waits for the answer of every higher node before it leads, and the crashed leader \
                     never answers. A candidate in Raft leads as soon as it has a majority of the votes. Shorter \
                     timeouts make both faster."
            ),
        },
    ],
    source: msg!("the course, “Comparison: Bully vs Raft”"),
};
