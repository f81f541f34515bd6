//! The lab's goals, selectors, metrics and facts.

use faultline_kit::path::{flow, stage};
use faultline_sim::{NodeId, readings};

use super::{ToggleSpec, ToggleWorld};
use crate::protocol::feature::{ALL_FEATURES, Feature};
use crate::protocol::shop::{
    BANK, GATEWAY, Gateway, QUICKLY_SERVED_USERS_INDEX, REQUESTED_VALUE_INDEX, SERVED_VALUE_INDEX,
};
use crate::view::headlines;

readings! {
    |spec: &ToggleSpec, world: &ToggleWorld|

    /// At least 9 of 10 requests in the last second were served.
    goal "serving" => spec.flow.serves(world.now()),
    /// In the last second, at least one request was served, or none arrived.
    goal "working" => {
        let last = spec.flow.last_second(world.now());
        last.good > 0 || last.offered == 0
    },
    /// At least 99 of 100 users in the last second were served within 300 ms.
    goal "quick" => {
        let index = QUICKLY_SERVED_USERS_INDEX;
        let (quick, slow) = spec.user_counts.last_second(world.now(), index..index + 1);
        slow * 100 <= quick + slow
    },
    /// At least 9 of 10 pages in the last second had full recommendations.
    goal "recommends" => {
        let (full, simple) = spec.page_counts.last_second(world.now(), 0..1);
        simple * 10 <= full + simple && full > 0
    },
    /// In the last second, users got at least 80 % of the full value of their pages.
    goal "worthwhile" => {
        let (worth, requested) = spec.served_and_requested_value(world);
        worth * 5 >= requested * 4
    },
    /// Every feature is on, unless the operator turned it off.
    goal "all-on" => {
        services(world, |shop, it| shop.enabled_by_operator[it.index()] && !shop.is_on(it))
            .is_some_and(|mut off| off.next().is_none())
    },

    /// The gateway, which has the toggles.
    selector "gateway" => Some(GATEWAY),
    /// The service of the first feature that is not on.
    selector "switched-off" => services(world, |shop, it| !shop.is_on(it)).and_then(|mut off| off.next()),
    /// The first node that is down, slow or failing.
    selector "ailing" => flow::unhealthy_node(world),

    /// The requests that were not served.
    metric count "not served" in "requests" => spec.flow.total.bad,
    /// The value that users have received, in percent of the value that they have requested.
    metric count "worth of 100" => {
        let requested = spec.user_counts.total.good[REQUESTED_VALUE_INDEX];
        // A page has no value if its user has already left, so cap the value served at the value requested.
        spec.page_counts.total.good[SERVED_VALUE_INDEX].min(requested) * 100 / requested.max(1)
    },
    /// The pages that were built without full recommendations.
    metric count "without recommendations" in "pages" => spec.page_counts.total.bad[Feature::Recommendations.index()],
    /// The duplicate charges of the bank.
    metric count "charged twice" in "purchases" => spec.duplicate_charges.total(),

    /// The time since a feature was last turned off.
    fact time "since-turned-off" => world.now().since(*spec.turned_off_at.iter().max()?),
    /// A feature has been off to save threads since an outage of the bank.
    fact flag "off-since-outage" => is_off_since_outage(spec, world)?,
    /// The services of the features that are not on.
    fact nodes "off" => services(world, |shop, it| !shop.is_on(it))?,
    /// The services of the features that the operator has turned off.
    fact nodes "off-by-operator" => services(world, |shop, it| !shop.enabled_by_operator[it.index()])?,
    /// The services of the features that are off to save threads.
    fact nodes "off-for-threads" => services(world, |shop, it| shop.is_off_for_threads(it))?,
    /// The services for which the gateway has recorded a failed call.
    fact nodes "with-failed-calls" => {
        services(world, |shop, it| {
            shop.last_failure_causes[it.index()].is_some() || shop.failure_counts[it.index()] > 0
        })?
    },
    /// The names of the features of these services, as a list in a sentence.
    fact text "names"(nodes: &[NodeId]) => headlines::list(nodes.iter().copied().filter_map(Feature::from_service)),
    /// The configured load, in requests per second.
    fact count "rate" => world.config().rate,
    /// The same load, with thousands separators.
    fact text "rate-text" => stage::format_with_separators(world.config().rate),
    /// The pages per second that the gateway can build without any feature.
    fact count "bare-page-capacity" => headlines::bare_page_capacity(world),
    /// The time since the gateway last lost threads.
    fact time "since-threads-lost" => {
        world.now().since(world.ledger().faults_from(|it| it.injects(GATEWAY, "capacity")).last()?.introduced().time)
    },
    /// The threads that the gateway has lost.
    fact count "lost-threads" => {
        let threads = world.config().gateway_threads;
        threads - world.node(GATEWAY)?.health.threads(threads)
    },
}

/// Iterates over the services of the features that pass a test. Returns `None` if the gateway is down.
fn services(
    world: &ToggleWorld,
    test: fn(&Gateway, Feature) -> bool,
) -> Option<impl Iterator<Item = NodeId>> {
    let shop = &world.node(GATEWAY)?.mech.gateway;
    Some(ALL_FEATURES.into_iter().filter(move |it| test(shop, *it)).map(Feature::service))
}

/// Reads the bank's crashes, pauses and isolations from the ledger, independently of `is_bank_out`.
fn is_off_since_outage(spec: &ToggleSpec, world: &ToggleWorld) -> Option<bool> {
    let shop = &world.node(GATEWAY)?.mech.gateway;
    let mut outages = world
        .ledger()
        .faults_from(|it| it.stops(BANK) || it.cuts(GATEWAY, BANK) && it.cuts(BANK, GATEWAY));
    Some(outages.any(|fault| {
        let period = fault.introduced().time..=fault.ended.unwrap_or(world.now());
        let began = |it: Feature| {
            shop.is_off_for_threads(it) && period.contains(&spec.turned_off_at[it.index()])
        };
        ALL_FEATURES.into_iter().any(began)
    }))
}
