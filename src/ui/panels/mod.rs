//! The panels of "Look inside", next to the stage.

mod charts;
mod history;
mod inspector;
mod last_rule;
mod log;
mod overview;
mod rules;
mod script;
mod source;
mod why;

pub use charts::Charts;
pub use history::contradiction_figure;
pub use inspector::{SelectionDetails, SelectionDetailsProps};
pub use last_rule::LastRule;
pub use log::{EventDescription, Log};
pub use overview::Overview;
pub use rules::{RuleFiring, Rules};
pub use script::Script;
pub use source::ShownRule;
pub use why::Why;
