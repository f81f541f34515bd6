//! The stage: the gateway with a switch for each feature, and the page that users see.

use faultline_kit::path::{PathNode, carries_answers, carries_calls, stage};
use faultline_kit::words::capitalized;
use faultline_sim::panel::{Block, Form};
use faultline_sim::stage::{
    ClickAction, Emblem, Figure, Key, Part, PartKind, ResponsiveTable, Route, Scale, Shape, Side,
    Sign, Stage, Stroke, SuggestedAction, Tank, Tone, Unit, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, RequestLog, Service, World};

use super::feature::{ALL_FEATURES, Feature};
use super::shop::{BANK, GATEWAY, Gateway, Shop};
use super::{LAB, view};

type ToggleWorld = World<PathNode<Shop>>;

const CLIENT: NodeId = NodeId::client(1);

/// Builds the stage. `worth` holds the value served in the last second, and the value requested.
pub fn stage(world: &ToggleWorld, requests: &RequestLog, worth: (u64, u64)) -> Stage {
    let shop = world.node(GATEWAY).map(|gateway| &gateway.mech.gateway);
    let delivers_pages = answers(world, CLIENT, GATEWAY);
    let blocks = ALL_FEATURES.map(|feature| {
        let service_answers = answers(world, GATEWAY, feature.service());
        shop.filter(|_| delivers_pages).map(|shop| view::page_block(shop, feature, service_answers))
    });
    let features = || ALL_FEATURES.into_iter().zip(blocks.iter().map(Option::as_ref));
    let page = page_heading(world, requests, delivers_pages.then_some(worth));
    let (title, threads) =
        (gateway_heading(world), stage::threads(world, GATEWAY, 0, stage::no_letter));

    let row = |(feature, block)| {
        vec![
            feature_switch(shop, feature),
            cost_gauge(shop, feature),
            service_figure(world, feature.service(), ""),
            page_block(feature, block),
        ]
    };
    let bank = service_figure(world, BANK, "for payments");
    let heads = vec![title.clone(), threads.clone(), bank, page.clone()];
    let table = ResponsiveTable {
        headings: heads,
        rows: features().map(row).collect(),
        card_columns: vec![0..2, 3..4],
    };
    let mut parts =
        vec![Part::unkeyed(PartKind::ResponsiveTable(table)).only(VisibilityCondition::Wide)];
    for (feature, block) in features() {
        let (stroke, tone) = if block.is_some_and(|block| block.form == Form::Full) {
            (Stroke::Arrow, Tone::Special)
        } else {
            (Stroke::Dashed, Tone::Quiet)
        };
        let (service, number) = (feature.service(), feature.index() as u64);
        let to_service =
            Wire::new(Key("cost", number), service, stroke, tone).link(GATEWAY, service);
        let wires = [to_service, Wire::new(service, Key("block", number), stroke, tone)];
        parts.extend(wires.map(|wire| {
            wire.route(Route::AxisAligned).into_part().only(VisibilityCondition::Wide)
        }));
    }

    let band = |(feature, block)| {
        Unit::band(block_tone(block), vec![feature_switch(shop, feature)]).into()
    };
    let upright = [
        Part::side_by_side(vec![title, threads]),
        Part::stacked(features().map(band).collect()),
        page,
    ];
    parts.extend(upright.map(|part| part.only(VisibilityCondition::Upright)));
    Stage { parts, acts: suggested_actions(world), ..Stage::default() }
}

/// Returns whether new calls from `caller` to `callee` get an answer.
fn answers(world: &ToggleWorld, caller: NodeId, callee: NodeId) -> bool {
    carries_calls(world, &[caller, callee]) && carries_answers(world, &[caller, callee])
}

/// Returns the heading of the page, with the served count. `worth` is `None` while no pages reach the users.
fn page_heading(world: &ToggleWorld, requests: &RequestLog, worth: Option<(u64, u64)>) -> Part {
    let (Service { failing, total, .. }, waiting) =
        (requests.service(), requests.waiting(world.now()));
    // Failed requests lower the value too, which would make a full page look like a reduced one.
    let value = worth
        .filter(|_| failing == 0)
        .and_then(|(served, requested)| (served * 100).checked_div(requested))
        .map_or(String::new(), |value| format!(", page value {} %", value.min(100)));
    let served = match (total, waiting) {
        (0, 0) => "No answers".into(),
        (0, _) => format!("{waiting} waiting"),
        (_, 0) => format!("{} of {total} served{value}", total - failing),
        _ => format!("{} of {} served, {waiting} waiting", total - failing, total + waiting),
    };
    let (note, sign, tone) = match (world.condition(CLIENT), failing, waiting) {
        (Some(Condition::Down), ..) => ("Client crashed".into(), Some(Sign::Fault), Tone::Bad),
        (Some(Condition::Paused), ..) => ("Client paused".into(), None, Tone::Bad),
        (_, 1.., _) => (served, Some(Sign::Wrong), Tone::Bad),
        (_, 0, 1..) => (served, None, Tone::Doubt),
        _ if worth.is_none() => ("No answers".into(), None, Tone::Doubt),
        _ => (served, Some(Sign::Right), Tone::Good),
    };
    Figure::label("What users see", Tone::Plain).note(note, tone).sign(sign).into_node_part(CLIENT)
}

/// Returns the gateway's heading, with its fault or its queue.
fn gateway_heading(world: &ToggleWorld) -> Part {
    let (room, (state, state_tone)) =
        (stage::pool_usage(world, GATEWAY, 0), stage::state(world, GATEWAY));
    let is_up = world.condition(GATEWAY) == Some(Condition::Up);
    let (note, tone) = match (room.lost, room.waiting) {
        (lost @ 1.., _) if is_up => {
            (format!("{lost} of {} threads gone", lost + room.threads), Tone::Bad)
        }
        _ if state_tone != Tone::Plain => (capitalized(&stage::describe_state(&state)), Tone::Bad),
        (_, 0) => (String::new(), Tone::Plain),
        (_, waiting) => (stage::counted(waiting, "call waits", "calls wait"), Tone::Doubt),
    };
    let is_paused = world.condition(GATEWAY) == Some(Condition::Paused);
    Figure::label(LAB.node_name(GATEWAY), Tone::Plain)
        .note(note, tone)
        .sign((state_tone != Tone::Plain && !is_paused).then_some(Sign::Fault))
        .caption_side(Side::Right)
        .scale(Scale::Large)
        .into_node_part(GATEWAY)
}

/// Returns the tone of a block of the page. The block is `None` while no pages reach the users.
fn block_tone(block: Option<&Block>) -> Tone {
    match block.map(|block| block.form) {
        Some(Form::Full) => Tone::Special,
        Some(Form::Simple) => Tone::Doubt,
        Some(Form::Gone) | None => Tone::Pending,
    }
}

/// Returns a feature's switch. `shop` is `None` while the gateway is down.
fn feature_switch(shop: Option<&Gateway>, feature: Feature) -> Part {
    let switch = |on, note| {
        let toggle = PartKind::Toggle { on, text: capitalized(feature.name()), note };
        Part::new(Key("feature", feature.index() as u64), toggle)
    };
    let Some(shop) = shop else { return switch(false, "Not running".into()) };
    let on = shop.is_on(feature);
    let command = format!(
        "{} {}",
        if shop.enabled_by_operator[feature.index()] { "off" } else { "on" },
        feature.name()
    );
    switch(on, if on { String::new() } else { capitalized(&shop.status_text(feature)) })
        .touch(ClickAction::Do(Input::Command(GATEWAY, command)))
}

/// Returns a gauge of the thread time that a feature uses while it is on. The same time is saved while the feature is
/// off.
fn cost_gauge(shop: Option<&Gateway>, feature: Feature) -> Part {
    let (cost, max) = (
        feature.work_time(),
        ALL_FEATURES.into_iter().map(|feature| feature.work_time().us()).max().unwrap_or(1),
    );
    let (text, tone) = match shop.map(|shop| shop.is_on(feature)) {
        Some(true) => (format!("{cost} of thread time"), Tone::Quiet),
        Some(false) => (format!("{cost} saved"), Tone::Pending),
        None => (format!("{cost} of thread time"), Tone::Pending),
    };
    let tank = Tank { value: cost.us(), max, limit: None, text, tone, upright: false };
    Part::new(Key("cost", feature.index() as u64), PartKind::Tank(tank))
}

fn service_figure(world: &ToggleWorld, service: NodeId, note: &str) -> Part {
    let is_faulty = world.node(service).is_some_and(|it| !it.health.is_healthy());
    Figure::new(Shape::Disc)
        .title(LAB.node_name(service), Tone::Quiet)
        .note(note, Tone::Quiet)
        .caption_side(Side::Right)
        .scale(Scale::Small)
        .sign(is_faulty.then_some(Sign::Fault))
        .into_node_part(service)
}

fn page_block(feature: Feature, block: Option<&Block>) -> Part {
    let emblem = match feature {
        Feature::Recommendations => Emblem::Headphones,
        Feature::Reviews => Emblem::Star,
        Feature::Delivery => Emblem::Truck,
        Feature::Wallet => Emblem::Card,
    };
    let (tone, instead) = (block_tone(block), format!("instead of “{}”", feature.labels().0));
    let figure = Figure::new(Shape::Emblem)
        .emblem(emblem)
        .tone(tone)
        .scale(Scale::Small)
        .caption_side(Side::Right);
    let figure = figure
        .title(capitalized(block.map_or("nothing", |block| block.shows)), tone)
        .note(if tone == Tone::Special { "" } else { &instead }, tone);
    Unit::band(tone, vec![figure.into()]).into_part(Key("block", feature.index() as u64))
}

fn suggested_actions(world: &ToggleWorld) -> Vec<SuggestedAction> {
    let first = Feature::Recommendations.service();
    let mut acts = stage::repair_actions(world, &LAB);
    let Some(gateway) = world.node(GATEWAY) else { return acts };
    // A running gateway is repaired without a restart, which would reset its switches.
    acts.retain(|action| !action.inputs.contains(&Input::Crash(GATEWAY)));
    let (is_rest_healthy, room) = (acts.is_empty(), stage::pool_usage(world, GATEWAY, 0));
    if room.lost > 0 || !gateway.health.is_healthy() {
        acts.push(SuggestedAction::new(
            if room.lost > 0 { "Give the threads back" } else { "Repair the gateway" },
            vec![Input::Command(GATEWAY, "mend".into())],
        ));
    } else {
        let left = room.threads * 6 / 10;
        let label = format!("Take away {} of {} threads", room.threads - left, room.threads);
        acts.push(SuggestedAction::new(label, vec![Input::Fault(GATEWAY, "capacity 60%".into())]));
    }
    if is_rest_healthy {
        acts.push(SuggestedAction::new("Kill the recommender", vec![Input::Crash(first)]));
    }
    acts
}
