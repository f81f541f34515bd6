//! The facts of the worker's picture: its pieces of work, its disk, its customer and its use of time.

pub mod actions;
pub mod bank;
mod customer;
mod disk;
pub mod headlines;
mod time_bar;
mod worker;

use faultline_picture::{Rect, Sheet, Subject, xywh};
use faultline_sim::{RequestLog, Span, World, tr};

use crate::LAB;
use crate::protocol::node::{Durable, Node};
use crate::protocol::worker::CUSTOMER;
use crate::protocol::writer::newest_checkpoint_file;
use crate::spec::history::Phase;
use crate::spec::{CheckpointSpec, WORKER, live_worker};
pub use customer::Delivery;

#[derive(PartialEq)]
pub struct Facts {
    /// Number of pieces that are safe on the disk.
    pub saved: u64,
    pub done: u64,
    /// The highest piece that the worker has ever completed.
    pub most: u64,
    /// The piece at which the process last failed, and the piece that it went back to.
    pub crash: Option<(u64, u64)>,
    has_crashed_again: bool,
    pub finished_phases: Vec<Phase>,
    pub phase: Phase,
    pub delivery: Delivery,
    /// Whether the results reach the customer.
    is_connected: bool,
    is_saving: bool,
    files: Vec<disk::File>,
    logged: u64,
    newest_result: u64,
    last_received: Option<u64>,
    duplicates: u64,
    pub missed: u64,
    /// The share of the whole run that went into work that was not lost, if there are random failures.
    useful_percent: Option<u64>,
}

impl Facts {
    pub fn new(spec: &CheckpointSpec, world: &World<Node>, requests: &RequestLog) -> Facts {
        let process = live_worker(world).and_then(|worker| worker.process);
        let machine = live_worker(world).map(|it| &it.machine).or(match world.durable(WORKER) {
            Some(Durable::Machine(machine)) => Some(machine),
            _ => None,
        });
        let newest = machine.and_then(|it| newest_checkpoint_file(&it.disk));
        let mut saved = newest.map_or(0, |(_, found)| found.pieces_done);
        let is_saving = process.is_some_and(|it| it.pending_checkpoint.is_some());
        let restored = spec.recovery.restored_pieces;
        let mut files = machine
            .map_or(Vec::new(), |it| disk::newest_files(&it.disk, world.config(), is_saving));

        let is_unsynced = matches!(files.last(), Some(disk::File::Unsynced(_)));
        if is_saving || is_unsynced && live_worker(world).is_none() {
            // A file has its final name before it is safe from a power failure.
            saved = saved.min(spec.pieces_saved.max(restored));
            if files.pop_if(|it| matches!(it, disk::File::Current(n) if *n > saved)).is_some() {
                files.push(disk::File::Growing(crate::protocol::writer::BLOCKS_PER_CHECKPOINT));
            }
        }

        let logged = machine.map_or(0, |it| it.last_logged_piece);
        let done = process.map_or(saved.max(logged), |it| it.pieces_done);
        let saved = saved.max(logged).min(done);
        let most = spec.max_pieces_done.max(done);
        let back_to = if process.is_some() { restored } else { saved };
        let crashed_at =
            if done < most || saved <= back_to { spec.history.crashed_at } else { None };

        let has_failures = world.config().failures > Span::ZERO;
        Facts {
            saved,
            done,
            most,
            crash: crashed_at.map(|piece| (piece, back_to)),
            has_crashed_again: spec.history.has_crashed_again,
            finished_phases: spec.history.finished.to_vec(),
            phase: spec.history.current,
            delivery: Delivery::new(spec, world, requests),
            is_connected: world.reaches(WORKER, CUSTOMER),
            is_saving,
            files,
            logged,
            newest_result: spec.newest_delivered_piece,
            last_received: spec.history.last_received,
            duplicates: match world.durable(CUSTOMER) {
                Some(Durable::Customer(customer)) => customer.duplicates,
                _ => 0,
            },
            missed: spec.skipped_results,
            useful_percent: has_failures.then(|| spec.useful_time_percent(world)),
        }
    }

    /// Returns whether the saved pieces are those that the running process loaded after a crash.
    fn is_restored(&self) -> bool {
        !self.phase.activity.is_down()
            && self.crash.is_some_and(|(_, back_to)| back_to > 0 && back_to == self.saved)
    }
}

struct Areas {
    disk: Rect,
    worker: Rect,
    tiles: Rect,
    customer: Rect,
    time: Rect,
}

const WIDE: Areas = Areas {
    disk: xywh(1.0, 4.0, 210.0, 330.0),
    worker: xywh(330.0, 4.0, 770.0, 410.0),
    tiles: xywh(354.0, 84.0, 559.0, 315.0),
    customer: xywh(1176.0, 4.0, 199.0, 410.0),
    time: xywh(1.0, 478.0, 1374.0, 52.0),
};
const COMPACT: Areas = Areas {
    disk: xywh(4.0, 4.0, 116.0, 184.0),
    worker: xywh(148.0, 4.0, 356.0, 246.0),
    tiles: xywh(168.0, 58.0, 218.0, 182.0),
    customer: xywh(530.0, 4.0, 106.0, 246.0),
    time: xywh(4.0, 286.0, 632.0, 30.0),
};
const UPRIGHT: Areas = Areas {
    disk: xywh(4.0, 236.0, 160.0, 148.0),
    worker: xywh(22.0, 4.0, 332.0, 206.0),
    tiles: xywh(42.0, 56.0, 192.0, 146.0),
    customer: xywh(176.0, 236.0, 178.0, 146.0),
    time: xywh(4.0, 415.0, 350.0, 27.0),
};

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(WIDE, COMPACT, UPRIGHT);
        disk::draw(sheet, self, &areas);
        worker::draw(sheet, self, &areas);
        customer::draw(sheet, self, &areas);
        let with_labels = Rect { top: areas.time.top - sheet.pick(40.0, 26.0, 26.0), ..areas.time };
        sheet.part(&["costs"], with_labels, |sheet| time_bar::draw(sheet, self, areas.time));
    }

    fn table(&self) -> Vec<(String, String)> {
        vec![
            (LAB.node_name(WORKER), worker::status(self).0),
            (tr!("Saved pieces").into(), self.saved.to_string()),
            (tr!("Unsaved pieces").into(), (self.done - self.saved).to_string()),
            (tr!("Lost pieces").into(), (self.most - self.done).to_string()),
            (
                tr!("Disk").into(),
                disk::status(self).map_or(tr!("Holds a checkpoint").into(), |it| it.0),
            ),
            (LAB.node_name(CUSTOMER), customer::status(self).0),
        ]
    }
}
