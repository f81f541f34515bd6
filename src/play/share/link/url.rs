//! Lenient URL parsing, for links copied from HTML source or email, possibly with trailing punctuation.

use percent_encoding::percent_decode_str;

use crate::script::TEXT_MAX;
use faultline_sim::tr;

use super::seal::Query;

/// Punctuation that may follow a URL without being part of it.
const TRAILING_PUNCTUATION: [char; 8] = ['.', ',', ';', '>', '"', '\'', '”', '’'];

/// Returns the route in a URL, such as `/lab/raft?seed=42`: the text after `#`, or after `%23` if it was escaped.
/// Returns `None` if there is no route.
pub fn place(url: &str) -> Option<String> {
    let url = url.trim().trim_end_matches(TRAILING_PUNCTUATION);
    let (before, hash) = url.split_once('#').or_else(|| url.split_once("%23"))?;
    // A program that escaped the `#` may have escaped the rest of the fragment too.
    let hash = if hash.contains('=') { hash.to_string() } else { percent_decode(hash) };
    if hash.starts_with('/') {
        return Some(hash);
    }

    // On a lab's own landing page, the fragment holds only the query.
    let (_, lab) = before.trim_end_matches('/').rsplit_once("/lab/")?;
    Some(format!("/lab/{lab}?{hash}"))
}

/// Splits a query into decoded names and values. Never fails.
pub fn pairs(query: &str) -> Query {
    // Ignore an oversized query. A valid query is at most as long as the longest allowed script with every byte
    // percent-encoded, which takes three characters per byte.
    let query = if query.len() > 3 * TEXT_MAX { "" } else { query };
    let pair = |part: &str| {
        let (name, value) = part.split_once('=').unwrap_or((part, ""));
        (percent_decode(name), percent_decode(value))
    };

    // HTML source writes `&` as `&amp;`.
    let part = |mut part| {
        while let Some(rest) = str::strip_prefix(part, "amp;") {
            part = rest;
        }
        part
    };

    let mut pairs: Query =
        query.split('&').map(part).filter(|part| !part.is_empty()).map(pair).collect();
    if let Some((name, value)) = pairs.last_mut()
        && !["f", "script"].contains(&name.as_str())
        && !value.starts_with("lab ")
    {
        value.truncate(value.trim_end_matches(TRAILING_PUNCTUATION).len());
    }
    pairs
}

/// Decodes a part of a URL. A `+` stays as it is, because scripts contain it.
pub fn percent_decode(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

/// Returns a warning if the link was made with another version of Faultline.
pub fn other_version(query: &[(String, String)]) -> Option<String> {
    let (_, version) = query.iter().find(|(name, _)| name == "v")?;
    let version = version.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
    let own = env!("CARGO_PKG_VERSION");
    (!version.is_empty() && version != own).then(|| {
        tr!("This link was made with Faultline {version:.20}. This is version {own}, so the run may differ.")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn route_is_extracted_from_escaped_and_punctuated_urls() {
        for url in [
            "https://example.org/#/lab/raft?seed=42&f=k1@1000",
            " https://example.org/#/lab/raft?seed=42&f=k1@1000. ",
            "https://example.org/%23/lab/raft?seed=42&f=k1@1000",
            "https://example.org/%23%2Flab%2Fraft%3Fseed%3D42%26f%3Dk1%401000",
            "https://example.org/lab/raft/#seed=42&f=k1@1000",
            "https://example.org/lab/raft/%23seed=42&f=k1@1000",
        ] {
            assert_eq!(place(url).as_deref(), Some("/lab/raft?seed=42&f=k1@1000"), "{url}");
        }

        assert_eq!(place("https://example.org/lab/raft"), None);
        assert_eq!(place("hello"), None);
    }

    #[test]
    fn html_escaped_ampersands_are_decoded() {
        let query = pairs("seed=42&f=k1@1000&d=0123");
        assert_eq!(pairs("seed=42&amp;f=k1@1000&amp;d=0123"), query);
        assert_eq!(pairs("seed=42&amp;amp;f=k1@1000&amp;amp;d=0123."), query);
    }

    #[test]
    fn version_warning_appears_only_for_urls_from_another_version() {
        let warning = |version: &str| other_version(&pairs(&format!("seed=1&v={version}")));
        let own = env!("CARGO_PKG_VERSION");
        assert_eq!(
            (warning(own), warning(&format!("{own}.")), warning(&format!("{own},%20"))),
            (None, None, None)
        );
        assert!(warning("9.9").is_some_and(|warning| warning.contains("Faultline 9.9.")));
    }
}
