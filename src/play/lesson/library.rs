//! Looks up the lessons and challenges that ship with the labs.

use faultline_kit::catalogue::{self, Listed};

/// Returns the text of a lesson or a challenge. In the page, its lab must have been loaded.
pub fn text_of(id: &str) -> Option<&'static str> {
    let lab = catalogue::find(listed(id)?.lab)?;
    let exercise = lab.lessons.iter().chain(lab.challenges).find(|exercise| exercise.id == id)?;
    Some(exercise.text)
}

/// Returns the texts that a lesson or a challenge had in earlier releases.
pub fn earlier_texts(id: &str) -> impl Iterator<Item = &'static str> {
    let lab = listed(id).and_then(|listed| catalogue::find(listed.lab));
    let earlier = lab.into_iter().flat_map(|lab| lab.earlier);
    earlier.filter(move |(of, _)| *of == id).map(|(_, text)| *text)
}

/// Returns the catalogue entry of the lesson or challenge with this id.
pub fn listed(id: &str) -> Option<&'static Listed> {
    catalogue::lessons().iter().chain(catalogue::challenges()).find(|listed| listed.id == id)
}
