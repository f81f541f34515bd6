//! The fault strip, which shows each fault's progress from introduction to recovery.

use faultline_sim::faults::{FaultRecord, FaultStage, HistoryEntry};
use faultline_sim::language::translate;
use faultline_sim::{Scene, Span, StepIndex, tr};

use crate::explain::names::words::{format_clock, format_span};

/// One fault's row in the fault strip: the six main stages, and at most one stage off the main path (latent, masked or
/// false alarm).
#[derive(Clone, Debug, PartialEq)]
pub struct StripRow {
    /// The six main stages, from introduced to recovered.
    pub cells: Vec<Cell>,
    /// The cell for a stage off the main path, if the fault is latent or masked, or caused a false alarm.
    pub exit: Option<Cell>,
}

/// One stage in a fault's row.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    /// The stage that this cell represents.
    pub stage: FaultStage,
    /// Whether the stage is pending, passed or current.
    pub state: CellState,
    /// When and by which node the stage was reached, or `None` if it was not reached.
    pub reached: Option<HistoryEntry>,
    /// Time from the fault's introduction to this stage.
    pub gap: Option<Span>,
    /// The first step after which the strip shows this stage as reached.
    pub shown_at: Option<StepIndex>,
}

impl Cell {
    /// Formats the delay since the fault, and for a detection the node that made it: `+15.2 s by n3`. The first stage
    /// shows its absolute time.
    pub fn when(&self) -> String {
        let Some(reached) = &self.reached else { return String::new() };
        let when = match self.gap {
            None => format_clock(reached.time),
            Some(Span::ZERO) => format_span(Span::ZERO),
            Some(gap) => format!("+{}", format_span(gap)),
        };

        match reached
            .by
            .filter(|_| matches!(self.stage, FaultStage::Detected | FaultStage::FalseAlarm))
        {
            None => when,
            Some(by) => tr!("{when} by {by}"),
        }
    }
}

/// The state of a stage in a fault's row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellState {
    /// Not reached so far.
    Ahead,
    /// Reached earlier.
    Done,
    /// The fault's current stage.
    Now,
}

/// The six main stages, in order.
const MAIN_STAGES: [FaultStage; 6] = [
    FaultStage::Introduced,
    FaultStage::Activated,
    FaultStage::Error,
    FaultStage::Failure,
    FaultStage::Detected,
    FaultStage::Recovered,
];

/// All stages: the six main ones, followed by latent, masked and false alarm.
pub const STAGES: [FaultStage; 9] = [
    FaultStage::Introduced,
    FaultStage::Activated,
    FaultStage::Error,
    FaultStage::Failure,
    FaultStage::Detected,
    FaultStage::Recovered,
    FaultStage::Latent,
    FaultStage::Masked,
    FaultStage::FalseAlarm,
];

/// Returns the definition of a stage.
pub fn stage_meaning(stage: FaultStage) -> &'static str {
    stage.meaning()
}

/// Returns a fault's row, or six unreached stages if there is no fault.
pub fn strip_row(fault: Option<&FaultRecord>) -> StripRow {
    let current = fault.map(FaultRecord::stage);
    let cells = MAIN_STAGES
        .into_iter()
        .map(|stage| {
            let reached = fault.and_then(|fault| reached_in_current_episode(fault, stage)).cloned();
            let state = match (&reached, current) {
                (None, _) => CellState::Ahead,
                (Some(_), Some(now)) if now == stage => CellState::Now,
                (Some(_), _) => CellState::Done,
            };
            stage_cell(stage, state, reached, fault)
        })
        .collect();

    let exit = fault.and_then(side_exit_cell);
    StripRow { cells, exit }
}

fn stage_cell(
    stage: FaultStage,
    state: CellState,
    reached: Option<HistoryEntry>,
    fault: Option<&FaultRecord>,
) -> Cell {
    let times = if stage != FaultStage::Introduced { reached.as_ref().zip(fault) } else { None };
    let gap = times.map(|(reached, fault)| reached.time.since(fault.introduced().time));
    let shown_at =
        reached.as_ref().zip(fault).map(|(reached, fault)| reached.step.max(fault.known));
    Cell { stage, state, reached, gap, shown_at }
}

/// Describes a fault and the stages that it has reached. The stages are ordered by their latest occurrence:
/// `crash n1: activated, error, recovered`.
pub fn describe(fault: &FaultRecord) -> String {
    let later = |index: usize| fault.history[index + 1..].iter().map(|it| it.stage);
    let reached = fault.history.iter().enumerate().skip(1);
    let last = reached.filter(|(index, it)| later(*index).all(|stage| stage != it.stage));
    let stages: Vec<&str> = last.map(|(_, it)| it.stage.word()).collect();
    if stages.is_empty() {
        format!("{}: no effect yet", fault.what)
    } else {
        format!("{}: {}", fault.what, stages.join(", "))
    }
}

/// Returns the reason why the system is not healthy, or `None` if it is.
pub fn concern(scene: &Scene) -> Option<String> {
    let damage = scene.damage.as_ref().map(|damage| tr!("lasting damage: {damage}"));
    match (scene.error.as_deref().map(translate), damage) {
        (Some(error), Some(damage)) => Some(format!("{error}; {damage}")),
        (Some(error), None) => Some(error.into()),
        (None, Some(damage)) => Some(damage),
        (None, None) => {
            let is_active = |fault: &FaultRecord| fault.present && fault.has(FaultStage::Activated);
            let open =
                scene.faults.iter().any(FaultRecord::harms).then_some(tr!("not recovered yet"));
            let active =
                scene.faults.iter().any(is_active).then_some(tr!("a fault is still present"));
            open.or(active).map(String::from)
        }
    }
}

/// Maximum number of faults shown at once.
pub const ROWS_MAX: usize = 3;

fn side_exit_cell(fault: &FaultRecord) -> Option<Cell> {
    let reached = fault.history.iter().rev().find(|reached| {
        matches!(reached.stage, FaultStage::Latent | FaultStage::Masked | FaultStage::FalseAlarm)
    })?;
    let now = fault.stage() == reached.stage;

    // Hide the latent or masked stage if the fault later did harm.
    let is_masked = reached.stage == FaultStage::Masked && !fault.has(FaultStage::Error);
    if !now && !is_masked && reached.stage != FaultStage::FalseAlarm {
        return None;
    }

    let state = if now { CellState::Now } else { CellState::Done };
    Some(stage_cell(reached.stage, state, Some(reached.clone()), Some(fault)))
}

/// Returns the latest occurrence of a stage in the fault's current episode. A new episode begins when an error or
/// failure follows a recovery.
fn reached_in_current_episode(fault: &FaultRecord, stage: FaultStage) -> Option<&HistoryEntry> {
    if matches!(stage, FaultStage::Introduced | FaultStage::Activated) {
        return fault.reached(stage);
    }

    let mut episode: Vec<&HistoryEntry> = Vec::new();
    for reached in &fault.history {
        let recovered = episode.iter().any(|reached| reached.stage == FaultStage::Recovered);
        if recovered && matches!(reached.stage, FaultStage::Error | FaultStage::Failure) {
            episode.clear();
        }
        episode.push(reached);
    }

    episode.into_iter().rev().find(|reached| reached.stage == stage)
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::{FaultId, Time};

    fn fault_with_history(history: &[(FaultStage, u64)]) -> FaultRecord {
        let history = history.iter().map(|&(stage, ms)| HistoryEntry {
            stage,
            time: Time(ms * 1_000),
            step: ms,
            by: None,
            note: String::new(),
        });

        FaultRecord {
            id: FaultId(1),
            what: "crash n1".into(),
            present: true,
            ended: None,
            history: history.collect(),
            known: 0,
        }
    }

    fn cell_states(row: &StripRow) -> Vec<CellState> {
        row.cells.iter().map(|cell| cell.state).collect()
    }

    #[test]
    fn without_a_fault_no_stage_is_reached() {
        let row = strip_row(None);
        assert_eq!(cell_states(&row), [CellState::Ahead; 6]);
        assert_eq!(row.exit, None);
    }

    #[test]
    fn fault_stage_delays_are_relative_to_fault_introduction() {
        use CellState::{Ahead, Done, Now};
        let row = strip_row(Some(&fault_with_history(&[
            (FaultStage::Introduced, 100),
            (FaultStage::Activated, 130),
            (FaultStage::Error, 130),
            (FaultStage::Failure, 400),
        ])));

        assert_eq!(cell_states(&row), [Done, Done, Done, Now, Ahead, Ahead]);
        let gaps: Vec<_> = row.cells.iter().map(|cell| cell.gap).collect();
        let ms = |ms| Some(Span::from_ms(ms));
        assert_eq!(gaps, [None, ms(30), ms(30), ms(300), None, None]);
    }

    #[test]
    fn a_recurring_error_starts_a_new_episode() {
        let row = strip_row(Some(&fault_with_history(&[
            (FaultStage::Introduced, 100),
            (FaultStage::Activated, 130),
            (FaultStage::Error, 130),
            (FaultStage::Failure, 140),
            (FaultStage::Recovered, 200),
            (FaultStage::Error, 300),
        ])));

        assert_eq!(row.cells[2].reached.as_ref().unwrap().time, Time(300_000));
        assert_eq!(row.cells[3].reached, None, "the failure belongs to the previous incident");
        assert_eq!(row.cells[5].reached, None);
    }

    #[test]
    fn failure_after_a_false_alarm_is_not_shown_as_recovered() {
        let row = strip_row(Some(&fault_with_history(&[
            (FaultStage::Introduced, 100),
            (FaultStage::Error, 130),
            (FaultStage::Failure, 140),
            (FaultStage::Recovered, 200),
            (FaultStage::FalseAlarm, 300),
            (FaultStage::Error, 300),
            (FaultStage::Failure, 300),
        ])));

        assert_eq!(row.cells[5].reached, None, "users are not served now");
    }

    #[test]
    fn latent_or_masked_status_is_shown_only_as_the_latest_stage() {
        let masked = fault_with_history(&[
            (FaultStage::Introduced, 1),
            (FaultStage::Activated, 2),
            (FaultStage::Masked, 9),
        ]);
        assert_eq!(strip_row(Some(&masked)).exit.unwrap().stage, FaultStage::Masked);

        let awake = fault_with_history(&[
            (FaultStage::Introduced, 1),
            (FaultStage::Latent, 2),
            (FaultStage::Activated, 9),
        ]);
        assert_eq!(strip_row(Some(&awake)).exit, None);
    }
}
