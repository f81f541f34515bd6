//! What a fault's history says about the service, at a failure or a recovery.

use super::SystemError;
use crate::requests::Outcome;
use crate::{Phrase, Service, phrase};

/// The state of the service when a fault entered a stage.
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
        error: Option<SystemError>,
        /// Damage that remains.
        damage: Option<Phrase>,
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
    pub fn describe(&self, service: Phrase) -> Phrase {
        match self {
            ServiceNote::Failed { after, .. } => match after {
                Some(Outcome::Wrong) => phrase!("{service}, after a wrong result"),
                Some(Outcome::Refused) => phrase!("{service}, after an error message"),
                Some(Outcome::Late | Outcome::Unanswered) => {
                    phrase!("{service}, after a missed deadline")
                }
                Some(Outcome::Correct | Outcome::Degraded) | None => service,
            },
            ServiceNote::Flawed(_) => phrase!("{service}, after a wrong answer"),
            ServiceNote::Recovered { error, damage, .. } => {
                let mut note = service;
                if let Some(error) = error {
                    note = phrase!("{note}; still wrong: {error}", error = error.phrase());
                }
                if let Some(damage) = damage {
                    note = phrase!("{note}; lasting damage: {damage}");
                }
                note
            }
        }
    }

    /// Returns the note in the fault's history.
    pub fn phrase(&self) -> Phrase {
        self.describe(self.service().map(Service::phrase).unwrap_or_default())
    }
}
