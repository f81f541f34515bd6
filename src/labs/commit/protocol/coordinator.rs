//! The transfer service, which collects the votes, decides, and tells the banks.

use faultline_kit::{NodeRole, fire, seeded_bug};
use faultline_sim::{Cx, NodeId, Span, exactly, msg, phrase};

use super::message::{ABORT, BANKS, COMMIT, Command, Fault, Kind, Msg, Stance, Timer, bank_index};
use super::node::{Durable, Node};
use super::rules::reasons;
use super::variants::Flaw;

/// The time before each message of an announcement, so that a crash can fall between them.
const SEND_GAP: Span = Span::from_ms(100);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Coordinator {
    pub transfer: u64,
    pub phase: Phase,
    /// The banks that have given the reply for which this phase waits.
    pub replied: [bool; 2],
    pub crashes_after_votes: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    Idle,
    Voting,
    /// Sends PRECOMMIT, COMMIT or ABORT, and has told this many banks.
    Announcing(Kind, usize),
    /// Has restarted after a precommit, so the banks may have decided alone.
    Recovering,
}

impl Phase {
    pub fn word(self) -> &'static str {
        match self {
            Phase::Idle => msg!("idle"),
            Phase::Voting => msg!("voting"),
            Phase::Announcing(COMMIT, _) => msg!("committing"),
            Phase::Announcing(ABORT, _) => msg!("aborting"),
            Phase::Announcing(..) => msg!("precommitting"),
            Phase::Recovering => msg!("recovering"),
        }
    }
}

/// The coordinator's disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Journal {
    pub transfer: u64,
    /// PRECOMMIT or COMMIT. An abort is never saved.
    pub record: Option<Kind>,
}

impl NodeRole<Node> for Coordinator {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg { kind, transfer } = msg;
        let phase = if transfer == self.transfer { self.phase } else { Phase::Idle };

        match (phase, kind) {
            (_, Kind::Ask(_)) => answer(phase, from, transfer, cx),
            (Phase::Voting, Kind::No) => {
                fire!(cx, DecideAbort, from);
                cx.report_detection(phrase!("a bank votes no"));
                self.announce(ABORT, cx);
            }
            (Phase::Voting, Kind::Yes)
            | (Phase::Announcing(Kind::Precommit, _), Kind::Ready)
            | (Phase::Announcing(COMMIT, _), Kind::Ack)
            | (Phase::Recovering, Kind::Unsure(Stance::Passive)) => {
                self.replied[bank_index(from)] = true;
                match self.awaited().next() {
                    Some(other) => fire!(cx, AwaitOther, other, kind = kind.name()),
                    None => self.complete_phase(cx),
                }
            }
            (Phase::Recovering, Kind::Decided(_)) => {
                fire!(cx, Recover::Learned, from, decision = kind.name());
                self.save(None, cx);
                self.announce(kind, cx);
            }
            _ => fire!(cx, Ignore, kind = kind.name(), transfer),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match (timer, self.phase) {
            (Timer::Next, _) => self.begin(cx),
            (Timer::Send, Phase::Announcing(kind, told)) => self.tell_next_bank(kind, told, cx),
            (Timer::Timeout, _) => self.time_out(cx),
            _ => {}
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match (command, self.phase) {
            (Command::Transfer, Phase::Idle) => self.begin(cx),
            (Command::Transfer, _) => fire!(cx, Ignore::Busy, transfer = self.transfer),
            _ => self.crashes_after_votes = false,
        }
    }

    fn on_fault(&mut self, _: Fault, _: &mut Cx<'_, Node>) {
        self.crashes_after_votes = true;
    }

    fn has_active_fault(&self) -> bool {
        self.crashes_after_votes
    }
}

impl Coordinator {
    pub fn start(Journal { transfer, record }: Journal, cx: &mut Cx<'_, Node>) -> Coordinator {
        let mut new = Coordinator {
            transfer,
            phase: Phase::Idle,
            replied: [false; 2],
            crashes_after_votes: false,
        };

        match record {
            None => new.enter(Phase::Idle, cx),
            Some(COMMIT) => {
                fire!(cx, Recover, transfer);
                new.enter(Phase::Announcing(COMMIT, 0), cx);
            }
            Some(_) => {
                fire!(cx, Recover::Undecided, transfer);
                new.enter(Phase::Recovering, cx);
                new.send_to_awaited(Kind::Ask(Stance::Passive), cx);
            }
        }
        new
    }

    fn begin(&mut self, cx: &mut Cx<'_, Node>) {
        self.transfer += 1;
        fire!(cx, Begin, transfer = self.transfer);
        cx.begin_request();
        self.save(None, cx);
        self.enter(Phase::Voting, cx);
        self.send_to_awaited(Kind::Prepare, cx);
    }

    /// Continues after both banks have replied.
    fn complete_phase(&mut self, cx: &mut Cx<'_, Node>) {
        let transfer = self.transfer;
        match self.phase {
            Phase::Announcing(COMMIT, _) => {
                fire!(cx, Forget, transfer);
                return self.forget(cx);
            }
            Phase::Voting if cx.config().has_three_phases => {
                fire!(cx, Precommit, transfer);
                return self.announce(Kind::Precommit, cx);
            }
            Phase::Recovering => fire!(cx, DecideCommit::Recovered),
            _ => fire!(cx, DecideCommit, transfer),
        }

        self.announce(COMMIT, cx);
    }

    fn time_out(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(bank) = self.awaited().next() else { return };
        self.awaited().for_each(|bank| cx.time_out(bank, cx.config().timeout));

        match self.phase {
            Phase::Voting => {
                fire!(cx, DecideAbort::Timeout, bank);
                self.announce(ABORT, cx);
            }
            Phase::Announcing(Kind::Precommit, _) => {
                fire!(cx, DecideCommit::Timeout, bank);
                self.announce(COMMIT, cx);
            }
            Phase::Recovering => {
                fire!(cx, Recover::Undecided, transfer = self.transfer);
                self.send_to_awaited(Kind::Ask(Stance::Passive), cx);
            }
            Phase::Announcing(kind, _) => {
                fire!(cx, Announce::Again, bank);
                self.send_to_awaited(kind, cx);
            }
            Phase::Idle => {}
        }
    }

    fn announce(&mut self, kind: Kind, cx: &mut Cx<'_, Node>) {
        let needs_record = kind != ABORT;
        seeded_bug!(cx.config(), Flaw::DecisionNotSaved, needs_record = false);
        if needs_record {
            self.save(Some(kind), cx);
        }
        if self.crashes_after_votes && self.phase == Phase::Voting {
            cx.activate_fault("");
            cx.crash();
        }
        self.enter(Phase::Announcing(kind, 0), cx);
    }

    fn tell_next_bank(&mut self, kind: Kind, told: usize, cx: &mut Cx<'_, Node>) {
        fire!(cx, Announce, bank = BANKS[told], kind = kind.name());
        cx.send(BANKS[told], kind.about(self.transfer));
        self.phase = Phase::Announcing(kind, told + 1);
        if told == 0 {
            return cx.set_timer(Timer::Send, exactly(SEND_GAP));
        }

        if kind == ABORT {
            self.enter(Phase::Idle, cx);
        }
        seeded_bug!(
            cx.config(),
            Flaw::ForgetsEarly,
            if kind == COMMIT {
                fire!(cx, Forget::Early);
                self.forget(cx);
            }
        );
    }

    fn forget(&mut self, cx: &mut Cx<'_, Node>) {
        self.save(None, cx);
        self.enter(Phase::Idle, cx);
    }

    fn enter(&mut self, phase: Phase, cx: &mut Cx<'_, Node>) {
        self.phase = phase;
        self.replied = [false; 2];
        [Timer::Next, Timer::Send, Timer::Timeout].into_iter().for_each(|it| cx.cancel_timer(it));
        match phase {
            Phase::Idle => cx.set_timer(Timer::Next, exactly(cx.config().pause)),
            Phase::Announcing(kind, _) => {
                cx.set_timer(Timer::Send, exactly(SEND_GAP));
                if kind != ABORT {
                    cx.set_timer(Timer::Timeout, exactly(cx.config().timeout));
                }
            }
            Phase::Voting | Phase::Recovering => {}
        }
    }

    fn awaited(&self) -> impl Iterator<Item = NodeId> + use<> {
        BANKS.into_iter().zip(self.replied).filter(|it| !it.1).map(|it| it.0)
    }

    fn send_to_awaited(&self, kind: Kind, cx: &mut Cx<'_, Node>) {
        self.awaited().for_each(|bank| cx.send(bank, kind.about(self.transfer)));
        cx.set_timer(Timer::Timeout, exactly(cx.config().timeout));
    }

    fn save(&self, record: Option<Kind>, cx: &mut Cx<'_, Node>) {
        cx.save(Durable::Journal(Journal { transfer: self.transfer, record }));
    }
}

fn answer(phase: Phase, bank: NodeId, transfer: u64, cx: &mut Cx<'_, Node>) {
    let reply = match phase {
        Phase::Voting => Kind::Unsure(Stance::Waiting),
        Phase::Recovering => Kind::Unsure(Stance::Passive),
        Phase::Announcing(Kind::Precommit, _) => Kind::Unsure(Stance::Precommitted),
        Phase::Announcing(decision, _) => decision,
        Phase::Idle => ABORT,
    };
    seeded_bug!(
        cx.config(),
        Flaw::PresumesTooEarly,
        reply = if phase == Phase::Voting { ABORT } else { reply }
    );

    match reply {
        ABORT => fire!(cx, AnswerBank::Presumed, transfer),
        _ => fire!(cx, AnswerBank, transfer, phase = phase.word()),
    }
    cx.send(bank, reply.about(transfer));
}
