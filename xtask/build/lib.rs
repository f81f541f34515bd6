//! Build steps shared by `cargo xtask`, the site builder and the browser tests. This crate does not depend on the
//! `faultline` library.

pub mod browsers;
pub mod chapters;
pub mod editor;
pub mod esbuild;
pub mod font;
pub mod generators;
mod highlight;
pub mod index;
pub mod languages;
mod manual;
mod markdown;
pub mod notices;
pub mod npm;
pub mod output;
pub mod page;
mod search_index;
mod seeded_bugs;
pub mod setup;
pub mod shell;
pub mod site_url;
pub mod sources;
