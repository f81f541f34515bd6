//! Cluster-wide panels: logs, membership, clocks, leases, and violations of linearizability.

use crate::protocol::config::{Changes, Reads};
use crate::protocol::election::is_up_to_date;
use crate::protocol::kv::Key;
use crate::protocol::log::Index;
use crate::protocol::membership::Membership;
use crate::protocol::node::{Node, Server, ServerSet};
use faultline_sim::panel::{Mark, Scale};
use faultline_sim::{NodeId, Panel, Span, Standing, Value, World};

use crate::spec::{ObservedServer, RaftSpec};

/// Maximum number of recent entries shown for each log.
const MAX_DISPLAYED_LOG_ENTRIES: u64 = 14;

impl RaftSpec {
    pub(crate) fn cluster_wide_panels(&self, world: &World<Node>) -> Vec<Panel> {
        let mut panels = Vec::new();
        if !self.linearizability_violation_rows.is_empty() {
            panels.push(self.linearizability_panel());
        }
        if self.history.given_up().next().is_some() {
            panels.push(self.unchecked_keys_panel());
        }

        let config = world.config();
        if self.clients.is_empty() && config.jobs.job.is_none() {
            panels.push(self.logs_panel());
        }
        if self.should_show_membership(world) {
            panels.push(self.quorum_panel(world));
            panels.push(self.cluster_panel());
        }

        if config.check_quorum || config.pre_vote {
            panels.push(clocks_panel(world));
        }
        if config.reads == Reads::Lease {
            panels.push(self.lease_panel(world));
        }
        panels
    }

    fn linearizability_panel(&self) -> Panel {
        Panel::Table {
            title: "non-linearizable operations",
            columns: vec!["client", "operation", "answer", "start", "end"],
            rows: self.linearizability_violation_rows.to_vec(),
        }
    }

    /// Returns a table of the keys for which the linearizability check was abandoned. Their histories may or may not be
    /// linearizable.
    fn unchecked_keys_panel(&self) -> Panel {
        let row = |key: &Key| vec![key.to_string().into(), "too many operations at once".into()];
        Panel::Table {
            title: "linearizability no longer checked",
            columns: vec!["key", "reason"],
            rows: self.history.given_up().map(row).collect(),
        }
    }

    /// Returns a table of all logs, as in Figure 7 of the Raft paper, for runs without clients. Each row shows the
    /// entries' terms, a bar after the commit index, and the servers whose votes could make this server the leader.
    fn logs_panel(&self) -> Panel {
        let row = |seen: &ObservedServer| -> Vec<Value> {
            let base = seen.log.compacted_index().0;
            let last = seen.log.last_index().0;
            let first = base.max(last.saturating_sub(MAX_DISPLAYED_LOG_ENTRIES)) + 1;
            let mut text = String::from(if first > 1 { "… " } else { "" });
            for index in first..=last {
                let term = seen.log.term(Index(index)).unwrap_or_default();
                let bar = if index == seen.commit_index.0 && index < last { " |" } else { "" };
                let space = if index == last { "" } else { " " };
                text.push_str(&format!("{term}{bar}{space}"));
            }

            vec![seen.id.into(), text.into(), self.potential_voters_if_majority(seen)]
        };

        Panel::Table {
            title: "logs",
            columns: vec![
                "server",
                "terms of the entries, committed | uncommitted",
                "can win with the votes of",
            ],
            rows: self.servers.iter().map(row).collect(),
        }
    }

    /// Returns the servers whose logs allow them to vote for `candidate` (§5.4.1), including `candidate` itself.
    /// Returns `Value::None` if those servers are not a majority.
    fn potential_voters_if_majority(&self, candidate: &ObservedServer) -> Value {
        let last = candidate.log.last();
        let votes = self.servers.iter().filter(|voter| is_up_to_date(last, voter.log.last()));
        let votes: ServerSet = votes.map(|voter| voter.id).collect();
        let votes = votes.intersection(candidate.members.all_voters());
        if votes.contains(candidate.id) && candidate.members.is_quorum(votes) {
            Value::Nodes(votes.iter().collect())
        } else {
            Value::None
        }
    }

    /// Returns whether to show the membership. It is shown if membership changes are enabled, or if some servers start
    /// outside the cluster.
    fn should_show_membership(&self, world: &World<Node>) -> bool {
        let config = world.config();
        config.changes != Changes::Off
            || self.servers.len() > config.initial_voters().len() as usize
    }

    /// Returns the leader's configuration, or the last committed configuration if there is no leader.
    fn current_members(&self) -> Membership {
        let leader = self.servers.iter().find(|seen| Some(seen.id) == self.leader());
        leader.map_or(self.committed_members, |leader| leader.members)
    }

    pub(crate) fn membership_status(&self, id: NodeId, world: &World<Node>) -> Option<Standing> {
        (id.is_member() && self.should_show_membership(world))
            .then(|| self.current_members().standing(id))
    }

    /// Returns a table of each server's status and of the configuration in its log.
    fn cluster_panel(&self) -> Panel {
        let members = self.current_members();
        let rows = self.servers.iter().map(|seen| {
            let knows = seen.members.to_string();
            vec![seen.id.into(), members.standing(seen.id).word().into(), knows.into()]
        });

        Panel::Table {
            title: "cluster",
            columns: vec!["server", "status", "cluster in its log"],
            rows: rows.collect(),
        }
    }

    /// Returns a table of the voters, the size of their majority, and the voters that have the leader's last entry. A
    /// joint configuration has one row for the old voters and one for the new voters.
    fn quorum_panel(&self, world: &World<Node>) -> Panel {
        let members = self.current_members();
        let leader = self.leader().and_then(|id| Some((id, world.node(id)?.server()?)));
        let holders = |voters: ServerSet| -> Value {
            let Some((id, server)) = leader else { return Value::None };
            let last = server.log().last_index();
            let holds = |voter: &NodeId| *voter == id || server.match_index(*voter) >= last;
            Value::Nodes(voters.iter().filter(holds).collect())
        };

        let row = |which: &'static str, voters: ServerSet| {
            let needed = format!("{} of {}", voters.len() / 2 + 1, voters.len());
            let servers = Value::Nodes(voters.iter().collect());
            vec![which.into(), servers, needed.into(), holders(voters)]
        };

        let rows = if members.is_joint() {
            vec![row("old", members.outgoing_voters), row("new", members.voters)]
        } else {
            vec![row("all", members.voters)]
        };

        Panel::Table {
            title: "majority",
            columns: vec!["cluster", "voters", "needed", "have the last entry"],
            rows,
        }
    }

    fn lease_panel(&self, world: &World<Node>) -> Panel {
        let length = world.config().lease_duration();
        let left = self.leader().and_then(|id| remaining_lease(id, world)).unwrap_or(Span::ZERO);
        let marks = vec![Mark { name: "shortest timeout", at: world.config().election_min.us() }];
        Panel::Gauge {
            title: "leader's lease",
            scale: Scale { unit: "ms", decimals: 3 },
            value: left.us(),
            max: length.max(world.config().election_min).us(),
            marks,
        }
    }
}

/// Returns a table of each server's term, the time since it last heard from a leader, and its remaining lease.
/// Durations are measured on each server's own clock.
fn clocks_panel(world: &World<Node>) -> Panel {
    let servers = world.living().filter_map(|(id, part)| Some((id, part.server()?)));
    let row = |(id, server): (NodeId, &Server)| {
        let now = world.clock(id).unwrap_or_default();
        let heard = if !server.is_leader() { server.last_leader_contact } else { None };
        let silent = heard.map_or(Value::None, |at| format!("{} ago", now.since(at)).into());
        let lease = remaining_lease(id, world).map_or(Value::None, |left| left.to_string().into());
        vec![id.into(), server.term().0.into(), silent, lease]
    };

    Panel::Table {
        title: "clocks",
        columns: vec!["server", "term", "leader last heard", "lease left"],
        rows: servers.map(row).collect(),
    }
}

fn remaining_lease(id: NodeId, world: &World<Node>) -> Option<Span> {
    let Some(Node::Server(server)) = world.node(id) else { return None };
    Some(server.lease_until()?.since(world.clock(id)?))
}
