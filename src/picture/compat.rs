//! Released items that Faultline no longer uses.

#[doc(hidden)]
pub use crate::fit::{
    fit_to_area_with_names as fit_graph_to_area, height_range as graph_height_range,
};

/// Does nothing.
#[deprecated(note = "translated text is always fitted")]
pub fn enable_text_fitting() {}
