//! The keyboard map: one table that drives both the key handler and the help dialog.

use faultline_diagrams::Direction;
use faultline_sim::{msg, tr};

/// A command bound to a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    PlayPause,
    Reset,
    Undo,
    Redo,
    Help,
    Leave,
    NextRegion,
    PreviousRegion,
    Step,
    StepBack,
    NextMessage,
    PreviousMessage,
    NextChange,
    PreviousChange,
    NextPage,
    PreviousPage,
    Slower,
    Faster,
    Kill,
    PauseNode,
    CutLink,
    DropMessage,
    MoveToNextGroup,
    ApplyPartition,
    HealAll,
    SendRequest,
    OpenInspector,
    Why,
    AnnouncePosition,
    ShowTables,
    Compare,
    /// Selects the node with this 1-based number.
    SelectNode(u8),
    CycleLinks,
    CycleMessages,
    /// Selects the nearest node in the direction (x, y).
    MoveSelection(i8, i8),
    FocusActions,
    /// Moves the diagram's cursor.
    MoveCursor(Direction),
    /// Focuses the actions for the event, message or action at the diagram's cursor.
    FocusCursorActions,
    /// Moves the focus by this many markers on the timeline.
    FocusMarker(i8),
    /// Moves the focused marker earlier or later by this many small increments.
    MoveMarker(i8),
    DeleteMarker,
}

impl Command {
    /// Returns whether the command applies in a comparison. `Compare` is redundant there, and the timeline's markers
    /// cannot be edited, since that would change how the runs differ.
    pub fn applies_to_comparison(self) -> bool {
        !matches!(
            self,
            Command::Compare
                | Command::FocusMarker(_)
                | Command::MoveMarker(_)
                | Command::DeleteMarker
        )
    }
}

/// The region in which a shortcut is active.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// Anywhere in a lab, unless a focused field handles the key.
    Lab,
    /// On the stage or in the diagram. Single-character shortcuts can be disabled.
    StageOrDiagram,
    /// On the stage only.
    Stage,
    /// In the diagram only.
    Diagram,
    /// On a marker of the timeline only.
    Timeline,
    /// In a talk, in class and in a frame. The keys are handled by `remote`, so they are only listed.
    Talk,
}

impl Scope {
    /// All scopes, in the order of the help dialog.
    pub const ALL: [Scope; 6] = [
        Scope::Lab,
        Scope::StageOrDiagram,
        Scope::Stage,
        Scope::Diagram,
        Scope::Timeline,
        Scope::Talk,
    ];

    /// Returns the scope's heading in the help dialog.
    pub fn heading(self) -> &'static str {
        match self {
            Scope::Lab => tr!("Everywhere in a lab"),
            Scope::StageOrDiagram => tr!("On the stage and in the diagram"),
            Scope::Stage => tr!("On the stage"),
            Scope::Diagram => tr!("In the diagram (to scale)"),
            Scope::Timeline => tr!("On a marker of the timeline"),
            Scope::Talk => tr!("In a talk, in class and in a frame"),
        }
    }

    fn is_active_in(self, region: FocusRegion) -> bool {
        match self {
            Scope::Lab => true,
            Scope::StageOrDiagram => matches!(region, FocusRegion::Stage | FocusRegion::Diagram),
            Scope::Stage => region == FocusRegion::Stage,
            Scope::Diagram => region == FocusRegion::Diagram,
            Scope::Timeline => region == FocusRegion::Timeline,
            Scope::Talk => false,
        }
    }
}

/// The region that has the focus.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FocusRegion {
    Stage,
    Diagram,
    Timeline,
    Elsewhere,
}

/// One row of the keyboard map.
pub struct Binding {
    pub keys: &'static [Chord],
    pub scope: Scope,
    /// The keys as printed in the help dialog.
    pub label: &'static str,
    pub description: &'static str,
}

/// A key with its modifiers, and the command that it triggers.
pub struct Chord {
    /// The key's name. For letters and named keys, this is `KeyboardEvent.key` in lower case. For punctuation and
    /// digits, it is `KeyboardEvent.code`, because their characters vary between keyboard layouts.
    pub key: &'static str,
    pub shift: bool,
    pub control: bool,
    pub alt: bool,
    pub command: Command,
}

const fn key(key: &'static str, command: Command) -> Chord {
    Chord { key, shift: false, control: false, alt: false, command }
}

const fn shift(key: &'static str, command: Command) -> Chord {
    Chord { key, shift: true, control: false, alt: false, command }
}

const fn control(key: &'static str, command: Command) -> Chord {
    Chord { key, shift: false, control: true, alt: false, command }
}

const fn alt(key: &'static str, command: Command) -> Chord {
    Chord { key, shift: false, control: false, alt: true, command }
}

const fn control_shift(key: &'static str, command: Command) -> Chord {
    Chord { key, shift: true, control: true, alt: false, command }
}

const fn lab_binding(
    keys: &'static [Chord],
    label: &'static str,
    description: &'static str,
) -> Binding {
    Binding { keys, scope: Scope::Lab, label, description }
}

const fn stage_or_diagram_binding(
    keys: &'static [Chord],
    label: &'static str,
    description: &'static str,
) -> Binding {
    Binding { keys, scope: Scope::StageOrDiagram, label, description }
}

const fn diagram_binding(
    keys: &'static [Chord],
    label: &'static str,
    description: &'static str,
) -> Binding {
    Binding { keys, scope: Scope::Diagram, label, description }
}

const fn timeline_binding(
    keys: &'static [Chord],
    label: &'static str,
    description: &'static str,
) -> Binding {
    Binding { keys, scope: Scope::Timeline, label, description }
}

const fn stage_binding(
    keys: &'static [Chord],
    label: &'static str,
    description: &'static str,
) -> Binding {
    Binding { keys, scope: Scope::Stage, label, description }
}

/// All bindings, in the order of the help dialog.
pub static BINDINGS: &[Binding] = &[
    lab_binding(&[alt("KeyK", Command::PlayPause)], msg!("Alt+K"), msg!("Play or pause")),
    lab_binding(&[alt("KeyR", Command::Reset)], msg!("Alt+R"), msg!("Reset the scenario")),
    lab_binding(&[control("z", Command::Undo)], msg!("Ctrl+Z"), msg!("Undo the last action")),
    lab_binding(&[control_shift("z", Command::Redo)], msg!("Ctrl+Shift+Z"), msg!("Redo it")),
    lab_binding(
        &[key("f6", Command::NextRegion), shift("f6", Command::PreviousRegion)],
        msg!("F6, Shift+F6"),
        msg!("Next or previous region of the page"),
    ),
    lab_binding(&[key("?", Command::Help), shift("?", Command::Help)], "?", msg!("This help")),
    lab_binding(&[key("escape", Command::Leave)], msg!("Esc"), msg!("Close; then leave the stage")),
    lab_binding(
        &[key("pagedown", Command::NextPage), key("pageup", Command::PreviousPage)],
        msg!("PageDown, PageUp"),
        msg!("To the next or previous caption, point of the story or moment"),
    ),
    stage_or_diagram_binding(&[key(" ", Command::PlayPause)], msg!("Space"), msg!("Play or pause")),
    stage_or_diagram_binding(&[key("Period", Command::Step)], ".", msg!("Next event")),
    stage_or_diagram_binding(&[key("Comma", Command::StepBack)], ",", msg!("Previous event")),
    stage_or_diagram_binding(
        &[key("n", Command::NextMessage), shift("n", Command::PreviousMessage)],
        msg!("N, Shift+N"),
        msg!("To the next or previous message (of the selected node)"),
    ),
    stage_or_diagram_binding(
        &[key("u", Command::NextChange), shift("u", Command::PreviousChange)],
        msg!("U, Shift+U"),
        msg!("To the next or previous change"),
    ),
    stage_or_diagram_binding(
        &[shift("Comma", Command::Slower), shift("Period", Command::Faster)],
        msg!("Shift+, and Shift+."),
        msg!("Slower or faster"),
    ),
    stage_or_diagram_binding(&[key("y", Command::Why)], "Y", msg!("Why did this happen?")),
    stage_or_diagram_binding(
        &[key("i", Command::OpenInspector)],
        "I",
        msg!("State of the selected node"),
    ),
    stage_or_diagram_binding(&[key("w", Command::AnnouncePosition)], "W", msg!("Say where I am")),
    stage_or_diagram_binding(&[key("t", Command::ShowTables)], "T", msg!("Everything as tables")),
    stage_or_diagram_binding(
        &[key("v", Command::Compare)],
        "V",
        msg!("Compare the runs, or other settings"),
    ),
    stage_binding(
        &[
            key("arrowleft", Command::MoveSelection(-1, 0)),
            key("arrowright", Command::MoveSelection(1, 0)),
            key("arrowup", Command::MoveSelection(0, -1)),
            key("arrowdown", Command::MoveSelection(0, 1)),
        ],
        msg!("Arrows"),
        msg!("To the nearest node in that direction"),
    ),
    stage_binding(
        &[
            key("Digit1", Command::SelectNode(1)),
            key("Digit2", Command::SelectNode(2)),
            key("Digit3", Command::SelectNode(3)),
            key("Digit4", Command::SelectNode(4)),
            key("Digit5", Command::SelectNode(5)),
            key("Digit6", Command::SelectNode(6)),
            key("Digit7", Command::SelectNode(7)),
            key("Digit8", Command::SelectNode(8)),
            key("Digit9", Command::SelectNode(9)),
        ],
        msg!("1 to 9"),
        msg!("To that node; clients come after the servers"),
    ),
    stage_binding(&[key("l", Command::CycleLinks)], "L", msg!("To the next link of the node")),
    stage_binding(&[key("m", Command::CycleMessages)], "M", msg!("To the next message")),
    stage_binding(&[key("enter", Command::FocusActions)], msg!("Enter"), msg!("To its actions")),
    stage_binding(&[key("k", Command::Kill)], "K", msg!("Kill or restart the node")),
    stage_binding(&[key("x", Command::PauseNode)], "X", msg!("Pause or resume the node")),
    stage_binding(
        &[key("c", Command::CutLink)],
        "C",
        msg!("Cut or heal the link; for a node, all its links"),
    ),
    stage_binding(&[key("d", Command::DropMessage)], "D", msg!("Drop the message")),
    stage_binding(
        &[key("p", Command::MoveToNextGroup)],
        "P",
        msg!("Put the node into the next group of a partition"),
    ),
    stage_binding(
        &[shift("p", Command::ApplyPartition)],
        msg!("Shift+P"),
        msg!("Apply the partition"),
    ),
    stage_binding(&[key("h", Command::HealAll)], "H", msg!("Heal the network")),
    stage_binding(&[key("r", Command::SendRequest)], "R", msg!("Send a request to the node")),
    diagram_binding(
        &[
            key("arrowup", Command::MoveCursor(Direction::Up)),
            key("arrowdown", Command::MoveCursor(Direction::Down)),
        ],
        msg!("Up, Down"),
        msg!("To the node above or below; in the vertical layout, to the previous or next event"),
    ),
    diagram_binding(
        &[
            key("arrowleft", Command::MoveCursor(Direction::Before)),
            key("arrowright", Command::MoveCursor(Direction::After)),
        ],
        msg!("Left, Right"),
        msg!("To the node's previous or next event; in the vertical layout, to another node"),
    ),
    diagram_binding(
        &[
            key("home", Command::MoveCursor(Direction::First)),
            key("end", Command::MoveCursor(Direction::Last)),
        ],
        msg!("Home, End"),
        msg!("To the node's first or last event"),
    ),
    diagram_binding(
        &[key("enter", Command::FocusCursorActions)],
        msg!("Enter"),
        msg!("To its actions"),
    ),
    timeline_binding(
        &[key("arrowleft", Command::FocusMarker(-1)), key("arrowright", Command::FocusMarker(1))],
        msg!("Left, Right"),
        msg!("To the previous or next action"),
    ),
    timeline_binding(
        &[shift("arrowleft", Command::MoveMarker(-1)), shift("arrowright", Command::MoveMarker(1))],
        msg!("Shift+Left, Shift+Right"),
        msg!("Move the action to an earlier or later time"),
    ),
    timeline_binding(
        &[key("delete", Command::DeleteMarker)],
        "Delete",
        msg!("Remove the action from the script"),
    ),
    Binding {
        keys: &[],
        scope: Scope::Talk,
        label: msg!("Right, Left"),
        description: msg!(
            "Like PageDown and PageUp, unless the focus is in the picture or in a field"
        ),
    },
    Binding {
        keys: &[],
        scope: Scope::Talk,
        label: "B",
        description: msg!("Blank the screen; in class, hide the outcome"),
    },
];

/// A key press and its context.
pub struct KeyPress<'a> {
    pub key: &'a str,
    pub code: &'a str,
    pub shift: bool,
    pub control: bool,
    pub alt: bool,
    pub region: FocusRegion,
    /// Whether a text field has the focus.
    pub is_typing: bool,
    /// Whether single-character shortcuts are enabled.
    pub character_keys_enabled: bool,
}

/// Returns the command for a key press, if any.
pub fn command_for_key(press: &KeyPress<'_>) -> Option<Command> {
    let counts = |binding: &&Binding| binding.scope.is_active_in(press.region);
    let mut chords = BINDINGS.iter().filter(counts).flat_map(|binding| binding.keys);
    let chord = chords.find(|chord| chord.matches(press))?;
    let single = chord.is_character();

    let plain = !chord.control && !chord.alt;
    if press.is_typing && (plain && chord.key != "f6" && chord.key != "escape" || chord.key == "z")
    {
        return None;
    }
    if single && plain && !press.character_keys_enabled {
        return None;
    }
    Some(chord.command)
}

impl Chord {
    /// Returns whether the key is a letter, a digit or a punctuation mark. Users must be able to disable such shortcuts
    /// (WCAG 2.1.4).
    pub fn is_character(&self) -> bool {
        let printed = self.key.len() == 1 || matches!(self.key, "Period" | "Comma");
        (printed || self.key.starts_with("Digit")) && self.key != " "
    }

    fn matches(&self, press: &KeyPress<'_>) -> bool {
        let same_key = self.key == press.code || self.key == press.key.to_ascii_lowercase();
        same_key
            && self.shift == press.shift
            && self.control == press.control
            && self.alt == press.alt
    }
}

#[cfg(test)]
mod tests;
