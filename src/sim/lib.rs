//! Deterministic discrete-event simulation of a distributed system.
//!
//! A [`World`] holds the nodes of one [`Protocol`], the links between them, and a queue of pending events.
//! [`World::step`] takes the earliest event, lets one node handle it, and applies the effects. [`World::apply`] injects
//! an external [`Input`], such as a crash. Both can record what happened as a [`Step`]. Nothing else changes a world,
//! so a run depends only on its *seed, configuration and inputs*.
//!
//! * Time is an integer number of microseconds. Simultaneous events happen in the order in which they were scheduled,
//!   so the order is total.
//! * Nodes have no random number generator: they set a timer to a range, and the world draws the delay. Each link and
//!   each node has its own random stream ([`rng`]), so activity on one link or node does not change the random values
//!   that another draws.
//! * The world handles crashes. The node's memory is lost, its [saved](Cx::save) state survives, and a restart passes
//!   that state to [`Protocol::start`].
//! * A [`Spec`] states the protocol's invariants separately from the node, and is checked after each step. The [request
//!   log](requests) records what clients get, and the [ledger](faults) tracks the effects of each fault.
//! * Cloning a world takes a snapshot.
//!
//! # Example
//!
//! Each node greets its peers when it starts. A cut link loses one of the greetings.
//!
//! ```
//! use faultline_sim::*;
//!
//! #[derive(Clone, Debug, PartialEq, Hash)]
//! struct Hello;
//!
//! impl std::fmt::Display for Hello {
//!     fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
//!         f.write_str("hello")
//!     }
//! }
//!
//! impl Message for Hello {
//!     fn kind(&self) -> &'static str {
//!         "Hello"
//!     }
//! }
//!
//! #[derive(Clone, Debug)]
//! struct Greeter {
//!     greetings: u64,
//! }
//!
//! impl Protocol for Greeter {
//!     type Msg = Hello;
//!     // This protocol uses none of the other types.
//!     type Config = ();
//!     type Durable = ();
//!     type Timer = &'static str;
//!     type Rule = &'static str;
//!     type Command = NodeId;
//!     type Fault = NodeId;
//!
//!     fn start(_: (), cx: &mut Cx<'_, Self>) -> Self {
//!         cx.broadcast(Hello);
//!         Greeter { greetings: 0 }
//!     }
//!
//!     fn on_message(&mut self, _from: NodeId, _: Hello, _: &mut Cx<'_, Self>) {
//!         self.greetings += 1;
//!     }
//!
//!     fn view(&self) -> NodeView {
//!         let fields = vec![Field::new("greetings", self.greetings)];
//!         NodeView { role: "greeter", look: Look::Server, badge: "greetings", fields }
//!     }
//!
//!     fn on_timer(&mut self, _: Self::Timer, _: &mut Cx<'_, Self>) {}
//!     fn on_command(&mut self, _: Self::Command, _: &mut Cx<'_, Self>) {}
//!     fn on_fault(&mut self, _: Self::Fault, _: &mut Cx<'_, Self>) {}
//!     fn set_param(_: &mut (), name: &str, _: u64) -> Result<(), String> {
//!         Err(format!("there is no parameter `{name}`"))
//!     }
//! }
//!
//! let (n1, n2) = (NodeId::server(1), NodeId::server(2));
//! let link = LinkSettings::reliable(Latency::Constant(Span::from_ms(10)));
//! let mut world = World::<Greeter>::new(42, Roster::new(&[('n', 3)]), (), link);
//!
//! world.apply(&Input::Cut(n1, n2), false).unwrap();
//! while world.step(false) {}
//!
//! assert_eq!(world.node(n1).unwrap().greetings, 2);
//! assert_eq!(world.node(n2).unwrap().greetings, 1);
//! ```

mod claim;
pub mod decision;
pub mod faults;
mod field_type;
pub mod fixtures;
pub mod id;
pub mod input;
pub mod labels;
pub mod language;
pub mod linearizability;
pub mod manual;
mod names;
pub mod network;
pub mod orders;
pub mod panel;
pub mod practice;
pub mod program;
pub mod protocol;
pub mod quotation;
pub mod reading;
pub mod requests;
pub mod rng;
pub mod round;
pub mod shared_vec;
mod sorting;
pub mod spec;
pub mod stage;
mod stopwatch;
pub mod system;
pub mod text;
pub mod time;
pub mod trace;
pub mod tracing;
pub mod view;
pub mod world;

pub use claim::{Claim, Fact};
pub use field_type::{FieldType, FieldTypes};
pub use id::{FaultId, MsgId, NodeId, Ppm, StepIndex};
pub use input::{Input, InputError, SpeedChange};
pub use labels::{MessageLabel, NodeCaption, Topic};
pub use language::Phrase;
pub use network::{Latency, LinkSettings};
pub use panel::Panel;
pub use protocol::{Cx, Message, Protocol, RequestTrace, Roster, exactly};
pub use reading::{Aggregation, Reading, ReadingKind, Readings, Unit};
pub use requests::{Audience, Outcome, Request, RequestLog, UserCount, UserState};
pub use shared_vec::SharedVec;
pub use sorting::SharedSort;
pub use spec::{Broken, Service, Spec, Violation};
pub use stopwatch::Stopwatch;
pub use time::{Span, Time};
pub use trace::{Cause, Change, Digest, Firing, Held, Loss, SentMessage, Step};
pub use view::{Belief, Condition, Field, Look, Metric, NodeView, Scene, Standing, Value};
pub use world::World;
