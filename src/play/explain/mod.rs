//! Everything that puts a run into words.
//!
//! | text | module |
//! |---|---|
//! | the sentence above the picture, and the suggested actions | [`headline`] |
//! | the walk: the stops of *Step*, and their sentences | `moments` |
//! | the presses, stops and figures of a lab's story | `story` |
//! | one sentence for each event, in the log and in *Why* | [`narrate`] |
//! | actions and changed settings, as sentences | `actions` |
//! | what a screen reader says, and when | [`announce`] |
//! | the steps from fault to recovery in the current incident | [`chain`] |
//! | the stages of each fault | `faults`, [`strip`] |
//! | the button that caused some inputs | [`press`] |
//! | the names of actions, messages and settings | [`labels`] |
//! | descriptions of nodes, links and times | [`words`] |
//! | `{leader}` in an author's text | [`placeholders`] |
//! | definitions of terms | [`glossary`] |
//! | the list of texts for translators | [`messages`] |

pub mod actions;
pub mod announce;
pub mod chain;
pub mod faults;
pub mod glossary;
pub mod headline;
pub mod labels;
pub mod messages;
pub mod moments;
pub mod narrate;
pub mod placeholders;
pub mod press;
pub mod story;
pub mod strip;
pub mod words;
