//! The lab's picture: two agents above a board of acceptors by rounds, and the seat.

mod actions;
mod agents;
mod board;
mod cell;
pub mod headlines;
mod seat;
mod split;

pub use actions::suggested_actions;

use faultline_picture::{Rect, Sheet, Subject, xywh};
use faultline_sim::view::DeliveryOutcome;
use faultline_sim::{MsgId, NodeId, RequestLog, World, tr};

use crate::LAB;
use crate::protocol::acceptor::Acceptor;
use crate::protocol::message::{Msg, Name, Vote};
use crate::protocol::node::Node;
use crate::protocol::proposer::{Proposer, acceptor_ids};
use crate::spec::history::Round;
use crate::spec::{PaxosSpec, agent_of, disk, is_running};

/// The most rounds that any layout shows.
const COLUMNS_MAX: usize = 4;

struct Areas {
    agents: [Rect; 2],
    /// The height at which a report travels to its agent.
    report_lane: f64,
    board: Rect,
    columns: usize,
    seat: Rect,
}

const WIDE: Areas = Areas {
    agents: [xywh(270.0, 6.0, 390.0, 92.0), xywh(720.0, 6.0, 390.0, 92.0)],
    report_lane: 125.0,
    board: xywh(262.0, 170.0, 860.0, 336.0),
    columns: COLUMNS_MAX,
    seat: xywh(1_140.0, 160.0, 230.0, 246.0),
};
const COMPACT: Areas = Areas {
    agents: [xywh(8.0, 6.0, 300.0, 40.0), xywh(330.0, 6.0, 300.0, 40.0)],
    report_lane: 63.0,
    board: xywh(52.0, 97.0, 480.0, 202.0),
    columns: 3,
    seat: xywh(538.0, 96.0, 98.0, 108.0),
};
const UPRIGHT: Areas = Areas {
    agents: [xywh(5.0, 4.0, 170.0, 64.0), xywh(183.0, 4.0, 170.0, 64.0)],
    report_lane: 85.0,
    board: xywh(46.0, 118.0, 310.0, 267.0),
    columns: 2,
    seat: xywh(8.0, 396.0, 40.0, 46.0),
};

/// A message, which belongs to the cell of its acceptor and its round.
#[derive(Clone, Copy, PartialEq)]
struct Letter {
    id: MsgId,
    acceptor: NodeId,
    msg: Msg,
    is_lost: bool,
}

#[derive(PartialEq)]
pub struct Sale {
    /// Each client's agent, unless it is down.
    agents: [Option<Proposer>; 2],
    acceptors: Vec<(NodeId, Acceptor)>,
    /// The first round that chose each name, and then the others, latest first.
    rounds: Vec<Round>,
    rounds_started: u64,
    letters: Vec<Letter>,
    choices: Vec<Vote>,
    erased: Vec<NodeId>,
    promise_quorum: u8,
    has_majority_quorums: bool,
    told: [Option<Name>; 2],
    failing_clients: u32,
    /// Whether a client has asked again, its agent has stopped, and the other client is not delayed.
    has_unheard_repeat: bool,
}

impl Sale {
    pub fn new(spec: &PaxosSpec, world: &World<Node>, requests: &RequestLog) -> Sale {
        let config = world.config();
        let choices = spec.history.choices.clone();
        let mut rounds: Vec<Round> = spec.history.rounds.iter().rev().copied().collect();
        rounds.sort_by_key(|round| choices.iter().all(|it| it.round != round.number));

        // An agent without a column would seem never to have run a round.
        let other = rounds
            .iter()
            .position(|it| Name::of_round(it.number) != Name::of_round(rounds[0].number));
        if let Some(index @ COLUMNS_MAX..) = other {
            rounds.swap(index, COLUMNS_MAX - 1);
        }

        rounds.truncate(COLUMNS_MAX);
        let letters = world.flights().map(|(flight, msg)| Letter {
            id: flight.id,
            acceptor: if msg.is_reply() { flight.from } else { flight.to },
            msg: *msg,
            is_lost: !matches!(flight.fate, DeliveryOutcome::Travelling | DeliveryOutcome::Waiting),
        });

        let acceptor = |id| match world.node(id) {
            Some(Node::Acceptor(acceptor)) => (id, *acceptor),
            _ => (id, Acceptor::start(disk(world, id), config)),
        };
        Sale {
            agents: Name::BOTH.map(|name| agent_of(world, name).copied()),
            acceptors: acceptor_ids(config.acceptors).map(acceptor).collect(),
            rounds,
            rounds_started: spec.history.rounds_started,
            letters: letters.collect(),
            choices,
            erased: spec.erased.clone(),
            promise_quorum: config.promise_quorum(),
            has_majority_quorums: config.promise_quorum().min(config.accept_quorum())
                >= config.majority(),
            told: spec.clients.map(|client| client.told),
            failing_clients: requests.service().failing,
            has_unheard_repeat: spec.clients.iter().zip(Name::BOTH).any(|(it, name)| {
                it.told.is_some() && it.waiting_since.is_some() && !is_running(world, name)
            }) && spec.delayed_count(world) < 2,
        }
    }

    /// Returns the agent that runs a round, unless it has crashed or begun another.
    fn agent_in(&self, round: u64) -> Option<Proposer> {
        self.agents[Name::of_round(round) as usize].filter(|agent| agent.round == round)
    }
}

impl Subject for Sale {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(&WIDE, &COMPACT, &UPRIGHT);
        let board = board::Board::new(self, areas);
        sheet.part(&["board"], areas.board, |sheet| board.draw(sheet));
        for name in Name::BOTH {
            agents::draw(sheet, self, name, areas.agents[name as usize]);
        }
        split::draw(sheet, &board, areas);
        board.draw_report(sheet);
        sheet.part(&["seat"], areas.seat, |sheet| seat::draw(sheet, self, areas.seat));
    }

    fn table(&self) -> Vec<(String, String)> {
        let agents = Name::BOTH.map(|name| {
            let state =
                match self.agents[name as usize].and_then(|it| Some((it.proposal()?, it.round))) {
                    Some((name, round)) => tr!("Proposed {name} in round {round}"),
                    None => agents::status(self, name),
                };
            (LAB.node_name(name.agent()), state)
        });

        let acceptors = self.acceptors.iter().map(|(id, Acceptor { promised, accepted })| {
            let state = match accepted {
                Some(Vote { name, round }) => {
                    tr!("Promised round {promised}, and holds {name} from round {round}")
                }
                None if *promised > 0 => tr!("Promised round {promised}, and holds no name"),
                None => tr!("Holds no promise and no name").into(),
            };
            (tr!("Acceptor {id}"), state)
        });

        agents.into_iter().chain(acceptors).collect()
    }
}
