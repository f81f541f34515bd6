//! Serde adapters (`#[serde(with = …)]`) that serialize a script or a setup as script text. The lab named in the text
//! must be loaded before deserializing.

pub mod script {
    use serde::{Deserialize, Deserializer, Serializer, de::Error};

    use crate::Script;

    pub fn serialize<S: Serializer>(script: &Script, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(script)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Script, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(D::Error::custom)
    }
}

pub mod setup {
    use faultline_kit::Setup;
    use serde::{Deserializer, Serializer};

    pub fn serialize<S: Serializer>(setup: &Setup, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(setup)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Setup, D::Error> {
        super::script::deserialize(deserializer).map(|script| script.setup)
    }
}
