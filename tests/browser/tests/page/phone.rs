//! Lessons in the room that a phone's browser leaves, operated by touching coordinates.

use std::cell::Cell;

use browser::Page;
use faultline::labs::{CHALLENGES, LESSONS};
use faultline_course::course::PATHS;
use serde_json::json;

use crate::sample::exercises_under_test;

const SIZES: [(u32, u32); 3] = [(390, 664), (360, 640), (664, 390)];

/// A page, and the time of the latest touch in seconds. Touches are dated a second apart, so none is a double tap.
struct Phone(Page, Cell<u64>);

impl Phone {
    fn new((width, height): (u32, u32)) -> Phone {
        let page = Page::blank();
        page.set_viewport_size(width, height);
        page.emulate_media("prefers-reduced-motion", "reduce");
        let now =
            page.eval("Math.round(Date.now() / 1000)").as_u64().expect("the page has a clock");
        Phone(page, Cell::new(now))
    }

    fn open(&self, id: &str) {
        self.0.goto("#/about");
        self.0.goto(&format!("#/learn/{id}"));
        self.0.wait_until("the first card", "document.querySelector('#lesson-heading')");
    }

    fn has(&self, css: &str) -> bool {
        self.0.eval(&format!("!!document.querySelector({css:?})")) == true
    }

    /// Touches the centre of the first visible match that begins with `text`. Fails if another element is there.
    #[track_caller]
    fn touch(&self, css: &str, text: &str) {
        let element = format!(
            "[...document.querySelectorAll({css:?})]
                .find(it => it.checkVisibility({{ visibilityProperty: true }}) && it.textContent.trim().startsWith({text:?}))"
        );
        self.0.wait_until(&format!("{css} {text}"), &element);
        // Only the card's text may need scrolling.
        self.0.eval(&format!(
            "(it => it.closest('[data-pane=card] .lesson-card') && it.scrollIntoView({{ block: 'nearest' }}))({element})"
        ));

        let (x, y) = self.0.centre_of(&element);
        let lands = format!("({element}).contains(document.elementFromPoint({x}, {y}))");
        assert_eq!(self.0.eval(&lands), true, "a touch on {css} {text} lands on another element");

        self.1.update(|it| it + 1);
        let touch = |kind, points| {
            let event = json!({ "type": kind, "touchPoints": points, "timestamp": self.1.get() });
            self.0.send_cdp_command("Input.dispatchTouchEvent", event);
        };
        touch("touchStart", json!([{ "x": x, "y": y }]));
        touch("touchEnd", json!([]));
        self.0.wait_for_next_frame();
    }

    /// Switches to a pane, and checks that nothing in it is hidden.
    #[track_caller]
    fn show(&self, pane: &str) {
        if !self.has(&format!("[data-pane={pane}]")) {
            self.0.eval("document.querySelector('.other-pane').click()");
        }
        self.assert_uncovered(pane);
    }

    #[track_caller]
    fn assert_uncovered(&self, pane: &str) {
        self.0.wait_until(pane, &format!("document.querySelector('[data-pane={pane}]')"));
        self.0.wait_for_next_frame();
        self.0.wait_for_next_frame();

        let problems = self.0.eval(&format!("({})()", include_str!("phone.js")));
        let place =
            self.0.eval("[innerWidth, location.hash, document.querySelector('h2').textContent]");
        assert_eq!(problems, json!([]), "{place}, {pane}");
    }

    fn answer(&self, choice: &str) {
        self.assert_uncovered("card");
        self.touch(".offer", choice);
        self.touch("[type=submit]", "");
        self.0.wait_until("the answer", "document.querySelector('#lesson-outcome')");
        self.assert_uncovered("stage");
    }

    /// Goes from the picture with a result to the next card.
    fn read_on(&self) {
        self.0.wait_until("the result", "document.querySelector('.lesson-ways .main')");
        self.assert_uncovered("stage");
        self.touch(".other-pane", "Read on");
        self.assert_uncovered("card");
        self.touch(".lesson-ways .main", "Next");
    }
}

#[test]
fn rafts_lesson_is_finished_by_touch() {
    let phone = Phone::new(SIZES[0]);
    phone.open("leader-in-the-minority");
    phone.assert_uncovered("card");
    phone.touch(".other-pane", "Try it");
    for node in ["n2", "n3", "n4"] {
        phone.assert_uncovered("stage");
        phone.touch(&format!("[data-node={node}]"), "");
        phone.touch(".button", "Kill");
    }
    phone.touch(".dock .done", "");
    phone.touch(".dock .button", "c1 writes");
    phone.read_on();

    phone.answer("n1 and a new leader");
    phone.read_on();

    phone.0.wait_for_text("Your own cut");
    phone.touch(".other-pane", "Try it");
    phone.touch(".dock .button", "Split");
    for node in ["n3", "n4"] {
        phone.assert_uncovered("stage");
        phone.touch(&format!("[data-node={node}]"), "");
    }
    phone.touch(".dock .button", "Apply");
    phone.read_on();

    for choice in ["Neither half", "Two, too few", "Nobody"] {
        phone.answer(choice);
        phone.read_on();
    }

    phone.touch(".other-pane", "Try it");
    phone.assert_uncovered("stage");
    phone.0.set_value("Longest election timeout ms", "400");
    phone.read_on();

    phone.0.wait_for_text("4 of 4 predictions right, 3 of 3 tasks solved");
    phone.assert_uncovered("card");
    assert_eq!(phone.0.console_errors(), Vec::<String>::new());
}

/// Looks at both panes of each card, before and after its answer or its solution.
fn assert_nothing_is_covered(phone: &Phone, id: &str) {
    let click = |css: &str| {
        phone.0.eval(&format!("document.querySelector({css:?}).click()"));
        phone.0.wait_for_next_frame();
    };

    phone.open(id);
    // An assignment has no panes.
    while phone.has("[data-pane]") {
        if phone.has("[data-pane] .ending") {
            return phone.show("card");
        }
        phone.show("stage");
        phone.show("card");

        if phone.has(".offer") {
            click(".offer input");
            click("[type=submit]");
        } else if phone.has(".task") {
            while phone.has(".hints .button") {
                click(".hints .button");
            }
            click(if phone.has(".goals-row > .button") { ".goals-row > .button" } else { ".play" });
        }

        phone.0.wait_until(id, "document.querySelector('.lesson-ways .main, .ending')");
        phone.show("stage");
        phone.show("card");
        if !phone.has(".ending") {
            click(".lesson-ways .main");
        }
    }
}

#[test]
fn no_step_of_the_first_hour_covers_anything() {
    for size in SIZES {
        let phone = Phone::new(size);
        PATHS[0].lessons().into_iter().for_each(|it| assert_nothing_is_covered(&phone, it.id));
    }
}

#[test]
fn no_other_lesson_or_challenge_covers_anything() {
    let phone = Phone::new(SIZES[0]);
    let lessons = exercises_under_test(LESSONS, &["no-answer", "any-two-of-four"]);
    let challenges = exercises_under_test(CHALLENGES, &["nobody-leads", "all-servers-out"]);
    for listed in lessons.into_iter().chain(challenges) {
        if !PATHS[0].lessons().contains(&listed) {
            assert_nothing_is_covered(&phone, listed.id);
        }
    }
}
