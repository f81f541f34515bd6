//! The messages of Paxos, and the names and votes in them.

use std::fmt;

use faultline_sim::{Message, MessageLabel, NodeId, Topic, tr};

/// A client, and the value that gives the seat to that client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Name {
    Anna,
    Ben,
}

/// A name that an acceptor accepted, and the round in which it did.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    pub round: u64,
    pub name: Name,
}

/// A set of acceptors. Bit 0 is `a1`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct AcceptorSet(pub u8);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    Prepare { round: u64 },
    Promise { round: u64, accepted: Option<Vote> },
    Accept { round: u64, name: Name },
    Accepted { round: u64 },
    Reject { round: u64, promised: u64 },
}

impl Name {
    pub const BOTH: [Name; 2] = [Name::Anna, Name::Ben];

    /// Returns the client whose agent owns a round.
    pub fn of_round(round: u64) -> Name {
        if round.is_multiple_of(2) { Name::Ben } else { Name::Anna }
    }

    pub fn of_agent(agent: NodeId) -> Name {
        Name::of_round(agent.number().into())
    }

    pub fn agent(self) -> NodeId {
        NodeId::new('p', self as u8 + 1)
    }

    pub fn rival(self) -> Name {
        Name::BOTH[1 - self as usize]
    }

    pub fn text(self) -> &'static str {
        ["Anna", "Ben"][self as usize]
    }
}

impl AcceptorSet {
    pub fn insert(&mut self, acceptor: NodeId) {
        self.0 |= 1 << (acceptor.number() - 1);
    }

    pub fn contains(self, acceptor: NodeId) -> bool {
        self.0 & (1 << (acceptor.number() - 1)) != 0
    }

    pub fn count(self) -> u8 {
        self.0.count_ones() as u8
    }
}

impl Msg {
    pub fn round(self) -> u64 {
        let (Msg::Prepare { round }
        | Msg::Promise { round, .. }
        | Msg::Accept { round, .. }
        | Msg::Accepted { round }
        | Msg::Reject { round, .. }) = self;
        round
    }

    pub fn is_reply(self) -> bool {
        !matches!(self, Msg::Prepare { .. } | Msg::Accept { .. })
    }

    pub fn caption(self) -> String {
        match self {
            Msg::Prepare { .. } => tr!("Promise?").into(),
            Msg::Promise { accepted: None, .. } => tr!("I promise").into(),
            Msg::Promise { accepted: Some(Vote { name, .. }), .. } => tr!("OK, I hold {name}"),
            Msg::Accept { name, .. } => tr!("Accept {name}?"),
            Msg::Accepted { .. } => tr!("I accepted").into(),
            Msg::Reject { .. } => tr!("No, too late").into(),
        }
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] = &["PREPARE", "PROMISE", "ACCEPT", "ACCEPTED", "REJECT"];

    fn kind(&self) -> &'static str {
        match self {
            Msg::Prepare { .. } => "PREPARE",
            Msg::Promise { .. } => "PROMISE",
            Msg::Accept { .. } => "ACCEPT",
            Msg::Accepted { .. } => "ACCEPTED",
            Msg::Reject { .. } => "REJECT",
        }
    }

    fn label(&self) -> Option<MessageLabel> {
        let topic = if matches!(self, Msg::Accept { .. } | Msg::Accepted { .. }) {
            Topic::Work
        } else {
            Topic::Election
        };
        Some(MessageLabel {
            is_reply: self.is_reply(),
            ..MessageLabel::request(topic, self.caption())
        })
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.text())
    }
}

/// Scripts select a message with `round 2`, so only the message's own round follows that word.
impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Prepare { round } | Msg::Accepted { round } => write!(f, "round {round}"),
            Msg::Promise { round, accepted: None } => write!(f, "round {round}, accepted nothing"),
            Msg::Promise { round, accepted: Some(Vote { round: earlier, name }) } => {
                write!(f, "round {round}, accepted {name} in {earlier}")
            }
            Msg::Accept { round, name } => write!(f, "round {round}, {name}"),
            Msg::Reject { round, promised } => write!(f, "round {round}, promised {promised}"),
        }
    }
}
