//! The facts of the picture: the chunks on each disk, what the array can compute from them, and what the client gets.

pub mod actions;
mod array;
mod client;
mod disks;
pub mod headlines;
mod stripe;

use faultline_picture::{Rect, Sheet, Sign, Subject, Tone, xywh};
use faultline_sim::{Condition, NodeId, RequestLog, Span, Time, UserState, World, tr};

use crate::LAB;
use crate::protocol::code::Code;
use crate::protocol::config::{Config, RedundancyScheme};
use crate::protocol::message::ARRAY;
use crate::protocol::node::Node;
use crate::spec::health::{ArrayHealth, StripeSafety};
use crate::spec::{CLIENT, RaidSpec};
use stripe::ChunkState;
pub use stripe::{Block, StripeFacts};

/// How long the picture mentions a reconstruction.
const HIGHLIGHT_DURATION: Span = Span::from_ms(800);

/// The time without a timely answer after which a slow array or client counts as backlogged.
const BACKLOG_SILENCE: Span = Span::from_ms(500);

#[derive(PartialEq)]
pub struct Facts {
    code: Code,
    is_mirrored: bool,
    is_array_slow: bool,
    pub is_backlogged: bool,
    /// Whether the array gets the client's requests and keeps up with them.
    is_serving: bool,
    disks: Vec<Disk>,
    pub stripes: Vec<StripeFacts>,
    /// Index of the stripe that the array's card explains: the one that is closest to losing data.
    pub focus: usize,
    /// The disk whose chunk the array has just computed, unless that chunk or the focused one is unusable.
    pub computed_for: Option<NodeId>,
    /// Pairs of disks, and whether this code and two copies survive their loss.
    pairs: Vec<([NodeId; 2], [Option<bool>; 2])>,
    /// The disks that are down, if every other chunk is usable.
    pub only_failures: Option<Vec<NodeId>>,
    pub is_client_connected: bool,
    /// Whether the client gets her answers, but is slow to read them.
    pub is_client_slow: bool,
    /// The duration of the client's latest read, while it is served.
    pub latency: Option<Span>,
    /// For each record, whether the client gets it, if that is known. An alert marks a record that has become
    /// unreadable since she last asked for it.
    pub records: Vec<Option<Sign>>,
    /// The indices of the failing records that she can still read.
    pub read_only: Vec<usize>,
}

#[derive(PartialEq)]
struct Disk {
    node: NodeId,
    rack: u8,
    trouble: Option<(&'static str, Tone)>,
}

impl Disk {
    fn new(health: &ArrayHealth, node: NodeId, is_readable: bool) -> Disk {
        let known = health.disk_state(node);
        let trouble = match health.disk_condition(node) {
            Condition::Down => Some((tr!("is down"), Tone::Bad)),
            Condition::Paused => Some((tr!("is paused"), Tone::Bad)),
            Condition::Up if health.is_cut_off(node) => Some((tr!("is cut off"), Tone::Bad)),
            Condition::Up if !health.world.is_prompt(node) => Some((tr!("is slow"), Tone::Bad)),
            Condition::Up if !known.is_up => Some((tr!("suspected"), Tone::Bad)),
            Condition::Up if !known.stale_stripes.contains(&true) => None,
            Condition::Up if is_readable && health.world.is_prompt(ARRAY) => {
                Some((tr!("rebuilds"), Tone::Doubt))
            }
            Condition::Up => Some((tr!("not rebuilt"), Tone::Doubt)),
        };

        Disk { node, rack: health.world.config().rack_of(node), trouble }
    }

    fn status(&self) -> (String, Tone) {
        let healthy = || (tr!("in rack {rack}", rack = self.rack), Tone::Quiet);
        self.trouble.map_or_else(healthy, |(text, tone)| (text.into(), tone))
    }
}

/// Returns whether the array and `node` are both running and can exchange messages.
pub fn is_connected(world: &World<Node>, node: NodeId) -> bool {
    world.reaches(ARRAY, node) && world.reaches(node, ARRAY)
}

/// Returns whether a slow array or client keeps every answer from arriving in time, whatever the disks hold.
pub fn is_backlogged(world: &World<Node>, last_served_at: Option<Time>) -> bool {
    is_connected(world, CLIENT) && is_starved(world, last_served_at)
}

/// Returns whether timely answers have stopped while the array, the client or their link is impaired.
pub fn is_starved(world: &World<Node>, last_served_at: Option<Time>) -> bool {
    let limit = BACKLOG_SILENCE + world.config().client_settings().read;
    !(is_connected(world, CLIENT) && world.is_prompt(ARRAY) && world.is_prompt(CLIENT))
        && last_served_at.is_none_or(|it| world.now().since(it) > limit)
}

fn failure_pairs(config: &Config, disks: &[NodeId]) -> Vec<([NodeId; 2], [Option<bool>; 2])> {
    if !(3..=4).contains(&disks.len()) {
        return Vec::new();
    }

    let copies = Code::mirrored(config.code().data_block_count(), 2);
    let is_comparable =
        config.scheme != RedundancyScheme::Raid10 && copies.chunk_count() == disks.len();
    let codes = [Some(config.code()), is_comparable.then_some(&copies)];
    let pairs =
        (0..disks.len()).flat_map(|a| (a + 1..disks.len()).map(move |b| [disks[a], disks[b]]));

    pairs
        .map(|pair| (pair, codes.map(|code| Some(config.survives_loss_of(code?, &pair)))))
        .collect()
}

impl Facts {
    pub fn new(spec: &RaidSpec, health: &ArrayHealth, requests: &RequestLog) -> Facts {
        let world = health.world;
        let config = health.world.config();
        let stripes: Vec<StripeFacts> =
            (0..config.stripes).map(|it| StripeFacts::new(health, it)).collect();
        let is_readable = stripes.iter().all(|it| it.safety != StripeSafety::Unreadable);
        let (_, at, solved) = &spec.reconstruction_count_and_latest;
        let recent =
            if world.now().since(*at) < HIGHLIGHT_DURATION { solved.as_ref() } else { None };
        let is_client_connected = is_connected(world, CLIENT);
        let has_failed = requests.service().failed;

        let is_answered = is_client_connected && requests.waiting(world.now()) == 0;
        let is_backlogged = is_backlogged(world, requests.last_served_at());
        let is_prompt = is_client_connected && world.is_prompt(ARRAY) && world.is_prompt(CLIENT);
        let sign = |(state, block): (UserState, &Block)| match state {
            UserState::Failed => Some(Sign::Wrong),
            _ if *block == Block::Missing => Some(Sign::Alert),
            UserState::Served => Some(Sign::Right),
            _ => None,
        };

        let blocks = stripes.iter().flat_map(|it| &it.blocks);
        let records: Vec<_> =
            world.user_states(requests).into_iter().zip(blocks).map(sign).collect();
        let read_only = (0..records.len())
            .filter(|_| is_prompt)
            .filter(|it| records[*it] == Some(Sign::Wrong) && health.is_read_only(*it as u8 + 1))
            .collect();
        let disks = world.roster().all('d');
        let down = disks.iter().copied().filter(|it| health.disk_condition(*it) == Condition::Down);
        let are_others_usable = stripes
            .iter()
            .flat_map(|it| &it.chunks)
            .all(|it| matches!(it.state, ChunkState::Usable | ChunkState::OnFailedDisk));

        let focus = (0..stripes.len()).min_by_key(|it| stripes[*it].rank()).unwrap_or(0);
        Facts {
            code: config.code().clone(),
            is_array_slow: !world.is_prompt(ARRAY),
            is_backlogged,
            is_serving: is_client_connected && (world.is_prompt(ARRAY) || !is_backlogged),
            is_mirrored: config.scheme == RedundancyScheme::Raid10,
            disks: disks.iter().map(|it| Disk::new(health, *it, is_readable)).collect(),
            focus,
            stripes,
            computed_for: recent
                .filter(|it| health.has_usable_chunk(it.disk, it.stripe))
                .map(|it| it.disk)
                .filter(|it| health.has_usable_chunk(*it, focus as u8)),
            pairs: failure_pairs(config, disks),
            only_failures: are_others_usable.then(|| down.collect()),
            is_client_connected,
            is_client_slow: is_answered && !has_failed && !world.is_prompt(CLIENT),
            // The time omits a slow client's own delay.
            latency: if !is_backlogged && requests.delayed_clients(world.now()) == 0 {
                if is_answered && !has_failed && world.is_prompt(CLIENT) {
                    spec.last_latency
                } else {
                    None
                }
            } else {
                None
            },
            records,
            read_only,
        }
    }

    /// Returns the letter of a data block. If there are more than 26 blocks, the stripe's number follows: `A2`.
    fn block_name(&self, stripe: usize, block: usize) -> String {
        match self.records.len() {
            ..=26 => {
                char::from(b'A' + (stripe * self.code.data_block_count() + block) as u8).into()
            }
            _ => format!("{}{}", char::from(b'A' + block as u8), stripe + 1),
        }
    }
}

struct Areas {
    disks: Rect,
    array: Rect,
    client: Rect,
}

const WIDE: Areas = Areas {
    disks: xywh(14.0, 40.0, 740.0, 436.0),
    array: xywh(900.0, 4.0, 250.0, 524.0),
    client: xywh(1196.0, 4.0, 176.0, 524.0),
};
const COMPACT: Areas = Areas {
    disks: xywh(9.0, 30.0, 332.0, 246.0),
    array: xywh(382.0, 4.0, 136.0, 309.0),
    client: xywh(538.0, 4.0, 98.0, 309.0),
};
const UPRIGHT: Areas = Areas {
    disks: xywh(8.0, 6.0, 318.0, 210.0),
    array: xywh(4.0, 286.0, 190.0, 153.0),
    client: xywh(214.0, 286.0, 140.0, 153.0),
};
const PAIRS: Rect = xywh(900.0, 384.0, 472.0, 148.0);

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let mut areas = sheet.pick(WIDE, COMPACT, UPRIGHT);
        if sheet.is_wide() && sheet.is_revealed() && !self.pairs.is_empty() {
            areas.array.bottom = PAIRS.top - 20.0;
            areas.client.bottom = PAIRS.top - 20.0;
            sheet.part(&["pairs"], PAIRS, |sheet| array::draw_pairs(sheet, self, PAIRS));
        }
        disks::draw(sheet, self, &areas);
        sheet.node(ARRAY, areas.array, |sheet| array::draw(sheet, self, areas.array));
        client::draw(sheet, self, &areas);
    }

    fn table(&self) -> Vec<(String, String)> {
        let disks = self.disks.iter().map(|it| (LAB.node_name(it.node), it.status().0));
        let stripes = self
            .stripes
            .iter()
            .zip(1..)
            .map(|(it, number)| (tr!("Stripe {number}"), it.status().0.into()));
        disks.chain(stripes).collect()
    }
}
