//! The player's messages, with one enum for each of its concerns.

use yew::prelude::Callback;

use faultline_draw::slides::{Moments, Slide};
use faultline_kit::{Setup, Witness};
use faultline_play::compare::Move;
use faultline_play::{ChipEdit, LogFilter, RunId, Script, Session, WhySubject};
use faultline_sim::{Input, MsgId, NodeId, StepIndex, Time};

use crate::keys::Command;

use super::{Dialog, GroupEdit, RulesForm, Selection, Stride, Tab};

/// A message to the player, from a view or a key. Step indices and message ids refer to the run that the sending view
/// shows.
pub enum Msg {
    Play(PlaybackMsg),
    Choose(SelectionMsg),
    Edit(Edit),
    Show(PanelMsg),
    Versus(ComparisonMsg),
    Say(NotifyMsg),
    Screen(BrowserEvent),
    Key(Command),
    /// A message from the embedding page.
    FromHost(HostMessage),
    Lesson(LessonCommand),
    Export(Export),
}

/// Playback commands, which apply to all runs.
pub enum PlaybackMsg {
    Toggle,
    /// Plays (`true`) or pauses. Does nothing if the player is already in that state.
    Run(bool),
    /// An animation frame, with its timestamp in milliseconds.
    Frame(f64),
    Go(Move),
    /// Returns to the start and discards the user's actions.
    Reset,
    /// Seeks to a position in the run.
    ToStep(StepIndex),
    /// Seeks to a time within the part that is already simulated.
    ToTime(Time),
    /// Seeks to a time on the timeline, simulating further if necessary.
    Seek(Time),
    Stride(Stride),
    /// Makes the timeline show the time around the playhead (`true`), or the whole run.
    ZoomToPlayhead(bool),
    /// Sets the speed, as an index into [`SPEEDS`](super::SPEEDS).
    Speed(usize),
    /// Returns to the scenario's own speed.
    Rhythm,
}

/// Changes to the selection and the hover state.
pub enum SelectionMsg {
    /// Selects something on the stage.
    Pick(Selection),
    /// Selects a message in the diagram, seeking to a time at which it is in flight.
    Message(MsgId),
    /// Highlights a hovered step in all views, or clears the highlight.
    HoverStep(Option<StepIndex>),
    /// Highlights the step that sent a hovered message.
    HoverMessage(MsgId),
    /// Shows the fault with this index in the timeline's chain.
    Fault(Option<usize>),
}

/// Changes to the runs.
pub enum Edit {
    /// Applies these inputs now, in order, as a single action.
    Act(Vec<Input>),
    /// Sends one of the lab's commands to a node.
    Ask(NodeId, String),
    Undo,
    Redo,
    /// Replays the run without the user's faults.
    ClearFaults,
    Groups(GroupEdit),
    Chip(ChipMsg),
    /// Starts dragging a step's action in the diagram to another time.
    Grab(StepIndex),
    /// Ends the drag.
    Release,
    /// Switches to another saved run.
    Switch(RunId),
    /// Starts a new run with this setup.
    Load(Setup),
    /// Replays the run's actions with this program on the nodes.
    Program(String),
    /// Replays the run's actions with an edited design.
    Design {
        text: String,
        /// The selection after the edit.
        selection: Selection,
        /// The control that made the edit. Consecutive edits by one control count as one change.
        source: String,
    },
    /// Opens a script as a new run, and keeps the current one.
    Open(Box<NewRun>),
}

/// A script to open as a new run. It is simulated to its end, so that the timeline covers all of it.
#[derive(Clone)]
pub struct NewRun {
    /// The script, which must be for the player's lab.
    pub script: Script,
    /// The run's description in the list of runs, such as `seed 17`.
    pub name: String,
    pub start: Start,
}

/// The state in which a [`NewRun`] opens.
#[derive(Clone, Copy)]
pub enum Start {
    /// Paused at this position: step `n` has just happened at position `n + 1`.
    PausedAt(StepIndex),
    /// Playing from this time.
    PlayingFrom(Time),
}

/// Commands from the lesson that hosts the player.
pub enum LessonCommand {
    /// Replaces the session with a card's run.
    Load(Box<Session>),
    /// Commits the answer with this index to the open question.
    Predict(usize),
    /// Runs the script to its end, where the answer is visible.
    SkipToAnswer,
    /// Pauses and renders again, because the card has changed.
    Refresh,
    /// Lets the lesson read the run again, without pausing or rendering.
    Poll,
}

/// Requests for data from a run. They render nothing, and need the share chunk to be loaded.
pub enum Export {
    /// Saves the run as a file.
    File(ExportFile),
    /// Replies with a slide of the current moment.
    Slide(Callback<Slide>),
    /// Replies with the slides of the whole run.
    Slides(Moments, Callback<SlideSeries>),
    /// Replies with a URL of the current moment, if the user has changed the run.
    Url(Callback<String>),
}

/// The slides of a run and their number before the limit was applied, or an error message.
pub type SlideSeries = Result<(Vec<Slide>, usize), String>;

/// A file to export.
#[derive(Clone)]
pub struct ExportFile {
    /// Index into the share dialog's list of formats.
    pub format: usize,
    /// The title of an exported diagram.
    pub title: String,
    /// The time range of an exported diagram.
    pub window: (Time, Time),
}

/// Changes to the panels and dialogs.
pub enum PanelMsg {
    Tab(Tab),
    /// Opens or closes "Look inside".
    ToggleSide,
    /// Shows the causal chain of a subject, or of the current event if it is `None`.
    Why(Option<WhySubject>),
    /// Seeks to the second step while keeping the causal chain of the first on screen.
    SeekInChain(StepIndex, StepIndex),
    /// Opens a dialog, or closes the open one.
    Open(Option<Dialog>),
    /// Shows the ring of nodes (`true`) or the lab-specific stage.
    Nodes(bool),
    /// Folds routine rounds in the message diagram, or shows them all.
    Fold(bool),
    /// Expands the folded row that starts at this step.
    Unfold(StepIndex),
    /// Draws the message diagram to scale (`true`) or as a sequence.
    ToScale(bool),
    /// Zooms the diagram out (1) or in (-1).
    Zoom(i32),
    Log(LogFilter),
    /// Continues searching for events that match the log's filter.
    ContinueSearch,
    Rules(RulesForm),
    /// The rules' Rust source has been downloaded.
    Sources(String),
}

/// Comparison commands.
pub enum ComparisonMsg {
    /// Compares the saved runs. If there is only one, opens the compare dialog.
    Runs,
    /// Compares the current setup with this one, on the current actions or on a witness's script.
    With(Setup, Option<&'static Witness>),
    /// Closes the comparison and returns to the lab.
    Close,
    /// Runs the next time slice of background work, such as the initial simulation.
    Slice,
    /// Measures the table of a pair of labs.
    Measure,
    CopyLink,
    /// Copies the HTML that embeds the comparison.
    CopyFrame,
}

/// Toasts, announcements and the clipboard.
pub enum NotifyMsg {
    /// Shows and announces a confirmation.
    Confirm(String),
    /// Shows and announces an error.
    ShowError(String),
    Dismiss,
    /// Copies text to the clipboard. The second field names it in the confirmation.
    Copy(String, &'static str),
    /// Copies a link to the current position.
    CopyLink,
}

/// Events from the browser.
pub enum BrowserEvent {
    /// Width and height of the stage in pixels.
    Stage(f64, f64),
    Diagram(f64, f64),
    /// The window size or the font size has changed.
    Resized,
    Hidden(bool),
    /// The panels and dialogs have been downloaded.
    Fetched,
    /// Printing is about to start (`true`), or has finished.
    Print(bool),
    /// The timer for updating the URL has fired.
    UpdateUrl,
}

/// Operations on the timeline's markers, which are identified by index.
#[derive(Clone, Debug, PartialEq)]
pub enum ChipMsg {
    /// The marker has received the focus.
    Focus(usize),
    /// A pointer was pressed on the marker, at this x coordinate in the viewport.
    Hold(usize, i32),
    /// The pressed pointer has moved to this x coordinate. The second field is the timeline's microseconds per pixel.
    Drag(i32, f64),
    /// The pointer was released.
    Drop,
    /// The marker was clicked. Opens its form, unless the click ends a drag.
    Click(usize),
    Change(usize, ChipEdit),
    /// Moves the marker later, or earlier if negative, by a small increment.
    Move(usize, i8),
    /// Seeks to the marker's action.
    GoTo(usize),
    Add(Time, String),
}

/// A JSON message from the embedding page, with its origin.
pub struct HostMessage {
    pub text: String,
    pub origin: String,
}
