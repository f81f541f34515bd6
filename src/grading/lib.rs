//! Grades the [submissions](faultline_course::lesson::submission) of a class.
//!
//! [`Grading`] takes the files that a teacher has received, finds the submissions in them, and replays each to produce
//! a [`Row`]. [`gradebook()`] matches the rows with a [`ClassList`], and writes a file for a learning platform.

mod attribution;
mod class_list;
mod copies;
mod gradebook;
mod grader;
mod intake;
mod names;
mod tables;

pub use class_list::{ClassList, ClassListError};
pub use gradebook::{AttemptPolicy, Gradebook, GradebookError, GradebookOptions, gradebook};
pub use grader::{Grading, GradingOutput, GradingTask};
pub use intake::{FILE_MAX, FILE_TOO_LARGE, find, is_hidden_path, read_lesson_file};
pub use tables::time_of_row;
pub use tables::{QuestionRow, Row, count_ungraded, csv, questions, questions_csv};
