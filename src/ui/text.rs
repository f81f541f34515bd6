//! Words and text comparison that several views share.

use faultline_sim::language::translate;
use faultline_sim::msg;
use yew::Html;

/// Returns whether two texts are equal, ignoring white space at the end of each line and at the end of the text.
pub fn is_same_text(one: &str, other: &str) -> bool {
    one.trim_end().lines().map(str::trim_end).eq(other.trim_end().lines().map(str::trim_end))
}

/// Translates `template`, and replaces each `{name}` in it with the part of that name.
pub fn with_markup(template: &str, parts: &[(&str, Html)]) -> Html {
    let mut pieces = Vec::new();
    for (index, piece) in translate(template).split(['{', '}']).enumerate() {
        match parts.iter().find(|(name, _)| index % 2 == 1 && *name == piece) {
            Some((_, part)) => pieces.push(part.clone()),
            None if piece.is_empty() => {}
            None => pieces.push(Html::from(piece.to_owned())),
        }
    }
    pieces.into_iter().collect()
}

/// Returns the `lang` attribute for showing `translate(english)`: English if there is no translation.
pub fn language_of(english: &str) -> Option<&'static str> {
    (translate(english) == english).then_some("en")
}

/// The tip at a waiting message on the stage.
pub const DELIVERY_TIP: &str = msg!("Click to deliver");
