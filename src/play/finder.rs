//! Finds the events of a run that fit a filter, from the present backwards: a part of the run at a time, so that the page
//! stays quick however long the run is.

use std::collections::VecDeque;
use std::ops::Range;

use faultline_sim::{NodeId, StepIndex};

use super::{Mark, MarkKind, RunId, Session};

/// Which events are wanted.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct LogFilter {
    /// Turning points only.
    pub key_events: bool,
    pub node: Option<NodeId>,
    pub kind: Option<MarkKind>,
    /// What the sentence about the event must contain: `term 4`.
    pub words: String,
}

/// So many events are looked for before the present, and after it as far as the run is known.
const BEFORE: usize = 160;
const AFTER: usize = 80;

/// Events are looked at in pieces of this many, and so many pieces at a time: fewer if each event has to be put into
/// words.
const PIECE: StepIndex = 256;
const PIECES: StepIndex = 400;
const PIECES_IN_WORDS: StepIndex = 8;

/// What was found so far.
#[derive(Debug, Default)]
pub struct Finder {
    filter: LogFilter,
    run: Option<RunId>,
    /// The events that were looked at.
    seen: Range<StepIndex>,
    /// Those of them that fit, in order.
    found: VecDeque<StepIndex>,
}

impl Finder {
    /// Looks on. True if there is more to be looked at: call it again.
    pub fn look(&mut self, session: &mut Session, filter: &LogFilter) -> bool {
        let (run, position, known) = (session.run_id(), session.position(), session.marks().len());
        let pieces = if filter.words.is_empty() { PIECES } else { PIECES_IN_WORDS };
        let near = self.seen.start..=self.seen.end + pieces * PIECE;
        let same = self.run == Some(run) && self.filter == *filter && self.seen.end <= known;
        if !same || !near.contains(&position) {
            let (filter, seen) = (filter.clone(), position..position);
            *self = Finder { filter, run: Some(run), seen, found: VecDeque::new() };
        }
        for _ in 0..pieces {
            let before = self.before(position);
            let (start, end) = (self.seen.start, self.seen.end);
            let lacks_earlier = before < BEFORE && start > 0;
            let lacks_later = self.found.len() - before < AFTER && end < known;
            // What lies between the present and what was looked at comes first, then the past.
            if end < position || lacks_later && !lacks_earlier {
                let piece = end..known.min(end + PIECE);
                self.seen.end = piece.end;
                let fitting = self.fitting(session, piece);
                self.found.extend(fitting);
            } else if lacks_earlier {
                let piece = start.saturating_sub(PIECE)..start;
                self.seen.start = piece.start;
                let fitting = self.fitting(session, piece);
                fitting.into_iter().rev().for_each(|step| self.found.push_front(step));
            } else {
                return false;
            }
            // As time goes on, what lies far back is left behind.
            while self.before(position) > 2 * BEFORE + PIECE as usize {
                self.seen.start = self.found.pop_front().map_or(0, |step| step + 1);
            }
        }
        true
    }

    /// What was found around a position, in order: the events that are nearest to it.
    pub fn around(&self, position: StepIndex) -> impl Iterator<Item = StepIndex> {
        let before = self.before(position);
        self.found
            .iter()
            .copied()
            .skip(before.saturating_sub(BEFORE))
            .take(before.min(BEFORE) + AFTER)
    }

    /// How many events were found before a position.
    fn before(&self, position: StepIndex) -> usize {
        self.found.partition_point(|step| *step < position)
    }

    fn fitting(&self, session: &mut Session, steps: Range<StepIndex>) -> Vec<StepIndex> {
        let LogFilter { key_events, node, kind, words } = &self.filter;
        let fits = |(_, mark): &(StepIndex, &Mark)| {
            (!key_events || mark.turning)
                && node.is_none_or(|node| mark.node == Some(node))
                && kind.is_none_or(|kind| mark.kind == kind)
        };
        let mut fitting: Vec<StepIndex> =
            session.marks().range(steps).filter(fits).map(|(step, _)| step).collect();
        let words = words.trim().to_lowercase();
        let (Some(&first), Some(&last)) = (fitting.first(), fitting.last()) else { return fitting };
        if !words.is_empty() {
            let told = session.steps(first..last + 1);
            fitting.retain(|step| {
                let sentence = session.sentence(&told[(step - first) as usize]);
                sentence.to_lowercase().contains(&words)
            });
        }
        fitting
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::RING;
    use faultline_kit::Setup;
    use faultline_sim::{Input, Span};

    /// A run of many thousands of events, in which n1 was killed at the beginning.
    fn long() -> Session {
        let mut session = Session::new(Setup::new(&RING, 1)).unwrap();
        session.play_for(Span::from_ms(500), 10_000);
        session.act(Input::Crash(NodeId::server(1))).unwrap();
        session.act(Input::Restart(NodeId::server(1))).unwrap();
        while session.position() < 30_000 {
            session.play_for(Span::from_secs(600), 50_000);
        }
        session
    }

    fn all(session: &mut Session, filter: &LogFilter) -> Vec<StepIndex> {
        let mut finder = Finder::default();
        while finder.look(session, filter) {}
        finder.around(session.position()).collect()
    }

    #[test]
    fn an_event_is_found_however_far_back_it_lies() {
        let mut session = long();
        let crash = session.marks().range(0..100).find(|it| it.1.kind == MarkKind::Input);
        let crash = crash.expect("it was done").0;
        let words = session.step_at(crash).map(|step| session.sentence(&step)).unwrap();
        let filter = LogFilter { words: words.to_uppercase(), ..LogFilter::default() };
        assert_eq!(all(&mut session, &filter), [crash], "{words}");
        let filter = LogFilter { kind: Some(MarkKind::Input), ..LogFilter::default() };
        assert_eq!(all(&mut session, &filter), [crash, crash + 1]);
    }

    #[test]
    fn without_a_filter_the_events_around_the_present_are_found_as_it_moves() {
        let mut session = long();
        let mut finder = Finder::default();
        let end = session.end().0;
        for position in [end, 10_000, 10_100, 9_000, 3, end - 50] {
            session.seek_step(position);
            while finder.look(&mut session, &LogFilter::default()) {}
            let found: Vec<StepIndex> = finder.around(position).collect();
            let wanted = position.saturating_sub(160)..end.min(position + 80);
            assert_eq!(found, wanted.collect::<Vec<_>>(), "around {position}");
        }
    }
}
