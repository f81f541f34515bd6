//! Lab-specific stages, and the charts and tables of panels.

mod charts;
mod marks;
mod mechanisms;
mod panels;
mod stage;

pub use marks::MarkLayer;
pub use panels::{panel_list as node_panels, table};
pub use stage::{CustomStage, move_message_buttons};
