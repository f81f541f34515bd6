//! Brownout at the gateway: turns features off when threads run short.

use faultline_kit::fire;
use faultline_kit::path::PathCx;

use super::config::Config;
use super::feature::{Feature, PAGE_FEATURES};
use super::mechanism::{BrownoutOrder, DimmerDecision};
use super::rules::reasons;
use super::shop::{Gateway, Shop};
use super::variants::Flaw;

impl Shop {
    /// Ends a period of the dimmer, which is the brownout controller. The dimmer may then turn one feature off or
    /// restore one feature.
    pub fn end_dimmer_period(&mut self, cx: PathCx<Self>) {
        let config = cx.config();
        let gateway = &mut self.gateway;
        let order = turn_off_order(config);
        let level = gateway.dimmer.disabled_feature_count;
        let shown = |feature: &Feature| !gateway.toggles[feature.index()].dimmed;
        let page = config.page_time(PAGE_FEATURES.into_iter().filter(shown));
        let back = level.checked_sub(1).map(|last| config.added_thread_time(order[last]));
        let dim = gateway.dimmer.end_period(page, back);

        gateway.apply_brownout(config);
        match dim {
            DimmerDecision::NoChange => {}
            DimmerDecision::TurnOffOne => {
                let feature = order[level];
                let name = feature.name();
                let saved = config.added_thread_time(feature);
                if config.has(Flaw::BestFirst) {
                    fire!(cx, BestFirst, name, saved);
                } else {
                    fire!(cx, GiveUp, name, saved);
                    cx.decided_at(gateway.dimmer.line.get());
                }
                cx.report_overload();
            }
            DimmerDecision::RestoreOne => {
                fire!(cx, TakeBack, name = order[level - 1].name());
                cx.decided_at(gateway.dimmer.line.get());
            }
        }
    }
}

impl Gateway {
    /// Updates the toggles so that as many features are off as the dimmer requires. Features are turned off in the
    /// currently configured order.
    pub fn apply_brownout(&mut self, config: &Config) {
        if config.order == BrownoutOrder::Never {
            self.dimmer.disabled_feature_count = 0;
        }
        for (index, feature) in turn_off_order(config).into_iter().enumerate() {
            self.toggles[feature.index()].dimmed = index < self.dimmer.disabled_feature_count;
        }
    }
}

/// Returns the page's features in the order in which they are turned off.
fn turn_off_order(config: &Config) -> [Feature; 3] {
    let mut order = config.order.sorted_features();
    if config.has(Flaw::BestFirst) {
        order.reverse();
    }
    order
}
