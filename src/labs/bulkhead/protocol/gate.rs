//! Connects the bulkheads to the gateway, as separate thread pools or as semaphores on a shared pool.

use std::collections::VecDeque;

use faultline_kit::fire;
use faultline_kit::path::shares::ClassCounts;
use faultline_kit::path::{
    self, AfterCall, CallId, CallResult, Class, Dequeue, Job, Load, Mechanism, Nothing, Outcome,
    PathCx, Rejection, Request, SequenceMap, Step,
};
use faultline_sim::panel::Pool;
use faultline_sim::{NodeId, Panel, Span, Time, msg};

use super::config::{Config, DEPENDENCIES, Isolation, next_in_chain};
use super::mechanism::{Admission, Permits, has_waited_too_long};
use super::rules::{Rule, reasons};
use super::variants::Flaw;

#[derive(Clone, Debug)]
pub struct Bulkheads {
    me: NodeId,
    isolation: Isolation,
    borrows_threads: bool,
    pub permits: Permits,
    /// Whether each pool had a free thread when last checked. Only the deliberately broken variants (mutations) read
    /// this.
    has_free_thread: [bool; DEPENDENCIES],
    /// Request outcomes per dependency, counted at the client.
    pub outcomes: ClassCounts,
    /// Number of services in each dependency's chain.
    layers: u8,
}

pub const GATEWAY: NodeId = NodeId::new('g', 1);

/// Time after which a silent connection is closed, which frees the thread that is blocked reading from that connection.
pub const READ_TIMEOUT: Span = Span::from_secs(10);

/// A duration longer than any run.
const FOREVER: Span = Span::from_secs(1_000_000);

/// Returns the index of the dependency that serves this class of requests.
pub fn dependency_index(class: Class) -> usize {
    usize::from(class.0).min(DEPENDENCIES - 1)
}

/// Display names of the dependencies.
pub const DEPENDENCY_NAMES: [&str; DEPENDENCIES] = ["A", "B", "C"];

impl Mechanism for Bulkheads {
    type Config = Config;
    type Rule = Rule;
    type Command = Nothing;
    type Fault = Nothing;
    type Ticket = ();
    type Note = ();

    fn new(me: NodeId, config: &Config, _: Time) -> Bulkheads {
        Bulkheads {
            me,
            isolation: config.walls,
            borrows_threads: config.has(Flaw::Borrows),
            permits: Permits::new(config.pool_sizes()),
            has_free_thread: [true; DEPENDENCIES],
            outcomes: ClassCounts::default(),
            layers: config.layers,
        }
    }

    fn apply_config(&mut self, config: &Config) {
        self.permits.resize(config.pool_sizes());
    }

    fn before(&mut self, job: &mut Job<()>, cx: PathCx<Self>) -> Step<()> {
        let user_timeout = cx.config().user_timeout;
        let timeout = cx.config().call_timeout;
        match self.me.letter() {
            'c' => call_step(GATEWAY, user_timeout),
            'g' => {
                let index = dependency_index(job.class);
                fire!(cx, CallDependency, key = job.key, dependency = DEPENDENCY_NAMES[index]);
                call_step(NodeId::new('s', index as u8 + 1), timeout)
            }
            _ => match next_in_chain(self.me, self.layers) {
                Some(next) => call_step(next, timeout),
                None => Step::Answer(job.nature.outcome()),
            },
        }
    }

    fn after(
        &mut self,
        _: &mut Job<()>,
        call_result: CallResult<()>,
        _: PathCx<Self>,
    ) -> AfterCall {
        AfterCall::Answer(path::forwarded_outcome(self.me, call_result.outcome))
    }

    fn arrive(&mut self, request: &Request, load: Load, cx: PathCx<Self>) -> Result<(), Rejection> {
        if self.me != GATEWAY {
            return Ok(());
        }

        let index = dependency_index(request.class);
        let pool = self.pool(request);
        self.has_free_thread[pool] = load.busy + 1 < load.room.threads;
        if self.isolation == Isolation::Pools && pool != index {
            fire!(cx, Borrow, dependency = DEPENDENCY_NAMES[index]);
        }

        match self.isolation {
            Isolation::Pools
                if cx.config().has(Flaw::CountsAll) && self.has_free_thread.contains(&false) =>
            {
                fire!(cx, CountAll::Pools);
                REFUSED
            }
            Isolation::Shared | Isolation::Pools => Ok(()),
            // The shared pool has no free thread and will reject the request, so the request must not take a permit.
            Isolation::Semaphores if load.busy >= load.room.threads => Ok(()),
            Isolation::Semaphores => self.take_permit(index, request, cx),
        }
    }

    fn pool(&self, request: &Request) -> usize {
        let index = dependency_index(request.class);
        match self.isolation {
            _ if self.me != GATEWAY => 0,
            Isolation::Shared | Isolation::Semaphores => 0,
            Isolation::Pools if self.borrows_threads && !self.has_free_thread[index] => {
                self.has_free_thread.iter().position(|free| *free).unwrap_or(index)
            }
            Isolation::Pools => index,
        }
    }

    fn next(
        &mut self,
        queue: &mut VecDeque<u64>,
        jobs: &SequenceMap<u64, Job<()>>,
        cx: PathCx<Self>,
    ) -> Dequeue {
        let Some(id) = queue.pop_front() else { return Dequeue::Nobody };
        let Some(job) = jobs.get(id) else { return Dequeue::Nobody };

        let key = job.key;
        let now = cx.now();
        if self.me != GATEWAY || !has_waited_too_long(now, job.came, cx.config().wait) {
            return Dequeue::Take(id);
        }
        if cx.config().has(Flaw::WaitsForEver) {
            fire!(cx, WaitForEver, key, age = now.since(job.came));
            return Dequeue::Take(id);
        }

        Dequeue::Drop(id, self.on_queue_timeout(job, cx))
    }

    fn on_queue_timeout(&mut self, job: &Job<()>, cx: PathCx<Self>) -> Outcome {
        fire!(cx, WaitedTooLong, age = cx.now().since(job.came), key = job.key);
        Outcome::Refused
    }

    fn keeps_thread(&mut self, job: &Job<()>, cx: PathCx<Self>) -> Option<Span> {
        if self.me != GATEWAY || !cx.config().threads_stay {
            return None;
        }

        let key = job.key;
        let dependency = DEPENDENCY_NAMES[dependency_index(job.class)];
        if cx.config().has(Flaw::NoReadTimeout) {
            fire!(cx, WaitWithoutEnd, key, dependency);
            return Some(FOREVER);
        }

        fire!(cx, ThreadStaysBusy, key, dependency);
        Some(READ_TIMEOUT)
    }

    fn on_finish(&mut self, job: &Job<()>, outcome: Outcome, cx: PathCx<Self>) {
        let index = dependency_index(job.class);
        if job.given_up {
            fire!(cx, ThreadIsFreeAtLast, age = cx.now().since(job.came), key = job.key);
        }
        if job.caller.is_none() {
            self.outcomes.count(job.class.0, outcome.is_good());
        }

        if self.me != GATEWAY {
            return;
        }

        self.has_free_thread[job.pool.min(DEPENDENCIES - 1)] = true;
        if self.isolation != Isolation::Semaphores {
            return;
        }
        if !self.permits.release(index, outcome == Outcome::Failed, cx.config().flaw) {
            return fire!(cx, PermitLeaks, key = job.key);
        }

        let (total, free) = self.permits.total_and_free[index];
        fire!(cx, GivePermitBack, free, total, dependency = DEPENDENCY_NAMES[index]);
    }

    fn command(&mut self, command: Nothing, _: Vec<CallId>, _: PathCx<Self>) -> Vec<CallId> {
        match command {}
    }

    fn fault(&mut self, fault: Nothing, _: PathCx<Self>) {
        match fault {}
    }

    fn panels(&self) -> Vec<Panel> {
        if self.me != GATEWAY || self.isolation != Isolation::Semaphores {
            return Vec::new();
        }

        let pool = |(name, (all, free)): (&'static str, (i64, i64))| Pool {
            name,
            places: all as u64,
            taken: vec![(name, (all - free) as u64)],
            waiting: 0,
            demand: None,
        };

        let pools =
            DEPENDENCY_NAMES.into_iter().zip(self.permits.total_and_free).map(pool).collect();
        vec![Panel::Pools { title: "Permits", pools }]
    }

    fn role(&self) -> Option<&'static str> {
        let index = usize::from(self.me.number()) - 1;
        let first = [msg!("service A"), msg!("service B"), msg!("service C")];
        let names = if index < DEPENDENCIES {
            first
        } else {
            [msg!("behind A"), msg!("behind B"), msg!("behind C")]
        };
        (self.me.letter() == 's').then(|| names[index % DEPENDENCIES])
    }

    /// With chains of services, the gateway calls only the first service of each chain.
    fn calls(&self) -> Option<Vec<NodeId>> {
        let called: Vec<NodeId> = match self.me.letter() {
            'c' => return None,
            'g' => (1..=DEPENDENCIES as u8).map(|number| NodeId::new('s', number)).collect(),
            _ => next_in_chain(self.me, self.layers).into_iter().collect(),
        };
        (self.layers > 1).then_some(called)
    }

    fn pool_words(&self, pool: usize) -> (&'static str, &'static str) {
        match pool {
            _ if self.me != GATEWAY => ("Threads", "Queue"),
            _ if self.isolation != Isolation::Pools => ("Shared", "Queue"),
            0 => ("A", "Queue for A"),
            1 => ("B", "Queue for B"),
            2.. => ("C", "Queue for C"),
        }
    }

    fn class_word(class: Class) -> &'static str {
        DEPENDENCY_NAMES[dependency_index(class)]
    }
}

impl Bulkheads {
    fn take_permit(
        &mut self,
        index: usize,
        request: &Request,
        cx: PathCx<Self>,
    ) -> Result<(), Rejection> {
        let admission = self.permits.try_acquire(index, cx.config().flaw);
        let (total, free) = self.permits.total_and_free[index];
        let key = request.key;
        match admission {
            Admission::Admitted => fire!(cx, TakePermit, key, free, total),
            Admission::NoPermit => {
                fire!(cx, RefuseNoPermit, total, dependency = DEPENDENCY_NAMES[index])
            }
            Admission::SharedLimitReached(in_use) => fire!(cx, CountAll::Permits, in_use),
        }

        cx.decided_at(self.permits.line.get());
        if admission == Admission::Admitted { Ok(()) } else { REFUSED }
    }
}

const REFUSED: Result<(), Rejection> = Err(Rejection { outcome: Outcome::Refused, pushback: None });

fn call_step(to: NodeId, timeout: Span) -> Step<()> {
    let timeout = Some(timeout);
    Step::Call { to, timeout, left: timeout, ticket: (), again: None }
}
