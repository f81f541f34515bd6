//! An event in words, as the log and the tables show it.

use faultline_play::Session;
use faultline_sim::{NodeId, StepIndex, Time};

/// One event in words.
#[derive(Clone, PartialEq)]
pub struct LogRow {
    pub step: StepIndex,
    pub time: Time,
    pub node: Option<NodeId>,
    pub text: String,
    pub turning: bool,
    /// Whether it lies after the present.
    pub ahead: bool,
}

/// The tables show so many of the last events.
const LAST_MAX: StepIndex = 40;

impl LogRow {
    /// A step of a run in words.
    pub fn of(session: &mut Session, step: StepIndex) -> Option<LogRow> {
        let full = session.step_at(step)?;
        Some(LogRow {
            step,
            time: full.time,
            node: full.node,
            text: session.sentence(&full),
            turning: full.is_turning_point(),
            ahead: step >= session.position(),
        })
    }

    /// The last events before the present.
    pub fn last_of(session: &mut Session) -> Vec<LogRow> {
        let position = session.position();
        let steps = position.saturating_sub(LAST_MAX)..position;
        steps.filter_map(|step| LogRow::of(session, step)).collect()
    }
}
