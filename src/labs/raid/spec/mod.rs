//! The invariants. The observer knows each record's correct value and the actual contents of the disks.

pub mod health;
mod readings;

use std::rc::Rc;

use faultline_kit::Definition;
use faultline_kit::records::{Client, RecordRequest, Truth};
use faultline_picture::{Drawing, drawing};
use faultline_sim::stage::Stage;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Panel, Phrase,
    RequestLog, Span, Spec, Time, Value, World, phrase,
};

use faultline_sim::world::StepKind;

use crate::protocol::array::{Array, ArrayDurable, Reconstruction, RecordEvent};
use crate::protocol::code::Chunk;
use crate::protocol::message::{ARRAY, Msg, Stripe, format_chunk};
use crate::protocol::node::{Durable, Node};
use crate::view::headlines;
use crate::view::{Facts, actions};
use health::ArrayHealth;
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "never-wrong",
        means: "A read returns the value that was written, or reports that the record is lost.",
    },
    Definition {
        name: "keeps-what-it-can",
        means: "No record is declared lost while enough chunks are intact to compute it.",
    },
];

pub const CLIENT: NodeId = NodeId::client(1);

/// Observer that checks the array's answers and the records that the array marks as lost.
#[derive(Clone)]
pub struct RaidSpec {
    expected_values: Truth,
    /// For each record, whether the array has ever marked it as lost. The flag stays set after the record is rewritten,
    /// because the old value remains lost.
    was_lost: Vec<bool>,
    /// The array's durable state before its latest step.
    previous_durable: Option<Rc<ArrayDurable>>,
    /// A tuple of the total number of reconstructions so far, the time of the latest reconstruction, and its equation.
    pub reconstruction_count_and_latest: (u64, Time, Option<Reconstruction>),
    /// Start time of the client's pending request, if there is one.
    request_started_at: Option<Time>,
    pub last_latency: Option<Span>,
}

impl Spec<Node> for RaidSpec {
    const FIELD_TYPES: FieldTypes =
        &[("record", FieldType::Number), ("value", FieldType::NumberOr("lost"))];

    fn new(world: &World<Node>) -> RaidSpec {
        RaidSpec {
            expected_values: Truth::new(world.config().record_count().into()),
            was_lost: vec![false; world.config().record_count().into()],
            previous_durable: None,
            reconstruction_count_and_latest: (0, Time::ZERO, None),
            request_started_at: None,
            last_latency: None,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        match world.last().node {
            Some(ARRAY) => self.observe_array(world),
            Some(CLIENT) => {
                let waits = client(world).is_some_and(Client::waits);
                self.expected_values.client_waits(waits, world.now());
                // A new read replaces the pending one.
                if world.last_sent().any(|it| matches!(it.1, Msg::Ask(RecordRequest::Read { .. })))
                {
                    self.request_started_at = Some(world.now());
                } else if let Some(asked) = self.request_started_at.take_if(|_| !waits) {
                    self.last_latency = client(world).map(|_| world.now().since(asked));
                }
                Ok(())
            }
            Some(_) | None => Ok(()),
        }
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        let Some(array) = running_array(world) else {
            return Some(phrase!("the array is down"));
        };
        if let Some(record) = array.durable.lost_records.iter().position(|lost| *lost) {
            return Some(phrase!("record {record} is lost", record = record + 1));
        }

        let disks = world.roster().all('d');
        let known = |disk: &NodeId| &array.durable.disks[usize::from(disk.number()) - 1];
        let is_stale = |disk: &&NodeId| known(disk).stale_stripes.contains(&true);
        let is_stopped = |disk: &&NodeId| world.condition(**disk) != Some(Condition::Up);

        let stale = disks.iter().filter(is_stale).count();
        if stale == 0 && !disks.iter().any(|disk| is_stopped(&disk) || !known(disk).is_up) {
            return None;
        }

        let is_unavailable = |disk: &&NodeId| {
            let is_cut_off = world.is_cut(ARRAY, **disk) || world.is_cut(**disk, ARRAY);
            is_stopped(disk) || is_cut_off || !known(disk).is_up
        };

        let impaired = disks.iter().filter(|disk| is_unavailable(disk) || is_stale(disk)).count();
        Some(match (disks.iter().filter(is_unavailable).count(), stale) {
            (0, _) => {
                phrase!([stale] "one disk is not rebuilt", "{stale} disks are not rebuilt")
            }
            (count, _) if count < impaired => {
                phrase!([impaired] "{impaired} disks are unavailable or not rebuilt",
                    "{impaired} disks are unavailable or not rebuilt"
                )
            }
            (count, _) => {
                phrase!([count] "one disk is unavailable", "{count} disks are unavailable")
            }
        })
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        self.expected_values.audience()
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        self.expected_values.record(world, client(world), log);
        if let Some(array) = running_array(world) {
            let lost = array.durable.lost_records.iter().zip(&mut self.was_lost);
            lost.for_each(|(is_lost, was_lost)| *was_lost |= *is_lost);
        }
        let lost = self.was_lost.iter().filter(|was_lost| **was_lost).count() as u64;
        // The count omits records that were overwritten before the array noticed their loss.
        log.set_damage(lost, || phrase!("some stored data was lost"));
    }

    fn settle(&self, _world: &World<Node>) -> Span {
        Span::from_secs(1)
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        let Some((record, value)) =
            client(world).and_then(Client::last_read_result).filter(|_| node == CLIENT)
        else {
            return Vec::new();
        };
        let Some(truth) = self.expected_values.value(record) else { return Vec::new() };

        vec![Belief {
            about: "the record read last",
            believes: value.map_or(Value::Word("lost"), Value::Number),
            truth: truth.into(),
            right: value.is_none_or(|value| value == truth),
            note: format!("record {record} should be {truth}"),
        }]
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claim(world, requests).into_iter().collect()
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        let acts = stored_health(world).map(|it| actions::suggested(&it)).unwrap_or_default();
        Stage { acts }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        // A crashed array cannot notice that a disk is back, so its suspicions are left out.
        let mut durable = stored_health(world)?.durable.clone();
        durable.disks.iter_mut().for_each(|it| it.is_up |= world.node(ARRAY).is_none());
        // The array keeps readmitting a slow disk, even if its chunks always arrive after the timeout.
        for (disk, known) in world.roster().all('d').iter().zip(&mut durable.disks) {
            known.is_up &= world.processing_delay(*disk) < world.config().disk_timeout;
        }
        Some(drawing(Facts::new(self, &ArrayHealth { world, durable: &durable }, requests)))
    }

    fn panels(&self, world: &World<Node>) -> Vec<Panel> {
        let config = world.config();
        let row = |stripe: Stripe| {
            let chunks = (0..config.code().chunk_count()).map(|chunk| {
                let found = self.intact_chunk(world, stripe, chunk);
                found.map_or(Value::Word("gone"), |chunk| format_chunk(chunk).into())
            });
            [Value::from(u64::from(stripe) + 1)].into_iter().chain(chunks).collect()
        };

        let data = usize::from(config.data);
        let names = ["block 1", "block 2", "block 3", "block 4", "block 5", "block 6"];
        let coded = ["coded 1", "coded 2", "coded 3", "coded 4", "coded 5", "coded 6"];
        let heads = names[..data].iter().chain(&coded[..config.code().chunk_count() - data]);
        vec![Panel::Table {
            title: "Chunks on disk",
            columns: ["stripe"].into_iter().chain(heads.copied()).collect(),
            rows: (0..config.stripes).map(row).collect(),
        }]
    }
}

impl RaidSpec {
    fn observe_array(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let happening = world.last().happening;
        if matches!(happening, StepKind::Disturbed | StepKind::Undelivered | StepKind::Held) {
            return Ok(());
        }
        let Some(array) = running_array(world) else { return Ok(()) };

        let mut result = Ok(());
        for &event in &array.events {
            let found = match event {
                RecordEvent::WriteStarted(record, value) => {
                    self.expected_values.writes(record, value);
                    Ok(())
                }
                RecordEvent::WriteCompleted(record, value) => {
                    self.expected_values.wrote(record, value);
                    Ok(())
                }
                RecordEvent::ReadAnswered(record, value) => self.check_answer(record, value),
                RecordEvent::Lost(record) => self.check_record_is_unrecoverable(world, record),
            };

            result = result.and(found);
        }

        if array.reconstruction_count != self.reconstruction_count_and_latest.0 {
            self.reconstruction_count_and_latest =
                (array.reconstruction_count, world.now(), array.last_reconstruction.clone());
        }
        self.previous_durable = Some(array.durable.clone());
        result
    }

    fn check_answer(&mut self, record: u8, value: Option<u64>) -> Result<(), Broken> {
        if self.expected_values.answered(record, value) {
            return Ok(());
        }
        let returned = value.unwrap_or_default();
        let why = match self.expected_values.value(record) {
            Some(truth) => phrase!("record {record} is {truth}, but the client got {returned}"),
            None => phrase!("record {record} was never {returned}, but the client got that value"),
        };
        Err(Broken { invariant: "never-wrong", why })
    }

    /// Checks a record that the array has marked as lost: it must really be impossible to reconstruct the record from
    /// the intact chunks.
    fn check_record_is_unrecoverable(&self, world: &World<Node>, record: u8) -> Result<(), Broken> {
        let config = world.config();
        let (stripe, block) = config.locate_record(record);
        let blocks = (0..usize::from(config.data)).map(|block| config.record_at(stripe, block));
        let data: Option<Vec<Chunk>> = blocks
            .map(|record| {
                self.expected_values.value(record).map(|value| (value as u16).to_be_bytes())
            })
            .collect();

        // While a write is in progress, the correct contents of the stripe are undefined.
        let Some(data) = data else { return Ok(()) };
        let code = config.code();
        let intact = (0..code.chunk_count()).filter(|&chunk| {
            self.has_newest_chunk(world, stripe, chunk)
                && self.intact_chunk(world, stripe, chunk) == Some(code.encode_chunk(chunk, &data))
        });

        let intact: Vec<usize> = intact.collect();
        match code.recovery_equation(block, &intact) {
            None => Ok(()),
            Some(_) => {
                let why = phrase!(
                    [intact.len()]
                    "record {record} was declared lost, but {count} intact chunks are enough to compute it",
                    "record {record} was declared lost, but {count} intact chunks are enough to compute it",
                    count = intact.len()
                );
                Err(Broken { invariant: "keeps-what-it-can", why })
            }
        }
    }

    /// Returns whether a disk has the newest version of a chunk. An older version may have the same content, but the
    /// array cannot know that.
    fn has_newest_chunk(&self, world: &World<Node>, stripe: Stripe, chunk: usize) -> bool {
        let disk = world.config().disk_for_chunk(stripe, chunk);
        let index = usize::from(stripe);
        let newest = |previous: &Rc<ArrayDurable>| {
            previous.disks[usize::from(disk.number()) - 1].newest_versions[index]
        };
        let Some(Node::Disk(state)) = world.node(disk) else { return false };
        self.previous_durable
            .as_ref()
            .is_none_or(|previous| state.slots[index].version >= newest(previous))
    }

    /// Returns a chunk as stored on its disk, even if the array cannot reach that disk. Returns `None` if the disk has
    /// crashed, or if the chunk is unreadable or does not match its checksum.
    fn intact_chunk(&self, world: &World<Node>, stripe: Stripe, chunk: usize) -> Option<Chunk> {
        let disk = world.config().disk_for_chunk(stripe, chunk);
        let Some(Node::Disk(state)) = world.node(disk) else { return None };
        let sector = state.slots[usize::from(stripe)].sector?;
        let is_intact = world.config().checksummed_sector(stripe, disk, sector.chunk) == sector;
        is_intact.then_some(sector.chunk)
    }
}

/// Returns whether a disk is up, and the array considers it up and fully rebuilt.
fn is_up_and_rebuilt(world: &World<Node>, disk: NodeId) -> bool {
    let known =
        running_array(world).map(|array| &array.durable.disks[usize::from(disk.number()) - 1]);
    let up = world.condition(disk) == Some(Condition::Up);
    up && known.is_some_and(|known| known.is_up && !known.stale_stripes.contains(&true))
}

/// Returns the health according to the array's durable state, which exists even while the array is down.
fn stored_health(world: &World<Node>) -> Option<ArrayHealth<'_>> {
    let Durable::Array(durable) = world.durable(ARRAY)? else { return None };
    Some(ArrayHealth { world, durable })
}

pub fn running_array(world: &World<Node>) -> Option<&Array> {
    match world.node(ARRAY)? {
        Node::Array(array) if world.condition(ARRAY) != Some(Condition::Down) => Some(array),
        Node::Array(_) | Node::Disk(_) | Node::Client(_) => None,
    }
}

fn client(world: &World<Node>) -> Option<&Client> {
    match world.node(CLIENT)? {
        Node::Client(client) => Some(client),
        Node::Array(_) | Node::Disk(_) => None,
    }
}
