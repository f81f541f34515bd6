//! The accessibility checker axe finds no violations on any route.
//!
//! Each view is checked in two combinations of theme and size. The combinations rotate, so that every theme and size is
//! covered by some view. `FAULTLINE_AXE=all` checks every view in every combination, which is slow.

use browser::Page;

const THEMES: [&str; 5] = ["auto", "light", "dark", "projector", "contrast"];
const SIZES: [(u32, u32); 5] = [(1440, 900), (1024, 768), (800, 600), (390, 844), (320, 568)];

const COMPARISON: &str = "#/compare/bully-raft?story=minority-cut&at=4900";

/// A browser, and the violations found so far.
struct Audit {
    page: Page,
    views_checked: usize,
    violations: Vec<String>,
}

impl Audit {
    fn new() -> Audit {
        Audit { page: Page::blank(), views_checked: 0, violations: Vec::new() }
    }

    /// Checks the current page, and prefixes its violations with `label`.
    fn check_view(&mut self, label: &str) {
        let pairs = THEMES.len() * SIZES.len();
        let looks = if std::env::var_os("FAULTLINE_AXE").is_some() { pairs } else { 2 };
        for look in 0..looks {
            // A stride of seven visits every combination, and reaches each theme and size early.
            let pair = (self.views_checked * 2 + look) * 7 % pairs;
            let theme = THEMES[pair % THEMES.len()];
            let (width, height) = SIZES[pair / THEMES.len()];
            // The system's colour scheme affects the "auto" and "contrast" themes.
            self.page.set_theme(if self.views_checked.is_multiple_of(2) {
                "dark"
            } else {
                "light"
            });
            self.page.eval(&match theme {
                "auto" => "delete document.documentElement.dataset.theme".to_string(),
                theme => format!("document.documentElement.dataset.theme = '{theme}'"),
            });
            self.page.set_size(width, height);
            self.page.next_frame();
            if width < 600 {
                // A user can scroll content out from under the phone's bottom bar, so make the viewport tall enough
                // for all of it.
                let whole = self.page.eval("document.documentElement.scrollHeight");
                self.page.set_size(width, whole.as_u64().expect("it is a height") as u32 + 200);
            }
            self.page.next_frame();
            self.page.next_frame();
            let found = self.page.axe();
            self.violations
                .extend(found.iter().map(|what| format!("{label}, {theme}, {width}: {what}")));
        }
        self.views_checked += 1;
        // Restore the large viewport and the default theme, in which no controls are collapsed.
        self.page.eval("delete document.documentElement.dataset.theme");
        self.page.set_size(SIZES[0].0, SIZES[0].1);
        self.page.next_frame();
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
fn axe_finds_nothing_on_pages_other_than_labs() {
    let mut look = Audit::new();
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
        look.check_route(route);
    }
    look.check_route(COMPARISON);
    for (what, key) in [("inspector", "i"), ("tables", "t"), ("causes", "y"), ("help", "?")] {
        look.page.goto("#/");
        look.page.goto(COMPARISON);
        look.page.wait_until("the runs", "!document.querySelector('.play')?.disabled");
        look.page.eval("document.querySelector('[data-side=\"0\"] [data-node=n1]').focus()");
        look.page.press(key);
        look.page.wait_until(what, "document.querySelector('dialog[open]')");
        look.check_view(&format!("{what} of a comparison"));
    }
    look.check_route("#/embed/lab/raft?ui=std");
    look.check_route("#/embed/compare/bully-raft?story=minority-cut&at=4900");
    look.page.goto("#/");
    look.page.goto("#/lab/raft?seed=7&fail=0");
    look.page.wait_for_text("The simulation stopped");
    look.check_view("the page of a failure");
    look.page.console_errors();
    look.assert_no_violations();
}

#[test]
fn axe_finds_nothing_on_the_pages_for_teachers() {
    let mut look = Audit::new();
    for route in
        ["#/teach", "#/teach/raft", "#/teach/lessons", "#/worksheet/no-answer", "#/worksheet"]
    {
        look.check_route(route);
    }
    look.assert_no_violations();
}

#[test]
fn axe_finds_nothing_on_any_lab() {
    let mut look = Audit::new();
    for lab in crate::sample::labs() {
        look.check_route(&format!("#/lab/{}", lab.id));
    }
    look.assert_no_violations();
}

/// Each dialog and panel of a lab, with the clicks that open it.
const OVERLAYS: &[(&str, &[&str])] = &[
    ("the menu", &["Menu"]),
    ("the picker", &["Raft Free play"]),
    ("help", &["Menu", "Keyboard, motion and screen reader"]),
    ("share", &["Share", "Embed, QR code, present, file"]),
    ("tables", &["Menu", "Everything as tables"]),
    ("settings", &["Settings"]),
    ("all settings", &["Settings", "All settings"]),
    ("compare with", &["Experiments", "Compare The same…"]),
    ("many seeds", &["Experiments", "Run many seeds…"]),
    ("partition", &["Split the network", "Leader alone"]),
    ("the form of a node", &["Node 1…", "More…"]),
    ("the form of a link", &["Link 1 to 2, open", "More…"]),
    ("a request", &["Node 1…", "Request of node 1…"]),
    ("all faults", &["Kill n4, the leader", "Node 1…", "Kill node 1", "Fault 2 of 2"]),
    ("a new action", &["Playhead…", "Add an action at…"]),
    ("an action", &["Kill n4, the leader", "Kill n4 at…"]),
    ("messages", &["Kill n4, the leader", "Step", "Look inside"]),
    ("messages to scale", &["Look inside", "To scale"]),
    ("state", &["Look inside", "tab:State", "Node 1…"]),
    ("rules in Rust", &["Look inside", "tab:Rules", "Rust source"]),
    ("log", &["Look inside", "tab:Events"]),
    ("why", &["Kill n4, the leader", "Step", "Look inside", "tab:Why"]),
    ("charts", &["Look inside", "tab:Charts"]),
    ("script", &["Kill n4, the leader", "Look inside", "tab:Script"]),
];

fn check_overlays(all: &[(&str, &[&str])]) {
    let mut look = Audit::new();
    for (what, clicks) in all {
        look.page.goto("#/lab/raft?seed=1");
        look.page.control("Play");
        clicks.iter().for_each(|name| look.page.click(name));
        look.check_view(what);
        look.page.eval("localStorage.clear()");
        look.page.goto_url("about:blank");
    }
    look.assert_no_violations();
}

#[test]
fn axe_finds_nothing_in_dialogs() {
    check_overlays(&OVERLAYS[..OVERLAYS.len() / 2]);
}

#[test]
fn axe_finds_nothing_in_forms_and_panels() {
    check_overlays(&OVERLAYS[OVERLAYS.len() / 2..]);
}
