//! The kinds of part that a lab can choose from.

use super::{
    Barrier, Bracket, Card, Cells, Chain, Coins, Curve, Fan, Figure, Grid, Lane, Machine, Part,
    People, Phases, Pieces, Places, Plot, Race, Ranges, ResponsiveTable, Ripples, Tank, Text,
    Ticks, Timeline, Transmission, Unit, Wire,
};
use crate::panel::BreakerState;
use crate::stage::Graph;

/// The kind and content of a [`Part`].
#[derive(Clone, Debug, PartialEq)]
pub enum PartKind {
    /// Parts side by side, from left to right. In an upright picture, parts that do not fit wrap to a new line.
    Row(Vec<Part>),
    /// Parts stacked from top to bottom.
    Column(Vec<Part>),
    /// Parts aligned in rows and columns.
    Table {
        /// The column headings, which may be empty.
        heads: Vec<&'static str>,
        /// The rows, each with one part per column.
        rows: Vec<Vec<Part>>,
    },
    /// Standalone text.
    Text(Text),
    /// A crowd of users with a caption.
    Users {
        /// The first line of the caption, such as the request rate.
        text: String,
        /// The second line of the caption, such as what the users get.
        note: String,
    },
    /// Tracks on which requests or messages travel.
    Lane(Lane),
    /// Threads, a queue, or a row of outcomes.
    Places(Places),
    /// A sequence of stored values.
    Cells(Cells),
    /// Stored values in rows and columns.
    Grid(Grid),
    /// A box that contains other parts.
    Machine(Machine),
    /// A circuit breaker with its caption. Text after a line break, or else after `: `, becomes a second line.
    Lever(BreakerState, String),
    /// A wall that isolates the parts above it from those below.
    Wall,
    /// A gate that admits or blocks requests.
    Gate {
        /// Whether requests can pass.
        open: bool,
        /// The caption.
        text: String,
    },
    /// An on/off switch for a feature or a setting.
    Toggle {
        /// Whether the switch is on.
        on: bool,
        /// The first line of the caption.
        text: String,
        /// The second line of the caption.
        note: String,
    },
    /// A level compared with a limit.
    Tank(Tank),
    /// A box of text.
    Card(Card),
    /// A sequence of steps connected by arrows.
    Chain(Chain),
    /// Parts side by side, some of which are grouped by brackets.
    Bracketed {
        /// The parts, from left to right.
        parts: Vec<Part>,
        /// The groups, which may overlap.
        brackets: Vec<Bracket>,
    },
    /// A trace of heartbeats.
    Ticks(Ticks),
    /// Intervals and events on a time axis.
    Timeline(Timeline),
    /// Two stacked series of values.
    Plot(Plot),
    /// Estimates with their uncertainty.
    Ranges(Ranges),
    /// The states of a mechanism, with the current one highlighted.
    Phases(Phases),
    /// Parts in the direction of the flow: left to right, or downwards in an upright picture.
    Along(Vec<Part>),
    /// Parallel parts: stacked vertically, or side by side in an upright picture.
    Across(Vec<Part>),
    /// Space for a labelled [`Wire`] between the neighbouring parts.
    Space,
    /// A part that is shown only under a condition.
    Only(VisibilityCondition, Box<Part>),
    /// A table that becomes a list of paragraphs in an upright picture.
    ResponsiveTable(ResponsiveTable),
    /// [`Figure`]s whose size grows with their rank, with space for arcs on both sides.
    Ranks(Vec<Part>),
    /// [`Figure`]s in a circle, clockwise from the top, with their captions on the outside.
    Circle(Vec<Part>),
    /// A symbol with a caption.
    Figure(Figure),
    /// A machine or a group, with its contents.
    Unit(Unit),
    /// A connection between two other parts.
    Wire(Wire),
    /// Individual users.
    People(People),
    /// An amount of money.
    Coins(Coins),
    /// A wall at a right angle to the direction in which requests flow, optionally with a gap.
    Barrier(Barrier),
    /// The tree of calls that one request causes.
    Fan(Fan),
    /// A diagram of how a piece of news spreads through a cluster.
    Ripples(Ripples),
    /// A chart of the suspicion level, which grows while no heartbeat arrives.
    Curve(Curve),
    /// A chart that compares several competitors by their number of mistakes and the time they take.
    Race(Race),
    /// Named parts and the calls between them.
    Graph(Graph),
    /// Saved, unsaved and lost pieces of work.
    Pieces(Pieces),
    /// The latest messages between two parties, oldest first.
    Exchange(Vec<Transmission>),
    /// A claim or belief, next to the truth.
    Says {
        /// The claim or belief.
        says: String,
        /// The actual state.
        truth: String,
        /// Whether the claim is correct.
        right: bool,
    },
}

/// The condition of [`PartKind::Only`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VisibilityCondition {
    /// Only in a wide picture.
    Wide,
    /// Only in an upright (portrait) picture. Such a part duplicates other parts, so tables and screen readers omit it.
    Upright,
    /// Hidden while a lesson has an open question, because the part could give away the answer.
    Revealed,
}

impl VisibilityCondition {
    /// Returns whether a part with this condition is drawn in a picture of the given orientation.
    pub fn is_visible(self, is_upright: bool) -> bool {
        match self {
            VisibilityCondition::Wide => !is_upright,
            VisibilityCondition::Upright => is_upright,
            VisibilityCondition::Revealed => true,
        }
    }
}
