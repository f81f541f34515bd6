//! The messages that the player component handles. Most are for its controller; the others concern only the page.

use yew::prelude::Callback;

use faultline_controller::Message;
use faultline_diagrams::slides::{Moments, Slide};
use faultline_play::share::link::Link;
use faultline_play::{LogFilter, WhySubject};
use faultline_sim::{MsgId, StepIndex, Time};

use crate::keys::Command;

use super::{
    ComparisonMsg, Dialog, Edit, MarkerMsg, NoticeMsg, PlaybackMsg, RulesFormat, SelectionMsg,
    StoryMsg, Tab,
};

/// A message to the player, from a view or a key. Step indices and message ids refer to the run that the sending view
/// shows.
pub enum Msg {
    /// A message for the controller. Create it with `Msg::from`.
    Control(Message),
    /// A message for the controller that needs the comparison chunk.
    Comparison(ComparisonMsg),
    /// An animation frame, with its timestamp in milliseconds.
    Frame(f64),
    Diagram(DiagramMsg),
    Panel(PanelMsg),
    Notify(NotifyMsg),
    Browser(BrowserEvent),
    Key(Command),
    Export(Export),
}

macro_rules! for_the_controller {
    ($($message:ident)*) => {$(
        impl From<$message> for Msg {
            fn from(message: $message) -> Msg {
                Msg::Control(message.into())
            }
        }
    )*};
}

for_the_controller!(Edit MarkerMsg NoticeMsg PlaybackMsg SelectionMsg StoryMsg);

/// Pointing at the arrow of a message in a diagram.
pub enum DiagramMsg {
    /// Selects the message, at a time at which it is in flight.
    SelectMessage(MsgId),
    /// Highlights the step that sent the message.
    HoverMessage(MsgId),
}

/// The kind of a copied text, which the confirmation names.
#[derive(Clone, Copy)]
pub enum Copied {
    Link,
    Script,
    Frame,
    Code,
    Text,
}

/// Errors in the page's forms, and the clipboard.
pub enum NotifyMsg {
    /// Shows and announces an error.
    ShowError(String),
    /// Copies a text to the clipboard.
    Copy(String, Copied),
    /// Copies a link to the current position.
    CopyLink,
    /// Replies with a link to the current moment, if the user has changed the run.
    RequestLink(Callback<Link>),
    CopyComparisonLink,
    /// Copies the HTML that embeds the comparison.
    CopyComparisonFrame,
}

/// Requests to export data from a run. They do not cause a render, and require the lazily loaded sharing code.
pub enum Export {
    /// Saves the run as a file.
    File(ExportFile),
    /// Replies with a slide of the current moment.
    Slide(Callback<Slide>),
    /// Replies with the slides of the whole run.
    Slides(Moments, Callback<SlideSeries>),
    /// Captures a slide for each moment of the run's walk.
    MomentSlides(Callback<SlideSeries>),
    /// Captures a slide for each `say` line of the script.
    CaptionSlides(Callback<SlideSeries>),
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
    SetLogFilter(LogFilter),
    /// Continues searching for events that match the log's filter.
    ContinueSearch,
    SetRulesForm(RulesFormat),
    /// The rules' Rust source has been downloaded.
    SourceLoaded(String),
    /// Seeks to the next firing of a rule in a line of the source. `file` is an index into the downloaded files.
    GoToFiring {
        file: usize,
        line: u32,
    },
}

/// Events from the browser.
pub enum BrowserEvent {
    /// Width and height of the stage in pixels.
    StageResized(f64, f64),
    DiagramResized(f64, f64),
    /// The window size or the font size has changed.
    Resized,
    /// The panels and dialogs have been downloaded.
    PanelsLoaded,
    /// Printing is about to start (`true`), or has finished.
    Print(bool),
    /// The timer for updating the URL has fired.
    UpdateUrl,
}
