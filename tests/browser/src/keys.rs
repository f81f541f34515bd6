//! Converts key names to WebDriver actions: `a`, `Enter`, `Shift+Tab`, `Control+Shift+ArrowLeft`.
//!
//! `Mod` is the modifier of the system's editing shortcuts: Command on macOS, and Control elsewhere.

use fantoccini::actions::{InputSource, KeyAction, KeyActions};
use fantoccini::key::Key;

/// Returns the events of one chord: the keys are pressed in order and released in reverse order.
pub fn chord_actions(chord: &str) -> KeyActions {
    // A lone "+" is the plus key. In any other chord, "+" separates the keys.
    let keys: Vec<char> = match chord {
        "+" => vec!['+'],
        _ => chord.split('+').map(key_code).collect(),
    };
    let down = keys.iter().map(|&value| KeyAction::Down { value });
    let up = keys.iter().rev().map(|&value| KeyAction::Up { value });
    down.chain(up).fold(KeyActions::new("keyboard".into()), |actions, action| actions.then(action))
}

/// Returns the key events that type a text.
pub fn typing_actions(text: &str) -> KeyActions {
    text.chars()
        .flat_map(|value| [KeyAction::Down { value }, KeyAction::Up { value }])
        .fold(KeyActions::new("keyboard".into()), |actions, action| actions.then(action))
}

/// Returns the WebDriver code of a key, given its `KeyboardEvent.key` name.
fn key_code(name: &str) -> char {
    let key = match name {
        "Shift" => Key::Shift,
        "Mod" if cfg!(target_os = "macos") => Key::Meta,
        "Mod" | "Control" => Key::Control,
        "Alt" => Key::Alt,
        "Meta" => Key::Meta,
        "Enter" => Key::Enter,
        "Tab" => Key::Tab,
        "Escape" => Key::Escape,
        "Backspace" => Key::Backspace,
        "Delete" => Key::Delete,
        "Home" => Key::Home,
        "End" => Key::End,
        "PageUp" => Key::PageUp,
        "PageDown" => Key::PageDown,
        "ArrowLeft" => Key::Left,
        "ArrowRight" => Key::Right,
        "ArrowUp" => Key::Up,
        "ArrowDown" => Key::Down,
        "F1" => Key::F1,
        "F6" => Key::F6,
        "Space" => return ' ',
        _ => {
            let mut chars = name.chars();
            return match (chars.next(), chars.next()) {
                (Some(one), None) => one,
                _ => panic!("no key is called \"{name}\""),
            };
        }
    };
    key.into()
}
