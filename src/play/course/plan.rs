//! The course over the weeks of a term.

use std::ops::RangeInclusive;

use crate::labs::{LISTING, Listing};

use super::tasks_of;

/// How many weeks a term may have.
pub const WEEKS: RangeInclusive<usize> = 4..=LISTING.len();

/// What it takes to show a lab, in minutes.
const SHOW: u64 = 5;

/// What it costs to begin another section within a week: about as much as fifteen minutes more in a week of half an
/// hour.
const MIXED: u64 = 1_100;

/// The labs of each week, in the order of the course: about the same amount of work, and one section a week where that
/// is possible.
pub fn weeks(count: usize) -> Vec<&'static [Listing]> {
    let count = count.clamp(*WEEKS.start(), *WEEKS.end());
    // For each number of labs, the best way to do them in the weeks so far: what it costs, and where each week ends.
    let mut best: Vec<(u64, Vec<usize>)> =
        (0..=LISTING.len()).map(|end| (cost(&LISTING[..end]), vec![end])).collect();
    for week in 1..count {
        let with_one_more = |end: usize| {
            let ways = (week..end).map(|start| {
                let (before, ends) = &best[start];
                let ends = ends.iter().copied().chain([end]).collect();
                (before.saturating_add(cost(&LISTING[start..end])), ends)
            });
            ways.min().unwrap_or((u64::MAX, Vec::new()))
        };
        best = (0..=LISTING.len()).map(with_one_more).collect();
    }
    let (_, ends) = &best[LISTING.len()];
    let starts = [0].into_iter().chain(ends.iter().copied());
    starts.zip(ends).map(|(start, end)| &LISTING[start..*end]).collect()
}

/// Much work in one week costs more than the same in two.
fn cost(labs: &[Listing]) -> u64 {
    let minutes = SHOW * labs.len() as u64 + tasks_of(labs).map(|task| task.minutes).sum::<u64>();
    let sections = labs.chunk_by(|lab, next| lab.section == next.section).count() as u64;
    minutes * minutes + MIXED * sections.saturating_sub(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_lab_has_its_week_in_the_order_of_the_course() {
        for count in WEEKS {
            let weeks = weeks(count);
            assert_eq!(weeks.len(), count);
            let labs: Vec<&str> = weeks.concat().iter().map(|lab| lab.id).collect();
            assert_eq!(labs, LISTING.iter().map(|lab| lab.id).collect::<Vec<_>>());
            let most = weeks.iter().map(|labs| labs.len()).max().unwrap_or_default();
            assert!(most <= LISTING.len().div_ceil(count) + 1, "{count} weeks: {most} labs in one");
        }
        assert_eq!(weeks(0).len(), *WEEKS.start());
        assert_eq!(weeks(99).len(), LISTING.len());
    }

    #[test]
    fn where_there_is_time_a_week_has_one_section() {
        let mixed = |weeks: Vec<&[Listing]>| {
            weeks.iter().filter(|labs| labs[0].section != labs[labs.len() - 1].section).count()
        };
        assert_eq!(mixed(weeks(14)), 0);
        assert!(mixed(weeks(4)) > 0);
    }
}
