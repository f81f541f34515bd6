//! Released names that the workspace's crates no longer have. Programs written against a release rely on them.

mod chart;

pub use faultline_kit::{detection, path};

/// The labs under their second name in 0.1.
pub mod brief {
    macro_rules! labs {
        ($($lab:ident)*) => { pub use crate::labs::{$($lab),*}; };
    }
    crate::every_lab!(labs);
}

/// The single module of 0.1 that became `draw`, `play::strip` and `play::words`.
pub mod frame {
    pub use super::chart::{Chart, NameAt, Polyline, Rule, chart};
    pub use faultline_draw::*;
    pub use faultline_play::{strip::*, words::*};
}

/// Exporting a run as text, a table or JSON lines.
pub mod export {
    #[doc(hidden)]
    pub use faultline_draw::{preview as card, svg};
    pub use faultline_play::export::*;
}

/// The course: sections, notes for teachers, the plan of a term and progress.
pub mod course {
    use std::ops::RangeInclusive;

    pub use faultline_play::course::*;

    /// The possible lengths of a term, in weeks.
    pub const WEEKS: RangeInclusive<usize> = term_lengths(crate::labs::LISTING.len());
}

/// Lessons, challenges and submissions.
pub mod lesson {
    pub use faultline_play::lesson::*;

    /// Every lesson, in course order.
    pub static LESSONS: &[Listed] = crate::labs::CATALOGUE.lessons;

    /// Every challenge, in course order.
    pub static CHALLENGES: &[Listed] = crate::labs::CATALOGUE.challenges;
}

/// Runs whose digests must be the same on every platform.
pub mod selftest {
    pub use faultline_play::selftest::*;

    /// The number of runs.
    pub const RUNS: u64 = runs(crate::labs::LISTING.len());
}

/// Stable sorting, now that of the standard library.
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
