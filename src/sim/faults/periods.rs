//! A bounded list of periods, each with a description.

use std::rc::Rc;

use crate::{Span, StepIndex, Time};

/// Maximum number of periods of one kind. Beyond it, the two with the shortest gap between them are merged.
pub const PERIODS_MAX: usize = 256;

/// Periods that do not overlap, oldest first. Clones share their memory until one of them changes.
#[derive(Clone, Debug, PartialEq)]
pub struct Periods<T> {
    spans: Rc<Vec<(Time, Time)>>,
    details: Rc<Vec<Detail<T>>>,
    is_ongoing: bool,
    /// The sum of the gaps that merges have closed.
    merged_gaps: Span,
}

#[derive(Debug, PartialEq)]
struct Detail<T> {
    step: Option<StepIndex>,
    count: usize,
    value: Rc<T>,
}

impl<T> Clone for Detail<T> {
    fn clone(&self) -> Detail<T> {
        Detail { value: Rc::clone(&self.value), ..*self }
    }
}

/// One of [`Periods`].
#[derive(Debug, PartialEq)]
pub struct Period<'a, T> {
    /// When it began.
    pub start: Time,
    /// The step in which it began, unless a deadline passed between two steps.
    pub step: Option<StepIndex>,
    /// When it ended.
    pub end: Option<Time>,
    /// The number of periods that were merged into this one, itself included.
    pub count: usize,
    /// The description of the period.
    pub detail: &'a T,
}

impl<T> Default for Periods<T> {
    fn default() -> Periods<T> {
        Periods {
            spans: Rc::default(),
            details: Rc::default(),
            is_ongoing: false,
            merged_gaps: Span::ZERO,
        }
    }
}

impl<T> Periods<T> {
    /// Returns the periods, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = Period<'_, T>> {
        (0..self.spans.len()).map(|index| {
            let (start, end) = self.spans[index];
            let Detail { step, count, ref value } = self.details[index];
            let has_ended = !self.is_ongoing || index + 1 < self.spans.len();
            Period { start, step, end: has_ended.then_some(end), count, detail: &**value }
        })
    }

    /// Returns the start and the end of each period. An ongoing one ends when it was last observed.
    pub fn spans(&self) -> &[(Time, Time)] {
        &self.spans
    }

    /// Returns the number of periods, however many were merged.
    pub fn count(&self) -> usize {
        self.details.iter().map(|it| it.count).sum()
    }

    /// Returns the sum of the periods' durations. An ongoing one counts until it was last observed.
    pub fn duration(&self) -> Span {
        let whole: u64 = self.spans.iter().map(|(start, end)| end.since(*start).us()).sum();
        Span(whole - self.merged_gaps.us())
    }

    /// Returns the detail of the ongoing period, if there is one.
    pub fn ongoing(&self) -> Option<&T> {
        self.details.last().filter(|_| self.is_ongoing).map(|it| &*it.value)
    }

    pub(super) fn begin(&mut self, now: Time, step: Option<StepIndex>, detail: T) {
        self.end(now);
        self.is_ongoing = true;
        let spans = Rc::make_mut(&mut self.spans);
        let details = Rc::make_mut(&mut self.details);
        spans.push((now, now));
        details.push(Detail { step, count: 1, value: Rc::new(detail) });

        if spans.len() > PERIODS_MAX {
            // The ongoing period keeps its own start and detail.
            let gap = |index: &usize| spans[*index].0.since(spans[index - 1].1);
            let closest = (1..PERIODS_MAX).min_by_key(gap).expect("there are several periods");
            self.merged_gaps += gap(&closest);
            spans[closest - 1].1 = spans[closest].1;
            spans.remove(closest);
            let merged = details.remove(closest);
            details[closest - 1].count += merged.count;
        }
    }

    #[inline]
    pub(super) fn extend(&mut self, now: Time) {
        if self.is_ongoing {
            self.extend_ongoing(now);
        }
    }

    // Every step calls `extend` several times, mostly without a period. This keeps its test cheap.
    #[inline(never)]
    fn extend_ongoing(&mut self, now: Time) {
        Rc::make_mut(&mut self.spans).last_mut().expect("a period is ongoing").1 = now;
    }

    pub(super) fn end(&mut self, now: Time) {
        self.extend(now);
        self.is_ongoing = false;
    }

    pub(super) fn end_when_last_observed(&mut self) {
        self.is_ongoing = false;
    }

    /// Continues the latest period.
    pub(super) fn resume(&mut self) {
        self.is_ongoing = !self.spans.is_empty();
    }

    pub(super) fn replace_detail(&mut self, detail: T) {
        Rc::make_mut(&mut self.details).last_mut().expect("a period is ongoing").value =
            Rc::new(detail);
    }

    /// Removes the time after `limit` from the periods that pass a test.
    pub(super) fn cut_back(&mut self, limit: Time, test: impl Fn(&T) -> bool) {
        for index in (self.spans.partition_point(|(_, end)| *end <= limit)..self.spans.len()).rev()
        {
            if self.details[index].count > 1 || !test(&self.details[index].value) {
                continue;
            }

            let spans = Rc::make_mut(&mut self.spans);
            spans[index].1 = limit;
            if spans[index].0 > limit {
                spans.remove(index);
                Rc::make_mut(&mut self.details).remove(index);
            }
        }
    }

    /// Adds a period without duration.
    pub(super) fn add_instant(&mut self, now: Time, step: StepIndex, detail: T) {
        self.begin(now, Some(step), detail);
        self.is_ongoing = false;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_closest_periods_merge_and_the_ongoing_one_stays() {
        let mut periods = Periods::default();
        for index in 0..PERIODS_MAX as u64 {
            periods.begin(Time(100 * index), None, index);
            periods.end(Time(100 * index + if index == 7 { 90 } else { 10 }));
        }
        periods.begin(Time(25_511), None, 999);

        assert_eq!(periods.spans().len(), PERIODS_MAX);
        assert_eq!(periods.spans()[7], (Time(700), Time(810)));
        assert_eq!(periods.iter().nth(7).unwrap().count, 2);
        assert_eq!(periods.ongoing(), Some(&999));
    }
}
