//! Sentences about the runs, for toasts and announcements.

use faultline_kit::Lab;
use faultline_kit::words::capitalized;
use faultline_play::explain::names::labels::{
    action_label, note_with_names, with_quotation_marks, with_setting_labels,
};
use faultline_play::explain::names::words::format_clock;
use faultline_sim::language::join_sentences;
use faultline_sim::tr;

use crate::Controller;

impl Controller {
    /// Merges the runs' descriptions into one text. Runs with the same description are grouped.
    pub(crate) fn merge_descriptions(&self, descriptions: Vec<Option<String>>) -> String {
        let sides = self.runs.sides();
        let mut groups: Vec<(Vec<&str>, String)> = Vec::new();
        for (side, description) in sides.iter().zip(descriptions) {
            let Some(description) = description else { continue };
            match groups.iter_mut().find(|(_, known)| *known == description) {
                Some((names, _)) => names.push(&side.name),
                None => groups.push((vec![&side.name], description)),
            }
        }

        let text = |(names, descriptions): (Vec<&str>, String)| {
            if sides.len() == 1 {
                descriptions
            } else if names.len() == sides.len() {
                tr!("In all runs: {descriptions}")
            } else {
                tr!("{label}: {value}", label = join_phrases(&names), value = descriptions)
            }
        };
        join_sentences(&groups.into_iter().map(text).collect::<Vec<_>>())
    }

    /// Announces what happened at the current time. In a comparison with no event at this time, announces each run's
    /// outcome.
    pub(crate) fn announce_current_events(&mut self) {
        let clock = self.runs.clock();
        let is_alone = self.runs.has_single_side();
        let mut descriptions = Vec::new();
        for side in 0..self.displays.len() {
            let session = self.runs.session(side);
            let last = session.position().checked_sub(1).and_then(|last| session.step_at(last));
            let current = last.filter(|step| is_alone || step.time == clock);
            descriptions.push(current.map(|step| session.sentence(&step)));
        }

        if descriptions.iter().all(Option::is_none) {
            if is_alone {
                return;
            }
            let has_leaders = self.runs.has_leaders();
            let outcomes = self.runs.sides().iter().map(|side| side.outcome().words(has_leaders));
            descriptions = outcomes.map(|words| Some(to_sentence(&words))).collect();
        }

        let time = format_clock(clock);
        let events = self.merge_descriptions(descriptions);
        self.notifier.announce(&if is_alone {
            tr!("{label}: {value}", label = time, value = events)
        } else {
            join_sentences(&[to_sentence(&time), events])
        });
    }
}

/// Returns a sentence, with the reason, for each action that an edit has made invalid.
pub(crate) fn describe_invalid_actions(lab: &Lab, refused: &[(String, String)]) -> String {
    let describe = |(words, why): &(String, String)| {
        let why = with_quotation_marks(&note_with_names(lab, &with_setting_labels(lab, why)));
        tr!("“{action}” no longer applies: {why}.", action = action_label(lab, words))
    };
    join_sentences(&refused.iter().map(describe).collect::<Vec<_>>())
}

/// Capitalizes a clause and ends it with a full stop, unless it has final punctuation.
pub fn to_sentence(clause: &str) -> String {
    let clause = capitalized(clause);
    if clause.ends_with(['.', '!', '?', '。', '！', '？']) { clause } else { tr!("{clause}.") }
}

/// Joins the parts of a label with commas, and omits empty ones.
pub fn join_phrases(phrases: &[&str]) -> String {
    let phrases = phrases.iter().filter(|it| !it.is_empty()).map(|it| it.to_string());
    // Translators: two parts of a label, as in "node 1, leader".
    phrases.reduce(|first, second| tr!("{first}, {second}")).unwrap_or_default()
}
