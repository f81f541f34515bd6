//! When a path ends, and where to go next.

use faultline_kit::catalogue::Listed;

use super::{Item, PATHS, Path, Record, challenges_of};

/// Maximum number of paths that an ending suggests.
const SUGGESTED_PATHS_MAX: usize = 2;
/// Maximum number of challenges that an ending suggests.
const SUGGESTED_CHALLENGES_MAX: usize = 3;

impl Path {
    /// Returns whether the learner has finished every step.
    pub fn is_finished(&self, record: &Record) -> bool {
        let steps = self.steps();
        !steps.is_empty() && steps.into_iter().all(|it| record.is_finished(it))
    }

    /// Returns whether *Next* leads from an item to the ending. On a finished path, it does so instead of leading to
    /// another lab, so the steps can be finished in any order, and a repeated lesson leads back to the ending.
    pub fn ends_after(&self, item: Item, record: &Record) -> bool {
        let stays_in_lab = self.after(item).next().is_some_and(|next| next.lab() == item.lab());
        !stays_in_lab && self.items().contains(&item) && self.is_finished(record)
    }

    /// Returns the required lessons, in order.
    pub fn lessons(&self) -> Vec<&'static Listed> {
        let lesson = |step| if let Item::Task(task) = step { Some(task) } else { None };
        self.steps().into_iter().filter_map(lesson).collect()
    }

    /// Returns the first unfinished paths that follow this one on the front page, continuing from the start.
    pub fn suggested_paths(&self, record: &Record) -> Vec<&'static Path> {
        let mut paths: Vec<&Path> = PATHS.iter().collect();
        paths.rotate_left(PATHS.iter().position(|it| it == self).unwrap_or(0));

        paths.retain(|it| *it != self && !it.remaining(record).is_empty());
        paths.truncate(SUGGESTED_PATHS_MAX);
        paths
    }

    /// Returns the first unsolved challenge of each of the first labs that have one.
    pub fn suggested_challenges(&self, record: &Record) -> Vec<Item> {
        let unsolved = self.labs().into_iter().filter_map(|lab| {
            challenges_of(lab.id).map(Item::Task).find(|it| !record.is_finished(*it))
        });
        unsolved.take(SUGGESTED_CHALLENGES_MAX).collect()
    }
}
