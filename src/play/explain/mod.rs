//! Everything that puts a run into words.
//!
//! | text | module |
//! |---|---|
//! | the sentence above the picture, and the suggested actions | [`headline`] |
//! | the stops of *Step*, and their sentences | [`walk`] |
//! | one sentence for each event, in the log and in *Why* | [`narrate`] |
//! | actions and changed settings, as sentences | [`actions`] |
//! | what a screen reader says, and when | [`announce`] |
//! | each fault's way from its injection to the recovery | [`faults`] |
//! | the button that caused some inputs | [`press`] |
//! | the names of actions, messages, nodes and times | [`names`] |
//! | the list of texts for translators | [`messages`] |

pub mod actions;
pub mod announce;
pub mod faults;
pub mod headline;
pub mod messages;
pub mod names;
pub mod narrate;
pub mod press;
pub mod walk;
