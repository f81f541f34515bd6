//! Facts and suggested actions that the pictures of all request-path labs share.

mod actions;
mod usage;

pub use actions::*;
pub use usage::*;

use faultline_sim::Span;

/// A server that is slowed down by at least this much is described as hanging.
pub const HANGS: Span = Span::from_secs(5);

/// Formats a number with thousands separators: `1,548` in English.
pub fn format_with_separators(number: u64) -> String {
    faultline_sim::language::grouped(number)
}
