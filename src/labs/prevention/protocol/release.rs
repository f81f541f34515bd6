//! The release service, which takes a change through validation and review and then rolls it out in steps.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Phrase, Span, StepIndex, Time, exactly, msg, phrase};

use super::change::{Build, Change, FeatureFlag, ReleaseBarrier};
use super::gate::{RequestCounts, fails_significantly_more};
use super::message::{Command, Msg, Timer};
use super::mutations;
use super::node::{Durable, Node, ROUTER, SERVERS, server_index};
use super::router::TrafficSplit;
use super::rules::reasons;
use super::variants::Flaw;

/// Interval at which the service polls the router and advances the rollout.
const POLL_INTERVAL: Span = Span::from_ms(500);

/// Duration of the automatic validation.
const VALIDATION_TIME: Span = Span::from_ms(500);
const REVIEW_TIME: Span = Span::from_secs(1);

#[derive(Clone, Debug)]
pub struct ReleaseService {
    pub rollout: Rollout,
    /// The build that each server last reported.
    installed_builds: [Option<Build>; 2],
    /// Whether the router has confirmed the latest traffic split.
    is_split_confirmed: bool,
    /// Request counts of the old version since the traffic split last changed.
    pub old_counts: RequestCounts,
    pub new_counts: RequestCounts,
    /// The counts (old, new) that the gate last evaluated.
    pub evaluated_counts: (RequestCounts, RequestCounts),
    /// Whether the fully released version fails more often than the old version did.
    pub is_alarm_raised: bool,
}

/// The rollout state, which survives a crash.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rollout {
    pub phase: RolloutPhase,
    /// Time at which the current phase or canary step started.
    pub phase_started_at: Time,
    /// The latest traffic split sent to the router.
    pub traffic_split: TrafficSplit,
    /// The build that each server should run.
    pub builds: [Build; 2],
    /// For each build, the step that injected its fault.
    fault_injection_steps: [Option<StepIndex>; 2],
    /// The fault of the next change, and the step that injected it.
    pub next_fault: Option<(Change, StepIndex)>,
    /// Accumulated results of the old version. A fully released version is compared against them.
    pub baseline: RequestCounts,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RolloutPhase {
    #[default]
    Idle,
    Validating,
    Reviewing,
    Installing,
    Canary,
    Released,
    /// The router has been told to stop sending users to the new version, but has not confirmed yet.
    RollingBack(ReleaseBarrier),
    /// The old version is being reinstalled, server by server.
    Redeploying,
    /// The change was stopped at this barrier, and no user has it.
    Stopped(ReleaseBarrier),
}

impl RolloutPhase {
    /// Returns the label of this phase.
    pub fn label(self) -> &'static str {
        match self {
            RolloutPhase::Idle => msg!("none"),
            RolloutPhase::Validating => msg!("in validation"),
            RolloutPhase::Reviewing => msg!("in review"),
            RolloutPhase::Installing => msg!("being installed"),
            RolloutPhase::Canary => msg!("canary"),
            RolloutPhase::Released => msg!("released"),
            RolloutPhase::RollingBack(_) | RolloutPhase::Redeploying => msg!("being rolled back"),
            RolloutPhase::Stopped(_) => msg!("stopped"),
        }
    }
}

impl Rollout {
    /// Returns the index of the server for the new version.
    pub fn new_server_index(&self) -> usize {
        1 - self.traffic_split.old_server_index
    }

    pub fn new_build(&self) -> Build {
        self.builds[self.new_server_index()]
    }
}

impl NodeRole<Node> for ReleaseService {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Installed(build) => self.on_installed(from, build, cx),
            Msg::Counts { order, old, new } => self.on_counts(order, old, new, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Node>) {
        self.poll(cx);
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match (command, self.rollout.phase) {
            (
                Command::Release,
                RolloutPhase::Idle | RolloutPhase::Released | RolloutPhase::Stopped(_),
            ) => self.start_release(cx),
            (Command::Next, RolloutPhase::Canary) => self.evaluate_gate(true, cx),
            (
                Command::FlagOn | Command::FlagOff,
                RolloutPhase::Canary | RolloutPhase::Released | RolloutPhase::Redeploying,
            ) => {
                let is_on = command == Command::FlagOn;
                self.set_flag(if is_on { FeatureFlag::On } else { FeatureFlag::Off }, cx);
            }
            (Command::RollBack, RolloutPhase::Validating | RolloutPhase::Reviewing) => {
                self.reject_change(ReleaseBarrier::Operator, cx);
            }
            (Command::RollBack, RolloutPhase::Installing | RolloutPhase::Canary) => {
                self.start_rollback(ReleaseBarrier::Operator, cx)
            }
            (Command::RollBack, RolloutPhase::Released) => {
                fire!(cx, Redeploy, duration = cx.config().redeploy);
                self.enter_phase(RolloutPhase::Redeploying, cx);
            }
            (Command::Mend, _) => self.fix_all_builds(cx),
            (_, phase) => fire!(cx, NotNow, phase = phase.label()),
        }
    }

    fn on_fault(&mut self, change: Change, cx: &mut Cx<'_, Node>) {
        if let Some((_, injected_at)) = self.rollout.next_fault.replace((change, cx.unique())) {
            cx.cure_dormant_fault(injected_at);
        }
        fire!(cx, CommitChange, fault = change.description());
        cx.save(Durable::Rollout(self.rollout));
    }
}

impl ReleaseService {
    pub fn start(plan: Rollout, cx: &mut Cx<'_, Node>) -> ReleaseService {
        cx.set_timer(Timer::Look, exactly(POLL_INTERVAL));
        let none = RequestCounts::default();
        ReleaseService {
            rollout: plan,
            installed_builds: [None; 2],
            is_split_confirmed: false,
            old_counts: none,
            new_counts: none,
            evaluated_counts: (none, none),
            is_alarm_raised: false,
        }
    }

    fn new_server(&self) -> NodeId {
        SERVERS[self.rollout.new_server_index()]
    }

    fn enter_phase(&mut self, phase: RolloutPhase, cx: &mut Cx<'_, Node>) {
        self.rollout.phase = phase;
        self.rollout.phase_started_at = cx.now();
        cx.save(Durable::Rollout(self.rollout));
    }

    /// Sends `percent` of the users to the new version, and resets the counts.
    fn set_new_version_percent(&mut self, percent: u64, cx: &mut Cx<'_, Node>) {
        self.rollout.traffic_split.sequence += 1;
        self.rollout.traffic_split.new_version_percent = percent;

        // A redeployment changes the traffic split repeatedly, and these changes must not reset the time at which the
        // redeployment started.
        if self.rollout.phase != RolloutPhase::Redeploying {
            self.rollout.phase_started_at = cx.now();
        }
        self.is_split_confirmed = false;
        self.old_counts = RequestCounts::default();
        self.new_counts = RequestCounts::default();
        cx.save(Durable::Rollout(self.rollout));
        cx.send(ROUTER, Msg::Share(self.rollout.traffic_split));
        self.activate_faults(cx);
    }

    /// Marks a build's fault as activated once the build gets enough traffic for requests to fail.
    fn activate_faults(&self, cx: &mut Cx<'_, Node>) {
        let shares = self.rollout.traffic_split.percent_per_server();
        for ((fault, build), share) in
            self.rollout.fault_injection_steps.iter().zip(self.rollout.builds).zip(shares)
        {
            let harm = build.failure_percent(cx.config(), cx.config().rate * share / 100);
            if let (Some(injected_at), 1..) = (*fault, harm) {
                cx.activate_dormant_fault(injected_at);
            }
        }
    }

    /// Marks the fault of this server's build as removed.
    fn clear_fault(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        if let Some(injected_at) = self.rollout.fault_injection_steps[index].take() {
            cx.cure_dormant_fault(injected_at);
        }
    }

    /// Sends a server its planned build, unless the server already runs that build. A new version is held back until it
    /// has passed validation and review, and until the router sends no traffic to its server. A stopped version is
    /// never installed.
    fn install_planned_build(&self, index: usize, cx: &mut Cx<'_, Node>) {
        let waits = match self.rollout.phase {
            RolloutPhase::Validating
            | RolloutPhase::Reviewing
            | RolloutPhase::RollingBack(_)
            | RolloutPhase::Stopped(_) => true,
            RolloutPhase::Installing => !self.is_split_confirmed,
            RolloutPhase::Idle
            | RolloutPhase::Canary
            | RolloutPhase::Released
            | RolloutPhase::Redeploying => false,
        };

        let build = self.rollout.builds[index];
        if self.installed_builds[index] != Some(build)
            && !(waits && index == self.rollout.new_server_index())
        {
            cx.send(SERVERS[index], Msg::Install(build));
        }
    }

    // ---- Commands ----

    fn start_release(&mut self, cx: &mut Cx<'_, Node>) {
        self.rollout.baseline = self.old_counts;
        // A fully released version becomes the old version.
        if self.rollout.phase == RolloutPhase::Released {
            self.rollout.traffic_split.old_server_index = self.rollout.new_server_index();
            self.rollout.baseline = self.new_counts;
        }

        let index = self.rollout.new_server_index();
        let next = self.rollout.next_fault.take();
        self.clear_fault(index, cx);
        self.rollout.fault_injection_steps[index] = next.map(|(_, injected_at)| injected_at);

        let change = next.map_or(Change::Good, |(change, _)| change);
        let has_flag = cx.config().flag && !change.is_configuration();
        let version = 1 + self.rollout.builds[0].version.max(self.rollout.builds[1].version);
        let flag = if has_flag { FeatureFlag::On } else { FeatureFlag::None };
        self.rollout.builds[index] = Build { version, change, flag };
        self.is_alarm_raised = false;
        fire!(cx, BeginRelease, version);
        self.enter_phase(RolloutPhase::Validating, cx);
        self.set_new_version_percent(0, cx);
        cx.set_timer(Timer::Look, exactly(POLL_INTERVAL));
        self.advance_timed_phase(cx);
    }

    fn set_flag(&mut self, flag: FeatureFlag, cx: &mut Cx<'_, Node>) {
        let index = self.rollout.new_server_index();
        let build = &mut self.rollout.builds[index];
        if build.flag == FeatureFlag::None || build.flag == flag {
            return fire!(cx, NoFlag, flag = build.flag.label());
        }
        build.flag = flag;
        fire!(cx, TurnFlag, flag = flag.label());
        self.install_planned_build(index, cx);
        self.set_new_version_percent(self.rollout.traffic_split.new_version_percent, cx);
    }

    fn fix_all_builds(&mut self, cx: &mut Cx<'_, Node>) {
        fire!(cx, Mend);
        if let Some((_, injected_at)) = self.rollout.next_fault.take() {
            cx.cure_dormant_fault(injected_at);
        }
        self.enter_phase(RolloutPhase::Idle, cx);

        for server in SERVERS {
            let index = server_index(server);
            self.clear_fault(index, cx);
            self.rollout.builds[index].change = Change::Good;
            self.install_planned_build(index, cx);
            cx.trust(server);
        }

        self.is_alarm_raised = false;
        self.set_new_version_percent(0, cx);
    }

    // ---- Rollout ----

    fn poll(&mut self, cx: &mut Cx<'_, Node>) {
        cx.set_timer(Timer::Look, exactly(POLL_INTERVAL));
        cx.send(ROUTER, Msg::Share(self.rollout.traffic_split));
        (0..2).for_each(|index| self.install_planned_build(index, cx));
        self.activate_faults(cx);
        self.advance_timed_phase(cx);
    }

    /// Advances the phases that depend only on elapsed time.
    fn advance_timed_phase(&mut self, cx: &mut Cx<'_, Node>) {
        let waited = cx.now().since(self.rollout.phase_started_at);
        let validation = cx.config().validation;
        let review = cx.config().review;

        match self.rollout.phase {
            RolloutPhase::Validating if !validation => self.proceed_to(RolloutPhase::Reviewing, cx),
            RolloutPhase::Validating if waited >= VALIDATION_TIME => {
                self.check_barrier(ReleaseBarrier::Validation, cx)
            }
            RolloutPhase::Reviewing if !review => self.proceed_to(RolloutPhase::Installing, cx),
            RolloutPhase::Reviewing if waited >= REVIEW_TIME => {
                self.check_barrier(ReleaseBarrier::Review, cx)
            }
            RolloutPhase::Redeploying => {
                let done = 100 * waited.us() / cx.config().redeploy.us();
                match 100_u64.saturating_sub(done) {
                    0 => self.start_rollback(ReleaseBarrier::Operator, cx),
                    left if left < self.rollout.traffic_split.new_version_percent => {
                        self.set_new_version_percent(left, cx)
                    }
                    _ => {}
                }
            }
            RolloutPhase::Idle
            | RolloutPhase::Validating
            | RolloutPhase::Reviewing
            | RolloutPhase::Installing
            | RolloutPhase::Canary
            | RolloutPhase::Released
            | RolloutPhase::RollingBack(_)
            | RolloutPhase::Stopped(_) => {}
        }
    }

    fn proceed_to(&mut self, next: RolloutPhase, cx: &mut Cx<'_, Node>) {
        self.enter_phase(next, cx);
        self.install_planned_build(self.rollout.new_server_index(), cx);
        self.advance_timed_phase(cx);
    }

    fn check_barrier(&mut self, barrier: ReleaseBarrier, cx: &mut Cx<'_, Node>) {
        if self.rollout.new_build().change.is_detected_by(barrier) {
            let fault = Phrase::key(self.rollout.new_build().change.description());
            let finding = match barrier {
                ReleaseBarrier::Validation => phrase!("validation finds {fault}"),
                _ => phrase!("the review finds {fault}"),
            };
            let index = self.rollout.new_server_index();
            cx.detect_fault(self.rollout.fault_injection_steps[index], finding);
            return self.reject_change(barrier, cx);
        }

        if barrier == ReleaseBarrier::Validation {
            fire!(cx, Validate);
            self.proceed_to(RolloutPhase::Reviewing, cx);
        } else {
            fire!(cx, Approve);
            self.proceed_to(RolloutPhase::Installing, cx);
        }
    }

    fn reject_change(&mut self, by: ReleaseBarrier, cx: &mut Cx<'_, Node>) {
        let change = self.rollout.new_build().change;
        match by {
            ReleaseBarrier::Operator => fire!(cx, Reject::ByOperator),
            _ => fire!(cx, Reject::FaultFound, fault = change.description()),
        }

        self.clear_fault(self.rollout.new_server_index(), cx);
        // Until the router confirms the new traffic split, users may still be sent to the new version's server.
        self.enter_phase(
            if self.is_split_confirmed {
                RolloutPhase::Stopped(by)
            } else {
                RolloutPhase::RollingBack(by)
            },
            cx,
        );
    }

    /// Starts a rollback by setting the new version's share to 0. This is fast because the old version is still
    /// running.
    fn start_rollback(&mut self, by: ReleaseBarrier, cx: &mut Cx<'_, Node>) {
        self.enter_phase(RolloutPhase::RollingBack(by), cx);
        self.set_new_version_percent(0, cx);
        if cx.config().has(Flaw::BelievesRollback) {
            self.finish_rollback(by, cx);
        }
    }

    fn finish_rollback(&mut self, by: ReleaseBarrier, cx: &mut Cx<'_, Node>) {
        fire!(cx, RolledBack);
        cx.trust(self.new_server());
        self.clear_fault(self.rollout.new_server_index(), cx);
        self.is_alarm_raised = false;
        self.enter_phase(RolloutPhase::Stopped(by), cx);
    }

    fn on_installed(&mut self, server: NodeId, build: Build, cx: &mut Cx<'_, Node>) {
        self.installed_builds[server_index(server)] = Some(build);
        fire!(cx, HearInstalled, server, version = build.version);
        let is_ready = server == self.new_server() && build == self.rollout.new_build();
        if self.rollout.phase == RolloutPhase::Installing && is_ready {
            let first = cx.config().next_canary_percent(0).unwrap_or(100);
            fire!(cx, BeginCanary, percent = first);
            cx.trust(server);
            self.enter_phase(RolloutPhase::Canary, cx);
            self.set_new_version_percent(first, cx);
        }
    }

    fn on_counts(
        &mut self,
        order: u64,
        old: RequestCounts,
        new: RequestCounts,
        cx: &mut Cx<'_, Node>,
    ) {
        if order != self.rollout.traffic_split.sequence {
            fire!(cx, OldCounts, order);
            // The router's sequence number can be higher than this service's only if this service has lost its disk.
            // Continue from the router's sequence number.
            if order > self.rollout.traffic_split.sequence {
                self.rollout.traffic_split.sequence = order;
                self.set_new_version_percent(self.rollout.traffic_split.new_version_percent, cx);
            }
            return;
        }

        self.is_split_confirmed = true;
        self.old_counts = old;
        self.new_counts = new;
        fire!(cx, HearCounts, failed = new.failed, total = new.total);
        match self.rollout.phase {
            RolloutPhase::RollingBack(by) => self.finish_rollback(by, cx),
            RolloutPhase::Canary => self.evaluate_gate(false, cx),
            RolloutPhase::Released => self.monitor_release(cx),
            RolloutPhase::Installing => {
                self.install_planned_build(self.rollout.new_server_index(), cx)
            }
            RolloutPhase::Idle
            | RolloutPhase::Validating
            | RolloutPhase::Reviewing
            | RolloutPhase::Redeploying
            | RolloutPhase::Stopped(_) => {}
        }
    }

    /// Evaluates the canary gate. `is_forced` is set when an operator wants to continue before the step is over.
    fn evaluate_gate(&mut self, is_forced: bool, cx: &mut Cx<'_, Node>) {
        let old = self.old_counts;
        let new = self.new_counts;
        let config = cx.config();
        let needed = config.samples;
        let bake = config.bake;
        let next = config.next_canary_percent(self.rollout.traffic_split.new_version_percent);
        let is_enough = old.total.min(new.total) >= needed || config.has(Flaw::IgnoresGate);
        let fails =
            mutations::gate_fails(config, new).unwrap_or(fails_significantly_more(old, new));

        self.evaluated_counts = (old, new);
        if fails {
            fire!(cx, FailGate, new, old);
            cx.suspect(self.new_server());
            return self.start_rollback(ReleaseBarrier::Canary, cx);
        }

        let is_over = cx.now().since(self.rollout.phase_started_at) >= bake;
        match (is_forced, is_over, is_enough) {
            (false, false, _) => return,
            (false, true, false) => {
                return if old.total < new.total {
                    fire!(cx, TooFew::OldVersion, needed, total = old.total)
                } else {
                    fire!(cx, TooFew::NewVersion, needed, total = new.total)
                };
            }
            (true, _, false) => fire!(cx, SkipGate),
            (_, _, true) => fire!(cx, PassGate, new, old),
        }

        self.rollout.baseline.add(old);
        if next.is_none() {
            self.enter_phase(RolloutPhase::Released, cx);
        }
        self.set_new_version_percent(next.unwrap_or(100), cx);
    }

    /// Monitors a fully released version. If that version fails significantly more often than the baseline, the service
    /// only raises an alarm: an operator decides what to do.
    fn monitor_release(&mut self, cx: &mut Cx<'_, Node>) {
        let before = self.rollout.baseline;
        let new = self.new_counts;
        let is_worse = fails_significantly_more(before, new);
        if is_worse && !self.is_alarm_raised {
            fire!(cx, Alarm, new, old = before);
            cx.suspect(self.new_server());
        } else if self.is_alarm_raised && !is_worse {
            cx.trust(self.new_server());
        }

        self.is_alarm_raised = is_worse;
        // Reset the counts regularly, or a long good history would hide a recent regression.
        if !is_worse && cx.now().since(self.rollout.phase_started_at) >= cx.config().bake {
            self.set_new_version_percent(100, cx);
        }
    }
}
