//! The teacher's notes of each lab: `notes.md` in its folder, a text of four chapters with lists.

/// The chapters that each lab has, in this order.
pub const HEADINGS: [&str; 4] = [
    "Afterwards, students can",
    "Show it in five minutes",
    "What students get wrong",
    "What the model leaves out",
];

/// A heading and the list below it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chapter {
    pub heading: &'static str,
    /// Whether the items are steps, one after the other.
    pub is_numbered: bool,
    pub items: Vec<&'static str>,
}

/// Returns the notes of the lab with this id. In the page, the lab must have been loaded.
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
