//! The player's behaviour, without a browser.

mod player;
mod random_messages;
