//! The labs as the page has them: all are listed, and each is fetched when it is opened.

use faultline::labs::{LISTING, Lab};

use super::chunk::{Chunk, Fetching, Part, fetch};
use super::pictures::PICTURES;

macro_rules! chunks {
    ($($lab:ident)*) => {
        /// In the order of [`LISTING`].
        static CHUNKS: [Chunk<&'static Lab>; LISTING.len()] = [$(Chunk::new(|| {
            let fetch: fn() -> Fetching<Option<&'static Lab>> = fetch!(&'static Lab = &faultline::labs::$lab::LAB, in $lab);
            with_pictures(fetch())
        })),*];
    };
}

/// A lab is here when what draws its stage is, too. `chunks.js` asks for both at once.
fn with_pictures(lab: Fetching<Option<&'static Lab>>) -> Fetching<Option<&'static Lab>> {
    Box::pin(async {
        let lab = lab.await?;
        (lab.ring_only || PICTURES.fetch().await).then_some(lab)
    })
}

faultline::every_lab!(chunks);

/// The lab at a place in the list.
pub fn at(place: usize) -> &'static Chunk<&'static Lab> {
    &CHUNKS[place]
}

/// The lab with this id.
pub fn find(id: &str) -> Option<&'static Chunk<&'static Lab>> {
    let place = LISTING.iter().position(|lab| lab.id == id)?;
    Some(&CHUNKS[place])
}

/// All labs, to be fetched together.
pub fn parts() -> impl Iterator<Item = &'static dyn Part> {
    CHUNKS.iter().map(|chunk| chunk as &dyn Part)
}

/// All labs that have been fetched.
pub fn all() -> Vec<&'static Lab> {
    CHUNKS.iter().filter(|chunk| chunk.is_here()).map(Chunk::get).collect()
}
