//! User-written lessons, loaded from a URL or a file.

use std::cell::RefCell;

use faultline_course::lesson::submission::LessonRef;
use faultline_course::lesson::{self, Listed, Outline, outline};
use faultline_course::outage::translate_text;

use crate::route::{custom_lesson_hash, learn_hash};

thread_local! {
    /// The lessons opened so far. They are leaked to get the `'static` lifetime of built-in lessons.
    static CUSTOM_LESSONS: RefCell<Vec<(&'static Listed, &'static str)>> = const { RefCell::new(Vec::new()) };
}

/// Returns a catalogue entry for a lesson's text, or `None` if it names no known lab.
pub fn catalogue_entry(text: &str) -> Option<&'static Listed> {
    let Outline { title, minutes, labs, .. } = outline(text);
    let title = translate_text(&title);
    let known = CUSTOM_LESSONS.with_borrow(|written| {
        written.iter().find(|(it, own)| *own == text && it.title == title).copied()
    });

    if let Some((exercise, _)) = known {
        return Some(exercise);
    }

    let LessonRef { id, sum, .. } = LessonRef::new(None, text);
    let id = Box::leak(format!("{id}-{sum}").into_boxed_str());
    let title = Box::leak(title.into_boxed_str());
    let lab = labs.first()?;
    let exercise: &Listed = Box::leak(Box::new(Listed { id, lab, topic: lab, title, minutes }));
    let text = Box::leak(text.to_string().into_boxed_str());
    CUSTOM_LESSONS.with_borrow_mut(|written| written.push((exercise, text)));
    Some(exercise)
}

/// Returns whether a lesson is user-written.
pub fn is_custom(exercise: &Listed) -> bool {
    lesson::listed(exercise.id).is_none()
}

/// Returns the text of a user-written or built-in lesson.
pub fn lesson_text(exercise: &Listed) -> &'static str {
    let written = CUSTOM_LESSONS.with_borrow(|written| {
        written.iter().find(|(own, _)| std::ptr::eq(*own, exercise)).copied()
    });
    written.map(|(_, text)| text).or_else(|| lesson::text_of(exercise.id)).unwrap_or_default()
}

/// Returns the route of any lesson, whether built in or user-written.
pub fn lesson_route(exercise: &Listed) -> String {
    if is_custom(exercise) {
        custom_lesson_hash(lesson_text(exercise))
    } else {
        learn_hash(exercise.id)
    }
}
