//! The lab's parameters, and the settings derived from them.

use faultline_kit::Param;
use faultline_kit::choices;
use faultline_kit::params;
use faultline_kit::path::mechanism::CLASS_DRAWS;
use faultline_kit::path::{self, Arrivals, Capacity, Class, Plan, Work, params, validate};
use faultline_sim::{Latency, LinkSettings, NodeId, Phrase, Span, phrase};

use super::variants::Flaw;

/// Number of services that the gateway depends on: A, B and C.
pub const DEPENDENCIES: usize = 3;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// How requests arrive. Closed: each user waits for an answer before sending the next
        /// request. In all other modes nobody waits.
        arrivals: Arrivals = params::ARRIVAL;
        /// Requests per second. Batch: how many are sent at once. Closed: how many users there are.
        rate: u64 = Param { default: 60, ..params::RATE };
        /// Shared: one thread pool for all. Pools: each dependency has its own. Semaphores: one pool, but each
        /// dependency has a limited number of permits.
        walls: Isolation = Param::words("walls", "Bulkheads", Isolation::WORDS, 1);
        /// Maximum number of concurrent calls to A. Shared: these threads are added to the shared pool.
        threads_a: u32 = Param::of("threads_a", "Threads for A", "", (1, 500), 10).live();
        /// Maximum number of concurrent calls to B. Shared: these threads are added to the shared pool.
        threads_b: u32 = Param::of("threads_b", "Threads for B", "", (1, 500), 10).live();
        /// Maximum number of concurrent calls to C. Shared: these threads are added to the shared pool.
        threads_c: u32 = Param::of("threads_c", "Threads for C", "", (1, 500), 10).live();
        /// How many requests may wait for a thread of each pool. Semaphores: none may wait.
        waiting: u32 = Param::of("waiting", "Queue length", "requests", (0, 1_000), 10).live();
        /// A request that waits longer than this for a thread is rejected.
        wait: Span = Param::of("wait_ms", "Longest wait", "ms", (1, 60_000), 500).live();
        /// After this time the gateway abandons the call, and the user gets an error.
        call_timeout: Span =
            Param::of("call_timeout_ms", "Call timeout", "ms", (1, 600_000), 2_000).live();
        /// Whether a thread is freed when its call times out, or stays busy until the answer arrives (10 s at most).
        /// Many thread pools cannot interrupt a thread.
        threads_stay: bool =
            Param::words("after_timeout", "Thread after a timeout", &["is-free", "stays-busy"], 0)
                .live();
        /// How long a user waits for an answer.
        user_timeout: Span =
            Param::of("patience_ms", "Users wait for", "ms", (1, 600_000), 3_000).group(Param::USERS).live();
        /// Average time that the service works on a request.
        work_time: Span = Param { default: 100, ..params::WORK_MS };
        /// How the work time varies around its average.
        work_kind: Work = params::WORK_KIND;
        /// How long a message takes to arrive.
        latency: Span = params::LATENCY;
        /// Closed arrivals: average time between an answer and the same user's next request.
        think: Span = params::THINK;
        /// How many services call each other in a chain for each dependency. The last one does the
        /// work, and the others wait for it.
        layers: u8 = Param { meaning: "", ..params::LAYERS };
    }
}

choices! {
    /// The way the gateway isolates its dependencies from each other.
    pub enum Isolation {
        /// No isolation: all dependencies share one thread pool.
        Shared,
        /// One thread pool and queue per dependency.
        Pools,
        /// One shared pool, with a limited number of permits per dependency and no queue.
        Semaphores,
    }
}

/// Capacity of each dependency, large enough that only the gateway runs out of threads.
const DEPENDENCY_CAPACITY: Capacity = Capacity { threads: 2_000, queue: 0 };

impl Config {
    /// Returns the number of threads, or permits, for each dependency.
    pub fn pool_sizes(&self) -> [u32; DEPENDENCIES] {
        [self.threads_a, self.threads_b, self.threads_c]
    }

    /// Returns a warning if the settings overload the gateway or make every call time out.
    pub fn warning(&self) -> Option<Phrase> {
        let threads = match self.walls {
            Isolation::Shared => self.total_threads(),
            // Each dependency gets a third of the requests, so the smallest pool fills first. The gateway's effective
            // capacity is therefore three times that pool's size.
            Isolation::Pools | Isolation::Semaphores => {
                self.pool_sizes().into_iter().min().unwrap_or(0) * DEPENDENCIES as u32
            }
        };

        validate::overload(path::Config::plan(self), self.work_time, threads).or_else(|| {
            validate::timeout_too_short(
                phrase!("the call timeout"),
                self.call_timeout,
                self.latency,
            )
        })
    }

    pub fn link_settings(&self) -> LinkSettings {
        LinkSettings::reliable(Latency::Constant(self.latency))
    }

    /// Returns the gateway's total number of threads.
    pub fn total_threads(&self) -> u32 {
        self.pool_sizes().iter().sum()
    }
}

/// Returns the next service in a dependency's chain of `layers` services, or `None` after the last.
pub fn next_in_chain(service: NodeId, layers: u8) -> Option<NodeId> {
    let next = service.number() + DEPENDENCIES as u8;
    (next <= layers * DEPENDENCIES as u8).then(|| NodeId::new('s', next))
}

impl path::Config for Config {
    fn plan(&self) -> Plan {
        Plan { arrivals: self.arrivals, rate: self.rate, think: self.think }
    }

    fn is_last(&self, id: NodeId) -> bool {
        id.letter() == 's' && next_in_chain(id, self.layers).is_none()
    }

    fn pools(&self, server: NodeId) -> usize {
        if server.letter() == 'g' && self.walls == Isolation::Pools { DEPENDENCIES } else { 1 }
    }

    fn pool(&self, server: NodeId, pool: usize) -> Capacity {
        match (server.letter(), self.walls) {
            ('g', Isolation::Shared) => Capacity {
                threads: self.total_threads(),
                queue: self.waiting * DEPENDENCIES as u32,
            },
            ('g', Isolation::Pools) => {
                Capacity { threads: self.pool_sizes()[pool], queue: self.waiting }
            }
            ('g', Isolation::Semaphores) => Capacity { threads: self.total_threads(), queue: 0 },
            _ => DEPENDENCY_CAPACITY,
        }
    }

    fn longest_wait(&self, server: NodeId) -> Option<Span> {
        (server.letter() == 'g' && !self.has(Flaw::WaitsForEver)).then_some(self.wait)
    }

    fn beyond(&self) -> u32 {
        u32::from(self.has(Flaw::OffByOne))
    }

    fn work(&self, server: NodeId) -> (Work, Span) {
        if self.is_last(server) {
            (self.work_kind, self.work_time)
        } else {
            (Work::Constant, Span::ZERO)
        }
    }

    /// Spreads requests evenly over the dependencies.
    fn class(&self, drawn: u64) -> Class {
        Class((drawn * DEPENDENCIES as u64 / CLASS_DRAWS) as u8)
    }

    fn late_after(&self) -> Span {
        params::at_server(self.call_timeout, self.latency)
    }

    fn set(&mut self, name: &str, value: u64) -> Result<(), String> {
        Config::set(self, name, value)
    }
}
