//! The lab's variants, with the witness scripts that distinguish each flawed variant from the corrected variant. The
//! course prints no code for SWIM, so there is no `as-printed` variant.

use faultline_kit::variants;

variants! {
    corrected: "Probes directly and through helpers, suspects first, and lets a suspect refute \
                with a higher incarnation.",
    mutations: {
        NoSuspicion {
            what: "Declares a member failed after a single missing answer.",
            witness: "../content/witnesses/no-suspicion.txt",
        }
        DoesNotRefute {
            what: "Does not refute false claims about itself.",
            witness: "../content/witnesses/does-not-refute.txt",
        }
        AsksNobody {
            what: "Suspects a member without asking others to probe it.",
            witness: "../content/witnesses/asks-nobody.txt",
        }
        OldNewsRevives {
            what: "Accepts a failed member again because of an outdated update.",
            witness: "../content/witnesses/old-news-revives.txt",
        }
        DeclaresAgain {
            what: "Reports a failure again after a period.",
            shows: "One crash, and every member reports it twice.",
            script: include_str!("../content/witnesses/one-crash.txt"),
            breaks: "one-event-a-change",
        }
        SpeaksForOthers {
            what: "Raises the incarnation of the member that it suspects.",
            shows: "n3 is down, and others attribute an incarnation to it that it never reached.",
            script: include_str!("../content/witnesses/one-crash.txt"),
            breaks: "own-incarnation",
        }
        NeverDeclares {
            what: "Suspects members but never declares them failed.",
            shows: "n3 is down and stays a suspect forever.",
            script: include_str!("../content/witnesses/one-crash.txt"),
            breaks: "suspects-the-dead",
        }
    }
}
