//! The accessibility checker axe finds no violations on any route.
//!
//! Each view is checked in one combination of theme and size, or two in the full run. The combinations rotate, so that
//! every theme and size is covered by some view. `FAULTLINE_AXE=all` checks every view in every combination, which is slow.

use browser::Page;

const THEMES: [&str; 5] = ["auto", "light", "dark", "projector", "contrast"];
const VIEWPORT_SIZES: [(u32, u32); 5] =
    [(1440, 900), (1024, 768), (800, 600), (390, 844), (320, 568)];

const COMPARISON_ROUTE: &str = "#/compare/bully-raft?story=minority-cut&at=4900";

/// A browser, and the violations found so far.
struct AccessibilityAudit {
    page: Page,
    views_checked: usize,
    violations: Vec<String>,
}

impl AccessibilityAudit {
    fn new() -> AccessibilityAudit {
        AccessibilityAudit { page: Page::blank(), views_checked: 0, violations: Vec::new() }
    }

    /// Checks the current page, and prefixes its violations with `label`.
    fn check_view(&mut self, label: &str) {
        let pairs = THEMES.len() * VIEWPORT_SIZES.len();
        let sampled = if crate::sample::is_full_run() { 2 } else { 1 };
        let combination_count =
            if std::env::var_os("FAULTLINE_AXE").is_some() { pairs } else { sampled };
        for index in 0..combination_count {
            // 7 is coprime with the number of (theme, size) pairs, so multiplying by 7 visits every pair, and
            // consecutive checks differ in both theme and size.
            let pair = (self.views_checked * sampled + index) * 7 % pairs;
            let theme = THEMES[pair % THEMES.len()];
            let (width, height) = VIEWPORT_SIZES[pair / THEMES.len()];

            // The system's colour scheme affects the "auto" and "contrast" themes.
            self.page.set_color_scheme(if self.views_checked.is_multiple_of(2) {
                "dark"
            } else {
                "light"
            });

            self.page.eval(&match theme {
                "auto" => "delete document.documentElement.dataset.theme".to_string(),
                theme => format!("document.documentElement.dataset.theme = '{theme}'"),
            });
            self.page.set_viewport_size(width, height);
            self.page.wait_for_next_frame();

            if width < 600 {
                // The phone's bottom bar covers content that a user would scroll into view. Make the viewport tall
                // enough that nothing is covered.
                let whole = self.page.eval("document.documentElement.scrollHeight");
                self.page
                    .set_viewport_size(width, whole.as_u64().expect("it is a height") as u32 + 200);
            }

            self.page.wait_for_next_frame();
            self.page.wait_for_next_frame();
            let found = self.page.accessibility_violations();
            self.violations
                .extend(found.iter().map(|what| format!("{label}, {theme}, {width}: {what}")));
        }

        self.views_checked += 1;
        // Restore the default theme and the large viewport, so that no controls are collapsed.
        self.page.eval("delete document.documentElement.dataset.theme");
        self.page.set_viewport_size(VIEWPORT_SIZES[0].0, VIEWPORT_SIZES[0].1);
        self.page.wait_for_next_frame();
    }

    fn check_route(&mut self, route: &str) {
        self.page.goto(route);
        self.page.wait_until("the place to be drawn", "document.querySelector('main')");
        self.check_view(route);
    }

    fn assert_no_violations(self) {
        assert!(
            self.violations.is_empty(),
            "axe finds {}:\n{}",
            self.violations.len(),
            self.violations.join("\n")
        );
    }
}

#[test]
fn non_lab_pages_have_no_accessibility_violations() {
    let mut audit = AccessibilityAudit::new();
    for route in [
        "#/",
        "#/glossary/split-brain",
        "#/keys",
        "#/about",
        "#/grade",
        "#/learn/nobody-leads?seed=name",
        "#/bench",
        "#/selftest",
        "#/nowhere",
        "#/lab/nope",
    ] {
        audit.check_route(route);
    }

    audit.check_route(COMPARISON_ROUTE);
    for (what, key) in [("inspector", "i"), ("tables", "t"), ("causes", "y"), ("help", "?")] {
        audit.page.goto("#/");
        audit.page.goto(COMPARISON_ROUTE);
        audit.page.wait_until("the runs", "!document.querySelector('.play')?.disabled");
        audit.page.eval("document.querySelector('[data-side=\"0\"] [data-node=n1]').focus()");
        audit.page.press_key(key);
        audit.page.wait_until(what, "document.querySelector('dialog[open]')");
        audit.check_view(&format!("{what} of a comparison"));
    }

    audit.check_route("#/embed/lab/raft?ui=std");
    audit.check_route("#/embed/compare/bully-raft?story=minority-cut&at=4900");
    audit.page.goto("#/");
    audit.page.goto("#/lab/raft?seed=7&fail=0");
    audit.page.wait_for_text("The simulation stopped");
    audit.check_view("the page of a failure");
    audit.page.console_errors();
    audit.assert_no_violations();
}

#[test]
fn teacher_pages_have_no_accessibility_violations() {
    let mut audit = AccessibilityAudit::new();
    for route in
        ["#/teach", "#/teach/raft", "#/teach/lessons", "#/worksheet/no-answer", "#/worksheet"]
    {
        audit.check_route(route);
    }
    audit.assert_no_violations();
}

#[test]
fn labs_have_no_accessibility_violations() {
    let mut audit = AccessibilityAudit::new();
    for lab in crate::sample::labs_under_test() {
        audit.check_route(&format!("#/lab/{}", lab.id));
    }
    audit.assert_no_violations();
}

/// Each dialog and panel of a lab, with the clicks that open it.
const OVERLAYS: &[(&str, &[&str])] = &[
    ("the menu", &["Menu"]),
    ("the picker", &["button:Raft"]),
    ("help", &["Menu", "Keyboard, motion and screen reader"]),
    ("share", &["Share", "Embed, QR code, present, file"]),
    ("tables", &["Menu", "Everything as tables"]),
    ("settings", &["Options"]),
    ("all settings", &["Options", "Network: settings", "Faulty implementations"]),
    ("what if", &["What if…"]),
    ("change any setting", &["What if…", "Change any setting"]),
    ("faulty implementations", &["What if…", "Faulty implementations"]),
    ("many seeds", &["What if…", "Run many seeds…"]),
    ("partition", &["Split the network", "Leader alone"]),
    ("the form of a node", &["n1…", "More…"]),
    ("the form of a link", &["Link n1 to n2, open", "More…"]),
    ("a request", &["n1…", "More…", "Request of n1…"]),
    ("a new action", &["Playhead…", "Add an action at…"]),
    ("an action", &["Kill n4, the leader", "Kill n4 at…"]),
    ("messages", &["Kill n4, the leader", "Step", "Look inside"]),
    ("messages to scale", &["Look inside", "To scale"]),
    ("state", &["Look inside", "tab:State", "n1…"]),
    ("rules in Rust", &["Look inside", "tab:Rules", "Rust source"]),
    ("log", &["Look inside", "tab:Events"]),
    ("why", &["Kill n4, the leader", "Step", "Look inside", "tab:Why"]),
    ("charts", &["Look inside", "tab:Charts"]),
    ("script", &["Kill n4, the leader", "Look inside", "tab:Script"]),
];

fn check_overlays(all: &[(&str, &[&str])]) {
    let mut audit = AccessibilityAudit::new();
    for (what, clicks) in all {
        audit.page.goto("#/lab/raft?seed=1");
        audit.page.wait_for_control("Play");
        clicks.iter().for_each(|name| audit.page.click(name));
        audit.check_view(what);
        audit.page.eval("localStorage.clear()");
        audit.page.goto_url("about:blank");
    }

    audit.assert_no_violations();
}

#[test]
fn dialogs_have_no_accessibility_violations() {
    check_overlays(&OVERLAYS[..OVERLAYS.len() / 2]);
}

#[test]
fn forms_and_panels_have_no_accessibility_violations() {
    check_overlays(&OVERLAYS[OVERLAYS.len() / 2..]);
}
