//! The course over the weeks of a term.

use std::ops::RangeInclusive;

use faultline_kit::Listing;
use faultline_kit::catalogue;

use super::tasks_of;

/// Returns how many weeks a term may have, for a course of `labs` labs.
pub const fn term_lengths(labs: usize) -> RangeInclusive<usize> {
    (if labs < 4 { labs } else { 4 })..=labs
}

/// What it takes to show a lab, in minutes.
const SHOW: u64 = 5;

/// What it costs to begin another section within a week: about as much as twenty-five minutes more in a week of half an
/// hour.
const MIXED: u64 = 2_000;

/// The labs of each week, in the order of the course: about the same amount of work, and one section a week where that
/// is possible.
pub fn weeks(count: usize) -> Vec<&'static [Listing]> {
    let lengths = term_lengths(catalogue::listing().len());
    let count = count.clamp(*lengths.start(), *lengths.end());
    // For each number of labs, the best way to do them in the weeks so far: what it costs, and where each week ends.
    let mut best: Vec<(u64, Vec<usize>)> = (0..=catalogue::listing().len())
        .map(|end| (cost(&catalogue::listing()[..end]), vec![end]))
        .collect();
    for week in 1..count {
        let with_one_more = |end: usize| {
            let ways = (week..end).map(|start| {
                let (before, ends) = &best[start];
                let ends = ends.iter().copied().chain([end]).collect();
                (before.saturating_add(cost(&catalogue::listing()[start..end])), ends)
            });
            ways.min().unwrap_or((u64::MAX, Vec::new()))
        };
        best = (0..=catalogue::listing().len()).map(with_one_more).collect();
    }
    let (_, ends) = &best[catalogue::listing().len()];
    let starts = [0].into_iter().chain(ends.iter().copied());
    starts.zip(ends).map(|(start, end)| &catalogue::listing()[start..*end]).collect()
}

/// Much work in one week costs more than the same in two.
fn cost(labs: &[Listing]) -> u64 {
    let minutes = SHOW * labs.len() as u64 + tasks_of(labs).map(|task| task.minutes).sum::<u64>();
    let sections = labs.chunk_by(|lab, next| lab.section == next.section).count() as u64;
    minutes * minutes + MIXED * sections.saturating_sub(1)
}
