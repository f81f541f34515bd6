//! The page's labs: all are listed in the catalogue, and each is downloaded when it is opened.

use std::sync::OnceLock;

use faultline_course::lesson::outline;
use faultline_kit::{Lab, catalogue};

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

/// Returns the labs that a lesson's text names, in order of appearance.
pub fn of_lesson(text: &str) -> Vec<&'static LabChunk> {
    outline(text).labs.into_iter().filter_map(find).collect()
}

/// Returns all labs, to be downloaded together.
pub fn all_chunks() -> impl Iterator<Item = &'static dyn AnyChunk> {
    chunks().iter().map(|chunk| chunk as &dyn AnyChunk)
}

/// Returns the labs that have been downloaded.
pub fn loaded_labs() -> Vec<&'static Lab> {
    chunks().iter().filter(|chunk| chunk.is_loaded()).map(Chunk::get).collect()
}
