//! The picture: three groups of users reach their services through the gateway's threads, with walls between them.

mod actions;
mod dependency;
mod gateway;
pub mod headlines;

pub use actions::suggested_actions;

use faultline_kit::path::{PathNode, carries_answers, carries_calls};
use faultline_picture::requests::{CLIENT, Call, Passage, Pool, Server, Traffic, Users};
use faultline_picture::{Look, Rect, Sheet, StagedRequest, Subject, xywh};
use faultline_sim::requests::WINDOW;
use faultline_sim::{NodeId, RequestLog, Time, World, tr};

use crate::LAB;
use crate::protocol::config::{DEPENDENCIES, Isolation};
use crate::protocol::gate::{Bulkheads, DEPENDENCY_NAMES, GATEWAY};
use crate::spec::outcomes::RecentOutcomes;
use headlines::{chain, held_up_requests, waiting_requests, was_gateway_unreachable};

type PathWorld = World<PathNode<Bulkheads>>;

/// Maximum number of dots in a queue.
const DOTS_MAX: u64 = 30;

#[derive(PartialEq)]
pub struct Facts {
    /// The traffic between the users and the gateway.
    pub door: Passage,
    gateway: Server,
    /// Whether users still miss answers because the gateway was unreachable.
    was_unreachable: bool,
    walls: Isolation,
    /// One shared pool, or the threads or permits of each dependency.
    pub pools: Vec<Pool>,
    pub dependencies: [Dependency; DEPENDENCIES],
}

/// A chain of services, and its users.
#[derive(PartialEq)]
pub struct Dependency {
    name: &'static str,
    pub users: Users,
    /// Whether the last second has a served request, even one that says nothing about the present.
    was_served: bool,
    was_rejected: bool,
    is_reachable: bool,
    /// Whether users miss answers to requests that are neither in the gateway nor on the network.
    pub has_lost_requests: bool,
    /// Whether requests reach the gateway, but its answers cannot return.
    loses_answers: bool,
    /// Whether requests cannot reach the gateway.
    loses_requests: bool,
    /// Whether the service's own late answers, sent or not, account for all failures.
    has_only_timeouts: bool,
    services: Vec<Server>,
    /// The traffic between the gateway and the first service.
    pub calls: Passage,
    /// Number of calls that the first service works on, or that wait for it.
    pub unfinished: u64,
}

impl Facts {
    pub fn of(
        world: &PathWorld,
        requests: &RequestLog,
        traffic: &Traffic,
        recent: &RecentOutcomes,
        rejected_at: [Option<Time>; DEPENDENCIES],
    ) -> Facts {
        let pools = pools(world);
        let waiting = waiting_requests(world);
        let everybody = Users::of(world, requests, false);
        let travelling = world
            .flights()
            .filter(|(it, _)| it.from == CLIENT || it.to == CLIENT)
            .filter(|(it, _)| !world.is_cut(it.from, it.to) && world.node(it.to).is_some())
            .count() as u64;

        let held_up = held_up_requests(world, requests);
        let door = traffic.passage(world, &[CLIENT, GATEWAY]);
        let dependency = |index: usize| {
            let path: Vec<NodeId> =
                [CLIENT, GATEWAY].into_iter().chain(chain(world, index)).collect();
            let pool = &pools[index.min(pools.len() - 1)];
            let own = |calls: &[Call]| {
                calls.iter().filter(|it| usize::from(it.class) == index && !it.is_abandoned).count()
                    as u64
            };
            let (good, bad) = recent.last_second(world.now(), index);
            // Behind stuck threads, a wait is certain before it is long.
            let stuck = if pool.is_stuck() { own(&pool.queued) } else { 0 };
            let stuck = stuck + if stuck > 0 { own(&pool.running) } else { 0 };

            let mut users = everybody;
            users.get_answers = carries_calls(world, &path) && carries_answers(world, &path);
            users.served = good.min(everybody.served);
            users.failed = if everybody.failed > 0 { bad } else { 0 };
            users.waiting = waiting[index].max(held_up[index]).max(stuck);

            let calls = traffic.passage(world, &path[..3]);
            let work = Pool::of(world, path[2], 0, DOTS_MAX);
            let was_rejected = rejected_at[index].is_some_and(|at| world.now().since(at) < WINDOW);
            let has_errors = was_rejected || calls.errors + calls.rejections > 0;
            let overdue = calls.late_answers + work.wasted() + work.abandoned();
            let counts_losses = users.served.min(users.failed) > 0
                && !has_errors
                && overdue == 0
                && was_gateway_unreachable(world);

            Dependency {
                name: DEPENDENCY_NAMES[index],
                users,
                was_served: good > 0,
                was_rejected,
                is_reachable: carries_calls(world, &path[..3]),
                has_lost_requests: counts_losses
                    || waiting[index] > own(&pool.queued) + own(&pool.running) + travelling,
                services: path[2..].iter().map(|id| Server::of(world, &LAB, *id)).collect(),
                calls,
                has_only_timeouts: users.failed > 0
                    && (users.failed == calls.late_answers
                        || users.failed <= overdue && !has_errors)
                    && world.is_prompt(GATEWAY)
                    && !was_gateway_unreachable(world),
                unfinished: work.busy() + work.waiting(),
                loses_requests: door.loses_calls,
                loses_answers: world.reaches(CLIENT, GATEWAY) && world.is_cut(GATEWAY, CLIENT),
            }
        };

        let dependencies: [Dependency; DEPENDENCIES] = std::array::from_fn(dependency);

        let gateway = Server::of(world, &LAB, GATEWAY);
        let was_unreachable = was_gateway_unreachable(world)
            && dependencies.iter().all(|it| it.users.failed + it.users.waiting > 0);
        Facts { door, gateway, was_unreachable, walls: world.config().walls, pools, dependencies }
    }
}

fn pools(world: &PathWorld) -> Vec<Pool> {
    let pool = |index| Pool::of(world, GATEWAY, index, DOTS_MAX);
    let permits = |(permits, class): (u32, u8)| {
        let mut pool = pool(0);
        let permits = u64::from(permits);
        pool.running.retain(|call| call.class == class);
        pool.queued.retain(|call| call.class == class);
        (pool.threads, pool.lost) = if pool.threads == 0 { (0, permits) } else { (permits, 0) };
        pool
    };

    match world.config().walls {
        Isolation::Shared => vec![pool(0)],
        Isolation::Pools => (0..DEPENDENCIES).map(pool).collect(),
        Isolation::Semaphores => {
            world.config().pool_sizes().into_iter().zip(0..).map(permits).collect()
        }
    }
}

struct Areas {
    users: Rect,
    gateway: Rect,
    pools: Rect,
    services: Rect,
}

const WIDE: Areas = Areas {
    users: xywh(4.0, 76.0, 216.0, 444.0),
    gateway: xywh(356.0, 4.0, 660.0, 526.0),
    pools: xywh(366.0, 76.0, 640.0, 444.0),
    services: xywh(1116.0, 76.0, 256.0, 444.0),
};
const COMPACT: Areas = Areas {
    users: xywh(4.0, 52.0, 118.0, 256.0),
    gateway: xywh(164.0, 4.0, 316.0, 310.0),
    pools: xywh(170.0, 52.0, 304.0, 256.0),
    services: xywh(516.0, 52.0, 120.0, 256.0),
};
const UPRIGHT: Areas = Areas {
    users: xywh(4.0, 4.0, 350.0, 78.0),
    gateway: xywh(4.0, 108.0, 350.0, 228.0),
    pools: xywh(8.0, 156.0, 342.0, 175.0),
    services: xywh(4.0, 360.0, 350.0, 80.0),
};

/// Returns the row of a dependency, or its column on a phone.
fn third(sheet: &Sheet, area: Rect, index: usize) -> Rect {
    let grid = if sheet.is_upright() { (DEPENDENCIES, 1) } else { (1, DEPENDENCIES) };
    area.cell(index, grid, sheet.pick(22.0, 10.0, 7.0))
}

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(WIDE, COMPACT, UPRIGHT);
        for (index, dependency) in self.dependencies.iter().enumerate() {
            self.draw_entrance(sheet, &areas, index);
            dependency.draw_services(sheet, third(sheet, areas.services, index), areas.gateway);
        }

        sheet.node(CLIENT, areas.users, |sheet| {
            for (index, dependency) in self.dependencies.iter().enumerate() {
                let area = third(sheet, areas.users, index);
                sheet.part(&["outcomes"], area, |sheet| dependency.draw_users(sheet, area));
            }
        });
        self.draw_gateway(sheet, &areas);
    }

    fn table(&self) -> Vec<(String, String)> {
        let mut rows = vec![self.gateway.row()];
        for (dependency, pool) in self.dependencies.iter().zip(self.pools.iter().cycle()) {
            let name = dependency.name;
            rows.push((tr!("Users of {name}"), dependency.outcome().0));
            rows.push((tr!("Threads for {name}"), self.pool_label(pool, pool.threads_label()).0));
            rows.extend(dependency.services.iter().map(Server::row));
        }
        rows
    }

    fn requests(&self) -> Vec<(StagedRequest, Look)> {
        self.pools.iter().flat_map(Pool::requests).collect()
    }
}
