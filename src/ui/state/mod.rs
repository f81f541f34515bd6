//! The player's messages, and the small state types that it shares with its views.

mod groups;
mod log_row;
mod messages;

use crate::text::join_phrases;
use faultline_draw::stage::Request;
use faultline_play_core::RunId;
use faultline_sim::{MsgId, NodeId, Span, msg, tr};

pub use groups::{PartitionDraft, PartitionEdit, PartitionPreset};
pub use log_row::LogRow;
pub use messages::{
    BrowserEvent, ChipMsg, ComparisonMsg, Edit, Export, ExportFile, Finding, HostMessage,
    LessonCommand, Msg, NewRun, NotifyMsg, PanelMsg, PlaybackMsg, SelectionMsg, SlideSeries,
    StartPosition, StoryMsg,
};

/// The form in which the rules are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RulesFormat {
    /// The rules as printed in the course text, in pseudocode.
    Printed,
    /// The corrected rules, in pseudocode.
    Corrected,
    /// The running variant's handlers, in Rust.
    Rust,
}

/// The item selected on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Selection {
    #[default]
    Nothing,
    Node(NodeId),
    /// The link between two nodes, in either order.
    Link(NodeId, NodeId),
    Message(MsgId),
    /// A request that is queued or being processed at a node.
    Request(Request),
}

impl Selection {
    pub fn is_link(self, a: NodeId, b: NodeId) -> bool {
        self == Selection::Link(a, b) || self == Selection::Link(b, a)
    }
}

/// The tabs of the "Look inside" side panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The message diagram.
    Diagram,
    Inspector,
    Rules,
    Log,
    Why,
    Charts,
    Script,
}

impl Tab {
    pub const ALL: [Tab; 7] =
        [Tab::Diagram, Tab::Inspector, Tab::Rules, Tab::Log, Tab::Why, Tab::Charts, Tab::Script];

    pub fn label(self) -> &'static str {
        match self {
            Tab::Diagram => tr!("Messages"),
            Tab::Inspector => tr!("State"),
            Tab::Rules => tr!("Rules"),
            Tab::Log => tr!("Events"),
            Tab::Why => tr!("Why"),
            Tab::Charts => tr!("Charts"),
            Tab::Script => tr!("Script"),
        }
    }

    /// Returns the tab's id, as used in the DOM and in links.
    pub fn id(self) -> &'static str {
        match self {
            Tab::Diagram => "diagram",
            Tab::Inspector => "inspector",
            Tab::Rules => "rules",
            Tab::Log => "log",
            Tab::Why => "why",
            Tab::Charts => "charts",
            Tab::Script => "script",
        }
    }
}

/// A short notification, with an optional button to return to a run.
#[derive(Clone, PartialEq)]
pub struct Toast {
    pub text: String,
    /// Whether the toast reports an error.
    pub is_error: bool,
    /// The run that the toast offers to return to.
    pub return_to_run: Option<RunId>,
}

/// The player's modal dialogs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// Shows the selected side panel once for each run of a comparison.
    ComparisonPanels,
    Share,
    Help,
    Setup,
    Table,
    SendCommand(NodeId),
    Causes(faultline_play_core::analysis::causes::Question),
    /// The legend for the stage and the fault chain.
    Legend,
    /// Further actions on the selected node, link or message.
    MoreActions,
    /// The form for the timeline marker with this index, or for a new action.
    EditAction(Option<usize>),
    /// The dialog for choosing what to compare the run with.
    Compare,
    /// The dialog for running one script with many seeds.
    Seeds,
    /// The dialog that searches for faults that make the run fail.
    FaultSearch,
    /// The dialog that tries every order of events.
    OrderSearch,
}

/// A size class for the available width.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Layout {
    /// One column: panels go below the stage, and menus open as bottom sheets.
    Phone,
    /// A medium-width window: the fault chain is shown without details, and "Share" moves into the main menu.
    Medium,
    /// The full layout.
    Wide,
}

impl Layout {
    /// Returns the layout for a width in `rem`.
    pub fn for_width(width: f64) -> Layout {
        match width {
            ..45.0 => Layout::Phone,
            ..75.0 => Layout::Medium,
            _ => Layout::Wide,
        }
    }

    /// Returns the layout's name in the style sheets.
    pub fn id(self) -> &'static str {
        match self {
            Layout::Wide => "wide",
            Layout::Medium => "medium",
            Layout::Phone => "phone",
        }
    }
}

/// The direction of a move through time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Forward,
    Back,
}

impl Direction {
    pub fn pick<T>(self, forward: T, back: T) -> T {
        if self == Direction::Forward { forward } else { back }
    }
}

/// The playback speeds, as simulated time per wall-clock second.
pub const SPEEDS: [Span; 13] = [
    Span::from_ms(1),
    Span::from_ms(2),
    Span::from_ms(5),
    Span::from_ms(10),
    Span::from_ms(20),
    Span::from_ms(50),
    Span::from_ms(100),
    Span::from_ms(200),
    Span::from_ms(500),
    Span::from_secs(1),
    Span::from_secs(5),
    Span::from_secs(20),
    Span::from_secs(60),
];

/// The diagram's zoom levels, as the time span shown.
pub const ZOOM_LEVELS: [Span; 10] = [
    Span::from_ms(50),
    Span::from_ms(100),
    Span::from_ms(200),
    Span::from_ms(400),
    Span::from_ms(800),
    Span::from_ms(1_600),
    Span::from_ms(4_000),
    Span::from_secs(10),
    Span::from_secs(30),
    Span::from_secs(120),
];

/// Notice shown when a link points to a position beyond the part of the run that is simulated when the lab opens.
pub const POSITION_AHEAD_MESSAGE: &str = msg!("The link points to a later moment: press Play.");

/// Prefixes an accessible name with the run's name in a comparison: `Second run, node 3, leader`.
pub fn with_run_name(run_name: &str, name: &str) -> String {
    if run_name.is_empty() {
        return name.to_string();
    }
    let mut name = name.to_string();
    // Other languages may capitalize their nouns.
    if let (None, Some(first)) = (faultline_sim::language::current(), name.get_mut(..1)) {
        first.make_ascii_lowercase();
    }
    join_phrases(&[run_name, &name])
}
