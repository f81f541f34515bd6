//! Explains why a try has missed a goal: in the lesson's words, with what was measured, and with the checked headline.

use faultline_play::Session;
use faultline_play::headline::CheckedHeadline;
use faultline_play::script::clean;
use faultline_play::script::parse::join_prose;
use faultline_play::words::{format_clock, format_span};
use faultline_sim::{Span, Time};

use super::criteria_tracker::CriterionStatus;
use super::{Criterion, Lesson, Prompt};
use crate::bullet::strip_bullet;

/// The texts of a lesson's `missed` lines, each with the number of its step and the displayed text of its goal.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct GoalExplanations(Vec<(usize, String, String)>);

impl GoalExplanations {
    /// Collects the explanations from the text from which `lesson` was read.
    pub fn new(lesson: &Lesson, text: &str) -> GoalExplanations {
        let explanations = clean::lines(text).filter_map(|line| {
            let words = line.words();
            let (keyword, explanation) = strip_bullet(&words).split_first()?;
            keyword.text.trim_end_matches(':').eq_ignore_ascii_case("missed").then_some(())?;
            let card = lesson.cards.iter().rfind(|card| card.line < line.number)?;
            let Prompt::Try(task) = &card.then else { return None };
            let goal = task.goals.iter().rfind(|goal| goal.line < line.number)?;
            let named = |text: &str| card.script.setup.lab().with_node_names(text);
            Some((card.step + 1, named(&goal.text), named(&join_prose(explanation))))
        });
        GoalExplanations(explanations.collect())
    }

    /// Returns the explanation of a goal, given its step and its text as they are in the [card's view](super::CardView).
    pub fn get(&self, step: usize, goal: &str) -> Option<&str> {
        self.0.iter().find(|it| it.0 == step && it.1 == goal).map(|it| it.2.as_str())
    }
}

/// Returns the reason for a missed goal. `judged_at` is the time at which the try ended.
pub(super) fn missed_goal_reason(
    session: &Session,
    criterion: &Criterion,
    status: &CriterionStatus,
    judged_at: Time,
) -> String {
    let (measured, time) = match criterion {
        Criterion::During(_, begin, _) if status.has_failed => {
            (String::new(), status.changed_at.max(*begin))
        }
        _ if status.has_failed => (String::new(), status.changed_at),
        Criterion::Holds(_, needed) if status.longest_hold > Span::ZERO => {
            let (held, needed) = (format_span(status.longest_hold), format_span(*needed));
            if status.holds {
                return format!(
                    "After the last action, the goal held for at most {held} at a time, and must hold for {needed}."
                );
            }
            (
                format!(
                    "After the last action, the goal held for only {held} of the required {needed}."
                ),
                judged_at,
            )
        }
        _ => (String::new(), judged_at),
    };
    let run = session.run_at_time(time);
    let headline = CheckedHeadline::of(session.lab(), &*run, &run.outline());
    let (clock, state, more) = (format_clock(time), headline.sentence.text, headline.more);
    format!("{measured} At {clock}: {state} {more}").trim().into()
}
