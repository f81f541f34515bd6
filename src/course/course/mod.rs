//! The structure of the course: its sections in order, their labs, and each lab's lessons and challenges.

mod ending;
mod item;
mod notes;
mod passages;
mod paths;
mod plan;
mod progress;
mod record;
mod schedule;
mod search;
mod text;

use faultline_kit::Listing;
use faultline_kit::catalogue::{self, Listed};

pub use item::{CourseChapter, Item};
pub use notes::{Chapter, HEADINGS, notes_of};
pub use passages::{Passage, Passages};
pub use paths::{Group, PATHS, Path};
pub use plan::{allowed_week_counts, weeks};
pub use progress::{Place, Progress};
pub use record::Record;
pub use schedule::{Week, schedule};
pub use search::{Matches, QUERY_LENGTH_MAX, search};
pub use text::{Heading, TEXT};

/// Returns the labs grouped by section, in course order.
pub fn sections() -> impl Iterator<Item = &'static [Listing]> {
    catalogue::listing().chunk_by(|lab, next| lab.section == next.section)
}

/// Returns the lessons of the lab with this id.
pub fn lessons_of(lab: &str) -> impl Iterator<Item = &'static Listed> {
    catalogue::lessons().iter().filter(move |task| task.lab == lab)
}

/// Returns the challenges about a lab's topic: first the lab's own, then the programming assignments from other labs.
pub fn challenges_of(lab: &str) -> impl Iterator<Item = &'static Listed> {
    let about = move |is_own: bool| {
        catalogue::challenges()
            .iter()
            .filter(move |it| it.topic == lab && (it.lab == lab) == is_own)
    };
    about(true).chain(about(false))
}

/// Returns the lessons and challenges of `labs`, in course order.
pub fn tasks_of(labs: &[Listing]) -> impl Iterator<Item = &'static Listed> {
    labs.iter().flat_map(|lab| lessons_of(lab.id).chain(challenges_of(lab.id)))
}

/// Returns all lessons and challenges, in course order.
pub fn tasks() -> impl Iterator<Item = &'static Listed> {
    tasks_of(catalogue::listing())
}

/// Returns all tasks for which the learner's progress is tracked: the course's tasks, followed by the outages.
pub fn tracked_tasks() -> impl Iterator<Item = &'static Listed> {
    tasks().chain(catalogue::outages().into_iter().map(|outage| &outage.exercise))
}
