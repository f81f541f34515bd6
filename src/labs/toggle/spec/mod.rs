//! The lab's invariants, checked from outside the nodes.

mod readings;

use faultline_kit::Definition;
use faultline_kit::path::flow::{self, Flow, LifetimeCount};
use faultline_kit::path::health::HEALTH_TYPE;
use faultline_kit::path::shares::Shares;
use faultline_kit::path::{self, PathNode, Rule as PathRule};
use faultline_picture::requests::Traffic;
use faultline_sim::panel::Scale;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Panel, Phrase,
    RequestLog, Span, Spec, Time, Value, World, phrase,
};

use crate::protocol::feature::{ALL_FEATURES, Feature};
use crate::protocol::fields;
use crate::protocol::mechanism::Health;
use crate::protocol::rules::Rule;
use crate::protocol::shop::{
    BANK, CallPurpose, GATEWAY, REQUESTED_VALUE_INDEX, SERVED_VALUE_INDEX, Shop,
};
use crate::view;
use crate::view::headlines::{self, is_available};
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "operators-off-wins",
        means: "A feature that the operator has turned off is not called.",
    },
    Definition {
        name: "off-only-for-cause",
        means: "Failures turn a feature off only when they reach the configured threshold.",
    },
    Definition {
        name: "one-trial-at-a-time",
        means: "While a feature is being tested, only one request at a time calls its service.",
    },
    Definition { name: "fallback-used", means: "No page fails because a feature fails." },
    Definition {
        name: "charged-once",
        means: "No purchase is charged twice, unless the bank has forgotten it.",
    },
    Definition {
        name: "cause-kept",
        means: "The gateway knows why the last failed call of a feature failed.",
    },
    Definition {
        name: "known-features",
        means: "There is one toggle for each feature, and no others.",
    },
    Definition {
        name: "least-loss-first",
        means: "Features are turned off to save threads in the chosen order.",
    },
    path::THREADS_HOLD,
    path::QUEUE_HOLDS,
];

#[derive(Clone)]
pub struct ToggleSpec {
    flow: Flow,
    traffic: Traffic,
    /// Recent counts of what the pages contained, taken from the gateway's counters.
    page_counts: Shares,
    user_counts: Shares,
    /// Number of duplicate charges, across restarts of the bank.
    duplicate_charges: LifetimeCount,
    causes: headlines::Causes,
    /// For each feature, whether it has been off to save threads since an outage of the bank.
    off_since_outage: [bool; ALL_FEATURES.len()],
    /// Whether no feature has been turned off since the gateway last had all its threads.
    is_brownout_older: bool,
    /// When each feature was last turned off.
    turned_off_at: [Time; ALL_FEATURES.len()],
}

type ToggleWorld = World<PathNode<Shop>>;

impl Spec<PathNode<Shop>> for ToggleSpec {
    const FIELD_TYPES: FieldTypes = &[
        ("health", HEALTH_TYPE),
        ("recommendations", FieldType::Words(&["full", "simple"])),
        ("reviews", FieldType::Words(&["full", "simple"])),
        ("delivery", FieldType::Words(&["full", "simple"])),
        ("wallet", FieldType::Words(&["full", "simple"])),
    ];

    fn new(world: &ToggleWorld) -> ToggleSpec {
        let flow = Flow::new(world);
        ToggleSpec {
            flow,
            traffic: Traffic::default(),
            page_counts: Shares::default(),
            user_counts: Shares::default(),
            duplicate_charges: LifetimeCount::default(),
            causes: Default::default(),
            off_since_outage: Default::default(),
            is_brownout_older: true,
            turned_off_at: [Time::ZERO; ALL_FEATURES.len()],
        }
    }

    fn observe(&mut self, world: &ToggleWorld) -> Result<(), Broken> {
        self.flow.observe(world);
        self.traffic.observe(world);
        let Some((id, node)) = flow::active_node(world) else { return Ok(()) };

        if node.is_client() {
            self.user_counts.observe(world.now(), &node.mech.counts);
        }

        let capacity_check = self.flow.check_within_capacity(world);
        if id == GATEWAY {
            self.page_counts.observe(world.now(), &node.mech.counts);
            for (feature, cause) in ALL_FEATURES.into_iter().zip(&mut self.causes) {
                if cause.is_none() && !node.mech.gateway.is_on(feature) {
                    self.is_brownout_older = false;
                    self.turned_off_at[feature.index()] = world.now();
                    self.off_since_outage[feature.index()] = headlines::is_bank_out(world);
                }

                self.off_since_outage[feature.index()] &=
                    node.mech.gateway.is_off_for_threads(feature);
                *cause = (!node.mech.gateway.is_on(feature)).then(|| {
                    cause.unwrap_or_else(|| headlines::faults_of(world, feature.service()))
                });
            }

            let threads = world.config().gateway_threads;
            self.is_brownout_older |= node.health.threads(threads) == threads;
            check_calls(world, node)?;
            check_toggles(world, node)?;
        }

        if id == BANK {
            let again = node.mech.bank.duplicate_charges;
            self.duplicate_charges.observe(again);
            if again > 0 {
                return violation(
                    "charged-once",
                    phrase!(
                        [again]
                        "the bank made {again} extra charges",
                        "the bank made {again} extra charges"
                    ),
                );
            }
        }
        capacity_check
    }

    fn current_error(&self, world: &ToggleWorld) -> Option<Phrase> {
        if world.condition(GATEWAY) != Some(Condition::Up) {
            return Some(phrase!("no pages are built"));
        }

        let gateway = world.node(GATEWAY)?;
        let shop = &gateway.mech.gateway;
        let off =
            |feature: &Feature| shop.enabled_by_operator[feature.index()] && !shop.is_on(*feature);

        let client = NodeId::client(1);
        // Otherwise the cut would be shown as the cause of the missing features.
        if ALL_FEATURES.iter().any(|it| off(it) || shop.failure_counts[it.index()] > 0)
            && (world.is_cut(client, GATEWAY) || world.is_cut(GATEWAY, client))
        {
            return Some(phrase!("pages cannot load"));
        }

        // Load alone turns features off, so they are not counted with those that have failed.
        let has_failed = |it: &Feature| off(it) && !shop.is_off_for_threads(*it);
        let only_failed = gateway.health.is_healthy() && ALL_FEATURES.iter().any(has_failed);
        let off = |it: &Feature| if only_failed { has_failed(it) } else { off(it) };
        if ALL_FEATURES.into_iter().filter(off).count() > 1 {
            return Some(phrase!("the page lacks several features"));
        }
        if ALL_FEATURES.iter().any(off) {
            let is_missing = |it: &Feature| off(it) || shop.is_on(*it) && !is_available(world, *it);
            let feature: Vec<_> = ALL_FEATURES
                .into_iter()
                .filter(is_missing)
                .map(|it| Phrase::key(it.english_name()))
                .collect();

            return Some(if world.reaches(GATEWAY, client) {
                phrase!("the page omits {feature}")
            } else {
                phrase!("the gateway omits {feature}")
            });
        }

        // Short queues also form without a fault.
        let is_sound = |id| headlines::faults_of(world, id) == [false; 4];
        let is_hindered = !headlines::is_healthy(world, GATEWAY)
            || gateway.calls.values().any(|it| {
                !is_sound(it.to) || it.to == Feature::Wallet.service() && !is_sound(BANK)
            });
        let full = gateway.pools.iter().any(|pool| {
            let ordinary = if is_hindered { 0 } else { pool.room.queue as usize / 2 };
            pool.busy >= gateway.health.threads(pool.room.threads) && pool.queue.len() > ordinary
        });
        full.then(|| phrase!("all gateway threads are busy"))
    }

    fn audience(&self, _: &ToggleWorld) -> Audience {
        faultline_kit::path::USERS
    }

    fn record(&mut self, world: &ToggleWorld, log: &mut RequestLog) {
        faultline_kit::path::record_requests(world, log);
    }

    fn settle(&self, world: &ToggleWorld) -> Span {
        world.config().toggle_settings().off_duration + Span::from_secs(3)
    }

    fn is_damage(&self, invariant: &str) -> bool {
        invariant == "charged-once"
    }

    fn beliefs(&self, _: &ToggleWorld, _: NodeId) -> Vec<Belief> {
        Vec::new()
    }

    fn node_panels(&self, world: &ToggleWorld, node: NodeId) -> Vec<Panel> {
        path::panels(world, node)
    }

    fn stage(&self, world: &ToggleWorld) -> Stage {
        Stage { acts: view::suggested_actions(world) }
    }

    fn drawing(&self, world: &ToggleWorld, requests: &RequestLog) -> Option<Drawing> {
        let facts = view::Facts::of(
            world,
            requests,
            &self.traffic,
            self.served_and_requested_value(world),
            self.duplicate_charges.total(),
        );
        Some(faultline_picture::drawing(facts))
    }

    fn claims(&self, world: &ToggleWorld, requests: &RequestLog) -> Vec<Claim> {
        let follows_outage = self.off_since_outage.contains(&true);
        headlines::claims(world, requests, &self.causes, self.is_brownout_older, follows_outage)
    }

    fn panels(&self, world: &ToggleWorld) -> Vec<Panel> {
        let (worth, requested) = self.served_and_requested_value(world);
        let utility = Panel::Gauge {
            title: "Value for users, last second",
            scale: Scale::whole("%"),
            value: (worth * 100 / requested.max(1)).min(100),
            max: 100,
            marks: Vec::new(),
        };

        let row = |feature: Feature| {
            let index = feature.index();
            let (full, simple) = self.page_counts.last_second(world.now(), index..index + 1);
            vec![Value::Word(feature.name()), full.into(), simple.into()]
        };

        let features = Panel::Table {
            title: "Features, last second",
            columns: vec!["feature", "full", "simple"],
            rows: ALL_FEATURES.into_iter().map(row).collect(),
        };

        let mut panels: Vec<Panel> = world
            .node(GATEWAY)
            .map(|node| fields::page_panel(&node.mech.gateway))
            .into_iter()
            .collect();

        let threads = path::pools(world, GATEWAY, "Threads of the gateway");
        panels.extend([utility, threads, self.flow.panel(world.now()), features]);
        panels
    }
}

impl ToggleSpec {
    /// Returns the value served in the last second, and the value requested.
    fn served_and_requested_value(&self, world: &ToggleWorld) -> (u64, u64) {
        let worth =
            self.page_counts.last_second(world.now(), SERVED_VALUE_INDEX..SERVED_VALUE_INDEX + 1).0;
        let requested = self
            .user_counts
            .last_second(world.now(), REQUESTED_VALUE_INDEX..REQUESTED_VALUE_INDEX + 1)
            .0;
        (worth, requested)
    }
}

fn violation(invariant: &'static str, why: Phrase) -> Result<(), Broken> {
    Err(Broken { invariant, why })
}

/// Checks that the gateway respects the operator's decisions and sends one probe at a time.
fn check_calls(world: &ToggleWorld, node: &PathNode<Shop>) -> Result<(), Broken> {
    let shop = &node.mech.gateway;
    for (flight, _) in world.last_sent() {
        if let Some(feature) = Feature::from_service(flight.to)
            && !shop.enabled_by_operator[feature.index()]
        {
            let why = phrase!(
                "{feature} was called, although the operator has turned it off",
                feature = Phrase::key(feature.name())
            );
            return violation("operators-off-wins", why);
        }
    }

    for feature in ALL_FEATURES {
        let toggle = &shop.toggles[feature.index()];
        if !matches!(toggle.health, Health::Probing { .. }) {
            continue;
        }

        let trial = |pass: &CallPurpose| matches!(pass, CallPurpose::Feature(of, it) if *of == feature && it.is_probe);
        let trials = node.calls.values().filter(|call| trial(&call.ticket)).count();
        if trials > 1 {
            return violation(
                "one-trial-at-a-time",
                phrase!(
                    [trials]
                    "{trials} requests test {feature} at the same time",
                    "{trials} requests test {feature} at the same time",
                    feature = Phrase::key(feature.name())
                ),
            );
        }
    }
    Ok(())
}

/// Checks the invariants on the state of the gateway's toggles.
fn check_toggles(world: &ToggleWorld, node: &PathNode<Shop>) -> Result<(), Broken> {
    let config = world.config();
    let shop = &node.mech.gateway;
    let off = |rule| {
        use Rule::{OneFailure, PrintedException, SwitchOff};
        matches!(rule, PathRule::Own(OneFailure | PrintedException | SwitchOff))
    };

    if let Some(feature) = shop.last_disabled
        && world.fired().any(off)
    {
        let failures = shop.failure_counts[feature.index()];
        let needed = config.toggle_settings().failures_needed();
        if failures < needed {
            let why = phrase!(
                [failures]
                "{feature} was turned off after {failures} failures",
                "{feature} was turned off after {failures} failures",
                feature = Phrase::key(feature.name())
            );
            return violation("off-only-for-cause", why);
        }
    }

    if shop.page_errors > 0 {
        return violation(
            "fallback-used",
            phrase!(
                [shop.page_errors]
                "{count} pages failed",
                "{count} pages failed",
                count = shop.page_errors
            ),
        );
    }

    for feature in ALL_FEATURES {
        let index = feature.index();
        if shop.failure_counts[index] > 0 && shop.last_failure_causes[index].is_none() {
            return violation(
                "cause-kept",
                phrase!(
                    "{feature} failed, and the error was not recorded",
                    feature = Phrase::key(feature.name())
                ),
            );
        }
    }

    if shop.toggle_count() != ALL_FEATURES.len() {
        return violation(
            "known-features",
            phrase!(
                [shop.toggle_count()]
                "there are {count} toggles",
                "there are {count} toggles",
                count = shop.toggle_count()
            ),
        );
    }

    let dimmed = config.order.sorted_features().map(|feature| shop.toggles[feature.index()].dimmed);
    if !dimmed.is_sorted_by(|before, after| before >= after) {
        let features = ALL_FEATURES
            .into_iter()
            .filter(|feature| shop.toggles[feature.index()].dimmed)
            .map(|feature| Phrase::key(feature.name()))
            .reduce(|items, item| phrase!("{items}, {item}"))
            .unwrap_or_default();
        return violation("least-loss-first", phrase!("turned off: {features}"));
    }
    Ok(())
}
