//! The ways of doing it: as it should be, and with one decision broken.

use faultline_kit::variants;

variants! {
    corrected: "Agrees on each request as long as less than a third of the replicas lie.",
    mutations: {
        TooFewVotes {
            what: "f + 1 equal votes are enough, rather than 2f + 1.",
            shows: "n4 hears nobody but the primary, which lies. Two votes are enough for it.",
            script: include_str!("witnesses/cut-off.txt"),
            breaks: "one-history",
        }
        NoCertificates {
            what: "Whoever wants another primary does not tell what is prepared.",
            shows: "The primary crashes, and the next one gives number 1 to another request.",
            script: include_str!("witnesses/crash.txt"),
            breaks: "one-history",
        }
        BelievesClaims {
            what: "A change of the primary needs no signatures for what it claims.",
            shows: "One liar claims that another request was prepared, and history is written anew.",
            script: include_str!("witnesses/claim.txt"),
            breaks: "one-history",
        }
        TwoProposals {
            what: "A replica confirms a second request for the same number.",
            shows: "The primary gives number 2 to two requests, and n4 votes for both.",
            script: include_str!("witnesses/equivocate.txt"),
            breaks: "one-vote",
        }
        NoWaterMarks {
            what: "Numbers may be as high as the primary likes.",
            shows: "A lying primary begins with number 51. The log has to keep room for all before it.",
            script: include_str!("witnesses/wrong-number.txt"),
            breaks: "log-bounded",
        }
        TrustsOneReply {
            what: "A client believes the first answer.",
            shows: "n1 lies, and answers first.",
            script: include_str!("witnesses/wrong-reply.txt"),
            breaks: "true-results",
        }
        CountsTwice {
            what: "A vote that arrives twice counts twice.",
            shows: "The network repeats a message, and one replica has two votes.",
            script: include_str!("witnesses/twice.txt"),
            breaks: "one-voice",
        }
    }
}
