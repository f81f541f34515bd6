//! The words for a service without requests. Its "users" are parts of the system that need something, such as a leader,
//! so they are not counted, and are never said to be served. The caller translates the clauses.

use faultline_sim::faults::FaultStage;
use faultline_sim::language::translate;
use faultline_sim::{Scene, Service, msg, tr};

const NO_FAILURE: &str = msg!("there is no failure at the moment");
pub(super) const UNDECIDED: &str = msg!("the outcome is not known yet");
pub(crate) const WORKS_AGAIN: &str = msg!("the system works again");

/// Damage is a failure even if every part has what it needs, so this clause names no part.
const DAMAGED: &str = msg!("the system fails at its job");

const NO_COMMON_LEADER: &str = msg!("the running nodes do not share a working leader");

/// Each value of [`Service::users`] that sends no requests, and what its failure is.
pub(super) const UNMET_NEEDS: [(&str, &str); 8] = [
    ("nodes that need the leader", NO_COMMON_LEADER),
    ("nodes with a leader", NO_COMMON_LEADER),
    ("servers", msg!("servers lack a working leader")),
    ("branches", msg!("a branch cannot do business")),
    ("loyal generals", msg!("not every loyal general decided correctly")),
    ("programs", msg!("not every program is running")),
    ("shards that need an owner", msg!("not every shard has a working owner")),
    ("users of the nodes", msg!("not every node is both running and trusted")),
];

/// Returns whether the service's users send requests, and so can be served and counted.
#[doc(hidden)]
pub fn has_requests(service: &Service) -> bool {
    unmet_need(service, false).is_none()
}

/// Returns the clause for a failure of a service without requests.
pub(crate) fn unmet_need(service: &Service, has_damage: bool) -> Option<&'static str> {
    let (_, clause) = UNMET_NEEDS.iter().find(|(users, _)| *users == service.users)?;
    Some(if has_damage { DAMAGED } else { clause })
}

/// Returns the clause for the present state of a service without requests.
pub(crate) fn state_without_requests(scene: &Scene) -> Option<&'static str> {
    let failure = unmet_need(&scene.service, scene.damage.is_some())?;
    Some(if scene.service.failing > 0 { failure } else { NO_FAILURE })
}

/// Rewords the ledger's note on a failure or a recovery, if it counts users that send no requests. The ledger keeps
/// only the text, which is also in exports.
pub(crate) fn without_service_count(stage: FaultStage, note: &str) -> String {
    let counted = UNMET_NEEDS.iter().find_map(|(users, failure)| {
        let label = tr!("{label}: {value}", label = translate(users), value = "");
        Some((failure, note.strip_prefix(&label)?))
    });
    let Some((failure, count)) = counted else { return note.into() };

    let remark = count.find([',', ';', '，', '；']).map_or("", |at| &count[at..]);
    match stage {
        FaultStage::Recovered => format!("{}{remark}", translate(WORKS_AGAIN)),
        _ => translate(if remark.is_empty() { failure } else { DAMAGED }).into(),
    }
}
