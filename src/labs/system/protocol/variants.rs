//! Bugs that are deliberately injected into the simulator, to show that the invariant checks can detect them.

faultline_kit::variants! {
    corrected: "Runs the design as it is written.",
    mutations: {
        OneThreadTooMany {
            what: "A server starts work although all of its threads are busy.",
            witness: "witnesses/one-thread-too-many.txt",
        }
        AnswersOnTimeout {
            what: "A part sends an error when one of its calls times out, but continues to process the request.",
            witness: "witnesses/answers-on-timeout.txt",
        }
        ServesExpired {
            what: "A cache never expires an entry.",
            witness: "witnesses/serves-expired.txt",
        }
        LosesFailedJobs {
            what: "A queue forgets a job whose delivery has failed.",
            witness: "witnesses/loses-failed-jobs.txt",
        }
    }
}
