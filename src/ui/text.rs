//! Text comparison shared by the design editor and the program editor.

/// Returns whether two texts differ only in white space at the ends of lines and of the text.
pub fn is_same_text(one: &str, other: &str) -> bool {
    one.trim_end().lines().map(str::trim_end).eq(other.trim_end().lines().map(str::trim_end))
}
