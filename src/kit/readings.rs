//! Lists a lab's readings, and finds them by name.

use faultline_sim::reading::COMMON;
use faultline_sim::{Reading, ReadingKind};

use crate::Lab;
use crate::condition::FACTS;

impl Lab {
    /// Returns the lab's own readings, and then the common ones whose names it does not use itself.
    pub fn all_readings(&self) -> impl Iterator<Item = &'static Reading> + Clone + use<> {
        let own = self.readings;
        let is_hidden = move |common: &Reading| {
            own.iter()
                .any(|it| it.name == common.name && it.parameters.len() == common.parameters.len())
        };
        own.iter().chain(COMMON.iter().chain(FACTS).filter(move |it| !is_hidden(it)))
    }

    /// Returns the reading with this name and without arguments, if any.
    pub fn reading(&self, name: &str) -> Option<&'static Reading> {
        let mut all = self.readings.iter().chain(COMMON).chain(FACTS);
        all.find(|it| it.name == name && it.parameters.is_empty())
    }

    /// Returns the lab's goals.
    pub fn goals(&self) -> impl Iterator<Item = &'static Reading> + Clone + use<> {
        self.readings.iter().filter(|it| it.kind == ReadingKind::Goal)
    }

    /// Returns the goal with this name, if any.
    pub fn goal(&self, name: &str) -> Option<&'static Reading> {
        self.goals().find(|it| it.name == name)
    }

    /// Returns the lab's own selectors.
    pub fn selectors(&self) -> impl Iterator<Item = &'static Reading> + Clone + use<> {
        self.readings.iter().filter(|it| it.kind == ReadingKind::Selector)
    }

    /// Returns the lab's own selectors, and `down`.
    pub fn all_selectors(&self) -> impl Iterator<Item = &'static Reading> + Clone + use<> {
        let has_down = self.selectors().any(|it| it.name == "down");
        self.selectors()
            .chain(COMMON.iter().filter(move |it| it.kind == ReadingKind::Selector && !has_down))
    }

    /// Returns the selector with this name, if any.
    pub fn selector(&self, name: &str) -> Option<&'static Reading> {
        self.reading(name).filter(|it| it.kind == ReadingKind::Selector)
    }
}
