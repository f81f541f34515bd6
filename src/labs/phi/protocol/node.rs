//! The lab's node type, and the nodes that send heartbeats.

use faultline_kit::detection::beat::{Beat, next_incarnation};
use faultline_kit::{NodeRole, fire, roles};
use faultline_sim::{Cx, LinkSettings, NodeId, NodeView, Protocol, Span, exactly};

use super::config::Config;
use super::fields;
use super::message::{Command, Fault, Heartbeat, Timer};
use super::monitor::Monitor;
use super::printed::PrintedMonitor;
use super::rules::{Rule, reasons};

/// A node of this lab.
#[derive(Clone, Debug)]
pub enum Node {
    Sender(Sender),
    Monitor(Monitor),
    AsPrintedMonitor(PrintedMonitor),
}

/// A monitored node, which sends heartbeats.
#[derive(Clone, Debug)]
pub struct Sender {
    pub last_heartbeat: Beat,
}

/// State that survives a crash: the node's incarnation number.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Durable {
    pub incarnation: u64,
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Heartbeat;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = Durable;
    type Rule = Rule;

    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Node {
        match cx.me().letter() {
            'n' => Node::Sender(Sender::start(durable, cx)),
            _ if cx.config().is_printed() => Node::AsPrintedMonitor(PrintedMonitor::start(cx)),
            _ => Node::Monitor(Monitor::start(cx)),
        }
    }

    roles!(Sender, Monitor, AsPrintedMonitor);

    fn view(&self) -> NodeView {
        fields::node_view(self)
    }

    fn network(config: &Config) -> Option<LinkSettings> {
        Some(config.network.link())
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set_live_param(name, value)
    }
}

impl NodeRole<Node> for Sender {
    fn on_message(&mut self, _: NodeId, _: Heartbeat, _: &mut Cx<'_, Node>) {
        panic!("only the monitor receives heartbeats")
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        let Timer::Beat = timer else { panic!("this node never sets this timer") };
        self.send_heartbeat(cx);
    }

    fn on_command(&mut self, Command::Beat: Command, cx: &mut Cx<'_, Node>) {
        self.send_heartbeat(cx);
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        let Fault::Stall(span) = fault;
        fire!(cx, Stall, span);
        cx.set_timer(Timer::Beat, exactly(span));
    }
}

impl Sender {
    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Sender {
        let incarnation = next_incarnation(durable.incarnation, cx.now());
        cx.save(Durable { incarnation });
        fire!(cx, BeginLife, incarnation);
        let every = cx.config().interval;
        cx.set_timer(Timer::Beat, Span::ZERO..every);
        Sender { last_heartbeat: Beat { incarnation, number: 0 } }
    }

    fn send_heartbeat(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_heartbeat = self.last_heartbeat.next();
        let beat = self.last_heartbeat;
        fire!(cx, SendHeartbeat, beat);
        for monitor in cx.all('m').to_vec() {
            cx.send(monitor, Heartbeat(beat));
        }
        let wait = draw_heartbeat_interval(cx);
        cx.set_timer(Timer::Beat, exactly(wait));
    }
}

/// Returns the time until the next heartbeat. The jitter is derived from the sum of four uniform random numbers, so the
/// result is approximately normally distributed around the configured interval.
fn draw_heartbeat_interval(cx: &mut Cx<'_, Node>) -> Span {
    let Config { interval, jitter, .. } = *cx.config();
    if jitter == Span::ZERO {
        return interval;
    }
    let sum: u64 = (0..4).map(|_| cx.pick(1_001)).sum();
    // The sum has a mean of 2000 and a standard deviation of 578.
    let wait = interval.0 as i64 + jitter.0 as i64 * (sum as i64 - 2_000) / 578;
    Span(wait.max(1) as u64)
}
