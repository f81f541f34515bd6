//! Compiles only while every public name of a release exists, no struct with only public fields has gained a field, and
//! no exhaustive enum has gained a variant.
#![allow(warnings, clippy::all)]

#[rustfmt::skip]
#[path = "../../released/523e26e/names.rs"]
mod release_523e26e;

mod release_f98ab79d {
    include!("../../released/f98ab79d/names.rs");
}

/// The root crate of that release re-exported four crates whole.
mod root_of_f98ab79d {
    use faultline::{
        draw as faultline_draw, labs::kit as faultline_kit, play as faultline_play,
        sim as faultline_sim,
    };
    include!("../../released/f98ab79d/names.rs");
}

mod release_2a7ccc9b {
    include!("../../released/2a7ccc9b/names.rs");
}

mod release_5994bf03 {
    include!("../../released/5994bf03/names.rs");
}
