//! The last value that both replicas had, and what each side has done since.

use faultline_sim::{Span, Time, World};

use super::is_split;
use super::replicas::{Replicas, Snapshot, executed};
use crate::protocol::node::{Node, side_of};
use crate::protocol::shop::{Answer, Command};

/// How long a conflict that did no damage stays in view, if the clients go on shopping.
const CONFLICT_NOTICE: Span = Span::from_secs(6);

#[derive(Clone, PartialEq)]
pub struct Fork {
    pub base: Snapshot,
    /// Each replica after its own last change, if it has made one.
    pub branches: [Option<Snapshot>; 2],
    /// Each client's last change to each item, oldest first.
    pub commands: [Vec<Command>; 2],
    /// The number of each client's changes.
    pub counts: [u32; 2],
    pub was_split: bool,
    /// The time and the result of the merge.
    pub merged: Option<(Time, Snapshot)>,
}

impl Fork {
    fn new(base: Snapshot) -> Fork {
        let (branches, commands, counts) = Default::default();
        Fork { base, branches, commands, counts, was_split: false, merged: None }
    }

    pub fn is_concurrent(&self) -> bool {
        self.branches.iter().all(Option::is_some)
    }
}

#[derive(Clone)]
pub struct Forks {
    pub latest: Fork,
    /// The last merged fork with concurrent or lost changes, while it explains the present.
    pub conflict: Option<Fork>,
    lost_at_last_merge: u32,
}

impl Forks {
    pub fn new(base: Snapshot) -> Forks {
        Forks { latest: Fork::new(base), conflict: None, lost_at_last_merge: 0 }
    }

    pub fn observe(&mut self, replicas: &Replicas, has_diverged: bool, world: &World<Node>) {
        let fork = &mut self.latest;
        if let Some((_, base)) = fork.merged.take_if(|_| !replicas.have_converged()) {
            *fork = Fork::new(base);
        }
        if fork.merged.is_some() {
            return;
        }

        if let (Some((request, Answer::Done)), Some(replica)) = (executed(world), world.last().node)
        {
            let client = side_of(request.client);
            fork.branches[side_of(replica)] = Some(replicas.now[side_of(replica)].clone());
            fork.commands[client].retain(|it| it.item() != request.command.item());
            fork.commands[client].push(request.command);
            fork.counts[client] += 1;
        }

        fork.was_split |= is_split(world);
        let is_old = |it: &Fork| {
            it.merged.as_ref().is_some_and(|(at, _)| *at + CONFLICT_NOTICE < world.now())
        };
        self.conflict.take_if(|it| has_diverged || is_old(it) && replicas.damaged_side().is_none());

        if replicas.have_converged() {
            fork.merged = Some((world.now(), replicas.now[0].clone()));
            if fork.is_concurrent() || replicas.lost() > self.lost_at_last_merge {
                self.conflict = Some(fork.clone());
            }
            self.lost_at_last_merge = replicas.lost();
        }
    }
}
