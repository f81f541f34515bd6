//! Bugs that are deliberately injected into the simulator, to show that the invariant checks can detect them.

faultline_kit::variants! {
    corrected: "Runs the design as it is written.",
    mutations: {
        OneThreadTooMany {
            what: "A server starts work although all of its threads are busy.",
            shows: "A slow database works on more requests than it has threads.",
            script: include_str!("witnesses/one-thread-too-many.txt"),
            breaks: "within-bounds",
        }
        AnswersOnTimeout {
            what: "A part sends an error when one of its calls times out, but continues to process the request.",
            shows: "A request is answered at the timeout, and again when its work ends.",
            script: include_str!("witnesses/answers-on-timeout.txt"),
            breaks: "answered-once",
        }
        ServesExpired {
            what: "A cache never expires an entry.",
            shows: "The cache answers with an entry that is older than its time to live.",
            script: include_str!("witnesses/serves-expired.txt"),
            breaks: "fresh-hits",
        }
        LosesFailedJobs {
            what: "A queue forgets a job whose delivery has failed.",
            shows: "A worker fails, and its jobs are neither waiting, done nor dead.",
            script: include_str!("witnesses/loses-failed-jobs.txt"),
            breaks: "jobs-accounted-for",
        }
    }
}
