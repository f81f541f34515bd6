//! Unfinished submissions in a learner's store: merging two copies, and opening them with a task that may have changed.

use std::rc::Rc;

use super::replay::accepts;
use super::text::{NO_NAME, VERSION, WorkEntry, format_header};
use super::work::{Standing, is_settled};
use super::{CardWork, LessonKey, Replay, Submission, Work, find_in_plain};
use crate::lesson::{self, Criterion, Lesson, LessonQuestion, Offers, Prompt};

/// The entries about one question or task. There is at least one.
#[derive(Clone, Copy)]
pub(super) struct CardEntries<'a>(pub &'a [WorkEntry]);

impl<'a> CardEntries<'a> {
    fn is_same_card(self, other: CardEntries) -> bool {
        match (&self.0[0], &other.0[0]) {
            (
                WorkEntry::Answer { question: one, .. },
                WorkEntry::Answer { question: other, .. },
            )
            | (WorkEntry::Task { number: one, .. }, WorkEntry::Task { number: other, .. }) => {
                one == other
            }
            _ => false,
        }
    }

    /// Returns the learner's answer or actions. Merely watching a run changes only its end.
    fn actions(self) -> impl Iterator<Item = &'a WorkEntry> {
        self.0.iter().filter(|it| !matches!(it, WorkEntry::Until(_)))
    }

    fn standing(self) -> Standing<'a> {
        let WorkEntry::Task { was_reached, was_shown, points, .. } = self.0[0] else {
            return Standing::Answer;
        };
        let program = match self.0.get(1) {
            Some(WorkEntry::Program(packed)) => Some(packed.as_str()),
            _ => None,
        };
        Standing::of_attempt(was_reached, was_shown, points, program)
    }
}

impl Submission {
    /// Parses [saved work](super::saved_work).
    pub fn from_saved(text: &str) -> Option<Submission> {
        find_in_plain(text).pop()?.ok()
    }

    /// Returns the text to store. The store also gets work for lessons that the page lacks, so this needs no lesson.
    pub(crate) fn to_saved(&self) -> String {
        let entries: String = self.done.iter().map(|it| format!("{it}\n")).collect();
        format_header(&self.version, &self.name, &self.about, "") + &entries + "[digest]\n"
    }

    pub(crate) fn has_name(&self) -> bool {
        self.name != NO_NAME
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.done.is_empty()
    }

    /// Changes the name. The name that has given the seed stays on record, so that the work keeps its run.
    pub(crate) fn rename(&mut self, name: String) {
        let earlier = std::mem::replace(&mut self.name, name);
        if self.about.seed.is_some() {
            self.about.earlier_name.get_or_insert(earlier);
        }
    }

    /// Returns whether both have the same answers and actions.
    pub(crate) fn has_same_work(&self, other: &Submission) -> bool {
        self.cards().count() == other.cards().count() && self.cards().all(|it| other.has(it))
    }

    /// Returns whether one release made both for the same text and seed, so that their cards can be mixed.
    pub(crate) fn can_merge_with(&self, other: &Submission) -> bool {
        let [one, other] =
            [self, other].map(|it| (&it.version, &it.about.id, &it.about.sum, it.about.seed));
        one == other
    }

    /// Adds what has changed between the copies `base` and `later`. Returns false if a success was left out.
    pub(crate) fn merge(&mut self, base: &Submission, later: &Submission) -> bool {
        let mut cards: Vec<CardEntries> = self.cards().collect();
        let mut has_all_successes = true;
        for card in later.cards() {
            match cards.iter_mut().find(|it| it.is_same_card(card)) {
                Some(_) if base.has(card) || self.has(card) => {}
                Some(first) if first.standing().stands_against(card.standing()) => {
                    has_all_successes &= !matches!(card.standing(), Standing::Success { .. });
                }
                Some(first) => *first = card,
                None => cards.push(card),
            }
        }

        self.done = cards.into_iter().flat_map(|it| it.0).cloned().collect();
        has_all_successes
    }

    pub(super) fn cards(&self) -> impl Iterator<Item = CardEntries<'_>> {
        let continues_card = |_: &WorkEntry, next: &WorkEntry| {
            !matches!(next, WorkEntry::Answer { .. } | WorkEntry::Task { .. })
        };
        self.done.chunk_by(continues_card).map(CardEntries)
    }

    fn has(&self, card: CardEntries) -> bool {
        self.cards().any(|it| it.actions().eq(card.actions()))
    }
}

/// Why stored work no longer counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Invalidation {
    /// A release has changed the task.
    Task,
    /// The work has the seed of another name.
    Name,
}

/// The stored work that counts in today's task.
#[derive(Debug, Default)]
pub struct Restored {
    /// Work that replays.
    pub work: Work,
    /// Why the learner has to repeat something, until they have.
    pub change: Option<Invalidation>,
    /// Whether the latest copy has work that no longer counts. That copy must be kept before it is replaced.
    pub is_latest_stale: bool,
}

/// Returns the work of the `latest` copy that still counts. The `kept` copies fill its gaps.
pub fn restore(key: &Rc<LessonKey>, latest: Option<&str>, kept: &[String]) -> Restored {
    let mut restored = Restored::default();
    let mut stale_cards = Vec::new();
    let mut stale_copy = None;

    let latest = latest.map(|text| (text, true));
    for (text, is_latest) in latest.into_iter().chain(kept.iter().map(|it| (it.as_str(), false))) {
        let is_stale = match add_copy(key, text, &mut restored.work) {
            Ok(cards) => {
                stale_cards.extend_from_slice(&cards);
                !cards.is_empty()
            }
            Err(change) => {
                stale_copy.get_or_insert(change);
                true
            }
        };
        restored.is_latest_stale |= is_latest && is_stale;
    }

    let has_stale_card = stale_cards.into_iter().any(|card| match card {
        Some(index) => !is_settled(&restored.work, index),
        None => restored.is_latest_stale,
    });
    if has_stale_card {
        restored.change = Some(Invalidation::Task);
    } else if restored.work.is_empty() {
        restored.change = stale_copy;
    }
    restored
}

/// Adds a copy's work on the cards that are not settled. Returns the indexes of the cards whose work is stale, with
/// `None` for a card that the lesson no longer has. Fails if nothing in the copy counts.
fn add_copy(
    key: &Rc<LessonKey>,
    text: &str,
    work: &mut Work,
) -> Result<Vec<Option<usize>>, Invalidation> {
    let copy = Submission::from_saved(text).ok_or(Invalidation::Task)?;
    if !copy.is_empty() && !copy.about.is_compatible_with(&key.about) {
        return Err(if copy.about.seed == key.about.seed {
            Invalidation::Task
        } else {
            Invalidation::Name
        });
    }

    let is_revised = copy.version != VERSION || copy.about.sum != key.about.sum;
    let read = |entries: &[WorkEntry]| {
        let card = Submission { done: entries.to_vec(), ..Submission::default() };
        card.work(&key.lesson).ok()?.pop_first()
    };

    let replaced = replaced_questions(key, &copy);
    let mut valid = Work::new();
    let mut stale_cards = Vec::new();
    for CardEntries(entries) in copy.cards() {
        let Some((index, done)) = read(entries) else {
            stale_cards.push(read(&entries[..1]).map(|(index, _)| index));
            continue;
        };
        if is_settled(work, index) {
            continue;
        }

        if replaced.contains(&index) {
            stale_cards.push(Some(index));
            continue;
        }

        let checked = check(key, index, done.clone(), is_revised);
        if checked.as_ref().is_none_or(|it| was_reached(it) != was_reached(&done)) {
            stale_cards.push(Some(index));
        }
        valid.extend(checked.map(|it| (index, it)));
    }

    // A named cause would make the next shift count as one that knew the solution.
    if key.lesson.outage.is_some() && !stale_cards.is_empty() {
        return Err(Invalidation::Task);
    }

    for (index, done) in valid {
        // The copies are added from the latest to the earliest.
        if work.get(&index).is_none_or(|later| done.standing().stands_against(later.standing())) {
            work.insert(index, done);
        }
    }
    Ok(stale_cards)
}

fn was_reached(done: &CardWork) -> bool {
    matches!(done, CardWork::Tried(it) if it.was_reached)
}

/// Returns the indexes of the cards that ask something else than the question with the same number in the copy's text.
fn replaced_questions(key: &LessonKey, copy: &Submission) -> Vec<usize> {
    let text = copy.about.earlier_text().filter(|_| copy.about.sum != key.about.sum);
    let Some(text) = text else { return Vec::new() };

    let labs: Vec<_> = key.lesson.cards.iter().map(|card| card.script.setup.lab()).collect();
    let earlier = lesson::read(text, &labs).ok();
    let mut earlier = earlier.iter().flat_map(questions);
    questions(&key.lesson)
        .filter(|(_, now)| !earlier.next().is_some_and(|(_, then)| is_same_question(then, now)))
        .map(|(index, _)| index)
        .collect()
}

/// Returns a lesson's questions with the indexes of their cards.
fn questions(lesson: &Lesson) -> impl Iterator<Item = (usize, &LessonQuestion)> {
    lesson.cards.iter().enumerate().filter_map(|(index, card)| match &card.prompt {
        Prompt::Ask(question) => Some((index, question)),
        Prompt::Read | Prompt::Try(_) => None,
    })
}

/// A question may be reworded and gain choices at its end, but each existing choice must keep its criterion. Mere
/// `right` and `wrong` identify nothing, so then one choice must also keep its words.
fn is_same_question(then: &LessonQuestion, now: &LessonQuestion) -> bool {
    match (&then.offers, &now.offers) {
        (Offers::Choices(then), Offers::Choices(now)) => {
            let mut pairs = then.iter().zip(now);
            then.len() <= now.len()
                && pairs.clone().all(|(a, b)| a.criterion == b.criterion)
                && pairs
                    .any(|(a, b)| !matches!(a.criterion, Criterion::Given(_)) || a.text == b.text)
        }
        (then, now) => matches!((then, now), (Offers::Rule(_), Offers::Rule(_))),
    }
}

/// Returns a card's work if it replays. A success that now misses a goal becomes an unfinished attempt, with its points.
///
/// Judging takes long, so only work from another release or text is judged. Programs never are, because the page checks
/// them when it opens, and another one that passes replaces them.
pub(super) fn check(
    key: &Rc<LessonKey>,
    index: usize,
    mut done: CardWork,
    is_revised: bool,
) -> Option<CardWork> {
    let card = &key.lesson.cards[index];
    let is_outage = key.lesson.outage.is_some();
    let replay = Replay::new(key.clone(), Work::from([(index, done.clone())]));

    let is_valid = match (&mut done, &card.prompt) {
        (CardWork::Answered(choice), _) => !is_revised || key.choice(index, *choice).is_some(),
        (CardWork::Tried(tried), Prompt::Try(task)) if is_revised && tried.program.is_none() => {
            let score = replay.finish().ok()?;
            tried.was_reached &=
                if is_outage { score.goals.got > 0 } else { score.seeds.got > task.seeds };
            if !tried.was_reached && !tried.was_shown {
                tried.points = task.points(score.goals.got, score.seeds.got);
            }
            true
        }
        (CardWork::Tried(tried), _) => is_outage || accepts(card, tried),
    };
    is_valid.then_some(done)
}
