//! The facts of the lab's picture: the generals, their messages and their decisions.

mod actions;
mod camp;
pub mod headlines;
mod results;

use faultline_picture::{Rect, Sheet, Subject, Tone, xywh};
use faultline_sim::language::translate;
use faultline_sim::{Condition, Input, NodeId, World, tr};

use crate::LAB;
use crate::protocol::battle::{COMMANDER, Lie, Order, RelayPath};
use crate::protocol::lies::misled_generals;
use crate::protocol::node::General;
use crate::protocol::variants::Flaw;
use crate::spec::faults::Faults;
use crate::spec::{GeneralsSpec, live_generals};
pub use actions::suggested_actions;

/// Maximum number of battles of a lie search that are drawn as individual cells.
const MAX_BATTLE_CELLS: usize = 64;

#[derive(PartialEq)]
pub struct Facts {
    pub generals: Vec<(NodeId, State)>,
    /// What each general did in the last battle, whatever has happened to it since.
    pub last_battle: Vec<(NodeId, State)>,
    pub misled: Vec<NodeId>,
    was_lie_heard: bool,
    pub reports: Vec<Report>,
    pub heard: Heard,
    pub outcome: Outcome,
    pub premise: Premise,
    /// The summary of the latest search for lies, and whether each of its battles was lost.
    pub search: Option<(String, Vec<bool>)>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum State {
    Reserve,
    Down,
    Paused,
    Traitor,
    /// Loyal again, after lying in the last battle.
    Lied,
    Waits,
    /// Has given up waiting for an order since the last battle.
    TimedOut,
    Decided(Order),
    /// Has heard nothing of the last battle, and keeps an earlier decision.
    LeftOut(Order),
}

/// What one general tells another in this battle.
#[derive(PartialEq)]
pub struct Report {
    pub ends: (NodeId, NodeId),
    pub order: Option<Order>,
    pub is_lie: bool,
    /// Whether the lie has yet to arrive.
    pub is_planned: bool,
    /// With more than three generals, only orders, lies and the reports to the general in focus stand out.
    pub is_prominent: bool,
}

/// The orders from which the general in focus decides.
#[derive(PartialEq)]
pub struct Heard {
    pub general: NodeId,
    pub orders: Vec<(NodeId, Option<Order>)>,
    /// Whether an order counts only with a valid signature.
    pub needs_signatures: bool,
    /// The speakers whose order has arrived, but has lost its arrow to a later outage.
    earlier: Vec<NodeId>,
    /// The orders that have arrived, but that the other generals' reports have outvoted.
    corrected: Vec<(NodeId, Order)>,
    pub is_deciding: bool,
    pub forger: Option<NodeId>,
    /// The votes for an attack and for a retreat, unless signatures decide.
    pub tally: Option<(usize, usize)>,
    pub rule: &'static str,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Outcome {
    Undecided,
    /// The last battle began before a fault.
    Outdated,
    /// The commander has begun a new battle, of which no lieutenant has heard yet.
    Superseded,
    /// Like `Superseded`, but the order is no longer on its way.
    Unheard,
    /// Too few loyal generals have a decision to compare.
    Incomplete,
    Alone,
    Together(Order),
    Lost,
}

/// What decides how many traitors the generals tolerate.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Premise {
    Unsigned,
    Signed,
    /// Signatures were switched on after the battle in the picture had begun.
    SignedLater,
    /// No number of generals is enough if their messages are lost.
    CutLinks,
}

struct Areas {
    camp: Rect,
    heard: Rect,
    city: Rect,
    search: Rect,
}

const WIDE: Areas = Areas {
    camp: xywh(336.0, 16.0, 700.0, 504.0),
    heard: xywh(8.0, 170.0, 284.0, 350.0),
    city: xywh(1_076.0, 16.0, 292.0, 504.0),
    search: xywh(8.0, 12.0, 284.0, 146.0),
};
const COMPACT: Areas = Areas {
    camp: xywh(10.0, 10.0, 410.0, 300.0),
    heard: xywh(438.0, 8.0, 196.0, 144.0),
    city: xywh(438.0, 162.0, 196.0, 150.0),
    search: xywh(438.0, 162.0, 196.0, 150.0),
};
const UPRIGHT: Areas = Areas {
    camp: xywh(10.0, 10.0, 338.0, 270.0),
    heard: xywh(6.0, 294.0, 182.0, 144.0),
    city: xywh(194.0, 294.0, 158.0, 146.0),
    search: xywh(194.0, 294.0, 158.0, 146.0),
};

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(&WIDE, &COMPACT, &UPRIGHT);
        camp::draw(sheet, areas.camp, self);
        sheet.part(&["heard"], areas.heard, |sheet| results::draw_heard(sheet, areas.heard, self));

        // A small layout has room for either the search or the city.
        let search = if sheet.is_wide() || self.outcome != Outcome::Lost {
            self.search.as_ref()
        } else {
            None
        };

        match search {
            Some(search) => sheet.part(&["tried", "lie"], areas.search, |sheet| {
                results::draw_search(sheet, areas.search, search)
            }),
            None if sheet.is_wide() => results::draw_traitor_count(sheet, areas.search, self),
            None => {}
        }

        if sheet.is_wide() || search.is_none() {
            sheet.part(&["city"], areas.city, |sheet| results::draw_city(sheet, areas.city, self));
        }
    }

    fn table(&self) -> Vec<(String, String)> {
        let generals =
            self.generals.iter().map(|(id, state)| (LAB.node_name(*id), state.label().0.into()));
        let reports =
            self.reports.iter().filter(|it| it.is_prominent && !it.is_planned).filter_map(|it| {
                Some((
                    LAB.with_node_names(&tr!(
                        "{sender} to {receiver}",
                        sender = it.ends.0,
                        receiver = it.ends.1
                    )),
                    translate(it.order?.as_str()).into(),
                ))
            });

        let (title, note, _) = self.outcome.caption();
        let search = self
            .search
            .iter()
            .map(|(summary, _)| (tr!("noun" => "Search").into(), summary.clone()));
        generals.chain(reports).chain([(title.into(), note.into())]).chain(search).collect()
    }
}

impl Facts {
    pub fn new(world: &World<General>, spec: &GeneralsSpec) -> Facts {
        let all: Vec<NodeId> = world.config().battle_settings(0).participants().collect();
        let lied_to = |receiver: &&NodeId| {
            live_generals(world).any(|it| it.lies.for_receiver(**receiver).is_some())
                && !liars(world).contains(receiver)
        };
        // Prefer a running general, because the card of a stopped one is empty or out of date.
        let misled = spec.misled();
        let candidates = spec.conflicted_general.iter().chain(all[1..].iter().filter(lied_to));
        let is_up = |id: &&NodeId| world.condition(**id) == Some(Condition::Up);
        let focus = *candidates
            .chain(misled.iter().filter(|it| **it != COMMANDER))
            .chain(&all[1..])
            .find(is_up)
            .unwrap_or(&all[1]);

        let pairs = all.iter().flat_map(|from| all[1..].iter().map(move |to| (*from, *to)));
        let reports: Vec<Report> = pairs
            .filter(|(from, to)| from != to && (*from == COMMANDER || world.config().reports > 0))
            .map(|ends| report(world, spec, ends, focus))
            .collect();
        let search = spec.lie_search.as_ref().map(|it| {
            if !it.can_split() {
                return (tr!("Too few loyal generals for a lie to split them").into(), Vec::new());
            }

            let is_small = it.battles_lost.len() <= MAX_BATTLE_CELLS;
            let mut summary = LAB.with_node_names(&results::describe_search(it));
            let has_other_fault = Faults::of(world).block_messages()
                || liars(world).iter().any(|id| !it.liars.contains(id));
            if !it.battles_lost.is_empty() && has_other_fault {
                summary = tr!("{summary} (without other faults)");
            }
            (summary, if is_small { it.battles_lost.clone() } else { Vec::new() })
        });
        let battle = world.node(focus).and_then(|it| it.battle.as_ref());
        // An old plan is drawn only if it may have lost the battle.
        let armies = spec.last_battle.iter().chain(&spec.truthful_traitors).map(|&(id, order)| {
            // A traitor's army would be taken for one of the loyal armies that split.
            if spec.untested_lie.is_none()
                && outcome(world, spec) == Outcome::Lost
                && spec.truthful_traitors.contains(&(id, order))
            {
                return (id, State::Traitor);
            }

            let is_shared =
                spec.last_battle.iter().any(|it| it.1 == order && !spec.absentees.contains(&it.0));
            let is_harmless = misled.is_empty() || is_shared && !misled.contains(&id);
            let is_idle = is_harmless && spec.absentees.contains(&id);
            (id, if is_idle { State::Waits } else { State::Decided(order) })
        });
        let masks = spec.last_battle_liars.iter().map(|id| (*id, State::Traitor));
        Facts {
            generals: world
                .roster()
                .ids()
                .iter()
                .map(|id| (*id, state(world, spec, *id)))
                .collect(),
            last_battle: armies.chain(masks).collect(),
            misled,
            was_lie_heard: spec.was_lie_heard,
            heard: heard(world, spec, focus, &reports),
            reports,
            outcome: outcome(world, spec),
            premise: if all.iter().any(|from| all[1..].iter().any(|to| world.is_cut(*from, *to))) {
                Premise::CutLinks
            } else if !world.config().signed {
                Premise::Unsigned
            } else if battle.is_some_and(|it| !it.settings.uses_signatures) {
                Premise::SignedLater
            } else {
                Premise::Signed
            },
            search,
        }
    }

    /// Returns the state of a general's army in the battle that the city shows.
    pub fn army(&self, (id, state): (NodeId, State)) -> State {
        let is_past = matches!(
            self.outcome,
            Outcome::Outdated | Outcome::Superseded | Outcome::Unheard | Outcome::Lost
        );
        let decision = self.last_battle.iter().find(|it| is_past && it.0 == id);
        let state = if matches!(state, State::LeftOut(_)) { State::Waits } else { state };
        decision.map_or(state, |it| it.1)
    }

    fn participants(&self) -> impl Iterator<Item = &(NodeId, State)> {
        self.generals.iter().filter(|(_, state)| *state != State::Reserve)
    }
}

fn heard(
    world: &World<General>,
    spec: &GeneralsSpec,
    general: NodeId,
    reports: &[Report],
) -> Heard {
    let speakers = reports.iter().filter(|it| it.ends.1 == general).map(|it| it.ends.0);
    // What a crashed general had counted is unknown.
    let speakers = speakers.filter(|_| world.node(general).is_some());
    let battle =
        world.node(general).filter(|it| !it.order_timed_out).and_then(|it| it.battle.as_ref());
    let speakers =
        speakers.filter(|id| battle.is_none_or(|it| id.number() <= it.settings.general_count));
    let orders: Vec<_> = speakers.map(|it| (it, attributed_order(world, it, general))).collect();
    let count = |order| orders.iter().filter(|(_, it)| *it == order).count();
    let is_revised = orders.iter().any(|(it, order)| *order != received_order(world, *it, general));
    let past = [Outcome::Outdated, Outcome::Superseded, Outcome::Unheard];

    let had_outage = |id| !world.reaches(id, general) || is_ahead(world, general, id);
    let rule = match world.node(general) {
        None => tr!("Unknown"),
        Some(it) if it.battle.is_none() && !it.order_timed_out => tr!("Waits for an order"),
        Some(it) if it.order_timed_out => tr!("Silence means retreat"),
        Some(_) if has_missed_battle(world, spec, general) || is_late(world, general) => {
            tr!("In an earlier battle")
        }
        Some(_) if past.contains(&outcome(world, spec)) => {
            tr!("In the last battle")
        }
        Some(it) if it.proven_traitor.is_some() => tr!("Signatures expose a lie"),
        Some(it) if it.battle.as_ref().is_some_and(|it| it.settings.uses_signatures) => {
            tr!("Only signed orders count")
        }
        Some(it) if it.is_waiting_for_reports() => tr!("In the current battle"),
        Some(_) if is_revised => tr!("After cross-checking"),
        Some(it) if count(None) > 0 && it.decision != Some(Order::Attack) => {
            tr!("Silence means retreat")
        }
        // No arrow is drawn for such an order, so it would be mistaken for silence.
        Some(_) if orders.iter().any(|it| it.1.is_some() && had_outage(it.0)) => {
            tr!("Sent before the outage")
        }
        Some(_) if count(Some(Order::Attack)) != count(Some(Order::Retreat)) => {
            tr!("The majority decides")
        }
        Some(_) if world.config().has(Flaw::BelievesCommander) => tr!("General 1 breaks a tie"),
        Some(_) => tr!("A tie means retreat"),
    };

    let has_no_order =
        world.node(general).is_some_and(|it| it.battle.is_none() && !it.order_timed_out);
    let is_deciding = has_no_order || is_deciding(world, general);
    let lacks_order = world.node(general).is_some_and(|it| it.missed_direct_order);
    let silent = if is_deciding { lacks_order.into() } else { count(None) };
    let tally = battle
        .filter(|it| !it.settings.uses_signatures)
        .map(|_| (count(Some(Order::Attack)), count(Some(Order::Retreat)) + silent));
    let forger =
        battle.and_then(|_| world.node(general)?.proven_traitor.filter(|it| *it != COMMANDER));

    let has_arrived = |id, order| received_order(world, id, general) == Some(order);
    let counted = orders.iter().filter(|it| it.1.is_some_and(|order| has_arrived(it.0, order)));
    let earlier = counted.map(|it| it.0).filter(|id| had_outage(*id)).collect();
    let needs_signatures = battle.is_some_and(|it| it.settings.uses_signatures);
    let received =
        orders.iter().filter_map(|it| Some((it.0, received_order(world, it.0, general)?)));
    let corrected =
        received.filter(|(id, order)| orders.contains(&(*id, Some(order.opposite())))).collect();
    Heard {
        general,
        orders,
        earlier,
        corrected,
        is_deciding,
        needs_signatures,
        forger,
        tally,
        rule,
    }
}

/// Returns whether a lieutenant is in a battle that it has not decided yet.
fn is_deciding(world: &World<General>, id: NodeId) -> bool {
    id != COMMANDER
        && world.node(id).is_some_and(|it| it.is_waiting_for_reports() && !it.order_timed_out)
}

/// Returns whether another general has already decided a later battle than the one that this lieutenant acts on, or has
/// begun one whose order cannot reach the lieutenant.
pub fn has_missed_battle(world: &World<General>, spec: &GeneralsSpec, id: NodeId) -> bool {
    let mut all = (1..=world.config().generals).map(NodeId::server);
    let is_isolated = all.all(|from| from == id || world.is_cut(from, id));
    let others = live_generals(world).filter(|it| is_isolated || !it.is_waiting_for_reports());
    let latest = others.filter_map(battle_id).max().max(spec.last_battle_id);
    id != COMMANDER
        && world.node(id).is_some_and(|it| !it.order_timed_out && battle_id(it) < latest)
}

/// Returns whether another lieutenant has joined a battle of which this one has heard nothing yet.
fn is_late(world: &World<General>, id: NodeId) -> bool {
    world.node(id).is_some_and(|it| id != COMMANDER && !it.order_timed_out)
        && live_generals(world).any(|it| it.me != COMMANDER && is_ahead(world, it.me, id))
}

pub fn battle_id(general: &General) -> Option<u64> {
    general.battle.as_ref().map(|state| state.settings.battle_id)
}

/// Returns whether the speaker has gone on to a battle of which the receiver has heard nothing yet.
fn is_ahead(world: &World<General>, speaker: NodeId, receiver: NodeId) -> bool {
    let [speaker, receiver] = [speaker, receiver].map(|it| world.node(it).and_then(battle_id));
    speaker > receiver
}

fn order_tone(order: Order) -> Tone {
    if order == Order::Attack { Tone::Special } else { Tone::Doubt }
}

pub fn state(world: &World<General>, spec: &GeneralsSpec, id: NodeId) -> State {
    // Decisions appear together, when the battle is over, so that they agree with the city and the headline.
    let decision = spec.loyal_decisions.iter().find(|(it, _)| *it == id);
    match (world.condition(id), decision) {
        _ if id.number() > world.config().generals => State::Reserve,
        (Some(Condition::Down), _) => State::Down,
        _ if world.node(id).is_some_and(|it| !it.lies.is_empty()) => State::Traitor,
        (Some(Condition::Paused), _) => State::Paused,
        // The arrows already belong to the next battle.
        _ if is_deciding(world, id) => State::Waits,
        (_, Some((_, order))) if has_missed_battle(world, spec, id) => State::LeftOut(*order),
        (_, Some(_)) if is_late(world, id) => State::Waits,
        (_, Some((_, order))) if world.node(id).is_some_and(|it| it.decision == Some(*order)) => {
            State::Decided(*order)
        }
        _ if spec.last_battle_liars.contains(&id) => State::Lied,
        _ if world.node(id).is_some_and(|it| it.order_timed_out) => State::TimedOut,
        _ => State::Waits,
    }
}

fn report(
    world: &World<General>,
    spec: &GeneralsSpec,
    ends: (NodeId, NodeId),
    focus: NodeId,
) -> Report {
    let (speaker, receiver) = ends;
    let lie = world.node(speaker).and_then(|it| it.lies.for_receiver(receiver));
    let is_behind = is_late(world, receiver) || is_ahead(world, speaker, receiver);
    let is_lost = (is_behind || has_missed_battle(world, spec, receiver))
        && world.flights().all(|(it, _)| (it.from, it.to) != ends);
    let order = match lie {
        // What the receiver remembers belongs to an earlier battle.
        None if is_lost => None,
        Some(Lie::Order(it)) if is_lost && received_order(world, speaker, receiver) == Some(it) => {
            None
        }
        _ if !world.reaches(speaker, receiver) => None,
        Some(Lie::Silence) => None,
        Some(Lie::Order(order)) => Some(order),
        None if has_missed_battle(world, spec, receiver) => None,
        None if speaker != COMMANDER && is_ahead(world, speaker, receiver) => None,
        // The speaker has restarted since.
        None if is_ahead(world, receiver, speaker) => None,
        None => received_order(world, speaker, receiver),
    };

    let is_lie = lie.is_some();
    Report {
        ends,
        order,
        is_lie,
        is_planned: is_lie
            && (spec.untested_lie.is_some()
                || world.node(receiver).is_some_and(|it| it.proven_traitor.is_none()))
            && received_order(world, speaker, receiver) != order,
        is_prominent: is_lie
            || speaker == COMMANDER
            || receiver == focus
            || world.config().generals == 3,
    }
}

/// Returns the order that `receiver` has heard directly from `speaker`.
fn received_order(world: &World<General>, speaker: NodeId, receiver: NodeId) -> Option<Order> {
    let general = world.node(receiver)?;
    // After a timeout, the orders are those of an earlier battle. A missing order is stored as "retreat".
    if general.order_timed_out || speaker == COMMANDER && general.missed_direct_order {
        return None;
    }
    general.battle.as_ref()?.received_orders.get(&relay_path(speaker)).copied()
}

/// Returns the order that `receiver` attributes to `speaker`. After the last round, this includes the other generals'
/// reports about `speaker`.
fn attributed_order(world: &World<General>, speaker: NodeId, receiver: NodeId) -> Option<Order> {
    let received = received_order(world, speaker, receiver);
    let state = world.node(receiver)?.battle.as_ref()?;
    if speaker == COMMANDER
        || state.settings.uses_signatures
        || state.decision.is_none()
        || world.node(receiver)?.order_timed_out
    {
        return received;
    }

    // Silence is shown as silence, unless the other generals' reports outvote it.
    let order = state.majority_order(relay_path(speaker), world.config().flaw);
    (received.is_some() || order == Order::Attack).then_some(order)
}

fn relay_path(speaker: NodeId) -> RelayPath {
    let direct = RelayPath::default().with_speaker(COMMANDER);
    if speaker == COMMANDER { direct } else { direct.with_speaker(speaker) }
}

fn lie_input(liar: NodeId, to: NodeId, order: Order) -> Input {
    Input::Fault(liar, format!("tell {to} {}", order.as_str()))
}

pub fn outcome(world: &World<General>, spec: &GeneralsSpec) -> Outcome {
    let loyal_count = usize::from(world.config().generals) - liars(world).len();
    // Until an order reaches a lieutenant, the picture still shows the last battle.
    let is_outdated = spec.is_result_outdated(world);
    let shows_last_battle =
        is_outdated && !live_generals(world).any(|it| is_deciding(world, it.me));
    let was_left_out = spec.last_battle.iter().any(|it| spec.absentees.contains(&it.0));

    // A fault during the battle may be why a general took no part in it.
    let outdated = if was_left_out { Outcome::Incomplete } else { Outcome::Outdated };
    match spec.loyal_decisions.first() {
        _ if shows_last_battle && !misled_generals(&spec.last_battle).is_empty() => Outcome::Lost,
        None if shows_last_battle && !spec.last_battle.is_empty() => outdated,
        None => Outcome::Undecided,
        Some(_) if !spec.misled().is_empty() => Outcome::Lost,
        Some(_) if spec.is_battle_under_way(world) && !shows_last_battle => {
            let is_unaware = |id| id == COMMANDER || is_ahead(world, COMMANDER, id);
            if !live_generals(world).all(|it| is_unaware(it.me)) {
                Outcome::Undecided
            } else if world.flights().all(|(it, _)| it.from != COMMANDER) {
                Outcome::Unheard
            } else {
                Outcome::Superseded
            }
        }
        Some(_) if is_outdated => outdated,
        Some(_) if spec.left_out_count(world) > 0 => Outcome::Incomplete,
        Some(_) if loyal_count == 1 => Outcome::Alone,
        Some(_) if spec.loyal_decisions.len() < loyal_count => Outcome::Incomplete,
        Some((_, order)) => Outcome::Together(*order),
    }
}

/// Returns the loyal generals who decided on `order` in the last battle.
pub fn generals_who_chose(spec: &GeneralsSpec, order: Order) -> Vec<NodeId> {
    spec.loyal_decisions
        .iter()
        .filter(|(_, decision)| *decision == order)
        .map(|(general, _)| *general)
        .collect()
}

/// Returns the traitors that are not down.
pub fn liars(world: &World<General>) -> Vec<NodeId> {
    live_generals(world).filter(|it| !it.lies.is_empty()).map(|it| it.me).collect()
}
