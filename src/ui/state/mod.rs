//! The player's messages, and the small state types that it shares with its views.

mod log_row;
mod messages;

use yew::prelude::{Callback, MouseEvent};

use faultline_controller::join_phrases;
use faultline_sim::{NodeId, tr};

use crate::keys::Command;

pub use faultline_controller::{
    ComparisonMsg, Direction, Edit, Finding, MarkerMsg, NewRun, NoticeMsg, PartitionDraft,
    PartitionEdit, PartitionPreset, PlaybackMsg, SPEEDS, Selection, SelectionMsg, StartPosition,
    StoryMsg, Tab, Toast, ZOOM_LEVELS,
};
pub use log_row::LogRow;
pub use messages::{
    BrowserEvent, Copied, DiagramMsg, Export, ExportFile, Msg, NotifyMsg, PanelMsg, SlideSeries,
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

/// The player's modal dialogs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// Shows the selected side panel once for each run of a comparison.
    ComparisonPanels,
    Share,
    /// The form that saves or prints a deck of slides.
    Slides,
    Help,
    Table,
    SendCommand(NodeId),
    Causes(faultline_play::analysis::causes::CauseQuestion),
    /// The legend for the stage and the lanes.
    Legend,
    /// Further actions on the selected node, link or message.
    MoreActions,
    /// The form for the timeline marker with this index, or for a new action.
    EditAction(Option<usize>),
    /// Compares the run with any other settings.
    ChangeSettings,
    /// Compares the run with a faulty implementation.
    Variants,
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
    /// A medium-width window: "Share" moves into the main menu.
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

/// Adds the letter of a node's group in the draft partition, if it has one, to its accessible name.
pub fn name_with_group(node: &str, letter: Option<char>) -> String {
    match letter {
        Some(faultline_diagrams::ring_picture::NO_GROUP) => {
            tr!("{node}, no group: reaches both sides")
        }
        Some(group) => tr!("{node}, group {group}"),
        None => node.into(),
    }
}

/// Selects a part of a picture. If a key or a screen reader has pressed it, the focus goes on to its actions.
pub fn select_on_click(target: Selection, event: &MouseEvent, dispatch: &Callback<Msg>) {
    dispatch.emit(SelectionMsg::Select(target).into());
    if event.detail() == 0 {
        dispatch.emit(Msg::Key(Command::FocusActions));
    }
}

/// Returns a listener that selects a part of a picture, instead of opening the browser's menu.
pub fn select_on_right_click(target: Selection, dispatch: &Callback<Msg>) -> Callback<MouseEvent> {
    dispatch.reform(move |event: MouseEvent| {
        event.prevent_default();
        SelectionMsg::Select(target).into()
    })
}
