//! What the pictures of [request paths](faultline_kit::path) share: users, servers, threads, queues and traffic.

mod pool;
mod server;
mod slots;
mod traffic;
mod users;

pub use pool::{Call, Pool};
pub use server::{Server, Trouble};
pub use slots::{DrawCall, draw_calls, draw_dot, squares};
pub use traffic::{Passage, Traffic};
pub use users::Users;

use faultline_sim::NodeId;

use crate::{Brush, Point, Sheet};

/// The node that sends the users' requests.
pub const CLIENT: NodeId = NodeId::client(1);

/// Draws a lane whose single messages appear only on request, even without a stream. Replies and calls that wait at a
/// slow or paused node would look like new calls.
pub fn draw_call_lane(sheet: &mut Sheet, ends: (NodeId, NodeId), path: &[Point], brush: Brush) {
    sheet.stream_lane(ends, path, brush, 1);
}
