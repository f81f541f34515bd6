//! Packages of lessons and challenges, with the real page, on the `scorm-again` runtime.

use std::fs;

use faultline_course::lesson::without_solutions;
use faultline_course::package::{Item, Lessons};
use serde_json::{Value, json};

use super::{COURSE_PAGE_HTML, FilesByName, Learner, SCORM_PLAYER_HTML, unzip};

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
fn a_package_with_several_tasks_resumes_each_and_reports_their_mean() {
    let items = vec![
        custom_lesson(),
        built_in_item("quick-back", true),
        built_in_item("leader-in-the-minority", false),
    ];
    let learner = Learner::with_scorm_again_runtime(items);
    learner.page.eval("visit('index.html')");
    learner.submit_answer("Three");
    learner.wait_for_text("1 of 2 points.");
    learner.choose_task(1);
    learner.click("Send test traffic");
    learner.wait_for_text("5 of 5 points. Passed.");
    learner.leave_package();

    let core = "stored['index.html'].core";
    let result = learner.page.eval(&format!("[{core}.lesson_status, {core}.score.raw]"));
    assert_eq!(result, json!(["incomplete", "50"]));

    learner.page.eval("visit('index.html')");
    learner.wait_for_text("5 of 5 points. Passed.");
    learner.choose_task(0);
    learner.wait_for_lesson_text("You were right");
}

#[test]
fn a_package_keeps_a_program_that_was_not_run() {
    let learner =
        Learner::with_scorm_again_runtime(vec![built_in_item("one-recovery-per-crash", true)]);
    let editor = "frames[0]?.frames[0]?.document.querySelector('.cm-content')";
    let state = "API.LMSGetValue('cmi.suspend_data')";
    learner.open_item(1, "Run my code");
    learner.page.wait_until("the editor", editor);
    learner.page.eval(&format!("(window.untouched = {state}, {editor}.focus())"));

    learner.page.type_text("#");
    learner.page.wait_until("the edit is stored", &format!("{state} !== untouched"));
    let edited = learner.page.eval(&format!("{editor}.firstChild.textContent"));
    learner.leave_package();

    learner.open_item(1, "Run my code");
    learner.page.wait_until("the edit", &format!("{editor}?.firstChild.textContent === {edited}"));
}

/// A lesson that reports its opening state, and then whatever the test tells it to.
const MOCK_LESSON_HTML: &str = r#"<!doctype html><title>lesson</title><script>
  const opening = new URLSearchParams(location.hash.split("?")[1]).get("state") ?? "new";
  window.report = (state, points) =>
    parent.postMessage({ ns: "faultline", type: "progress", state, score: { points, of: 4, finished: points === 4 } }, "*");
  report(opening, 0);
  window.opened = opening;
</script>"#;

impl Learner {
    fn with_mock_lessons(ids: &[&str]) -> Learner {
        let items = ids.iter().map(|id| built_in_item(id, true)).collect();
        let lessons = Lessons { title: "Week 1".into(), items };
        Learner::new(SCORM_PLAYER_HTML, unzip(lessons.zip(MOCK_LESSON_HTML.as_bytes())))
    }

    /// Waits for the mock lesson, and returns the length of the state with which it has opened.
    fn opening_length(&self) -> Value {
        self.page.wait_until("the lesson", "frames[0]?.frames[0]?.opened");
        self.page.eval("frames[0].frames[0].opened.length")
    }

    /// Lets the mock lesson report a state of this length, and a score that is new on the page.
    fn report(&self, length: usize, points: u32) {
        self.opening_length();
        self.page.eval(&format!("frames[0].frames[0].report('x'.repeat({length}), {points})"));
        self.wait_for_text(&format!("{points} of 4 points."));
    }

    fn storage_notice(&self) -> String {
        let text = self.page.eval("frames[0].document.querySelector('#unkept').textContent");
        text.as_str().expect("it is a string").into()
    }

    fn choose_task(&self, index: usize) {
        self.page.eval(&format!(
            "(list => (list.selectedIndex = {index}, list.dispatchEvent(new Event('change'))))\
             (frames[0].document.querySelector('select'))"
        ));
    }
}

#[test]
fn a_long_state_is_kept_if_the_platform_can_and_the_learner_is_told_if_not() {
    for cuts_state in [false, true] {
        let learner = Learner::with_mock_lessons(&["program"]);
        learner
            .page
            .eval(&format!("(stateMax = 5000, cutsState = {cuts_state}, visit('item-1.html'))"));
        learner.report(4_106, 1);
        assert_eq!(learner.storage_notice(), "");
        learner.report(6_000, 2);
        assert!(learner.storage_notice().contains("no room for your latest work"));
        learner.leave_package();
        assert_eq!(learner.stored_value("core.score.raw"), "50");

        learner.page.eval("visit('item-1.html')");
        assert_eq!(learner.opening_length(), 4_106);
        learner.report(6_000, 2);
        learner.report(100, 3);
        assert_eq!(learner.storage_notice(), "");
    }
}

#[test]
fn a_course_reports_its_total_and_says_what_the_platform_cannot_keep() {
    let learner = Learner::with_mock_lessons(&["first", "second", "third", "fourth"]);
    let result = || ["core.lesson_status", "core.score.raw"].map(|it| learner.stored_value(it));
    learner.page.eval("(stateMax = 4096, visit())");
    learner.report(2_000, 4);
    assert_eq!(result(), ["incomplete", "25"]);

    learner.choose_task(1);
    learner.report(3_000, 2);
    assert!(learner.storage_notice().ends_with("keeps their points: first"));
    learner.choose_task(2);
    learner.report(3_000, 1);
    assert!(learner.storage_notice().contains("no room for your latest work"));
    learner.leave_package();
    assert_eq!(result(), ["incomplete", "43.75"]);

    learner.page.eval("visit()");
    learner.wait_for_text("All tasks: 43.75 %.");
    learner.choose_task(1);
    assert_eq!(learner.opening_length(), 3_000);
    for index in 1..4 {
        learner.choose_task(index);
        learner.report(10, 4);
    }
    assert_eq!(result(), ["passed", "100"]);
}

#[test]
fn own_homework_with_a_seed_from_the_name_starts_in_a_package() {
    let text = without_solutions(include_str!("../../../../grading/homework-with-seed.txt"));
    let hash = format!("/embed/learn?script={}", faultline_play::share::link::encode(&text));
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
