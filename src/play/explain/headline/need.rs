//! The words for a service without requests. Its "users" are parts of the system that need something, such as a leader,
//! so they are not counted, and are never said to be served. The caller translates the clauses.

use faultline_sim::faults::ServiceNote;
use faultline_sim::language::translate;
use faultline_sim::{Outcome, Phrase, Scene, Service, msg};

const NO_FAILURE: &str = msg!("there is no failure at the moment");
pub(super) const UNDECIDED: &str = msg!("the outcome is not known yet");
pub(crate) const WORKS_AGAIN: &str = msg!("the system works again");

/// Damage is a failure even if every part has what it needs, so this clause names no part.
const DAMAGED: &str = msg!("the system fails at its job");

/// Returns the clause for a failure of a service without requests.
pub(crate) fn unmet_need(service: &Service, has_damage: bool) -> Option<&'static str> {
    service.unmet_need.map(|clause| if has_damage { DAMAGED } else { clause })
}

/// Returns the clause for the present state of a service without requests.
pub(crate) fn state_without_requests(scene: &Scene) -> Option<&'static str> {
    let failure = unmet_need(&scene.service, scene.damage.is_some())?;
    Some(if scene.service.failing > 0 { failure } else { NO_FAILURE })
}

/// Words a failure or a recovery without a count, if the users send no requests.
pub(crate) fn note_without_requests(note: &ServiceNote) -> Option<String> {
    let failure = note.service()?.unmet_need?;
    Some(match note {
        ServiceNote::Recovered { .. } => note.describe(Phrase::key(WORKS_AGAIN)).to_string(),
        ServiceNote::Failed {
            after: None | Some(Outcome::Correct | Outcome::Degraded), ..
        } => translate(failure).into(),
        ServiceNote::Failed { .. } | ServiceNote::Flawed(_) => translate(DAMAGED).into(),
    })
}
