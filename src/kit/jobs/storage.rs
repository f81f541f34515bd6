//! The storage that lock holders and workers write to. It knows nothing about leaders.

use std::collections::BTreeMap;

use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Value, msg};

use super::message::{JobMsg, StorageWrite, TaskId};
use super::rules::reasons;
use super::{Flaw, JobProtocol};
use crate::{fire, seeded_bug};

/// The storage node. Its own failures are not the subject of these labs, so it keeps everything in memory.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Storage {
    /// The highest token seen so far, and the client that used it.
    pub newest: Option<(u64, NodeId)>,
    /// The token and the client of the last accepted write.
    pub last: Option<(u64, NodeId)>,
    /// Number of accepted writes by lock holders.
    pub writes: u64,
    /// Number of writes rejected by fencing.
    pub fenced: u64,
    /// Number of writes that were accepted although a write with a higher token had been accepted earlier.
    pub late: u64,
    /// How many times each task has taken effect.
    pub effects: BTreeMap<TaskId, u32>,
}

impl Storage {
    /// Handles a write from a lock holder or a worker, and ignores other messages.
    pub fn on_message<P: JobProtocol>(&mut self, from: NodeId, msg: JobMsg, cx: &mut Cx<'_, P>) {
        match msg {
            JobMsg::Store(StorageWrite::WithToken(token)) => self.write(from, token, cx),
            JobMsg::Store(StorageWrite::TaskResult(task)) => self.apply_task_result(from, task, cx),
            JobMsg::Ask(_)
            | JobMsg::Answer(_)
            | JobMsg::Copy(_)
            | JobMsg::Stored
            | JobMsg::Fenced(_) => {}
        }
    }

    fn write<P: JobProtocol>(&mut self, from: NodeId, token: u64, cx: &mut Cx<'_, P>) {
        let older = self.newest.filter(|(newest, _)| token < *newest);
        let jobs = P::jobs(cx.config());
        let checks_tokens = jobs.fencing;
        seeded_bug!(jobs, Flaw::TakesAnyToken, checks_tokens = false);

        if checks_tokens && let Some((newest, by)) = older {
            self.fenced += 1;
            fire!(cx, Fence, from, token, by, newest);
            return cx.send(from, JobMsg::Fenced(newest).into());
        }
        if let Some((newest, by)) = older {
            fire!(cx, Store::StaleToken, from, token, by, newest);
            self.late += 1;
        } else {
            fire!(cx, Store::HighestToken, from, token);
            self.newest = Some((token, from));
        }
        self.last = Some((token, from));
        self.writes += 1;
        cx.send(from, JobMsg::Stored.into());
    }

    fn apply_task_result<P: JobProtocol>(
        &mut self,
        from: NodeId,
        task: TaskId,
        cx: &mut Cx<'_, P>,
    ) {
        let known = self.effects.keys().find(|known| known.number == task.number).copied();
        if let (Some(known), true) = (known, P::jobs(cx.config()).idempotent) {
            fire!(cx, KnowAgain, known, number = task.number);
        } else {
            let times = self.effects.entry(task).or_insert(0);
            *times += 1;
            let times = *times;
            match times {
                1 => fire!(cx, Store::FirstResult, task),
                _ => fire!(cx, Store::RepeatedResult, task, times),
            }
        }

        cx.send(from, JobMsg::Stored.into());
    }

    /// Returns whether the last write came from a stale lock holder, after a later holder had already written.
    pub fn holds_late(&self) -> bool {
        matches!((self.last, self.newest), (Some((last, _)), Some((newest, _))) if last < newest)
    }

    /// Returns the number of tasks that took effect more than once.
    pub fn duplicated_tasks(&self) -> u64 {
        self.effects.values().filter(|times| **times > 1).count() as u64
    }

    /// Returns the storage's state for display.
    pub fn view(&self) -> NodeView {
        let node = |of: Option<(u64, NodeId)>| of.map_or(Value::None, |(_, node)| node.into());
        let token = |of: Option<(u64, NodeId)>| of.map_or(Value::None, |(token, _)| token.into());
        let fields = vec![
            Field::new(
                "writes",
                self.writes + self.effects.values().map(|n| u64::from(*n)).sum::<u64>(),
            ),
            Field::new("last writer", node(self.last)),
            Field::new("last token", token(self.last)),
            Field::new("greatest token", token(self.newest)),
            Field::notable("late writes", self.late),
            Field::notable("refused", self.fenced),
            Field::notable("done twice", self.duplicated_tasks()),
        ];

        NodeView {
            role: msg!("storage"),
            look: Look::Store,
            badge: msg!("field" => "writes"),
            fields,
        }
    }
}
