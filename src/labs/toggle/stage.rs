//! The stage: the gateway's threads, the page with a switch for each feature, and how users fared.

use faultline_kit::path::flow::Counts;
use faultline_kit::path::{Part, stage};
use faultline_sim::panel::{Form, Panel};
use faultline_sim::stage::{
    Act, Key, Machine, Part as Shown, Saying, Size, Stage, Tank, Tone, Touch, Weight, What,
};
use faultline_sim::{Input, World};

use super::feature::{ALL, Feature};
use super::shop::{GATEWAY, Gateway, Shop};
use super::view;

type Path = World<Part<Shop>>;

/// `worth` is what the pages of the last second were worth to their users, and what they could have been.
pub fn stage(world: &Path, last: Counts, worth: (u64, u64)) -> Stage {
    let Some(gateway) = world.node(GATEWAY) else { return Stage::default() };
    let shop = &gateway.mech.gateway;
    let threads = vec![
        stage::threads(world, GATEWAY, 0, stage::plain),
        stage::waiting(world, GATEWAY, 0, stage::plain),
    ];
    let mut fates = vec![stage::fates(last, world.now())];
    if let Some(of) = (worth.0 * 100).checked_div(worth.1) {
        let of = of.min(100);
        let text = format!("value: {of} of 100");
        fates.push(Shown::text(Key("worth", 0), text, Size::Small, Tone::Plain));
    }
    let row = vec![
        stage::server(world, GATEWAY, "Gateway", threads),
        page(world, shop),
        Shown::column(Key("users and worth", 0), fates),
    ];
    let sayings = sayings(world, shop, last).into_iter().collect();
    Stage { parts: vec![Shown::row(Key("all", 0), row)], acts: acts(world), sayings }
}

/// A switch for each feature, with the time of a thread that it takes.
fn page(world: &Path, shop: &Gateway) -> Shown {
    let Panel::Page { blocks, .. } = view::page(shop) else { unreachable!("it is the page") };
    let longest = ALL.into_iter().map(|feature| feature.cost().us()).max().unwrap_or(1);
    let rows = ALL.into_iter().zip(blocks).map(|(feature, block)| {
        let on = block.form == Form::Full;
        let number = feature.place() as u64;
        let wish = format!(
            "{} {}",
            if shop.wanted[feature.place()] { "off" } else { "on" },
            feature.name()
        );
        let note =
            if on { "in full".to_string() } else { format!("{} ({})", block.shows, block.why) };
        let name = capital(feature.name());
        let switch = Shown::new(Key("feature", number), What::Toggle { on, text: name, note })
            .touch(Touch::Do(Input::Command(GATEWAY, wish)));
        let cost = feature.cost();
        let tank = Tank {
            value: if on { cost.us() } else { 0 },
            max: longest,
            limit: None,
            text: if on { cost.to_string() } else { format!("{cost} saved") },
            tone: if on { Tone::Plain } else { Tone::Quiet },
            upright: false,
        };
        vec![switch, Shown::new(Key("cost", number), What::Tank(tank))]
    });
    let heads = vec!["", "thread time needed"];
    let table = Shown::new(Key("features", 0), What::Table { heads, rows: rows.collect() });
    let machine = Machine {
        title: "The page".into(),
        note: String::new(),
        tone: Tone::Plain,
        inside: vec![table],
    };
    let _ = world;
    Shown::new(Key("page", 0), What::Machine(machine))
}

fn acts(world: &Path) -> Vec<Act> {
    let first = Feature::Recommendations.service();
    let cured = stage::cure(world, first, "the recommendations");
    let Some(gateway) = world.node(GATEWAY) else {
        return stage::cure(world, GATEWAY, "the gateway").into_iter().collect();
    };
    let room = stage::room(world, GATEWAY, 0);
    let mut acts = Vec::new();
    if room.lost > 0 || !gateway.health.is_well() {
        acts.push(Act::new("Give the threads back", vec![Input::Command(GATEWAY, "mend".into())]));
    } else {
        let left = room.threads * 6 / 10;
        let label = format!("Take away {} of {} threads", room.threads - left, room.threads);
        acts.push(Act::new(label, vec![Input::Fault(GATEWAY, "capacity 60%".into())]));
    }
    match cured {
        Some(cure) => acts.insert(0, cure),
        None => acts.push(Act::new("Crash the recommendations", vec![Input::Crash(first)])),
    }
    acts
}

fn sayings(world: &Path, shop: &Gateway, last: Counts) -> Option<Saying> {
    let simple: Vec<&str> =
        ALL.into_iter().filter(|feature| !shop.is_on(*feature)).map(spoken).collect();
    let lost = stage::room(world, GATEWAY, 0).lost;
    if last.good + last.bad == 0 {
        return None;
    }
    let gone = match lost {
        1 => "One thread is gone".to_string(),
        lost => format!("{lost} threads are gone"),
    };
    let all = match last.bad {
        0 => "and keeps answering".to_string(),
        bad => format!("and {bad} of {} users are not served", last.good + last.bad),
    };
    let (listed, either) = (simple.join(" and "), simple.join(" or "));
    let (text, more) = match (lost, simple.is_empty()) {
        (0, true) => return None,
        (0, false) => (
            format!("The page does without {listed}, {all}"),
            "The simple forms need hardly any thread time.",
        ),
        (_, false) => (
            format!("{gone}: no {either}, {all}"),
            "The feature that loses users the least value per millisecond goes first.",
        ),
        (_, true) if last.bad > 0 => (
            format!(
                "{gone}, and all features stay on: {} of {} users are not served",
                last.bad,
                last.good + last.bad
            ),
            "Each page needs as much thread time as before.",
        ),
        (_, true) => return None,
    };
    Some(Saying::new(Weight::Point, text, more))
}

/// A feature in a sentence.
fn spoken(feature: Feature) -> &'static str {
    match feature {
        Feature::Recommendations => "recommendations",
        Feature::Reviews => "reviews",
        Feature::Delivery => "delivery dates",
        Feature::Wallet => "one-click payment",
    }
}

fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}
