//! The visible state of a world, as plain data. Protocols never read it.

use std::fmt;
use std::rc::Rc;

use serde::Serialize;

use crate::msg;

use super::faults::FaultInputs;
use super::faults::Observations;
use super::faults::{Alarm, FaultRecord};
use super::id::{MsgId, NodeId, StepIndex};
use super::labels::{MessageLabel, NodeCaption};
use super::manual::Waiting;
use super::network::LinkSettings;
use super::panel::Panel;
use super::requests::RequestHistory;
use super::spec::{Service, Violation};
use super::stage::{Drawing, Key, Stage};
use super::time::{Span, Time};

/// The state that a node exposes for display.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct NodeView {
    /// The protocol's name for the node's current role, such as `leader` or `candidate`.
    pub role: &'static str,
    /// How the node's current role is drawn.
    pub look: Look,
    /// The name of the field that is shown on the node itself, such as `term`.
    pub badge: &'static str,
    /// The node's variables. A node must return the same fields in the same order every time.
    pub fields: Vec<Field>,
}

/// How a role is drawn: a shape, an icon and a colour, the same in all labs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Look {
    /// Leads the group.
    Leader,
    /// Is trying to become the leader.
    Candidate,
    /// Follows a leader.
    Follower,
    /// Sends requests to the system from outside.
    Client,
    /// Does work for others: a service, a worker.
    Server,
    /// Stores data for others: a database, a disk.
    Store,
    /// Forwards requests: a gateway, a load balancer, a supervisor.
    Relay,
}

/// A node's membership status in the group of nodes that vote or receive work. It is used by labs in which membership
/// can change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Standing {
    /// A voting member.
    Votes,
    /// A voter in both the old and the new configuration of a membership change.
    VotesInBoth,
    /// A voter in only the new configuration of a membership change.
    VotesInNew,
    /// A voter in only the old configuration of a membership change. The node is about to leave the group.
    VotesInOld,
    /// A learner: it receives all updates but does not vote.
    Learns,
    /// Not a member.
    Outside,
}

impl Standing {
    /// Returns the status as shown to users, such as `votes in both`.
    pub fn word(self) -> &'static str {
        match self {
            Standing::Votes => msg!("votes"),
            Standing::VotesInBoth => msg!("votes in both"),
            Standing::VotesInNew => msg!("votes in the new"),
            Standing::VotesInOld => msg!("votes in the old"),
            Standing::Learns => msg!("learns"),
            Standing::Outside => msg!("outside"),
        }
    }
}

/// A named variable in a node's view.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Field {
    /// The name shown to users.
    pub name: &'static str,
    /// The current value.
    pub value: Value,
    /// Whether a change of this field is a turning point, at which the player's "Next change" button stops.
    pub notable: bool,
}

impl Field {
    /// Returns an ordinary field: the player's "Next change" button does not stop when this field changes.
    pub fn new(name: &'static str, value: impl Into<Value>) -> Field {
        Field { name, value: value.into(), notable: false }
    }

    /// Returns a field whose changes are turning points of the run, at which the player's "Next change" button stops.
    /// Examples are the current term and the current leader.
    pub fn notable(name: &'static str, value: impl Into<Value>) -> Field {
        Field { name, value: value.into(), notable: true }
    }
}

/// A field's value. Numbers and names are not formatted until they are shown, so that creating a view is cheap.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
pub enum Value {
    /// No value, shown as `none`.
    None,
    /// A boolean, shown as `yes` or `no`.
    Flag(bool),
    /// A count or an index.
    Number(u64),
    /// A fixed string, which needs no allocation.
    Word(&'static str),
    /// A reference to one node.
    Node(NodeId),
    /// A list of nodes, shown as `nobody` if it is empty.
    Nodes(Vec<NodeId>),
    /// Formatted text.
    Text(String),
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::None => f.write_str("none"),
            Value::Flag(true) => f.write_str("yes"),
            Value::Flag(false) => f.write_str("no"),
            Value::Number(number) => write!(f, "{number}"),
            Value::Word(word) => f.write_str(word),
            Value::Node(node) => write!(f, "{node}"),
            Value::Nodes(nodes) if nodes.is_empty() => f.write_str("nobody"),
            Value::Nodes(nodes) => {
                for (i, node) in nodes.iter().enumerate() {
                    write!(f, "{}{node}", if i == 0 { "" } else { ", " })?;
                }
                Ok(())
            }
            Value::Text(text) => f.write_str(text),
        }
    }
}

impl From<bool> for Value {
    fn from(flag: bool) -> Value {
        Value::Flag(flag)
    }
}

impl From<u64> for Value {
    fn from(number: u64) -> Value {
        Value::Number(number)
    }
}

impl From<&'static str> for Value {
    fn from(word: &'static str) -> Value {
        Value::Word(word)
    }
}

impl From<NodeId> for Value {
    fn from(node: NodeId) -> Value {
        Value::Node(node)
    }
}

impl From<Option<NodeId>> for Value {
    fn from(node: Option<NodeId>) -> Value {
        node.map_or(Value::None, Value::Node)
    }
}

impl From<Vec<NodeId>> for Value {
    fn from(nodes: Vec<NodeId>) -> Value {
        Value::Nodes(nodes)
    }
}

impl From<String> for Value {
    fn from(text: String) -> Value {
        Value::Text(text)
    }
}

/// A node's belief about the world, compared with the truth.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Belief {
    /// The subject of the belief, such as `leader`.
    pub about: &'static str,
    /// The value that the node believes.
    pub believes: Value,
    /// The actual value.
    pub truth: Value,
    /// Whether the belief is correct.
    pub right: bool,
    /// A short explanation: "n5 is down".
    pub note: String,
}

/// A measurement of the run so far.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Metric {
    /// The name shown to users.
    pub name: &'static str,
    /// The unit, such as `messages` or `µs`.
    pub unit: &'static str,
    /// The measured value, in `unit`.
    pub value: u64,
}

/// Whether a node is running.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Condition {
    /// Running and handling events.
    Up,
    /// Frozen until it is resumed. Its timers and messages wait.
    Paused,
    /// Crashed. Only its saved state survives.
    Down,
}

impl Condition {
    /// Returns the condition's name: `up`, `paused` or `down`.
    pub fn word(self) -> &'static str {
        match self {
            Condition::Up => msg!("up"),
            Condition::Paused => msg!("paused"),
            Condition::Down => msg!("down"),
        }
    }
}

/// The visible state of the whole world at one instant.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Scene {
    /// The current simulated time.
    pub time: Time,
    /// The index that the next step will have.
    pub next_step: StepIndex,
    /// Every node that has started, in roster order.
    pub nodes: Vec<SceneNode>,
    /// The messages in flight, in the order in which they were sent.
    pub messages: Vec<Flight>,
    /// Every link that is cut or has its own settings. All others use `default_link`.
    pub links: Vec<SceneLink>,
    /// The settings of all links that have not been altered.
    pub default_link: LinkSettings,
    /// The fault records of the ledger.
    pub faults: Vec<Rc<FaultRecord>>,
    /// The false alarms: cases in which a node was suspected although it was able to answer.
    pub false_alarms: Vec<Alarm>,
    /// The current internal error, whether or not users notice it.
    pub error: Option<crate::faults::SystemError>,
    /// How users are currently served.
    pub service: Service,
    /// The intervals in which users were not served. The last one may be ongoing.
    #[serde(rename = "failures_us", skip_serializing_if = "Vec::is_empty")]
    pub failures: Vec<(Time, Time)>,
    /// The outcomes of the clients' requests.
    pub requests: RequestHistory,
    /// Damage that remains after the service has resumed, such as lost writes.
    pub damage: Option<crate::Phrase>,
    /// The invariants that have been violated so far.
    pub violations: Vec<Violation>,
    /// The lab's measurements of the run so far.
    pub metrics: Vec<Metric>,
    /// The lab's panels about the run as a whole.
    pub panels: Vec<Panel>,
    /// The lab's suggested actions. This field and those below are not serialized.
    #[serde(skip)]
    pub stage: Stage,
    /// The lab's own picture, or what it draws beside its ring.
    #[serde(skip)]
    pub drawing: Option<Drawing>,
    /// The keys of the only parts of the drawing that are shown, or `None` for the whole picture.
    #[serde(skip)]
    pub shown_parts: Option<Vec<Key>>,
    /// The names of the parts of the drawing that a story has not introduced.
    #[serde(skip)]
    pub hidden_parts: Vec<&'static str>,
    /// Whether everything is hidden that could give away the answer to a lesson's open question.
    #[serde(skip)]
    pub is_concealed: bool,
    /// The messages and timers that wait, if the network is manual.
    #[serde(skip)]
    pub(crate) waiting: Option<Rc<Waiting>>,
    #[serde(skip)]
    pub(crate) fault_inputs: FaultInputs,
    /// The periods of errors, failures and damage so far.
    #[serde(skip)]
    pub observations: Observations,
}

/// A node in a [`Scene`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SceneNode {
    /// The node's identifier.
    pub id: NodeId,
    /// Whether the node is up, paused or down.
    pub condition: Condition,
    /// Processing time added to every event that the node handles.
    pub slow: Span,
    /// Time that each write to the node's disk takes.
    pub slow_disk: Span,
    /// The skew of the node's clock, in parts per million. Positive means fast.
    pub skew_ppm: i32,
    /// The node's latest view. A crashed node keeps the view from before the crash.
    pub view: NodeView,
    /// The downstream nodes that this node calls, if it calls only some of them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub calls: Option<Vec<NodeId>>,
    /// The node's tables and charts.
    pub panels: Vec<Panel>,
    /// The pending timers, sorted by name.
    pub timers: Vec<SceneTimer>,
    /// The node's beliefs, each compared with the truth.
    pub beliefs: Vec<Belief>,
    /// The node's membership status, or `None` if membership is fixed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub standing: Option<Standing>,
    /// The nodes that this node considers failed.
    pub suspects: Vec<NodeId>,
    /// Number of messages and timers that are waiting because the node is paused.
    pub waiting: u64,
    /// Whether the node has a lab-specific fault.
    pub ails: bool,
    /// The lab's caption for the node on the stage.
    #[serde(skip)]
    pub caption: Option<NodeCaption>,
}

/// A pending timer of a [`SceneNode`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SceneTimer {
    /// The timer's name, as used in scripts.
    pub name: String,
    /// The range from which the delay was drawn, on the node's clock.
    pub range: (Span, Span),
    /// When the timer was set, in world time.
    pub set_at: Time,
    /// When the timer expires, in world time.
    pub due: Time,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Flight {
    /// The message's addresses, times and content.
    pub message: Envelope,
    /// The message's expected outcome: whether it will be delivered, and if not, why.
    pub fate: DeliveryOutcome,
}

/// One message, as plain data.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Envelope {
    /// The message's identifier.
    pub id: MsgId,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The message's type: `RequestVote`.
    pub kind: &'static str,
    /// The content in one line. The string is reference-counted, because both the sending step and the receiving step
    /// include it.
    pub text: Rc<str>,
    /// The progress of a transfer that spans several messages: `(4, 7)` for piece 4 of 7.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub part: Option<(u32, u32)>,
    /// The lab's label for the message on the stage.
    #[serde(skip)]
    pub label: Option<MessageLabel>,
    /// When the message leaves the sender.
    pub sent_at: Time,
    /// When the message arrives, or would arrive if it were not lost.
    pub arrives_at: Time,
}

/// The expected outcome of a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum DeliveryOutcome {
    /// The message will be delivered, unless a fault intervenes.
    Travelling,
    /// The message has arrived at a paused node and is waiting there.
    Waiting,
    /// The link will lose the message at random.
    Lost,
    /// The message was sent on a cut link.
    Cut,
    /// An input, such as a user's action, dropped the message.
    Dropped,
    /// The message is corrupted, and will fail the receiver's checksum.
    Corrupted,
    /// The message will be lost because too many messages were in flight.
    Overflow,
}

/// A directed link that is cut or has its own settings.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SceneLink {
    /// The sending end.
    pub from: NodeId,
    /// The receiving end.
    pub to: NodeId,
    /// Whether this direction is cut.
    pub cut: bool,
    /// The link's own settings, if they differ from the default.
    pub settings: Option<LinkSettings>,
}
