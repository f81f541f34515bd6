//! The panels beside the stage.

mod inspector;
mod log;
mod overview;
mod rules;
mod script;
mod why;

pub use inspector::Selected;
pub use log::{Log, Told};
pub use overview::Overview;
pub use rules::{Fired, Rules};
pub use script::Script;
pub use why::Why;
