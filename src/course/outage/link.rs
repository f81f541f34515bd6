//! The contents of a shift's URL. To avoid spoilers, the URL does not name the lab, the fault or any action.

use std::fmt;

use faultline_play::share::link::packed::{Unpacked, pack, unpack};
use faultline_sim::tr;

use super::IssuedAction;

/// Maximum number of operator actions in a link. No shift lasts long enough for the operator to issue more actions.
const ISSUED_ACTIONS_MAX: usize = 200;

/// A link to a given time in a shift: `seed=3&acts=2@21,4@30&t=40`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShiftLink {
    /// The seed of the run.
    pub seed: u64,
    /// The operator's actions so far. In the URL, action numbers start at 1.
    pub issued_actions: Vec<IssuedAction>,
    /// The second at which the shift opens.
    pub now: u64,
}

/// The error for a shift's link whose actions or time cannot be parsed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShiftLinkError;

impl fmt::Display for ShiftLinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(tr!("the link is damaged: expected `acts=2@21,4@30&t=40`"))
    }
}

impl std::error::Error for ShiftLinkError {}

impl ShiftLink {
    /// Returns the link's query, without the `?`.
    pub fn query(&self) -> String {
        let orders =
            self.issued_actions.iter().map(|order| format!("{}@{}", order.action + 1, order.at));
        format!("seed={}&acts={}&t={}", self.seed, orders.collect::<Vec<_>>().join(","), self.now)
    }

    /// Parses a query. Returns `None` if it has no numeric seed, and so does not describe a shift.
    pub fn read(query: &[(String, String)]) -> Option<Result<ShiftLink, ShiftLinkError>> {
        let value = |name: &str| Some(query.iter().find(|(own, _)| own == name)?.1.trim());
        let seed = value("seed")?.parse().ok()?;
        let order = |text: &str| {
            let (number, at) = text.split_once('@')?;
            let action = number.trim().parse::<usize>().ok()?.checked_sub(1)?;
            Some(IssuedAction { action, at: at.trim().parse().ok()? })
        };

        let orders = value("acts").unwrap_or_default().split(',').filter(|it| !it.is_empty());
        let orders: Option<Vec<IssuedAction>> =
            orders.take(ISSUED_ACTIONS_MAX).map(order).collect();
        let now = value("t").map_or(Some(0), |text| text.parse().ok());
        Some(match orders.zip(now) {
            Some((orders, now)) => Ok(ShiftLink { seed, issued_actions: orders, now }),
            None => Err(ShiftLinkError),
        })
    }
}

/// Encodes an outage's text for a URL, so that a learner cannot read it by accident.
pub fn pack_text(text: &str) -> String {
    pack(text)
}

/// Reverses [`pack_text`]. Returns `None` if the text was cut or changed.
pub fn unpack_text(packed: &str) -> Option<String> {
    match unpack(packed) {
        Unpacked::Complete(text) => Some(text),
        _ => None,
    }
}
