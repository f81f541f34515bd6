//! Sets of customers. They are bit sets, so that a round does not have to visit each customer.

use std::fmt;
use std::ops::{BitAnd, BitOr, Sub};
use std::str::FromStr;

pub const CUSTOMERS: usize = 840;
const WORDS: usize = CUSTOMERS.div_ceil(64);

/// A valid customer number in a command or a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Customer(pub usize);

impl FromStr for Customer {
    type Err = String;

    fn from_str(text: &str) -> Result<Customer, String> {
        let number = text.parse().ok().filter(|number| *number < CUSTOMERS);
        number
            .map(Customer)
            .ok_or_else(|| format!("there is no customer `{text}`; use a number from 0 to 839"))
    }
}

impl fmt::Display for Customer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Customers([u64; WORDS]);

impl Customers {
    pub const NONE: Customers = Customers([0; WORDS]);
    pub const ALL: Customers = {
        let mut words = [u64::MAX; WORDS];
        words[WORDS - 1] = (1 << (CUSTOMERS % 64)) - 1;
        Customers(words)
    };

    pub fn matching(test: impl Fn(usize) -> bool) -> Customers {
        (0..CUSTOMERS).filter(|customer| test(*customer)).collect()
    }

    pub fn contains(&self, customer: usize) -> bool {
        self.0[customer / 64] & (1 << (customer % 64)) != 0
    }

    pub fn insert(&mut self, customer: usize) {
        self.0[customer / 64] |= 1 << (customer % 64);
    }

    pub fn len(&self) -> u32 {
        self.0.iter().map(|word| word.count_ones()).sum()
    }

    pub fn is_empty(&self) -> bool {
        *self == Customers::NONE
    }

    pub fn iter(mut self) -> impl Iterator<Item = usize> {
        std::iter::from_fn(move || {
            let index = self.0.iter().position(|word| *word != 0)?;
            let bit = self.0[index].trailing_zeros() as usize;
            self.0[index] ^= 1 << bit;
            Some(index * 64 + bit)
        })
    }

    /// Returns the first customers that fit into `budget`, and subtracts their number from it.
    pub fn take(self, budget: &mut u32) -> Customers {
        let count = self.len();
        let allowed = *budget;
        *budget = allowed.saturating_sub(count);
        if count <= allowed { self } else { self.iter().take(allowed as usize).collect() }
    }

    fn combine(mut self, other: Customers, operation: impl Fn(u64, u64) -> u64) -> Customers {
        for index in 0..WORDS {
            self.0[index] = operation(self.0[index], other.0[index]);
        }
        self
    }
}

impl FromIterator<usize> for Customers {
    fn from_iter<I: IntoIterator<Item = usize>>(customers: I) -> Customers {
        let mut set = Customers::NONE;
        customers.into_iter().for_each(|customer| set.insert(customer));
        set
    }
}

impl BitOr for Customers {
    type Output = Customers;

    fn bitor(self, other: Customers) -> Customers {
        self.combine(other, u64::bitor)
    }
}

impl BitAnd for Customers {
    type Output = Customers;

    fn bitand(self, other: Customers) -> Customers {
        self.combine(other, u64::bitand)
    }
}

impl Sub for Customers {
    type Output = Customers;

    fn sub(self, other: Customers) -> Customers {
        self.combine(other, |own, other| own & !other)
    }
}
