//! Limits how often the headline changes during playback. A headline stays long enough to be read, but never after it
//! has become false. A fault is told when it happens, and not again after later news. An action of the learner is
//! answered by a claim that it has made true, or else by its own sentence.

use faultline_kit::headline::HeadlineFile;
use faultline_sim::stage::Priority;
use faultline_sim::{Scene, StepIndex};

use super::acted::Acted;
use super::{CheckedHeadline, GENERAL_HEADLINES, most_important};
use crate::{RunId, Session};

/// Minimum time that a headline stays while it is true, in milliseconds.
const MIN_DURATION_MS: f64 = 1_500.0;

/// A headline that becomes false sooner than this could not be read, in milliseconds.
const UNREADABLE_DURATION_MS: f64 = 400.0;

/// Number of unreadable headlines in a row after which the pacer chooses a steadier one.
const UNREADABLE_IN_A_ROW_MAX: u32 = 2;

/// Chooses the headline of each frame.
#[derive(Default)]
pub struct HeadlinePacer {
    /// The id of the current headline, and the wall-clock time in milliseconds at which it appeared.
    shown: Option<(&'static str, f64)>,
    /// The id of each candidate of the last frame, and the time since which it has been a candidate.
    true_since: Vec<(&'static str, f64)>,
    unreadable_in_a_row: u32,
    /// The ids of the headlines that became false before they could be read.
    unreadable: Vec<&'static str>,
    /// The run and the position at which playback last had other news than a fault.
    latest_news: Option<(RunId, StepIndex)>,
    /// The learner's latest action that was at the playhead.
    acted: Option<Acted>,
}

impl HeadlinePacer {
    /// Lets the next headline appear immediately, for example in response to an action.
    pub fn reset(&mut self) {
        *self = HeadlinePacer { latest_news: self.latest_news, ..HeadlinePacer::default() };
    }

    /// Returns the headline for a session's present scene. Unlike [`choose`](HeadlinePacer::choose), this knows the
    /// age of a fault.
    pub fn follow(
        &mut self,
        session: &Session,
        scene: &Scene,
        is_playing: bool,
        now_ms: f64,
    ) -> CheckedHeadline {
        // In a manual network, every delivery is an action, and would hide the state of the protocol.
        let acted = if session.is_network_manual() {
            None
        } else {
            Acted::at_playhead(session, &mut self.acted)
        };
        if !is_playing {
            self.reset();
        }
        self.latest_news
            .take_if(|(run, position)| *run != session.run_id() || *position > session.position());

        let mut candidates = CheckedHeadline::candidates(session.lab(), session.run(), scene);
        let fault = scene.faults_from(|it| it.is_fault()).filter(|it| it.present).last();
        let is_new = fault.is_some_and(|it| it.introduced().time == scene.time);
        let is_old = fault.zip(self.latest_news).is_some_and(|(it, (_, news))| it.known < news);
        if is_new {
            // The last candidate wins a tie. Otherwise "n4 can lead" would answer a cut that nothing has mentioned.
            if let Some(index) = candidates.iter().position(only_names_fault) {
                candidates[index..].rotate_left(1);
            }
        } else if is_old {
            // "n4 has crashed" after "n3 is the new leader" would read as a second crash.
            let shown = self.shown.map(|(id, _)| id);
            candidates.retain(|it| !only_names_fault(it) || Some(it.id) == shown);
        }

        if let Some(acted) = acted {
            // Otherwise "n3 is the new leader" would answer a cut, and "n1 is cut off" a restart.
            candidates.retain(|it| acted.has_caused(it) && (is_new || !only_names_fault(it)));
            candidates.push(acted.headline.clone());
            self.acted = Some(acted);
        } else if let Some(acted) = &self.acted
            && self.shown.is_some_and(|(id, since)| {
                id == acted.headline.id && now_ms - since < MIN_DURATION_MS
            })
        {
            candidates.push(acted.headline.clone());
        }

        if is_playing && !only_names_fault(most_important(&candidates)) {
            self.latest_news = Some((session.run_id(), session.position()));
        }
        self.choose(&candidates, now_ms).clone()
    }

    /// Returns one of the [candidates](CheckedHeadline::candidates) for a frame of playback at the wall-clock time
    /// `now_ms`. If events outrun reading, this is a candidate that has stayed true.
    pub fn choose<'a>(
        &mut self,
        candidates: &'a [CheckedHeadline],
        now_ms: f64,
    ) -> &'a CheckedHeadline {
        self.true_since = candidates.iter().map(|it| (it.id, self.since(it.id, now_ms))).collect();
        let best = most_important(candidates);
        let (id, since) = self.shown.unwrap_or((best.id, now_ms));
        let age = now_ms - since;
        let next = match candidates.iter().rfind(|it| it.id == id) {
            Some(still_true) if age < MIN_DURATION_MS && id != best.id => still_true,
            None if age < UNREADABLE_DURATION_MS => {
                self.unreadable_in_a_row += 1;
                if !self.unreadable.contains(&id) {
                    self.unreadable.push(id);
                }

                // A quick series of new headlines, as in an election, may end with this one.
                let is_outrun = self.unreadable_in_a_row >= UNREADABLE_IN_A_ROW_MAX
                    && self.unreadable.contains(&best.id);
                if is_outrun { self.steadiest(candidates, now_ms).unwrap_or(best) } else { best }
            }
            Some(_) | None => best,
        };

        // A steady headline that was chosen for its steadiness does not show that events have slowed down.
        if age >= MIN_DURATION_MS && id == best.id {
            self.unreadable_in_a_row = 0;
        }
        self.shown = Some((next.id, if next.id == id { since } else { now_ms }));
        next
    }

    fn since(&self, id: &str, now_ms: f64) -> f64 {
        self.true_since.iter().find(|(known, _)| *known == id).map_or(now_ms, |(_, since)| *since)
    }

    /// Returns the most important candidate among those that have been true for long enough to be read.
    fn steadiest<'a>(
        &self,
        candidates: &'a [CheckedHeadline],
        now_ms: f64,
    ) -> Option<&'a CheckedHeadline> {
        let is_steady =
            |it: &&CheckedHeadline| now_ms - self.since(it.id, now_ms) >= UNREADABLE_DURATION_MS;
        candidates.iter().filter(is_steady).max_by_key(|it| it.rank())
    }
}

/// Returns whether this is one of the general claims about the present fault, which rank below errors and damage.
fn only_names_fault(headline: &CheckedHeadline) -> bool {
    !headline.is_from_lab
        && !headline.is_service_sentence
        && headline.priority < Priority::Wrong
        && HeadlineFile::cached(GENERAL_HEADLINES, &[]).entry(headline.id).is_some()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::{ProptestConfig, proptest};
    use proptest::test_runner::RngSeed;
    use proptest::{collection, sample};

    use super::*;

    /// Returns the id that the pacer shows when all headlines in `ids` are true. The last one is the most important.
    fn show(pacer: &mut HeadlinePacer, ids: &[&'static str], now_ms: f64) -> &'static str {
        let candidates: Vec<_> = ids.iter().map(|id| CheckedHeadline::notice(id, "")).collect();
        pacer.choose(&candidates, now_ms).id
    }

    #[test]
    fn a_true_headline_stays_long_enough_to_be_read() {
        let mut pacer = HeadlinePacer::default();
        show(&mut pacer, &["crashed"], 0.0);
        assert_eq!(show(&mut pacer, &["crashed", "waiting"], 1_499.0), "crashed");
        assert_eq!(show(&mut pacer, &["crashed", "waiting"], 1_500.0), "waiting");
    }

    #[test]
    fn a_false_headline_is_replaced_in_the_same_frame() {
        let mut pacer = HeadlinePacer::default();
        show(&mut pacer, &["no_leader"], 0.0);
        assert_eq!(show(&mut pacer, &["leader"], 1.0), "leader");
    }

    #[test]
    fn the_arguments_of_a_headline_are_updated_immediately() {
        let mut pacer = HeadlinePacer::default();
        let candidate = |text| CheckedHeadline::notice("needs_votes", text);
        pacer.choose(&[candidate("2")], 0.0);
        let candidates = [candidate("1"), CheckedHeadline::notice("other", "")];
        assert_eq!(pacer.choose(&candidates, 1.0).sentence.text, "1");
    }

    #[test]
    fn a_steady_headline_is_shown_when_events_outrun_reading() {
        let mut pacer = HeadlinePacer::default();
        let frame = |frame: u32| {
            let flickering = ["open", "closed"][frame as usize % 2];
            show(&mut pacer, &["crashed", flickering], f64::from(frame) * 16.0)
        };
        let shown: Vec<&str> = (0..600).map(frame).collect();
        let steady = shown.iter().filter(|id| **id == "crashed").count();
        assert!(steady > 550, "{shown:?}");
    }

    #[test]
    fn the_end_of_a_quick_series_is_shown_immediately() {
        let mut pacer = HeadlinePacer::default();
        show(&mut pacer, &["waiting"], 0.0);
        show(&mut pacer, &["waiting", "needs_votes"], 2_000.0);
        show(&mut pacer, &["waiting", "elected"], 2_100.0);
        assert_eq!(show(&mut pacer, &["waiting", "leader"], 2_200.0), "leader");
    }

    #[test]
    fn a_reset_shows_the_next_headline_immediately() {
        let mut pacer = HeadlinePacer::default();
        show(&mut pacer, &["leader"], 0.0);
        pacer.reset();
        assert_eq!(show(&mut pacer, &["leader", "crashed"], 1.0), "crashed");
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            rng_seed: RngSeed::Fixed(1),
            failure_persistence: None,
            ..ProptestConfig::default()
        })]

        #[test]
        fn a_headline_is_never_false_and_stays_while_it_is_read(
            frames in collection::vec((sample::subsequence(&["a", "b", "c"][..], 1..=3), 1..300_u32), 1..60),
        ) {
            let mut pacer = HeadlinePacer::default();
            let mut now = 0.0;
            let mut last = "";
            let mut changed_at = 0.0;
            for (ids, elapsed) in frames {
                now += f64::from(elapsed);
                let shown = show(&mut pacer, &ids, now);
                assert!(ids.contains(&shown));
                if shown != last {
                    assert!(!ids.contains(&last) || now - changed_at >= 1_500.0);
                    changed_at = now;
                }
                last = shown;
            }
        }
    }
}
