//! Rules about the source and the manual.

mod layers;
mod manual;
pub mod tidy;
