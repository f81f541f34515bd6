//! Identifiers for nodes, messages, faults and steps, and the [`Ppm`] type for proportions.

use std::cmp::Ordering;
use std::fmt::{self, Write as _};
use std::hash::{Hash, Hasher};
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::names;

/// A node's identifier: a letter for its kind and a number starting at 1, written `n3` or `c1`.
///
/// The lab chooses the letters: `n` for the members of a cluster, `c` for clients, and others for services, gateways or
/// databases. In a lab where the learner declares the nodes, the nodes are [named](NodeId::named) instead: `db`,
/// `web2`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct NodeId {
    letter: u8,
    /// The hash of the node's name, or zeros if it has none. It is stored as bytes rather than a `u32`, so that
    /// `NodeId` needs no alignment padding.
    name_hash: [u8; 4],
    number: u8,
}

impl NodeId {
    /// Creates a node id.
    ///
    /// # Panics
    ///
    /// Panics unless `letter` is a lower-case ASCII letter and `number` is at least 1.
    pub const fn new(letter: char, number: u8) -> NodeId {
        assert!(letter.is_ascii_lowercase() && number >= 1);
        NodeId { letter: letter as u8, name_hash: [0; 4], number }
    }

    /// Maximum number of letters in a [name](NodeId::named).
    pub const NAME_MAX: usize = 24;

    /// Parses a name of ASCII letters in any case, with an optional replica number: `db`, `web2`. A name without a
    /// number stands for all replicas. Every named node has the letter `x`.
    pub fn named(text: &str) -> Option<NodeId> {
        let (name, digits) =
            text.split_at(text.find(|c: char| !c.is_ascii_alphabetic()).unwrap_or(text.len()));
        let number = match digits {
            "" => 0,
            _ if digits.starts_with(['0', '+']) => return None,
            _ => digits.parse().ok()?,
        };

        let id = || NodeId {
            letter: b'x',
            name_hash: names::intern(&name.to_ascii_lowercase()).to_be_bytes(),
            number,
        };
        (1..=NodeId::NAME_MAX).contains(&name.len()).then(id)
    }

    /// Returns whether the node is [named](NodeId::named).
    pub const fn is_named(self) -> bool {
        u32::from_be_bytes(self.name_hash) != 0
    }

    /// Returns the id of replica `number` of this named node.
    pub const fn replica(self, number: u8) -> NodeId {
        NodeId { number, ..self }
    }

    /// Returns the id that stands for all replicas of a named node. Any other node is returned as it is.
    pub const fn group(self) -> NodeId {
        if self.is_named() { self.replica(0) } else { self }
    }

    /// Returns whether this id refers to `node`. This is the case if the id equals `node`, or if it is the name that
    /// stands for all replicas of `node`. `db1` also refers to an unreplicated `db`.
    pub fn covers(self, node: NodeId) -> bool {
        self == node || self == node.group() || self.number == 1 && self.group() == node
    }

    /// Returns the id of a cluster member: `n1`, `n2` and so on.
    pub const fn server(number: u8) -> NodeId {
        NodeId::new('n', number)
    }

    /// Returns the id of a client: `c1`, `c2` and so on.
    pub const fn client(number: u8) -> NodeId {
        NodeId::new('c', number)
    }

    /// Returns whether the node is a [client](NodeId::client). Searches, walks and comparisons treat clients as the
    /// system's users, and not as a part of it.
    pub const fn is_client(self) -> bool {
        self.letter == b'c'
    }

    /// Returns whether the node is a [cluster member](NodeId::server): one of several peers, such as Raft's servers.
    pub const fn is_member(self) -> bool {
        self.letter == b'n'
    }

    /// Returns the letter that identifies the node's kind, such as `n` in `n3`.
    pub const fn letter(self) -> char {
        self.letter as char
    }

    /// Returns the node's number within its kind, starting at 1.
    pub const fn number(self) -> u8 {
        self.number
    }

    /// Packs the id into one integer, which is different for every node and group.
    pub(super) const fn packed(self) -> u64 {
        ((u32::from_be_bytes(self.name_hash) as u64) << 16)
            | ((self.letter as u64) << 8)
            | self.number as u64
    }

    /// Returns the seed of the node's random stream. An unreplicated named node has the same seed as replica 1, so
    /// adding replicas does not change that node's random stream.
    pub(super) const fn rng_key(self) -> u64 {
        if self.number == 0 { self.replica(1).packed() } else { self.packed() }
    }
}

/// Orders by letter, name hash and number. The three fields are packed into one integer, because that is faster to
/// compare.
impl Ord for NodeId {
    #[inline]
    fn cmp(&self, other: &NodeId) -> Ordering {
        let rank = |&NodeId { letter, name_hash: name, number }: &NodeId| {
            u64::from(letter) << 40 | u64::from(u32::from_be_bytes(name)) << 8 | u64::from(number)
        };
        rank(self).cmp(&rank(other))
    }
}

impl PartialOrd for NodeId {
    #[inline]
    fn partial_cmp(&self, other: &NodeId) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

// Run digests include the hashes of ids. To keep them stable, an id without a name must hash only its letter and
// number.
impl Hash for NodeId {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u8(self.letter);
        state.write_u8(self.number);
        if self.is_named() {
            state.write(&self.name_hash);
        }
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_named() {
            names::write_name(f, u32::from_be_bytes(self.name_hash))?;
        } else {
            f.write_char(self.letter())?;
        }
        if self.number == 0 { Ok(()) } else { fmt::Display::fmt(&self.number, f) }
    }
}

impl fmt::Debug for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl FromStr for NodeId {
    type Err = String;

    fn from_str(text: &str) -> Result<NodeId, String> {
        let invalid = || format!("`{text}` is not a node; nodes are written like n3 or c1");
        let mut chars = text.chars();
        let letter = chars.next().filter(char::is_ascii_lowercase).ok_or_else(invalid)?;
        let digits = chars.as_str();
        if digits.starts_with(['0', '+']) {
            return Err(invalid());
        }

        let number: u8 = digits.parse().map_err(|_| invalid())?;
        if number == 0 {
            return Err(invalid());
        }
        Ok(NodeId::new(letter, number))
    }
}

impl Serialize for NodeId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for NodeId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<NodeId, D::Error> {
        let text = String::deserialize(deserializer)?;
        text.parse()
            .or_else(|why: String| NodeId::named(&text).ok_or(why))
            .map_err(serde::de::Error::custom)
    }
}

/// A message's identifier, written `m17`. Messages are numbered from 1 in the order in which they are sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct MsgId(pub u64);

impl fmt::Display for MsgId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "m{}", self.0)
    }
}

impl FromStr for MsgId {
    type Err = String;

    fn from_str(text: &str) -> Result<MsgId, String> {
        text.strip_prefix('m')
            .filter(|digits| digits.starts_with(|c: char| c.is_ascii_digit()))
            .and_then(|digits| digits.parse().ok())
            .map(MsgId)
            .ok_or_else(|| format!("`{text}` is not a message; messages are written like m17"))
    }
}

/// A fault's identifier, written `f2`. Faults are numbered from 1 in the order in which they are recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct FaultId(pub u32);

impl fmt::Display for FaultId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "f{}", self.0)
    }
}

/// A step's index in the run, starting at 0. Written `@54` in scripts.
pub type StepIndex = u64;

/// A proportion in parts per million: 0 is 0 %, and 1,000,000 is 100 %.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct Ppm(pub u32);

impl Ppm {
    /// A proportion of 0%.
    pub const NEVER: Ppm = Ppm(0);
    /// A proportion of 100%.
    pub const ALWAYS: Ppm = Ppm(1_000_000);

    /// Converts a whole percentage.
    pub const fn percent(percent: u32) -> Ppm {
        Ppm(percent * 10_000)
    }
}

/// Formats the proportion as a percentage: `20%`, `0.05%`.
impl fmt::Display for Ppm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let fraction = format!("{:04}", self.0 % 10_000);
        match fraction.trim_end_matches('0') {
            "" => write!(f, "{}%", self.0 / 10_000),
            digits => write!(f, "{}.{digits}%", self.0 / 10_000),
        }
    }
}

impl FromStr for Ppm {
    type Err = String;

    fn from_str(text: &str) -> Result<Ppm, String> {
        let invalid = || format!("`{text}` is not a percentage; write it like 20% or 0.05%");
        let number = text.strip_suffix('%').ok_or_else(invalid)?;
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        let digits = |part: &str| part.bytes().all(|b| b.is_ascii_digit());
        if whole.is_empty() || whole.len() > 3 || fraction.len() > 4 {
            return Err(invalid());
        }
        if !digits(whole) || !digits(fraction) {
            return Err(invalid());
        }

        let whole: u32 = whole.parse().map_err(|_| invalid())?;
        let fraction: u32 = format!("{fraction:0<4}").parse().map_err(|_| invalid())?;
        let ppm = whole * 10_000 + fraction;
        if ppm > Ppm::ALWAYS.0 {
            return Err(format!("`{text}` is more than 100%"));
        }
        Ok(Ppm(ppm))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_round_trip_through_text() {
        assert_eq!("n3".parse(), Ok(NodeId::server(3)));
        assert_eq!(NodeId::client(12).to_string(), "c12");
        assert_eq!("m17".parse(), Ok(MsgId(17)));
        for ppm in [0, 1, 500, 10_000, 200_000, 999_999, 1_000_000] {
            assert_eq!(Ppm(ppm).to_string().parse(), Ok(Ppm(ppm)));
        }
    }

    #[test]
    fn node_name_without_a_replica_number_matches_all_replicas() {
        let id = |text| NodeId::named(text).unwrap();
        assert_eq!(id("Web2").to_string(), "web2");
        assert!(id("web").covers(id("web2")) && id("db1").covers(id("db")));
        assert!(
            !id("web1").covers(id("web2"))
                && !id("db2").covers(id("db"))
                && !id("db").covers(id("web"))
        );

        for text in ["", "2", "web0", "web256", "web2x", "wéb", &"a".repeat(25)] {
            assert_eq!(NodeId::named(text), None, "{text}");
        }
    }

    #[test]
    fn malformed_ids_and_percentages_fail_to_parse() {
        for text in ["", "n", "n0", "3", "N3", "n03", "n+3", "n256", "nn", "é1"] {
            assert!(text.parse::<NodeId>().is_err(), "{text}");
        }
        for text in ["", "20", "%", "101%", "1.23456%", "-1%", "+1%", "1.%x"] {
            assert!(text.parse::<Ppm>().is_err(), "{text}");
        }
    }
}
