//! The variants: the corrected protocol, and mutations that each break one decision.

use faultline_kit::variants;

variants! {
    corrected: "Agrees on each request as long as fewer than a third of the replicas lie.",
    mutations: {
        TooFewVotes {
            what: "f + 1 equal votes are enough, rather than 2f + 1.",
            witness: "../content/witnesses/cut-off.txt",
        }
        NoCertificates {
            what: "A replica that asks for a new primary does not report its prepared requests.",
            witness: "../content/witnesses/crash.txt",
        }
        BelievesClaims {
            what: "During a change of primary, claims are accepted without signatures.",
            witness: "../content/witnesses/claim.txt",
        }
        TwoProposals {
            what: "A replica confirms a second request for the same number.",
            witness: "../content/witnesses/equivocate.txt",
        }
        NoWaterMarks {
            what: "The primary may assign arbitrarily high numbers.",
            witness: "../content/witnesses/wrong-number.txt",
        }
        TrustsOneReply {
            what: "A client believes the first answer.",
            witness: "../content/witnesses/wrong-reply.txt",
        }
        CountsTwice {
            what: "A vote that arrives twice counts twice.",
            witness: "../content/witnesses/twice.txt",
        }
    }
}
