//! Records how the worker has spent its time, and which result its customer received last.

use std::rc::Rc;

use faultline_sim::world::StepKind;
use faultline_sim::{Condition, MsgId, Time, World};

use crate::protocol::message::Msg;
use crate::protocol::node::Node;
use crate::protocol::rules::Rule;
use crate::spec::{WORKER, live_worker};

/// Maximum number of finished phases that are remembered.
const PHASES_MAX: usize = 16;
/// Maximum number of undelivered results that are remembered.
const RESULTS_MAX: usize = 64;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Activity {
    #[default]
    Working,
    Repeating,
    Saving,
    Paused,
    Restarting,
    Unpowered,
}

impl Activity {
    pub fn is_down(self) -> bool {
        matches!(self, Activity::Restarting | Activity::Unpowered)
    }
}

/// A period with one activity. It ends when the next phase begins.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Phase {
    pub from: Time,
    pub activity: Activity,
    /// The piece that must be saved for this phase's work to be kept.
    pub last_piece: u64,
    /// Whether the worker has since gone back to an earlier piece.
    pub is_lost: bool,
    pub follows_checkpoint: bool,
}

#[derive(Clone, Debug, Default)]
pub struct History {
    pub finished: Rc<Vec<Phase>>,
    pub current: Phase,
    /// Number of pieces that the process had completed when it last failed.
    pub crashed_at: Option<u64>,
    pub has_crashed_again: bool,
    pub last_received: Option<u64>,
    /// Number of results that the customer lacked, and that were sent while it was down or the link was cut.
    pub undeliverable_results: u64,
    /// Whether a result that the customer lacks was lost, and none has arrived since.
    pub is_losing_results: bool,
    /// Number of completed pieces, while the process runs.
    pub pieces_done: Option<u64>,
    results_in_flight: Vec<(MsgId, u64)>,
}

impl History {
    /// Returns whether the worker has no power, and its process had already failed when the power was cut.
    pub fn has_lost_power_while_down(&self) -> bool {
        self.current.activity == Activity::Unpowered
            && self.crashed_at.is_some()
            && self.finished.last().is_some_and(|it| it.activity.is_down())
    }

    /// Updates the history after a step. `most` is the highest piece that the worker has ever completed, and
    /// `delivered` the highest that the customer has received.
    pub fn observe(&mut self, world: &World<Node>, most: u64, delivered: u64) {
        self.track_results(world, delivered);
        if world.last().node != Some(WORKER) {
            return;
        }

        let process = live_worker(world).and_then(|worker| worker.process);
        let done = process.map(|it| it.pieces_done);
        match (std::mem::replace(&mut self.pieces_done, done), done) {
            (Some(before), None) => {
                self.has_crashed_again = self.crashed_at.replace(before).is_some()
            }
            (None, Some(restored)) => {
                for phase in Rc::make_mut(&mut self.finished) {
                    phase.is_lost |= phase.last_piece > restored;
                }
            }
            _ => {}
        }

        let activity = match (world.condition(WORKER), process) {
            (Some(Condition::Down), _) => Activity::Unpowered,
            (_, None) => Activity::Restarting,
            (Some(Condition::Paused), _) => Activity::Paused,
            // The course's code keeps working while it saves.
            (_, Some(it)) if it.pending_checkpoint.is_some() && !world.config().is_printed() => {
                Activity::Saving
            }
            (_, Some(it)) if it.pieces_done < most => Activity::Repeating,
            _ => Activity::Working,
        };

        let follows_checkpoint = world.fired().any(|rule| rule == Rule::EndCheckpoint);
        self.current.last_piece = self.current.last_piece.max(done.unwrap_or(0)).max(1);
        if activity != self.current.activity || follows_checkpoint {
            let finished = Rc::make_mut(&mut self.finished);
            finished.push(self.current);
            finished.drain(..finished.len().saturating_sub(PHASES_MAX));
            let from = world.now();
            let last_piece = done.unwrap_or(0) + 1;
            self.current = Phase { from, activity, last_piece, is_lost: false, follows_checkpoint };
        }
    }

    fn track_results(&mut self, world: &World<Node>, delivered: u64) {
        let results = &mut self.results_in_flight;
        if let StepKind::Deliver { msg, .. } = world.last().happening {
            let index = results.iter().position(|(id, _)| *id == msg);
            self.last_received = index.map(|index| results.remove(index).1);
            self.is_losing_results = false;
        }

        self.is_losing_results |=
            world.last().happening == StepKind::Undelivered && self.pieces_done > Some(delivered);
        for (flight, msg) in world.last_sent() {
            if let Msg::Result(piece) = msg {
                results.push((flight.id, *piece));
                let is_lost = world.node(flight.to).is_none() || world.is_cut(WORKER, flight.to);
                self.undeliverable_results += u64::from(is_lost && *piece > delivered);
            }
        }

        results.drain(..results.len().saturating_sub(RESULTS_MAX));
    }
}
