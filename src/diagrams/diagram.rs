//! The space–time diagram: a lifeline for each node and an arrow for each message, on a common time axis.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_sim::faults::FaultRecord;
use faultline_sim::language::translate;
use faultline_sim::trace::{Cause, Held, Loss, Step};
use faultline_sim::view::{DeliveryOutcome, Envelope, SceneNode, Value};
use faultline_sim::{Condition, Input, Look, MsgId, NodeId, Scene, StepIndex, Time, tr};

use super::density::Density;
use faultline_play::explain::names::words::initials;

/// Maximum number of message arrows in a diagram. The same limit applies separately to event points. The earliest
/// arrows or points are dropped first.
const ARROWS_OR_POINTS_MAX: usize = 700;

/// The events of a run within a time window.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagram {
    /// The start of the window.
    pub from: Time,
    /// The end of the window.
    pub to: Time,
    /// The current time. The diagram has later events only if the user has rewound the run.
    pub now: Time,
    /// The lifeline of each node, from top to bottom.
    pub lanes: Vec<Lane>,
    /// The messages, in the order in which they were sent.
    pub slants: Vec<MessageArrow>,
    /// The events at the nodes, in chronological order.
    pub points: Vec<Point>,
    /// The intervals in which the service was failing.
    pub failing: Vec<Stretch>,
    /// The intervals in which each fault was present.
    pub faults: Vec<Stretch>,
    /// Labelled instants added by the caller, such as the point where two runs diverge.
    pub moments: Vec<(Time, String)>,
    /// Message counts, if there are too many messages to draw. In that case `slants` is empty, and `points` has only
    /// the turning points.
    pub density: Option<Density>,
}

/// A node's lifeline.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// The node that the lane belongs to.
    pub id: NodeId,
    /// The node's states as `(from, to, state)`, in order and without gaps.
    pub states: Vec<(Time, Time, LaneState)>,
    /// The changes of the value shown on the node's badge, such as its term, each with the time and the new value.
    pub badges: Vec<(Time, String)>,
    /// The node's pending timers as `(set at, due, name)`.
    pub timers: Vec<(Time, Time, String)>,
}

/// A node's state, which determines the style of its lifeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneState {
    /// The node is up. The value is the visual style of its role.
    Role(Look),
    /// The node is frozen until it is resumed.
    Paused,
    /// The node has crashed.
    Down,
}

/// A message, from its sending to its arrival or loss.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageArrow {
    /// The message's identifier.
    pub id: MsgId,
    /// The message's type, such as `RequestVote`.
    pub kind: &'static str,
    /// The message's content in one line.
    pub text: Rc<str>,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// When the message left the sender.
    pub sent_at: Time,
    /// When the message arrived or was lost. For a message in flight, this is the expected time.
    pub ends_at: Time,
    /// The message's outcome.
    pub end: ArrowEnd,
    /// The step that sent the message, if it is among the steps that were read.
    pub sent_in: Option<StepIndex>,
    /// The step in which the message arrived or was lost, or `None` while it is in flight.
    pub step: Option<StepIndex>,
    /// Whether the message was sent after the current time.
    pub ahead: bool,
}

/// The outcome of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowEnd {
    /// The message was delivered.
    Arrived,
    /// The message was lost, for this reason.
    Lost(Loss),
    /// The message is still in flight.
    Flying(DeliveryOutcome),
}

/// An event at one instant, usually at one node.
#[derive(Clone, Debug, PartialEq)]
pub struct Point {
    /// The step that the point represents.
    pub step: StepIndex,
    /// The time of that step.
    pub time: Time,
    /// The node involved, or `None` for an input that targets no node.
    pub node: Option<NodeId>,
    /// The kind of event, which determines the marker.
    pub kind: PointKind,
    /// A short description, such as the timer's name.
    pub text: String,
    /// Whether the step comes after the current position.
    pub ahead: bool,
}

/// The kind of event at a point of the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PointKind {
    /// A timer expired.
    Timer,
    /// An external input was applied.
    Input,
    /// A node started.
    Start,
    /// An event reached a paused node and is waiting.
    Held,
    /// A message was delivered.
    Arrival,
    /// An invariant was violated.
    Violation,
}

/// A labelled time interval.
#[derive(Clone, Debug, PartialEq)]
pub struct Stretch {
    /// The start, clipped to the window.
    pub from: Time,
    /// The end of the interval.
    pub to: Time,
    /// The label.
    pub text: String,
    /// Whether the interval is a cut or a partition.
    pub apart: bool,
    /// Whether the interval is ongoing, in which case it ends at the current time.
    pub lasts: bool,
}

impl Diagram {
    /// Builds the diagram of the window from `from` to `to`. `steps` must be the window's steps, in order and without
    /// gaps. `scene` is the current scene, and `looks` maps each role to its visual style.
    pub fn new(
        from: Time,
        to: Time,
        scene: &Scene,
        steps: &[Rc<Step>],
        looks: &BTreeMap<&'static str, Look>,
    ) -> Diagram {
        let mut diagram = Diagram {
            slants: message_arrows(scene, steps),
            ..Diagram::without_slants(from, to, scene, steps, looks)
        };
        retain_newest(&mut diagram.slants, |arrow| arrow.ends_at >= from && arrow.sent_at <= to);
        retain_newest(&mut diagram.points, |_| true);
        diagram
    }

    /// Like [`Diagram::new`], but omits the messages. This is for windows with too many events to draw, where `steps`
    /// holds only the turning points.
    pub fn without_slants(
        from: Time,
        to: Time,
        scene: &Scene,
        steps: &[Rc<Step>],
        looks: &BTreeMap<&'static str, Look>,
    ) -> Diagram {
        Diagram {
            from,
            to,
            now: scene.time,
            lanes: build_lanes(from, to, scene, steps, looks),
            slants: Vec::new(),
            points: event_points(scene, steps),
            failing: failure_intervals(from, to, scene),
            faults: fault_intervals(from, to, scene),
            moments: Vec::new(),
            density: None,
        }
    }

    /// Returns the abbreviation and the name of each message type in the diagram, sorted by name.
    pub fn kinds(&self) -> Vec<(String, &'static str)> {
        let mut kinds: BTreeMap<&'static str, String> = BTreeMap::new();
        for arrow in &self.slants {
            kinds.entry(arrow.kind).or_insert_with(|| initials(arrow.kind));
        }
        kinds.into_iter().map(|(kind, initials)| (initials, kind)).collect()
    }

    /// Returns the time at this fraction of the window's width.
    pub fn time_at(&self, share: f64) -> Time {
        let span = self.to.since(self.from).us() as f64;
        Time(self.from.0.saturating_add((span * share.clamp(0.0, 1.0)) as u64))
    }

    /// Returns the index of a node's lane, counted from the top.
    pub fn row(&self, id: NodeId) -> usize {
        self.lanes.iter().position(|lane| lane.id == id).unwrap_or(0)
    }
}

fn retain_newest<T>(all: &mut Vec<T>, keep: impl Fn(&T) -> bool) {
    all.retain(keep);
    let extra = all.len().saturating_sub(ARROWS_OR_POINTS_MAX);
    all.drain(..extra);
}

/// The state of a node while its lifeline is being reconstructed.
struct LaneTracer {
    id: NodeId,
    role: LaneState,
    condition: Condition,
    badge_field: &'static str,
}

impl LaneTracer {
    fn state(&self) -> LaneState {
        match self.condition {
            Condition::Up => self.role,
            Condition::Paused => LaneState::Paused,
            Condition::Down => LaneState::Down,
        }
    }

    /// Sets the node's role or its condition to `value`, depending on `field`. `looks` maps each role to its visual
    /// style.
    fn apply_change(&mut self, field: &str, value: &Value, looks: &BTreeMap<&'static str, Look>) {
        match (field, value) {
            ("role", Value::Word(role)) => {
                let look = looks.get(role).copied().unwrap_or(Look::Follower);
                self.role = LaneState::Role(look);
            }
            ("condition", Value::Word(word)) => {
                let all = [Condition::Up, Condition::Paused, Condition::Down];
                if let Some(condition) = all.into_iter().find(|known| known.word() == *word) {
                    self.condition = condition;
                }
            }
            _ => {}
        }
    }
}

fn build_lanes(
    from: Time,
    to: Time,
    scene: &Scene,
    steps: &[Rc<Step>],
    looks: &BTreeMap<&'static str, Look>,
) -> Vec<Lane> {
    let done = steps.partition_point(|step| step.index < scene.next_step);
    let lane = |node: &SceneNode| {
        let mut tracer = LaneTracer {
            id: node.id,
            role: LaneState::Role(node.view.look),
            condition: node.condition,
            badge_field: node.view.badge,
        };

        for step in steps[..done].iter().rev().filter(|step| step.node == Some(node.id)) {
            for change in step.changes.iter().rev() {
                tracer.apply_change(change.field, &change.old, looks);
            }
        }

        let waits = node.timers.iter().filter(|_| node.condition != Condition::Down);
        let timers = waits.map(|timer| (timer.set_at, timer.due, timer.name.clone())).collect();
        Lane { timers, ..trace_lane(tracer, from, to, steps, looks) }
    };

    scene.nodes.iter().map(lane).collect()
}

/// Builds a node's lane by replaying the steps. `tracer` holds the node's state at the time `from`.
fn trace_lane(
    mut tracer: LaneTracer,
    from: Time,
    to: Time,
    steps: &[Rc<Step>],
    looks: &BTreeMap<&'static str, Look>,
) -> Lane {
    let id = tracer.id;
    let mut lane = Lane { id, states: Vec::new(), badges: Vec::new(), timers: Vec::new() };
    let mut since = from;
    for step in steps.iter().filter(|step| step.node == Some(id)) {
        let before = tracer.state();
        for change in &step.changes {
            tracer.apply_change(change.field, &change.new, looks);
            if change.field == tracer.badge_field {
                lane.badges.push((step.time, change.new.to_string()));
            }
        }

        if tracer.state() != before {
            lane.states.push((since, step.time.max(since), before));
            since = step.time.max(since);
        }
    }

    lane.states.push((since, to, tracer.state()));
    lane
}

fn message_arrows(scene: &Scene, steps: &[Rc<Step>]) -> Vec<MessageArrow> {
    let mut arrows: BTreeMap<MsgId, MessageArrow> = BTreeMap::new();
    for step in steps {
        let ahead = step.index >= scene.next_step;
        match &step.cause {
            Cause::Deliver(message) => {
                record_arrow_end(&mut arrows, message, step, ArrowEnd::Arrived, scene)
            }
            Cause::Undelivered { message, why } => {
                record_arrow_end(&mut arrows, message, step, ArrowEnd::Lost(*why), scene);
            }
            Cause::Start | Cause::Timer(_) | Cause::Input { .. } | Cause::Held(_) => {}
        }

        for sent in &step.sent {
            let arrow = in_flight_arrow(&sent.message, sent.fate, ahead);
            arrows.insert(sent.message.id, MessageArrow { sent_in: Some(step.index), ..arrow });
        }
    }

    for flight in &scene.messages {
        let arrow = in_flight_arrow(&flight.message, flight.fate, false);
        // If the user has rewound the run, the actual outcome of a message in flight may already be known. Keep that
        // outcome.
        arrows.entry(flight.message.id).and_modify(|known| {
            if known.step.is_none() {
                *known = MessageArrow { sent_in: known.sent_in, ..arrow.clone() };
            }
        });
        arrows.entry(flight.message.id).or_insert(arrow);
    }

    arrows.into_values().collect()
}

fn in_flight_arrow(message: &Envelope, fate: DeliveryOutcome, ahead: bool) -> MessageArrow {
    let Envelope { id, from, to, kind, sent_at, arrives_at, .. } = *message;
    let text = message.text.clone();
    let end = ArrowEnd::Flying(fate);
    MessageArrow {
        id,
        kind,
        text,
        from,
        to,
        sent_at,
        ends_at: arrives_at,
        end,
        sent_in: None,
        step: None,
        ahead,
    }
}

/// Records that a message arrives or is lost in this step.
fn record_arrow_end(
    arrows: &mut BTreeMap<MsgId, MessageArrow>,
    message: &Envelope,
    step: &Step,
    end: ArrowEnd,
    scene: &Scene,
) {
    let Envelope { id, from, to, kind, sent_at, .. } = *message;
    let text = message.text.clone();
    let ahead = sent_at > scene.time;
    let sent_in = arrows.get(&id).and_then(|known| known.sent_in);
    let ends_at = step.time;
    let step = Some(step.index);
    let arrow =
        MessageArrow { id, kind, text, from, to, sent_at, ends_at, end, sent_in, step, ahead };
    arrows.insert(id, arrow);
}

fn event_points(scene: &Scene, steps: &[Rc<Step>]) -> Vec<Point> {
    let mut points = Vec::new();

    for step in steps {
        let (kind, text) = match &step.cause {
            Cause::Start => (PointKind::Start, tr!("starts").to_string()),
            Cause::Timer(name) => (PointKind::Timer, name.clone()),
            Cause::Input { input, .. } => (PointKind::Input, input.to_string()),
            Cause::Held(Held::Timer(name)) => (PointKind::Held, tr!("{name} waits")),
            Cause::Held(Held::Message(message)) => {
                (PointKind::Held, tr!("{name} waits", name = message.kind))
            }
            Cause::Deliver(message) => (PointKind::Arrival, message.kind.to_string()),
            Cause::Undelivered { .. } => continue,
        };

        let Step { index, time, node, .. } = **step;
        let ahead = index >= scene.next_step;
        if let Some(violation) = &step.violation {
            let text = violation.invariant.to_string();
            points.push(Point { step: index, time, node, kind: PointKind::Violation, text, ahead });
        }
        points.push(Point { step: index, time, node, kind, text, ahead });
    }
    points
}

/// Returns the intervals in which users were not served.
fn failure_intervals(from: Time, to: Time, scene: &Scene) -> Vec<Stretch> {
    let failures = &scene.observations.failures;
    let stretch = |(index, &(start, end)): (usize, &(Time, Time))| {
        let lasts = failures.ongoing().is_some() && index + 1 == failures.spans().len();
        let text = if scene.service.has_requests() {
            // Translators: {users} is a plural noun, such as "requests".
            tr!("{users} fail", users = translate(scene.service.users))
        } else {
            tr!("Failure").into()
        };
        let here = end >= from && start <= to;
        here.then_some(Stretch { from: start.max(from), to: end, text, apart: false, lasts })
    };

    failures.spans().iter().enumerate().filter_map(stretch).collect()
}

fn fault_intervals(from: Time, to: Time, scene: &Scene) -> Vec<Stretch> {
    let stretch = |fault: &FaultRecord| {
        let start = fault.introduced().time;
        let end = if fault.present { scene.time } else { fault.ended.unwrap_or(start) };
        let here = end >= from && start <= to;
        let text = fault.name();
        let apart =
            matches!(scene.fault_input(fault.id), Some(Input::Partition(_) | Input::Cut(..)));
        let from = start.max(from);
        let to = end.min(to);
        let lasts = fault.present;
        here.then_some(Stretch { from, to, text, apart, lasts })
    };

    scene.faults.iter().filter_map(|it| stretch(it)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::fixtures::scene;
    use faultline_sim::trace::{Change, SentMessage};

    fn step_at_node(index: u64, ms: u64, node: u8, cause: Cause) -> Step {
        Step {
            index,
            time: Time(ms * 1_000),
            node: Some(NodeId::server(node)),
            cause,
            parent: None,
            blames: None,
            fired: Vec::new(),
            sent: Vec::new(),
            changes: Vec::new(),
            timers: Vec::new(),
            picks: Vec::new(),
            saved: false,
            faults: Vec::new(),
            violation: None,
        }
    }

    fn role_change(old: &'static str, new: &'static str) -> Change {
        Change { field: "role", old: old.into(), new: new.into(), notable: true }
    }

    fn envelope(id: u64, sent_ms: u64, arrives_ms: u64) -> Envelope {
        Envelope {
            id: MsgId(id),
            from: NodeId::server(1),
            to: NodeId::server(2),
            kind: "Vote",
            text: "".into(),
            part: None,
            label: None,
            sent_at: Time(sent_ms * 1_000),
            arrives_at: Time(arrives_ms * 1_000),
        }
    }

    fn role_looks() -> BTreeMap<&'static str, Look> {
        BTreeMap::from_iter([("follower", Look::Follower), ("leader", Look::Leader)])
    }

    fn diagram_of_steps(steps: Vec<Step>, next_step: u64) -> Diagram {
        let mut scene = scene(2);
        scene.next_step = next_step;
        scene.time = Time(100_000);
        let steps: Vec<Rc<Step>> = steps.into_iter().map(Rc::new).collect();
        Diagram::new(Time(0), Time(200_000), &scene, &steps, &role_looks())
    }

    #[test]
    fn lifeline_shows_past_and_future_role_changes() {
        let mut down = step_at_node(4, 40, 1, Cause::Start);
        down.changes = vec![role_change("leader", "follower")];
        let mut up = step_at_node(8, 120, 1, Cause::Start);
        up.changes = vec![role_change("follower", "leader")];

        let lane = &diagram_of_steps(vec![down, up], 5).lanes[0];
        let leader = LaneState::Role(Look::Leader);
        let follower = LaneState::Role(Look::Follower);
        let ms = |ms: u64| Time(ms * 1_000);
        assert_eq!(
            lane.states,
            [(ms(0), ms(40), leader), (ms(40), ms(120), follower), (ms(120), ms(200), leader)]
        );
    }

    #[test]
    fn lost_message_arrow_spans_from_send_time_to_loss_time() {
        let mut sends = step_at_node(1, 10, 1, Cause::Timer("t".into()));
        let message = envelope(1, 10, 30);
        sends.sent = vec![SentMessage {
            message: message.clone(),
            fate: DeliveryOutcome::Lost,
            copy_of: None,
        }];

        let lost = Cause::Undelivered { message, why: Loss::Lost };
        let all = diagram_of_steps(vec![sends, step_at_node(2, 35, 2, lost)], 3);
        assert_eq!(all.slants.len(), 1);

        let arrow = &all.slants[0];
        assert_eq!((arrow.sent_at, arrow.ends_at), (Time(10_000), Time(35_000)));
        assert_eq!((arrow.end, arrow.step), (ArrowEnd::Lost(Loss::Lost), Some(2)));
    }

    #[test]
    fn points_after_the_current_step_are_marked_as_future() {
        let timer = |index, ms| step_at_node(index, ms, 1, Cause::Timer("t".into()));
        let all = diagram_of_steps(vec![timer(1, 90), timer(2, 150)], 2);
        let ahead: Vec<bool> = all.points.iter().map(|point| point.ahead).collect();
        assert_eq!(ahead, [false, true]);
    }

    #[test]
    fn oldest_points_are_dropped_when_the_limit_is_exceeded() {
        let many = (0..2_000).map(|i| step_at_node(i, i / 10, 1, Cause::Timer("t".into())));
        let all = diagram_of_steps(many.collect(), 2_000);
        assert_eq!(all.points.len(), ARROWS_OR_POINTS_MAX);
        assert_eq!(all.points.last().unwrap().step, 1_999);
    }
}
