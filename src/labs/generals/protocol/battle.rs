//! One general's logic for one battle: recording orders, relaying them, and deciding. It needs no network or clock, so
//! that a whole battle can also be computed directly (see [`lies`](super::lies)).

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

use faultline_kit::choices;
use faultline_sim::{NodeId, msg};

use super::variants::Flaw;

/// Maximum number of generals in a run, including the commander.
pub const GENERALS_MAX: usize = 7;
pub const REPORT_ROUNDS_MAX: u8 = 2;

/// The general who gives the orders.
pub const COMMANDER: NodeId = NodeId::server(1);

choices! {
    /// An order, and also a general's decision.
    #[derive(Hash, PartialOrd, Ord)]
    pub enum Order {
        Attack,
        Retreat,
    }
}

impl Order {
    pub fn as_str(self) -> &'static str {
        // Translators: an order. Use the infinitive, which also completes "they chose to {order}".
        [msg!("attack"), msg!("retreat")][self as usize]
    }

    pub fn opposite(self) -> Order {
        match self {
            Order::Attack => Order::Retreat,
            Order::Retreat => Order::Attack,
        }
    }
}

/// The generals through whom an order was relayed, starting with the commander.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RelayPath {
    length: u8,
    speakers: [u8; REPORT_ROUNDS_MAX as usize + 1],
}

impl RelayPath {
    /// Returns this path with `speaker` appended.
    pub fn with_speaker(mut self, speaker: NodeId) -> RelayPath {
        self.speakers[usize::from(self.length)] = speaker.number();
        self.length += 1;
        self
    }

    pub fn speakers(&self) -> impl DoubleEndedIterator<Item = NodeId> + '_ {
        self.speakers[..usize::from(self.length)].iter().map(|number| NodeId::server(*number))
    }

    /// Returns the last speaker, and the path by which the order reached that speaker.
    pub fn split_last(&self) -> Option<(NodeId, RelayPath)> {
        let last = self.speakers().next_back()?;
        let mut before = *self;
        before.length -= 1;
        before.speakers[usize::from(before.length)] = 0;
        Some((last, before))
    }

    pub fn length(&self) -> u8 {
        self.length
    }
}

/// The settings of one battle. Every message carries these settings, so that a changed setting takes effect for all
/// generals together when the next battle starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BattleSettings {
    /// Identifies the battle. Later battles have greater numbers.
    pub battle_id: u64,
    /// Number of participating generals, counted from n1.
    pub general_count: u8,
    /// Number of rounds of reports after the order: m in OM(m) and SM(m).
    pub report_rounds: u8,
    pub uses_signatures: bool,
}

impl BattleSettings {
    pub fn participants(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.general_count).map(NodeId::server)
    }
}

/// An order as one general passes it to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct OrderStatement {
    pub order: Order,
    /// Whether a signature is invalid, because a traitor has changed the order.
    pub is_forged: bool,
}

/// A traitor's replacement for the true order: a fixed order, or silence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Lie {
    Order(Order),
    Silence,
}

impl FromStr for Lie {
    type Err = String;

    fn from_str(text: &str) -> Result<Lie, String> {
        match text {
            "attack" => Ok(Lie::Order(Order::Attack)),
            "retreat" => Ok(Lie::Order(Order::Retreat)),
            "nothing" => Ok(Lie::Silence),
            _ => {
                Err(format!("a general cannot say `{text}`; use `attack`, `retreat` or `nothing`"))
            }
        }
    }
}

impl fmt::Display for Lie {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Lie::Order(order) => order.as_str(),
            Lie::Silence => "nothing",
        })
    }
}

/// The lie that a general tells to each receiver, regardless of the orders that it has received. An entry of `None`
/// means that the general tells that receiver the truth.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct LieTable([Option<Lie>; GENERALS_MAX]);

impl LieTable {
    pub fn for_receiver(&self, general: NodeId) -> Option<Lie> {
        self.0[usize::from(general.number()) - 1]
    }

    pub fn set(&mut self, general: NodeId, lie: Option<Lie>) {
        self.0[usize::from(general.number()) - 1] = lie;
    }

    /// Returns whether the general tells everyone the truth.
    pub fn is_empty(&self) -> bool {
        self.0.iter().all(Option::is_none)
    }

    /// Returns the statement sent to `to` about an order that was received along `path`, or `None` for silence. The
    /// commander can sign any order, but a general who changes a relayed order cannot forge the commander's signature.
    fn statement_for(&self, to: NodeId, path: RelayPath, order: Order) -> Option<OrderStatement> {
        match self.for_receiver(to) {
            None => Some(OrderStatement { order, is_forged: false }),
            Some(Lie::Order(lie)) => {
                Some(OrderStatement { order: lie, is_forged: lie != order && path.length > 0 })
            }
            Some(Lie::Silence) => None,
        }
    }
}

/// The result of receiving an order or a report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReceiveResult {
    /// The message is new and must be relayed.
    New,
    /// The order is signed and has already been relayed.
    AlreadyRelayed,
    /// The message is a duplicate.
    Duplicate,
    /// A signature is invalid.
    Forged,
}

/// One general's state in one battle.
#[derive(Clone, Debug, PartialEq)]
pub struct BattleState {
    pub me: NodeId,
    pub settings: BattleSettings,
    /// Received orders, by path. The commander's own order has the empty path.
    pub received_orders: BTreeMap<RelayPath, Order>,
    /// The general's decision, once it is made.
    pub decision: Option<Order>,
}

impl BattleState {
    pub fn new(me: NodeId, settings: BattleSettings) -> BattleState {
        BattleState { me, settings, received_orders: BTreeMap::new(), decision: None }
    }

    pub fn receive(
        &mut self,
        path: RelayPath,
        statement: OrderStatement,
        flaw: Option<Flaw>,
    ) -> ReceiveResult {
        let OrderStatement { order, is_forged: forged } = statement;
        if self.settings.uses_signatures && forged && flaw != Some(Flaw::SkipsSignatures) {
            return ReceiveResult::Forged;
        }

        let was_relayed = |(path, heard): (&RelayPath, &Order)| {
            *heard == order && path.length <= self.settings.report_rounds
        };
        let is_known =
            self.settings.uses_signatures && self.received_orders.iter().any(was_relayed);

        match self.received_orders.get(&path) {
            Some(_) => return ReceiveResult::Duplicate,
            None => self.received_orders.insert(path, order),
        };
        if is_known { ReceiveResult::AlreadyRelayed } else { ReceiveResult::New }
    }

    /// Returns the generals to whom this general relays an order that it received along `path`. The same generals relay
    /// their copy of that order to this general.
    pub fn relay_targets(&self, path: RelayPath) -> impl Iterator<Item = NodeId> + use<> {
        let me = self.me;
        let is_reported = path.length <= self.settings.report_rounds;
        let all = self.settings.participants().filter(move |_| is_reported);
        all.filter(move |it| *it != me && path.speakers().all(|speaker| speaker != *it))
    }

    /// Returns the statement for each receiver, lies included. `None` means silence.
    pub fn relay_statements(
        &self,
        path: RelayPath,
        lies: LieTable,
    ) -> Vec<(NodeId, Option<OrderStatement>)> {
        let order = self.received_orders[&path];
        self.relay_targets(path).map(|to| (to, lies.statement_for(to, path, order))).collect()
    }

    /// Returns the order that was received along `path`. A missing order counts as "retreat".
    pub fn received_order(&self, path: RelayPath) -> Order {
        self.received_orders.get(&path).copied().unwrap_or(Order::Retreat)
    }

    pub fn decide(&self, flaw: Option<Flaw>) -> Order {
        let direct = RelayPath::default().with_speaker(COMMANDER);
        if self.me == COMMANDER {
            return self.received_order(RelayPath::default());
        }
        if flaw == Some(Flaw::AsksNobody) {
            return self.received_order(direct);
        }
        if flaw == Some(Flaw::WaitsForAll)
            && self.settings.participants().any(|it| !self.has_received_from(it))
        {
            return Order::Retreat;
        }

        if !self.settings.uses_signatures {
            return self.majority_order(direct, flaw);
        }

        let ignores = flaw == Some(Flaw::IgnoresProof);
        match self.distinct_orders()[..] {
            [only] => only,
            [..] if ignores => self.received_order(direct),
            [..] => Order::Retreat,
        }
    }

    /// Returns whether any message has arrived from `general`. Always true for this general itself.
    pub fn has_received_from(&self, general: NodeId) -> bool {
        let is_last = |path: &RelayPath| path.speakers().next_back() == Some(general);
        general == self.me || self.received_orders.keys().any(is_last)
    }

    /// Returns the distinct orders received.
    pub fn distinct_orders(&self) -> Vec<Order> {
        let was_received =
            |order: &Order| self.received_orders.values().any(|heard| heard == order);
        [Order::Attack, Order::Retreat].into_iter().filter(was_received).collect()
    }

    /// Returns the order attributed to the last speaker of `path`. The result is a majority vote, in which the order
    /// received directly from that speaker is one vote and each other general's report of that order is another. This
    /// is OM(m) from the receiver's point of view.
    pub fn majority_order(&self, path: RelayPath, flaw: Option<Flaw>) -> Order {
        let direct = self.received_order(path);
        let reports = self
            .relay_targets(path)
            .map(|other| self.majority_order(path.with_speaker(other), flaw));
        let mut attack = 0;

        let mut retreat = 0;
        for order in reports.chain([direct]) {
            match order {
                Order::Attack => attack += 1,
                Order::Retreat => retreat += 1,
            }
        }

        if attack == retreat && flaw == Some(Flaw::BelievesCommander) {
            direct
        } else if attack > retreat {
            Order::Attack
        } else {
            Order::Retreat
        }
    }
}
