//! A disk, which serves one request at a time and stores sectors without interpreting them.

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Time, exactly};

use super::message::{ARRAY, Fault, Msg, Sector, Timer};
use super::node::{Durable, Node};
use super::rules::reasons;

/// The storage for one sector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SectorSlot {
    /// The stored sector, or `None` if it is unreadable.
    pub sector: Option<Sector>,
    /// Version of the write that stored the sector. Older writes are ignored.
    pub version: u64,
}

#[derive(Clone, Debug)]
pub struct Disk {
    /// One slot per stripe. The `Rc` shares the slots with the durable state and with saved copies of the simulation.
    pub slots: Rc<Vec<SectorSlot>>,
    /// Pending requests, oldest first. The first one is being served.
    pub queue: VecDeque<Msg>,
    /// Whether the next read will return the sector of another stripe.
    misdirects_next_read: bool,
    /// For each stripe, whether a fault has damaged that stripe's sector on this disk.
    pub damaged_stripes: Vec<bool>,
}

/// Maximum length of a disk's queue. Further requests are dropped, and retried later.
const MAX_QUEUED_REQUESTS: usize = 64;

impl NodeRole<Node> for Disk {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        if self.queue.len() == MAX_QUEUED_REQUESTS {
            return;
        }

        let before = self.queue.len();
        let takes = cx.config().work;
        match before {
            0 => fire!(cx, DiskWorks, takes),
            _ => fire!(cx, DiskWorks::Queued, before),
        }

        self.queue.push_back(msg);
        if before == 0 {
            cx.set_timer(Timer::Work, exactly(takes));
        }
    }

    /// Completes the request at the head of the queue.
    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Node>) {
        let request =
            self.queue.pop_front().expect("the timer is set only while a request is queued");
        if !self.queue.is_empty() {
            cx.set_timer(Timer::Work, exactly(cx.config().work));
        }

        let answer = match request {
            Msg::Get { stripe, task } => {
                let misdirects_next_read = std::mem::take(&mut self.misdirects_next_read);
                let index =
                    if misdirects_next_read { (stripe + 1) % cx.config().stripes } else { stripe };
                let sector = self.slots[usize::from(index)].sector;
                if self.damaged_stripes[usize::from(index)] {
                    cx.activate_fault(format!("lose-sector {}", index + 1));
                    cx.activate_fault(format!("flip {}", index + 1));
                }

                if misdirects_next_read {
                    cx.activate_fault("lie");
                }
                match sector {
                    Some(_) => fire!(cx, ReadSector, stripe = stripe + 1),
                    None => fire!(cx, ReadSector::Unreadable, stripe = stripe + 1),
                }

                let version = self.slots[usize::from(index)].version;
                Msg::Chunk { stripe, task, sector, version }
            }
            Msg::Put { stripe, task, sector, version } => {
                let slot = &mut Rc::make_mut(&mut self.slots)[usize::from(stripe)];
                if version < slot.version {
                    return fire!(cx, RefuseOldSector, version, newest = slot.version);
                }
                *slot = SectorSlot { sector: Some(sector), version };
                self.damaged_stripes[usize::from(stripe)] = false;
                cx.save(Durable::Disk(self.slots.clone()));
                fire!(cx, WriteSector, stripe = stripe + 1);
                Msg::Done { stripe, task }
            }
            Msg::Ping => {
                fire!(cx, AnswerPing);
                Msg::Hello { whole: self.has_all_sectors() }
            }
            Msg::Ask(_)
            | Msg::Answer(_)
            | Msg::Chunk { .. }
            | Msg::Done { .. }
            | Msg::Hello { .. } => {
                panic!("this is never sent to a disk")
            }
        };
        cx.send(ARRAY, answer);
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        let stripes = cx.config().stripes;
        let (stripe, bit) = match fault {
            Fault::Lie => {
                self.misdirects_next_read = true;
                return fire!(cx, SectorIsHarmed::Misdirected);
            }
            Fault::LoseSector(stripe) => (stripe, None),
            Fault::Flip(stripe, bit) => (stripe, Some(bit % 16)),
        };

        if !(1..=stripes).contains(&stripe) {
            return fire!(cx, NoSuchStripe, stripes);
        }

        let index = usize::from(stripe) - 1;
        let sector = &mut Rc::make_mut(&mut self.slots)[index].sector;
        match (bit, sector.as_mut()) {
            (Some(bit), Some(sector)) => sector.chunk[usize::from(bit / 8)] ^= 1 << (bit % 8),
            (Some(_), None) => {}
            (None, _) => *sector = None,
        }

        // A second flip of the same bit restores the sector.
        self.damaged_stripes[index] = sector
            .is_none_or(|it| cx.config().checksummed_sector(stripe - 1, cx.me(), it.chunk) != it);
        cx.save(Durable::Disk(self.slots.clone()));
        match bit {
            Some(bit) => fire!(cx, SectorIsHarmed::Flipped, bit, stripe),
            None => fire!(cx, SectorIsHarmed::Lost, stripe),
        }
    }

    fn has_active_fault(&self) -> bool {
        self.misdirects_next_read || self.damaged_stripes.contains(&true)
    }
}

impl Disk {
    /// Starts a disk from its saved sectors. If nothing is saved, a disk that starts at time 0 is filled with zeros,
    /// and a disk that starts later is an empty replacement.
    pub fn start(saved: Option<Rc<Vec<SectorSlot>>>, cx: &mut Cx<'_, Node>) -> Disk {
        let stripes = usize::from(cx.config().stripes);
        let new = cx.now() == Time::ZERO;
        let slots = saved.unwrap_or_else(|| {
            let zeros =
                |stripe| new.then(|| cx.config().checksummed_sector(stripe as u8, cx.me(), [0; 2]));
            Rc::new(
                (0..stripes)
                    .map(|stripe| SectorSlot { sector: zeros(stripe), version: 0 })
                    .collect(),
            )
        });

        cx.save(Durable::Disk(slots.clone()));
        let disk = Disk {
            slots,
            queue: VecDeque::new(),
            misdirects_next_read: false,
            damaged_stripes: vec![false; stripes],
        };

        if !new {
            if disk.has_all_sectors() {
                fire!(cx, DiskIsBack)
            } else {
                fire!(cx, DiskIsBack::Incomplete)
            }
            cx.send(ARRAY, Msg::Hello { whole: disk.has_all_sectors() });
        }
        disk
    }

    fn has_all_sectors(&self) -> bool {
        self.slots.iter().all(|slot| slot.sector.is_some())
    }
}
