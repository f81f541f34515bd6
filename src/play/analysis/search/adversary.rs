//! The adversary: a random fault injector that inspects the scene and picks a plausible action.
//!
//! Each adversary uses only a random subset of the action kinds. An adversary that uses every kind undoes its own
//! faults too soon. A set of specialized adversaries therefore finds more failures (swarm testing, Groce et al. 2012).

use faultline_kit::{Definition, Lab, Param, Placeholder, Run, Setup};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::view::{DeliveryOutcome, SceneNode};
use faultline_sim::{Condition, Input, Latency, Look, NodeId, Ppm, Scene, Span};

use super::Attack;

/// Chooses the faults of an attack from a seed.
pub struct Adversary {
    lab: &'static Lab,
    seed: u64,
    random_draws: u64,
    attack: Attack,
    /// The action kinds that this adversary uses. Each kind appears as many times as its weight.
    weighted_kinds: Vec<ActionKind>,
    /// The nodes into which this adversary has injected a lab-specific fault.
    faulty_nodes: Vec<NodeId>,
    faulty_nodes_max: usize,
    /// Whether faults in clients are excluded. A broken client is not a failure of the system.
    pub spares_clients: bool,
    /// A planned follow-up action and its delay.
    follow_up: Option<(Span, Input)>,
}

/// A kind of action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ActionKind {
    /// Crash, pause, restart, resume or wipe a node.
    NodeCondition,
    /// Crash a node and restart it at once.
    CrashAndRestart,
    Cut,
    Partition,
    HealAll,
    Message,
    Link,
    /// Fire a timer, and often the same timer on another node too, to provoke a race.
    Timer,
    Skew,
    Slow,
    SlowDisk,
    Command,
    /// Inject a lab-specific fault.
    Fault,
    /// Change a live parameter.
    SetParam,
}

/// All action kinds with their relative weights.
const ACTION_KIND_WEIGHTS: [(ActionKind, usize); 14] = [
    (ActionKind::NodeCondition, 5),
    (ActionKind::CrashAndRestart, 2),
    (ActionKind::Cut, 2),
    (ActionKind::Partition, 2),
    (ActionKind::HealAll, 2),
    (ActionKind::Message, 6),
    (ActionKind::Link, 1),
    (ActionKind::Timer, 3),
    (ActionKind::Skew, 1),
    (ActionKind::Slow, 1),
    (ActionKind::SlowDisk, 1),
    (ActionKind::Command, 2),
    (ActionKind::Fault, 2),
    (ActionKind::SetParam, 1),
];

impl Adversary {
    /// Creates an adversary. One adversary in three uses every action kind. The other adversaries use about half of the
    /// kinds.
    pub fn new(setup: &Setup, seed: u64, attack: Attack) -> Adversary {
        let lab = setup.lab();
        let faulty_nodes_max = (lab.liars_max)(setup);
        let mut new = Adversary {
            lab,
            seed,
            random_draws: 0,
            attack,
            weighted_kinds: Vec::new(),
            faulty_nodes: Vec::new(),
            faulty_nodes_max,
            spares_clients: false,
            follow_up: None,
        };

        let all = new.random_below(3) == 0;
        for (kind, times) in ACTION_KIND_WEIGHTS {
            if new.random_below(2) == 0 || all {
                new.weighted_kinds.extend(std::iter::repeat_n(kind, times));
            }
        }
        new
    }

    /// Returns whether a follow-up action is already planned.
    pub(crate) fn has_follow_up(&self) -> bool {
        self.follow_up.is_some()
    }

    /// Draws a number below `n`.
    pub fn random_below(&mut self, n: u64) -> u64 {
        self.random_draws += 1;
        Rng::new(self.seed, Purpose::Outside(1), self.random_draws).below(n)
    }

    fn pick<'a, T>(&mut self, from: &'a [T]) -> Option<&'a T> {
        let index = self.random_below(from.len() as u64);
        from.get(index as usize)
    }

    /// Returns a random duration of at most `up_to`, distributed over several orders of magnitude.
    fn random_span(&mut self, up_to: Span) -> Span {
        let scale = [1, 4, 20, 100][self.random_below(4) as usize];
        Span(1 + self.random_below(up_to.0 / scale))
    }

    /// Returns a random delay of at most 1 ms.
    fn short_delay(&mut self) -> Span {
        Span(1 + self.random_below(1_000))
    }

    /// Returns the time until the next move.
    pub fn next_delay(&mut self) -> Span {
        if let Some((pause, _)) = self.follow_up {
            return pause;
        }
        Span(1 + self.random_below(2 * self.attack.pace.0))
    }

    /// Picks an action that is usually, but not always, valid in the current state.
    pub fn choose_action(&mut self, run: &dyn Run) -> Option<Input> {
        let scene = run.outline_with_messages();
        let input = self.choose_action_in_scene(run, &scene)?;
        if self.spares_clients { without_client_faults(input, &scene) } else { Some(input) }
    }

    /// Like [`choose_action`](Adversary::choose_action), for a scene that the caller has already built. This method
    /// ignores `spares_clients`.
    pub(crate) fn choose_action_in_scene(&mut self, run: &dyn Run, scene: &Scene) -> Option<Input> {
        self.draw_action(run, scene).filter(|input| match input {
            Input::Command(_, words) | Input::Fault(_, words) => !words.is_empty(),
            _ => true,
        })
    }

    fn draw_action(&mut self, run: &dyn Run, scene: &Scene) -> Option<Input> {
        match self.follow_up.take() {
            Some((_, Input::Command(recipient, words))) => {
                self.plan_follow_up(recipient, scene);
                return Some(Input::Command(recipient, words));
            }
            Some((_, decided)) => return Some(decided),
            None => {}
        }

        let node = self.pick(&scene.nodes)?;
        let other = self.pick(&scene.nodes)?.id;
        let id = node.id;
        let index = self.random_below(self.weighted_kinds.len() as u64);
        Some(match self.weighted_kinds.get(index as usize)? {
            ActionKind::NodeCondition => self.change_node_condition(node),
            ActionKind::CrashAndRestart => {
                self.follow_up = Some((self.short_delay(), Input::Restart(id)));
                Input::Crash(id)
            }
            ActionKind::Cut => cut_or_heal(scene, id, other),
            ActionKind::Partition => self.random_partition(scene),
            ActionKind::HealAll => Input::HealAll,
            ActionKind::Message => self.random_message_fault(scene)?,
            ActionKind::Link => self.random_link_fault(scene, id, other),
            ActionKind::Timer => {
                let timer = self.pick(&node.timers)?.name.clone();
                if self.random_below(2) == 0 {
                    self.follow_up =
                        Some((self.short_delay(), Input::FireTimer(other, timer.clone())));
                }
                Input::FireTimer(id, timer)
            }
            ActionKind::Skew => Input::Skew(id, self.random_below(400_001) as i32 - 200_000),
            ActionKind::Slow => Input::Slow(id, self.toggle_slowdown(node.slow)),
            ActionKind::SlowDisk => Input::SlowDisk(id, self.toggle_slowdown(node.slow_disk)),
            ActionKind::Command => {
                // Favour the leader, because other nodes only forward or reject commands.
                let first = self.lab.selectors().next().and_then(|first| run.selected(first));
                let recipient = first.filter(|_| self.random_below(2) == 0).unwrap_or(id);
                let words = self.random_command_or_fault(self.lab.commands, scene)?;
                self.plan_follow_up(recipient, scene);
                Input::Command(recipient, words)
            }
            ActionKind::Fault => Input::Fault(
                self.pick_faulty_node(id)?,
                self.random_command_or_fault(self.lab.faults, scene)?,
            ),
            ActionKind::SetParam => self.set_random_param()?,
        })
    }

    /// Picks the target of a lab-specific fault. The target is normally `id`. If a fault in `id` would exceed the
    /// number of faulty nodes that the lab tolerates, the target is a node that is already faulty. Returns `None` if
    /// the lab tolerates no faulty nodes.
    fn pick_faulty_node(&mut self, id: NodeId) -> Option<NodeId> {
        if id.is_client() || self.faulty_nodes.contains(&id) {
            return Some(id);
        }
        if self.faulty_nodes.len() == self.faulty_nodes_max {
            return self.faulty_nodes.first().copied();
        }
        self.faulty_nodes.push(id);
        Some(id)
    }

    /// Plans a follow-up command half of the time, so that commands overlap.
    fn plan_follow_up(&mut self, recipient: NodeId, scene: &Scene) {
        if self.random_below(2) == 0
            && let Some(words) = self.random_command_or_fault(self.lab.commands, scene)
        {
            self.follow_up =
                Some((self.random_span(Span::from_ms(200)), Input::Command(recipient, words)));
        }
    }

    /// Sets a live parameter to a value between half and twice its default. If the default is 0, picks any value in the
    /// parameter's range.
    fn set_random_param(&mut self) -> Option<Input> {
        let live: Vec<&Param> = live_params(self.lab).collect();
        let param = *self.pick(&live)?;
        let (least, greatest) = param.range;
        let usual = param.default;
        let value = match param.choices {
            [] if usual == 0 => least + self.random_below(greatest - least + 1),
            [] => usual / 2 + self.random_below(usual * 3 / 2 + 1),
            choices => least + self.random_below(choices.len() as u64),
        };
        Some(Input::Set(param.name.into(), value.clamp(least, greatest)))
    }

    /// Crashes or pauses `node` if it is running. If it is down or paused, usually restarts or resumes it, so that the
    /// system can still make progress.
    fn change_node_condition(&mut self, node: &SceneNode) -> Input {
        let id = node.id;
        match (node.condition, self.random_below(4)) {
            // Wiping a client is always allowed, because no protocol relies on a client's disk.
            (Condition::Down, 0) if self.attack.wipe || id.is_client() => Input::Wipe(id),
            (Condition::Down, _) => Input::Restart(id),
            (Condition::Paused, 0) | (Condition::Up, 1..) => Input::Crash(id),
            (Condition::Paused, _) => Input::Resume(id),
            (Condition::Up, 0) => Input::Pause(id),
        }
    }

    fn random_partition(&mut self, scene: &Scene) -> Input {
        let mut groups = vec![Vec::new(), Vec::new()];
        for node in &scene.nodes {
            match self.random_below(5) {
                0..=1 => groups[0].push(node.id),
                2..=3 => groups[1].push(node.id),
                _ => {}
            }
        }
        Input::Partition(groups)
    }

    fn random_message_fault(&mut self, scene: &Scene) -> Option<Input> {
        let flight = self.pick(&scene.messages)?;
        if flight.fate == DeliveryOutcome::Waiting {
            return None;
        }

        let id = flight.message.id;
        Some(match self.random_below(6) {
            0..=1 => Input::Drop(id),
            2 => Input::Duplicate(id),
            3 => Input::Corrupt(id),
            4 => Input::Hurry(id),
            _ => Input::Delay(id, self.random_span(Span::from_ms(800))),
        })
    }

    fn random_link_fault(&mut self, scene: &Scene, from: NodeId, to: NodeId) -> Input {
        let mut settings = scene.default_link;
        match self.random_below(4) {
            0 => settings.loss = Ppm::percent(self.random_below(60) as u32),
            1 => settings.duplication = Ppm::percent(self.random_below(60) as u32),
            2 => settings.corruption = Ppm::percent(self.random_below(30) as u32),
            _ => settings.latency = Latency::Constant(self.random_span(Span::from_ms(300))),
        }
        Input::Link(from, to, settings)
    }

    fn toggle_slowdown(&mut self, now: Span) -> Span {
        if now > Span::ZERO { Span::ZERO } else { self.random_span(Span::from_ms(60)) }
    }

    /// Picks one of `forms` and fills its placeholders with random values. The text is empty if a placeholder has no
    /// arbitrary value: such an action uses up its turn, and is then dropped.
    fn random_command_or_fault(&mut self, forms: &[Definition], scene: &Scene) -> Option<String> {
        // Skip forms that need a request id, which cannot be guessed.
        let forms: Vec<&Definition> = forms.iter().filter(|form| !form.needs_request()).collect();
        let form = *self.pick(&forms)?;
        let servers = scene.nodes.iter().filter(|node| node.id.is_member()).count() as u64;
        let mut is_complete = true;
        let words = Placeholder::fill(form, &mut |placeholder| {
            let value = placeholder.arbitrary_value(servers, &mut |n| self.random_below(n));
            is_complete &= value.is_some();
            value.unwrap_or_default()
        });
        Some(if is_complete { words } else { String::new() })
    }
}

/// Returns the parameters that may change while the lab runs.
pub(super) fn live_params(lab: &'static Lab) -> impl Iterator<Item = &'static Param> {
    lab.params
        .iter()
        .filter(|param| param.live && !param.is_network_switch() && **param != faultline_kit::QUIET)
}

fn cut_or_heal(scene: &Scene, from: NodeId, to: NodeId) -> Input {
    let is_cut = scene.links.iter().any(|link| link.cut && (link.from, link.to) == (from, to));
    if is_cut { Input::Heal(from, to) } else { Input::Cut(from, to) }
}

/// Filters out actions that harm a client. Commands are kept, and clients are removed from partitions.
pub(super) fn without_client_faults(input: Input, scene: &Scene) -> Option<Input> {
    let is_user = |id: &NodeId| {
        scene.nodes.iter().any(|node| node.id == *id && node.view.look == Look::Client)
    };
    let spares = match &input {
        Input::Command(..) => true,
        Input::Cut(from, to) | Input::Heal(from, to) | Input::Link(from, to, _) => {
            !is_user(from) && !is_user(to)
        }
        Input::Partition(groups) => {
            let mut groups = groups.clone();
            groups.iter_mut().for_each(|group| group.retain(|id| !is_user(id)));
            return Some(Input::Partition(groups));
        }
        _ => !input.node().is_some_and(|id| is_user(&id)),
    };
    spares.then_some(input)
}
