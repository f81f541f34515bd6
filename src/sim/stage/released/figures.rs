//! Parts that represent objects: processes, people, machines and money.

use super::{Part, PartKind};
use crate::id::NodeId;
use crate::stage::Emblem;
use crate::stage::{Key, Sign, Tone};

/// A symbol with a caption of up to two lines.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Figure {
    /// The outline of the symbol.
    pub shape: Shape,
    /// The colour of the symbol.
    pub tone: Tone,
    /// The text inside the symbol, such as `n1`.
    pub name: String,
    /// An icon above the name.
    pub emblem: Option<Emblem>,
    /// A badge on the symbol's corner.
    pub sign: Option<Sign>,
    /// The remaining time of a timer, in percent. It is drawn as a ring.
    pub timer: Option<u8>,
    /// The first line of the caption, and its tone.
    pub title: (String, Tone),
    /// The second line of the caption, and its tone.
    pub note: (String, Tone),
    /// The position of the caption.
    pub caption_side: Side,
    /// The size of the symbol.
    pub scale: Scale,
}

/// The outline of a [`Figure`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Shape {
    /// No symbol is drawn. Only the caption is shown, preceded by the figure's sign if it has a sign.
    #[default]
    None,
    /// A circle, for a process.
    Disc,
    /// A rounded square, for a client or a piece of software.
    Tile,
    /// A cylinder, for anything that stores data.
    Drum,
    /// A group of users. The group is marked with a cross while the service is failing.
    Crowd,
    /// The emblem alone.
    Emblem,
    /// The sign alone.
    Sign,
    /// A payment card that shows the figure's name.
    BankCard,
}

/// The position of a caption relative to its symbol.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Side {
    /// Centred below the symbol.
    #[default]
    Below,
    /// Centred above the symbol.
    Above,
    /// To the left of the symbol.
    Left,
    /// To the right of the symbol.
    Right,
}

/// The size of a [`Figure`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Scale {
    /// For details, and for figures inside other parts.
    Small,
    /// The default size.
    #[default]
    Medium,
    /// For the main subject of the picture.
    Large,
}

/// A machine or a group, with its contents.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Unit {
    /// The shape of the outline.
    pub outline: UnitOutline,
    /// The colour of the outline, or the fill of a band.
    pub tone: Tone,
    /// The heading. May be empty.
    pub title: String,
    /// A line below the heading, and its tone.
    pub note: (String, Tone),
    /// A badge on the unit's corner.
    pub sign: Option<Sign>,
    /// A small part in the top right corner.
    pub corner: Option<Box<Part>>,
    /// The contained parts, from top to bottom.
    pub children: Vec<Part>,
}

/// The outline of a [`Unit`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum UnitOutline {
    /// A rounded box, for a machine or a service.
    #[default]
    Card,
    /// A cylinder, for anything that stores data.
    Drum,
    /// A tinted area behind parts that belong together.
    Band,
}

/// Individual users.
#[derive(Clone, Debug, PartialEq)]
pub struct People {
    /// The outcome for each user, if it is known.
    pub outcomes: Vec<Option<Sign>>,
    /// The number of rows in a wide picture.
    pub rows: usize,
    /// Whether the users are drawn pale, because they are unaffected.
    pub is_unaffected: bool,
}

/// An amount of money, drawn as coins of equal value.
#[derive(Clone, Debug, PartialEq)]
pub struct Coins {
    /// The identity of each coin. A coin that reappears in another part is animated to its new position.
    pub ids: Vec<u64>,
    /// Number of empty outlines drawn after the coins.
    pub empty_slots: u64,
    /// The number shown on each coin.
    pub value: u64,
    /// The colour of the coins.
    pub tone: Tone,
}

/// A wall drawn at a right angle to the direction in which requests flow.
#[derive(Clone, Debug, PartialEq)]
pub struct Barrier {
    /// The position of the wall's gap, in percent of the wall's length. Wires pass through the gap.
    pub gap: Option<u8>,
    /// The wall is drawn dashed if this is [`Tone::Pending`] or [`Tone::Gone`].
    pub tone: Tone,
    /// A badge at the gap, or in the middle of the wall.
    pub sign: Option<Sign>,
    /// The first line of the caption.
    pub title: String,
    /// The second line of the caption, and its tone.
    pub note: (String, Tone),
}

impl Figure {
    /// Returns a figure of this shape without any text.
    pub fn new(shape: Shape) -> Figure {
        Figure { shape, ..Figure::default() }
    }

    /// Returns a disc with the node's name.
    pub fn process(node: NodeId) -> Figure {
        Figure::new(Shape::Disc).name(node.to_string())
    }

    /// Returns a single user or operator.
    pub fn person() -> Figure {
        Figure::new(Shape::Tile).emblem(Emblem::Person)
    }

    /// Returns a caption without a symbol.
    pub fn label(title: impl Into<String>, tone: Tone) -> Figure {
        Figure::new(Shape::None).title(title, tone)
    }

    /// Sets the text inside the symbol.
    pub fn name(self, name: impl Into<String>) -> Figure {
        Figure { name: name.into(), ..self }
    }

    /// Sets the icon inside the symbol.
    pub fn emblem(self, emblem: impl Into<Option<Emblem>>) -> Figure {
        Figure { emblem: emblem.into(), ..self }
    }

    /// Sets the colour of the symbol.
    pub fn tone(self, tone: Tone) -> Figure {
        Figure { tone, ..self }
    }

    /// Sets the badge.
    pub fn sign(self, sign: impl Into<Option<Sign>>) -> Figure {
        Figure { sign: sign.into(), ..self }
    }

    /// Sets the first line of the caption.
    pub fn title(self, text: impl Into<String>, tone: Tone) -> Figure {
        Figure { title: (text.into(), tone), ..self }
    }

    /// Sets the second line of the caption.
    pub fn note(self, text: impl Into<String>, tone: Tone) -> Figure {
        Figure { note: (text.into(), tone), ..self }
    }

    /// Sets the position of the caption.
    pub fn caption_side(self, side: Side) -> Figure {
        Figure { caption_side: side, ..self }
    }

    /// Sets the size of the symbol.
    pub fn scale(self, scale: Scale) -> Figure {
        Figure { scale, ..self }
    }

    /// Converts the figure to a part with this key.
    pub fn into_part(self, key: Key) -> Part {
        Part::new(key, PartKind::Figure(self))
    }

    /// Converts the figure to the part that represents a node.
    pub fn into_node_part(self, node: NodeId) -> Part {
        Part::from(self).for_node(node)
    }
}

impl From<Figure> for Part {
    fn from(figure: Figure) -> Part {
        figure.into_part(Key::NONE)
    }
}

impl Unit {
    /// Returns an empty card with this heading.
    pub fn card(title: impl Into<String>) -> Unit {
        Unit { title: title.into(), ..Unit::default() }
    }

    /// Returns an empty cylinder with this heading.
    pub fn drum(title: impl Into<String>) -> Unit {
        Unit { outline: UnitOutline::Drum, ..Unit::card(title) }
    }

    /// Returns a tinted area behind these parts.
    pub fn band(tone: Tone, inside: Vec<Part>) -> Unit {
        Unit { outline: UnitOutline::Band, tone, children: inside, ..Unit::default() }
    }

    /// Sets the colour of the outline or band.
    pub fn tone(self, tone: Tone) -> Unit {
        Unit { tone, ..self }
    }

    /// Sets the line below the heading.
    pub fn note(self, text: impl Into<String>, tone: Tone) -> Unit {
        Unit { note: (text.into(), tone), ..self }
    }

    /// Sets the badge.
    pub fn sign(self, sign: impl Into<Option<Sign>>) -> Unit {
        Unit { sign: sign.into(), ..self }
    }

    /// Sets the small part in the top right corner.
    pub fn corner(self, part: Part) -> Unit {
        Unit { corner: Some(Box::new(part)), ..self }
    }

    /// Sets the contained parts.
    pub fn children(self, inside: Vec<Part>) -> Unit {
        Unit { children: inside, ..self }
    }

    /// Converts the unit to a part with this key.
    pub fn into_part(self, key: Key) -> Part {
        Part::new(key, PartKind::Unit(self))
    }

    /// Converts the unit to the part that represents a node.
    pub fn into_node_part(self, node: NodeId) -> Part {
        Part::from(self).for_node(node)
    }
}

impl From<Unit> for Part {
    fn from(unit: Unit) -> Part {
        unit.into_part(Key::NONE)
    }
}
