//! A row of the event log and of the event table.

use faultline_play::Session;
use faultline_sim::{NodeId, StepIndex, Time};

/// One event with its description.
#[derive(Clone, PartialEq)]
pub struct LogRow {
    pub step: StepIndex,
    pub time: Time,
    pub node: Option<NodeId>,
    pub text: String,
    pub is_turning_point: bool,
    /// Whether the event is after the current position.
    pub is_future: bool,
}

/// Number of recent events shown in the tables dialog.
const MAX_RECENT_ROWS: StepIndex = 40;

impl LogRow {
    /// Returns the row for a step of the run.
    pub fn for_step(session: &mut Session, step: StepIndex) -> Option<LogRow> {
        let full = session.step_at(step)?;
        Some(LogRow {
            step,
            time: full.time,
            node: full.node,
            text: session.sentence(&full),
            is_turning_point: full.is_turning_point(),
            is_future: step >= session.position(),
        })
    }

    /// Returns the rows for the most recent events.
    pub fn recent(session: &mut Session) -> Vec<LogRow> {
        let position = session.position();
        let steps = position.saturating_sub(MAX_RECENT_ROWS)..position;
        steps.filter_map(|step| LogRow::for_step(session, step)).collect()
    }
}
