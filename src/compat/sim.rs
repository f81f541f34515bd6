//! The deterministic simulation. See [`faultline_sim`].

#[doc(hidden)]
pub use faultline_sim::SentMessage as Sent;
pub use faultline_sim::*;

/// The fault ledger. See [`faultline_sim::faults`].
pub mod faults {
    pub use faultline_sim::faults::*;
    #[doc(hidden)]
    pub use faultline_sim::faults::{FaultStage as Stage, HistoryEntry as Reached};
}

/// The linearizability checker. See [`faultline_sim::linearizability`].
pub mod linearizability {
    pub use faultline_sim::linearizability::*;
    #[doc(hidden)]
    pub use faultline_sim::linearizability::{PENDING_MAX as UNDER_WAY_MAX, RegisterOp as Act};
}

/// A lab's stage as plain data. See [`faultline_sim::stage`].
pub mod stage {
    pub use faultline_sim::stage::*;
    #[doc(hidden)]
    pub use faultline_sim::stage::{
        ClickAction as Touch, Headline as Saying, PartKind as What, Priority as Weight,
        StepArrow as Way, SuggestedAction as Act, TimelineInterval as Stretch,
        TimelineMarker as Post,
    };
}

/// Tables and gauges as plain data. See [`faultline_sim::panel`].
pub mod panel {
    pub use faultline_sim::panel::*;
    #[doc(hidden)]
    pub use faultline_sim::panel::{BreakerState as Lever, format_time as moment};
}

/// The record of each step. See [`faultline_sim::trace`].
pub mod trace {
    #[doc(hidden)]
    pub use faultline_sim::trace::SentMessage as Sent;
    pub use faultline_sim::trace::*;
}

/// Views of a world as plain data. See [`faultline_sim::view`].
pub mod view {
    #[doc(hidden)]
    pub use faultline_sim::view::DeliveryOutcome as Fate;
    pub use faultline_sim::view::*;
}

/// The event queue, nodes and links. See [`faultline_sim::world`].
pub mod world {
    pub use faultline_sim::world::*;
    #[doc(hidden)]
    pub use faultline_sim::world::{LastStep as Last, StepKind as Happening};
}

/// Stable sorting, now that of the standard library.
#[doc(hidden)]
pub mod sorting {
    use std::cmp::Ordering;

    /// Same as [`slice::sort_by`].
    pub fn sort_by<T>(items: &mut [T], compare: impl FnMut(&T, &T) -> Ordering) {
        items.sort_by(compare);
    }

    /// Same as [`slice::sort`].
    pub fn sort<T: Ord>(items: &mut [T]) {
        items.sort();
    }
}
