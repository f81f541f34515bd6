//! The keyboard map: one table that drives both the key handler and the help dialog.

use faultline_draw::Direction;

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
    Back,
    NextMessage,
    LastMessage,
    NextChange,
    LastChange,
    Slower,
    Faster,
    Kill,
    PauseNode,
    CutLink,
    DropMessage,
    FlipGroup,
    ApplyPartition,
    HealAll,
    Ask,
    Inspector,
    Why,
    WhereAmI,
    Table,
    Compare,
    /// Selects the node with this 1-based number.
    Node(u8),
    CycleLinks,
    CycleMessages,
    /// Selects the nearest node in the direction (x, y).
    Move(i8, i8),
    Acts,
    /// Moves the diagram's cursor.
    Toward(Direction),
    /// Focuses the actions for the event, message or action at the diagram's cursor.
    Choose,
    /// Moves the focus by this many markers on the timeline.
    NextChip(i8),
    /// Moves the focused marker earlier or later by this many small increments.
    MoveChip(i8),
    DeleteChip,
}

impl Command {
    /// Returns whether the command applies in a comparison. `Compare` is redundant there, and the timeline's markers
    /// cannot be edited, since that would change how the runs differ.
    pub fn applies_to_comparison(self) -> bool {
        !matches!(
            self,
            Command::Compare | Command::NextChip(_) | Command::MoveChip(_) | Command::DeleteChip
        )
    }
}

/// The region in which a shortcut is active.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// Anywhere in a lab, unless a focused field handles the key.
    Lab,
    /// On the stage or in the diagram. Single-character shortcuts can be disabled.
    Views,
    /// On the stage only.
    Stage,
    /// In the diagram only.
    Diagram,
    /// On a marker of the timeline only.
    Script,
}

impl Scope {
    /// All scopes, in the order of the help dialog.
    pub const ALL: [Scope; 5] =
        [Scope::Lab, Scope::Views, Scope::Stage, Scope::Diagram, Scope::Script];

    /// Returns the scope's heading in the help dialog.
    pub fn heading(self) -> &'static str {
        match self {
            Scope::Lab => "Everywhere in a lab",
            Scope::Views => "On the stage and in the diagram",
            Scope::Stage => "On the stage",
            Scope::Diagram => "In the diagram (to scale)",
            Scope::Script => "On a marker of the timeline",
        }
    }

    fn is_active_in(self, region: FocusRegion) -> bool {
        match self {
            Scope::Lab => true,
            Scope::Views => matches!(region, FocusRegion::Stage | FocusRegion::Diagram),
            Scope::Stage => region == FocusRegion::Stage,
            Scope::Diagram => region == FocusRegion::Diagram,
            Scope::Script => region == FocusRegion::Script,
        }
    }
}

/// The region that has the focus.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FocusRegion {
    Stage,
    Diagram,
    Script,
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
    /// `KeyboardEvent.key` in lower case for letters and named keys. `KeyboardEvent.code` for punctuation and digits,
    /// which vary between keyboard layouts.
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

const fn lab(keys: &'static [Chord], label: &'static str, description: &'static str) -> Binding {
    Binding { keys, scope: Scope::Lab, label, description }
}

const fn views(keys: &'static [Chord], label: &'static str, description: &'static str) -> Binding {
    Binding { keys, scope: Scope::Views, label, description }
}

const fn diagram(
    keys: &'static [Chord],
    label: &'static str,
    description: &'static str,
) -> Binding {
    Binding { keys, scope: Scope::Diagram, label, description }
}

const fn script(keys: &'static [Chord], label: &'static str, description: &'static str) -> Binding {
    Binding { keys, scope: Scope::Script, label, description }
}

const fn stage(keys: &'static [Chord], label: &'static str, description: &'static str) -> Binding {
    Binding { keys, scope: Scope::Stage, label, description }
}

/// All bindings, in the order of the help dialog.
pub static BINDINGS: &[Binding] = &[
    lab(&[alt("KeyK", Command::PlayPause)], "Alt+K", "Play or pause"),
    lab(&[alt("KeyR", Command::Reset)], "Alt+R", "Reset the scenario"),
    lab(&[control("z", Command::Undo)], "Ctrl+Z", "Undo the last action"),
    lab(&[control_shift("z", Command::Redo)], "Ctrl+Shift+Z", "Redo it"),
    lab(
        &[key("f6", Command::NextRegion), shift("f6", Command::PreviousRegion)],
        "F6, Shift+F6",
        "Next or previous region of the page",
    ),
    lab(&[key("?", Command::Help), shift("?", Command::Help)], "?", "This help"),
    lab(&[key("escape", Command::Leave)], "Esc", "Close; then leave the stage"),
    lab(
        &[key("pagedown", Command::NextChange), key("pageup", Command::LastChange)],
        "PageDown, PageUp",
        "To the next or previous change, as with a presenter's clicker",
    ),
    views(&[key(" ", Command::PlayPause)], "Space", "Play or pause"),
    views(&[key("Period", Command::Step)], ".", "Step: the next event"),
    views(&[key("Comma", Command::Back)], ",", "Step back"),
    views(
        &[key("n", Command::NextMessage), shift("n", Command::LastMessage)],
        "N, Shift+N",
        "To the next or previous message (of the selected node)",
    ),
    views(
        &[key("u", Command::NextChange), shift("u", Command::LastChange)],
        "U, Shift+U",
        "To the next or previous change",
    ),
    views(
        &[shift("Comma", Command::Slower), shift("Period", Command::Faster)],
        "Shift+, and Shift+.",
        "Slower or faster",
    ),
    views(&[key("y", Command::Why)], "Y", "Why did this happen?"),
    views(&[key("i", Command::Inspector)], "I", "State of the selected node"),
    views(&[key("w", Command::WhereAmI)], "W", "Say where I am"),
    views(&[key("t", Command::Table)], "T", "Everything as tables"),
    views(&[key("v", Command::Compare)], "V", "Compare the runs, or other settings"),
    stage(
        &[
            key("arrowleft", Command::Move(-1, 0)),
            key("arrowright", Command::Move(1, 0)),
            key("arrowup", Command::Move(0, -1)),
            key("arrowdown", Command::Move(0, 1)),
        ],
        "Arrows",
        "To the nearest node in that direction",
    ),
    stage(
        &[
            key("Digit1", Command::Node(1)),
            key("Digit2", Command::Node(2)),
            key("Digit3", Command::Node(3)),
            key("Digit4", Command::Node(4)),
            key("Digit5", Command::Node(5)),
            key("Digit6", Command::Node(6)),
            key("Digit7", Command::Node(7)),
            key("Digit8", Command::Node(8)),
            key("Digit9", Command::Node(9)),
        ],
        "1 to 9",
        "To that node; clients come after the servers",
    ),
    stage(&[key("l", Command::CycleLinks)], "L", "To the next link of the node"),
    stage(&[key("m", Command::CycleMessages)], "M", "To the next message"),
    stage(&[key("enter", Command::Acts)], "Enter", "To its actions"),
    stage(&[key("k", Command::Kill)], "K", "Kill or restart the node"),
    stage(&[key("x", Command::PauseNode)], "X", "Pause or resume the node"),
    stage(&[key("c", Command::CutLink)], "C", "Cut or heal the link; for a node, all its links"),
    stage(&[key("d", Command::DropMessage)], "D", "Drop the message"),
    stage(&[key("p", Command::FlipGroup)], "P", "Put the node into the next group of a partition"),
    stage(&[shift("p", Command::ApplyPartition)], "Shift+P", "Apply the partition"),
    stage(&[key("h", Command::HealAll)], "H", "Heal the network"),
    stage(&[key("r", Command::Ask)], "R", "Send a request to the node"),
    diagram(
        &[
            key("arrowup", Command::Toward(Direction::Up)),
            key("arrowdown", Command::Toward(Direction::Down)),
        ],
        "Up, Down",
        "To the node above or below; in the vertical layout, to the previous or next event",
    ),
    diagram(
        &[
            key("arrowleft", Command::Toward(Direction::Before)),
            key("arrowright", Command::Toward(Direction::After)),
        ],
        "Left, Right",
        "To the node's previous or next event; in the vertical layout, to another node",
    ),
    diagram(
        &[
            key("home", Command::Toward(Direction::First)),
            key("end", Command::Toward(Direction::Last)),
        ],
        "Home, End",
        "To the node's first or last event",
    ),
    diagram(&[key("enter", Command::Choose)], "Enter", "To its actions"),
    script(
        &[key("arrowleft", Command::NextChip(-1)), key("arrowright", Command::NextChip(1))],
        "Left, Right",
        "To the previous or next action",
    ),
    script(
        &[shift("arrowleft", Command::MoveChip(-1)), shift("arrowright", Command::MoveChip(1))],
        "Shift+Left, Shift+Right",
        "Move the action to an earlier or later time",
    ),
    script(&[key("delete", Command::DeleteChip)], "Delete", "Remove the action from the script"),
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
pub fn command(press: &KeyPress<'_>) -> Option<Command> {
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
