//! Replaces the node ids in a lesson's texts with display names.
//!
//! This happens only in the views, so that the order of the choices and the recorded answers do not depend on the names.

use faultline_kit::Lab;
use faultline_sim::language::{polish, translate};

use crate::lesson::CardView;
use crate::lesson::paper::{PaperCard, PaperPrompt};

impl CardView {
    pub(crate) fn with_node_names(mut self, lab: &Lab) -> CardView {
        let mut texts: Vec<&mut String> = self.texts.iter_mut().collect();
        if let Some(question) = &mut self.question {
            texts.push(&mut question.text);
            texts.extend(question.offers.iter_mut().map(|(text, _)| text));
            if let Some(outcome) = &mut question.outcome {
                texts.extend([&mut outcome.said, &mut outcome.so]);
                texts.extend(outcome.reply.iter_mut().chain(&mut outcome.answer));
            }
        }

        if let Some(task) = &mut self.task {
            texts.push(&mut task.text);
            texts.extend(task.hints.iter_mut().chain(&mut task.done));
            texts.extend(task.goals.iter_mut().map(|goal| &mut goal.text));
            let with_other_seed = task.seeds.iter_mut().flat_map(|seeds| &mut seeds.missed);
            texts.extend(task.missed.iter_mut().chain(with_other_seed).map(|it| &mut it.goal));
        }

        texts.extend(self.ending.iter_mut().flat_map(|ending| &mut ending.recap));
        rename(lab, texts);
        self
    }
}

impl PaperCard {
    pub(crate) fn with_node_names(mut self, lab: &Lab) -> PaperCard {
        let mut texts: Vec<&mut String> = self.texts.iter_mut().collect();
        match &mut self.prompt {
            PaperPrompt::Nothing => {}
            PaperPrompt::Question(question) => {
                texts.push(&mut question.text);
                texts.extend(&mut question.answer);
                for choice in &mut question.choices {
                    texts.push(&mut choice.text);
                    texts.extend(&mut choice.feedback);
                }
            }
            PaperPrompt::Task(task) => {
                texts.push(&mut task.text);
                texts.extend(task.goals.iter_mut().chain(&mut task.done));
            }
        }

        rename(lab, texts);
        self
    }
}

fn rename(lab: &Lab, texts: Vec<&mut String>) {
    for text in texts {
        *text = displayed(lab, text);
    }
}

/// Returns a lesson's text in the reader's language, with the lab's names for its nodes.
pub(crate) fn displayed(lab: &Lab, text: &str) -> String {
    polish(lab.with_node_names(translate(text)))
}
