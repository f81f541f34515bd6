//! The text of the count beside the headline.

use std::fmt;

use faultline_kit::words::{capitalized, comma_list};
use faultline_sim::language::translate;
use faultline_sim::{Service, UserCount, UserState, tr};

use super::audience::REQUESTERS;
use crate::explain::names::words::format_span;

/// A count in words: "Latest requests: 1 served, 1 failed".
#[derive(Clone, Debug, PartialEq)]
pub struct CountText {
    /// The name of the counted units.
    pub label: String,
    /// A phrase for each state that has users, and then one without a state for the time since the last success.
    pub parts: Vec<(Option<UserState>, String)>,
}

impl CountText {
    /// Returns `None` if there are no users to count, or they send no requests.
    pub fn new(count: &UserCount, service: &Service) -> Option<CountText> {
        if !service.has_requests() {
            return None;
        }

        let UserCount { served, late, waiting, failed, idle, silence, .. } = *count;
        let (label, failures) = if REQUESTERS.contains(&service.users) {
            (tr!("Latest requests").into(), tr!("{failed} failed"))
        } else {
            // A node that "failed" would be taken for one that crashed.
            (capitalized(translate(service.users)), tr!("{failed} not served"))
        };

        // An idle client may be about to get its first answer, so it is no news beside the others.
        let idle = if idle == count.total() { idle } else { 0 };
        let states = [
            (served, UserState::Served, tr!("{served} served")),
            (late, UserState::Late, tr!("{late} served late")),
            (waiting, UserState::Waiting, tr!("{waiting} waiting")),
            (failed, UserState::Failed, failures),
            (idle, UserState::Idle, tr!("{idle} idle")),
        ];

        let states =
            states.into_iter().filter(|it| it.0 > 0).map(|(_, state, text)| (Some(state), text));
        let silence = silence.map(format_span).map(|time| (None, tr!("last served {time} ago")));
        let parts: Vec<_> = states.chain(silence).collect();
        (!parts.is_empty()).then_some(CountText { label, parts })
    }
}

impl fmt::Display for CountText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let value = comma_list(&self.parts.iter().map(|(_, text)| text).collect::<Vec<_>>());
        f.write_str(&tr!("{label}: {value}", label = self.label))
    }
}
