//! The words of headlines, and the conditions under which they are true.
//!
//! A lab's code reports a [`Claim`]: an id with arguments. The lab's `headlines.txt` has an [`Entry`] for that id.
//! `docs/stage.md` describes the format.

mod condition;
mod facts;
mod file;
mod obstacle;
mod sentence;

use faultline_sim::stage::Headline;
use faultline_sim::{Claim, Scene};

use crate::Run;

pub use facts::Facts;
pub use file::{Entry, Harm, HeadlineFile};
#[doc(hidden)]
pub use obstacle::Obstacle;
pub use sentence::Sentence;

/// Adds the run's claims to its scene as plain sentences, for callers that have only the scene.
pub(crate) fn add_sayings(run: &dyn Run, scene: &mut Scene) {
    let file = HeadlineFile::cached(run.headlines());
    let facts = Facts::new(Some(run), scene);
    let saying = |claim: &Claim| {
        let entry = file.entry(claim.id).filter(|entry| entry.may_be_shown(claim, &facts))?;
        Some(Headline::new(entry.priority, entry.say(claim).text, entry.more(claim)))
    };
    let sayings: Vec<Headline> = run.claims().iter().filter_map(saying).collect();
    scene.stage.sayings.extend(sayings);
}
