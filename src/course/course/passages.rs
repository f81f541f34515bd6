//! Searches the full text of the manual, the chapters, the lessons and the labs' notes, which is in English.

use std::cmp::Reverse;

use serde::Deserialize;

use super::search::{stems, words};

/// Maximum number of results.
const RESULTS_MAX: usize = 12;

/// An entry of the site's `manual/search.json`.
#[derive(Debug, Deserialize)]
pub struct Passage {
    /// The address, relative to the front page.
    pub address: String,
    /// The section's heading. It is empty for a lab or a task.
    pub title: String,
    /// The title of what the passage is part of.
    pub source: String,
    text: String,
}

/// All passages, each with its words.
#[derive(Default)]
pub struct Passages(Vec<(Passage, Vec<String>)>);

impl Passages {
    /// Parses the index.
    pub fn read(json: &str) -> Option<Passages> {
        let passages: Vec<Passage> = serde_json::from_str(json).ok()?;
        let with_words = |it: Passage| {
            let words = words(&it.text).collect();
            (it, words)
        };
        Some(Passages(passages.into_iter().map(with_words).collect()))
    }

    /// Returns the passages that contain the query as a phrase or, if none does, all of its words. Those that have it
    /// in their title come first, and then those that have it most often. The changelog comes last.
    pub fn search(&self, query: &str) -> Vec<&Passage> {
        let stems = stems(query);
        let find = |phrase_length: usize| {
            let count = |words: &[String]| {
                let times = |phrase: &[String]| {
                    words
                        .windows(phrase.len())
                        .filter(|it| {
                            it.iter().zip(phrase).all(|(word, stem)| word.starts_with(stem))
                        })
                        .count()
                };
                stems.chunks(phrase_length).map(times).min().unwrap_or(0)
            };

            let mut found: Vec<_> = self.0.iter().filter(|it| count(&it.1) > 0).collect();
            found.sort_by_cached_key(|it| {
                let in_title = count(&words(&it.0.title).collect::<Vec<_>>());
                (it.0.address.contains("changelog"), Reverse((in_title, count(&it.1))))
            });
            found.into_iter().take(RESULTS_MAX).map(|it| &it.0).collect::<Vec<_>>()
        };

        [stems.len().max(1), 1].into_iter().map(find).find(|it| !it.is_empty()).unwrap_or_default()
    }
}
