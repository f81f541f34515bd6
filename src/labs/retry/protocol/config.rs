//! The lab's parameters, and the settings derived from them.

use faultline_kit::backoff::{Backoff, BackoffPolicy, Jitter};
use faultline_kit::path::{self, Arrivals, Capacity, Plan, Work, params, validate};
use faultline_kit::{Param, SWITCH, budget, params, seeded_bug};
use faultline_sim::{Latency, LinkSettings, NodeId, Phrase, Span, msg, phrase};

use super::mechanism::RetryPolicy;
use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// How requests arrive. Closed: each user waits for an answer before sending the next
        /// request. In all other modes nobody waits.
        arrivals: Arrivals = params::ARRIVAL;
        /// Requests per second. Batch: how many are sent at once. Closed: how many users there are.
        rate: u64 = Param { default: 20, ..params::RATE };
        /// Number of services between the client and the database. Each of them is also a caller.
        layers: u8 = Param::of("layers", "Service layers", "", (0, 3), 1).group(Param::SERVERS);
        /// Who retries: only the client, or every caller on the path. As printed: every caller.
        each_layer: bool =
            Param::words("retry_at", "Who retries", &["client", "each-layer"], 0);
        /// Maximum number of calls per request, including the first. As printed: max_retries + 1, which is 4 in the
        /// course.
        attempts: u32 = Param::of("attempts", "Attempts", "", (0, 250), 4).live();
        /// How the wait grows from one retry to the next. As printed: exponential, without a cap.
        backoff: Backoff = Param::words("backoff", "Backoff", Backoff::WORDS, 3).group(msg!("Backoff")).live();
        /// How much of the wait is random. As printed: additive, which adds up to one second.
        jitter: Jitter = Param::words("jitter", "Jitter", Jitter::WORDS, 3).group(msg!("Backoff")).live();
        /// The wait before the first retry, from which later ones grow. As printed: base_delay, which is 1000 ms in the
        /// course.
        base: Span = Param::of("base_ms", "First wait", "ms", (1, 60_000), 100).group(msg!("Backoff")).live();
        /// The limit of the backoff. Additive jitter and a server's hint can make a wait longer.
        cap: Span = Param::of("cap_ms", "Backoff limit", "ms", (1, 600_000), 2_000).group(msg!("Backoff")).live();
        /// Time limit for one call. 0: only the deadline of the whole request counts. As printed,
        /// this and the deadline must be whole seconds.
        timeout: Span =
            Param::of("timeout_ms", "Call timeout", "ms", (0, 600_000), 1_000).live();
        /// The timeout of each service, as a percentage of its caller's. Below 100 %, inner services give up first.
        /// Above, they keep working after their caller has given up.
        timeout_percent: u64 =
            Param::of("timeout_percent", "Timeout per layer", "%", (10, 400), 100).live();
        /// How long a user waits, all attempts included. 0: no time is left at all. As printed: timeout_seconds, which
        /// is 30000 ms in the course.
        deadline: Span = Param::of(
            "deadline_ms",
            "Request deadline",
            "ms",
            (0, 2_000_000_000),
            2_000,
        ).live();
        /// Whether a call carries its deadline, so that the callee can drop work that nobody waits
        /// for.
        propagate: bool = Param::words("propagate", "Send deadlines", SWITCH, 1).live();
        /// Limits the total number of retries: no limit, a share of the requests, the retry quota of the AWS SDKs, or
        /// gRPC's retry throttling.
        budget_kind: budget::BudgetKind =
            Param::words("budget", "Retry budget", budget::BudgetKind::WORDS, 1).group(msg!("Retry budget")).live();
        /// Number of retries allowed per 100 requests, with the "ratio" budget.
        budget_percent: u64 =
            Param::of("budget_percent", "Budget ratio", "%", (0, 100), 10).group(msg!("Retry budget")).live();
        /// If there is no answer after this time, send a second call and use the first answer. 0:
        /// off.
        hedge: Span = Param::of("hedge_ms", "Hedge after", "ms", (0, 60_000), 0).group(msg!("Hedging")).live();
        /// Adds a second database, which receives every second attempt and all hedged calls.
        replica: bool = Param::words("replica", "Replica", SWITCH, 0).group(msg!("Hedging"));
        /// How long a full database asks callers to wait before they retry. 0: it does not ask.
        pushback: Span = Param::of("pushback_ms", "Retry-After", "ms", (0, 60_000), 500).group(msg!("Backoff")).live();
        /// Whether the database recognizes a request that it has already executed. Without keys, a request that may
        /// have been executed is not retried.
        keys: bool = Param::words("keys", "Idempotency keys", SWITCH, 1);
        /// Which request is served next when a database thread is free.
        newest_first: bool =
            Param::words("order", "Served first", &["oldest", "newest"], 0).group(Param::SERVERS).live();
        /// Contended, for a batch: all clients write the same row. A client that started before the
        /// last write gets a conflict (optimistic concurrency).
        contended: bool = Param::words("writes", "Writes", &["independent", "contended"], 0).group(Param::SERVERS);
        /// How many requests the database works on at the same time.
        threads: u32 =
            Param { name: "threads", label: "Database threads", default: 10, ..params::THREADS };
        /// How many requests may wait for a thread. When the queue is full, the next one is
        /// rejected.
        queue: u32 = Param { name: "queue", label: "Database queue", ..params::QUEUE };
        /// Average time that the database works on a request.
        work_time: Span = params::WORK_MS;
        /// How the work time varies around its average.
        work_kind: Work = params::WORK_KIND;
        /// How long a message takes to arrive.
        latency: Span = params::LATENCY;
        /// How much latencies vary (log-normal). 0: not at all.
        latency_percent: u32 =
            Param::of("latency_percent", "Latency variation", "%", (0, 200), 0).group(Param::LINKS);
        /// Closed arrivals: average time between an answer and the same user's next request.
        think: Span = params::THINK;
        /// Each request at the database uses 64 kB, whether it is running or queued. When memory is full, new requests
        /// are rejected.
        memory: u64 = Param { label: "Database memory", default: 640, ..params::MEMORY };
    }
}

/// Capacity of the intermediate services, large enough that the database is the bottleneck.
const SERVICE_CAPACITY: Capacity = Capacity { threads: 1_000, queue: 1_000 };

impl Config {
    /// Returns the backoff settings.
    pub fn backoff_policy(&self) -> BackoffPolicy {
        let Config { backoff, jitter, base, cap, .. } = *self;
        seeded_bug!(self, as_printed, backoff = Backoff::Exponential);
        seeded_bug!(self, as_printed, jitter = Jitter::Additive);
        BackoffPolicy { backoff, jitter, base, cap }
    }

    /// Returns the kind of retry budget, and its ratio in percent.
    pub fn budget_settings(&self) -> (budget::BudgetKind, u64) {
        (self.budget_kind, self.budget_percent)
    }

    /// Returns whether only the first of several concurrent writes succeeds.
    pub fn uses_optimistic_concurrency(&self) -> bool {
        self.contended && self.arrivals == Arrivals::Batch
    }

    /// Returns a warning if the settings overload the database or make every call time out.
    pub fn config_warning(&self) -> Option<Phrase> {
        let plan = path::Config::plan(self);
        validate::overload(plan, self.work_time, self.threads).or_else(|| {
            validate::timeout_too_short(phrase!("the call timeout"), self.timeout, self.latency)
        })
    }

    pub fn link_settings(&self) -> LinkSettings {
        LinkSettings::reliable(match self.latency_percent {
            0 => Latency::Constant(self.latency),
            percent => Latency::LogNormal { median: self.latency, sigma: 10 * percent },
        })
    }

    /// Returns the call timeout of node `me`, regardless of any deadline. Zero means no timeout.
    pub fn call_timeout_of(&self, me: NodeId) -> Span {
        let inside = if me.letter() == 's' { me.number() } else { 0 };
        let share = |timeout: u64, _| timeout * self.timeout_percent / 100;
        let timeout = (0..inside).fold(self.timeout.us(), share);
        Span(timeout.max(self.timeout.us().min(1)))
    }

    /// Returns the callers' retry policy.
    pub fn retry_policy(&self) -> RetryPolicy {
        RetryPolicy {
            max_attempts: self.attempts,
            backoff_policy: self.backoff_policy(),
            idempotency_keys: self.keys,
            flaw: self.flaw,
        }
    }

    /// Returns the node that `me` calls for the given zero-based attempt, or `None` if `me` is a database.
    pub fn callee(&self, me: NodeId, attempt_index: u32) -> Option<NodeId> {
        let next = match me.letter() {
            'c' => 1,
            's' => me.number() + 1,
            _ => return None,
        };

        let other = self.replica && attempt_index % 2 == 1;
        Some(if next <= self.layers {
            NodeId::new('s', next)
        } else if other {
            REPLICA
        } else {
            DATABASE
        })
    }

    /// Returns whether node `me` retries failed calls.
    pub fn may_retry(&self, me: NodeId) -> bool {
        seeded_bug!(self, as_printed, return true);
        me.is_client() || self.each_layer
    }
}

/// The primary database, at the end of the request path.
pub const DATABASE: NodeId = NodeId::new('d', 1);
pub const REPLICA: NodeId = NodeId::new('d', 2);

pub fn is_database(id: NodeId) -> bool {
    id.letter() == DATABASE.letter()
}

impl path::Config for Config {
    fn plan(&self) -> Plan {
        Plan { arrivals: self.arrivals, rate: self.rate, think: self.think }
    }

    fn is_last(&self, id: NodeId) -> bool {
        is_database(id)
    }

    fn pool(&self, server: NodeId, _: usize) -> Capacity {
        if !is_database(server) {
            return SERVICE_CAPACITY;
        }
        Capacity { threads: self.threads, queue: self.queue }
            .within(params::requests_in(self.memory))
    }

    fn beyond(&self) -> u32 {
        seeded_bug!(self, Flaw::OffByOne, return 1);
        0
    }

    fn work(&self, server: NodeId) -> (Work, Span) {
        if is_database(server) {
            (self.work_kind, self.work_time)
        } else {
            (Work::Constant, Span::ZERO)
        }
    }

    fn late_after(&self) -> Span {
        let callers = (1..=self.layers).map(|layer| self.call_timeout_of(NodeId::new('s', layer)));
        let shortest = callers.filter(|timeout| *timeout > Span::ZERO).min();
        params::at_server(shortest.unwrap_or(self.deadline), self.latency)
    }

    fn set(&mut self, name: &str, value: u64) -> Result<(), String> {
        Config::set(self, name, value)
    }
}
