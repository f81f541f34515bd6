//! Reports an embedded lesson's state and score to the host page. The score comes from the same replay that grades
//! submissions.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;

use faultline_course::lesson::submission::Replay;
use faultline_play::share::embed::messages::ProgressScore;

use crate::store::frame;

/// A score computation in progress. Dropping it cancels the computation.
pub struct ScoreReport {
    replay: Replay,
    is_finished: bool,
    has_missed_goal: bool,
    slice_timer: Option<Timeout>,
}

impl ScoreReport {
    /// Sends the lesson's state to the host immediately, and sends the score once it has been computed. Returns `None`
    /// unless the page is embedded and its URL names an `origin` to send them to.
    pub fn start(
        replay: impl FnOnce() -> Replay,
        is_finished: bool,
        has_missed: bool,
    ) -> Option<Rc<RefCell<ScoreReport>>> {
        frame::host_origin()?;
        frame::report(None);

        let report = ScoreReport {
            replay: replay(),
            is_finished,
            has_missed_goal: has_missed,
            slice_timer: None,
        };

        let report = Rc::new(RefCell::new(report));
        report.borrow_mut().slice_timer = Some(schedule_slice(Rc::downgrade(&report)));
        Some(report)
    }
}

/// Schedules the next slice of the replay, yielding so that the browser can paint.
fn schedule_slice(weak: Weak<RefCell<ScoreReport>>) -> Timeout {
    Timeout::new(0, move || {
        let Some(report) = weak.upgrade() else { return };
        let mut report = report.borrow_mut();
        match report.replay.advance() {
            None => report.slice_timer = Some(schedule_slice(weak)),
            Some(Ok(_)) => {
                let points = report.replay.points();
                let score = ProgressScore {
                    points: points.got,
                    of: points.of,
                    finished: report.is_finished,
                    missed: report.has_missed_goal,
                    solved: report.replay.is_outage_solved(),
                };
                frame::report(Some(score));
            }
            // If the replay fails, send nothing, so that the host keeps the previous score.
            Some(Err(_)) => {}
        }
    })
}
