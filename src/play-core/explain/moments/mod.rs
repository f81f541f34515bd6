//! The moments of a run: the instants at which *Step*, *Back* and a clicker stop, each with one sentence.
//!
//! A moment is an action, a caption, a newly reached step of the chain, or a turning point or claim whose kind is new
//! since the last action. Moments depend only on the run, so both directions visit the same ones.

mod scanner;
mod sentences;
mod turns;

use faultline_sim::{Span, Time, tr};

use crate::explain::headline::CheckedHeadline;
use crate::explain::words::format_span;
use crate::{CHANGE_MAX, RunId, Session};
use scanner::Scanner;

/// The time between two checks of the claim, and the longest gap between turning points that merge.
const INTERVAL: Span = Span::from_ms(100);

/// An instant at which a move stops. The run is shown after all events of that instant.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Moment {
    /// The simulated time.
    pub time: Time,
    /// The sentence. Its id names a claim, a rule or a stage of the chain, or is `say`, `action` or `nothing_new`.
    pub headline: CheckedHeadline,
}

/// Finds the moments around a session's playhead. It plays a copy, so the session's future stays open.
#[derive(Default)]
pub struct Moments {
    /// The scanned run with its number of the learner's inputs, and the scan.
    scan: Option<((RunId, usize), Scanner)>,
}

impl Moments {
    /// Returns the next moment. If there is none within [`CHANGE_MAX`], the result says that nothing new happened.
    pub fn next(&mut self, session: &Session) -> Moment {
        let (now, limit) = (session.clock(), session.clock() + CHANGE_MAX);
        let scanner = self.scanner(session, now);
        scanner.scan(limit, |it| it.time > now);
        let next = scanner.found.iter().find(|it| now < it.time && it.time <= limit);
        next.cloned().unwrap_or_else(|| {
            let time = limit.min(scanner.clock()).max(now);
            let text = tr!(
                "Nothing new happened for {duration}.",
                duration = format_span(time.since(now))
            );
            Moment { time, headline: CheckedHeadline::notice("nothing_new", &text) }
        })
    }

    /// Returns the latest moment before the playhead.
    pub fn previous(&mut self, session: &Session) -> Option<Moment> {
        let before = Time(session.clock().0.checked_sub(1)?);
        let scanner = self.scanner(session, before);
        scanner.scan(before, |_| false);
        scanner.found.iter().rfind(|it| it.time <= before).cloned()
    }

    /// Returns the moments from the last action up to `until`. Earlier ones are included if they are already known.
    pub fn up_to(&mut self, session: &Session, until: Time) -> &[Moment] {
        let scanner = self.scanner(session, until.min(session.clock()));
        scanner.scan(until, |_| false);
        &scanner.found[..scanner.found.partition_point(|it| it.time <= until)]
    }

    /// Returns a scan that begins no later than the last action up to `time`.
    fn scanner(&mut self, session: &Session, time: Time) -> &mut Scanner {
        let run = (session.run_id(), session.inputs().filter(|it| !it.is_scripted()).count());
        let actions = session.inputs().map(|it| it.time).take_while(|it| *it <= time);
        let start = actions.last().unwrap_or(Time::ZERO);
        self.scan.take_if(|(known, scanner)| {
            *known != run || !(scanner.start..=scanner.clock()).contains(&start)
        });
        &mut self.scan.get_or_insert_with(|| (run, Scanner::new(session, start))).1
    }
}

impl Moment {
    /// Returns the moment of the script's captions at the playhead, if there are any.
    pub fn caption(session: &Session) -> Option<Moment> {
        Some(Moment { time: session.clock(), headline: sentences::caption(session)? })
    }

    /// Returns the single event before the playhead as a moment.
    pub fn last_event(session: &mut Session) -> Option<Moment> {
        let step = session.step_at(session.position().checked_sub(1)?)?;
        Some(Moment {
            time: session.clock(),
            headline: CheckedHeadline::notice("event", &session.sentence(&step)),
        })
    }
}
