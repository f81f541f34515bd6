//! Round numbers, for the ticks of an axis and for anything else that is counted in convenient steps.

/// Iterates over 1, 2, 5, 10, 20, 50 and so on, as far as they fit.
pub fn round_numbers() -> impl Iterator<Item = u64> {
    let decades = std::iter::successors(Some(1_u64), |decade| decade.checked_mul(10));
    decades.flat_map(|decade| [1, 2, 5].map(|factor| decade.checked_mul(factor))).flatten()
}

/// Returns the smallest [round number](round_numbers) that is large enough, or else `u64::MAX`.
pub fn smallest_round(mut is_enough: impl FnMut(u64) -> bool) -> u64 {
    round_numbers().find(|number| is_enough(*number)).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_rounded_up_to_one_two_or_five_times_a_power_of_ten() {
        let rounded = [0, 2, 3, 11, 501, u64::MAX].map(|least| smallest_round(|it| it >= least));

        assert_eq!(rounded, [1, 2, 5, 20, 1_000, u64::MAX]);
    }
}
