//! Screen-reader announcements: decides which events of a run are announced, and when.
//!
//! The learner's own actions are announced immediately. During playback, announcements are at least [`PAUSE_MS`] apart,
//! and the events in between are summarized by giving their count and describing the latest event. An announcement has
//! at most [`WORDS_MAX`] words, unless it is a report that the learner requested.

use std::ops::Range;

use faultline_sim::{StepIndex, tr, trn};

use crate::Marks;

/// Minimum interval between two announcements during playback, in milliseconds.
pub const PAUSE_MS: u64 = 2_000;

/// Maximum number of words in an announcement, except in a requested report.
pub const WORDS_MAX: usize = 20;

/// Verbosity of the announcements.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    /// No announcements.
    Off,
    /// The learner's actions and the run's turning points.
    KeyEvents,
    /// Every event.
    All,
}

impl Level {
    /// All levels, from least to most verbose.
    pub const ALL: [Level; 3] = [Level::Off, Level::KeyEvents, Level::All];

    /// Returns the identifier used in storage and in form fields.
    pub fn id(self) -> &'static str {
        match self {
            Level::Off => "off",
            Level::KeyEvents => "key-events",
            Level::All => "all",
        }
    }

    /// Returns the label shown on the page.
    pub fn word(self) -> &'static str {
        match self {
            Level::Off => tr!("announcements" => "Off"),
            Level::KeyEvents => tr!("Key events"),
            Level::All => tr!("All events"),
        }
    }

    /// Parses an identifier returned by [`Level::id`].
    pub fn read(id: &str) -> Option<Level> {
        Level::ALL.into_iter().find(|level| level.id() == id)
    }

    /// Returns the last of `steps` that this level announces during playback, and the number of announced steps.
    pub fn last_announced(
        self,
        marks: &Marks,
        steps: Range<StepIndex>,
    ) -> Option<(StepIndex, u64)> {
        let wanted = |turning: bool| match self {
            Level::Off => false,
            Level::KeyEvents => turning,
            Level::All => true,
        };
        let announced_marks = marks.range(steps).filter(|(_, mark)| wanted(mark.turning));
        announced_marks
            .fold(None, |last, (step, _)| Some((step, last.map_or(1, |(_, count)| count + 1))))
    }
}

/// Rate limiter for announcements. Times are milliseconds on any monotonic clock.
#[derive(Clone, Debug, Default)]
pub struct Announcer {
    announced_at: Option<u64>,
    /// Text of the latest unannounced event, and the total number of unannounced events.
    pending: Option<(String, u64)>,
}

impl Announcer {
    /// Announces the result of a learner's action immediately, discarding any pending events.
    pub fn answer(&mut self, text: &str, now: u64) -> String {
        self.pending = None;
        self.announced_at = Some(now);
        truncate_words(text)
    }

    /// Announces a requested report immediately and in full, discarding any pending events.
    pub fn report(&mut self, text: String, now: u64) -> String {
        self.pending = None;
        self.announced_at = Some(now);
        text
    }

    /// Queues `count` playback events, of which `text` describes the latest. Returns an announcement if one is due.
    pub fn queue_events(&mut self, text: String, count: u64, now: u64) -> Option<String> {
        let before = self.pending.take().map_or(0, |(_, count)| count);
        self.pending = Some((text, before + count));
        self.due(now)
    }

    /// Returns whether events are waiting for their announcement.
    pub fn has_pending(&self) -> bool {
        self.pending.is_some()
    }

    /// Returns an announcement if events are pending and [`PAUSE_MS`] has elapsed since the previous announcement.
    pub fn due(&mut self, now: u64) -> Option<String> {
        if self.announced_at.is_some_and(|announced| now < announced + PAUSE_MS) {
            return None;
        }

        let (text, count) = self.pending.take()?;
        self.announced_at = Some(now);
        let text = match count {
            0 | 1 => text,
            count => trn!(count, "{count} event. Last: {text}", "{count} events. Last: {text}"),
        };
        Some(truncate_words(&text))
    }
}

/// Truncates `text` to [`WORDS_MAX`] words, at the end of a sentence if possible.
fn truncate_words(text: &str) -> String {
    let words: Vec<&str> = text.split_whitespace().collect();
    if words.len() <= WORDS_MAX {
        return words.join(" ");
    }

    let ends = |word: &&str| word.ends_with(['.', '!', '?']);
    match words[..WORDS_MAX].iter().rposition(ends) {
        // Cut at the end of a sentence only if enough words remain. Otherwise the announcement could shrink to just "4
        // events."
        Some(last) if last >= WORDS_MAX / 4 => words[..=last].join(" "),
        Some(_) | None => format!("{} …", words[..WORDS_MAX - 1].join(" ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn learner_actions_are_announced_immediately() {
        let mut announcer = Announcer::default();
        assert_eq!(announcer.answer("n1 crashes.", 0), "n1 crashes.");
        assert_eq!(announcer.answer("n1 restarts.", 1), "n1 restarts.");
    }

    #[test]
    fn playback_announcements_are_two_seconds_apart() {
        let mut announcer = Announcer::default();
        let mut announced = Vec::new();
        for now in (0..10_000).step_by(16) {
            announced
                .extend(announcer.queue_events("n2 becomes leader.".into(), 1, now).map(|_| now));
        }

        assert!(
            announced.len() == 5 && announced.windows(2).all(|pair| pair[1] - pair[0] >= PAUSE_MS),
            "{announced:?}"
        );
    }

    #[test]
    fn pending_events_are_announced_as_a_count_and_the_latest_event() {
        let mut announcer = Announcer::default();
        announcer.answer("Playing.", 0);
        assert_eq!(announcer.queue_events("n2 stands.".into(), 1, 100), None);
        assert_eq!(announcer.queue_events("n2 leads.".into(), 3, 200), None);
        assert_eq!(announcer.due(1_999), None);
        assert_eq!(announcer.due(2_000).as_deref(), Some("4 events. Last: n2 leads."));
        assert_eq!(announcer.due(9_000), None, "nothing is announced twice");
    }

    #[test]
    fn announcing_an_action_discards_pending_events() {
        let mut announcer = Announcer::default();
        announcer.answer("Playing.", 0);
        announcer.queue_events("n2 stands.".into(), 1, 100);
        announcer.answer("Paused.", 200);
        assert_eq!(announcer.due(9_000), None);
    }

    #[test]
    fn a_requested_report_is_not_truncated() {
        let mut announcer = Announcer::default();
        let text = vec!["word"; 40].join(" ");
        assert_eq!(announcer.report(text.clone(), 0), text);
        assert_eq!(
            announcer.queue_events("n2 stands.".into(), 1, 100),
            None,
            "it counts as announced"
        );
    }

    #[test]
    fn announcements_have_at_most_twenty_words() {
        let words = |count: usize| vec!["word"; count].join(" ");
        let mut announcer = Announcer::default();
        for text in
            [words(19), words(20), words(21), words(400), format!("{}. {}.", words(15), words(15))]
        {
            let announced = announcer.answer(&text, 0);
            assert!(announced.split_whitespace().count() <= WORDS_MAX, "{announced}");
        }

        let announced = announcer.answer(&format!("{}. {}.", words(15), words(15)), 0);
        assert_eq!(announced, format!("{}.", words(15)), "complete sentences are preferred");
        let announced = announcer.answer(&format!("{}. {}.", words(8), words(15)), 0);
        assert_eq!(announced, format!("{}.", words(8)), "no partial sentence follows");
    }
}
