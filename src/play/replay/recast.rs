//! Decides which nodes and messages of a new run stand for those that an earlier action named.

use std::collections::BTreeMap;
use std::fmt;
use std::mem::discriminant;

use faultline_kit::{Lab, Placeholder, Run};
use faultline_sim::{Input, MsgId, NodeId, Span, Time, tr};

use super::cast::{Cast, Part, Site, SiteKind, kind_of, leader};
use super::past::{MessageSignature, PastAction};
use crate::script::runner::resolve_input;
use crate::{Recorded, Session};

/// Maximum time for which an action waits, unless the lab's timeouts are long.
const WAIT_MAX: Span = Span::from_secs(10);
/// Number of the lab's timeouts for which an action waits at least. An election may need several.
const WAITED_TIMEOUTS: u64 = 5;
/// Maximum number of steps for which an action waits for a leader.
const LEADER_WAIT_STEPS_MAX: u64 = 20_000;
/// The same for a message. It is lower, because each step lists all messages in flight.
const MESSAGE_WAIT_STEPS_MAX: u64 = 2_000;

/// The node of the new run for each node of the earlier one.
type Assignment = BTreeMap<NodeId, NodeId>;

/// An input for another run. If there is none now, the error has the reason, and the time at which there will be one.
pub(crate) type Counterpart = Result<Input, (Missing, Option<Time>)>;

/// The reason why an action has no counterpart.
#[derive(Debug, PartialEq)]
pub(crate) enum Missing {
    Leader,
    Message(MessageSignature),
    Node(NodeId),
    /// The action is a repair, and its fault was skipped.
    Fault,
    /// The action changes a link across a split, at a node for which the run has no place. Nothing is lost without it.
    LinkOfSplit(NodeId),
    /// The action names a selector that has no node.
    Unresolved(String),
}

impl fmt::Display for Missing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match self {
            Missing::Leader => tr!("the run has no leader at that time").into(),
            Missing::Message(MessageSignature { kind, from, to, .. }) => {
                tr!("no {kind} from {from} to {to} is in flight at that time")
            }
            Missing::Node(node) | Missing::LinkOfSplit(node) => {
                tr!("the run has no node in the role of {node}")
            }
            Missing::Fault => tr!("the run has not had the fault that this repairs").into(),
            Missing::Unresolved(why) => why.clone(),
        })
    }
}

/// The places to which the earlier run's faults have gone in the new run.
pub(crate) struct Recast {
    /// The earlier run's lab.
    lab: &'static Lab,
    /// The nodes of the latest fault at each site, or `None` if the new run has skipped it.
    faults: BTreeMap<Site, Option<Vec<NodeId>>>,
    /// The node that stood for each node in its latest fault. This counts only while the node has a fault.
    latest: Assignment,
    /// The latest partition that the new run has had, and the nodes that stood for its nodes.
    split: Option<(Input, Assignment)>,
}

impl Recast {
    pub fn new(lab: &'static Lab) -> Recast {
        Recast { lab, faults: BTreeMap::new(), latest: Assignment::new(), split: None }
    }

    /// Returns the inputs that do at the playhead of `to` what these do at the playhead of `from`. Both runs must have
    /// had the same actions.
    pub fn inputs_between(from: &Session, to: &Session, inputs: &[Input]) -> Vec<Counterpart> {
        let mut recast = Recast::new(from.lab());
        for [own, other] in paired_inputs(from, to) {
            if own.step < from.position() {
                recast.note(&own.input, Some(&other.input));
            }
        }

        // An input can change the roles and the faults that the next one finds.
        let mut source = from.snapshot();
        let mut target = to.snapshot();
        let translate = |input: &Input| {
            let action = PastAction::of(input, &*source);
            let new = recast.input(&action, &*target).map_err(|missing| {
                let time = recast.time_of_counterpart(&action, &missing, &*target);
                (missing, time)
            });

            let applied = new.as_ref().ok().filter(|it| target.apply(it).is_ok());
            if source.apply(input).is_ok() {
                recast.note(input, applied);
            }
            new
        };
        inputs.iter().map(translate).collect()
    }

    /// Like [`inputs_between`](Recast::inputs_between), for runs whose actions differ, so that a node's role in one
    /// says nothing about the other. Only messages are matched.
    pub fn inputs_by_name(from: &Session, to: &Session, inputs: &[Input]) -> Vec<Counterpart> {
        let translate = |input: &Input| {
            let action = PastAction { cast: Cast::default(), ..PastAction::of(input, from.run()) };
            Recast::new(from.lab()).input(&action, to.run()).map_err(|missing| (missing, None))
        };
        inputs.iter().map(translate).collect()
    }

    /// Records what an input of the earlier run has become, or that it was skipped.
    pub fn note(&mut self, earlier: &Input, new: Option<&Input>) {
        self.split.take_if(|_| *earlier == Input::HealAll);
        let Some(site) = Site::of(earlier).filter(|_| earlier.is_fault()) else { return };
        let Input::Partition(groups) = earlier else {
            let nodes = new.map(Input::nodes);
            self.latest.extend(site.nodes.iter().copied().zip(nodes.iter().flatten().copied()));
            self.faults.insert(site, nodes);
            return;
        };

        let mut parts = Assignment::new();
        if let Some(Input::Partition(new_groups)) = new {
            groups.iter().zip(new_groups).for_each(|(own, other)| pair_up(own, other, &mut parts));
        }
        for (from, to) in
            site.nodes.iter().flat_map(|it| site.nodes.iter().map(move |to| (*it, *to)))
        {
            if earlier.cuts(from, to) {
                let nodes = parts.get(&from).zip(parts.get(&to)).map(|(from, to)| vec![*from, *to]);
                self.faults.insert(Site { kind: SiteKind::Cut, nodes: vec![from, to] }, nodes);
            }
        }
        self.split = new.map(|_| (earlier.clone(), parts.clone()));
        self.latest.extend(parts);
    }

    /// Returns the input that does now in `run` what the action did in its own run.
    pub fn input(&self, action: &PastAction, run: &dyn Run) -> Result<Input, Missing> {
        let Some(mut input) = action.template.fixed().cloned() else {
            return resolve_input(&action.template, run, self.lab).map_err(Missing::Unresolved);
        };
        let earlier = &action.cast;
        let new = &Cast::of(run);

        if let Input::Partition(groups) = &input {
            return self.partition(groups, earlier, new).map(Input::Partition);
        }
        if let Some(message) = &action.message {
            let parts = self.assign_all(&[message.from, message.to], earlier, new)?;
            let mut message = message.clone();
            [message.from, message.to] = [message.from, message.to].map(|it| parts[&it]);
            message.sent_at = message.sent_at + run.now().since(action.time);

            let id = message.nearest_in(run).ok_or(Missing::Message(message))?;
            return Ok(with_message(input, id));
        }

        if let Some(parts) = self.parts_across_split(&input, earlier) {
            for node in named_nodes(&mut input) {
                *node = *parts.get(node).ok_or(Missing::LinkOfSplit(*node))?;
            }
            return Ok(input);
        }

        let mut parts = match self.repaired_fault(&input, earlier) {
            Some(nodes) => {
                input.nodes().into_iter().zip(nodes.clone().ok_or(Missing::Fault)?).collect()
            }
            None => self.assign_all(&input.nodes(), earlier, new)?,
        };
        if let Input::Command(node, text) = &mut input {
            // A command for a design's part, such as a new setting, is meant for all of its replicas.
            if node.is_named() && *node == node.group() {
                parts.entry(*node).and_modify(|it| *it = it.group());
            }
            *text = self.command(text, earlier, new)?;
        }
        named_nodes(&mut input).into_iter().for_each(|node| *node = parts[node]);
        Ok(input)
    }

    /// Plays a copy of `run`, and returns the first time at which the action has a counterpart, if that is soon.
    pub fn time_of_counterpart(
        &self,
        action: &PastAction,
        missing: &Missing,
        run: &dyn Run,
    ) -> Option<Time> {
        let steps = match missing {
            Missing::Leader => LEADER_WAIT_STEPS_MAX,
            Missing::Message(_) => MESSAGE_WAIT_STEPS_MAX,
            _ => return None,
        };
        let deadline = run.now() + WAIT_MAX.max(Span(run.timeout().us() * WAITED_TIMEOUTS));

        let mut future = run.snapshot();
        for _ in 0..steps {
            future.next_at().filter(|it| *it <= deadline)?;
            future.skip();

            let now = future.now();
            let is_instant_over = now > run.now() && future.next_at().is_none_or(|it| it > now);
            let is_likely = *missing != Missing::Leader || leader(&*future).is_some();
            if is_instant_over && is_likely && self.input(action, &*future).is_ok() {
                return Some(now);
            }
        }
        None
    }

    /// Returns the counterparts of a split's nodes, if an input cuts or heals a link across it, as a one-way split does.
    fn parts_across_split(&self, input: &Input, earlier: &Cast) -> Option<&Assignment> {
        let (Input::Cut(from, to) | Input::Heal(from, to)) = *input else { return None };
        let (split, parts) = self.split.as_ref()?;
        let is_split = earlier.faults.iter().any(|it| it.kind == SiteKind::Cut);
        (is_split && split.cuts(from, to)).then_some(parts)
    }

    /// Returns what has become of the fault that an input repairs or changes, if there is one.
    fn repaired_fault(&self, input: &Input, earlier: &Cast) -> Option<&Option<Vec<NodeId>>> {
        let site = Site::of(input)?;
        // The ledger lists a partition as a whole, and not its links.
        let is_present = matches!(input, Input::Heal(..)) || earlier.faults.contains(&site);
        self.faults.get(&site).filter(|_| is_present)
    }

    /// Gives each of these nodes a counterpart in the same role.
    fn assign_all(
        &self,
        nodes: &[NodeId],
        earlier: &Cast,
        new: &Cast,
    ) -> Result<Assignment, Missing> {
        let parts = self.assign(nodes, earlier, new)?;
        for node in nodes {
            let other = parts.get(node).ok_or(Missing::Node(*node))?;
            let both = earlier.part(*node).zip(new.part(*other));
            if both.is_some_and(|(own, other)| own.follows() && other.leads) {
                return Err(Missing::Node(*node));
            }
        }
        Ok(parts)
    }

    /// Gives these nodes different counterparts. If the new run has too few, the first nodes get them.
    fn assign(&self, nodes: &[NodeId], earlier: &Cast, new: &Cast) -> Result<Assignment, Missing> {
        let mut parts = Assignment::new();
        let mut seats = BTreeMap::<NodeId, usize>::new();
        let mut candidates = Vec::new();

        for &node in nodes {
            let kind = earlier.kind_in(node, new);
            let Some(own) = earlier.part(node) else {
                // The name stands for all replicas of a part, or for a node that has not started.
                parts.insert(
                    node,
                    kind.filter(|_| node.is_named()).map_or(node, |it| it.replica(node.number())),
                );
                continue;
            };
            let Some(kind) = kind else { continue };
            if own.leads && !new.of_kind(kind).any(|it| it.leads) {
                return Err(Missing::Leader);
            }

            let taken = seats.entry(kind).or_default();
            *taken += 1;
            if *taken <= new.of_kind(kind).count() {
                let rank = |other: &Part| (self.distance(own, other, earlier), node, other.node);
                candidates.extend(new.of_kind(kind).map(rank));
            }
        }

        candidates.sort_unstable();
        for (_, node, other) in candidates {
            if !parts.contains_key(&node) && !parts.values().any(|it| *it == other) {
                parts.insert(node, other);
            }
        }
        Ok(parts)
    }

    /// Returns the ways in which a node of the new run is a poor counterpart, the gravest first.
    fn distance(&self, own: &Part, other: &Part, earlier: &Cast) -> ([bool; 6], u8) {
        let mut broken = self.latest.iter().filter(|(node, _)| earlier.is_broken(**node));
        let stands_for = broken.find(|(_, it)| **it == other.node).map(|(node, _)| *node);

        let flaws = [
            !(own.leads && other.leads),
            own.follows() && other.leads,
            own.condition != other.condition,
            stands_for != Some(own.node),
            stands_for.is_some(),
            own.look != other.look,
        ];
        (flaws, own.node.number().max(1).abs_diff(other.node.number().max(1)))
    }

    /// Maps the arguments of a command that its syntax declares as nodes.
    fn command(&self, text: &str, earlier: &Cast, new: &Cast) -> Result<String, Missing> {
        let words: Vec<&str> = text.split(' ').collect();
        let syntax = self.lab.commands.iter().find(|it| it.keyword() == words[0]);
        let expected: Vec<_> =
            syntax.iter().flat_map(|it| it.name.split(' ')).map(Placeholder::named).collect();

        let node = |(index, word): (usize, &&str)| {
            // The last placeholder may stand for several words.
            match expected.get(index).or(expected.last()).copied().flatten() {
                Some(Placeholder::Server | Placeholder::Servers) => word.parse().ok(),
                _ => None,
            }
        };
        let nodes: Vec<Option<NodeId>> = words.iter().enumerate().map(node).collect();
        let named: Vec<NodeId> = nodes.iter().copied().flatten().collect();
        let parts = self.assign_all(&named, earlier, new)?;

        let word = |(word, node): (&&str, Option<NodeId>)| {
            node.map_or(word.to_string(), |it| parts[&it].to_string())
        };
        Ok(words.iter().zip(nodes).map(word).collect::<Vec<_>>().join(" "))
    }

    /// Maps the groups of a partition, so that a minority stays a minority.
    fn partition(
        &self,
        groups: &[Vec<NodeId>],
        earlier: &Cast,
        new: &Cast,
    ) -> Result<Vec<Vec<NodeId>>, Missing> {
        let nodes = in_seating_order(groups, earlier);
        let parts = self.assign(&nodes, earlier, new)?;
        let map =
            |group: &Vec<NodeId>| group.iter().filter_map(|it| parts.get(it).copied()).collect();
        let mut new_groups: Vec<Vec<NodeId>> = groups.iter().map(map).collect();

        // A node in no group keeps its links to all sides, which is right only if the earlier run had such a node too.
        let bystanders =
            earlier.parts.iter().filter(|it| !nodes.iter().any(|node| node.covers(it.node)));
        let open_kinds: Vec<_> =
            bystanders.filter_map(|it| earlier.kind_in(it.node, new)).collect();
        for added in new.parts.iter().map(|it| it.node) {
            let kind = kind_of(added);
            let peers = |group: &[NodeId]| group.iter().filter(|it| kind_of(**it) == kind).count();
            let is_placed = parts.values().any(|it| it.covers(added));
            let largest = new_groups.iter_mut().max_by_key(|group| peers(group));

            if let Some(group) = largest.filter(|group| peers(group) > 0)
                && !is_placed
                && !earlier.parts.is_empty()
                && !open_kinds.contains(&kind)
            {
                group.push(added);
            }
        }

        new_groups.retain(|group| !group.is_empty());
        match nodes.iter().find(|it| !parts.contains_key(it)) {
            Some(node) if new_groups.len() < 2 => Err(Missing::Node(*node)),
            _ => Ok(new_groups),
        }
    }
}

/// Orders the nodes of a partition so that any first few have each group's share, and include the leader.
fn in_seating_order(groups: &[Vec<NodeId>], cast: &Cast) -> Vec<NodeId> {
    const SCALE: usize = 1 << 16;
    let leads = |node: NodeId| cast.part(node).is_some_and(|it| it.leads);

    let mut ranked = Vec::new();
    for group in groups {
        let mut members = group.clone();
        members.sort_unstable_by_key(|it| (kind_of(*it), !leads(*it), *it));
        for peers in members.chunk_by(|one, next| kind_of(*one) == kind_of(*next)) {
            // The Sainte-Laguë method, except that every group gets one seat first.
            let quotient =
                |seat: usize| if seat == 0 { 0 } else { (2 * seat + 1) * SCALE / peers.len() };
            ranked.extend(
                peers.iter().enumerate().map(|(seat, it)| (quotient(seat), !leads(*it), *it)),
            );
        }
    }
    ranked.sort_unstable();
    ranked.into_iter().map(|(.., node)| node).collect()
}

/// Pairs the nodes of a group with those of the group that it has become, which lists them in the same order.
fn pair_up(own: &[NodeId], other: &[NodeId], parts: &mut Assignment) {
    let mut free = other.to_vec();
    for node in own {
        let is_renamed = |it: &NodeId| own.iter().all(|node| kind_of(*node) != kind_of(*it));
        let index = free.iter().position(|it| kind_of(*it) == kind_of(*node) || is_renamed(it));
        parts.extend(index.map(|index| (*node, free.remove(index))));
    }
}

/// Pairs the inputs of two runs that have had the same actions, apart from settings and skipped actions.
pub(crate) fn paired_inputs<'a>(one: &'a Session, other: &'a Session) -> Vec<[&'a Recorded; 2]> {
    let [ours, theirs] = [one, other].map(|session| {
        session.inputs().filter(|it| !matches!(it.input, Input::Set(..))).collect::<Vec<_>>()
    });
    let is_alike =
        |one: &Recorded, other: &Recorded| discriminant(&one.input) == discriminant(&other.input);

    if ours.len() == theirs.len()
        && ours.iter().zip(&theirs).all(|(one, other)| is_alike(one, other))
    {
        return ours.into_iter().zip(theirs).map(<[_; 2]>::from).collect();
    }

    // One run has skipped an action, so only the time tells which belong together.
    let mut theirs = theirs.into_iter().peekable();
    let partner = |own: &'a Recorded| {
        while theirs.next_if(|it| it.time < own.time).is_some() {}
        Some([own, theirs.next_if(|it| it.time == own.time && is_alike(own, it))?])
    };
    ours.into_iter().filter_map(partner).collect()
}

/// Returns the places in which an input names single nodes.
fn named_nodes(input: &mut Input) -> Vec<&mut NodeId> {
    match input {
        Input::Crash(node)
        | Input::Restart(node)
        | Input::Wipe(node)
        | Input::Pause(node)
        | Input::Resume(node)
        | Input::Slow(node, _)
        | Input::SlowDisk(node, _)
        | Input::Skew(node, _)
        | Input::FireTimer(node, _)
        | Input::Command(node, _)
        | Input::Fault(node, _) => vec![node],
        Input::Cut(from, to) | Input::Heal(from, to) | Input::Link(from, to, _) => vec![from, to],
        Input::Partition(_)
        | Input::HealAll
        | Input::Drop(_)
        | Input::Duplicate(_)
        | Input::Delay(..)
        | Input::Hurry(_)
        | Input::Corrupt(_)
        | Input::Set(..) => Vec::new(),
    }
}

fn with_message(input: Input, id: MsgId) -> Input {
    match input {
        Input::Drop(_) => Input::Drop(id),
        Input::Duplicate(_) => Input::Duplicate(id),
        Input::Delay(_, span) => Input::Delay(id, span),
        Input::Hurry(_) => Input::Hurry(id),
        Input::Corrupt(_) => Input::Corrupt(id),
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use faultline_kit::Definition;

    use super::*;

    static LAB: Lab = Lab {
        commands: &[
            Definition { name: "put KEY VALUE", means: "" },
            Definition { name: "voters SERVERS", means: "" },
        ],
        ..Lab::EMPTY
    };

    fn servers(numbers: &[u8]) -> Vec<NodeId> {
        numbers.iter().map(|it| NodeId::server(*it)).collect()
    }

    #[test]
    fn only_the_nodes_of_a_command_take_new_parts() {
        let command =
            |text| Recast::new(&LAB).command(text, &Cast::cluster(2, 1), &Cast::cluster(2, 2));
        assert_eq!(command("put n1 5").unwrap(), "put n1 5");
        assert_eq!(command("voters n1 n2").unwrap(), "voters n2 n1");
    }

    #[test]
    fn a_minority_stays_a_minority_and_keeps_its_leader() {
        let groups = [servers(&[1, 4]), servers(&[2, 3, 5])];
        let with = |new| Recast::new(&LAB).partition(&groups, &Cast::cluster(5, 4), &new).unwrap();

        assert_eq!(with(Cast::cluster(3, 2)), [servers(&[2]), servers(&[1, 3])]);
        assert_eq!(with(Cast::cluster(7, 7)), [servers(&[1, 7]), servers(&[2, 3, 5, 4, 6])]);
    }
}
