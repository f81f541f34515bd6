//! The readings of the leader's jobs.

/// Like [`readings!`](crate::readings), but adds the metrics of the jobs before the lab's own readings, and their goals
/// after them. The spec needs a field `job_monitor`, and `$protocol` implements [`JobView`](super::JobView).
#[macro_export]
macro_rules! readings_with_jobs {
    (
        $(for<$parameter:ident: $bound:path>)?
        |$spec:ident: &$spec_type:ty, $world:ident: &World<$protocol:ty>|
        $($own:tt)*
    ) => {
        use $crate::jobs::{Job, JobView, find_storage};

        fn has_job<P: JobView>(world: &World<P>, job: Job) -> bool {
            P::jobs(world.config()).job == Some(job)
        }

        $crate::readings! {
            $(for<$parameter: $bound>)? |$spec: &$spec_type, $world: &World<$protocol>|

            /// `job=primary`: the writes that were confirmed to clients.
            metric count "writes accepted" in "writes" if has_job($world, Job::Primary) => {
                $spec.job_monitor.accepted_writes
            },
            /// `job=primary`: the most accepted writes that a leader has lacked while no other led.
            metric count "writes lost" in "writes" if has_job($world, Job::Primary) => {
                $spec.job_monitor.most_lost_writes
            },
            /// `job=primary`: the longest time in which no write was accepted.
            metric time "longest without a write" if has_job($world, Job::Primary) => {
                $spec.job_monitor.longest_time_without_write($world)
            },
            /// `job=lock`: the writes of an earlier lock holder that the storage accepted after one of a later holder.
            metric count "late writes" in "writes" if has_job($world, Job::Lock) => {
                find_storage($world).map_or(0, |it| it.late)
            },
            /// `job=lock`: the writes that the storage rejected because of their token.
            metric count "writes fenced off" in "writes" if has_job($world, Job::Lock) => {
                find_storage($world).map_or(0, |it| it.fenced)
            },
            /// `job=tasks`: the tasks that were done at least once.
            metric count "tasks done" in "tasks" if has_job($world, Job::Tasks) => {
                find_storage($world).map_or(0, |it| it.effects.len())
            },
            /// `job=tasks`: the tasks that were done more than once, or were forgotten.
            metric count "done twice or not at all" in "tasks" if has_job($world, Job::Tasks) => {
                $spec.job_monitor.duplicated_or_lost_tasks($world)
            },
            /// `job=config`: the reads that returned an outdated version.
            metric count "stale reads" in "reads" if has_job($world, Job::Config) => $spec.job_monitor.stale_reads,
            /// `job=config`: the reads that returned an older version than the reader had already seen.
            metric count "reads that went back" in "reads" if has_job($world, Job::Config) => {
                $spec.job_monitor.non_monotonic_reads
            },

            /// `job=primary`: the accepted writes that the highest leader lacks.
            fact count "missing-writes" => $spec.job_monitor.lost_writes($world),
            /// `job=primary`: the nodes that accepted the writes which the highest leader lacks.
            fact nodes "acceptors-of-missing-writes" => $spec.job_monitor.acceptors_of_lost_writes($world),

            $($own)*

            /// `job=primary`: the current leader has every write that was ever accepted.
            goal "writes-kept" => $spec.job_monitor.lost_writes($world) == 0,
            /// `job=lock`: the storage has accepted no write of an earlier lock holder after one of a later holder.
            goal "in-order" => find_storage($world).is_none_or(|it| it.late == 0),
            /// `job=tasks`: every task that a worker took was done exactly once.
            goal "done-once" => $spec.job_monitor.duplicated_or_lost_tasks($world) == 0,
            /// `job=config`: no reader has used an older version after a newer one.
            goal "config-forward" => $spec.job_monitor.non_monotonic_reads == 0,
        }
    };
}
