//! *Be the node*: rounds of questions in which the learner decides for one node, and the lab's state machine judges.
//!
//! A [`PracticeLine`] determines a [`Round`], which is derived from the lab's [`Book`]. `lesson::read` wraps it in a lesson.

mod book;
mod derive;
mod harm;
mod order;
mod request;
mod situation;

use faultline_kit::{Lab, RuleText};
use faultline_play::{Script, ScriptError};

use faultline_sim::language::{fill, in_english, translate};
use faultline_sim::practice::Facts;
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::trace::Cause;
use faultline_sim::{NodeId, StepIndex, Time, msg};

use crate::shuffle::shuffled;
pub use book::{Book, DecisionKind, Mistake};
pub use harm::VisibleHarm;
pub use order::asking_order;
use request::error_at;
pub use request::{PracticeLine, is_request, line_of};

/// The name of the mode.
pub const TITLE: &str = msg!("Be the node");

/// The duration of a round.
pub(crate) const MINUTES: u64 = 5;

/// The labs that have a `practice.txt`. The page needs this list before it loads any of them.
pub const LABS: [&str; 6] = ["raft", "breaker", "bully", "retry", "shed", "heartbeat"];

/// Maximum number of mistakes in a round.
pub const MISTAKES_MAX: usize = 5;

/// Two questions for each of a few mistakes, shuffled.
#[derive(Clone, Debug, PartialEq)]
pub struct Round {
    /// What the round was generated from.
    pub request: PracticeLine,
    /// The mistakes that the round asks about.
    pub mistakes: Vec<Mistake>,
    /// The questions in the order in which a submission numbers them. They are asked in another order.
    pub questions: Vec<PracticeQuestion>,
    /// A question about another mistake, which separates the questions of a round that has only one.
    spacer: Option<PracticeQuestion>,
}

/// A question as the learner meets it.
#[derive(Clone, Debug, PartialEq)]
pub struct Turn {
    /// The question that is asked.
    pub question: PracticeQuestion,
    /// Its index in [`Round::questions`], or `None` if it is neither submitted nor graded.
    pub index: Option<usize>,
}

/// One step of a correct run, at which the learner decides.
#[derive(Clone, Debug, PartialEq)]
pub struct PracticeQuestion {
    /// The mistake that the question is about.
    pub mistake: Mistake,
    /// The kind of decision.
    pub decision: DecisionKind,
    /// The run.
    pub script: Script,
    /// The step that decides.
    pub step: StepIndex,
    /// The time of that step.
    pub time: Time,
    /// The facts in English.
    pub facts: Facts,
    /// The index of the choice that the correct run makes.
    pub answer: usize,
    /// The effect of the mistake in this situation, or `None` for a look-alike.
    pub trap: Option<Trap>,
}

/// The choice that the run with the bug makes, and its consequence.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Trap {
    /// The index of the choice.
    pub choice: usize,
    /// The consequence.
    pub harm: BugEffect,
}

/// An outcome that occurs only with the bug.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum BugEffect {
    /// An invariant breaks at this time, or a goal is missed when the run ends at this time.
    At(Time),
    /// A metric ends worse.
    Worse {
        /// The value with the bug.
        with: u64,
        /// The value without it.
        without: u64,
    },
}

/// A question in the reader's language, with the reason for its answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Wording {
    /// The facts that decide.
    pub facts: Facts,
    /// The protocol's name for the message. It is empty for a timer.
    pub kind: &'static str,
    /// The nodes other than the sender and the one that decides.
    pub others: Vec<NodeId>,
    /// The sentence that says what happens.
    pub say: String,
    /// The label of each choice.
    pub choices: Vec<String>,
    /// The rule that has decided, and its reason in this step.
    pub rule: RuleText,
    /// The reason in this step.
    pub because: String,
    /// The time at which the script stops.
    pub end: Time,
}

impl Round {
    /// Generates the round of a line. `number` replaces the line's own.
    pub fn read(
        text: &str,
        labs: &[&'static Lab],
        number: Option<u64>,
    ) -> Result<Round, ScriptError> {
        let request = PracticeLine::read(text)?;
        let lab = labs
            .iter()
            .find(|it| it.id == request.lab)
            .ok_or_else(|| error_at((1, 1), "this lab is not loaded".into()))?;
        let book = Book::of(lab);
        let number = number.or(request.number).unwrap_or(1);
        let stream = |index| Rng::new(number, Purpose::Outside(index), 0);

        let named = request.mistakes.iter().map(|(id, at)| {
            let known = book.mistakes.iter().map(|it| it.id).collect::<Vec<_>>().join(", ");
            book.mistakes.iter().copied().find(|it| it.id == id).ok_or_else(|| {
                error_at(*at, format!("there is no mistake `{id:.40}`; there are {known}"))
            })
        });

        let mut mistakes = named.collect::<Result<Vec<_>, _>>()?;
        if mistakes.is_empty() {
            mistakes
                .extend(shuffled(&book.mistakes, &mut stream(1)).into_iter().take(MISTAKES_MAX));
        }

        let derived = in_english(|| {
            let mut deriver = derive::Deriver::new(lab, &book, stream(0));
            let pairs = mistakes.iter().map(|it| deriver.pair(*it)).collect::<Option<Vec<_>>>()?;
            let [only] = mistakes[..] else { return Some((pairs, None)) };

            // Another kind of decision separates the two questions best.
            let mut others =
                shuffled(book.mistakes.iter().filter(|it| **it != only), &mut stream(1));
            others.sort_by_key(|it| it.decision == only.decision);
            let spacer = others.into_iter().find_map(|it| deriver.pair(*it));
            Some((pairs, spacer.map(|[trap, _]| trap)))
        });

        let (pairs, spacer) = derived
            .ok_or_else(|| error_at((1, 1), "this number gives no round: choose another".into()))?;
        Ok(Round {
            request,
            mistakes,
            questions: shuffled(pairs.into_iter().flatten(), &mut stream(2)),
            spacer,
        })
    }

    /// Returns what the learner is asked, in order. No two neighbours are about the same mistake.
    pub fn turns(&self) -> Vec<Turn> {
        let graded = |index: usize| Turn {
            question: self.questions[index].clone().moved_to_harm(),
            index: Some(index),
        };
        let mut turns: Vec<Turn> = self.asking_order().into_iter().map(graded).collect();

        if let Some(spacer) = &self.spacer {
            turns.insert(1, Turn { question: spacer.clone().moved_to_harm(), index: None });
        }
        turns
    }

    /// Returns the indexes of the graded questions in the order in which they are asked.
    pub fn asking_order(&self) -> Vec<usize> {
        let mistakes: Vec<_> = self.questions.iter().map(|it| it.mistake.id).collect();
        asking_order(&mistakes)
    }
}

impl Mistake {
    /// Returns the script in which every node has this bug.
    pub fn seeded_into(&self, script: &Script) -> Script {
        let mut script = script.clone();
        script.setup.set_variant(self.id).expect("a mistake is a variant of its lab");
        script
    }
}

impl PracticeQuestion {
    /// Replays the correct run, and describes the decision in the current language.
    pub fn wording(&self) -> Wording {
        let mut player = derive::start(&self.script, false);
        let lab = self.script.setup.lab();
        while player.run().next_step() < self.step && player.advance().is_some() {}

        let mut run = player.run().snapshot();
        let (facts, step) =
            run.next_facts().zip(run.step()).expect("a replay reaches the same decision");
        while player.advance().is_some() {}

        let firing = step
            .fired
            .iter()
            .find(|it| self.decision.choices[self.answer].0.contains(&it.rule))
            .expect("a rule of the answer has fired");

        let rule = lab
            .rulebook()
            .rules
            .into_iter()
            .find(|it| it.name == firing.rule)
            .expect("the rulebook has every rule");

        let named = |text| {
            lab.with_node_names(&fill(translate(text), &|_| facts.from.map(|it| it.to_string())))
        };
        let reason = self.decision.reasons.iter().find(|(rule, _)| *rule == firing.rule);

        let nodes = run.outline().nodes.into_iter().map(|it| it.id);
        Wording {
            kind: if let Cause::Deliver(message) = &step.cause { message.kind } else { "" },
            others: nodes.filter(|it| *it != facts.me && Some(*it) != facts.from).collect(),
            say: named(self.decision.say),
            choices: self.decision.choices.iter().map(|it| named(it.1)).collect(),
            because: reason.map_or(lab.with_node_names(&firing.because), |(_, text)| named(text)),
            end: player.run().now(),
            rule,
            facts,
        }
    }
}
