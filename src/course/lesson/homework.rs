//! Turns a lesson into homework by removing its solutions.

use faultline_play::script::clean;

use super::submission::LessonRef;
use super::{Lesson, Prompt};
use crate::bullet::strip_bullet;
use crate::practice::PracticeLine;

/// Returns the text of a lesson without its solutions, failing attempts and evidence.
///
/// An added line `homework SUM` identifies the full text by its checksum, so that submissions are graded against the
/// full text. A round of *Be the node* instead takes its number from the learner's name.
pub fn without_solutions(text: &str) -> String {
    if let Ok(mut request) = PracticeLine::read(text) {
        request.number = None;
        return request.to_string();
    }

    let mut lines = Vec::new();
    let mut is_cutting = false;
    let mut has_title = false;
    for line in clean::lines(text) {
        let words = line.words();
        let first =
            strip_bullet(&words).first().map(|it| it.text.trim_end_matches(':').to_lowercase());

        // A program line (`| …`) is removed or kept together with the keyword line that introduces the program.
        if line.program_line().is_none() && first.is_some() {
            is_cutting = matches!(
                first.as_deref(),
                Some("solution" | "attempt" | "homework" | "shows" | "never")
            );
        }

        // Drop comment and blank lines too, because a comment may reveal a solution.
        if is_cutting || line.program_line().is_none() && first.is_none() {
            continue;
        }

        lines.push(line.original().to_string());
        if !std::mem::replace(&mut has_title, true) {
            lines.push(format!("homework {}", LessonRef::new(None, text).sum));
        }
    }
    lines.join("\n") + "\n"
}

impl Lesson {
    /// Returns the lesson with its solutions removed.
    pub fn without_solutions(mut self) -> Lesson {
        self.outage.iter_mut().for_each(|outage| outage.solutions.clear());
        for card in &mut self.cards {
            if let Prompt::Try(task) = &mut card.prompt {
                task.solution.clear();
                task.assignment.iter_mut().for_each(|it| it.solution = None);
            }
        }
        self
    }
}
