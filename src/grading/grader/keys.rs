//! Chooses the text by which a submission is replayed.
//!
//! A key comes from a built-in task, or from a lesson that the teacher has named, and never from a submitted file.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use faultline_kit::Lab;
use serde::{Deserialize, Serialize};

use faultline_course::lesson::submission::revision::{
    choice_texts, has_same_goals, has_same_runs, with_revised_choices,
};
use faultline_course::lesson::submission::{
    CardWork, LessonKey, LessonRef, Submission, Work, slug,
};
use faultline_course::lesson::{Release, earlier_texts, listed, outline, read, text_of};
use faultline_course::practice;

pub(super) const HOW_TO_NAME_A_LESSON: &str =
    "name it with --lesson, or under “Your own lesson” on the page";

const OTHER_ROUND_NOTE: &str =
    "its round has another checksum: it was changed, or made with another version of Faultline";
pub(super) const UNKNOWN_VERSION_NOTE: &str = "it was made with another version of your lesson: name the file of that version too, before the latest one";
const UNFIT_NOTE: &str = "it was made with another version of this lesson, whose runs or choices differ from those in your latest file, so these points come from the earlier key";

/// A lesson that the teacher has named.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct NamedLesson {
    about: LessonRef,
    pub text: String,
}

impl NamedLesson {
    pub fn new(text: &str) -> NamedLesson {
        NamedLesson { about: LessonRef::new(None, text), text: text.into() }
    }

    /// Returns whether this is a text of the task that a submission names.
    pub(crate) fn is_for(&self, submitted: &LessonRef) -> bool {
        self.about.sum == submitted.sum || task_name(&self.about) == task_name(submitted)
    }
}

/// Returns what all texts of a task share. A teacher's copy of a built-in task has its title, but not its id.
fn task_name(about: &LessonRef) -> String {
    listed(&about.id).map_or_else(|| about.id.clone(), |it| slug(it.title))
}

/// Returns the ids of the labs that may be needed to replay a submission.
pub(super) fn required_labs(about: &LessonRef, lessons: &[NamedLesson]) -> Vec<&'static str> {
    let round = practice::line_of(&about.id);
    let texts = lessons.iter().filter(|it| it.is_for(about)).map(|it| &it.text).chain(&round);
    // The text of a built-in lesson is loaded with its lab.
    let built_in = listed(&about.id).map(|listed| listed.lab);
    texts.flat_map(|text| outline(text).labs).chain(built_in).collect()
}

/// How the text of a key relates to the text that the student had.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Basis {
    /// Both are this round of *Be the node*.
    Round,
    /// Both are this built-in text. An archived one has the last release that had it.
    BuiltIn { last_release: Option<Release> },
    /// The key is the teacher's latest lesson, and has the checksum of the student's text.
    Named,
    /// The key is the teacher's latest lesson, a correction of the student's text. The flag says whether that is known.
    Corrected { is_known: bool },
    /// The key is the student's text, which must not give a grade.
    Refused,
}

/// A submission's work, and the key for its replay.
pub(super) struct Marking {
    pub key: Rc<LessonKey>,
    pub basis: Basis,
    /// The key of the student's own text, if that is known.
    pub own_key: Option<Rc<LessonKey>>,
    /// The work as it was submitted.
    pub work: Work,
    /// The work with each answer moved to the same choice in the key.
    pub fitted: Work,
    /// The title of the task.
    pub title: String,
    /// Why the basis is [`Basis::Refused`].
    pub refusal: Option<String>,
}

/// The teacher's lessons, and the keys that have been computed so far.
#[derive(Default)]
pub(super) struct Keys {
    /// In the order in which they were named.
    pub lessons: Vec<NamedLesson>,
    /// By text and seed.
    cache: BTreeMap<(String, Option<u64>), Rc<LessonKey>>,
}

impl Keys {
    pub(crate) fn lessons_for(
        &self,
        about: &LessonRef,
    ) -> impl DoubleEndedIterator<Item = &NamedLesson> {
        self.lessons.iter().filter(|it| it.is_for(about))
    }

    /// Drops the keys for seeds that come from names. Each serves only one student.
    pub(crate) fn forget_personal_keys(&mut self) {
        self.cache.retain(|(_, seed), _| seed.is_none());
    }

    /// Returns the title of the task that a submission names, if there is such a task.
    pub fn title(&self, about: &LessonRef) -> Option<String> {
        let named = self.lessons_for(about).next_back().map(|it| outline(&it.text).title);
        named.or_else(|| Some(listed(&about.id)?.title.into()))
    }

    /// Chooses the key for a submission: the teacher's latest lesson if the work fits it, or else the student's text.
    pub fn choose(
        &mut self,
        submission: &Submission,
        labs: &[&'static Lab],
    ) -> Result<Marking, String> {
        let about = &submission.about;
        let unchanged = |key: Rc<LessonKey>, basis: Basis| {
            let work = submission.work(&key.lesson)?;
            Ok::<_, String>(Marking {
                title: key.lesson.title.clone(),
                own_key: Some(key.clone()),
                fitted: work.clone(),
                refusal: None,
                key,
                basis,
                work,
            })
        };

        if let Some(line) = practice::line_of(&about.id) {
            let key = self.load(&line, about, labs)?;
            if key.about.sum != about.sum {
                return Err(OTHER_ROUND_NOTE.into());
            }
            return unchanged(key, Basis::Round);
        }

        let built_in = built_in_text(about);
        let Some(latest) = self.lessons_for(about).next_back().cloned() else {
            let text = built_in.ok_or_else(|| missing_lesson_note(about))?;
            let key = self.load(text, about, labs)?;
            let last_release = outline(text).releases.into_iter().max();
            let marking = unchanged(key, Basis::BuiltIn { last_release })?;

            return Ok(match submission.release().filter(|it| it.is_known() && !had_text(*it, &about.id, text)) {
                Some(release) => marking.refused(format!(
                    "it names a text of this task that Faultline {release} never had; if that text is your own lesson, {HOW_TO_NAME_A_LESSON}"
                )),
                None => marking,
            });
        };

        let key = self.load(&latest.text, &LessonRef { seed: about.seed, ..latest.about }, labs)?;
        if key.about.sum == about.sum {
            return unchanged(key, Basis::Named);
        }

        let named = self.lessons_for(about).rfind(|it| it.about.sum == about.sum);
        let own_text = named.map(|it| it.text.clone()).or(built_in.map(String::from));
        let own_key = own_text.map(|text| self.load(&text, about, labs)).transpose()?;
        if let Some(marking) = corrected(submission, &key, own_key.clone()) {
            return Ok(marking);
        }

        let own = unchanged(own_key.ok_or(UNKNOWN_VERSION_NOTE)?, Basis::Refused)?;
        Ok(Marking { title: key.lesson.title.clone(), ..own.refused(UNFIT_NOTE.into()) })
    }

    fn load(
        &mut self,
        text: &str,
        about: &LessonRef,
        labs: &[&'static Lab],
    ) -> Result<Rc<LessonKey>, String> {
        let name = (text.to_string(), about.seed);
        if let Some(key) = self.cache.get(&name) {
            return Ok(key.clone());
        }

        let lesson = read(text, labs).map_err(|why| format!("the lesson `{}`: {why}", about.id))?;
        let lesson = about.seed.into_iter().fold(lesson, |lesson, seed| lesson.with_seed(seed));
        let key = Rc::new(LessonKey::new(about.clone(), lesson));
        self.cache.insert(name, key.clone());
        Ok(key)
    }
}

impl Marking {
    /// Returns the cards of the attempts whose goals the teacher has corrected. If the student's text is unknown, that
    /// may be any attempt that succeeded.
    pub fn cards_with_corrected_goals(&self) -> BTreeSet<usize> {
        let is_corrected = |(card, done): &(&usize, &CardWork)| match (done, &self.own_key) {
            (CardWork::Tried(_), Some(own)) => {
                !has_same_goals(&own.lesson.cards[**card], &self.key.lesson.cards[**card])
            }
            (CardWork::Tried(tried), None) => tried.was_reached,
            (CardWork::Answered(_), _) => false,
        };
        self.work.iter().filter(is_corrected).map(|(card, _)| *card).collect()
    }

    fn refused(self, why: String) -> Marking {
        Marking { basis: Basis::Refused, refusal: Some(why), ..self }
    }
}

/// Fits a submission to a correction of the student's text. Returns `None` if that has other runs or choices.
fn corrected(
    submission: &Submission,
    key: &Rc<LessonKey>,
    own_key: Option<Rc<LessonKey>>,
) -> Option<Marking> {
    let work = submission.work(&key.lesson).ok()?;
    let texts = match &own_key {
        Some(own) if has_same_runs(&own.lesson, &key.lesson) => choice_texts(&work, own)?,
        Some(_) => return None,
        None => submission.choice_texts.clone(),
    };

    Some(Marking {
        fitted: with_revised_choices(submission, &work, &texts, key, own_key.as_deref())?,
        basis: Basis::Corrected { is_known: own_key.is_some() },
        title: key.lesson.title.clone(),
        key: key.clone(),
        refusal: None,
        own_key,
        work,
    })
}

/// Returns the current or archived text of a built-in task that has the checksum in `about`.
fn built_in_text(about: &LessonRef) -> Option<&'static str> {
    let current = text_of(&about.id).filter(|it| LessonRef::new(None, it).sum == about.sum);
    current.or_else(|| about.earlier_text())
}

/// Returns whether a release can have had this text of a built-in task.
fn had_text(release: Release, id: &str, text: &str) -> bool {
    let stated = outline(text).releases;
    if stated.is_empty() {
        earlier_texts(id).all(|other| outline(other).releases.iter().all(|it| *it < release))
    } else {
        stated.contains(&release)
    }
}

fn missing_lesson_note(about: &LessonRef) -> String {
    let id = &about.id;
    match listed(id) {
        Some(_) => format!(
            "it was made with another version of this lesson; if you have a lesson of your own that is also called `{id}`, {HOW_TO_NAME_A_LESSON}"
        ),
        None => format!("its lesson, `{id}`, is not built into Faultline: {HOW_TO_NAME_A_LESSON}"),
    }
}
