//! An acceptor, which remembers one promise and one vote.

use faultline_kit::{NodeRole, fire, seeded_bug};
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, msg};

use super::config::Config;
use super::message::{Msg, Vote};
use super::node::{Disk, Node};
use super::rules::reasons;
use super::variants::Flaw;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Acceptor {
    /// All rounds below this one are rejected.
    pub promised: u64,
    pub accepted: Option<Vote>,
}

impl Acceptor {
    pub fn start(Disk { round, accepted }: Disk, config: &Config) -> Acceptor {
        let promised = round;
        seeded_bug!(config, Flaw::PromiseNotSaved, promised = accepted.map_or(0, |it| it.round));
        Acceptor { promised, accepted }
    }

    pub fn view(&self) -> NodeView {
        let fields = vec![
            Field::new("promised", self.promised),
            Field::notable("accepted", self.accepted.map_or("nobody", |vote| vote.name.text())),
            Field::new("accepted in round", self.accepted.map_or(0, |vote| vote.round)),
        ];

        NodeView {
            role: msg!("acceptor"),
            look: Look::Store,
            badge: msg!("field" => "promised"),
            fields,
        }
    }
}

impl NodeRole<Node> for Acceptor {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let round = msg.round();
        let promised = self.promised;
        if round < promised {
            fire!(cx, Reject, round, promised);
            return cx.send(from, Msg::Reject { round, promised });
        }

        let reply = if let Msg::Accept { name, .. } = msg {
            fire!(cx, Accept, round, name);
            self.accepted = Some(Vote { round, name });
            self.promised = round;
            seeded_bug!(cx.config(), Flaw::AcceptKeepsPromise, self.promised = promised);
            Msg::Accepted { round }
        } else {
            fire!(cx, Promise, round);
            self.promised = round;
            Msg::Promise { round, accepted: self.accepted }
        };

        cx.save(Disk { round: self.promised, accepted: self.accepted });
        cx.send(from, reply);
    }
}
