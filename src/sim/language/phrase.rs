//! Text that is compared by its key and its arguments, and translated only when it is shown.

use std::borrow::Cow;
use std::fmt::{self, Display};

use serde::{Serialize, Serializer};

use crate::{NodeId, Span};

/// An untranslated text with its arguments. Create one with [`phrase!`](crate::phrase!). `Display` translates it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Phrase(Content);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Content {
    Template(&'static str, Vec<Phrase>),
    Plural(u64, [&'static str; 2], Vec<Phrase>),
    Keyword(&'static str),
    Node(NodeId),
    Span(Span),
    Number(i128),
    Verbatim(Cow<'static, str>),
}

impl Phrase {
    /// Returns the phrase of a text that is marked with [`msg!`](crate::msg!).
    pub fn key(english: &'static str) -> Phrase {
        Phrase(Content::Template(english, Vec::new()))
    }

    /// Returns the phrase of a name in scripts, which is shown in words: `one-leader` as "one leader".
    pub fn keyword(name: &'static str) -> Phrase {
        Phrase(Content::Keyword(name))
    }

    /// Returns a text that is shown as it is.
    pub fn verbatim(text: impl Into<Cow<'static, str>>) -> Phrase {
        Phrase(Content::Verbatim(text.into()))
    }

    /// Returns whether two phrases differ at most in their numbers and their verbatim arguments.
    pub(crate) fn has_same_words(&self, other: &Phrase) -> bool {
        let is_value = |it: &Phrase| {
            matches!(it.0, Content::Number(_) | Content::Span(_) | Content::Verbatim(_))
        };
        let are_alike = |own: &[Phrase], others: &[Phrase]| {
            own.iter().zip(others).all(|(a, b)| is_value(a) && is_value(b) || a.has_same_words(b))
        };

        match (&self.0, &other.0) {
            (Content::Template(a, own), Content::Template(b, others)) => {
                a == b && are_alike(own, others)
            }
            (Content::Plural(_, a, own), Content::Plural(_, b, others)) => {
                a == b && are_alike(own, others)
            }
            _ => self == other,
        }
    }
}

impl Display for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fn values(arguments: &[Phrase]) -> Vec<&dyn Display> {
            arguments.iter().map(|it| it as &dyn Display).collect()
        }

        match &self.0 {
            Content::Template(key, arguments) => super::format(key, &values(arguments)).fmt(f),
            Content::Plural(count, [one, other], arguments) => {
                super::format_plural(*count, one, other, &values(arguments)).fmt(f)
            }
            Content::Keyword(name) => super::translate(&name.replace('-', " ")).fmt(f),
            Content::Node(node) => node.fmt(f),
            Content::Span(span) => span.fmt(f),
            Content::Number(number) => number.fmt(f),
            Content::Verbatim(text) => text.fmt(f),
        }
    }
}

/// The default phrase is empty.
impl Default for Phrase {
    fn default() -> Phrase {
        Phrase::verbatim("")
    }
}

/// A phrase is exported as its text.
impl Serialize for Phrase {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// Like [`tr!`](crate::tr!), but returns a [`Phrase`]. With a count in brackets, it is like [`trn!`](crate::trn!).
/// An argument is a node, a duration, an integer, another phrase, a string that is shown as it is, or a `Vec` of one of
/// these.
///
/// ```
/// let waiting = |count: u32| faultline_sim::phrase!([count] "a call waits", "{count} calls wait");
/// assert_ne!(waiting(2), waiting(3));
/// assert_eq!(waiting(2).to_string(), "2 calls wait");
/// ```
#[macro_export]
macro_rules! phrase {
    ($($input:tt)+) => {
        $crate::language::translated!(($crate::language::deferred) $($input)+)
    };
}

/// The functions to which `phrase!` expands. They mirror those of `tr!`.
#[doc(hidden)]
pub mod deferred {
    use super::{Content, NodeId, Phrase, Span};
    pub use crate::language::count;
    use crate::{MsgId, Ppm, Time};

    pub fn translate(key: &'static str) -> Phrase {
        Phrase::key(key)
    }

    pub fn format(key: &'static str, arguments: &[&dyn Argument]) -> Phrase {
        Phrase(Content::Template(key, phrases(arguments)))
    }

    pub fn format_plural(
        count: u64,
        one: &'static str,
        other: &'static str,
        arguments: &[&dyn Argument],
    ) -> Phrase {
        Phrase(Content::Plural(count, [one, other], phrases(arguments)))
    }

    fn phrases(arguments: &[&dyn Argument]) -> Vec<Phrase> {
        arguments.iter().map(|it| it.to_phrase()).collect()
    }

    /// A type whose values can be the arguments of a phrase.
    pub trait Argument {
        /// Returns the value as a phrase.
        fn to_phrase(&self) -> Phrase;
    }

    impl<T: Argument> Argument for &T {
        fn to_phrase(&self) -> Phrase {
            T::to_phrase(self)
        }
    }

    macro_rules! arguments {
        ($($($type:ty),+: |$it:ident| $phrase:expr;)*) => {$($(
            impl Argument for $type {
                fn to_phrase(&self) -> Phrase {
                    let $it = self;
                    $phrase
                }
            }
        )+)*};
    }

    arguments! {
        Phrase: |phrase| phrase.clone();
        NodeId: |node| Phrase(Content::Node(*node));
        Span: |span| Phrase(Content::Span(*span));
        u8, u16, u32, u64, usize, i32, i64: |number| Phrase(Content::Number(*number as i128));
        &str, String, char, MsgId, Ppm, Time, std::fmt::Arguments<'_>: |value| Phrase::verbatim(value.to_string());
    }

    impl<T: Argument> Argument for Vec<T> {
        fn to_phrase(&self) -> Phrase {
            let mut items = self.iter().map(Argument::to_phrase);
            let last = items.next_back().unwrap_or_default();
            match items.reduce(|items, item| phrase!("{items}, {item}")) {
                Some(first) => phrase!("{first} and {last}"),
                None => last,
            }
        }
    }
}
