//! Addresses as people pass them on: copied out of a frame's source, out of a mail, with the full stop of the
//! sentence behind them.

use percent_encoding::percent_decode_str;

use crate::script::TEXT_MAX;
use faultline_sim::StepIndex;

use super::seal::Query;

/// What may stand behind an address without being a part of it.
const AFTER: [char; 8] = ['.', ',', ';', '>', '"', '\'', '”', '’'];

/// The place in the page that an address names, such as `/lab/raft?seed=42`: what stands after its `#`, or after
/// the `%23` that some programs make of it. `None` if there is none.
pub fn place(address: &str) -> Option<String> {
    let address = address.trim().trim_end_matches(AFTER);
    let (before, hash) = address.split_once('#').or_else(|| address.split_once("%23"))?;
    // What escapes the # may have escaped the rest, too.
    let hash = if hash.contains('=') { hash.to_string() } else { decode(hash) };
    if hash.starts_with('/') {
        return Some(hash);
    }
    // Each lab has a page of its own, whose hash is only the query.
    let (_, lab) = before.trim_end_matches('/').rsplit_once("/lab/")?;
    Some(format!("/lab/{lab}?{hash}"))
}

/// The names and values of a query, decoded. Every text is some query.
pub fn pairs(query: &str) -> Query {
    // An address is never longer than the longest script, each of whose bytes may take three.
    let query = if query.len() > 3 * TEXT_MAX { "" } else { query };
    let pair = |part: &str| {
        let (name, value) = part.split_once('=').unwrap_or((part, ""));
        (decode(name), decode(value))
    };
    // `&amp;` is how the source of a page writes `&`.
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
        value.truncate(value.trim_end_matches(AFTER).len());
    }
    pairs
}

fn decode(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

/// A hash such as `/lab/raft?seed=42`, opened at another position of its run.
pub fn opened_at(hash: &str, at: StepIndex) -> String {
    let (path, query) = hash.split_once('?').unwrap_or((hash, ""));
    let others = |part: &&str| !part.is_empty() && !part.starts_with("at=");
    let mut parts: Vec<&str> = query.split('&').filter(others).collect();
    let at = format!("at={at}");
    // What follows the mark at the end is not missed if it is cut.
    let end = parts.iter().position(|part| *part == "end");
    parts.insert(end.unwrap_or(parts.len()), &at);
    format!("{path}?{}", parts.join("&"))
}

/// What to say of a link that was made with another version of Faultline, if it was: a sentence.
pub fn other_version(query: &[(String, String)]) -> Option<String> {
    let (_, version) = query.iter().find(|(name, _)| name == "v")?;
    let version = version.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
    let own = env!("CARGO_PKG_VERSION");
    (!version.is_empty() && version != own).then(|| {
        format!("This link was made with Faultline {version:.20}. This is {own}: what it shows may differ.")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_leads_to_its_place_however_it_was_copied() {
        for address in [
            "https://example.org/#/lab/raft?seed=42&f=k1@1000",
            " https://example.org/#/lab/raft?seed=42&f=k1@1000. ",
            "https://example.org/%23/lab/raft?seed=42&f=k1@1000",
            "https://example.org/%23%2Flab%2Fraft%3Fseed%3D42%26f%3Dk1%401000",
            "https://example.org/lab/raft/#seed=42&f=k1@1000",
            "https://example.org/lab/raft/%23seed=42&f=k1@1000",
        ] {
            assert_eq!(place(address).as_deref(), Some("/lab/raft?seed=42&f=k1@1000"), "{address}");
        }
        assert_eq!(place("https://example.org/lab/raft"), None);
        assert_eq!(place("hello"), None);
    }

    #[test]
    fn the_source_of_a_page_writes_the_same_query() {
        let query = pairs("seed=42&f=k1@1000&d=0123");
        assert_eq!(pairs("seed=42&amp;f=k1@1000&amp;d=0123"), query);
        assert_eq!(pairs("seed=42&amp;amp;f=k1@1000&amp;amp;d=0123."), query);
    }

    #[test]
    fn a_place_is_opened_at_another_position() {
        for (hash, expected) in [
            ("/lab/raft", "/lab/raft?at=7"),
            ("/lab/raft?seed=4&at=54&theme=dark", "/lab/raft?seed=4&theme=dark&at=7"),
            ("/lab/raft?sum=0&f=k1@1000&at=54&end&v=1", "/lab/raft?sum=0&f=k1@1000&at=7&end&v=1"),
        ] {
            assert_eq!(opened_at(hash, 7), expected);
        }
    }

    #[test]
    fn another_version_is_only_one_that_differs() {
        let said = |version: &str| other_version(&pairs(&format!("seed=1&v={version}")));
        let own = env!("CARGO_PKG_VERSION");
        assert_eq!(
            (said(own), said(&format!("{own}.")), said(&format!("{own},%20"))),
            (None, None, None)
        );
        assert!(said("9.9").is_some_and(|said| said.contains("Faultline 9.9.")));
    }
}
