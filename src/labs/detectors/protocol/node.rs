//! The lab's node type, and the monitored nodes, which send heartbeats and answer or relay pings.

use faultline_kit::detection::beat::{Beat, next_incarnation};
use faultline_kit::{NodeRole, Nothing, fire, roles};
use faultline_sim::{Cx, NodeId, NodeView, Panel, Protocol};

use super::config::Config;
use super::fields;
use super::message::{Command, Msg, Timer};
use super::monitor::Monitor;
use super::rules::{Rule, reasons};

/// A node of this lab.
#[derive(Clone, Debug)]
pub enum Node {
    Member(Member),
    Monitor(Monitor),
}

/// A monitored node, which also relays probes to other nodes.
#[derive(Clone, Debug)]
pub struct Member {
    pub me: NodeId,
    pub last_heartbeat: Beat,
    /// Target and period of the most recent pings sent on the monitor's behalf.
    relayed_pings: Vec<(NodeId, u64)>,
}

/// Maximum number of relayed pings that a node tracks.
const MAX_RELAYED_PINGS: usize = 16;

/// The only monitor.
pub const MONITOR: NodeId = NodeId::new('m', 1);

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Nothing;
    /// The node's incarnation number.
    type Durable = u64;
    type Rule = Rule;

    fn start(last_incarnation: u64, cx: &mut Cx<'_, Node>) -> Node {
        if cx.me() == MONITOR {
            return Node::Monitor(Monitor::start(cx));
        }

        let me = cx.me();
        let incarnation = next_incarnation(last_incarnation, cx.now());
        cx.save(incarnation);
        fire!(cx, BeginLife, incarnation);
        cx.set_timer(Timer::Beat, faultline_sim::Span::ZERO..cx.config().interval);

        Node::Member(Member {
            me,
            last_heartbeat: Beat { incarnation, number: 0 },
            relayed_pings: Vec::new(),
        })
    }

    roles!(Member, Monitor);

    fn view(&self) -> NodeView {
        fields::node_view(self)
    }

    fn panels(&self) -> Vec<Panel> {
        fields::panels(self)
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}

impl NodeRole<Node> for Member {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Ping { period } => self.on_ping(from, period, cx),
            Msg::PingReq { of: target, period } => self.on_ping_req(target, period, cx),

            Msg::Ack { of: target, period } => self.on_ack(target, period, cx),
            _ => panic!("this node never receives this message"),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        let Timer::Beat = timer else { panic!("this node never sets this timer") };
        self.send_heartbeat(cx);
    }

    fn on_command(&mut self, Command::Beat: Command, cx: &mut Cx<'_, Node>) {
        self.send_heartbeat(cx);
    }
}

impl Member {
    fn send_heartbeat(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_heartbeat = self.last_heartbeat.next();
        let beat = self.last_heartbeat;
        fire!(cx, SendHeartbeat, beat);
        cx.send(MONITOR, Msg::Heartbeat(beat));
        cx.set_timer(Timer::Beat, cx.config().heartbeat_delay_range());
    }

    fn on_ping(&mut self, from: NodeId, period: u64, cx: &mut Cx<'_, Node>) {
        let target = self.me;
        fire!(cx, AnswerPing, from, period);
        cx.send(from, Msg::Ack { of: target, period });
    }

    fn on_ping_req(&mut self, target: NodeId, period: u64, cx: &mut Cx<'_, Node>) {
        self.relayed_pings.push((target, period));
        let surplus = self.relayed_pings.len().saturating_sub(MAX_RELAYED_PINGS);
        self.relayed_pings.drain(..surplus);
        fire!(cx, PingForOther, target);
        cx.send(target, Msg::Ping { period });
    }

    fn on_ack(&mut self, target: NodeId, period: u64, cx: &mut Cx<'_, Node>) {
        let relayed = self.relayed_pings.iter().position(|relayed| *relayed == (target, period));
        let Some(index) = relayed else {
            return fire!(cx, IgnoreAck::Unexpected, target);
        };
        self.relayed_pings.remove(index);
        fire!(cx, PassAckOn, target);
        cx.send(MONITOR, Msg::Ack { of: target, period });
    }
}
