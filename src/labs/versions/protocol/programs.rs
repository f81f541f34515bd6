//! Three sorting programs, each with a real bug. All three also share a library that has a bug.

use std::collections::BTreeSet;
use std::fmt;
use std::rc::Rc;
use std::str::FromStr;

use faultline_sim::tr;

/// A short list of numbers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Numbers(Rc<[i16]>);

/// Allowed number of elements in a list.
const LENGTH_RANGE: std::ops::RangeInclusive<usize> = 2..=8;
const MAGNITUDE_MAX: i16 = 999;

impl Numbers {
    pub fn as_slice(&self) -> &[i16] {
        &self.0
    }

    /// Returns the numbers in ascending order.
    pub fn sorted(&self) -> Numbers {
        let mut numbers = self.0.to_vec();
        numbers.sort();
        numbers.into()
    }

    /// Returns the two middle values, which are the same if the length is odd.
    fn middle_values(&self) -> (i16, i16) {
        let count = self.0.len();
        (self.0[(count - 1) / 2], self.0[count / 2])
    }

    /// Says which answers the user should get for the median.
    pub fn describe_median_range(&self) -> String {
        match self.as_slice() {
            [] => tr!("Should get a number that there is").into(),
            _ => {
                let (lower, upper) = self.sorted().middle_values();
                tr!("Should get a number from {lower} to {upper}")
            }
        }
    }

    /// Returns whether this list consists of one number, and that number is an acceptable median of `input`.
    pub fn is_median_of(&self, input: &Numbers) -> bool {
        let (lower, upper) = input.sorted().middle_values();
        matches!(self.as_slice(), [middle] if (lower..=upper).contains(middle))
    }
}

impl From<Vec<i16>> for Numbers {
    fn from(numbers: Vec<i16>) -> Numbers {
        Numbers(numbers.into())
    }
}

impl fmt::Display for Numbers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, number) in self.0.iter().enumerate() {
            write!(f, "{}{number}", if index == 0 { "" } else { " " })?;
        }
        Ok(())
    }
}

impl FromStr for Numbers {
    type Err = String;

    /// Parses `4 2 7 4`, with or without commas.
    fn from_str(text: &str) -> Result<Numbers, String> {
        let words = text.split([' ', ',']).filter(|word| !word.is_empty());
        let number = |word: &str| {
            let number = word.replace('−', "-").parse::<i16>().ok();
            number.filter(|number| (-MAGNITUDE_MAX..=MAGNITUDE_MAX).contains(number)).ok_or_else(
                || {
                    format!(
                        "`{word}` is not a whole number from -{MAGNITUDE_MAX} to {MAGNITUDE_MAX}"
                    )
                },
            )
        };

        let numbers = words.map(number).collect::<Result<Vec<i16>, String>>()?;
        if LENGTH_RANGE.contains(&numbers.len()) {
            Ok(numbers.into())
        } else {
            Err(format!(
                "give {} to {} numbers, as in `sort 4 2 7 4`",
                LENGTH_RANGE.start(),
                LENGTH_RANGE.end()
            ))
        }
    }
}

/// The three programs, named by how they sort.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Program {
    Set,
    Text,
    Swaps,
}

impl Program {
    /// The programs of v1, v2 and v3, in that order.
    pub const ALL: [Program; 3] = [Program::Set, Program::Text, Program::Swaps];

    /// Returns a short description of the sorting technique.
    pub fn sorting_technique(self) -> &'static str {
        match self {
            Program::Set => "with a set",
            Program::Text => "as text",
            Program::Swaps => "by swapping",
        }
    }

    /// Returns a short description of the program's bug.
    pub fn bug_description(self) -> &'static str {
        match self {
            Program::Set => tr!("drops duplicates"),
            Program::Text => tr!("puts 12 before 3"),
            Program::Swaps => tr!("stops a round too early"),
        }
    }

    /// Sorts `numbers` with the program's bugs enabled.
    pub fn sort(self, numbers: &Numbers) -> Numbers {
        let mut numbers = read_numbers_without_signs(numbers);
        match self {
            Program::Set => numbers.into_iter().collect::<BTreeSet<i16>>().into_iter().collect(),
            Program::Text => {
                numbers.sort_by_key(ToString::to_string);
                numbers
            }
            Program::Swaps => {
                // Bubble sort needs `len - 1` passes. The deliberate bug is that this loop makes one pass too few.
                for _round in 2..numbers.len() {
                    for index in 1..numbers.len() {
                        if numbers[index - 1] > numbers[index] {
                            numbers.swap(index - 1, index);
                        }
                    }
                }
                numbers
            }
        }
        .into()
    }

    /// Returns this program's median of `sorted`. A list of even length has two middle values, and each program derives
    /// the median from them differently.
    pub fn median(self, sorted: &Numbers) -> Numbers {
        let (lower, upper) = sorted.middle_values();
        let middle = match self {
            Program::Set => lower,
            Program::Text => upper,
            Program::Swaps => (lower + upper).div_euclid(2),
        };
        vec![middle].into()
    }
}

/// The shared library with which all three programs read numbers. Its bug is that it drops minus signs.
fn read_numbers_without_signs(numbers: &Numbers) -> Vec<i16> {
    numbers.as_slice().iter().map(|number| number.abs()).collect()
}

impl fmt::Display for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Program::Set => "set",
            Program::Text => "text",
            Program::Swaps => "swaps",
        })
    }
}

impl FromStr for Program {
    type Err = String;

    fn from_str(text: &str) -> Result<Program, String> {
        let program = Program::ALL.into_iter().find(|program| program.to_string() == text);
        program.ok_or_else(|| {
            format!("there is no program `{text}`; there are `set`, `text` and `swaps`")
        })
    }
}

/// Generates the users' next request. Each program's bug is triggered independently with a probability of
/// `error_percent`. The exception is a share of `common_percent` of the requests: they can trigger only the bug that
/// all programs share, again with a probability of `error_percent`. `pick(n)` draws a number below `n`.
pub fn generate_request(
    error_percent: u64,
    common_percent: u64,
    pick: &mut dyn FnMut(u64) -> u64,
) -> Numbers {
    let mut digits: Vec<i16> = (1..=9).collect();
    let mut numbers: Vec<i16> =
        (0..4).map(|_| digits.remove(pick(digits.len() as u64) as usize)).collect();
    let least = (0..4).min_by_key(|index| numbers[*index]).expect("the list is not empty");

    // Move the smallest number away from the end of the list, where it would trigger the third program's bug.
    let first = pick(3) as usize;
    numbers.swap(least, first);
    let [one, other, third] = [1, 2, 3].map(|after| (first + after) % 4);
    let is_common = pick(100) < common_percent;

    // Make the same number of draws for every request, so that the settings do not shift the random stream.
    let hits = [0; 4].map(|_| pick(100) < error_percent);
    if is_common {
        if hits[3] {
            numbers[one] = -numbers[one];
        }
        return numbers.into();
    }

    if hits[0] {
        numbers[one] = numbers[other];
    }
    if hits[1] {
        numbers[third] += 10;
    }

    if hits[2] {
        numbers.swap(first, 3);
    }
    numbers.into()
}

#[cfg(test)]
mod tests {
    use super::{Numbers, Program, generate_request};

    fn sorted(program: Program, text: &str) -> String {
        program.sort(&text.parse().expect("these are numbers")).to_string()
    }

    #[test]
    fn each_sort_implementation_fails_only_on_bug_triggering_inputs() {
        for (numbers, set, text, swaps) in [
            ("4 2 7 5", "2 4 5 7", "2 4 5 7", "2 4 5 7"),
            ("4 2 7 4", "2 4 7", "2 4 4 7", "2 4 4 7"),
            ("4 2 17 5", "2 4 5 17", "17 2 4 5", "2 4 5 17"),
            ("4 5 7 2", "2 4 5 7", "2 4 5 7", "4 2 5 7"),
            ("4 -2 7 5", "2 4 5 7", "2 4 5 7", "2 4 5 7"),
        ] {
            assert_eq!(Program::ALL.map(|it| sorted(it, numbers)), [set, text, swaps], "{numbers}");
        }
    }

    /// Each program fails on 10 % of the requests, either independently or together with the others.
    #[test]
    fn generated_requests_trigger_independent_or_common_mode_bugs_as_configured() {
        for (common, together) in [(0, 10), (100, 1_000)] {
            let mut state = 1_u64;
            let mut pick = |below: u64| {
                // Knuth's MMIX generator. Its upper bits are the most random.
                state = state
                    .wrapping_mul(6_364_136_223_846_793_005)
                    .wrapping_add(1_442_695_040_888_963_407);
                (state >> 33) % below
            };

            let mut each = [0; 3];
            let mut all_or_two = 0;
            for _ in 0..10_000 {
                let numbers = generate_request(10, common, &mut pick);
                let wrong = Program::ALL.map(|it| it.sort(&numbers) != numbers.sorted());
                for (count, wrong) in each.iter_mut().zip(wrong) {
                    *count += u64::from(wrong);
                }
                all_or_two += u64::from(wrong == [true; 3]);
            }

            assert!(each.iter().all(|count| (900..1_100).contains(count)), "{common} %: {each:?}");
            let near = together * 9 / 10 - 8..together * 11 / 10 + 12;
            assert!(near.contains(&all_or_two), "{common} %: {all_or_two}");
        }
    }

    #[test]
    fn numbers_parse_with_commas_and_unicode_minus_signs() {
        let read = |text: &str| text.parse::<Numbers>().map(|numbers| numbers.to_string());
        assert_eq!(read("4, 2,7 −4"), Ok("4 2 7 -4".into()));
        assert_eq!(read("4 x"), Err("`x` is not a whole number from -999 to 999".into()));
        assert!(read("-32768 1").is_err());
        assert!(read("4").is_err() && read("1 2 3 4 5 6 7 8 9").is_err());
    }
}
