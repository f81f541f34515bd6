//! The actions on a selection that need no form.

use faultline_kit::scene::SceneExt;
use faultline_play::Session;
use faultline_play::explain::names::labels::input_label;
use faultline_sim::stage::StagedRequest;
use faultline_sim::view::{SceneLink, SceneNode};
use faultline_sim::{
    Condition, Input, Latency, LinkSettings, MsgId, NodeId, Ppm, Scene, Span, SpeedChange, tr,
};

use super::Limits;
use super::network::{
    Ways, both_ways, cut_link, heal, is_client, one_way, separate, sides, with_node_moved,
};
use crate::{Selection, join_phrases};

/// Maximum number of a lab's own verbs on a node.
const OWN_VERBS_MAX: usize = 2;
/// The delays of *Slow* and *Delay*, in milliseconds.
const DELAYS_MS: [u64; 13] =
    [10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 60_000, 600_000];

/// An action on the selection.
#[derive(Clone, Debug, PartialEq)]
pub struct Verb {
    /// The text of its button: "Kill".
    pub label: String,
    /// The text for screen readers, which names the selection too: "Kill n2".
    pub name: String,
    /// The inputs to apply, as one action. A task or a frame may forbid them.
    pub inputs: Vec<Input>,
    /// What the verb does or repairs.
    pub kind: VerbKind,
}

/// The verbs that have a key. A repair has the kind of its fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the variants are the names of the verbs")]
pub enum VerbKind {
    Kill,
    Pause,
    Cut,
    Drop,
    Other,
}

/// Returns the verbs of a selection, in the order of their buttons. A repair takes the place of its fault.
pub fn verbs(session: &Session, scene: &Scene, selection: Selection) -> Vec<Verb> {
    let mut list = List { session, scene, verbs: Vec::new() };
    match selection {
        Selection::Nothing => {}
        Selection::Node(id) => scene.node(id).into_iter().for_each(|node| list.add_for_node(node)),
        Selection::Link(a, b) => list.add_for_link(a, b),
        Selection::Message(id) => list.add_for_message(id),
        Selection::Request(request) => list.add_for_request(request),
        Selection::Crack => list.add_for_crack(),
    }
    list.verbs
}

struct List<'a> {
    session: &'a Session,
    scene: &'a Scene,
    verbs: Vec<Verb>,
}

impl List<'_> {
    fn add_for_node(&mut self, node: &SceneNode) {
        use VerbKind::{Kill, Other, Pause};
        let id = node.id;
        let lab = self.session.lab();
        let name = lab.node_in_sentence(id);

        if node.condition == Condition::Down {
            self.add(Kill, tr!("Restart"), tr!("Restart {name}"), Input::Restart(id));
            self.add(Other, tr!("Wipe disk"), tr!("Wipe disk of {name}"), Input::Wipe(id));
        } else {
            self.add(Kill, tr!("Kill"), tr!("Kill {name}"), Input::Crash(id));
            if node.condition == Condition::Paused {
                self.add(Pause, tr!("Resume"), tr!("Resume {name}"), Input::Resume(id));
            } else {
                self.add(
                    Pause,
                    tr!("action on a node" => "Pause"),
                    tr!("Pause {name}"),
                    Input::Pause(id),
                );
            }
        }

        if node.slow > Span::ZERO {
            self.add(
                Other,
                tr!("Restore speed"),
                tr!("Restore speed of {name}"),
                Input::Slow(id, Span::ZERO),
            );
        } else if node.condition != Condition::Down {
            self.add_for_speed(node);
        }
        self.add_for_side_of(id, &name);

        let mut own = self.session.run().verbs(id);
        own.retain(|action| {
            node.condition == Condition::Up
                && self.verbs.iter().all(|it| it.inputs != action.inputs)
        });
        for action in own.into_iter().take(OWN_VERBS_MAX) {
            let label = lab.with_node_names(&action.label);
            self.add_ways(
                Other,
                &label,
                tr!("{label}: {value}", value = name),
                vec![action.inputs],
            );
        }
    }

    /// A server with threads slows to half speed, unless a task allows only the action `slow`.
    fn add_for_speed(&mut self, node: &SceneNode) {
        let lab = self.session.lab();
        let change =
            self.session.run().speed_change(node.id).filter(|_| node.condition == Condition::Up);
        let halve = match change {
            Some(SpeedChange::Restore(repair)) => {
                let name = tr!("Restore speed of {name}", name = lab.node_in_sentence(node.id));
                return self.add(VerbKind::Other, tr!("Restore speed"), name, repair);
            }
            Some(SpeedChange::Repair(repair)) => {
                return self.add(VerbKind::Other, tr!("Repair"), input_label(lab, &repair), repair);
            }
            Some(SpeedChange::Halve(fault)) => Some(fault),
            None => None,
        };

        let ways = halve.into_iter().chain([Input::Slow(node.id, self.delay())]).map(|it| vec![it]);
        let slow = Limits::of(self.session).choose(ways.collect()).remove(0);
        self.add(VerbKind::Other, tr!("verb: make slow" => "Slow"), input_label(lab, &slow), slow);
    }

    fn add_for_side_of(&mut self, id: NodeId, name: &str) {
        let scene = self.scene;
        let sides = sides(scene);
        let Some(own) = sides.iter().position(|side| side.contains(&id)) else { return };
        let move_to =
            |side| separate(scene, &with_node_moved(sides.clone(), id, side), side.map(|_| id));

        if scene.nodes.iter().all(|other| other.id == id || scene.is_severed(id, other.id)) {
            let largest =
                (0..sides.len()).filter(|it| *it != own).max_by_key(|it| sides[*it].len());
            let ways = largest.map(|side| move_to(Some(side))).unwrap_or_default();
            return self.add_ways(VerbKind::Cut, tr!("Reconnect"), tr!("Reconnect {name}"), ways);
        }

        let label = tr!("button that isolates a node" => "Cut off");
        self.add_ways(VerbKind::Cut, label, tr!("Cut off {name}"), move_to(None));
        if sides.len() > 1 && scene.shows_network() {
            let ways = move_to(Some((own + 1) % sides.len()));
            self.add_ways(VerbKind::Other, tr!("Change side"), tr!("Change side of {name}"), ways);
        }
    }

    fn add_for_link(&mut self, a: NodeId, b: NodeId) {
        use VerbKind::{Cut, Other};
        let scene = self.scene;
        let first = self.session.lab().node_name(a);
        let second = self.session.lab().node_name(b);
        let is_own = |link: &SceneLink| {
            a.covers(link.from) && b.covers(link.to) || b.covers(link.from) && a.covers(link.to)
        };

        let label = tr!("action on a link" => "Cut");
        self.add_ways(Cut, label, tr!("Cut link {first} to {second}"), cut_link(scene, a, b));
        self.add_ways(Cut, tr!("Heal"), tr!("Heal link {first} to {second}"), heal(scene, is_own));
        if !scene.is_cut(a, b) && !scene.is_cut(b, a) {
            let there = tr!("Cut only {first} → {second}");
            let back = tr!("Cut only {second} → {first}");
            self.add(Other, &there, there.clone(), Input::Cut(a, b));
            self.add(Other, &back, back.clone(), Input::Cut(b, a));
        }

        let usual = scene.default_link;
        let altered = scene.links.iter().filter(|link| is_own(link)).find_map(|link| link.settings);
        let now = altered.unwrap_or(usual);
        let set = |settings| vec![vec![Input::Link(a, b, settings), Input::Link(b, a, settings)]];
        if now.latency == usual.latency {
            let slow = LinkSettings { latency: Latency::Constant(self.delay()), ..now };
            self.add_ways(
                Other,
                tr!("verb: make slow" => "Slow"),
                tr!("Slow link {first} to {second}"),
                set(slow),
            );
        }
        if now.loss == usual.loss && now.loss < Ppm::percent(30) {
            let lossy = LinkSettings { loss: Ppm::percent(30), ..now };
            self.add_ways(Other, tr!("Lose 30 %"), tr!("Lose 30 %").into(), set(lossy));
        }
        if altered.is_some() {
            self.add_ways(Other, tr!("Reset link"), tr!("Reset link").into(), set(usual));
        }
    }

    fn add_for_message(&mut self, id: MsgId) {
        use VerbKind::{Drop, Other};
        let number = id.0;
        self.add(
            Drop,
            tr!("action on a message" => "Drop"),
            tr!("Drop message {number}"),
            Input::Drop(id),
        );
        if self.scene.is_waiting(id) {
            self.add(Other, tr!("Deliver now"), tr!("Deliver now").into(), Input::Hurry(id));
        } else {
            let delay = Input::Delay(id, self.delay());
            self.add(
                Other,
                tr!("action on a message" => "Delay"),
                input_label(self.session.lab(), &delay),
                delay,
            );
        }

        let label = tr!("action on a message" => "Duplicate");
        self.add(Other, label, tr!("Duplicate message {number}"), Input::Duplicate(id));
    }

    fn add_for_request(&mut self, StagedRequest { node, number, .. }: StagedRequest) {
        let drop = Input::Fault(node, format!("drop {number}"));
        self.add(
            VerbKind::Drop,
            tr!("action on a message" => "Drop"),
            tr!("Drop request {number}"),
            drop,
        );

        let label = tr!("Take 0.5 s longer");
        self.add(
            VerbKind::Other,
            label,
            label.into(),
            Input::Fault(node, format!("delay {number} 500ms")),
        );
    }

    fn add_for_crack(&mut self) {
        let scene = self.scene;
        let sides = sides(scene);
        let side_of = |node| sides.iter().position(|side| side.contains(&node));
        let is_across = |link: &SceneLink| side_of(link.from) != side_of(link.to);
        self.add_ways(
            VerbKind::Cut,
            tr!("Heal"),
            tr!("Heal the split").into(),
            heal(scene, is_across),
        );

        let Some(smallest) = sides.first() else { return };
        let servers = smallest.iter().filter(|it| !is_client(scene, **it));
        let names: Vec<String> = servers.map(|it| self.session.lab().node_name(*it)).collect();
        let nodes = join_phrases(&names.iter().map(String::as_str).collect::<Vec<_>>());

        let others = sides[1..].concat();
        let out = (tr!("One way: only from {nodes}"), smallest, &others);
        let back = (tr!("One way: only to {nodes}"), &others, smallest);
        for (label, from, to) in [out, back] {
            // The direction that is already chosen offers to undo that.
            let (label, ways) = match one_way(scene, from, to) {
                none if none.is_empty() => (tr!("Cut both ways").into(), both_ways(scene, &sides)),
                inputs => (label, vec![inputs]),
            };
            self.add_ways(VerbKind::Other, &label, label.clone(), ways);
        }
    }

    /// Returns the shortest round delay that exceeds the lab's timeout.
    fn delay(&self) -> Span {
        let timeout = self.session.run().timeout();
        let [shorter @ .., longest] = DELAYS_MS.map(Span::from_ms);
        shorter.into_iter().find(|delay| *delay > timeout).unwrap_or(longest)
    }

    fn add(&mut self, kind: VerbKind, label: &str, name: String, input: Input) {
        self.add_ways(kind, label, name, vec![vec![input]]);
    }

    fn add_ways(&mut self, kind: VerbKind, label: &str, name: String, ways: Ways) {
        let inputs = Limits::of(self.session).choose(ways);
        if !inputs.is_empty() {
            self.verbs.push(Verb { label: label.into(), name, inputs, kind });
        }
    }
}
