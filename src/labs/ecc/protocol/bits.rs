//! A bit string whose bits can be flipped individually.

use std::fmt;

/// A bit string, stored with bit 0 first. `Display` writes it like a binary number, highest bit first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Bits(Vec<bool>);

impl Bits {
    /// Returns the lowest `count` bits of `number`.
    pub fn from_number(number: u64, count: usize) -> Bits {
        assert!(count <= 64, "a number has 64 bits");
        Bits((0..count).map(|position| number >> position & 1 == 1).collect())
    }

    /// Returns the bits of `bytes`, starting with the lowest bit of the first byte.
    pub fn from_bytes(bytes: &[u8]) -> Bits {
        Bits(
            bytes
                .iter()
                .flat_map(|byte| (0..8).map(move |position| byte >> position & 1 == 1))
                .collect(),
        )
    }

    pub fn zeros(count: usize) -> Bits {
        Bits(vec![false; count])
    }

    /// Returns the bits `from..to` as a number.
    pub fn to_number(&self, from: usize, to: usize) -> u64 {
        assert!(to - from <= 64, "a number has 64 bits");
        self.0[from..to].iter().rev().fold(0, |number, &bit| number << 1 | u64::from(bit))
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn get(&self, position: usize) -> bool {
        self.0[position]
    }

    pub fn set(&mut self, position: usize, bit: bool) {
        self.0[position] = bit;
    }

    pub fn flip(&mut self, position: usize) {
        self.0[position] = !self.0[position];
    }

    pub fn concat(mut self, other: &Bits) -> Bits {
        self.0.extend(&other.0);
        self
    }

    /// Returns the bits from position `from` to the end.
    pub fn tail(&self, from: usize) -> Bits {
        Bits(self.0[from..].to_vec())
    }

    /// Returns the positions at which two bit strings differ. Panics if their lengths differ.
    pub fn differences(&self, other: &Bits) -> Vec<usize> {
        assert_eq!(self.len(), other.len(), "the bit strings must have the same length");
        (0..self.len()).filter(|&position| self.0[position] != other.0[position]).collect()
    }

    /// Returns whether the number of ones is odd.
    pub fn has_odd_parity(&self) -> bool {
        self.0.iter().fold(false, |odd, &bit| odd ^ bit)
    }
}

impl fmt::Display for Bits {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().rev().try_for_each(|&bit| f.write_str(if bit { "1" } else { "0" }))
    }
}
