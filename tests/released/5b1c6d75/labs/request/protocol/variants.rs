//! The lab's variants: the correct protocol, and mutations that each introduce one deliberate bug.

use faultline_kit::variants;

variants! {
    corrected: "The client repeats its request until it gets a reply, and the server remembers the last request.",
    mutations: {
        ForgetsNumbers {
            what: "The server does not remember which request it has executed.",
            shows: "The reply is lost, the client sends the request again, and the card is charged twice.",
            script: include_str!("../content/witnesses/reply-lost.txt"),
            breaks: "charged-once",
        }
        NewNumber {
            what: "The client uses a new number every time it sends a request.",
            shows: "The server remembers the first number, and mistakes the repeated request for a new payment.",
            script: include_str!("../content/witnesses/reply-lost.txt"),
            breaks: "charged-once",
        }
        MemoryNotSaved {
            what: "The server keeps the number of the last request in memory only.",
            witness: "../content/witnesses/crash.txt",
        }
        TakesAnyReply {
            what: "The client accepts every reply, whatever its number.",
            witness: "../content/witnesses/late-reply.txt",
        }
        AsksOnce {
            what: "The client sends each request only once.",
            witness: "../content/witnesses/request-lost.txt",
        }
    }
}
