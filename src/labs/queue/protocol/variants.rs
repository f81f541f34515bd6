//! The lab's variants: the correct nodes, and mutations that each introduce one deliberate bug.

faultline_kit::variants! {
    corrected: "Messages are repeated until they are confirmed, and the warehouse checks and records an order in one write.",
    mutations: {
        ClearsOutboxEarly {
            what: "The shop removes an outbox row as soon as it sends the message.",
            witness: "../content/witnesses/clears-outbox-early.txt",
        }
        MarksBeforeWork {
            what: "A check before packing records the order as done.",
            witness: "../content/witnesses/marks-before-work.txt",
        }
        ChecksThenShips {
            what: "Workers check for a duplicate before packing, and the warehouse does not check again.",
            witness: "../content/witnesses/checks-then-ships.txt",
        }
        CumulativeAck {
            what: "An acknowledgement also deletes all earlier messages.",
            witness: "../content/witnesses/cumulative-ack.txt",
        }
        WrongKey {
            what: "The warehouse recognizes duplicates by message number instead of order number.",
            witness: "../content/witnesses/wrong-key.txt",
        }
    }
}
