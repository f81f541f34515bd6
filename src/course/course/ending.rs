//! The ending of a path: what was learned, what to repeat, and where to go next.

use std::rc::Rc;

use faultline_kit::Lab;
use faultline_kit::catalogue::Listed;

use super::{Item, PATHS, Path, Record, challenges_of};
use crate::lesson::submission::{self, CardWork, LessonRef, Submission, restore};
use crate::lesson::{self, Lesson, displayed};
use crate::store::{Assignment, Key, Store};

/// Maximum number of paths that an ending suggests.
const SUGGESTED_PATHS_MAX: usize = 2;
/// Maximum number of challenges that an ending suggests.
const SUGGESTED_CHALLENGES_MAX: usize = 3;

/// What the ending of a path says about one of its lessons.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq)]
pub struct LessonReview {
    /// The lesson's catalogue entry.
    pub lesson: &'static Listed,
    /// The lesson's recap in the reader's language.
    pub recap: Vec<String>,
    /// The mistakes in the learner's stored work.
    pub mistakes: Mistakes,
}

/// The reasons to repeat a lesson.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mistakes {
    /// Number of questions whose first answer was wrong.
    pub wrong_answers: usize,
    /// Number of tasks whose solution was shown, and which the learner has not solved since.
    pub shown_solutions: usize,
}

impl LessonReview {
    /// Reviews the current learner's work in a built-in lesson, which replays each answered question. Returns `None` if
    /// `labs` lacks the lesson's lab.
    pub fn new(listed: &'static Listed, labs: &[&'static Lab], store: &Store) -> Option<Self> {
        let text = lesson::text_of(listed.id)?;
        let lesson = lesson::read(text, labs).ok()?;

        let lab = lesson.cards.last()?.script.setup.lab();
        let recap = lesson.recap.iter().map(|line| displayed(lab, line)).collect();

        let about = LessonRef::new(Some(listed.id), text);
        let mistakes = Assignment::ALL
            .into_iter()
            .find_map(|assignment| Mistakes::stored(&about, &lesson, assignment, store));
        Some(LessonReview { lesson: listed, recap, mistakes: mistakes.unwrap_or_default() })
    }

    /// Returns whether the stored work gives a reason to repeat the lesson.
    pub fn should_repeat(&self) -> bool {
        self.mistakes != Mistakes::default()
    }
}

impl Mistakes {
    /// Counts the mistakes in the stored work. Returns `None` if no work counts in today's lesson.
    fn stored(
        about: &LessonRef,
        lesson: &Lesson,
        assignment: Assignment,
        store: &Store,
    ) -> Option<Mistakes> {
        let place = Key::answers(&about.id, assignment);
        let latest = store.get(store.desk(), &place)?;

        let seed = Submission::from_saved(&latest).and_then(|it| it.about.seed);
        let lesson = seed.map_or_else(|| lesson.clone(), |seed| lesson.clone().with_seed(seed));
        let key = Rc::new(submission::Key::new(LessonRef { seed, ..about.clone() }, lesson));
        let work = restore(&key, Some(&latest), &store.versions(store.desk(), &place)).work;

        let mut mistakes = Mistakes::default();
        for (&card, done) in &work {
            match done {
                CardWork::Answered(choice) => {
                    let is_wrong = key.choice(card, *choice).is_some_and(|(_, is_right)| !is_right);
                    mistakes.wrong_answers += usize::from(is_wrong);
                }
                CardWork::Tried(it) => mistakes.shown_solutions += usize::from(it.was_shown),
            }
        }
        (!work.is_empty()).then_some(mistakes)
    }
}

#[doc(hidden)]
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
