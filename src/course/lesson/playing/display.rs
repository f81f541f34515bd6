//! Builds the view of a lesson player's current card.

use faultline_play::Session;
use faultline_play::explain::names::labels;
use faultline_play::explain::names::placeholders::expand_placeholders;
use faultline_play::script::{ActionWords, Verb};
use faultline_play::share::embed::options::Action;
use faultline_sim::language::translate;
use faultline_sim::{Span, tr, trn};

use super::{LessonPlayer, Move, Phase};
use crate::lesson::guidance::{Guidance, LessonSummary, Spotlight};
use crate::lesson::judging::judge::{AnswerKey, AnswerOption};
use crate::lesson::judging::trial::SeedTest;
use crate::lesson::parsing::node_names::displayed;
use crate::lesson::submission::CardWork;
use crate::lesson::{
    Button, CardView, GoalView, Prompt, QuestionResult, QuestionView, SolutionStep, Task, TaskView,
};

impl LessonPlayer {
    /// Returns the view of the current card. `session` must be the session on display.
    pub fn card_view(&self, session: &Session) -> CardView {
        let card = &self.lesson.cards[self.card_index];
        CardView {
            title: translate(&self.lesson.title).into(),
            step: card.step + 1,
            steps: self.lesson.steps.len(),
            heading: translate(&self.lesson.steps[card.step]).into(),
            texts: self.texts.clone(),
            question: self.question_view(),
            task: self.task_view(session),
            is_done: self.is_card_done(),
            is_first: self.neighbour(Move::Back).is_none(),
            is_last: self.neighbour(Move::Next).is_none(),
            panel: card.panel,
            ending: self.ending(),
        }
        .with_node_names(session.lab())
    }

    /// Returns the highlights and buttons that the player must show, and whether it must conceal the outcome.
    pub fn guidance(&self) -> Guidance {
        let lab = self.card.script.setup.lab();
        let named =
            |button: &Button| Button { label: displayed(lab, &button.label), ..button.clone() };
        let mut spotlights = self.spotlights.iter().take(self.hints_revealed + 1);
        Guidance {
            spotlight: spotlights
                .rfind(|it| **it != Spotlight::default())
                .cloned()
                .unwrap_or_default(),
            buttons: self.task().into_iter().flat_map(|task| &task.buttons).map(named).collect(),
            conceals_outcome: matches!(self.phase, Phase::AwaitingAnswer(_)),
        }
    }

    /// Returns whether the current card tells or asks something, instead of setting a task.
    pub fn is_narrating(&self) -> bool {
        self.task().is_none()
    }

    /// Returns the headline that says that the current assignment is solved, if it is.
    pub fn solved_headline(&self) -> Option<&'static str> {
        let is_assignment = self.task()?.assignment.is_some();
        if !is_assignment || !matches!(self.phase, Phase::GoalsReached(_)) {
            return None;
        }

        Some(if self.is_showing_solution {
            tr!("The solution passes all checks.")
        } else if self.card.script.setup.lab().designer.is_some() {
            tr!("Your design passes all checks.")
        } else {
            tr!("Your program passes all checks.")
        })
    }

    /// Returns the line number of the current task's goal with this index, or else of the goal that its view reports as
    /// missed.
    pub fn goal_line(&self, index: Option<usize>) -> Option<usize> {
        match (index, &self.phase) {
            (Some(index), _) => Some(self.task()?.goals.get(index)?.line),
            (None, Phase::Attempting(attempt)) => Some(attempt.first_missed()?.0.line),
            (None, Phase::TestingSeeds(_, test)) => test.missed_line,
            (None, _) => None,
        }
    }

    /// Returns whether the task counts as done. A challenge does only if the learner has solved it without its solution.
    pub fn is_finished(&self) -> bool {
        let is_lesson = self.lesson.steps.len() > 1;
        self.ending().is_some_and(|it| is_lesson || it.solved_tasks == it.task_count)
    }

    fn is_card_done(&self) -> bool {
        matches!(self.phase, Phase::Reading | Phase::Answered(..) | Phase::GoalsReached(_))
    }

    /// Returns the summary, once the learner has reached it.
    fn ending(&self) -> Option<LessonSummary> {
        let is_last = self.neighbour(Move::Next).is_none();
        (self.shows_ending || is_last && self.is_card_done()).then(|| self.final_summary())
    }

    fn final_summary(&self) -> LessonSummary {
        let count = |is_it: fn(&Prompt) -> bool| {
            self.lesson.cards.iter().filter(|card| is_it(&card.prompt)).count()
        };
        let reached = |was_shown: bool| {
            self.recorder.work.values().filter(
                |done| matches!(done, CardWork::Tried(it) if it.was_reached && it.was_shown == was_shown)
            ).count()
        };

        let work = &self.recorder.work;
        let is_reached = |at| matches!(work.get(&at), Some(CardWork::Tried(it)) if it.was_reached);
        let cards = self.lesson.cards.iter().enumerate();
        let skipped =
            cards.filter(|(index, it)| matches!(it.prompt, Prompt::Try(_)) && !is_reached(*index));

        LessonSummary {
            skipped_tasks: skipped
                .map(|(index, it)| (index, translate(&self.lesson.steps[it.step]).into()))
                .collect(),
            recap: self.lesson.recap.clone(),
            question_count: count(|then| matches!(then, Prompt::Ask(_))),
            right_answers: self.first_answer_results.values().filter(|is_right| **is_right).count(),
            task_count: count(|then| matches!(then, Prompt::Try(_))),
            solved_tasks: reached(false),
            solutions_shown: reached(true),
        }
    }

    fn question_view(&self) -> Option<QuestionView> {
        let (key, chosen, over) = match &self.phase {
            Phase::AwaitingAnswer(key) => (key, None, false),
            Phase::PlayingToAnswer(key, choice) => (key, Some(*choice), false),
            Phase::Answered(key, choice) => (key, Some(*choice), true),
            Phase::Reading
            | Phase::Attempting(_)
            | Phase::TestingSeeds(..)
            | Phase::GoalsReached(_) => {
                return None;
            }
        };

        let offer = |offer: &AnswerOption| (offer.text.clone(), offer.code.clone());
        Some(QuestionView {
            text: key.text.clone(),
            offers: key.display_order.iter().map(|index| offer(&key.options[*index])).collect(),
            chosen: chosen
                .and_then(|chosen| key.display_order.iter().position(|index| *index == chosen)),
            outcome: if over { chosen.map(|chosen| question_outcome(key, chosen)) } else { None },
        })
    }

    fn task_view(&self, session: &Session) -> Option<TaskView> {
        let task = self.task()?;
        let (attempt, seed_test, reached) = match &self.phase {
            Phase::Attempting(attempt) => (attempt, None, false),
            Phase::TestingSeeds(attempt, seed_test) => (attempt, Some(seed_test.as_ref()), false),
            Phase::GoalsReached(attempt) => (attempt, None, true),
            Phase::Reading
            | Phase::AwaitingAnswer(_)
            | Phase::PlayingToAnswer(..)
            | Phase::Answered(..) => {
                return None;
            }
        };

        let goals = task.goals.iter().zip(attempt.reached_goals());
        // Moves after the success do not take it back.
        let is_solved = reached && task.assignment.is_none();
        let goals = goals.map(|(goal, is_reached)| GoalView {
            text: goal.text.clone(),
            is_reached: is_reached || is_solved,
        });
        let trouble = match attempt.exceeded_limits(session) {
            _ if reached || seed_test.is_some() => None,
            (0, false) => None,
            (0, true) => Some(tr!("The time is up.").to_string()),
            (more, _) => {
                let acts = task.acts.unwrap_or_default();
                Some(trn!(
                    acts,
                    "Only {acts} action counts: undo {more} of your actions, or try again.",
                    "Only {acts} actions count: undo {more} of your actions, or try again."
                ))
            }
        };

        let is_late = seed_test.is_none()
            && !reached
            && !attempt.is_auditing()
            && (attempt.exceeded_limits(session).1
                || attempt.has_failed_goal()
                || attempt.is_overdue(session));

        let name = |text: &String| expand_placeholders(translate(text), session.run());
        Some(TaskView {
            text: name(&task.text),
            hints: task
                .hints
                .iter()
                .take(self.hints_revealed)
                .map(|hint| name(&hint.text))
                .collect(),
            hint_count: task.hints.len(),
            solution: self.is_showing_solution.then(|| describe_solution(task, session)),
            has_solution: self.has_solution(),
            has_buttons: !task.buttons.is_empty(),
            allowed: task.allowed.clone(),
            kinds: allowed_action_kinds(task),
            is_assignment: task.assignment.is_some(),
            settings: settable_params(task, session),
            is_auditing: attempt.is_auditing(),
            goals: goals.collect(),
            seeds: seed_test.map(SeedTest::view),
            checks: self
                .checks
                .as_ref()
                .map(|checks| checks.report.view(self.displayed_failed_goal)),
            done: task.done.iter().filter(|_| reached).map(name).collect(),
            trouble,
            missed: if is_late { attempt.missed_goal(session) } else { None },
        })
    }
}

/// Describes each step of a task's solution.
fn describe_solution(task: &Task, session: &Session) -> Vec<String> {
    let step = |solution_step: &SolutionStep| {
        let setting = ActionWords::parse(&solution_step.words).filter(|it| it.verb == Verb::Set);
        let setting = setting
            .as_ref()
            .and_then(|it| Some((session.lab().param(it.argument(0))?, it.argument(1))));
        let action = match (
            task.buttons.iter().find(|button| button.action == solution_step.words),
            setting,
        ) {
            (Some(button), _) => translate(&button.label).into(),
            (None, Some((param, value))) => {
                let number = value.parse().unwrap_or(0);
                let value = value.parse().map_or(value.to_string(), |value| param.text(value));
                let value = labels::choice_label(session.lab(), param, &value);
                let value = format!("{value} {}", labels::unit_label(param, number));
                tr!(
                    "Set “{setting}” to {value}",
                    setting = translate(param.label),
                    value = value.trim_end()
                )
            }
            (None, None) => labels::detailed_action_label(session.lab(), &solution_step.words),
        };

        if solution_step.after > Span::ZERO && !session.is_network_manual() {
            tr!("After {delay}: {action}", delay = solution_step.after)
        } else {
            action
        }
    };

    task.solution.iter().map(step).collect()
}

/// Returns the category of each action that a task allows.
fn allowed_action_kinds(task: &Task) -> Vec<Action> {
    let kind = |action: ActionWords| match action.verb {
        Verb::Crash | Verb::Restart | Verb::Wipe | Verb::Pause | Verb::Resume => Action::Kill,
        Verb::Slow | Verb::SlowDisk | Verb::Skew => Action::Kill,
        Verb::Cut | Verb::Heal | Verb::Link => Action::Cut,
        Verb::Partition => Action::Partition,
        Verb::Drop | Verb::Duplicate | Verb::Delay | Verb::Hurry | Verb::Corrupt => Action::Message,
        Verb::Fire => Action::Message,
        Verb::Command | Verb::Fault | Verb::Set => Action::Load,
    };
    task.allowed_actions().map(kind).collect()
}

/// Returns the parameters that a task lets the learner set, with their values. A bare `set` allows all tunable
/// parameters.
fn settable_params(task: &Task, session: &Session) -> Vec<(&'static str, u64)> {
    let lab = session.lab();
    let settings = task.allowed_actions().filter(|action| action.verb == Verb::Set);
    let named = settings.flat_map(|action| match action.arguments.first() {
        Some(name) => lab.param(name).into_iter().collect(),
        None => lab.tunable_params().filter(|param| param.live).collect::<Vec<_>>(),
    });
    named.map(|param| (param.name, session.param(param.name))).collect()
}

fn question_outcome(key: &AnswerKey, chosen: usize) -> QuestionResult {
    let is_right = key.correct_indexes.contains(&chosen);
    let picked = &key.options[chosen];
    let right_option = key.correct_indexes.first().map_or(picked, |right| &key.options[*right]);
    QuestionResult {
        is_right,
        said: picked.text.clone(),
        so: right_option.text.clone(),
        reply: if !is_right { picked.feedback.clone() } else { None },
        answer: key.explanation.clone(),
        // If the picked choice's condition never held, the choice counts as refuted at the step where the right choice
        // became true.
        turned: (!is_right).then(|| picked.deciding_step.max(right_option.deciding_step)),
    }
}
