//! Learners write what the nodes run, and nothing that they typed is lost.

use browser::Page;

/// Opens the editor and replaces its text as a person would.
fn write(page: &Page, text: &str) {
    page.click("Program");
    page.wait_until(
        "the editor has the focus",
        "document.activeElement?.matches('.program textarea')",
    );
    page.press("Control+a");
    page.keys(text);
}

/// The text in the editor.
fn written(page: &Page) -> String {
    let text = page.eval("document.querySelector('.program textarea').value");
    text.as_str().expect("a text").to_string()
}

#[test]
fn a_program_is_typed_run_and_handed_on_by_its_link() {
    let page = Page::open("#/lab/workbench?nodes=2");
    // The editor sets the second and the third line in by itself.
    write(&page, "def start():\nif me == 1:\nprint('hello from', me)");
    assert_eq!(written(&page), "def start():\n    if me == 1:\n        print('hello from', me)");
    page.press("Control+Enter");
    page.wait_until("the program runs", "location.hash.includes('program=')");
    page.click("Step");
    page.click("Events");
    page.wait_for_text("hello from 1");
    let other = Page::open(&page.route());
    other.click("Step");
    other.click("Events");
    other.wait_for_text("hello from 1");
}

#[test]
fn a_mistake_is_shown_at_its_line_and_the_text_stays() {
    let page = Page::open("#/lab/workbench?nodes=1");
    write(&page, "x = 1\ny = leader");
    page.click("Run this program");
    page.wait_until("the program runs", "location.hash.includes('program=')");
    page.click("Step");
    page.click("Program");
    page.wait_for_text("n1 stopped: line 2: NameError: name 'leader' is not defined");
    assert_eq!(page.text_of(".program .wrong"), "n1\n2");
    // What was typed and not run is there again after the dialog was closed, and after a reload.
    page.press("Control+End");
    page.keys("ship");
    page.click("Close");
    page.reload();
    page.click("Program");
    page.wait_until("the text is there", "!!document.querySelector('.program textarea')");
    assert_eq!(written(&page), "x = 1\ny = leadership");
    page.click("Back to the text that runs");
    assert_eq!(written(&page), "x = 1\ny = leader\n");
}

#[test]
fn escape_lets_tab_leave_the_editor_before_it_closes_it() {
    let page = Page::open("#/lab/workbench");
    page.click("Program");
    page.wait_until(
        "the editor has the focus",
        "document.activeElement?.matches('.program textarea')",
    );
    page.press("Tab");
    assert_eq!(page.eval("document.activeElement.matches('.program textarea')"), true);
    page.press("Escape");
    page.press("Tab");
    assert_eq!(page.focused().map(|it| it.name), Some("Run this program".to_string()));
    page.press("Escape");
    assert_eq!(page.eval("!document.querySelector('dialog[open]')"), true);
}

#[test]
fn an_assignment_is_solved_in_the_editor_kept_and_handed_in() {
    let page = Page::open("#/learn/one-recovery-per-crash");
    let edit = || {
        page.click("Edit the program");
        page.wait_until("the editor", "document.activeElement?.matches('.program textarea')");
    };
    edit();
    page.click("Run this program");
    page.wait_for_text("Not reached: No crash has two recoveries");
    assert!(page.has("Play"), "the run has stopped");
    edit();
    page.eval(
        "(area => { const at = area.value.indexOf('>= self.failure'); area.setSelectionRange(at, at + 1); })\
         (document.activeElement)",
    );
    page.keys("=");
    page.press("Control+Enter");
    page.wait_for_text("Act on the change from alive to dead");
    page.reload();
    edit();
    assert!(written(&page).contains("== self.failure_threshold"));
    page.click("Close");
    page.click("Hand in");
    page.set_value("Your name", "Ada");
    page.click("Make the text");
    page.wait_until(
        "the hand-in",
        "/\\[program [^]*seeds: 21 of 21/.test(document.querySelector('dialog textarea')?.value)",
    );
}

#[test]
fn a_worksheet_about_another_lab_does_not_fetch_the_interpreter() {
    let page = Page::open("#/worksheet");
    page.set_value(
        "The text of your lesson",
        faultline::play::lesson::text_of("no-answer").unwrap(),
    );
    page.click("Worksheet");
    page.wait_until("the sheet", "document.querySelector('.ask')");
    let fetched = |file| {
        page.eval(&format!(
            "performance.getEntriesByType('resource').some(it => it.name.endsWith('/{file}.wasm'))"
        ))
    };
    assert_eq!([fetched("request"), fetched("workbench")], [true, false]);
}
