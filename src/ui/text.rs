//! Text comparison shared by the design editor and the program editor.

/// Returns whether two texts are equal, ignoring white space at the end of each line and at the end of the text.
pub fn is_same_text(one: &str, other: &str) -> bool {
    one.trim_end().lines().map(str::trim_end).eq(other.trim_end().lines().map(str::trim_end))
}
