//! What the page of a task shows. Together with the graded [`Work`], it restores every kind of task.

use std::collections::{BTreeMap, BTreeSet};

use faultline_play::script::read_line;
use faultline_play::share::link::pairs;
use faultline_sim::{Span, StepIndex, Time};
use serde::{Deserialize, Serialize};

use super::playing::shift::{CAUSE_CARD, SHIFT_CARD};
use super::submission::{
    CardWork, LessonKey, TaskWork, TimedAction, Wording, Work, without_points,
};
use super::{Lesson, Prompt};
use crate::course::Place;
use crate::outage::{IssuedAction, ShiftLink};

/// The state of a task's page.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Screen {
    /// Index of the current card or, in a round, of the current turn.
    pub card: usize,
    /// Whether the summary is shown in place of the last card.
    pub shows_ending: bool,
    /// Whether the learner is at the end of a lesson, or has solved a challenge.
    #[serde(skip)]
    pub is_finished: bool,
    /// The answer or the moves that each card shows. After another try, they differ from the graded work.
    #[serde(skip)]
    pub shown: Work,
    /// Number of hints revealed on the current card.
    pub hints: usize,
    /// The position and the time of the current card's run, unless the card opens there anyway.
    pub playhead: Option<(StepIndex, Time)>,
    /// The only cards to which *Next* leads while the learner repeats them.
    pub review: Option<Vec<usize>>,
    /// The cards whose questions have been answered correctly at a later try.
    pub corrected: BTreeSet<usize>,
}

/// A stored screen. Its JSON follows a line with the step, which is all that the course's overview reads.
#[derive(Serialize, Deserialize)]
struct StoredScreen {
    /// The checksum of the text to which the card indexes refer.
    sum: String,
    screen: Screen,
    /// The cards that do not show their graded work.
    differences: BTreeMap<usize, Option<StoredCard>>,
    /// The words of a teacher's own lesson, by which the work is found in an edited text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    wording: Option<Wording>,
}

#[derive(Serialize, Deserialize)]
enum StoredCard {
    Answered(usize),
    Tried {
        was_reached: bool,
        was_shown: bool,
        /// Each action as a script line, and whether it is joined to the previous one.
        acts: Vec<(String, bool)>,
        orders: Vec<IssuedAction>,
        until: Time,
    },
}

impl Screen {
    /// Returns the screen that shows the graded work on the first card. Programs are stored separately, and a solution
    /// that was shown is not the learner's own try.
    pub fn of(work: &Work) -> Screen {
        let mut shown = without_points(work);
        shown.retain(|_, done| match done {
            CardWork::Answered(_) => true,
            CardWork::Tried(it) => it.program.is_none() && !it.was_shown,
        });
        Screen { shown, ..Screen::default() }
    }

    /// Returns the screen with the same answers and moves, at another card.
    pub fn at_card(self, card: usize) -> Screen {
        Screen { card, shown: self.shown, corrected: self.corrected, ..Screen::default() }
    }

    /// Returns the screen with the same answers and moves, at the first card of a step.
    pub fn at_step(self, lesson: &Lesson, step: usize) -> Screen {
        self.at_card(lesson.cards.iter().position(|card| card.step >= step).unwrap_or(0))
    }

    /// Returns the screen that asks these cards again, one after the other. Without any, it is unchanged.
    pub fn repeating(mut self, cards: Vec<usize>) -> Screen {
        let Some(&first) = cards.first() else { return self };
        self.shown.retain(|card, _| !cards.contains(card));
        Screen { review: Some(cards), ..self.at_card(first) }
    }

    /// Returns the wording that a stored text has, if any.
    pub(crate) fn stored_wording(text: &str) -> Option<Wording> {
        serde_json::from_str::<StoredScreen>(text.split_once('\n')?.1).ok()?.wording
    }

    /// Returns the text to store beside `work`.
    pub(crate) fn write(&self, task: &LessonKey, work: &Work, wording: Option<Wording>) -> String {
        let graded = Screen::of(work).shown;
        let differences = (graded.keys().chain(self.shown.keys()))
            .filter(|card| graded.get(card) != self.shown.get(card))
            .map(|card| (*card, self.shown.get(card).map(StoredCard::new)))
            .collect();
        let stored = StoredScreen {
            sum: task.about.sum.clone(),
            screen: self.clone(),
            differences,
            wording,
        };
        let json = serde_json::to_string(&stored).expect("all keys are numbers or names");

        let card = task.lesson.cards.get(self.card).filter(|_| !task.lesson.is_round());
        let place = Place { is_done: self.is_finished, step: card.map_or(0, |it| it.step) };
        format!("{}\n{json}", place.to_position())
    }

    /// Reads the text that was stored beside `work`. Of a screen for another text of the task, only the step is used.
    pub(crate) fn read(text: &str, task: &LessonKey, work: &Work) -> Screen {
        let (position, json) = text.split_once('\n').unwrap_or((text, ""));
        let stored = serde_json::from_str::<StoredScreen>(json).ok();
        let Some(stored) = stored.filter(|it| it.sum == task.about.sum) else {
            return Screen::at_position(position, &task.lesson, work);
        };

        let is_finished = Place::of_position(position).is_done;
        let mut screen = Screen { shown: Screen::of(work).shown, is_finished, ..stored.screen };
        for (card, shown) in stored.differences {
            screen.shown.remove(&card);
            screen.shown.extend(shown.and_then(|it| Some((card, it.work(&task.lesson, card)?))));
        }
        screen
    }

    /// Returns the screen for a bare position, which is all that releases up to 0.6.0 stored.
    fn at_position(position: &str, lesson: &Lesson, work: &Work) -> Screen {
        let mut screen = Screen::of(work);
        let Place { is_done, step } = Place::of_position(position);

        if let Some(Ok(link)) = ShiftLink::read(&pairs(position)) {
            let attempt = TaskWork {
                was_shown: position.contains("&shown"),
                orders: link.issued_actions,
                until: Time::ZERO + Span::from_secs(link.now.min(u32::MAX.into())),
                ..TaskWork::default()
            };
            screen.shown.insert(SHIFT_CARD, CardWork::Tried(attempt));
            screen.shown.retain(|card, _| *card != CAUSE_CARD || position.contains("&debrief"));
            screen.at_card(if position.contains("&committed") { CAUSE_CARD } else { SHIFT_CARD })
        } else if lesson.is_round() {
            // The position skips the ungraded turn, which follows the first in a round about one mistake.
            screen.at_card(step.saturating_add(usize::from(step > 0 && lesson.steps.len() == 1)))
        } else if is_done {
            let last = lesson.cards.len() - 1;
            let is_assignment = matches!(&lesson.cards[last].prompt, Prompt::Try(task) if task.assignment.is_some());
            let shows_ending = lesson.steps.len() > 1 && !is_assignment;
            Screen { shows_ending, is_finished: true, ..screen.at_card(last) }
        } else {
            screen.at_step(lesson, step)
        }
    }
}

impl StoredCard {
    fn new(done: &CardWork) -> StoredCard {
        match done {
            CardWork::Answered(choice) => StoredCard::Answered(*choice),
            CardWork::Tried(it) => StoredCard::Tried {
                was_reached: it.was_reached,
                was_shown: it.was_shown,
                acts: it.acts.iter().map(|it| (it.line.to_string(), it.joined)).collect(),
                orders: it.orders.clone(),
                until: it.until,
            },
        }
    }

    /// Returns the work on the card with this index, or `None` if its lab rejects an action.
    fn work(self, lesson: &Lesson, card: usize) -> Option<CardWork> {
        match self {
            StoredCard::Answered(choice) => Some(CardWork::Answered(choice)),
            StoredCard::Tried { was_reached, was_shown, acts, orders, until } => {
                let lab = lesson.cards.get(card)?.script.setup.lab();
                let read = |(line, joined): (String, bool)| {
                    Some(TimedAction { line: read_line(&line, lab).ok()?, joined })
                };
                let acts = acts.into_iter().map(read).collect::<Option<_>>()?;
                let tried =
                    TaskWork { was_reached, was_shown, acts, orders, until, ..TaskWork::default() };
                Some(CardWork::Tried(tried))
            }
        }
    }
}
