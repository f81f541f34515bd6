//! The lab's parameters, and the settings derived from them.

use faultline_kit::breaker::{Settings, WindowKind};
use faultline_kit::params;
use faultline_kit::path::{self, Arrivals, Capacity, Plan, Work, params, validate};
use faultline_kit::{Param, SWITCH, seeded_bug};
use faultline_sim::{Latency, LinkSettings, NodeId, Phrase, Span, msg, phrase};

use super::retries::{Outermost, Retries};
use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// How requests arrive. Closed: each user waits for an answer before sending the next
        /// request. In all other modes nobody waits.
        arrivals: Arrivals = params::ARRIVAL;
        /// Requests per second. Batch: how many are sent at once. Closed: how many users there are.
        rate: u64 = params::RATE;
        /// Whether the gateway has a circuit breaker in front of the service.
        on: bool = Param::words("breaker", "Breaker", SWITCH, 1);
        /// What opens the breaker: failures in a row, or the failure rate of the last calls or of
        /// the last seconds. As printed: always in a row.
        window: WindowKind = Param::words("window", "Window", WindowKind::WORDS, 2).live();
        /// Window size, in calls, seconds or consecutive failures. As printed: failure_threshold, which is 5 in the
        /// course.
        size: u32 = Param::of("size", "Window size", "", (1, 1_000), 5).live();
        /// Minimum number of calls in the window before the breaker evaluates the failure rate. A smaller window is
        /// evaluated when it is full.
        minimum: u32 = Param::of("minimum", "Minimum number of calls", "calls", (1, 1_000), 10).live();
        /// The breaker opens when at least this share of the calls in the window failed.
        failure_percent: u32 =
            Param::of("failure_percent", "Failure-rate threshold", "%", (1, 100), 50).live();
        /// The breaker opens when at least this share of the calls in the window was slow.
        slow_percent: u32 =
            Param::of("slow_percent", "Slow-call-rate threshold", "%", (1, 100), 80).live();
        /// A call that takes longer than this counts as slow.
        slow_after: Span =
            Param::of("slow_ms", "A call is slow after", "ms", (1, 60_000), 200).live();
        /// After this time the gateway abandons a call, and the breaker counts a failure. The printed code has no
        /// timeout.
        call_timeout: Span =
            Param::of("call_timeout_ms", "Call timeout", "ms", (1, 600_000), 500).live();
        /// How long an open breaker rejects all calls. As printed: timeout, which is 60000 ms in the course.
        open_for: Span = Param::of("open_ms", "Stays open for", "ms", (10, 600_000), 1_000).group(msg!("Recovery")).live();
        /// Doubles the open time whenever the probes fail, up to 16 times the initial wait.
        grows: bool = Param::words("open_grows", "Open time grows", SWITCH, 0).group(msg!("Recovery")).live();
        /// Whether the breaker becomes half-open with the next call after the wait, or by a timer.
        automatic: bool = Param::words("half_opens", "Becomes half-open", &["lazily", "by-itself"], 0).group(msg!("Recovery"));
        /// How many calls may test whether the service works again. The printed code has no limit.
        permits: u32 = Param::of("permits", "Calls permitted while half-open", "calls", (1, 100), 3).group(msg!("Recovery")).live();
        /// Maximum number of calls per request, including the first. 1: the gateway does not retry. The printed code
        /// never retries.
        attempts: u32 = Param::of("attempts", "Attempts", "", (1, 10), 1).group(msg!("Retries")).live();
        /// Retries outermost: the breaker counts every attempt. Breaker outermost: it counts each
        /// request once, however many attempts there are.
        outermost: Outermost = Param::words("outermost", "Outermost", Outermost::WORDS, 0).group(msg!("Retries"));
        /// How long the gateway waits before a retry.
        retry_after: Span =
            Param::of("retry_ms", "Wait before a retry", "ms", (1, 60_000), 50).group(msg!("Retries")).live();
        /// Whether a call that the breaker rejects is retried like one that failed.
        retry_rejected: bool =
            Param::words("retry_rejected", "Retry rejected calls", SWITCH, 0).group(msg!("Retries")).live();
        /// How many services call each other in a chain. The last one does the work, and the others
        /// wait for it.
        layers: u8 = params::LAYERS;
        /// How long a user waits for an answer.
        user_timeout: Span =
            Param::of("patience_ms", "Users wait for", "ms", (1, 600_000), 1_000).group(Param::USERS).live();
        /// How many calls the gateway can wait for at the same time.
        gateway_threads: u32 =
            Param::of("gateway_threads", "Gateway threads", "", (1, 1_000), 50).group(Param::SERVERS).live();
        /// How many requests the service works on at the same time.
        threads: u32 = params::THREADS;
        /// How many requests may wait for a thread. When the queue is full, the next one is
        /// rejected.
        queue: u32 = Param { default: 1_000, ..params::QUEUE };
        /// Average time that the service works on a request.
        work_time: Span = params::WORK_MS;
        /// How the work time varies around its average.
        work_kind: Work = params::WORK_KIND;
        /// How long a message takes to arrive.
        latency: Span = params::LATENCY;
        /// Closed arrivals: average time between an answer and the same user's next request.
        think: Span = params::THINK;
        /// Each request at the service uses 64 kB, whether it is running or queued. When memory is full, new requests
        /// are rejected.
        memory: u64 = Param { default: 640, ..params::MEMORY };
    }
}

/// Maximum number of requests that can wait for a gateway thread.
const GATEWAY_QUEUE_LIMIT: u32 = 20;

impl Config {
    /// Returns the breaker's settings.
    pub fn breaker_settings(&self) -> Settings {
        Settings {
            window: self.window,
            size: self.size,
            minimum: self.minimum,
            failure_percent: self.failure_percent,
            slow_percent: self.slow_percent,
            slow_after: self.slow_after,
            open_for: self.open_for,
            grows: self.grows,
            permits: self.permits,
        }
    }

    /// Returns the gateway's retry settings.
    pub fn retry_settings(&self) -> Retries {
        Retries {
            max_attempts: self.attempts,
            delay: self.retry_after,
            retry_rejected: self.retry_rejected,
            outermost: self.outermost,
        }
    }

    /// Returns the service that `service` calls, or `None` for the last one in the chain.
    pub fn next_in_chain(&self, service: NodeId) -> Option<NodeId> {
        path::next_service(service, self.layers)
    }

    /// Returns a warning if the settings overload the service or make every call time out.
    pub fn warning(&self) -> Option<Phrase> {
        let plan = path::Config::plan(self);
        validate::overload(plan, self.work_time, self.threads).or_else(|| {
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
}

impl path::Config for Config {
    fn plan(&self) -> Plan {
        Plan { arrivals: self.arrivals, rate: self.rate, think: self.think }
    }

    fn is_last(&self, id: NodeId) -> bool {
        id == NodeId::new('s', self.layers)
    }

    fn pool(&self, server: NodeId, _: usize) -> Capacity {
        if server.letter() == 'g' {
            return Capacity { threads: self.gateway_threads, queue: GATEWAY_QUEUE_LIMIT };
        }
        Capacity { threads: self.threads, queue: self.queue }
            .within(params::requests_in(self.memory))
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

    fn late_after(&self) -> Span {
        params::at_server(self.call_timeout.min(self.slow_after), self.latency)
    }

    fn set(&mut self, name: &str, value: u64) -> Result<(), String> {
        Config::set(self, name, value)
    }
}
