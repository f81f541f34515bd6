//! Makes one moment of everything that there is to tell about an instant.

use faultline_sim::language::is_ideographic;
use faultline_sim::{StepIndex, Time};

use super::{Moment, SentenceKey, Source, Topic};
use crate::explain::headline::CheckedHeadline;

/// One sentence about an instant.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct News {
    pub time: Time,
    pub topic: Topic,
    pub headline: CheckedHeadline,
    /// The steps of a decision, one for each node.
    pub steps: Vec<StepIndex>,
    /// Whether this happened just before an action of the same instant.
    pub precedes_action: bool,
}

impl News {
    pub fn new(time: Time, source: Source, headline: CheckedHeadline) -> News {
        let topic = Topic { source, id: headline.id, reason: None };
        News { time, topic, headline, steps: Vec::new(), precedes_action: false }
    }
}

impl Moment {
    /// Returns the number of words to read. Two ideographs count as one.
    pub fn word_count(&self) -> usize {
        let text = self.headline.claim();
        text.split_whitespace().count() + text.chars().filter(|it| is_ideographic(*it)).count() / 2
    }

    /// Returns only the decisions that the nodes have made from this step on, if there are any.
    pub fn decisions_from(&self, step: StepIndex) -> Option<Moment> {
        let later = self.decisions.iter().filter(|it| it.steps.last() >= Some(&step));
        let later: Vec<News> = later.cloned().collect();
        (!later.is_empty()).then(|| compose(&later).with_key(SentenceKey::Reaction(step)))
    }
}

/// Returns the moments in order. The decisions of one instant must be in the order in which they were made.
pub(super) fn into_moments(mut news: Vec<News>) -> Vec<Moment> {
    news.sort_by_key(|it| (it.time, !it.precedes_action, it.topic.source));
    news.chunk_by(|one, next| one.time == next.time).map(compose).collect()
}

/// Joins all sentences of an instant. The main one, which keeps its emphasis, is the action or else the last decision.
fn compose(instant: &[News]) -> Moment {
    let last_decision = instant.iter().rfind(|it| it.topic.source == Source::Decision);
    let first = instant.iter().min_by_key(|it| it.topic.source).expect("an instant has news");
    let main = last_decision.filter(|_| first.topic.source == Source::Decision).unwrap_or(first);

    // A caption is the author's account of its instant, and a trace is only a substitute for written sentences.
    let is_told = |it: &&News| {
        std::ptr::eq(*it, main)
            || main.topic.source != Source::Caption && it.topic.source != Source::Trace
    };
    let told: Vec<&News> = instant.iter().filter(is_told).collect();

    let parts: Vec<&CheckedHeadline> = told.iter().map(|it| &it.headline).collect();
    Moment {
        time: main.time,
        source: main.topic.source,
        headline: main.headline.among(&parts),
        topics: told.iter().map(|it| it.topic).collect(),
        key: SentenceKey::Walk,
        decisions: instant.iter().filter(|it| !it.steps.is_empty()).cloned().collect(),
    }
}
