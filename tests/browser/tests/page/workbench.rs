//! The code editor for node programs. Text that a learner has typed must never be lost.

use std::hash::Hasher;

use browser::Page;
use faultline::labs::find;
use faultline_kit::Setup;
use faultline_play::share::link::Link;
use faultline_sim::Digest;

/// Waits for the editor, and moves the focus into it.
pub fn focus_editor(page: &Page) {
    page.wait_until("the editor", "!!document.querySelector('.cm-content')");
    page.eval("document.querySelector('.cm-content').focus()");
}

/// Replaces the editor's text by typing.
fn replace_editor_text(page: &Page, text: &str) {
    focus_editor(page);
    page.press_key("Mod+a");
    page.type_text(text);
}

/// Returns the visible lines of the editor.
pub fn editor_text(page: &Page) -> String {
    focus_editor(page);
    let text = page
        .eval("[...document.querySelectorAll('.cm-line')].map(it => it.textContent).join('\\n')");
    text.as_str().expect("a string").trim_end().to_string()
}

fn drop_program_file(page: &Page, text: &str) {
    page.eval(&format!(
        "(() => {{ const dataTransfer = new DataTransfer(); dataTransfer.items.add(new File([{text:?}], 'mine.py')); \
         document.body.dispatchEvent(new DragEvent('drop', {{ dataTransfer, bubbles: true, cancelable: true }})); }})()"
    ));
}

#[test]
fn program_can_be_edited_executed_and_shared_by_url() {
    let page = Page::open("#/lab/workbench?nodes=2");
    // The editor indents the second and the third line, even if a busy computer makes the parser run out of time.
    page.eval(
        "(() => { const now = Date.now; let lost = 0; Date.now = () => now() + (lost += 21); })()",
    );
    replace_editor_text(&page, "def start():\nif me == 1:\nprint('hello from', me)");
    assert_eq!(
        editor_text(&page),
        "def start():\n    if me == 1:\n        print('hello from', me)"
    );

    page.press_key("Control+Enter");
    page.wait_until("the program runs", "location.hash.includes('program=')");
    page.step_to_next_event();
    page.wait_for_text("hello from 1");

    let other = Page::open(&page.route());
    other.step_to_next_event();
    other.wait_for_text("hello from 1");
}

#[test]
fn compressed_program_url_runs_in_both_lab_and_embed_views() {
    let mut setup = Setup::new(find("workbench").unwrap(), 1);
    setup.set_program("def show():\n    return {'leader': 2}").unwrap();
    let hash = Link::new(setup).short_hash();
    assert!(hash.contains("zp="), "{hash}");
    for route in [format!("#{hash}"), format!("#/embed{hash}")] {
        let page = Page::open(&route);
        // The shared program makes n5 follow n2, which violates an invariant. The default program does not.
        page.wait_for_text("A promise is broken");
    }
}

#[test]
fn editor_highlights_the_error_line_and_preserves_edits_across_reloads() {
    let page = Page::open("#/lab/workbench?nodes=1");
    replace_editor_text(&page, "x = 1\ny = leader");
    page.click("Run my code");
    page.wait_for_text("NameError: name 'leader' is not defined");
    assert_eq!(page.text_of(".mark-line.is-error"), "y = leader");

    // Edits that have not run survive a reload.
    focus_editor(&page);
    page.press_key("Mod+End");
    page.type_text("# more");
    page.reload();
    assert!(editor_text(&page).ends_with("# more"));
    page.click("Discard edits");
    assert_eq!(editor_text(&page), "x = 1\ny = leader");
}

#[test]
fn a_runaway_program_stops_with_a_message() {
    let page = Page::open("#/lab/workbench?nodes=1");
    focus_editor(&page);
    drop_program_file(&page, "def key(x):\n    while True:\n        pass\nsorted([1, 2], key=key)");
    page.wait_for_text("computes without waiting");
    assert!(editor_text(&page).starts_with("def key(x):"));
}

const CRASH_NOTICE: &str = "document.querySelector('.editor-notice[role=alert]')";

#[test]
fn program_does_not_autostart_after_crashing_the_page() {
    let page = Page::open("#/");
    page.eval("localStorage.setItem('running-program', 'print(6 * 7)')");
    page.goto("#/lab/workbench?program=print(6%20*%207)");
    page.wait_for_text("it has not been started again");
    assert_eq!(editor_text(&page), "print(6 * 7)");
    page.click("Run my code");
    page.wait_until("the program runs", &format!("!{CRASH_NOTICE}"));
}

#[test]
fn a_program_that_runs_in_another_window_has_not_crashed() {
    let page = Page::open("#/");
    page.eval(
        "(localStorage.setItem('running-program', 'print(6 * 7)'), \
         (beat => { beat(); setInterval(beat, 100); })(() => localStorage.setItem('running-program-heartbeat', Date.now())))",
    );
    page.eval("location.hash = '#/lab/workbench?program=print(6%20*%207)'");
    assert_eq!(editor_text(&page), "print(6 * 7)");
    assert_eq!(page.eval(&format!("!!{CRASH_NOTICE}")), false);
}

#[test]
fn the_page_reports_edits_and_progress_that_it_could_not_save() {
    let page = Page::open("#/learn/one-recovery-per-crash");
    focus_editor(&page);
    page.eval("void (Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); })");
    page.type_text("# mine");
    page.wait_until(
        "the editor's warning",
        "!!document.querySelector('.editor-notice.is-unsaved')",
    );
    page.click("Run my code");
    page.wait_until(
        "the page's warning",
        "!!document.querySelector('.toasts[role=alert] .notice')",
    );
}

#[test]
fn a_small_laptop_shows_twenty_lines_and_the_editor_can_be_resized() {
    let page = Page::blank();
    page.set_viewport_size(1366, 650);
    page.goto("#/learn/linearizable-store");
    focus_editor(&page);
    page.type_text("#");
    page.wait_until("the draft's notice", "!!document.querySelector('.is-draft')");

    let size = |css: &str, side: &str| {
        page.eval(&format!("document.querySelector('{css}').getBoundingClientRect().{side}"))
            .as_f64()
            .unwrap()
    };

    let lines = size("#editor-code", "height") / size(".cm-line", "height");
    assert!(lines >= 20.0, "{lines}");
    let width = size(".workbench", "width");
    let divider = ".editor-divider[aria-orientation=vertical]";
    let x = size(divider, "x") + 6.0;
    let y = size(divider, "y") + 6.0;

    page.send_mouse_event("mousePressed", (x, y));
    page.send_mouse_event("mouseMoved", (x + 150.0, y));
    page.send_mouse_event("mouseReleased", (x + 150.0, y));
    page.wait_until(
        "the wider editor",
        &format!("document.querySelector('.workbench').offsetWidth > {width} + 100"),
    );
}

/// Enters a learner's name on the first screen of homework.
pub fn begin_homework(page: &Page, name: &str) {
    page.wait_for_text("Write your name");
    page.set_value("Your name", name);
    page.click("Begin");
}

#[test]
fn each_learner_at_a_shared_computer_has_their_own_draft() {
    let page = Page::open("#/learn/one-recovery-per-crash?homework=1");
    for name in ["Ada", "Ben"] {
        begin_homework(&page, name);
        assert_ne!(editor_text(&page), "# Ada");
        replace_editor_text(&page, &format!("# {name}"));
        page.click("Not you?");
        page.click("I am someone else");
    }
    begin_homework(&page, "Ada");
    assert_eq!(editor_text(&page), "# Ada");

    page.eval("void (Storage.prototype.setItem = () => { throw new Error('full'); })");
    page.eval("void (window.confirm = () => !(window.wasAsked = true))");
    replace_editor_text(&page, "# not stored");
    page.click("Not you?");
    page.click("I am someone else");
    page.wait_until("the question", "window.wasAsked");
    assert_eq!(editor_text(&page), "# not stored");
}

#[test]
fn starting_over_deletes_the_draft() {
    let page = Page::open("#/learn/one-recovery-per-crash");
    replace_editor_text(&page, "# mine");
    page.choose_menu_item("Menu", "Submit");
    page.click("Did somebody else work here before you?");
    page.eval("window.isOld = true");
    page.click("Delete it and start over");
    page.wait_until("the reload", "!window.isOld");
    assert_ne!(editor_text(&page), "# mine");
}

#[test]
fn a_draft_survives_viewing_and_running_the_solution() {
    let page = Page::open("#/learn/one-recovery-per-crash");
    focus_editor(&page);
    page.type_text("# mine");
    page.click("Give me a hint");
    page.click("Show me how");
    page.wait_until(
        "the solution",
        "!document.querySelector('.cm-content').textContent.includes('# mine')",
    );
    page.click("Run my code");
    page.wait_for_text("Act on the change from alive to dead");
    page.reload();
    page.click("Back to my program");
    page.wait_until(
        "the draft",
        "document.querySelector('.cm-content')?.textContent.includes('# mine')",
    );
    assert!(editor_text(&page).starts_with("# mine"), "{}", editor_text(&page));
}

#[test]
fn a_draft_saved_by_an_earlier_version_is_restored_until_discarded() {
    let setup = Setup::new(find("workbench").unwrap(), 1);
    let mut digest = Digest::default();
    digest.write(setup.program().unwrap().trim_end().as_bytes());

    let sum = digest.text();
    for name in [setup.variant().name, &sum] {
        let page = Page::open("#/lab/workbench");
        page.eval(&format!("localStorage.setItem('program workbench {name}', '{sum}\\nx = 1')"));
        page.reload();
        assert_eq!(editor_text(&page), "x = 1");
        page.click("Discard edits");
        page.reload();
        assert!(editor_text(&page).starts_with("class BullyElection:"));
    }
}

#[test]
fn lab_summary_states_the_interpreter_download_size() {
    let page = Page::open("#/lab/workbench?seed=1");
    page.step_to_next_event();
    let bytes = page.eval(
        "performance.getEntriesByType('resource').find(it => it.name.endsWith('/workbench.wasm')).encodedBodySize",
    );

    // The size varies slightly between builds, so either figure is right within 10 kB of a rounding boundary.
    let sizes =
        [-1e4, 1e4].map(|margin| format!("({:.1} MB)", (bytes.as_f64().unwrap() + margin) / 1e6));
    let summary = find("workbench").unwrap().summary;
    assert!(sizes.iter().any(|size| summary.contains(size)), "it is {bytes} bytes: {summary}");
}

#[test]
fn tab_key_moves_focus_out_of_the_editor_only_after_escape() {
    let page = Page::open("#/lab/workbench");
    focus_editor(&page);
    let has_focus = || page.eval("document.activeElement.matches('.cm-content')");
    page.press_key("Tab");
    assert_eq!(has_focus(), true);
    page.press_key("Escape");
    page.press_key("Tab");
    assert_eq!(has_focus(), false);
}

#[test]
fn an_assignment_is_checked_solved_saved_and_submitted() {
    let page = Page::open("#/learn/one-recovery-per-crash");
    focus_editor(&page);
    page.click("Run my code");
    page.wait_for_text("4 of 6 checks pass");
    page.eval("[...document.querySelectorAll('.checks .fails button')].pop().click()");
    page.wait_for_text("A promise is broken");

    let fixed =
        include_str!("../../../../src/labs/workbench/tests/programs/monitor-saves-counts.py");
    drop_program_file(&page, &format!("# mine\n{fixed}"));
    page.wait_for_text("6 of 6 checks pass");
    page.reload();
    assert!(editor_text(&page).starts_with("# mine"));

    // The submission has the latest edit, although it has not been run.
    page.type_text("# latest\n");
    page.choose_menu_item("Menu", "Submit");
    page.set_value("Your name", "Ada");
    page.click("Create submission");
    page.wait_until(
        "the hand-in",
        "/(?=[^]*# latest)[^]*seeds: 21 of 21/.test(document.querySelector('dialog textarea')?.value)",
    );

    // An edit that breaks the program costs no points.
    page.press_key("Escape");
    focus_editor(&page);
    page.type_text("def\n");
    page.choose_menu_item("Menu", "Submit");
    page.click("Create submission");
    page.wait_for_text("The submission contains an earlier program of yours");
    page.wait_until(
        "the earlier program",
        "document.querySelector('dialog textarea').value.includes('seeds: 21 of 21')",
    );
}

#[test]
fn a_solved_assignment_shows_no_failure_until_its_run_plays_again() {
    let page = Page::open("#/learn/two-phase-commit");
    focus_editor(&page);
    let program = include_str!("../../../../src/labs/workbench/tests/programs/commit-right.py");
    drop_program_file(&page, program);
    page.wait_for_text("Your program passes all checks");

    let is_shown = "getComputedStyle(document.querySelector('.lamp[data-lane=failure]')).visibility === 'visible'";
    assert_eq!(page.eval(is_shown), false);

    page.click("Play");
    page.wait_until("the lamps", is_shown);
}

#[test]
fn non_workbench_worksheet_does_not_fetch_the_interpreter() {
    let page = Page::open("#/worksheet");
    page.set_value(
        "The text of your lesson",
        faultline_course::lesson::text_of("no-answer").unwrap(),
    );
    page.click("Worksheet");
    page.wait_until("the sheet", "document.querySelector('.ask')");

    let fetched = |file| {
        page.eval(&format!(
            "performance.getEntriesByType('resource').some(it => it.name.endsWith('/{file}.wasm'))"
        ))
    };
    assert_eq!([fetched("request"), fetched("workbench")], [true, false]);

    assert_eq!(
        page.eval(
            "performance.getEntriesByType('resource').some(it => it.name.endsWith('/editor.js'))"
        ),
        false
    );
}
