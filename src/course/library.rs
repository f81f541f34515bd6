//! Looks up the lessons and challenges that ship with the labs.

use faultline_kit::catalogue::{self, Listed};

/// Returns the text of a lesson or a challenge. In the browser, the lesson's lab must already have been loaded.
pub fn text_of(id: &str) -> Option<&'static str> {
    let lab = catalogue::find(listed(id)?.lab)?;
    let exercises = lab.lessons.iter().chain(lab.challenges).map(|it| (it.id, it.text));
    let outages = lab.outages.entries.iter().zip(lab.outages.texts);
    let mut texts = exercises.chain(outages.map(|(entry, text)| (entry.exercise.id, *text)));
    texts.find(|(own, _)| *own == id).map(|(_, text)| text)
}

/// Returns the texts that a lesson or a challenge had in earlier releases.
pub fn earlier_texts(id: &str) -> impl Iterator<Item = &'static str> {
    let lab = listed(id).and_then(|listed| catalogue::find(listed.lab));
    let earlier = lab.into_iter().flat_map(|lab| lab.earlier);
    earlier.filter(move |(of, _)| *of == id).map(|(_, text)| *text)
}

/// Returns the catalogue entry of the lesson or challenge with this id.
pub fn listed(id: &str) -> Option<&'static Listed> {
    let outages = catalogue::outages().into_iter().map(|outage| &outage.exercise);
    catalogue::lessons().iter().chain(catalogue::challenges()).chain(outages).find(|it| it.id == id)
}
