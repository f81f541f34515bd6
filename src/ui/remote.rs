//! The keys of a presenter's remote, which sends Page Down and Page Up, or Right and Left.

use web_sys::KeyboardEvent;

use crate::browser;
use crate::route::is_framed;
use crate::settings::Theme;

/// Selector of the pictures and controls that use the arrow keys themselves. `assets/frame/keys.js` has the same list.
const ARROW_USERS: &str = ".stage, [data-plot], [data-chip], input:not(.hands *), textarea, select, .cm-content, .menu, \
    [role=tab], [role=slider], [role=separator]";

/// Returns whether a speaker is presenting, which the projector theme implies.
pub fn is_presenting() -> bool {
    browser::root_attribute("data-theme").as_deref() == Some(Theme::Projector.id())
}

/// Returns the name of a key. In a talk and in a frame, Right and Left count as Page Down and Page Up.
pub fn key_name(event: &KeyboardEvent) -> String {
    if is_presenting() || is_framed() { page_key_name(event) } else { event.key() }
}

/// Returns the name of a key, with Page Down for Right and Page Up for Left, unless the focused element needs those.
pub fn page_key_name(event: &KeyboardEvent) -> String {
    let key = event.key();
    let page_key = match key.as_str() {
        "ArrowRight" => "PageDown",
        "ArrowLeft" => "PageUp",
        _ => return key,
    };

    let has_modifier = event.shift_key() || event.alt_key() || event.ctrl_key() || event.meta_key();
    if has_modifier || browser::focus_is_in(ARROW_USERS) { key } else { page_key.into() }
}
