//! What can be wrong with how generals agree.

use faultline_kit::variants;

variants! {
    corrected: "Everybody reports what it has heard, and does what most reports say.",
    mutations: {
        AsksNobody {
            what: "Each general does what the commander has told it, whatever the others have heard.",
            shows: "The commander tells one general something else, and this one retreats alone.",
            script: include_str!("witnesses/asks-nobody.txt"),
            breaks: "loyal-agree",
        }
        BelievesCommander {
            what: "If as many say \"attack\" as \"retreat\", a general does what the commander has told it.",
            shows: "A lying commander tells two generals to attack, and two to retreat. So they do.",
            script: include_str!("witnesses/believes-commander.txt"),
            breaks: "loyal-agree",
        }
        WaitsForAll {
            what: "Whoever has not heard from everybody retreats.",
            shows: "One of four generals has crashed. The commander attacks, and nobody follows him.",
            script: include_str!("witnesses/waits-for-all.txt"),
            breaks: "loyal-obey",
        }
        SkipsSignatures {
            what: "Orders are signed, and nobody looks whether the signature fits.",
            shows: "One of three generals changes the order on its way, and is believed.",
            script: include_str!("witnesses/skips-signatures.txt"),
            breaks: "loyal-obey",
        }
        IgnoresProof {
            what: "Whoever sees two orders that the commander has signed does what its own says.",
            shows: "Both know that the commander lies, and each still does what it was told.",
            script: include_str!("witnesses/ignores-proof.txt"),
            breaks: "loyal-agree",
        }
    }
}
