//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{NodeId, World, readings};

use super::{
    PreventionSpec, failing_server, is_failure_rate_elevated, release_service, router, server,
    users,
};
use crate::protocol::change::{Change, FeatureFlag};
use crate::protocol::node::{Node, RELEASE_SERVICE, SERVERS, server_index};
use crate::protocol::release::RolloutPhase;

readings! {
    |spec: &PreventionSpec, world: &World<Node>|

    /// Requests do not fail noticeably more often than usual.
    goal "served" => users(world).is_some() && !is_failure_rate_elevated(world),
    /// All users have the new version.
    goal "everybody" => phase(world) == Some(RolloutPhase::Released),
    /// Some users have the new version, and the gate is comparing both versions.
    goal "canary" => phase(world) == Some(RolloutPhase::Canary),
    /// The last change was stopped, and no user has it.
    goal "stopped" => matches!(phase(world), Some(RolloutPhase::Stopped(_))),
    /// The new code is installed but turned off.
    goal "flag-off" => release_service(world).is_some_and(|it| it.rollout.new_build().flag == FeatureFlag::Off),
    /// So far, no request has failed with a bad version.
    goal "unhurt" => spec.failed_requests == 0,
    /// So far, fewer than 100 requests have failed with a bad version.
    goal "few-hurt" => spec.failed_requests < 100,

    /// The release service, unless it is down.
    selector "release" => release_service(world).map(|_| RELEASE_SERVICE),
    /// The server with a bad version that has users.
    selector "bad" => failing_server(world),

    /// The requests that have failed with a bad version.
    metric count "requests failed with a bad version" => spec.failed_requests,
    /// The changes that were rejected or rolled back.
    metric count "changes stopped" => spec.changes_stopped,
    /// The changes without a fault that were rejected or rolled back.
    metric count "sound changes stopped" => spec.good_changes_stopped,

    /// The servers that run this version.
    fact nodes "running"(version: u64) => running(version, world),
    /// The share of users that the router sends to this version, in percent.
    fact count "share"(version: u64) => {
        let shares = router(world)?.traffic_split.percent_per_server();
        running(version, world).map(|node| shares[server_index(node)]).sum::<u64>()
    },
    /// The number of the new version.
    fact count "new-version" => release_service(world)?.rollout.new_build().version,
    /// The script name of the new version's fault, or an empty text.
    fact text "new-fault" => {
        let change = release_service(world)?.rollout.new_build().change;
        Change::FAULTY_CHANGES.iter().find(|it| it.1 == change).map_or("", |it| it.0)
    },
    /// The requests that the gate has counted for the new version.
    fact count "new-requests" => release_service(world)?.new_counts.total,
    /// The failures that the gate has counted for the new version.
    fact count "new-failures" => release_service(world)?.new_counts.failed,
    /// Both validation and review are enabled.
    fact flag "has-both-checks" => world.config().validation && world.config().review,
    /// The requests that a version needs before the gate can pass it.
    fact count "requests-needed" => world.config().samples,
}

fn phase(world: &World<Node>) -> Option<RolloutPhase> {
    release_service(world).map(|release| release.rollout.phase)
}

fn running(version: u64, world: &World<Node>) -> impl Iterator<Item = NodeId> {
    SERVERS
        .into_iter()
        .filter(move |node| server(world, *node).is_some_and(|it| it.build.version == version))
}
