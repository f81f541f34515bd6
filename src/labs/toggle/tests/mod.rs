//! Tests that measure the benefit of toggles, and reproduce the flaws of the course's code.

mod picture;

use faultline_kit::path::{Config as _, Work};
use faultline_kit::{Run, Setup};
use faultline_sim::{Input, NodeId, Ppm, Span, Time};

use crate::protocol::config;
use crate::protocol::feature::{ALL_FEATURES, Feature};
use crate::protocol::mechanism::{FeatureSource, Toggle};
use crate::protocol::printed::{Fallback, PrintedManager};
use crate::protocol::shop::{
    BANK, GATEWAY, QUICKLY_SERVED_USERS_INDEX, REQUESTED_VALUE_INDEX, SERVED_VALUE_INDEX,
};
use crate::{LAB, running};

faultline_testkit::lab_tests!(crate::LAB);

const RECOMMENDATION_SERVICE: NodeId = NodeId::new('s', 1);

fn setup(seed: u64, params: &[(&str, &str)]) -> Setup {
    let mut setup = Setup::new(&LAB, seed);
    for (name, text) in params {
        let value = LAB.param(name).unwrap().read(text).unwrap();
        setup.set_param(name, value).unwrap();
    }
    setup
}

pub fn run_for(run: &mut dyn Run, span: Span) {
    let end = run.now() + span;
    while run.next_at().is_some_and(|next| next <= end) {
        run.skip();
    }
    run.wait_until(end);
}

/// Reduces the gateway's threads to the fraction `left` of their original number. Returns the value served over 15 s,
/// as a percentage of the value requested.
fn value_served_with_capacity(order: &str, left: Ppm, seed: u64) -> u64 {
    let mut run = running(&setup(seed, &[("order", order)]));
    run_for(&mut run, Span::from_secs(1));
    run.apply(&Input::Fault(GATEWAY, format!("capacity {left}"))).unwrap();
    run_for(&mut run, Span::from_secs(5));

    let sum = |run: &dyn Fn(NodeId) -> u64| (run(GATEWAY), run(NodeId::client(1)));
    let count = |world: &faultline_sim::World<_>| {
        sum(&|id| {
            let index = if id == GATEWAY { SERVED_VALUE_INDEX } else { REQUESTED_VALUE_INDEX };
            let part: &faultline_kit::path::PathNode<crate::protocol::shop::Shop> =
                world.node(id).unwrap();
            part.mech.counts.good[index]
        })
    };

    let before = count(run.world());
    run_for(&mut run, Span::from_secs(15));
    let after = count(run.world());
    (after.0 - before.0) * 100 / (after.1 - before.1)
}

#[test]
fn disabling_features_by_value_per_ms_preserves_the_most_value() {
    for seed in 0..5 {
        let worth = |order| value_served_with_capacity(order, Ppm::percent(60), seed);
        let best = worth("worth-per-ms");
        let wrong = worth("worth");
        let none = worth("nothing");
        assert!(best >= 82, "seed {seed}: {best}");
        assert!(best > wrong + 5 && best > none + 5, "seed {seed}: {best} {wrong} {none}");
    }
}

/// The metrics cover the whole run, even if the node that counts them crashes.
#[test]
fn value_served_never_exceeds_value_requested() {
    let mut run = running(&setup(1, &[]));
    for id in [NodeId::client(1), GATEWAY] {
        run_for(&mut run, Span::from_secs(5));
        let before = run.scene().metrics[1].value;
        run.apply(&Input::Crash(id)).unwrap();
        run_for(&mut run, Span::from_ms(100));
        let while_down = run.scene().metrics[1].value;
        assert!(while_down <= 100 && while_down * 10 > before * 8, "{before} → {while_down}");
        run.apply(&Input::Restart(id)).unwrap();
    }

    run_for(&mut run, Span::from_secs(5));
    assert!((80..=100).contains(&run.scene().metrics[1].value), "{}", run.scene().metrics[1].value);
}

#[test]
fn a_feature_outage_causes_no_errors_and_the_feature_recovers() {
    for seed in 0..5 {
        let mut run = running(&setup(seed, &[]));
        run_for(&mut run, Span::from_secs(3));
        run.apply(&Input::Crash(RECOMMENDATION_SERVICE)).unwrap();
        run_for(&mut run, Span::from_secs(10));
        run.apply(&Input::Restart(RECOMMENDATION_SERVICE)).unwrap();
        run_for(&mut run, Span::from_secs(5));
        assert_eq!(run.as_dyn().holds("recommends"), Some(true), "seed {seed}");

        let client = run.world().node(NodeId::client(1)).unwrap();
        let quick = client.mech.counts.good[QUICKLY_SERVED_USERS_INDEX];
        let slow = client.mech.counts.bad[QUICKLY_SERVED_USERS_INDEX];
        assert_eq!(client.tally.bad, 0, "seed {seed}");
        assert!(slow * 100 <= quick + slow, "seed {seed}: {slow} of {} are slow", quick + slow);
    }
}

#[test]
fn only_the_corrected_variant_avoids_double_charges() {
    let again = |variant: &str| {
        let mut setup = setup(1, &[("buy_percent", "100"), ("rate", "10")]);
        setup.set_variant(variant).unwrap();
        let mut run = running(&setup);
        run_for(&mut run, Span::from_secs(1));
        run.apply(&Input::Fault(BANK, "slow 300ms".into())).unwrap();
        run_for(&mut run, Span::from_secs(5));
        let bank = &run.world().node(BANK).unwrap().mech.bank;
        (bank.charge_count, bank.duplicate_charges)
    };

    let (charges, twice) = again("corrected");
    assert!(charges > 20 && twice == 0, "{twice} of {charges}");
    assert!(again("as-printed").1 >= 1);
    assert!(again("new-key").1 >= 1);
}

#[test]
fn page_latency_is_the_sum_of_gateway_and_feature_latencies() {
    let config = config::Config::new(&setup(1, &[]));
    // The gateway takes 5 ms, and each feature adds a 4 ms round trip.
    assert_eq!(
        config.page_time(crate::protocol::feature::PAGE_FEATURES.into_iter()),
        Span::from_ms(117)
    );

    for feature in ALL_FEATURES {
        assert_eq!(config.work(feature.service()), (Work::Constant, feature.work_time()));
    }
    assert_eq!(Feature::from_name("wallet"), Some(Feature::Wallet));
    assert_eq!(Feature::from_name("ghost"), None);
}

// ---- the course's class: reproductions of its listed flaws ----

/// Sends four requests in sequence, and returns the source of each answer.
fn request_from_printed_manager(
    printed: &mut PrintedManager,
    raises: [bool; 4],
) -> [&'static str; 4] {
    raises.map(|raises| {
        if printed.is_enabled("ml") {
            if !raises {
                return "ml";
            }
            printed.disable_feature("ml");
        }
        if printed.has_fallback("ml") { "fallback" } else { "error" }
    })
}

fn manager_with_one_feature() -> PrintedManager {
    let mut printed = PrintedManager::default();
    printed.register_feature("ml", Fallback::Function);
    printed
}

#[test]
fn ft_1_course_code_disables_a_feature_after_one_invalid_request() {
    let shown =
        request_from_printed_manager(&mut manager_with_one_feature(), [false, true, false, false]);
    assert_eq!(shown, ["ml", "fallback", "fallback", "fallback"]);

    // In the corrected variant, only the invalid request gets the fallback.
    let mut toggle = Toggle::new();
    let settings = config::Config::new(&setup(1, &[])).toggle_settings();
    let shown = [false, true, false, false].map(|bad| {
        let FeatureSource::Primary(ticket) = toggle.admit(Time(1), &settings) else {
            return "fallback";
        };
        toggle.record_result(Time(1), ticket, (!bad).then_some(false), &settings);
        if bad { "fallback" } else { "ml" }
    });

    assert_eq!(shown, ["ml", "fallback", "ml", "ml"]);
}

#[test]
fn ft_2_course_code_enables_a_disabled_feature_on_reregistration() {
    let mut printed = manager_with_one_feature();
    printed.disable_feature("ml");
    printed.register_feature("ml", Fallback::Function);
    assert!(printed.is_enabled("ml"));
}

#[test]
fn ft_4_course_code_ignores_an_empty_fallback_cache() {
    let mut printed = PrintedManager::default();
    printed.register_feature("ml", Fallback::Cache(0));
    assert_eq!(request_from_printed_manager(&mut printed, [true; 4]), ["error"; 4]);
    printed.register_feature("ml", Fallback::Cache(1));
    assert_eq!(request_from_printed_manager(&mut printed, [true; 4]), ["fallback"; 4]);
}

#[test]
fn ft_6_disabling_an_unknown_feature_creates_a_toggle() {
    let mut printed = manager_with_one_feature();
    printed.disable_feature("ghost");
    assert_eq!(printed.toggles.len(), 2);
    assert!(printed.is_enabled("ml"));
}

#[test]
fn every_course_code_flaw_has_a_dedicated_rule_and_a_witness() {
    let rules = LAB.rulebook().rules;
    let as_printed = LAB.variant("as-printed").unwrap();
    for number in 1..=6 {
        let flaw = format!("FT-{number}");
        let own = |rule: &faultline_kit::RuleText| {
            rule.name.starts_with("printed_") && rule.cite.starts_with(&format!("{flaw}, "))
        };
        assert!(rules.iter().any(own), "{flaw}");
        assert!(as_printed.witnesses.iter().any(|witness| witness.flaw == flaw), "{flaw}");
    }
}
