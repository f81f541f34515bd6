//! What a person chose for all labs: colours, motion, keys, what is announced.

use faultline_play::announce::Level;
use faultline_play::embed::options::Motion;

use super::browser;

/// What a person chose for all labs. Kept if the browser lets us.
#[derive(Clone, PartialEq)]
pub struct Settings {
    pub theme: Theme,
    /// Whether things move.
    pub motion: Motion,
    /// Whether single letters are keys while the stage has the focus.
    pub letters: bool,
    /// Whether messages on the stage carry their names in the protocol instead of plain words.
    pub protocol_names: bool,
    /// How much is said aloud.
    pub announce: Level,
}

/// Colours and sizes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// As the computer prefers.
    Auto,
    Light,
    Dark,
    Projector,
    Contrast,
}

impl Theme {
    pub const ALL: [Theme; 5] =
        [Theme::Auto, Theme::Light, Theme::Dark, Theme::Projector, Theme::Contrast];

    /// Its name in links and storage.
    pub fn id(self) -> &'static str {
        match self {
            Theme::Auto => "auto",
            Theme::Light => "light",
            Theme::Dark => "dark",
            Theme::Projector => "projector",
            Theme::Contrast => "contrast",
        }
    }

    pub fn word(self) -> &'static str {
        match self {
            Theme::Auto => "Automatic",
            Theme::Light => "Light",
            Theme::Dark => "Dark",
            Theme::Projector => "Projector",
            Theme::Contrast => "High contrast",
        }
    }

    /// From now on the page looks like this.
    pub fn show(self) {
        let chosen = (self != Theme::Auto).then(|| self.id());
        browser::set_root("data-theme", chosen);
        browser::measure_again();
    }

    pub fn read(id: &str) -> Option<Theme> {
        Theme::ALL.into_iter().find(|theme| theme.id() == id)
    }
}

impl Settings {
    pub fn usual() -> Settings {
        let (theme, motion) = (Theme::Auto, Motion::Auto);
        Settings { theme, motion, letters: true, protocol_names: false, announce: Level::KeyEvents }
    }

    pub fn kept() -> Settings {
        Settings {
            theme: browser::kept("theme").and_then(|id| Theme::read(&id)).unwrap_or(Theme::Auto),
            motion: browser::kept("motion").map_or(Motion::Auto, |word| read_motion(&word)),
            letters: browser::kept("letters").is_none_or(|kept| kept != "off"),
            protocol_names: browser::kept("protocol-names").is_some_and(|kept| kept == "on"),
            announce: browser::kept("announce")
                .and_then(|id| Level::read(&id))
                .unwrap_or(Level::KeyEvents),
        }
    }

    pub fn keep(&self) {
        browser::keep("theme", self.theme.id());
        browser::keep("motion", self.motion.word());
        browser::keep("letters", if self.letters { "on" } else { "off" });
        browser::keep("protocol-names", if self.protocol_names { "on" } else { "off" });
        browser::keep("announce", self.announce.id());
    }

    pub fn show(&self) {
        self.theme.show();
        let motion = (self.motion != Motion::Auto).then(|| self.motion.word());
        browser::set_root("data-motion", motion);
    }
}

/// The choice of this name; as the computer prefers, if there is none.
pub fn read_motion(word: &str) -> Motion {
    let named = Motion::ALL.iter().find(|(_, known)| *known == word);
    named.map_or(Motion::Auto, |(motion, _)| *motion)
}

/// Under this name it is kept how far somebody has come in a lesson: the step, or [`DONE`].
pub fn lesson_place(id: &str) -> String {
    format!("lesson-{id}")
}

/// What is kept of a lesson that was done to its end.
pub const DONE: &str = "done";
