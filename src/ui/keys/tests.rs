//! Checks that the key handler does what the help dialog says.

use super::{BINDINGS, Binding, Chord, Command, FocusRegion, KeyPress, Scope, command_for_key};

/// Returns a focus region in which a scope's shortcuts are active.
fn region_for(scope: Scope) -> FocusRegion {
    match scope {
        Scope::Lab | Scope::Talk => FocusRegion::Elsewhere,
        Scope::StageOrDiagram | Scope::Stage => FocusRegion::Stage,
        Scope::Diagram => FocusRegion::Diagram,
        Scope::Timeline => FocusRegion::Timeline,
    }
}

fn key_press(chord: &Chord, region: FocusRegion) -> KeyPress<'_> {
    let code = chord.key.starts_with(char::is_uppercase);
    KeyPress {
        key: if code { "" } else { chord.key },
        code: if code { chord.key } else { "" },
        shift: chord.shift,
        control: chord.control,
        alt: chord.alt,
        region,
        is_typing: false,
        character_keys_enabled: true,
    }
}

fn all_chords() -> impl Iterator<Item = (&'static Binding, &'static Chord)> {
    BINDINGS.iter().flat_map(|binding| binding.keys.iter().map(move |chord| (binding, chord)))
}

#[test]
fn every_key_binding_triggers_the_declared_command() {
    for (binding, chord) in all_chords() {
        let does = command_for_key(&key_press(chord, region_for(binding.scope)));
        assert_eq!(does, Some(chord.command), "{} ({})", binding.label, binding.description);
    }
}

#[test]
fn shortcut_help_labels_match_the_bound_keys() {
    for binding in BINDINGS {
        let shown = binding.label.to_ascii_lowercase();
        for chord in binding.keys {
            let key = chord.key.to_ascii_lowercase();
            let name = match key.as_str() {
                " " => "space",
                "period" => ".",
                "comma" => ",",
                "escape" => "esc",
                key if key.starts_with("arrow") && shown == "arrows" => "arrows",
                key if key.starts_with("digit") => "1 to 9",
                key => key.trim_start_matches("arrow").trim_start_matches("key"),
            };

            assert!(shown.contains(name), "{} does not name {name}", binding.label);
            let modifiers = [(chord.control, "ctrl"), (chord.alt, "alt")];
            for (needed, name) in modifiers {
                assert_eq!(needed, shown.contains(name), "{}: {name}", binding.label);
            }

            // Typing a question mark needs Shift on some layouts but not on others.
            assert!(
                !chord.shift || shown.contains("shift") || chord.key == "?",
                "{}",
                binding.label
            );
        }

        assert!(
            !binding.description.is_empty() && !binding.description.ends_with('.'),
            "{}",
            binding.description
        );
    }
}

#[test]
fn no_key_is_bound_twice_in_one_region() {
    let all: Vec<_> = all_chords().collect();
    for (i, (one, chord)) in all.iter().enumerate() {
        for (two, other) in &all[i + 1..] {
            let same = (chord.key, chord.shift, chord.control, chord.alt)
                == (other.key, other.shift, other.control, other.alt);
            let places = [
                FocusRegion::Stage,
                FocusRegion::Diagram,
                FocusRegion::Timeline,
                FocusRegion::Elsewhere,
            ];

            let both = |&region: &FocusRegion| {
                one.scope.is_active_in(region) && two.scope.is_active_in(region)
            };
            let clash = same && places.iter().any(both);
            assert!(!clash, "{} and {}", one.description, two.description);
        }
    }
}

#[test]
fn no_binding_overrides_a_browser_shortcut() {
    for (binding, chord) in all_chords() {
        let key = chord.key.to_ascii_lowercase();
        let taken = chord.alt && key.starts_with("arrow")
            || chord.control
                && (key.starts_with("digit") || key.chars().all(|c| c.is_ascii_digit()))
            || key == "backspace"
            || key == "tab"
            || chord.control
                && matches!(key.as_str(), "c" | "v" | "x" | "t" | "w" | "n" | "r" | "l");
        assert!(!taken, "{}", binding.label);
    }
}

#[test]
fn character_shortcuts_are_scoped_by_focus_and_can_be_disabled() {
    for (binding, chord) in all_chords().filter(|(_, chord)| chord.is_character()) {
        if chord.control || chord.alt {
            continue;
        }

        let here = region_for(binding.scope);
        let off = KeyPress { character_keys_enabled: false, ..key_press(chord, here) };
        assert_eq!(command_for_key(&off), None, "{}", binding.label);

        let typing = KeyPress { is_typing: true, ..key_press(chord, here) };
        assert_eq!(command_for_key(&typing), None, "{}", binding.label);
        if chord.command != Command::Help {
            assert_eq!(
                command_for_key(&key_press(chord, FocusRegion::Elsewhere)),
                None,
                "{}",
                binding.label
            );
        }
    }
}

#[test]
fn commands_are_reachable_without_character_shortcuts() {
    let reached = |wanted: Command| {
        all_chords().any(|(_, chord)| chord.command == wanted && !chord.is_character())
    };

    // Enter reaches the selection's actions, and F6 reaches the playback controls.
    for wanted in [
        Command::FocusActions,
        Command::NextRegion,
        Command::FocusCursorActions,
        Command::PlayPause,
    ] {
        assert!(reached(wanted), "{wanted:?}");
    }
}
