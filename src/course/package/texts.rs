//! The texts of a package's launch pages, in the language in which the package is made.

use faultline_play::share::link::encode;
use faultline_sim::language::markup::escape_html;
use faultline_sim::language::{self, translate};
use faultline_sim::{msg, tr};

/// The texts that `lms.js` and `lesson.js` pass to their `tr`.
const SCRIPT_TEXTS: &[&str] = &[
    msg!("○ To do:"),
    msg!("✓ Met:"),
    msg!("✗ Missed:"),
    msg!("Completed."),
    msg!("Passed."),
    msg!("Not every goal is met. Step back and try again. If you leave now, this is your result."),
    msg!("Not every goal is met. Step back and try again."),
    msg!("Your result is not recorded."),
    msg!(
        "Your course can't be reached. Keep this page open: your result will be sent again within a minute."
    ),
    msg!("The run of your last visit can't be opened, so this one starts at the beginning."),
    msg!("This visit can't be recorded. Open the exercise from your course again."),
    msg!("This page was opened outside a course, so nothing is recorded."),
    msg!("Review: your result won't change. To try again, start a new attempt in your course."),
    msg!("Your course can't be reached. Keep this page open: it tries again in a minute."),
    msg!("Not passed yet: restore the service and name the cause."),
    msg!("Not passed yet: that takes {points}."),
    msg!("{points} of {total} points."),
    msg!("This visit can't be recorded. Open the lesson from your course again."),
    msg!("Review: your result won't change. To try again, start a new attempt."),
    msg!(
        "Your course has no room for this run. Your result counts, but your next visit resumes from an earlier point."
    ),
    msg!(
        "Your course has no room for your latest work. Your points count, but to keep the work, choose Menu, then Submit."
    ),
    msg!(
        "Your course has no more room for the answers of these passed tasks, but keeps their points: {tasks}"
    ),
    msg!("All tasks: {percent} %."),
];

/// Returns the template fields that depend on the language.
pub(super) fn fields() -> Vec<(&'static str, String)> {
    let translated = SCRIPT_TEXTS.iter().filter(|english| translate(english) != **english);
    let pairs: Vec<String> = translated
        .map(|english| format!("{}={}", encode(english), encode(translate(english))))
        .collect();
    vec![
        ("{lang}", escape_html(language::current().map_or("en", |it| &it.language))),
        ("{texts}", escape_html(&pairs.join("&").replace('+', "%2B"))),
        ("{back}", escape_html(tr!("Back to the course"))),
        ("{again}", escape_html(tr!("Start over"))),
        ("{next}", escape_html(tr!("Next task"))),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn exactly_the_texts_of_the_scripts_are_listed() {
        let scripts = concat!(include_str!("lms.js"), include_str!("lesson.js"));
        let used = scripts.split("tr(\"").skip(1).filter_map(|rest| rest.split('"').next());
        assert_eq!(
            used.into_iter().collect::<BTreeSet<_>>(),
            SCRIPT_TEXTS.iter().copied().collect::<BTreeSet<_>>()
        );
    }
}
