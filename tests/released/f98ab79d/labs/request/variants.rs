//! The lab's variants: the correct protocol, and mutations that each introduce one deliberate bug.

use faultline_kit::variants;

variants! {
    corrected: "The client repeats its request until it gets a reply, and the server remembers the last request.",
    mutations: {
        ForgetsNumbers {
            what: "The server does not remember which request it has executed.",
            shows: "The reply is lost, the client sends the request again, and the card is charged twice.",
            script: include_str!("witnesses/reply-lost.txt"),
            breaks: "charged-once",
        }
        NewNumber {
            what: "The client uses a new number every time it sends a request.",
            shows: "The server remembers the first number, and mistakes the repeated request for a new payment.",
            script: include_str!("witnesses/reply-lost.txt"),
            breaks: "charged-once",
        }
        MemoryNotSaved {
            what: "The server keeps the number of the last request in memory only.",
            shows: "The server charges the card and crashes. After its restart it charges the card again.",
            script: include_str!("witnesses/crash.txt"),
            breaks: "charged-once",
        }
        TakesAnyReply {
            what: "The client accepts every reply, whatever its number.",
            shows: "The reply to the last payment arrives twice, and the client considers the next payment confirmed.",
            script: include_str!("witnesses/late-reply.txt"),
            breaks: "confirmed-is-charged",
        }
        AsksOnce {
            what: "The client sends each request only once.",
            shows: "One message is lost, and the client waits forever.",
            script: include_str!("witnesses/request-lost.txt"),
            breaks: "all-confirmed",
        }
    }
}
