//! The page's labs: all are listed in the catalogue, and each is downloaded when it is opened.

use std::sync::OnceLock;

use faultline_draw::stage::{
    HAS_ALL_PARTS, Picture, drawing_height_range, fit_drawing_to_area, fit_graph_to_area,
    fit_to_area_with_names, graph_height_range, height_range,
};
use faultline_kit::{Lab, catalogue};
use faultline_sim::Scene;

use super::chunk::{AnyChunk, Chunk};

/// A lab that is downloaded on demand.
pub type LabChunk = Chunk<&'static Lab>;

static CHUNKS: OnceLock<&'static [LabChunk]> = OnceLock::new();

/// Sets the page's labs, in the order of the catalogue.
pub(crate) fn register(chunks: &'static [LabChunk]) {
    CHUNKS.get_or_init(|| chunks);
}

fn chunks() -> &'static [LabChunk] {
    CHUNKS.get().copied().unwrap_or_default()
}

/// Returns the lab at this index of the catalogue.
pub fn by_index(index: usize) -> &'static LabChunk {
    &chunks()[index]
}

/// Returns the lab with this id.
pub fn find(id: &str) -> Option<&'static LabChunk> {
    catalogue::listing().iter().position(|lab| lab.id == id).map(by_index)
}

/// Returns all labs, to be downloaded together.
pub fn all_chunks() -> impl Iterator<Item = &'static dyn AnyChunk> {
    chunks().iter().map(|chunk| chunk as &dyn AnyChunk)
}

/// Returns the labs that have been downloaded.
pub fn loaded_labs() -> Vec<&'static Lab> {
    chunks().iter().filter(|chunk| chunk.is_loaded()).map(Chunk::get).collect()
}

/// Lays out a scene's picture, given the previous picture and the available size.
type LayoutFn = fn(&Lab, &Scene, Option<&Picture>, (f64, f64)) -> Picture;

/// Returns the least and the ideal height of a scene's picture at a width.
type HeightFn = fn(&Lab, &Scene, f64) -> (f64, f64);

static DRAWINGS: OnceLock<(LayoutFn, HeightFn)> = OnceLock::new();
static PARTS: OnceLock<(LayoutFn, HeightFn)> = OnceLock::new();
static GRAPHS: OnceLock<(LayoutFn, HeightFn)> = OnceLock::new();

/// Enables the code that lays out pictures, and returns `lab` unchanged. Only the chunks of labs with their own pictures
/// call this. The code is therefore downloaded with those labs, and not with a lab that is [always drawn as a
/// ring](Lab::ring_only).
pub fn enable_picture_layout(lab: &'static Lab) -> &'static Lab {
    DRAWINGS.get_or_init(|| (fit_drawing_to_area, drawing_height_range));
    if HAS_ALL_PARTS {
        PARTS.get_or_init(|| (fit_to_area_with_names, height_range));
    }
    lab
}

/// Like [`enable_picture_layout`], for *Build your own*, whose picture is a single graph.
pub fn enable_graph_layout(lab: &'static Lab) -> &'static Lab {
    GRAPHS.get_or_init(|| (fit_graph_to_area, graph_height_range));
    lab
}

/// Returns the functions that lay out and measure a scene's picture, or `None` if its nodes are drawn in a ring.
pub(crate) fn layout_of(scene: &Scene) -> Option<(LayoutFn, HeightFn)> {
    match faultline_picture::subject_of(scene) {
        Some(_) => DRAWINGS.get().copied(),
        None => PARTS.get().or(GRAPHS.get()).copied().filter(|_| !scene.stage.parts.is_empty()),
    }
}
