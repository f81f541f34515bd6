//! The messages, records and timers of the jobs.

use std::fmt;

use faultline_sim::{NodeId, Span, Time};

/// A message between the job clients, the cluster members and the storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum JobMsg {
    /// A client's request to the node that it believes to be the leader.
    Ask(JobRequest),
    /// A member's answer to a request.
    Answer(JobAnswer),
    /// A record that a leader copies to the other members, in labs that keep records in memory.
    Copy(Record),
    /// A write to the storage.
    Store(StorageWrite),
    /// The storage has accepted the write, or already had it.
    Stored,
    /// The storage has rejected the write, because it has already seen a higher fencing token. The value is that higher
    /// token.
    Fenced(u64),
}

/// A client's request to the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum JobRequest {
    /// Stores a write. The number is the writer's sequence number, which stays the same in retries.
    Write(u32),
    /// Acquires the lock. The value is the time of the first attempt, on the client's clock. It stays the same in
    /// retries.
    Acquire(Time),
    /// Releases the lock that was granted with this token.
    Release(u64),
    /// Requests a task.
    Take,
    /// Reports that a task is done.
    Finish(TaskId),
    /// Publishes a new version of the configuration.
    Publish,
    /// Reads the current version of the configuration. Any member may answer.
    Read,
}

/// A member's answer to a [`JobRequest`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum JobAnswer {
    /// The write, release or task completion has been recorded. The answer repeats the request, because the answer may
    /// arrive late and the client must know which request it refers to.
    Accepted(JobRequest),
    /// The lock has been granted.
    Granted {
        /// The fencing token of the grant.
        token: u64,
        /// The duration of the lease.
        left: Span,
        /// When the client first requested the lock. The holder measures the lease from this time, because the answer
        /// may arrive late.
        asked: Time,
    },
    /// Try again later: another client holds the lock, or an earlier request is in progress.
    Busy,
    /// The task that is assigned to the worker.
    Task(TaskId),
    /// The current version, as far as the member knows.
    Version(u32),
    /// The member is not the leader. The value is the leader, if the member knows who that is.
    NotLeader(Option<NodeId>),
}

/// A task's identifier: its number, and the leader that created the task. The number alone is not unique, because a
/// second leader, or a leader that has restarted and lost its state, may reuse a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TaskId {
    pub number: u32,
    pub created_by: NodeId,
    /// The leader's token value at the time when the task was created. This value distinguishes tasks created before a
    /// restart of the leader from tasks created after it.
    pub leader_token: u64,
}

/// A decision of the leader, which is stored before the client gets its answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// A write has been accepted.
    Row {
        /// The client that made the write.
        writer: NodeId,
        /// The writer's sequence number for the write.
        number: u32,
    },
    /// The lock has been granted.
    Grant {
        /// The client that holds the lock.
        holder: NodeId,
        /// The fencing token of the grant.
        token: u64,
        /// When the holder first requested the lock, on its own clock.
        asked: Time,
    },
    /// The lock has been released.
    Free {
        /// The client that released the lock.
        holder: NodeId,
        /// The token of the grant that has ended.
        token: u64,
    },
    /// A task has been assigned.
    Assigned {
        /// The assigned task.
        task: TaskId,
        /// The client that is to do the task.
        worker: NodeId,
    },
    /// A task has been completed.
    Done {
        /// The completed task.
        task: TaskId,
        /// The client that reported the completion.
        worker: NodeId,
    },
    /// A new version of the configuration has been published.
    Published {
        /// The new version number.
        version: u32,
        /// The client that requested the publication.
        publisher: NodeId,
    },
}

/// A write to the storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum StorageWrite {
    /// A write by a lock holder, with the token of its grant.
    WithToken(u64),
    /// A worker's result for a task.
    TaskResult(TaskId),
}

/// The timers of a job client. `Display` gives the name used in scripts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum JobTimer {
    /// The pause before the next request.
    Pause,
    /// The timeout for an answer.
    Answer,
    /// The duration of the current piece of work.
    Work,
    /// The delay between checking the lease and sending the write.
    Write,
}

impl Record {
    /// Returns the record's subject as a kind and a number. A later record supersedes an earlier record with the same
    /// subject.
    pub fn subject(self) -> (u8, u32) {
        match self {
            Record::Row { writer, .. } => (0, writer.number().into()),
            Record::Grant { .. } | Record::Free { .. } => (1, 0),
            Record::Assigned { task, .. } | Record::Done { task, .. } => (2, task.number),
            Record::Published { .. } => (3, 0),
        }
    }

    /// Returns whether this record is stale, because `known` is a newer record with the same subject. That happens when
    /// a write is retried, or when a lock is released after another client has acquired it.
    pub fn is_outdated_by(self, known: Record) -> bool {
        match (self, known) {
            (Record::Row { number, .. }, Record::Row { number: newest, .. }) => number < newest,
            (
                Record::Grant { token, .. } | Record::Free { token, .. },
                Record::Grant { token: newest, .. } | Record::Free { token: newest, .. },
            ) => token < newest,
            (
                Record::Row { .. }
                | Record::Grant { .. }
                | Record::Free { .. }
                | Record::Assigned { .. }
                | Record::Done { .. }
                | Record::Published { .. },
                _,
            ) => false,
        }
    }

    /// Returns the client whose request led to this record, and the answer to send to that client. `left` is the
    /// remaining time of a lease.
    pub fn answer(self, left: Span) -> (NodeId, JobAnswer) {
        match self {
            Record::Row { writer, number } => {
                (writer, JobAnswer::Accepted(JobRequest::Write(number)))
            }
            Record::Grant { holder, token, asked } => {
                (holder, JobAnswer::Granted { token, left, asked })
            }
            Record::Free { holder, token } => {
                (holder, JobAnswer::Accepted(JobRequest::Release(token)))
            }
            Record::Assigned { task, worker } => (worker, JobAnswer::Task(task)),
            Record::Done { task, worker } => {
                (worker, JobAnswer::Accepted(JobRequest::Finish(task)))
            }
            Record::Published { version, publisher } => (publisher, JobAnswer::Version(version)),
        }
    }
}

impl JobMsg {
    /// Returns the name of the message's type, such as `Acquire`.
    pub fn kind(&self) -> &'static str {
        match self {
            JobMsg::Ask(request) => match request {
                JobRequest::Write(_) => "Write",
                JobRequest::Acquire(_) => "Acquire",
                JobRequest::Release(_) => "Release",
                JobRequest::Take => "Take",
                JobRequest::Finish(_) => "Finish",
                JobRequest::Publish => "Publish",
                JobRequest::Read => "Read",
            },
            JobMsg::Answer(answer) => match answer {
                JobAnswer::Accepted(_) => "Accepted",
                JobAnswer::Granted { .. } => "Granted",
                JobAnswer::Busy => "Busy",
                JobAnswer::Task(_) => "Task",
                JobAnswer::Version(_) => "Version",
                JobAnswer::NotLeader(_) => "NotLeader",
            },
            JobMsg::Copy(_) => "Copy",
            JobMsg::Store(_) => "Store",
            JobMsg::Stored => "Stored",
            JobMsg::Fenced(_) => "Fenced",
        }
    }
}

impl fmt::Display for JobMsg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            JobMsg::Ask(request) => write!(f, "{request}"),
            JobMsg::Answer(answer) => write!(f, "{answer}"),
            JobMsg::Copy(record) => write!(f, "{record}"),
            JobMsg::Store(StorageWrite::WithToken(token)) => write!(f, "under token {token}"),
            JobMsg::Store(StorageWrite::TaskResult(task)) => write!(f, "result of {task}"),
            JobMsg::Stored => f.write_str("stored"),
            JobMsg::Fenced(token) => write!(f, "rejected: token {token} is newer"),
        }
    }
}

impl fmt::Display for JobRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            JobRequest::Write(number) => write!(f, "write {number}"),
            JobRequest::Acquire(_) => f.write_str("request the lock"),
            JobRequest::Release(token) => write!(f, "release the lock, token {token}"),
            JobRequest::Take => f.write_str("request a task"),
            JobRequest::Finish(task) => write!(f, "{task} is done"),
            JobRequest::Publish => f.write_str("publish a new version"),
            JobRequest::Read => f.write_str("read the version"),
        }
    }
}

impl fmt::Display for JobAnswer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            JobAnswer::Accepted(request) => write!(f, "accepted: {request}"),
            JobAnswer::Granted { token, left, .. } => {
                write!(f, "granted for {left}, token {token}")
            }
            JobAnswer::Busy => f.write_str("busy, try again"),
            JobAnswer::Task(task) => write!(f, "your task: {task}"),
            JobAnswer::Version(version) => write!(f, "version {version}"),
            JobAnswer::NotLeader(Some(leader)) => write!(f, "ask {leader}"),
            JobAnswer::NotLeader(None) => f.write_str("no leader known"),
        }
    }
}

impl fmt::Display for TaskId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "task {} of {}", self.number, self.created_by)
    }
}

impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Record::Row { writer, number } => write!(f, "write {number} of {writer}"),
            Record::Grant { holder, token, .. } => {
                write!(f, "{holder} holds the lock, token {token}")
            }
            Record::Free { token, .. } => write!(f, "the lock is free after token {token}"),
            Record::Assigned { task, worker } => write!(f, "{task} is assigned to {worker}"),
            Record::Done { task, worker } => write!(f, "{worker} has done {task}"),
            Record::Published { version, .. } => write!(f, "version {version} is published"),
        }
    }
}

impl fmt::Display for JobTimer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            JobTimer::Pause => "pause",
            JobTimer::Answer => "answer",
            JobTimer::Work => "work",
            JobTimer::Write => "write",
        })
    }
}
