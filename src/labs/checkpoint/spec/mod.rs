//! The observer of a run: whether saved state survives a failure, and how much time is lost.

pub mod audit;
pub mod history;
mod readings;

use faultline_kit::Definition;
use faultline_picture::{Drawing, drawing};
use faultline_sim::panel::{Curve, Mark, Scale};
use faultline_sim::stage::Stage;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Outcome, Panel,
    Phrase, Request, RequestLog, Service, Span, Spec, World, msg, phrase,
};

use faultline_sim::world::StepKind;

use crate::protocol::bank;
use crate::protocol::config::CheckpointedSystem;
use crate::protocol::customer::Customer;
use crate::protocol::node::Node;
use crate::protocol::worker::{CUSTOMER, Worker, WorkerEvent};
use crate::view::bank::BankFacts;
use crate::view::headlines::{self, Recovery};
use crate::view::{Facts, actions};
use history::History;
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "finished-is-kept",
        means: "After a failure the worker continues from its last finished checkpoint, or from a \
                later state.",
    },
    Definition {
        name: "restores-what-was",
        means: "Every restored state is one that the program really had at some time.",
    },
    Definition {
        name: "numbers-grow",
        means: "Every checkpoint has a higher number than all that were finished before it.",
    },
    Definition { name: "used-once", means: "The customer uses no result twice." },
    Definition {
        name: "money-kept",
        means: "A snapshot contains exactly the money that the bank has.",
    },
];

pub const WORKER: NodeId = NodeId::new('w', 1);

/// Observer that checks restored states and tracks the worker's progress.
#[derive(Clone, Debug, Default)]
pub struct CheckpointSpec {
    /// The highest number of pieces that the worker has ever reached.
    pub max_pieces_done: u64,
    /// Number of pieces of work in the latest finished checkpoint.
    pub(super) pieces_saved: u64,
    checkpoint_number: u64,
    /// Number of pieces that were repeated.
    pieces_repeated: u64,
    pub recovery: Recovery,
    pub history: History,
    /// Number of the newest piece whose result the customer has received.
    pub newest_delivered_piece: u64,
    /// Number of results that never reached the customer, although later ones did.
    pub(super) skipped_results: u64,
}

impl Spec<Node> for CheckpointSpec {
    const FIELD_TYPES: FieldTypes = &[
        ("process", FieldType::Words(&["stopped", "saving", "working"])),
        ("done", FieldType::Number),
        ("money", FieldType::Number),
    ];

    fn new(_world: &World<Node>) -> CheckpointSpec {
        CheckpointSpec::default()
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let result = self.check_last_step(world);
        if world.last().node == Some(WORKER) {
            self.recovery.observe(world);
        }
        if !is_bank(world) {
            self.history.observe(world, self.max_pieces_done, self.newest_delivered_piece);
        }
        result
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        if is_bank(world) {
            let lost = audit::branches_without_balance(world);
            return match lost.first() {
                Some(branch) => Some(phrase!("{branch} has lost its balance")),
                None if audit::is_operational(world) => None,
                None => Some(phrase!("the rollback is incomplete")),
            };
        }
        let Some(done) = pieces_done(world) else {
            return Some(phrase!("the worker's process is not running"));
        };

        if done < self.max_pieces_done {
            return Some(phrase!("lost work must be repeated"));
        }

        (!world.reaches(WORKER, CUSTOMER)
            && self.history.is_losing_results
            && done > self.newest_delivered_piece)
            .then(|| phrase!("results have been lost"))
    }

    fn audience(&self, world: &World<Node>) -> Audience {
        if is_bank(world) { Audience::Dependents } else { Audience::Clients("customers", 1) }
    }

    /// The customer is modelled as always waiting for the next result.
    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        if is_bank(world) {
            return log.sample(self.service(world), Outcome::Unanswered);
        }
        let Some(Node::Customer(customer)) = world.node(CUSTOMER) else {
            return log.withdraw_all(0);
        };
        if world.last().node != Some(CUSTOMER) {
            return;
        }

        let is_new = customer.newest_piece > self.newest_delivered_piece;
        if is_new {
            self.skipped_results += customer.newest_piece - self.newest_delivered_piece - 1;
            self.newest_delivered_piece = customer.newest_piece;
            log.answer(0, Outcome::Correct);
            log.set_damage(self.skipped_results, || {
                phrase!(
                    [self.skipped_results]
                    "the customer has missed a result",
                    "the customer has missed {count} results",
                    count = self.skipped_results
                )
            });
        }

        if is_new || world.last().happening == StepKind::Start {
            // Writing a checkpoint delays a result, which is normal, so the deadline allows for it.
            let config = world.config();
            let (_, latency) = config.network.latency;
            log.send(Request::of(0, config.piece + config.piece + config.save + latency));
        }
    }

    fn service(&self, world: &World<Node>) -> Service {
        let lost = audit::branches_without_balance(world);
        let branches = world.roster().all('b');
        let is_closed =
            |id: &&NodeId| lost.contains(id) || world.condition(**id) == Some(Condition::Paused);
        let failing = branches.iter().filter(is_closed).count();

        let total = branches.len();
        Service {
            users: msg!("branches"),
            failing: failing as u32,
            total: total as u32,
            failed: failing > 0,
            unmet_need: Some(msg!("a branch cannot do business")),
        }
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        let acts =
            if is_bank(world) { actions::for_bank(world) } else { actions::for_worker(world) };
        Stage { acts }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        Some(if is_bank(world) {
            drawing(BankFacts::new(world))
        } else {
            drawing(Facts::new(self, world, requests))
        })
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        if is_bank(world) {
            headlines::bank_claims(world)
        } else {
            headlines::worker_claim(self, world, requests).into_iter().collect()
        }
    }

    fn settle(&self, _world: &World<Node>) -> Span {
        Span::from_secs(1)
    }

    fn is_damage(&self, invariant: &str) -> bool {
        ["used-once", "money-kept", "restores-what-was"].contains(&invariant)
    }

    fn weakness(&self, world: &World<Node>) -> Option<&'static str> {
        if world.config().failures > Span::ZERO {
            Some(msg!("random failures of the process"))
        } else {
            world.default_link().weakness()
        }
    }

    fn beliefs(&self, _world: &World<Node>, _node: NodeId) -> Vec<Belief> {
        Vec::new()
    }

    fn panels(&self, world: &World<Node>) -> Vec<Panel> {
        let config = world.config();
        if is_bank(world) {
            return last_snapshot_panel(world).into_iter().collect();
        }
        if config.failures == Span::ZERO {
            return Vec::new();
        }

        let seconds = |span: Span| span.0 / 1_000_000;
        let best = seconds(config.optimal_interval()).max(1);
        // Sample from a tenth of the optimal interval to ten times the optimal interval. Each sampled interval is 25 %
        // longer than the previous one.
        let intervals =
            std::iter::successors(Some(best.div_ceil(10)), |last| Some(last + last.div_ceil(4)));
        let points = intervals
            .take_while(|interval| *interval <= 10 * best)
            .map(|interval| (interval, config.expected_total_time_loss(Span::from_secs(interval))));

        vec![Panel::Curve {
            title: "Time lost, by checkpoint interval",
            across: ("checkpoint interval", Scale::whole("s")),
            up: ("time lost", Scale { unit: "%", decimals: 2 }),
            curves: vec![Curve { name: "expected", points: points.collect() }],
            marks: vec![
                Mark { name: "current", at: seconds(config.interval) },
                Mark { name: "optimum", at: best },
            ],
        }]
    }
}

impl CheckpointSpec {
    fn check_last_step(&mut self, world: &World<Node>) -> Result<(), Broken> {
        if !last_step_ran_handler(world) {
            return Ok(());
        }
        match world.last().node {
            Some(WORKER) => self.observe_worker(world),
            Some(CUSTOMER) => check_results_used_once(world),
            Some(branch) if branch.letter() == 'b' => audit::check_snapshot_total(world, branch),
            Some(_) | None => Ok(()),
        }
    }

    fn observe_worker(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let Some(worker) = live_worker(world) else { return Ok(()) };
        if let Some(done) = worker.process.map(|process| process.pieces_done) {
            self.pieces_repeated += u64::from(
                done <= self.max_pieces_done
                    && worker.last_event == WorkerEvent::Other
                    && last_step_completed_piece(world),
            );
            self.max_pieces_done = self.max_pieces_done.max(done);
        }

        match worker.last_event {
            WorkerEvent::Other => Ok(()),
            WorkerEvent::Saved { number, pieces_done: done } => {
                let last = std::mem::replace(&mut self.checkpoint_number, number);
                self.pieces_saved = self.pieces_saved.max(done);
                if number > last {
                    return Ok(());
                }
                let why = phrase!("checkpoint {number} was written after checkpoint {last}");
                Err(Broken { invariant: "numbers-grow", why })
            }
            WorkerEvent::Restored { has_mixed_blocks: true, .. } => Err(Broken {
                invariant: "restores-what-was",
                why: phrase!("the checkpoint mixes parts of several states"),
            }),
            WorkerEvent::Restored { pieces_done: done, .. } if done < self.pieces_saved => {
                let saved = std::mem::replace(&mut self.pieces_saved, done);
                let why = phrase!(
                    [saved]
                    "{saved} pieces were saved, but the worker continues after piece {done}",
                    "{saved} pieces were saved, but the worker continues after piece {done}"
                );
                Err(Broken { invariant: "finished-is-kept", why })
            }
            WorkerEvent::Restored { .. } => Ok(()),
        }
    }

    /// Returns the percentage of the elapsed time that was spent on work that has not been lost.
    pub fn useful_time_percent(&self, world: &World<Node>) -> u64 {
        let kept = pieces_done(world).unwrap_or(self.pieces_saved) * world.config().piece.0;
        (100 * kept).checked_div(world.now().0).map_or(100, |share| share.min(100))
    }
}

/// Returns whether the worker's latest step completed a piece of work. The worker sends a result whenever it completes
/// a piece, so this checks whether the step sent a message.
fn last_step_completed_piece(world: &World<Node>) -> bool {
    world.last_sent().next().is_some()
}

/// Returns whether the latest step ran one of a node's handlers.
fn last_step_ran_handler(world: &World<Node>) -> bool {
    !matches!(world.last().happening, StepKind::Disturbed | StepKind::Undelivered | StepKind::Held)
}

/// Returns whether the run simulates the bank rather than the worker.
fn is_bank(world: &World<Node>) -> bool {
    world.config().system == CheckpointedSystem::Bank
}

/// Returns a table of the latest complete snapshot, with one row per branch.
fn last_snapshot_panel(world: &World<Node>) -> Option<Panel> {
    let cut = audit::live_branch(world, bank::INITIATOR)?.durable.last_complete_snapshot;
    let row = |(id, share): (NodeId, bank::LocalSnapshot)| {
        let in_transit = share.total() - share.balance;
        vec![id.into(), share.balance.into(), in_transit.into()]
    };
    let rows = audit::local_snapshots(world, cut)?.into_iter().map(row).collect();
    let columns = vec!["branch", "balance", "in transit to it"];
    Some(Panel::Table { title: "The last snapshot", columns, rows })
}

fn check_results_used_once(world: &World<Node>) -> Result<(), Broken> {
    let Some(Node::Customer(Customer { newest_piece: newest, results_used: used, .. })) =
        world.node(CUSTOMER)
    else {
        return Ok(());
    };

    if used <= newest {
        Ok(())
    } else {
        let why = phrase!(
            [*used]
            "{used} results were used, but there are only {newest}",
            "{used} results were used, but there are only {newest}"
        );
        Err(Broken { invariant: "used-once", why })
    }
}

/// Returns the worker, unless its machine is down.
pub fn live_worker(world: &World<Node>) -> Option<&Worker> {
    match world.node(WORKER)? {
        Node::Worker(worker) if world.condition(WORKER) != Some(Condition::Down) => Some(worker),
        Node::Worker(_) | Node::Customer(_) | Node::Branch(_) => None,
    }
}

/// Returns the number of completed pieces, or `None` if the process is not running.
fn pieces_done(world: &World<Node>) -> Option<u64> {
    live_worker(world)?.process.map(|process| process.pieces_done)
}
