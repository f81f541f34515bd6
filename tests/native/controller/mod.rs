//! The player's behaviour, without a browser.

mod comparison;
mod editing;
mod frames;
mod gestures;
mod headlines;
mod lessons;
mod linked_moments;
mod links;
mod markers;
mod playback;
pub mod player;
mod random_messages;
mod reopening;
mod settings;
mod story;
mod talks;
mod tasks;
mod verbs;
mod what_if;
