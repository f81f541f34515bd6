//! Names that were public in an earlier release, but that the workspace's crates no longer have. Programs written
//! against a release rely on them.
//!
//! Each public module here re-exports a module of a workspace crate, and adds the old names of that module's items as
//! hidden aliases.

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
