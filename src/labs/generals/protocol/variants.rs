//! The variants: the corrected algorithm, and mutations that each break one decision.

use faultline_kit::variants;

variants! {
    corrected: "Each general reports what it has heard, and follows the majority of the reports.",
    mutations: {
        AsksNobody {
            what: "Each general follows the commander's order, regardless of what the others have heard.",
            witness: "../content/witnesses/asks-nobody.txt",
        }
        BelievesCommander {
            what: "In a tie between \"attack\" and \"retreat\", a general follows the commander's order.",
            witness: "../content/witnesses/believes-commander.txt",
        }
        WaitsForAll {
            what: "A general retreats unless it has heard from all the others.",
            witness: "../content/witnesses/waits-for-all.txt",
        }
        SkipsSignatures {
            what: "Orders are signed, but nobody verifies the signatures.",
            witness: "../content/witnesses/skips-signatures.txt",
        }
        IgnoresProof {
            what: "A general who sees two different signed orders follows the one that it received directly.",
            witness: "../content/witnesses/ignores-proof.txt",
        }
    }
}
