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
/// A merged bar has the words of its longest entry if that fills this share of it.
const DOMINANT_SHARE: f64 = 0.8;
const LABEL_SIZE: f64 = 12.0;
/// The numbers of characters to which a label is cut if it does not fit.
const SHORTENED_LENGTHS: [usize; 3] = [32, 20, 11];
const LABEL_PADDING: f64 = 12.0;

/// A bar or a mark on a lane, which may stand for several entries that are too close to tell apart.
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
    /// The words, if any fit.
    pub label: Option<Label>,
}

/// The words of a bar, inside it or after it.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// The words.
    pub text: String,
    /// The left end.
    pub left: f64,
    /// The right end.
    pub right: f64,
}

impl<'a> Bar<'a> {
    /// Returns the entry that stands for all: the longest one, with the period of the whole bar.
    pub fn summary(&self) -> Entry<'a> {
        let count = self.entries.iter().map(|it| it.count).sum();
        let end = self.entries.iter().try_fold(Time::ZERO, |last, it| Some(last.max(it.end?)));
        Entry { subject: self.entries[self.longest.0].subject, end, count, ..self.entries[0] }
    }

    /// Returns the subject of the first entry.
    pub fn subject(&self) -> Subject<'a> {
        self.entries[0].subject
    }

    /// Returns the right end of the bar with its number and its label.
    pub fn reach(&self) -> f64 {
        let label = self.label.as_ref().map_or(0.0, |it| it.right);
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
        gap < 0.0 || gap < DISTINCT_WIDTH && narrower < DISTINCT_WIDTH
    }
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
                label: None,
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

    for index in 0..bars.len() {
        // Words beyond the playhead would seem to describe the present.
        let summary = bars[index].summary();
        let is_past = summary.end.is_some() && summary.subject.lane() != Lane::Fault;
        let limit = if is_past { x(lanes.scene.time) } else { width };
        bars[index].label = fitting_label(lanes, &bars[index], &bars, limit);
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

/// Returns the longest label that fits into the bar, between the marks on it, or else after the bar up to `limit`.
fn fitting_label(lanes: &Lanes<'_>, bar: &Bar<'_>, all: &[Bar<'_>], limit: f64) -> Option<Label> {
    let summary = bar.summary();
    let lane = summary.subject.lane();
    if summary.subject.mark().is_some() {
        return None;
    }

    let is_neighbour =
        |it: &&Bar<'_>| it.subject().lane() == lane && it.row == bar.row && !std::ptr::eq(*it, bar);
    let neighbours = all.iter().filter(is_neighbour);
    let shapes = neighbours.clone().filter_map(|it| match it.subject() {
        // Damage lies beneath the failures, and covers nothing.
        Subject::Damage(_) => None,
        Subject::Recovery => Some((it.left, it.left + BADGE_WIDTH - LABEL_PADDING / 2.0)),
        subject if subject.mark().is_some() => {
            Some((it.left - BADGE_WIDTH / 3.0, it.left + BADGE_WIDTH / 3.0))
        }
        _ => Some((it.left, it.reach())),
    });
    let words = neighbours.filter_map(|it| it.label.as_ref()).map(|it| (it.left, it.right));
    let obstacles: Vec<(f64, f64)> = shapes.chain(words).collect();

    let first_gap = |from: f64, to: f64, needed: f64| {
        let starts = obstacles.iter().map(|it| it.1).filter(|it| *it > from);
        let is_free = |left: &f64| {
            left + needed <= to && obstacles.iter().all(|it| it.1 <= *left || left + needed <= it.0)
        };
        std::iter::once(from).chain(starts).find(is_free)
    };

    // Each fault of a merged bar keeps its number, so the words follow the last one.
    let left = if lane == Lane::Fault { bar.last_left } else { bar.left };
    let start = left + (bar.badge_width() - LABEL_PADDING / 2.0).max(0.0);
    let after = bar.right.max(start);
    let inside = |needed| first_gap(start, bar.right, needed);
    // Words after a bar may skip its mark, but no other bar.
    let outside = |needed| {
        let is_next = |it: &Bar<'_>, left| {
            it.subject().mark().is_none() && (after - BAR_WIDTH_MIN..left).contains(&it.left)
        };
        let is_adjacent = |left: &f64| {
            *left < after + BADGE_WIDTH
                && !all.iter().filter(is_neighbour).any(|it| is_next(it, *left))
        };
        first_gap(after, limit, needed).filter(is_adjacent)
    };
    inside(BADGE_WIDTH).or_else(|| outside(BADGE_WIDTH))?;

    let is_over = matches!(summary.subject, Subject::Failure(_)) && summary.end.is_some();
    let is_outdated =
        lane == Lane::Error && summary.end.is_none() && bar.longest.0 + 1 < bar.entries.len();
    let texts = candidate_labels(lanes, bar);
    texts.iter().enumerate().find_map(|(index, text)| {
        let needed = text_metrics::width(text, LABEL_SIZE, true) + LABEL_PADDING;
        // After its tick, a failure has only its duration: a sentence there would seem to describe the later time.
        let may_follow = !is_outdated && (!is_over || index + 1 == texts.len());
        let left = inside(needed).or_else(|| outside(needed).filter(|_| may_follow))?;
        Some(Label { text: text.clone(), left, right: left + needed })
    })
}

/// Returns the words that a bar may have, longest first.
fn candidate_labels(lanes: &Lanes<'_>, bar: &Bar<'_>) -> Vec<String> {
    let (index, width) = bar.longest;
    let is_dominant =
        bar.subject().lane() != Lane::Fault && width >= DOMINANT_SHARE * (bar.right - bar.left);
    let mut labels = lanes.labels(&if is_dominant { bar.entries[index] } else { bar.summary() });

    if let [text] = &labels[..] {
        let cuts = SHORTENED_LENGTHS.iter().filter_map(|it| text.char_indices().nth(*it));
        let shortened: Vec<_> =
            cuts.map(|(end, _)| format!("{}…", text[..end].trim_end())).collect();
        labels.extend(shortened);
    }
    labels
}
