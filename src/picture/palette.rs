//! Semantic colours, and the colours of each tone.

use faultline_sim::stage::Tone;

/// A semantic colour. The page's theme determines its actual value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Paint {
    /// Transparent.
    None,
    /// Primary text and strong lines.
    Ink,
    /// Secondary text.
    Soft,
    /// The page background.
    Ground,
    /// The background of cards and nodes.
    Surface,
    /// The background of a node in the ring.
    Node,
    /// Recessed areas, such as tracks and trays.
    Sunken,
    /// Ordinary outlines.
    Line,
    /// Idle links, and the outline of a healthy machine.
    Wire,
    /// Traffic, leaders and work.
    Blue,
    /// Text on any solid colour except amber.
    OnBlue,
    /// Text on amber, which is bright in every theme.
    OnBright,
    /// A pale blue fill.
    PaleBlue,
    /// Blue lines that recede: timer arcs and routine messages.
    BlueLine,
    /// A light blue, for flows of messages.
    Special,
    /// Green bars, for success.
    Good,
    /// Green text and badges.
    GoodInk,
    /// A pale green fill.
    PaleGood,
    /// Red fills and lines, for faults and failures.
    Bad,
    /// Red text.
    BadInk,
    /// A pale red fill.
    PaleBad,
    /// The fill of something dead or removed.
    Gone,
    /// Amber fills, for waiting or uncertainty.
    Doubt,
    /// Amber text.
    DoubtInk,
    /// Amber lines.
    DoubtLine,
    /// A pale amber fill.
    Lit,
    /// Purple, for detections and suspicions.
    Seen,
    /// A pale purple fill.
    PaleSeen,
}

impl Paint {
    /// Returns the page's CSS variable, with the light theme's colour as its fallback.
    pub fn css(self) -> &'static str {
        match self {
            Paint::None => "none",
            Paint::Ink => "var(--ink,#171a21)",
            Paint::Soft => "var(--ink-soft,#565b67)",
            Paint::Ground => "var(--ground,#f8f7f4)",
            Paint::Surface => "var(--surface,#fff)",
            Paint::Node => "var(--node-body,#fff)",
            Paint::Sunken | Paint::Gone => "var(--sunken,#efede8)",
            Paint::Line => "var(--edge,#828792)",
            Paint::Wire => "var(--wire,#d3d1ca)",
            Paint::Blue => "var(--work,#2450d8)",
            Paint::OnBlue => "var(--on-solid,#fff)",
            Paint::OnBright => "var(--on-doubt,#171a21)",
            Paint::PaleBlue => "var(--work-soft,#e4ebfe)",
            Paint::BlueLine => "var(--work-line,#6d89dc)",
            Paint::Special => "var(--work-bright,#a9bdf7)",
            Paint::Good => "var(--good-bar,#2f9f78)",
            Paint::GoodInk => "var(--good,#07734f)",
            Paint::PaleGood => "var(--good-soft,#dff3e9)",
            Paint::Bad => "var(--fault-fill,#d43c0c)",
            Paint::BadInk => "var(--fault,#bd340c)",
            Paint::PaleBad => "var(--fault-soft,#fdeae1)",
            Paint::Doubt => "var(--doubt-fill,#f7bb3c)",
            Paint::DoubtInk => "var(--doubt,#825400)",
            Paint::DoubtLine => "var(--doubt-line,#b87c00)",
            Paint::Lit => "var(--doubt-soft,#fdf1d0)",
            Paint::Seen => "var(--seen,#7d3cb0)",
            Paint::PaleSeen => "var(--seen-soft,#f1e8fa)",
        }
    }
}

/// The colours of a tone.
#[derive(Clone, Copy)]
pub struct Palette {
    /// The colour of text.
    pub text: Paint,
    /// The colour of lines.
    pub line: Paint,
    /// A saturated fill colour.
    pub solid: Paint,
    /// The colour of text on `solid`.
    pub on_solid: Paint,
    /// A pale fill.
    pub tint: Paint,
}

/// Returns the colours of a tone.
pub fn palette(tone: Tone) -> Palette {
    use Paint::*;
    let [text, line, solid, on_solid, tint] = match tone {
        Tone::Plain => [Ink, Line, Surface, Ink, Sunken],
        Tone::Quiet | Tone::Gone => [Soft, Line, Sunken, Soft, Sunken],
        Tone::Pending => [Soft, Line, None, Soft, None],
        Tone::Good => [GoodInk, GoodInk, GoodInk, OnBlue, PaleGood],
        Tone::Bad => [BadInk, Bad, Bad, OnBlue, PaleBad],
        Tone::Special => [Blue, Blue, Blue, OnBlue, PaleBlue],
        Tone::Doubt => [DoubtInk, DoubtLine, Doubt, OnBright, Lit],
        Tone::Seen => [Seen, Seen, Seen, OnBlue, PaleSeen],
    };

    Palette { text, line, solid, on_solid, tint }
}

/// Returns whether a tone has a hue rather than a shade of grey.
pub(crate) fn is_coloured(tone: Tone) -> bool {
    !matches!(tone, Tone::Plain | Tone::Quiet | Tone::Gone | Tone::Pending)
}
