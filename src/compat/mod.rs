//! The library's public API, name by name.
//!
//! The workspace's crates also export what only the page and the command line need. A name becomes a promise to users
//! when it is listed here, so add one only if it is meant for them, and never remove one that was released.

/// Re-exports names of the module whose path is in brackets. It accepts ordinary items, and:
///
/// * `items A B;` re-exports these items. None may be a module, or all of its future items would be public too.
/// * `aliases New as Old;` keeps the released names of renamed items, hidden from the documentation.
/// * `module name { … }` does the same for a submodule.
macro_rules! export {
    ([$($path:ident)+]) => {};
    ([$($path:ident)+] items $($name:ident)+; $($rest:tt)*) => {
        pub use $($path)::+::{$($name),+};
        export! { [$($path)+] $($rest)* }
    };
    ([$($path:ident)+] aliases $($name:ident as $old:ident),+; $($rest:tt)*) => {
        #[doc(hidden)]
        pub use $($path)::+::{$($name as $old),+};
        export! { [$($path)+] $($rest)* }
    };
    ([$($path:ident)+] #[$doc:meta] module $name:ident { $($body:tt)* } $($rest:tt)*) => {
        #[$doc]
        #[doc = concat!("\n\nSee [`mod@", $(stringify!($path), "::",)+ stringify!($name), "`].")]
        pub mod $name {
            export! { [$($path)+ $name] $($body)* }
        }
        export! { [$($path)+] $($rest)* }
    };
    ($path:tt $item:item $($rest:tt)*) => {
        $item
        export! { $path $($rest)* }
    };
}

mod chart;
pub mod draw;
pub mod kit;
pub mod play;
pub mod sim;
mod text_area;

/// An alias of the labs' modules, as in version 0.1.
pub mod brief {
    macro_rules! labs {
        ($($lab:ident)*) => { pub use crate::labs::{$($lab),*}; };
    }
    crate::every_lab!(labs);
}
