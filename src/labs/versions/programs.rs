//! Three ways to sort a few numbers. Each is a real program with a real mistake, and all three share a library that
//! has one, too.

use std::collections::BTreeSet;
use std::fmt;
use std::rc::Rc;
use std::str::FromStr;

/// A few numbers in an order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Numbers(Rc<[i16]>);

/// How many numbers one request may have, and how large they may be.
const COUNT: std::ops::RangeInclusive<usize> = 2..=8;
const GREATEST: i16 = 999;

impl Numbers {
    pub fn as_slice(&self) -> &[i16] {
        &self.0
    }

    /// In the right order.
    pub fn sorted(&self) -> Numbers {
        let mut numbers = self.0.to_vec();
        numbers.sort();
        numbers.into()
    }

    /// The places around the middle: the same one twice if there is an odd number of them.
    fn middles(&self) -> (i16, i16) {
        let count = self.0.len();
        (self.0[(count - 1) / 2], self.0[count / 2])
    }

    /// Which numbers are as good a middle as any: "from 4 to 8".
    pub fn middle_in_words(&self) -> String {
        match self.as_slice() {
            [] => "that there is".into(),
            _ => {
                let (lower, upper) = self.sorted().middles();
                format!("from {lower} to {upper}")
            }
        }
    }

    /// Whether this is one number, and as good a middle of `asked` as any.
    pub fn is_middle_of(&self, asked: &Numbers) -> bool {
        let (lower, upper) = asked.sorted().middles();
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
        for (place, number) in self.0.iter().enumerate() {
            write!(f, "{}{number}", if place == 0 { "" } else { " " })?;
        }
        Ok(())
    }
}

impl FromStr for Numbers {
    type Err = String;

    /// Reads `4 2 7 4`, with or without commas.
    fn from_str(text: &str) -> Result<Numbers, String> {
        let words = text.split([' ', ',']).filter(|word| !word.is_empty());
        let number = |word: &str| {
            let number = word.replace('−', "-").parse::<i16>().ok();
            number.filter(|number| number.abs() <= GREATEST).ok_or_else(|| {
                format!("`{word}` is no whole number from -{GREATEST} to {GREATEST}")
            })
        };
        let numbers = words.map(number).collect::<Result<Vec<i16>, String>>()?;
        match COUNT.contains(&numbers.len()) {
            true => Ok(numbers.into()),
            false => Err(format!(
                "give {} to {} numbers, as in `sort 4 2 7 4`",
                COUNT.start(),
                COUNT.end()
            )),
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
    /// The first is that of v1, and so on.
    pub const ALL: [Program; 3] = [Program::Set, Program::Text, Program::Swaps];

    /// What it sorts with.
    pub fn way(self) -> &'static str {
        match self {
            Program::Set => "with a set",
            Program::Text => "as text",
            Program::Swaps => "by swapping",
        }
    }

    /// The fault that gives a version this program.
    pub fn fault(self) -> &'static str {
        match self {
            Program::Set => "program set",
            Program::Text => "program text",
            Program::Swaps => "program swaps",
        }
    }

    /// Its mistake.
    pub fn mistake(self) -> &'static str {
        match self {
            Program::Set => "loses one of two equals",
            Program::Text => "puts 12 before 3",
            Program::Swaps => "stops a round too early",
        }
    }

    /// Sorts with all mistakes that are in the program.
    pub fn sort(self, numbers: &Numbers) -> Numbers {
        let mut numbers = read(numbers);
        match self {
            Program::Set => numbers.into_iter().collect::<BTreeSet<i16>>().into_iter().collect(),
            Program::Text => {
                numbers.sort_by_key(ToString::to_string);
                numbers
            }
            Program::Swaps => {
                // One round brings one number to its place. The last but one brings two.
                for _round in 2..numbers.len() {
                    for place in 1..numbers.len() {
                        if numbers[place - 1] > numbers[place] {
                            numbers.swap(place - 1, place);
                        }
                    }
                }
                numbers
            }
        }
        .into()
    }

    /// What this program takes for the middle of sorted numbers. Of an even number there are two in the middle, and
    /// every textbook settles that in its own way.
    pub fn middle(self, sorted: &Numbers) -> Numbers {
        let (lower, upper) = sorted.middles();
        let middle = match self {
            Program::Set => lower,
            Program::Text => upper,
            Program::Swaps => (lower + upper).div_euclid(2),
        };
        vec![middle].into()
    }
}

/// The library with which all three programs read numbers. It overlooks a minus sign.
fn read(numbers: &Numbers) -> Vec<i16> {
    numbers.as_slice().iter().map(|number| number.abs()).collect()
}

impl FromStr for Program {
    type Err = String;

    fn from_str(text: &str) -> Result<Program, String> {
        let program = Program::ALL.into_iter().find(|program| program.fault() == text);
        program.ok_or_else(|| {
            format!("there is no fault `{text}`; there are `program set`, `program text` and `program swaps`")
        })
    }
}

/// The next request of the users. `errs` percent of them hit the mistake of a program, each by itself; or, in `common`
/// percent of all requests, the mistake that all of them share. `pick` draws a number below the one it is given.
pub fn request(errs: u64, common: u64, pick: &mut dyn FnMut(u64) -> u64) -> Numbers {
    let mut digits: Vec<i16> = (1..=9).collect();
    let mut numbers: Vec<i16> =
        (0..4).map(|_| digits.remove(pick(digits.len() as u64) as usize)).collect();
    let least = (0..4).min_by_key(|place| numbers[*place]).expect("there are four");
    // The least is not the last one, unless that is to hit.
    let first = pick(3) as usize;
    numbers.swap(least, first);
    let [one, other, third] = [1, 2, 3].map(|after| (first + after) % 4);
    let is_common = pick(100) < common;
    // As many draws for every request, whatever the settings are.
    let hits = [0; 4].map(|_| pick(100) < errs);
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
    use super::{Numbers, Program, request};

    fn sorted(program: Program, text: &str) -> String {
        program.sort(&text.parse().expect("these are numbers")).to_string()
    }

    #[test]
    fn each_program_errs_where_its_mistake_shows_and_nowhere_else() {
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

    /// Each program errs on ten in a hundred requests, whatever the others do; or all of them on the same ones.
    #[test]
    fn requests_hit_each_mistake_by_itself_or_all_programs_at_once() {
        for (common, together) in [(0, 10), (100, 1_000)] {
            let mut state = 1_u64;
            let mut pick = |below: u64| {
                // The generator of Knuth's MMIX; its upper bits are the better ones.
                state = state
                    .wrapping_mul(6_364_136_223_846_793_005)
                    .wrapping_add(1_442_695_040_888_963_407);
                (state >> 33) % below
            };
            let (mut each, mut all_or_two) = ([0; 3], 0);
            for _ in 0..10_000 {
                let numbers = request(10, common, &mut pick);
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
    fn numbers_are_read_as_people_write_them() {
        let read = |text: &str| text.parse::<Numbers>().map(|numbers| numbers.to_string());
        assert_eq!(read("4, 2,7 −4"), Ok("4 2 7 -4".into()));
        assert_eq!(read("4 x"), Err("`x` is no whole number from -999 to 999".into()));
        assert!(read("4").is_err() && read("1 2 3 4 5 6 7 8 9").is_err());
    }
}
