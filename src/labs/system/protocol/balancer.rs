//! A balancer's health checks. Its [`Rotation`] picks the replicas.

use faultline_kit::fire;
use faultline_sim::{NodeId, Span, Time, exactly, phrase};

use super::language::settings::{SettingValues, Value};
use super::message::{Attempt, Msg, Purpose, Timer};
use super::rotation::Rotation;
use super::rules::reasons;
use super::scaler::Scaler;
use super::tracing::Origin;
use super::{BaseState, Context};

/// The state of the health checks of one replica.
#[derive(Clone, Copy, Debug, Default)]
struct HealthCheckState {
    /// Sequence number of the health check that is still unanswered, if any.
    pending: Option<u64>,
    /// The number of consecutive check results that contradict the replica's current state: failures while the replica
    /// counts as healthy, or successes while it counts as unhealthy.
    contrary_streak: u64,
}

/// A load balancer.
#[derive(Clone, Debug, Default)]
pub struct Balancer {
    check_purpose: Option<Purpose>,
    check_interval: Span,
    /// A check fails if its answer takes longer.
    pub(super) check_timeout: Option<Span>,
    checked_at: Time,
    unhealthy_threshold: u64,
    healthy_threshold: u64,
    checks: Vec<HealthCheckState>,
    /// The autoscaler, if there is one.
    pub scaler: Option<Scaler>,
}

impl Balancer {
    /// Applies the settings, and schedules the next round of checks.
    pub fn configure(
        &mut self,
        values: &SettingValues,
        rotation: &mut Rotation,
        cx: &mut Context<'_>,
    ) {
        self.check_purpose = match values.get("probe") {
            Some(Value::Keyword("ping")) => Some(Purpose::Ping),
            Some(Value::Keyword("work")) => Some(Purpose::Work),
            Some(Value::Keyword("deep")) => Some(Purpose::Deep),
            _ => None,
        };

        self.check_interval = values.span("every");
        self.unhealthy_threshold = values.count("down");
        self.healthy_threshold = values.count("up");
        rotation.picks_least_busy = values.has_keyword("pick", "least");
        rotation.panic_threshold = values.share("panic");
        rotation.ramp = values.span("ramp");
        self.scaler = Scaler::start(values, rotation, self.checks.is_empty(), cx);
        self.checks = vec![HealthCheckState::default(); rotation.targets.len()];

        if self.check_purpose.is_some() {
            cx.set_timer(Timer::Check, exactly(self.check_interval));
        } else {
            cx.cancel_timer(Timer::Check);
            rotation.targets.iter_mut().for_each(|target| target.is_healthy = true);
        }
    }

    /// Counts each unanswered health check as failed, and sends a new check to every replica.
    pub fn on_check_timer(&mut self, base: &mut BaseState, cx: &mut Context<'_>) {
        let Some(purpose) = self.check_purpose else { return };
        self.checked_at = cx.now();
        for index in 0..self.checks.len() {
            let call = base.caller.next_id();
            let rotation = &mut base.caller.routes[0].rotation;
            if self.checks[index].pending.replace(call).is_some() {
                self.record_check(index, false, rotation, cx);
            }

            let item = cx.pick(u32::MAX.into()) as u32;
            cx.send(
                rotation.targets[index].node,
                Msg::Request {
                    attempt: Attempt { call, number: 1 },
                    purpose,
                    item,
                    left: self.check_interval,
                    origin: Origin::default(),
                },
            );
        }

        fire!(cx, CheckHealth, check_interval = self.check_interval);
        cx.set_timer(Timer::Check, exactly(self.check_interval));
    }

    /// Notes the replica's threads, and returns whether its reply answers a pending health check.
    pub fn on_reply(
        &mut self,
        from: NodeId,
        call: u64,
        passed: bool,
        threads: u16,
        rotation: &mut Rotation,
        cx: &mut Context<'_>,
    ) -> bool {
        let Some(index) = rotation.targets.iter().position(|target| target.node == from) else {
            return false;
        };

        rotation.targets[index].threads = threads.into();
        let is_check = self.checks[index].pending.take_if(|pending| *pending == call).is_some();
        if is_check {
            let is_in_time = self.check_timeout.is_none_or(|it| cx.now() <= self.checked_at + it);
            self.record_check(index, passed && is_in_time, rotation, cx);
        }
        is_check
    }

    fn record_check(
        &mut self,
        index: usize,
        passed: bool,
        rotation: &mut Rotation,
        cx: &mut Context<'_>,
    ) {
        let target = &mut rotation.targets[index];
        let streak = &mut self.checks[index].contrary_streak;
        *streak = if passed == target.is_healthy { 0 } else { *streak + 1 };
        if *streak < if passed { self.healthy_threshold } else { self.unhealthy_threshold } {
            return;
        }

        let node = target.node;
        let checks = std::mem::take(streak);
        target.is_healthy = passed;
        if passed {
            target.joined_at = Some(cx.now());
            fire!(cx, Readmit, node, checks);
        } else {
            fire!(cx, Eject, node, checks);
            cx.doubt(node);
            cx.report_detection(phrase!(
                "{balancer} takes {node} out of rotation",
                balancer = cx.me()
            ));
        }
    }
}
