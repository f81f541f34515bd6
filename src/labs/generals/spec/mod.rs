//! The external observer of a run: checks that the loyal generals agree, and runs the search for lies.
//!
//! The request log counts each general once per battle.

pub mod faults;
pub mod guarantee;
mod readings;

use std::rc::Rc;

use faultline_kit::Definition;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Outcome, Phrase, RequestLog,
    Service, Span, Spec, Standing, Time, UserState, World, msg, phrase,
};

use crate::protocol::battle::{BattleSettings, BattleState, COMMANDER, GENERALS_MAX, Order};
use crate::protocol::lies::{LieSearchResult, misled_generals, try_every_lie};
use crate::protocol::node::General;
use crate::protocol::rules::Rule;
use crate::view;
use crate::view::headlines;
use faults::Faults;
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "loyal-agree",
        means: "With m rounds of reports and at most m liars, all loyal generals make the same decision, provided \
                that there are more than 3m generals or that orders are signed.",
    },
    Definition {
        name: "loyal-obey",
        means: "Under the same conditions, all loyal generals follow the order of a loyal commander.",
    },
];

/// Observes a run and checks its invariants.
#[derive(Clone, Default)]
pub struct GeneralsSpec {
    /// The decisions in the last battle, of the generals who were running and loyal then.
    pub last_battle: Vec<(NodeId, Order)>,
    pub(super) last_battle_id: Option<u64>,
    last_settings: Option<BattleSettings>,
    /// The generals who still acted on an earlier battle when the last one was decided.
    pub(super) absentees: Vec<NodeId>,
    /// The decisions of the last battle that still stand: their generals are running and loyal, and have not restarted.
    pub loyal_decisions: Vec<(NodeId, Order)>,
    /// A general who decided wrongly after hearing both orders, with no signature to show which one is genuine.
    pub conflicted_general: Option<NodeId>,
    /// For each general: the id of the last battle in which it received a lie, and whether that battle is still the
    /// general's most recent battle.
    last_lie_received: [(u64, bool); GENERALS_MAX],
    /// Result of the latest `try-every-lie` command.
    pub lie_search: Option<Rc<LieSearchResult>>,
    battle_count: u64,
    /// The value of `battle_count` when a general last took up a lie, until a later battle is decided.
    pub untested_lie: Option<u64>,
    /// For each general, the id of the last battle in which it lied or kept silent.
    last_lie_told: [Option<u64>; GENERALS_MAX],
    /// The generals who lied in the last battle, even if they have become loyal since.
    pub last_battle_liars: Vec<NodeId>,
    /// The faults that were present when the last battle was decided.
    last_battle_faults: Faults,
    /// Whether a loyal general received a lie in the last battle.
    pub was_lie_heard: bool,
    /// When the latest order was given, or when the last lieutenant stopped waiting for one.
    latest_battle_start: Option<Time>,
    /// The value of `latest_battle_start` when `last_battle` was decided.
    decided_battle_start: Option<Time>,
    /// The value of `decided_battle_start` when decisions were last counted as requests.
    counted_battle_start: Option<Time>,
    /// The traitors who told no lie in the last battle. They count once they are loyal, if they decided like the others.
    pub(super) truthful_traitors: Vec<(NodeId, Order)>,
}

impl Spec<General> for GeneralsSpec {
    const FIELD_TYPES: FieldTypes = &[
        ("does", FieldType::Words(&["nothing yet", "attack", "retreat"])),
        ("liar", FieldType::Nodes),
    ];

    fn new(_: &World<General>) -> GeneralsSpec {
        GeneralsSpec::default()
    }

    fn observe(&mut self, world: &World<General>) -> Result<(), Broken> {
        self.lie_search = self
            .lie_search
            .take()
            .filter(|search| matches_current_settings(search.settings, world));
        self.update_loyal_decisions(world);

        let Some(acting) = world.last().node.and_then(|node| world.node(node)) else {
            return Ok(());
        };

        let settings = acting.battle.as_ref().map(|council| council.settings);
        let mut checks = None;
        for rule in world.fired() {
            match rule {
                Rule::Report | Rule::TakeNote => self.record_received_lie(world, acting),
                Rule::BeTraitor => self.untested_lie = Some(self.battle_count),
                Rule::Lie | Rule::KeepSilent => {
                    self.last_lie_told[general_index(acting.me)] = settings.map(|it| it.battle_id);
                }
                Rule::GiveOrder => {
                    self.battle_count += 1;
                    self.latest_battle_start = Some(world.now());
                }
                Rule::DoAsOrdered | Rule::Majority | Rule::OneOrder | Rule::TwoOrders => {
                    checks = settings;
                    let (battle, still) = &mut self.last_lie_received[general_index(acting.me)];
                    *still = settings.is_some_and(|settings| settings.battle_id == *battle);
                    self.record_decisions(world);
                }
                Rule::NoOrder if all_lieutenants_timed_out(world) => {
                    self.latest_battle_start = Some(world.now());
                    self.record_decisions(world);
                }
                Rule::TryEveryLie => self.try_every_lie(world, acting.me),
                _ => {}
            }
        }

        checks.map_or(Ok(()), |settings| guarantee::check_agreement_guarantee(world, settings))
    }

    fn current_error(&self, world: &World<General>) -> Option<Phrase> {
        let heard_lie =
            |it: &&General| it.lies.is_empty() && self.last_lie_received[general_index(it.me)].1;

        // The crash of a deceived general is no recovery while a traitor remains.
        let mut crashed = world.nodes().filter_map(|(_, condition, it)| {
            (condition == Condition::Down && !view::liars(world).is_empty()).then_some(it)
        });
        let deceived = live_generals(world).find(heard_lie).map(|it| {
            let is_over = live_generals(world).filter_map(view::battle_id).max()
                > Some(self.last_lie_received[general_index(it.me)].0);
            if it.order_timed_out || it.battle.is_none() || is_over {
                phrase!("{general} was lied to in an earlier battle", general = it.me)
            } else {
                phrase!("{general} was lied to", general = it.me)
            }
        });

        deceived.or_else(|| {
            crashed.find(heard_lie).map(|it| phrase!("{general} is missing", general = it.me))
        })
    }

    fn service(&self, world: &World<General>) -> Service {
        let misled = self.misled().len() as u32;
        let total = self.loyal_decisions.len() as u32 + self.undecided_count(world);
        Service {
            users: msg!("loyal generals"),
            failing: misled,
            total,
            failed: misled > 0,
            unmet_need: Some(msg!("not every loyal general decided correctly")),
        }
    }

    fn record(&mut self, world: &World<General>, log: &mut RequestLog) {
        let service = self.service(world);
        if self.counted_battle_start != self.decided_battle_start
            || service.failed && !log.service().failed
        {
            self.counted_battle_start = self.decided_battle_start;
            if !service.failed {
                // The first agreement ends the start-up, during which nothing is counted.
                log.advance(world.now(), false);
            }
            // The timeline counts outcomes, and a general who is undecided or missed the battle has none.
            let total = self.loyal_decisions.len() as u32 - self.left_out_count(world);
            log.sample(Service { total, ..service }, Outcome::Wrong);
        }
        log.report(service);
    }

    /// Any fault shows its effect by the end of the next battle.
    fn settle(&self, world: &World<General>) -> Span {
        let cycle = world.config().battle_period(world.config().reports);
        cycle + cycle
    }

    fn beliefs(&self, world: &World<General>, node: NodeId) -> Vec<Belief> {
        let general = world.node(node).filter(|it| it.me != COMMANDER && it.lies.is_empty());
        let ordered =
            world.node(COMMANDER).filter(|it| it.lies.is_empty()).and_then(|it| it.decision);
        let (Some(decision), Some(ordered)) = (general.and_then(|it| it.decision), ordered) else {
            return Vec::new();
        };

        vec![Belief {
            about: "the order",
            believes: decision.as_str().into(),
            truth: ordered.as_str().into(),
            right: decision == ordered,
            note: format!("{COMMANDER} has ordered all generals to {}", ordered.as_str()),
        }]
    }

    fn standing(&self, world: &World<General>, node: NodeId) -> Option<Standing> {
        (node.number() > world.config().generals).then_some(Standing::Outside)
    }

    fn stage(&self, world: &World<General>) -> Stage {
        Stage { acts: view::suggested_actions(world, self) }
    }

    fn drawing(&self, world: &World<General>, _: &RequestLog) -> Option<Drawing> {
        Some(faultline_picture::drawing(view::Facts::new(world, self)))
    }

    fn claims(&self, world: &World<General>, _: &RequestLog) -> Vec<Claim> {
        headlines::claims(world, self)
    }

    fn dependents_in(&self, state: UserState, world: &World<General>) -> Option<u32> {
        Some(headlines::generals_in(state, self, world))
    }
}

impl GeneralsSpec {
    /// Returns the generals whose wrong decision still stands. A later fault of another general does not make it right.
    pub fn misled(&self) -> Vec<NodeId> {
        let mut misled = misled_generals(&self.last_battle);
        misled.retain(|id| self.loyal_decisions.iter().any(|(it, _)| it == id));
        misled
    }

    /// Returns whether the last battle began before a fault that is still present.
    pub fn is_result_outdated(&self, world: &World<General>) -> bool {
        let mut faults = world
            .ledger()
            .faults()
            .filter(|it| it.present && Some(it.introduced().time) > self.decided_battle_start);
        faults.any(|it| {
            world.ledger().input(it.id).is_none_or(|it| !headlines::is_in_reserve(world, it))
        })
    }

    pub(super) fn have_settings_changed(&self, world: &World<General>) -> bool {
        self.last_settings.is_some_and(|it| !matches_current_settings(it, world))
    }

    /// Returns whether a participant has a fault that it did not have when the last battle was decided, or has
    /// forgotten its decision in a crash since.
    pub fn has_later_fault(&self, world: &World<General>) -> bool {
        let has_forgotten = |general: &General| {
            general.decision.is_none()
                && !self.absentees.contains(&general.me)
                && self.last_battle.iter().any(|(id, _)| *id == general.me)
        };
        !Faults::of(world).is_within(&self.last_battle_faults)
            || live_generals(world).any(has_forgotten)
    }

    /// Returns whether a battle has begun since the last result, and a loyal general has yet to decide it.
    pub(super) fn is_battle_under_way(&self, world: &World<General>) -> bool {
        self.latest_battle_start > self.decided_battle_start
            && running_loyal_generals(world).any(General::is_waiting_for_reports)
    }

    /// Returns whether a general acts on a battle before the last one that was decided.
    fn was_absent(&self, world: &World<General>, id: NodeId) -> bool {
        let battle = world.node(id).filter(|it| !it.order_timed_out).and_then(view::battle_id);
        battle.is_some() && battle < self.last_battle_id
    }

    /// Records the loyal generals' decisions once all of them have decided.
    fn record_decisions(&mut self, world: &World<General>) {
        let loyal = || running_loyal_generals(world);
        // A battle of which only traitors have heard has no result.
        let is_unheard = loyal().next().is_some()
            && loyal().all(|it| view::has_missed_battle(world, self, it.me));
        if is_unheard || loyal().any(General::is_waiting_for_reports) {
            return;
        }

        let has_lied = |it: &&General| {
            let battle = it.battle.as_ref().map(|state| state.settings.battle_id);
            battle.is_some()
                && battle == self.last_lie_told[general_index(it.me)]
                && !it.order_timed_out
        };

        let liars: Vec<NodeId> = live_generals(world).filter(has_lied).map(|it| it.me).collect();
        let truthful = loyal().filter(|it| !liars.contains(&it.me));
        self.last_battle = truthful.filter_map(|it| Some((it.me, it.decision?))).collect();
        self.truthful_traitors = live_generals(world)
            .filter(|it| {
                !it.lies.is_empty() && !liars.contains(&it.me) && !it.is_waiting_for_reports()
            })
            .filter_map(|it| Some((it.me, it.decision?)))
            .collect();

        self.last_battle_id = loyal().filter_map(view::battle_id).max();
        self.last_settings = loyal().filter_map(|it| Some(it.battle.as_ref()?.settings)).max();
        self.absentees =
            live_generals(world).map(|it| it.me).filter(|it| self.was_absent(world, *it)).collect();
        self.last_battle_liars = liars;
        self.last_battle_faults = Faults::of(world);
        self.was_lie_heard =
            loyal().any(|it| self.last_lie_received[general_index(it.me)].1 && !it.order_timed_out);
        self.decided_battle_start = self.latest_battle_start;
        self.update_loyal_decisions(world);
        self.untested_lie = self.untested_lie.filter(|battle| *battle == self.battle_count);

        let heard_both =
            |it: &BattleState| it.distinct_orders().len() == 2 && !it.settings.uses_signatures;
        let council = |node: &NodeId| world.node(*node).and_then(|it| it.battle.as_ref());
        let is_conflicted = |node: &NodeId| council(node).is_some_and(heard_both);
        self.conflicted_general = self.misled().into_iter().find(is_conflicted);
    }

    /// Counts the running, loyal generals who missed the last battle, or have forgotten their decision in it.
    pub fn undecided_count(&self, world: &World<General>) -> u32 {
        if self.last_battle.is_empty() {
            return 0;
        }
        let is_undecided = |it: &&General| {
            (!self.last_battle_liars.contains(&it.me)
                || it.me != COMMANDER && it.is_waiting_for_reports())
                && self.loyal_decisions.iter().all(|(id, _)| *id != it.me)
        };
        running_loyal_generals(world).filter(is_undecided).count() as u32
    }

    /// Counts the generals who have missed a battle, and whose earlier decision is not wrong.
    pub(super) fn left_out_count(&self, world: &World<General>) -> u32 {
        self.right_generals().filter(|it| view::has_missed_battle(world, self, *it)).count() as u32
    }

    /// Returns the generals whose right decision still stands.
    pub(super) fn right_generals(&self) -> impl Iterator<Item = NodeId> {
        let misled = self.misled();
        self.loyal_decisions.iter().map(|it| it.0).filter(move |it| !misled.contains(it))
    }

    fn update_loyal_decisions(&mut self, world: &World<General>) {
        let stands = |(id, _): &&(NodeId, Order)| {
            running_loyal_generals(world).any(|it| it.me == *id && it.decision.is_some())
        };
        let order = self.last_battle.first().map(|it| it.1);
        let harmless = self.truthful_traitors.iter().filter(|it| Some(it.1) == order);
        self.loyal_decisions.clear();
        self.loyal_decisions.extend(self.last_battle.iter().chain(harmless).filter(stands));
    }

    /// Records whether the message just delivered to `hearer` was a lie by its sender.
    fn record_received_lie(&mut self, world: &World<General>, hearer: &General) {
        let StepKind::Deliver { from, .. } = world.last().happening else { return };
        let councils = (hearer.battle.as_ref(), world.node(from).and_then(|it| it.battle.as_ref()));
        let (Some(heard), Some(knew)) = councils else { return };

        let is_lie = heard.received_orders.iter().any(|(path, order)| {
            path.split_last()
                .is_some_and(|(last, before)| last == from && knew.received_order(before) != *order)
        });
        if heard.settings == knew.settings && is_lie {
            self.last_lie_received[general_index(hearer.me)] = (heard.settings.battle_id, true);
        }
    }

    fn try_every_lie(&mut self, world: &World<General>, asked: NodeId) {
        let settings = world.config().battle_settings(0);
        let lies = |general: &NodeId| {
            *general == asked || world.node(*general).is_some_and(|it| !it.lies.is_empty())
        };
        let liars = settings.participants().filter(lies).collect();
        self.lie_search = Some(Rc::new(try_every_lie(settings, liars, world.config().flaw)));
    }
}

/// Returns whether every running, loyal lieutenant has timed out waiting for an order. They time out one after another,
/// so their decisions are compared only once the last has timed out.
fn all_lieutenants_timed_out(world: &World<General>) -> bool {
    running_loyal_generals(world)
        .filter(|it| it.me != COMMANDER && it.decision.is_some())
        .all(|it| it.order_timed_out)
}

fn matches_current_settings(settings: BattleSettings, world: &World<General>) -> bool {
    settings == world.config().battle_settings(settings.battle_id)
}

pub fn general_index(general: NodeId) -> usize {
    usize::from(general.number()) - 1
}

fn running_loyal_generals(world: &World<General>) -> impl Iterator<Item = &General> {
    live_generals(world)
        .filter(|it| it.lies.is_empty() && world.condition(it.me) == Some(Condition::Up))
}

/// Returns the participating generals that are not down.
pub fn live_generals(world: &World<General>) -> impl Iterator<Item = &General> {
    let count = world.config().generals;
    world.living().map(|(_, general)| general).filter(move |it| it.me.number() <= count)
}
