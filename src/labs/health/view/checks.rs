//! Draws the latest results of the servers' health checks, in one column for each kind of check.

use faultline_picture::{Paint, Rect, Sheet, Sign, Tone, stroke};
use faultline_sim::{Span, tr};

use super::{Facts, RecentChecks, ServerView, stopped_note};
use crate::protocol::node::BALANCER;

/// The names of the columns as parts of the picture.
const NAMES: [&str; 2] = ["liveness", "readiness"];

/// Returns the columns within a row, and how many results each shows.
fn columns(sheet: &Sheet, facts: &Facts, row: Rect) -> (Vec<Rect>, usize) {
    let count = if facts.has_two_checks && sheet.shows(NAMES[1]) { 2 } else { 1 };
    let results = if count == 2 && !sheet.is_wide() { 3 } else { 6 };
    let width = results as f64 * sheet.pick(19.0, 16.0, 16.0);
    let gap = sheet.pick(22.0, 18.0, 18.0);

    let column = |index| {
        let right = row.right - 10.0 - (count - 1 - index) as f64 * (width + gap);
        Rect { left: right - width, right, ..row }
    };
    ((0..count).map(column).collect(), results)
}

pub fn draw_headings(sheet: &mut Sheet, facts: &Facts, servers: Rect) {
    if !sheet.shows("checks") {
        return;
    }

    let (columns, _) = columns(sheet, facts, servers);
    let names = if facts.has_two_checks {
        [tr!("short label of a check" => "Liveness"), tr!("short label of a check" => "Readiness")]
    } else {
        [tr!("Checks"), ""]
    };
    let is_old = is_balancer_behind(sheet) && stopped_note(sheet, BALANCER).is_none();

    for (name, column) in names.into_iter().zip(columns) {
        let name = if is_old { tr!("results of checks" => "Old") } else { name };
        let style = sheet.note_style(Tone::Quiet).centred();
        sheet.text(column.at(0.5, 0.0).moved(0.0, -4.0), name, style);
    }
}

/// Draws a server's results. If they are doubtful, a failed check says nothing about the server.
pub fn draw_results(
    sheet: &mut Sheet,
    facts: &Facts,
    server: &ServerView,
    row: Rect,
    is_doubtful: bool,
) {
    let (columns, shown) = columns(sheet, facts, row);
    let mut checks = server.recent_checks;
    if !facts.has_two_checks && checks[0] == RecentChecks::default() {
        checks.reverse();
    }

    let area = columns[0].union(&columns[columns.len() - 1]);
    sheet.part(&["checks"], area, |sheet| {
        for ((name, column), results) in NAMES.into_iter().zip(columns).zip(checks) {
            let results = &results[results.len() - shown..];
            sheet.part(&[name], column, |sheet| draw_column(sheet, column, results, is_doubtful));
        }
    });
}

fn draw_column(sheet: &mut Sheet, area: Rect, results: &[Option<bool>], is_doubtful: bool) {
    let pitch = area.width() / results.len() as f64;
    for (index, result) in results.iter().enumerate() {
        let at = area.cell(index, (results.len(), 1), 0.0).centre();
        match result {
            Some(true) => sheet.sign(at, pitch - 2.0, Sign::Right),
            Some(false) if is_doubtful => sheet.sign(at, pitch - 2.0, Sign::Unknown),
            Some(false) => sheet.sign(at, pitch - 2.0, Sign::Wrong),
            None => sheet.circle(at, pitch * 0.4, stroke(Paint::Wire, 1.4)),
        }
    }
}

/// Returns whether messages have been waiting for the balancer for a second.
pub fn is_balancer_behind(sheet: &Sheet) -> bool {
    let mut messages = sheet.scene().messages.iter().map(|it| &it.message);
    messages
        .any(|it| it.to == BALANCER && sheet.scene().time.since(it.sent_at) > Span::from_secs(1))
}
