//! What can be said to the player, and the small facts that it shares with the views.

mod groups;
mod log_row;
mod messages;

use faultline_draw::stage::Request;
use faultline_play::RunId;
use faultline_sim::{MsgId, NodeId, Span};

pub use groups::{GroupEdit, Groups, Preset};
pub use log_row::LogRow;
pub use messages::{ChipMsg, Choose, Edit, Heard, Lead, Msg, Play, Say, Screen, Show, Versus};

/// The form in which the rules are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RulesAs {
    /// The course's own print, in pseudo-code.
    Printed,
    /// The corrected rules, in pseudo-code.
    Corrected,
    /// The handlers of the node that runs, in Rust.
    Rust,
}

/// What is selected on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Selection {
    #[default]
    Nothing,
    Node(NodeId),
    /// A pair of nodes, in their order on the ring; a client comes first.
    Link(NodeId, NodeId),
    Message(MsgId),
    /// One that a node has in hand.
    Request(Request),
}

/// The panels beside the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The space–time diagram, where it has no place of its own.
    Diagram,
    Inspector,
    Rules,
    Log,
    Why,
    Script,
}

impl Tab {
    pub const ALL: [Tab; 6] =
        [Tab::Diagram, Tab::Inspector, Tab::Rules, Tab::Log, Tab::Why, Tab::Script];

    pub fn word(self) -> &'static str {
        match self {
            Tab::Diagram => "Space–time",
            Tab::Inspector => "Inspector",
            Tab::Rules => "Rules",
            Tab::Log => "Events",
            Tab::Why => "Why?",
            Tab::Script => "Script",
        }
    }

    /// For ids in the page.
    pub fn id(self) -> &'static str {
        match self {
            Tab::Diagram => "diagram",
            Tab::Inspector => "inspector",
            Tab::Rules => "rules",
            Tab::Log => "log",
            Tab::Why => "why",
            Tab::Script => "script",
        }
    }
}

/// A sentence over the page, and what can be done about it.
#[derive(Clone, PartialEq)]
pub struct Toast {
    pub text: String,
    /// Whether something was refused.
    pub refusal: bool,
    /// A run that one may want to go back to.
    pub run: Option<RunId>,
}

/// What lies over the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sheet {
    /// The chosen panel of each run, where there are several.
    Panels,
    Share,
    Help,
    Setup,
    Table,
    Ask(NodeId),
    Faults,
    /// What needs a number, done to the node, link or message that is selected.
    More,
    /// A chip of the script bar, by its place; or a new one.
    Chip(Option<usize>),
    /// What to compare with.
    Compare,
    /// One script over many seeds.
    Seeds,
    /// A search for a run in which something breaks.
    Break,
    /// The text that the nodes run, where learners write it.
    Program,
}

/// How the regions are laid out, by the room there is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layout {
    /// Everything beside each other, with words on all buttons.
    Wide,
    /// The same, closer together.
    Medium,
    /// As in a frame of 800 by 600: the panels lie over the stage when asked for.
    Frame,
    /// One column that scrolls.
    Phone,
}

impl Layout {
    /// The layout for so much room, in multiples of the text size.
    pub fn fitting((width, height): (f64, f64)) -> Layout {
        if width < 37.5 {
            Layout::Phone
        } else if width < 60.0 || height <= 40.0 {
            Layout::Frame
        } else if width < 84.0 {
            Layout::Medium
        } else {
            Layout::Wide
        }
    }

    /// For the style sheet.
    pub fn id(self) -> &'static str {
        match self {
            Layout::Wide => "wide",
            Layout::Medium => "medium",
            Layout::Frame => "frame",
            Layout::Phone => "phone",
        }
    }
}

/// How fast it can go: simulated time for each second on screen.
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

/// How much time the diagram shows.
pub const ZOOMS: [Span; 10] = [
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

/// What is said of a link to a moment that is further on than a lab plays by itself when it opens.
pub const FURTHER_ON: &str = "The link leads further on: press Play.";

/// A name as it is said where several runs are on one page: `Run B, node 3, leader`.
pub fn named(who: &str, name: &str) -> String {
    if who.is_empty() {
        return name.to_string();
    }
    let mut letters = name.chars();
    let first = letters.next().map(|letter| letter.to_ascii_lowercase());
    format!("{who}, {}{}", first.into_iter().collect::<String>(), letters.as_str())
}
