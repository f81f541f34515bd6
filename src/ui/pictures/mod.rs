//! Pictures that only some labs begin with: a stage of their own, and charts. They are fetched with those labs.

mod charts;
mod mechanisms;
mod panels;
mod stage;

use yew::prelude::Html;

use faultline::draw::stage::{Picture, next_picture, picture};
use faultline::sim::{Panel, Scene};

use super::chunk::{Part, chunk, later};
use super::piece::piece;

pub use panels::table;
pub use stage::PartsStage;

chunk! {
    pub PICTURES: Pictures = Pictures {
        lay_out: picture,
        lay_out_next: next_picture,
        stage: piece,
        panels: panels::all,
    }, in pictures
}

#[derive(Clone, Copy)]
pub struct Pictures {
    /// See [`picture`].
    pub lay_out: fn(&Scene, f64, f64) -> Picture,
    /// See [`next_picture`].
    pub lay_out_next: fn(&Scene, &Picture, f64, f64) -> Picture,
    pub stage: fn(PartsStage) -> Html,
    panels: fn(&[Panel]) -> Html,
}

/// All panels of a node or of a lab, as soon as they can be drawn.
pub fn node_panels(panels: &[Panel]) -> Html {
    if PICTURES.is_here() {
        return (PICTURES.get().panels)(panels);
    }
    if panels.is_empty() {
        return Html::default();
    }
    let panels = panels.to_vec();
    later(vec![&PICTURES], move || (PICTURES.get().panels)(&panels))
}
