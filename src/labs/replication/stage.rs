//! Draws the lab's stage: each replica with its newest write. Without a primary, brackets also mark the quorums of the
//! latest write and read.

use faultline_kit::words::capitalized;
use faultline_sim::stage::{
    Bracket, Figure, Key, Part, PartKind, Route, Scale, Shape, Side, Sign, Size, Stage, Stroke,
    SuggestedAction, Tone, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, Span, World};

use super::LAB;
use super::client::Client;
use super::config::Config;
use super::log::Version;
use super::message::MANAGER;
use super::node::Node;
use super::spec::{
    self, CompletedRead, ReadHistory, ReplicationSpec, StaleRead, replica, writable_replicas,
};

/// How long a read that missed a write is shown.
pub const STALE_READ_NOTICE_DURATION: Span = Span::from_secs(3);

/// Maximum number of replicas that are drawn at full size.
const MAX_FULL_SIZE_REPLICAS: usize = 5;

pub fn build_stage(spec: &ReplicationSpec, world: &World<Node>) -> Stage {
    let view =
        StageBuilder { spec, world, config: world.config(), replicas: world.roster().all('n') };
    let parts = if world.config().primary { view.primary_layout() } else { view.quorum_layout() };
    Stage { parts, acts: view.suggested_actions(), sayings: Vec::new() }
}

struct StageBuilder<'a> {
    spec: &'a ReplicationSpec,
    world: &'a World<Node>,
    config: &'a Config,
    replicas: &'a [NodeId],
}

impl StageBuilder<'_> {
    fn condition(&self, node: NodeId) -> Condition {
        self.world.condition(node).unwrap_or(Condition::Down)
    }

    fn newest_version_of(&self, id: NodeId) -> Option<Version> {
        replica(self.world, id).map(|replica| replica.durable.log.newest_version())
    }

    // ---- Without a primary: the quorums of the latest write and read ----

    /// Returns the latest read that missed a write, if that read happened within the last
    /// [`STALE_READ_NOTICE_DURATION`] and neither its replicas nor its client have caught up since.
    fn recent_stale_read(&self) -> Option<&StaleRead> {
        let missed = self.spec.last_stale_read.as_ref();
        missed.filter(|missed| {
            self.world.now().since(missed.at) < STALE_READ_NOTICE_DURATION
                && self.is_repeatable(&missed.read)
                && self.read_history(missed.read.client).was_last_read_stale
        })
    }

    fn read_history(&self, client: NodeId) -> &ReadHistory {
        &self.spec.read_histories[usize::from(client.number()) - 1]
    }

    /// Returns whether a client could repeat its exchange with these replicas now.
    fn can_exchange(&self, client: NodeId, replicas: &[NodeId]) -> bool {
        replicas.iter().all(|id| self.world.reaches(client, *id) && self.world.reaches(*id, client))
    }

    /// Returns whether a read would get the same answers now. Only then does its band agree with the replicas in it.
    fn is_repeatable(&self, read: &CompletedRead) -> bool {
        read.answers.iter().all(|(id, version)| {
            self.can_exchange(read.client, &[*id]) && self.newest_version_of(*id) == Some(*version)
        })
    }

    fn displayed_read(&self) -> Option<&CompletedRead> {
        self.recent_stale_read().map(|missed| &missed.read).or(self.spec.last_read.as_ref())
    }

    fn displayed_write(&self) -> &(Version, Vec<NodeId>) {
        self.recent_stale_read()
            .map_or(&self.spec.last_quorum_write, |missed| &missed.last_quorum_write)
    }

    /// Returns the figure of a replica, labelled with its newest write. The figure is blue if the replica has the
    /// newest confirmed write, and yellow if it has a newer one that still lacks its quorum.
    fn replica_figure(&self, id: NodeId) -> Figure {
        let name = self
            .newest_version_of(id)
            .map_or_else(String::new, |version| format!("#{}", version.number));
        let confirmed = self.spec.newest_confirmed().order_key();
        let is_ahead = self.newest_version_of(id).is_some_and(|it| it.order_key() > confirmed);
        let tone = if is_ahead && !self.config.primary {
            Tone::Doubt
        } else if self.spec.lacks_newest_confirmed_write(id, self.world) {
            Tone::Plain
        } else {
            Tone::Special
        };
        let title = if self.condition(id) == Condition::Down { Tone::Bad } else { Tone::Plain };
        Figure::new(Shape::Drum).name(name).tone(tone).title(id.to_string(), title)
    }

    fn client_figure(&self, number: u8) -> Figure {
        let client = NodeId::client(number);
        let figure = Figure::person().title(LAB.node_name(client), Tone::Plain);
        let (condition, history) = (self.condition(client), self.read_history(client));
        match self.displayed_read().filter(|read| read.client == client) {
            _ if condition != Condition::Up => {
                figure.note(format!("is {}", condition.word()), Tone::Bad)
            }
            _ if spec::client(self.world, client).is_some_and(Client::has_exceeded_retry_limit) => {
                figure.note("gets no answer", Tone::Bad).sign(Sign::Wrong)
            }
            _ if history.was_last_read_stale => {
                let (read, newest) = (history.last_result.number, history.last_read_end.1.number);
                figure.note(format!("got #{read}, not #{newest}"), Tone::Bad).sign(Sign::Wrong)
            }
            Some(read) => figure.note(format!("last read #{}", read.result.number), Tone::Quiet),
            None => figure,
        }
    }

    fn quorum_layout(&self) -> Vec<Part> {
        let members = |nodes: &[NodeId]| {
            (0..self.replicas.len())
                .filter(|index| nodes.contains(&self.replicas[*index]))
                .collect()
        };
        let (mut brackets, mut wires) = (Vec::new(), Vec::new());
        let (written, confirmed) = self.displayed_write();
        let writer = NodeId::client(written.client.max(1));
        // A band around a node that has since stopped or been cut off would suggest that the node still takes part.
        if !confirmed.is_empty() && self.can_exchange(writer, confirmed) {
            let text = format!(
                "Write #{} waited for {}, then it was confirmed",
                written.number,
                format_replica_count(confirmed.len())
            );
            brackets.push(Bracket {
                over: members(confirmed),
                text,
                below: true,
                tone: Tone::Special,
            });
            let wire = Wire::new(writer, Bracket::key(0), Stroke::Arrow, Tone::Special);
            wires.push(wire.label(format!("Store #{}", written.number)));
        }
        if let Some(read) = self.displayed_read().filter(|read| self.is_repeatable(read)) {
            let asked: Vec<NodeId> = read.answers.iter().map(|(replica, _)| *replica).collect();
            let is_earlier = read.newest_confirmed_at_start.order_key() < written.order_key();
            let overlap = match asked.iter().filter(|id| confirmed.contains(id)).count() {
                _ if confirmed.is_empty() => "No write is confirmed yet".into(),
                _ if is_earlier => "Before the write was confirmed".into(),
                0 if read.result == *written => "They got the write later".into(),
                0 => format!("No overlap with write #{}", written.number),
                both => format!("Overlap with write #{}: {both}", written.number),
            };
            // If the answers differ, the arrow starts at a replica that gave the result.
            let is_unanimous = read.answers.iter().all(|(_, version)| *version == read.result);
            let source = match read.answers.iter().find(|(_, version)| *version == read.result) {
                Some((id, _)) if !is_unanimous => Key::node(*id),
                _ => Bracket::key(brackets.len()),
            };
            let wire = Wire::new(source, read.client, Stroke::Arrow, Tone::Doubt);
            wires.push(wire.reply_label(format!("Read got #{}", read.result.number)));
            let text = match is_earlier {
                true => format!("An earlier read: {overlap}"),
                false => format!("The read asked {}: {overlap}", format_replica_count(asked.len())),
            };
            brackets.push(Bracket { over: members(&asked), text, below: true, tone: Tone::Doubt });
        }
        let parts = self.replica_row();
        let [one, other] = [(1, Side::Left), (2, Side::Right)].map(|(number, side)| {
            self.client_figure(number).caption_side(side).into_node_part(NodeId::client(number))
        });
        let clients =
            Part::side_by_side(vec![one, Part::space().only(VisibilityCondition::Wide), other]);
        let wires = wires.into_iter().map(|wire| wire.route(Route::VerticalCurve).into_part());
        [
            clients,
            Part::space(),
            Part::new(Key("quorums", 0), PartKind::Bracketed { parts, brackets }),
        ]
        .into_iter()
        .chain(wires)
        .collect()
    }

    /// Returns the replicas of the quorum layout, scaled to fit in one row.
    fn replica_row(&self) -> Vec<Part> {
        let scales = if self.replicas.len() > MAX_FULL_SIZE_REPLICAS {
            [Scale::Medium, Scale::Small]
        } else {
            [Scale::Large, Scale::Medium]
        };
        let drums = |id: &NodeId| {
            [(scales[0], VisibilityCondition::Wide), (scales[1], VisibilityCondition::Upright)].map(
                |(scale, when)| {
                    self.replica_figure(*id).scale(scale).into_node_part(*id).only(when)
                },
            )
        };
        self.replicas.iter().map(|id| Part::stacked(drums(id).into())).collect()
    }

    // ---- With a primary ----

    fn primary_layout(&self) -> Vec<Part> {
        let leaders: Vec<NodeId> = writable_replicas(self.world).collect();
        let leader = |&id: &NodeId| {
            let (role, tone) = if self.spec.epochs.is_current_primary(id) {
                ("Primary", Tone::Special)
            } else {
                ("Old primary", Tone::Bad)
            };
            let drum = self.replica_figure(id).tone(tone).title(format!("{role} {id}"), tone);
            drum.scale(if leaders.len() > 1 { Scale::Medium } else { Scale::Large })
                .into_node_part(id)
        };

        let followers: Vec<NodeId> =
            self.replicas.iter().copied().filter(|id| !leaders.contains(id)).collect();
        let mut middle: Vec<Part> = leaders.iter().map(leader).collect();
        if middle.is_empty() {
            middle.push(
                Figure::new(Shape::Drum).tone(Tone::Pending).title("No primary", Tone::Bad).into(),
            );
        }
        let clients =
            [1, 2].map(|number| self.client_figure(number).into_node_part(NodeId::client(number)));
        let rest = Part::across(followers.iter().flat_map(|id| self.follower_parts(*id)).collect());
        let row = vec![
            Part::across(clients.into()),
            Part::space().only(VisibilityCondition::Wide),
            Part::across(middle),
            Part::space(),
            rest,
        ];
        let mut parts = vec![Part::along(row), self.replication_mode_text()];
        for &leader in &leaders {
            let reached = |node: &NodeId| leaders.len() == 1 || !self.world.is_cut(leader, *node);
            let copy = |to: NodeId| {
                let (stroke, tone) = match self.world.reaches(leader, to) {
                    true => (Stroke::Arrow, Tone::Special),
                    false => (Stroke::Dashed, Tone::Quiet),
                };
                Wire::new(leader, to, stroke, tone).link(leader, to).into_part()
            };
            parts.extend(followers.iter().copied().filter(reached).map(copy));
            parts.extend(
                [1, 2]
                    .map(NodeId::client)
                    .into_iter()
                    .filter(reached)
                    .map(|client| Wire::between(client, leader).into_part()),
            );
        }
        if self.spec.lost_writes > 0 {
            parts.push(
                Figure::label(capitalized(&self.spec.describe_loss()), Tone::Bad)
                    .sign(Sign::Wrong)
                    .into(),
            );
        }
        parts
    }

    /// Returns a follower's figure for the wide layout and for the upright one.
    fn follower_parts(&self, id: NodeId) -> [Part; 2] {
        let drum = self.replica_figure(id).scale(Scale::Small);
        let (note, tone) = match replica(self.world, id)
            .map(|replica| self.spec.epochs.writes_lost_if_promoted(&replica.durable.log))
        {
            None => ("is down".into(), Tone::Bad),
            Some(_) if self.condition(id) == Condition::Paused => ("is paused".into(), Tone::Bad),
            Some(0) if self.spec.lost_writes > 0 => ("has the remaining writes".into(), Tone::Good),
            Some(0) => ("has every confirmed write".into(), Tone::Good),
            Some(missing) => (format!("lacks {missing} confirmed"), Tone::Doubt),
        };
        [
            drum.clone()
                .note(note, tone)
                .caption_side(Side::Right)
                .into_node_part(id)
                .only(VisibilityCondition::Wide),
            drum.into_node_part(id).only(VisibilityCondition::Upright),
        ]
    }

    fn replication_mode_text(&self) -> Part {
        let (w, n) = (self.config.effective_write_quorum(), self.replicas.len());
        let text = match w {
            1 => "Asynchronous: the primary confirms a write at once".into(),
            _ if w == n => format!("Synchronous: a write is confirmed when all {n} have it"),
            2 => "Semi-synchronous: a write is confirmed when one other replica has it".into(),
            _ => format!("A write is confirmed when {w} of {n} have it"),
        };
        Part::text(Key("style", 0), text, Size::Small, Tone::Quiet)
    }

    // ---- Actions ----

    fn suggested_actions(&self) -> Vec<SuggestedAction> {
        let mut actions = Vec::new();
        let down = self.replicas.iter().copied().find(|id| self.condition(*id) == Condition::Down);
        let paused =
            self.replicas.iter().copied().find(|id| self.condition(*id) == Condition::Paused);
        if let Some(paused) = paused {
            actions.push(SuggestedAction::new(
                format!("Resume {paused}"),
                vec![Input::Resume(paused)],
            ));
        }
        if self.config.primary {
            if let Some(primary) =
                self.spec.primary(self.world).filter(|id| self.condition(*id) == Condition::Up)
            {
                actions.push(SuggestedAction::new("Kill the primary", vec![Input::Crash(primary)]));
            }
            actions.extend(
                down.map(|id| {
                    SuggestedAction::new(format!("Restart {id}"), vec![Input::Restart(id)])
                }),
            );
            actions.push(match self.config.effective_write_quorum() {
                1 => {
                    self.set_param_action("Let writes wait for another replica", "write_quorum", 2)
                }
                _ => self.set_param_action("Confirm writes at once", "write_quorum", 1),
            });
            actions.extend(self.partition_action());
            return actions;
        }
        actions.extend(
            down.map(|id| SuggestedAction::new(format!("Restart {id}"), vec![Input::Restart(id)])),
        );
        let r = self.config.effective_read_quorum();
        let outdated = spec::replicas_oldest_first(self.world)
            .iter()
            .take(r)
            .map(|id| format!(" {id}"))
            .collect::<String>();
        let read = Input::Command(NodeId::client(2), format!("read{outdated}"));
        match self.spec.quorums_overlap(self.world) {
            false => {
                actions.push(self.set_param_action("Let reads ask one more", "read_quorum", r + 1))
            }
            true if r > 1 => {
                actions.push(self.set_param_action("Let reads ask one less", "read_quorum", r - 1))
            }
            true => {}
        }
        let are_up = |clients: &[u8]| {
            clients.iter().all(|it| self.condition(NodeId::client(*it)) == Condition::Up)
        };
        if are_up(&[2]) {
            actions.push(SuggestedAction::new("Read where the data are oldest", vec![read]));
        }
        if 2 * self.config.effective_write_quorum() <= self.replicas.len() && are_up(&[1, 2]) {
            let write = |client| Input::Command(NodeId::client(client), "write".into());
            actions.push(SuggestedAction::new(
                "Let both clients write at once",
                vec![write(1), write(2)],
            ));
        }
        if down.is_none() {
            actions.push(SuggestedAction::new("Kill n1", vec![Input::Crash(NodeId::server(1))]));
        }
        actions
    }

    /// Returns the action that cuts the primary and client c1 off from all other nodes. If a replica is already cut off
    /// from the manager, returns the action that heals the network instead.
    fn partition_action(&self) -> Option<SuggestedAction> {
        let apart = |id: &NodeId| self.world.is_cut(MANAGER, *id);
        if self.replicas.iter().any(apart) {
            return Some(SuggestedAction::new("Heal the network", vec![Input::HealAll]));
        }
        let alone = vec![self.spec.primary(self.world)?, NodeId::client(1)];
        let all = self.world.roster().ids().iter().copied();
        let others = all.filter(|id| !alone.contains(id)).collect();
        Some(SuggestedAction::new(
            "Cut the primary off",
            vec![Input::Partition(vec![alone, others])],
        ))
    }

    fn set_param_action(&self, label: &str, param: &str, value: usize) -> SuggestedAction {
        SuggestedAction::new(label, vec![Input::Set(param.into(), value as u64)])
    }
}

fn format_replica_count(count: usize) -> String {
    format!("{count} {}", if count == 1 { "replica" } else { "replicas" })
}
