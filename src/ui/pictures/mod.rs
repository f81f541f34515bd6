//! Lab-specific stages, and the charts and tables of panels.

mod charts;
mod mechanisms;
mod panels;
mod stage;

pub use panels::{panel_list as node_panels, table};
pub use stage::CustomStage;
