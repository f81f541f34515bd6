//! Everything that goes into a [`Controller`](crate::Controller), and everything that comes out.

use std::rc::Rc;

use faultline_kit::{Setup, Witness};
use faultline_play::analysis::compare::{ComparisonRequest, Move, Question};
use faultline_play::{ChipEdit, RunId, Session};
use faultline_sim::{Input, MsgId, NodeId, Span, StepIndex, Time};

pub use crate::comparison::ComparisonCall;
use crate::{Direction, Host, NewRun, PartitionEdit, Preferences, Selection, Sender};

/// Something that the controller must handle. Each of the enums below converts to this one.
pub enum Message {
    /// Plays, pauses or moves all runs.
    Playback(PlaybackMsg),
    /// Selects or hovers.
    Selection(SelectionMsg),
    /// Changes the runs.
    Edit(Edit),
    /// Moves within the story.
    Story(StoryMsg),
    /// A [`ComparisonMsg`].
    Comparison(ComparisonCall),
    /// Shows or dismisses a toast.
    Notice(NoticeMsg),
    /// Concerns any host.
    Host(HostMsg),
    /// Comes from a lesson.
    Lesson(LessonCommand),
    /// Ends a drag; without one, dismisses the toast; and without that, discards the draft partition.
    Cancel,
    /// The language has changed. A comparison that has its own URL needs that request, read again.
    Retranslate(Option<Box<ComparisonRequest>>),
    /// The page is about to render, so the scenes, the headlines and the story must catch up with the runs.
    Refresh {
        /// Whether a comparison's tables are rendered too.
        is_whole_page: bool,
    },
}

/// Something that the page must do, in order.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Render. Send [`Message::Refresh`] first.
    Redraw(Redraw),
    /// Send [`PlaybackMsg::Frame`] at the next animation frame.
    RequestFrame,
    /// Withdraw that request.
    CancelFrame,
    /// Render, and then send [`ComparisonMsg::RunTimeSlice`].
    RequestTimeSlice,
    /// Send [`ComparisonMsg::MeasureLuck`] when nothing else is waiting.
    RequestLuckSlice,
    /// Have a screen reader say this. An empty text withdraws the last one.
    Announce(String),
    /// Move the focus after rendering.
    Focus(FocusTarget),
    /// Open this route.
    Navigate(String),
    /// Store these for the next visit.
    Remember(Preferences),
    /// Close any dialog.
    CloseDialog,
    /// Open the form of the marker with this index.
    OpenMarkerForm(usize),
    /// The edited marker now has this index, or is deleted.
    MarkerEdited(Option<usize>),
    /// This is now selected.
    Selected(Selection),
    /// A run was edited, so explanations of its steps are outdated.
    RunEdited,
    /// The run is no longer the one that the URL opened.
    RunOpened,
    /// Another session has replaced the run's, so nothing that was derived from it applies.
    SessionReplaced,
    /// A comparison has taken the lab's place.
    ComparisonOpened,
    /// The lab is back.
    ComparisonClosed,
}

/// The extent of a change on screen.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Redraw {
    /// Playback has advanced. The page may skip the rendering of some frames.
    Frame {
        /// Whether any event has occurred.
        has_stepped: bool,
    },
    /// Anything may have changed.
    Page,
}

/// The destination of the focus.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum FocusTarget {
    /// The dock's first button.
    FirstAction,
    /// The story's orange button.
    StoryButton,
    /// The link that replaces that button at the story's end, but only if the button has the focus.
    StoryEnd,
    /// The selected item, or else the stage.
    Stage,
    /// The stage of the run with this index, but only if the focus was on the message that has left it.
    StageInsteadOfMessage(usize),
    /// The head of a comparison.
    Comparison,
    /// The table that compares two labs.
    MeasuredTable,
}

/// Playback commands, which apply to all runs.
#[derive(Clone, Debug)]
pub enum PlaybackMsg {
    /// Plays or pauses.
    Toggle,
    /// Plays (`true`) or pauses. Does nothing if the player is already in that state.
    SetPlaying(bool),
    /// Pauses without an announcement, for a dialog or for printing.
    Interrupt,
    /// Pauses because the page is hidden, and says so.
    PageHidden,
    /// The requested animation frame has come.
    Frame,
    /// Plays to the next or previous moment, or to the stop of a story that is under way.
    Step(Direction),
    /// Plays to the next or previous caption; without one, to the story's next stop; and without that, to a moment.
    TurnPage(Direction),
    /// Jumps by an event, a message or a change.
    Navigate(Move),
    /// Returns to the start and discards the user's actions.
    Reset,
    /// Seeks to a position within the part that is already simulated.
    ToStep(StepIndex),
    /// Seeks past the step with this index and time, simulating further if necessary.
    PastStep(StepIndex, Time),
    /// Seeks to a time within the part that is already simulated.
    ToTime(Time),
    /// Seeks to a time on the timeline, simulating further if necessary.
    Seek(Time),
    /// Has the moments of this much simulated time announced as the playhead passes them.
    Narrate(Span),
    /// Makes *Step* and *Back* move by message, for a frame that offers only that.
    StepByMessage,
    /// Makes the timeline show the time around the playhead (`true`), or the whole run.
    ZoomToPlayhead(bool),
    /// Zooms the diagram out (1) or in (-1).
    Zoom(i32),
    /// Sets a fixed speed, as an index into [`SPEEDS`](crate::SPEEDS).
    SetSpeed(usize),
    /// Lets the player choose the pace. It plays at this speed wherever no other pace is needed.
    UseAutomaticSpeed(usize),
}

/// Changes to the selection and the hover state.
#[derive(Clone, Debug)]
pub enum SelectionMsg {
    /// Selects something on the stage.
    Select(Selection),
    /// Selects a message. If it is not in flight, first seeks to the middle between these times.
    SelectMessage(MsgId, Option<(Time, Time)>),
    /// Makes this run the one that dialogs and explanations are about.
    SelectRun,
    /// Highlights a hovered step in all views, or clears the highlight.
    HoverStep(Option<StepIndex>),
    /// Moves the diagram's cursor, and seeks to its event.
    MoveCursor(faultline_diagrams::Direction),
    /// Opens the form of the action at the cursor, or selects the message or the node there.
    SelectAtCursor,
}

/// Changes to the runs.
#[derive(Clone)]
pub enum Edit {
    /// Applies these inputs now, in order, as a single action.
    ApplyInputs(Vec<Input>),
    /// Applies the inputs of the main button outside a story, and plays what follows from them.
    ApplyMainAction(Vec<Input>),
    /// Sends one of the lab's commands to a node.
    SendCommand(NodeId, String),
    /// Takes back the last action or edit.
    Undo,
    /// Repeats what was taken back.
    Redo,
    /// Replays the run without the user's faults.
    ClearFaults,
    /// Edits or applies the draft partition.
    Partition(PartitionEdit),
    /// Concerns a past action.
    Marker(MarkerMsg),
    /// Switches to another saved run.
    SwitchRun(RunId),
    /// Replays the run's actions with another initial value of the parameter with this name.
    ReplayWith(&'static str, u64),
    /// Replays the run's actions with this seed, variant and settings.
    ReplayWithSetup(Setup),
    /// Replays the run's actions with this program on the nodes.
    SetProgram(String),
    /// Replays the run's actions with an edited design.
    Design {
        /// The design.
        text: String,
        /// The selection after the edit.
        selection: Selection,
    },
    /// The current design is being searched for faults, so the next edit is compared with it.
    NoteDesignSearch,
    /// Opens a script as a new run, and keeps the current one.
    Open(Box<NewRun>),
}

/// Operations on the markers of actions on the timeline. A marker is identified by its index.
#[derive(Clone, Debug, PartialEq)]
pub enum MarkerMsg {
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
    /// Changes or deletes the marker's action.
    Change(usize, ChipEdit),
    /// Moves the marker by a small increment: later if the second field is positive, and earlier if it is negative.
    Move(usize, i8),
    /// Seeks to the marker's action.
    GoTo(usize),
    /// Adds an action, in script syntax.
    Add(Time, String),
    /// Starts to drag this step's action in the diagram. [`PlaybackMsg::ToTime`] then moves it.
    StartDiagramDrag(StepIndex),
    /// Ends that drag.
    EndDiagramDrag,
}

/// Moves within the lab's story.
#[derive(Clone, Copy, Debug)]
pub enum StoryMsg {
    /// Makes the next press if one is due, and otherwise goes to the next stop.
    Advance,
    /// Shows the stop with this number.
    ReturnTo(usize),
    /// Returns to the story's opening.
    Restart,
    /// Shows the dock (`true`), or returns to the story's current stop. Before the first press, the dock comes with the
    /// lab's playground.
    Explore(bool),
    /// Shows the dock with a new run of the playground.
    OpenPlayground,
}

/// Comparison commands.
#[derive(Clone)]
pub enum ComparisonMsg {
    /// Compares the saved runs.
    CompareSavedRuns,
    /// Asks a question about the current run. Its labs must be loaded.
    Ask(Question),
    /// Compares the current settings with these. Both sides play the witness, a script that shows a variant's flaw, or
    /// else the current run's actions.
    CompareWith(Setup, Option<&'static Witness>),
    /// Closes the comparison, and shows its first run in the lab.
    Close,
    /// Runs the next slice of background work, such as the initial simulation.
    RunTimeSlice,
    /// Runs the next slice of the replays with other seeds.
    MeasureLuck,
    /// Shows the pair of runs that has this [draw](faultline_play::analysis::compare::Dot::draw).
    ShowDraw(u64),
    /// Computes the table of measurements that compares two labs.
    MeasureLabPair,
}

/// Toasts and announcements.
#[derive(Clone, Debug)]
pub enum NoticeMsg {
    /// Confirms a press in a toast that leaves by itself.
    Confirm(String),
    /// Shows a toast that stays.
    Inform(String),
    /// Shows and announces why a request was rejected.
    Error(String),
    /// The same, with labels in place of the settings' ids.
    InputError(String),
    /// Announces a text that the user asked for, without shortening it.
    Report(String),
    /// Removes the toast.
    Dismiss,
}

/// Messages between the page and a host.
pub enum HostMsg {
    /// The page is ready. Applies the host's restrictions, and gives it a way to send messages.
    Connect(Option<Rc<dyn Host>>, Sender),
    /// Passes a request of the embedding page to the host.
    Request(HostMessage),
}

/// A JSON message from the embedding page.
pub struct HostMessage {
    /// The JSON text.
    pub text: String,
    /// The page's origin.
    pub origin: String,
}

/// Commands from the lesson that hosts the player.
pub enum LessonCommand {
    /// Replaces the session with the run of a lesson card.
    Load(Box<Session>),
    /// Submits the learner's prediction for the open question, as an index into its options.
    Predict(usize),
    /// Runs the script to its end, where the answer is visible.
    SkipToAnswer,
    /// Returns to the position at which the task was solved. Unlike a user's seek, this announces no event.
    ShowSolved(StepIndex),
    /// Plays the learner's try at the automatic pace.
    PlayToVerdict,
    /// Pauses and renders again, because the current lesson card has changed.
    Refresh,
    /// Lets the lesson read the run again, without pausing or rendering.
    Poll,
}

macro_rules! conversions {
    ($($from:ident => $variant:ident,)*) => {$(
        impl From<$from> for Message {
            fn from(message: $from) -> Message {
                Message::$variant(message)
            }
        }
    )*};
}

conversions! {
    PlaybackMsg => Playback,
    SelectionMsg => Selection,
    Edit => Edit,
    StoryMsg => Story,
    NoticeMsg => Notice,
    HostMsg => Host,
    LessonCommand => Lesson,
}

impl From<MarkerMsg> for Message {
    fn from(message: MarkerMsg) -> Message {
        Message::Edit(Edit::Marker(message))
    }
}
