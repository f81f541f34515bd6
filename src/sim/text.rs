//! Fast formatting for the text that almost every recorded step contains.
//!
//! [`text!`](crate::text!) appends each part directly to one string. `format!` makes several indirect calls for each
//! part, and takes a few times as long in WebAssembly. Prefer `format!` unless profiling shows that the formatting is a
//! bottleneck.

use std::fmt::Write as _;

use crate::id::NodeId;

/// Initial capacity of a [`text!`](crate::text!), in bytes. Most lines fit, which avoids reallocation.
pub const CAPACITY: usize = 80;

/// A value that can be a part of a [`text!`](crate::text!).
pub trait Text {
    /// Appends the value to `out`. If the type implements `Display`, this method must produce the same text.
    fn append_to(&self, out: &mut String);
}

/// Concatenates values that implement [`Text`](crate::text::Text) into a `String`.
///
/// ```
/// use faultline_sim::{NodeId, text};
///
/// assert_eq!(text!(NodeId::server(2), " leads term ", 7_u64), "n2 leads term 7");
/// ```
#[macro_export]
macro_rules! text {
    ($($part:expr),+ $(,)?) => {{
        let mut out = String::with_capacity($crate::text::CAPACITY);
        $crate::append!(&mut out, $($part),+);
        out
    }};
}

/// Appends values that implement [`Text`](crate::text::Text) to a `&mut String`.
#[macro_export]
macro_rules! append {
    ($out:expr, $($part:expr),+ $(,)?) => {{
        let out: &mut String = $out;
        $($crate::text::Text::append_to(&$part, out);)+
    }};
}

impl<T: Text + ?Sized> Text for &T {
    #[inline(always)]
    fn append_to(&self, out: &mut String) {
        T::append_to(self, out);
    }
}

impl Text for str {
    // Inlined, so that a literal is copied without a call.
    #[inline(always)]
    fn append_to(&self, out: &mut String) {
        out.push_str(self);
    }
}

impl Text for u64 {
    #[inline(never)]
    fn append_to(&self, out: &mut String) {
        if *self >= 10_000 {
            (self / 10_000).append_to(out);
        }

        let last_four = (self % 10_000) as u32;
        let has_more = *self >= 10_000;
        for unit in [1_000, 100, 10, 1] {
            if has_more || last_four >= unit || unit == 1 {
                out.push(char::from(b'0' + (last_four / unit % 10) as u8));
            }
        }
    }
}

impl Text for u32 {
    fn append_to(&self, out: &mut String) {
        u64::from(*self).append_to(out);
    }
}

impl Text for usize {
    fn append_to(&self, out: &mut String) {
        (*self as u64).append_to(out);
    }
}

impl Text for NodeId {
    #[inline(never)]
    fn append_to(&self, out: &mut String) {
        if self.is_named() {
            return append_display(out, self);
        }
        out.push(self.letter());
        u64::from(self.number()).append_to(out);
    }
}

/// Appends a value that only implements `Display`.
pub fn append_display(out: &mut String, value: &dyn std::fmt::Display) {
    write!(out, "{value}").expect("writing to a String cannot fail");
}

#[cfg(test)]
mod tests {
    use proptest::prelude::{ProptestConfig, any, proptest};
    use proptest::test_runner::RngSeed;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig {
            rng_seed: RngSeed::Fixed(1),
            failure_persistence: None,
            ..ProptestConfig::default()
        })]

        #[test]
        fn text_macro_produces_the_same_string_as_format_macro(
            bits in any::<u64>(), shift in 0..64_u32, number in 1..=255_u8
        ) {
            let count = bits >> shift;
            let node = NodeId::client(number);
            let named = NodeId::named("web").unwrap().replica(number - 1);
            assert_eq!(
                text!(node, " → ", named, ": ", count, " of ", shift),
                format!("{node} → {named}: {count} of {shift}")
            );
        }
    }
}
