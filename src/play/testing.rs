//! A minimal lab for this crate's tests: nodes that greet their neighbours and count the answers.

use std::fmt;
use std::str::FromStr;

use faultline_kit::{Definition, Lab, Param, Run, Running, Setup, Variant, VariantKind};
use faultline_sim::{
    Belief, Broken, Cx, Field, Latency, LinkSettings, Look, Message, NodeId, NodeView, Phrase,
    Protocol, Roster, Service, Span, Spec, Time, World, exactly,
};

use super::script::{Script, ScriptError};

faultline_kit::register_catalogue!(faultline_kit::catalogue!(RING));

pub static RING: Lab = Lab {
    id: "ring",
    title: "Ring",
    section: "Tests",
    summary: "Nodes that greet their neighbours.",
    params: &[
        Param {
            name: "nodes",
            label: "Nodes",
            unit: "",
            choices: &[],
            range: (2, 9),
            default: 3,
            live: false,
            meaning: "How many nodes there are.",
            group: "",
        },
        Param {
            name: "greet_ms",
            label: "Time between greetings",
            unit: "ms",
            choices: &[],
            range: (1, 10_000),
            default: 100,
            live: true,
            meaning: "How long a node waits before it greets again.",
            group: "",
        },
    ],
    variants: &[
        Variant {
            name: "corrected",
            kind: VariantKind::Corrected,
            what: "Counts each answer once.",
            witnesses: &[],
        },
        Variant {
            name: "double",
            kind: VariantKind::Mutation,
            what: "Counts each answer twice.",
            witnesses: &[],
        },
    ],
    rules: "\
[greet]
cite: this test
code:
  on greet: send Hello
why: To have something to do.
say: greets a neighbour
[answer]
cite: this test
code:
  on Hello: send Hi
why: To be polite.
say: answers
[count]
cite: this test
code:
  on Hi: answers ← answers + 1
why: To see something change.
say: counts the answer
",
    invariants: &[Definition { name: "even-handed", means: "No node counts more than it asked." }],
    readings: READINGS,
    recovers_to: "warm",
    commands: &[Definition { name: "add NUMBER", means: "Adds this number to the count." }],
    faults: &[Definition { name: "forget", means: "Counts from zero again." }],
    scenarios: &[],
    studies: &[],
    start,
    ..Lab::EMPTY
};

/// Parses a script for the test lab.
pub(crate) fn parse_ring_script(text: &str) -> Result<Script, ScriptError> {
    super::script::read_with(text, &[&RING])
}

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    let config = Config {
        greet_interval: Span::from_ms(setup.param("greet_ms")),
        increment_per_answer: if setup.variant().name == "double" { 2 } else { 1 },
    };
    let roster = Roster::new(&[('n', setup.param("nodes") as u8)]);
    let latency = Latency::Uniform { min: Span::from_ms(5), max: Span::from_ms(15) };
    let link = LinkSettings::reliable(latency);
    let world = World::<Node>::new(setup.seed, roster, config, link);
    Ok(Box::new(Running::<Node, RingSpec>::new(world)))
}

#[derive(Clone)]
pub struct Config {
    greet_interval: Span,
    increment_per_answer: u64,
}

#[derive(Clone, Debug)]
pub struct Node {
    greetings_sent: u64,
    answers: u64,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Msg {
    Hello(u64),
    Hi(u64),
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Hello(count) | Msg::Hi(count) => write!(f, "count={count}"),
        }
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &["Hello", "Hi"];

    fn kind(&self) -> &'static str {
        match self {
            Msg::Hello(_) => "Hello",
            Msg::Hi(_) => "Hi",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Greet,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("greet")
    }
}

#[derive(Debug)]
pub struct AddCommand(u64);

impl FromStr for AddCommand {
    type Err = String;
    fn from_str(text: &str) -> Result<AddCommand, String> {
        let number = text.strip_prefix("add ").and_then(|number| number.parse().ok());
        number.map(AddCommand).ok_or_else(|| "expected `add NUMBER`".into())
    }
}

#[derive(Debug)]
pub struct ForgetFault;

impl FromStr for ForgetFault {
    type Err = String;
    fn from_str(text: &str) -> Result<ForgetFault, String> {
        if text == "forget" { Ok(ForgetFault) } else { Err("expected `forget`".into()) }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum Rule {
    Greet,
    Answer,
    Count,
}

impl From<Rule> for &'static str {
    fn from(rule: Rule) -> &'static str {
        match rule {
            Rule::Greet => "greet",
            Rule::Answer => "answer",
            Rule::Count => "count",
        }
    }
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = AddCommand;
    type Fault = ForgetFault;
    type Durable = u64;
    type Rule = Rule;

    fn start(durable: u64, cx: &mut Cx<'_, Self>) -> Node {
        cx.set_timer(Timer::Greet, Span::ZERO..cx.config().greet_interval);
        Node { greetings_sent: durable, answers: durable }
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Hello(count) => {
                cx.fire(Rule::Answer, || format!("{from} greets"));
                cx.send(from, Msg::Hi(count));
            }
            Msg::Hi(_) => {
                cx.fire(Rule::Count, || format!("{from} answers"));
                self.answers += cx.config().increment_per_answer;
                cx.save(self.answers);
            }
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Self>) {
        cx.fire(Rule::Greet, || "it is time".into());
        let peers = cx.peers().len() as u64;
        let index = cx.pick(peers) as usize;
        let peer = cx.peers()[index];
        self.greetings_sent += 1;
        cx.send(peer, Msg::Hello(self.greetings_sent));
        let greet = cx.config().greet_interval;
        cx.set_timer(Timer::Greet, exactly(greet));
    }

    fn on_command(&mut self, AddCommand(number): AddCommand, _: &mut Cx<'_, Self>) {
        self.greetings_sent += number;
        self.answers += number;
    }

    fn on_fault(&mut self, _: ForgetFault, _: &mut Cx<'_, Self>) {
        self.answers = 0;
    }

    fn view(&self) -> NodeView {
        let (role, look) =
            if self.answers >= 10 { ("warm", Look::Leader) } else { ("cold", Look::Follower) };
        let fields =
            vec![Field::new("answers", self.answers), Field::new("asked", self.greetings_sent)];
        NodeView { role, look, badge: "answers", fields }
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        if name != "greet_ms" {
            return Err(format!("`{name}` cannot change"));
        }
        config.greet_interval = Span::from_ms(value);
        Ok(())
    }
}

#[derive(Clone)]
pub struct RingSpec;

faultline_kit::readings! {
    |_spec: &RingSpec, world: &World<Node>|

    /// Every node has had ten answers.
    goal "warm" => world.nodes().count() > 0 && world.nodes().all(|(.., node)| node.answers >= 10),
    /// The node with the most answers.
    selector "first" => {
        let answered = world.living().filter(|(_, node)| node.answers > 0);
        answered.max_by_key(|(id, node)| (node.answers, std::cmp::Reverse(*id))).map(|(id, _)| id)
    },
}

impl Spec<Node> for RingSpec {
    fn new(_: &World<Node>) -> RingSpec {
        RingSpec
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let Some((id, node)) = world.last().node.and_then(|id| Some((id, world.node(id)?))) else {
            return Ok(());
        };
        if node.answers <= node.greetings_sent {
            return Ok(());
        }
        let why = Phrase::verbatim(format!(
            "{id} asked {} times and counts {}",
            node.greetings_sent, node.answers
        ));
        Err(Broken { invariant: "even-handed", why })
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        let all = world.nodes().count();
        (world.living().count() < all).then(|| Phrase::verbatim("a node is down"))
    }

    fn service(&self, world: &World<Node>) -> Service {
        let total = world.nodes().count() as u32;
        let failing = total - world.living().count() as u32;
        Service { users: "nodes", failing, total, failed: failing * 2 > total, unmet_need: None }
    }

    fn settle(&self, _: &World<Node>) -> Span {
        Span::from_secs(1)
    }

    fn beliefs(&self, _: &World<Node>, _: NodeId) -> Vec<Belief> {
        Vec::new()
    }
}

/// Converts milliseconds to a [`Time`].
pub fn ms(ms: u64) -> Time {
    Time(ms * 1_000)
}
