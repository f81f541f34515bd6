//! The facts of the picture: a new version travels along a road with three barriers, and reaches the canary before all
//! other users.

pub mod actions;
mod counts;
mod groups;
pub mod headlines;
mod road;

use faultline_picture::{Point, Rect, Sheet, Subject, Tone, xy, xywh};
use faultline_sim::language::translate;
use faultline_sim::{NodeId, Span, World, tr};

use crate::protocol::change::{Build, Change, ReleaseBarrier};
use crate::protocol::gate::RequestCounts;
use crate::protocol::node::{Durable, Node, RELEASE_SERVICE, ROUTER, SERVERS, USERS};
use crate::protocol::release::{Rollout, RolloutPhase};
use crate::protocol::router::TrafficSplit;
use crate::spec::{release_service, server};

/// Everything that the picture shows.
#[derive(PartialEq)]
pub struct Release {
    phase: RolloutPhase,
    build: Build,
    old_version: u64,
    /// Whether the new version causes no failures at its load, and was not stopped for any.
    is_harmless: bool,
    /// Whether a faulty change has been committed, but not released.
    pub has_unreleased_fault: bool,
    /// What keeps the running router from serving the users normally.
    pub router_trouble: Option<&'static str>,
    /// Whether validation and review are turned on.
    checks: [bool; 2],
    /// Whether the gate gets new counts from the router.
    pub gets_counts: bool,
    /// Number of users, out of 100, whom the router sends to the new version.
    new_users: u64,
    /// The canary, and everybody else.
    pub groups: [Group; 2],
    pub old_counts: RequestCounts,
    pub new_counts: RequestCounts,
    /// Number of requests per version that the gate needs to pass a version. It can stop one with fewer.
    sample_size: u64,
    /// The least time for which a version stays at one step of the canary.
    step_duration: Span,
    /// Number of requests that have failed with a bad version.
    failed_requests: u64,
    /// Whether most of the canary's failures were timeouts, which no change causes.
    has_mostly_timeouts: bool,
}

#[derive(PartialEq)]
pub struct Group {
    pub size: u64,
    /// Number of users who stand for the failing share of the group's requests.
    pub failing: u64,
    /// Whether nobody is served, so that the users without a cross are still waiting.
    pub is_outage: bool,
    /// The group's requests of the last second.
    pub recent: RequestCounts,
    /// Whether some of those timed out, which no version causes.
    has_timeouts: bool,
    /// Whether the group's requests reach a server, and its answers return.
    pub is_connected: bool,
    /// The version that these users have.
    pub version: u64,
    /// The server that is drawn with the group.
    server: NodeId,
    is_server_used: bool,
    is_server_cut_off: bool,
}

struct Areas {
    /// The start of a title's baseline, relative to its card.
    title: Point,
    service: Rect,
    /// The straight part of the road.
    road: Rect,
    /// The x coordinates of validation, review and the gate.
    barriers: [f64; 3],
    /// The x coordinate at which the canary's path leaves the road.
    fork: f64,
    router: Rect,
    groups: [Rect; 2],
    counts: Rect,
}

const WIDE: Areas = Areas {
    title: xy(24.0, 37.0),
    service: xywh(1.0, 4.0, 1374.0, 204.0),
    road: xywh(54.0, 128.0, 1246.0, 56.0),
    barriers: [98.0, 376.0, 837.0],
    fork: 630.0,
    router: xywh(250.0, 219.5, 340.0, 33.0),
    groups: [xywh(1.0, 268.0, 419.0, 264.0), xywh(956.0, 268.0, 419.0, 264.0)],
    counts: xywh(456.0, 268.0, 464.0, 264.0),
};

const COMPACT: Areas = Areas {
    title: xy(14.0, 21.0),
    service: xywh(4.0, 4.0, 632.0, 112.0),
    road: xywh(30.0, 76.0, 570.0, 32.0),
    barriers: [84.0, 210.0, 400.0],
    fork: 310.0,
    router: xywh(66.0, 123.0, 220.0, 26.0),
    groups: [xywh(4.0, 156.0, 182.0, 160.0), xywh(454.0, 156.0, 182.0, 160.0)],
    counts: xywh(194.0, 156.0, 252.0, 158.0),
};

const UPRIGHT: Areas = Areas {
    title: xy(14.0, 21.0),
    service: xywh(4.0, 4.0, 350.0, 112.0),
    road: xywh(28.0, 76.0, 304.0, 32.0),
    barriers: [70.0, 160.0, 280.0],
    fork: 212.0,
    router: xywh(40.0, 123.0, 156.0, 26.0),
    groups: [xywh(4.0, 156.0, 172.0, 136.0), xywh(182.0, 156.0, 172.0, 136.0)],
    counts: xywh(4.0, 298.0, 350.0, 142.0),
};

impl Release {
    pub fn new(
        world: &World<Node>,
        recent: [RequestCounts; 2],
        has_timeouts: [bool; 2],
        failed_requests: u64,
        has_mostly_timeouts: bool,
    ) -> Release {
        let plan = rollout(world);
        let config = world.config();
        let counts = release_service(world).map(|release| match plan.phase {
            RolloutPhase::Canary => (release.old_counts, release.new_counts),
            RolloutPhase::Released | RolloutPhase::Redeploying => {
                (plan.baseline, release.new_counts)
            }
            RolloutPhase::RollingBack(ReleaseBarrier::Canary)
            | RolloutPhase::Stopped(ReleaseBarrier::Canary) => release.evaluated_counts,
            _ => (release.old_counts, RequestCounts::default()),
        });

        let (old_counts, new_counts) = counts.unwrap_or_default();
        let mut groups = user_groups(world, recent, has_timeouts, &plan);
        let new_users = new_version_percent(world, &plan);
        let works = |it| is_connected_to_router(world, it) && world.is_prompt(it);

        // Timeouts that the canary's users had with the old server would be taken for the new version's.
        if (1..100).contains(&new_users)
            && failed_requests == 0
            && recent[0].failed < recent[0].total
            && world.is_prompt(ROUTER)
            && [USERS, SERVERS[plan.new_server_index()]].into_iter().all(works)
            && !works(SERVERS[plan.traffic_split.old_server_index])
        {
            groups[0].failing = 0;
            groups[0].has_timeouts = false;
        }

        let load = (config.rate * new_users).div_ceil(100);
        Release {
            phase: plan.phase,
            build: plan.new_build(),
            old_version: plan.builds[plan.traffic_split.old_server_index].version,
            has_unreleased_fault: plan.next_fault.is_some(),
            router_trouble: if world.is_cut(ROUTER, USERS) || world.is_cut(USERS, ROUTER) {
                Some(tr!("Link to users is cut"))
            } else {
                (!world.is_prompt(ROUTER)).then(|| tr!("Router is slow"))
            },
            checks: [config.validation, config.review],
            gets_counts: is_connected_to_router(world, RELEASE_SERVICE)
                && (world.reaches(USERS, ROUTER) || !world.is_prompt(ROUTER)),
            new_users,
            is_harmless: (load > 0 || failed_requests == 0)
                && plan.new_build().failure_percent(config, load) == 0,
            groups,
            old_counts,
            new_counts,
            sample_size: config.samples,
            step_duration: config.bake,
            failed_requests,
            has_mostly_timeouts,
        }
    }

    /// Returns the number of barriers that the version has passed, if it is on the road.
    fn passed(&self) -> Option<usize> {
        match self.phase {
            RolloutPhase::Validating => Some(0),
            RolloutPhase::Reviewing => Some(1),
            RolloutPhase::Installing | RolloutPhase::Canary => Some(2),
            RolloutPhase::Released | RolloutPhase::Redeploying => Some(3),
            _ => self.stopped_at(),
        }
    }

    /// Returns the index of the barrier that has stopped the version.
    fn stopped_at(&self) -> Option<usize> {
        let (RolloutPhase::RollingBack(by) | RolloutPhase::Stopped(by)) = self.phase else {
            return None;
        };
        (by != ReleaseBarrier::Operator).then_some(by as usize)
    }

    /// Returns the sample size, while the gate still lacks the requests to pass the version.
    pub fn awaited_sample(&self) -> Option<u64> {
        let is_short = self.old_counts.total.min(self.new_counts.total) < self.sample_size;
        (self.phase == RolloutPhase::Canary && is_short).then_some(self.sample_size)
    }

    fn tone(&self) -> Tone {
        if self.build.change == Change::Good { Tone::Special } else { Tone::Bad }
    }
}

impl Subject for Release {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(&WIDE, &COMPACT, &UPRIGHT);
        sheet.node(RELEASE_SERVICE, areas.service, |sheet| road::draw(sheet, areas, self));
        groups::draw(sheet, areas, self);
        sheet.part(&["ranges", "hurt"], areas.counts, |sheet| counts::draw(sheet, areas, self));
    }

    fn table(&self) -> Vec<(String, String)> {
        vec![
            (tr!("noun" => "Change").into(), translate(self.phase.label()).into()),
            (tr!("Users with the new version").into(), self.new_users.to_string()),
            (tr!("Failed requests of the new version").into(), self.new_counts.label().to_string()),
            (tr!("Failed requests of the old version").into(), self.old_counts.label().to_string()),
        ]
    }
}

/// Returns the state of the rollout, which remains on disk while the release service is down.
fn rollout(world: &World<Node>) -> Rollout {
    match (release_service(world), world.durable(RELEASE_SERVICE)) {
        (Some(release), _) => release.rollout,
        (None, Some(Durable::Rollout(plan))) => *plan,
        (None, _) => Rollout::default(),
    }
}

/// Returns the router's traffic split, which remains on disk while the router is down.
pub fn traffic_split(world: &World<Node>) -> TrafficSplit {
    match world.durable(ROUTER) {
        Some(Durable::TrafficSplit(split)) => *split,
        _ => TrafficSplit::default(),
    }
}

/// Returns the percentage of users who have the new version. The router may not have received the planned split yet.
fn new_version_percent(world: &World<Node>, plan: &Rollout) -> u64 {
    traffic_split(world).percent_per_server()[plan.new_server_index()]
}

fn is_connected_to_router(world: &World<Node>, node: NodeId) -> bool {
    world.reaches(ROUTER, node) && world.reaches(node, ROUTER)
}

/// Returns the number of users in the canary, or in the next one if all users have the same version.
pub fn canary_size(world: &World<Node>) -> u64 {
    match traffic_split(world).new_version_percent {
        percent @ 1..100 => percent,
        _ => world.config().next_canary_percent(0).unwrap_or(1),
    }
}

fn user_groups(
    world: &World<Node>,
    recent: [RequestCounts; 2],
    has_timeouts: [bool; 2],
    plan: &Rollout,
) -> [Group; 2] {
    let percent = new_version_percent(world, plan);
    let canary = canary_size(world);
    let sizes = [canary, 100 - canary];
    let own = [plan.new_server_index(), plan.traffic_split.old_server_index];
    let used = [own[usize::from(percent == 0)], own[usize::from(percent < 100)]];

    [0, 1].map(|group| {
        let RequestCounts { total, failed } = recent[group];
        let share = (sizes[group] * failed + total / 2) / total.max(1);

        // The share omits open requests, so the first timeouts would mark the whole canary.
        let users_max = (failed * 100).div_ceil(world.config().rate.clamp(1, 100));
        let is_connected =
            [USERS, SERVERS[used[group]]].into_iter().all(|it| is_connected_to_router(world, it));
        let is_outage = failed > 0 && recent[group..].iter().all(|it| it.failed == it.total);
        Group {
            size: sizes[group],
            failing: if is_outage && !has_timeouts[group] {
                share
            } else {
                share.max(1).min(users_max)
            },
            is_outage,
            recent: recent[group],
            has_timeouts: failed > 0 && has_timeouts[group],
            is_connected,
            version: server(world, SERVERS[used[group]])
                .map_or(plan.builds[used[group]], |it| it.build)
                .version,
            server: SERVERS[own[group]],
            is_server_cut_off: world.is_cut(ROUTER, SERVERS[own[group]])
                || world.is_cut(SERVERS[own[group]], ROUTER),
            is_server_used: used[group] == own[group],
        }
    })
}
