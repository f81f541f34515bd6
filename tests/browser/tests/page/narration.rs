//! Screen reader announcements during a keyboard-only session.
//!
//! The expected transcript is in `narration/`: each key, followed by its announcements. `FAULTLINE_UPDATE=1` rewrites
//! the transcript; review the diff afterwards.

use std::fs;
use std::path::Path;

use browser::Page;

/// The keys that put Raft's leader in a minority, write on both sides, and heal the network. The leader n4 is grouped
/// with n1 and the client c1.
const SPLIT_BRAIN_KEYS: &str = "4, w, p, 1, p, 6, p, Shift+P, u, u, u, u, u, u, u, u, u, w, \
                           6, r, type put x 1, Enter, 7, r, type put x 2, Enter, n, n, n, 6, w, \
                           4, w, h, u, u, u, u, w, y, Control+z, Control+Shift+Z";

/// Presses `keys` on the stage, and returns the screen reader announcements that follow each key.
fn record_transcript(page: &Page, keys: &str) -> String {
    page.eval(
        "(() => {
            const caption = document.querySelector('.caption');
            globalThis.said = [];
            // Opening a dialog empties the caption, which says nothing.
            const heard = () => caption.textContent && said.push(caption.textContent);
            new MutationObserver(heard).observe(caption, { childList: true, subtree: true, characterData: true });
        })()",
    );

    page.tab_to("n1…");
    let mut announcements = String::new();
    for key in keys.split(", ") {
        match key.strip_prefix("type ") {
            Some(words) => {
                page.wait_until("a field", "document.activeElement.matches('input, textarea')");
                page.press_key("Mod+a");
                page.type_text(words);
            }
            None => page.press_key(key),
        }

        page.wait_for_next_frame();
        announcements.push_str(&format!("{key}\n"));
        for said in page.eval("said.splice(0)").as_array().unwrap() {
            announcements.push_str(&format!("    {}\n", said.as_str().unwrap()));
        }
    }
    announcements
}

#[test]
fn raft_split_brain_narration_matches_the_saved_transcript() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.wait_for_control("Play");
    let announcements = record_transcript(&page, SPLIT_BRAIN_KEYS);
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("narration/raft-split-brain.txt");
    if std::env::var_os("FAULTLINE_UPDATE").is_some() {
        fs::write(&file, &announcements).expect("the file can be written");
    }

    let written = fs::read_to_string(&file).expect("the transcript is there");
    assert_eq!(announcements, written, "FAULTLINE_UPDATE=1 regenerates it");

    // The announcements include the most important events.
    for part in ["are cut off from", "becomes leader", "healed"] {
        assert!(announcements.contains(part), "{part} is not announced:\n{announcements}");
    }

    for sentence in
        announcements.lines().filter(|line| line.starts_with(' ')).flat_map(|line| line.split(". "))
    {
        assert!(sentence.split_whitespace().count() <= 20, "more than 20 words: {sentence}");
    }
}

#[test]
fn announcements_can_be_turned_off() {
    let page = Page::open("#/lab/raft?seed=1");
    page.wait_for_control("Play");
    page.choose_menu_item("Menu", "Keyboard, motion and screen reader");
    page.set_value("Screen reader announcements during playback", "off");
    page.wait_until("silence", "document.querySelector('.caption').ariaLive === 'off'");
}

#[test]
fn the_caption_is_the_only_aria_live_region() {
    let page = Page::blank();
    let live = "[...document.querySelectorAll('output, [aria-live], [role=status], [role=alert], [role=log]')]
        .filter(part => part.getAttribute('aria-live') !== 'off').map(part => part.className).join()";
    for (route, clock) in [
        ("#/lab/raft?seed=1", ".lab:not(.compare) .clock"),
        ("#/compare/bully-raft?story=leader-crash&at=1500", ".compare .clock"),
    ] {
        page.goto(route);
        page.wait_until("the clock", &format!("document.querySelector('{clock}')"));
        page.wait_until("the caption alone to speak", &format!("{live} === 'caption'"));
    }
}
