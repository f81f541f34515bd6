//! The macro that declares readings.

/// Declares readings, each with its meaning and its code. It generates `static READINGS`, and implements
/// [`Readings`](crate::Readings) for the type of the first parameter.
///
/// | entry | its code returns |
/// |---|---|
/// | `goal "name"` | `bool` |
/// | `selector "name"` | `Option<NodeId>` |
/// | `metric count "name"`, `metric count "name" in "requests"` | an integer |
/// | `metric time "name"` | `Span` |
/// | `fact count "name"`, `fact time "name"` | the same |
/// | `fact flag "name"`, `fact text "name"`, `fact nodes "name"` | `bool`, a string, or any number of nodes |
///
/// A fact may have parameters of the types `NodeId`, `&[NodeId]`, `u64` and `&str`. A reading has no value while its
/// `if` is false, or if a `?` in its code meets `None`. A number that is not a running total names its
/// [`Aggregation`](crate::Aggregation) after its name: `metric time "last delay" [Latest]`.
///
/// ```
/// use faultline_sim::{Fact, Readings, Span, readings};
///
/// struct Shop {
///     waits: Vec<Span>,
/// }
///
/// readings! {
///     |shop: &Shop, limit: &Span|
///
///     /// No customer has waited too long.
///     goal "prompt" => shop.waits.iter().all(|wait| wait <= limit),
///     /// The time that the customer with this index has waited.
///     fact time "wait"(index: u64) => *shop.waits.get(index as usize)?,
/// }
///
/// let shop = Shop { waits: vec![Span(5)] };
/// assert_eq!(READINGS[0].means, "No customer has waited too long.");
/// assert_eq!(shop.read(&READINGS[0], &[], &Span(4)), Some(Fact::Flag(false)));
/// assert_eq!(shop.read(&READINGS[1], &[Fact::Number(0)], &Span(4)), Some(Fact::Span(Span(5))));
/// assert_eq!(shop.read(&READINGS[1], &[Fact::Number(1)], &Span(4)), None);
/// ```
#[macro_export]
macro_rules! readings {
    (@kind goal) => { $crate::ReadingKind::Goal };
    (@kind selector) => { $crate::ReadingKind::Selector };
    (@kind metric) => { $crate::ReadingKind::Metric };
    (@kind fact) => { $crate::ReadingKind::Fact };

    (@unit goal) => { $crate::Unit::Flag };
    (@unit selector) => { $crate::Unit::Nodes };
    (@unit $kind:ident count $($things:literal)?) => { $crate::Unit::Count(concat!($($things)?)) };
    (@unit $kind:ident time) => { $crate::Unit::Time };
    (@unit fact flag) => { $crate::Unit::Flag };
    (@unit fact text) => { $crate::Unit::Text };
    (@unit fact nodes) => { $crate::Unit::Nodes };

    (@value $kind:ident) => { $crate::reading::expansion::$kind };
    (@value $kind:ident $unit:ident) => { $crate::reading::expansion::$unit };

    (
        $(for<$protocol:ident: $bound:path>)?
        |$spec:ident: &$spec_type:ty, $world:ident: &$world_type:ty|
        $(
            $(#[doc = $means:literal])+
            $kind:ident $($unit:ident)? $name:literal $(in $things:literal)? $([$($aggregation:tt)+])?
            $(($($parameter:ident: $parameter_type:ty),+))? $(if $guard:expr)? => $code:expr,
        )*
    ) => {
        /// The declarations of the readings.
        pub static READINGS: &[$crate::Reading] = &TABLE;

        // A reading is identified by its address, which is unique only within a static of its own.
        static TABLE: [$crate::Reading; <[&str]>::len(&[$($name),*])] = [$($crate::Reading {
            name: $name,
            means: concat!($($means),+).trim_ascii_start(),
            kind: $crate::readings!(@kind $kind),
            unit: $crate::readings!(@unit $kind $($unit)? $($things)?),
            parameters: &[$($(<$parameter_type as $crate::reading::expansion::Parameter>::UNIT),+)?],
            aggregation: [$($crate::Aggregation::$($aggregation)+,)? $crate::Aggregation::Total][0],
        }),*];

        impl$(<$protocol: $bound>)? $crate::Readings<$world_type> for $spec_type {
            fn list() -> &'static [$crate::Reading] {
                READINGS
            }

            fn read_at(&self, index: usize, _arguments: &[$crate::Fact], world: &$world_type) -> Option<$crate::Fact> {
                let $spec = self;
                let $world = world;
                let mut _indices = (0..).map(|it| it == index);
                $(if _indices.next()? {
                    $(
                        let [$($parameter),+] = _arguments else { return None };
                        $(let $parameter: $parameter_type = $crate::reading::expansion::Parameter::of($parameter)?;)+
                    )?
                    $(($guard).then_some(())?;)?
                    return Some($crate::readings!(@value $kind $($unit)?)($code));
                })*
                None
            }
        }
    };
}

/// The items to which `readings!` expands. They check the type of each reading's code.
#[doc(hidden)]
pub mod expansion {
    use crate::{Fact, NodeId, Span, Unit};

    pub use self::flag as goal;

    pub fn flag(flag: bool) -> Fact {
        Fact::Flag(flag)
    }

    pub fn selector(node: Option<NodeId>) -> Fact {
        node.into()
    }

    pub fn count(count: impl TryInto<i64>) -> Fact {
        Fact::Number(count.try_into().unwrap_or(i64::MAX))
    }

    pub fn time(span: Span) -> Fact {
        Fact::Span(span)
    }

    pub fn text(text: impl ToString) -> Fact {
        Fact::Text(text.to_string())
    }

    pub fn nodes(nodes: impl IntoIterator<Item = NodeId>) -> Fact {
        Fact::Nodes(nodes.into_iter().collect())
    }

    pub trait Parameter<'a>: Sized {
        const UNIT: Unit;

        fn of(argument: &'a Fact) -> Option<Self>;
    }

    impl Parameter<'_> for NodeId {
        const UNIT: Unit = Unit::Nodes;

        fn of(argument: &Fact) -> Option<NodeId> {
            argument.node()
        }
    }

    impl<'a> Parameter<'a> for &'a [NodeId] {
        const UNIT: Unit = Unit::Nodes;

        fn of(argument: &'a Fact) -> Option<&'a [NodeId]> {
            Unit::Nodes.admits(argument).then(|| argument.nodes())
        }
    }

    impl Parameter<'_> for u64 {
        const UNIT: Unit = Unit::Count("");

        fn of(argument: &Fact) -> Option<u64> {
            argument.amount()
        }
    }

    impl<'a> Parameter<'a> for &'a Fact {
        const UNIT: Unit = Unit::Text;

        fn of(argument: &'a Fact) -> Option<&'a Fact> {
            Some(argument)
        }
    }

    impl<'a> Parameter<'a> for &'a str {
        const UNIT: Unit = Unit::Text;

        fn of(argument: &'a Fact) -> Option<&'a str> {
            argument.text()
        }
    }
}
