//! Replaces the values in an action with milder, rounder ones.

use faultline_kit::Setup;
use faultline_sim::{Input, Latency, LinkSettings, Ppm, Span};

/// Lists 0, 1, 2, 5, 10, 20, 50 and so on, up to five billion.
pub(super) fn round_numbers() -> impl Iterator<Item = u64> {
    let positive = faultline_sim::round::round_numbers().take_while(|it| *it <= 5_000_000_000);
    [0].into_iter().chain(positive)
}

/// Lists the round numbers that could replace `value`. First come the round numbers below `value`, in ascending order,
/// that are at least `least` and at least 1 % of `value`. Last comes `value` rounded up to one significant digit, if
/// that differs from `value`.
fn round_replacements(value: u64, least: u64) -> impl Iterator<Item = u64> {
    let decade = 10u64.pow(value.max(1).ilog10());
    let smaller =
        round_numbers().filter(move |round| (least.max(value / 100)..value).contains(round));
    smaller.chain(Some(value.next_multiple_of(decade)).filter(move |up| *up != value))
}

fn milder_spans(span: Span) -> impl Iterator<Item = Span> {
    round_replacements(span.us(), 1_000).map(Span)
}

fn milder_shares(share: Ppm) -> impl Iterator<Item = Ppm> {
    round_replacements(share.0.into(), 10_000).map(|ppm| Ppm(ppm as u32))
}

/// Lists the alternatives to an action, the mildest first.
pub(super) fn milder_inputs(input: &Input, setup: &Setup) -> Vec<Input> {
    match *input {
        Input::Slow(node, span) => milder_spans(span).map(|span| Input::Slow(node, span)).collect(),
        Input::SlowDisk(node, span) => {
            milder_spans(span).map(|span| Input::SlowDisk(node, span)).collect()
        }
        Input::Delay(message, span) => {
            milder_spans(span).map(|span| Input::Delay(message, span)).collect()
        }
        Input::Skew(node, ppm) => {
            let skews = round_replacements(ppm.unsigned_abs().into(), 1_000);
            skews.map(|skew| Input::Skew(node, skew as i32 * ppm.signum())).collect()
        }
        Input::Link(from, to, link) => {
            milder_links(link).map(|link| Input::Link(from, to, link)).collect()
        }
        Input::Fault(node, ref words) => {
            milder_faults(words).map(|words| Input::Fault(node, words)).collect()
        }
        Input::Set(ref name, value)
            if setup.lab().param(name).is_some_and(|param| param.choices.is_empty()) =>
        {
            milder_param_values(setup.param(name), value)
                .into_iter()
                .map(|value| Input::Set(name.clone(), value))
                .collect()
        }
        _ => Vec::new(),
    }
}

fn milder_links(link: LinkSettings) -> impl Iterator<Item = LinkSettings> {
    let constant = if let Latency::Constant(span) = link.latency { span } else { Span::ZERO };
    (milder_shares(link.loss).map(move |loss| LinkSettings { loss, ..link }))
        .chain(
            milder_shares(link.duplication)
                .map(move |duplication| LinkSettings { duplication, ..link }),
        )
        .chain(
            milder_shares(link.corruption)
                .map(move |corruption| LinkSettings { corruption, ..link }),
        )
        .chain(
            milder_spans(constant)
                .map(move |span| LinkSettings { latency: Latency::Constant(span), ..link }),
        )
}

/// Lists the alternatives to a lab-specific fault that ends with a duration or a percentage.
fn milder_faults(words: &str) -> impl Iterator<Item = String> {
    let (head, last) = words.rsplit_once(' ').unwrap_or_default();
    let percent = last.strip_suffix('%').and_then(|number| number.parse().ok()).unwrap_or(0);
    let span = if last.ends_with('s') { last.parse().unwrap_or_default() } else { Span::ZERO };
    let values = round_replacements(percent, 1)
        .map(|percent| format!("{percent}%"))
        .chain(milder_spans(span).map(Span::to_script));
    values.map(move |value| format!("{head} {value}"))
}

/// Lists the round values between a parameter's initial value and `value`. The values nearest to the initial value come
/// first.
fn milder_param_values(initial: u64, value: u64) -> Vec<u64> {
    let between = initial.min(value) + 1..initial.max(value);
    let mut values: Vec<u64> = round_numbers().filter(|round| between.contains(round)).collect();
    values.sort_by_key(|round| round.abs_diff(initial));
    values.extend(round_replacements(value, value).filter(|_| value != initial));
    values
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn weakened_faults_use_round_numbers_in_ascending_order() {
        assert_eq!(round_replacements(167, 10).collect::<Vec<_>>(), [10, 20, 50, 100, 200]);
        assert_eq!(round_replacements(0, 1).count(), 0);
        assert_eq!(
            milder_faults("failing 37%").collect::<Vec<_>>()[3..],
            ["failing 10%", "failing 20%", "failing 40%"]
        );
        assert_eq!(
            milder_faults("slow 0.0043s").map(|it| it[5..].parse()).collect::<Vec<_>>(),
            [1, 2, 5].map(|ms| Ok(Span::from_ms(ms)))
        );
        assert_eq!(milder_faults("flip 1 3").count(), 0);
        assert_eq!(milder_param_values(60, 437), [100, 200, 500]);
        assert_eq!(milder_param_values(60, 5), [50, 20, 10]);
    }
}
