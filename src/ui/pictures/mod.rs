//! Lab-specific stages, the marks and gestures of any stage, and the charts and tables of panels.

mod charts;
mod gestures;
mod marks;
mod mechanisms;
mod panels;
mod stage;

pub use gestures::{Gestures, Hands, touch_class};
pub use marks::MarkLayer;
pub use panels::{panel_list as node_panels, table};
pub use stage::{CustomStage, move_message_buttons};
