//! Searches a run for events that match a filter, outwards from the current position. The search is incremental, so
//! that the page stays responsive on long runs.

use std::collections::VecDeque;
use std::ops::Range;

use faultline_sim::language;
use faultline_sim::{NodeId, StepIndex};

use crate::{MarkKind, RunId, Session, StepMark};

/// A filter for the event log.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct LogFilter {
    /// Whether to match only turning points.
    pub key_events: bool,
    /// If set, matches only this node's events.
    pub node: Option<NodeId>,
    /// If set, matches only events of this kind.
    pub kind: Option<MarkKind>,
    /// Text that the event's description must contain, ignoring case: `term 4`.
    pub words: String,
}

/// Number of matches to find before the current position.
const MATCHES_BEFORE: usize = 160;
const MATCHES_AFTER: usize = 80;

/// Number of events in a chunk. Each call scans a limited number of chunks. The limit is lower for a text search, which
/// must format each event's description.
const EVENTS_PER_CHUNK: StepIndex = 256;
const CHUNKS_PER_CALL: StepIndex = 400;
const TEXT_CHUNKS_PER_CALL: StepIndex = 8;

/// The state of an incremental search.
#[derive(Debug, Default)]
pub struct Finder {
    filter: LogFilter,
    run: Option<RunId>,
    /// The range of events scanned so far.
    scanned: Range<StepIndex>,
    /// The matching events in that range, in order.
    matches: VecDeque<StepIndex>,
}

impl Finder {
    /// Continues the search. Returns true if the search is unfinished, in which case this method should be called
    /// again.
    pub fn look(&mut self, session: &mut Session, filter: &LogFilter) -> bool {
        let run = session.run_id();
        let position = session.position();
        let known = session.marks().len();
        let chunks = if filter.words.is_empty() { CHUNKS_PER_CALL } else { TEXT_CHUNKS_PER_CALL };
        let near = self.scanned.start..=self.scanned.end + chunks * EVENTS_PER_CHUNK;

        let same = self.run == Some(run) && self.filter == *filter && self.scanned.end <= known;
        if !same || !near.contains(&position) {
            let filter = filter.clone();
            let scanned = position..position;
            *self = Finder { filter, run: Some(run), scanned, matches: VecDeque::new() };
        }

        for _ in 0..chunks {
            let before = self.matches_before(position);
            let start = self.scanned.start;
            let end = self.scanned.end;
            let lacks_earlier = before < MATCHES_BEFORE && start > 0;

            let lacks_later = self.matches.len() - before < MATCHES_AFTER && end < known;
            // First extend the scanned range forwards to the current position. Then look for earlier matches, and
            // finally for later matches.
            if end < position || lacks_later && !lacks_earlier {
                let chunk = end..known.min(end + EVENTS_PER_CHUNK);
                self.scanned.end = chunk.end;
                let matching = self.matching_steps(session, chunk);
                self.matches.extend(matching);
            } else if lacks_earlier {
                let chunk = start.saturating_sub(EVENTS_PER_CHUNK)..start;
                self.scanned.start = chunk.start;
                let matching = self.matching_steps(session, chunk);
                for step in matching.into_iter().rev() {
                    self.matches.push_front(step);
                }
            } else {
                return false;
            }

            // Drop matches that have fallen far behind the current position.
            while self.matches_before(position) > 2 * MATCHES_BEFORE + EVENTS_PER_CHUNK as usize {
                self.scanned.start = self.matches.pop_front().map_or(0, |step| step + 1);
            }
        }
        true
    }

    /// Returns the matches nearest to `position`, in order.
    pub fn around(&self, position: StepIndex) -> impl Iterator<Item = StepIndex> {
        let before = self.matches_before(position);
        self.matches
            .iter()
            .copied()
            .skip(before.saturating_sub(MATCHES_BEFORE))
            .take(before.min(MATCHES_BEFORE) + MATCHES_AFTER)
    }

    /// Returns the number of matches before `position`.
    fn matches_before(&self, position: StepIndex) -> usize {
        self.matches.partition_point(|step| *step < position)
    }

    fn matching_steps(&self, session: &mut Session, steps: Range<StepIndex>) -> Vec<StepIndex> {
        let LogFilter { key_events, node, kind, words } = &self.filter;
        let fits = |(_, mark): &(StepIndex, &StepMark)| {
            (!key_events || mark.turning)
                && node.is_none_or(|node| mark.node == Some(node))
                && kind.is_none_or(|kind| mark.kind == kind)
        };

        let mut matching: Vec<StepIndex> =
            session.marks().range(steps).filter(fits).map(|(step, _)| step).collect();
        let words = words.trim().to_lowercase();
        let (Some(&first), Some(&last)) = (matching.first(), matching.last()) else {
            return matching;
        };

        if !words.is_empty() {
            let records = session.steps(first..last + 1);
            matching.retain(|step| {
                let record = &records[(step - first) as usize];
                let is_match = || session.sentence(record).to_lowercase().contains(&words);
                is_match() || language::current().is_some() && language::in_english(is_match)
            });
        }
        matching
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::RING;
    use faultline_kit::Setup;
    use faultline_sim::{Input, Span};

    /// Returns a run of at least 30,000 events, in which n1 crashes and restarts early on.
    fn long_session() -> Session {
        let mut session = Session::new(Setup::new(&RING, 1)).unwrap();
        session.play_for(Span::from_ms(500), 10_000);
        session.act(Input::Crash(NodeId::server(1))).unwrap();
        session.act(Input::Restart(NodeId::server(1))).unwrap();
        while session.position() < 30_000 {
            session.play_for(Span::from_secs(600), 50_000);
        }
        session
    }

    fn find_all(session: &mut Session, filter: &LogFilter) -> Vec<StepIndex> {
        let mut finder = Finder::default();
        while finder.look(session, filter) {}
        finder.around(session.position()).collect()
    }

    #[test]
    fn an_event_far_before_the_current_position_is_found() {
        let mut session = long_session();
        let crash = session.marks().range(0..100).find(|it| it.1.kind == MarkKind::Input);
        let crash = crash.expect("the crash was recorded").0;
        let words = session.step_at(crash).map(|step| session.sentence(&step)).unwrap();
        let filter = LogFilter { words: words.to_uppercase(), ..LogFilter::default() };
        assert_eq!(find_all(&mut session, &filter), [crash], "{words}");
        let filter = LogFilter { kind: Some(MarkKind::Input), ..LogFilter::default() };
        assert_eq!(find_all(&mut session, &filter), [crash, crash + 1]);
    }

    #[test]
    fn an_empty_filter_matches_the_events_around_each_position() {
        let mut session = long_session();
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
