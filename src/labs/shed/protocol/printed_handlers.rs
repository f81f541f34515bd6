//! Connects the course's load shedder (`as-printed`) to the service, and reports which of its flaws each request meets.

use std::collections::VecDeque;

use faultline_kit::fire;
use faultline_kit::path::{Dequeue, Job, Load, Outcome, PathCx, Rejection, Request, SequenceMap};
use faultline_sim::Time;

use super::config::{HIGHEST_CLASS, LOWEST_IMPORTANT_CLASS};
use super::printed;
use super::rules::reasons;
use super::shedder::{AdmissionDecision, Shedder};

impl Shedder {
    fn printed_should_shed(&mut self, class: u8, cx: PathCx<Self>) -> printed::PrintedDecision {
        let now = cx.now();
        let threads = cx.config().threads;
        let bound = cx.config().bound;
        self.cpu_meter.advance(now, self.printed_shedder.current_queue_size, threads);
        let cpu = self.cpu_meter.utilization_percent;
        let mut chance = |share: u64| cx.pick(1_000_000) < share;
        self.printed_shedder.should_shed_request(class, bound, cpu, &mut chance)
    }

    /// Models `process_request`. Returns the error outcome if the request is shed, or `None` if it is admitted.
    fn printed_process_request(
        &mut self,
        class: u8,
        late: bool,
        in_service: u32,
        cx: PathCx<Self>,
    ) -> Option<Outcome> {
        use printed::PrintedDecision::{
            Admit, ShedForCpu, ShedForPriority, ShedForQueueSize, TypeError,
        };

        let verdict = self.printed_should_shed(class, cx);
        let size = self.printed_shedder.current_queue_size;
        let cpu = self.cpu_meter.utilization_percent;
        let bound = cx.config().bound;

        let important = class >= LOWEST_IMPORTANT_CLASS;
        match verdict {
            Admit if late => fire!(cx, PrintedNoAge, class, size, cpu),
            Admit if size == bound => fire!(cx, PrintedOneMore, class, size, cpu),
            Admit => fire!(cx, PrintedAdmit, class, size, cpu),
            ShedForQueueSize => fire!(cx, PrintedShed, class, size, cpu),
            ShedForPriority if size == 0 => fire!(cx, PrintedIdle, class, size, cpu),
            ShedForPriority => fire!(cx, PrintedShedLow, class, size, cpu),
            ShedForCpu if cpu >= 100 => fire!(cx, PrintedEverything, class, size, cpu),
            ShedForCpu if important => fire!(cx, PrintedCpu, class, size, cpu),
            ShedForCpu => fire!(cx, PrintedShed, class, size, cpu),
            TypeError => fire!(cx, PrintedTypeError, class, size, cpu),
        }

        let was_shed = verdict != Admit;
        self.last_decision = Some(AdmissionDecision {
            class,
            in_service,
            was_shed,
            shed_by_load_threshold: verdict == ShedForCpu,
        });

        match verdict {
            Admit => {
                self.printed_shedder.current_queue_size += 1;
                None
            }
            TypeError => Some(Outcome::Failed),
            ShedForQueueSize | ShedForPriority | ShedForCpu => Some(Outcome::Refused),
        }
    }

    pub(crate) fn printed_peek(&mut self, cx: PathCx<Self>) {
        let verdict = self.printed_should_shed(HIGHEST_CLASS, cx);
        let total = self.printed_shedder.total_requests;
        let cpu = self.cpu_meter.utilization_percent;
        if verdict == printed::PrintedDecision::ShedForCpu && cpu >= 100 {
            fire!(cx, PrintedEverything::HealthCheck, cpu);
        }
        fire!(cx, PrintedTwice, total);
    }

    pub(crate) fn printed_on_finish(&mut self, cx: PathCx<Self>) {
        self.cpu_meter.advance(
            cx.now(),
            self.printed_shedder.current_queue_size,
            cx.config().threads,
        );
        self.printed_shedder.current_queue_size =
            self.printed_shedder.current_queue_size.saturating_sub(1);
    }

    pub(crate) fn printed_on_arrival(
        &mut self,
        request: &Request,
        load: Load,
        cx: PathCx<Self>,
    ) -> Result<(), Rejection> {
        let in_service = load.busy + load.waiting;
        if load.busy >= load.room.threads {
            fire!(cx, PrintedNotSeen, waiting = load.waiting);
            self.last_decision = None;
            return Ok(());
        }

        let outcome = self.printed_process_request(request.class.0, false, in_service, cx);
        self.total_requests = self.printed_shedder.total_requests;
        match outcome {
            None => Ok(()),
            Some(outcome) => Err(Rejection { outcome, pushback: None }),
        }
    }

    pub(crate) fn printed_dequeue_next(
        &mut self,
        queue: &mut VecDeque<u64>,
        jobs: &SequenceMap<u64, Job<()>>,
        cx: PathCx<Self>,
    ) -> Dequeue {
        let Some(id) = queue.pop_front() else { return Dequeue::Nobody };
        let Some(job) = jobs.get(id) else { return Dequeue::Nobody };
        let late = job.is_expired(cx.now());
        let outcome = self.printed_process_request(job.class.0, late, jobs.len() as u32, cx);
        self.total_requests = self.printed_shedder.total_requests;
        match outcome {
            None => Dequeue::Take(id),
            Some(outcome) => Dequeue::Drop(id, outcome),
        }
    }
}

/// Measures thread utilization over the last whole second.
#[derive(Clone, Copy, Debug, Default)]
pub struct CpuMeter {
    current_second: u64,
    updated_at: Time,
    busy_us: u64,
    utilization_percent: u64,
}

impl CpuMeter {
    /// Advances the measurement to `now`. `busy` is the number of threads that have been busy since the last update.
    fn advance(&mut self, now: Time, busy: u32, threads: u32) {
        let busy = u64::from(busy);
        let most = u64::from(threads) * 1_000_000;
        let second = now.0 / 1_000_000;
        if second > self.current_second {
            let end = Time((self.current_second + 1) * 1_000_000);
            let whole = if second > self.current_second + 1 {
                busy * 1_000_000
            } else {
                self.busy_us + busy * end.since(self.updated_at).us()
            };

            self.utilization_percent = (whole * 100 / most.max(1)).min(100);
            self.current_second = second;
            self.busy_us = 0;
            self.updated_at = Time(second * 1_000_000);
        }

        self.busy_us += busy * now.since(self.updated_at).us();
        self.updated_at = now;
    }
}
