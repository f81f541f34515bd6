//! The labs: distributed systems that the user can break.
//!
//! Each lab is a crate that exports one [`Lab`]. To add one, follow [`docs::adding_a_lab`](crate::docs::adding_a_lab).

use faultline_kit::catalogue::{Catalogue, Listed};
use faultline_kit::{Lab, Listing};

pub use faultline_breaker as breaker;
pub use faultline_bulkhead as bulkhead;
pub use faultline_bully as bully;
pub use faultline_checkpoint as checkpoint;
pub use faultline_clocks as clocks;
pub use faultline_commit as commit;
pub use faultline_conflicts as conflicts;
pub use faultline_detectors as detectors;
pub use faultline_ecc as ecc;
pub use faultline_generals as generals;
pub use faultline_health as health;
pub use faultline_heartbeat as heartbeat;
pub use faultline_paxos as paxos;
pub use faultline_pbft as pbft;
pub use faultline_phi as phi;
pub use faultline_prevention as prevention;
pub use faultline_progression as progression;
pub use faultline_queue as queue;
pub use faultline_raft as raft;
pub use faultline_raid as raid;
pub use faultline_redundancy as redundancy;
pub use faultline_replication as replication;
pub use faultline_request as request;
pub use faultline_retry as retry;
pub use faultline_saga as saga;
pub use faultline_shards as shards;
pub use faultline_shed as shed;
pub use faultline_supervisor as supervisor;
pub use faultline_swim as swim;
pub use faultline_system as system;
pub use faultline_toggle as toggle;
pub use faultline_versions as versions;
pub use faultline_workbench as workbench;

/// Calls a macro with the module names of all labs, in course order: `every_lab!(MACRO)`.
#[macro_export]
macro_rules! every_lab {
    ($with:ident) => {
        $with! {
            progression prevention redundancy versions replication raid ecc generals pbft bulkhead breaker request
            retry heartbeat health phi swim detectors toggle shed supervisor checkpoint saga bully raft workbench
            system clocks conflicts shards commit paxos queue
        }
    };
}

macro_rules! tables {
    ($($lab:ident)*) => {
        /// Every lab, in course order.
        pub static ALL: &[&Lab] = &[$(&$lab::LAB),*];

        static CATALOGUE: Catalogue = faultline_kit::catalogue!($($lab::LAB),*);
    };
}

every_lab!(tables);

// The page registers its own catalogue, which downloads labs on demand.
#[cfg(not(all(feature = "page", target_arch = "wasm32")))]
faultline_kit::register_catalogue!(CATALOGUE);

/// The catalogue entry of every lab, in course order.
pub static LISTING: &[Listing] = CATALOGUE.listing;

/// Every lesson, in course order.
pub static LESSONS: &[Listed] = CATALOGUE.lessons;

/// Every challenge, in course order.
pub static CHALLENGES: &[Listed] = CATALOGUE.challenges;

/// Returns the lab with this id.
pub fn find(id: &str) -> Option<&'static Lab> {
    ALL.iter().copied().find(|lab| lab.id == id)
}
