//! Arithmetic on bytes in the finite field GF(2⁸), with the polynomial x⁸ + x⁴ + x³ + x² + 1.
//!
//! Addition and subtraction are both `^`. Every nonzero byte is a power of 2, so multiplication adds exponents.

/// The polynomial by which products are reduced.
const POLYNOMIAL: u16 = 0x11d;

/// Lookup tables: the powers of 2 (listed twice, so that a sum of two exponents needs no modulo operation), and the
/// logarithm of each byte.
const EXP_AND_LOG_TABLES: ([u8; 510], [u8; 256]) = build_exp_and_log_tables();

const fn build_exp_and_log_tables() -> ([u8; 510], [u8; 256]) {
    let mut powers = [0; 510];
    let mut exponents = [0; 256];
    let mut exponent = 0;
    let mut power = 1_u16;
    while exponent < 255 {
        powers[exponent] = power as u8;
        powers[exponent + 255] = power as u8;
        exponents[power as usize] = exponent as u8;
        power <<= 1;
        if power > 0xff {
            power ^= POLYNOMIAL;
        }
        exponent += 1;
    }
    (powers, exponents)
}

pub fn mul(a: u8, b: u8) -> u8 {
    if a == 0 || b == 0 {
        return 0;
    }
    let exponent = |byte: u8| usize::from(EXP_AND_LOG_TABLES.1[usize::from(byte)]);
    EXP_AND_LOG_TABLES.0[exponent(a) + exponent(b)]
}

/// Returns `a / b`. Panics if `b` is 0.
pub fn div(a: u8, b: u8) -> u8 {
    assert_ne!(b, 0, "division by zero");
    if a == 0 {
        return 0;
    }
    let exponent = |byte: u8| usize::from(EXP_AND_LOG_TABLES.1[usize::from(byte)]);
    EXP_AND_LOG_TABLES.0[255 + exponent(a) - exponent(b)]
}

/// Returns `base` raised to `exponent`.
pub fn power(base: u8, exponent: usize) -> u8 {
    (0..exponent).fold(1, |product, _| mul(product, base))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn products_match_published_values() {
        assert_eq!((mul(3, 4), mul(7, 7)), (12, 21));
        assert_eq!(power(2, 8), 0x1d);
    }

    #[test]
    fn division_inverts_multiplication() {
        for a in 0..=255 {
            for b in 1..=255 {
                assert_eq!(div(mul(a, b), b), a);
            }
        }
    }
}
