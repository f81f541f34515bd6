//! The stage: the gateway with a switch for each feature, and the page that users see.

use faultline_kit::path::{PathNode, stage};
use faultline_kit::words::capitalized;
use faultline_sim::panel::{Block, Form, Panel};
use faultline_sim::stage::{
    ClickAction, Emblem, Figure, Key, Part, PartKind, ResponsiveTable, Route, Scale, Shape, Side,
    Sign, Stage, Stroke, SuggestedAction, Tank, Tone, Unit, VisibilityCondition, Wire,
};
use faultline_sim::{Input, NodeId, RequestLog, Service, World};

use super::feature::{ALL_FEATURES, Feature};
use super::shop::{GATEWAY, Gateway, Shop};
use super::{LAB, view};

type ToggleWorld = World<PathNode<Shop>>;

/// Builds the stage. `worth` holds the value served in the last second, and the value requested.
pub fn stage(world: &ToggleWorld, requests: &RequestLog, worth: (u64, u64)) -> Stage {
    let client = NodeId::client(1);
    let (Service { failing, total, .. }, waiting) =
        (requests.service(), requests.waiting(world.now()));
    let (sign, tone) = match (failing, waiting) {
        (1.., _) => (Some(Sign::Wrong), Tone::Bad),
        (0, 1..) => (None, Tone::Doubt),
        (0, 0) => (Some(Sign::Right), Tone::Good),
    };
    let value = (worth.0 * 100)
        .checked_div(worth.1)
        .map_or(String::new(), |value| format!(", value {} %", value.min(100)));
    let served = match (total, waiting) {
        (0, 0) => "No requests".into(),
        (0, _) => format!("{waiting} waiting"),
        (_, 0) => format!("{} of {total} served{value}", total - failing),
        _ => format!("{} of {} served, {waiting} waiting", total - failing, total + waiting),
    };
    let page = Figure::label("What users see", Tone::Plain)
        .note(served, tone)
        .sign(sign)
        .into_node_part(client);
    let Some(gateway) = world.node(GATEWAY) else {
        let gateway = stage::as_node_part(world, GATEWAY, Unit::card(LAB.node_name(GATEWAY)));
        let parts = vec![Part::along(vec![gateway, page])];
        return Stage { parts, acts: suggested_actions(world), ..Stage::default() };
    };
    let shop = &gateway.mech.gateway;
    let Panel::Page { blocks, .. } = view::page_panel(shop) else {
        unreachable!("view::page returns a page panel")
    };
    let features = || ALL_FEATURES.into_iter().zip(&blocks);
    let threads = stage::threads(world, GATEWAY, 0, stage::no_letter);
    let room = stage::pool_usage(world, GATEWAY, 0);
    let (note, tone) = match (room.lost, room.waiting) {
        (0, 0) => (String::new(), Tone::Plain),
        (0, waiting) => (stage::counted(waiting, "call waits", "calls wait"), Tone::Doubt),
        (lost, _) => (format!("{lost} of {} threads gone", lost + room.threads), Tone::Bad),
    };
    let title = Figure::label("Gateway", Tone::Plain)
        .note(note, tone)
        .caption_side(Side::Right)
        .scale(Scale::Large)
        .into_node_part(GATEWAY);

    let row = |(feature, block)| {
        vec![
            feature_switch(shop, feature, block),
            cost_gauge(feature, block),
            service_figure(world, feature),
            page_block(feature, block),
        ]
    };
    let heads =
        vec![title.clone(), threads.clone(), Part::note("Service", Tone::Quiet), page.clone()];
    let table = ResponsiveTable {
        headings: heads,
        rows: features().map(row).collect(),
        card_columns: vec![0..2, 3..4],
    };
    let mut parts =
        vec![Part::unkeyed(PartKind::ResponsiveTable(table)).only(VisibilityCondition::Wide)];
    for (feature, block) in features() {
        let (stroke, tone) = if block.form == Form::Full {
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
        Unit::band(block_tone(block), vec![feature_switch(shop, feature, block)]).into()
    };
    let upright = [
        Part::side_by_side(vec![title, threads]),
        Part::stacked(features().map(band).collect()),
        page,
    ];
    parts.extend(upright.map(|part| part.only(VisibilityCondition::Upright)));
    Stage { parts, acts: suggested_actions(world), ..Stage::default() }
}

fn block_tone(block: &Block) -> Tone {
    match block.form {
        Form::Full => Tone::Special,
        Form::Simple => Tone::Doubt,
        Form::Gone => Tone::Pending,
    }
}

fn feature_switch(shop: &Gateway, feature: Feature, block: &Block) -> Part {
    let on = block.form == Form::Full;
    let command = format!(
        "{} {}",
        if shop.enabled_by_operator[feature.index()] { "off" } else { "on" },
        feature.name()
    );
    let note = if on { String::new() } else { capitalized(&block.why) };
    Part::new(
        Key("feature", feature.index() as u64),
        PartKind::Toggle { on, text: capitalized(feature.name()), note },
    )
    .touch(ClickAction::Do(Input::Command(GATEWAY, command)))
}

/// Returns a gauge of the thread time that a feature uses while it is on. The same time is saved while the feature is
/// off.
fn cost_gauge(feature: Feature, block: &Block) -> Part {
    let (cost, max) = (
        feature.work_time(),
        ALL_FEATURES.into_iter().map(|feature| feature.work_time().us()).max().unwrap_or(1),
    );
    let (text, tone) = match block.form {
        Form::Full => (format!("{cost} of thread time"), Tone::Quiet),
        Form::Simple | Form::Gone => (format!("{cost} saved"), Tone::Pending),
    };
    let tank = Tank { value: cost.us(), max, limit: None, text, tone, upright: false };
    Part::new(Key("cost", feature.index() as u64), PartKind::Tank(tank))
}

fn service_figure(world: &ToggleWorld, feature: Feature) -> Part {
    let is_faulty = stage::state(world, feature.service()).1 == Tone::Bad;
    Figure::new(Shape::Disc)
        .title(LAB.node_name(feature.service()), Tone::Quiet)
        .caption_side(Side::Right)
        .scale(Scale::Small)
        .sign(is_faulty.then_some(Sign::Fault))
        .into_node_part(feature.service())
}

fn page_block(feature: Feature, block: &Block) -> Part {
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
        .title(capitalized(block.shows), tone)
        .note(if block.form == Form::Full { "" } else { &instead }, tone);
    Unit::band(tone, vec![figure.into()]).into_part(Key("block", feature.index() as u64))
}

fn suggested_actions(world: &ToggleWorld) -> Vec<SuggestedAction> {
    let first = Feature::Recommendations.service();
    let cured = stage::repair_action(world, first, "the recommender");
    let Some(gateway) = world.node(GATEWAY) else {
        return stage::repair_action(world, GATEWAY, "the gateway").into_iter().collect();
    };
    let room = stage::pool_usage(world, GATEWAY, 0);
    let mut acts = Vec::new();
    if room.lost > 0 || !gateway.health.is_healthy() {
        acts.push(SuggestedAction::new(
            "Give the threads back",
            vec![Input::Command(GATEWAY, "mend".into())],
        ));
    } else {
        let left = room.threads * 6 / 10;
        let label = format!("Take away {} of {} threads", room.threads - left, room.threads);
        acts.push(SuggestedAction::new(label, vec![Input::Fault(GATEWAY, "capacity 60%".into())]));
    }
    match cured {
        Some(cure) => acts.insert(0, cure),
        None => acts.push(SuggestedAction::new("Crash the recommender", vec![Input::Crash(first)])),
    }
    acts
}
