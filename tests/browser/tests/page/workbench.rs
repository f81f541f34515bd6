//! Learners write what the nodes run, and nothing that they typed is lost.

use std::hash::Hasher;

use browser::Page;
use faultline::labs::{Setup, find};
use faultline::play::link::Link;
use faultline::sim::Digest;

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

/// Opens the editor of an assignment.
fn edit(page: &Page) {
    page.click("Edit the program");
    page.wait_until("the editor", "document.activeElement?.matches('.program textarea')");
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
    page.open_tab("Events");
    page.wait_for_text("hello from 1");
    let other = Page::open(&page.route());
    other.click("Step");
    other.open_tab("Events");
    other.wait_for_text("hello from 1");
}

#[test]
fn a_shared_link_with_a_compressed_program_runs_it_in_a_lab_and_in_a_frame() {
    let mut setup = Setup::new(find("workbench").unwrap(), 1);
    setup.set_program("def show():\n    return {'leader': 2}").unwrap();
    let hash = Link::new(setup).short_hash();
    assert!(hash.contains("zp="), "{hash}");
    for route in [format!("#{hash}"), format!("#/embed{hash}")] {
        let page = Page::open(&route);
        // Only with this program does n5 follow n2.
        page.wait_for_text("A promise is broken");
    }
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
    page.press("Backspace");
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
fn a_draft_outlasts_a_look_at_the_solution_and_a_run_of_it() {
    let page = Page::open("#/learn/one-recovery-per-crash");
    edit(&page);
    page.keys("# mine");
    page.click("Close");
    page.click("Give me a hint");
    page.click("Show me how");
    edit(&page);
    assert!(!written(&page).contains("# mine"));
    page.click("Run this program");
    page.wait_for_text("Act on the change from alive to dead");
    page.reload();
    edit(&page);
    assert!(written(&page).starts_with("# mine"), "{}", written(&page));
}

#[test]
fn a_draft_that_an_earlier_version_kept_is_found_until_it_is_given_up() {
    let setup = Setup::new(find("workbench").unwrap(), 1);
    let mut digest = Digest::default();
    digest.write(setup.program().unwrap().trim_end().as_bytes());
    let sum = digest.text();
    for name in [setup.variant().name, &sum] {
        let page = Page::open("#/lab/workbench");
        page.eval(&format!("localStorage.setItem('program workbench {name}', '{sum}\\nx = 1')"));
        let opened = || {
            page.click("Program");
            page.wait_until("the editor", "document.activeElement?.matches('.program textarea')");
            written(&page)
        };
        assert_eq!(opened(), "x = 1");
        page.click("Back to the text that runs");
        page.click("Close");
        assert_eq!(opened(), *setup.program().unwrap());
    }
}

#[test]
fn the_lab_says_how_large_its_interpreter_is() {
    let page = Page::open("#/lab/workbench");
    page.click("Step");
    let bytes = page.eval(
        "performance.getEntriesByType('resource').find(it => it.name.endsWith('/workbench.wasm')).encodedBodySize",
    );
    let size = format!("({:.1} MB)", bytes.as_f64().unwrap() / 1e6);
    let summary = find("workbench").unwrap().summary;
    assert!(summary.contains(&size), "it is {size}: {summary}");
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
    edit(&page);
    page.click("Run this program");
    page.wait_for_text("Not reached: No crash has two recoveries");
    assert!(page.has("Play"), "the run has stopped");
    edit(&page);
    page.eval(
        "(area => { const at = area.value.indexOf('>= self.failure'); area.setSelectionRange(at, at + 1); })\
         (document.activeElement)",
    );
    page.keys("=");
    page.press("Control+Enter");
    page.wait_for_text("Act on the change from alive to dead");
    page.reload();
    edit(&page);
    assert!(written(&page).contains("== self.failure_threshold"));
    page.click("Close");
    page.choose("Menu", "Hand in");
    page.set_value("Your name", "Ada");
    page.click("Make the text");
    page.wait_until(
        "the hand-in",
        "/\\[program [^]*seeds: 21 of 21/.test(document.querySelector('dialog textarea')?.value)",
    );
}

#[test]
fn on_a_phone_the_goal_that_a_program_misses_comes_into_sight() {
    let page = Page::blank();
    page.set_size(390, 844);
    page.goto("#/learn/one-recovery-per-crash");
    edit(&page);
    page.click("Run this program");
    page.wait_until(
        "the missed goal is in sight",
        "(missed => missed && missed.getBoundingClientRect().bottom \
         <= document.querySelector('.lesson-ways').getBoundingClientRect().top)(document.querySelector('#lesson-missed'))",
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
