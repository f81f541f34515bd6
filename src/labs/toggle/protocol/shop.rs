//! Connects the toggles to the request path: the gateway assembles pages, the services provide features, and the bank
//! makes charges.

use faultline_kit::fire;
use faultline_kit::path::shares::ClassCounts;
use faultline_kit::path::{
    AfterCall, CallId, CallResult, Job, Load, Mechanism, Nothing, Outcome, PathCx, Rejection,
    Request, Step, Timer, Validity,
};
use faultline_sim::{Field, NodeId, Panel, Span, Time, exactly, msg, tr};

use super::bank::Bank;
use super::config::{Config, PURCHASE_CLASS};
use super::feature::{
    ALL_FEATURES, BARE_PAGE_VALUE, FEATURE_COUNT, FULL_PAGE_VALUE, Feature, PAGE_FEATURES,
    PURCHASE_VALUE,
};
use super::fields;
use super::mechanism::{
    BrownoutOrder, Dimmer, FallbackReason, FeatureSource, Health, HealthDecision, Ticket, Toggle,
};
use super::message::Command;
use super::printed::{Fallback, PrintedManager};
use super::printed_handlers::initial_printed_manager;
use super::rules::{Rule, reasons};
use super::variants::Flaw;

pub const GATEWAY: NodeId = NodeId::new('g', 1);
pub const BANK: NodeId = NodeId::new('d', 1);

/// State of one node of the shop. Every node has all fields, but uses only the fields that its role needs.
#[derive(Clone, Debug)]
pub struct Shop {
    pub me: NodeId,
    pub gateway: Gateway,
    pub bank: Bank,
    /// Counters for user outcomes at the client, and for page contents at the gateway. See
    /// [`QUICKLY_SERVED_USERS_INDEX`].
    pub counts: ClassCounts,
}

/// Index in [`Shop::counts`] of the total value served, in points. The lower indexes count each feature's full and
/// simple forms.
pub const SERVED_VALUE_INDEX: usize = FEATURE_COUNT;
/// Index in `Shop::counts` of the counters for quick service. `good` counts the users who were served quickly, and
/// `bad` counts the other users.
pub const QUICKLY_SERVED_USERS_INDEX: usize = FEATURE_COUNT + 1;
/// Index in `Shop::counts` of the total value requested, in points.
pub const REQUESTED_VALUE_INDEX: usize = FEATURE_COUNT + 2;

/// Maximum latency at which a user counts as served quickly.
pub const MAX_QUICK_RESPONSE_LATENCY: Span = Span::from_ms(300);

#[derive(Clone, Debug)]
pub struct Gateway {
    pub toggles: [Toggle; FEATURE_COUNT],
    /// The course's toggle manager. It is only present in the variant that runs the course's code (`as-printed`).
    pub printed_manager: Option<PrintedManager>,
    pub dimmer: Dimmer,
    /// Whether the dimmer's timer has been started.
    timer_started: bool,
    /// Outcome of each feature's last failed call.
    pub last_failure_causes: [Option<Outcome>; FEATURE_COUNT],
    /// Number of products with cached star ratings.
    pub cached_ratings: u32,
    /// The operator's last decision for each feature. Every variant tracks this field and the fields after it, so that
    /// the invariants can be checked. `failure_counts` holds the number of failed calls since each feature was last
    /// enabled.
    pub enabled_by_operator: [bool; FEATURE_COUNT],
    pub failure_counts: [u32; FEATURE_COUNT],
    pub last_disabled: Option<Feature>,
    pub page_errors: u64,
}

/// State of a request in progress at the gateway or the wallet.
#[derive(Clone, Debug, Default)]
pub struct RequestState {
    has_started: bool,
    /// Index of the next feature to fetch.
    next_feature: usize,
    value_served: u64,
    /// Whether any feature used its simple form.
    is_degraded: bool,
    /// Whether the purchase has fallen back from the wallet to the card.
    pays_by_card: bool,
}

/// The purpose of a call.
#[derive(Clone, Copy, Debug)]
pub enum CallPurpose {
    Plain,
    Feature(Feature, Ticket),
    Card,
}

/// Interval between the dimmer's decisions.
pub const DIMMER_PERIOD: Span = Span::from_secs(1);

/// Maximum number of products with cached star ratings.
const CACHED_RATINGS_MAX: u32 = 100;

fn call_step(to: NodeId, timeout: Option<Span>, ticket: CallPurpose) -> Step<CallPurpose> {
    Step::Call { to, timeout, left: timeout, ticket, again: None }
}

impl Mechanism for Shop {
    type Config = Config;
    type Rule = Rule;
    type Command = Command;
    type Fault = Nothing;
    type Ticket = CallPurpose;
    type Note = RequestState;

    fn new(me: NodeId, config: &Config, _: Time) -> Shop {
        let printed_manager = (config.is_printed() && me == GATEWAY).then(initial_printed_manager);
        let gateway = Gateway {
            toggles: ALL_FEATURES.map(|_| Toggle::new()),
            printed_manager,
            dimmer: Dimmer::default(),
            timer_started: false,
            last_failure_causes: [None; FEATURE_COUNT],
            cached_ratings: 0,
            enabled_by_operator: [true; FEATURE_COUNT],
            failure_counts: [0; FEATURE_COUNT],
            last_disabled: None,
            page_errors: 0,
        };

        Shop { me, gateway, bank: Bank::default(), counts: ClassCounts::default() }
    }

    fn apply_config(&mut self, config: &Config) {
        if self.me == GATEWAY {
            self.gateway.apply_brownout(config);
        }
    }

    fn before(&mut self, job: &mut Job<RequestState>, cx: PathCx<Self>) -> Step<CallPurpose> {
        let config = cx.config();
        match (self.me.letter(), Feature::from_service(self.me)) {
            ('c', _) => call_step(GATEWAY, Some(config.user_timeout), CallPurpose::Plain),
            ('g', _) if job.class == PURCHASE_CLASS => self.start_purchase(job, cx),
            ('g', _) => self.build_page(job, cx),
            (_, Some(Feature::Recommendations | Feature::Wallet))
                if job.nature == Validity::Invalid =>
            {
                Step::Answer(Outcome::Invalid)
            }
            (_, Some(Feature::Wallet)) => {
                call_step(BANK, Some(config.bank_timeout), CallPurpose::Plain)
            }
            (_, Some(_)) => Step::Answer(Outcome::Ok),
            (_, None) => self.bank.charge(job, cx),
        }
    }

    fn after(
        &mut self,
        job: &mut Job<RequestState>,
        result: CallResult<CallPurpose>,
        cx: PathCx<Self>,
    ) -> AfterCall {
        match result.ticket {
            CallPurpose::Plain if self.me.is_client() => AfterCall::Answer(result.outcome),
            // The wallet reports a failure unless the bank's confirmation arrives, even if the bank did make the
            // charge.
            CallPurpose::Plain if result.outcome.is_good() => AfterCall::Answer(Outcome::Ok),
            CallPurpose::Plain => AfterCall::Answer(Outcome::Failed),
            CallPurpose::Card if result.outcome.is_good() => AfterCall::Answer(Outcome::Degraded),
            CallPurpose::Card => AfterCall::Answer(Outcome::Failed),
            CallPurpose::Feature(feature, ticket) => {
                self.record_call_result(feature, ticket, &result, job, cx);
                if result.outcome.is_good() {
                    self.serve_full_feature(feature, job);
                    return match feature {
                        Feature::Wallet => AfterCall::Answer(Outcome::Ok),
                        _ => AfterCall::Again(Span::ZERO),
                    };
                }

                match self.serve_fallback(feature, job, Some(result.outcome), cx) {
                    Ok(()) => AfterCall::Again(Span::ZERO),
                    Err(outcome) => AfterCall::Answer(outcome),
                }
            }
        }
    }

    fn arrive(&mut self, _: &Request, load: Load, cx: PathCx<Self>) -> Result<(), Rejection> {
        let Load { busy, room, waiting } = load;
        if self.me == GATEWAY
            && cx.config().order != BrownoutOrder::Never
            && !cx.config().is_printed()
        {
            let refused = busy >= room.threads && waiting >= room.queue;
            self.gateway.dimmer.record_arrival(busy, room.threads, waiting, refused);
            if !std::mem::replace(&mut self.gateway.timer_started, true) {
                cx.set_timer(Timer::Own, exactly(DIMMER_PERIOD));
            }
        }
        Ok(())
    }

    fn wake(&mut self, _: Vec<CallId>, cx: PathCx<Self>) -> Vec<CallId> {
        if self.me == GATEWAY {
            if cx.config().order != BrownoutOrder::Never {
                self.end_dimmer_period(cx);
            }
            cx.set_timer(Timer::Own, exactly(DIMMER_PERIOD));
        }
        Vec::new()
    }

    fn on_finish(&mut self, job: &Job<RequestState>, outcome: Outcome, cx: PathCx<Self>) {
        let whole = if job.class == PURCHASE_CLASS { PURCHASE_VALUE } else { FULL_PAGE_VALUE };
        if job.caller.is_none() {
            self.counts.good[REQUESTED_VALUE_INDEX] += whole;
            let quick = cx.now().since(job.came) <= MAX_QUICK_RESPONSE_LATENCY;
            self.counts.count(QUICKLY_SERVED_USERS_INDEX as u8, outcome.is_good() && quick);
        }

        if self.me != GATEWAY || !job.note.has_started {
            return;
        }

        if outcome.is_good() && !job.is_expired(cx.now()) {
            let bare = if job.class == PURCHASE_CLASS { 0 } else { BARE_PAGE_VALUE };
            self.counts.good[SERVED_VALUE_INDEX] += bare + job.note.value_served;
        }
        self.gateway.page_errors += u64::from(job.class != PURCHASE_CLASS && !outcome.is_good());
    }

    fn command(&mut self, command: Command, _: Vec<CallId>, cx: PathCx<Self>) -> Vec<CallId> {
        let (Command::Off(name) | Command::On(name) | Command::Register(name)) = &command;
        match (Feature::from_name(&name.0), self.gateway.printed_manager.is_some()) {
            (None, false) => fire!(cx, RefuseUnknown, name),
            (Some(feature), false) => self.on_operator_command(&command, feature, cx),
            (feature, true) => self.on_operator_command_printed(&command, feature, cx),
        }
        Vec::new()
    }

    fn accepts_command(me: NodeId, _: &Command) -> Result<(), String> {
        if me == GATEWAY { Ok(()) } else { Err(tr!("{me} has no toggles; only {GATEWAY} does")) }
    }

    fn fault(&mut self, fault: Nothing, _: PathCx<Self>) {
        match fault {}
    }

    fn calls(&self) -> Option<Vec<NodeId>> {
        match (self.me.letter(), Feature::from_service(self.me)) {
            ('g', _) => {
                Some(ALL_FEATURES.map(Feature::service).into_iter().chain([BANK]).collect())
            }
            (_, Some(Feature::Wallet)) => Some(vec![BANK]),
            (_, Some(_)) => Some(Vec::new()),
            (_, None) => None,
        }
    }

    fn role(&self) -> Option<&'static str> {
        let bank = (self.me == BANK).then_some(msg!("bank"));
        Feature::from_service(self.me).map(Feature::name).or(bank)
    }

    fn fields(&self) -> Vec<Field> {
        fields::fields(self)
    }

    fn panels(&self) -> Vec<Panel> {
        if self.me == GATEWAY { vec![fields::page_panel(&self.gateway)] } else { Vec::new() }
    }

    fn class_word(class: faultline_kit::path::Class) -> &'static str {
        if class == PURCHASE_CLASS { "purchase" } else { "page" }
    }
}

impl Shop {
    // ---- requests ----

    /// Fetches the page's remaining features, one at a time.
    fn build_page(&mut self, job: &mut Job<RequestState>, cx: PathCx<Self>) -> Step<CallPurpose> {
        job.note.has_started = true;
        while let Some(feature) = PAGE_FEATURES.get(job.note.next_feature).copied() {
            match self.fetch_feature(feature, job, cx) {
                Ok(Some(step)) => return step,
                Ok(None) => {}
                Err(outcome) => return Step::Answer(outcome),
            }
        }
        Step::Answer(if job.note.is_degraded { Outcome::Degraded } else { Outcome::Ok })
    }

    /// Pays with the wallet, or with the card.
    fn start_purchase(
        &mut self,
        job: &mut Job<RequestState>,
        cx: PathCx<Self>,
    ) -> Step<CallPurpose> {
        job.note.has_started = true;
        if !job.note.pays_by_card {
            match self.fetch_feature(Feature::Wallet, job, cx) {
                Ok(Some(step)) => return step,
                Ok(None) => {}
                Err(outcome) => return Step::Answer(outcome),
            }
        }

        if cx.config().has(Flaw::NewKey) {
            let old = job.key;
            job.key = Bank::alternate_key(old);
            fire!(cx, NewKey, old, key = job.key);
        }

        let timeout = (!cx.config().is_printed()).then_some(cx.config().user_timeout);
        call_step(BANK, timeout, CallPurpose::Card)
    }

    /// Starts serving `feature`. Returns the call to the feature's service, or `None` if the simple form was used
    /// instead. Returns an error if the simple form is needed but the feature has no fallback.
    fn fetch_feature(
        &mut self,
        feature: Feature,
        job: &mut Job<RequestState>,
        cx: PathCx<Self>,
    ) -> Result<Option<Step<CallPurpose>>, Outcome> {
        let ticket = match &self.gateway.printed_manager {
            Some(printed) => {
                self.admit_by_printed_manager(printed.is_enabled(feature.name()), feature, cx)
            }
            None => self.admit_by_toggle(feature, cx),
        };

        let Some(ticket) = ticket else {
            return self.serve_fallback(feature, job, None, cx).map(|()| None);
        };

        let timeout = (!cx.config().is_printed()).then_some(cx.config().timeout);
        Ok(Some(call_step(feature.service(), timeout, CallPurpose::Feature(feature, ticket))))
    }

    fn admit_by_toggle(&mut self, feature: Feature, cx: PathCx<Self>) -> Option<Ticket> {
        let now = cx.now();
        let settings = cx.config().toggle_settings();
        let name = feature.name();
        let toggle = &mut self.gateway.toggles[feature.index()];
        let source = toggle.admit(now, &settings);
        match source {
            FeatureSource::Primary(_) => match toggle.health {
                Health::Probing { in_flight: 2.., .. } => fire!(cx, TrialsUnbounded, name),
                Health::Probing { .. } => fire!(cx, TryAgain, name),
                _ => fire!(cx, CallPrimary, name),
            },
            FeatureSource::Fallback(reason) => match reason {
                FallbackReason::Operator => fire!(cx, OperatorsOff, name),
                FallbackReason::Dimmed => fire!(cx, OffForRoom, name),
                FallbackReason::ProbeInFlight => fire!(cx, OffForHealth::Probing, name),
                FallbackReason::Unhealthy(Span::ZERO) if settings.flaw == Some(Flaw::NoWayBack) => {
                    fire!(cx, NoWayBack, name)
                }
                FallbackReason::Unhealthy(left) => fire!(cx, OffForHealth, name, left),
            },
        }

        cx.decided_at(toggle.line.get());
        if let FeatureSource::Primary(ticket) = source { Some(ticket) } else { None }
    }

    fn serve_full_feature(&mut self, feature: Feature, job: &mut Job<RequestState>) {
        self.counts.good[feature.index()] += 1;
        job.note.value_served += feature.value_points().0;
        job.note.next_feature += 1;
        if feature == Feature::Reviews {
            self.gateway.cached_ratings = (self.gateway.cached_ratings + 1).min(CACHED_RATINGS_MAX);
            if let Some(printed) = &mut self.gateway.printed_manager {
                let cache = Fallback::Cache(self.gateway.cached_ratings);
                printed.fallback_behaviors.insert(feature.name(), cache);
            }
        }
    }

    /// Serves the feature's simple form. `failed` is the outcome of the failed call, if there was one. Returns an error
    /// if there is no fallback, which only happens with the course's code.
    fn serve_fallback(
        &mut self,
        feature: Feature,
        job: &mut Job<RequestState>,
        failed: Option<Outcome>,
        cx: PathCx<Self>,
    ) -> Result<(), Outcome> {
        let key = job.key;
        let name = feature.name();
        let fallback = feature.labels().1;
        if let Some(printed) = &self.gateway.printed_manager {
            if !printed.has_fallback(name) {
                fire!(cx, PrintedFalsy, name, key);
                return Err(Outcome::Failed);
            }
            fire!(cx, PrintedFallback, key, fallback);
        } else if let Some(outcome) = failed {
            fire!(cx, FallBack, name, key, fallback, ended = outcome.ended());
        }

        self.counts.bad[feature.index()] += 1;
        job.note.value_served += feature.value_points().1;
        job.note.is_degraded = true;
        job.note.pays_by_card = feature == Feature::Wallet;
        job.note.next_feature += 1;
        Ok(())
    }

    // ---- call results ----

    fn record_call_result(
        &mut self,
        feature: Feature,
        ticket: Ticket,
        result: &CallResult<CallPurpose>,
        job: &Job<RequestState>,
        cx: PathCx<Self>,
    ) {
        let failed = match result.outcome {
            Outcome::Ok | Outcome::Degraded => Some(false),
            Outcome::Invalid | Outcome::Cancelled => None,
            Outcome::Failed
            | Outcome::Refused
            | Outcome::Expired
            | Outcome::Conflict
            | Outcome::TimedOut => Some(true),
        };

        self.gateway.failure_counts[feature.index()] += u32::from(failed == Some(true));
        if self.gateway.printed_manager.is_some() {
            return self.record_in_printed_manager(feature, result, job, cx);
        }

        if failed == Some(true) {
            self.gateway.last_failure_causes[feature.index()] = Some(result.outcome);
        }

        let now = cx.now();
        let settings = cx.config().toggle_settings();
        let toggle = &mut self.gateway.toggles[feature.index()];
        let decision = toggle.record_result(now, ticket, failed, &settings);
        let key = job.key;
        let name = feature.name();

        let ended = result.outcome.ended();
        match decision {
            HealthDecision::Counted if failed == Some(true) => {
                fire!(cx, RecordFailure, name, ended)
            }
            HealthDecision::Counted | HealthDecision::ProbeSucceeded(_) => return,
            HealthDecision::Ignored => fire!(cx, IgnoreOutcome, key, ended, name),
            HealthDecision::Stale => fire!(cx, StaleOutcome, name, ended),
            HealthDecision::Disabled { failed, calls } => {
                if failed < settings.failures_needed() {
                    fire!(cx, OneFailure, failed, calls, name);
                } else {
                    fire!(cx, SwitchOff, failed, calls, name);
                }

                self.gateway.last_disabled = Some(feature);
                // Do not suspect the service here if the call timed out. In that case, the shared code of the request
                // path decides whether to suspect the service, based on how long the service has been silent.
                if result.outcome != Outcome::TimedOut {
                    cx.suspect(feature.service());
                }
            }
            HealthDecision::ProbeFailed => {
                fire!(cx, StillOff, name, ended)
            }
            HealthDecision::Enabled => {
                fire!(cx, SwitchOn, name, probes_needed = settings.probes_needed);
                self.gateway.failure_counts[feature.index()] = 0;
                cx.trust(feature.service());
            }
        }

        cx.decided_at(toggle.line.get());
    }

    // ---- the operator ----

    fn on_operator_command(&mut self, command: &Command, feature: Feature, cx: PathCx<Self>) {
        let now = cx.now();
        let settings = cx.config().toggle_settings();
        let name = feature.name();
        let toggle = &mut self.gateway.toggles[feature.index()];
        let wanted = match command {
            Command::Off(_) => false,
            Command::On(_) => true,
            Command::Register(_) => {
                let state = if toggle.enabled_by_operator { "on" } else { "off" };
                fire!(cx, RegisterAgain, name, state);
                return;
            }
        };

        toggle.set_enabled_by_operator(wanted, now, &settings);
        self.gateway.enabled_by_operator[feature.index()] = wanted;
        match (settings.flaw == Some(Flaw::OneSwitch), wanted) {
            (false, true) => fire!(cx, SetOn, name),
            (false, false) => fire!(cx, SetOff, name),
            (true, true) => fire!(cx, OneSwitch::On, name),
            (true, false) => fire!(cx, OneSwitch::Off, name),
        }
    }
}
