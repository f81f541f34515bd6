//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_kit::detection::stage::has_backlog;
use faultline_sim::world::StepKind;
use faultline_sim::{Claim, Condition, NodeId, RequestLog, World, claim};

use crate::protocol::host::{Host, ProcessState};
use crate::protocol::node::{CLIENT, Node, SUPERVISOR};
use crate::protocol::rules::Rule;
use crate::protocol::supervision::SupervisorActivity;
use crate::spec::obstacle::Obstacle;
use crate::spec::{SupervisorSpec, active_host, supervisor};

/// The process that the supervisor is restarting, or was restarting when it gave up.
#[derive(Clone, Copy, Debug)]
pub struct Restart {
    node: NodeId,
    /// Whether the process had really failed. Otherwise the supervisor merely did not hear from it in time.
    has_failed: bool,
    /// Whether an earlier attempt to restart it has not brought it up.
    is_retry: bool,
}

impl Restart {
    /// Returns the restart that is in progress after the last step, given the one before it.
    pub fn after_step(before: Option<Restart>, world: &World<Node>) -> Option<Restart> {
        if world.last().node != Some(SUPERVISOR) {
            return before;
        }

        let supervisor = supervisor(world)?;
        if world.last().happening == StepKind::Start {
            return None;
        }
        if world.fired().any(|rule| rule == Rule::Reset) {
            return None;
        }

        let is_down = |node| supervisor.children.iter().any(|it| it.node == node && !it.is_up);
        let before = before.filter(|it| is_down(it.node));
        match supervisor.activity {
            SupervisorActivity::BackingOff { failed_child, .. }
                if world.fired().any(|rule| rule == Rule::WaitBeforeRestart) =>
            {
                let node = supervisor.children[failed_child].node;
                let has_exited = world.fired().any(|rule| rule == Rule::ChildExited);
                let has_timed_out = world
                    .fired()
                    .any(|rule| matches!(rule, Rule::SuspectChild | Rule::NotReadyInTime));
                let has_failed = has_exited
                    || world.condition(node) == Some(Condition::Down)
                    || active_host(world, node).is_some_and(has_failed);
                let is_retry = before.is_some_and(|it| it.node == node);

                // The supervisor also restarts processes that it has stopped itself.
                (has_exited || has_timed_out).then_some(Restart { node, has_failed, is_retry })
            }
            SupervisorActivity::BackingOff { .. }
            | SupervisorActivity::Starting { .. }
            | SupervisorActivity::GivenUp { .. } => before,
            SupervisorActivity::Monitoring => None,
        }
    }
}

fn has_failed(host: &Host) -> bool {
    host.has_failed || host.process.is_some_and(|it| it.state == ProcessState::Hung)
}

pub fn claims(
    world: &World<Node>,
    requests: &RequestLog,
    restart: Option<Restart>,
    spec: &SupervisorSpec,
) -> Vec<Claim> {
    if !requests.service().failed && requests.waiting(world.now()) > 0 {
        return Vec::new();
    }

    let is_up = |node| world.condition(node) == Some(Condition::Up);
    let is_ready = |node| active_host(world, node).and_then(Host::ready_incarnation).is_some();
    let is_misconfigured = |node| active_host(world, node).is_some_and(|it| it.has_bad_config);
    let workers = world.roster().all('w');

    let mut claims = Vec::new();
    if is_up(CLIENT)
        && !requests.are_outcomes_outdated()
        && workers.iter().all(|it| is_ready(*it))
        && requests.serves_everybody(world.now())
    {
        // On a lossy network, the latest answers do not show that every request is served.
        let is_lossy = world.config().network.loss.0 > 0;
        claims.push(if is_lossy { claim!(all_ready) } else { claim!(all_serving) });
        let node = workers.iter().copied().find(|it| is_misconfigured(*it));
        claims.extend(node.map(|node| claim!(bad_configuration_dormant, node)));
    }

    claims.extend(ended_session(world));
    if !is_up(SUPERVISOR) {
        let has_exited = |it: &Host| it.has_failed && it.process.is_none() && !it.has_bad_config;
        // A supervisor could not bring back a machine that is down, or repair a configuration.
        let node =
            workers.iter().copied().find(|it| active_host(world, *it).is_some_and(has_exited));
        claims.extend(node.map(|node| claim!(unsupervised, node)));
        claims.extend(
            spec.has_given_up
                .then(|| reason_for_giving_up(spec, world).unwrap_or(claim!(gave_up_earlier))),
        );
    }

    let Some(supervisor) = supervisor(world) else { return claims };
    if !is_up(SUPERVISOR) {
        return claims;
    }

    claims.extend(match (supervisor.activity, restart) {
        (SupervisorActivity::GivenUp { acknowledged }, _) => reason_for_giving_up(spec, world)
            .or(Some(if acknowledged { claim!(operator_paged) } else { claim!(given_up) })),
        (_, None) => None,
        // A false alarm does not explain a real failure.
        (_, Some(Restart { has_failed: false, .. }))
            if is_behind(world) && ready_count(world) < workers.len() =>
        {
            Some(claim!(supervisor_behind))
        }
        (_, Some(Restart { node, has_failed: false, .. }))
            if is_behind(world) && is_ready(node) =>
        {
            Some(claim!(restarting_while_behind, node))
        }
        (_, Some(Restart { node, has_failed: false, .. })) => Some(claim!(restarting_silent, node)),
        (_, Some(Restart { node, .. })) if is_ready(node) => None,
        (_, Some(Restart { node, .. })) if is_up(node) && world.is_cut(SUPERVISOR, node) => {
            Some(claim!(orders_blocked, node))
        }
        (_, Some(Restart { node, is_retry: true, .. })) if is_misconfigured(node) => {
            Some(claim!(bad_configuration_retried, node))
        }
        (_, Some(Restart { node, is_retry: true, .. })) => Some(claim!(restart_failed, node)),
        (_, Some(Restart { node, .. })) => Some(claim!(restarting, node)),
    });
    claims
}

/// Returns whether heartbeats wait for the supervisor for longer than its timeout.
pub fn is_behind(world: &World<Node>) -> bool {
    has_backlog(world, SUPERVISOR, world.config().heartbeat_timeout())
}

pub fn ready_count(world: &World<Node>) -> usize {
    let workers = world.roster().all('w').iter();
    workers
        .filter(|it| active_host(world, **it).and_then(Host::ready_incarnation).is_some())
        .count()
}

/// Names the fault that used up the restarts, even if it has ended or others have followed.
fn reason_for_giving_up(spec: &SupervisorSpec, world: &World<Node>) -> Option<Claim> {
    let is_cut = |(_, it)| matches!(it, Obstacle::Cut | Obstacle::LostOrders);
    if spec.obstacles.was_isolated && spec.obstacles.decisive.is_none_or(is_cut) {
        return Some(claim!(isolated_given_up));
    }

    // The remaining headlines give the whole cause, but processes that were not stopped can fail by themselves.
    if spec.obstacles.was_isolated && ready_count(world) > 0 {
        return None;
    }
    let Some((node, obstacle)) = spec.obstacles.decisive else {
        let node = spec.obstacles.refused?;
        return Some(claim!(restarts_used_on_others, node, others = spec.obstacles.restarted()));
    };

    Some(match obstacle {
        Obstacle::BadConfig if spec.is_page_open => claim!(bad_configuration_escalated, node),
        Obstacle::BadConfig => claim!(bad_configuration_given_up, node),
        Obstacle::MachineDown => claim!(machine_down_given_up, node),
        Obstacle::Pause => claim!(pause_given_up, node),
        Obstacle::Cut => claim!(cut_given_up, node),
        Obstacle::LostOrders => claim!(lost_orders_given_up, node),
        Obstacle::Slowness if node == SUPERVISOR => claim!(slow_supervisor_given_up),
        Obstacle::Slowness => claim!(slowness_given_up, node),
    })
}

/// Reports a ready process whose session belongs to an earlier incarnation of its partner.
fn ended_session(world: &World<Node>) -> Option<Claim> {
    let workers = world.roster().all('w');
    workers.iter().enumerate().find_map(|(index, &node)| {
        let partner = workers[world.config().ties.session_partner_of(index, workers.len())?];
        let process =
            active_host(world, node)?.process.filter(|it| it.state == ProcessState::Ready)?;
        let current = active_host(world, partner)?.ready_incarnation()?;
        let has_ended = current > process.partner_incarnation && current > process.incarnation;
        has_ended.then(|| claim!(session_ended, node, partner))
    })
}
