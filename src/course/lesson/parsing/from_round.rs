//! Wraps a round of *Be the node* in a lesson, so that links, packages, submissions and grading work with it.
//!
//! The title is the round's line, each mistake is a step, and each question is a card that has no line number.

use std::hash::Hasher;

use faultline_play::script::{Action, Script};
use faultline_sim::Digest;

use crate::lesson::{Card, Choice, Criterion, Lesson, LessonQuestion, Offers, Prompt};
use crate::outage::line_at;
use crate::practice::{self, Round};

impl Lesson {
    /// Returns a lesson that asks a practice round's questions.
    pub fn from_round(round: &Round) -> Lesson {
        let step = |question: &practice::PracticeQuestion| {
            round.mistakes.iter().take_while(|it| **it != question.mistake).count()
        };
        Lesson {
            title: round.request.to_string(),
            minutes: practice::MINUTES,
            seed_from_name: round.request.number.is_none(),
            steps: round.mistakes.iter().map(|it| it.title.into()).collect(),
            cards: round.questions.iter().map(|it| card(it, step(it))).collect(),
            recap: Vec::new(),
            outage: None,
        }
    }

    /// Returns whether the lesson was made from a practice round.
    pub fn is_round(&self) -> bool {
        self.cards.first().is_some_and(|it| it.line == 0) && practice::is_request(&self.title)
    }

    /// Returns the checksum of a round's facts and answers.
    pub(crate) fn round_checksum(&self) -> String {
        let mut digest = Digest::default();
        for card in &self.cards {
            card.texts.iter().for_each(|it| digest.write(it.as_bytes()));
            if let Prompt::Ask(LessonQuestion { offers: Offers::Choices(choices), .. }) =
                &card.prompt
            {
                choices.iter().for_each(|it| {
                    digest.write_u8((it.criterion == Criterion::Given(true)).into())
                });
            }
        }

        digest.text()[..8].into()
    }
}

fn card(question: &practice::PracticeQuestion, step: usize) -> Card {
    let practice::PracticeQuestion { facts, decision, mistake, .. } = question;
    let script = Script { lines: vec![line_at(0, Action::Stop)], ..question.script.clone() };
    let list = |fields: &[(&str, String)]| {
        fields.iter().map(|(label, value)| format!(" {label}: {value}.")).collect::<String>()
    };
    let say = decision.say.replace("{from}", &facts.from.unwrap_or(facts.me).to_string());

    let mut texts = vec![format!("You are {}.{}", facts.me, list(&facts.memory))];
    texts.extend(facts.panel.iter().map(|(title, tiles)| {
        let tiles = tiles.iter().map(|[value, detail, caption]| {
            format!("[{}]", format!("{caption}: {value}, {detail}").trim_matches([':', ',', ' ']))
        });
        format!("{title}: {}", tiles.into_iter().collect::<Vec<_>>().join(" "))
    }));

    texts.push(say + &list(&facts.event));
    // The same words for every sender let a teacher count the answers of a class.
    let choices = decision.choices.iter().enumerate().map(|(index, (_, label))| Choice {
        line: 0,
        criterion: Criterion::Given(index == question.answer),
        text: label.replace("{from}", "the sender"),
        feedback: None,
    });

    let ask = LessonQuestion {
        line: 0,
        text: format!("{} What do you do?", decision.policy),
        offers: Offers::Choices(choices.collect()),
        until: script.clone(),
        answer: question.trap.iter().map(|_| mistake.harm.into()).collect(),
    };
    Card { texts, prompt: Prompt::Ask(ask), ..Card::new(step, 0, script) }
}
