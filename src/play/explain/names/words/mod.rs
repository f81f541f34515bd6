//! Text for the elements of the stage, used in accessible names and tooltips.

mod format;
mod network;
mod nodes;
mod protocol;
mod scene;
#[cfg(test)]
mod tests;

pub use faultline_kit::words::kind_name;
pub(crate) use format::format_percent;
pub use format::{cropped, format_clock, format_metric, format_span};
pub use network::{describe_link, flight_name, format_kind, initials, link_differences, link_name};
pub use nodes::{describe_node, impairments, node_name, node_states, role_badge, short};
pub(crate) use protocol::{TIMER_CONTEXT, field_name};
pub use protocol::{describe_field, timer_name};
pub use scene::{SceneExt, partition_groups, summary, summary_with_count};
