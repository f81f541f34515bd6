//! The content of a printable worksheet: a lesson's cards with the results of their runs, including the answers.

use faultline_play::Session;
use faultline_play::explain::names::placeholders::expand_placeholders;
use faultline_play::script::{Action, Script};
use faultline_play::share::link::Link;
use faultline_sim::{Span, StepIndex, Time};

use super::judging::judge::{Attempt, answer_key, open_session, perform_all};
use super::{Card, Lesson, LessonQuestion, Prompt, Task};

/// How long to run after a solution's last action, unless the task has a time limit.
const SETTLE_TIME: Span = Span::from_secs(60);

/// Interval between checks of the goals.
const CHECK_INTERVAL: Span = Span::from_ms(100);

/// A lesson card prepared for printing.
pub struct PaperCard {
    /// The step's title, if this is the first card of a step.
    pub heading: Option<String>,
    /// The card's paragraphs, with placeholders expanded.
    pub texts: Vec<String>,
    /// The question or task that follows the text, if any.
    pub prompt: PaperPrompt,
}

/// The part of a printed card that the learner fills in.
pub enum PaperPrompt {
    /// The card only has text.
    Nothing,
    /// A multiple-choice question.
    Question(Box<PaperQuestion>),
    /// A task to solve in the lab.
    Task(PaperTask),
}

/// A question prepared for printing, with its answer.
pub struct PaperQuestion {
    /// The question, with placeholders expanded.
    pub text: String,
    /// The choices, in display order.
    pub choices: Vec<PaperChoice>,
    /// The paragraphs of the explanation.
    pub answer: Vec<String>,
    /// The run up to the answer.
    pub run: Session,
    /// The position and time at which the question is asked.
    pub asked: (StepIndex, Time),
}

/// One choice of a printed question.
pub struct PaperChoice {
    /// The text of the choice.
    pub text: String,
    /// The rule's code, if the choice is a rule.
    pub code: Vec<String>,
    /// Whether this is the right answer.
    pub is_right: bool,
    /// Feedback for a learner who picked this wrong choice.
    pub feedback: Option<String>,
}

/// A task prepared for printing, with its solution.
pub struct PaperTask {
    /// The instructions.
    pub text: String,
    /// The allowed actions, in script syntax.
    pub allowed: Vec<String>,
    /// Maximum number of actions.
    pub acts: Option<u64>,
    /// Time limit, in simulated time.
    pub time: Option<Span>,
    /// The description of each goal.
    pub goals: Vec<String>,
    /// Actions that reach the goals, in script syntax.
    pub solution: Vec<String>,
    /// For a programming assignment, a program that reaches the goals.
    pub program: Option<String>,
    /// The paragraphs shown once the goals are reached.
    pub done: Vec<String>,
}

/// Prepares a lesson's cards for printing, in order. An error consists of a line number and a message.
pub fn paper_cards(lesson: &Lesson) -> Result<Vec<PaperCard>, (usize, String)> {
    if lesson.outage.is_some() {
        return Err((1, "an outage has no worksheet: it can only be played on screen".into()));
    }

    let steps: Vec<_> = lesson.cards.iter().map(|card| card.step).collect();
    let order = if lesson.is_round() {
        crate::practice::asking_order(&steps)
    } else {
        (0..steps.len()).collect()
    };

    let mut step = None;
    let mut paper_card = |card: &Card| {
        let begins = step.replace(card.step) != Some(card.step) && lesson.steps.len() > 1;
        let run = open_session(card, None)?;
        let here = (run.position(), run.clock());
        let prompt = match &card.prompt {
            Prompt::Read => PaperPrompt::Nothing,
            Prompt::Ask(question) => {
                PaperPrompt::Question(Box::new(paper_question(card, question, here)?))
            }
            Prompt::Try(task) => PaperPrompt::Task(paper_task(card, task)?),
        };

        Ok(PaperCard {
            heading: begins.then(|| lesson.steps[card.step].clone()),
            texts: card.texts.iter().map(|text| expand_placeholders(text, run.run())).collect(),
            prompt,
        }
        .with_node_names(run.lab()))
    };

    order
        .into_iter()
        .map(|index| &lesson.cards[index])
        .map(|card| paper_card(card).map_err(|why: String| (card.line, why)))
        .collect()
}

fn paper_question(
    card: &Card,
    question: &LessonQuestion,
    asked: (StepIndex, Time),
) -> Result<PaperQuestion, String> {
    let key = answer_key(card, question)?;
    if key.correct_indexes.len() != 1 && !question.is_cancelled() {
        return Err("this question does not have exactly one right choice: check the lesson".into());
    }

    let choices = key.display_order.iter().map(|&index| {
        let offer = key.options[index].clone();
        let is_right = key.correct_indexes.contains(&index);
        let feedback = if !is_right { offer.feedback } else { None };
        PaperChoice { text: offer.text, code: offer.code, is_right, feedback }
    });

    Ok(PaperQuestion {
        choices: choices.collect(),
        text: key.text,
        answer: key.explanation,
        run: open_session(&Card { script: question.until.clone(), ..card.clone() }, None)?,
        asked,
    })
}

fn paper_task(card: &Card, task: &Task) -> Result<PaperTask, String> {
    let program = card.solution().map(str::to_string);
    let card = &card.with_optional_program(card.solution())?;
    let task = if let Prompt::Try(solved) = &card.prompt { solved } else { task };
    let mut run = open_session(card, None)?;
    let mut attempt = Attempt::begin(task, &mut run);
    perform_all(&task.solution, &mut run).map_err(|(_, why)| why)?;

    let over = run.clock() + task.time.unwrap_or(SETTLE_TIME);
    while !attempt.has_reached_all_goals() && run.clock() < over {
        run.play_for(CHECK_INTERVAL, u64::MAX);
        attempt.process_new_steps(&run);
    }

    Ok(PaperTask {
        text: task.text.clone(),
        allowed: task.allowed.clone(),
        program,
        acts: task.acts,
        time: task.time,
        goals: task.goals.iter().map(|goal| goal.text.clone()).collect(),
        solution: task.solution.iter().map(|action| action.words.clone()).collect(),
        done: task.done.iter().map(|text| expand_placeholders(text, run.run())).collect(),
    })
}

/// Returns a link to the run of the lesson's first question or task.
pub fn link_of(lesson: &Lesson) -> Link {
    let script = |card: &Card| match &card.prompt {
        Prompt::Ask(question) => Some(question.until.clone()),
        Prompt::Try(_) => Some(card.script.clone()),
        Prompt::Read => None,
    };
    let first = lesson.cards.iter().find_map(script);
    let mut script: Script = first.unwrap_or_else(|| lesson.cards[0].script.clone());
    script.lines.retain(|line| !matches!(line.act, Action::Say(_)));
    Link::of_script(&script, None)
}
