//! How a liar lies. The protocol runs in it as in any other replica; only what it says is changed on the way out. It
//! can say what it likes, and to each what it likes, but it can sign for nobody else.

use std::fmt;
use std::rc::Rc;
use std::str::FromStr;

use faultline_sim::NodeId;

use super::certificate::{Certificate, NewView, ViewChange};
use super::log::Memory;
use super::message::{Account, Digest, Fault, Msg, Vote};

/// How much too high the numbers of a primary with [`Fault::WrongNumber`] are: beyond every water mark.
const LEAP: u64 = 50;

/// What a liar tells one replica.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Lie {
    #[default]
    Truth,
    /// As a primary it proposes another request to it than to the others. It votes for whatever this replica says.
    Another,
    /// It votes for whatever this replica says.
    Agree,
    /// It votes for what no client has asked for.
    Forgery,
    /// It proposes requests to it under numbers that are far too high.
    Leap,
    Nothing,
}

impl Lie {
    /// Those that may be chosen by hand.
    const WORDS: [(&'static str, Lie); 5] = [
        ("forgery", Lie::Forgery),
        ("another", Lie::Another),
        ("agree", Lie::Agree),
        ("nothing", Lie::Nothing),
        ("truth", Lie::Truth),
    ];

    /// The next one that may be chosen by hand, as a script writes it.
    pub fn next_word(self) -> &'static str {
        let own = Lie::WORDS.iter().position(|(_, lie)| *lie == self);
        Lie::WORDS[own.map_or(0, |place| (place + 1) % Lie::WORDS.len())].0
    }
}

impl FromStr for Lie {
    type Err = String;

    fn from_str(text: &str) -> Result<Lie, String> {
        let found = Lie::WORDS.iter().find(|(word, _)| *word == text);
        found.map(|(_, lie)| *lie).ok_or_else(|| {
            let words = Lie::WORDS.map(|(word, _)| word).join(", ");
            format!("a replica cannot be told `{text}`; it can be told {words}")
        })
    }
}

impl fmt::Display for Lie {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Lie::Truth => "the truth",
            Lie::Another => "another request than the others",
            Lie::Agree => "whatever it says itself",
            Lie::Forgery => "what no client has asked for",
            Lie::Leap => "numbers that are far too high",
            Lie::Nothing => "nothing",
        })
    }
}

/// What a replica tells whom.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Lies {
    to_replicas: [Lie; 7],
    to_clients: Lie,
}

impl Lies {
    pub fn is_liar(&self) -> bool {
        *self != Lies::default()
    }

    pub fn to(&self, node: NodeId) -> Lie {
        match node.letter() {
            'c' => self.to_clients,
            _ => self.to_replicas[usize::from(node.number()) - 1],
        }
    }

    /// Whether it votes for whatever this replica says, rather than for what it has heard itself.
    pub fn agrees_with(&self, node: NodeId) -> bool {
        matches!(self.to(node), Lie::Agree | Lie::Another)
    }

    /// Begins to lie. `peers` are the other replicas.
    pub fn begin(&mut self, fault: Fault, peers: &[NodeId]) {
        let everybody = |lie| Lies { to_replicas: [lie; 7], to_clients: Lie::Truth };
        match fault {
            Fault::Silent => *self = Lies { to_clients: Lie::Nothing, ..everybody(Lie::Nothing) },
            Fault::Equivocate => {
                *self = everybody(Lie::Agree);
                // The greater half hears of one request, the others of another.
                for peer in &peers[peers.len().div_ceil(2)..] {
                    self.to_replicas[usize::from(peer.number()) - 1] = Lie::Another;
                }
            }
            Fault::WrongDigest => *self = everybody(Lie::Forgery),
            Fault::WrongReply => *self = Lies { to_clients: Lie::Forgery, ..Lies::default() },
            Fault::WrongNumber => *self = everybody(Lie::Leap),
            Fault::Tell(node, lie) => self.to_replicas[usize::from(node.number()) - 1] = lie,
        }
    }

    /// What this node hears in the place of an honest message; nothing, if it is not sent.
    pub fn bend(&self, to: NodeId, msg: Msg, memory: &Memory) -> Vec<Msg> {
        let told = match (self.to(to), msg) {
            (Lie::Truth, msg) => msg,
            (Lie::Nothing, _) => return Vec::new(),
            // Who agrees with everybody waits for what the other says.
            (Lie::Agree | Lie::Another, Msg::Prepare(_) | Msg::Commit(_)) => return Vec::new(),
            // First the other request, and then what everybody hears.
            (Lie::Another, Msg::PrePrepare(vote)) => {
                let other = memory.another(vote.digest);
                let other =
                    other.map(|it| Msg::PrePrepare(Vote { digest: Digest::Of(it), ..vote }));
                return other.into_iter().chain([Msg::PrePrepare(vote)]).collect();
            }
            (Lie::Leap, Msg::PrePrepare(vote)) => {
                Msg::PrePrepare(Vote { number: vote.number + LEAP, ..vote })
            }
            (Lie::Forgery, Msg::PrePrepare(vote)) => Msg::PrePrepare(forged(vote)),
            (Lie::Forgery, Msg::Prepare(vote)) => Msg::Prepare(forged(vote)),
            (Lie::Forgery, Msg::Commit(vote)) => Msg::Commit(forged(vote)),
            (Lie::Forgery, Msg::Reply { view, mut done }) => {
                done.result += 1;
                Msg::Reply { view, done }
            }
            (Lie::Forgery, Msg::Checkpoint { number, .. }) => {
                Msg::Checkpoint { number, account: Account::default() }
            }
            (Lie::Another, Msg::ViewChange(change)) => {
                Msg::ViewChange(Rc::new(claims(&change, memory)))
            }
            (Lie::Forgery, Msg::ViewChange(change)) => {
                let prepared = Vec::new();
                Msg::ViewChange(Rc::new(ViewChange { prepared, ..(*change).clone() }))
            }
            (Lie::Forgery | Lie::Another, Msg::NewView(new)) => {
                Msg::NewView(Rc::new(forgets(&new)))
            }
            (Lie::Agree | Lie::Another | Lie::Forgery | Lie::Leap, msg) => msg,
        };
        vec![told]
    }
}

fn forged(vote: Vote) -> Vote {
    Vote { digest: Digest::Forged, ..vote }
}

/// Claims that another request was prepared under each number, and later than the true one. It has nobody's signature
/// for that but its own.
fn claims(change: &ViewChange, memory: &Memory) -> ViewChange {
    let claim = |(number, truth): &(u64, Certificate)| {
        let digest = memory.another(truth.digest).map_or(Digest::Null, Digest::Of);
        (*number, Certificate { view: change.view, digest, signers: vec![change.from] })
    };
    ViewChange { prepared: change.prepared.iter().map(claim).collect(), ..change.clone() }
}

/// Proposes to do nothing under the numbers that have a request already.
fn forgets(new: &NewView) -> NewView {
    let mut proposals = new.proposals.clone();
    proposals.iter_mut().for_each(|(_, digest)| *digest = Digest::Null);
    NewView { proposals, ..new.clone() }
}
