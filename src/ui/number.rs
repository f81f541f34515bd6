//! Number formatting for HTML and SVG attributes.

use std::fmt;

use yew::AttrValue;
use yew::html::IntoPropValue;

/// Formats `value` with at most `places` decimals: `-0.5`, `12`.
pub fn decimal(value: f64, places: u32) -> String {
    let unit = f64::from(10_u32.pow(places));
    // Adding zero turns -0 into 0.
    ((value * unit).round() / unit + 0.0).to_string()
}

/// A length in pixels, written with at most one decimal.
#[derive(Clone, Copy)]
pub struct PixelLength(f64);

pub fn px(length: f64) -> PixelLength {
    PixelLength(length)
}

impl fmt::Display for PixelLength {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&decimal(self.0, 1))
    }
}

impl IntoPropValue<Option<AttrValue>> for PixelLength {
    fn into_prop_value(self) -> Option<AttrValue> {
        Some(decimal(self.0, 1).into())
    }
}

/// Returns the SVG path of a polyline through these points.
pub fn svg_polyline_path(points: &[(f64, f64)]) -> String {
    let mut d = String::new();
    for (x, y) in points {
        d.push(if d.is_empty() { 'M' } else { 'L' });
        d.push_str(&px(*x).to_string());
        d.push(' ');
        d.push_str(&px(*y).to_string());
    }
    d
}
