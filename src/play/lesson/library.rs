//! Looks up the lessons and challenges that ship with the labs.

use faultline_kit::catalogue::{self, Listed};

/// Returns the text of a lesson or a challenge. In the page, its lab must have been loaded.
pub fn text_of(id: &str) -> Option<&'static str> {
    let lab = catalogue::find(listed(id)?.lab)?;
    let exercise = lab.lessons.iter().chain(lab.challenges).find(|exercise| exercise.id == id)?;
    Some(exercise.text)
}

/// Returns the catalogue entry of the lesson or challenge with this id.
pub fn listed(id: &str) -> Option<&'static Listed> {
    catalogue::lessons().iter().chain(catalogue::challenges()).find(|listed| listed.id == id)
}
