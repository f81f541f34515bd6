//! The lab's parameters, and the settings derived from them.

use faultline_kit::choices;
use faultline_kit::params;
use faultline_kit::path::mechanism::CLASS_DRAWS;
use faultline_kit::path::{self, Arrivals, Capacity, Class, Plan, Work, params, validate};
use faultline_kit::{Param, SWITCH, Setup, seeded_bug};
use faultline_sim::{Latency, LinkSettings, NodeId, Phrase, Span, phrase};

use super::limit;
use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// How requests arrive. Closed: each user waits for an answer before sending the next
        /// request. In all other modes nobody waits.
        arrivals: Arrivals = params::ARRIVAL;
        /// Requests per second. Batch: how many are sent at once. Closed: how many users there are.
        rate: u64 = Param { default: 60, ..params::RATE };
        /// Which requests are rejected under overload. "drop-expired" only drops those that can no longer be served in
        /// time. The printed code has its own policy: it rejects a
        /// tenth of the low classes, regardless of load (shed_probability).
        policy: SheddingPolicy =
            Param::words("policy", "Shedding", SheddingPolicy::WORDS, 2).live();
        /// A concurrency limit for the service that adapts to response times.
        limit: limit::LimitAlgorithm =
            Param::words("limit", "Adaptive limit", limit::LimitAlgorithm::WORDS, 0).live();
        /// Whether a client stops sending some of its requests when many are rejected.
        client_throttling: bool = Param::words("throttle", "Client-side throttling", SWITCH, 0).live();
        /// A throttling client sends at most this percentage of its recently accepted requests.
        k: u64 = Param::of("k_percent", "K", "%", (110, 1_000), 200).live();
        /// How many requests the service works on at the same time.
        threads: u32 = Param { name: "threads", range: (1, 200), default: 4, ..params::THREADS };
        /// Each request at the service uses 64 kB, whether it is running or queued. When memory is full, new requests
        /// are rejected.
        memory: u64 = params::MEMORY;
        /// Maximum number of requests in the service, running or queued. As printed: max_queue_size, which is 1000 in
        /// the course.
        bound: u32 = Param::of("bound", "Bound", "requests", (1, 2_000), 40).live();
        /// If the shortest wait in an interval stays above this, the queue is a standing queue.
        target: Span = Param::of("target_ms", "CoDel target", "ms", (1, 1_000), 20).live();
        /// The period over which CoDel measures the shortest wait.
        interval: Span = Param::of("interval_ms", "CoDel interval", "ms", (1, 10_000), 100).live();
        /// How long a user waits for an answer.
        user_timeout: Span =
            Param::of("patience_ms", "Users wait for", "ms", (1, 600_000), 1_000).group(Param::USERS).live();
        /// Share of requests that are important: classes 5 to 9.
        important: u64 = Param::of("important_percent", "Important requests", "%", (0, 100), 56).group(Param::USERS).live();
        /// Average time that the service works on a request.
        work_time: Span = Param { default: 40, ..params::WORK_MS };
        /// How the work time varies around its average.
        work_kind: Work = params::WORK_KIND;
        /// How long a message takes to arrive.
        latency: Span = params::LATENCY;
        /// Closed arrivals: average time between an answer and the same user's next request.
        think: Span = params::THINK;
        /// How many services call each other in a chain. The last one does the work, and the others
        /// wait for it.
        layers: u8 = params::LAYERS;
        /// Whether a service drops requests that can no longer be served in time. "by-policy": with every policy
        /// except "none". "serve": only with "drop-expired".
        late: LateRequests = Param::words("late", "Late requests", LateRequests::WORDS, 0);
    }
}

choices! {
    /// Selects which requests are rejected under overload.
    pub enum SheddingPolicy {
        /// Rejects nothing until memory is full.
        None,
        /// Rejects new requests once the bound is reached.
        Bounded,
        /// Rejects low-priority classes first.
        Priority,
        /// Drops requests that have waited too long in a standing queue.
        Codel,
        /// Like `Bounded`, but serves the newest request first under load.
        Newest,
        /// Accepts every request, but drops those that can no longer be served in time when they are dequeued.
        DropExpired,
    }
}

choices! {
    /// Selects what happens to a request that can no longer be served in time.
    pub enum LateRequests {
        /// Drops it, unless shedding is off.
        ByPolicy,
        /// Drops it.
        Drop,
        /// Serves it, unless dropping it is the whole policy.
        Serve,
    }
}

impl SheddingPolicy {
    /// Returns whether the policy limits the number of requests in the service.
    pub fn is_bounded(self) -> bool {
        match self {
            SheddingPolicy::None | SheddingPolicy::DropExpired => false,
            SheddingPolicy::Bounded
            | SheddingPolicy::Priority
            | SheddingPolicy::Codel
            | SheddingPolicy::Newest => true,
        }
    }
}

/// The highest priority class. The lowest is 1.
pub const HIGHEST_CLASS: u8 = 9;

/// The lowest class that counts as important.
pub const LOWEST_IMPORTANT_CLASS: u8 = 5;

impl Config {
    /// Returns the multiplier K in percent, if client-side throttling is on.
    pub fn throttle_multiplier(&self) -> Option<u64> {
        self.client_throttling.then_some(self.k)
    }

    /// Returns a warning if the settings overload the service or make every request time out.
    pub fn config_warning(&self) -> Option<Phrase> {
        let plan = path::Config::plan(self);
        validate::overload(plan, self.thread_time(), self.threads).or_else(|| {
            validate::timeout_too_short(
                phrase!("the users' timeout"),
                self.user_timeout,
                self.latency,
            )
        })
    }

    pub fn link_settings(&self) -> LinkSettings {
        LinkSettings::reliable(Latency::Constant(self.latency))
    }

    /// Returns whether services check a request's deadline.
    pub fn checks_deadlines(&self) -> bool {
        seeded_bug!(self, as_printed, return false);
        seeded_bug!(self, Flaw::ServesExpired, return false);
        self.must_drop_late_requests()
    }

    /// Returns whether the settings ask for late requests to be dropped.
    pub fn must_drop_late_requests(&self) -> bool {
        match self.late {
            LateRequests::ByPolicy => self.policy != SheddingPolicy::None,
            LateRequests::Drop => true,
            LateRequests::Serve => self.policy == SheddingPolicy::DropExpired,
        }
    }

    /// Returns the setup with the request rate reset to its default. Comparing two such setups shows whether any
    /// setting other than the load has changed. Such a change would invalidate the goodput curve.
    pub fn setup_without_load(&self) -> Setup {
        let mut setup = self.setup.clone();
        let rate = params::RATE;
        setup.set_param(rate.name, rate.default).expect("the default is in the range");
        setup
    }

    /// Returns how long the first service holds a thread if nothing is faulty: the work, and each round trip.
    fn thread_time(&self) -> Span {
        let round_trips = u64::from(self.layers.saturating_sub(1));
        self.work_time + Span(2 * round_trips * self.latency.us())
    }

    /// Returns whether the arrivals or the work times are drawn at random.
    pub fn has_random_load(&self) -> bool {
        matches!(self.arrivals, Arrivals::Poisson | Arrivals::Closed)
            || self.work_kind != Work::Constant
    }

    /// Returns the latency above which the AIMD limit counts a request as dropped. The threshold is half the users'
    /// timeout, so that the limit shrinks before requests actually time out.
    pub fn slow_request_threshold(&self) -> Span {
        Span(self.user_timeout.us() / 2)
    }

    /// Returns the admission limit of `class`. A request of that class is rejected if the service already holds this
    /// many requests. Higher classes have higher limits, and the limit of the highest class equals the bound.
    pub fn admission_limit_for_class(&self, class: u8) -> u32 {
        let class = u32::from(effective_priority(class));
        seeded_bug!(self, Flaw::HighFirst, class = u32::from(HIGHEST_CLASS) + 1 - class);
        let least = self.threads.min(self.bound);
        least + (self.bound - least) * class / u32::from(HIGHEST_CLASS)
    }
}

/// Returns the effective priority of `class`. An invalid or missing class counts as the lowest class.
pub fn effective_priority(class: u8) -> u8 {
    if (1..=HIGHEST_CLASS).contains(&class) { class } else { 1 }
}

impl path::Config for Config {
    fn plan(&self) -> Plan {
        Plan { arrivals: self.arrivals, rate: self.rate, think: self.think }
    }

    fn is_last(&self, id: NodeId) -> bool {
        id == NodeId::new('s', self.layers)
    }

    fn pool(&self, _: NodeId, _: usize) -> Capacity {
        // Every request uses memory, whether it is running or queued.
        let room = params::requests_in(self.memory);
        Capacity { threads: self.threads, queue: room }.within(room)
    }

    /// Returns the policy's queue limit, regardless of memory.
    fn most_waiting(&self, _: NodeId, _: usize) -> Option<u32> {
        self.policy.is_bounded().then(|| self.bound.saturating_sub(self.threads))
    }

    fn beyond(&self) -> u32 {
        seeded_bug!(self, Flaw::OffByOne, return 1);
        0
    }

    fn work(&self, server: NodeId) -> (Work, Span) {
        if self.is_last(server) {
            (self.work_kind, self.work_time)
        } else {
            (Work::Constant, Span::ZERO)
        }
    }

    fn class(&self, drawn: u64) -> Class {
        // Low random draws map to the important classes, and all other draws map to the unimportant classes. Within
        // each group, all classes are equally likely.
        let important = self.important * CLASS_DRAWS / 100;
        let (offset, range_len, classes) = match drawn.checked_sub(important) {
            None => (drawn, important, LOWEST_IMPORTANT_CLASS..HIGHEST_CLASS + 1),
            Some(offset) => (offset, CLASS_DRAWS - important, 1..LOWEST_IMPORTANT_CLASS),
        };
        Class(classes.start + (offset * classes.len() as u64 / range_len) as u8)
    }

    fn late_after(&self) -> Span {
        params::at_server(self.user_timeout, self.latency)
    }

    fn set(&mut self, name: &str, value: u64) -> Result<(), String> {
        Config::set(self, name, value)
    }
}
