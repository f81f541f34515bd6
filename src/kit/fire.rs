//! [`fire!`](crate::fire), with which a mechanism reports a decision.

/// Reports that a rule has fired, with the facts that explain it. The words are in `rules.txt`, and the page marks the
/// line of the call.
///
/// | `rules.txt` | Rust |
/// |---|---|
/// | `because: {me} has a higher id than {from}` | `fire!(cx, AnswerOk, from)` |
/// | `because too_old: {term} is over` | `fire!(cx, RefuseVote::TooOld, term = request.term)` |
///
/// `{me}` is always the node's id. The other arguments are checked at compile time, and are evaluated only if the
/// step's text is needed. The module `reasons`, which [`rules!`](crate::rules) generates, must be in scope.
#[macro_export]
macro_rules! fire {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($cx:ident, $rule:ident::$case:ident $(, $name:ident $(= $value:expr)?)* $(,)?) => {{
        let needs_text = $cx.record_rule(reasons::$rule::RULE);
        if reasons::$rule::HAS_SENTENCE {
            $cx.record_reason_name(stringify!($case));
        }
        if needs_text {
            let reason = reasons::$rule::$case {
                me: &$cx.me(),
                $($name: &$crate::fire!(@value $name $($value)?)),*
            }
            .explain();
            $cx.record_reason(reason);
        }
    }};
    ($cx:ident, $rule:ident $(, $($arguments:tt)*)?) => {
        $crate::fire!($cx, $rule::Usual $(, $($arguments)*)?)
    };
}
