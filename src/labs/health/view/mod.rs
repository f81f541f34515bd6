//! The picture: users, the balancer, a lever for each server, and the database that deep checks query.

mod actions;
mod areas;
mod balancer;
mod checks;
pub mod headlines;
mod servers;

use faultline_kit::detection::stage::has_backlog;
use faultline_kit::words::capitalized;
use faultline_picture::requests::Users;
use faultline_picture::{Look, Paint, Rect, Sheet, Subject, Tone, bold};
use faultline_sim::language::translate;
use faultline_sim::{Condition, NodeId, RequestLog, Service, Span, Time, World, tr, trn};

use crate::LAB;
use crate::protocol::node::{BALANCER, CLIENT, DATABASE, Node};
use crate::spec::ServerProblem;
use headlines::has_deep_checks;

pub use actions::suggested_actions;

/// The latest results of one of a server's checks, oldest first.
pub type RecentChecks = [Option<bool>; 6];

/// The state of one server, as the stage shows it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ServerView {
    pub node: NodeId,
    /// Whether the server is in rotation.
    pub in_rotation: bool,
    /// Whether the balancer has taken the server out. A crashed balancer neither uses nor takes out any server.
    pub is_taken_out: bool,
    /// Whether the balancer has ejected the server because its pages failed.
    pub is_ejected: bool,
    /// The server's problem, if it has one.
    pub problem: Option<ServerProblem>,
    /// Whether the balancer considers the server live and ready.
    pub verdicts: [bool; 2],
    /// Whether the server has restarted since the balancer last considered it live.
    pub has_restarted: bool,
    /// Number of times that the balancer has restarted the server.
    pub restarts: u64,
    /// The results of liveness and of readiness.
    pub recent_checks: [RecentChecks; 2],
}

#[derive(PartialEq)]
pub struct Facts {
    pub servers: Vec<ServerView>,
    pub traffic: Traffic,
    has_database: bool,
    pub is_database_slow: bool,
    /// Whether requests pile up at the balancer, which then forwards fewer than it gets.
    is_balancer_behind: bool,
    has_deep_checks: bool,
    /// Whether liveness and readiness are separate checks. The course's code has only one.
    has_two_checks: bool,
    /// Number of servers that the panic threshold keeps in rotation. The course's code has no threshold.
    floor: u64,
    alerts: u64,
}

/// The pages of the last second.
#[derive(PartialEq)]
pub struct Traffic {
    offered: u64,
    /// Number of failed or wrong pages that reached the client, unlike those that timed out.
    errors: u64,
    /// Whether the client has sent for a whole second, so that the counts are rates.
    pub has_full_window: bool,
    waiting: u32,
    service: Service,
    is_failure_fading: bool,
    is_arriving: bool,
    is_answering: bool,
    /// Whether a page has been served within the last few requests.
    is_serving: bool,
    /// Whether the balancer answers at once, over a network that loses nothing.
    is_reliable: bool,
}

impl Traffic {
    /// `offered` is the number of pages requested in the last second.
    pub fn new(world: &World<Node>, requests: &RequestLog, offered: u64, errors: u64) -> Traffic {
        // The window includes both of its ends, so it can count one request too many.
        let offered = offered.min(1_000_000_u64.div_ceil(world.config().request.us()));
        let service = requests.present_service();
        let users = Users::of(world, requests, true);
        let silence = Span(4 * world.config().request.us()).max(Span::from_ms(250));
        let is_serving =
            requests.last_served_at().is_some_and(|it| world.now().since(it) < silence);

        Traffic {
            offered: if world.condition(CLIENT) == Some(Condition::Up) { offered } else { 0 },
            errors,
            has_full_window: world.now().since(Time::ZERO) >= Span::from_secs(1)
                && (offered + 2) * world.config().request.us() >= 1_000_000,
            waiting: users.waiting as u32,
            service,
            is_failure_fading: requests.is_failure_fading(),
            is_arriving: !world.is_cut(CLIENT, BALANCER),
            // A slow client's pages fail by timing out, whatever the balancer answers.
            is_answering: world.reaches(CLIENT, BALANCER)
                && world.reaches(BALANCER, CLIENT)
                && (is_serving || world.is_prompt(CLIENT)),
            is_serving,
            is_reliable: world.is_prompt(BALANCER) && world.config().network.loss.0 == 0,
        }
    }

    fn served(&self) -> u32 {
        self.service.total.saturating_sub(self.service.failing)
    }
}

impl ServerView {
    fn state(&self) -> (String, Tone) {
        let count = self.restarts;
        match self.problem {
            None if self.has_restarted && count > 1 => {
                (trn!(count, "Restarted {count} time", "Restarted {count} times"), Tone::Doubt)
            }
            None if self.has_restarted => (tr!("Restarted").into(), Tone::Doubt),
            None if count > 0 => (
                trn!(count, "Works after {count} restart", "Works after {count} restarts"),
                Tone::Good,
            ),
            None => (tr!("Works").into(), Tone::Good),
            Some(problem) => (capitalized(translate(problem.label())), Tone::Bad),
        }
    }
}

impl Facts {
    pub fn new(
        world: &World<Node>,
        servers: Vec<ServerView>,
        traffic: Traffic,
        has_database: bool,
        alerts: u64,
    ) -> Facts {
        let is_balancer_behind = has_backlog(world, BALANCER, world.config().request);
        let floor = match world.node(BALANCER) {
            Some(Node::Balancer(_)) => (world.config().floor * servers.len() as u64).div_ceil(100),
            _ => 0,
        };

        Facts {
            servers,
            traffic,
            has_database,
            is_database_slow: has_database && !world.is_prompt(DATABASE),
            is_balancer_behind,
            has_deep_checks: has_deep_checks(world),
            has_two_checks: !world.config().is_printed(),
            floor,
            alerts,
        }
    }

    fn used_count(&self) -> u64 {
        self.servers.iter().filter(|it| it.in_rotation).count() as u64
    }

    /// Returns the rates of requests, served pages and failed pages. Each is zero as soon as it can no longer flow.
    pub fn flows(&self) -> [u64; 3] {
        let it = &self.traffic;
        let is_answering = it.is_answering && (it.is_serving || !self.is_balancer_behind);
        [
            (it.is_arriving, it.offered),
            (is_answering && it.is_serving && self.used_count() > 0, it.served().into()),
            (is_answering && !it.is_failure_fading, it.errors.min(it.service.failing.into())),
        ]
        .map(|(flows, rate)| if flows { rate } else { 0 })
    }

    /// Returns how pages fail. A request that the network loses is not rejected.
    pub fn failure_look(&self) -> Look {
        let rejects = self.traffic.is_reliable
            && self.traffic.is_answering
            && self.servers.iter().all(|it| it.is_taken_out);
        if rejects { Look::Rejected } else { Look::Failed }
    }
}

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(&areas::WIDE, &areas::COMPACT, &areas::UPRIGHT);
        servers::draw(sheet, self, areas);
        balancer::draw(sheet, self, areas);
    }

    fn table(&self) -> Vec<(String, String)> {
        let server = |it: &ServerView| {
            let state = it.state().0;
            (
                LAB.node_name(it.node),
                if it.is_taken_out { tr!("{state}. Taken out") } else { state },
            )
        };

        let database = (
            LAB.node_name(DATABASE),
            if !self.has_database {
                tr!("Unavailable")
            } else if self.is_database_slow {
                tr!("Slow")
            } else {
                tr!("Works")
            }
            .into(),
        );

        let users = (
            LAB.node_name(CLIENT),
            tr!(
                "{served} of {total} served",
                served = self.traffic.served(),
                total = self.traffic.service.total + self.traffic.waiting
            ),
        );

        [users, database].into_iter().chain(self.servers.iter().map(server)).collect()
    }
}

/// Returns the note of a node that is not running.
fn stopped_note(sheet: &Sheet, node: NodeId) -> Option<(&'static str, Tone)> {
    match sheet.condition(node) {
        Condition::Up => None,
        Condition::Paused => Some((tr!("Paused"), Tone::Bad)),
        Condition::Down => Some((tr!("Crashed"), Tone::Bad)),
    }
}

/// Draws a node that no page passes through.
fn draw_side_card(sheet: &mut Sheet, node: NodeId, card: Rect, note: &str) {
    sheet.node(node, card, |sheet| {
        sheet.card(card, Tone::Plain);
        let style =
            bold(sheet.pick(18.0, 13.0, 13.0), Paint::Ink).centred().wrap(card.width() - 8.0);
        sheet.caption(
            card.at(0.5, 0.42),
            &LAB.node_name(node),
            style,
            stopped_note(sheet, node).filter(|_| !note.is_empty()).unwrap_or((note, Tone::Quiet)),
        );
    });
}
