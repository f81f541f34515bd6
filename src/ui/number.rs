//! Numbers as text for attributes. Through integers, since the general printing of floats weighs 20 kB.

use std::fmt;

use yew::AttrValue;
use yew::html::IntoPropValue;

/// With at most so many decimals: `-0.5`, `12`.
pub fn decimal(value: f64, places: u32) -> String {
    let unit = 10_u64.pow(places);
    let scaled = (value * unit as f64).round() as i64;
    let sign = if scaled < 0 { "-" } else { "" };
    let (whole, rest) = (scaled.unsigned_abs() / unit, scaled.unsigned_abs() % unit);
    if rest == 0 {
        return format!("{sign}{whole}");
    }
    format!("{sign}{whole}.{rest:0width$}", width = places as usize)
}

/// A length in pixels, written with at most one decimal.
#[derive(Clone, Copy)]
pub struct Length(f64);

pub fn px(length: f64) -> Length {
    Length(length)
}

impl fmt::Display for Length {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&decimal(self.0, 1))
    }
}

impl IntoPropValue<Option<AttrValue>> for Length {
    fn into_prop_value(self) -> Option<AttrValue> {
        Some(decimal(self.0, 1).into())
    }
}

/// The SVG path of a line through these points.
pub fn path(points: &[(f64, f64)]) -> String {
    let mut d = String::new();
    for (x, y) in points {
        d.push(if d.is_empty() { 'M' } else { 'L' });
        d.push_str(&px(*x).to_string());
        d.push(' ');
        d.push_str(&px(*y).to_string());
    }
    d
}
