//! Targeted attack moves. Their values are round numbers, and they aim at the node that took the latest notable step.
//!
//! Deep flaws need a fault in a narrow window, such as a crash between a commit and its announcement. The plain
//! [`Adversary`](super::Adversary) picks nodes and times independently, and so rarely hits such a window.

use faultline_kit::{Definition, Lab, Placeholder};
use faultline_sim::rng::Rng;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Input, Latency, Look, NodeId, Ppm, Scene, Span};

use super::adversary::live_params;
use super::monitored_run::MonitoredRun;
use super::weaken::round_numbers;

/// The actions of one move.
pub(super) enum AttackMove {
    /// Apply all of these inputs at once.
    ApplyAll(Vec<Input>),
    /// Apply the first of these inputs that the run accepts. The number says how many times to do so.
    ApplyFirstAccepted(Vec<Input>, u64),
}

#[derive(Clone, Copy)]
pub(super) enum Tactic {
    /// Cut the node off from the network, perhaps together with a few other nodes.
    Isolate,
    CrashOrPause,
    /// Crash nodes and restart them at once. If the search allows wipes, their disks are wiped before the restart.
    CrashAndRestart,
    Repair,
    /// Lose some of the messages that the node has sent.
    DropMessages,
    /// Delay one of the node's messages, and perhaps crash the node.
    DelayMessage,
    /// Make the node or one of its links slow or lossy.
    Degrade,
    FireTimer,
    Command,
    Fault,
    SetParam,
}

/// All tactics with their relative weights.
pub(super) const TACTIC_WEIGHTS: [(Tactic, usize); 11] = [
    (Tactic::Isolate, 4),
    (Tactic::CrashOrPause, 3),
    (Tactic::CrashAndRestart, 2),
    (Tactic::Repair, 3),
    (Tactic::DropMessages, 2),
    (Tactic::DelayMessage, 2),
    (Tactic::Degrade, 1),
    (Tactic::FireTimer, 3),
    (Tactic::Command, 6),
    (Tactic::Fault, 4),
    (Tactic::SetParam, 1),
];

/// Returns a random element, or `None` if there is none.
pub(super) fn pick_random<'a, T>(rng: &mut Rng, from: &'a [T]) -> Option<&'a T> {
    from.get(rng.below(from.len() as u64) as usize)
}

/// Returns one of a fixed list of choices.
pub(super) fn random_one_of<T: Copy, const N: usize>(rng: &mut Rng, choices: [T; N]) -> T {
    choices[rng.below(N as u64) as usize]
}

impl Tactic {
    /// Chooses a move for the current state.
    pub(crate) fn choose_move(
        self,
        monitored: &MonitoredRun,
        scene: &Scene,
        rng: &mut Rng,
    ) -> Option<AttackMove> {
        let lab = monitored.trace.setup.lab();
        let any = pick_random(rng, &scene.nodes)?;
        let leader = lab.selectors().next().and_then(|selector| monitored.run.selected(selector));
        let node = random_one_of(
            rng,
            [monitored.last_notable_node, monitored.last_notable_node, leader, None],
        )
        .unwrap_or(any.id);

        let sent = || {
            scene
                .messages
                .iter()
                .map(|flight| &flight.message)
                .filter(move |message| message.from == node)
        };

        Some(AttackMove::ApplyAll(match self {
            Tactic::Isolate => vec![partition_isolating(node, scene, rng)],
            Tactic::CrashOrPause => {
                vec![if rng.below(4) == 0 { Input::Pause(node) } else { Input::Crash(node) }]
            }
            Tactic::CrashAndRestart => crash_and_restart(node, scene, rng),
            Tactic::Repair if rng.below(2) == 0 => monitored.pending_repairs.clone(),
            Tactic::Repair => vec![pick_random(rng, &monitored.pending_repairs)?.clone()],
            Tactic::DropMessages => {
                sent().filter(|_| rng.below(3) > 0).take(8).map(|it| Input::Drop(it.id)).collect()
            }
            Tactic::DelayMessage => {
                let message = *pick_random(rng, &sent().collect::<Vec<_>>())?;
                let then = (rng.below(2) == 0).then_some(Input::Crash(node));
                [Input::Delay(message.id, random_span(rng))].into_iter().chain(then).collect()
            }
            Tactic::Degrade => vec![degrade(node, any.id, scene, rng)],
            Tactic::FireTimer => {
                let fire = Input::FireTimer(any.id, pick_random(rng, &any.timers)?.name.clone());
                vec![fire; random_one_of(rng, [1, 1, 2])]
            }
            Tactic::Command | Tactic::Fault => {
                return self.command_or_fault(lab, [node, any.id], scene, rng);
            }
            Tactic::SetParam => vec![set_random_param(lab, rng)?],
        }))
    }

    /// Chooses one of the lab's commands or faults. The `preferred` nodes are offered it before the other servers.
    fn command_or_fault(
        self,
        lab: &Lab,
        preferred: [NodeId; 2],
        scene: &Scene,
        rng: &mut Rng,
    ) -> Option<AttackMove> {
        let (forms, input): (_, fn(NodeId, String) -> Input) = match self {
            Tactic::Command => (lab.commands, Input::Command),
            _ => (lab.faults, Input::Fault),
        };
        let form = pick_random(rng, forms)?;
        let words = fill_placeholders(form, scene, rng);

        // Prefer clients: servers may accept commands too, but only the replies to clients are checked.
        let clients: Vec<&SceneNode> =
            scene.nodes.iter().filter(|it| it.view.look == Look::Client).collect();
        let client = pick_random(rng, &clients)
            .map(|it| it.id)
            .filter(|_| matches!(self, Tactic::Command) && rng.below(4) > 0);
        let nodes =
            client.into_iter().chain(preferred).chain(scene.nodes.iter().map(|node| node.id));

        let times = if matches!(self, Tactic::Command) {
            random_one_of(rng, [1, 1, 1, 1, 2, 6])
        } else {
            1
        };

        Some(AttackMove::ApplyFirstAccepted(
            nodes.map(|node| input(node, words.clone())).collect(),
            times,
        ))
    }
}

/// Crashes, wipes and restarts `node`, and sometimes other nodes of its kind.
fn crash_and_restart(node: NodeId, scene: &Scene, rng: &mut Rng) -> Vec<Input> {
    let others = random_one_of(rng, [0, 0, 0, 60]);
    let is_hit = |other: &&SceneNode| {
        other.id == node || other.id.letter() == node.letter() && rng.below(100) < others
    };
    let bounce = |it: &SceneNode| [Input::Crash(it.id), Input::Wipe(it.id), Input::Restart(it.id)];
    scene.nodes.iter().filter(is_hit).flat_map(bounce).collect()
}

/// Slows `node` down, or makes its link to `peer` slow or lossy.
fn degrade(node: NodeId, peer: NodeId, scene: &Scene, rng: &mut Rng) -> Input {
    let mut link = scene.default_link;
    match rng.below(3) {
        0 => link.loss = Ppm::percent(random_one_of(rng, [10, 20, 50, 80])),
        1 => link.latency = Latency::Constant(random_span(rng)),
        _ => return Input::Slow(node, random_span(rng)),
    }
    Input::Link(node, peer, link)
}

fn partition_isolating(node: NodeId, scene: &Scene, rng: &mut Rng) -> Input {
    let servers = random_one_of(rng, [0, 0, 25, 40]);
    let clients = random_one_of(rng, [0, 50]);
    let (near, far): (Vec<&SceneNode>, Vec<&SceneNode>) = scene.nodes.iter().partition(|other| {
        other.id == node
            || rng.below(100) < if other.view.look == Look::Client { clients } else { servers }
    });
    Input::Partition([near, far].map(|side| side.iter().map(|node| node.id).collect()).into())
}

fn random_span(rng: &mut Rng) -> Span {
    Placeholder::round_span(&mut |n| rng.below(n))
}

/// Sets a live parameter to a round value within a factor of ten of its default.
fn set_random_param(lab: &'static Lab, rng: &mut Rng) -> Option<Input> {
    let param = *pick_random(rng, &live_params(lab).collect::<Vec<_>>())?;
    let (least, greatest) = param.range;
    let is_near = |value: &u64| {
        param.default == 0 || (param.default / 10..=param.default * 10).contains(value)
    };

    let values: Vec<u64> = match param.choices {
        [] => round_numbers()
            .skip_while(|value| *value < least)
            .take_while(|value| *value <= greatest)
            .filter(is_near)
            .collect(),
        _ => (least..=greatest).collect(),
    };

    Some(Input::Set(param.name.into(), *pick_random(rng, &values)?))
}

/// Replaces the placeholders of a command or a fault with random values.
fn fill_placeholders(form: &Definition, scene: &Scene, rng: &mut Rng) -> String {
    let is_server =
        |node: &&SceneNode| node.view.look != Look::Client && node.condition != Condition::Down;
    let servers: Vec<NodeId> = scene.nodes.iter().filter(is_server).map(|node| node.id).collect();
    Placeholder::fill(form, &mut |it| it.round_value(&servers, &mut |n| rng.below(n)))
}
