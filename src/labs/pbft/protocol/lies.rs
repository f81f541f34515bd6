//! Byzantine behaviour. A liar runs the same protocol as any other replica, but its outgoing messages are altered. It
//! can send anything to each receiver, but cannot forge another node's signature.

use std::fmt;
use std::rc::Rc;
use std::str::FromStr;

use faultline_kit::fire;
use faultline_sim::{Cx, NodeId, msg};

use super::certificate::{NewView, PreparedCertificate, ViewChange};
use super::log::ReplicaState;
use super::message::{Account, Digest, Fault, Msg, Vote};
use super::node::Node;
use super::replica::Replica;
use super::rules::reasons;

/// Offset that a primary with [`Fault::WrongNumber`] adds to sequence numbers. It exceeds every possible high water
/// mark.
const WRONG_SEQUENCE_OFFSET: u64 = 50;

/// The lie that a replica tells to one receiver.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Lie {
    #[default]
    Truth,
    /// As primary, the liar proposes one request to this receiver and a different request to the other replicas. The
    /// liar also echoes this receiver's votes.
    ConflictingRequest,
    /// Echoes the receiver's votes.
    EchoVotes,
    /// Votes for a request that no client has sent.
    Forgery,
    /// Proposes requests with sequence numbers that are far too high.
    HighSequenceNumber,
    Silence,
}

impl Lie {
    /// The lies that the user can select, with the keyword for each in a script.
    const KEYWORDS: [(&'static str, Lie); 5] = [
        // Translators: what a lying replica tells another one.
        (msg!("forgery"), Lie::Forgery),
        (msg!("another"), Lie::ConflictingRequest),
        (msg!("agree"), Lie::EchoVotes),
        (msg!("nothing"), Lie::Silence),
        (msg!("truth"), Lie::Truth),
    ];

    /// Returns the script keyword of the next selectable lie, wrapping around after the last.
    pub fn next_keyword(self) -> &'static str {
        let own = Lie::KEYWORDS.iter().position(|(_, lie)| *lie == self);
        Lie::KEYWORDS[own.map_or(0, |index| (index + 1) % Lie::KEYWORDS.len())].0
    }

    /// Returns a noun phrase for what the receiver is told.
    fn label(self) -> &'static str {
        match self {
            Lie::Truth => "the truth",
            Lie::ConflictingRequest => "a different request than the others",
            Lie::EchoVotes => "an echo of its own votes",
            Lie::Forgery => "a forged request",
            Lie::HighSequenceNumber => "numbers that are far too high",
            Lie::Silence => "nothing",
        }
    }
}

impl FromStr for Lie {
    type Err = String;

    fn from_str(text: &str) -> Result<Lie, String> {
        let found = Lie::KEYWORDS.iter().find(|(word, _)| *word == text);
        found.map(|(_, lie)| *lie).ok_or_else(|| {
            let words = Lie::KEYWORDS.map(|(word, _)| word).join(", ");
            format!("`{text}` is not a kind of lie; choose one of {words}")
        })
    }
}

impl fmt::Display for Lie {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // No script can select `HighSequenceNumber` for one receiver, so it has no keyword.
        let found = Lie::KEYWORDS.iter().find(|(_, lie)| lie == self);
        f.write_str(found.map_or(self.label(), |(keyword, _)| keyword))
    }
}

/// The lie that a replica tells to each receiver.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LieTable {
    to_replicas: [Lie; 7],
    to_clients: Lie,
}

impl LieTable {
    pub fn is_liar(&self) -> bool {
        *self != LieTable::default()
    }

    pub fn forges_all_votes(&self) -> bool {
        self.to_replicas == [Lie::Forgery; 7]
    }

    pub fn for_receiver(&self, node: NodeId) -> Lie {
        match node.letter() {
            'c' => self.to_clients,
            _ => self.to_replicas[usize::from(node.number()) - 1],
        }
    }

    /// Returns whether the liar sends the votes of `node` back to `node` instead of casting its own votes.
    pub fn echoes_votes_of(&self, node: NodeId) -> bool {
        matches!(self.for_receiver(node), Lie::EchoVotes | Lie::ConflictingRequest)
    }

    /// Starts lying as `fault` specifies. `peers` are the other replicas.
    pub fn apply_fault(&mut self, fault: Fault, peers: &[NodeId]) {
        let everybody = |lie| LieTable { to_replicas: [lie; 7], to_clients: Lie::Truth };
        match fault {
            Fault::Silent => {
                *self = LieTable { to_clients: Lie::Silence, ..everybody(Lie::Silence) }
            }
            Fault::Equivocate => {
                *self = everybody(Lie::EchoVotes);
                // The first half of the peers, rounded up, gets one request; the rest get another.
                for peer in &peers[peers.len().div_ceil(2)..] {
                    self.to_replicas[usize::from(peer.number()) - 1] = Lie::ConflictingRequest;
                }
            }
            Fault::WrongDigest => *self = everybody(Lie::Forgery),
            Fault::WrongReply => {
                *self = LieTable { to_clients: Lie::Forgery, ..LieTable::default() }
            }
            Fault::WrongNumber => *self = everybody(Lie::HighSequenceNumber),
            Fault::Tell(node, lie) => self.to_replicas[usize::from(node.number()) - 1] = lie,
        }
    }

    /// Returns the messages that `to` receives instead of the honest `msg`. Empty if the liar stays silent.
    pub fn alter_message(&self, to: NodeId, msg: Msg, state: &ReplicaState) -> Vec<Msg> {
        let altered = match (self.for_receiver(to), msg) {
            (Lie::Truth, msg) => msg,
            (Lie::Silence, _) => return Vec::new(),
            // The liar withholds its own vote, and echoes the receiver's vote later.
            (Lie::EchoVotes | Lie::ConflictingRequest, Msg::Prepare(_) | Msg::Commit(_)) => {
                return Vec::new();
            }
            // Send the conflicting proposal first, then the genuine proposal, which all replicas get.
            (Lie::ConflictingRequest, Msg::PrePrepare(vote)) => {
                let other = state.request_other_than(vote.digest);
                let other =
                    other.map(|it| Msg::PrePrepare(Vote { digest: Digest::Request(it), ..vote }));
                return other.into_iter().chain([Msg::PrePrepare(vote)]).collect();
            }
            (Lie::HighSequenceNumber, Msg::PrePrepare(vote)) => {
                Msg::PrePrepare(Vote { sequence: vote.sequence + WRONG_SEQUENCE_OFFSET, ..vote })
            }
            (Lie::Forgery, Msg::PrePrepare(vote)) => Msg::PrePrepare(with_forged_digest(vote)),
            (Lie::Forgery, Msg::Prepare(vote)) => Msg::Prepare(with_forged_digest(vote)),
            (Lie::Forgery, Msg::Commit(vote)) => Msg::Commit(with_forged_digest(vote)),
            (Lie::Forgery, Msg::Reply { view, mut done }) => {
                done.result += 1;
                Msg::Reply { view, done }
            }
            (Lie::Forgery, Msg::Checkpoint { number, .. }) => {
                Msg::Checkpoint { number, account: Account::default() }
            }
            (Lie::ConflictingRequest, Msg::ViewChange(change)) => {
                Msg::ViewChange(Rc::new(forge_certificates(&change, state)))
            }
            (Lie::Forgery, Msg::ViewChange(change)) => {
                let prepared_certificates = Vec::new();
                Msg::ViewChange(Rc::new(ViewChange { prepared_certificates, ..(*change).clone() }))
            }
            (Lie::Forgery | Lie::ConflictingRequest, Msg::NewView(new)) => {
                Msg::NewView(Rc::new(with_null_proposals(&new)))
            }
            (
                Lie::EchoVotes | Lie::ConflictingRequest | Lie::Forgery | Lie::HighSequenceNumber,
                msg,
            ) => msg,
        };
        vec![altered]
    }
}

impl Replica {
    pub(crate) fn start_lying(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        self.lies.apply_fault(fault, cx.peers());
        match fault {
            Fault::Silent => fire!(cx, BeginToLie::Silent),
            Fault::Equivocate => fire!(cx, BeginToLie::Equivocate),
            Fault::WrongDigest => fire!(cx, BeginToLie::WrongDigest),
            Fault::WrongReply => fire!(cx, BeginToLie::WrongReply),
            Fault::WrongNumber => fire!(cx, BeginToLie::WrongNumber),
            Fault::Tell(node, lie) => fire!(cx, BeginToLie::Tell, node, lie = lie.label()),
        }
    }

    pub(crate) fn stop_lying(&mut self, cx: &mut Cx<'_, Node>) {
        self.lies = LieTable::default();
        fire!(cx, Mend);
    }

    /// Sends what this liar tells `to` instead of the honest `msg`.
    pub(crate) fn send_altered(&self, to: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let altered = self.lies.alter_message(to, msg.clone(), &self.state);
        if altered != [msg] {
            cx.activate_fault("");
            fire!(cx, Lie::Altered, to, lie = self.lies.for_receiver(to).label());
        }
        altered.into_iter().for_each(|it| cx.send(to, it));
    }

    /// Sends `vote` back to `voter` as if it were this replica's own vote. Does nothing unless this replica's lie to
    /// `voter` is to echo votes.
    pub(crate) fn echo_vote(&self, voter: NodeId, vote: Vote, cx: &mut Cx<'_, Node>) {
        if self.lies.echoes_votes_of(voter) {
            cx.activate_fault("");
            fire!(cx, Lie::Echo, voter, sequence = vote.sequence, digest = vote.digest);
            if cx.config().primary(vote.view) != cx.me() {
                cx.send(voter, Msg::Prepare(vote));
            }
            cx.send(voter, Msg::Commit(vote));
        }
    }
}

fn with_forged_digest(vote: Vote) -> Vote {
    Vote { digest: Digest::Forged, ..vote }
}

/// Returns a copy of `change` with forged certificates. Each certificate claims that a different request was prepared
/// for its sequence number, and in a later view than the genuine certificate. Only the liar has signed the forged
/// certificates.
fn forge_certificates(change: &ViewChange, state: &ReplicaState) -> ViewChange {
    let claim = |(number, truth): &(u64, PreparedCertificate)| {
        let digest = state.request_other_than(truth.digest).map_or(Digest::Null, Digest::Request);
        (*number, PreparedCertificate { view: change.view, digest, signers: vec![change.from] })
    };
    ViewChange {
        prepared_certificates: change.prepared_certificates.iter().map(claim).collect(),
        ..change.clone()
    }
}

/// Replaces every proposal of a new view with the null request.
fn with_null_proposals(new: &NewView) -> NewView {
    let mut proposals = new.proposals.clone();
    proposals.iter_mut().for_each(|(_, digest)| *digest = Digest::Null);
    NewView { proposals, ..new.clone() }
}
