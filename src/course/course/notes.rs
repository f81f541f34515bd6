//! Parser for a lab's teacher's notes, `notes.md`, which consist of four headings with a list under each.

/// The headings that every lab's notes have, in order.
pub const HEADINGS: [&str; 4] = [
    "Afterwards, students can",
    "Show it in five minutes",
    "What students get wrong",
    "What the model leaves out",
];

/// A heading and the list below it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chapter {
    /// The heading's text, without the leading `##`.
    pub heading: &'static str,
    /// Whether the list is numbered, because its items are sequential steps.
    pub is_numbered: bool,
    /// The list items, without their bullets or numbers.
    pub items: Vec<&'static str>,
}

/// Returns the teacher's notes of the lab with this id. In the browser, the lab's code must already have been loaded.
pub fn notes_of(lab: &str) -> Option<Vec<Chapter>> {
    let mut chapters: Vec<Chapter> = Vec::new();
    for line in faultline_kit::catalogue::find(lab)?.notes.lines() {
        if let Some(heading) = line.strip_prefix("## ") {
            chapters.push(Chapter { heading, is_numbered: false, items: Vec::new() });
        } else if let (Some(chapter), Some((mark, item))) =
            (chapters.last_mut(), line.split_once(' '))
        {
            chapter.is_numbered |= mark != "-";
            chapter.items.push(item);
        }
    }
    Some(chapters)
}
