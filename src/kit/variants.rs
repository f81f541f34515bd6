//! A lab's correct and flawed versions, and the `variants!` macro that declares them.

/// A version of the lab's protocol: the correct one, the course's code, or a deliberately broken one.
pub struct Variant {
    /// The name in scripts: `corrected`, `as-printed`, `vote-not-saved`.
    pub name: &'static str,
    /// Whether the variant is the correct protocol, the course's code, or a version with a deliberate flaw.
    pub kind: VariantKind,
    /// One sentence on how the variant differs from the others.
    pub what: &'static str,
    /// Scripts on which this variant fails while the corrected one passes.
    pub witnesses: &'static [Witness],
}

impl Variant {
    /// Declares a mutation: the corrected variant with one deliberate flaw.
    pub const fn mutation(
        name: &'static str,
        what: &'static str,
        witnesses: &'static [Witness],
    ) -> Variant {
        Variant { name, kind: VariantKind::Mutation, what, witnesses }
    }
}

/// The origin of a [`Variant`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VariantKind {
    /// The correct protocol.
    Corrected,
    /// The code as printed in the course, including its flaws.
    AsPrinted,
    /// The corrected variant with one deliberate flaw.
    Mutation,
}

/// A script that demonstrates a variant's flaw.
pub struct Witness {
    /// The flaw's number in the course's list (`BU-1`), or the mutation's name.
    pub flaw: &'static str,
    /// One sentence on what goes wrong.
    pub shows: &'static str,
    /// The script. It names no variant, because it is run with both the flawed variant and the corrected variant.
    pub script: &'static str,
    /// The invariant that the flawed variant violates, or the goal that it misses at the end. The corrected variant
    /// satisfies every invariant and reaches the goal.
    pub breaks: &'static str,
}

impl Witness {
    /// Reads a witness's file: a line `# shows: …`, a line `# breaks: …`, and the script. Panics, at compile time if the
    /// result is a constant, if one of the two lines is missing.
    pub const fn from_file(flaw: &'static str, file: &'static str) -> Witness {
        let (shows, rest) = crate::scenario::take_header(file, b"# shows:");
        let (breaks, script) = crate::scenario::take_header(rest, b"# breaks:");
        Witness { flaw, shows, script, breaks }
    }
}

/// Declares a lab's variants. It generates `static VARIANTS` for the [`Lab`](crate::Lab), and `enum Flaw`, which nodes
/// test with `config.has(Flaw::AdoptsLower)`. The mutation `AdoptsLower` is written `adopts-lower` in scripts.
///
/// ```text
/// variants! {
///     corrected: "Never follows a lower id.",
///     as_printed: "The course's Python.", witnesses: PRINTED,      (only if the course prints code)
///     mutations: {
///         AdoptsLower {
///             what: "Follows any node that claims to lead.",
///             witness: "witnesses/adopts-lower.txt",
///         }
///     }
/// }
/// ```
///
/// `what` describes how the mutation differs. Each `witness` is a [file](crate::Witness::from_file) whose script fails
/// with the mutation, and passes with the corrected variant. If witnesses share a script, list the fields of each
/// instead: `flaw` (optional), `shows`, `script` and `breaks`.
#[macro_export]
macro_rules! variants {
    (
        corrected: $corrected:literal,
        $(as_printed: $printed:literal, witnesses: $printed_witnesses:expr,)?
        mutations: {$(
            $flaw:ident {
                what: $what:literal,
                $($(flaw: $number:literal,)? shows: $shows:literal, script: $script:expr, breaks: $breaks:expr,)*
                $(witness: $file:literal,)*
            }
        )+}
    ) => {
        /// The deliberate flaw of a mutation.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Flaw {
            $(#[doc = $what] $flaw,)+
        }

        impl Flaw {
            /// Returns a variant's flaw, or `None` if the variant is not a mutation.
            pub fn of(variant: &$crate::Variant) -> Option<Flaw> {
                $(
                    if variant.name == $crate::script_word!($flaw) {
                        return Some(Flaw::$flaw);
                    }
                )+
                None
            }
        }

        /// All variants of the lab. The first is the default.
        pub static VARIANTS: &[$crate::Variant] = &[
            $crate::Variant {
                name: "corrected",
                kind: $crate::VariantKind::Corrected,
                what: $corrected,
                witnesses: &[],
            },
            $($crate::Variant {
                name: "as-printed",
                kind: $crate::VariantKind::AsPrinted,
                what: $printed,
                witnesses: $printed_witnesses,
            },)?
            $($crate::Variant {
                name: $crate::script_word!($flaw),
                kind: $crate::VariantKind::Mutation,
                what: $what,
                witnesses: &[$($crate::Witness {
                    flaw: $crate::first!(
                        $($number,)? $crate::script_word!($flaw)
                    ),
                    shows: $shows,
                    script: $script,
                    breaks: $breaks,
                },)* $($crate::Witness::from_file($crate::script_word!($flaw), include_str!($file)),)*],
            },)+
        ];
    };
}

/// Expands to the first of one or two expressions.
#[doc(hidden)]
#[macro_export]
macro_rules! first {
    ($first:expr $(, $second:expr)?) => {
        $first
    };
}
