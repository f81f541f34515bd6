//! The observer of a run. Its invariants check the gate's decisions and that a rollback reaches every user.
//!
//! The request log counts only the failures that a bad version adds.

pub mod group_logs;
mod readings;

use std::collections::VecDeque;

use faultline_kit::Definition;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::{
    Audience, Belief, Broken, Claim, FieldType, FieldTypes, NodeId, Outcome, Phrase, Request,
    RequestLog, Span, Spec, World, phrase,
};

use crate::protocol::change::Change;
use crate::protocol::gate::{RequestCounts, describe_counts, fails_significantly_more};
use crate::protocol::message::Msg;
use crate::protocol::node::{Node, RELEASE_SERVICE, ROUTER, SERVERS, USERS, server_index};
use crate::protocol::release::{ReleaseService, RolloutPhase};
use crate::protocol::router::Router;
use crate::protocol::rules::Rule;
use crate::protocol::server::Server;
use crate::protocol::users::Users;
use crate::view::{self, headlines};
use group_logs::GroupLogs;
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition { name: "shares-add-up", means: "Every request goes to one of the two versions." },
    Definition {
        name: "gate-holds",
        means: "No gate passes a version that fails significantly more often.",
    },
    Definition {
        name: "enough-requests",
        means: "No gate passes a version that has had too few requests.",
    },
    Definition {
        name: "no-bad-luck",
        means: "No gate stops a version that does not fail significantly more often.",
    },
    Definition {
        name: "nobody-after-rollback",
        means: "After a rollback no user has the new version.",
    },
];

/// How long a user waits for an answer.
pub const REQUEST_TIMEOUT: Span = Span::from_secs(1);

/// Maximum number of answers that the observer stores. It is twice the number of answers that can be sent within
/// [`REQUEST_TIMEOUT`].
const MAX_REMEMBERED_ANSWERS: usize = 16;

/// Observer that checks the invariants and counts the harm done by bad versions.
#[derive(Clone)]
pub struct PreventionSpec {
    /// Number of requests that have failed with a bad version.
    pub failed_requests: u64,
    /// Number of changes that were rejected or rolled back.
    changes_stopped: u64,
    good_changes_stopped: u64,
    /// Recent answers as `(group, server, count)`, where `count` is the number of requests that failed only because the
    /// version is bad.
    excess_failures: VecDeque<(u64, NodeId, u64)>,
    group_logs: GroupLogs,
    /// Number of failures that the router has counted for the latest canary.
    canary_failures: u64,
    /// Number of those failures that were timeouts.
    canary_timeouts: u64,
}

impl Spec<Node> for PreventionSpec {
    const FIELD_TYPES: FieldTypes = &[
        ("flag", FieldType::Words(&["none", "on", "off"])),
        (
            "change",
            FieldType::Words(&[
                "none",
                "in validation",
                "in review",
                "being installed",
                "canary",
                "released",
                "being rolled back",
                "stopped",
            ]),
        ),
    ];

    fn new(_: &World<Node>) -> PreventionSpec {
        PreventionSpec {
            failed_requests: 0,
            changes_stopped: 0,
            good_changes_stopped: 0,
            excess_failures: VecDeque::new(),
            group_logs: GroupLogs::new(),
            canary_failures: 0,
            canary_timeouts: 0,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        for rule in world.fired() {
            match rule {
                Rule::Split => check_all_requests_forwarded(world)?,
                Rule::PassGate | Rule::FailGate => {
                    check_gate_decision(world, rule == Rule::PassGate)?
                }
                Rule::Answer => self.count_failed_requests(world),
                Rule::RolledBack | Rule::Reject => self.count_stopped_change(world),
                _ => {}
            }
        }

        let (Some(release), Some(router)) = (release_service(world), router(world)) else {
            return Ok(());
        };

        if release.rollout.phase == RolloutPhase::Canary {
            let failures = router.server_counts[release.rollout.new_server_index()].failed;
            if world.fired().any(|rule| rule == Rule::WriteOff) {
                self.canary_timeouts += failures.saturating_sub(self.canary_failures);
            }
            // The router counts from zero for each traffic split.
            self.canary_timeouts = self.canary_timeouts.min(failures);
            self.canary_failures = failures;
        }

        let percent = router.traffic_split.percent_per_server()[release.rollout.new_server_index()];
        if matches!(release.rollout.phase, RolloutPhase::Stopped(_)) && percent > 0 {
            let why = phrase!("{percent} % of the users still have the new version");
            return Err(Broken { invariant: "nobody-after-rollback", why });
        }
        Ok(())
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        failing_server(world).map(|_| phrase!("a faulty version is live"))
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        Audience::Crowd("requests, usual failures aside")
    }

    /// Background failures, which occur with any version, are within the service's specification and are not recorded.
    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        self.group_logs.advance(world.now());
        if world.last().node == Some(USERS) && users(world).is_none() {
            log.withdraw_all(0);
            self.group_logs.withdraw_all();
        }

        for (flight, msg) in world.last_sent() {
            match (*msg, server(world, flight.from)) {
                (Msg::Requests { group, first, count }, _) if flight.from == USERS => {
                    log.send(Request::new(group, REQUEST_TIMEOUT).count(count).gives_up());
                    self.group_logs.send(group, first, count, view::canary_size(world));
                }
                (Msg::Answers { group, .. }, Some(server)) => {
                    self.excess_failures.push_front((group, flight.from, server.excess_failures));
                    self.excess_failures.truncate(MAX_REMEMBERED_ANSWERS);
                }
                _ => {}
            }
        }

        let got_answers = world.fired().any(|rule| rule == Rule::GetAnswers);
        let answered =
            if got_answers { users(world).and_then(|users| users.last_answer) } else { None };
        let Some((group, from, counts @ RequestCounts { total: all, failed: bad })) = answered
        else {
            return;
        };

        let known = self.excess_failures.iter().find(|it| (it.0, it.1) == (group, from));
        let excess = known.map_or(0, |it| it.2).min(bad);
        log.answer_some(group, all - bad, Outcome::Correct);
        log.answer_some(group, excess, Outcome::Refused);
        log.withdraw_some(group, bad - excess);
        let is_new_version = server_index(from) != view::traffic_split(world).old_server_index;
        self.group_logs.answer(group, is_new_version, counts, excess);
    }

    /// A bad version is noticed by the end of a canary step at the latest.
    fn settle(&self, world: &World<Node>) -> Span {
        world.config().bake + Span::from_secs(5)
    }

    /// Compares the release service's assessment of the new version with the truth.
    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        let Some(release) = release_service(world).filter(|_| node == RELEASE_SERVICE) else {
            return Vec::new();
        };
        if !matches!(release.rollout.phase, RolloutPhase::Canary | RolloutPhase::Released) {
            return Vec::new();
        }

        let build = release.rollout.new_build();
        let believes =
            if release.is_alarm_raised { "it is worse" } else { "no worse, as far as measured" };
        vec![Belief {
            about: "the new version",
            believes: believes.into(),
            truth: if build.has_enabled_fault() { "it is worse" } else { "it is good" }.into(),
            right: build.has_enabled_fault() == release.is_alarm_raised,
            note: format!("it has {}", build.change.description()),
        }]
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        // The version in the canary does not explain why the other users fail, or why requests time out.
        let has_canary =
            release_service(world).is_some_and(|it| it.rollout.phase == RolloutPhase::Canary);
        let [canary, others] = self.group_logs.counts(requests, world.now());
        let has_timeouts = canary.failed > 0 && self.group_logs.has_timeouts()[0];
        if has_canary && (others.failed > 0 || has_timeouts) {
            return Vec::new();
        }
        headlines::claim(world, requests, self.has_mostly_timeouts()).into_iter().collect()
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::actions::suggested_actions(world) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        let recent = self.group_logs.counts(requests, world.now());
        Some(faultline_picture::drawing(view::Release::new(
            world,
            recent,
            // Until a bad version has failed a request, only lost or late answers count as failures.
            self.group_logs.has_timeouts().map(|it| it || self.failed_requests == 0),
            self.failed_requests,
            self.has_mostly_timeouts(),
        )))
    }
}

impl PreventionSpec {
    fn has_mostly_timeouts(&self) -> bool {
        2 * self.canary_timeouts > self.canary_failures
    }

    fn count_stopped_change(&mut self, world: &World<Node>) {
        let Some(plan) = release_service(world).map(|release| release.rollout) else { return };
        // A rejected change counts as stopped only once no user is sent to its server.
        if matches!(plan.phase, RolloutPhase::Stopped(_)) {
            self.changes_stopped += 1;
            self.good_changes_stopped += u64::from(plan.new_build().change == Change::Good);
        }
    }

    fn count_failed_requests(&mut self, world: &World<Node>) {
        for (_, msg) in world.last_sent() {
            if let Msg::Answers { server: node, count, .. } = msg
                && let Some(server) = server(world, *node)
                && server.build.failure_percent(world.config(), 4 * count.total) > 0
            {
                self.failed_requests += count.failed;
            }
        }
    }
}

/// Returns whether the recent failure rate is 5 percentage points above normal, allowing for random variation.
fn is_failure_rate_elevated(world: &World<Node>) -> bool {
    let RequestCounts { total: all, failed: bad } =
        users(world).map(Users::recent_counts).unwrap_or_default();
    let usual = all * world.config().noise / 100;
    // Even in a small sample, three extra failures can occur by chance.
    bad > usual + (all / 20).max(3) + 3 * usual.isqrt()
}

fn check_all_requests_forwarded(world: &World<Node>) -> Result<(), Broken> {
    let group = router(world).map_or(0, |router| router.last_group_size);
    let count = |msg: &Msg| match msg {
        Msg::Requests { count, .. } => *count,
        _ => 0,
    };

    let sent: u64 = world.last_sent().map(|(_, msg)| count(msg)).sum();
    if sent == group {
        Ok(())
    } else {
        let why = phrase!(
            [sent]
            "only {sent} of {group} requests were forwarded",
            "only {sent} of {group} requests were forwarded"
        );
        Err(Broken { invariant: "shares-add-up", why })
    }
}

fn check_gate_decision(world: &World<Node>, passed: bool) -> Result<(), Broken> {
    let (old, new) =
        release_service(world).map(|release| release.evaluated_counts).unwrap_or_default();
    let least = old.total.min(new.total);
    let needed = world.config().samples;
    let (invariant, why) = match (passed, fails_significantly_more(old, new)) {
        (true, false) if least < needed => (
            "enough-requests",
            phrase!(
                [needed]
                "a version has had only {least} of {needed} requests",
                "a version has had only {least} of {needed} requests"
            ),
        ),
        (true, true) => ("gate-holds", describe_counts(old, new)),
        (false, false) => ("no-bad-luck", describe_counts(old, new)),
        (true, false) | (false, true) => return Ok(()),
    };

    Err(Broken { invariant, why })
}

/// Returns the server whose build is currently making requests fail, if any.
fn failing_server(world: &World<Node>) -> Option<NodeId> {
    let shares = router(world)?.traffic_split.percent_per_server();
    SERVERS.into_iter().find(|node| {
        let per_second = world.config().rate * shares[server_index(*node)] / 100;
        server(world, *node)
            .is_some_and(|it| it.build.failure_percent(world.config(), per_second) > 0)
    })
}

pub fn server(world: &World<Node>, node: NodeId) -> Option<&Server> {
    match world.node(node)? {
        Node::Server(server) => Some(server),
        _ => None,
    }
}

fn users(world: &World<Node>) -> Option<&Users> {
    match world.node(USERS)? {
        Node::Users(users) => Some(users),
        _ => None,
    }
}

pub fn router(world: &World<Node>) -> Option<&Router> {
    match world.node(ROUTER)? {
        Node::Router(router) => Some(router),
        _ => None,
    }
}

pub fn release_service(world: &World<Node>) -> Option<&ReleaseService> {
    match world.node(RELEASE_SERVICE)? {
        Node::ReleaseService(release) => Some(release),
        _ => None,
    }
}
