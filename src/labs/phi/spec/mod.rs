//! The lab's invariants, checked from outside the nodes.

mod readings;

use faultline_kit::Definition;
use faultline_kit::detection::pairs::{self, Opinion, Pairs};
use faultline_kit::detection::phi::Settings;
use faultline_kit::detection::stage::has_backlog;
use faultline_picture::heartbeats::NodeState;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Panel, Phrase, RequestLog,
    Service, Span, Spec, Time, World, msg, phrase,
};

use crate::protocol::fields::format_phi;
use crate::protocol::monitor::Monitor;
use crate::protocol::node::Node;
use crate::protocol::rules::Rule;
use crate::view;
use crate::view::headlines;
use crate::view::panels;
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    pairs::SUSPECTS_THE_DEAD,
    pairs::OLD_BEATS_REVIVE_NOBODY,
    pairs::ONE_EVENT_A_CHANGE,
    pairs::KEEPS_JUDGING,
    Definition {
        name: "suspected-at-threshold",
        means: "A node is suspected only when its phi has reached the threshold.",
    },
    Definition {
        name: "phi-never-falls-in-silence",
        means: "While a node is silent and the settings stay the same, its phi does not fall.",
    },
    Definition {
        name: "intervals-are-intervals",
        means: "No recorded interval is longer than the monitor has been running.",
    },
];

/// Observes a run, and compares the opinions of phi and the fixed timeout with the truth.
#[derive(Clone)]
pub struct PhiSpec {
    phi_opinions: Pairs,
    /// The nodes that the monitor suspected when it last ran.
    last_suspects: Vec<NodeId>,
    fixed_timeout_opinions: Pairs,
    /// For each node, the time of its last heartbeat and its last observed phi.
    last_phis: Vec<(Option<Time>, f64)>,
    /// The settings under which `last_phis` was computed.
    settings: Settings,
    /// The nodes that have stalled, and have sent no heartbeat since.
    stalled: Vec<NodeId>,
    has_uncounted_alarms: bool,
}

/// Number of times that each detector has suspected a working node.
#[derive(Clone, Copy, PartialEq)]
pub struct FalseAlarms {
    pub phi: u64,
    pub fixed_timeout: u64,
    /// Whether a paused, slow or cut-off node has been suspected, which does not count.
    has_uncounted: bool,
}

impl FalseAlarms {
    /// Returns the counts of phi and the fixed timeout, without a zero that would seem to deny an uncounted alarm.
    pub fn shown(self) -> [Option<u64>; 2] {
        [self.phi, self.fixed_timeout]
            .map(|count| (count > 0 || !self.has_uncounted).then_some(count))
    }
}

impl Spec<Node> for PhiSpec {
    const FIELD_TYPES: FieldTypes = &[("ended by", FieldType::Text)];

    fn new(world: &World<Node>) -> PhiSpec {
        let pairs = Pairs::new(world, 'm', 'n');
        let count = world.roster().all('n').len();
        let settings = world.config().effective_phi_settings();
        PhiSpec {
            fixed_timeout_opinions: pairs.clone(),
            phi_opinions: pairs,
            last_suspects: Vec::new(),
            last_phis: vec![(None, 0.0); count],
            settings,
            stalled: Vec::new(),
            has_uncounted_alarms: false,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        for rule in world.fired() {
            if rule == Rule::Stall {
                self.stalled.extend(world.last().node);
            } else if matches!(rule, Rule::SendHeartbeat | Rule::BeginLife) {
                self.stalled.retain(|node| Some(*node) != world.last().node);
            }
        }

        if world.last().node == Some(MONITOR)
            && let Some(monitor) = world.node(MONITOR)
        {
            let is_suspected =
                |node: &NodeId| phi_opinion(monitor, *node).is_some_and(|it| it.suspected);
            self.last_suspects =
                world.roster().all('n').iter().copied().filter(is_suspected).collect();
        }

        let bound = Some(world.config().bound);
        let judged = self.phi_opinions.observe(world, bound, phi_opinion);

        // The fixed timeout has no invariants; it is observed only for its metrics.
        let _ = self.fixed_timeout_opinions.observe(world, None, fixed_timeout_opinion);
        let suspects =
            [&self.phi_opinions, &self.fixed_timeout_opinions].map(Pairs::just_suspected);
        self.has_uncounted_alarms |= suspects
            .into_iter()
            .flatten()
            .any(|it| world.node(it).is_some() && world.is_silent(it, MONITOR));
        judged?;

        let fired = |rule| world.fired().filter(|fired| *fired == rule).count();
        self.phi_opinions.check_events(fired(Rule::Suspect), fired(Rule::TrustAgain))?;
        match world.last().node.and_then(|id| world.node(id)) {
            Some(Node::Monitor(monitor)) => self.check_phi_invariants(world, monitor),
            Some(Node::AsPrintedMonitor(printed)) => {
                let clock = world.clock(MONITOR).unwrap_or_default();
                let longest = |e: &crate::protocol::printed::NodeEntry| {
                    e.intervals.back().copied().unwrap_or(0.0)
                };

                let odd = printed.entries.iter().find(|e| longest(e) * 1e6 > clock.0 as f64 + 1.0);
                if let Some(entry) = odd {
                    let why = phrase!(
                        "the monitor recorded an interval of decades for {node}",
                        node = entry.node
                    );
                    return Err(Broken { invariant: "intervals-are-intervals", why });
                }

                check_no_exception(printed.exception)
            }
            Some(Node::Sender(_)) | None => Ok(()),
        }
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        // Trust in a node behind a cut link does no harm. Its users fail once it is suspected.
        if let Some((monitor, node, false)) = self.phi_opinions.first_wrong_opinion(world)
            && world.is_cut(node, monitor)
        {
            return Some(phrase!("{monitor} cannot hear {node}"));
        }

        self.phi_opinions.current_error(world).or_else(|| {
            has_backlog(world, MONITOR, world.config().interval)
                .then(|| phrase!("{node} has fallen behind", node = MONITOR))
        })
    }

    fn service(&self, world: &World<Node>) -> Service {
        let service = self.phi_opinions.service(world);
        // Stopping the monitor does not bring back a suspected node that is still out of reach.
        let is_up = |node| world.condition(node) == Some(Condition::Up);
        let stays_out = |node: &&NodeId| {
            !is_up(MONITOR)
                && is_up(**node)
                && (NodeState::of(world, **node, MONITOR) != NodeState::Works
                    || self.stalled.contains(node))
        };

        let failing = service.failing + self.last_suspects.iter().filter(stays_out).count() as u32;
        Service { failing, failed: failing > 0, ..service }
    }

    fn settle(&self, world: &World<Node>) -> Span {
        let interval = world.config().interval;
        Span(interval.0.saturating_mul(3))
    }

    fn weakness(&self, _: &World<Node>) -> Option<&'static str> {
        Some(msg!("irregular or lost heartbeats"))
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        self.phi_opinions.beliefs(world, node, |_, of| panels::phi_note(world, of))
    }

    fn node_panels(&self, world: &World<Node>, node: NodeId) -> Vec<Panel> {
        panels::panels_for_node(world, node)
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::suggested_actions(world) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        let facts = view::Facts::new(world, &self.stalled, self.false_alarms(), requests.service());
        Some(faultline_picture::drawing(facts))
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(world, requests, self.false_alarms())
    }

    fn panels(&self, world: &World<Node>) -> Vec<Panel> {
        panels::panels_for_run(world)
    }
}

/// The only monitor.
pub const MONITOR: NodeId = NodeId::new('m', 1);

impl PhiSpec {
    fn false_alarms(&self) -> FalseAlarms {
        FalseAlarms {
            has_uncounted: self.has_uncounted_alarms,
            phi: self.phi_opinions.tally().false_alarms,
            fixed_timeout: self.fixed_timeout_opinions.tally().false_alarms,
        }
    }

    fn check_phi_invariants(
        &mut self,
        world: &World<Node>,
        monitor: &Monitor,
    ) -> Result<(), Broken> {
        for watched in &monitor.nodes {
            check_no_exception(watched.exception)?;
        }

        let clock = world.clock(MONITOR).unwrap_or_default();
        let threshold = world.config().threshold;
        let suspect =
            self.phi_opinions.just_suspected().and_then(|node| monitor.monitored_node(node));
        let phi = suspect.map(|suspect| {
            suspect.phi_detector.phi(clock, &world.config().effective_phi_settings())
        });

        if let Some(phi) = phi.filter(|phi| *phi < threshold) {
            let why = phrase!(
                "a node is suspected at a phi of only {phi}, and the threshold is {threshold}",
                phi = format_phi(phi),
                threshold = threshold.to_string()
            );
            return Err(Broken { invariant: "suspected-at-threshold", why });
        }

        let settings = world.config().effective_phi_settings();
        let changed = std::mem::replace(&mut self.settings, settings) != settings;
        let touched = changed
            || !matches!(world.last().happening, StepKind::Deliver { .. } | StepKind::Timer);

        // Two heartbeats can arrive at the same instant when the monitor resumes, so the arrival time alone does not
        // reveal a new heartbeat. Check the sender of this step's message too.
        let sender = match world.last().happening {
            StepKind::Deliver { from, .. } => Some(from),
            StepKind::Start
            | StepKind::Timer
            | StepKind::Asked
            | StepKind::Disturbed
            | StepKind::Undelivered
            | StepKind::Held => None,
        };

        for (watched, before) in monitor.nodes.iter().zip(&mut self.last_phis) {
            let now = (watched.phi_detector.last(), watched.phi_detector.phi(clock, &settings));
            let (arrival, was) = std::mem::replace(before, now);
            let got_heartbeat = sender == Some(watched.node) || arrival != now.0;
            if !touched && !got_heartbeat && now.1 < was {
                let why =
                    phrase!("phi of {node} falls although no heartbeat came", node = watched.node);
                return Err(Broken { invariant: "phi-never-falls-in-silence", why });
            }
        }
        Ok(())
    }
}

fn check_no_exception(ended: Option<&'static str>) -> Result<(), Broken> {
    match ended {
        None => Ok(()),
        Some(by) => Err(Broken {
            invariant: pairs::KEEPS_JUDGING.name,
            why: phrase!("{by} terminated the monitor's loop"),
        }),
    }
}

/// Returns the phi detector's opinion of a node, if it has one.
pub fn phi_opinion(node: &Node, target: NodeId) -> Option<Opinion> {
    match node {
        Node::Sender(_) => None,
        Node::Monitor(monitor) => monitor.monitored_node(target).map(|watched| watched.opinion()),
        Node::AsPrintedMonitor(printed) => printed.find_entry(target).map(|entry| entry.opinion()),
    }
}

fn fixed_timeout_opinion(node: &Node, target: NodeId) -> Option<Opinion> {
    match node {
        Node::Monitor(monitor) => {
            monitor.monitored_node(target).map(|watched| watched.fixed_timeout_opinion())
        }
        Node::Sender(_) | Node::AsPrintedMonitor(_) => None,
    }
}
