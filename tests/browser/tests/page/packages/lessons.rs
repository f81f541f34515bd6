//! Packages of lessons and challenges, with the real page, on the `scorm-again` runtime.

use std::fs;

use faultline::play::embed::package::{Item, Lessons};
use faultline::play::lesson::without_solutions;
use serde_json::{Value, json};

use super::{COURSE_PAGE_HTML, FilesByName, Learner, unzip};

const CUSTOM_LESSON_TEXT: &str = "lesson Majorities\nlab raft seed=1 load=0\nstep Five\nwhen agreed: ask How many of five?\n\
    right Three\nwrong Two\nanswer More than half.\nstep Seven\nask How many of seven?\n\
    right Four\nwrong Six\nanswer More than half again.\n";

fn custom_lesson() -> Item {
    let query = url::form_urlencoded::Serializer::new(String::new())
        .append_pair("script", CUSTOM_LESSON_TEXT)
        .finish()
        .replace('+', "%20");
    Item { title: "Majorities".into(), hash: format!("/embed/learn?{query}"), is_challenge: false }
}

fn built_in_item(id: &str, is_challenge: bool) -> Item {
    Item { title: id.into(), hash: format!("/embed/learn/{id}"), is_challenge }
}

fn lesson_package_files(items: Vec<Item>) -> FilesByName {
    let program = fs::read(browser::dist_dir().join("faultline.html")).expect("it was built");
    unzip(Lessons { title: "Week 1".into(), items }.zip(&program))
}

impl Learner {
    fn with_scorm_again_runtime(items: Vec<Item>) -> Learner {
        let runtime =
            faultline_build::npm::dev_dependency_dir("scorm-again").expect("it can be installed");
        let mut files = lesson_package_files(items);
        files.insert(
            "scorm12.js".into(),
            fs::read(runtime.join("dist/scorm12.js")).expect("it has this file"),
        );

        let learner = Learner::new(include_str!("scorm-again.html"), files);
        learner.page.emulate_media("prefers-reduced-motion", "reduce");
        learner
    }

    fn open_item(&self, number: usize, text: &str) {
        self.page.eval(&format!("visit('item-{number}.html')"));
        self.wait_for_lesson_text(text);
        self.wait_for_text(" points.");
    }

    fn wait_for_lesson_text(&self, text: &str) {
        let lesson = "frames[0]?.frames[0]?.document.body?.innerText";
        self.page.wait_until(text, &format!("{lesson}?.includes({})", json!(text)));
    }

    fn click(&self, text: &str) {
        self.page.wait_until(text, &format!("!!control({})", json!(text)));
        self.page.eval(&format!("control({}).click()", json!(text)));
    }

    fn submit_answer(&self, choice: &str) {
        self.click(choice);
        self.click("That is my answer");
        self.wait_for_lesson_text("You predicted");
    }

    /// Returns the status and the score that the course has stored for an item.
    fn stored_result(&self, number: usize) -> Value {
        let core = format!("stored['item-{number}.html'].core");
        self.page.eval(&format!("[{core}.lesson_status, {core}.score.raw]"))
    }
}

#[test]
fn scorm_lesson_can_be_resumed_and_passed_after_a_failed_attempt() {
    let learner = Learner::with_scorm_again_runtime(vec![custom_lesson()]);
    learner.open_item(1, "How many of five?");
    learner.leave_package();
    assert_eq!(learner.stored_result(1), json!(["incomplete", ""]), "opening it earns nothing");

    learner.open_item(1, "How many of five?");
    learner.submit_answer("Three");
    learner.wait_for_text("1 of 2 points.");
    learner.click("Next");
    learner.wait_for_lesson_text("How many of seven?");
    learner
        .page
        .wait_until("the step", "frames[0].frames[0].document.querySelector('.steps .done')");
    learner.page.wait_for_next_frame();
    learner.leave_package();
    assert_eq!(learner.stored_result(1), json!(["incomplete", "50"]));

    learner.open_item(1, "How many of seven?");
    learner.submit_answer("Six");
    learner.wait_for_text("1 of 2 points. Not passed yet");
    learner.leave_package();
    assert_eq!(learner.stored_result(1), json!(["failed", "50"]));

    learner.open_item(1, "Majorities");
    learner.page.eval("frames[0].document.querySelector('#again').click()");
    learner.wait_for_text("0 of 2 points.");
    learner.submit_answer("Three");
    learner.click("Next");
    learner.submit_answer("Four");
    learner.wait_for_text("2 of 2 points. Passed.");
    learner.leave_package();
    assert_eq!(learner.stored_result(1), json!(["passed", "100"]));
}

#[test]
fn multi_item_package_stores_a_separate_result_per_item() {
    let items = vec![
        custom_lesson(),
        built_in_item("quick-back", true),
        built_in_item("leader-in-the-minority", false),
    ];
    let learner = Learner::with_scorm_again_runtime(items);
    learner.open_item(2, "shows only under high load");
    learner.click("Send test traffic");
    learner.wait_for_text("5 of 5 points. Passed.");
    learner.leave_package();

    learner.open_item(3, "How many can fail?");
    learner.leave_package();
    learner.open_item(1, "How many of five?");
    learner.submit_answer("Three");
    learner.wait_for_text("1 of 2 points.");
    learner.leave_package();
    let results = [1, 2, 3].map(|number| learner.stored_result(number));
    assert_eq!(
        json!(results),
        json!([["incomplete", "50"], ["passed", "100"], ["incomplete", ""]])
    );
}

#[test]
fn own_homework_with_a_seed_from_the_name_starts_in_a_package() {
    let text = without_solutions(include_str!("../../../../grading/homework-with-seed.txt"));
    let hash = format!("/embed/learn?script={}", faultline::play::link::encode(&text));
    let learner = Learner::with_scorm_again_runtime(vec![Item {
        title: "Own".into(),
        hash,
        is_challenge: true,
    }]);

    learner.page.eval("visit('item-1.html')");
    learner.wait_for_lesson_text("Write your name");
    learner.page.eval("frames[0].frames[0].document.querySelector('[name=name]').value = 'Ada'");
    learner.click("Begin");
    learner.wait_for_text("0 of 6 points.");
}

#[test]
fn package_opened_outside_an_lms_warns_that_nothing_is_recorded() {
    let mut files = lesson_package_files(vec![custom_lesson()]);
    files.extend(
        super::package_files(super::GRADED_ROUTE, super::MOCK_LAB_HTML)
            .into_iter()
            .filter(|(name, _)| name != "faultline.html"),
    );

    let learner = Learner::new(COURSE_PAGE_HTML, files);
    for page in ["item-1.html", "index.html"] {
        learner.page.eval(&format!("visit('{page}')"));
        let text = "frames[0].document.body?.innerText.includes('nothing is recorded')";
        learner.page.wait_until("the warning", text);
        learner.leave_package();
    }
}
