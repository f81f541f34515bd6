//! A cluster member's copy of the job state, and the leader's decisions.

use std::collections::BTreeMap;
use std::ops::Range;

use faultline_sim::{Field, NodeId, Span, Time};

use super::Jobs;
use super::message::{JobAnswer, JobRequest, Record, TaskId};

/// The job state at one member: the result of applying all records that the member has.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LeaderState {
    /// The writes of each writer.
    writes_by_client: BTreeMap<NodeId, WriteSet>,
    /// The latest grant of the lock, unless it has been released.
    lock: Option<Grant>,
    /// The highest token granted so far.
    highest_token: u64,
    tasks: BTreeMap<u32, Task>,
    version: u32,
}

/// The sequence numbers of the writes received from one client, which numbers its writes from 1.
#[derive(Clone, Debug, Default, PartialEq)]
struct WriteSet {
    newest: u32,
    /// The ranges of numbers below `newest` that are missing, in ascending order.
    missing: Vec<Range<u32>>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Grant {
    holder: NodeId,
    token: u64,
    /// When the grant was recorded, on this member's clock.
    granted_at: Time,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Task {
    id: TaskId,
    worker: NodeId,
    /// When the task was assigned to `worker`, on this member's clock.
    assigned_at: Time,
    done: bool,
}

/// A leader's decision about a request.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum LeaderDecision {
    /// Store a record, and answer the client once the record is stored.
    ///
    /// A repeated request is recorded again, although the record changes nothing. Storing a record is the only way for
    /// this leader to find out whether it has been deposed.
    Record {
        /// The record to store.
        record: Record,
        /// Whether a task is being reassigned because its worker took too long.
        again: bool,
    },
    /// Answer immediately, with a refusal or with local knowledge that may be stale.
    Answer(JobAnswer),
}

/// Maximum number of tasks that are handed out.
const TASKS_MAX: usize = 2_000;

impl LeaderState {
    /// Decides how the leader `me` handles a request from the client `from`. A new lock grant gets `token` or the next
    /// unused token as its fencing token, whichever is higher.
    pub fn decide(
        &self,
        (me, from): (NodeId, NodeId),
        request: JobRequest,
        (now, token): (Time, u64),
        jobs: &Jobs,
    ) -> LeaderDecision {
        let record = |record| LeaderDecision::Record { record, again: false };
        match request {
            JobRequest::Write(number) => record(Record::Row { writer: from, number }),
            JobRequest::Acquire(asked) => match self.lock {
                Some(grant) if now.since(grant.granted_at) < jobs.lease => {
                    if grant.holder == from {
                        record(Record::Grant { holder: from, token: grant.token, asked })
                    } else {
                        LeaderDecision::Answer(JobAnswer::Busy)
                    }
                }
                Some(_) | None => {
                    let token = token.max(self.highest_token + 1);
                    record(Record::Grant { holder: from, token, asked })
                }
            },
            JobRequest::Release(token) => record(Record::Free { holder: from, token }),
            JobRequest::Take => self.assign_task((me, from), (now, token), jobs.lease),
            JobRequest::Finish(task) => record(Record::Done { task, worker: from }),
            JobRequest::Publish => {
                record(Record::Published { version: self.version + 1, publisher: from })
            }
            JobRequest::Read => LeaderDecision::Answer(JobAnswer::Version(self.version)),
        }
    }

    fn assign_task(
        &self,
        (me, from): (NodeId, NodeId),
        (now, made): (Time, u64),
        lease: Span,
    ) -> LeaderDecision {
        let open = || self.tasks.values().filter(|task| !task.done);
        if let Some(own) = open().find(|task| task.worker == from) {
            let record = Record::Assigned { task: own.id, worker: from };
            return LeaderDecision::Record { record, again: false };
        }
        if let Some(late) = open().find(|task| now.since(task.assigned_at) >= lease) {
            let record = Record::Assigned { task: late.id, worker: from };
            return LeaderDecision::Record { record, again: true };
        }

        if self.tasks.len() >= TASKS_MAX {
            return LeaderDecision::Answer(JobAnswer::Busy);
        }

        let number = self.tasks.last_key_value().map_or(0, |(number, _)| *number) + 1;
        let task = TaskId { number, created_by: me, leader_token: made };
        LeaderDecision::Record { record: Record::Assigned { task, worker: from }, again: false }
    }

    /// Applies a record. Applying the same record twice changes nothing except the start time of a lease.
    pub fn record(&mut self, record: Record, now: Time) {
        match record {
            Record::Row { writer, number } => {
                self.writes_by_client.entry(writer).or_default().add(number)
            }
            Record::Grant { holder, token, .. } if token >= self.highest_token => {
                self.highest_token = token;
                self.lock = Some(Grant { holder, token, granted_at: now });
            }
            // Ignore a stale grant from an earlier leader.
            Record::Grant { .. } => {}
            Record::Free { token, .. } => {
                self.lock = self.lock.filter(|grant| grant.token != token);
            }
            Record::Assigned { task, worker } => {
                let task_now = Task { id: task, worker, assigned_at: now, done: false };
                let known = self.tasks.entry(task.number).or_insert(task_now);
                if !known.done {
                    *known = task_now;
                }
            }
            Record::Done { task, worker } => {
                let done = Task { id: task, worker, assigned_at: now, done: true };
                self.tasks.insert(task.number, done);
            }
            Record::Published { version, .. } => self.version = self.version.max(version),
        }
    }

    /// If `record` is a write, marks all earlier writes of the same client as present. Use this when a log delivers the
    /// records in order.
    pub fn fill_rows(&mut self, record: Record) {
        if let Record::Row { writer, .. } = record {
            self.writes_by_client.entry(writer).or_default().missing.clear();
        }
    }

    /// Returns the remaining time of the current lease, or a full `lease` if the lock is free.
    pub fn left(&self, now: Time, lease: Span) -> Span {
        self.lock.map_or(lease, |grant| (grant.granted_at + lease).since(now).min(lease))
    }

    /// Returns whether this member has the given write.
    pub fn has_row(&self, writer: NodeId, number: u32) -> bool {
        self.writes_by_client
            .get(&writer)
            .is_some_and(|rows| number <= rows.newest && rows.gap_index(number).is_none())
    }

    /// Returns the ranges of the numbers of a client's writes that this member does not have.
    pub(super) fn missing_rows(&self, writer: NodeId) -> impl Iterator<Item = Range<u32>> {
        let rows = self.writes_by_client.get(&writer);
        let first_unseen = rows.map_or(0, |rows| rows.newest + 1);
        let gaps = rows.into_iter().flat_map(|rows| rows.missing.iter().cloned());
        gaps.chain(std::iter::once(first_unseen..u32::MAX))
    }

    /// Returns whether this member lists the task as unfinished.
    pub(crate) fn has_open(&self, task: TaskId) -> bool {
        self.tasks.get(&task.number).is_some_and(|known| known.id == task && !known.done)
    }

    /// Returns a summary of the job state for the node's view, or `None` while there are no records.
    pub fn field(&self) -> Option<Field> {
        if let Some(grant) = self.lock {
            return Some(Field::new("lock", grant.holder));
        }
        if !self.tasks.is_empty() {
            let done = self.tasks.values().filter(|task| task.done).count();
            return Some(Field::new("tasks done", done as u64));
        }
        if self.version > 0 {
            return Some(Field::new("version", u64::from(self.version)));
        }

        let rows: u64 = self.writes_by_client.values().map(WriteSet::len).sum();
        (rows > 0).then(|| Field::new("rows", rows))
    }
}

impl WriteSet {
    fn add(&mut self, number: u32) {
        if number > self.newest {
            let skipped = self.newest + 1..number;
            if !skipped.is_empty() {
                self.missing.push(skipped);
            }
            self.newest = number;
        } else if let Some(index) = self.gap_index(number) {
            let gap = self.missing[index].clone();
            let rest = [gap.start..number, number + 1..gap.end];
            self.missing.splice(index..=index, rest.into_iter().filter(|part| !part.is_empty()));
        }
    }

    fn len(&self) -> u64 {
        let missing: usize = self.missing.iter().map(Range::len).sum();
        u64::from(self.newest) - missing as u64
    }

    /// Returns the index of the missing range that contains `number`.
    fn gap_index(&self, number: u32) -> Option<usize> {
        let index = self.missing.partition_point(|gap| gap.end <= number);
        self.missing.get(index)?.contains(&number).then_some(index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEADER: NodeId = NodeId::server(5);

    fn worker_id(number: u8) -> NodeId {
        NodeId::new('w', number)
    }

    fn ms(ms: u64) -> Time {
        Time(ms * 1_000)
    }

    fn decide(state: &LeaderState, from: NodeId, request: JobRequest, now: Time) -> LeaderDecision {
        state.decide((LEADER, from), request, (now, 0), &Jobs::none())
    }

    #[test]
    fn lock_is_exclusive_until_lease_expiry_and_fencing_tokens_increase() {
        let mut state = LeaderState::default();
        let first = Record::Grant { holder: worker_id(1), token: 1, asked: ms(0) };
        let granted = decide(&state, worker_id(1), JobRequest::Acquire(ms(0)), ms(0));
        assert_eq!(granted, LeaderDecision::Record { record: first, again: false });

        state.record(first, ms(0));
        let refused = decide(&state, worker_id(2), JobRequest::Acquire(ms(499)), ms(499));
        assert_eq!(refused, LeaderDecision::Answer(JobAnswer::Busy));

        let second = Record::Grant { holder: worker_id(2), token: 2, asked: ms(500) };
        let granted = decide(&state, worker_id(2), JobRequest::Acquire(ms(500)), ms(500));
        assert_eq!(granted, LeaderDecision::Record { record: second, again: false });

        state.record(second, ms(500));
        state.record(first, ms(600));
        assert_eq!(state.lock.map(|grant| (grant.holder, grant.token)), Some((worker_id(2), 2)));
    }

    /// A leader may have been deposed without knowing it, so its state may be stale.
    #[test]
    fn duplicate_request_is_recorded_again_before_the_reply() {
        let mut state = LeaderState::default();
        let grant = Record::Grant { holder: worker_id(1), token: 1, asked: ms(0) };
        let task = Record::Assigned {
            task: TaskId { number: 1, created_by: LEADER, leader_token: 0 },
            worker: worker_id(1),
        };
        let free = |token| Record::Free { holder: worker_id(1), token };

        state.record(grant, ms(0));
        state.record(task, ms(0));
        for (request, record) in [
            (JobRequest::Acquire(ms(0)), grant),
            (JobRequest::Take, task),
            (JobRequest::Release(1), free(1)),
            (JobRequest::Release(7), free(7)),
        ] {
            let decision = decide(&state, worker_id(1), request, ms(400));
            assert_eq!(decision, LeaderDecision::Record { record, again: false }, "{request}");
        }
    }

    #[test]
    fn task_is_reassigned_after_a_worker_timeout() {
        let mut state = LeaderState::default();
        let task = TaskId { number: 1, created_by: LEADER, leader_token: 0 };
        state.record(Record::Assigned { task, worker: worker_id(1) }, ms(0));

        let next = TaskId { number: 2, created_by: LEADER, leader_token: 0 };
        let fresh = Record::Assigned { task: next, worker: worker_id(2) };
        let decision = decide(&state, worker_id(2), JobRequest::Take, ms(499));
        assert_eq!(decision, LeaderDecision::Record { record: fresh, again: false });

        let late = Record::Assigned { task, worker: worker_id(2) };
        let decision = decide(&state, worker_id(2), JobRequest::Take, ms(500));
        assert_eq!(decision, LeaderDecision::Record { record: late, again: true });

        state.record(Record::Done { task, worker: worker_id(1) }, ms(600));
        state.record(late, ms(700));
        assert_eq!(
            decide(&state, worker_id(2), JobRequest::Take, ms(2_000)),
            LeaderDecision::Record { record: fresh, again: false }
        );
    }

    #[test]
    fn missing_rows_are_those_that_were_never_recorded() {
        use faultline_sim::rng::{Purpose, Rng};

        for seed in 0..50 {
            let mut rng = Rng::new(seed, Purpose::Outside(0), 0);
            let numbers: Vec<u32> = (0..20).map(|_| 1 + rng.below(30) as u32).collect();
            let mut state = LeaderState::default();
            for &number in &numbers {
                state.record(Record::Row { writer: worker_id(1), number }, ms(0));
            }

            for number in 1..40 {
                let is_missing = state.missing_rows(worker_id(1)).any(|it| it.contains(&number));
                assert_eq!(is_missing, !numbers.contains(&number), "{number} in {numbers:?}");
                assert_eq!(state.has_row(worker_id(1), number), !is_missing);
            }
        }
    }

    #[test]
    fn has_row_is_false_for_skipped_sequence_numbers() {
        let mut state = LeaderState::default();
        for number in [1, 2, 5] {
            state.record(Record::Row { writer: worker_id(1), number }, ms(0));
        }
        let has = |number| state.has_row(worker_id(1), number);
        assert_eq!([1, 2, 3, 4, 5, 6].map(has), [true, true, false, false, true, false]);
    }
}
