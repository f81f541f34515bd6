//! Wraps an outage in a lesson, so that links, packages, submissions and grading treat it like any challenge.

use faultline_play::script::{Action, Script};

use super::{Card, Choice, Criterion, Goal, Lesson, Offers, Prompt, Question, Task};
use crate::outage::{OutageFile, line_at};

impl Lesson {
    /// Returns a lesson with two cards: a task, which is judged by an [`OnCallShift`](crate::outage::OnCallShift), and
    /// the question about the cause.
    pub(super) fn from_outage(file: OutageFile) -> Lesson {
        let lines = vec![line_at(0, Action::Stop)];
        let script = Script { setup: file.outage.setup.clone(), lines, digest: None };
        let restored = "The service is restored within the error budget.".into();
        let goals = vec![Goal { line: 1, proof: Criterion::Given(false), text: restored }];
        let task = Task { goals, ..Task::new(1, file.outage.alert.clone(), script.clone()) };
        let (line, text) = file.question.unwrap_or_default();
        let choices = file.choices.into_iter().map(|choice| Choice {
            line: choice.line,
            proof: Criterion::Given(choice.is_right),
            text: choice.text,
            but: choice.feedback,
        });
        let offers = Offers::Choices(choices.collect());
        let question = Question { line, text, offers, until: script.clone(), answer: file.answer };
        let card = |then| Card { then, ..Card::new(0, line, script.clone()) };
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
