//! Tests with programs that learners could write.

mod assignments;
mod feedback;
mod grading;
mod judges;
mod picture;
mod python;

/// Returns the title and the text of each case in a file. A case starts with a line `== TITLE`.
fn parse_cases(file: &str) -> impl Iterator<Item = (&str, &str)> {
    file.split("\n== ").skip(1).map(|case| case.split_once('\n').unwrap())
}
