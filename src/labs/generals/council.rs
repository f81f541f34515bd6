//! What a general hears in one battle, whom it tells what, and what it decides. Without network and clock, so that
//! a whole battle can also be played in one go (see [`lies`](super::lies)).

use std::collections::BTreeMap;
use std::fmt;

use faultline_kit::choices;
use faultline_sim::NodeId;

use super::variants::Flaw;

/// The most generals there are, and the most rounds of reports.
pub const GENERALS_MAX: usize = 7;
pub const REPORTS_MAX: u8 = 2;

/// The general who gives the orders.
pub const COMMANDER: NodeId = NodeId::server(1);

choices! {
    /// What a general is told to do, and does.
    #[derive(Hash, PartialOrd, Ord)]
    pub enum Order {
        Attack,
        Retreat,
    }
}

impl Order {
    pub fn word(self) -> &'static str {
        Order::WORDS[self as usize]
    }

    pub fn opposite(self) -> Order {
        match self {
            Order::Attack => Order::Retreat,
            Order::Retreat => Order::Attack,
        }
    }
}

/// By which way an order has come: who has said it, the commander first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Way {
    length: u8,
    speakers: [u8; REPORTS_MAX as usize + 1],
}

impl Way {
    /// The same way, and then by this general.
    pub fn by(mut self, speaker: NodeId) -> Way {
        self.speakers[usize::from(self.length)] = speaker.number();
        self.length += 1;
        self
    }

    pub fn speakers(&self) -> impl DoubleEndedIterator<Item = NodeId> + '_ {
        self.speakers[..usize::from(self.length)].iter().map(|number| NodeId::server(*number))
    }

    /// The last speaker, and the way by which he has heard it himself.
    pub fn last(&self) -> Option<(NodeId, Way)> {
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

/// What is agreed for one battle. It travels with each message, so that a change of the settings takes effect for all
/// generals at once: in the next battle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Plan {
    /// Greater for a later battle.
    pub battle: u64,
    /// How many generals take part: n1 and those after it.
    pub generals: u8,
    /// How many rounds of reports follow the order: m in OM(m) and SM(m).
    pub reports: u8,
    pub signed: bool,
}

impl Plan {
    pub fn all(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.generals).map(NodeId::server)
    }
}

/// What one general says to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Said {
    pub order: Order,
    /// Whether a signature on it does not fit, because somebody has changed the order.
    pub forged: bool,
}

/// What a general says who does not say the truth.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Lie {
    Order(Order),
    Nothing,
}

impl fmt::Display for Lie {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Lie::Order(order) => order.word(),
            Lie::Nothing => "nothing",
        })
    }
}

/// What a general tells each of the others, whatever it has heard. Where there is nothing, it tells the truth.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Lies([Option<Lie>; GENERALS_MAX]);

impl Lies {
    pub fn to(&self, general: NodeId) -> Option<Lie> {
        self.0[usize::from(general.number()) - 1]
    }

    pub fn tell(&mut self, general: NodeId, lie: Option<Lie>) {
        self.0[usize::from(general.number()) - 1] = lie;
    }

    /// Whether there is nobody to whom it lies.
    pub fn is_empty(&self) -> bool {
        self.0.iter().all(Option::is_none)
    }

    /// What it says to somebody about an order that has come this way; nothing if it keeps silent. The commander signs
    /// whatever he likes. Whoever changes the order of another cannot sign for him.
    fn say(&self, to: NodeId, way: Way, order: Order) -> Option<Said> {
        match self.to(to) {
            None => Some(Said { order, forged: false }),
            Some(Lie::Order(lie)) => {
                Some(Said { order: lie, forged: lie != order && way.length > 0 })
            }
            Some(Lie::Nothing) => None,
        }
    }
}

/// What is new in a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum News {
    /// It has to be reported to the others.
    Report,
    /// It is signed, and the others have been told of the same order already.
    Known,
    /// The same message has come before.
    Nothing,
    /// A signature does not fit.
    Forged,
}

/// A general in one battle.
#[derive(Clone, Debug, PartialEq)]
pub struct Council {
    pub me: NodeId,
    pub plan: Plan,
    /// What has come, by which way. The commander's own order has come by none.
    pub heard: BTreeMap<Way, Order>,
    /// What it has decided, as soon as it has.
    pub does: Option<Order>,
}

impl Council {
    pub fn new(me: NodeId, plan: Plan) -> Council {
        Council { me, plan, heard: BTreeMap::new(), does: None }
    }

    pub fn hear(&mut self, way: Way, said: Said, flaw: Option<Flaw>) -> News {
        let Said { order, forged } = said;
        if self.plan.signed && forged && flaw != Some(Flaw::SkipsSignatures) {
            return News::Forged;
        }
        let told =
            |(way, heard): (&Way, &Order)| *heard == order && way.length <= self.plan.reports;
        let is_known = self.plan.signed && self.heard.iter().any(told);
        match self.heard.get(&way) {
            Some(_) => return News::Nothing,
            None => self.heard.insert(way, order),
        };
        if is_known { News::Known } else { News::Report }
    }

    /// Those to whom an order is reported that has come this way, and who report it to this general.
    pub fn others(&self, way: Way) -> impl Iterator<Item = NodeId> + use<> {
        let (me, is_reported) = (self.me, way.length <= self.plan.reports);
        let all = self.plan.all().filter(move |_| is_reported);
        all.filter(move |it| *it != me && way.speakers().all(|speaker| speaker != *it))
    }

    /// What it tells each of them, lies included; nothing where it keeps silent.
    pub fn report(&self, way: Way, lies: Lies) -> Vec<(NodeId, Option<Said>)> {
        let order = self.heard[&way];
        self.others(way).map(|to| (to, lies.say(to, way, order))).collect()
    }

    /// Whatever has not come counts as an order to retreat.
    pub fn heard(&self, way: Way) -> Order {
        self.heard.get(&way).copied().unwrap_or(Order::Retreat)
    }

    pub fn decide(&self, flaw: Option<Flaw>) -> Order {
        let direct = Way::default().by(COMMANDER);
        if self.me == COMMANDER {
            return self.heard(Way::default());
        }
        if flaw == Some(Flaw::AsksNobody) {
            return self.heard(direct);
        }
        if flaw == Some(Flaw::WaitsForAll) && self.plan.all().any(|it| !self.has_spoken(it)) {
            return Order::Retreat;
        }
        if !self.plan.signed {
            return self.believe(direct, flaw);
        }
        let ignores = flaw == Some(Flaw::IgnoresProof);
        match self.orders()[..] {
            [only] => only,
            [..] if ignores => self.heard(direct),
            [..] => Order::Retreat,
        }
    }

    /// Whether anything has come from this general; it need not tell itself.
    pub fn has_spoken(&self, general: NodeId) -> bool {
        let is_last = |way: &Way| way.speakers().next_back() == Some(general);
        general == self.me || self.heard.keys().any(is_last)
    }

    /// Every order that has come, each once.
    pub fn orders(&self) -> Vec<Order> {
        let came = |order: &Order| self.heard.values().any(|heard| heard == order);
        [Order::Attack, Order::Retreat].into_iter().filter(came).collect()
    }

    /// What the last speaker of a way is taken to have heard or ordered: what most say of it, those who heard it from
    /// him and this general itself. This is OM(m), seen from the receiver.
    pub fn believe(&self, way: Way, flaw: Option<Flaw>) -> Order {
        let direct = self.heard(way);
        let reports = self.others(way).map(|other| self.believe(way.by(other), flaw));
        let (mut attack, mut retreat) = (0, 0);
        for order in reports.chain([direct]) {
            match order {
                Order::Attack => attack += 1,
                Order::Retreat => retreat += 1,
            }
        }
        match attack == retreat {
            true if flaw == Some(Flaw::BelievesCommander) => direct,
            _ if attack > retreat => Order::Attack,
            _ => Order::Retreat,
        }
    }
}
