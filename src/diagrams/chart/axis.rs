//! The axes of a chart: their ranges and their tick labels.

use faultline_sim::language;
use faultline_sim::panel::Scale;
use faultline_sim::round::smallest_round;

use super::Tick;

/// A value more than this many times the 95th percentile is an outlier, and does not scale the axis.
const OUTLIER_FACTOR: u64 = 4;

/// Returns a value's position within a range, from 0 to 1.
pub(crate) fn fraction_of_range(value: u64, (least, most): (u64, u64)) -> f64 {
    let offset = value.clamp(least, most.max(least)) - least;
    offset as f64 / most.saturating_sub(least).max(1) as f64
}

/// Returns the smallest step of the form 1, 2 or 5 times a power of ten that divides `range` into at most `parts`
/// parts.
pub(crate) fn round_step_size(range: u64, parts: u64) -> u64 {
    smallest_round(|step| range <= step.saturating_mul(parts))
}

/// Returns a round maximum for an axis that starts at zero. The axis covers `level` and all values, except that the
/// highest 5% of the values are left out if they are far above the rest.
pub(crate) fn axis_max(mut values: Vec<u64>, level: u64) -> u64 {
    values.sort();
    let most = values.last().copied().unwrap_or(0);
    let usual = values.get(values.len() * 19 / 20).copied().unwrap_or(0).max(level);
    let high = match usual {
        0 => most,
        // Leave some headroom, or the line would run along the top edge.
        usual if most > usual * OUTLIER_FACTOR => usual + usual / 4,
        _ => most.max(level),
    };

    let high = high.max(1);
    let step = round_step_size(high, 3);
    high.div_ceil(step) * step
}

/// Returns about `parts` round values between `least` and `most`.
pub(crate) fn round_tick_values(least: u64, most: u64, parts: u64) -> Vec<u64> {
    let step = round_step_size(most - least.min(most), parts);
    let first = least.div_ceil(step) * step;
    (0..=parts).map(|i| first.saturating_add(i * step)).take_while(|&value| value <= most).collect()
}

/// Formats a value without trailing zeros and with thousands separators: `1.5`, `15,000`.
pub fn format_value(scale: Scale, value: u64) -> String {
    let digits = scale.digits(value);
    let (whole, rest) = digits.split_once('.').unwrap_or((&digits, ""));
    let rest = rest.trim_end_matches('0');
    let text =
        whole.parse().ok().filter(|_| whole.len() > 4).map_or(whole.into(), language::grouped);
    if rest.is_empty() { text } else { language::number(format!("{text}.{rest}")) }
}

pub(crate) fn axis_ticks(
    least: u64,
    most: u64,
    scale: Scale,
    parts: u64,
    at: impl Fn(u64) -> f64,
) -> Vec<Tick> {
    let values = round_tick_values(least, most, parts);
    let last = values.len().saturating_sub(1);
    let text = |(index, value): (usize, u64)| {
        // Show the unit only on the last tick. If the axis title shows the unit, the caller has already removed it
        // from `scale`.
        let unit = if index == last && !scale.unit.is_empty() { scale.unit } else { "" };
        let text = format!("{} {unit}", format_value(scale, value));
        Tick { at: at(value), text: text.trim_end().to_string() }
    };

    values.into_iter().enumerate().map(text).collect()
}

/// Formats the title of an axis: `offered (requests/s)`.
pub(crate) fn axis_title(name: &str, unit: &str) -> String {
    match (name, unit) {
        (name, "") => name.to_string(),
        ("", unit) => unit.to_string(),
        (name, unit) => format!("{name} ({unit})"),
    }
}

/// Removes the unit from a scale, for an axis whose title already shows it.
pub fn without_unit(scale: Scale) -> Scale {
    Scale { unit: "", ..scale }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ticks_are_round_numbers_and_only_the_last_shows_the_unit() {
        let texts = |scale| -> Vec<String> {
            let ticks = axis_ticks(130, 470, scale, 4, |value| value as f64);
            ticks.into_iter().map(|tick| tick.text).collect()
        };
        let ms = Scale::whole("ms");
        assert_eq!(texts(ms), ["200", "300", "400 ms"]);
        assert_eq!(texts(without_unit(ms)), ["200", "300", "400"]);
        assert_eq!(round_tick_values(0, 3, 4), [0, 1, 2, 3]);

        let short = |decimals, value| format_value(Scale { unit: "s", decimals }, value);
        assert_eq!(
            [short(6, 1_500_000), short(0, 1_500), short(0, 15_000)],
            ["1.5", "1500", "15,000"]
        );
        assert_eq!([short(2, 0), short(2, 1_234_567)], ["0", "12,345.67"]);
    }

    #[test]
    fn axis_maximum_ignores_an_outlier_but_includes_a_sustained_rise() {
        let with = |more: &[u64]| axis_max([&[60; 40][..], more].concat(), 0);
        assert_eq!(with(&[15_000]), 100);
        assert_eq!(with(&[200]), 200, "200 is not an outlier");
        assert_eq!(with(&[15_000; 10]), 15_000);
        assert_eq!(axis_max(vec![0; 40], 0), 1);
        assert_eq!(axis_max([vec![0; 40], vec![7]].concat(), 0), 10, "all others are zero");
        assert_eq!(axis_max(vec![3; 40], 100), 100, "the axis includes the limit");
    }
}
