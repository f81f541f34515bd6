//! The stage: seven detectors hear the same heartbeats. On the left how often each was wrong, on the right how
//! long it took to notice a crash.

use faultline_kit::detection::stage;
use faultline_sim::stage::{
    Act, Dot, Key, Look, Part as Shown, Places, Saying, Size, Stage, Tank, Tone, Weight, What,
};
use faultline_sim::{Condition, Input, LinkSettings, Ppm, Span, World};

use super::judges::Kind;
use super::node::{MONITOR, Part};

/// More crosses than this are told by their number.
const CROSSES: u64 = 12;

/// What one detector has come to so far, at the chosen setting.
#[derive(Clone, Copy, Debug)]
pub struct Record {
    pub kind: Kind,
    pub false_alarms: u64,
    /// From when a node could not be heard to the suspicion, on average; nothing before the first.
    pub noticed: Option<Span>,
    /// How long a node has been gone that it has not noticed yet.
    pub late: Option<Span>,
}

pub fn stage(world: &World<Part>, mut records: Vec<Record>) -> Stage {
    // The fastest first; who has noticed nothing yet comes last, in a fixed order.
    records.sort_by_key(|record| (record.noticed.is_none(), record.noticed, record.kind as usize));
    let longest = records.iter().filter_map(|it| it.noticed.max(it.late)).max().unwrap_or_default();
    let most = longest.us().div_ceil(500_000).max(1) * 500_000;
    let rows = records.iter().map(|record| row(record, most)).collect();
    let heads = vec!["Detector", "False alarms", "Detection time"];
    Stage {
        parts: vec![Shown::new(Key("detectors", 0), What::Table { heads, rows })],
        acts: acts(world),
        sayings: saying(&records, loses(world)).into_iter().collect(),
    }
}

fn name(kind: Kind) -> &'static str {
    match kind {
        Kind::Loop => "Counting loop",
        Kind::Timeout => "Fixed timeout",
        Kind::Expected => "Expected arrival",
        Kind::Logistic => "Phi, logistic",
        Kind::Normal => "Phi, normal",
        Kind::Exponential => "Phi, exponential",
        Kind::Probe => "Ping and ask others",
    }
}

fn row(record: &Record, most: u64) -> Vec<Shown> {
    let number = record.kind as u64;
    let alarms = record.false_alarms;
    let crosses = (0..alarms.min(CROSSES)).map(|place| Dot {
        key: Key("false alarm", number << 16 | place),
        look: Look::Failed,
        letter: None,
        place: place as u32,
        touch: None,
    });
    let wrong = match alarms {
        0 => Shown::text(Key("alarms", number), "none", Size::Small, Tone::Good),
        1..=CROSSES => {
            Shown::new(Key("alarms", number), What::Places(Places::bare(crosses.collect(), "")))
        }
        _ => Shown::text(Key("alarms", number), format!("{alarms} times"), Size::Normal, Tone::Bad),
    };
    let (value, text, tone) = match (record.noticed, record.late) {
        (_, Some(late)) => (late, format!("not yet, after {}", stage::brief(late)), Tone::Bad),
        (Some(noticed), None) => (noticed, format!("{} ms", noticed.us() / 1_000), Tone::Plain),
        (None, None) => (Span::ZERO, "–".into(), Tone::Quiet),
    };
    let tank = Tank { value: value.us(), max: most, limit: None, text, tone, upright: false };
    vec![
        Shown::text(Key("detector", number), name(record.kind), Size::Normal, Tone::Plain),
        wrong,
        Shown::new(Key("noticed", number), What::Tank(tank)),
    ]
}

/// Whether heartbeats get lost: links with settings of their own are faults that last until they are mended.
fn loses(world: &World<Part>) -> bool {
    world.ledger().faults().any(|fault| fault.present && fault.what.starts_with("link "))
}

fn acts(world: &World<Part>) -> Vec<Act> {
    let nodes = world.roster().all('n');
    let mut acts = stage::cures(world, nodes, &[MONITOR]);
    let node = nodes.get(2).copied().unwrap_or(nodes[0]);
    if world.condition(node) == Some(Condition::Up) {
        acts.push(Act::new(format!("Crash {node}"), vec![Input::Crash(node)]));
    }
    if loses(world) {
        acts.push(Act::new("Stop losing heartbeats", vec![Input::HealAll]));
    } else {
        let link = LinkSettings { loss: Ppm::percent(20), ..world.config().network.link() };
        let inputs = nodes.iter().map(|node| Input::Link(*node, MONITOR, link)).collect();
        acts.insert(0, Act::new("Lose a fifth of the heartbeats", inputs));
    }
    acts.truncate(3);
    acts
}

fn saying(records: &[Record], loses: bool) -> Option<Saying> {
    let noticed: Vec<&Record> = records.iter().filter(|record| record.noticed.is_some()).collect();
    let late = records.iter().filter(|record| record.late.is_some()).count();
    if late > 0 {
        let text = match records.len() - late {
            0 => "A node is silent, and no detector suspects it yet".to_string(),
            found => format!("{found} of {} detectors suspect the silent node", records.len()),
        };
        return Some(Saying::new(Weight::Point, text, "All of them get the same heartbeats."));
    }
    let alarms: u64 = records.iter().map(|record| record.false_alarms).sum();
    let (Some(first), Some(last)) = (noticed.first(), noticed.last()) else {
        let text = format!("The detectors have been wrong {alarms} times");
        let more = match loses {
            true => "Some heartbeats are lost, and no node has crashed.",
            false => "No node has crashed so far.",
        };
        return (alarms > 0).then(|| Saying::new(Weight::Point, text, more));
    };
    if first.false_alarms <= last.false_alarms {
        return None;
    }
    let sorted = noticed.is_sorted_by(|one, next| one.false_alarms >= next.false_alarms);
    let text = match sorted {
        true => "The faster the detector, the more often it was wrong",
        false => "The fastest detector was wrong more often than the slowest",
    };
    let more = format!(
        "{}: {} false alarms. {}: {}.",
        name(first.kind),
        first.false_alarms,
        name(last.kind),
        last.false_alarms
    );
    Some(Saying::new(Weight::Point, text, more))
}
