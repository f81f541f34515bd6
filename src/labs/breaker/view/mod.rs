//! The picture: the breaker is a lever between the gateway's threads and the service, above the count that moves it.

mod actions;
mod evidence;
pub mod headlines;
mod lever;
mod nodes;
mod trials;

pub use actions::suggested_actions;
pub use evidence::Evidence;
pub use trials::Trials;

use faultline_kit::breaker::{Breaker, State};
use faultline_kit::path::{PathNode, carries_answers};
use faultline_picture::boxes::{self, Place};
use faultline_picture::requests::{CLIENT, Passage, Pool, Server, Traffic, Users};
use faultline_picture::{Look, Rect, Sheet, StagedRequest, Subject, Tone, xywh};
use faultline_sim::{RequestLog, Span, Time, World, tr};

use crate::LAB;
use crate::protocol::guard::{BreakerGuard, BreakerImpl, GATEWAY, SERVICE};
use crate::protocol::printed::StateKind;

type PathWorld = World<PathNode<BreakerGuard>>;

/// Maximum number of dots in the service's queue.
const DOTS_MAX: u64 = 40;

#[derive(PartialEq)]
pub struct Facts {
    pub users: Users,
    /// The traffic between the users and the gateway.
    pub door: Passage,
    /// The gateway's replies of the last second, newest first.
    replies: Vec<Look>,
    gateway: Server,
    gateway_pool: Pool,
    /// The traffic between the gateway and the first service.
    onward: Passage,
    is_link_cut: bool,
    is_way_back_cut: bool,
    closed_until: Time,
    services: Vec<Server>,
    /// The pool of the last service.
    service_pool: Pool,
    pub has_breaker: bool,
    /// `None` without a breaker, and while the gateway is down.
    pub state: Option<StateKind>,
    /// The time for which the breaker stays open, rounded up to tenths of a second. A slow gateway may take longer.
    open_for: Option<Span>,
    /// Number of trial calls. The printed code has no limit.
    permits: Option<u32>,
    /// The latest trial calls, which take the place of the evidence until the breaker closes.
    trials: Option<Trials>,
    pub evidence: Option<Evidence>,
    /// How long the gateway waits for a call. The printed code waits for ever.
    timeout: Option<Span>,
    /// How long the oldest call has held its gateway thread.
    longest_wait: Span,
}

impl Facts {
    pub fn of(
        world: &PathWorld,
        requests: &RequestLog,
        traffic: &Traffic,
        closed_until: Time,
        trials: Option<&Trials>,
    ) -> Facts {
        let config = world.config();
        let gateway = world.node(GATEWAY);
        let path = [&[CLIENT, GATEWAY], world.roster().all('s')].concat();
        let clock = world.clock(GATEWAY).unwrap_or_default();
        let breaker = gateway.map(|it| &it.mech.breaker);
        let users = Users::of(world, requests, carries_answers(world, &path));
        let mut door = traffic.passage(world, &path[..2]);

        door.returning.take_if(|(look, _)| *look == Look::Served && !users.get_answers);
        let state = gateway.and_then(|it| it.mech.state_kind());
        let gateway_pool = Pool::of(world, GATEWAY, 0, DOTS_MAX);
        let open_for = match breaker {
            Some(BreakerImpl::Corrected(Breaker {
                state: State::Open { since, wait }, ..
            })) => Some(Span((*since + *wait).since(clock).us().next_multiple_of(100_000))),
            _ => None,
        };

        let oldest = gateway.and_then(|it| it.jobs.values().find_map(|job| job.began));
        Facts {
            users,
            door,
            replies: traffic.replies(GATEWAY, CLIENT, world.now()).collect(),
            gateway: Server::of(world, &LAB, GATEWAY),
            gateway_pool,
            onward: traffic.passage(world, &path[..3]),
            is_link_cut: world.is_cut(GATEWAY, SERVICE) || world.is_cut(SERVICE, GATEWAY),
            is_way_back_cut: world.is_cut(GATEWAY, CLIENT),
            closed_until,
            services: path[2..].iter().map(|id| Server::of(world, &LAB, *id)).collect(),
            service_pool: Pool::of(world, path[path.len() - 1], 0, DOTS_MAX),
            has_breaker: config.on,
            state,
            open_for: open_for.filter(|it| *it == Span::ZERO || world.is_prompt(GATEWAY)),
            permits: (!config.is_printed()).then_some(config.permits),
            trials: state.and(trials).cloned(),
            evidence: breaker.and_then(|it| Evidence::of(it, &config.breaker_settings(), clock)),
            timeout: (!config.is_printed()).then_some(config.call_timeout),
            longest_wait: oldest.map_or(Span::ZERO, |began| clock.since(began)),
        }
    }
}

struct Areas {
    users: Rect,
    /// Calls arrive along the top edge, and replies return along the bottom edge.
    lanes: Rect,
    gateway: Rect,
    /// The wire runs along the bottom edge.
    lever: Rect,
    services: Rect,
    evidence: Rect,
    outlook: Option<Rect>,
}

const WIDE: Areas = Areas {
    users: xywh(4.0, 4.0, 270.0, 214.0),
    lanes: xywh(24.0, 282.0, 556.0, 54.0),
    gateway: xywh(310.0, 4.0, 340.0, 376.0),
    lever: xywh(650.0, 20.0, 390.0, 289.0),
    services: xywh(1040.0, 4.0, 332.0, 376.0),
    evidence: xywh(4.0, 410.0, 720.0, 120.0),
    outlook: Some(xywh(800.0, 410.0, 572.0, 120.0)),
};
const COMPACT: Areas = Areas {
    users: xywh(4.0, 4.0, 122.0, 116.0),
    lanes: xywh(15.0, 144.0, 285.0, 28.0),
    gateway: xywh(134.0, 4.0, 202.0, 196.0),
    lever: xywh(336.0, 8.0, 132.0, 150.0),
    services: xywh(468.0, 4.0, 168.0, 196.0),
    evidence: xywh(4.0, 222.0, 310.0, 90.0),
    outlook: Some(xywh(336.0, 222.0, 300.0, 90.0)),
};
const UPRIGHT: Areas = Areas {
    users: xywh(4.0, 4.0, 136.0, 98.0),
    lanes: xywh(15.0, 122.0, 300.0, 28.0),
    gateway: xywh(148.0, 4.0, 206.0, 170.0),
    lever: xywh(8.0, 198.0, 178.0, 134.0),
    services: xywh(186.0, 192.0, 168.0, 156.0),
    evidence: xywh(4.0, 356.0, 350.0, 86.0),
    outlook: None,
};

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let mut areas = sheet.pick(WIDE, COMPACT, UPRIGHT);
        if self.services.len() > 1 {
            // The badges of the lowest service reach below it.
            areas.evidence.top += sheet.pick(0.0, 0.0, 22.0);
        }

        let lever = Rect { bottom: areas.services.bottom, ..areas.lever };
        sheet.part(&["breaker"], lever, |sheet| self.draw_lever(sheet, &areas));
        self.draw_users(sheet, areas.users);
        self.draw_gateway(sheet, &areas);
        sheet.part(&["way"], areas.lanes.inset(-11.0), |sheet| self.draw_lanes(sheet, areas.lanes));
        self.draw_services(sheet, areas.services);

        if !self.has_breaker {
            let area = areas.evidence.union(&areas.outlook.unwrap_or(areas.evidence));
            return sheet.part(&["wait"], area, |sheet| self.draw_wait(sheet, area));
        }

        sheet.part(&["evidence", "judged"], areas.evidence, |sheet| {
            match (&self.trials, &self.evidence) {
                (Some(trials), _) => trials.draw(sheet, areas.evidence),
                (None, Some(evidence)) => evidence.draw(sheet, areas.evidence, self),
                (None, None) => {
                    sheet.panel(areas.evidence, Tone::Pending);
                    sheet.write(
                        areas.evidence,
                        Place::Centre,
                        &[boxes::note(tr!("The breaker counts no calls"), Tone::Quiet)],
                    );
                }
            }
        });

        if let Some(area) = areas.outlook {
            sheet.part(&["outlook"], area, |sheet| self.draw_outlook(sheet, area));
        }
    }

    fn table(&self) -> Vec<(String, String)> {
        let rows = [
            (tr!("Users").into(), self.users.label().0),
            self.gateway.row(),
            (tr!("Gateway threads").into(), self.gateway_pool.threads_label().0),
            (tr!("Breaker").into(), self.lever_caption().0.into()),
            (tr!("Service queue").into(), self.service_pool.queue_label().0),
        ];
        rows.into_iter().chain(self.services.iter().map(Server::row)).collect()
    }

    fn requests(&self) -> Vec<(StagedRequest, Look)> {
        // The gateway's queue is only counted.
        let mut gateway = self.gateway_pool.clone();
        gateway.queued.clear();
        [gateway.requests(), self.service_pool.requests()].concat()
    }
}
