//! The lab's invariants, checked from outside the nodes.

mod checks;
mod error;
mod ground_truth;
mod readings;

use std::collections::VecDeque;

use faultline_kit::Definition;
use faultline_sim::panel::{Mark, Scale};
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Outcome, Panel,
    Phrase, Request, RequestLog, Span, Spec, Standing, Time, World,
};

use crate::protocol::message::{PageOutcome, Probe};
use crate::protocol::node::{BALANCER, CLIENT, Node};
use crate::protocol::restarts::RestartBackoff;
use crate::protocol::rules::Rule;
use crate::view;
use crate::view::headlines::{self, DatabaseOutage};
use checks::check_no_probes_after_failure;
use ground_truth::{
    can_answer_checks, detection_settings, is_database_available, server_problem,
    servers_out_of_rotation,
};

pub use ground_truth::ServerProblem;
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "floor-kept",
        means: "No server is taken out of rotation if fewer than the panic threshold would be left.",
    },
    Definition {
        name: "thresholds-kept",
        means: "A server's status changes only after the configured number of results in a row.",
    },
    Definition {
        name: "verdict-age",
        means: "While the checker is up, no result is older than one check interval and one timeout.",
    },
    Definition {
        name: "one-alert-a-change",
        means: "The operator gets one alert for each change of a server's status, and no others.",
    },
    Definition {
        name: "checks-are-flat",
        means: "A service that is checked by another one sends no further checks.",
    },
    Definition {
        name: "no-needless-checks",
        means: "When one check of a server has failed, no further checks are made in that round.",
    },
    Definition {
        name: "restarts-only-the-sick",
        means: "No server is restarted that was healthy and reachable, and had everything that its liveness \
                check needs.",
    },
    Definition {
        name: "starts-undisturbed",
        means: "A server that is starting is not restarted before its first answer, or before its startup period \
                is over.",
    },
    Definition {
        name: "restarts-wait",
        means: "There is a wait between two restarts of the same server, and it doubles each time.",
    },
    Definition {
        name: "suspects-the-dead",
        means: "While the checker is up, a server that cannot answer is marked as not live within the stated time, \
                and stays marked.",
    },
];

/// Length of the window over which the client's recent pages are counted.
const RECENT_WINDOW: Span = Span::from_secs(1);

/// Observes a run, and compares the balancer's verdicts with the truth.
#[derive(Clone)]
pub struct HealthSpec {
    servers: Vec<ServerHistory>,
    /// Number of servers in rotation after the balancer's last step.
    in_rotation_count: u64,
    /// Time since which the checker has run without interruption or a change of interval.
    checking_since: Time,
    check_interval: Span,
    /// Whether the checker was handling events without delay after the last step.
    was_checker_responsive: bool,
    /// The settings that determine the maximum detection time: the maximum age of a check result, and `down_after`.
    detection_bound_settings: (Span, u64),
    old_timers_expire_at: Time,
    recent_requests: VecDeque<Time>,
    recent_replies: VecDeque<(Time, PageOutcome)>,
    wrong_pages: u64,
    correct_pages: u64,
    pages_requested: u64,
    restart_count: u64,
    /// The value of `restart_count` when the database was last available.
    restarts_before_outage: u64,
    alert_count: u64,
    delivered_alert_count: u64,
    /// Length of the longest chain of cascading checks so far.
    max_cascade_depth: u64,
}

/// A server's true state, and the checker's results for it.
#[derive(Clone, Debug)]
struct ServerHistory {
    node: NodeId,
    /// For each probe, the last result and the number of times in a row that this result has occurred.
    result_streaks: [(bool, u64); 2],
    /// The latest results of each probe.
    recent_results: [view::RecentChecks; 2],
    /// Whether the server has restarted since the checker last considered it live.
    has_restarted: bool,
    /// Number of restart orders that the server has carried out.
    restarts: u64,
    /// The checker's two verdicts after the last step: whether the server is live, and whether the server is ready.
    verdicts: [bool; 2],
    /// Time of the last result.
    last_result_at: Time,
    /// Last time at which the server was unhealthy, unreachable, or missing a dependency of its liveness check.
    last_unhealthy_at: Time,
    /// Time since which the server has been unable to answer correctly, or `None` if it can answer.
    unresponsive_since: Option<Time>,
    /// Time, on the checker's clock, at which the server announced that it was starting. `None` once the server has
    /// sent another message.
    starting_since: Option<Time>,
    /// End of the startup grace period, during which missing answers need not count.
    startup_grace_until: Time,
    restart_backoff: Option<RestartBackoff>,
}

impl Spec<Node> for HealthSpec {
    const FIELD_TYPES: FieldTypes = &[
        ("process", FieldType::Words(&["starting", "server", "zombie", "hangs"])),
        ("last page", FieldType::Words(&["none", "right", "wrong", "failed"])),
        ("ended by", FieldType::Text),
    ];

    fn new(world: &World<Node>) -> HealthSpec {
        let history = |&node: &NodeId| ServerHistory {
            node,
            result_streaks: [(true, 0); 2],
            recent_results: Default::default(),
            has_restarted: false,
            restarts: 0,
            verdicts: [true; 2],
            last_result_at: Time::ZERO,
            last_unhealthy_at: Time::ZERO,
            unresponsive_since: None,
            starting_since: None,
            startup_grace_until: Time::ZERO,
            restart_backoff: None,
        };

        let servers: Vec<ServerHistory> = world.roster().all('s').iter().map(history).collect();
        HealthSpec {
            in_rotation_count: servers.len() as u64,
            servers,
            checking_since: Time::ZERO,
            check_interval: world.config().check,
            was_checker_responsive: true,
            detection_bound_settings: detection_settings(world),
            old_timers_expire_at: Time::ZERO,
            recent_requests: VecDeque::new(),
            recent_replies: VecDeque::new(),
            wrong_pages: 0,
            correct_pages: 0,
            pages_requested: 0,
            restart_count: 0,
            restarts_before_outage: 0,
            alert_count: 0,
            delivered_alert_count: 0,
            max_cascade_depth: 0,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.observe_ground_truth(world);
        self.observe_client(world);
        self.count_restarts(world);
        self.delivered_alert_count += u64::from(world.fired().any(|it| it == Rule::GetAlert));

        let asked = self.check_no_cascade(world).and(check_no_probes_after_failure(world));
        if world.last().node != Some(BALANCER) {
            return asked;
        }

        self.observe_server_startups(world);
        // Every invariant check also updates counters, so all checks must run even if an earlier check fails.
        let (turned, thresholds) = self.observe_verdicts(world);
        // If a step breaks several invariants, report the most serious one.
        asked
            .and(self.check_panic_threshold(world))
            .and(thresholds)
            .and(self.check_alerts(world, turned))
            .and(self.check_restarts(world))
            .and(self.check_verdict_age(world))
            .and(self.check_detection_time(world))
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        self.describe_error(world)
    }

    fn latent_error(&self, world: &World<Node>) -> Option<Phrase> {
        self.describe_unreachable_database(world)
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        Audience::Crowd("pages of the last second")
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        if world.last().node != Some(CLIENT) {
            return;
        }
        let Some(Node::Client(client)) = world.node(CLIENT) else { return log.withdraw_all(0) };

        // Allow twice the check timeout. The balancer gives up on a request after one check timeout, and its error
        // reply then needs time to reach the client.
        let timeout = world.config().check_timeout() + world.config().check_timeout();
        for rule in world.fired() {
            match (rule, client.last_reply) {
                (Rule::AskPage, _) => {
                    log.send(Request::new(client.last_request_number, timeout).gives_up())
                }
                (Rule::GetPage, Some((number, PageOutcome::Correct))) => {
                    log.answer(number, Outcome::Correct)
                }
                (Rule::GetPage, Some((number, PageOutcome::Wrong))) => {
                    log.answer(number, Outcome::Wrong)
                }
                (Rule::GetPage, Some((number, PageOutcome::Failed))) => {
                    log.answer(number, Outcome::Refused)
                }
                _ => {}
            }
        }
    }

    fn settle(&self, world: &World<Node>) -> Span {
        let config = world.config();
        Span(config.max_verdict_age().0 * config.down_after.max(config.up_after)) + RECENT_WINDOW
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        if node != BALANCER || world.node(node).is_none() {
            return Vec::new();
        }

        let belief = |history: &ServerHistory| {
            let [live, ready] = history.verdicts;
            let wrong = server_problem(world, history.node);
            Belief {
                about: static_server_name(history.node),
                believes: match (live, ready) {
                    (true, true) => "live, ready".into(),
                    (true, false) => "live, not ready".into(),
                    (false, _) => "not live".into(),
                },
                truth: wrong.map_or("works", ServerProblem::label).into(),
                right: live == wrong.is_none(),
                note: format!(
                    "last result {} ago",
                    format_ms(world.now().since(history.last_result_at))
                ),
            }
        };

        self.servers.iter().map(belief).collect()
    }

    /// Marks servers that are out of rotation.
    fn standing(&self, world: &World<Node>, node: NodeId) -> Option<Standing> {
        servers_out_of_rotation(world)?.contains(&node).then_some(Standing::Outside)
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage {
            acts: view::suggested_actions(
                world,
                &self.server_views(world),
                is_database_available(world),
            ),
        }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        let (correct, offered) = self.recent_page_counts();
        let errors = self.recent_replies.len() as u64 - correct;
        let traffic = view::Traffic::new(world, requests, offered, errors);
        let facts = view::Facts::new(
            world,
            self.server_views(world),
            traffic,
            is_database_available(world),
            self.delivered_alert_count,
        );

        Some(faultline_picture::drawing(facts))
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        let outage = (!is_database_available(world)).then_some(DatabaseOutage {
            has_restarted_servers: self.restart_count > self.restarts_before_outage,
        });
        headlines::claims(world, requests, &self.server_views(world), outage)
    }

    fn panels(&self, world: &World<Node>) -> Vec<Panel> {
        let all = self.servers.len() as u64;
        let inside = servers_out_of_rotation(world).map_or(0, |out| all - out.len() as u64);
        let floor = (world.config().floor * all).div_ceil(100);
        vec![
            Panel::Gauge {
                title: "In rotation",
                scale: Scale::whole("servers"),
                value: inside,
                max: all,
                marks: vec![Mark { name: "panic threshold", at: floor }],
            },
            self.status_panel(world),
        ]
    }
}

impl HealthSpec {
    /// Returns the number of correct pages in the last second, and the number of pages requested in that second.
    fn recent_page_counts(&self) -> (u64, u64) {
        let right =
            self.recent_replies.iter().filter(|(_, page)| *page == PageOutcome::Correct).count()
                as u64;
        (right, self.recent_requests.len() as u64)
    }

    fn server_views(&self, world: &World<Node>) -> Vec<view::ServerView> {
        let out = servers_out_of_rotation(world);
        let view = |history: &ServerHistory| view::ServerView {
            node: history.node,
            in_rotation: out.as_ref().is_some_and(|out| !out.contains(&history.node)),
            is_taken_out: out.as_ref().is_some_and(|out| out.contains(&history.node)),
            is_ejected: matches!(world.node(BALANCER), Some(Node::Balancer(it))
                if it.servers.iter().any(|it| it.node == history.node && it.ejected_until.is_some())),
            problem: server_problem(world, history.node).map(|problem| match problem {
                // A restart does not end a slowdown.
                ServerProblem::Starting if !world.is_prompt(history.node) => ServerProblem::Slow,
                other => other,
            }),
            verdicts: history.verdicts,
            has_restarted: history.has_restarted,
            restarts: history.restarts,
            recent_checks: match world.condition(BALANCER) {
                Some(Condition::Up) => history.recent_results,
                Some(Condition::Paused | Condition::Down) | None => Default::default(),
            },
        };

        self.servers.iter().map(view).collect()
    }

    /// Tracks when each server was unhealthy or unreachable, and whether the checker was running.
    fn observe_ground_truth(&mut self, world: &World<Node>) {
        let now = world.now();
        let last = world.last();
        let reliable = world.config().network.loss.0 == 0 && world.is_sound();
        let disturbed = last.happening == StepKind::Disturbed;
        let of_all = disturbed && matches!(last.node, None | Some(BALANCER));
        let was_prompt = world.is_prompt(BALANCER);

        if world.condition(BALANCER) == Some(Condition::Down) {
            for server in &mut self.servers {
                server.recent_results = Default::default();
            }
        }

        let before = std::mem::replace(&mut self.was_checker_responsive, was_prompt);
        if !was_prompt || !before || (last.node == Some(BALANCER) && disturbed) {
            self.checking_since = now;
        }

        let has_database = is_database_available(world);
        if has_database {
            self.restarts_before_outage = self.restart_count;
        }

        let lacks = world.config().deep_live && !has_database;
        let every = world.config().check;
        if std::mem::replace(&mut self.check_interval, every) != every {
            // The balancer picks up the new interval within one timeout.
            self.checking_since = now + world.config().check_timeout();
        }

        let bound_settings = detection_settings(world);
        let before = std::mem::replace(&mut self.detection_bound_settings, bound_settings);
        if before != bound_settings {
            self.old_timers_expire_at = self.old_timers_expire_at.max(now + before.0);
        }

        if last.node == Some(BALANCER) && last.happening == StepKind::Start {
            self.checking_since = now;
            for history in &mut self.servers {
                history.result_streaks = [(true, 0); 2];
                history.verdicts = [true; 2];
                history.starting_since = None;
                history.restart_backoff = None;
            }
            self.in_rotation_count = self.servers.len() as u64;
        }

        for history in &mut self.servers {
            history.unresponsive_since = if can_answer_checks(world, history.node) {
                None
            } else {
                history.unresponsive_since.or(Some(now))
            };

            let touched = last.node == Some(history.node) && disturbed;
            let problem = server_problem(world, history.node);
            history.has_restarted |= problem == Some(ServerProblem::Starting);
            history.has_restarted &= !history.verdicts[Probe::Liveness as usize];
            if problem.is_some() || lacks || !reliable || of_all || touched {
                history.last_unhealthy_at = now;
            }
        }
    }

    fn observe_client(&mut self, world: &World<Node>) {
        let now = world.now();
        let old = |at: &Time| now.since(*at) > RECENT_WINDOW;
        while self.recent_requests.front().is_some_and(old) {
            self.recent_requests.pop_front();
        }

        while self.recent_replies.front().is_some_and(|(at, _)| old(at)) {
            self.recent_replies.pop_front();
        }

        let Some(Node::Client(client)) =
            world.last().node.filter(|id| *id == CLIENT).and_then(|id| world.node(id))
        else {
            return;
        };

        if world.fired().any(|rule| rule == Rule::AskPage) {
            self.recent_requests.push_back(now);
            self.pages_requested += 1;
        }

        let got = world.fired().any(|rule| rule == Rule::GetPage);
        if let Some((_, page)) = client.last_reply
            && got
        {
            self.recent_replies.push_back((now, page));
            self.correct_pages += u64::from(page == PageOutcome::Correct);
            self.wrong_pages += u64::from(page == PageOutcome::Wrong);
        }
    }

    /// Returns a server whose liveness verdict is wrong, if any.
    fn misjudged_server(&self, world: &World<Node>) -> Option<NodeId> {
        let wrong = |history: &&ServerHistory| {
            history.verdicts[Probe::Liveness as usize]
                != server_problem(world, history.node).is_none()
        };
        self.servers.iter().find(wrong).map(|history| history.node)
    }

    /// Returns a table of each server's verdict, true state, result age and rotation status.
    fn status_panel(&self, world: &World<Node>) -> Panel {
        let out = servers_out_of_rotation(world).unwrap_or_default();
        let beliefs = self.beliefs(world, BALANCER);
        let rows = self.servers.iter().zip(beliefs).map(|(history, belief)| {
            let place = match (out.contains(&history.node), history.verdicts) {
                (true, _) => "out",
                (false, [true, true]) => "in",
                (false, _) => "in, by panic threshold",
            };
            let age = format_ms(world.now().since(history.last_result_at));
            vec![history.node.into(), belief.believes, belief.truth, age.into(), place.into()]
        });

        Panel::Table {
            title: "Status and reality",
            columns: vec!["server", "status", "reality", "age of result", "rotation"],
            rows: rows.collect(),
        }
    }
}

/// Formats a duration in whole milliseconds.
fn format_ms(span: Span) -> String {
    format!("{} ms", span.0 / 1_000)
}

/// Returns the server's name as the `&'static str` that `Belief` requires.
fn static_server_name(node: NodeId) -> &'static str {
    const NAMES: [&str; 10] = ["s1", "s2", "s3", "s4", "s5", "s6", "s7", "s8", "s9", "s10"];
    NAMES.get(usize::from(node.number()) - 1).copied().unwrap_or("another")
}
