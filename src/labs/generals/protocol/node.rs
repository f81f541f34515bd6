//! A general as a network node, with messages and timers.

use faultline_kit::fire;
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol, Time, exactly, msg, tr};

use super::battle::{
    BattleSettings, BattleState, COMMANDER, LieTable, Order, OrderStatement, ReceiveResult,
    RelayPath,
};
use super::config::{Config, FIRST_ORDER_AT};
use super::message::{Command, Fault, Msg, Timer};
use super::rules::{Rule, reasons};

#[derive(Clone, Debug)]
pub struct General {
    pub me: NodeId,
    /// State of the latest battle known to this general.
    pub battle: Option<BattleState>,
    /// The general's latest decision.
    pub decision: Option<Order>,
    /// Whether `decision` is the default (retreat) because no order arrived in time.
    pub order_timed_out: bool,
    pub lies: LieTable,
    /// The traitor that this general can prove to have lied in the latest battle, if any.
    pub proven_traitor: Option<NodeId>,
    /// Whether this general learned of the battle from other generals' reports, without a direct order.
    pub missed_direct_order: bool,
    /// Maximum number of generals in this run.
    max_generals: u8,
}

impl General {
    /// Returns whether the general is still waiting for reports.
    pub fn is_waiting_for_reports(&self) -> bool {
        self.battle.as_ref().is_some_and(|state| state.decision.is_none())
    }

    fn is_participating(&self, cx: &Cx<'_, General>) -> bool {
        self.me.number() <= cx.config().generals
    }

    /// Restarts the timer that detects a missing order.
    fn reset_order_timer(&self, cx: &mut Cx<'_, General>) {
        if self.me != COMMANDER && self.is_participating(cx) {
            cx.set_timer(Timer::Overdue, exactly(cx.config().order_timeout()));
        }
    }

    fn give_order(&mut self, cx: &mut Cx<'_, General>) {
        let order = cx.config().order;
        let settings = cx.config().battle_settings(cx.unique());
        let mut state = BattleState::new(self.me, settings);
        state.received_orders.insert(RelayPath::default(), order);
        fire!(cx, GiveOrder, general_count = settings.general_count, order = order.as_str());
        self.battle = Some(state);
        self.relay_order(RelayPath::default(), cx);
        let wait = cx.config().report_timeout(settings.report_rounds) + cx.config().latency;
        cx.set_timer(Timer::Decide, exactly(wait));
    }

    /// Joins a new battle on its first message.
    fn join_battle(
        &mut self,
        settings: BattleSettings,
        is_ordered: bool,
        cx: &mut Cx<'_, General>,
    ) {
        self.battle = Some(BattleState::new(self.me, settings));
        self.proven_traitor = None;
        self.missed_direct_order = !is_ordered;
        self.order_timed_out = false;
        cx.set_timer(Timer::Decide, exactly(cx.config().report_timeout(settings.report_rounds)));
        self.reset_order_timer(cx);

        // Report the missing order as "retreat". With signatures this is impossible, because there is no signed order
        // to relay.
        if !is_ordered && !settings.uses_signatures {
            let direct = RelayPath::default().with_speaker(COMMANDER);
            let silence = OrderStatement { order: Order::Retreat, is_forged: false };
            fire!(cx, LeftOut, commander = COMMANDER);
            self.battle.as_mut().map(|state| state.receive(direct, silence, None));
            self.relay_order(direct, cx);
        }
    }

    /// Relays the order that was received along `path` to the other generals, applying this general's lies.
    fn relay_order(&self, path: RelayPath, cx: &mut Cx<'_, General>) {
        let Some(state) = &self.battle else { return };
        let settings = state.settings;
        let truth = state.received_order(path);
        for (to, statement) in state.relay_statements(path, self.lies) {
            if statement.is_none_or(|statement| statement.order != truth) {
                cx.activate_fault(format!("tell {to}"));
            }

            match statement {
                Some(statement) if statement.order == truth => {}
                Some(statement) => {
                    fire!(cx, Lie, to, order = statement.order.as_str(), truth = truth.as_str())
                }
                None => fire!(cx, KeepSilent, to),
            }

            if let Some(statement) = statement {
                cx.send(to, Msg { settings, path, statement });
            }
        }
    }

    fn decide(&mut self, cx: &mut Cx<'_, General>) {
        let Some(state) = self.battle.as_ref().filter(|it| it.decision.is_none()) else {
            return;
        };

        let order = state.decide(cx.config().flaw);
        let votes = |order| state.received_orders.values().filter(|it| **it == order).count();
        let is_proof = state.settings.uses_signatures && state.distinct_orders().len() > 1;
        if self.me == COMMANDER {
            fire!(cx, DoAsOrdered, order = order.as_str());
        } else if is_proof {
            fire!(cx, TwoOrders, commander = COMMANDER);
            self.proven_traitor = Some(COMMANDER);
        } else if state.settings.uses_signatures {
            fire!(cx, OneOrder, attack = votes(Order::Attack), retreat = votes(Order::Retreat));
        } else {
            fire!(cx, Majority, attack = votes(Order::Attack), retreat = votes(Order::Retreat));
        }

        let silent: Vec<(NodeId, bool)> = state
            .settings
            .participants()
            .map(|other| (other, self.has_stayed_silent(state, other)))
            .collect();

        for (other, silent) in silent.into_iter().filter(|(other, _)| *other != self.me) {
            if silent || self.proven_traitor == Some(other) {
                cx.suspect(other)
            } else {
                cx.trust(other)
            }
        }

        self.decision = Some(order);
        self.battle.as_mut().expect("the battle was checked above").decision = Some(order);
        if self.me == COMMANDER {
            cx.set_timer(Timer::Order, exactly(cx.config().pause));
        }
    }

    /// Returns whether `other` should have sent a message in this battle but did not. With signatures, a general who
    /// has received no order has nothing to report.
    fn has_stayed_silent(&self, state: &BattleState, other: NodeId) -> bool {
        if other == COMMANDER {
            self.missed_direct_order
        } else if self.me == COMMANDER || state.settings.uses_signatures {
            false
        } else {
            state.settings.report_rounds > 0 && !state.has_received_from(other)
        }
    }

    fn on_order_timeout(&mut self, cx: &mut Cx<'_, General>) {
        if self.is_participating(cx) {
            fire!(cx, NoOrder, timeout = cx.config().order_timeout());
            cx.suspect(COMMANDER);
            self.decision = Some(Order::Retreat);
            self.order_timed_out = true;
        }
        self.reset_order_timer(cx);
    }
}

impl Protocol for General {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = ();
    type Rule = Rule;

    fn start((): (), cx: &mut Cx<'_, General>) -> General {
        let general = General {
            me: cx.me(),
            battle: None,
            decision: None,
            lies: LieTable::default(),
            proven_traitor: None,
            missed_direct_order: false,
            order_timed_out: false,
            max_generals: cx.all('n').len() as u8,
        };

        general.reset_order_timer(cx);
        if cx.me() == COMMANDER {
            cx.set_timer(Timer::Order, exactly(FIRST_ORDER_AT.since(Time::ZERO)));
        }
        general
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, General>) {
        let Msg { settings, path, statement } = msg;
        let newest = self.battle.as_ref().map_or(0, |state| state.settings.battle_id);
        if settings.battle_id < newest
            || settings.battle_id == newest && !self.is_waiting_for_reports()
        {
            fire!(cx, TooLate::Decided);
            return;
        }

        let is_order = path == RelayPath::default();
        if settings.battle_id > newest {
            self.join_battle(settings, is_order, cx);
        } else if is_order && self.missed_direct_order {
            fire!(cx, TooLate::CountedSilence);
            return;
        }

        let Some(state) = &mut self.battle else { return };
        let path = path.with_speaker(from);
        let order = statement.order.as_str();
        match state.receive(path, statement, cx.config().flaw) {
            ReceiveResult::New if state.relay_targets(path).next().is_some() => {
                fire!(cx, Report, from, order);
                self.relay_order(path, cx);
            }
            ReceiveResult::New => fire!(cx, TakeNote, from, order),
            ReceiveResult::AlreadyRelayed => fire!(cx, KnowsOrder, order),
            ReceiveResult::Duplicate => fire!(cx, HeardBefore, from),
            ReceiveResult::Forged => {
                self.proven_traitor = Some(from);
                fire!(cx, RejectForged, commander = COMMANDER, order);
                cx.suspect(from);
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, General>) {
        match timer {
            Timer::Order => self.give_order(cx),
            Timer::Decide => self.decide(cx),
            Timer::Overdue => self.on_order_timeout(cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, General>) {
        match command {
            Command::TryEveryLie => fire!(cx, TryEveryLie),
            Command::Mend => {
                self.lies = LieTable::default();
                fire!(cx, BeLoyal);
            }
        }
    }

    fn on_fault(&mut self, Fault::Tell { to, lie }: Fault, cx: &mut Cx<'_, General>) {
        self.lies.set(to, Some(lie));
        fire!(cx, BeTraitor, to, lie);
    }

    fn accepts_fault(me: NodeId, &Fault::Tell { to, .. }: &Fault) -> Result<(), String> {
        if to == me { Err(tr!("{me} cannot lie to itself; name another general")) } else { Ok(()) }
    }

    fn accepts_fault_now(&self, &Fault::Tell { to, .. }: &Fault) -> Result<(), String> {
        if to.number() > self.max_generals {
            Err(tr!("there is no {to}; the last general is n{last}", last = self.max_generals))
        } else {
            Ok(())
        }
    }

    fn has_active_fault(&self) -> bool {
        !self.lies.is_empty()
    }

    fn is_latent(_: &Fault) -> bool {
        true
    }

    fn view(&self) -> NodeView {
        let is_commander = self.me == COMMANDER;
        let role = match (self.has_active_fault(), is_commander) {
            (true, _) => msg!("traitor"),
            (false, true) => msg!("commander"),
            // Translators: the military rank.
            (false, false) => msg!("general"),
        };

        let decision = self.decision.map_or(msg!("nothing yet"), Order::as_str);
        NodeView {
            role,
            look: if is_commander { Look::Leader } else { Look::Follower },
            badge: msg!("field" => "does"),
            fields: vec![
                Field::notable("does", decision),
                Field::new(
                    "messages",
                    self.battle.as_ref().map_or(0, |it| it.received_orders.len() as u64),
                ),
                Field::notable("liar", self.proven_traitor),
            ],
        }
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set_live_param(name, value)
    }
}
