//! Describes the marks of a picture in the words that assertions use, such as `dashed red box`.

use std::collections::BTreeMap;

use faultline_picture::{Emblem, Glyph, Look, Mark, MarkShape, Paint, Sign};

const COLOURS: &[&str] = &["red", "green", "blue", "amber", "purple", "grey", "black", "white"];

/// The kind of an element.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ElementKind {
    Text,
    /// A rectangle, a circle or a polygon.
    Box,
    Line,
    Icon,
    Sign,
    Dot,
    /// The arm of a switch.
    Lever,
}

impl ElementKind {
    pub const ALL: [ElementKind; 7] = [
        ElementKind::Text,
        ElementKind::Box,
        ElementKind::Line,
        ElementKind::Icon,
        ElementKind::Sign,
        ElementKind::Dot,
        ElementKind::Lever,
    ];

    pub fn noun(self) -> &'static str {
        match self {
            ElementKind::Text => "text",
            ElementKind::Box => "box",
            ElementKind::Line => "line",
            ElementKind::Icon => "icon",
            ElementKind::Sign => "sign",
            ElementKind::Dot => "dot",
            ElementKind::Lever => "lever",
        }
    }

    /// Returns every adjective that an element of this kind can have.
    pub(crate) fn adjectives(self) -> Vec<&'static str> {
        match self {
            ElementKind::Text => [COLOURS, &["bold"]].concat(),
            ElementKind::Box => {
                [COLOURS, &["solid", "pale", "hollow", "dashed", "hatched"]].concat()
            }
            ElementKind::Line => [COLOURS, &["dashed"]].concat(),
            ElementKind::Icon => [COLOURS, &GLYPHS.map(|(_, word)| word)].concat(),
            ElementKind::Sign => SIGNS.map(|(_, word)| word).into(),
            ElementKind::Dot => LOOKS.map(|(_, word)| word).into(),
            ElementKind::Lever => [COLOURS, &["closed", "half-open", "open"]].concat(),
        }
    }
}

const GLYPHS: [(Glyph, &str); 4] = [
    (Glyph::Check, "check"),
    (Glyph::Cross, "cross"),
    (Glyph::Emblem(Emblem::Person), "person"),
    (Glyph::Emblem(Emblem::Crown), "crown"),
];

const SIGNS: [(Sign, &str); 10] = [
    (Sign::Fault, "fault"),
    (Sign::Wrong, "wrong"),
    (Sign::Right, "right"),
    (Sign::Unknown, "unknown"),
    (Sign::Liar, "liar"),
    (Sign::Alert, "alert"),
    (Sign::Seen, "seen"),
    (Sign::Retry, "retry"),
    (Sign::Paused, "paused"),
    (Sign::Cut, "cut"),
];

const LOOKS: [(Look, &str); 5] = [
    (Look::Waits, "waiting"),
    (Look::Abandoned, "abandoned"),
    (Look::Served, "served"),
    (Look::Failed, "failed"),
    (Look::Rejected, "rejected"),
];

/// One visible thing: a mark, or a line of a section.
#[derive(Clone)]
pub struct Element {
    pub kind: ElementKind,
    pub adjectives: Vec<&'static str>,
    /// The words of a text. Other kinds have none.
    pub text: String,
}

impl Element {
    pub fn plain_text(text: String) -> Element {
        Element { kind: ElementKind::Text, adjectives: Vec::new(), text }
    }

    /// Returns the elements that a mark draws.
    pub fn of(mark: &Mark) -> Vec<Element> {
        let flag = |is_set: bool, word| is_set.then_some(word);
        let element = |kind, adjectives: &[Option<&'static str>]| Element {
            kind,
            adjectives: adjectives.iter().flatten().copied().collect(),
            text: mark.text().unwrap_or_default().into(),
        };
        let painted_box = |fill, edge, is_dashed, is_hatched| {
            let is_hollow =
                matches!(fill, Paint::None | Paint::Surface | Paint::Node | Paint::Ground);
            let hue = colour(if is_hollow { edge } else { fill });
            let style = if is_hollow { "hollow" } else { fill_style(fill) };
            element(
                ElementKind::Box,
                &[flag(is_dashed, "dashed"), flag(is_hatched, "hatched"), Some(style), hue],
            )
        };

        match &mark.ink {
            _ if mark.key.0.0 == "shadow" => Vec::new(),
            MarkShape::Text { text, .. } if text.is_empty() => Vec::new(),
            MarkShape::Text { paint, bold, .. } => {
                vec![element(ElementKind::Text, &[flag(*bold, "bold"), colour(*paint)])]
            }
            MarkShape::Box(it) => vec![painted_box(it.fill, it.edge, it.dashed, it.hatched)],
            MarkShape::Boxes(it, places) => {
                vec![painted_box(it.fill, it.edge, it.dashed, it.hatched); places.len()]
            }
            MarkShape::Outline(it) if it.fill == Paint::None => {
                vec![element(ElementKind::Line, &[flag(it.dashed, "dashed"), colour(it.edge)])]
            }
            MarkShape::Outline(it) => vec![painted_box(it.fill, it.edge, it.dashed, false)],
            MarkShape::Line { paint, dashed, .. } => {
                vec![element(ElementKind::Line, &[flag(*dashed, "dashed"), colour(*paint)])]
            }
            MarkShape::Glyph { glyph, paint, .. } => {
                vec![element(ElementKind::Icon, &[colour(*paint), word_for(&GLYPHS, *glyph)])]
            }
            MarkShape::Sign { sign, .. } => {
                vec![element(ElementKind::Sign, &[word_for(&SIGNS, *sign)])]
            }
            MarkShape::Dot { look, .. } => {
                vec![element(ElementKind::Dot, &[word_for(&LOOKS, *look)])]
            }
            MarkShape::Users { .. } => Vec::new(),
            MarkShape::Arm { degrees, knob, .. } => {
                vec![element(ElementKind::Lever, &[Some(lever_position(*degrees)), colour(*knob)])]
            }
        }
    }
}

fn word_for<T: PartialEq>(table: &[(T, &'static str)], value: T) -> Option<&'static str> {
    table.iter().find(|(own, _)| *own == value).map(|(_, word)| *word)
}

/// A closed lever lies along its wire, which runs to the right or downwards.
fn lever_position(degrees: f64) -> &'static str {
    match degrees.abs().min((90.0 - degrees).abs()) {
        ..1.0 => "closed",
        ..20.0 => "half-open",
        _ => "open",
    }
}

fn colour(paint: Paint) -> Option<&'static str> {
    Some(match paint {
        Paint::None => return None,
        Paint::Bad | Paint::BadInk | Paint::PaleBad => "red",
        Paint::Good | Paint::GoodInk | Paint::PaleGood => "green",
        Paint::Blue | Paint::PaleBlue | Paint::BlueLine | Paint::Special => "blue",
        Paint::Doubt | Paint::DoubtInk | Paint::DoubtLine | Paint::Lit => "amber",
        Paint::Seen | Paint::PaleSeen => "purple",
        Paint::Soft | Paint::Sunken | Paint::Line | Paint::Wire | Paint::Gone => "grey",
        Paint::Ink | Paint::OnBright => "black",
        Paint::Ground | Paint::Surface | Paint::Node | Paint::OnBlue => "white",
    })
}

fn fill_style(fill: Paint) -> &'static str {
    match fill {
        Paint::PaleBad | Paint::PaleGood | Paint::PaleBlue | Paint::PaleSeen => "pale",
        Paint::Lit | Paint::Sunken => "pale",
        _ => "solid",
    }
}

/// Lists the texts in order, and then counts the other elements.
pub fn describe(elements: &[Element]) -> String {
    let mut texts = Vec::new();
    let mut shapes = BTreeMap::<String, usize>::new();
    for element in elements {
        let adjectives: String = element.adjectives.iter().map(|it| format!("{it} ")).collect();
        if element.kind == ElementKind::Text {
            texts.push(format!("{adjectives}\"{}\"", element.text));
        } else {
            *shapes.entry(adjectives + element.kind.noun()).or_default() += 1;
        }
    }

    texts.extend(shapes.iter().map(|(name, count)| format!("{count} {name}")));
    if texts.is_empty() { "nothing".into() } else { texts.join(", ") }
}
