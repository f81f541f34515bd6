//! The codes that a record may be kept in, and what is made of one that is read.

use std::fmt;

use faultline_kit::choices;

use super::bits::Bits;
use super::hamming::{self, Finding};
use super::sums;

choices! {
    /// What is kept beside the data, so that damage can be noticed.
    pub enum Code {
        /// Nothing.
        None,
        /// One bit that makes the number of ones even.
        Parity,
        /// The Internet checksum: 16 bits.
        Internet,
        /// CRC-32.
        Crc32,
        /// An MD5 digest: 128 bits, without a key.
        Md5,
        /// An HMAC-SHA-256, cut to 128 bits. Only who has the key can make it.
        Keyed,
        /// Hamming's code with an overall parity bit.
        Secded,
    }
}

/// What a record is: a checksum that covers it as well is wrong beside other data, and beside old data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Label {
    pub record: u8,
    /// The number of the write that it is of.
    pub write: u64,
}

/// What was made of a record that was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reading {
    /// Nothing wrong was found.
    Clean(u64),
    /// One bit was wrong, at this place.
    Corrected(u64, usize),
    /// Something is wrong, and it is not known what.
    Damaged,
}

impl Reading {
    /// What the reader is told the record says.
    pub fn value(self) -> Option<u64> {
        match self {
            Reading::Clean(value) | Reading::Corrected(value, _) => Some(value),
            Reading::Damaged => None,
        }
    }
}

impl fmt::Display for Reading {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Reading::Clean(value) => write!(f, "{value}"),
            Reading::Corrected(value, place) => write!(f, "{value}, after correcting bit {place}"),
            Reading::Damaged => f.write_str("damaged"),
        }
    }
}

/// The key that the server has and an intruder has not.
const KEY: &[u8] = b"known to the server alone";

impl Code {
    /// Whether it notices any change that chance brings.
    pub fn is_digest(self) -> bool {
        matches!(self, Code::Crc32 | Code::Md5 | Code::Keyed)
    }

    /// The bits that keep `data` bits of a value. The label goes into checksums that are long enough.
    pub fn write(self, value: u64, data: usize, label: Option<Label>) -> Bits {
        if self == Code::Secded {
            return hamming::encode(value, data);
        }
        let bits = Bits::of_number(value, data);
        let sum = self.sum(&bits, label);
        bits.join(&sum)
    }

    /// Reads a record. One wrong bit is corrected in it, if the code can do that.
    pub fn read(self, record: &mut Bits, data: usize, label: Option<Label>) -> Reading {
        if self == Code::Secded {
            return match hamming::correct(record) {
                Finding::Clean => Reading::Clean(hamming::data(record)),
                Finding::Corrected(place) => Reading::Corrected(hamming::data(record), place),
                Finding::Uncorrectable => Reading::Damaged,
            };
        }
        let value = record.number(0, data);
        match self.sum(&Bits::of_number(value, data), label) == record.tail(data) {
            true => Reading::Clean(value),
            false => Reading::Damaged,
        }
    }

    /// The value that stands in a record, right or wrong.
    pub fn value(self, record: &Bits, data: usize) -> u64 {
        match self {
            Code::Secded => hamming::data(record),
            _ => record.number(0, data),
        }
    }

    fn sum(self, data: &Bits, label: Option<Label>) -> Bits {
        let mut bytes: Vec<u8> = (0..data.len())
            .step_by(8)
            .map(|from| data.number(from, data.len().min(from + 8)) as u8)
            .collect();
        if let Some(label) = label.filter(|_| self.is_digest()) {
            bytes.push(label.record);
            bytes.extend(label.write.to_be_bytes());
        }
        match self {
            Code::None | Code::Secded => Bits::default(),
            Code::Parity => Bits::of_number(u64::from(data.is_odd()), 1),
            Code::Internet => Bits::of_number(u64::from(sums::internet(&bytes)), 16),
            Code::Crc32 => Bits::of_number(u64::from(sums::crc32(&bytes)), 32),
            Code::Md5 => Bits::of_bytes(&sums::md5(&bytes)),
            Code::Keyed => Bits::of_bytes(&sums::keyed(&bytes, KEY)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LABEL: Option<Label> = Some(Label { record: 2, write: 7 });

    /// What each code makes of a value in which these places are flipped.
    fn flipped(code: Code, data: usize, places: &[usize]) -> Reading {
        let mut record = code.write(0x6b, data, LABEL);
        places.iter().for_each(|&place| record.flip(place));
        code.read(&mut record, data, LABEL)
    }

    const CODES: [Code; 7] = [
        Code::None,
        Code::Parity,
        Code::Internet,
        Code::Crc32,
        Code::Md5,
        Code::Keyed,
        Code::Secded,
    ];

    #[test]
    fn what_was_written_is_read() {
        for code in CODES {
            for data in [8, 64] {
                assert_eq!(flipped(code, data, &[]), Reading::Clean(0x6b), "{code:?}");
            }
        }
    }

    #[test]
    fn parity_notices_one_flip_and_not_two_and_digests_notice_both() {
        assert_eq!(flipped(Code::Parity, 8, &[3]), Reading::Damaged);
        assert_eq!(flipped(Code::Parity, 8, &[3, 5]), Reading::Clean(0x6b ^ 0b10_1000));
        for code in [Code::Internet, Code::Crc32, Code::Md5, Code::Keyed] {
            for places in [&[3][..], &[3, 5]] {
                assert_eq!(flipped(code, 8, places), Reading::Damaged, "{code:?}");
            }
        }
        assert_eq!(flipped(Code::None, 8, &[3]), Reading::Clean(0x6b ^ 0b1000));
    }

    #[test]
    fn a_digest_beside_another_record_or_an_older_write_is_wrong() {
        for code in CODES {
            for other in [Label { record: 3, write: 7 }, Label { record: 2, write: 6 }] {
                let mut record = code.write(0x6b, 8, Some(other));
                let noticed = code.read(&mut record, 8, LABEL) == Reading::Damaged;
                assert_eq!(noticed, code.is_digest(), "{code:?}");
            }
        }
    }

    /// How many choices of `flips` bits of a record end in a wrong value that looks right, and how many there are.
    fn unnoticed(code: Code, data: usize, flips: usize) -> (usize, usize) {
        const VALUE: u64 = 0x6b;
        let value = VALUE & (u64::MAX >> (64 - data));
        let record = code.write(value, data, LABEL);
        let (mut wrong, mut all) = (0, 0);
        let mut places: Vec<usize> = (0..flips).collect();
        loop {
            let mut flipped = record.clone();
            places.iter().for_each(|&place| flipped.flip(place));
            let found = code.read(&mut flipped, data, LABEL).value();
            wrong += usize::from(found.is_some_and(|found| found != value));
            all += 1;
            // The next choice: the last place that can move on does, and those after it follow.
            let end = record.len() - flips;
            let Some(moves) = (0..flips).rev().find(|&at| places[at] < end + at) else { break };
            let from = places[moves] + 1;
            (moves..flips).for_each(|at| places[at] = from + at - moves);
        }
        (wrong, all)
    }

    #[test]
    fn every_single_and_double_flip_of_each_code_is_tried() {
        // With 8 bits of data: wrong values that look right, of one flip and of two.
        for (code, singles, doubles) in [
            (Code::None, (8, 8), (28, 28)),
            (Code::Parity, (0, 9), (36, 36)),
            (Code::Internet, (0, 24), (8, 276)),
            (Code::Crc32, (0, 40), (0, 780)),
            (Code::Md5, (0, 136), (0, 9_180)),
            (Code::Keyed, (0, 136), (0, 9_180)),
            (Code::Secded, (0, 13), (0, 78)),
        ] {
            assert_eq!(unnoticed(code, 8, 1), singles, "{code:?}");
            assert_eq!(unnoticed(code, 8, 2), doubles, "{code:?}");
        }
    }

    #[test]
    fn all_triple_flips_are_counted() {
        for (code, data, triples) in [
            (Code::Parity, 8, (0, 84)),
            (Code::Internet, 8, (0, 2_024)),
            (Code::Crc32, 8, (0, 9_880)),
            (Code::Secded, 4, (56, 56)),
            (Code::Secded, 8, (220, 286)),
            (Code::Secded, 64, (45_304, 59_640)),
        ] {
            assert_eq!(unnoticed(code, data, 3), triples, "{code:?} with {data} bits");
        }
    }
}
