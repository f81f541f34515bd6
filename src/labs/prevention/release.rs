//! The release service, which takes a change through validation and review and then rolls it out in steps.

use faultline_sim::{Cx, NodeId, Span, StepIndex, Time, exactly};

use super::change::{Barrier, Build, Change, Flag};
use super::gate::{RequestCounts, describe_counts, is_worse};
use super::message::{Command, Msg, Timer};
use super::node::{Durable, Node, ROUTER, SERVERS, server_index};
use super::router::TrafficSplit;
use super::rules::Rule;
use super::variants::Flaw;

/// Interval at which the service polls the router and advances the rollout.
const POLL_INTERVAL: Span = Span::from_ms(500);

/// Duration of the automatic validation. [`REVIEW_TIME`] is the duration of the human review.
const VALIDATION_TIME: Span = Span::from_ms(500);
const REVIEW_TIME: Span = Span::from_secs(1);

#[derive(Clone, Debug)]
pub struct ReleaseService {
    pub rollout: Rollout,
    /// The build that each server last reported.
    installed: [Option<Build>; 2],
    /// Whether the router has confirmed the latest share.
    is_share_confirmed: bool,
    /// Results of the old version at the current share. `new` has those of the new version.
    pub old_counts: RequestCounts,
    pub new_counts: RequestCounts,
    /// The counts (old, new) that the gate last evaluated.
    pub evaluated_counts: (RequestCounts, RequestCounts),
    /// Whether the fully released version fails more often than the old one did.
    pub is_alarm_raised: bool,
}

/// The rollout state, which survives a crash.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rollout {
    pub phase: Phase,
    /// Start time of the current phase or share.
    since: Time,
    /// The latest share sent to the router.
    pub share: TrafficSplit,
    /// The build that each server should run.
    pub builds: [Build; 2],
    /// For each build, the step that injected its fault.
    fault_steps: [Option<StepIndex>; 2],
    /// The fault of the next change, and the step that injected it.
    next_fault: Option<(Change, StepIndex)>,
    /// Accumulated results of the old version. A fully released version is compared against them.
    pub baseline: RequestCounts,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Phase {
    #[default]
    Idle,
    Validating,
    Reviewing,
    Installing,
    Canary,
    Released,
    /// The router has been told to stop sending users to the new version, but has not confirmed yet.
    RollingBack(Barrier),
    /// The old version is being reinstalled, server by server.
    Redeploying,
    /// The change was stopped at this barrier, and no user has it.
    Stopped(Barrier),
}

impl Phase {
    /// Returns the label of this phase.
    pub fn label(self) -> &'static str {
        match self {
            Phase::Idle => "none",
            Phase::Validating => "in validation",
            Phase::Reviewing => "in review",
            Phase::Installing => "being installed",
            Phase::Canary => "canary",
            Phase::Released => "released",
            Phase::RollingBack(_) | Phase::Redeploying => "being rolled back",
            Phase::Stopped(_) => "stopped",
        }
    }
}

impl Rollout {
    /// Returns the index of the server for the new version.
    pub fn new_server_index(&self) -> usize {
        1 - self.share.old_server_index
    }

    pub fn new_build(&self) -> Build {
        self.builds[self.new_server_index()]
    }
}

impl ReleaseService {
    pub fn start(plan: Rollout, cx: &mut Cx<'_, Node>) -> ReleaseService {
        cx.set_timer(Timer::Look, exactly(POLL_INTERVAL));
        let none = RequestCounts::default();
        ReleaseService {
            rollout: plan,
            installed: [None; 2],
            is_share_confirmed: false,
            old_counts: none,
            new_counts: none,
            evaluated_counts: (none, none),
            is_alarm_raised: false,
        }
    }

    fn new_server(&self) -> NodeId {
        SERVERS[self.rollout.new_server_index()]
    }

    fn enter(&mut self, phase: Phase, cx: &mut Cx<'_, Node>) {
        self.rollout.phase = phase;
        self.rollout.since = cx.now();
        cx.save(Durable::Plan(self.rollout));
    }

    /// Sends `percent` of the users to the new version, and resets the counts.
    fn set_share(&mut self, percent: u64, cx: &mut Cx<'_, Node>) {
        self.rollout.share.sequence += 1;
        self.rollout.share.percent = percent;
        // A redeployment changes the share repeatedly, which must not restart its clock.
        if self.rollout.phase != Phase::Redeploying {
            self.rollout.since = cx.now();
        }
        self.is_share_confirmed = false;
        (self.old_counts, self.new_counts) = (RequestCounts::default(), RequestCounts::default());
        cx.save(Durable::Plan(self.rollout));
        cx.send(ROUTER, Msg::Share(self.rollout.share));
        self.activate_faults(cx);
    }

    /// Marks a build's fault as activated once the build gets enough traffic for requests to fail.
    fn activate_faults(&self, cx: &mut Cx<'_, Node>) {
        let shares = self.rollout.share.percent_per_server();
        for ((fault, build), share) in
            self.rollout.fault_steps.iter().zip(self.rollout.builds).zip(shares)
        {
            let harm = build.failure_percent(cx.config(), cx.config().rate * share / 100);
            if let (Some(injected_at), 1..) = (*fault, harm) {
                cx.activate_dormant_fault(injected_at);
            }
        }
    }

    /// Marks the fault of this server's build as removed.
    fn clear_fault(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        if let Some(injected_at) = self.rollout.fault_steps[index].take() {
            cx.cure_dormant_fault(injected_at);
        }
    }

    /// Sends a server its planned build, unless it already runs it. A new version is held back until it has passed the
    /// barriers and its server gets no traffic. A stopped version is never installed.
    fn install(&self, index: usize, cx: &mut Cx<'_, Node>) {
        let waits = match self.rollout.phase {
            Phase::Validating | Phase::Reviewing | Phase::RollingBack(_) | Phase::Stopped(_) => {
                true
            }
            Phase::Installing => !self.is_share_confirmed,
            Phase::Idle | Phase::Canary | Phase::Released | Phase::Redeploying => false,
        };
        let build = self.rollout.builds[index];
        if self.installed[index] != Some(build)
            && !(waits && index == self.rollout.new_server_index())
        {
            cx.send(SERVERS[index], Msg::Install(build));
        }
    }

    // ---- Faults and commands ----

    pub fn on_fault(&mut self, change: Change, cx: &mut Cx<'_, Node>) {
        if let Some((_, injected_at)) = self.rollout.next_fault.replace((change, cx.unique())) {
            cx.cure_dormant_fault(injected_at);
        }
        cx.fire(Rule::CommitChange, || format!("the change has {}", change.description()));
        cx.save(Durable::Plan(self.rollout));
    }

    pub fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match (command, self.rollout.phase) {
            (Command::Release, Phase::Idle | Phase::Released | Phase::Stopped(_)) => {
                self.release(cx)
            }
            (Command::Next, Phase::Canary) => self.evaluate_gate(true, cx),
            (Command::Flag(on), Phase::Canary | Phase::Released | Phase::Redeploying) => {
                self.set_flag(if on { Flag::On } else { Flag::Off }, cx);
            }
            (Command::RollBack, Phase::Validating | Phase::Reviewing) => {
                self.reject(Barrier::Operator, cx);
            }
            (Command::RollBack, Phase::Installing | Phase::Canary) => {
                self.start_rollback(Barrier::Operator, cx)
            }
            (Command::RollBack, Phase::Released) => {
                let takes = cx.config().redeploy;
                cx.fire(Rule::Redeploy, || {
                    format!(
                        "no server runs the old version any more; reinstalling it takes {takes}"
                    )
                });
                self.enter(Phase::Redeploying, cx);
            }
            (Command::Mend, _) => self.fix_all(cx),
            (Command::Release | Command::Next | Command::Flag(_) | Command::RollBack, phase) => {
                cx.fire(Rule::NotNow, || format!("status of the last change: {}", phase.label()));
            }
        }
    }

    fn release(&mut self, cx: &mut Cx<'_, Node>) {
        self.rollout.baseline = self.old_counts;
        // A fully released version becomes the old version.
        if self.rollout.phase == Phase::Released {
            self.rollout.share.old_server_index = self.rollout.new_server_index();
            self.rollout.baseline = self.new_counts;
        }
        let (index, next) = (self.rollout.new_server_index(), self.rollout.next_fault.take());
        self.clear_fault(index, cx);
        self.rollout.fault_steps[index] = next.map(|(_, injected_at)| injected_at);
        let change = next.map_or(Change::Good, |(change, _)| change);
        let has_flag = cx.config().flag && !change.is_configuration();
        let version = 1 + self.rollout.builds[0].version.max(self.rollout.builds[1].version);
        let flag = if has_flag { Flag::On } else { Flag::None };
        self.rollout.builds[index] = Build { version, change, flag };
        self.is_alarm_raised = false;
        cx.fire(Rule::BeginRelease, || format!("version {version} is ready to be released"));
        self.enter(Phase::Validating, cx);
        self.set_share(0, cx);
        cx.set_timer(Timer::Look, exactly(POLL_INTERVAL));
        self.advance(cx);
    }

    fn set_flag(&mut self, flag: Flag, cx: &mut Cx<'_, Node>) {
        let index = self.rollout.new_server_index();
        let build = &mut self.rollout.builds[index];
        if build.flag == Flag::None || build.flag == flag {
            let is = build.flag.label();
            return cx.fire(Rule::NoFlag, || format!("flag status: {is}"));
        }
        build.flag = flag;
        cx.fire(Rule::TurnFlag, || format!("the flag is now {}", flag.label()));
        self.install(index, cx);
        self.set_share(self.rollout.share.percent, cx);
    }

    fn fix_all(&mut self, cx: &mut Cx<'_, Node>) {
        cx.fire(Rule::Mend, || "every version is fixed, and all users get the old one".into());
        if let Some((_, injected_at)) = self.rollout.next_fault.take() {
            cx.cure_dormant_fault(injected_at);
        }
        self.enter(Phase::Idle, cx);
        for server in SERVERS {
            let index = server_index(server);
            self.clear_fault(index, cx);
            self.rollout.builds[index].change = Change::Good;
            self.install(index, cx);
            cx.trust(server);
        }
        self.is_alarm_raised = false;
        self.set_share(0, cx);
    }

    // ---- Rollout ----

    pub fn poll(&mut self, cx: &mut Cx<'_, Node>) {
        cx.set_timer(Timer::Look, exactly(POLL_INTERVAL));
        cx.send(ROUTER, Msg::Share(self.rollout.share));
        (0..2).for_each(|index| self.install(index, cx));
        self.activate_faults(cx);
        self.advance(cx);
    }

    /// Advances the phases that depend only on elapsed time.
    fn advance(&mut self, cx: &mut Cx<'_, Node>) {
        let waited = cx.now().since(self.rollout.since);
        let (validation, review) = (cx.config().validation, cx.config().review);
        match self.rollout.phase {
            Phase::Validating if !validation => self.proceed_to(Phase::Reviewing, cx),
            Phase::Validating if waited >= VALIDATION_TIME => {
                self.check_barrier(Barrier::Validation, cx)
            }
            Phase::Reviewing if !review => self.proceed_to(Phase::Installing, cx),
            Phase::Reviewing if waited >= REVIEW_TIME => self.check_barrier(Barrier::Review, cx),
            Phase::Redeploying => {
                let done = 100 * waited.us() / cx.config().redeploy.us();
                match 100_u64.saturating_sub(done) {
                    0 => self.start_rollback(Barrier::Operator, cx),
                    left if left < self.rollout.share.percent => self.set_share(left, cx),
                    _ => {}
                }
            }
            Phase::Idle
            | Phase::Validating
            | Phase::Reviewing
            | Phase::Installing
            | Phase::Canary
            | Phase::Released
            | Phase::RollingBack(_)
            | Phase::Stopped(_) => {}
        }
    }

    fn proceed_to(&mut self, next: Phase, cx: &mut Cx<'_, Node>) {
        self.enter(next, cx);
        self.install(self.rollout.new_server_index(), cx);
        self.advance(cx);
    }

    fn check_barrier(&mut self, barrier: Barrier, cx: &mut Cx<'_, Node>) {
        if self.rollout.new_build().change.is_detected_by(barrier) {
            let check = if barrier == Barrier::Validation { "validation" } else { "the review" };
            let (index, found) =
                (self.rollout.new_server_index(), self.rollout.new_build().change.description());
            cx.detect_fault(self.rollout.fault_steps[index], format!("{check} finds {found}"));
            return self.reject(barrier, cx);
        }
        if barrier == Barrier::Validation {
            cx.fire(Rule::Validate, || "the configuration can be parsed".into());
            self.proceed_to(Phase::Reviewing, cx);
        } else {
            cx.fire(Rule::Approve, || "the reviewer has found no problem".into());
            self.proceed_to(Phase::Installing, cx);
        }
    }

    fn reject(&mut self, by: Barrier, cx: &mut Cx<'_, Node>) {
        let change = self.rollout.new_build().change;
        cx.fire(Rule::Reject, || match by {
            Barrier::Operator => "an operator stopped it before it reached any user".into(),
            _ => format!("it has {}, and it has not reached any user", change.description()),
        });
        self.clear_fault(self.rollout.new_server_index(), cx);
        // Until the router confirms the share, users may still be sent to that server.
        self.enter(
            if self.is_share_confirmed { Phase::Stopped(by) } else { Phase::RollingBack(by) },
            cx,
        );
    }

    /// Starts a rollback by setting the new version's share to 0. This is fast because the old version is still
    /// running.
    fn start_rollback(&mut self, by: Barrier, cx: &mut Cx<'_, Node>) {
        self.enter(Phase::RollingBack(by), cx);
        self.set_share(0, cx);
        if cx.config().has(Flaw::BelievesRollback) {
            self.finish_rollback(by, cx);
        }
    }

    fn finish_rollback(&mut self, by: Barrier, cx: &mut Cx<'_, Node>) {
        cx.fire(Rule::RolledBack, || "no user has the new version any more".into());
        cx.trust(self.new_server());
        self.clear_fault(self.rollout.new_server_index(), cx);
        self.is_alarm_raised = false;
        self.enter(Phase::Stopped(by), cx);
    }

    pub fn on_installed(&mut self, server: NodeId, build: Build, cx: &mut Cx<'_, Node>) {
        self.installed[server_index(server)] = Some(build);
        cx.fire(Rule::HearInstalled, || format!("{server} runs version {}", build.version));
        let is_ready = server == self.new_server() && build == self.rollout.new_build();
        if self.rollout.phase == Phase::Installing && is_ready {
            let first = cx.config().next_share(0).unwrap_or(100);
            cx.fire(Rule::BeginCanary, || format!("{first} % of the users get the new version"));
            cx.trust(server);
            self.enter(Phase::Canary, cx);
            self.set_share(first, cx);
        }
    }

    pub fn on_counts(
        &mut self,
        order: u64,
        old: RequestCounts,
        new: RequestCounts,
        cx: &mut Cx<'_, Node>,
    ) {
        if order != self.rollout.share.sequence {
            cx.fire(Rule::OldCounts, || format!("they belong to order {order}"));
            // The router is ahead only if this service has lost its disk. Continue from the router's sequence number.
            if order > self.rollout.share.sequence {
                self.rollout.share.sequence = order;
                self.set_share(self.rollout.share.percent, cx);
            }
            return;
        }
        (self.is_share_confirmed, self.old_counts, self.new_counts) = (true, old, new);
        cx.fire(Rule::HearCounts, || {
            format!("with the new version, {} of {} requests failed", new.failed, new.total)
        });
        match self.rollout.phase {
            Phase::RollingBack(by) => self.finish_rollback(by, cx),
            Phase::Canary => self.evaluate_gate(false, cx),
            Phase::Released => self.monitor_release(cx),
            Phase::Installing => self.install(self.rollout.new_server_index(), cx),
            Phase::Idle
            | Phase::Validating
            | Phase::Reviewing
            | Phase::Redeploying
            | Phase::Stopped(_) => {}
        }
    }

    /// Evaluates the canary gate. `is_forced` is set when an operator wants to continue before the step is over.
    fn evaluate_gate(&mut self, is_forced: bool, cx: &mut Cx<'_, Node>) {
        let (old, new, config) = (self.old_counts, self.new_counts, cx.config());
        let (needed, bake) = (config.samples, config.bake);
        let next = config.next_share(self.rollout.share.percent);
        let is_enough = config.has(Flaw::IgnoresGate) || old.total.min(new.total) >= needed;
        let fails = match config.flaw {
            Some(Flaw::IgnoresGate) => false,
            Some(Flaw::TwoErrors) => new.failed >= 2,
            _ => is_worse(old, new),
        };
        self.evaluated_counts = (old, new);
        if fails {
            cx.fire(Rule::FailGate, || describe_counts(old, new));
            cx.suspect(self.new_server());
            return self.start_rollback(Barrier::Canary, cx);
        }
        let is_over = cx.now().since(self.rollout.since) >= bake;
        match (is_forced, is_over, is_enough) {
            (false, false, _) => return,
            (false, true, false) => {
                return cx.fire(Rule::TooFew, || match old.total < new.total {
                    true => {
                        format!("the old version has answered {} of {needed} requests", old.total)
                    }
                    false => format!("the new version has had {} of {needed} requests", new.total),
                });
            }
            (true, _, false) => {
                cx.fire(Rule::SkipGate, || "an operator does not want to wait".into())
            }
            (_, _, true) => cx.fire(Rule::PassGate, || describe_counts(old, new)),
        }
        self.rollout.baseline.add(old);
        if next.is_none() {
            self.enter(Phase::Released, cx);
        }
        self.set_share(next.unwrap_or(100), cx);
    }

    /// Monitors a fully released version. If it is worse, this only raises an alarm: an operator decides what to do.
    fn monitor_release(&mut self, cx: &mut Cx<'_, Node>) {
        let (before, new) = (self.rollout.baseline, self.new_counts);
        let is_worse = is_worse(before, new);
        if is_worse && !self.is_alarm_raised {
            cx.fire(Rule::Alarm, || describe_counts(before, new));
            cx.suspect(self.new_server());
        } else if self.is_alarm_raised && !is_worse {
            cx.trust(self.new_server());
        }
        self.is_alarm_raised = is_worse;
        // Reset the counts regularly, or a long good history would hide a recent regression.
        if !is_worse && cx.now().since(self.rollout.since) >= cx.config().bake {
            self.set_share(100, cx);
        }
    }
}
