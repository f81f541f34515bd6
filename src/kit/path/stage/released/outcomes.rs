//! The outcomes of requests, as dots and plots.

use faultline_sim::stage::{Key, Look, Part, PartKind, Places, Plot, Tone};
use faultline_sim::{Span, Time};

use super::format_with_separators;
use crate::path::flow::{Counts, Flow};

/// Returns a row of up to `most` dots that shows the ratio of served (`good`) to failed (`bad`) requests, with the
/// exact numbers above it.
pub fn outcome_dots(key: Key, (good, bad): (u64, u64), most: u64) -> Part {
    let all = good + bad;
    let shown = (good + bad).min(most);
    let looks = (0..shown)
        .map(|rank| if (rank + 1) * all <= good * shown { Look::Served } else { Look::Failed });
    let text = if all == 0 {
        "No answers yet".into()
    } else {
        format!("{} of {} served", format_with_separators(good), format_with_separators(all))
    };

    let mut part = Places::outcomes(key, looks, text);
    if let PartKind::Places(places) = &mut part.what {
        places.places = Some(most);
        places.tone = if bad > 0 { Tone::Bad } else { Tone::Good };
    }
    part
}

/// Returns a plot of two counts over the whole run. The function `of` extracts the two counts as `[part, total]`, such
/// as served and offered requests. Each point is averaged over the preceding `window`.
pub fn history_plot(
    flow: &Flow,
    now: Time,
    window: Span,
    names: [&'static str; 2],
    of: fn(&Counts) -> [u64; 2],
) -> Plot {
    let (width, counts) = flow.over_time();
    let points = (now.0 / width.us()) as usize;
    let reach = window.us().div_ceil(width.us()).max(1) as usize;
    let bar = |point: usize| {
        let first = (point + 1).saturating_sub(reach);
        let sum = (first..=point)
            .filter_map(|index| counts.get(index))
            .map(of)
            .fold([0, 0], |sum, next| [sum[0] + next[0], sum[1] + next[1]]);
        let [low, all] = sum.map(|count| count * 100 / (point + 1 - first) as u64);
        [low, all.saturating_sub(low)]
    };

    let ends = ("start".into(), "now".into());
    Plot {
        bars: (0..points).map(bar).collect(),
        tones: [Tone::Good, Tone::Bad],
        names,
        mark: None,
        ends,
        dotted: false,
    }
}

/// Returns the outcomes of the last second.
pub fn recent_outcomes(last: Counts, _now: Time) -> Part {
    outcome_dots(Key("users", 0), (last.good, last.bad), 10)
}
