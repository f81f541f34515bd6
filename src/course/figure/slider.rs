//! The sliders of a figure.

use faultline_kit::{Param, Setup};

/// A range with more values than this has stops only at round numbers.
const EVERY_VALUE_MAX: u64 = 100;

/// A slider for one parameter.
pub struct Slider {
    /// The parameter that the slider sets.
    pub param: &'static Param,
    /// The values at which the slider can stop, in ascending order. Never empty.
    pub stops: Vec<u64>,
}

impl Slider {
    /// Parses `rate` or `rate:5..200`.
    pub(super) fn read(text: &str, setup: &Setup) -> Result<Slider, String> {
        let (name, range) = text.split_once(':').unwrap_or((text, ""));
        let Some(param) = setup.lab().param(name).filter(|param| param.live) else {
            let live = setup.lab().params.iter().filter(|param| param.live);
            let names: Vec<&str> = live.map(|param| param.name).collect();
            return Err(format!(
                "`{name}` is not a parameter that can change during a run; these can: {}",
                if names.is_empty() { "none".to_string() } else { names.join(", ") }
            ));
        };

        let initial = setup.param(name);
        let (least, most) = param.range;
        let range = if range.is_empty() { Some(param.range) } else { parse_range(range) };
        let range = range.filter(|&(low, high)| [least, low, initial, high, most].is_sorted());
        let (low, high) = range.ok_or_else(|| {
            format!("the range of `{name}` must be within {least}..{most} and include its initial value, {initial}")
        })?;
        let mut stops: Vec<u64> = match high - low {
            0..=EVERY_VALUE_MAX => (low..=high).collect(),
            _ => round_numbers().filter(|stop| (low..=high).contains(stop)).collect(),
        };

        stops.extend([low, initial, high]);
        stops.sort_unstable();
        stops.dedup();
        Ok(Slider { param, stops })
    }
}

fn parse_range(text: &str) -> Option<(u64, u64)> {
    let (low, high) = text.split_once("..")?;
    Some((low.parse().ok()?, high.parse().ok()?))
}

/// Returns round numbers in ascending order, about evenly spaced on a logarithmic scale.
pub(super) fn round_numbers() -> impl Iterator<Item = u64> {
    let tenths = [10_u64, 12, 15, 20, 25, 30, 40, 50, 60, 80];
    (0..16).flat_map(move |power| tenths.map(|tenth| tenth * 10_u64.pow(power) / 10))
}
