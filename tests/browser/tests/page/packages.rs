//! Course packages, opened by mocks that enforce the rules of Moodle's SCORM player and of a cmi5 player.
//!
//! Most tests replace the lab with a small mock page, which can produce any sequence of events immediately.

mod course;
mod lessons;

use browser::Page;
use course::{FilesByName, MockLms, StoreFault};
use faultline_course::package::{Package, Task};
use serde_json::{Value, json};
use std::fs;
use std::io::{Cursor, Read};

const MOCK_LAB_HTML: &[u8] = include_bytes!("packages/lab.html");
const SCORM_PLAYER_HTML: &str = include_str!("packages/scorm.html");

/// A mock course page that opens a package's URL in a frame.
const COURSE_PAGE_HTML: &str = r#"<!doctype html><title>course</title><link rel="icon" href="data:,"><body><script>
  window.visit = (src) => document.body.append(Object.assign(document.createElement("iframe"), { width: 900, height: 800, src }));
  window.leave = () => document.querySelector("iframe").remove();
</script></body>"#;

const GRADED_ROUTE: &str =
    "/embed/lab/bully?seed=1&f=k5@1000~3s_expect_not_agreed~5s_expect_agreed~6s_stop";

/// Builds a package and returns its files.
fn package_files(hash: &str, page: &[u8]) -> FilesByName {
    let package = Package { title: "Bully & its crash", id: "bully", hash, page, graded: true };
    let goals = vec!["Nobody agrees.".to_owned(), "Everybody agrees.".to_owned()];
    let task = Task { text: "Let the next one lead.".to_owned(), goals };
    unzip(package.zip_with(&task))
}

fn unzip(zip: Vec<u8>) -> FilesByName {
    let mut zip = zip::ZipArchive::new(Cursor::new(zip)).expect("it is a zip");
    let count = zip.len();
    let read = |index: usize| {
        let mut file = zip.by_index(index).expect("it is there");
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes).expect("it is stored");
        (file.name().unwrap().into_owned(), bytes)
    };
    (0..count).map(read).collect()
}

/// A learner's browser, and a course that serves the package and its launch page.
struct Learner {
    page: Page,
    lms: MockLms,
}

impl Learner {
    fn new(opener: &str, mut files: FilesByName) -> Learner {
        files.insert(String::new(), opener.as_bytes().to_vec());
        let page = Page::blank();
        let course = MockLms::start(files);
        page.goto_url(&course.url);
        Learner { page, lms: course }
    }

    fn in_scorm() -> Learner {
        Learner::new(SCORM_PLAYER_HTML, package_files(GRADED_ROUTE, MOCK_LAB_HTML))
    }

    fn in_cmi5() -> Learner {
        let mut files = package_files(GRADED_ROUTE, MOCK_LAB_HTML);
        // `crypto.randomUUID` is missing on pages served over plain HTTP from another computer.
        let index = String::from_utf8_lossy(&files["index.html"]).replacen(
            "<script",
            "<script>delete Crypto.prototype.randomUUID</script><script",
            1,
        );
        files.insert("index.html".to_owned(), index.into_bytes());
        Learner::new(COURSE_PAGE_HTML, files)
    }

    /// Opens the package and waits until the package has restored the run from the previous visit.
    fn open_package(&self, launch_js: &str) {
        self.page.eval(launch_js);
        let shown = "!!frames[0]?.document.querySelector('#goals b')?.textContent";
        self.page.wait_until("the package", shown);
    }

    fn open_scorm(&self) {
        self.open_package("visit()");
    }

    fn open_cmi5(&self) {
        self.open_package(&format!("visit({})", json!(self.lms.start_visit())));
    }

    /// Calls a method of the mock lab.
    fn call_lab(&self, call: &str) {
        self.page.eval(&format!("frames[0].frames[0].lab.{call}"));
    }

    fn leave_package(&self) {
        self.page.eval("leave()");
    }

    fn hide_page(&self) {
        self.page.eval(
            "(Object.defineProperty(frames[0].document, 'hidden', { value: true }), \
             frames[0].document.dispatchEvent(new Event('visibilitychange', { bubbles: true })))",
        );
    }

    fn wait_for_text(&self, text: &str) {
        let is_there = format!("frames[0].document.body.innerText.includes({})", json!(text));
        self.page.wait_until(&format!("“{text}”"), &is_there);
    }

    /// Returns a value of the SCORM data model that the mock LMS has stored.
    fn stored_value(&self, name: &str) -> Value {
        self.page.eval(&format!("stored['cmi.{name}'] ?? null"))
    }

    fn wait_for_stored_value(&self, name: &str, value: &str) {
        self.page.wait_until(
            &format!("{name} is {value}"),
            &format!("stored['cmi.{name}'] === {}", json!(value)),
        );
    }

    /// Waits until the xAPI statements of the current visit have exactly these verbs.
    fn wait_for_verbs(&self, verbs: &[&str]) {
        for _ in 0..1_000 {
            if self.lms.last_visit_verbs() == verbs {
                break;
            }
            self.page.wait_for_next_frame();
        }
        assert_eq!(self.lms.last_visit_verbs(), verbs, "{:#?}", self.lms.records().rejections);
    }
}

impl Drop for Learner {
    fn drop(&mut self) {
        if std::thread::panicking() {
            return;
        }
        assert_eq!(self.lms.records().rejections, [""; 0], "the course refused nothing");
        assert_eq!(self.page.eval("window.refused ?? []"), json!([]), "the course refused nothing");
        // The first visit requests a saved run that does not exist, and a test may cause more failed xAPI requests.
        let errors = self.page.console_errors();
        assert!(errors.iter().all(|error| error.contains("/xapi/")), "{errors:#?}");
    }
}

// ---- SCORM 1.2 ----

#[test]
fn learner_passes_immediately_and_permanently_after_meeting_all_goals() {
    let learner = Learner::in_scorm();
    learner.open_scorm();
    learner.wait_for_text("Let the next one lead.");
    learner.call_lab("check(3, 'met')");
    learner.wait_for_text("✓ Met: Nobody agrees.");
    learner.wait_for_stored_value("core.score.raw", "50");
    assert_eq!(learner.stored_value("core.lesson_status"), "incomplete");

    learner.call_lab("check(4, 'met')");
    learner.wait_for_stored_value("core.lesson_status", "passed");
    learner.wait_for_text("Passed.");

    // Later events do not change the result.
    learner.call_lab("back(4)");
    learner.call_lab("check(4, 'missed')");
    learner.wait_for_text("✗ Missed: Everybody agrees.");
    learner.leave_package();
    assert_eq!(learner.stored_value("core.lesson_status"), "passed");
    assert_eq!(learner.stored_value("core.score.raw"), "100");
}

#[test]
fn a_learner_who_misses_a_goal_can_step_back_and_pass() {
    let learner = Learner::in_scorm();
    learner.open_scorm();
    learner.call_lab("check(3, 'met')");
    learner.call_lab("check(4, 'missed')");
    learner.wait_for_text("Not every goal is met. Step back and try again.");
    learner.wait_for_stored_value("core.score.raw", "50");
    assert_eq!(learner.stored_value("core.lesson_status"), "incomplete", "it is not over yet");

    learner.call_lab("back(4)");
    learner.wait_for_text("○ To do: Everybody agrees.");
    learner.call_lab("check(4, 'met')");
    learner.wait_for_stored_value("core.lesson_status", "passed");
}

#[test]
fn a_learner_fails_only_by_leaving_with_a_missed_goal() {
    let learner = Learner::in_scorm();
    for (back, status) in [("back(4)", "incomplete"), ("step()", "failed")] {
        learner.open_scorm();
        learner.call_lab("check(3, 'met')");
        learner.call_lab("check(4, 'missed')");
        learner.wait_for_text("Step back and try again.");
        learner.call_lab(back);
        learner.leave_package();
        assert_eq!(learner.stored_value("core.lesson_status"), status, "after {back}");
    }

    learner.open_scorm();
    learner.wait_for_text("your result won't change");
    learner.leave_package();
    learner.page.eval("isNewAttempt = true");
    learner.open_scorm();
    learner.wait_for_text("○ To do: Nobody agrees.");
    learner.call_lab("check(3, 'met')");
    learner.call_lab("check(4, 'met')");
    learner.wait_for_stored_value("core.lesson_status", "passed");
}

#[test]
fn leaving_midway_saves_progress_and_records_the_session_time() {
    let learner = Learner::in_scorm();
    learner.open_scorm();
    learner.call_lab("check(3, 'met')");
    learner.wait_for_stored_value("core.score.raw", "50");

    let began = "(window.began = Date.now())";
    learner.page.eval(began);
    learner.page.wait_until("more than a second", "Date.now() - began > 1100");
    learner.call_lab("act()");
    learner.page.eval("(window.run = frames[0].frames[0].lab.state())");

    // The package polls the lab once a second.
    learner.page.wait_until("the run", "API.LMSGetValue('cmi.suspend_data') === run");
    learner.leave_package();
    assert_eq!(learner.stored_value("core.lesson_status"), "incomplete");
    assert_eq!(learner.stored_value("core.exit"), "suspend");
    assert_ne!(learner.stored_value("core.session_time"), "00:00:00");

    learner.open_scorm();
    learner.wait_for_text("✓ Met: Nobody agrees.");
    assert_eq!(learner.page.eval("frames[0].frames[0].lab.state() === run"), true);
    learner.call_lab("check(4, 'met')");
    learner.wait_for_stored_value("core.lesson_status", "passed");
}

#[test]
fn lms_pass_mark_applies_and_an_unfinished_attempt_stays_incomplete() {
    let learner = Learner::in_scorm();
    learner.page.eval("mark = '50'");
    learner.open_scorm();
    learner.call_lab("check(3, 'missed')");
    learner.wait_for_text("✗ Missed: Nobody agrees.");
    learner.leave_package();
    assert_eq!(learner.stored_value("core.lesson_status"), "incomplete");

    learner.open_scorm();
    learner.call_lab("check(4, 'met')");
    learner.wait_for_stored_value("core.lesson_status", "passed");
    assert_eq!(learner.stored_value("core.score.raw"), "50");
}

#[test]
fn scorm_state_is_not_committed_during_playback_until_the_page_is_hidden() {
    let learner = Learner::in_scorm();
    learner.open_scorm();
    let latest = "API.LMSGetValue('cmi.suspend_data') === frames[0].frames[0].lab.state()";
    for _ in 0..3 {
        learner.call_lab("step()");
        learner.page.wait_until("the run is with the course's page", latest);
    }

    assert_eq!(learner.page.eval("requests"), 0);
    learner.hide_page();
    learner.page.wait_until("it is stored", "requests === 1 && !!stored['cmi.suspend_data']");
    learner.leave_package();
    assert_eq!(learner.page.eval("requests"), 2);
}

// ---- xAPI ----

#[test]
fn cmi5_result_statements_are_sent_once_across_sessions() {
    let learner = Learner::in_cmi5();
    learner.open_cmi5();
    learner.wait_for_verbs(&["initialized"]);
    learner.call_lab("check(3, 'met')");
    learner.call_lab("check(4, 'missed')");
    learner.wait_for_text("Step back and try again.");
    learner.leave_package();
    learner.wait_for_verbs(&["initialized", "completed", "failed", "terminated"]);

    // A visit without any action does not record another failure.
    learner.open_cmi5();
    learner.wait_for_text("✗ Missed: Everybody agrees.");
    learner.leave_package();
    learner.wait_for_verbs(&["initialized", "terminated"]);

    learner.open_cmi5();
    learner.call_lab("back(4)");
    learner.call_lab("check(4, 'met')");
    learner.wait_for_verbs(&["initialized", "passed"]);
    learner.call_lab("back(4)");
    learner.call_lab("check(4, 'missed')");
    learner.wait_for_text("✗ Missed: Everybody agrees.");
    learner.leave_package();
    learner.wait_for_verbs(&["initialized", "passed", "terminated"]);

    learner.open_cmi5();
    learner.call_lab("back(4)");
    learner.call_lab("check(4, 'met')");
    learner.wait_for_text("Passed.");
    learner.leave_package();
    learner.wait_for_verbs(&["initialized", "terminated"]);
}

#[test]
fn the_launch_data_sets_the_pass_mark_and_return_url() {
    let learner = Learner::in_cmi5();
    let back = format!("{}#course", learner.lms.url);
    learner.lms.records().launch_data =
        json!({ "launchMode": "Normal", "masteryScore": 0.5, "returnURL": back });
    learner.open_cmi5();
    learner.call_lab("check(3, 'met')");
    learner.call_lab("check(4, 'missed')");
    learner.wait_for_verbs(&["initialized", "completed", "passed"]);
    learner.page.eval("frames[0].document.querySelector('#back').click()");
    learner.page.wait_until("the course", "frames[0].location.hash === '#course'");
    learner.wait_for_verbs(&["initialized", "completed", "passed", "terminated"]);
}

#[test]
fn cmi5_review_mode_records_no_result() {
    let learner = Learner::in_cmi5();
    learner.lms.records().launch_data = json!({ "launchMode": "Review", "masteryScore": 1.0 });
    learner.open_cmi5();
    learner.wait_for_text("your result won't change");
    learner.call_lab("check(3, 'met')");
    learner.call_lab("check(4, 'met')");
    learner.wait_for_text("Passed.");
    learner.leave_package();
    learner.wait_for_verbs(&["initialized", "terminated"]);
}

#[test]
fn cmi5_statements_are_resent_after_a_record_store_outage() {
    let learner = Learner::in_cmi5();
    learner.open_cmi5();
    learner.lms.records().is_down = true;
    learner.call_lab("check(3, 'met')");
    learner.call_lab("check(4, 'met')");
    learner.wait_for_text("Your course can't be reached.");
    learner.lms.records().is_down = false;
    learner.hide_page();
    learner.wait_for_verbs(&["initialized", "completed", "passed"]);
}

#[test]
fn a_failed_write_is_not_shown_as_a_pass_and_is_retried_without_repeating_a_statement() {
    for fault in [
        StoreFault::Refuses("PUT", 503),
        StoreFault::Refuses("POST", 404),
        StoreFault::LosesResponse,
    ] {
        let learner = Learner::in_cmi5();
        learner.open_cmi5();
        learner.wait_for_verbs(&["initialized"]);
        learner.lms.records().fault = Some(fault);
        learner.call_lab("check(3, 'met')");
        learner.call_lab("check(4, 'met')");
        learner.wait_for_text("Your result is not recorded.");
        learner.lms.records().fault = None;
        learner.hide_page();
        learner.wait_for_text("Passed.");
        learner.leave_package();
        learner.wait_for_verbs(&["initialized", "completed", "passed", "terminated"]);
    }
}

#[test]
fn a_result_that_is_lost_when_the_learner_leaves_is_sent_at_the_next_visit() {
    let learner = Learner::in_cmi5();
    learner.open_cmi5();
    learner.wait_for_verbs(&["initialized"]);
    learner.lms.records().fault = Some(StoreFault::Refuses("POST", 503));
    learner.call_lab("check(3, 'met')");
    learner.call_lab("check(4, 'met')");
    learner.wait_for_text("Your result is not recorded.");

    let requests = learner.lms.records().request_count;
    learner.leave_package();

    // Leaving sends the statements and the state.
    for _ in 0..1_000 {
        if learner.lms.records().request_count >= requests + 2 {
            break;
        }
        learner.page.wait_for_next_frame();
    }

    learner.lms.records().fault = None;
    learner.open_cmi5();
    learner.wait_for_verbs(&["initialized", "completed", "passed"]);
}

#[test]
fn an_actor_in_the_old_tin_can_format_is_converted() {
    let learner = Learner::in_cmi5();
    let mut url = url::Url::parse(&learner.lms.start_visit()).expect("it is a URL");
    let account =
        json!({ "accountServiceHomePage": "https://lms.example.org", "accountName": "42" });
    let actor = json!({ "objectType": "Person", "account": [account] }).to_string();
    let others: Vec<_> =
        url.query_pairs().into_owned().filter(|(name, _)| name != "actor").collect();

    url.query_pairs_mut().clear().extend_pairs(others).append_pair("actor", &actor);
    learner.open_package(&format!("visit({})", json!(url.as_str())));
    learner.wait_for_verbs(&["initialized"]);
}

#[test]
fn reused_launch_url_shows_a_notice_and_starts_no_session() {
    let learner = Learner::in_cmi5();
    let launch = json!(learner.lms.start_visit());
    learner.open_package(&format!("visit({launch})"));
    learner.leave_package();
    learner.wait_for_verbs(&["initialized", "terminated"]);
    learner.open_package(&format!("visit({launch})"));
    learner.wait_for_text("This visit can't be recorded.");
    learner.call_lab("check(3, 'met')");
    learner.wait_for_text("✓ Met: Nobody agrees.");
    learner.leave_package();
    learner.wait_for_verbs(&["initialized", "terminated"]);
}

// ---- with the real lab ----

fn learner_with_real_lab(opener: &str) -> Learner {
    let page = fs::read(browser::dist_dir().join("faultline.html")).expect("it was built");
    Learner::new(opener, package_files(GRADED_ROUTE, &page))
}

#[test]
fn a_run_saved_by_a_released_package_resumes_and_is_graded() {
    let learner = learner_with_real_lab(SCORM_PLAYER_HTML);
    let kept = "/lab/bully?seed=1&f=k5@1000~3s_expect_not_agreed~5s_expect_agreed~6s_stop&at=40";
    learner.page.eval(&format!("(stored['cmi.suspend_data'] = {}, 0)", json!(kept)));
    learner.open_scorm();
    learner.page.wait_until("the run", "frames[0].frames[0].location.hash.includes('at=40')");
    learner.wait_for_text("○ To do: Nobody agrees.");

    // The first goal requires that the nodes do not agree at 3 s. They agree long before then, so that goal is missed.
    learner.page.eval("frames[0].ask({ type: 'seek', t: 7000 })");
    learner.wait_for_text("✗ Missed: Nobody agrees.");
    learner.wait_for_text("✓ Met: Everybody agrees.");
    learner.wait_for_stored_value("core.score.raw", "50");
    learner.leave_package();
    assert_eq!(learner.stored_value("core.lesson_status"), "failed");

    let run = learner.stored_value("suspend_data");
    let run = run.as_str().expect("the run is a string");
    assert!(run.starts_with("/lab/bully?sum=") && run.contains("&seed=1&f=k5@1000"), "{run}");
}

#[test]
fn merely_opening_a_finished_run_does_not_complete_the_package() {
    let page = fs::read(browser::dist_dir().join("faultline.html")).expect("it was built");
    let hash = "/embed/lab/bully?seed=1&f=k5@1000~2s_expect_agreed~2s_stop&t=3000";
    let learner = Learner::new(SCORM_PLAYER_HTML, package_files(hash, &page));
    learner.open_scorm();
    learner.wait_for_text("✓ Met: Nobody agrees.");
    learner.leave_package();
    assert_eq!(learner.stored_value("core.lesson_status"), "incomplete");
}

#[test]
fn learner_can_rewind_and_pass_in_an_unmocked_lab() {
    let learner = learner_with_real_lab(COURSE_PAGE_HTML);
    learner.open_cmi5();
    let asks = |request: &str| learner.page.eval(&format!("frames[0].ask({{ {request} }})"));
    asks("type: 'seek', t: 7000");
    learner.wait_for_text("Step back and try again.");
    asks("type: 'seek', t: 2990");
    learner.wait_for_text("○ To do: Nobody agrees.");

    // Restart n5 just before the first goal is checked. n5 has not won its election by then, so the goal "Nobody
    // agrees" is met.
    asks("type: 'inject', act: 'restart n5'");
    asks("type: 'seek', t: 7000");
    learner.wait_for_text("Passed.");
    learner.wait_for_verbs(&["initialized", "completed", "passed"]);
}

// ---- Open edX ----

/// A mock of Open edX's JSInput problem. It connects through jschannel, restores the saved state, and requests the
/// grade and state on submission. The mock passes the replies through `decodeURI`.
const JSINPUT_PROBLEM_HTML: &str = r#"<!doctype html><title>problem</title><link rel="icon" href="data:,"><body><script>
  const answers = {};
  let isReady = false, calls = [], last = 0;
  const post = (message) => document.querySelector("iframe").contentWindow.postMessage(JSON.stringify(message), "*");
  addEventListener("message", ({ data }) => {
    const { id, method, params, result } = JSON.parse(data);
    if (method === "JSInput::__ready" && !isReady) {
      isReady = true;
      if (params === "ping") post({ method, params: "pong" });
      calls.forEach(post);
    } else if (id) answers[id](result);
  });
  const call = (name, params) => new Promise((told) => {
    const message = { id: ++last, method: `JSInput::${name}`, params };
    answers[last] = told;
    if (isReady) post(message);
    else calls.push(message);
  });
  window.show = (src, state) => {
    isReady = false;
    calls = [];
    document.body.replaceChildren(Object.assign(document.createElement("iframe"), { width: 900, height: 700, src }));
    return state ? call("setState", state) : undefined;
  };
  window.submit = async () => ({ answer: decodeURI(await call("getGrade", "")), state: decodeURI(await call("getState", "")) });
</script></body>"#;

#[test]
fn open_edx_receives_the_grade_and_state_and_restores_the_state() {
    let learner = Learner::new(JSINPUT_PROBLEM_HTML, FilesByName::new());
    let url = format!("{}jsinput.html#{GRADED_ROUTE}&t=7000", browser::base_url());
    learner.page.eval(&format!("(show({}), 0)", json!(url)));

    let submitted = learner.page.eval_async("submit().then(done)");
    assert_eq!(submitted["answer"], r#"{"met":1,"of":2}"#);
    let state = &submitted["state"];
    let run = state.as_str().expect("the state is a string");
    assert!(run.starts_with("/lab/bully?sum=") && run.contains("&seed=1&f="), "{run}");

    let url = format!("{}jsinput.html#{GRADED_ROUTE}", browser::base_url());
    learner.page.eval_async(&format!("show({}, {state}).then(done)", json!(url)));
    let again = learner.page.eval_async("submit().then(done)");
    assert_eq!(again["answer"], submitted["answer"]);
}

#[test]
fn a_cmi5_learner_gets_their_first_language_that_is_known() {
    let learner = Learner::in_cmi5();
    let preferences = json!({ "languagePreference": "de-DE,es-MX" });
    learner.lms.records().documents.insert("cmi5LearnerPreferences".into(), preferences);
    learner.open_cmi5();
    // Of several languages in a link, the last known one counts.
    assert_eq!(
        learner.page.eval("frames[0][0].location.hash.match(/lang=[^&]+/g)"),
        json!(["lang=es-MX", "lang=de-DE"])
    );
}
