//! Claims about a run: the id of a headline, with its arguments. The words are in the lab's `headlines.txt`.

use crate::id::NodeId;
use crate::time::Span;
use crate::view::Value;

/// A statement about the current state of a run. Create one with [`claim!`](crate::claim!).
#[derive(Clone, Debug, PartialEq)]
pub struct Claim {
    /// The id of the entry in `headlines.txt`.
    pub id: &'static str,
    /// The values of the entry's placeholders, by name.
    pub arguments: Vec<(&'static str, Fact)>,
}

impl Claim {
    /// Creates a claim with these arguments.
    pub fn new(id: &'static str, arguments: Vec<(&'static str, Fact)>) -> Claim {
        Claim { id, arguments }
    }

    /// Returns the argument with this name, if any.
    pub fn argument(&self, name: &str) -> Option<&Fact> {
        self.arguments.iter().find(|(known, _)| *known == name).map(|(_, fact)| fact)
    }
}

/// Creates a [`Claim`]. As in `format!`, an argument is either a variable or `name = value`.
///
/// ```
/// use faultline_sim::{Fact, NodeId, claim};
///
/// let leader = NodeId::server(4);
/// let claim = claim!(new_leader, leader, term = 2_u64);
/// assert_eq!((claim.id, claim.argument("term")), ("new_leader", Some(&Fact::Number(2))));
/// ```
#[macro_export]
macro_rules! claim {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($id:ident $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::Claim::new(
            stringify!($id),
            vec![$((stringify!($name), $crate::Fact::from($crate::claim!(@value $name $($value)?)))),*],
        )
    };
}

/// The value of a [reading](crate::Reading), or an argument of a [`Claim`].
#[derive(Clone, Debug, PartialEq)]
pub enum Fact {
    /// Whether something is the case.
    Flag(bool),
    /// A count, an index or an amount.
    Number(i64),
    /// A duration.
    Span(Span),
    /// A name or a value, such as a role or a key.
    Text(String),
    /// Any number of nodes. A single node is a list of one.
    Nodes(Vec<NodeId>),
}

impl Fact {
    /// Returns the nodes, or an empty list for any other kind of fact.
    pub fn nodes(&self) -> &[NodeId] {
        if let Fact::Nodes(nodes) = self { nodes } else { &[] }
    }

    /// Returns the node, if this is exactly one node.
    pub fn node(&self) -> Option<NodeId> {
        if let [node] = self.nodes() { Some(*node) } else { None }
    }

    /// Returns a number, or a duration in microseconds.
    pub fn number(&self) -> Option<i64> {
        match self {
            Fact::Number(number) => Some(*number),
            Fact::Span(span) => Some(span.us().try_into().unwrap_or(i64::MAX)),
            Fact::Flag(_) | Fact::Text(_) | Fact::Nodes(_) => None,
        }
    }

    /// Like [`number`](Fact::number), but returns `None` for a negative number.
    pub fn amount(&self) -> Option<u64> {
        self.number()?.try_into().ok()
    }

    /// Returns the text, if this is a text.
    pub fn text(&self) -> Option<&str> {
        if let Fact::Text(text) = self { Some(text) } else { None }
    }
}

macro_rules! fact_from {
    ($($type:ty: |$value:ident| $fact:expr;)*) => {$(
        impl From<$type> for Fact {
            fn from($value: $type) -> Fact {
                $fact
            }
        }
    )*};
}

fact_from! {
    bool: |flag| Fact::Flag(flag);
    i64: |number| Fact::Number(number);
    u8: |number| Fact::Number(number.into());
    u32: |number| Fact::Number(number.into());
    u64: |number| Fact::Number(number.try_into().unwrap_or(i64::MAX));
    usize: |number| Fact::from(number as u64);
    crate::FaultId: |fault| fault.0.into();
    Span: |span| Fact::Span(span);
    &str: |text| Fact::Text(text.into());
    String: |text| Fact::Text(text);
    &crate::Phrase: |phrase| Fact::Text(phrase.to_string());
    NodeId: |node| Fact::Nodes(vec![node]);
    Option<NodeId>: |node| Fact::Nodes(node.into_iter().collect());
    Vec<NodeId>: |nodes| Fact::Nodes(nodes);
    &[NodeId]: |nodes| Fact::Nodes(nodes.into());
    Value: |value| match value {
        Value::None => Fact::Nodes(Vec::new()),
        Value::Flag(flag) => flag.into(),
        Value::Number(number) => number.into(),
        Value::Word(word) => word.into(),
        Value::Node(node) => node.into(),
        Value::Nodes(nodes) => nodes.into(),
        Value::Text(text) => text.into(),
    };
}
