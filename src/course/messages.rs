//! Lists the displayed texts of a lab's lessons, challenges and outages for translators.

use faultline_kit::{Lab, catalogue};
use faultline_play::script::Action;
use faultline_sim::language::{Message, in_english};

use crate::lesson::{
    self, Card, GoalExplanations, Lesson, LessonQuestion, Offers, Prompt, Task, answer_key,
};
use crate::outage::{AUTHOR_CONTEXT, Briefing, IncidentMessage, Outage, incident};
use crate::{glossary, practice};

/// Returns all texts that are not marked in the source code, each list with the name of its PO file.
pub fn by_file() -> Vec<(String, Vec<Message>)> {
    let mut files = vec![
        ("page".into(), faultline_play::explain::messages::shared()),
        ("page".into(), glossary::messages()),
    ];
    for lab in catalogue::labs() {
        files.push((lab.id.into(), faultline_play::explain::messages::of_lab(lab)));
        files.push((lab.id.into(), of_lab(lab)));
        files.push(("rules".into(), faultline_play::explain::messages::of_rules(lab)));
    }
    files
}

/// Returns every displayed text of the lab's current lessons, challenges and outages, in reading order. A text that
/// appears in several places is listed once for each.
pub fn of_lab(lab: &'static Lab) -> Vec<Message> {
    let exercises = lab.lessons.iter().chain(lab.challenges).map(|it| (it.id, it.text));
    let outages = lab.outages.entries.iter().zip(lab.outages.texts);
    let mut list = MessageList::default();
    for (id, text) in exercises.chain(outages.map(|(entry, text)| (entry.exercise.id, *text))) {
        list.exercise = id;
        in_english(|| list.add_file(text, lab));
    }

    for entry in lab.outages.entries {
        list.exercise = entry.exercise.id;
        list.add("kind of service, and year", [entry.setting]);
    }
    list.exercise = practice::TITLE;
    list.add("question or consequence", practice::Book::of(lab).texts());

    if lab.id == incident::LAB_ID {
        list.exercise = "generated incidents";
        list.add("briefing or log line", incident::wording::shared_texts());
    }
    list.messages
}

#[derive(Default)]
struct MessageList {
    /// The id of the exercise whose texts are being added.
    exercise: &'static str,
    messages: Vec<Message>,
}

impl MessageList {
    fn add(&mut self, kind: &str, texts: impl IntoIterator<Item = impl AsRef<str>>) {
        let note = format!("{}: {kind}", self.exercise);
        let messages = texts.into_iter().map(|text| Message::new(text.as_ref(), &note));
        self.messages.extend(messages.filter(|it| !it.english.is_empty()));
    }

    /// A file with an error has nothing to display, and `faultline check` reports it.
    fn add_file(&mut self, text: &str, lab: &'static Lab) {
        let Ok((lesson, explanations)) = lesson::read_with_explanations(text, &[lab]) else {
            return;
        };

        self.add("title", [&lesson.title]);
        match &lesson.outage {
            Some(outage) => {
                self.add_shift(outage, &Briefing::read(text, &[lab]).unwrap_or_default());
                self.add_debrief(outage, &lesson);
            }
            None => self.add_lesson(&lesson, &explanations),
        }
    }

    fn add_lesson(&mut self, lesson: &Lesson, explanations: &GoalExplanations) {
        for (index, card) in lesson.cards.iter().enumerate() {
            if index == 0 || lesson.cards[index - 1].step != card.step {
                self.add("heading", lesson.steps.get(card.step).filter(|it| **it != lesson.title));
            }
            self.add("text", &card.texts);
            match &card.prompt {
                Prompt::Read => {}
                Prompt::Ask(question) => self.add_question(card, question),
                Prompt::Try(task) => self.add_task(task),
            }

            let lines = card.line..lesson.cards.get(index + 1).map_or(usize::MAX, |next| next.line);
            let missed = explanations.range(lines);
            self.add("why a goal was missed", missed.map(|(_, text)| text));
        }

        self.add("recap", &lesson.recap);
    }

    fn add_question(&mut self, card: &Card, question: &LessonQuestion) {
        self.add("question", [&question.text]);
        match &question.offers {
            Offers::Choices(choices) => {
                for choice in choices {
                    self.add("choice", [&choice.text]);
                    self.add("reply to that choice", &choice.feedback);
                }
            }
            Offers::Rule(_) => {
                let rules = card.script.setup.lab().rulebook().rules;
                for option in answer_key(card, question).into_iter().flat_map(|key| key.options) {
                    self.add("choice of a rule", [&option.text]);
                    let rule = rules.iter().find(|rule| rule.code == option.code);
                    self.add("reason for that rule", rule.map(|rule| &rule.why));
                }
            }
        }

        self.add("answer", &question.answer);
    }

    fn add_task(&mut self, task: &Task) {
        self.add("task", [&task.text]);
        self.add("goal", task.goals.iter().map(|it| &it.text));
        self.add("button", task.buttons.iter().map(|it| &it.label));
        self.add("hint", task.hints.iter().map(|it| &it.text));
        self.add("after the task", &task.done);
    }

    fn add_shift(&mut self, outage: &Outage, briefing: &Briefing) {
        self.add("alert", [&outage.alert]);
        self.add("runbook", &outage.runbook);
        self.add("dashboard", briefing.dashboards.iter().map(|(name, _)| name));
        for chart in &outage.charts {
            self.add("chart", [&chart.title]);
            self.add("line in that chart", chart.mark.iter().map(|(_, label)| label));
        }

        for rule in &outage.log_rules {
            self.add_post("log line; {} is a number", &rule.text);
        }
        for (action, note) in outage.actions.iter().zip(&briefing.actions) {
            self.add("action", [&action.label]);
            self.add("what that action does", [&note.description]);
        }

        for line in outage.hidden_lines.iter().chain(outage.actions.iter().flat_map(|it| &it.lines))
        {
            if let Action::Say(text) = &line.act {
                self.add_post("chat message", text);
            }
        }
        self.add("hint", outage.hints.iter().map(|it| &it.text));
    }

    fn add_post(&mut self, kind: &str, text: &str) {
        let IncidentMessage { from, text, .. } = IncidentMessage::new(0, text);
        if !from.is_empty() {
            self.messages.push(Message::new(&from, self.exercise).in_context(AUTHOR_CONTEXT));
        }
        self.add(kind, [text]);
    }

    fn add_debrief(&mut self, outage: &Outage, lesson: &Lesson) {
        for card in &lesson.cards {
            if let Prompt::Ask(question) = &card.prompt {
                self.add_question(card, question);
            }
        }
        self.add("better design", [&outage.counterfactual.text]);
        self.add("fact from the real report", &outage.report.facts);
        self.add("how the model differs", &outage.report.model_differences);
    }
}
