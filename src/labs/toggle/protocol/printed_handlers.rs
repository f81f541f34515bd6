//! Connects the course's toggle manager (`as-printed`) to the gateway.

use faultline_kit::fire;
use faultline_kit::path::{CallResult, Job, PathCx};

use super::feature::{ALL_FEATURES, Feature};
use super::mechanism::Ticket;
use super::message::{Command, FeatureName};
use super::printed::{Fallback, PrintedManager};
use super::rules::reasons;
use super::shop::{CallPurpose, RequestState, Shop};

impl Shop {
    pub(crate) fn admit_by_printed_manager(
        &self,
        enabled: bool,
        feature: Feature,
        cx: PathCx<Self>,
    ) -> Option<Ticket> {
        let ticket = Ticket { generation: 0, is_probe: false };
        if enabled {
            fire!(cx, PrintedPrimary, name = feature.name());
        }
        enabled.then_some(ticket)
    }

    pub(crate) fn record_in_printed_manager(
        &mut self,
        feature: Feature,
        result: &CallResult<CallPurpose>,
        job: &Job<RequestState>,
        cx: PathCx<Self>,
    ) {
        let took = result.took;
        let limit = cx.config().timeout;
        let key = job.key;
        let name = feature.name();
        let ended = result.outcome.ended();

        if took > limit {
            fire!(cx, PrintedWaits, name, took, key);
        }
        if result.outcome.is_good() {
            return;
        }
        let Some(printed) = &mut self.gateway.printed_manager else { return };

        if printed.is_enabled(name) {
            self.gateway.last_disabled = Some(feature);
            cx.suspect(feature.service());
        }
        printed.disable_feature(name);
        fire!(cx, PrintedException, key, name);
        fire!(cx, PrintedCauseLost, name, ended);
    }

    pub(crate) fn on_operator_command_printed(
        &mut self,
        command: &Command,
        feature: Option<Feature>,
        cx: PathCx<Self>,
    ) {
        let Some(printed) = &mut self.gateway.printed_manager else { return };
        let (Command::Off(name) | Command::On(name) | Command::Register(name)) = command;
        let FeatureName(name) = name;
        let wanted = match (command, feature) {
            (Command::Off(_), None) => {
                printed.disable_feature(name);
                return fire!(cx, PrintedGhost, name);
            }
            (Command::Off(_), Some(_)) => {
                printed.disable_feature(name);
                fire!(cx, PrintedDisable, name);
                false
            }
            (Command::On(_), _) => {
                fire!(cx, PrintedNoEnable, name);
                true
            }
            (Command::Register(_), Some(feature)) => {
                let fallback = printed.fallback_behaviors.get(feature.name()).copied();
                printed.register_feature(feature.name(), fallback.unwrap_or(Fallback::Function));
                return fire!(cx, PrintedRegister, name);
            }
            // A deploy cannot register a feature that does not exist.
            (Command::Register(_), None) => return,
        };

        if let Some(feature) = feature {
            self.gateway.enabled_by_operator[feature.index()] = wanted;
        }
    }
}

/// Returns the course's manager with all features registered.
pub(crate) fn initial_printed_manager() -> PrintedManager {
    let mut printed = PrintedManager::default();
    for feature in ALL_FEATURES {
        let fallback = match feature {
            Feature::Reviews => Fallback::Cache(0),
            Feature::Recommendations | Feature::Delivery | Feature::Wallet => Fallback::Function,
        };
        printed.register_feature(feature.name(), fallback);
    }
    printed
}
