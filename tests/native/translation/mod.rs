//! Runs, lessons and pictures in other languages.

mod language_change;
mod translated_lessons;
mod translated_pictures;
mod translated_runs;
