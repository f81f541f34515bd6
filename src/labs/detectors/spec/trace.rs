//! Records a node's heartbeats, its silences, and the alarms that each silence raised.

use std::rc::Rc;

use faultline_kit::detection::beat::Beat;
use faultline_picture::heartbeats::NodeState;
use faultline_sim::view::DeliveryOutcome;
use faultline_sim::world::StepKind;
use faultline_sim::{NodeId, Span, Time, World};

use crate::protocol::ensemble::{DetectorKind, InstanceSet};
use crate::protocol::message::Msg;
use crate::protocol::node::{MONITOR, Node};
use crate::spec::has_helper;

/// Number of heartbeats that are kept before a silence, and also from its start.
const BEATS_KEPT: usize = 24;

/// One node's history since the monitor started.
#[derive(Clone, PartialEq)]
pub struct Trace {
    pub node: NodeId,
    pub current: Silence,
    /// The latest finished silence that was long or raised an alarm, other than a crash. A gap that fooled
    /// nobody does not replace one that did.
    pub earlier: Option<Silence>,
    /// The latest finished silence in which the node was down.
    pub crash: Option<Silence>,
    /// Number of heartbeats that the network has lost. Like `sent`, it covers the whole run.
    pub lost: u64,
    pub sent: u64,
    /// Whether a cut link has caused any of the losses.
    pub was_cut: bool,
    newest: Option<Beat>,
    answered_period: Option<u64>,
}

/// The time from one received heartbeat to the next.
#[derive(Clone, Default, PartialEq)]
pub struct Silence {
    pub start: Time,
    pub end: Option<Time>,
    /// The node's fault during the silence, and its start. A stop replaces any fault, and a cut a slowdown.
    /// A pause that a cut hides from every detector does not replace the cut.
    pub fault: Option<(NodeState, Time)>,
    /// Number of heartbeats that were lost during the silence.
    pub lost: u64,
    /// Whether the monitor itself was paused or slow during the silence.
    pub is_monitor_late: bool,
    /// The time of the first alarm since then.
    first_late_alarm: Option<Time>,
    /// Whether it began with a restart of the monitor, and not with a heartbeat.
    pub follows_restart: bool,
    /// The heartbeats around the silence, each with whether it arrived.
    pub beats: Vec<(Time, bool)>,
    /// The instances that suspect the node at the latest moment of the silence.
    pub suspecting: InstanceSet,
    /// When a helper first reached the node despite its cut link.
    relayed_at: Option<Time>,
    pub alarms: Vec<(Time, InstanceSet, AlarmKind)>,
}

/// How a new suspicion compares with the truth.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum AlarmKind {
    /// The node has been unreachable for this time.
    Detection(Span),
    /// The node hangs or its outage has just ended, so this is neither a detected crash nor a false alarm.
    Stall,
    False,
}

impl Silence {
    pub fn is_crash(&self) -> bool {
        matches!(self.fault, Some((NodeState::Crashed, _)))
    }

    /// Returns whether the order of the alarms tells who noticed the fault first.
    pub fn is_race(&self) -> bool {
        let follows =
            |onset| self.alarms.iter().all(|it| it.0 >= onset || it.2 == AlarmKind::False);
        !self.follows_restart
            && self.fault.is_some_and(|(state, onset)| state != NodeState::Slow && follows(onset))
    }

    /// Returns whether the monitor's lag has delayed every alarm, or may still do so.
    pub fn is_detection_late(&self) -> bool {
        self.is_monitor_late && self.alarms.iter().all(|it| self.is_late(it.0))
    }

    /// Returns whether the monitor had lagged before the alarm at `time`.
    pub fn is_late(&self, time: Time) -> bool {
        self.first_late_alarm.is_some_and(|it| it <= time)
    }

    /// Returns how long the silence had lasted when the node became faulty, if it was long by then.
    pub fn head_start(&self, interval: Span) -> Option<Span> {
        let (_, onset) = self.fault?;
        let lead = onset.max(self.start).since(self.start);
        is_long(lead, interval).then_some(lead)
    }

    /// Returns whether the detector had reached the node through helpers before `time`.
    pub fn was_relayed(&self, kind: DetectorKind, time: Time) -> bool {
        kind == DetectorKind::Probe && self.relayed_at.is_some_and(|it| it < time)
    }

    /// Returns a detector's latest alarm during the silence.
    pub fn alarm(&self, kind: DetectorKind, setting: usize) -> Option<(Time, AlarmKind)> {
        let (at, _, alarm) = self.alarms.iter().rfind(|(_, by, _)| by.contains(kind, setting))?;
        Some((*at, *alarm))
    }
}

fn is_long(silence: Span, interval: Span) -> bool {
    silence.us() * 2 > interval.us() * 5
}

impl Trace {
    pub fn new(node: NodeId, start: Time) -> Trace {
        let current = Silence { start, follows_restart: start > Time::ZERO, ..Silence::default() };
        Trace {
            node,
            current,
            earlier: None,
            crash: None,
            lost: 0,
            sent: 0,
            was_cut: false,
            newest: None,
            answered_period: None,
        }
    }

    /// Records the last step. A trace that a scene shares is copied only if it changes.
    pub fn observe(trace: &mut Rc<Trace>, world: &World<Node>) {
        let node = trace.node;
        let last = world.last();
        let now = world.now();
        let mut may_have_new_fault = last.happening == StepKind::Disturbed;
        if last.node == Some(node) {
            for (flight, _) in world.last_sent().filter(|(_, it)| matches!(it, Msg::Heartbeat(_))) {
                Rc::make_mut(trace).add_sent(now, flight.fate);
                Rc::make_mut(trace).was_cut |= world.is_cut(node, MONITOR);
            }
        } else if last.node == Some(MONITOR)
            && let Some(Node::Monitor(monitor)) = world.node(MONITOR)
            && let Some(watched) = monitor.monitored_node(node)
        {
            if last.happening == StepKind::Start {
                let Trace { lost, sent, was_cut, .. } = **trace;
                *trace = Rc::new(Trace { lost, sent, was_cut, ..Trace::new(node, now) });
            } else if watched.newest_heartbeat != trace.newest {
                Rc::make_mut(trace).add_received(watched.newest_heartbeat, world);
            }

            if trace.answered_period != watched.last_answered_period {
                let trace = Rc::make_mut(trace);
                trace.answered_period = watched.last_answered_period;
                if world.is_cut(node, MONITOR) && has_helper(world, node) {
                    trace.current.relayed_at.get_or_insert(now);
                }
            }

            may_have_new_fault |= trace.current.start == now;
            let suspecting = watched.ensemble.suspecting_instances();
            if trace.current.suspecting != suspecting {
                Rc::make_mut(trace).current.suspecting = suspecting;
            }
        }

        if !trace.current.is_monitor_late && !world.is_prompt(MONITOR) {
            Rc::make_mut(trace).current.is_monitor_late = true;
        }

        if may_have_new_fault {
            let state = NodeState::of(world, node, MONITOR);
            let is_hidden = state == NodeState::Paused
                && world.is_cut(node, MONITOR)
                && trace.current.relayed_at.is_none();
            let replaces = |(old, _)| {
                old != state && (old == NodeState::Slow || !state.is_running() && !is_hidden)
            };

            if state != NodeState::Works && trace.current.fault.is_none_or(replaces) {
                Rc::make_mut(trace).current.fault = Some((state, now));
            }
        }
    }

    pub fn add_alarm(&mut self, now: Time, instances: InstanceSet, kind: AlarmKind) {
        if self.current.is_monitor_late {
            self.current.first_late_alarm.get_or_insert(now);
        }
        self.current.alarms.retain(|(_, by, _)| *by != instances);
        self.current.alarms.push((now, instances, kind));
    }

    fn add_sent(&mut self, now: Time, fate: DeliveryOutcome) {
        self.sent += 1;
        if !matches!(fate, DeliveryOutcome::Travelling | DeliveryOutcome::Waiting) {
            self.lost += 1;
            self.current.lost += 1;
            self.add_beat(now, false);
        }
    }

    fn add_received(&mut self, beat: Option<Beat>, world: &World<Node>) {
        let now = world.now();
        let config = world.config();
        self.newest = beat;

        let beats =
            self.current.beats[self.current.beats.len().saturating_sub(BEATS_KEPT)..].to_vec();
        let ended = std::mem::replace(
            &mut self.current,
            Silence { start: now, beats, ..Silence::default() },
        );

        // A heartbeat from the backlog postpones the detection of a node that has failed meanwhile.
        self.current.is_monitor_late = ended.is_monitor_late && !world.reaches(self.node, MONITOR);
        // The probe detector ignores heartbeats, so no gap between them can fool it.
        let has_alarm = |silence: &Silence| {
            let mut kinds = config.compared_detectors().filter(|it| *it != DetectorKind::Probe);
            kinds.any(|kind| silence.alarm(kind, config.setting_index()).is_some())
        };
        let hides_false_alarm = ended.fault.is_none()
            && self.earlier.as_ref().is_some_and(|it| it.fault.is_none() && has_alarm(it));
        let is_long = is_long(now.since(ended.start), config.interval);

        // A lag spans many silences, so a harmless one says nothing about whether it fooled a detector.
        let is_lag = ended.is_monitor_late || matches!(ended.fault, Some((NodeState::Slow, _)));
        // An old heartbeat does not end a pause or a cut.
        let is_ongoing = matches!(ended.fault, Some((it @ (NodeState::Paused | NodeState::CutOff), _))
            if it == NodeState::of(world, self.node, MONITOR));
        if ended.is_crash() {
            // A heartbeat that was sent before the crash does not end it. A lagging or absent monitor could not judge it.
            let is_unjudged =
                (ended.is_monitor_late || ended.follows_restart) && ended.alarms.is_empty();
            if world.node(self.node).is_some() && !is_unjudged {
                self.crash = Some(Silence { end: Some(now), ..ended });
            }
        } else if !is_ongoing && (is_long && !is_lag && !hides_false_alarm || has_alarm(&ended)) {
            self.earlier = Some(Silence { end: Some(now), ..ended });
        }

        self.add_beat(now, true);
    }

    fn add_beat(&mut self, now: Time, has_arrived: bool) {
        for silence in self.earlier.iter_mut().chain(&mut self.crash).chain([&mut self.current]) {
            if silence.beats.len() < 2 * BEATS_KEPT {
                silence.beats.push((now, has_arrived));
            }
        }
    }
}
