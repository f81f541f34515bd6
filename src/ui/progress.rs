//! How far somebody has come in the course, as this browser remembers it: for each lesson and challenge the step at
//! which they left, and whether they have ever been at its end.

use faultline_play::course::{Place, Progress, tasks};

use super::browser;
use super::settings::{DONE, lesson_place};

/// Somebody is at the end of this lesson or challenge. That stays so when they begin it again.
pub fn done(id: &str) {
    browser::keep(&done_name(id), DONE);
}

pub fn kept() -> Progress {
    let place = |id: &str| {
        let left = browser::kept(&lesson_place(id));
        let is_done = left.as_deref() == Some(DONE) || browser::kept(&done_name(id)).is_some();
        let step = left.and_then(|left| left.parse().ok()).unwrap_or_default();
        (is_done || step > 0).then_some(Place { is_done, step })
    };
    Progress(tasks().filter_map(|task| Some((task.id, place(task.id)?))).collect())
}

/// Takes in what was done on another computer, and gives all there is now.
pub fn add(other: &Progress) -> Progress {
    let mut progress = kept();
    progress.add(other);
    for (id, place) in &progress.0 {
        if place.is_done {
            done(id);
        }
        if place.step > 0 {
            browser::keep(&lesson_place(id), &place.step.to_string());
        }
    }
    progress
}

fn done_name(id: &str) -> String {
    format!("done-{id}")
}
