//! The stage: the replicas, and the votes that each has received for the latest request. Clicking a vote changes the
//! lie that the vote's sender tells from then on.

use faultline_sim::stage::{
    Cell, Cells, ClickAction, Emblem, Figure, Key, Part, PartKind, Phases, Route, Scale, Side,
    Sign, Size, Stage, Stroke, SuggestedAction, Tone, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, World};

use super::lies::Lie;
use super::message::Digest;
use super::node::Node;
use super::replica::Replica;
use super::spec::{PbftSpec, is_up_and_honest, live_replicas};

pub fn stage(spec: &PbftSpec, world: &World<Node>) -> Stage {
    let number = displayed_sequence(spec, world);
    let view = StageBuilder { spec, world, replica_ids: world.roster().all('n'), sequence: number };
    Stage { parts: view.parts(), acts: view.suggested_actions(), ..Stage::default() }
}

/// Returns the sequence number to show. If honest replicas have diverged, this is the number at which they diverged, as
/// long as that number is still in their logs. Otherwise it is the latest sequence number, or the next one if a
/// running client waits for a request that has no number yet.
fn displayed_sequence(spec: &PbftSpec, world: &World<Node>) -> u64 {
    let honest = || live_replicas(world).filter(|(node, _)| is_up_and_honest(world, *node));
    if let Some((number, ..)) = spec.divergence
        && honest().all(|(_, replica)| replica.state.slots.contains_key(&number))
    {
        return number;
    }
    let last = |replica: &Replica| {
        let slots = replica.state.slots.last_key_value();
        slots.map_or(replica.state.last_executed, |(number, _)| *number)
    };
    let latest = honest().map(|(_, replica)| last(replica)).max().unwrap_or_default();
    let Some((_, replica)) = honest().find(|(_, it)| it.state.last_executed >= latest) else {
        return latest;
    };
    let has_new_request = world.nodes().any(|(id, condition, node)| match node {
        Node::Client(client) if condition == Condition::Up => {
            let executed = replica.state.account.last_reply(id).timestamp;
            // Keep the last votes until the replicas can know of the request.
            let is_in_flight =
                client.attempts <= 1 && world.flights().any(|(flight, _)| flight.from == id);
            !is_in_flight && client.request.is_some_and(|request| request.timestamp > executed)
        }
        Node::Client(_) | Node::Replica(_) => false,
    });
    latest + u64::from(has_new_request)
}

struct StageBuilder<'a> {
    spec: &'a PbftSpec,
    world: &'a World<Node>,
    replica_ids: &'a [NodeId],
    /// The sequence number that is shown.
    sequence: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum VotePhase {
    Prepare,
    Commit,
}

impl StageBuilder<'_> {
    fn replica(&self, node: NodeId) -> Option<&Replica> {
        match self.world.node(node)? {
            Node::Replica(replica) => Some(replica),
            Node::Client(_) => None,
        }
    }

    fn is_paused(&self, node: NodeId) -> bool {
        self.world.condition(node) == Some(Condition::Paused)
    }

    /// Returns whether a replica acts as the primary of the latest view.
    fn is_primary(&self, replica: &Replica) -> bool {
        replica.is_current_primary && replica.state.view >= self.spec.latest_view
    }

    fn is_liar(&self, node: NodeId) -> bool {
        self.replica(node).is_some_and(|replica| replica.lies.is_liar())
    }

    fn liars(&self) -> Vec<NodeId> {
        self.replica_ids.iter().copied().filter(|node| self.is_liar(*node)).collect()
    }

    // ---- layout ----

    /// Returns the votes that a replica has received for the shown sequence number.
    fn received_votes(&self, node: NodeId, phase: VotePhase) -> Vec<(NodeId, Digest)> {
        let Some(replica) = self.replica(node) else { return Vec::new() };
        let memory = &replica.state;
        let Some(slot) = memory.slots.get(&self.sequence) else { return Vec::new() };
        // During a view change, the replica's votes for this number belong to the previous view.
        let view = slot.proposal.map_or(memory.view, |(view, _)| view);
        match phase {
            VotePhase::Commit => slot.commits.in_view(view).collect(),
            VotePhase::Prepare => {
                let primary = self.world.config().primary(view);
                let proposal = slot.proposal.map(|(_, digest)| (primary, digest));
                let votes = slot.prepares.in_view(view).filter(|(voter, _)| *voter != primary);
                proposal.into_iter().chain(votes).collect()
            }
        }
    }

    fn parts(&self) -> Vec<Part> {
        let has = |phase| {
            let mut votes =
                self.replica_ids.iter().flat_map(|node| self.received_votes(*node, phase));
            votes.any(|(voter, digest)| digest != Digest::Forged && !self.is_liar(voter))
        };
        let phase = if has(VotePhase::Commit) { VotePhase::Commit } else { VotePhase::Prepare };
        let (gap, none) = (Part::space, || Part::stacked(Vec::new()));
        let (mut wide, mut upright) = (Vec::new(), Vec::new());
        for (index, pair) in self.replica_ids.chunks(2).enumerate() {
            let both = |part: &dyn Fn(NodeId) -> Part| {
                [0, 1].map(|side| pair.get(side).map_or_else(none, |node| part(*node)))
            };
            let ([left, right], [left_votes, right_votes]) = (
                both(&|node| self.replica_figure(node).into_node_part(node)),
                both(&|node| self.votes_part(node, phase)),
            );
            if index > 0 && self.replica_ids.len() == 4 {
                wide.push(vec![none(), none(), gap()]);
                upright.push(vec![gap(), none()]);
            }
            wide.push(vec![
                left_votes.clone(),
                left.clone(),
                gap(),
                right.clone(),
                right_votes.clone(),
            ]);
            let rows = [vec![left_votes, right_votes], vec![left, right]];
            if index == 0 { upright.extend(rows) } else { upright.extend(rows.into_iter().rev()) }
        }
        let table = |rows| Part::unkeyed(PartKind::Table { heads: Vec::new(), rows });
        let clients = self.world.roster().all('c').iter().map(|client| self.client_figure(*client));
        let (beside, above): (Vec<Part>, Vec<Part>) = clients
            .map(|(figure, id)| {
                (
                    figure.clone().into_node_part(id),
                    figure.scale(Scale::Small).caption_side(Side::Right).into_node_part(id),
                )
            })
            .unzip();
        let mut parts = vec![
            Part::along(vec![Part::across(beside), table(wide)]).only(VisibilityCondition::Wide),
            Part::side_by_side(above).only(VisibilityCondition::Upright),
            if self.replica_ids.len() == 4 { table(upright) } else { self.circle_layout(phase) }
                .only(VisibilityCondition::Upright),
            self.phase_indicator(phase),
        ];
        for (index, &one) in self.replica_ids.iter().enumerate() {
            parts.extend(
                self.replica_ids[index + 1..]
                    .iter()
                    .map(|other| self.link_wire(one, *other, phase)),
            );
        }
        parts
    }

    /// Returns the portrait layout: the replicas in a circle, above the votes received by one replica. A phone has no
    /// space for the votes of all replicas.
    fn circle_layout(&self, phase: VotePhase) -> Part {
        let seat = |&node: &NodeId| {
            let (note, tone) = match self.replica(node) {
                None => (format!("{node} is down"), Tone::Bad),
                Some(_) if self.is_paused(node) => (format!("{node} is paused"), Tone::Bad),
                Some(_) if self.is_liar(node) => ("Liar".into(), Tone::Bad),
                Some(replica) => {
                    self.describe_quorum_progress(replica, &self.received_votes(node, phase))
                }
            };
            self.replica_figure(node).note(note, tone).into_node_part(node)
        };
        let circle = Part::unkeyed(PartKind::Circle(self.replica_ids.iter().map(seat).collect()));
        let false_votes = |node: &NodeId| {
            let received = self.received_votes(*node, phase);
            self.replica_ids
                .iter()
                .filter(|it| self.vote_cell(*node, **it, &received).tone == Tone::Bad)
                .count()
        };
        let honest = self
            .replica_ids
            .iter()
            .copied()
            .filter(|it| self.replica(*it).is_some() && !self.is_liar(*it));
        let votes = honest.rev().max_by_key(false_votes).map(|node| {
            Part::stacked(vec![
                Part::note(format!("Votes that {node} has received"), Tone::Quiet),
                self.vote_cells(node, &self.received_votes(node, phase)),
            ])
        });
        Part::along([circle].into_iter().chain(votes).collect())
    }

    fn replica_figure(&self, node: NodeId) -> Figure {
        let disc = Figure::process(node).scale(if self.replica_ids.len() == 4 {
            Scale::Large
        } else {
            Scale::Medium
        });
        match self.replica(node) {
            Some(_) if self.is_liar(node) => disc.tone(Tone::Bad).emblem(Emblem::Mask),
            Some(_) if self.is_paused(node) => disc,
            Some(replica) if replica.state.is_changing_view => disc.tone(Tone::Doubt),
            Some(replica) if self.is_primary(replica) => {
                disc.tone(Tone::Special).emblem(Emblem::Crown)
            }
            _ => disc,
        }
    }

    fn client_figure(&self, id: NodeId) -> (Figure, NodeId) {
        let figure = Figure::person().title(format!("Client {}", id.number()), Tone::Plain);
        let Some(Node::Client(client)) = self.world.node(id) else {
            return (figure.note("is down", Tone::Bad), id);
        };
        let figure = match client.request {
            _ if self.is_paused(id) => figure.note("is paused", Tone::Bad),
            _ if self.spec.has_false_result[usize::from(id.number()) - 1] => {
                figure.note("trusted liars", Tone::Bad).sign(Sign::Wrong)
            }
            Some(_) if client.is_waiting && client.attempts > 1 => {
                figure.note("gets no answer", Tone::Bad).sign(Sign::Wrong)
            }
            Some(request) if client.is_waiting => {
                figure.note(format!("asks to add {}", request.amount), Tone::Quiet)
            }
            Some(_) if self.spec.divergence.is_some() => {
                figure.note("cannot trust its result", Tone::Bad).sign(Sign::Wrong)
            }
            Some(request) => figure
                .note(
                    format!("added {}, got {}", request.amount, client.accepted_result),
                    Tone::Good,
                )
                .sign(Sign::Right),
            None => figure,
        };
        (figure, id)
    }

    fn phase_indicator(&self, phase: VotePhase) -> Part {
        let backup_has_proposal = live_replicas(self.world).any(|(node, it)| {
            let proposal = it.state.slots.get(&self.sequence).and_then(|slot| slot.proposal);
            proposal.is_some_and(|(view, digest)| {
                digest != Digest::Forged && self.world.config().primary(view) != node
            })
        });
        let is_done = live_replicas(self.world).any(|(node, it)| {
            !self.is_liar(node) && it.state.last_executed >= self.sequence && self.sequence > 0
        });
        let current = match phase {
            _ if is_done => 3,
            VotePhase::Commit => 2,
            VotePhase::Prepare => usize::from(backup_has_proposal),
        };
        let names = ["Propose", "Prepare", "Commit", "Reply"].map(String::from).into();
        Part::new(Key("phases", 0), PartKind::Phases(Phases { names, current, is_normal: true }))
    }

    /// Returns a replica's role, and the votes that it has received.
    fn votes_part(&self, node: NodeId, phase: VotePhase) -> Part {
        let Some(replica) = self.replica(node) else {
            return Figure::label(format!("{node} is down"), Tone::Bad).into();
        };
        if self.is_paused(node) {
            return Figure::label(format!("{node} is paused"), Tone::Bad).into();
        }
        let role = match replica.is_current_primary {
            true if self.is_primary(replica) => "Primary",
            true => "Old primary",
            false => "Backup",
        };
        if self.is_liar(node) {
            return Figure::label(
                if self.is_primary(replica) { "Lying primary" } else { "Liar" },
                Tone::Bad,
            )
            .note("breaks the rules", Tone::Quiet)
            .into();
        }
        let received = self.received_votes(node, phase);
        let (note, tone) = self.describe_quorum_progress(replica, &received);
        let is_split =
            self.spec.divergence.is_some_and(|(_, one, other)| node == one || node == other);
        let title = Part::text(
            Key::NONE,
            format!("{role}, balance {}", replica.state.account.balance),
            Size::Normal,
            if is_split { Tone::Bad } else { Tone::Plain },
        );
        Part::stacked(vec![
            title.only(VisibilityCondition::Wide),
            self.vote_cells(node, &received),
            Part::note(note, tone),
        ])
    }

    /// Returns a cell for each replica's vote, as `node` has received it.
    fn vote_cells(&self, node: NodeId, received: &[(NodeId, Digest)]) -> Part {
        Cells::part(
            Key("votes", node.number().into()),
            self.replica_ids.iter().map(|voter| self.vote_cell(node, *voter, received)).collect(),
        )
    }

    /// Describes how close a replica is to a quorum of equal votes.
    fn describe_quorum_progress(
        &self,
        replica: &Replica,
        received: &[(NodeId, Digest)],
    ) -> (String, Tone) {
        let quorum = self.world.config().quorum();
        let equal = received
            .iter()
            .filter(|(_, it)| *it != Digest::Forged)
            .map(|(_, it)| received.iter().filter(|(_, other)| other == it).count())
            .max()
            .unwrap_or_default();
        match () {
            () if replica.state.is_changing_view => ("wants a new primary".into(), Tone::Doubt),
            () if self.spec.is_behind(replica, self.world) => {
                ("has fallen behind".into(), Tone::Doubt)
            }
            () if equal >= quorum && replica.state.last_executed >= self.sequence => {
                (format!("had {equal} equal votes"), Tone::Good)
            }
            () if equal >= quorum => (format!("{equal} votes, needs {quorum}"), Tone::Good),
            () if received.is_empty() => ("no votes".into(), Tone::Quiet),
            () => (format!("{equal} of {quorum} equal votes"), Tone::Doubt),
        }
    }

    /// Returns the link between two replicas. It is drawn as a red arrow if it carries a false vote.
    fn link_wire(&self, one: NodeId, other: NodeId, phase: VotePhase) -> Part {
        let vote = |voter: NodeId, hearer: NodeId| {
            let received = self.received_votes(hearer, phase);
            let is_live = self.world.reaches(voter, hearer) && !self.is_liar(hearer);
            (is_live && received.iter().any(|(from, _)| *from == voter))
                .then(|| self.vote_cell(hearer, voter, &received))
        };
        let is_false =
            |voter, hearer| vote(voter, hearer).is_some_and(|cell| cell.tone == Tone::Bad);
        let wire = match [(one, other), (other, one)]
            .into_iter()
            .find(|(voter, hearer)| self.is_liar(*voter) && is_false(*voter, *hearer))
        {
            Some((liar, hearer)) => {
                Wire::new(liar, hearer, Stroke::Arrow, Tone::Bad).label("False vote")
            }
            None if self.replica_ids.len() == 4
                && vote(one, other).is_some()
                && vote(other, one).is_some() =>
            {
                Wire::new(one, other, Stroke::Line, Tone::Special)
            }
            None => Wire::between(one, other),
        };
        let link = if wire.from == Key::node(one) { (one, other) } else { (other, one) };
        let part = wire.link(link.0, link.1).route(Route::Straight).into_part();
        // With the replicas in two columns, a link within a column would pass through the replicas in between.
        let distance = other.number() - one.number();
        match distance > 3 && distance.is_multiple_of(2) {
            true => part.only(VisibilityCondition::Upright),
            false => part,
        }
    }

    /// Returns a cell with the vote that `node` received from `voter`. Clicking the cell changes the lie that `voter`
    /// tells `node` from then on.
    fn vote_cell(&self, node: NodeId, voter: NodeId, received: &[(NodeId, Digest)]) -> Cell {
        let said = received.iter().find(|(other, _)| *other == voter).map(|(_, digest)| *digest);
        let most = |digest: &Digest| received.iter().filter(|(_, other)| other == digest).count();
        let usual = received.iter().map(|(_, digest)| most(digest)).max().unwrap_or_default();
        let is_odd = said.is_some_and(|said| most(&said) < usual);
        let quorum = self.world.config().quorum();
        let equal = || received.iter().filter(|(_, digest)| Some(*digest) == said);
        let is_in_quorum = equal().count() >= quorum
            && equal().filter(|(other, _)| other.number() < voter.number()).count() < quorum;
        let (tone, sign) = match said {
            None => (Tone::Pending, None),
            Some(Digest::Forged) => (Tone::Bad, Some(Sign::Liar)),
            Some(_) if is_odd => (Tone::Bad, self.is_liar(voter).then_some(Sign::Liar)),
            Some(_) if is_in_quorum => (Tone::Special, None),
            Some(_) => (Tone::Plain, None),
        };
        let value = match said {
            Some(Digest::Request(request)) => format!("+{}", request.amount),
            Some(Digest::Null) => "0".into(),
            Some(Digest::Forged) | None => String::new(),
        };
        let next =
            self.replica(voter).map(|replica| replica.lies.for_receiver(node).next_keyword());
        let input = next
            .filter(|_| node != voter)
            .map(|next| ClickAction::Do(Input::Fault(voter, format!("tell {node} {next}"))));
        let index = u64::from(node.number()) << 8 | u64::from(voter.number());
        Cell { key: Key("vote", index), value, computed: false, tone, sign, touch: input }
    }

    // ---- suggested actions ----

    fn suggested_actions(&self) -> Vec<SuggestedAction> {
        let mut acts = Vec::new();
        let config = self.world.config();
        let liars = self.liars();
        let primary = config.primary(self.spec.latest_view);
        let down =
            self.replica_ids.iter().find(|it| self.world.condition(**it) == Some(Condition::Down));
        if let Some(down) = down {
            acts.push(SuggestedAction::new(format!("Restart {down}"), vec![Input::Restart(*down)]));
        }
        let is_next = |node: &&NodeId| is_up_and_honest(self.world, **node) && **node != primary;
        // If the first liar equivocates, the second liar must equivocate too, or the two liars would contradict each
        // other.
        let agrees = liars.first().and_then(|liar| self.replica(*liar)).is_some_and(|liar| {
            self.replica_ids.iter().any(|node| liar.lies.for_receiver(*node) == Lie::EchoVotes)
        });
        let mut others = self.replica_ids.iter();
        // An equivocating primary sends the same proposal to the lowest-numbered backups, so the second liar must be
        // one of those backups.
        let next = if agrees { others.find(is_next) } else { others.rfind(is_next) };
        if let Some(&next) = next
            && liars.len() <= config.max_faulty()
        {
            let too = if liars.is_empty() { "" } else { " too" };
            let lie = if agrees { "equivocate" } else { "wrong-digest" };
            let lie = vec![Input::Fault(next, lie.into())];
            acts.push(SuggestedAction::new(format!("Make {next} lie{too}"), lie));
        }
        if !liars.is_empty() {
            let inputs = liars.iter().map(|liar| Input::Command(*liar, "mend".into())).collect();
            acts.push(SuggestedAction::new("Make all replicas honest", inputs));
        } else if is_up_and_honest(self.world, primary) {
            let lie = vec![Input::Fault(primary, "equivocate".into())];
            acts.push(SuggestedAction::new(
                format!("Let the primary {primary} tell two stories"),
                lie,
            ));
        }
        if down.is_none() && self.world.condition(primary) == Some(Condition::Up) {
            let crash = vec![Input::Crash(primary)];
            acts.push(SuggestedAction::new(format!("Kill the primary {primary}"), crash));
        }
        acts
    }
}
