//! The `params!` and `choices!` macros, which declare a lab's parameters and the configuration that its nodes read.

use crate::{Setup, check_live_param};
use faultline_sim::{Ppm, Span};

/// Declares a lab's parameters. It generates `struct Config`, which every node can read, and `static PARAMS` for the
/// [`Lab`](crate::Lab), in the same order.
///
/// ```text
/// params! {
///     /// The configuration shared by all nodes.
///     pub struct Config {
///         /// How often the leader sends a heartbeat.
///         heartbeat: Span = Param::of("heartbeat_ms", "Heartbeat every", "ms", (10, 10_000), 100).live();
///     }
/// }
/// ```
///
/// A field's doc comment becomes the parameter's [help text](crate::Param::meaning) on the page, unless the parameter
/// already has a help text. A field can have any type that implements [`ParamValue`], and can be built from several
/// comma-separated parameters. A field without a parameter starts with its type's default, and the lab maintains it.
///
/// `Config::new` reads the setup, and `Config::set` changes a live parameter. `config.has(Flaw::AdoptsLower)` tests
/// whether the run's variant has that flaw. `Flaw` is declared by [`variants!`](crate::variants!).
#[macro_export]
macro_rules! params {
    (
        $(#[$about:meta])*
        pub struct $Config:ident {$(
            $(#[doc = $meaning:literal])*
            $field:ident: $type:ty $(= $($param:expr),+)?;
        )+}
    ) => {
        $(#[$about])*
        #[derive(Clone, Debug)]
        pub struct $Config {
            /// The setup, kept so that the fields can be recomputed when a parameter changes.
            setup: $crate::Setup,
            /// The bug that the run's variant deliberately introduces, if any.
            pub flaw: Option<Flaw>,
            $($(#[doc = $meaning])* pub $field: $type,)+
        }

        /// The lab's parameters, in the order in which the page shows them.
        pub static PARAMS: &[$crate::Param] = {
            /// Holds the doc comment of each field as a constant.
            struct Meaning;
            #[allow(non_upper_case_globals, dead_code)]
            impl Meaning {
                $(const $field: &'static str = concat!($($meaning),*);)+
            }
            &[$($($($param.meaning(Meaning::$field),)+)?)+]
        };

        impl $Config {
            /// Reads the configuration from a setup.
            pub fn new(setup: &$crate::Setup) -> $Config {
                $Config {
                    $($field: $crate::value!(setup $($(, $param)+)?),)+
                    flaw: Flaw::of(setup.variant()),
                    setup: setup.clone(),
                }
            }

            /// Changes a live parameter. The error explains why the change is not allowed.
            pub fn set(&mut self, name: &str, value: u64) -> Result<(), String> {
                $crate::config::set_live(&mut self.setup, name, value)?;
                $($(self.$field =
                    $crate::value!(&self.setup $(, $param)+);)?)+
                Ok(())
            }
        }

        #[allow(dead_code)]
        impl $Config {
            /// Returns whether the run's variant has this flaw.
            pub fn has(&self, flaw: Flaw) -> bool {
                self.flaw == Some(flaw)
            }

            /// Returns whether the run uses the `as-printed` variant, which follows the code printed in the course
            /// material, including its bugs.
            pub fn is_printed(&self) -> bool {
                self.setup.variant().kind == $crate::VariantKind::AsPrinted
            }
        }
    };
}

/// Reads one field of the configuration from a setup.
#[doc(hidden)]
#[macro_export]
macro_rules! value {
    ($setup:expr) => {
        Default::default()
    };
    ($setup:expr, $($param:expr),+) => {
        $crate::config::ParamValue::chosen($setup, &[$(const { $param.name }),+])
    };
}

/// Declares the choices of a parameter. It generates an enum, and a `WORDS` constant that lists the enum's script
/// keywords for [`Param::choice`](crate::Param::choice) and [`Param::words`](crate::Param::words). The variant
/// `OneForAll` is written `one-for-all` in scripts.
#[macro_export]
macro_rules! choices {
    (
        $(#[$about:meta])*
        pub enum $Choice:ident {$($(#[$means:meta])* $word:ident,)+}
    ) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $Choice {$($(#[$means])* $word,)+}

        impl $Choice {
            /// The script keyword of each choice, in order.
            pub const WORDS: &'static [&'static str] =
                &[$($crate::script_word!($word)),+];
        }

        impl $crate::config::ParamValue for $Choice {
            fn chosen(setup: &$crate::Setup, params: &[&str]) -> $Choice {
                [$($Choice::$word),+][setup.param(params[0]) as usize]
            }
        }
    };
}

/// A type that a field of a lab's configuration can have.
pub trait ParamValue {
    /// Reads the value from a setup. `params` are the names of the parameters that the field was declared with.
    fn chosen(setup: &Setup, params: &[&str]) -> Self;
}

/// Implements `ParamValue` for numeric types. The field's type must be large enough for the parameter's range.
macro_rules! numbers {
    ($($number:ty)+) => {$(
        impl ParamValue for $number {
            fn chosen(setup: &Setup, params: &[&str]) -> $number {
                setup.param(params[0]) as $number
            }
        }
    )+};
}
numbers! { u8 u32 u64 usize f64 }

/// Reads a switch: true if it is on.
impl ParamValue for bool {
    fn chosen(setup: &Setup, params: &[&str]) -> bool {
        setup.param(params[0]) == 1
    }
}

/// Reads a duration: in seconds if the parameter's unit is `s`, and otherwise in milliseconds.
impl ParamValue for Span {
    fn chosen(setup: &Setup, params: &[&str]) -> Span {
        let value = setup.param(params[0]);
        match setup.lab().param(params[0]).map(|param| param.unit) {
            Some("s") => Span::from_secs(value),
            _ => Span::from_ms(value),
        }
    }
}

/// Reads a percentage.
impl ParamValue for Ppm {
    fn chosen(setup: &Setup, params: &[&str]) -> Ppm {
        Ppm::percent(setup.param(params[0]) as u32)
    }
}

/// Changes a live parameter of a setup. The error explains why the change is not allowed.
pub fn set_live(setup: &mut Setup, name: &str, value: u64) -> Result<(), String> {
    check_live_param(setup.lab().id, setup.lab().params, name, value)?;
    setup.set_param(name, value)
}
