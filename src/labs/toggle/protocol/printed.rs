//! A line-by-line port of the course's feature toggle manager.
//!
//! The original defines neither `FeatureUnavailableError` nor the functions that it registers, so this port supplies
//! both the exception and the functions. A fallback is a Python callable, which is falsy if it has a length of 0.

use std::collections::BTreeMap;

/// The course's `FeatureToggleManager` class.
#[derive(Clone, Debug, Default)]
pub struct PrintedManager {
    pub toggles: BTreeMap<String, bool>,
    pub fallback_behaviors: BTreeMap<&'static str, Fallback>,
}

/// A fallback. Only the properties that affect the Python condition `if fallback:` are modelled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fallback {
    /// A function, which is always truthy.
    Function,
    /// A cache with a `__len__`, which is truthy only if it is not empty.
    Cache(u32),
}

impl PrintedManager {
    pub fn register_feature(&mut self, feature_name: &'static str, fallback: Fallback) {
        self.toggles.insert(feature_name.to_string(), true);
        self.fallback_behaviors.insert(feature_name, fallback);
    }

    pub fn disable_feature(&mut self, feature_name: &str) {
        self.toggles.insert(feature_name.to_string(), false);
    }

    pub fn is_enabled(&self, feature_name: &str) -> bool {
        self.toggles.get(feature_name).copied().unwrap_or(false)
    }

    /// Returns whether the feature has a usable fallback, using the same check as the last lines of the course's
    /// `execute_with_fallback`. Returns false where the original raises `FeatureUnavailableError`.
    pub fn has_fallback(&self, feature_name: &str) -> bool {
        match self.fallback_behaviors.get(feature_name) {
            None | Some(Fallback::Cache(0)) => false,
            Some(Fallback::Function | Fallback::Cache(_)) => true,
        }
    }
}
