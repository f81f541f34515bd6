//! The invariants, checked after each step of the balancer or a server.

use crate::protocol::message::{Msg, Probe};
use crate::protocol::node::{BALANCER, Node};
use crate::protocol::restarts::RestartBackoff;
use crate::protocol::rules::Rule;
use faultline_sim::world::StepKind;
use faultline_sim::{Broken, NodeId, Span, Time, World, phrase};

use super::ground_truth::{checker_verdicts, servers_out_of_rotation};
use super::{HealthSpec, ServerHistory};

impl HealthSpec {
    /// Records this step's check results. Returns the number of liveness and readiness statuses that changed, and an
    /// error if a status changed after fewer consecutive results than `down_after` or `up_after` requires.
    pub(super) fn observe_verdicts(&mut self, world: &World<Node>) -> (usize, Result<(), Broken>) {
        let now = world.now();
        let down = world.config().down_after;
        let up = world.config().up_after;
        let mut changed = 0;

        let mut broken = Ok(());
        for history in &mut self.servers {
            if was_excused_as_starting(world, history.node) {
                history.last_result_at = now;
            }

            for (probe, good) in last_check_results(world, history.node) {
                history.last_result_at = now;
                let recent = &mut history.recent_results[probe as usize];
                recent[0] = Some(good);
                recent.rotate_left(1);
                let run = &mut history.result_streaks[probe as usize];
                *run = if run.0 == good { (good, run.1 + 1) } else { (good, 1) };
            }

            let Some(verdicts) = checker_verdicts(world, history.node) else { continue };
            for (probe_index, verdict) in verdicts.into_iter().enumerate() {
                if std::mem::replace(&mut history.verdicts[probe_index], verdict) == verdict {
                    continue;
                }

                changed += 1;
                let needed = if verdict { up } else { down };
                let run = history.result_streaks[probe_index];
                if run.0 != verdict || run.1 < needed {
                    let why = phrase!(
                        [run.1]
                        "the status of {server} changed after {count} results in a row, and the threshold is {needed}",
                        "the status of {server} changed after {count} results in a row, and the threshold is {needed}",
                        server = history.node,
                        count = run.1
                    );
                    broken = Err(Broken { invariant: "thresholds-kept", why });
                }
            }
        }
        (changed, broken)
    }

    /// Counts the restart orders that each server carries out. An order may be lost or repeated on its way.
    pub(super) fn count_restarts(&mut self, world: &World<Node>) {
        let server = self.servers.iter_mut().find(|it| Some(it.node) == world.last().node);
        if let Some(server) = server
            && world.fired().any(|rule| rule == Rule::Restart)
        {
            server.restarts += 1;
        }
    }

    /// Tracks which servers have announced a start, and which have answered since.
    pub(super) fn observe_server_startups(&mut self, world: &World<Node>) {
        let StepKind::Deliver { from, .. } = world.last().happening else { return };
        let now = world.now();
        let clock = world.clock(BALANCER);
        let startup = |rule| matches!(rule, Rule::BeginStartup | Rule::IgnoreStartup);
        let starts = world.fired().any(startup);
        if let Some(history) = self.servers.iter_mut().find(|history| history.node == from) {
            history.starting_since = clock.filter(|_| starts);
            // Allow 25 % slack for a slow clock.
            let timeout = Span(world.config().startup_timeout().0 / 4 * 5);
            // The checker ignores late answers, so an answer alone does not end the grace period. The grace period ends
            // early only when the checker fires `EndStartup`.
            if starts {
                history.startup_grace_until = now + timeout;
            } else if world.fired().any(|rule| rule == Rule::EndStartup) {
                history.startup_grace_until = history.startup_grace_until.min(now);
            }
        }
    }

    /// Checks that a service that is being checked sends no further checks.
    pub(super) fn check_no_cascade(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let asked = world.last_sent().filter_map(|(flight, msg)| match msg {
            Msg::Health { depth, .. } => Some((flight, *depth)),
            _ => None,
        });
        let Some((flight, depth)) = asked.max_by_key(|(_, depth)| *depth) else { return Ok(()) };

        self.max_cascade_depth = self.max_cascade_depth.max(depth);
        if depth <= 1 {
            return Ok(());
        }

        let why = phrase!(
            [depth]
            "{caller} asked {callee} for a check that has already passed through {depth} services",
            "{caller} asked {callee} for a check that has already passed through {depth} services",
            caller = flight.from,
            callee = flight.to
        );
        Err(Broken { invariant: "checks-are-flat", why })
    }

    pub(super) fn check_alerts(
        &mut self,
        world: &World<Node>,
        changed: usize,
    ) -> Result<(), Broken> {
        let sent = world.last_sent().filter(|(_, msg)| matches!(msg, Msg::Alert { .. })).count();
        self.alert_count += sent as u64;

        // The course's code sends no alert on recovery, so there may be fewer alerts than status changes.
        if sent <= changed {
            return Ok(());
        }

        let why = phrase!(
            [sent]
            "there were {sent} alerts for {changed} changes of status",
            "there were {sent} alerts for {changed} changes of status"
        );
        Err(Broken { invariant: "one-alert-a-change", why })
    }

    pub(super) fn check_restarts(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let config = world.config();
        // A past problem may be noticed only after `down_after` checks have failed.
        let grace = Span(config.max_verdict_age().0 * (config.down_after + 2));

        // If latency approaches the timeouts, even healthy servers appear silent.
        let slowest = config.network.latency.1.0;
        let timely = slowest * 4 < config.check_timeout().0
            && (!config.deep_live || slowest * 2 < config.query_timeout().0);
        let mut broken = Ok(());
        for (flight, msg) in world.last_sent() {
            let Msg::Restart { .. } = msg else { continue };
            self.restart_count += 1;
            let (Some(history), Some(clock)) = (
                self.servers.iter_mut().find(|history| history.node == flight.to),
                world.clock(BALANCER),
            ) else {
                continue;
            };

            let before = history.restart_backoff.replace(RestartBackoff::after_restart(
                history.restart_backoff,
                clock,
                config.backoff,
            ));

            if let Some(before) = before
                && before.since_last_restart(clock) < before.required_wait(clock, config.backoff)
            {
                let why = phrase!(
                    "{server} was restarted again after only {time}",
                    server = flight.to,
                    time = before.since_last_restart(clock)
                );
                broken = Err(Broken { invariant: "restarts-wait", why });
            }

            if let Some(starting) = history.starting_since.map(|since| clock.since(since))
                && starting < config.startup_timeout()
            {
                let why = phrase!(
                    "{server} was restarted {starting} after it began starting",
                    server = flight.to
                );
                broken = Err(Broken { invariant: "starts-undisturbed", why });
            }

            let since = world.now().since(history.last_unhealthy_at);
            if since > grace && timely {
                let why = phrase!(
                    "{server} was restarted although it had been healthy for {since}",
                    server = flight.to
                );
                broken = Err(Broken { invariant: "restarts-only-the-sick", why });
            }
        }
        broken
    }

    pub(super) fn check_verdict_age(&self, world: &World<Node>) -> Result<(), Broken> {
        let now = world.now();
        let limit = world.config().max_verdict_age();
        let first = world.config().start + world.config().start;

        // The course's code checks the servers one after another, so allow extra time for a round.
        let limit = limit + first;
        let old = self
            .servers
            .iter()
            .find(|history| now.since(history.last_result_at.max(self.checking_since)) > limit);

        old.map_or(Ok(()), |history| {
            let age = now.since(history.last_result_at);
            let why = phrase!("the last result of {server} is {age} old", server = history.node);
            Err(Broken { invariant: "verdict-age", why })
        })
    }

    pub(super) fn check_panic_threshold(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let all = self.servers.len() as u64;
        let inside = servers_out_of_rotation(world).map_or(all, |out| all - out.len() as u64);
        let before = std::mem::replace(&mut self.in_rotation_count, inside);
        let floor = world.config().floor;
        if inside < before && inside * 100 < floor * all {
            let why = phrase!(
                [inside]
                "only {inside} of {all} servers are in rotation, and the panic threshold is {floor} %",
                "only {inside} of {all} servers are in rotation, and the panic threshold is {floor} %"
            );
            return Err(Broken { invariant: "floor-kept", why });
        }
        Ok(())
    }

    /// Checks that a server that cannot answer is marked as not live in time. The bound is (`down_after` + 1) times the
    /// maximum age of a verdict, which is one round plus one timeout.
    ///
    /// A correct answer counts only in its own round. So once the server can no longer answer, only the current round
    /// can still succeed, and that round ends within a timeout. The next round starts within one interval after that.
    /// Each later round starts within an interval plus a timeout after its predecessor. Each of these rounds fails
    /// within a timeout, regardless of lost or late messages. `down_after` consecutive failures flip the verdict, and
    /// nothing flips it back. The total is `down_after` intervals and `down_after` + 1 timeouts. The panic threshold
    /// and ejection do not affect this total.
    ///
    /// Missing answers do not count while a server is starting, so the bound applies from the end of the server's
    /// startup limit. The measurement also restarts after the checker was down, paused or lagging, and after timers
    /// set under earlier parameters have expired.
    pub(super) fn check_detection_time(&self, world: &World<Node>) -> Result<(), Broken> {
        let (age, needed) = self.detection_bound_settings;
        let limit = Span(age.0 * (needed + 1));
        let working = self.checking_since.max(self.old_timers_expire_at);
        let over = |since: Time| world.now().since(since.max(working)) > limit;
        let missed = |history: &&ServerHistory| {
            let gone = history.unresponsive_since.map(|gone| gone.max(history.startup_grace_until));
            history.verdicts[Probe::Liveness as usize] && gone.is_some_and(over)
        };

        self.servers.iter().find(missed).map_or(Ok(()), |history| {
            let why = phrase!(
                "{server} has not been able to answer for {limit}, and still counts as live",
                server = history.node
            );
            Err(Broken { invariant: "suspects-the-dead", why })
        })
    }
}

pub(super) fn check_no_probes_after_failure(world: &World<Node>) -> Result<(), Broken> {
    let asks = |msg: &Msg| matches!(msg, Msg::Health { .. } | Msg::Usage { .. });
    let asked = world.last_sent().any(|(_, msg)| asks(msg));
    let failed = match world.last().node.and_then(|id| world.node(id)) {
        Some(Node::AsPrintedChecker(printed)) => printed.has_failed_check,
        Some(Node::Server(_)) => world.fired().any(|rule| rule == Rule::NotReady),
        Some(
            Node::Balancer(_)
            | Node::Client(_)
            | Node::Operator(_)
            | Node::Database(_)
            | Node::OptionalService(_),
        )
        | None => false,
    };

    if asked && failed {
        let why = phrase!("a check had failed, and another one was made");
        return Err(Broken { invariant: "no-needless-checks", why });
    }
    Ok(())
}

/// Returns the check results for `node` from the checker's last step.
fn last_check_results(world: &World<Node>, node: NodeId) -> Vec<(Probe, bool)> {
    match world.node(BALANCER) {
        Some(Node::Balancer(balancer)) => {
            let checked = |rule| matches!(rule, Rule::KeepVerdict | Rule::TurnBad | Rule::TurnGood);
            if !world.fired().any(checked) {
                return Vec::new();
            }
            let own = balancer.step_check_results.iter().filter(|(of, ..)| *of == node);
            own.map(|(_, probe, good)| (*probe, *good)).collect()
        }
        Some(Node::AsPrintedChecker(printed)) => {
            let judged = world.fired().any(|rule| rule == Rule::PrintedVerdict);
            let clock = world.clock(BALANCER);
            let service =
                printed.services.iter().find(|it| it.node == node && Some(it.checked_at) == clock);
            let healthy = if judged { service.and_then(|service| service.healthy) } else { None };
            healthy
                .map(|healthy| [(Probe::Liveness, healthy), (Probe::Readiness, healthy)].to_vec())
                .unwrap_or_default()
        }
        Some(
            Node::Server(_)
            | Node::Client(_)
            | Node::Operator(_)
            | Node::Database(_)
            | Node::OptionalService(_),
        )
        | None => Vec::new(),
    }
}

/// Returns whether the checker's last step excused a missing answer because `node` was starting.
fn was_excused_as_starting(world: &World<Node>, node: NodeId) -> bool {
    let Some(Node::Balancer(balancer)) = world.node(BALANCER) else { return false };
    let looked_at = balancer.servers.iter().any(|judged| {
        judged.node == node && Some(judged.liveness.updated_at) == world.clock(BALANCER)
    });
    looked_at && world.fired().any(|rule| rule == Rule::StillStarting)
}
