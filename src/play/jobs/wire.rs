//! Serde adapters (`#[serde(with = …)]`) that serialize a script or a setup as script text. The lab named in the text
//! must be loaded before deserializing.

/// A script as its text, for `#[serde(with)]`.
pub mod script {
    use serde::{Deserialize, Deserializer, Serializer, de::Error};

    use crate::Script;

    /// Writes a script.
    pub fn serialize<S: Serializer>(script: &Script, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(script)
    }

    /// Reads a script.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Script, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(D::Error::custom)
    }
}

/// A setup as its text, for `#[serde(with)]`.
pub mod setup {
    use faultline_kit::Setup;
    use serde::{Deserializer, Serializer};

    /// Writes a setup.
    pub fn serialize<S: Serializer>(setup: &Setup, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(setup)
    }

    /// Reads a setup.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Setup, D::Error> {
        super::script::deserialize(deserializer).map(|script| script.setup)
    }
}
