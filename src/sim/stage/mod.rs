//! A lab's picture at one instant, as plain data.
//!
//! Labs choose from a fixed set of part kinds. They therefore contain no drawing code, and adding a lab adds no drawing
//! code to the page. A lab only lists its [`Part`]s; `faultline-draw` sizes, positions and paints them.
//!
//! A picture is either wide (landscape) or, on a phone, upright (portrait). [`PartKind::Along`] and
//! [`PartKind::Across`] adapt to the orientation, and [`PartKind::Only`] shows a part in just one orientation.
//! [`Wire`]s connect parts by their keys.
//!
//! The part with the key [`Key::node`] represents that node, and is automatically drawn as crashed, paused or cut off.
//! Nodes without a part are listed below the picture.

mod charts;
mod describe;
mod figures;
mod graph;
mod wire;

pub use charts::*;
pub use figures::*;
pub use graph::*;
pub use wire::*;

use super::id::{MsgId, NodeId};
use super::input::Input;
use super::panel::BreakerState;
use super::time::{Span, Time};

/// Everything on a lab's stage at one instant.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Stage {
    /// The top-level parts, from top to bottom. If this is empty, the nodes are drawn in a ring.
    pub parts: Vec<Part>,
    /// Actions to suggest to the learner now, the most instructive first.
    pub acts: Vec<SuggestedAction>,
    /// Candidate headlines for the current state, in any order. A run fills them in from the lab's
    /// [claims](crate::Spec::claims). Sentences that a lab puts here itself are shown without being checked.
    pub sayings: Vec<Headline>,
}

/// An action that demonstrates the point of the lab.
#[derive(Clone, Debug, PartialEq)]
pub struct SuggestedAction {
    /// The button's text: "Let the service hang".
    pub label: String,
    /// The inputs to apply, in order.
    pub inputs: Vec<Input>,
}

/// A sentence that describes the current state.
#[derive(Clone, Debug, PartialEq)]
pub struct Headline {
    /// The headline's priority over the other candidates.
    pub weight: Priority,
    /// The sentence: "The breaker is open: calls are turned away at once."
    pub text: String,
    /// A second sentence with the reason or the numbers. May be empty.
    pub more: String,
}

/// The importance of a headline. The candidate with the highest priority is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Priority {
    /// Everything is working normally.
    Calm,
    /// Something is happening that users do not notice.
    Notable,
    /// There is an internal error, which users may not notice.
    Wrong,
    /// Users are not being served.
    Failing,
    /// The headline describes the effect that the lab was built to demonstrate.
    Point,
}

/// One element of the picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    /// The part's identity across frames, so that the part can be animated instead of redrawn. The key must be unique
    /// within a stage, unless it is [`Key::NONE`].
    pub key: Key,
    /// The part's kind and content.
    pub what: PartKind,
    /// The effect of a click on the part, if it is clickable.
    pub touch: Option<ClickAction>,
}

/// Identifies a part within a stage: a name for its kind, and a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(pub &'static str, pub u64);

/// The effect of a click on a part.
#[derive(Clone, Debug, PartialEq)]
pub enum ClickAction {
    /// Applies an input.
    Do(Input),
    /// Selects a node.
    Node(NodeId),
    /// Selects the link between two nodes.
    Link(NodeId, NodeId),
    /// Selects a message.
    Message(MsgId),
    /// Selects a request that is in progress at a node.
    Request(Request),
}

/// A request that is in progress at a node: it is queued there, or a thread is working on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The node that holds the request.
    pub node: NodeId,
    /// The number that the node has assigned to the request.
    pub number: u64,
    /// The request's arrival time, on the node's clock.
    pub came: Time,
}

/// The meaning of a part, which determines its colour. Where the distinction matters, a tone also has a visual cue
/// other than colour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    /// Neutral.
    #[default]
    Plain,
    /// Less important.
    Quiet,
    /// Correct or successful.
    Good,
    /// Faulty or failed.
    Bad,
    /// Highlighted, for example as newer, computed or chosen. This never means good or bad.
    Special,
    /// Dead or removed. The part keeps its position.
    Gone,
    /// Not present yet, or waiting for its turn.
    Pending,
    /// Waiting, uncertain, or in an error state without a failure.
    Doubt,
    /// Detected or suspected.
    Seen,
}

/// The state or outcome of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// The sender is waiting for the answer.
    Waits,
    /// The sender has given up, so any work on the request is wasted.
    Abandoned,
    /// Answered successfully.
    Served,
    /// Ended with an error.
    Failed,
    /// Rejected immediately.
    Rejected,
}

/// A small round badge. Each badge has the same meaning in all labs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// The location of a fault.
    Fault,
    /// A cross: incorrect or failed.
    Wrong,
    /// A check mark: correct or successful.
    Right,
    /// Not known yet.
    Unknown,
    /// A node that lies.
    Liar,
    /// An internal error.
    Alert,
    /// Detected or suspected.
    Seen,
    /// Another attempt.
    Retry,
    /// Frozen until it is resumed.
    Paused,
    /// Cut off from some other nodes.
    Cut,
}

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

/// A table whose columns can be grouped on cards. In an upright picture, each row becomes a paragraph without headings
/// or cards.
#[derive(Clone, Debug, PartialEq)]
pub struct ResponsiveTable {
    /// The column headings.
    pub headings: Vec<Part>,
    /// The rows, each with one part per column.
    pub rows: Vec<Vec<Part>>,
    /// The range of columns that each card encloses. A card represents the same node as the heading of its first
    /// column.
    pub card_columns: Vec<std::ops::Range<usize>>,
}

/// A short standalone text.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    /// The text to show.
    pub text: String,
    /// The font size.
    pub size: Size,
    /// The colour of the text.
    pub tone: Tone,
}

/// The font size of a [`Text`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Size {
    /// For remarks.
    Small,
    /// For headings.
    Normal,
    /// For a number that must be legible from the back of a lecture hall.
    Large,
}

/// A path for requests or messages, with one track for each stream.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// The nodes that the lane connects. Their messages are drawn on it.
    pub between: Option<(NodeId, NodeId)>,
    /// The streams of requests, one per track.
    pub streams: Vec<Stream>,
    /// Whether the lane is drawn as cut, so that nothing passes.
    pub cut: bool,
}

/// The requests that pass through a lane in one direction with the same outcome.
#[derive(Clone, Debug, PartialEq)]
pub struct Stream {
    /// The state or outcome of the requests.
    pub look: Look,
    /// Number of requests in the last second.
    pub a_second: u64,
    /// Whether the stream flows from right to left.
    pub back: bool,
    /// The label: "100 calls a second".
    pub text: String,
}

/// Slots for requests: threads, a queue, attempts, or a plain row of outcomes.
#[derive(Clone, Debug, PartialEq)]
pub struct Places {
    /// How the slots are drawn.
    pub kind: PlaceKind,
    /// The requests in the occupied slots. In a queue, the oldest comes first.
    pub dots: Vec<Dot>,
    /// The number of slots, or `None` if it is unbounded. Free slots are drawn too.
    pub places: Option<u64>,
    /// Number of slots that can no longer be used. They are not counted in `places`.
    pub lost: u64,
    /// Number of requests that each dot represents.
    pub each: u64,
    /// A threshold, drawn as a black line after this many slots, and its label.
    pub limit: Option<(u64, String)>,
    /// Number of slots per row. Zero lets the layout decide.
    pub across: usize,
    /// The caption above the slots: "50 threads, all free".
    pub text: String,
    /// The colour of the caption. With [`Tone::Bad`], the waiting requests that occupy slots are also drawn as stuck.
    pub tone: Tone,
}

/// The appearance of [`Places`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlaceKind {
    /// A box for each slot, which holds one request.
    Slots,
    /// A tray, with a wall at its entrance if the queue has a limit.
    Queue,
    /// Only the dots.
    Bare,
}

/// One request in [`Places`].
#[derive(Clone, Debug, PartialEq)]
pub struct Dot {
    /// The dot's identity across frames.
    pub key: Key,
    /// The request's state or outcome.
    pub look: Look,
    /// A letter for the request's class, such as `A`, if the class matters.
    pub letter: Option<char>,
    /// The index of the slot that the request occupies.
    pub place: u32,
    /// The effect of a click on the dot, if it is clickable.
    pub touch: Option<ClickAction>,
}

/// A sequence of stored values, such as votes, bits, blocks or copies.
#[derive(Clone, Debug, PartialEq)]
pub struct Cells {
    /// The values, in reading order.
    pub cells: Vec<Cell>,
    /// Number of cells per row. Zero means as many as fit.
    pub across: usize,
    /// The caption above the cells.
    pub text: String,
}

/// One stored value in [`Cells`] or a [`Grid`].
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    /// The cell's identity across frames.
    pub key: Key,
    /// The text in the cell, such as `7`. May be empty.
    pub value: String,
    /// Whether the value was computed from others. Such a cell is drawn round.
    pub computed: bool,
    /// The colour of the cell.
    pub tone: Tone,
    /// A badge on the cell's corner. If the cell has no value, the badge fills the cell.
    pub sign: Option<Sign>,
    /// The effect of a click on the cell, if it is clickable.
    pub touch: Option<ClickAction>,
}

/// Values in rows and columns, such as the bits of a word or each disk's block of each stripe.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Grid {
    /// The columns, from left to right.
    pub columns: Vec<Column>,
    /// The rows, from top to bottom.
    pub rows: Vec<GridRow>,
}

/// A column of a [`Grid`].
#[derive(Clone, Debug, PartialEq)]
pub struct Column {
    /// The column's identity. Use [`Key::node`] if it represents a node.
    pub key: Key,
    /// The heading: "Disk d1". A bare number is drawn small.
    pub head: String,
    /// The column's status, such as "died". May be empty.
    pub note: String,
    /// The colour of the column and its status.
    pub tone: Tone,
    /// Whether the column is drawn as a disk that encloses the column's values, to show that the values are lost if the
    /// disk is lost.
    pub framed: bool,
    /// The effect of a click on the heading, and its description: "Kill disk d1".
    pub touch: Option<(ClickAction, String)>,
}

/// A row of a [`Grid`].
#[derive(Clone, Debug, PartialEq)]
pub struct GridRow {
    /// The label before the row: "written".
    pub text: String,
    /// One cell for each column.
    pub cells: Vec<Cell>,
    /// The action that a click on one of the row's cells performs, such as "Flip bit". The column's heading is appended
    /// to this text.
    pub does: String,
    /// The label after the row. It is omitted if the picture has no space for it.
    pub note: String,
    /// A badge after the row, such as the result of a check.
    pub sign: Option<Sign>,
    /// Whether the row is highlighted as the one being worked on.
    pub lit: bool,
}

/// A box that contains other parts.
#[derive(Clone, Debug, PartialEq)]
pub struct Machine {
    /// The machine's kind and name: "Service s1".
    pub title: String,
    /// The machine's status: "hangs".
    pub note: String,
    /// The colour of the outline and the status.
    pub tone: Tone,
    /// The contained parts, from top to bottom.
    pub inside: Vec<Part>,
}

/// A gauge that compares a level with a limit, for a quantity such as load, memory or a failure detector's suspicion
/// level.
#[derive(Clone, Debug, PartialEq)]
pub struct Tank {
    /// The current level.
    pub value: u64,
    /// The level at which the tank is full.
    pub max: u64,
    /// The limit, drawn as a thick line, and its label.
    pub limit: Option<(u64, String)>,
    /// The current level as text.
    pub text: String,
    /// The colour of the level.
    pub tone: Tone,
    /// Whether the tank fills upwards rather than to the right.
    pub upright: bool,
}

/// A box of text.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    /// A badge on the card's corner.
    pub sign: Option<Sign>,
    /// The heading.
    pub head: String,
    /// The text below the heading.
    pub lines: Vec<String>,
    /// The colour of the outline and the text.
    pub tone: Tone,
}

/// The states that a mechanism passes through, with the current one highlighted.
#[derive(Clone, Debug, PartialEq)]
pub struct Phases {
    /// The names of the states, in order.
    pub names: Vec<String>,
    /// The index of the current state.
    pub current: usize,
    /// Whether the current state is the normal one.
    pub is_normal: bool,
}

/// A sequence of steps, drawn as boxes with arrows between them.
#[derive(Clone, Debug, PartialEq)]
pub struct Chain {
    /// The steps, from left to right.
    pub steps: Vec<Step>,
    /// Whether the arrows run from right to left, as when steps are undone.
    pub back: bool,
}

/// One box of a [`Chain`].
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// The step's identity. Use [`Key::node`] if it represents a node.
    pub key: Key,
    /// A badge before the heading.
    pub sign: Option<Sign>,
    /// The heading.
    pub head: String,
    /// The colour of the outline.
    pub tone: Tone,
    /// The parts below the heading.
    pub inside: Vec<Part>,
    /// The arrow between the previous step and this one.
    pub way: StepArrow,
    /// The effect of a click on the step, if it is clickable.
    pub touch: Option<ClickAction>,
}

/// The arrow between two steps of a [`Chain`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepArrow {
    /// A solid arrow: one step has led to the other.
    Taken,
    /// A dashed line: one step may still lead to the other.
    Open,
    /// No arrow.
    None,
}

/// A labelled group of parts in [`PartKind::Bracketed`].
#[derive(Clone, Debug, PartialEq)]
pub struct Bracket {
    /// The indices of the group's members in the row.
    pub over: Vec<usize>,
    /// The label. Text after a line break, or else after `: `, becomes a second line.
    pub text: String,
    /// Whether the bracket belongs below the row. The current layout ignores this.
    pub below: bool,
    /// The colour of the bracket and its label.
    pub tone: Tone,
}

/// Heartbeats on a time axis that ends at the present.
#[derive(Clone, Debug, PartialEq)]
pub struct Ticks {
    /// The length of the axis.
    pub span: Span,
    /// How long ago each heartbeat was received.
    pub heard: Vec<Span>,
    /// How long ago each lost heartbeat was sent.
    pub lost: Vec<Span>,
    /// The length of silence that triggers a reaction, such as a suspicion.
    pub limit: Option<Span>,
    /// The label of the current silence: "silent for 0.5 s". Empty if there is no silence.
    pub silence: String,
}

/// Intervals and events on a time axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Timeline {
    /// The start of the axis.
    pub from: Time,
    /// The end of the axis.
    pub until: Time,
    /// The intervals, drawn as bars.
    pub stretches: Vec<TimelineInterval>,
    /// The events, drawn as markers.
    pub posts: Vec<TimelineMarker>,
}

/// An interval on a [`Timeline`].
#[derive(Clone, Debug, PartialEq)]
pub struct TimelineInterval {
    /// The start of the interval.
    pub from: Time,
    /// The end of the interval.
    pub until: Time,
    /// The label inside the bar, which is omitted if it does not fit.
    pub text: String,
    /// The colour of the bar.
    pub tone: Tone,
}

/// An event on a [`Timeline`].
#[derive(Clone, Debug, PartialEq)]
pub struct TimelineMarker {
    /// The time of the event.
    pub at: Time,
    /// The badge that marks the event. If there is no badge, the marker is a vertical line.
    pub sign: Option<Sign>,
    /// The label below the marker.
    pub text: String,
}

/// A chart of two stacked series.
#[derive(Clone, Debug, PartialEq)]
pub struct Plot {
    /// Bars of equal width from left to right, each with its lower and its upper value.
    pub bars: Vec<[u64; 2]>,
    /// The tones of the lower and the upper series.
    pub tones: [Tone; 2],
    /// The names of the lower and the upper series.
    pub names: [&'static str; 2],
    /// A vertical black line and its label. The position is in hundredths of a bar's width.
    pub mark: Option<(u64, String)>,
    /// The labels at the left and the right end of the axis.
    pub ends: (String, String),
    /// Whether a bar should be drawn as one dot per unit. The current layout ignores this.
    pub dotted: bool,
}

impl Stage {
    /// Returns whether the picture shows peers and their links, so that a partition is visible in the picture.
    pub fn shows_network(&self) -> bool {
        matches!(
            self.parts.first().map(|part| &part.what),
            None | Some(PartKind::Ranks(_) | PartKind::Ripples(_))
        )
    }

    /// Removes the parts that could give away the answer to a lesson's open question.
    pub fn conceal(&mut self) {
        conceal(&mut self.parts);
    }

    /// Returns the individually selectable requests and their states, in reading order.
    pub fn requests(&self) -> Vec<(Request, Look)> {
        let mut requests = Vec::new();
        self.parts.iter().for_each(|part| part.collect_requests(&mut requests));
        requests
    }
}

/// Estimates with their uncertainty, on a common axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Ranges {
    /// The estimates, from top to bottom.
    pub ranges: Vec<Range>,
    /// The value at the right end of the axis, which starts at zero.
    pub max: u64,
    /// The labels at the left and the right end of the axis.
    pub ends: (String, String),
}

/// One estimate in [`Ranges`].
#[derive(Clone, Debug, PartialEq)]
pub struct Range {
    /// The lower bound of the true value.
    pub least: u64,
    /// The measured value.
    pub value: u64,
    /// The upper bound of the true value.
    pub greatest: u64,
    /// A description of the measurement: "version 2: 2 of 60 fail".
    pub text: String,
    /// The colour of the bar and its label.
    pub tone: Tone,
}

impl Part {
    /// Returns a part that is not clickable.
    pub fn new(key: Key, what: PartKind) -> Part {
        Part { key, what, touch: None }
    }

    /// Makes the part clickable.
    pub fn touch(self, touch: ClickAction) -> Part {
        Part { touch: Some(touch), ..self }
    }

    /// Appends the keys of this part and of everything in it to `keys`.
    pub fn keys(&self, keys: &mut Vec<Key>) {
        keys.extend((self.key != Key::NONE).then_some(self.key));
        match &self.what {
            PartKind::Places(places) => keys.extend(places.dots.iter().map(|dot| dot.key)),
            PartKind::Cells(cells) => keys.extend(cells.cells.iter().map(|cell| cell.key)),
            PartKind::Graph(graph) => keys.extend(
                graph.groups().flat_map(|group| &group.cards).map(|card| Key::node(card.node)),
            ),
            PartKind::Grid(grid) => {
                keys.extend(grid.columns.iter().map(|column| column.key));
                let cells = grid.rows.iter().flat_map(|row| &row.cells);
                keys.extend(cells.map(|cell| cell.key));
            }
            PartKind::Chain(chain) => {
                keys.extend(chain.steps.iter().map(|step| step.key));
                self.children(false).into_iter().for_each(|part| part.keys(keys));
            }
            _ => self.children(false).into_iter().for_each(|part| part.keys(keys)),
        }
    }

    /// Returns the parts that this part contains, for a wide or an upright picture.
    pub fn children(&self, is_upright: bool) -> Vec<&Part> {
        match &self.what {
            PartKind::Row(parts)
            | PartKind::Column(parts)
            | PartKind::Along(parts)
            | PartKind::Across(parts)
            | PartKind::Ranks(parts)
            | PartKind::Circle(parts)
            | PartKind::Bracketed { parts, .. }
            | PartKind::Machine(Machine { inside: parts, .. }) => parts.iter().collect(),
            PartKind::Unit(unit) => {
                unit.corner.as_deref().into_iter().chain(&unit.children).collect()
            }
            PartKind::Only(when, part) if when.is_visible(is_upright) => vec![part],
            PartKind::Table { rows, .. } => rows.iter().flatten().collect(),
            PartKind::ResponsiveTable(ResponsiveTable { headings: heads, rows, .. }) => {
                heads.iter().chain(rows.iter().flatten()).collect()
            }
            PartKind::Chain(chain) => chain.steps.iter().flat_map(|step| &step.inside).collect(),
            _ => Vec::new(),
        }
    }

    /// Appends the requests in this part and in its descendants, with their states.
    fn collect_requests(&self, requests: &mut Vec<(Request, Look)>) {
        if let PartKind::Places(places) = &self.what {
            let mut dots: Vec<&Dot> = places.dots.iter().collect();
            dots.sort_by_key(|item| item.place);
            requests.extend(dots.into_iter().filter_map(|dot| match dot.touch {
                Some(ClickAction::Request(request)) => Some((request, dot.look)),
                _ => None,
            }));
        }
        self.children(false).into_iter().for_each(|part| part.collect_requests(requests));
    }

    /// Returns a [`PartKind::Row`] with this key.
    pub fn row(key: Key, parts: Vec<Part>) -> Part {
        Part::new(key, PartKind::Row(parts))
    }

    /// Returns a [`PartKind::Column`] with this key.
    pub fn column(key: Key, parts: Vec<Part>) -> Part {
        Part::new(key, PartKind::Column(parts))
    }

    /// Returns a part without a key, which no wire can refer to.
    pub fn unkeyed(what: PartKind) -> Part {
        Part::new(Key::NONE, what)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `unkeyed`")]
    pub fn of(what: PartKind) -> Part {
        Self::unkeyed(what)
    }

    /// Arranges parts in the direction of the flow; see [`PartKind::Along`].
    pub fn along(parts: Vec<Part>) -> Part {
        Part::unkeyed(PartKind::Along(parts))
    }

    /// Arranges parts in parallel, across the flow; see [`PartKind::Across`].
    pub fn across(parts: Vec<Part>) -> Part {
        Part::unkeyed(PartKind::Across(parts))
    }

    /// Arranges parts side by side.
    pub fn side_by_side(parts: Vec<Part>) -> Part {
        Part::unkeyed(PartKind::Row(parts))
    }

    /// Arranges parts from top to bottom.
    pub fn stacked(parts: Vec<Part>) -> Part {
        Part::unkeyed(PartKind::Column(parts))
    }

    /// Returns a gap for a labelled wire.
    pub fn space() -> Part {
        Part::unkeyed(PartKind::Space)
    }

    /// Returns a heading.
    pub fn heading(text: impl Into<String>) -> Part {
        Part::text(Key::NONE, text, Size::Normal, Tone::Plain)
    }

    /// Returns a remark in small type.
    pub fn note(text: impl Into<String>, tone: Tone) -> Part {
        Part::text(Key::NONE, text, Size::Small, tone)
    }

    /// Makes the part visible only under a condition.
    pub fn only(self, when: VisibilityCondition) -> Part {
        Part::unkeyed(PartKind::Only(when, Box::new(self)))
    }

    /// Makes this part represent a node. A click selects the node.
    pub fn for_node(self, node: NodeId) -> Part {
        Part { key: Key::node(node), ..self }.touch(ClickAction::Node(node))
    }

    /// Returns a text with this key.
    pub fn text(key: Key, text: impl Into<String>, size: Size, tone: Tone) -> Part {
        Part::new(key, PartKind::Text(Text { text: text.into(), size, tone }))
    }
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

impl Grid {
    /// Returns the key by which a [`Wire`] refers to row number `row` of the grid whose key is `grid`.
    pub fn row_key(grid: Key, row: usize) -> Key {
        Key("row", (grid.1 << 8 | grid.0.len() as u64) << 16 | row as u64)
    }
}

impl Bracket {
    /// Returns the key by which a [`Wire`] refers to the bracket with this index.
    pub fn key(index: usize) -> Key {
        Key("bracket", index as u64)
    }
}

impl Cell {
    /// Returns a square cell without a sign or an action.
    pub fn new(key: Key, value: impl Into<String>, tone: Tone) -> Cell {
        Cell { key, value: value.into(), computed: false, tone, sign: None, touch: None }
    }
}

impl Cells {
    /// Returns a row of cells as a part.
    pub fn part(key: Key, cells: Vec<Cell>) -> Part {
        Part::new(key, PartKind::Cells(Cells { cells, across: 0, text: String::new() }))
    }
}

impl Key {
    /// The key of parts that need no identity. Any number of parts may share it.
    pub const NONE: Key = Key("", 0);

    /// Returns the key of the part that represents a node.
    pub fn node(node: NodeId) -> Key {
        Key("node", node.packed())
    }
}

impl SuggestedAction {
    /// Creates an action from its button text and its inputs.
    pub fn new(label: impl Into<String>, inputs: Vec<Input>) -> SuggestedAction {
        SuggestedAction { label: label.into(), inputs }
    }
}

impl Headline {
    /// Creates a headline. `more` is an optional second sentence, and may be empty.
    pub fn new(weight: Priority, text: impl Into<String>, more: impl Into<String>) -> Headline {
        Headline { weight, text: text.into(), more: more.into() }
    }
}

impl Places {
    /// Returns a row of outcomes, oldest first, as a part.
    pub fn outcomes(
        key: Key,
        looks: impl IntoIterator<Item = Look>,
        text: impl Into<String>,
    ) -> Part {
        let dot = |(look, place): (Look, u32)| {
            let key = Key(key.0, (key.1 + 1) << 16 | u64::from(place));
            Dot { key, look, letter: None, place, touch: None }
        };
        let dots = looks.into_iter().zip(0..).map(dot).collect();
        Part::new(key, PartKind::Places(Places::bare(dots, text)))
    }

    /// Returns a plain row of dots with a caption.
    pub fn bare(dots: Vec<Dot>, text: impl Into<String>) -> Places {
        Places {
            kind: PlaceKind::Bare,
            dots,
            places: None,
            lost: 0,
            each: 1,
            limit: None,
            across: 0,
            text: text.into(),
            tone: Tone::Plain,
        }
    }
}

fn conceal(parts: &mut Vec<Part>) {
    parts.retain(|part| !matches!(part.what, PartKind::Only(VisibilityCondition::Revealed, _)));
    parts.iter_mut().for_each(conceal_descendants);
}

fn conceal_descendants(part: &mut Part) {
    match &mut part.what {
        PartKind::Row(parts)
        | PartKind::Column(parts)
        | PartKind::Along(parts)
        | PartKind::Across(parts) => conceal(parts),
        PartKind::Unit(unit) => conceal(&mut unit.children),
        PartKind::Only(_, part) => conceal_descendants(part),
        // The caption would reveal which requests occupy the threads.
        PartKind::Places(places) if places.tone == Tone::Bad => places.text.clear(),
        _ => {}
    }
}
