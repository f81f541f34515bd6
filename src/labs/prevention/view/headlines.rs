//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, RequestLog, Span, World, claim};

use crate::protocol::change::{Change, FeatureFlag, ReleaseBarrier};
use crate::protocol::node::{Node, RELEASE_SERVICE, ROUTER, SERVERS, USERS};
use crate::protocol::release::RolloutPhase;
use crate::spec::{release_service, router, server};

/// How long the headline reports that a change was stopped.
const STOP_NOTICE_DURATION: Span = Span::from_secs(30);

pub fn claim(
    world: &World<Node>,
    requests: &RequestLog,
    has_mostly_timeouts: bool,
) -> Option<Claim> {
    let release = release_service(world)?;
    let config = world.config();
    let plan = &release.rollout;
    let shares = router(world)?.traffic_split.percent_per_server();
    let is_connected = |node| world.reaches(ROUTER, node) && world.reaches(node, ROUTER);
    let follows_plan = |index: usize| {
        let build = server(world, SERVERS[index]).map(|server| server.build);
        shares[index] == 0 || is_connected(SERVERS[index]) && build == Some(plan.builds[index])
    };

    let is_waiting = requests.waiting(world.now()) > 0 && !requests.service().failed;
    if is_waiting
        || ![USERS, RELEASE_SERVICE].into_iter().all(is_connected)
        || !(0..2).all(follows_plan)
    {
        return None;
    }

    let build = plan.new_build();
    let share = shares[plan.new_server_index()];
    let version = build.version;
    let counts = release.new_counts;
    let is_bad = build.failure_percent(config, config.rate * share / 100) > 0;

    let is_recent =
        world.clock(RELEASE_SERVICE)?.since(plan.phase_started_at) < STOP_NOTICE_DURATION;
    Some(match (plan.phase, share) {
        (RolloutPhase::Validating, _) if config.validation => claim!(validating, version),
        (RolloutPhase::Reviewing, _) if config.review => claim!(reviewing, version),
        (RolloutPhase::Stopped(ReleaseBarrier::Validation), 0) if is_recent => {
            claim!(stopped_by_validation, version)
        }
        (RolloutPhase::Stopped(ReleaseBarrier::Review), 0) if is_recent => {
            claim!(stopped_by_review, version)
        }
        (RolloutPhase::Stopped(ReleaseBarrier::Canary), 0) if is_recent => {
            claim!(stopped_by_gate, version)
        }
        (RolloutPhase::RollingBack(ReleaseBarrier::Canary), 1..100)
            if build.change == Change::Bug
                && config.validation
                && config.review
                && !has_mostly_timeouts =>
        {
            claim!(gate_catches_bug, users = share)
        }
        (RolloutPhase::RollingBack(ReleaseBarrier::Canary), ..100) => claim!(gate_decides, version),
        (RolloutPhase::Redeploying, 1..) => claim!(redeploying, version),
        (RolloutPhase::Canary | RolloutPhase::Released, 1..) if build.flag == FeatureFlag::Off => {
            claim!(flag_off, version)
        }
        (RolloutPhase::Canary, 1..100)
            if build.change == Change::LoadBug && config.damage > 0 && !is_bad =>
        {
            claim!(canary_misses_bug, version)
        }
        (RolloutPhase::Canary, 1..100)
            if counts.failed > 0 && counts.total < config.samples && !has_mostly_timeouts =>
        {
            claim!(too_early_to_tell, version, needed = config.samples)
        }
        (RolloutPhase::Canary, 1..100) if is_bad && counts.failed > 0 && !has_mostly_timeouts => {
            claim!(canary_fails, version)
        }
        (RolloutPhase::Canary, 1..100) => claim!(canary, version),
        (RolloutPhase::Released, 100)
            if is_bad && (release.is_alarm_raised || requests.service().failed) =>
        {
            claim!(fails_after_release, version)
        }
        (_, 0 | 100)
            if requests.serves_everybody(world.now())
                && world.ledger().faults().all(|it| !it.present) =>
        {
            claim!(steady, version = plan.builds[usize::from(shares[1] == 100)].version)
        }
        _ => return None,
    })
}
