//! Reviews the stored work in a lesson, for the ending of a path.

use std::rc::Rc;

use faultline_kit::Lab;
use faultline_kit::catalogue::Listed;

use super::{Assignment, Key, Store};
use crate::lesson::submission::{self, CardWork, LessonRef, Submission, restore};
use crate::lesson::{self, Lesson, displayed};

/// The summary of one lesson in a path's ending.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonReview {
    /// The lesson's catalogue entry.
    pub lesson: &'static Listed,
    /// The lesson's recap in the reader's language.
    pub recap: Vec<String>,
    /// The mistakes in the learner's stored work.
    pub mistakes: Mistakes,
    /// Index of the first card with a mistake.
    pub first_mistake: Option<usize>,
}

/// The reasons to repeat a lesson.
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
        let (mistakes, first_mistake) = Assignment::ALL
            .into_iter()
            .find_map(|assignment| Mistakes::stored(&about, &lesson, assignment, store))
            .unwrap_or_default();
        Some(LessonReview { lesson: listed, recap, mistakes, first_mistake })
    }

    /// Returns whether the stored work gives a reason to repeat the lesson.
    pub fn should_repeat(&self) -> bool {
        self.mistakes != Mistakes::default()
    }
}

impl Mistakes {
    /// Counts the mistakes in the stored work, and finds the card of the first. Returns `None` if no work counts in
    /// today's lesson.
    fn stored(
        about: &LessonRef,
        lesson: &Lesson,
        assignment: Assignment,
        store: &Store,
    ) -> Option<(Mistakes, Option<usize>)> {
        let place = Key::answers(&about.id, assignment);
        let latest = store.get(store.desk(), &place)?;

        let seed = Submission::from_saved(&latest).and_then(|it| it.about.seed);
        let lesson = seed.map_or_else(|| lesson.clone(), |seed| lesson.clone().with_seed(seed));
        let key = Rc::new(submission::Key::new(LessonRef { seed, ..about.clone() }, lesson));
        let work = restore(&key, Some(&latest), &store.versions(store.desk(), &place)).work;

        let mut mistakes = Mistakes::default();
        let mut first = None;
        for (&card, done) in &work {
            match done {
                CardWork::Answered(choice) => {
                    let is_wrong = key.choice(card, *choice).is_some_and(|(_, is_right)| !is_right);
                    mistakes.wrong_answers += usize::from(is_wrong);
                }
                CardWork::Tried(it) => mistakes.shown_solutions += usize::from(it.was_shown),
            }
            first = first.or((mistakes != Mistakes::default()).then_some(card));
        }
        (!work.is_empty()).then_some((mistakes, first))
    }
}
