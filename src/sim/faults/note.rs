//! What a fault's history says about the service, at a failure or a recovery.

use std::fmt;

use crate::language::translate;
use crate::requests::Outcome;
use crate::{Service, tr};

/// The state of the service when a fault entered a stage. `Display` gives the note in the fault's history.
#[derive(Clone, Debug, PartialEq)]
pub enum ServiceNote {
    /// The service fails.
    Failed {
        /// The failing service.
        service: Service,
        /// The outcome that revealed the failure at this instant, if there was one.
        after: Option<Outcome>,
    },
    /// A design flaw has produced a wrong answer.
    Flawed(Service),
    /// The service works again.
    Recovered {
        /// The service, if the lab has reported one.
        service: Option<Service>,
        /// An error that remains.
        error: Option<String>,
        /// Damage that remains.
        damage: Option<String>,
    },
}

impl ServiceNote {
    /// Returns the service that the note is about.
    pub fn service(&self) -> Option<&Service> {
        match self {
            ServiceNote::Failed { service, .. } | ServiceNote::Flawed(service) => Some(service),
            ServiceNote::Recovered { service, .. } => service.as_ref(),
        }
    }

    /// Returns the note, with this text in place of the count of users.
    pub fn describe(&self, service: String) -> String {
        match self {
            ServiceNote::Failed { after, .. } => match after {
                Some(Outcome::Wrong) => tr!("{service}, after a wrong result"),
                Some(Outcome::Refused) => tr!("{service}, after an error message"),
                Some(Outcome::Late | Outcome::Unanswered) => {
                    tr!("{service}, after a missed deadline")
                }
                Some(Outcome::Correct | Outcome::Degraded) | None => service,
            },
            ServiceNote::Flawed(_) => tr!("{service}, after a wrong answer"),
            ServiceNote::Recovered { error, damage, .. } => {
                let mut note = service;
                if let Some(error) = error {
                    note = tr!("{note}; still wrong: {error}", error = translate(error));
                }
                if let Some(damage) = damage {
                    note = tr!("{note}; lasting damage: {damage}");
                }
                note
            }
        }
    }
}

impl fmt::Display for ServiceNote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.describe(self.service().map(ToString::to_string).unwrap_or_default()))
    }
}
