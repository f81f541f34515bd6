//! The table of logs beside the ring.

use std::ops::RangeInclusive;

use faultline_kit::jobs::Record;
use faultline_picture::logs::{Entries, LogTable, ServerLog};
use faultline_sim::{Span, Standing, World};

use crate::protocol::kv::Command;
use crate::protocol::log::{Index, Log, Payload};
use crate::protocol::node::Node;
use crate::spec::RaftSpec;

/// How long discarded entries stay in the picture. Decisions within this time can share a moment.
const DISCARD_DISPLAY_TIME: Span = Span::from_ms(100);

pub(crate) fn log_table(spec: &RaftSpec, world: &World<Node>) -> LogTable {
    let logs = spec.servers.iter().map(|seen| {
        // A crashed server has only its disk, which may have been wiped since.
        let is_down = world.node(seen.id).is_none() && !world.config().is_printed();
        let disk = if is_down { world.durable(seen.id) } else { None };
        let entries = disk.map_or(&seen.log, |disk| &disk.log);

        let discard = seen.last_discard.as_ref();
        let discard = discard.filter(|it| world.now().since(it.time) <= DISCARD_DISPLAY_TIME);
        ServerLog {
            node: seen.id,
            entries,
            committed: seen.commit_index.min(entries.last_index()).0,
            is_member: spec.membership_status(seen.id, world) != Some(Standing::Outside),
            discarded: discard.map(|it| (&it.log as &dyn Entries, it.first.0)),
        }
    });

    LogTable::new(&logs.collect::<Vec<_>>())
}

impl Entries for Log {
    fn indices(&self) -> RangeInclusive<u64> {
        self.compacted_index().next().0..=self.last_index().0
    }

    fn term(&self, index: u64) -> u64 {
        Log::term(self, Index(index)).unwrap_or_default().0
    }

    fn fingerprint(&self, index: u64) -> u64 {
        Log::fingerprint(self, Index(index)).unwrap_or_default()
    }

    fn text(&self, index: u64) -> String {
        self.get(Index(index)).map(|entry| abbreviate(entry.payload)).unwrap_or_default()
    }
}

/// Abbreviates an entry to what distinguishes it from its neighbours. A new leader's empty entry stays empty.
fn abbreviate(payload: Payload) -> String {
    match payload {
        Payload::Command { command: Command::Put { key, value }, .. } => format!("{key}={value}"),
        Payload::Members(_) => "config".into(),
        Payload::Record(Record::Row { number, .. }) => format!("#{number}"),
        Payload::Record(Record::Grant { holder, .. }) => holder.to_string(),
        Payload::Record(Record::Free { .. }) => "free".into(),
        Payload::Record(Record::Assigned { worker, .. }) => format!("to {worker}"),
        Payload::Record(Record::Done { .. }) => "done".into(),
        Payload::Record(Record::Published { version, .. }) => format!("v{version}"),
        Payload::NoOp => String::new(),
        Payload::Command { .. } => payload.to_string(),
    }
}
