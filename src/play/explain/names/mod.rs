//! What things are called in sentences.

pub mod labels;
pub mod placeholders;
pub mod words;
