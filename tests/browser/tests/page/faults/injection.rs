//! Every action can be performed by pointer, touch and keyboard, and then appears on the timeline.

use browser::{Control, Page};

use super::reopen_lab;

/// An action and the user inputs that perform it. A control name that ends in … is a prefix. The key `go:NAME` presses
/// Tab until that control has the focus. The name `MESSAGE` stands for any message, and `LINK` stands for any link of
/// the first client.
struct ActionCase {
    /// The start of the action's script text.
    script_prefix: &'static str,
    /// The controls to click or tap, in order.
    taps: &'static [&'static str],
    /// The keys to press, starting with the focus on the stage.
    keys: &'static [&'static str],
}

const ACTION_CASES: &[ActionCase] = &[
    ActionCase { script_prefix: "crash n1", taps: &["n1…", "Kill n1"], keys: &["1", "k"] },
    ActionCase {
        script_prefix: "restart n1",
        taps: &["n1…", "Kill n1", "Deselect", "n1…", "Restart n1"],
        keys: &["1", "k", "k"],
    },
    ActionCase {
        script_prefix: "wipe n1",
        taps: &["n1…", "Kill n1", "Deselect", "n1…", "Wipe disk of n1"],
        keys: &["1", "k", "Enter", "go:Wipe disk of n1", "Enter"],
    },
    ActionCase { script_prefix: "pause n1", taps: &["n1…", "Pause n1"], keys: &["1", "x"] },
    ActionCase {
        script_prefix: "resume n1",
        taps: &["n1…", "Pause n1", "Deselect", "n1…", "Resume n1"],
        keys: &["1", "x", "x"],
    },
    ActionCase {
        script_prefix: "slow n1 50ms",
        taps: &["n1…", "More…", "Slow n1"],
        keys: &["1", "Enter", "go:More…", "Enter", "go:Slow n1", "Enter"],
    },
    ActionCase {
        script_prefix: "slow-disk n1 50ms",
        taps: &["n1…", "More…", "Slow disk of n1"],
        keys: &["1", "Enter", "go:More…", "Enter", "go:Slow disk of n1", "Enter"],
    },
    ActionCase {
        script_prefix: "skew n1 +50000ppm",
        taps: &["n1…", "More…", "Skew clock of n1"],
        keys: &["1", "Enter", "go:More…", "Enter", "go:Skew clock of n1", "Enter"],
    },
    ActionCase {
        script_prefix: "fire n1 election",
        taps: &["n1…", "More…", "Fire election timer of n1"],
        keys: &["1", "Enter", "go:More…", "Enter", "go:Fire election timer of n1", "Enter"],
    },
    ActionCase {
        script_prefix: "partition n1 | n2 ",
        taps: &["n1…", "Cut off n1"],
        keys: &["1", "c"],
    },
    ActionCase {
        script_prefix: "partition n1 | n2",
        taps: &["Link n1 to n2, open", "Cut link n1 to n2"],
        keys: &["1", "l", "c"],
    },
    ActionCase {
        script_prefix: "heal n2 n1",
        taps: &[
            "Link n1 to n2, open",
            "Cut link n1 to n2",
            "Deselect",
            "Link n1 to n2…",
            "Heal link n1 to n2",
        ],
        keys: &["1", "l", "c", "c"],
    },
    ActionCase {
        script_prefix: "cut n1 n2",
        taps: &["Link n1 to n2, open", "Cut only n1 → n2"],
        keys: &["1", "l", "Enter", "go:Cut only n1 → n2", "Enter"],
    },
    ActionCase {
        script_prefix: "link n2 n1 latency=5ms..15ms loss=30%",
        taps: &["Link n1 to n2, open", "More…", "30%", "Apply to the link"],
        keys: &[
            "1",
            "l",
            "Enter",
            "go:More…",
            "Enter",
            "go:30%",
            "Enter",
            "go:Apply to the link",
            "Enter",
        ],
    },
    ActionCase {
        script_prefix: "link n2 n1 latency=5ms..15ms duplication=50%",
        taps: &["Link n1 to n2, open", "More…", "50%", "Apply to the link"],
        keys: &[
            "1",
            "l",
            "Enter",
            "go:More…",
            "Enter",
            "go:50%",
            "Enter",
            "go:Apply to the link",
            "Enter",
        ],
    },
    ActionCase {
        script_prefix: "link n2 n1 latency=1s",
        taps: &["Link n1 to n2, open", "More…", "1s", "Apply to the link"],
        keys: &[
            "1",
            "l",
            "Enter",
            "go:More…",
            "Enter",
            "go:1s",
            "Enter",
            "go:Apply to the link",
            "Enter",
        ],
    },
    ActionCase {
        script_prefix: "partition c1 | n",
        taps: &["c1…", "LINK", "Cut link c1 to…"],
        keys: &["6", "l", "c"],
    },
    ActionCase {
        script_prefix: "link n",
        taps: &["c1…", "LINK", "More…", "1s", "Apply to the link"],
        keys: &[
            "6",
            "l",
            "Enter",
            "go:More…",
            "Enter",
            "go:1s",
            "Enter",
            "go:Apply to the link",
            "Enter",
        ],
    },
    ActionCase {
        script_prefix: "partition n3 n4 n5 c1 c2 | n1 n2",
        taps: &["Split the network", "n1…", "n2…", "Apply partition"],
        keys: &["1", "p", "2", "p", "Shift+P"],
    },
    ActionCase {
        script_prefix: "partition n4 | n1 n2 n3 n5 c1 c2",
        taps: &["Split the network", "Leader alone", "Apply partition"],
        keys: &["1", "p", "2", "p", "3", "p", "5", "p", "6", "p", "7", "p", "Shift+P"],
    },
    ActionCase {
        script_prefix: "partition n1 n4 c1 | n2 n3 n5 c2",
        taps: &["Split the network", "Leader in a minority", "Apply partition"],
        keys: &["2", "p", "3", "p", "5", "p", "7", "p", "Shift+P"],
    },
    ActionCase {
        script_prefix: "partition n1 n2 c1 | n4 n5 c2",
        taps: &["Split the network", "Bridge", "Apply partition"],
        keys: &["4", "p", "5", "p", "3", "p", "p", "p", "7", "p", "Shift+P"],
    },
    ActionCase {
        script_prefix: "cut c2 n4",
        taps: &["Split the network", "Leader cannot receive", "Apply partition"],
        keys: &["1", "p", "go:Leader cannot receive", "Enter", "Shift+P"],
    },
    ActionCase {
        script_prefix: "heal all",
        taps: &["n1…", "Cut off n1", "Deselect", "n1…", "Reconnect n1"],
        keys: &["1", "c", "h"],
    },
    ActionCase {
        script_prefix: "command n1 put x 1",
        taps: &["n1…", "More…", "Request of n1…", "Send"],
        keys: &["1", "r", "go:Send", "Enter"],
    },
    ActionCase {
        script_prefix: "drop m", taps: &["MESSAGE", "Drop message…"], keys: &["m", "d"]
    },
    ActionCase {
        script_prefix: "duplicate m",
        taps: &["MESSAGE", "Duplicate message…"],
        keys: &["m", "Enter", "go:Duplicate message…", "Enter"],
    },
    ActionCase {
        script_prefix: "corrupt m",
        taps: &["MESSAGE", "More…", "Damage"],
        keys: &["m", "Enter", "go:More…", "Enter", "go:Damage", "Enter"],
    },
    ActionCase {
        script_prefix: "hurry m",
        taps: &["MESSAGE", "More…", "Deliver now"],
        keys: &["m", "Enter", "go:More…", "Enter", "go:Deliver now", "Enter"],
    },
    ActionCase {
        script_prefix: "delay m",
        taps: &["MESSAGE", "Delay message…"],
        keys: &["m", "Enter", "go:Delay message…", "Enter"],
    },
];

fn assert_last_action(page: &Page, case: &ActionCase, input_method: &str) {
    let chips = page.timeline_actions();
    let last = chips.last().cloned().unwrap_or_default();
    assert!(
        last.starts_with(case.script_prefix),
        "{input_method}: {} is not in {chips:?}",
        case.script_prefix
    );
}

/// Returns the name of a stage control that no other element covers.
fn unobscured_control_name(page: &Page, selector: &str) -> String {
    let name = page.eval(&format!(
        "[...document.querySelectorAll('{selector}')].find(spot => {{
            spot.scrollIntoView({{ block: 'center' }});
            const box = spot.getBoundingClientRect();
            const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
            return top === spot || spot.dataset.link && top.closest('.link-targets');
        }}).getAttribute('aria-label')"
    ));
    name.as_str().expect("a control is unobscured").to_string()
}

fn perform_all_by_tapping(page: &Page, input_method: &str, tap: impl Fn(&Page, &str)) {
    for case in ACTION_CASES {
        reopen_lab(page);
        for name in case.taps {
            match *name {
                "MESSAGE" => tap(page, &unobscured_control_name(page, "[data-hit]")),
                "LINK" => tap(page, &unobscured_control_name(page, "[data-link^=c1]")),
                name => tap(page, name),
            }
        }

        assert_last_action(page, case, input_method);
    }
}

#[test]
fn every_action_works_by_pointer() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    perform_all_by_tapping(&page, "pointer", |page, name| page.click(name));
}

#[test]
fn every_action_works_by_touch() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto(crate::RAFT_AFTER_ELECTION);
    perform_all_by_tapping(&page, "finger", |page, name| page.touch_tap(name));
}

/// Returns whether the focused control has this name.
fn has_focus(page: &Page, name: &str) -> bool {
    let fits = |control: &Control| match name.strip_suffix('…') {
        Some(beginning) => control.name.starts_with(beginning),
        None => control.name == name,
    };
    page.focused_control().is_some_and(|control| fits(&control))
}

#[test]
fn every_action_works_by_keyboard() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    for case in ACTION_CASES {
        reopen_lab(&page);
        perform_by_keyboard(&page, case);
    }
}

/// Performs an action by keyboard, starting at the first node.
fn perform_by_keyboard(page: &Page, case: &ActionCase) {
    page.tab_to("n1…");
    for key in case.keys {
        match key.strip_prefix("go:") {
            Some(name) if has_focus(page, name) => {}
            Some(name) => page.tab_to(name),
            None => page.press_key(key),
        }
    }
    assert_last_action(page, case, "keys");
}

#[test]
fn the_load_slider_works_by_pointer_touch_and_keyboard() {
    let load =
        ActionCase { script_prefix: "set rate ", taps: &["slider:Load"], keys: &["ArrowRight"] };
    let lab = "#/lab/breaker?seed=1&rate=1";
    let page = Page::open(lab);
    page.click(load.taps[0]);
    assert_last_action(&page, &load, "pointer");

    page.goto("#/");
    page.goto(lab);
    page.tab_to("Play");
    // With nothing selected, the slider is in the action bar, which precedes Play in the tab order.
    for _ in 0..40 {
        page.press_key("Shift+Tab");
        if has_focus(&page, "Load") {
            break;
        }
    }
    page.press_key(load.keys[0]);
    assert_last_action(&page, &load, "keys");

    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto(lab);
    page.touch_tap("Options");
    page.touch_tap("Users and load: settings");
    page.touch_tap(load.taps[0]);
    assert_last_action(&page, &load, "finger");
}

/// Bully's `claim` fault promotes a node manually.
#[test]
fn a_lab_specific_fault_is_injected_by_pointer_touch_and_keyboard() {
    let claim = ActionCase {
        script_prefix: "fault n1 claim",
        taps: &["n1…", "More…", "Make n1 claim to lead"],
        keys: &["Enter", "go:More…", "Enter", "go:Make n1 claim to lead", "Enter"],
    };
    let page = Page::open("#/lab/bully?seed=1");
    claim.taps.iter().for_each(|name| page.click(name));
    assert_last_action(&page, &claim, "pointer");

    page.goto("#/");
    page.goto("#/lab/bully?seed=1");
    perform_by_keyboard(&page, &claim);

    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto("#/lab/bully?seed=1");
    claim.taps.iter().for_each(|name| page.touch_tap(name));
    assert_last_action(&page, &claim, "finger");
}

#[test]
fn reset_link_restores_defaults_after_a_one_way_change() {
    let page = Page::open("#/lab/raft?seed=1");
    for name in
        ["Link n1 to n2, open", "More…", "only n2 → n1", "30%", "Apply to the link", "Close"]
    {
        page.click(name);
    }

    assert!(page.timeline_actions()[0].starts_with("link n2 n1"), "{:?}", page.timeline_actions());
    page.click("Reset link");
    assert_eq!(page.timeline_actions().len(), 2, "{:?}", page.timeline_actions());

    page.wait_until(
        "its usual acts",
        "document.querySelector('[data-dock]').textContent.includes('Lose 30')",
    );
}

#[test]
fn kill_leader_button_injects_a_fault_with_one_click() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.click("Kill n4, the leader");
    page.step_to_next_change();
    page.wait_for_control("Fault: lit");
    page.wait_until("the error", "document.querySelector('.bars [data-subject=error]')");
}
