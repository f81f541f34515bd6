//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, NodeId, Protocol, RequestLog, Time, World, claim};

use crate::protocol::computer::Computer;
use crate::protocol::config::ProgramClass;
use crate::protocol::node::{COMPUTER_PREFIX, Node, PAYMENT_SERVICE};
use crate::protocol::python::truncate_text;
use crate::protocol::reported_state::BreakerState;
use crate::protocol::variants::{lacks_leader_timeout, leader_timeout_line};
use crate::spec::{WorkbenchSpec, awake_computers, live_computers};

/// The node with a role of its own: the breaker, the monitor or the coordinator.
const FIRST_COMPUTER: NodeId = NodeId::new(COMPUTER_PREFIX, 1);

/// Maximum length of a program's error message in a headline, in characters.
pub const MESSAGE_CHARS_MAX: usize = 120;

impl WorkbenchSpec {
    pub(crate) fn headline_claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        if world.now() == Time::ZERO && world.nodes().count() < world.roster().ids().len() {
            return Vec::new();
        }

        let stopped = live_computers(world).find_map(|(node, computer)| {
            let error = computer.error()?;
            let message = truncate_text(&error.message, MESSAGE_CHARS_MAX);
            Some(claim!(program_stopped, node, line = error.line()?, message))
        });

        let failed = self.invariant_failure().map(|message| claim!(invariant_failed, message));
        [self.class_claim(world, requests), stopped, failed].into_iter().flatten().collect()
    }

    fn class_claim(&self, world: &World<Node>, requests: &RequestLog) -> Option<Claim> {
        let is_served = requests.serves_everybody(world.now());
        let if_served = |claim: Claim| is_served.then_some(claim);

        match world.config().class {
            _ if self.election().is_some_and(|it| it.hides_leader(world)) => {
                Some(claim!(leader_not_shown))
            }
            ProgramClass::Bully | ProgramClass::Raft => Some(election_claim(world)),
            ProgramClass::Breaker => breaker_claim(world).or_else(|| if_served(claim!(ordering))),
            ProgramClass::Retry => if_served(claim!(ordering)),
            ProgramClass::Heartbeat => self.monitor_claim(world),
            ProgramClass::Broadcast => if_served(claim!(broadcasting)),
            // While clients are served, the spec's error says the same and names the participant.
            ProgramClass::Commit
                if requests.service().failed && !self.workload()?.is_settled(world) =>
            {
                Some(claim!(participant_blocked))
            }
            ProgramClass::Commit => if_served(claim!(committing)),
            ProgramClass::Store => if_served(claim!(storing)),
            ProgramClass::Custom => {
                let computers = world.roster().all(COMPUTER_PREFIX).len();
                (running(world).count() == computers).then(|| claim!(running))
            }
        }
    }

    fn monitor_claim(&self, world: &World<Node>) -> Option<Claim> {
        running(world).find(|(node, _)| *node == FIRST_COMPUTER)?;
        let workers = self.considered_dead();
        if workers.is_empty() {
            (world.roster().ids().len() > 1).then(|| claim!(watching))
        } else {
            Some(claim!(considered_dead, workers))
        }
    }

    pub(crate) fn considered_dead(&self) -> Vec<NodeId> {
        self.monitor().iter().flat_map(|it| &it.considered_dead).copied().collect()
    }

    pub(crate) fn invariant_failure(&self) -> Option<String> {
        Some(truncate_text(&self.invariants.failure.as_ref()?.to_string(), MESSAGE_CHARS_MAX))
    }
}

fn election_claim(world: &World<Node>) -> Claim {
    let leads = |node, it: &Computer| it.is_running() && it.reported_state.leader == Some(node);
    let leaders: Vec<NodeId> =
        running(world).filter(|(node, it)| leads(*node, it)).map(|(node, _)| node).collect();
    let mut stopped_leaders = world.nodes().filter_map(|(id, condition, node)| {
        (condition != Condition::Up && leads(id, node.computer()?)).then_some(id)
    });
    let is_followed = |leader: &NodeId| {
        running(world).next().is_some()
            && running(world).all(|(_, it)| it.reported_state.leader == Some(*leader))
    };

    let reaches_all = |leader: NodeId| {
        running(world)
            .all(|(id, _)| id == leader || (world.reaches(leader, id) && world.reaches(id, leader)))
    };
    let has_follower = |leader| {
        running(world).any(|(id, it)| id != leader && it.reported_state.leader == Some(leader))
    };
    let is_alone = |leader| {
        running(world).all(|(id, _)| id == leader || world.is_cut(leader, id))
            && !has_follower(leader)
    };

    // In a bully election, a lower leader was only a rival.
    let can_succeed = |leader: NodeId, former: NodeId| {
        world.config().class != ProgramClass::Bully || former > leader
    };
    match leaders[..] {
        [] => match stopped_leaders.find(is_followed) {
            Some(former) if world.node(former).is_none() => {
                if running(world).all(|(_, it)| lacks_leader_timeout(it.source())) {
                    claim!(timeout_removed, former, line = leader_timeout_line())
                } else {
                    claim!(leader_down, former)
                }
            }
            Some(former) => claim!(leader_paused, former),
            None => match running(world).filter(|(id, _)| has_follower(*id)).last() {
                Some((node, _)) => claim!(followed_without_leading, node),
                None => claim!(no_leader),
            },
        },
        [leader] if !is_followed(&leader) => {
            if has_follower(leader) {
                claim!(leader_not_followed, leader)
            } else {
                claim!(leader_without_followers, leader)
            }
        }
        // A cut is more important news than the new leader, and its general headline outranks `leader`.
        [leader]
            if stopped_leaders.any(|former| can_succeed(leader, former)) && reaches_all(leader) =>
        {
            claim!(new_leader, leader)
        }
        [leader] => claim!(leader, leader),
        [.., highest] if world.config().class == ProgramClass::Bully && is_alone(highest) => {
            claim!(lone_highest_leader, leaders, highest)
        }
        _ => claim!(split_brain, leaders),
    }
}

fn breaker_claim(world: &World<Node>) -> Option<Claim> {
    let (_, breaker) = running(world).next()?;
    match breaker.reported_state.breaker_state()? {
        BreakerState::Open => Some(claim!(breaker_open)),
        BreakerState::HalfOpen => Some(claim!(breaker_half_open)),
        BreakerState::Closed => {
            let is_failing = world.condition(PAYMENT_SERVICE) == Some(Condition::Up)
                && world.node(PAYMENT_SERVICE).is_some_and(Node::has_active_fault);
            is_failing.then(|| claim!(breaker_still_closed))
        }
    }
}

/// Returns the nodes that are up, and whose program has not ended.
fn running(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Computer)> {
    awake_computers(world).filter(|(_, it)| it.is_running())
}
