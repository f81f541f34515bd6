//! The count on which the breaker decides, beside the limit at which it opens.

use faultline_kit::breaker::{Settings, State, WindowKind};
use faultline_kit::detection::stage::brief;
use faultline_picture::boxes::{self, Place};
use faultline_picture::{Brush, Look, Paint, Rect, Sheet, Tone, stroke};
use faultline_sim::{Time, tr, trn};

use super::Facts;
use crate::protocol::guard::BreakerImpl;
use crate::protocol::printed::StateKind;

/// A larger window is drawn as a bar.
pub(super) const DOTS_MAX: u32 = 20;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Evidence {
    /// Number of failed calls, or of slow calls if those opened the breaker.
    pub failed: u32,
    pub calls: u32,
    /// The value of `failed` at which the breaker opens.
    pub limit: u32,
    /// Number of calls that the gauge has room for.
    pub scale: u32,
    /// Number of calls that the breaker needs before it decides.
    minimum: u32,
    /// The rate at which the breaker opens, or `None` if it only counts failures.
    percent: Option<u32>,
    pub were_slow: bool,
    /// `None` for the printed code.
    window: Option<WindowKind>,
}

impl Evidence {
    pub(super) fn of(breaker: &BreakerImpl, settings: &Settings, clock: Time) -> Option<Evidence> {
        let size = settings.size;
        let window = Some(settings.window);
        let counter = |failed: u32, window| {
            Some(Evidence {
                failed,
                calls: failed,
                limit: size,
                scale: failed.max(size),
                minimum: 0,
                percent: None,
                were_slow: false,
                window,
            })
        };

        let breaker = match breaker {
            BreakerImpl::None => return None,
            BreakerImpl::AsPrinted { breaker, .. } => return counter(breaker.failure_count, None),
            BreakerImpl::Corrected(breaker) => breaker,
        };

        let is_closed = breaker.state == State::Closed;
        let minimum = settings.min_calls();
        let rates = if is_closed {
            breaker.window.clone().rates(clock, settings)
        } else {
            breaker.window.last_rates()
        };

        let scale = rates.calls.max(match settings.window {
            WindowKind::InARow => return counter(breaker.window.consecutive_failures(), window),
            WindowKind::Count => size,
            WindowKind::Time => minimum,
        });

        let were_slow = !is_closed
            && !rates.failed_at_least(settings.failure_percent)
            && rates.slow_at_least(settings.slow_percent);
        let (failed, percent) = if were_slow {
            (rates.slow, settings.slow_percent)
        } else {
            (rates.failed, settings.failure_percent)
        };

        let limit = (rates.calls.max(minimum) * percent).div_ceil(100).max(1);
        Some(Evidence {
            failed,
            calls: rates.calls,
            limit,
            scale,
            minimum,
            percent: Some(percent),
            were_slow,
            window,
        })
    }

    /// Returns the count that the [label](Self::limit_label) names.
    pub fn marker(&self) -> u32 {
        if self.calls < self.minimum && self.failed >= self.limit {
            self.minimum
        } else {
            self.limit
        }
    }

    /// Says when the breaker opens.
    pub fn limit_label(&self, is_closed: bool) -> String {
        let Evidence { limit, minimum, .. } = *self;
        match self.percent {
            _ if self.calls < minimum && self.failed >= limit => {
                trn!(minimum, "Needs 1 call", "Needs {minimum} calls")
            }
            // Translators: The breaker opens when {limit} of {minimum} calls have failed.
            _ if self.calls < minimum => tr!("Opens at {limit} of {minimum}"),
            // Old successes can leave a time window, but the breaker evaluates it only when a call ends.
            _ if is_closed && self.failed >= limit => tr!("Checked when the next call ends").into(),
            Some(percent) => tr!("Opens at {percent} %"),
            None => tr!("Opens at {limit}"),
        }
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, area: Rect, facts: &Facts) {
        let is_closed = facts.state == Some(StateKind::Closed);
        let time = brief(facts.closed_until.since(Time::ZERO));
        let Evidence { failed, calls, scale, .. } = *self;
        let title = match self.window {
            None => tr!("Failures counted: {failed}"),
            Some(WindowKind::InARow) => tr!("Failures in a row: {failed}"),
            _ if self.were_slow => tr!("At {time}, it opened: {failed} of {calls} too slow"),
            _ if is_closed => tr!("Breaker's count: {failed} of {calls} failed"),
            _ => tr!("At {time}, it opened: {failed} of {calls} failed"),
        };

        let bar = draw_title(sheet, area, &title);
        let share = |count: u32| f64::from(count) / f64::from(scale.max(1));
        let mut marker = share(self.marker());
        if scale > DOTS_MAX || self.window == Some(WindowKind::Time) {
            sheet.meter(bar, share(failed), Paint::Bad, None);
            if let Some(percent) = self.percent
                && calls >= self.minimum
            {
                marker = share(calls) * f64::from(percent) / 100.0;
            }
        } else {
            // The failures come first, so that their row grows towards the limit.
            let mut cells = vec![Some(Look::Failed); failed as usize];
            cells.resize(calls as usize, Some(Look::Served));
            cells.resize(scale as usize, None);
            draw_row(sheet, bar, &cells, cells.len());
        }

        draw_limit(sheet, bar, marker, &self.limit_label(is_closed));
    }
}

impl Facts {
    /// Draws the wait of the oldest thread beside the timeout, which is the only protection without a breaker.
    pub(super) fn draw_wait(&self, sheet: &mut Sheet, area: Rect) {
        let is_stuck = self.gateway_pool.is_stuck();
        let bar = draw_title(sheet, area, tr!("Longest wait of a gateway thread"));
        let Some(timeout) = self.timeout else { return };
        let share = 0.9 * self.longest_wait.us() as f64 / timeout.us() as f64;
        sheet.meter(bar, share, if is_stuck { Paint::Bad } else { Paint::Blue }, None);
        draw_limit(sheet, bar, 0.9, &tr!("A call times out after {timeout}"));
    }
}

/// Writes a title, and returns the area for its gauge.
pub(super) fn draw_title(sheet: &mut Sheet, area: Rect, title: &str) -> Rect {
    let [head, bar, _] = area.rows([1, 1, 1], 1.2 * sheet.gap());
    sheet.write(head, Place::Left, &[boxes::title(title, Tone::Plain)]);
    bar
}

/// Draws calls from the left of a bar that has this many columns. `None` is a place for a further call.
pub(super) fn draw_row(sheet: &mut Sheet, bar: Rect, calls: &[Option<Look>], columns: usize) {
    for (index, call) in calls.iter().enumerate() {
        let cell = bar.cell(index, (columns, 1), 0.0);
        let size = (cell.width() * 0.8).min(cell.height() * 1.2);
        match call {
            Some(look) => sheet.request(cell.centre(), size, *look),
            None => sheet.circle(cell.centre(), size / 2.0, Brush::RESERVED),
        }
    }
}

fn draw_limit(sheet: &mut Sheet, bar: Rect, share: f64, label: &str) {
    let ends = [-0.25, 1.25].map(|y| bar.at(share.min(1.0), y));
    let label = boxes::note(label, Tone::Plain);
    sheet.path(&ends, stroke(Paint::Ink, 3.0));
    let foot = bar.below(2.8 * sheet.gap()).column_at(ends[0].x, sheet.width_of(&label) + 1.0);
    sheet.write(foot, Place::Bottom, &[label]);
}
