//! Wraps an outage in a lesson, so that links, packages, submissions and grading treat it like any challenge.

use super::super::shift::line_at;
use super::OutageParser;
use crate::lesson::{Card, Criterion, Goal, Lesson, Offers, Prompt, Question, Task};
use crate::script::{Action, Script};

impl OutageParser {
    /// Returns a lesson with two cards: a task, which is judged by an [`OnCallShift`](crate::outage::OnCallShift), and
    /// the question about the cause.
    pub(super) fn into_lesson(self) -> Lesson {
        let lines = vec![line_at(0, Action::Stop)];
        let script = Script { setup: self.outage.setup.clone(), lines, digest: None };
        let restored = "The service is restored within the error budget.".into();
        let task = Task {
            line: 1,
            text: self.outage.alert.clone(),
            allowed: Vec::new(),
            acts: None,
            time: None,
            seeds: 0,
            goals: vec![Goal { line: 1, proof: Criterion::Given(false), text: restored }],
            solution: Vec::new(),
            attempt: Vec::new(),
            assignment: None,
            meanwhile: script.clone(),
            done: Vec::new(),
            hints: Vec::new(),
            buttons: Vec::new(),
        };
        let (line, text) = self.question.unwrap_or_default();
        let offers = Offers::Choices(self.choices);
        let question = Question { line, text, offers, until: script.clone(), answer: self.answer };
        let card = |then| Card {
            step: 0,
            line,
            script: script.clone(),
            texts: Vec::new(),
            then,
            spotlight: Vec::new(),
            panel: None,
        };
        Lesson {
            steps: vec![self.title.clone()],
            title: self.title,
            minutes: self.minutes,
            seed_from_name: self.seed_from_name,
            cards: vec![card(Prompt::Try(task)), card(Prompt::Ask(question))],
            recap: Vec::new(),
            outage: Some(Box::new(self.outage)),
        }
    }
}
