//! Teaching material built on the sessions and scripts of [`faultline_play`].
//!
//! | module | contents |
//! |---|---|
//! | [`lesson`] | lessons and challenges: their parser, checker and player, and [`lesson::submission`] |
//! | [`outage`] | on-call exercises |
//! | [`practice`] | the generated rounds of *Be the node* |
//! | [`course`] | the order of the labs, the plan of a term and a learner's progress |
//! | [`glossary`] | definitions of terms |
//! | [`store`] | a learner's stored work, shared by tabs and kept apart by name |
//! | [`messages`] | the texts of lessons and outages, for translators |
//! | [`package`] | packages for learning management systems |
//! | [`block`], [`figure`], [`prose`] | the code blocks of course pages, their figures and the text that refers to them |
//!
//! A lesson can wrap an outage, so `lesson` depends on `outage` and never the reverse.

pub mod block;
mod bullet;
pub mod course;
pub mod figure;
pub mod glossary;
mod hint;
pub mod lesson;
mod library;
pub mod messages;
pub mod outage;
pub mod package;
pub mod practice;
pub mod prose;
mod shuffle;
pub mod store;
