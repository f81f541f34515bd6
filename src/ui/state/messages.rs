//! The messages that the player component handles, grouped into one enum per topic.

use yew::prelude::Callback;

use faultline_draw::slides::{Moments, Slide};
use faultline_kit::{Setup, Witness};
use faultline_play_core::analysis::compare::Move;
use faultline_play_core::analysis::search::Walkthrough;
use faultline_play_core::{ChipEdit, LogFilter, RunId, Script, Session, WhySubject};
use faultline_sim::{Input, MsgId, NodeId, StepIndex, Time};

use crate::keys::Command;

use super::{Dialog, Direction, PartitionEdit, RulesFormat, Selection, Tab};

/// A message to the player, from a view or a key. Step indices and message ids refer to the run that the sending view
/// shows.
pub enum Msg {
    Playback(PlaybackMsg),
    Selection(SelectionMsg),
    Edit(Edit),
    Story(StoryMsg),
    Panel(PanelMsg),
    Comparison(ComparisonMsg),
    Notify(NotifyMsg),
    Browser(BrowserEvent),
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
    SetPlaying(bool),
    /// An animation frame, with its timestamp in milliseconds.
    Frame(f64),
    /// Plays to the next or previous moment.
    Step(Direction),
    /// Jumps by an event, a message or a change.
    Navigate(Move),
    /// Returns to the start and discards the user's actions.
    Reset,
    /// Seeks to a position in the run.
    ToStep(StepIndex),
    /// Seeks to the next firing of a rule in a line of the source. `file` is an index into the downloaded files.
    ToFiring {
        file: usize,
        line: u32,
    },
    /// Seeks to a time within the part that is already simulated.
    ToTime(Time),
    /// Seeks to a time on the timeline, simulating further if necessary.
    Seek(Time),
    /// Makes *Step* and *Back* move by message, for a frame that offers only that.
    StepByMessage,
    /// Makes the timeline show the time around the playhead (`true`), or the whole run.
    ZoomToPlayhead(bool),
    /// Sets a fixed speed, as an index into [`SPEEDS`](super::SPEEDS).
    SetSpeed(usize),
    /// Lets the player choose the pace. It plays at this speed wherever no other pace is needed.
    UseAutomaticSpeed(usize),
}

/// Moves within the lab's story.
#[derive(Clone, Copy)]
pub enum StoryMsg {
    /// Makes the next press if one is due, and plays to its point.
    Advance,
    /// Shows the point of the press with this number.
    ReturnTo(usize),
    Restart,
    /// Shows the dock (`true`), or returns to the story's last point.
    Explore(bool),
}

/// Changes to the selection and the hover state.
pub enum SelectionMsg {
    /// Selects something on the stage.
    Select(Selection),
    /// Selects a message in the diagram, seeking to a time at which the message is in flight.
    SelectMessage(MsgId),
    /// Highlights a hovered step in all views, or clears the highlight.
    HoverStep(Option<StepIndex>),
    /// Highlights the step that sent a hovered message.
    HoverMessage(MsgId),
}

/// Changes to the runs.
pub enum Edit {
    /// Applies these inputs now, in order, as a single action.
    ApplyInputs(Vec<Input>),
    /// Applies the inputs of the main button outside a story, and shows their result.
    ApplyMainAction(Vec<Input>),
    /// Sends one of the lab's commands to a node.
    SendCommand(NodeId, String),
    Undo,
    Redo,
    /// Replays the run without the user's faults.
    ClearFaults,
    Partition(PartitionEdit),
    Chip(ChipMsg),
    /// Starts a drag in the message diagram, which moves this step's action to another time.
    StartDrag(StepIndex),
    /// Ends the drag.
    EndDrag,
    /// Switches to another saved run.
    SwitchRun(RunId),
    /// Starts a new run with this setup.
    LoadSetup(Setup),
    /// Replays the run's actions with another initial value of the parameter with this name.
    ReplayWith(&'static str, u64),
    /// Replays the run's actions with this program on the nodes.
    SetProgram(String),
    /// Replays the run's actions with an edited design.
    Design {
        text: String,
        /// The selection after the edit.
        selection: Selection,
    },
    /// Opens a script as a new run, and keeps the current one.
    Open(Box<NewRun>),
}

/// A script to open as a new run. The script is simulated to its end, so that the timeline covers the whole run.
#[derive(Clone)]
pub struct NewRun {
    /// The script, which must be for the player's lab.
    pub script: Script,
    /// The run's description in the list of runs, such as `seed 17`.
    pub name: String,
    pub start: StartPosition,
    /// The search's result, if the run is its replay.
    pub finding: Option<Finding>,
}

/// The result of a search, for display.
#[derive(Clone)]
pub struct Finding {
    pub walkthrough: Walkthrough,
    /// Sentences on what the search has assumed or skipped.
    pub remarks: Vec<String>,
}

/// The state in which a [`NewRun`] opens.
#[derive(Clone, Copy)]
pub enum StartPosition {
    /// Paused at this position: step `n` has just happened at position `n + 1`.
    PausedAt(StepIndex),
    /// Paused at this time.
    PausedAtTime(Time),
    /// Playing from this time.
    PlayingFrom(Time),
}

/// Commands from the lesson that hosts the player.
pub enum LessonCommand {
    /// Replaces the session with the run of a lesson card.
    Load(Box<Session>),
    /// Submits the learner's prediction for the open question, as an index into its options.
    Predict(usize),
    /// Runs the script to its end, where the answer is visible.
    SkipToAnswer,
    /// Plays the learner's try at the automatic pace.
    PlayToVerdict,
    /// Pauses and renders again, because the current lesson card has changed.
    Refresh,
    /// Lets the lesson read the run again, without pausing or rendering.
    Poll,
}

/// Requests to export data from a run. They do not cause a render, and require the lazily loaded sharing code.
pub enum Export {
    /// Saves the run as a file.
    File(ExportFile),
    /// Replies with a slide of the current moment.
    Slide(Callback<Slide>),
    /// Replies with the slides of the whole run.
    Slides(Moments, Callback<SlideSeries>),
    /// Captures a slide for each `say` line of the script.
    CaptionSlides(Callback<SlideSeries>),
    /// Replies with a URL of the current moment, if the user has changed the run.
    Url(Callback<String>),
}

/// The slides of a run and the number of slides before the list was truncated. On failure, an error message.
pub type SlideSeries = Result<(Vec<Slide>, usize), String>;

/// A file to export.
#[derive(Clone)]
pub struct ExportFile {
    /// Index into the share dialog's list of formats.
    pub format_index: usize,
    /// The title of an exported diagram.
    pub title: String,
    /// The time range of an exported diagram.
    pub time_range: (Time, Time),
}

/// Changes to the panels and dialogs.
pub enum PanelMsg {
    SelectTab(Tab),
    /// Opens or closes the "Look inside" side panel.
    ToggleSidePanel,
    /// Shows the causal chain of a subject, or of the current event if the subject is `None`.
    ShowCausalChain(Option<WhySubject>),
    /// Seeks to the step in the second field, while the causal chain of the step in the first field stays on screen.
    SeekInChain(StepIndex, StepIndex),
    /// Opens the given dialog. `None` closes the open dialog.
    SetDialog(Option<Dialog>),
    /// Shows the ring of nodes (`true`) or the lab-specific stage.
    ShowNodeRing(bool),
    /// Folds routine rounds in the message diagram, or shows them all.
    FoldRounds(bool),
    /// Expands the folded row that starts at this step.
    UnfoldRow(StepIndex),
    /// Draws the message diagram to scale (`true`) or as a sequence.
    DrawToScale(bool),
    /// Zooms the diagram out (1) or in (-1).
    Zoom(i32),
    SetLogFilter(LogFilter),
    /// Continues searching for events that match the log's filter.
    ContinueSearch,
    SetRulesForm(RulesFormat),
    /// The rules' Rust source has been downloaded.
    SourceLoaded(String),
}

/// Comparison commands.
pub enum ComparisonMsg {
    /// Compares the saved runs. If there is only one run, opens the compare dialog.
    CompareSavedRuns,
    /// Compares the current setup with the given one. If a witness (a script that demonstrates a variant's flaw) is
    /// given, both sides run that script. Otherwise both sides replay the current run's actions.
    CompareWith(Setup, Option<&'static Witness>),
    /// Closes the comparison and returns to the lab.
    Close,
    /// Runs the next time slice of background work, such as the initial simulation.
    RunTimeSlice,
    /// Computes the table of measurements that compares two labs.
    MeasureLabPair,
    CopyLink,
    /// Copies the HTML that embeds the comparison.
    CopyEmbedHtml,
}

/// Toasts, announcements and the clipboard.
pub enum NotifyMsg {
    /// Shows and announces a confirmation.
    Confirm(String),
    /// Shows and announces an error.
    ShowError(String),
    Dismiss,
    /// Copies the first field to the clipboard. The second field describes the copied text in the confirmation toast.
    Copy(String, &'static str),
    /// Copies a link to the current position.
    CopyLink,
}

/// Events from the browser.
pub enum BrowserEvent {
    /// Width and height of the stage in pixels.
    StageResized(f64, f64),
    DiagramResized(f64, f64),
    /// The window size or the font size has changed.
    Resized,
    PageHidden(bool),
    /// The panels and dialogs have been downloaded.
    PanelsLoaded,
    /// Printing is about to start (`true`), or has finished.
    Print(bool),
    /// The timer for updating the URL has fired.
    UpdateUrl,
}

/// Operations on the action markers ("chips") on the timeline. A marker is identified by its index.
#[derive(Clone, Debug, PartialEq)]
pub enum ChipMsg {
    /// The marker has received the focus.
    Focus(usize),
    /// A pointer was pressed on the marker, at this x coordinate in the viewport.
    Press(usize, i32),
    /// The pressed pointer has moved to this x coordinate. The second field is the timeline's scale, in microseconds
    /// per pixel.
    Drag(i32, f64),
    /// The pointer was released.
    Release,
    /// The marker was clicked. Opens its form, unless the click ends a drag.
    Click(usize),
    Change(usize, ChipEdit),
    /// Moves the marker by a small increment: later if the second field is positive, and earlier if it is negative.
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
