//! Hamming's code with an overall parity bit, which corrects one flipped bit and detects two (SECDED).
//!
//! Bit 0 is the overall parity. Bits 1, 2, 4, 8 … are check bits, and the data bits fill the remaining positions in
//! order. Check bit 2ⁱ is the even parity of all bits whose position has the binary digit 2ⁱ set. When one bit is
//! flipped, the positions of the failing checks therefore add up to the position of the flipped bit. This sum is the
//! *syndrome*.
//!
//! | overall parity | syndrome | meaning |
//! |---|---|---|
//! | even | 0 | no bit was flipped |
//! | odd | any | one bit was flipped, at the position given by the syndrome |
//! | even | not 0 | two bits were flipped, and they cannot be located |
//!
//! Three flipped bits look like a single flipped bit. The code then "corrects" a bit that was right.

use super::bits::Bits;

/// The result of checking a code word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckResult {
    Clean,
    /// The bit at this position was wrong and has been corrected.
    Corrected(usize),
    /// More bits are wrong than the code can correct.
    Uncorrectable,
}

/// Returns whether `position` holds a check bit, including the overall parity.
pub fn is_check_bit(position: usize) -> bool {
    position == 0 || position.is_power_of_two()
}

/// Returns what the data bit at `position` adds to the number, or `None` for a check bit.
pub(crate) fn place_value(position: usize) -> Option<u64> {
    let digit = (0..position).filter(|it| !is_check_bit(*it)).count();
    if !is_check_bit(position) { 1_u64.checked_shl(digit as u32) } else { None }
}

/// Returns the length of a code word that holds `data_bits` bits of data.
pub fn code_word_length(data_bits: usize) -> usize {
    let mut positions = 1..;
    let mut free = data_bits;
    while free > 0 {
        free -= usize::from(!is_check_bit(positions.next().expect("the range is unbounded")));
    }
    positions.start
}

/// Returns the code word for the lowest `data_bits` bits of `number`.
pub fn encode(number: u64, data_bits: usize) -> Bits {
    let mut word = Bits::zeros(code_word_length(data_bits));
    let positions = (1..word.len()).filter(|&position| !is_check_bit(position));
    for (digit, position) in positions.enumerate() {
        word.set(position, number >> digit & 1 == 1);
    }

    let syndrome = syndrome(&word);
    for position in (1..word.len()).filter(|&position| is_check_bit(position)) {
        word.set(position, syndrome & position != 0);
    }
    word.set(0, word.has_odd_parity());
    word
}

/// Returns the XOR of the positions of all bits that are set. The result is 0 if every parity check passes.
pub fn syndrome(word: &Bits) -> usize {
    (1..word.len()).filter(|&position| word.get(position)).fold(0, |sum, position| sum ^ position)
}

/// Returns the data bits of a code word without checking them.
pub fn extract_data(word: &Bits) -> u64 {
    let positions = (1..word.len()).filter(|&position| !is_check_bit(position));
    positions
        .enumerate()
        .fold(0, |number, (digit, position)| number | u64::from(word.get(position)) << digit)
}

/// Checks a code word, and corrects a single wrong bit in place.
pub fn check_and_correct(word: &mut Bits) -> CheckResult {
    let position = syndrome(word);
    let odd = word.has_odd_parity();
    match (odd, position) {
        (false, 0) => CheckResult::Clean,
        (true, position) if position < word.len() => {
            word.flip(position);
            CheckResult::Corrected(position)
        }
        // Either an even number of bits was flipped, or the syndrome points outside the word.
        (false, _) | (true, _) => CheckResult::Uncorrectable,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decode(mut word: Bits) -> (CheckResult, u64) {
        (check_and_correct(&mut word), extract_data(&word))
    }

    fn with_flipped_bits(word: &Bits, positions: &[usize]) -> Bits {
        let mut word = word.clone();
        positions.iter().for_each(|&position| word.flip(position));
        word
    }

    #[test]
    fn all_nibbles_encode_to_the_known_code_words() {
        let words: Vec<u64> = (0..16).map(|nibble| encode(nibble, 4).to_number(0, 8)).collect();
        let expected = [
            0x00, 0x0f, 0x33, 0x3c, 0x55, 0x5a, 0x66, 0x69, 0x96, 0x99, 0xa5, 0xaa, 0xc3, 0xcc,
            0xf0, 0xff,
        ];
        assert_eq!(words, expected);
    }

    #[test]
    fn code_word_lengths_match_the_literature() {
        assert_eq!([4, 8, 64].map(code_word_length), [8, 13, 72]);
    }

    #[test]
    fn single_bit_errors_are_corrected_and_double_bit_errors_are_detected() {
        for (data, numbers) in [
            (4, (0..16).collect::<Vec<u64>>()),
            (8, (0..256).collect()),
            (64, vec![0, 1 << 63, u64::MAX, 0x0123_4567_89ab_cdef]),
        ] {
            for number in numbers {
                let word = encode(number, data);
                assert_eq!(decode(word.clone()), (CheckResult::Clean, number));
                for a in 0..word.len() {
                    let single = decode(with_flipped_bits(&word, &[a]));
                    assert_eq!(
                        single,
                        (CheckResult::Corrected(a), number),
                        "{data} bits, flip {a}"
                    );

                    for b in 0..a {
                        let (finding, _) = decode(with_flipped_bits(&word, &[a, b]));
                        assert_eq!(
                            finding,
                            CheckResult::Uncorrectable,
                            "{data} bits, flips {a} and {b}"
                        );
                    }
                }
            }
        }
    }

    /// Returns the number of triple flips that are "corrected" into wrong data, and the total number of triple flips
    /// tried.
    fn count_miscorrections(data: usize, numbers: impl Iterator<Item = u64>) -> (usize, usize) {
        let mut miscorrections = 0;
        let mut all = 0;
        for number in numbers {
            let word = encode(number, data);
            for a in 0..word.len() {
                for b in 0..a {
                    for c in 0..b {
                        let (finding, found) = decode(with_flipped_bits(&word, &[a, b, c]));
                        miscorrections +=
                            usize::from(finding != CheckResult::Uncorrectable && found != number);
                        all += 1;
                    }
                }
            }
        }
        (miscorrections, all)
    }

    #[test]
    fn hamming_8_4_miscorrects_every_triple_bit_error() {
        assert_eq!(count_miscorrections(4, 0..16), (896, 896));
    }
}
