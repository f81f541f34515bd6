//! Wraps an outage in a lesson, so that links, packages, submissions and grading treat it like any challenge.

use faultline_play::script::{Action, Script, Trigger};

use crate::lesson::{Card, Choice, Criterion, Goal, Lesson, LessonQuestion, Offers, Prompt, Task};
use crate::outage::{OutageFile, Par, line_at};

/// The goals of an outage, in the order of [`Par::goals_reached`]. Without a par, it has only the first.
const GOALS: [&str; 3] = [
    "The service is restored within the error budget.",
    "It is restored with no more of the budget than par.",
    "It is restored with no more actions than par.",
];

impl Lesson {
    /// Returns the par of an outage, if it has one. The task holds it as its limits on actions and on time, and
    /// lists the free actions as allowed.
    pub fn par(&self) -> Option<Par> {
        let actions = &self.outage.as_ref()?.actions;
        let Prompt::Try(task) = &self.cards.first()?.prompt else { return None };
        let Trigger::At(limit) = task.background_script.lines.last()?.trigger else { return None };
        let is_free = std::array::from_fn(|index| {
            actions.get(index).is_some_and(|it| task.allowed.contains(&it.label))
        });
        Some(Par { budget_seconds: limit.0 / 1_000_000, actions: task.acts?, is_free })
    }

    /// Returns a lesson with two cards: a task, which is judged by an [`OnCallShift`](crate::outage::OnCallShift), and
    /// the question about the cause.
    pub(crate) fn from_outage(file: OutageFile) -> Lesson {
        let lines = vec![line_at(0, Action::Stop)];
        let script = Script { setup: file.outage.setup.clone(), lines, digest: None };
        let goal = |text: &&str| Goal {
            line: 1,
            criterion: Criterion::Given(false),
            text: text.to_string(),
        };
        let mut task = Task::new(1, file.outage.alert.clone(), script.clone());
        task.goals = GOALS.iter().map(goal).collect();

        match file.par {
            Some(par) => {
                task.acts = Some(par.actions);
                task.allowed = file.free_actions;
                task.background_script.lines = vec![line_at(par.budget_seconds, Action::Stop)];
            }
            None => task.goals.truncate(1),
        }

        let (line, text) = file.question.unwrap_or_default();
        let choices = file.choices.into_iter().map(|choice| Choice {
            line: choice.line,
            criterion: Criterion::Given(choice.is_right),
            text: choice.text,
            feedback: choice.feedback,
        });

        let offers = Offers::Choices(choices.collect());
        let question =
            LessonQuestion { line, text, offers, until: script.clone(), answer: file.answer };
        let card = |prompt| Card { prompt, ..Card::new(0, line, script.clone()) };
        Lesson {
            steps: vec![file.title.clone()],
            title: file.title,
            minutes: file.minutes,
            seed_from_name: file.seed_from_name,
            cards: vec![card(Prompt::Try(task)), card(Prompt::Ask(question))],
            recap: Vec::new(),
            outage: Some(Box::new(file.outage)),
        }
    }
}
