//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_kit::path::{Arrivals, PathNode, carries_calls, stage};
use faultline_kit::words::format_list;
use faultline_sim::faults::FaultStage;
use faultline_sim::{Claim, Condition, NodeId, RequestLog, Span, World, claim};

use crate::protocol::feature::{ALL_FEATURES, Feature, PAGE_FEATURES};
use crate::protocol::shop::{BANK, GATEWAY, Shop};

type ToggleWorld = World<PathNode<Shop>>;

/// For each feature that is off, the faults that its service had when it was turned off.
pub type Causes = [Option<[bool; 4]>; ALL_FEATURES.len()];

/// Returns whether the service has crashed, is paused, is cut off, and is slow or faulty.
pub fn faults_of(world: &ToggleWorld, service: NodeId) -> [bool; 4] {
    let is = |condition| world.condition(service) == Some(condition);
    let is_cut = world.is_cut(GATEWAY, service) || world.is_cut(service, GATEWAY);
    [
        is(Condition::Down),
        is(Condition::Paused),
        is_cut,
        is(Condition::Up) && !is_healthy(world, service),
    ]
}

pub fn claims(
    world: &ToggleWorld,
    requests: &RequestLog,
    causes: &Causes,
    is_brownout_older: bool,
    follows_outage: bool,
) -> Vec<Claim> {
    let client = NodeId::client(1);
    let is_connected = world.reaches(client, GATEWAY) && world.reaches(GATEWAY, client);
    let Some(gateway) = world.node(GATEWAY) else { return Vec::new() };
    if !is_connected {
        return Vec::new();
    }

    let shop = &gateway.mech.gateway;
    let off: Vec<Feature> = ALL_FEATURES.into_iter().filter(|it| !shop.is_on(*it)).collect();
    let features = list(off.iter().copied());
    let lost = blamed_threads(world, requests);
    let is_allowed = |feature: &Feature| shop.enabled_by_operator[feature.index()];
    let is_dimmed = |feature: &Feature| shop.is_off_for_threads(*feature);

    // Saving threads is the whole reason only for a feature that could otherwise be served.
    let is_brownout =
        off.iter().all(|it| is_allowed(it) && is_dimmed(it) && is_available(world, *it));
    let is_list_complete =
        ALL_FEATURES.iter().all(|it| off.contains(it) || is_available(world, *it));
    let has_failed =
        |it: &Feature| is_allowed(it) && !is_dimmed(it) && shop.failure_counts[it.index()] > 0;
    let config = world.config();
    let is_beyond_help = PAGE_FEATURES.iter().all(|it| off.contains(it))
        && matches!(config.arrivals, Arrivals::Constant | Arrivals::Poisson)
        && config.rate >= bare_page_capacity(world);

    let payer = if shop.is_on(Feature::Wallet) { Feature::Wallet.service() } else { GATEWAY };
    let is_shrunk = stage::pool_usage(world, GATEWAY, 0).lost > 0;
    let predates_loss = is_brownout_older && is_shrunk;

    // Features return only one by one, so some are still off after a shortage of threads.
    let may_be_short = is_shrunk
        || world.ledger().faults().all(|it| it.ended.is_none())
        || config.rate * config.mean_request_time(&|_: &Feature| true).us()
            > u64::from(config.gateway_threads) * 1_000_000;
    let claim = match off[..] {
        _ if requests.service().failed && is_beyond_help => {
            claim!(load_too_high, rate = stage::format_with_separators(config.rate))
        }
        // Features do not matter while no page arrives, or while a slow node delays every page.
        _ if requests.service().failing == requests.service().total => return Vec::new(),
        _ if requests.service().failed
            && !(world.is_prompt(GATEWAY) && world.is_prompt(client)) =>
        {
            return Vec::new();
        }
        [] if requests.service().failed && lost > 0 => claim!(threads_gone_all_on, lost),
        [_, ..] if requests.service().failed && is_brownout && lost > 0 => {
            claim!(threads_gone_failing, lost, features)
        }
        [_, ..] if requests.service().failed => claim!(omitted_failing, features),
        _ if !requests.serves_everybody(world.now()) || requests.damage().is_some() => {
            return Vec::new();
        }
        // Earlier answers do not show that everybody is served if payments or pages are now held up.
        _ if !carries_calls(world, &[payer, BANK, payer]) => return Vec::new(),
        _ if !world.is_prompt(client) || !world.is_prompt(GATEWAY) => return Vec::new(),
        _ if requests.waiting(world.now()) > 0 => {
            return Vec::new();
        }
        [] => claim!(all_on),
        _ if !is_list_complete => return Vec::new(),
        _ if is_brownout && lost > 0 => claim!(threads_gone, lost, features),
        _ if is_brownout && predates_loss => claim!(earlier_brownout, features),
        [_, _, ..] if follows_outage && !(is_brownout && is_shrunk) => claim!(off_since_outage),
        _ if is_brownout && may_be_short => claim!(brownout, features),
        _ if !off.iter().any(is_allowed) => claim!(turned_off, features),
        [feature] if has_failed(&feature) => {
            let service = feature.service();
            let then = causes[feature.index()].unwrap_or_default();
            let now @ [.., is_faulty] = faults_of(world, service);
            match std::array::from_fn(|it| then[it] && now[it]) {
                [true, _, _, _] => claim!(service_crashed, service, features),
                [_, true, _, _] => claim!(service_paused, service, features),
                [_, _, true, _] if !is_faulty => {
                    claim!(service_cut_off, service, features)
                }
                [_, _, false, true] => claim!(service_failed, service, features),
                _ if predates_loss && now == [false; 4] => claim!(earlier_brownout, features),
                _ => claim!(omitted, features),
            }
        }
        [_, _, ..] => claim!(omitted_several, features),
        _ => claim!(omitted, features),
    };
    vec![claim]
}

/// Returns the number of lost threads, or zero if another fault may explain the trouble.
fn blamed_threads(world: &ToggleWorld, requests: &RequestLog) -> u64 {
    // Payments that wait for the bank hold threads, too.
    let is_bank_working =
        carries_calls(world, &[GATEWAY, BANK, GATEWAY]) && is_healthy(world, BANK);

    // Requests that another fault has lost fail for a while after its end.
    let is_recent = |end| world.now().since(end) < Span::from_secs(2);
    let is_aftermath = requests.service().failed
        && world.ledger().faults().any(|it| it.harms() && it.ended.is_some_and(is_recent));

    // Features that another fault has turned off return only one by one.
    let has_other_cause =
        world.ledger().faults_from(|it| !it.injects(GATEWAY, "capacity")).any(|it| {
            it.reached(FaultStage::Error).is_some()
                && it.ended.is_some_and(|end| world.now().since(end) < Span::from_secs(10))
        });

    if is_bank_working && !is_aftermath && !has_other_cause {
        stage::pool_usage(world, GATEWAY, 0).lost
    } else {
        0
    }
}

pub fn is_available(world: &ToggleWorld, feature: Feature) -> bool {
    carries_calls(world, &[GATEWAY, feature.service(), GATEWAY])
}

/// Returns whether the bank is stopped or isolated.
pub fn is_bank_out(world: &ToggleWorld) -> bool {
    let mut others =
        ALL_FEATURES.into_iter().map(Feature::service).chain([GATEWAY, NodeId::client(1)]);
    world.condition(BANK) != Some(Condition::Up) || others.all(|it| world.is_cut(it, BANK))
}

pub fn is_healthy(world: &ToggleWorld, id: NodeId) -> bool {
    world.is_prompt(id) && world.node(id).is_some_and(|it| it.health.is_healthy())
}

/// Returns how many pages without any feature the gateway can build per second.
pub fn bare_page_capacity(world: &ToggleWorld) -> u64 {
    let page_time = world.config().page_time(std::iter::empty());
    stage::pool_usage(world, GATEWAY, 0).threads * 1_000_000 / page_time.us()
}

/// Lists the names of features.
pub fn list(features: impl Iterator<Item = Feature>) -> String {
    format_list(&features.map(Feature::display_name).collect::<Vec<_>>())
}
