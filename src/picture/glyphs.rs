//! The icons of the stage. Each fits into a square from -12 to 12.

use faultline_sim::stage::{Emblem, Sign};

use crate::palette::Paint;

/// A single-colour icon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Glyph {
    /// One of the icons that labs can choose.
    Emblem(Emblem),
    /// A lightning bolt, for a fault.
    Bolt,
    /// A check mark, for success.
    Check,
    /// A cross, for failure.
    Cross,
    /// An exclamation mark, for an error.
    Alert,
    /// An eye, for a detection or a suspicion.
    Eye,
    /// A circular arrow, for another attempt.
    Retry,
    /// Two bars, for a paused node or a stuck thread.
    Pause,
    /// A question mark, for an unknown result.
    Question,
    /// A zigzag, for a cut.
    Crack,
    /// A drop of liquid, for requests that flow into a tank.
    Drop,
    /// A snail, for a slow node.
    Snail,
    /// A clock, for a node whose clock is skewed.
    Clock,
}

impl Glyph {
    /// Returns the glyph's SVG path and its stroke width. A width of zero means that the path is filled.
    pub(crate) fn path(self) -> (&'static str, f64) {
        match self {
            Glyph::Bolt => ("M2.5-11-8 2H-1L-2.5 11 8-2H1z", 0.0),
            Glyph::Check => ("M-7 .5-2 5.5 7-5", 3.4),
            Glyph::Cross => ("M-5.5-5.5 5.5 5.5M5.5-5.5-5.5 5.5", 3.4),
            Glyph::Alert => ("M0-7.5V2M0 7.4v.1", 3.4),
            Glyph::Eye => (
                "M-10 0C-7-4.4-4-6.2 0-6.2S7-4.4 10 0C7 4.4 4 6.2 0 6.2S-7 4.4-10 0zM0-.9a.9.9 0 1 0 .01 0",
                2.8,
            ),
            Glyph::Retry => ("M7.6.6A7.7 7.7 0 1 1 5.2-5.5L7.8-3M7.9-8v5.2H2.7", 3.0),
            Glyph::Pause => ("M-3.6-6V6M3.6-6V6", 3.2),
            Glyph::Question => ("M-4.6-4A4.6 4.6 0 1 1 1.8.2C.6.8 0 1.6 0 2.8M0 8v.1", 3.0),
            Glyph::Crack => ("M1-9-3.5-3.5 3.5 3-1 9", 3.0),
            Glyph::Drop => ("M0-11C4-5 7-2 7 2a7 7 0 0 1-14 0C-7-2-4-5 0-11z", 0.0),
            Glyph::Snail => ("M-3 8A7 7 0 1 1 4 1C4 5-3 5-3 1M-10 8H4a6 6 0 0 0 6-6V-6", 2.6),
            Glyph::Clock => ("M0-9.5a9.5 9.5 0 1 0 .01 0M0-5V0l4 2.5", 2.8),
            Glyph::Emblem(Emblem::Person) => (
                "M0-11.2a5.3 5.3 0 1 0 .01 0zM-9 10a9 8.5 0 0 1 18 0q0 1.5-1.5 1.5h-15Q-9 11.5-9 10z",
                0.0,
            ),
            Glyph::Emblem(Emblem::Crown) => ("M-9 7-11-4-5 .5 0-7 5 .5 11-4 9 7z", 0.0),
            Glyph::Emblem(Emblem::Mask) => (
                "M-12-5Q-6.5-8 0-4Q6.5-8 12-5Q13 6 5.5 6Q2.5 6 0 3Q-2.5 6-5.5 6Q-13 6-12-5zM-9-1.5Q-7 3.5-3 1Q-5-3-9-1.5z\
                 M9-1.5Q7 3.5 3 1Q5-3 9-1.5z",
                0.0,
            ),
            Glyph::Emblem(Emblem::Flag) => ("M-8-12h18L6.5-6 10 0H-6V12h-2z", 0.0),
            Glyph::Emblem(Emblem::City) => (
                "M-12 8V-7h1.8v1.8h1.5V-7h1.8v1.8h1.5V-7h1.7V-2h1.5v-1.5h1.5V-2h1.4v-1.5h1.5V-2h1.5V-7h1.7v1.8h1.5V-7\
                 h1.8v1.8h1.5V-7H12V8H2.8V5a2.8 2.8 0 0 0-5.6 0V8zM-8.6-1.5h1.5v3.2h-1.5zM7.1-1.5h1.5v3.2H7.1z",
                0.0,
            ),
            Glyph::Emblem(Emblem::Star) => {
                ("M0-11 3.3-3.9 11-3 5.3 2.3 6.8 10 0 6.2-6.8 10-5.3 2.3-11-3-3.3-3.9z", 0.0)
            }
            Glyph::Emblem(Emblem::Truck) => (
                "M-8 5h-3V-7H3V5H-3M3-3h5l3 4v4H9M-5.5 3.5a2.4 2.4 0 1 0 .01 0M6.5 3.5a2.4 2.4 0 1 0 .01 0",
                1.8,
            ),
            Glyph::Emblem(Emblem::Card) => (
                "M-9-7H9a2 2 0 0 1 2 2V5a2 2 0 0 1-2 2H-9a2 2 0 0 1-2-2V-5a2 2 0 0 1 2-2zM-11-2H11",
                1.8,
            ),
            Glyph::Emblem(Emblem::Headphones) => {
                ("M-9 3V-1a9 9 0 0 1 18 0V3M-10 2h3V9h-3zM7 2h3V9H7z", 2.2)
            }
        }
    }
}

/// Returns the glyph of a sign, the colour of its disc, and the colour of the glyph.
pub(crate) fn sign_style(sign: Sign) -> (Glyph, Paint, Paint) {
    match sign {
        Sign::Fault => (Glyph::Bolt, Paint::Bad, Paint::OnBlue),
        Sign::Wrong => (Glyph::Cross, Paint::Bad, Paint::OnBlue),
        Sign::Right => (Glyph::Check, Paint::GoodInk, Paint::OnBlue),
        Sign::Unknown => (Glyph::Question, Paint::Sunken, Paint::Soft),
        Sign::Liar => (Glyph::Emblem(Emblem::Mask), Paint::Bad, Paint::OnBlue),
        Sign::Alert => (Glyph::Alert, Paint::Doubt, Paint::OnBright),
        Sign::Seen => (Glyph::Eye, Paint::Seen, Paint::OnBlue),
        Sign::Retry => (Glyph::Retry, Paint::Doubt, Paint::OnBright),
        Sign::Paused => (Glyph::Pause, Paint::Bad, Paint::OnBlue),
        Sign::Cut => (Glyph::Crack, Paint::Bad, Paint::OnBlue),
    }
}
