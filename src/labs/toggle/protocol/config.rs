//! The lab's parameters, and the settings derived from them.

use faultline_kit::Param;
use faultline_kit::params;
use faultline_kit::path::mechanism::CLASS_DRAWS;
use faultline_kit::path::{self, Arrivals, Capacity, Class, Plan, Work, params, validate};
use faultline_sim::{Latency, LinkSettings, NodeId, Phrase, Span, phrase};

use super::feature::{Feature, PAGE_FEATURES};
use super::mechanism::{BrownoutOrder, ORDER_NAMES, ToggleSettings};
use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// How requests arrive. In closed mode, each user waits for an answer before sending the next request. In all
        /// other modes, users do not wait.
        arrivals: Arrivals = params::ARRIVAL;
        /// Requests per second. In batch mode, the number of requests sent at once. In closed mode, the number of
        /// users.
        rate: u64 = Param { default: 67, ..params::RATE };
        /// Share of requests that are purchases. The others are page views.
        buy_percent: u64 = Param::of("buy_percent", "Purchases", "%", (0, 100), 20).group(Param::USERS).live();
        /// Which feature the gateway turns off first when it has too few threads: none, the least valuable one, or the
        /// one that loses the least value per millisecond saved. The course's code never turns features off to save
        /// threads.
        order: BrownoutOrder = Param::words(
            "order",
            "Turns off first",
            ORDER_NAMES,
            2,
        ).live();
        /// If a feature's service takes longer than this, the page uses the feature's simple form. The course's code
        /// has no timeout.
        timeout: Span =
            Param::of("timeout_ms", "Feature timeout", "ms", (1, 60_000), 150).live();
        /// Number of recent calls from which a feature's failure rate is computed. The course's code reacts to a single
        /// call.
        window: u32 = Param::of("window", "Window size", "calls", (1, 1_000), 10).live();
        /// If at least this share of the calls in the window failed, the feature is off for all users until probes
        /// succeed.
        failure_percent: u32 =
            Param::of("failure_percent", "Failure-rate threshold", "%", (1, 100), 50).live();
        /// After a feature has been off for this long, one request tests it again. The course's code never tests it
        /// again.
        off_for: Span = Param::of("off_ms", "Stays off for", "ms", (10, 600_000), 2_000).live();
        /// How many probes in a row must succeed before the feature is on again.
        trials: u32 = Param::of("trials", "Successful probes needed", "", (1, 100), 3).live();
        /// How many pages the gateway can build at the same time.
        gateway_threads: u32 =
            Param::of("gateway_threads", "Gateway threads", "", (1, 1_000), 9).group(Param::SERVERS).live();
        /// After this time the wallet stops waiting for the bank and fails. The bank may still have made the charge.
        bank_timeout: Span =
            Param::of("bank_timeout_ms", "Wallet timeout", "ms", (1, 60_000), 100).live();
        /// How long a user waits for an answer.
        user_timeout: Span =
            Param::of("patience_ms", "Users wait for", "ms", (1, 600_000), 1_000).group(Param::USERS).live();
        /// How the work time varies around its average.
        work_kind: Work = Param { default: 0, ..params::WORK_KIND };
        /// How long a message takes to arrive.
        latency: Span = params::LATENCY;
        /// Closed arrivals: average time between an answer and the same user's next request.
        think: Span = params::THINK;
    }
}

/// Maximum number of requests that can wait for a gateway thread.
const GATEWAY_QUEUE_CAPACITY: u32 = 20;

/// Capacity of the services and the bank, large enough that only the gateway runs out of threads.
const BACKEND_CAPACITY: Capacity = Capacity { threads: 2_000, queue: 0 };

/// The gateway's own work time per request.
const RENDER_TIME: Span = Span::from_ms(5);
const CHARGE_TIME: Span = Span::from_ms(10);

/// Request class of page views.
pub const PAGE_VIEW_CLASS: Class = Class(0);
pub const PURCHASE_CLASS: Class = Class(1);

impl Config {
    /// Returns the toggles' settings.
    pub fn toggle_settings(&self) -> ToggleSettings {
        ToggleSettings {
            window_size: self.window,
            failure_percent: self.failure_percent,
            off_duration: self.off_for,
            probes_needed: self.trials,
            flaw: self.flaw,
        }
    }

    /// Returns a warning if a timeout is too short for any call to succeed.
    pub fn warning(&self) -> Option<Phrase> {
        validate::timeout_too_short(phrase!("the feature timeout"), self.timeout, self.latency)
            .or_else(|| {
                validate::timeout_too_short(
                    phrase!("the wallet timeout"),
                    self.bank_timeout,
                    self.latency,
                )
            })
    }

    pub fn link(&self) -> LinkSettings {
        LinkSettings::reliable(Latency::Constant(self.latency))
    }

    /// Returns the gateway thread time needed for a page with these features.
    pub fn page_time(&self, features: impl Iterator<Item = Feature>) -> Span {
        features.fold(RENDER_TIME, |sum, feature| sum + self.added_thread_time(feature))
    }

    /// Returns the gateway thread time that an average request needs with the features that are on.
    pub fn mean_request_time(&self, is_on: &dyn Fn(&Feature) -> bool) -> Span {
        let page = self.page_time(PAGE_FEATURES.into_iter().filter(is_on));
        let charge = CHARGE_TIME + self.latency + self.latency;
        let purchase = self.page_time([Feature::Wallet].into_iter().filter(is_on)) + charge;
        Span((page.us() * (100 - self.buy_percent) + purchase.us() * self.buy_percent) / 100)
    }

    /// Returns the thread time that `feature` adds to a page, including the round trip.
    pub fn added_thread_time(&self, feature: Feature) -> Span {
        feature.work_time() + self.latency + self.latency
    }
}

impl path::Config for Config {
    fn plan(&self) -> Plan {
        Plan { arrivals: self.arrivals, rate: self.rate, think: self.think }
    }

    fn pool(&self, server: NodeId, _: usize) -> Capacity {
        if server.letter() == 'g' {
            Capacity { threads: self.gateway_threads, queue: GATEWAY_QUEUE_CAPACITY }
        } else {
            BACKEND_CAPACITY
        }
    }

    fn beyond(&self) -> u32 {
        u32::from(self.has(Flaw::OffByOne))
    }

    fn work(&self, server: NodeId) -> (Work, Span) {
        match Feature::from_service(server) {
            Some(feature) => (self.work_kind, feature.work_time()),
            None if server.letter() == 'g' => (Work::Constant, RENDER_TIME),
            None => (Work::Constant, CHARGE_TIME),
        }
    }

    fn class(&self, drawn: u64) -> Class {
        if drawn * 100 < self.buy_percent * CLASS_DRAWS { PURCHASE_CLASS } else { PAGE_VIEW_CLASS }
    }

    fn late_after(&self) -> Span {
        params::at_server(self.timeout.min(self.bank_timeout), self.latency)
    }

    fn set(&mut self, name: &str, value: u64) -> Result<(), String> {
        Config::set(self, name, value)
    }
}
