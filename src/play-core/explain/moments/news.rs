//! Makes one moment of everything that there is to tell about an instant.

use faultline_sim::Time;
use faultline_sim::language::is_ideographic;

use super::{Moment, Source, Topic};
use crate::explain::headline::CheckedHeadline;

/// Maximum number of words up to which the sentences of one instant are joined.
pub const WORDS_MAX: usize = 20;

/// One sentence about an instant.
pub(super) struct News {
    pub time: Time,
    pub topic: Topic,
    pub headline: CheckedHeadline,
    /// The number of words in English, so that every language joins the same sentences.
    pub words: usize,
    /// Whether this happened just before an action of the same instant.
    pub precedes_action: bool,
}

impl News {
    pub fn new(time: Time, source: Source, headline: CheckedHeadline) -> News {
        let topic = Topic { source, id: headline.id, reason: None };
        News { time, topic, words: word_count(headline.claim()), headline, precedes_action: false }
    }

    /// Like [`News::new`], for a sentence that may be joined with others.
    pub fn joinable(time: Time, source: Source, say: impl Fn() -> CheckedHeadline) -> News {
        let words = faultline_sim::language::in_english(|| word_count(say().claim()));
        News { words, ..News::new(time, source, say()) }
    }
}

pub(super) fn word_count(text: &str) -> usize {
    text.split_whitespace().count()
}

impl Moment {
    /// Returns the number of words to read. Two ideographs count as one.
    pub fn word_count(&self) -> usize {
        let text = self.headline.claim();
        word_count(text) + text.chars().filter(|it| is_ideographic(*it)).count() / 2
    }
}

/// Returns the moments in order. The decisions of one instant must be in the order in which they were made.
pub(super) fn into_moments(mut news: Vec<News>) -> Vec<Moment> {
    news.sort_by_key(|it| (it.time, !it.precedes_action, it.topic.source));
    news.chunk_by(|one, next| one.time == next.time).map(compose).collect()
}

/// Tells an instant's action, decisions and facts about users, as far as they fit. Anything else is told only alone.
fn compose(instant: &[News]) -> Moment {
    let last_decision = instant.iter().rposition(|it| it.topic.source == Source::Decision);
    let preference = |index: &usize| match instant[*index].topic.source {
        Source::Caption => 0,
        Source::Action => 1,
        Source::Decision if Some(*index) == last_decision => 2,
        Source::Users => 3,
        Source::Decision => 4,
        Source::Claim | Source::Trace | Source::Outcome => 5,
    };
    let mut candidates: Vec<usize> = (0..instant.len()).collect();
    candidates.sort_by_key(preference);

    let is_joinable =
        |it: &News| matches!(it.topic.source, Source::Action | Source::Decision | Source::Users);
    let main = &instant[candidates[0]];
    let mut told = vec![candidates[0]];
    let mut words = main.words;
    for &index in &candidates[1..] {
        let other = &instant[index];
        if is_joinable(main) && is_joinable(other) && words + other.words <= WORDS_MAX {
            told.push(index);
            words += other.words;
        }
    }
    told.sort_unstable();

    let parts: Vec<&CheckedHeadline> = told.iter().map(|it| &instant[*it].headline).collect();
    Moment {
        time: main.time,
        source: main.topic.source,
        headline: main.headline.among(&parts),
        topics: told.iter().map(|it| instant[*it].topic).collect(),
    }
}
