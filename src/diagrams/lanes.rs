//! Places the bars and marks of the timeline's lanes. Lengths are in pixels at the default text size.

use faultline_picture::text_metrics;
use faultline_play::explain::faults::lanes::{Entry, Lane, Lanes, Subject};
use faultline_sim::Time;

use crate::timeline::TimeScale;

/// Maximum number of rows in the lane of faults.
const FAULT_ROWS_MAX: usize = 3;
/// The room for a fault's number, and the width of a mark.
pub const BADGE_WIDTH: f64 = 24.0;
/// Two bars merge if the gap between them and one of them are both narrower than this.
const DISTINCT_WIDTH: f64 = 6.0;
const BAR_WIDTH_MIN: f64 = 3.0;
const LABEL_SIZE: f64 = 12.0;
const LABEL_PADDING: f64 = 12.0;
/// Maximum number of the states of one error bar that are described.
const STATES_MAX: usize = 3;

/// A bar or a mark on a lane, which may stand for several entries that are too close to tell apart. An error is
/// one bar for as long as it lasts, although its description may change.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar<'a> {
    /// The entries, in the order of time.
    pub entries: Vec<Entry<'a>>,
    /// The left end of a bar, or the centre of a mark.
    pub left: f64,
    /// The right end of a bar.
    pub right: f64,
    /// Where the last entry begins.
    last_left: f64,
    /// The index and the width of the longest entry.
    longest: (usize, f64),
    /// The row within the lane of faults.
    pub row: usize,
    /// The words that fit, from the left.
    pub labels: Vec<Label>,
}

/// Words within the period that they describe. Those of an ongoing period may also follow the playhead.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// The words.
    pub text: String,
    /// Whether they take two lines.
    pub is_wrapped: bool,
    /// The left end.
    pub left: f64,
    /// The right end.
    pub right: f64,
}

impl<'a> Bar<'a> {
    /// Returns the entry that stands for all: the longest one, with the period of the whole bar.
    pub fn summary(&self) -> Entry<'a> {
        let count = period_count(&self.entries);
        let end = self.entries.iter().try_fold(Time::ZERO, |last, it| Some(last.max(it.end?)));
        Entry { subject: self.entries[self.longest.0].subject, end, count, ..self.entries[0] }
    }

    /// Returns the entries that describe the bar: its [summary](Bar::summary), or the latest states of an error, each
    /// with its own period.
    pub fn readings(&self) -> Vec<Entry<'a>> {
        if !matches!(self.subject(), Subject::Error(_)) {
            return vec![self.summary()];
        }

        let mut states: Vec<_> = self.states().rev().take(STATES_MAX).collect();
        states.reverse();
        states
    }

    /// Returns an entry for each run of errors with the same words.
    fn states(&self) -> impl DoubleEndedIterator<Item = Entry<'a>> {
        self.entries.chunk_by(is_same_error).map(|state| {
            let last = state[state.len() - 1];
            Entry { start: state[0].start, step: state[0].step, count: period_count(state), ..last }
        })
    }

    /// Returns the subject of the first entry.
    pub fn subject(&self) -> Subject<'a> {
        self.entries[0].subject
    }

    /// Returns the right end of the bar with its number and its label.
    pub fn reach(&self) -> f64 {
        let label = self.labels.last().map_or(0.0, |it| it.right);
        self.right.max(self.last_left + self.badge_width()).max(label)
    }

    fn badge_width(&self) -> f64 {
        if self.subject().lane() == Lane::Fault { BADGE_WIDTH } else { 0.0 }
    }

    fn absorb(&mut self, other: Bar<'a>) {
        self.right = self.right.max(other.right);
        self.last_left = other.left;
        if other.longest.1 > self.longest.1 {
            self.longest = (self.entries.len(), other.longest.1);
        }
        self.entries.extend(other.entries);
    }

    fn is_too_close_to(&self, next: &Bar<'_>) -> bool {
        if self.subject().mark().is_some() {
            return next.left - self.left < BADGE_WIDTH;
        }
        let narrower = (self.right - self.left).min(next.right - next.left);
        let gap = next.left - self.right;
        gap < 0.0
            || gap < DISTINCT_WIDTH && narrower < DISTINCT_WIDTH
            || self.entries.last().is_some_and(|it| continues(it, &next.entries[0]))
    }
}

/// Returns whether one error follows another without a gap.
fn continues(one: &Entry<'_>, next: &Entry<'_>) -> bool {
    matches!(one.subject, Subject::Error(_)) && one.end == Some(next.start)
}

/// Returns the number of separate periods among consecutive entries.
fn period_count(entries: &[Entry<'_>]) -> usize {
    let joints = entries.array_windows().filter(|[one, next]| continues(one, next)).count();
    entries.iter().map(|it| it.count).sum::<usize>() - joints
}

fn is_same_error(one: &Entry<'_>, other: &Entry<'_>) -> bool {
    matches!((one.subject, other.subject), (Subject::Error(one), Subject::Error(other)) if one.is_like(other))
}

/// Returns the bars and marks on a scale that is `width` wide, in the order of time.
pub fn place<'a>(lanes: &Lanes<'a>, scale: TimeScale, width: f64) -> Vec<Bar<'a>> {
    place_in_rows(lanes, scale, width, FAULT_ROWS_MAX)
}

/// Like [`place`], for a lane of faults with at most this many rows.
pub fn place_in_rows<'a>(
    lanes: &Lanes<'a>,
    scale: TimeScale,
    width: f64,
    rows: usize,
) -> Vec<Bar<'a>> {
    let x = |time: Time| scale.fraction_at(time).clamp(0.0, 1.0) * width;
    let mut bars: Vec<Bar<'a>> = Vec::new();
    for entry in lanes.entries() {
        let end = entry.end.unwrap_or(lanes.scene.time);
        if end < scale.from || entry.start > scale.to {
            continue;
        }

        let left = x(entry.start);
        let right = x(end).max(left + BAR_WIDTH_MIN);
        add(
            &mut bars,
            Bar {
                entries: vec![entry],
                left,
                right,
                last_left: left,
                longest: (0, x(end) - left),
                row: 0,
                labels: Vec::new(),
            },
            rows,
        );
    }

    // A tick must not lie on a failure, so only the end of a bar that has room after it gets one.
    let failures: Vec<_> = bars
        .iter()
        .filter(|it| matches!(it.subject(), Subject::Failure(_)))
        .map(|it| (it.left, it.right))
        .collect();
    bars.retain(|bar| {
        let is_covered = |&(left, right): &(f64, f64)| {
            left < bar.left + BADGE_WIDTH && bar.left + BAR_WIDTH_MIN < right
        };
        bar.subject() != Subject::Recovery || !failures.iter().any(is_covered)
    });

    // A failure has the first claim to the room that it shares with waiting and damage.
    let mut order: Vec<usize> =
        (0..bars.len()).filter(|it| bars[*it].subject().mark().is_none()).collect();
    order.sort_by_key(|it| matches!(bars[*it].subject(), Subject::Waiting(_) | Subject::Damage(_)));
    for index in order {
        bars[index].labels = fitting_labels(lanes, &bars[index], &bars, &x, width);
    }
    bars
}

/// Returns the number of rows into which the lane of faults is divided.
pub fn fault_rows(bars: &[Bar<'_>]) -> usize {
    bars.iter().map(|it| it.row + 1).fold(FAULT_ROWS_MAX - 1, usize::max)
}

/// Adds a bar that begins no earlier than the others, or merges it into one of them.
fn add<'a>(bars: &mut Vec<Bar<'a>>, mut bar: Bar<'a>, rows: usize) {
    let id = bar.subject().id();
    let last_in = |row| bars.iter().rposition(|it| it.subject().id() == id && it.row == row);

    let neighbour = match bar.subject() {
        Subject::Fault(_) => {
            let is_free = |row: &usize| last_in(*row).is_none_or(|it| bars[it].reach() <= bar.left);
            let free_row = (0..rows).find(is_free);
            bar.row = free_row.unwrap_or(rows - 1);
            last_in(bar.row).filter(|_| free_row.is_none())
        }
        // Of several ticks, the last one ends the failure.
        Subject::Recovery => {
            if let Some(index) = last_in(0).filter(|it| bars[*it].is_too_close_to(&bar)) {
                bars.remove(index);
            }
            None
        }
        _ => last_in(0).filter(|it| bars[*it].is_too_close_to(&bar)),
    };

    match neighbour {
        Some(index) => bars[index].absorb(bar),
        None => bars.push(bar),
    }
}

/// Returns the longest words that fit into each period of a bar, between the marks and the other bars on it.
fn fitting_labels(
    lanes: &Lanes<'_>,
    bar: &Bar<'_>,
    all: &[Bar<'_>],
    x: &dyn Fn(Time) -> f64,
    width: f64,
) -> Vec<Label> {
    let obstacles = obstacles(bar, all);
    let first_gap = |from: f64, to: f64, needed: f64| {
        let starts = obstacles.iter().map(|it| it.1).filter(|it| *it > from);
        let is_free = |left: &f64| {
            left + needed <= to && obstacles.iter().all(|it| it.1 <= *left || left + needed <= it.0)
        };
        std::iter::once(from).chain(starts).find(is_free)
    };

    // The words after the playhead belong to the topmost bar of their row.
    let is_covered =
        matches!(bar.subject(), Subject::Waiting(_)) && lanes.ongoing(Lane::Failure).is_some();
    let label = |entry: &Entry<'_>, from: f64, to: f64| {
        let after = to.max(from);
        let follows = |needed| {
            let may_follow =
                |left: &f64| entry.end.is_none() && !is_covered && *left < after + BADGE_WIDTH;
            first_gap(after, width, needed).filter(may_follow)
        };
        let place = |needed| first_gap(from, to, needed).or_else(|| follows(needed));
        let needed = |text: &str| text_metrics::width(text, LABEL_SIZE, true) + LABEL_PADDING;

        // Most periods of a crowded lane have no room, and need no words.
        place(BADGE_WIDTH)?;
        lanes.labels(entry).into_iter().find_map(|text| {
            let whole = needed(&text);
            if let Some(left) = place(whole) {
                return Some(Label { text, is_wrapped: false, left, right: left + whole });
            }

            // Only the lane of errors is high enough for two lines, and only beside its bar.
            let left = follows(BADGE_WIDTH).filter(|_| entry.subject.lane() == Lane::Error)?;
            let lines =
                text_metrics::wrap_lines(&text, LABEL_SIZE, true, width - left - LABEL_PADDING);
            let fits = lines.len() == 2 && lines.iter().all(|it| left + needed(it) <= width);
            fits.then_some(Label { text, is_wrapped: true, left, right: width })
        })
    };

    if let Subject::Error(_) = bar.subject() {
        let of_state = |it: Entry<'_>| label(&it, x(it.start), it.end.map_or(bar.right, x));
        let mut labels: Vec<Label> = bar.states().rev().filter_map(of_state).collect();
        labels.dedup_by(|earlier, later| earlier.text == later.text);
        labels.reverse();
        return labels;
    }

    // Each fault of a merged bar keeps its number, so the words follow the last one.
    let left = if bar.subject().lane() == Lane::Fault { bar.last_left } else { bar.left };
    let start = left + (bar.badge_width() - LABEL_PADDING / 2.0).max(0.0);
    label(&bar.summary(), start, bar.right).into_iter().collect()
}

/// Returns the ranges of a bar's row that marks, other bars and their words cover.
fn obstacles(bar: &Bar<'_>, all: &[Bar<'_>]) -> Vec<(f64, f64)> {
    let lane = bar.subject().lane();
    let is_neighbour =
        |it: &&Bar<'_>| it.subject().lane() == lane && it.row == bar.row && !std::ptr::eq(*it, bar);
    let neighbours = all.iter().filter(is_neighbour);

    let shapes = neighbours.clone().filter_map(|it| match it.subject() {
        // From the bottom, the bars of this lane are damage, waiting and failures.
        Subject::Damage(_) => None,
        Subject::Waiting(_) if matches!(bar.subject(), Subject::Failure(_)) => None,
        Subject::Recovery => Some((it.left, it.left + BADGE_WIDTH - LABEL_PADDING / 2.0)),
        subject if subject.mark().is_some() => {
            Some((it.left - BADGE_WIDTH / 3.0, it.left + BADGE_WIDTH / 3.0))
        }
        _ => Some((it.left, it.reach())),
    });
    shapes.chain(neighbours.flat_map(|it| &it.labels).map(|it| (it.left, it.right))).collect()
}
