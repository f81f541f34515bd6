//! A bank, which votes, keeps its account locked, and applies the decision.

use faultline_kit::{NodeRole, fire, seeded_bug};
use faultline_sim::{Cx, NodeId, Span, exactly, msg};

use super::config::{Guess, next_read_after};
use super::message::{
    BANKS, COORDINATOR, Command, Decision, Fault, Kind, Msg, Stance, Timer, bank_index,
};
use super::node::{Durable, Node};
use super::rules::reasons;
use super::variants::Flaw;

const OPENING_BALANCES: [u64; 2] = [100, 50];
pub const TOTAL: u64 = OPENING_BALANCES[0] + OPENING_BALANCES[1];
pub const AMOUNT: u64 = 30;

/// Returns the index of the bank that pays. Anna pays in odd-numbered transfers.
pub fn payer(transfer: u64) -> usize {
    usize::from(transfer.is_multiple_of(2))
}

/// Returns how a transfer changes a bank's balance.
pub fn change(transfer: u64, bank: usize) -> i64 {
    if bank == payer(transfer) { -(AMOUNT as i64) } else { AMOUNT as i64 }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Bank {
    pub account: Account,
    pub patience: Patience,
    pub refuses: bool,
}

/// A bank's disk: the balance, and the state of its latest transfer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Account {
    pub balance: u64,
    pub transfer: u64,
    pub state: State,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum State {
    Working,
    Prepared,
    Precommitted,
    Decided(Decision),
    Guessed(Decision),
}

/// What a locked bank does at its next timeout. It changes only with three phases.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Patience {
    Asks,
    DecidesAlone,
    /// The bank has restarted, so it may have missed the others' decision.
    OnlyAsks,
}

impl State {
    pub fn outcome(self) -> Option<Decision> {
        if let State::Decided(it) | State::Guessed(it) = self { Some(it) } else { None }
    }

    pub fn word(self) -> &'static str {
        match (self, self.outcome()) {
            (_, Some(Decision::Commit)) => msg!("committed"),
            (_, Some(Decision::Abort)) => msg!("aborted"),
            (State::Prepared, _) => msg!("prepared"),
            (State::Precommitted, _) => msg!("precommitted"),
            _ => msg!("working"),
        }
    }
}

impl Account {
    pub fn new(bank: usize) -> Account {
        Account { balance: OPENING_BALANCES[bank], transfer: 0, state: State::Working }
    }

    pub fn is_locked(&self) -> bool {
        matches!(self.state, State::Prepared | State::Precommitted)
    }

    pub fn awaits(&self, transfer: u64) -> bool {
        self.is_locked() && self.transfer == transfer
    }

    fn can_join(&self, transfer: u64) -> bool {
        !self.is_locked() && self.transfer < transfer
    }
}

impl NodeRole<Node> for Bank {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg { kind, transfer } = msg;
        let is_awaited = self.account.awaits(transfer);
        if is_awaited && (kind == Kind::Precommit || msg.reports_precommit()) {
            fire!(cx, GetReady, from);
            self.account.state = State::Precommitted;
            self.save(cx);
        }

        match kind {
            Kind::Prepare => {
                let vote = self.vote(transfer, cx);
                cx.send(from, vote.about(transfer));
            }
            Kind::Precommit if is_awaited => {
                if self.patience == Patience::DecidesAlone {
                    self.patience = Patience::Asks;
                }
                cx.set_timer(Timer::Timeout, exactly(cx.config().timeout));
                cx.send(from, Kind::Ready.about(transfer));
            }
            Kind::Decided(decision) => self.obey(from, decision, transfer, cx),
            Kind::Ask(_) => self.answer(from, transfer, cx),
            Kind::Unsure(_) if is_awaited => fire!(cx, KeepWaiting, from),
            _ => fire!(cx, Ignore, kind = kind.name(), transfer),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        let Account { balance, transfer, state } = self.account;
        match timer {
            Timer::Read => {
                if self.account.is_locked() {
                    fire!(cx, HoldRead, transfer)
                } else {
                    fire!(cx, AnswerRead, balance)
                }
                await_read(cx);
            }
            Timer::Guess if cx.config().guess == Guess::Commit => self.guess(Decision::Commit, cx),
            Timer::Guess => self.guess(Decision::Abort, cx),
            Timer::Timeout if self.patience == Patience::DecidesAlone => {
                fire!(cx, DecideAlone, state = state.word());
                let decision =
                    if state == State::Precommitted { Decision::Commit } else { Decision::Abort };
                self.finish(transfer, State::Decided(decision), cx);
            }
            Timer::Timeout => {
                cx.time_out(COORDINATOR, cx.config().timeout);
                self.ask(cx);
            }
            Timer::Next | Timer::Send => {}
        }
    }

    fn on_command(&mut self, command: Command, _: &mut Cx<'_, Node>) {
        self.refuses &= command != Command::Mend;
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        match fault {
            Fault::GuessAbort => self.guess(Decision::Abort, cx),
            Fault::GuessCommit => self.guess(Decision::Commit, cx),
            Fault::Refuse => self.refuses = true,
            Fault::CrashAfterVotes => {}
        }
    }

    fn has_active_fault(&self) -> bool {
        self.refuses
    }
}

impl Bank {
    pub fn start(account: Account, cx: &mut Cx<'_, Node>) -> Bank {
        let mut bank = Bank { account, patience: Patience::Asks, refuses: false };
        if account.is_locked() {
            if cx.config().has_three_phases {
                bank.patience = Patience::OnlyAsks;
            }
            plan_guess(cx);
            bank.ask(cx);
        }

        await_read(cx);
        bank
    }

    fn vote(&mut self, transfer: u64, cx: &mut Cx<'_, Node>) -> Kind {
        let Account { balance, transfer: latest, state } = self.account;
        if transfer == latest && state != State::Decided(Decision::Abort) {
            fire!(cx, VoteYes::Again, transfer);
            return Kind::Yes;
        }
        if !self.account.can_join(transfer) {
            fire!(cx, VoteNo::Unavailable, latest, state = state.word());
            return Kind::No;
        }

        if self.refuses {
            fire!(cx, VoteNo);
            cx.activate_fault("refuse");
        } else if payer(transfer) == bank_index(cx.me()) && balance < AMOUNT {
            fire!(cx, VoteNo::Overdrawn, balance);
        } else {
            fire!(cx, VoteYes, transfer);
            self.account = Account { balance, transfer, state: State::Prepared };
            self.save(cx);
            plan_guess(cx);
            cx.set_timer(Timer::Timeout, exactly(cx.config().timeout));
            return Kind::Yes;
        }

        self.finish(transfer, State::Decided(Decision::Abort), cx);
        Kind::No
    }

    fn obey(&mut self, from: NodeId, decision: Decision, transfer: u64, cx: &mut Cx<'_, Node>) {
        let kind = Kind::Decided(decision).name();
        let is_commit = decision == Decision::Commit;
        if self.account.awaits(transfer) || !is_commit && self.account.can_join(transfer) {
            fire!(cx, ApplyDecision, from, kind);
            self.finish(transfer, State::Decided(decision), cx);
        } else {
            fire!(cx, Ignore, kind, transfer);
        }

        if is_commit && from == COORDINATOR {
            cx.send(from, Kind::Ack.about(transfer));
        }
    }

    fn ask(&mut self, cx: &mut Cx<'_, Node>) {
        let transfer = self.account.transfer;
        fire!(cx, Ask, transfer);
        let question = Kind::Ask(self.stance(transfer)).about(transfer);
        cx.send(COORDINATOR, question);
        if cx.config().asks_peer() {
            cx.send(BANKS[1 - bank_index(cx.me())], question);
        }

        if cx.config().has_three_phases && self.patience == Patience::Asks {
            self.patience = Patience::DecidesAlone;
        }
        cx.set_timer(Timer::Timeout, exactly(cx.config().timeout));
    }

    fn answer(&mut self, from: NodeId, transfer: u64, cx: &mut Cx<'_, Node>) {
        if self.account.can_join(transfer) {
            fire!(cx, AnswerPeer::NoVote, transfer);
            self.finish(transfer, State::Decided(Decision::Abort), cx);
            return cx.send(from, Kind::Decided(Decision::Abort).about(transfer));
        }

        match self.account.state {
            State::Decided(decision) if transfer == self.account.transfer => {
                fire!(cx, AnswerPeer, transfer);
                cx.send(from, Kind::Decided(decision).about(transfer));
            }
            _ => {
                fire!(cx, AnswerPeer::Unsure, transfer);
                cx.send(from, Kind::Unsure(self.stance(transfer)).about(transfer));
            }
        }
    }

    fn stance(&self, transfer: u64) -> Stance {
        match self.account.state {
            _ if !self.account.awaits(transfer) || self.patience == Patience::OnlyAsks => {
                Stance::Passive
            }
            State::Precommitted => Stance::Precommitted,
            _ => Stance::Waiting,
        }
    }

    fn guess(&mut self, decision: Decision, cx: &mut Cx<'_, Node>) {
        if !self.account.is_locked() {
            return fire!(cx, Ignore::Unlocked);
        }
        fire!(cx, Guess, kind = Kind::Decided(decision).name());
        self.finish(self.account.transfer, State::Guessed(decision), cx);
    }

    fn finish(&mut self, transfer: u64, state: State, cx: &mut Cx<'_, Node>) {
        let mut balance = self.account.balance;
        if state.outcome() == Some(Decision::Commit) {
            balance = balance.saturating_add_signed(change(transfer, bank_index(cx.me())));
        }
        self.account = Account { balance, transfer, state };
        self.patience = Patience::Asks;
        self.save(cx);
        cx.cancel_timer(Timer::Timeout);
        cx.cancel_timer(Timer::Guess);
    }

    fn save(&self, cx: &mut Cx<'_, Node>) {
        seeded_bug!(
            cx.config(),
            Flaw::VoteNotSaved,
            if self.account.is_locked() {
                return;
            }
        );
        cx.save(Durable::Account(self.account));
    }
}

fn plan_guess(cx: &mut Cx<'_, Node>) {
    if cx.config().guess != Guess::Never {
        cx.set_timer(Timer::Guess, exactly(cx.config().guess_after));
    }
}

fn await_read(cx: &mut Cx<'_, Node>) {
    // A skewed clock can be rounded to just before the time for which the timer was set.
    let due = next_read_after(cx.now() + Span::from_ms(1));
    cx.set_timer(Timer::Read, exactly(due.since(cx.now())));
}
