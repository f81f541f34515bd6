//! The stage: the generals, their messages and their decisions. Clicking a message turns it into a lie.

use faultline_kit::words::{capitalized, format_list};
use faultline_sim::stage::{
    Cell, Cells, ClickAction, Emblem, Figure, Key, Part, PartKind, Route, Scale, Shape, Side, Sign,
    Size, Stage, Stroke, SuggestedAction, Tone, Unit, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, World};

use super::battle::{COMMANDER, Lie, Order, RelayPath};
use super::lies::{LieSearchResult, LiesByGeneral, misled_generals};
use super::node::General;
use super::spec::{GeneralsSpec, general_index, live_generals};
use super::variants::Flaw;

const CITY_KEY: Key = Key("city", 0);
/// Maximum number of battles of a lie search that are drawn as individual cells.
const MAX_BATTLE_CELLS: usize = 64;

pub fn stage(world: &World<General>, spec: &GeneralsSpec) -> Stage {
    let all: Vec<NodeId> = world.config().battle_settings(0).participants().collect();
    let lied_to = |receiver: &&NodeId| {
        live_generals(world).any(|it| it.lies.for_receiver(**receiver).is_some())
            && !liars(world).contains(receiver)
    };
    // Prefer a running general, because the card of a stopped one is empty or out of date.
    let candidates = spec.conflicted_general.iter().chain(all[1..].iter().filter(lied_to));
    let is_up = |id: &&NodeId| world.condition(**id) == Some(Condition::Up);
    let focus = *candidates.chain(&all[1..]).find(is_up).unwrap_or(&all[1]);
    let (heard, city) = (received_orders_card(world, focus, &all), city_figure(world, spec));
    let results = Part::stacked(
        [city.clone().scale(Scale::Large).into_part(CITY_KEY)]
            .into_iter()
            .chain(lie_search_grid(spec))
            .collect(),
    );
    let wide = vec![
        heard.clone(),
        Part::space(),
        generals_layout(world, spec, &all),
        Part::space(),
        results,
    ];
    let upright = [
        city.caption_side(Side::Right).into_part(CITY_KEY),
        generals_layout(world, spec, &all),
        heard,
    ];
    let mut parts = vec![Part::side_by_side(wide).only(VisibilityCondition::Wide)];
    parts.extend(upright.map(|part| part.only(VisibilityCondition::Upright)));
    parts.extend(faulty_reserves(world, &all));
    for (speaker, receiver) in
        all.iter().flat_map(|speaker| all[1..].iter().map(move |receiver| (*speaker, *receiver)))
    {
        let lies = world.node(speaker).is_some_and(|it| it.lies.for_receiver(receiver).is_some());
        // With more than three generals, draw a report only if it is a lie or is sent to the general in focus.
        let is_report = speaker != receiver
            && world.config().reports > 0
            && (all.len() == 3 || receiver == focus || lies);
        parts.extend(
            (speaker == COMMANDER || is_report)
                .then(|| message_arrow(world, spec, speaker, receiver)),
        );
    }
    Stage { parts, acts: suggested_actions(world, spec), ..Stage::default() }
}

/// Returns the generals who take no part in the battles but are stopped or cut off, because the headline names them.
fn faulty_reserves(world: &World<General>, participants: &[NodeId]) -> Option<Part> {
    let ids = world.roster().ids();
    let is_faulty = |id: &&NodeId| {
        world.condition(**id) != Some(Condition::Up)
            || ids.iter().any(|other| world.is_cut(**id, *other) || world.is_cut(*other, **id))
    };
    let figure = |id: &NodeId| {
        let disc = Figure::process(*id).scale(Scale::Small).caption_side(Side::Right);
        disc.note(format!("{id} takes no part"), Tone::Quiet).into_node_part(*id)
    };
    let reserves = ids.iter().filter(|id| !participants.contains(id));
    let figures: Vec<Part> = reserves.filter(is_faulty).map(figure).collect();
    (!figures.is_empty()).then(|| Part::side_by_side(figures))
}

/// Returns the generals in a circle, with the commander at the top.
fn generals_layout(world: &World<General>, spec: &GeneralsSpec, all: &[NodeId]) -> Part {
    let seat = |id: NodeId, side| {
        general_figure(world, spec, id, all.len()).caption_side(side).into_node_part(id)
    };
    if all.len() > 4 {
        return Part::unkeyed(PartKind::Circle(
            all.iter().map(|id| seat(*id, Side::Below)).collect(),
        ));
    }
    let (gap, none) = (Part::space, || Part::stacked(Vec::new()));
    let mut rows = vec![vec![none(), seat(COMMANDER, Side::Above), none()]];
    let lieutenants = &all[1..];
    for index in 0..lieutenants.len() / 2 {
        let (left, right) = (lieutenants[index], lieutenants[lieutenants.len() - 1 - index]);
        rows.push(vec![none(), gap(), none()]);
        rows.push(vec![seat(left, Side::Below), gap(), seat(right, Side::Below)]);
    }
    if lieutenants.len() % 2 == 1 {
        rows.push(vec![none(), seat(lieutenants[lieutenants.len() / 2], Side::Below), none()]);
    }
    Part::unkeyed(PartKind::Table { heads: Vec::new(), rows })
}

/// Returns a card with the orders that one general has heard.
fn received_orders_card(world: &World<General>, receiver: NodeId, all: &[NodeId]) -> Part {
    let speakers = all
        .iter()
        .filter(|it| **it != receiver && (**it == COMMANDER || world.config().reports > 0));
    let line = |&speaker: &NodeId| match attributed_order(world, speaker, receiver) {
        Some(order) => Part::text(
            Key::NONE,
            format!("{speaker}: {}", order.as_str()),
            Size::Normal,
            order_tone(order),
        ),
        None if is_deciding(world, receiver) => {
            Part::text(Key::NONE, format!("{speaker}: not yet"), Size::Normal, Tone::Quiet)
        }
        None => Part::text(Key::NONE, format!("{speaker}: nothing"), Size::Normal, Tone::Quiet),
    };
    let tie = match world.config().has(Flaw::BelievesCommander) {
        true => "In a tie, n1 decides",
        false => "A tie means retreat",
    };
    let rule = match world.node(receiver) {
        Some(general) if general.is_waiting_for_reports() => tie,
        Some(_) if speakers.clone().any(|it| attributed_order(world, *it, receiver).is_none()) => {
            "Silence means retreat"
        }
        Some(_) => tie,
        None => "Lost in the crash",
    };
    let lines: Vec<Part> = speakers.map(line).collect();
    let inside = vec![
        Part::stacked(lines.clone()).only(VisibilityCondition::Wide),
        Part::side_by_side(lines).only(VisibilityCondition::Upright),
    ];
    Unit::card(format!("What {receiver} has heard"))
        .note(rule, Tone::Quiet)
        .children(inside)
        .into_part(Key("heard", 0))
}

/// Returns whether a lieutenant is in a battle that it has not decided yet.
fn is_deciding(world: &World<General>, id: NodeId) -> bool {
    id != COMMANDER
        && world.node(id).is_some_and(|it| it.is_waiting_for_reports() && !it.order_timed_out)
}

fn order_tone(order: Order) -> Tone {
    if order == Order::Attack { Tone::Special } else { Tone::Doubt }
}

fn general_figure(world: &World<General>, spec: &GeneralsSpec, id: NodeId, count: usize) -> Figure {
    let is_misled = misled_generals(&spec.loyal_decisions).contains(&id);
    // Decisions appear together, when the battle is over, so that they agree with the city and the headline.
    let decision = spec.loyal_decisions.iter().find(|(it, _)| *it == id).map(|(_, order)| *order);
    let scale = match count {
        3 => Scale::Large,
        4 | 5 => Scale::Medium,
        _ => Scale::Small,
    };
    let (disc, has_emblem) = (Figure::process(id).scale(scale), scale != Scale::Small);
    let emblem = |emblem| has_emblem.then_some(emblem);
    let disc = match id {
        COMMANDER => disc.tone(Tone::Special).emblem(emblem(Emblem::Crown)),
        _ => disc.emblem(emblem(Emblem::Person)),
    };
    match world.node(id).map(|it| (it.lies.is_empty(), decision)) {
        None => disc.title(format!("{id} is down"), Tone::Bad),
        Some((true, _)) if world.condition(id) == Some(Condition::Paused) => {
            disc.title(format!("{id} is paused"), Tone::Bad)
        }
        Some((false, _)) => {
            disc.tone(Tone::Bad).emblem(emblem(Emblem::Mask)).title("Traitor", Tone::Bad)
        }
        // The arrows already belong to the next battle.
        Some((true, _)) if is_deciding(world, id) => disc.title("Waits", Tone::Quiet),
        Some((true, None)) if spec.last_battle_liars.contains(&id) => {
            disc.title("Lied", Tone::Quiet)
        }
        Some((true, None)) => disc.title("Waits", Tone::Quiet),
        Some((true, Some(order))) => disc
            .title(capitalized(singular_verb(order)), order_tone(order))
            .sign(is_misled.then_some(Sign::Wrong)),
    }
}

fn singular_verb(order: Order) -> &'static str {
    match order {
        Order::Attack => "attacks",
        Order::Retreat => "retreats",
    }
}

/// Returns an arrow with the message from `speaker` to `receiver` in this battle, or with the lie that `speaker` will
/// tell.
fn message_arrow(
    world: &World<General>,
    spec: &GeneralsSpec,
    speaker: NodeId,
    receiver: NodeId,
) -> Part {
    let lie = world.node(speaker).and_then(|it| it.lies.for_receiver(receiver));
    let order = match lie {
        _ if !world.reaches(speaker, receiver) => None,
        Some(Lie::Silence) => None,
        Some(Lie::Order(order)) => Some(order),
        None => attributed_order(world, speaker, receiver),
    };
    let wire = match order {
        None => Wire::new(
            speaker,
            receiver,
            Stroke::Dashed,
            if lie.is_some() { Tone::Bad } else { Tone::Quiet },
        ),
        Some(order) => {
            let is_untold = lie.is_some()
                && spec.untested_lie.is_some()
                && attributed_order(world, speaker, receiver) != Some(order);
            let label = match world.config().generals {
                _ if is_untold => format!("Next: {}", order.as_str()),
                // With five or more generals, there is only space to label the lies.
                5.. if lie.is_none() => String::new(),
                ..=3 if speaker != COMMANDER => format!("{COMMANDER} said {}", order.as_str()),
                _ => capitalized(order.as_str()),
            };
            Wire::new(
                speaker,
                receiver,
                Stroke::Arrow,
                if lie.is_some() { Tone::Bad } else { order_tone(order) },
            )
            .label(label)
        }
    };
    let part = wire.route(Route::Straight).link(speaker, receiver).into_part();
    match (world.node(speaker), order) {
        (Some(_), Some(order)) => {
            part.touch(ClickAction::Do(lie_input(speaker, receiver, order.opposite())))
        }
        _ => part,
    }
}

/// Returns the order that `receiver` attributes to `speaker`. After the last round, this includes the other generals'
/// reports about `speaker`.
fn attributed_order(world: &World<General>, speaker: NodeId, receiver: NodeId) -> Option<Order> {
    let general = world.node(receiver)?;
    // After a timeout, the orders are those of an earlier battle. A missing order is stored as "retreat".
    if general.order_timed_out || speaker == COMMANDER && general.missed_direct_order {
        return None;
    }
    let state = general.battle.as_ref()?;
    let direct = RelayPath::default().with_speaker(COMMANDER);
    let path = if speaker == COMMANDER { direct } else { direct.with_speaker(speaker) };
    let order = state.received_orders.get(&path).copied()?;
    let is_checked = speaker != COMMANDER
        && !state.settings.uses_signatures
        && !general.is_waiting_for_reports();
    Some(if is_checked { state.majority_order(path, world.config().flaw) } else { order })
}

fn lie_input(liar: NodeId, to: NodeId, order: Order) -> Input {
    Input::Fault(liar, format!("tell {to} {}", order.as_str()))
}

/// Returns the city with the outcome of the last battle.
fn city_figure(world: &World<General>, spec: &GeneralsSpec) -> Figure {
    let city = Figure::new(Shape::Emblem).emblem(Emblem::City).tone(Tone::Quiet);
    let loyal_count = usize::from(world.config().generals) - liars(world).len();
    match spec.loyal_decisions.first() {
        None if spec.last_battle.is_empty() => {
            city.title("The city", Tone::Plain).note("no decision yet", Tone::Quiet)
        }
        None => city.title("The city", Tone::Plain),
        Some(_) if !misled_generals(&spec.loyal_decisions).is_empty() => city
            .title("Battle lost", Tone::Bad)
            .note(
                [Order::Attack, Order::Retreat].map(|it| describe_group(spec, it)).join(", "),
                Tone::Quiet,
            )
            .sign(Sign::Wrong),
        Some(_) if spec.is_result_outdated(world) && spec.is_battle_under_way(world) => {
            city.title("The city", Tone::Plain).note("no decision yet", Tone::Quiet)
        }
        Some(_) if spec.is_result_outdated(world) => {
            city.title("Last battle", Tone::Quiet).note("began before the fault", Tone::Quiet)
        }
        Some((_, order)) if spec.loyal_decisions.len() < loyal_count.max(2) => {
            city.title("The city", Tone::Plain).note(describe_group(spec, *order), Tone::Quiet)
        }
        Some((_, order)) => city
            .title("They act together", Tone::Good)
            .note(format!("All loyal generals {}", order.as_str()), Tone::Quiet)
            .sign(Sign::Right),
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

/// Describes the generals who decided on `order`: `n1, n2 and n4 attack`.
fn describe_group(spec: &GeneralsSpec, order: Order) -> String {
    let generals = generals_who_chose(spec, order);
    let verb = if generals.len() == 1 { singular_verb(order) } else { order.as_str() };
    format!("{} {verb}", format_list(&generals))
}

/// Returns a grid with one cell for each battle of the latest search for lies.
fn lie_search_grid(spec: &GeneralsSpec) -> Option<Part> {
    let search = spec.lie_search.as_ref()?;
    let cell = |(index, lost): (usize, &bool)| Cell {
        key: Key("lie", index as u64),
        value: String::new(),
        computed: false,
        tone: if *lost { Tone::Bad } else { Tone::Good },
        sign: lost.then_some(Sign::Wrong),
        touch: None,
    };
    let cells = match search.battles_lost.len() {
        0..=MAX_BATTLE_CELLS => search.battles_lost.iter().enumerate().map(cell).collect(),
        _ => Vec::new(),
    };
    let cells = Cells { cells, across: 9, text: describe_search(search) };
    Some(Part::new(Key("tried", 0), PartKind::Cells(cells)))
}

fn describe_search(search: &LieSearchResult) -> String {
    let lost = search.battles_lost.iter().filter(|lost| **lost).count();
    let liars = format_list(&search.liars);
    match search.battles_lost.is_empty() {
        _ if search.liars.is_empty() => {
            format!("Nobody lies: {} battles, {lost} lost", search.battle_count)
        }
        true => format!("{liars} could lie in {} ways: too many to try", search.battle_count),
        false => format!("Every lie of {liars}: {} battles, {lost} lost", search.battle_count),
    }
}

fn suggested_actions(world: &World<General>, spec: &GeneralsSpec) -> Vec<SuggestedAction> {
    let config = world.config();
    let all: Vec<NodeId> = config.battle_settings(0).participants().collect();
    let is_down = |node: &&NodeId| world.condition(**node) == Some(Condition::Down);
    if let Some(down) = all.iter().find(is_down) {
        return vec![SuggestedAction::new(format!("Restart {down}"), vec![Input::Restart(*down)])];
    }
    let liars = liars(world);
    let ask = |node: NodeId, what: &str| Input::Command(node, what.into());
    let (last, victim) = (all[all.len() - 1], NodeId::server(2));
    let is_lost = !misled_generals(&spec.loyal_decisions).is_empty();
    let search =
        spec.lie_search.as_ref().filter(|search| liars.iter().all(|it| search.liars.contains(it)));
    let works = search.and_then(|search| Some((search, search.first_successful_lie.as_ref()?)));
    let mut acts = Vec::new();
    match works {
        _ if is_lost && all.len() == 3 && !config.signed => {
            let four = vec![Input::Set("generals".into(), 4)];
            acts.push(SuggestedAction::new("Add a fourth general", four));
        }
        Some((search, (order, lies))) if !is_lost => {
            acts.push(successful_lie_action(&search.liars, *order, lies))
        }
        Some(_) | None => {}
    }
    let Some(liar) = liars.last().copied() else {
        let label = format!("Let {last} lie to {victim}");
        acts.push(lie_action(&[last], victim, config.order, label));
        if search.is_none() {
            let label = format!("Try every lie of {last}");
            acts.push(SuggestedAction::new(label, vec![ask(last, "try-every-lie")]));
        }
        let label = format!("Let the commander lie to {victim}");
        acts.push(lie_action(&[COMMANDER], victim, config.order, label));
        return acts;
    };
    if search.is_none() {
        acts.push(SuggestedAction::new("Try every lie", vec![ask(liar, "try-every-lie")]));
    }
    let loyal = |node: &&NodeId| !liars.contains(node) && **node != victim && **node != COMMANDER;
    if let (false, [one], Some(second)) = (is_lost, &liars[..], all.iter().rev().find(loyal)) {
        let label = format!("Let {second} lie, too");
        acts.push(lie_action(&[*one, *second], victim, config.order, label));
    }
    let truth =
        SuggestedAction::new("Tell the truth", liars.iter().map(|it| ask(*it, "mend")).collect());
    acts.insert(acts.len().min(2), truth);
    let sign = |on| vec![Input::Set("signatures".into(), on)];
    acts.push(match config.signed {
        true => SuggestedAction::new("Turn signatures off", sign(0)),
        false => SuggestedAction::new("Turn signatures on", sign(1)),
    });
    acts
}

/// Returns the traitors that are not down.
pub fn liars(world: &World<General>) -> Vec<NodeId> {
    live_generals(world).filter(|it| !it.lies.is_empty()).map(|it| it.me).collect()
}

/// Returns an action that makes `liars` tell `to` the opposite of `order`.
fn lie_action(liars: &[NodeId], to: NodeId, order: Order, label: String) -> SuggestedAction {
    let lies =
        liars.iter().filter(|liar| **liar != to).map(|it| lie_input(*it, to, order.opposite()));
    SuggestedAction::new(label, lies.collect())
}

/// Returns an action that makes the traitors tell the lies found by the search.
fn successful_lie_action(liars: &[NodeId], order: Order, lies: &LiesByGeneral) -> SuggestedAction {
    let mut inputs = vec![Input::Set("order".into(), order as u64)];
    for liar in liars {
        inputs.push(Input::Command(*liar, "mend".into()));
        for to in (1..=lies.len() as u8).map(NodeId::server) {
            if let Some(lie) = lies[general_index(*liar)].for_receiver(to) {
                inputs.push(Input::Fault(*liar, format!("tell {to} {lie}")));
            }
        }
    }
    SuggestedAction::new("Tell the lie that works", inputs)
}
