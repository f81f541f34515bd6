//! Distributes the course over the weeks of a term.

use std::ops::RangeInclusive;

use faultline_kit::Listing;
use faultline_kit::catalogue;

use super::tasks_of;

/// Returns the allowed range for the number of weeks in a term, if the course has `labs` labs.
pub const fn allowed_week_counts(labs: usize) -> RangeInclusive<usize> {
    (if labs < 4 { labs } else { 4 })..=labs
}

/// Time to demonstrate a lab, in minutes.
const DEMO_MINUTES: u64 = 5;

/// Penalty for each additional section in a week, in the unit of `week_cost` (minutes squared). It roughly equals the
/// cost of adding 40 minutes to a 30-minute week.
const EXTRA_SECTION_PENALTY: u64 = 4_000;

/// Penalty for each excess lab in a week. A week may have the average number of labs (rounded up) plus one without
/// penalty. The penalty is large enough to prevent crowded weeks even if the labs' tasks are very short.
const CROWDED_WEEK_PENALTY: u64 = 1_000_000;

/// Splits the labs into `count` weeks, in course order. The weeks have similar workloads, and where possible each week
/// covers only one section.
pub fn weeks(count: usize) -> Vec<&'static [Listing]> {
    let lengths = allowed_week_counts(catalogue::listing().len());
    let count = count.clamp(*lengths.start(), *lengths.end());
    let labs_max = catalogue::listing().len().div_ceil(count.max(1)) + 1;
    let sections = catalogue::listing().chunk_by(|lab, next| lab.section == next.section);
    let unmixed_weeks: usize = sections.map(|labs| labs.len().div_ceil(labs_max)).sum();
    let cost = |labs: &[Listing]| {
        // In a term that is long enough to keep the sections apart, mixing them is as bad as crowding.
        let is_needlessly_mixed =
            count >= unmixed_weeks && labs.iter().any(|lab| lab.section != labs[0].section);
        let excess = labs.len().saturating_sub(labs_max) as u64 + u64::from(is_needlessly_mixed);
        week_cost(labs) + CROWDED_WEEK_PENALTY * excess
    };

    // Dynamic programming: `best[n]` is the cheapest split of the first `n` labs into the number of weeks considered so
    // far. Each split is stored as its cost and the end index of each week.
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

/// Returns the cost of one week. It is quadratic in minutes, which favours even workloads.
fn week_cost(labs: &[Listing]) -> u64 {
    let minutes =
        DEMO_MINUTES * labs.len() as u64 + tasks_of(labs).map(|task| task.minutes).sum::<u64>();
    let sections = labs.chunk_by(|lab, next| lab.section == next.section).count() as u64;
    minutes * minutes + EXTRA_SECTION_PENALTY * sections.saturating_sub(1)
}
