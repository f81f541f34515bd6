//! The picture: people queue for the service's threads, between the load on one side and the goodput on the other.

mod actions;
pub mod headlines;
mod queue;
mod rates;
mod service;

pub use actions::suggested_actions;

use faultline_kit::path::flow::Counts;
use faultline_kit::path::{Arrivals, PathNode, Work, carries_answers, carries_calls, stage};
use faultline_picture::requests::{CLIENT, Passage, Pool, Server, Traffic, Users};
use faultline_picture::{Look, Rect, Sheet, StagedRequest, Subject, xywh};
use faultline_sim::requests::WINDOW;
use faultline_sim::{Input, RequestLog, Span, Time, World, tr};

use crate::LAB;
use crate::protocol::config::SheddingPolicy;
use crate::protocol::shedder::{SERVICE, Shedder};
use crate::spec::capacity;
use headlines::accepts_every_call;

type ShedWorld = World<PathNode<Shedder>>;

/// Maximum number of people in the queue.
const PEOPLE_MAX: u64 = 200;

#[derive(PartialEq)]
pub struct Facts {
    pub users: Users,
    /// Number of requests in the last second, including those that the client has held back.
    pub load: u64,
    /// The traffic between the users and the first service.
    pub door: Passage,
    /// Whether the counts of the last second are lasting rates.
    is_steady: bool,
    /// Whether the client is slow, or has resumed in the last second.
    reads_old_answers: bool,
    services: Vec<Server>,
    /// The pool of the first service.
    pub pool: Pool,
    /// Maximum number of calls in the service, by its bound and its adaptive limit.
    admits: Option<u32>,
    /// Calls per second that healthy services can answer.
    capacity: u64,
    is_work_constant: bool,
    /// The time needed for all queued calls, or `None` while a service is stopped, cut off or working slowly.
    pub backlog: Option<Span>,
    is_working: bool,
    /// Whether the link from the users to the service is cut.
    is_cut: bool,
    patience: Span,
    /// `None` for the printed code, which has its own policy.
    policy: Option<SheddingPolicy>,
}

impl Facts {
    pub fn of(world: &ShedWorld, requests: &RequestLog, traffic: &Traffic, last: Counts) -> Facts {
        let config = world.config();
        let ids = world.roster().all(SERVICE.letter());
        let path = [&[CLIENT], ids].concat();
        let policy = (!config.is_printed()).then_some(config.policy);
        let services: Vec<Server> = ids.iter().map(|id| Server::of(world, &LAB, *id)).collect();
        let mut pool = Pool::of(world, SERVICE, 0, PEOPLE_MAX);

        pool.bound = policy.and(pool.bound);
        let limit =
            policy.and(world.node(SERVICE)).and_then(|it| it.mech.admission.limit.current());
        let mut waiting = pool.waiting();

        let mut threads = pool.threads;
        for usage in ids[1..].iter().map(|id| stage::pool_usage(world, *id, 0)) {
            waiting += usage.waiting;
            threads = threads.min(usage.threads);
        }

        let nodes = ids.iter().filter_map(|id| world.node(*id));
        let per_call = nodes.fold(config.work_time, |sum, node| sum + node.health.slow);
        let is_working = services.iter().all(Server::is_running) && carries_calls(world, ids);
        let is_idle = ids.len() == 1 && waiting == 0 && pool.busy() == 0;
        let users = Users::of(world, requests, carries_answers(world, &path));

        let mut door = traffic.passage(world, &path[..2]);
        // A slow service rejects calls after their wait, and not at the entrance.
        if accepts_every_call(world) || !world.is_prompt(SERVICE) {
            door.rejections = 0;
        }

        // Count the rejections that users have received, as the goodput does.
        let are_all_rejected = door.rejections > 0
            && last.bad == last.refused
            && config.throttle_multiplier().is_none();
        if world.is_sound() && users.failed > 0 && are_all_rejected {
            door.rejections = users.failed;
        }

        Facts {
            load: traffic.requests(world.now()),
            door,
            is_steady: config.arrivals == Arrivals::Constant
                && world.now() >= Time::ZERO + WINDOW
                && users.get_answers
                && world.is_sound(),
            reads_old_answers: users.is_client_slow
                || world
                    .ledger()
                    .faults_from(|it| *it == Input::Pause(CLIENT))
                    .any(|it| it.ended.is_some_and(|end| world.now().since(end) < WINDOW)),
            admits: pool.bound.map(|_| config.bound).into_iter().chain(limit).min(),
            capacity: capacity(world),
            is_working,
            is_cut: world.is_cut(CLIENT, SERVICE),
            backlog: (is_working && (is_idle || ids.iter().all(|id| world.is_prompt(*id))))
                .then(|| Span(waiting.saturating_mul(per_call.us()) / threads.max(1))),
            is_work_constant: config.work_kind == Work::Constant,
            patience: config.user_timeout,
            users,
            services,
            pool,
            policy,
        }
    }
}

struct Areas {
    load: Rect,
    card: Rect,
    queue: Rect,
    threads: Rect,
    wait: Rect,
    results: Rect,
    /// The further services of a chain.
    chain: Rect,
}

const WIDE: Areas = Areas {
    load: xywh(0.0, 4.0, 166.0, 86.0),
    card: xywh(170.0, 4.0, 1010.0, 528.0),
    queue: xywh(184.0, 90.0, 847.0, 300.0),
    threads: xywh(1050.0, 94.0, 114.0, 292.0),
    wait: xywh(194.0, 415.0, 962.0, 106.0),
    results: xywh(1220.0, 56.0, 152.0, 470.0),
    chain: xywh(1204.0, 212.0, 168.0, 130.0),
};
const COMPACT: Areas = Areas {
    load: xywh(4.0, 4.0, 112.0, 54.0),
    card: xywh(120.0, 4.0, 410.0, 310.0),
    queue: xywh(127.0, 58.0, 327.0, 180.0),
    threads: xywh(458.0, 60.0, 66.0, 176.0),
    wait: xywh(137.0, 246.0, 376.0, 62.0),
    results: xywh(540.0, 6.0, 96.0, 308.0),
    chain: xywh(548.0, 110.0, 80.0, 100.0),
};
const UPRIGHT: Areas = Areas {
    load: xywh(1.0, 1.0, 353.0, 28.0),
    card: xywh(1.0, 34.0, 353.0, 358.0),
    queue: xywh(12.0, 82.0, 332.0, 228.0),
    threads: xywh(9.0, 326.0, 156.0, 54.0),
    wait: xywh(174.0, 322.0, 172.0, 62.0),
    results: xywh(1.0, 400.0, 353.0, 42.0),
    chain: xywh(4.0, 368.0, 350.0, 26.0),
};

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let mut areas = sheet.pick(WIDE, COMPACT, UPRIGHT);
        if sheet.is_upright() && self.services.len() > 1 {
            let lift = areas.chain.height() + 14.0;
            areas.card.bottom -= lift;
            areas.queue.bottom -= lift;
            areas.threads = areas.threads.moved(0.0, -lift);
            areas.wait = areas.wait.moved(0.0, -lift);
        }

        self.draw_load(sheet, areas.load);
        self.draw_service(sheet, &areas);
        self.draw_chain(sheet, &areas);
        sheet.part(&["served", "rates"], areas.results, |sheet| {
            self.draw_results(sheet, areas.results)
        });
    }

    fn table(&self) -> Vec<(String, String)> {
        let rows = [
            (tr!("Users").into(), self.users.label().0),
            (tr!("Calls in the last second").into(), self.load.to_string()),
            (tr!("Queue").into(), self.pool.queue_label().0),
            (tr!("Busy threads").into(), self.pool.busy().to_string()),
        ];
        rows.into_iter().chain(self.services.iter().map(Server::row)).collect()
    }

    fn requests(&self) -> Vec<(StagedRequest, Look)> {
        self.pool.requests()
    }
}
