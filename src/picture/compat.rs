//! Converts to and from released types, and keeps the released items that Faultline no longer uses.

use faultline_sim::stage::{
    ClickAction, Dot, Key, Part, PartKind, Places, Stage, VisibilityCondition,
};

use crate::excerpt::EXCERPT_KEY;
use crate::{FittedLine, Subject};

#[doc(hidden)]
pub use crate::fit::{
    fit_to_area_with_names as fit_graph_to_area, height_range as graph_height_range,
};

/// Returns the parts from which the methods of [`Stage`] answer for a subject.
pub(crate) fn outline(subject: &dyn Subject) -> Vec<Part> {
    let row = |(name, state)| vec![Part::heading(name), Part::heading(state)];
    let rows = subject.table().into_iter().map(row).collect();
    let dot = |((request, look), place)| {
        let touch = Some(ClickAction::Request(request));
        Dot { key: Key("request", u64::from(place)), look, letter: None, place, touch }
    };
    let dots = subject.requests().into_iter().zip(0_u32..).map(dot).collect();

    let network = subject.shows_network().then(|| PartKind::Ranks(Vec::new()));
    let kinds = network.into_iter().chain([
        PartKind::Table { heads: Vec::new(), rows },
        PartKind::Places(Places::bare(dots, "")),
        PartKind::Only(VisibilityCondition::Revealed, Box::new(Part::space())),
    ]);
    kinds.map(Part::unkeyed).collect()
}

/// Returns whether [`Stage::conceal`] was called on an [`outline`].
pub(crate) fn is_concealed(stage: &Stage) -> bool {
    !stage.parts.iter().any(|part| matches!(part.what, PartKind::Only(..)))
}

/// Returns the keys that a program has listed under [`EXCERPT_KEY`].
pub(crate) fn shown_parts(stage: &Stage) -> Option<Vec<Key>> {
    let marker = stage.parts.last().filter(|part| part.key == EXCERPT_KEY)?;
    Some(marker.children(false).iter().map(|part| part.key).collect())
}

/// Separates the fields of a line in a text mark. `svg::mark` and `Mark::area` get only the mark, which cannot grow.
const SEPARATOR: char = '\u{1f}';

impl<'a> FittedLine<'a> {
    /// Reads the text of a mark.
    pub fn of(text: &'a str) -> FittedLine<'a> {
        let mut fields = text.splitn(3, SEPARATOR);
        FittedLine {
            shown: fields.next().unwrap_or_default(),
            percent: fields.next().and_then(|it| it.parse().ok()).unwrap_or(100),
            uncut: fields.next().unwrap_or_default(),
        }
    }

    pub(crate) fn to_mark_text(self) -> String {
        match self {
            FittedLine { shown, percent: 100, uncut: "" } => shown.into(),
            FittedLine { shown, percent, uncut } => {
                format!("{shown}{SEPARATOR}{percent}{SEPARATOR}{uncut}")
            }
        }
    }
}
