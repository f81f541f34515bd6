//! `variants!`: the ways in which a lab can do its work, and what is wrong with each.

/// Declares a lab's variants: `static VARIANTS` for the [`Lab`](crate::Lab), and `enum Flaw`, which
/// the nodes ask for (`config.has(Flaw::AdoptsLower)`). The mutation `AdoptsLower` is `adopts-lower` in
/// scripts.
///
/// ```text
/// variants! {
///     corrected: "Never follows a lower id.",
///     as_printed: "The course's Python.", witnesses: PRINTED,      (only if the course prints code)
///     mutations: {
///         AdoptsLower {
///             what: "Follows whoever says that it leads.",
///             shows: "Somebody promotes n2 by hand, and all the others follow it.",
///             script: include_str!("witnesses/adopts-lower.txt"),
///             breaks: "never-follows-lower",
///         }
///     }
/// }
/// ```
///
/// `what` is what the mutation does differently. The rest is its [witness](crate::Witness): a script on
/// which the corrected variant keeps the invariant, or reaches the goal, that `breaks` names, and the mutation
/// does not. There may be several, and one that shows a flaw of the course's code names it: `flaw: "PH-4"`.
#[macro_export]
macro_rules! variants {
    (
        corrected: $corrected:literal,
        $(as_printed: $printed:literal, witnesses: $printed_witnesses:expr,)?
        mutations: {$(
            $flaw:ident {
                what: $what:literal,
                $($(flaw: $number:literal,)? shows: $shows:literal, script: $script:expr, breaks: $breaks:expr,)+
            }
        )+}
    ) => {
        /// One decision taken wrongly on purpose.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Flaw {
            $(#[doc = $what] $flaw,)+
        }

        impl Flaw {
            /// The decision that a variant breaks, if it is a mutation.
            pub fn of(variant: &$crate::Variant) -> Option<Flaw> {
                $(
                    if variant.name == $crate::script_word!($flaw) {
                        return Some(Flaw::$flaw);
                    }
                )+
                None
            }
        }

        /// Every variant. The first one is the default.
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
                },)+],
            },)+
        ];
    };
}

/// The first of one or two expressions.
#[doc(hidden)]
#[macro_export]
macro_rules! first {
    ($first:expr $(, $second:expr)?) => {
        $first
    };
}
