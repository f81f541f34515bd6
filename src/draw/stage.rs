//! A lab's picture: the data of [`faultline_sim::stage`], and its layout by [`faultline_picture`].

pub use faultline_picture::{
    Anchor, Box, Glyph, Mark, MarkShape, Outline, Paint, Picture, PictureScale, Target, ZOOM_MIN,
    fit_to_area, fit_to_area_with_names, height_range, next_picture, picture, picture_with_names,
    svg, text_metrics,
};
pub use faultline_sim::stage::*;
