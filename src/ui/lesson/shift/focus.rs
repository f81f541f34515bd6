//! What the operator is looking at. None of it affects the shift.

use std::collections::BTreeMap;

use faultline_sim::NodeId;
use faultline_sim::tracing::TraceId;

use crate::design::chart::CursorMove;

/// A list of messages on the console.
#[derive(Clone, Copy, PartialEq)]
pub enum Feed {
    Changes,
    Channel,
    Logs,
}

#[derive(Default)]
pub struct Focus {
    /// The index of the open tab: the overview, the named dashboards, and then the map.
    pub dashboard: usize,
    /// The selected part or replica.
    pub node: Option<NodeId>,
    /// The minute that the operator has chosen in a chart. Otherwise the cursor follows the clock.
    pub pinned: Option<usize>,
    pub hovered: Option<usize>,
    pub trace: Option<TraceId>,
    pub feed: Option<Feed>,
    /// The action whose description is open.
    pub action: Option<usize>,
    /// The minute at which each part was first selected, since the page was loaded.
    pub opened_at: BTreeMap<NodeId, u64>,
}

#[derive(Clone, Copy)]
pub enum FocusMsg {
    Dashboard(usize),
    Node(NodeId),
    Cursor(CursorMove),
    Trace(usize, TraceId),
    Feed(Feed),
    Action(Option<usize>),
}

impl Focus {
    /// Makes the charts and the traces follow the clock again.
    pub fn show_latest(&mut self) {
        self.pinned = None;
        self.hovered = None;
    }

    /// Returns whether the page must render again. `now` is `None` once the shift is over.
    pub fn update(&mut self, msg: FocusMsg, now: Option<u64>) -> bool {
        match msg {
            FocusMsg::Dashboard(index) => self.dashboard = index,
            FocusMsg::Node(node) => {
                self.node = Some(node);
                self.action = None;
                if let Some(now) = now {
                    self.opened_at.entry(node.group()).or_insert(now);
                }
            }
            FocusMsg::Cursor(CursorMove::Hover(minute)) => {
                return std::mem::replace(&mut self.hovered, minute) != minute;
            }
            FocusMsg::Cursor(CursorMove::Pin(minute)) => {
                self.pinned = minute;
                self.hovered = None;
            }
            FocusMsg::Trace(minute, id) => {
                self.pinned = Some(minute);
                self.trace = Some(id);
            }
            FocusMsg::Feed(feed) => self.feed = Some(feed),
            FocusMsg::Action(action) => self.action = action,
        }
        true
    }
}
