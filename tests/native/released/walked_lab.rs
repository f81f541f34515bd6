//! A minimal lab whose story has no captions. No built-in lab has such a story, but a lab written for a release may.

use std::fmt;

use faultline_kit::{Definition, Lab, Nothing, Run, Running, Setup, Variant, VariantKind};
use faultline_sim::{
    Belief, Broken, Cx, LabContent, Latency, LinkSettings, Look, Message, Metric, NodeId, NodeView,
    Protocol, Roster, Service, Span, Spec, World, exactly,
};

/// The points never come, so each part ends after its `after`.
const STORY: &str = r#"
problem:   Servers crash.
mechanism: They restart.
figure:    Servers up
value:     metric("up")
unit:      server | servers

press: Kill two servers
do:    crash n1
do:    crash n2
after: 1s
point: two_down

press: Start again, and kill one
with:  variant=other
do:    crash n3
after: 1s
point: one_down

press: Go back, and restart both
from:  1
do:    restart n1
do:    restart n2
after: 1s
point: all_up
tone:  good
"#;

pub static LAB: Lab = Lab {
    id: "walked",
    title: "Walked",
    variants: &[
        Variant { name: "corrected", kind: VariantKind::Corrected, what: "", witnesses: &[] },
        Variant { name: "other", kind: VariantKind::Mutation, what: "", witnesses: &[] },
    ],
    goals: &[Definition { name: "started", means: "The servers have started." }],
    recovers_to: "started",
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let link = LinkSettings::reliable(Latency::Constant(Span::from_ms(10)));
    let world = World::<Server>::new(setup.seed, Roster::new(&[('n', 3)]), (), link);
    Ok(Box::new(Running::<Server, Observer>::new(world)))
}

#[derive(Clone, Debug, PartialEq, Hash)]
struct Hello;

impl fmt::Display for Hello {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("hello")
    }
}

impl Message for Hello {
    fn kind(&self) -> &'static str {
        "Hello"
    }
}

/// A server that greets the others twice a second.
#[derive(Clone, Debug)]
struct Server;

impl Protocol for Server {
    type Config = ();
    type Msg = Hello;
    type Timer = &'static str;
    type Command = Nothing;
    type Fault = Nothing;
    type Durable = ();
    type Rule = &'static str;

    fn start((): (), cx: &mut Cx<'_, Self>) -> Server {
        cx.set_timer("greet", exactly(Span::from_ms(500)));
        Server
    }

    fn on_timer(&mut self, timer: &'static str, cx: &mut Cx<'_, Self>) {
        cx.broadcast(Hello);
        cx.set_timer(timer, exactly(Span::from_ms(500)));
    }

    fn on_message(&mut self, _: NodeId, _: Hello, _: &mut Cx<'_, Self>) {}

    fn on_command(&mut self, _: Nothing, _: &mut Cx<'_, Self>) {}

    fn on_fault(&mut self, _: Nothing, _: &mut Cx<'_, Self>) {}

    fn view(&self) -> NodeView {
        NodeView { role: "server", look: Look::Server, badge: "", fields: Vec::new() }
    }

    fn set_param((): &mut (), name: &str, _: u64) -> Result<(), String> {
        Err(format!("there is no parameter `{name}`"))
    }
}

#[derive(Clone)]
struct Observer;

impl Spec<Server> for Observer {
    const CONTENT: LabContent = LabContent::new("", STORY);

    fn new(_: &World<Server>) -> Observer {
        Observer
    }

    fn observe(&mut self, _: &World<Server>) -> Result<(), Broken> {
        Ok(())
    }

    fn service(&self, _: &World<Server>) -> Service {
        Service { users: "servers", failing: 0, total: 3, failed: false }
    }

    fn settle(&self, _: &World<Server>) -> Span {
        Span::from_secs(1)
    }

    fn holds(&self, goal: &str, world: &World<Server>) -> Option<bool> {
        (goal == "started").then(|| world.now().0 > 0)
    }

    fn find(&self, _: &str, _: &World<Server>) -> Option<NodeId> {
        None
    }

    fn beliefs(&self, _: &World<Server>, _: NodeId) -> Vec<Belief> {
        Vec::new()
    }

    fn metrics(&self, world: &World<Server>) -> Vec<Metric> {
        vec![Metric { name: "up", unit: "", value: world.living().count() as u64 }]
    }
}
