//! What the parts of the shop show: the gateway its page, the bank its charges.

use faultline_sim::panel::{Block, Form};
use faultline_sim::{Field, Panel};

use super::feature::{ALL, Feature};
use super::mechanism::Health;
use super::shop::{BANK, GATEWAY, Gateway, Shop};

pub fn health(health: Health) -> &'static str {
    match health {
        Health::Well => "healthy",
        Health::Sick { .. } => "off",
        Health::Trying { .. } => "being tested",
    }
}

impl Gateway {
    /// Whether users have the feature in full now.
    pub fn is_on(&self, feature: Feature) -> bool {
        match &self.printed {
            Some(printed) => printed.is_enabled(feature.name()),
            None => self.toggles[feature.place()].is_on(),
        }
    }

    /// How many toggles there are.
    pub fn toggle_count(&self) -> usize {
        self.printed.as_ref().map_or(self.toggles.len(), |printed| printed.toggles.len())
    }

    /// In which form users have the feature. As printed there may be none but the full one.
    fn form(&self, feature: Feature) -> Form {
        match &self.printed {
            _ if self.is_on(feature) => Form::Full,
            Some(printed) if !printed.falls_back(feature.name()) => Form::Gone,
            Some(_) | None => Form::Simple,
        }
    }

    /// Why a feature is as it is, in a clause.
    fn why(&self, feature: Feature) -> String {
        let place = feature.place();
        if self.printed.is_some() {
            return if self.is_on(feature) { "enabled" } else { "disabled" }.into();
        }
        let toggle = &self.toggles[place];
        match (toggle.wanted, toggle.dimmed, toggle.health, self.causes[place]) {
            (false, _, _, _) => "off: operator".into(),
            (true, true, _, _) => "off to save threads".into(),
            (true, false, Health::Well, _) => "on".into(),
            (true, false, Health::Trying { .. }, _) => "being tested".into(),
            (true, false, Health::Sick { .. }, None) => "off".into(),
            (true, false, Health::Sick { .. }, Some(cause)) => {
                format!("off: {}", cause.word())
            }
        }
    }
}

pub fn fields(shop: &Shop) -> Vec<Field> {
    if shop.me == BANK {
        return vec![
            Field::new("charges", shop.bank.charges),
            Field::notable("charged twice", shop.bank.again),
        ];
    }
    if shop.me != GATEWAY {
        return Vec::new();
    }
    let word = |feature| if shop.gateway.is_on(feature) { "full" } else { "simple" };
    ALL.into_iter().map(|feature| Field::notable(feature.name(), word(feature))).collect()
}

/// The shop's page as its users see it.
pub fn page(gateway: &Gateway) -> Panel {
    let block = |feature: Feature| {
        let ((full, simple), (whole, less)) = (feature.worth(), feature.looks());
        let form = gateway.form(feature);
        let (shows, worth) = match form {
            Form::Full => (whole, full),
            Form::Simple => (less, simple),
            Form::Gone => ("an error", 0),
        };
        let (name, why) = (feature.name(), gateway.why(feature));
        Block { name, form, shows, why, worth: (worth, full) }
    };
    Panel::Page { title: "The page", blocks: ALL.into_iter().map(block).collect() }
}
