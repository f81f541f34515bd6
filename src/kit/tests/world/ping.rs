//! A minimal protocol and its spec.

use std::fmt;

use faultline_sim::*;

/// Every node periodically pings all others, and answers each ping. A node that does not answer in time is suspected.
#[derive(Clone, Debug)]
pub struct Ping {
    pub received: u64,
    pub restarts: u64,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Msg {
    Ping(u64),
    Pong(u64),
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Ping(n) => write!(f, "Ping {n}"),
            Msg::Pong(n) => write!(f, "Pong {n}"),
        }
    }
}

impl Message for Msg {
    fn kind(&self) -> &'static str {
        match self {
            Msg::Ping(_) => "Ping",
            Msg::Pong(_) => "Pong",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Ping,
    Silence,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Ping => "ping",
            Timer::Silence => "silence",
        })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum Rule {
    Answer,
}

impl From<Rule> for &'static str {
    fn from(_: Rule) -> &'static str {
        "answer"
    }
}

/// The command type of a protocol without commands.
#[derive(Debug)]
pub enum NoCommand {}

impl std::str::FromStr for NoCommand {
    type Err = String;
    fn from_str(_: &str) -> Result<NoCommand, String> {
        Err("there are no commands here".into())
    }
}

/// A fault that resets the node's count of received messages.
#[derive(Debug)]
pub struct ForgetFault;

impl std::str::FromStr for ForgetFault {
    type Err = String;
    fn from_str(text: &str) -> Result<ForgetFault, String> {
        if text == "forget" {
            Ok(ForgetFault)
        } else {
            Err("the only fault here is `forget`".into())
        }
    }
}

const PING_INTERVAL: Span = Span::from_ms(100);
const SUSPECT_AFTER: Span = Span::from_ms(250);

impl Protocol for Ping {
    type Config = u64;
    type Msg = Msg;
    type Timer = Timer;
    type Command = NoCommand;
    type Fault = ForgetFault;
    type Durable = u64;
    type Rule = Rule;

    fn start(durable: u64, cx: &mut Cx<'_, Ping>) -> Ping {
        cx.save(durable + 1);
        cx.set_timer(Timer::Ping, PING_INTERVAL..Span(PING_INTERVAL.0 + 10_000));
        cx.set_timer(Timer::Silence, exactly(SUSPECT_AFTER));
        Ping { received: 0, restarts: durable }
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Ping>) {
        self.received += 1;
        cx.trust(from);
        cx.set_timer(Timer::Silence, exactly(SUSPECT_AFTER));
        if let Msg::Ping(n) = msg {
            cx.fire(Rule::Answer, || format!("{from} asked"));
            cx.send(from, Msg::Pong(n));
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Ping>) {
        match timer {
            Timer::Ping => {
                let n = cx.pick(100);
                cx.broadcast(Msg::Ping(n));
                cx.set_timer(Timer::Ping, exactly(PING_INTERVAL));
            }
            Timer::Silence => {
                if let Some(&other) = cx.peers().first() {
                    cx.suspect(other);
                }
                cx.set_timer(Timer::Silence, exactly(SUSPECT_AFTER));
            }
        }
    }

    fn on_command(&mut self, command: NoCommand, _: &mut Cx<'_, Ping>) {
        match command {}
    }

    fn on_fault(&mut self, _: ForgetFault, _: &mut Cx<'_, Ping>) {
        self.received = 0;
    }

    fn view(&self) -> NodeView {
        NodeView {
            role: "node",
            look: Look::Follower,
            badge: "heard",
            fields: vec![Field::new("heard", self.received), Field::new("restarts", self.restarts)],
        }
    }

    fn set_param(config: &mut u64, name: &str, value: u64) -> Result<(), String> {
        if name != "n" {
            return Err(format!("no `{name}`"));
        }
        *config = value;
        Ok(())
    }
}

/// A spec that reports an error and a failure while any node is down.
#[derive(Clone)]
pub struct PingSpec;

readings! { |_spec: &PingSpec, _world: &World<Ping>| }

impl Spec<Ping> for PingSpec {
    fn new(_: &World<Ping>) -> PingSpec {
        PingSpec
    }
    fn observe(&mut self, _: &World<Ping>) -> Result<(), Broken> {
        Ok(())
    }
    fn current_error(&self, world: &World<Ping>) -> Option<Phrase> {
        let down = |id: &&NodeId| world.condition(**id) == Some(Condition::Down);
        world.roster().ids().iter().any(|id| down(&id)).then(|| Phrase::verbatim("a node is down"))
    }
    fn service(&self, world: &World<Ping>) -> Service {
        let failing = world.roster().ids().len() as u32 - world.living().count() as u32;
        Service { users: "nodes", failing, total: 2, failed: failing > 0, unmet_need: None }
    }
    fn settle(&self, _: &World<Ping>) -> Span {
        Span::from_ms(500)
    }
    fn beliefs(&self, _: &World<Ping>, _: NodeId) -> Vec<Belief> {
        Vec::new()
    }
}
