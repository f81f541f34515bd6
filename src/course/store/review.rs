//! Reviews the stored work in a lesson, for the ending of a path.

use std::rc::Rc;

use faultline_kit::Lab;
use faultline_kit::catalogue::Listed;

use super::{Assignment, Store, StoreKey};
use crate::course::Place;
use crate::lesson::submission::{self, CardWork, LessonRef, Submission, Work, restore};
use crate::lesson::{self, Lesson, Prompt, displayed};

/// The summary of one lesson in a path's ending.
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
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mistakes {
    /// Number of questions whose first answer was wrong.
    pub wrong_answers: usize,
    /// Number of tasks whose solution was shown, and which the learner has not solved since.
    pub shown_solutions: usize,
    /// Number of tasks that the learner has left behind unsolved.
    pub skipped_tasks: usize,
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
            .find_map(|assignment| Mistakes::stored(&about, &lesson, assignment, store))
            .unwrap_or_default();
        Some(LessonReview { lesson: listed, recap, mistakes })
    }

    /// Returns whether the stored work gives a reason to repeat the lesson.
    pub fn should_repeat(&self) -> bool {
        self.mistakes != Mistakes::default()
    }
}

impl Mistakes {
    /// Returns the indexes of the cards on which the work has a mistake.
    pub fn cards(key: &submission::LessonKey, work: &Work, is_finished: bool) -> Vec<usize> {
        let all = Mistakes::of_each_card(key, work, is_finished).enumerate();
        all.filter(|(_, it)| *it != Mistakes::default()).map(|(card, _)| card).collect()
    }

    fn of_each_card(
        key: &submission::LessonKey,
        work: &Work,
        is_finished: bool,
    ) -> impl Iterator<Item = Mistakes> {
        key.lesson.cards.iter().enumerate().map(move |(index, card)| {
            let is_left_behind = is_finished || work.range(index + 1..).next().is_some();
            let mut found = Mistakes::default();
            match (work.get(&index), &card.prompt) {
                (Some(CardWork::Answered(choice)), _) => {
                    let is_wrong =
                        key.choice(index, *choice).is_some_and(|(_, is_right)| !is_right);
                    found.wrong_answers = is_wrong.into();
                }
                (Some(CardWork::Tried(it)), _) if it.was_shown => found.shown_solutions = 1,
                (Some(CardWork::Tried(it)), _) if it.was_reached => {}
                (_, Prompt::Try(_)) => found.skipped_tasks = is_left_behind.into(),
                (_, Prompt::Ask(_) | Prompt::Read) => {}
            }
            found
        })
    }

    /// Counts the mistakes in the stored work. Returns `None` if no work counts in today's lesson.
    fn stored(
        about: &LessonRef,
        lesson: &Lesson,
        assignment: Assignment,
        store: &Store,
    ) -> Option<Mistakes> {
        let place = StoreKey::answers(&about.id, assignment);
        let latest = store.get(store.desk(), &place)?;

        let seed = Submission::from_saved(&latest).and_then(|it| it.about.seed);
        let lesson = seed.map_or_else(|| lesson.clone(), |seed| lesson.clone().with_seed(seed));
        let key = Rc::new(submission::LessonKey::new(LessonRef { seed, ..about.clone() }, lesson));
        let work = restore(&key, Some(&latest), &store.versions(store.desk(), &place)).work;

        let position = store.get(store.desk(), &place.position_of_answers());
        let is_finished = position.is_some_and(|it| Place::of_position(&it).is_done)
            || store.get(store.desk(), &StoreKey::done(&about.id)).is_some();

        let mut total = Mistakes::default();
        for found in Mistakes::of_each_card(&key, &work, is_finished) {
            total.wrong_answers += found.wrong_answers;
            total.shown_solutions += found.shown_solutions;
            total.skipped_tasks += found.skipped_tasks;
        }
        (!work.is_empty()).then_some(total)
    }
}
