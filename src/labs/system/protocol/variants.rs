//! Bugs that are deliberately injected into the simulator, to show that the invariant checks can detect them.

faultline_kit::variants! {
    corrected: "Runs the design as it is written.",
    mutations: {
        OneThreadTooMany {
            what: "A server starts work although all of its threads are busy.",
            witness: "../content/witnesses/one-thread-too-many.txt",
        }
        AnswersOnTimeout {
            what: "A part sends an error when one of its calls times out, but continues to process the request.",
            witness: "../content/witnesses/answers-on-timeout.txt",
        }
        ServesExpired {
            what: "A cache never expires an entry.",
            witness: "../content/witnesses/serves-expired.txt",
        }
        LosesFailedJobs {
            what: "A queue forgets a job whose delivery has failed.",
            witness: "../content/witnesses/loses-failed-jobs.txt",
        }
    }
}
