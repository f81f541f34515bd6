//! Formats times, metrics and other values for display.

use faultline_sim::language::{number, translate};
use faultline_sim::{Metric, Span, Time, tr};

/// Formats parts per million as a percentage: 5000 is "+0.5 %". Avoids floats, whose formatting code is large.
pub(crate) fn format_percent(ppm: i32) -> String {
    let sign = if ppm < 0 { '-' } else { '+' };
    let parts = ppm.unsigned_abs();
    let text = format!("{sign}{}.{:04}", parts / 10_000, parts % 10_000);
    format!("{} %", text.trim_end_matches('0').trim_end_matches('.'))
}

/// Formats a metric's value with its unit.
pub fn format_metric(metric: &Metric) -> String {
    let Metric { name, unit, value } = *metric;
    match unit {
        "µs" if value == 0 => "0 ms".to_string(),
        "µs" => format_span(Span(value)),
        // The name already includes the unit, as in "elections" or "messages".
        unit if unit.is_empty() || name.contains(unit) => value.to_string(),
        unit if value == 1 => format!("1 {}", translate(unit.trim_end_matches('s'))),
        unit => format!("{value} {}", translate(unit)),
    }
}

/// Truncates a text to at most `max_chars` characters, ending in `…` if it was shortened.
pub fn cropped(text: &str, max_chars: usize) -> String {
    match text.char_indices().nth(max_chars) {
        None => text.to_string(),
        Some(_) => {
            let kept: String = text.chars().take(max_chars.saturating_sub(1)).collect();
            format!("{}…", kept.trim_end())
        }
    }
}

/// Formats a time in seconds with three decimals: `0.407 s`.
pub fn format_clock(time: Time) -> String {
    number(format!("{}.{:03} s", time.0 / 1_000_000, time.0 / 1_000 % 1_000))
}

/// Formats a duration with at most three digits: `199 ms`, `1.2 s`, or `at once` for zero.
pub fn format_span(span: Span) -> String {
    number(match span.us() {
        0 => tr!("at once").to_string(),
        us if us < 1_000 => format!("{us} µs"),
        us if us < 10_000 => format!("{}.{} ms", us / 1_000, us % 1_000 / 100),
        us if us < 1_000_000 => format!("{} ms", us / 1_000),
        us if us < 100_000_000 => format!("{}.{} s", us / 1_000_000, us % 1_000_000 / 100_000),
        us => format!("{} s", us / 1_000_000),
    })
}
