//! Plain-language labels for messages and nodes on the stage. Protocols never read them.

use std::borrow::Cow;

use crate::id::NodeId;

/// A message's label, for readers who do not know the protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageLabel {
    /// Up to three plain words: "Vote for me?".
    pub text: Cow<'static, str>,
    /// A longer text, which a picture prefers where it has room: "Vote for me? Term 3".
    pub long_text: Option<String>,
    /// The category of the message, which determines its colour.
    pub topic: Topic,
    /// Whether the message answers another one. Replies are drawn outlined, and requests solid.
    pub is_reply: bool,
}

/// The category of a message, which determines its colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// Heartbeats and plain acknowledgements. They are drawn as dots, and collapsed in diagrams.
    Routine,
    /// Client requests, and the data traffic that they cause.
    Work,
    /// Leader election.
    Election,
}

impl MessageLabel {
    /// Returns the label of a request or an announcement.
    pub fn request(topic: Topic, text: impl Into<Cow<'static, str>>) -> MessageLabel {
        MessageLabel { text: text.into(), long_text: None, topic, is_reply: false }
    }

    /// Returns the label of a reply.
    pub fn reply(topic: Topic, text: impl Into<Cow<'static, str>>) -> MessageLabel {
        MessageLabel { is_reply: true, ..MessageLabel::request(topic, text) }
    }

    /// Adds a longer text.
    pub fn with_long_text(self, text: String) -> MessageLabel {
        MessageLabel { long_text: Some(text), ..self }
    }

    /// Returns the texts, the longest first.
    pub fn texts(&self) -> impl Iterator<Item = &str> {
        self.long_text.as_deref().into_iter().chain([&*self.text])
    }
}

/// The caption under a node's role on the stage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeCaption {
    /// The full text: "term 2, has 2 of 3 votes".
    pub text: String,
    /// A shorter form for small screens: "2 of 3 votes".
    pub short: String,
    /// How many votes or answers the node has, and how many it needs.
    pub progress: Option<(u32, u32)>,
    /// Whether the caption reports a problem, such as a node that is not getting the votes or answers that it needs.
    pub is_trouble: bool,
    /// Whether the node is a client whose user waits. The run sets this, and not the lab.
    pub is_waiting: bool,
    /// The node that a client is talking to.
    pub peer: Option<NodeId>,
}

impl NodeCaption {
    /// Returns a caption that uses the same text on screens of every size.
    pub fn new(text: impl Into<String>) -> NodeCaption {
        let text = text.into();
        NodeCaption { short: text.clone(), text, ..NodeCaption::default() }
    }

    /// Returns the caption of the same client while its user waits.
    pub fn waiting(self) -> NodeCaption {
        let Some(peer) = self.peer else { return NodeCaption { is_waiting: true, ..self } };
        let short = crate::tr!("short caption of a client" => "waits").into();
        NodeCaption { text: crate::tr!("waits for {peer}"), short, is_waiting: true, ..self }
    }
}
