//! The plain words that a lab gives its messages and nodes on the stage. No protocol reads them.

use std::borrow::Cow;

use crate::id::NodeId;

/// What a message says, for a reader who does not know the protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageLabel {
    /// Up to three plain words: "Vote for me?".
    pub text: Cow<'static, str>,
    pub topic: Topic,
    /// Whether it answers another message. Replies are drawn outlined, requests solid.
    pub is_reply: bool,
}

/// What a message is about. It decides the colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// Heartbeats and plain acknowledgements. They are drawn as dots, and diagrams fold them.
    Routine,
    /// Requests of clients, and the data that follow from them.
    Work,
    /// Choosing a leader.
    Election,
}

impl MessageLabel {
    /// Returns the label of a message that asks for something or announces it.
    pub fn request(topic: Topic, text: impl Into<Cow<'static, str>>) -> MessageLabel {
        MessageLabel { text: text.into(), topic, is_reply: false }
    }

    /// Returns the label of an answer.
    pub fn reply(topic: Topic, text: impl Into<Cow<'static, str>>) -> MessageLabel {
        MessageLabel { text: text.into(), topic, is_reply: true }
    }
}

/// The line under a node's role.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeCaption {
    /// The line itself: "term 2, has 2 of 3 votes".
    pub text: String,
    /// A shorter form for small screens: "2 of 3 votes".
    pub short: String,
    /// How many votes or answers the node has, and how many it needs.
    pub progress: Option<(u32, u32)>,
    /// Whether the node is not getting what it needs.
    pub is_trouble: bool,
    /// The node that a client is talking to.
    pub peer: Option<NodeId>,
}

impl NodeCaption {
    /// Returns a caption that is short enough for every screen.
    pub fn new(text: impl Into<String>) -> NodeCaption {
        let text = text.into();
        NodeCaption { short: text.clone(), text, ..NodeCaption::default() }
    }
}
