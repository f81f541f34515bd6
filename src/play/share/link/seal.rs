//! Detects links that were truncated by chat or email programs, or edited by hand.
//!
//! A link begins with `sum=`, a checksum of the run that it describes, and ends with the marker `end`. Together, the
//! two markers distinguish intact, edited and truncated links. Links from version 0.1 have neither marker, and are
//! accepted unchecked.
//!
//! A short link without actions, such as `seed=42&nodes=7`, also has no markers: people edit it by hand, and it is too
//! short to be truncated.

use crate::share::embed::Embed;

/// Decoded query parameters, as names and values.
pub type Query = Vec<(String, String)>;

const CHECKSUM_PARAM: &str = "sum";
const END_PARAM: &str = "end";

/// Display parameters, in addition to the [embedding options](Embed::knows).
const DISPLAY_PARAMS: [&str; 7] = ["at", "view", "v", "fail", "stop", "presses", "own"];

/// Returns whether a parameter affects only the display. Such parameters are excluded from the checksum.
fn is_display_param(name: &str) -> bool {
    DISPLAY_PARAMS.contains(&name) || Embed::knows(name)
}

/// The integrity of a received link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    /// Intact, as far as can be determined.
    Whole,
    /// Complete, but with changed values.
    Edited,
    /// Truncated, but only the opening position or display options were lost.
    Unplaced,
    /// Truncated, with part of the run missing. The last parameter may be incomplete, so it is dropped. If that
    /// parameter holds actions or a script, only its last line is dropped.
    Cut,
}

/// A query without actions needs no markers if it has at most this many characters. Such a short link is unlikely to be
/// truncated, because email programs wrap lines at 72 characters or more.
const SHORT_QUERY_MAX: usize = 50;

/// Returns whether a query needs the `sum` and `end` markers.
pub(crate) fn needs_markers(query: &[(String, String)]) -> bool {
    let length: usize = query.iter().map(|(name, value)| name.len() + value.len() + 2).sum();
    length > SHORT_QUERY_MAX || query.iter().any(|(name, _)| name == "f")
}

/// Adds the `sum` and `end` markers to a query, which must not be compressed yet.
pub fn seal(query: Query) -> Query {
    let sum = (CHECKSUM_PARAM.to_string(), checksum(&query));
    [sum].into_iter().chain(query).chain([(END_PARAM.to_string(), String::new())]).collect()
}

/// Removes the markers from a query and reports its integrity. Restores any `+` that became a space in transit.
pub(crate) fn unseal(query: &[(String, String)]) -> (Query, Arrival) {
    let is_end =
        |name: &str| name.trim_end_matches(|c: char| !c.is_ascii_alphanumeric()) == END_PARAM;
    let inside = |(name, _): &&(String, String)| name != CHECKSUM_PARAM && !is_end(name);
    let mut inner: Query = query.iter().filter(inside).cloned().collect();
    let Some((_, written)) = query.iter().find(|(name, _)| name == CHECKSUM_PARAM) else {
        return (inner, Arrival::Whole);
    };

    let plus = |(name, value): &(String, String)| (name.clone(), value.replace(' ', "+"));
    let with_plus: Query = inner.iter().map(plus).collect();
    if checksum(&with_plus) == *written {
        inner = with_plus;
    }

    let is_same = checksum(&inner) == *written;
    if query.iter().any(|(name, _)| is_end(name)) {
        return (inner, if is_same { Arrival::Whole } else { Arrival::Edited });
    }
    let Some((name, value)) = inner.pop() else { return (inner, Arrival::Cut) };
    if is_same && !is_display_param(&name) {
        inner.push((name, value));
        return (inner, Arrival::Whole);
    }

    if checksum(&inner) == *written {
        let only_mark = value.is_empty() && END_PARAM.starts_with(&name);
        return (inner, if only_mark { Arrival::Whole } else { Arrival::Unplaced });
    }

    let line_separator = match name.as_str() {
        "f" => Some('~'),
        _ if value.starts_with("lab ") => Some('\n'),
        _ => None,
    };

    if let Some((whole, _)) =
        line_separator.and_then(|line_separator| value.rsplit_once(line_separator))
    {
        inner.push((name, whole.to_string()));
    }
    (inner, Arrival::Cut)
}

/// Returns a checksum of the parameters that define the run, as five hexadecimal digits (FNV-1a).
fn checksum(query: &[(String, String)]) -> String {
    let mut hash: u32 = 0x811c_9dc5;
    for (name, value) in query.iter().filter(|(name, _)| !is_display_param(name)) {
        for byte in [name, "=", value, "&"].into_iter().flat_map(str::bytes) {
            hash = (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
        }
    }
    format!("{:05x}", hash >> 12)
}
