//! A proposer: the agent that runs rounds until it can tell its client who has the seat.

use faultline_kit::{NodeRole, fire, seeded_bug};
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Span, exactly, msg};

use super::config::{ASK_AGAIN, PAUSE};
use super::message::{AcceptorSet, Msg, Name, Vote};
use super::node::{Command, Disk, Node, Timer};
use super::rules::reasons;
use super::variants::Flaw;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Proposer {
    pub round: u64,
    pub phase: Phase,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Phase {
    #[default]
    Idle,
    /// `best` is the reported vote from the highest round.
    Preparing {
        promises: AcceptorSet,
        best: Option<Vote>,
    },
    Prepared {
        name: Name,
        best: Option<Vote>,
    },
    Proposing {
        name: Name,
        accepts: AcceptorSet,
    },
    /// The round has failed, and the next one must exceed `seen`.
    BackingOff {
        seen: u64,
    },
    Answered {
        name: Name,
    },
}

impl Proposer {
    pub fn start(disk: Disk, cx: &mut Cx<'_, Node>) -> Proposer {
        let mut proposer = Proposer { round: disk.round, phase: Phase::Idle };
        if disk.round > 0 {
            proposer.start_round(cx);
        } else {
            let due = cx.config().first_request(Name::of_agent(cx.me()));
            cx.set_timer(Timer::Ask, exactly(due.since(cx.now())));
        }
        proposer
    }

    pub fn proposal(&self) -> Option<Name> {
        match self.phase {
            Phase::Prepared { name, .. }
            | Phase::Proposing { name, .. }
            | Phase::Answered { name } => Some(name),
            _ => None,
        }
    }

    pub fn is_in_round(&self) -> bool {
        matches!(
            self.phase,
            Phase::Preparing { .. } | Phase::Prepared { .. } | Phase::Proposing { .. }
        )
    }

    pub fn view(&self) -> NodeView {
        let proposal = self.proposal().map_or("nobody", Name::text);
        let fields = vec![
            Field::notable("round", self.round),
            Field::notable("proposes", proposal),
            Field::notable("answered", matches!(self.phase, Phase::Answered { .. })),
        ];

        NodeView {
            role: msg!("proposer"),
            look: Look::Server,
            badge: msg!("field" => "round"),
            fields,
        }
    }

    fn start_round(&mut self, cx: &mut Cx<'_, Node>) {
        let seen = if let Phase::BackingOff { seen } = self.phase { seen } else { self.round };
        let round = seen + if Name::of_round(seen + 1).agent() == cx.me() { 1 } else { 2 };
        fire!(cx, StartRound, round);
        *self = Proposer {
            round,
            phase: Phase::Preparing { promises: AcceptorSet::default(), best: None },
        };
        cx.save(Disk { round, accepted: None });

        for timer in [Timer::Ask, Timer::Send, Timer::Retry] {
            cx.cancel_timer(timer);
        }
        cx.set_timer(Timer::Timeout, exactly(cx.config().timeout));
        send_to_acceptors(Msg::Prepare { round }, cx);
    }

    fn pick_name(&mut self, best: Option<Vote>, cx: &mut Cx<'_, Node>) {
        let name = best.map_or(Name::of_agent(cx.me()), |vote| vote.name);
        match best {
            Some(Vote { round, .. }) => fire!(cx, PickName::Reported, name, round),
            None => fire!(cx, PickName, name),
        }
        self.phase = Phase::Prepared { name, best };
        cx.set_timer(Timer::Send, exactly(PAUSE));
    }

    fn time_out(&mut self, cx: &mut Cx<'_, Node>) {
        fire!(cx, BackOff::Timeout, round = self.round);
        if let Phase::Preparing { promises: heard, .. } | Phase::Proposing { accepts: heard, .. } =
            self.phase
        {
            for silent in acceptor_ids(cx.config().acceptors).filter(|it| !heard.contains(*it)) {
                cx.time_out(silent, cx.config().timeout);
            }
        }
        self.back_off(self.round, cx);
    }

    fn back_off(&mut self, seen: u64, cx: &mut Cx<'_, Node>) {
        self.phase = Phase::BackingOff { seen };
        cx.cancel_timer(Timer::Send);
        cx.cancel_timer(Timer::Timeout);
        cx.set_timer(Timer::Retry, Span::ZERO..cx.config().backoff + Span(1));
    }
}

impl NodeRole<Node> for Proposer {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let round = msg.round();
        let is_current = round == self.round && self.is_in_round();
        seeded_bug!(
            cx.config(),
            Flaw::StalePromise,
            is_current = is_current || matches!(msg, Msg::Promise { .. })
        );

        match (msg, self.phase) {
            (Msg::Promise { accepted, .. }, Phase::Preparing { mut promises, best })
                if is_current && !promises.contains(from) =>
            {
                promises.insert(from);
                let best = accepted.max(best);
                seeded_bug!(cx.config(), Flaw::LastReport, best = accepted.or(best));

                let count = promises.count();
                let quorum = cx.config().promise_quorum();
                fire!(cx, CountPromise, count, quorum);
                self.phase = Phase::Preparing { promises, best };
                if count >= quorum {
                    self.pick_name(best, cx);
                }
            }
            (Msg::Accepted { .. }, Phase::Proposing { name, mut accepts })
                if is_current && !accepts.contains(from) =>
            {
                accepts.insert(from);
                let count = accepts.count();
                let quorum = cx.config().accept_quorum();
                fire!(cx, CountAcceptance, count, quorum);
                self.phase = Phase::Proposing { name, accepts };

                if count >= quorum {
                    fire!(cx, Answer, name, round);
                    self.phase = Phase::Answered { name };
                    cx.cancel_timer(Timer::Timeout);
                    cx.set_timer(Timer::Ask, exactly(ASK_AGAIN));
                }
            }
            (Msg::Reject { promised, .. }, _) if is_current => {
                fire!(cx, BackOff, from, promised);
                self.back_off(promised, cx);
            }
            _ => fire!(cx, IgnoreReply, from, round),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Ask | Timer::Retry => self.start_round(cx),
            Timer::Timeout => self.time_out(cx),
            Timer::Send => {
                let Phase::Prepared { name, .. } = self.phase else { return };
                fire!(cx, Propose, name, round = self.round);
                self.phase = Phase::Proposing { name, accepts: AcceptorSet::default() };
                send_to_acceptors(Msg::Accept { round: self.round, name }, cx);
            }
        }
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        self.start_round(cx);
    }
}

pub fn acceptor_ids(count: u8) -> impl Iterator<Item = NodeId> {
    (1..=count).map(|number| NodeId::new('a', number))
}

fn send_to_acceptors(msg: Msg, cx: &mut Cx<'_, Node>) {
    acceptor_ids(cx.config().acceptors).for_each(|acceptor| cx.send(acceptor, msg));
}
