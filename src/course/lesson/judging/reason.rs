//! Explains why a try has missed a goal: in the lesson's words, with what was measured, and with the checked headline.

use faultline_play::Session;
use faultline_play::explain::headline::CheckedHeadline;
use faultline_play::explain::names::words::{format_clock, format_span};
use faultline_sim::language::join_sentences;
use faultline_sim::{Span, Time, tr};

use super::criteria_tracker::CriterionStatus;
use crate::lesson::Criterion;

/// The texts of a lesson's `missed` lines, by the line number of their goal.
pub type GoalExplanations = std::collections::BTreeMap<usize, String>;

/// Returns the reason for a missed goal. `judged_at` is the time at which the try ended.
pub(crate) fn missed_goal_reason(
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
            let held = format_span(status.longest_hold);
            let needed = format_span(*needed);
            if status.holds {
                return tr!(
                    "After the last action, the goal held for at most {held} at a time, and must hold for {needed}."
                );
            }

            (
                tr!(
                    "After the last action, the goal held for only {held} of the required {needed}."
                ),
                judged_at,
            )
        }
        _ => (String::new(), judged_at),
    };

    let run = session.run_at_time(time);
    let headline = CheckedHeadline::of(session.lab(), &*run, &run.outline());
    let clock = format_clock(time);
    let state = headline.sentence.text;
    let more = headline.more;

    // Translators: {clock} is a time, and {state} is a whole sentence.
    let state = tr!("At {clock}: {state}");
    join_sentences(&[measured.as_str(), &state, &more]).trim().into()
}

/// Puts the time before the description of an event.
pub(crate) fn timed_event(time: Time, event: &str) -> String {
    tr!("{label}: {value}", label = format_clock(time), value = event)
}
