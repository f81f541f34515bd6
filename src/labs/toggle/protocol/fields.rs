//! Fields and panels for the gateway's page and the bank's charges.

use faultline_sim::language::translate;
use faultline_sim::panel::{Block, Form};
use faultline_sim::{Field, Panel, msg, tr};

use super::feature::{ALL_FEATURES, Feature};
use super::mechanism::Health;
use super::shop::{BANK, GATEWAY, Gateway, Shop};

impl Gateway {
    /// Returns whether users currently get the feature in full.
    pub fn is_on(&self, feature: Feature) -> bool {
        match &self.printed_manager {
            Some(printed) => printed.is_enabled(feature.name()),
            None => self.toggles[feature.index()].is_on(),
        }
    }

    /// Returns whether the brownout has turned the feature off, and failures had not already done so.
    pub fn is_off_for_threads(&self, feature: Feature) -> bool {
        let toggle = &self.toggles[feature.index()];
        toggle.dimmed && matches!(toggle.health, Health::Healthy)
    }

    /// Returns the number of toggles. In the course's code this number can exceed the number of features, because
    /// disabling an unknown feature creates a toggle.
    pub fn toggle_count(&self) -> usize {
        self.printed_manager.as_ref().map_or(self.toggles.len(), |printed| printed.toggles.len())
    }

    /// Returns the form in which users get the feature: full or simple. If the feature is off or its service does not
    /// answer, and the course's code has no fallback for it, users do not get the feature at all.
    fn form(&self, feature: Feature, service_answers: bool) -> Form {
        match &self.printed_manager {
            _ if self.is_on(feature) && service_answers => Form::Full,
            Some(printed) if !printed.has_fallback(feature.name()) => Form::Gone,
            Some(_) | None => Form::Simple,
        }
    }

    /// Returns a short explanation of the feature's state.
    pub fn status_text(&self, feature: Feature) -> String {
        let index = feature.index();
        if self.printed_manager.is_some() {
            return if self.is_on(feature) {
                tr!("state of a feature" => "enabled")
            } else {
                tr!("state of a feature" => "disabled")
            }
            .into();
        }

        let toggle = &self.toggles[index];
        match (
            toggle.enabled_by_operator,
            toggle.dimmed,
            toggle.health,
            self.last_failure_causes[index],
        ) {
            (false, _, _, _) => tr!("off: operator").into(),
            (true, true, Health::Healthy, _) => tr!("off to save threads").into(),
            (true, false, Health::Healthy, _) => tr!("state of a feature" => "on").into(),
            (true, true, Health::Probing { .. }, _) => tr!("state of a feature" => "off").into(),
            (true, false, Health::Probing { .. }, _) => tr!("being tested").into(),
            (true, _, Health::Unhealthy { .. }, None) => tr!("state of a feature" => "off").into(),
            (true, _, Health::Unhealthy { .. }, Some(cause)) => {
                tr!("off: {cause}", cause = translate(cause.word()))
            }
        }
    }
}

pub fn fields(shop: &Shop) -> Vec<Field> {
    if shop.me == BANK {
        return vec![
            Field::new("charges", shop.bank.charge_count),
            Field::notable("charged twice", shop.bank.duplicate_charges),
        ];
    }
    if shop.me != GATEWAY {
        return Vec::new();
    }

    let word = |feature| if shop.gateway.is_on(feature) { "full" } else { "simple" };
    ALL_FEATURES.into_iter().map(|feature| Field::notable(feature.name(), word(feature))).collect()
}

/// Returns the shop's page as the gateway's switches define it.
pub fn page_panel(gateway: &Gateway) -> Panel {
    let blocks = ALL_FEATURES.map(|feature| page_block(gateway, feature, true));
    Panel::Page { title: "The page", blocks: blocks.into() }
}

/// Returns a feature's block of the page.
pub fn page_block(gateway: &Gateway, feature: Feature, service_answers: bool) -> Block {
    let (full, simple) = feature.value_points();
    let (whole, less) = feature.labels();
    let form = gateway.form(feature, service_answers);
    let (shows, worth) = match form {
        Form::Full => (whole, full),
        Form::Simple => (less, simple),
        Form::Gone => (msg!("no page"), 0),
    };

    let name = feature.name();
    let why = gateway.status_text(feature);
    Block { name, form, shows, why, worth: (worth, full) }
}
