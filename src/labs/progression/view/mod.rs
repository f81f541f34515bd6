//! The facts of the picture: orders pass a fault in the order service, and the resulting error is a tank that fills up.
//! The failure then reaches people through the website.

pub mod actions;
mod areas;
pub mod headlines;
mod pipe;
mod tank;
mod terms;
mod visitors;

use faultline_kit::detection::stage::has_backlog;
use faultline_picture::{Sheet, Sign, Subject, Tone};
use faultline_sim::language::translate;
use faultline_sim::{Condition, NodeId, RequestLog, Span, UserState, World, tr, trn};

use crate::LAB;
use crate::protocol::faults::{ActivationCondition, FAULT_KINDS, FailureEffect, FaultKind};
use crate::protocol::message::PERSON_COUNT;
use crate::protocol::node::{Node, ORDER_SERVICE, PEOPLE, SPARE_SERVICE, WEBSITE};
use crate::protocol::service::Defect;
use crate::protocol::website::THREAD_COUNT;
use crate::spec::history::ServiceHistory;
use crate::spec::{blocked_thread_count, people, service};

/// The default timeout, which is too long to free threads during an outage. Only a shorter one is drawn.
const LONG_TIMEOUT: Span = Span::from_secs(30);

/// How far the most advanced fault has progressed through the stages: present, activated, error, failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FaultProgress {
    NoFault,
    Fault,
    Activated,
    Error,
    Failure,
}

/// Everything that the picture shows.
#[derive(PartialEq)]
pub struct Shop {
    pub service: ServiceView,
    pub spare: Spare,
    /// The second server's worst defect.
    spare_defect: Option<Defect>,
    /// Whether the website passes orders to the second server, because the first does not take them.
    is_diverting: bool,
    /// The website's timeout, if it is below [`LONG_TIMEOUT`].
    timeout: Option<Span>,
    busy_threads: usize,
    pub visitors: [Visitor; PERSON_COUNT],
    /// Whether a double sale is the only cause of an unserved request.
    is_only_oversold: bool,
    /// What keeps pages from people, if the order service's defect does not.
    pub outage: Option<Outage>,
    /// Whether the outage would let a new visit through, for those who order and those who browse.
    is_passable: [bool; 2],
}

/// A break in the path from the people to the order service.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Outage {
    Stopped(NodeId),
    Cut,
    Slow(NodeId),
    /// The fault has ended, but some people have not had a page since.
    Over,
    /// The break has ended, but threads still wait for what it lost.
    Earlier,
}

/// What a person currently gets.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Visitor {
    Served,
    Waiting,
    Unserved,
    /// No page can arrive, or none has arrived yet, but the person has not been kept waiting.
    Idle,
}

/// The state of the second server.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Spare {
    Off,
    On,
    TakesOver,
    Hangs,
}

/// The state of the order service.
#[derive(PartialEq)]
pub struct ServiceView {
    /// The defect that has progressed furthest.
    defect: Option<Defect>,
    pub progress: FaultProgress,
    /// Number of website threads blocked by an order service that does not answer.
    stuck_threads: usize,
    /// Measured orders per second. If the service hangs, this is the rate before it did.
    pub order_rate: f64,
    hangs: bool,
    is_down: bool,
    is_slow: bool,
    /// Whether orders are adding to the damage.
    pub is_leaking: bool,
    /// Whether answers of the order service reach the website.
    pub is_heard: bool,
    /// Whether the website gets visits, or still waits for an answer.
    is_needed: bool,
}

impl Shop {
    pub fn new(world: &World<Node>, requests: &RequestLog, history: &ServiceHistory) -> Shop {
        let second = service(world, SPARE_SERVICE);
        let first = ServiceView::new(world, requests.service().failing > 0, history);
        let refuses = first.progress == FaultProgress::Failure
            && first.measured_kind().effect != FailureEffect::SellsTwice;
        let is_connected = |node| world.reaches(WEBSITE, node) && world.reaches(node, WEBSITE);
        let can_divert = (refuses || !is_connected(ORDER_SERVICE))
            && is_connected(SPARE_SERVICE)
            && is_connected(PEOPLE);
        let takes_over = can_divert && !requests.service().failed;

        let visitors = visitor_states(world, requests);
        let is_only_oversold = requests.damage().is_some()
            && requests.service().failing == 1
            && visitors[1] == Visitor::Unserved
            && people(world).is_some_and(|it| it.unserved_count() == 0);

        let is_total = requests.service().failed && !visitors.contains(&Visitor::Served);
        let outage = match first.progress {
            FaultProgress::Failure if first.hangs => None,
            // An article that was sold twice counts as one unserved person.
            FaultProgress::Failure if !is_total => {
                let delay = delay_or_past_fault(world).filter(|it| !refuses && *it != Outage::Over);
                if requests.service().failing > 1 { first_outage(world).or(delay) } else { None }
            }
            // A defect that spoils some orders does not explain why nobody gets a page.
            FaultProgress::Failure => first_outage(world)
                .or_else(|| slow_entrance(world).map(Outage::Slow))
                .or_else(|| delay_or_past_fault(world).filter(|it| *it == Outage::Over)),
            _ if requests.service().failed => first_outage(world)
                .or(history.has_lasting_loss(world).then_some(Outage::Earlier))
                .or_else(|| delay_or_past_fault(world)),
            FaultProgress::Error => None,
            _ => first_outage(world),
        };

        let is_website_free = blocked_thread_count(world) < THREAD_COUNT;
        Shop {
            is_passable: [1, 0].map(|person| {
                outage.is_some_and(|it| {
                    it == Outage::Over || is_website_free && can_get_page(world, person)
                })
            }),
            service: first,
            outage,
            spare: match second.and_then(|it| it.hang_cause) {
                Some(_) => Spare::Hangs,
                None if !world.config().spare => Spare::Off,
                None if takes_over => Spare::TakesOver,
                None => Spare::On,
            },
            spare_defect: second
                .and_then(|it| {
                    it.most_damaging_defect().or(it.defects.iter().find(|it| !it.is_fixed))
                })
                .copied(),
            is_diverting: can_divert && world.config().spare,
            timeout: Some(world.config().timeout).filter(|it| *it < LONG_TIMEOUT),
            busy_threads: blocked_thread_count(world),
            visitors,
            is_only_oversold,
        }
    }

    pub fn count(&self, state: Visitor) -> usize {
        self.visitors.iter().filter(|it| **it == state).count()
    }
}

impl Subject for Shop {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(&areas::WIDE, &areas::COMPACT, &areas::UPRIGHT);
        sheet.node(ORDER_SERVICE, areas.service, |sheet| {
            sheet.card(areas.service, Tone::Plain);
            sheet.part(&["tank"], areas.tank, |sheet| tank::draw(sheet, areas, &self.service));
            pipe::draw(sheet, areas, &self.service);

            // The rates begin with a baseline, so their first line lies above their area.
            let rates =
                areas.rates.union(&areas.rates.above(sheet.pick(18.0, 13.0, 10.0))).inset(-4.0);
            sheet.part(&["rates"], rates, |sheet| tank::draw_rates(sheet, areas, &self.service));
        });
        visitors::draw(sheet, areas, self);
        terms::draw(sheet, areas, &self.service);
    }

    fn table(&self) -> Vec<(String, String)> {
        let busy = self.busy_threads;
        let served = self.count(Visitor::Served);

        vec![
            (
                tr!("Defect").into(),
                self.service.fault_kind().map_or(tr!("None"), |it| translate(it.title)).into(),
            ),
            (LAB.node_name(ORDER_SERVICE), tank::Gauge::of(&self.service).summary),
            (
                LAB.node_name(WEBSITE),
                trn!(
                    busy,
                    "{busy} of {THREAD_COUNT} threads busy",
                    "{busy} of {THREAD_COUNT} threads busy"
                ),
            ),
            (
                LAB.node_name(PEOPLE),
                trn!(
                    served,
                    "{served} of {PERSON_COUNT} served",
                    "{served} of {PERSON_COUNT} served"
                ),
            ),
        ]
    }
}

impl Visitor {
    fn sign(self) -> Option<Sign> {
        match self {
            Visitor::Served => Some(Sign::Right),
            Visitor::Unserved => Some(Sign::Wrong),
            Visitor::Waiting | Visitor::Idle => None,
        }
    }
}

impl ServiceView {
    pub fn new(
        world: &World<Node>,
        is_anybody_unserved: bool,
        history: &ServiceHistory,
    ) -> ServiceView {
        let service = service(world, ORDER_SERVICE);
        let config = world.config();
        let hang_cause = service.and_then(|it| it.hang_cause);
        let causes_failure = |defect: &Defect| {
            let kind = defect.fault.kind();
            let is_refusing = history.has_failed_order && (is_anybody_unserved || config.spare);
            match kind.effect {
                FailureEffect::Hangs => hang_cause == Some(defect.fault),
                _ if hang_cause.is_some() || !defect.is_error() => false,
                FailureEffect::SellsTwice => history.has_failed_order,
                FailureEffect::RefusesDamaged => is_refusing,
                FailureEffect::RefusesWhenFull => {
                    is_refusing && defect.damage >= kind.failure_threshold()
                }
            }
        };

        let progress = |defect: &Defect| match () {
            () if causes_failure(defect) => FaultProgress::Failure,
            () if defect.is_error() => FaultProgress::Error,
            () if defect.is_active => FaultProgress::Activated,
            () => FaultProgress::Fault,
        };

        let blocks_orders =
            |it: &Defect| causes_failure(it) && it.fault.kind().effect != FailureEffect::SellsTwice;
        let rank = |it: &Defect| (progress(it), blocks_orders(it), it.damage, !it.is_fixed);

        // The faults of a crashed service remain in its code and files.
        let all = service.map(|it| &it.defects).or(world.durable(ORDER_SERVICE));
        // Ignore faults that are fixed and have left no damage.
        let relevant = all.into_iter().flatten().filter(|it| !it.is_fixed || it.damage > 0);
        let defect =
            relevant.reduce(|best, next| if rank(next) > rank(best) { next } else { best });
        let is_working =
            world.condition(ORDER_SERVICE) == Some(Condition::Up) && hang_cause.is_none();
        let is_asked = world.reaches(WEBSITE, ORDER_SERVICE);
        let is_heard = world.reaches(ORDER_SERVICE, WEBSITE);
        let blocked = blocked_thread_count(world);
        let takes_orders = is_asked
            && world.reaches(PEOPLE, WEBSITE)
            && history.takes_orders(world)
            && !is_jammed(world);

        let is_triggered = |defect: &Defect| {
            let is_continuous = defect.fault.kind().condition == ActivationCondition::ManyOrders;
            defect.is_active && (is_continuous || history.is_damage_growing(world.now()))
        };
        ServiceView {
            defect: defect.copied(),
            progress: defect.map_or(FaultProgress::NoFault, progress),
            stuck_threads: if is_working && is_asked && is_heard && !history.has_lasting_loss(world)
            {
                0
            } else {
                blocked
            },
            order_rate: if takes_orders || hang_cause.is_some() { history.order_rate } else { 0.0 },
            hangs: hang_cause.is_some(),
            is_down: world.condition(ORDER_SERVICE) == Some(Condition::Down),
            is_slow: !world.is_prompt(ORDER_SERVICE),
            is_leaking: takes_orders && defect.is_some_and(|it| !it.is_fixed && is_triggered(it)),
            is_heard,
            is_needed: blocked > 0 || world.reaches(PEOPLE, WEBSITE),
        }
    }

    fn fault_kind(&self) -> Option<&'static FaultKind> {
        self.defect.map(|defect| defect.fault.kind())
    }

    /// Returns the kind of fault whose damage the tank measures. Without a defect, it measures memory.
    fn measured_kind(&self) -> &'static FaultKind {
        self.fault_kind().unwrap_or(&FAULT_KINDS[0])
    }

    fn damage(&self) -> u64 {
        self.defect.map_or(0, |it| it.damage)
    }

    fn has_unfixed_defect(&self) -> bool {
        self.defect.is_some_and(|it| !it.is_fixed)
    }

    /// Returns the damage per second, in thousandths, for a fault that every order triggers.
    fn inflow(&self) -> f64 {
        if self.has_unfixed_defect() {
            self.order_rate * self.measured_kind().damage_per_order as f64
        } else {
            0.0
        }
    }
}

/// Returns the break that is nearest to the people.
fn first_outage(world: &World<Node>) -> Option<Outage> {
    let stopped =
        |node| (world.condition(node) != Some(Condition::Up)).then_some(Outage::Stopped(node));
    let cut =
        |node| (world.is_cut(node, WEBSITE) || world.is_cut(WEBSITE, node)).then_some(Outage::Cut);
    stopped(PEOPLE)
        .or(stopped(WEBSITE))
        .or(cut(PEOPLE))
        .or(stopped(ORDER_SERVICE))
        .or(cut(ORDER_SERVICE))
}

/// Returns the node that every page has to pass, if it is so slow that it has fallen behind.
pub fn slow_entrance(world: &World<Node>) -> Option<NodeId> {
    [WEBSITE, PEOPLE].into_iter().find(|it| has_backlog(world, *it, Span::from_ms(500)))
}

/// Explains a failure on a path that has no break.
fn delay_or_past_fault(world: &World<Node>) -> Option<Outage> {
    let slow = [WEBSITE, PEOPLE, ORDER_SERVICE].into_iter().find(|it| !world.is_prompt(*it));
    let is_over = world.ledger().faults().any(|it| !it.present && it.harms());
    slow.map(Outage::Slow).or(is_over.then_some(Outage::Over))
}

/// Returns whether the path of a person's pages is unbroken. The people with odd numbers order.
pub fn can_get_page(world: &World<Node>, person: usize) -> bool {
    let is_connected = |node| world.reaches(WEBSITE, node) && world.reaches(node, WEBSITE);
    let can_order =
        is_connected(ORDER_SERVICE) || world.config().spare && is_connected(SPARE_SERVICE);
    let can_browse = person.is_multiple_of(2) && blocked_thread_count(world) < THREAD_COUNT;
    is_connected(PEOPLE) && (can_browse || can_order) && !is_jammed(world)
}

/// Returns whether every thread waits for an answer that is missing, and not merely slow.
fn is_jammed(world: &World<Node>) -> bool {
    let Some(Node::Website(website)) = world.node(WEBSITE) else { return false };
    let newest = website.blocked_threads.get(THREAD_COUNT - 1).zip(world.clock(WEBSITE));
    [WEBSITE, ORDER_SERVICE].into_iter().all(|it| world.is_prompt(it))
        && newest.is_some_and(|(it, now)| now.since(it.blocked_since) > Span::from_ms(250))
}

/// Returns each person's state in the page's count.
fn visitor_states(world: &World<Node>, requests: &RequestLog) -> [Visitor; PERSON_COUNT] {
    let states = world.user_states(requests);
    std::array::from_fn(|person| match states[person] {
        UserState::Served => Visitor::Served,
        UserState::Waiting => Visitor::Waiting,
        UserState::Failed => Visitor::Unserved,
        _ => Visitor::Idle,
    })
}

/// Returns the caption of a node that has crashed or is paused.
fn stopped_note(sheet: &Sheet, node: NodeId) -> Option<&'static str> {
    match sheet.condition(node) {
        Condition::Up => None,
        Condition::Paused => Some(tr!("Is paused")),
        Condition::Down => Some(tr!("Has crashed")),
    }
}
