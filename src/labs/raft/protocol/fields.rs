//! The fields and panels that servers and clients display.

use faultline_kit::jobs::Record;
use faultline_sim::panel::{LogEntry, Scale};
use faultline_sim::{Field, Look, NodeId, NodeView, Panel, Value, append, msg, text};

use super::client::Client;
use super::log::{Index, Log};
use super::node::{Progress, Role, Server};
use super::reads::PendingRead;
use super::snapshot::IncomingSnapshot;

/// Maximum number of recent entries shown in a log panel.
const MAX_DISPLAYED_LOG_ENTRIES: u64 = 12;

/// Returns the panel that shows a crashed server's log on disk. Only the entries in the snapshot count as committed,
/// because the commit index is lost in a crash.
pub(crate) fn disk_panel(log: &Log) -> Panel {
    log_panel("log on disk", log, log.compacted_index(), log.compacted_index())
}

fn log_panel(title: &'static str, log: &Log, commit: Index, applied: Index) -> Panel {
    let first = Index(log.last_index().0.saturating_sub(MAX_DISPLAYED_LOG_ENTRIES) + 1);
    let first = first.max(log.compacted_index().next());
    let shown = log.entries(first, MAX_DISPLAYED_LOG_ENTRIES);
    let entries = shown
        .iter()
        .map(|(_, entry)| LogEntry { term: entry.term.0, text: entry.payload.to_string() })
        .collect();
    Panel::Log { title, first: first.0, entries, committed: commit.0, applied: applied.0 }
}

impl Role {
    /// Returns the role's name as used in the paper.
    pub fn name(&self) -> &'static str {
        match self {
            Role::Follower => msg!("follower"),
            Role::PreCandidate { .. } => msg!("pre-candidate"),
            Role::Candidate { .. } => msg!("candidate"),
            Role::Leader { .. } => msg!("leader"),
        }
    }

    fn look(&self) -> Look {
        match self {
            Role::Follower => Look::Follower,
            Role::PreCandidate { .. } | Role::Candidate { .. } => Look::Candidate,
            Role::Leader { .. } => Look::Leader,
        }
    }
}

impl Server {
    pub(crate) fn view(&self) -> NodeView {
        let last = self.log().last();
        let votes = match self.role {
            Role::Candidate { votes, .. } | Role::PreCandidate { votes } => {
                Value::Nodes(votes.iter().collect())
            }
            Role::Follower | Role::Leader { .. } => Value::None,
        };

        NodeView {
            role: self.role.name(),
            look: self.role.look(),
            badge: msg!("field" => "term"),
            fields: vec![
                Field::notable("term", self.term().0),
                Field::notable("leader", self.leader),
                Field::new("voted for", self.disk.voted_for),
                Field::new("votes", votes),
                Field::new("last index", last.index.0),
                Field::new("last term", last.term.0),
                Field::new("committed", self.commit_index.0),
                Field::new("applied", self.last_applied.0),
                Field::new("next to commit", self.describe_next_commit()),
            ],
        }
    }

    /// Describes what the leader still needs in order to commit its first uncommitted entry.
    fn describe_next_commit(&self) -> Value {
        let next = self.commit_index.next();
        if !self.is_leader() || next > self.log().last_index() {
            return Value::None;
        }

        let holders = self.count_replicas(next);
        let all = self.members.all_voters().len();
        let mut text = text!("entry ", next, ", on ", holders, " of ", all, " servers");
        let is_old = self.log().term(next) != Some(self.term());
        if holders as u32 >= self.members.majority_size() && is_old {
            text +=
                &format!(", but of an older term: an entry of term {} must follow", self.term());
        } else {
            append!(&mut text, ": ", self.members.describe_quorum(), " are needed");
        }
        Value::Text(text)
    }

    pub(crate) fn panels(&self) -> Vec<Panel> {
        let mut panels = vec![self.log_panel()];
        if let Role::Leader { followers, extensions } = &self.role {
            panels.push(followers_panel(followers));
            if !extensions.pending_reads.is_empty() {
                panels.push(reads_panel(&extensions.pending_reads));
            }
        }

        if let Some(incoming) = &self.incoming_snapshot {
            panels.push(incoming_snapshot_panel(incoming));
        }
        panels.push(self.store_panel());
        panels.push(self.sessions_panel());
        panels
    }

    fn log_panel(&self) -> Panel {
        log_panel("log", self.log(), self.commit_index, self.last_applied)
    }

    fn store_panel(&self) -> Panel {
        let values = self.store.values().iter();
        let values = values.map(|(key, value)| vec![key.to_string().into(), (*value).into()]);
        let of_job =
            |record: Record| -> Vec<Value> { vec!["job".into(), record.to_string().into()] };
        let rows = values.chain(self.store.job_records().map(of_job));
        Panel::Table { title: "store", columns: vec!["key", "value"], rows: rows.collect() }
    }

    fn sessions_panel(&self) -> Panel {
        let rows = self.store.sessions().iter().map(|session| {
            let number = u64::from(session.latest_request.number.count);
            vec![
                session.latest_request.client.into(),
                number.into(),
                session.answer.to_string().into(),
            ]
        });

        Panel::Table {
            title: "sessions",
            columns: vec!["client", "last request", "answer"],
            rows: rows.collect(),
        }
    }
}

fn followers_panel(followers: &[Progress]) -> Panel {
    let row = |follower: &Progress| -> Vec<Value> {
        let in_flight = follower.last_sent.0.saturating_sub(follower.match_index.0);
        let gets = match (&follower.outgoing_snapshot, follower.is_probing) {
            (Some(outgoing), _) => {
                format!("snapshot ({} items received)", outgoing.acked_items).into()
            }
            (None, true) => "one message at a time".into(),
            (None, false) => "entries".into(),
        };

        let Progress { id, next_index, match_index, .. } = *follower;
        vec![id.into(), next_index.0.into(), match_index.0.into(), in_flight.into(), gets]
    };

    Panel::Table {
        title: "followers",
        columns: vec!["follower", "next index", "match index", "unacknowledged", "is sent"],
        rows: followers.iter().map(row).collect(),
    }
}

/// Returns a gauge that shows how much of a snapshot has arrived.
fn incoming_snapshot_panel(incoming: &IncomingSnapshot) -> Panel {
    let value = incoming.items.len() as u64;
    let max = u64::from(incoming.total_items);
    let scale = Scale::whole("items");
    Panel::Gauge { title: "incoming snapshot", scale, value, max, marks: Vec::new() }
}

fn reads_panel(reads: &[PendingRead]) -> Panel {
    let rows = reads.iter().map(|read| {
        let (index, waits): (Value, &'static str) = match read.barrier {
            Some((index, _)) => (index.0.into(), "a majority to answer"),
            None => (Value::None, "the first commit of the term"),
        };
        vec![read.request.to_string().into(), read.key.to_string().into(), index, waits.into()]
    });

    Panel::Table {
        title: "waiting reads",
        columns: vec!["request", "key", "read index", "waits for"],
        rows: rows.collect(),
    }
}

impl Client {
    pub(crate) fn view(&self) -> NodeView {
        let (asks, server, tries): (Value, Option<NodeId>, u64) = match self.pending {
            Some(request) => {
                (text!(request.command).into(), Some(request.server), u64::from(request.attempts))
            }
            None => (Value::None, None, 0),
        };

        let last_answer = self
            .last_completed
            .map_or(Value::None, |finished| text!(finished.command, " → ", finished.answer).into());
        NodeView {
            // A client's displayed role never changes, because a change of role would be marked as a turning point of
            // the run.
            role: msg!("client"),
            look: Look::Client,
            badge: msg!("field" => "answered"),
            fields: vec![
                Field::new("answered", self.completed_count),
                Field::new("request", u64::from(self.request_count())),
                Field::new("asks", asks),
                Field::new("of", server),
                Field::new("tries", tries),
                Field::new("leader", self.leader),
                Field::new("last answer", last_answer),
            ],
        }
    }

    pub(crate) fn panels(&self) -> Vec<Panel> {
        Vec::new()
    }
}
