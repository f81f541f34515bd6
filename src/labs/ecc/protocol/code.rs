//! The codes that can protect a record, with encoding and decoding.

use std::fmt;

use faultline_kit::choices;

use super::bits::Bits;
use super::checksums;
use super::hamming::{self, CheckResult};

choices! {
    /// The redundancy stored with the data to detect or correct damage.
    pub enum Code {
        /// No check bits.
        None,
        /// One bit that makes the number of ones even.
        Parity,
        /// The Internet checksum: 16 bits.
        Internet,
        /// CRC-32.
        Crc32,
        /// An MD5 digest: 128 bits, without a key.
        Md5,
        /// An HMAC-SHA-256, truncated to 128 bits. Computing it requires the key.
        Keyed,
        /// Hamming's code with an overall parity bit.
        Secded,
    }
}

/// Identity and version of a record. A checksum that covers the label also detects misplaced and outdated data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordLabel {
    pub record_number: u8,
    /// Number of the write that stored the record.
    pub write_number: u64,
}

/// The result of decoding a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecodeResult {
    /// No error was detected.
    Clean(u64),
    /// The value after correcting one bit, and that bit's position.
    Corrected(u64, usize),
    /// An error was detected but could not be corrected.
    Damaged,
}

impl DecodeResult {
    /// Returns the value that the reader gets, or `None` if the record is damaged.
    pub fn value(self) -> Option<u64> {
        match self {
            DecodeResult::Clean(value) | DecodeResult::Corrected(value, _) => Some(value),
            DecodeResult::Damaged => None,
        }
    }
}

impl fmt::Display for DecodeResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            DecodeResult::Clean(value) => write!(f, "{value}"),
            DecodeResult::Corrected(value, position) => {
                write!(f, "{value}, after correcting bit {position}")
            }
            DecodeResult::Damaged => f.write_str("damaged"),
        }
    }
}

/// The server's secret key, which an attacker does not have.
const HMAC_KEY: &[u8] = b"known to the server alone";

impl Code {
    /// Returns whether the code is strong enough to detect practically every accidental change.
    pub fn is_digest(self) -> bool {
        matches!(self, Code::Crc32 | Code::Md5 | Code::Keyed)
    }

    /// Encodes the lowest `data_bits` bits of `value`. The `label` is included in the checksum only if the code is a
    /// digest (CRC-32, MD5 or HMAC).
    pub fn encode(self, value: u64, data_bits: usize, label: Option<RecordLabel>) -> Bits {
        if self == Code::Secded {
            return hamming::encode(value, data_bits);
        }
        let bits = Bits::from_number(value, data_bits);
        let sum = self.checksum(&bits, label);
        bits.concat(&sum)
    }

    /// Decodes a record. If the code can correct a wrong bit, it does so in place.
    pub fn decode(
        self,
        record: &mut Bits,
        data_bits: usize,
        label: Option<RecordLabel>,
    ) -> DecodeResult {
        if self == Code::Secded {
            return match hamming::check_and_correct(record) {
                CheckResult::Clean => DecodeResult::Clean(hamming::extract_data(record)),
                CheckResult::Corrected(position) => {
                    DecodeResult::Corrected(hamming::extract_data(record), position)
                }
                CheckResult::Uncorrectable => DecodeResult::Damaged,
            };
        }

        let value = record.to_number(0, data_bits);
        if self.checksum(&Bits::from_number(value, data_bits), label) == record.tail(data_bits) {
            DecodeResult::Clean(value)
        } else {
            DecodeResult::Damaged
        }
    }

    /// Returns the data bits of a record without checking them.
    pub fn unchecked_value(self, record: &Bits, data_bits: usize) -> u64 {
        match self {
            Code::Secded => hamming::extract_data(record),
            _ => record.to_number(0, data_bits),
        }
    }

    fn checksum(self, data: &Bits, label: Option<RecordLabel>) -> Bits {
        let mut bytes: Vec<u8> = (0..data.len())
            .step_by(8)
            .map(|from| data.to_number(from, data.len().min(from + 8)) as u8)
            .collect();
        if let Some(label) = label
            && self.is_digest()
        {
            bytes.push(label.record_number);
            bytes.extend(label.write_number.to_be_bytes());
        }

        match self {
            Code::None | Code::Secded => Bits::default(),
            Code::Parity => Bits::from_number(u64::from(data.has_odd_parity()), 1),
            Code::Internet => {
                Bits::from_number(u64::from(checksums::internet_checksum(&bytes)), 16)
            }
            Code::Crc32 => Bits::from_number(u64::from(checksums::crc32(&bytes)), 32),
            Code::Md5 => Bits::from_bytes(&checksums::md5(&bytes)),
            Code::Keyed => Bits::from_bytes(&checksums::truncated_hmac(&bytes, HMAC_KEY)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LABEL: Option<RecordLabel> = Some(RecordLabel { record_number: 2, write_number: 7 });

    /// Encodes a fixed value, flips the bits at `positions`, and decodes the result.
    fn decode_with_flips(code: Code, data: usize, positions: &[usize]) -> DecodeResult {
        let mut record = code.encode(0x6b, data, LABEL);
        positions.iter().for_each(|&position| record.flip(position));
        code.decode(&mut record, data, LABEL)
    }

    const ALL_CODES: [Code; 7] = [
        Code::None,
        Code::Parity,
        Code::Internet,
        Code::Crc32,
        Code::Md5,
        Code::Keyed,
        Code::Secded,
    ];

    #[test]
    fn every_code_round_trips() {
        for code in ALL_CODES {
            for data in [8, 64] {
                assert_eq!(
                    decode_with_flips(code, data, &[]),
                    DecodeResult::Clean(0x6b),
                    "{code:?}"
                );
            }
        }
    }

    #[test]
    fn parity_misses_double_bit_flips_that_digests_detect() {
        assert_eq!(decode_with_flips(Code::Parity, 8, &[3]), DecodeResult::Damaged);
        assert_eq!(
            decode_with_flips(Code::Parity, 8, &[3, 5]),
            DecodeResult::Clean(0x6b ^ 0b10_1000)
        );

        for code in [Code::Internet, Code::Crc32, Code::Md5, Code::Keyed] {
            for positions in [&[3][..], &[3, 5]] {
                assert_eq!(
                    decode_with_flips(code, 8, positions),
                    DecodeResult::Damaged,
                    "{code:?}"
                );
            }
        }

        assert_eq!(decode_with_flips(Code::None, 8, &[3]), DecodeResult::Clean(0x6b ^ 0b1000));
    }

    #[test]
    fn only_digests_detect_a_misplaced_or_outdated_record() {
        for code in ALL_CODES {
            for other in [
                RecordLabel { record_number: 3, write_number: 7 },
                RecordLabel { record_number: 2, write_number: 6 },
            ] {
                let mut record = code.encode(0x6b, 8, Some(other));
                let detected = code.decode(&mut record, 8, LABEL) == DecodeResult::Damaged;
                assert_eq!(detected, code.is_digest(), "{code:?}");
            }
        }
    }

    /// Tries every combination of `flips` flipped bits. Returns the number of combinations that yield an undetected
    /// wrong value, and the total number of combinations.
    fn count_undetected(code: Code, data: usize, flips: usize) -> (usize, usize) {
        const VALUE: u64 = 0x6b;
        let value = VALUE & (u64::MAX >> (64 - data));
        let record = code.encode(value, data, LABEL);
        let mut wrong = 0;
        let mut all = 0;

        let mut positions: Vec<usize> = (0..flips).collect();
        loop {
            let mut flipped = record.clone();
            positions.iter().for_each(|&position| flipped.flip(position));
            let found = code.decode(&mut flipped, data, LABEL).value();
            wrong += usize::from(found.is_some_and(|found| found != value));
            all += 1;

            // Next combination: advance the last position that can still move, and reset all later positions.
            let end = record.len() - flips;
            let Some(moves) = (0..flips).rev().find(|&at| positions[at] < end + at) else { break };

            let from = positions[moves] + 1;
            (moves..flips).for_each(|at| positions[at] = from + at - moves);
        }
        (wrong, all)
    }

    #[test]
    fn undetected_single_and_double_flips_match_the_expected_counts() {
        // Each row gives a code with 8 data bits, followed by one pair for single flips and one pair for double flips.
        // A pair holds the number of undetected errors and the total number of combinations.
        for (code, singles, doubles) in [
            (Code::None, (8, 8), (28, 28)),
            (Code::Parity, (0, 9), (36, 36)),
            (Code::Internet, (0, 24), (8, 276)),
            (Code::Crc32, (0, 40), (0, 780)),
            (Code::Md5, (0, 136), (0, 9_180)),
            (Code::Keyed, (0, 136), (0, 9_180)),
            (Code::Secded, (0, 13), (0, 78)),
        ] {
            assert_eq!(count_undetected(code, 8, 1), singles, "{code:?}");
            assert_eq!(count_undetected(code, 8, 2), doubles, "{code:?}");
        }
    }

    #[test]
    fn undetected_triple_flips_match_the_expected_counts() {
        for (code, data, triples) in [
            (Code::Parity, 8, (0, 84)),
            (Code::Internet, 8, (0, 2_024)),
            (Code::Crc32, 8, (0, 9_880)),
            (Code::Secded, 4, (56, 56)),
            (Code::Secded, 8, (220, 286)),
            (Code::Secded, 64, (45_304, 59_640)),
        ] {
            assert_eq!(count_undetected(code, data, 3), triples, "{code:?} with {data} bits");
        }
    }
}
