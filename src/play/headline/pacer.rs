//! Limits how often the headline changes during playback. Each headline must stay long enough to be read, but must
//! still match what the stage shows.

use faultline_kit::Lab;
use faultline_sim::Scene;
use faultline_sim::stage::Headline;

use super::{most_important, true_headlines};

/// Minimum time that a headline stays while it is true, in milliseconds.
const MIN_DURATION_MS: f64 = 1_500.0;

/// Minimum time that a headline stays even if it has become false, in milliseconds. It limits flicker at high speeds.
const MIN_DURATION_WHEN_FALSE_MS: f64 = 400.0;

/// Chooses the headline of each frame.
#[derive(Default)]
pub struct HeadlinePacer {
    /// The current headline, and the wall-clock time in milliseconds at which it appeared.
    shown: Option<(Headline, f64)>,
}

impl HeadlinePacer {
    /// Returns the headline for a frame of playback at the wall-clock time `now_ms`.
    pub fn next(&mut self, lab: &Lab, scene: &Scene, now_ms: f64) -> Headline {
        self.choose(true_headlines(lab, scene), now_ms)
    }

    /// Lets the next headline appear immediately, for example in response to an action.
    pub fn reset(&mut self) {
        self.shown = None;
    }

    fn choose(&mut self, candidates: Vec<Headline>, now_ms: f64) -> Headline {
        let best = most_important(&candidates);
        let (headline, since) = match &self.shown {
            None => (best, now_ms),
            Some((shown, since)) if differs_only_in_numbers(shown, best) => (best, *since),
            Some((shown, since)) => {
                let age = now_ms - since;
                match candidates.iter().find(|it| differs_only_in_numbers(shown, it)) {
                    Some(still_true) if age < MIN_DURATION_MS => (still_true, *since),
                    None if age < MIN_DURATION_WHEN_FALSE_MS => (shown, *since),
                    Some(_) | None => (best, now_ms),
                }
            }
        };
        let headline = headline.clone();
        self.shown = Some((headline.clone(), since));
        headline
    }
}

/// Returns whether two headlines are the same sentence, apart from counts and node numbers.
fn differs_only_in_numbers(one: &Headline, other: &Headline) -> bool {
    // Ignore plural endings too, because they change with a count.
    fn words(headline: &Headline) -> impl Iterator<Item = &str> {
        let words = headline.text.split(|letter: char| !letter.is_alphabetic());
        words.filter(|word| !matches!(*word, "" | "one")).map(|word| word.trim_end_matches('s'))
    }
    words(one).eq(words(other))
}

#[cfg(test)]
mod tests {
    use faultline_sim::stage::Priority;
    use proptest::prelude::{ProptestConfig, proptest};
    use proptest::test_runner::RngSeed;
    use proptest::{collection, sample};

    use super::*;

    /// Returns the text that the pacer shows when all headlines in `texts` are true. The last entry is the most
    /// important.
    fn show(pacer: &mut HeadlinePacer, texts: &[&str], now_ms: f64) -> String {
        let candidates = texts.iter().map(|text| Headline::new(Priority::Calm, *text, ""));
        pacer.choose(candidates.collect(), now_ms).text
    }

    #[test]
    fn a_true_headline_stays_long_enough_to_be_read() {
        let mut pacer = HeadlinePacer::default();
        show(&mut pacer, &["n4 has crashed"], 0.0);
        let both = ["n4 has crashed", "Nobody is served"];
        assert_eq!(show(&mut pacer, &both, 1_499.0), "n4 has crashed");
        assert_eq!(show(&mut pacer, &both, 1_500.0), "Nobody is served");
    }

    #[test]
    fn a_false_headline_is_replaced_early() {
        let mut pacer = HeadlinePacer::default();
        show(&mut pacer, &["No leader yet"], 0.0);
        assert_eq!(show(&mut pacer, &["n2 leads"], 399.0), "No leader yet");
        assert_eq!(show(&mut pacer, &["n2 leads"], 400.0), "n2 leads");
    }

    #[test]
    fn numbers_are_updated_immediately() {
        let mut pacer = HeadlinePacer::default();
        show(&mut pacer, &["n5 needs 2 more votes."], 0.0);
        assert_eq!(show(&mut pacer, &["n2 needs one more vote."], 1.0), "n2 needs one more vote.");
    }

    #[test]
    fn a_reset_shows_the_next_headline_immediately() {
        let mut pacer = HeadlinePacer::default();
        show(&mut pacer, &["n2 leads"], 0.0);
        pacer.reset();
        assert_eq!(show(&mut pacer, &["No leader yet"], 1.0), "No leader yet");
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            rng_seed: RngSeed::Fixed(1),
            failure_persistence: None,
            ..ProptestConfig::default()
        })]

        #[test]
        fn headlines_neither_flicker_nor_stay_false(
            frames in collection::vec((sample::subsequence(&["a", "b", "c"][..], 1..=3), 1..300_u32), 1..60),
        ) {
            let mut pacer = HeadlinePacer::default();
            let (mut now, mut last, mut changed_at) = (0.0, String::new(), f64::NEG_INFINITY);
            for (texts, elapsed) in frames {
                now += f64::from(elapsed);
                let shown = show(&mut pacer, &texts, now);
                if shown != last {
                    assert!(now - changed_at >= 400.0);
                    changed_at = now;
                }
                assert!(texts.contains(&shown.as_str()) || now - changed_at < 400.0);
                last = shown;
            }
        }
    }
}
