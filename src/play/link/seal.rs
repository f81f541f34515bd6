//! Whether a link arrived as it was written. Chats and mails cut links, and people change them by hand.
//!
//! A new link begins with `sum=`, a checksum of the run that it describes, and ends with the word `end`. So a
//! whole link, an edited one and one that lost its end can be told apart. Links of version 0.1 have neither, and
//! are taken as they are.
//!
//! So is a short link without acts, such as `seed=42&nodes=7`: people type and change it by hand, and it is too
//! short for any program to cut it.

use crate::embed::Embed;

/// Names and values, decoded.
pub type Query = Vec<(String, String)>;

const SUM: &str = "sum";
const END: &str = "end";

/// Names that say how the run is shown, besides those of [frames](Embed::knows).
const SHOWN: [&str; 4] = ["at", "view", "v", "fail"];

/// Whether a name says how the run is shown: whoever adds or changes it leaves the run as it is.
fn is_shown(name: &str) -> bool {
    SHOWN.contains(&name) || Embed::knows(name)
}

/// How a link arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    /// As it was written, as far as is known.
    Whole,
    /// With other values than it was written with.
    Edited,
    /// The run is whole, but where it opens, or how it is shown, was cut off.
    Unplaced,
    /// Cut: a part of the run is missing. The last value, which may be half of one, is left out; of acts and of
    /// scripts only the last line.
    Cut,
}

/// A query without acts has marks if it has more characters than this. Mail programs break lines after 72 or more.
const SHORT: usize = 50;

/// Whether a query should have marks.
pub fn needs_marks(query: &[(String, String)]) -> bool {
    let length: usize = query.iter().map(|(name, value)| name.len() + value.len() + 2).sum();
    length > SHORT || query.iter().any(|(name, _)| name == "f")
}

/// The query between its marks. What is compressed must still be as it was.
pub fn seal(query: Query) -> Query {
    let sum = (SUM.to_string(), checksum(&query));
    [sum].into_iter().chain(query).chain([(END.to_string(), String::new())]).collect()
}

/// The query without its marks, and how it arrived. A `+` that became a space on its way is put back.
pub fn unseal(query: &[(String, String)]) -> (Query, Arrival) {
    let is_end = |name: &str| name.trim_end_matches(|c: char| !c.is_ascii_alphanumeric()) == END;
    let inside = |(name, _): &&(String, String)| name != SUM && !is_end(name);
    let mut inner: Query = query.iter().filter(inside).cloned().collect();
    let Some((_, written)) = query.iter().find(|(name, _)| name == SUM) else {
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
    if is_same && !is_shown(&name) {
        inner.push((name, value));
        return (inner, Arrival::Whole);
    }
    if checksum(&inner) == *written {
        let only_mark = value.is_empty() && END.starts_with(&name);
        return (inner, if only_mark { Arrival::Whole } else { Arrival::Unplaced });
    }
    let between = match name.as_str() {
        "f" => Some('~'),
        _ if value.starts_with("lab ") => Some('\n'),
        _ => None,
    };
    if let Some((whole, _)) = between.and_then(|between| value.rsplit_once(between)) {
        inner.push((name, whole.to_string()));
    }
    (inner, Arrival::Cut)
}

/// Five hexadecimal digits that change with the run that a query describes (FNV-1a).
fn checksum(query: &[(String, String)]) -> String {
    let mut hash: u32 = 0x811c_9dc5;
    for (name, value) in query.iter().filter(|(name, _)| !is_shown(name)) {
        for byte in name.bytes().chain([b'=']).chain(value.bytes()).chain([b'&']) {
            hash = (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
        }
    }
    format!("{:05x}", hash >> 12)
}
