//! A part of the picture: its identity, its click action and its children.

use super::{Dot, Machine, PartKind, ResponsiveTable, Size, Text, VisibilityCondition};
use crate::id::NodeId;
use crate::stage::{ClickAction, Key};
use crate::stage::{Look, Request, Tone};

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
    pub(crate) fn collect_requests(&self, requests: &mut Vec<(Request, Look)>) {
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
