//! The world: a queue of events, the nodes that handle them, and the links between the nodes.
//!
//! | file | contents |
//! |---|---|
//! | `core.rs` | the protocol-independent state, and the event loop |
//! | `nodes.rs` | the protocol-specific state: nodes, disks, timer kinds and message contents |
//! | `queue.rs`, `agenda.rs` | the event queue, and the priority queue inside it |
//! | `flights.rs` | the messages in flight |
//! | `changes.rs` | comparing a node's views before and after a step |
//! | `links.rs` | sending messages, and drawing their outcomes |
//! | `manual.rs` | making messages and timers wait for the learner |
//! | `suspicion.rs` | checking suspicions, and finding their causes |
//! | `tracing.rs` | following requests, and finding the faults in their way |
//! | `lab_faults.rs` | lab-specific faults |
//! | `check.rs`, `inputs.rs` | validating and applying external inputs |
//! | `groups.rs` | inputs that name a group of replicas |
//! | `scene.rs` | the visible state as plain data |

mod agenda;
mod changes;
mod check;
mod core;
mod flights;
mod groups;
mod inputs;
mod lab_faults;
mod links;
mod manual;
mod nodes;
mod queue;
mod scene;
mod suspicion;
mod tracing;

pub(crate) use self::core::LinkOverride;
use super::decision::Decision;
use super::faults::{Findings, Ledger};
use super::id::{MsgId, NodeId, StepIndex};
use super::input::{Input, InputError};
use super::network::LinkSettings;
use super::protocol::{Protocol, Roster};
use super::requests::RequestLog;
use super::spec::{Service, Violation};
use super::time::{Span, Time};
use super::trace::{Digest, Step};
use super::view::{Condition, Scene};
use crate::practice::Viewpoint;

pub(crate) use self::core::Core;
pub use flights::{Flight, FlightKey};
use nodes::ProtocolNodes;

/// Maximum number of messages in flight. Further messages are lost, and reported as an overflow.
pub(crate) const IN_FLIGHT_MAX: usize = 65_536;

/// The complete state of a simulated distributed system.
#[derive(Clone)]
pub struct World<P: Protocol> {
    pub(crate) core: Core,
    nodes: ProtocolNodes<P>,
}

/// A summary of the last step, for a [`Spec`](super::Spec) to inspect.
#[derive(Debug, Default)]
pub struct LastStep {
    /// The step's position in the run, starting at 0.
    pub index: StepIndex,
    /// The time at which the step happened.
    pub time: Time,
    /// The node that handled the event, or that the input targeted.
    pub node: Option<NodeId>,
    /// The kind of event or input that triggered the step.
    pub happening: StepKind,
    /// The indices of the messages that the step sent.
    sent: Vec<u32>,
}

/// The trigger of the last step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StepKind {
    /// A node started or restarted.
    Start,
    /// A message was delivered.
    Deliver {
        /// The sender.
        from: NodeId,
        /// The delivered message.
        msg: MsgId,
    },
    /// A timer expired, or was fired by an input.
    Timer,
    /// A node handled a command or a lab-specific fault.
    Asked,
    /// An input was applied without calling a node, such as a crash or a cut.
    #[default]
    Disturbed,
    /// A message ended its flight without being delivered.
    Undelivered,
    /// An event reached a paused node and is waiting there.
    Held,
}

impl<P: Protocol> World<P> {
    /// Creates a world in which every node starts at time zero, in roster order.
    pub fn new(
        seed: u64,
        roster: Roster,
        config: P::Config,
        default_link: LinkSettings,
    ) -> World<P> {
        let nodes = ProtocolNodes::new(roster.ids().len(), config);
        let mut core = Core::new(seed, roster, default_link);
        core.switch_network(&nodes);
        World { core, nodes }
    }

    /// Records `warning`, which explains why the initial settings cannot work. If there is a warning, the settings are
    /// shown as a fault that is present from the start.
    pub fn with_config_warning(mut self, warning: Option<crate::Phrase>) -> World<P> {
        if let Some(what) = warning {
            self.core.ledger.record_config_warning(what);
        }
        self
    }

    /// Declares the initial value of each parameter, so that an input that changes nothing is never blamed.
    pub fn declare_settings(&mut self, settings: Vec<(&'static str, u64)>) {
        self.core.ledger.declare_settings(settings);
    }

    /// Sets the name of the problem that this setup causes by itself, without any injected fault.
    pub fn set_weakness(&mut self, weakness: &'static str) {
        self.core.ledger.set_weakness(weakness);
    }

    /// Returns the settings of all links that have not been altered.
    pub fn default_link(&self) -> LinkSettings {
        self.core.default_link
    }

    /// Returns the median time on the network for a request and its reply.
    pub fn round_trip(&self, one: NodeId, other: NodeId) -> Span {
        let trip = |from, to| self.link_settings(from, to).latency.median();
        trip(one, other) + trip(other, one)
    }

    /// Returns the settings of the link from `from` to `to`.
    pub fn link_settings(&self, from: NodeId, to: NodeId) -> LinkSettings {
        let slots = self.core.roster.slot(from).zip(self.core.roster.slot(to));
        slots.map_or(self.default_link(), |(from, to)| self.core.link_settings(from, to).0)
    }

    /// Returns the settings of each link that has been altered.
    pub fn altered_links(&self) -> impl Iterator<Item = LinkSettings> {
        self.core.link_overrides.iter().map(|altered| altered.settings)
    }

    /// Returns whether the network is [manual](crate::manual).
    pub fn is_network_manual(&self) -> bool {
        self.core.is_manual
    }

    /// Returns the current simulated time.
    pub fn now(&self) -> Time {
        self.core.now
    }

    /// Returns the seed from which all random streams derive.
    pub fn seed(&self) -> u64 {
        self.core.seed
    }

    /// Returns the current configuration, including parameters changed during the run.
    pub fn config(&self) -> &P::Config {
        &self.nodes.config
    }

    /// Returns the list of nodes.
    pub fn roster(&self) -> &Roster {
        &self.core.roster
    }

    /// Returns the index that the next step will have.
    pub fn next_step(&self) -> StepIndex {
        self.core.next_step
    }

    /// Returns the time of the next event, if any.
    pub fn next_at(&self) -> Option<Time> {
        self.core.queue.peek().map(|event| event.time)
    }

    /// Returns the next message or timer as its node will see it.
    pub fn next_viewpoint(&self) -> Option<Viewpoint<'_, P>> {
        let event = self.core.queue.peek()?;
        let (slot, message, timer) = match event.kind {
            queue::EventKind::Start(_) => return None,
            queue::EventKind::Timer(slot) => {
                let slot = usize::from(slot);
                let index =
                    self.core.slots[slot].timers.iter().position(|it| it.seq == event.seq)?;
                (slot, None, Some(self.nodes.slots[slot].timers[index]))
            }
            queue::EventKind::Deliver(index) => {
                let flight = self.core.flights.get(index)?;
                (
                    flight.slots().1,
                    Some((flight.from, self.nodes.messages[index as usize].as_ref()?)),
                    None,
                )
            }
        };

        let me = self.core.slots[slot].id;
        let now = self.core.slots[slot].clock.local_time(event.time);
        Some(Viewpoint { me, node: self.node(me)?, now, config: self.config(), message, timer })
    }

    /// Returns a summary of the last step.
    pub fn last(&self) -> &LastStep {
        &self.core.last_step
    }

    /// Returns the rules that fired in the last step, in order.
    pub fn fired(&self) -> impl Iterator<Item = P::Rule> {
        self.nodes.effects.fired_rules.iter().copied()
    }

    /// Like [`fired`](Self::fired), with the reasons and their arguments.
    pub fn decisions(&self, audience: crate::Audience) -> Vec<Decision> {
        let is_anonymous = matches!(audience, crate::Audience::Crowd(_));
        let decision = |rule: P::Rule| Decision {
            rule: rule.into(),
            reason: "",
            arguments: Vec::new(),
            requests: Vec::new(),
            origin: None,
        };
        let mut decisions: Vec<Decision> = self.fired().map(decision).collect();
        for detail in &self.nodes.effects.details {
            decisions[detail.firing].reason = detail.reason;
            decisions[detail.firing].origin =
                Some(detail.origin).filter(|it| is_anonymous && *it != tracing::NO_ORIGIN);
            decisions[detail.firing].arguments.clone_from(&detail.arguments);
        }
        for &(firing, request) in &self.nodes.effects.requests {
            decisions[firing].requests.push(request);
        }
        decisions
    }

    /// Returns the line of source code that decided each rule of the last step, if that step was recorded with its text.
    pub fn deciding_lines(&self) -> &[&'static std::panic::Location<'static>] {
        &self.nodes.effects.deciding_lines
    }

    /// Like [`deciding_lines`](Self::deciding_lines), but returns the lines that reported the decisions.
    pub fn firing_lines(&self) -> &[&'static std::panic::Location<'static>] {
        &self.nodes.effects.firing_lines
    }

    /// Returns the messages that the last step sent, with their content. Duplicates made by the network are excluded.
    pub fn last_sent(&self) -> impl Iterator<Item = (&Flight, &P::Msg)> {
        self.core.last_step.sent.iter().filter_map(|&index| {
            let flight = self.core.flights.get(index).filter(|flight| flight.copy_of.is_none())?;
            Some((flight, self.nodes.messages[index as usize].as_ref()?))
        })
    }

    /// Returns the number of messages sent so far, including duplicates.
    pub fn messages_sent(&self) -> u64 {
        self.core.next_msg_id - 1
    }

    /// Returns the number of messages that are in flight or waiting at a paused node.
    pub fn in_flight(&self) -> usize {
        self.core.flights.len()
    }

    /// Returns all messages that are in flight or waiting at a paused node, with their content.
    pub fn flights(&self) -> impl Iterator<Item = (&Flight, &P::Msg)> {
        let content = |index: u32| self.nodes.messages[index as usize].as_ref();
        self.core.flights.iter().filter_map(move |(index, flight)| Some((flight, content(index)?)))
    }

    /// Returns a message, if it is still in flight or waiting at a paused node.
    pub fn flight(&self, key: FlightKey) -> Option<&Flight> {
        self.core.flights.get(key.index).filter(|flight| flight.id == key.id)
    }

    /// Returns a message's arrival time, including any time that the message waits for a busy receiver.
    pub fn arrival(&self, flight: &Flight) -> Time {
        self.core.arrival_time(flight)
    }

    /// Returns the ledger of all faults in this run.
    pub fn ledger(&self) -> &Ledger {
        &self.core.ledger
    }

    /// Returns the digest of everything that has happened.
    pub fn digest(&self) -> &Digest {
        &self.core.digest
    }

    /// Returns every node that has ever started, with its condition and its state. A crashed node has its state from
    /// before the crash.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, Condition, &P)> {
        let slots = self.core.slots.iter().zip(&self.nodes.slots);
        slots.filter_map(|(slot, own)| Some((slot.id, slot.condition, own.node.as_ref()?)))
    }

    /// Returns the nodes that are up or paused.
    pub fn living(&self) -> impl Iterator<Item = (NodeId, &P)> {
        self.nodes()
            .filter(|(_, condition, _)| *condition != Condition::Down)
            .map(|(id, _, node)| (id, node))
    }

    /// Returns a node's state, or `None` if it is down, has not started yet, or does not exist.
    pub fn node(&self, id: NodeId) -> Option<&P> {
        let slot = self.core.roster.slot(id)?;
        let is_down = self.core.slots[slot].condition == Condition::Down;
        if is_down { None } else { self.nodes.slots[slot].node.as_ref() }
    }

    /// Returns a node's saved state, or `None` if the node does not exist.
    #[inline(always)]
    pub fn durable(&self, id: NodeId) -> Option<&P::Durable> {
        Some(&self.nodes.slots[self.core.roster.slot(id)?].durable)
    }

    /// Returns whether a node is up, paused or down, or `None` if it does not exist.
    pub fn condition(&self, id: NodeId) -> Option<Condition> {
        self.core.condition(id)
    }

    /// Returns the node that has been down the longest, if any.
    pub fn longest_down(&self) -> Option<NodeId> {
        self.core.longest_down()
    }

    /// Returns the time on a node's clock, which may drift, or `None` if the node does not exist.
    pub fn clock(&self, id: NodeId) -> Option<Time> {
        let slot = self.core.roster.slot(id)?;
        Some(self.core.slots[slot].clock.local_time(self.core.now))
    }

    /// Returns whether `from` can reach `to`: both are up, and the link is not cut.
    pub fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        self.core.can_reach(from, to)
    }

    /// Returns a node's pending timers. There are none if the node is down or does not exist.
    pub fn timers(&self, id: NodeId) -> impl Iterator<Item = P::Timer> {
        let slot = self.core.roster.slot(id).map(|slot| &self.nodes.slots[slot]);
        slot.into_iter().flat_map(|slot| slot.timers.iter().copied())
    }

    /// Returns whether a node handles events without delay: it is up, not slow, and not busy.
    pub fn is_prompt(&self, id: NodeId) -> bool {
        self.core.roster.slot(id).is_some_and(|slot| self.core.responds_without_delay(slot))
    }

    /// Returns the time that a slowed node takes for each event, or zero.
    pub fn processing_delay(&self, id: NodeId) -> Span {
        self.core.roster.slot(id).map_or(Span::ZERO, |slot| self.core.slots[slot].processing_delay)
    }

    /// Returns the time that a node's slowed disk takes for each write, or zero.
    pub fn disk_delay(&self, id: NodeId) -> Span {
        self.core.roster.slot(id).map_or(Span::ZERO, |slot| self.core.slots[slot].disk_delay)
    }

    /// Returns whether the world has no generic fault other than crashes: no link is cut or altered, no node is paused,
    /// slow or busy, no clock is skewed, and the network is not manual.
    pub fn is_sound(&self) -> bool {
        !self.core.is_manual && self.core.has_only_crash_faults()
    }

    /// Returns whether the link from `from` to `to` is cut.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.core.is_cut(from, to)
    }

    /// Advances the clock to `time`, unless it is already later. Panics if an event is due before `time`.
    pub fn wait_until(&mut self, time: Time) {
        self.core.wait_until(time);
    }

    /// Processes the earliest event. Returns false if the queue is empty. If `recording` is true,
    /// [`take_record`](World::take_record) then returns the step's record.
    pub fn step(&mut self, recording: bool) -> bool {
        self.core.step(&mut self.nodes, recording)
    }

    /// Like [`step`](World::step) with recording, but formats no text. The record has no rules, sent messages, timers or
    /// random picks, and its cause has no timer name or message content.
    pub fn step_outline(&mut self) -> bool {
        self.core.is_outline = true;
        let has_stepped = self.step(true);
        self.core.is_outline = false;
        has_stepped
    }

    /// Applies an input at the current time, as one step. The step is recorded if `recording` is true.
    pub fn apply(&mut self, input: &Input, recording: bool) -> Result<(), InputError> {
        self.core.apply(&mut self.nodes, input, recording)
    }

    /// Takes the record of the last step, if it was recorded and has not been taken yet.
    pub fn take_record(&mut self) -> Option<Box<Step>> {
        self.core.record.take()
    }

    /// Returns whether `node` cannot answer `to`, in which case `to` is right to suspect `node`. That is true if `node`
    /// is down, paused, busy or overloaded, if it has a lab-specific fault, or if a link between the two is cut.
    pub fn is_silent(&self, node: NodeId, to: NodeId) -> bool {
        let (Some(node), Some(to)) = (self.core.roster.slot(node), self.core.roster.slot(to))
        else {
            return false;
        };
        self.core.cannot_answer(&self.nodes, node, to)
    }

    /// Tells the log which faults obstructed a request in the last step, and learns from it whether that step sent a
    /// request. Call this after [`Spec::record`](crate::Spec::record) and before [`World::assess_last_step`].
    pub fn trace_requests(&mut self, log: &mut RequestLog) {
        self.core.trace_requests(log);
    }

    /// Updates the fault stages from the findings after the last step.
    pub fn assess_last_step(&mut self, findings: Findings<'_>) {
        // A node's role is known only once it has started.
        if self.core.last_step.happening == StepKind::Start
            && let crate::Audience::Clients(_, count) = findings.requests.audience()
        {
            let clients: Vec<NodeId> = self.core.clients(&self.nodes).map(|it| it.id).collect();
            self.core.ledger.observations.user_nodes =
                if clients.len() == count { clients.into() } else { Default::default() };
        }

        let at = self.core.last_step_position();
        self.core.ledger.assess(findings, at, Some(at.step));
    }

    /// Updates the fault stages at `time`, which lies between two steps. This is needed when a deadline passes between
    /// steps. The next step reports the changes.
    pub fn assess_at(&mut self, findings: Findings<'_>, time: Time) {
        self.core.ledger.assess_between_steps(findings, time, self.core.next_step);
    }

    /// Returns the input that halves a running server's speed or repairs it, if the server has one.
    pub fn speed_change(&self, id: NodeId) -> Option<crate::SpeedChange> {
        self.node(id)?.speed_change(id, self.config())
    }

    /// Counts the users as the page does.
    pub fn user_count(&self, requests: &RequestLog) -> crate::UserCount {
        requests.count(self.now(), &self.core.stopped_clients(&self.nodes))
    }

    /// Returns the state in which [`user_count`](World::user_count) counts each client or item.
    pub fn user_states(&self, requests: &RequestLog) -> Vec<crate::UserState> {
        requests.states(self.now(), &self.core.stopped_clients(&self.nodes))
    }

    /// Returns the client nodes whose users [wait](crate::UserState::Waiting), if each user has its own.
    pub fn waiting_clients(&self, requests: &RequestLog) -> Vec<NodeId> {
        let users = self.core.ledger.observations.user_nodes.iter().zip(self.user_states(requests));
        users
            .filter(|(_, state)| *state == crate::UserState::Waiting)
            .map(|(node, _)| *node)
            .collect()
    }

    /// Returns the visible state of the world, without the parts that only the lab's spec can supply.
    pub fn scene(&self, violations: &[Violation], service: Service) -> Scene {
        let mut scene =
            Scene { messages: self.scene_messages(), ..self.outline(violations, service) };
        for shown in &mut scene.nodes {
            shown.panels = self.node(shown.id).map_or_else(Vec::new, P::panels);
        }
        scene
    }

    /// Like [`scene`](World::scene), but without the nodes' panels and the messages, which are the expensive parts.
    pub fn outline(&self, violations: &[Violation], service: Service) -> Scene {
        self.core.outline(&self.nodes, violations, service)
    }

    /// Returns the [messages](Scene::messages) of the scene.
    pub fn scene_messages(&self) -> Vec<crate::view::Flight> {
        self.core.scene_messages(&self.nodes)
    }
}
