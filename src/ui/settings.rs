//! User preferences for all labs: theme, motion, shortcuts and announcements.

use faultline_play::explain::announce::Level;
use faultline_play::share::embed::options::Motion;
use faultline_sim::tr;

use super::browser;

/// User preferences, saved in local storage if it is available.
#[derive(Clone, PartialEq)]
pub struct Settings {
    pub theme: Theme,
    /// Whether to animate.
    pub motion: Motion,
    /// Whether single-character shortcuts are enabled on the stage.
    pub character_keys_enabled: bool,
    /// Whether messages on the stage are labelled with their protocol names instead of plain descriptions.
    pub shows_protocol_names: bool,
    /// Verbosity of screen reader announcements.
    pub announcement_level: Level,
    /// Counts the changes of language, so that a page can translate its state again. It is not saved.
    pub language_changes: u32,
}

/// A set of colours and text sizes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// Follows the system preference.
    Auto,
    Light,
    Dark,
    Projector,
    Contrast,
}

impl Theme {
    pub const ALL: [Theme; 5] =
        [Theme::Auto, Theme::Light, Theme::Dark, Theme::Projector, Theme::Contrast];

    /// Returns the theme's id, as used in links and storage.
    pub fn id(self) -> &'static str {
        match self {
            Theme::Auto => "auto",
            Theme::Light => "light",
            Theme::Dark => "dark",
            Theme::Projector => "projector",
            Theme::Contrast => "contrast",
        }
    }

    pub fn label(self) -> &'static str {
        match self {
            Theme::Auto => tr!("Automatic"),
            Theme::Light => tr!("Light"),
            Theme::Dark => tr!("Dark"),
            Theme::Projector => tr!("Projector"),
            Theme::Contrast => tr!("High contrast"),
        }
    }

    /// Applies the theme to the page.
    pub fn apply(self) {
        let chosen = (self != Theme::Auto).then(|| self.id());
        browser::set_root_attribute("data-theme", chosen);
        browser::invalidate_scales();
    }

    pub fn from_id(id: &str) -> Option<Theme> {
        Theme::ALL.into_iter().find(|theme| theme.id() == id)
    }
}

impl Settings {
    pub fn defaults() -> Settings {
        Settings {
            theme: Theme::Auto,
            motion: Motion::Auto,
            character_keys_enabled: true,
            shows_protocol_names: false,
            announcement_level: Level::KeyEvents,
            language_changes: 0,
        }
    }

    pub fn load() -> Settings {
        Settings {
            theme: browser::storage_get("theme")
                .and_then(|id| Theme::from_id(&id))
                .unwrap_or(Theme::Auto),
            motion: browser::storage_get("motion").map_or(Motion::Auto, |word| parse_motion(&word)),
            character_keys_enabled: browser::storage_get("letters")
                .is_none_or(|stored| stored != "off"),
            shows_protocol_names: browser::storage_get("protocol-names")
                .is_some_and(|stored| stored == "on"),
            announcement_level: browser::storage_get("announce")
                .and_then(|id| Level::read(&id))
                .unwrap_or(Level::KeyEvents),
            language_changes: 0,
        }
    }

    pub fn save(&self) {
        browser::storage_set("theme", self.theme.id());
        browser::storage_set("motion", self.motion.word());
        browser::storage_set("letters", if self.character_keys_enabled { "on" } else { "off" });
        browser::storage_set(
            "protocol-names",
            if self.shows_protocol_names { "on" } else { "off" },
        );
        browser::storage_set("announce", self.announcement_level.id());
    }

    pub fn apply(&self) {
        self.theme.apply();
        let motion = (self.motion != Motion::Auto).then(|| self.motion.word());
        browser::set_root_attribute("data-motion", motion);
    }
}

/// Parses a motion preference. Unknown text gives `Motion::Auto`.
pub fn parse_motion(word: &str) -> Motion {
    let named = Motion::ALL.iter().find(|(_, known)| *known == word);
    named.map_or(Motion::Auto, |(motion, _)| *motion)
}
