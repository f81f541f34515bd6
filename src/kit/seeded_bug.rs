//! [`seeded_bug!`](crate::seeded_bug), which keeps a deliberate bug apart from the rule that it breaks.

/// A statement that takes effect only in one flawed variant. Deleting all of them leaves the correct algorithm, and the
/// page's *Rust source* folds them away.
///
/// | statement | effect in that variant |
/// |---|---|
/// | `seeded_bug!(config, Flaw::NoCap, cap = Span::MAX);` | shadows the variable `cap`, which need not be mutable |
/// | `seeded_bug!(config, Flaw::NoNoOp, return);` | runs any other expression |
/// | `seeded_bug!(config, as_printed, return …);` | either of these, in the variant that runs the course's code |
///
/// A bug that needs more than a short expression calls a function in the lab's `mutations.rs`.
#[macro_export]
macro_rules! seeded_bug {
    (@if $is_active:expr, $variable:ident = $wrong_value:expr $(,)?) => {
        let $variable = if $is_active { $wrong_value } else { $variable };
    };
    (@if $is_active:expr, $effect:expr $(,)?) => {
        if $is_active {
            $effect;
        }
    };
    ($config:expr, as_printed, $($bug:tt)+) => {
        $crate::seeded_bug!(@if $config.is_printed(), $($bug)+);
    };
    ($config:expr, $flaw:expr, $($bug:tt)+) => {
        $crate::seeded_bug!(@if $config.has($flaw), $($bug)+);
    };
}
