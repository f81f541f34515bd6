//! The moment that says how things stand, once there is no more news.

use faultline_sim::{Time, tr};

use super::{Moment, Source, Topic};
use crate::Session;
use crate::explain::headline::CheckedHeadline;
use crate::explain::names::words::format_span;

/// Returns the outcome that is due at `time`. The run has been played up to `until` without any more news.
pub(super) fn after_news(session: &Session, time: Time, until: Time) -> Moment {
    let returns = failures_between(session, time, until);
    let is_failing = session.run_at_time(time).service().failed;

    // Prevents "n5 is the leader" in a lull between two elections: the outcome waits until the trouble is in the picture.
    // Case: bully `elections-that-never-end-are-the-outcome`.
    let time = returns.first().filter(|_| !is_failing).map_or(time, |it| *it);
    let outcome = state(session, time);
    if returns.last().is_some_and(|it| *it > time) { keeps_happening(outcome) } else { outcome }
}

/// Returns the moment for a *Step* that has found nothing to tell between `start` and `end`.
pub(super) fn without_news(session: &Session, start: Time, end: Time) -> Moment {
    match failures_between(session, start, end)[..] {
        [only] => state(session, only),
        [.., last] => keeps_happening(state(session, last)),
        [] if start == end => state(session, end),
        [] => {
            let time = format_span(end.since(start));
            let text = tr!("No new kind of event has happened in the last {time}.");
            with_remark(state(session, end), "nothing_new", &text)
        }
    }
}

/// Returns the times after `start`, up to `end`, at which users began to fail.
fn failures_between(session: &Session, start: Time, end: Time) -> Vec<Time> {
    let run = session.run_at_time(end);
    run.failures().iter().map(|(begin, _)| *begin).filter(|it| *it > start).collect()
}

fn state(session: &Session, time: Time) -> Moment {
    let run = session.run_at_time(time);
    Moment::new(time, Source::Outcome, CheckedHeadline::outcome(session.lab(), &*run))
}

fn keeps_happening(outcome: Moment) -> Moment {
    with_remark(outcome, "keeps_happening", tr!("This keeps happening."))
}

fn with_remark(mut outcome: Moment, id: &'static str, text: &str) -> Moment {
    let remark = CheckedHeadline::notice(id, text);
    outcome.headline = outcome.headline.among(&[&outcome.headline, &remark]);
    outcome.topics.push(Topic { source: Source::Outcome, id, reason: None });
    outcome
}
