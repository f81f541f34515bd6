//! The teacher's page with real files from the disk.

use std::fs;
use std::path::{Path, PathBuf};

use browser::{Page, repo_root};

fn fixture(name: &str) -> PathBuf {
    repo_root().join("tests/grading").join(name)
}

/// Reloads the page, and returns whether it asked first. The driver always agrees.
fn asks_before_reload(page: &Page) -> bool {
    page.eval(
        "addEventListener('beforeunload', (it) => sessionStorage.asked = it.defaultPrevented)",
    );
    page.reload();
    page.eval("sessionStorage.asked") == "true"
}

#[test]
fn dropped_files_are_graded_and_no_marks_are_discarded_unasked() {
    let page = Page::open("#/grade");
    page.drop_files(".grade-in > p", &[&fixture("copied"), &fixture("downloads/brightspace.zip")]);
    page.wait_for_text("4 of 4 match their replay.");
    page.wait_for_text("copied/b.txt");

    page.drop_files(".grade-in > p", &[&fixture("cases/honest-answer.txt")]);
    page.wait_for_text("4 of 5 match their replay.");
    page.drop_files(".own-lessons input", &[&fixture("cases/quiz.txt")]);
    page.wait_for_text("5 of 5 match their replay.");

    let list = Path::new(env!("CARGO_TARGET_TMPDIR")).join("corrected-class.txt");
    for missing in ["Cy Cole", "Di Dunn"] {
        fs::write(&list, format!("Ann Able\n{missing}\n")).unwrap();
        page.choose_file("Class list (optional)…", &list);
        page.wait_for_text(missing);
    }
    assert!(!page.text().contains("Cy Cole"));

    page.click("All labs");
    page.wait_for_text("The course");
    page.back();
    page.wait_for_text("Di Dunn");

    page.eval("void (window.confirm = () => (window.wasAsked = true, false))");
    page.click("Clear");
    assert_eq!(page.eval("window.wasAsked"), true);
    page.wait_for_text("5 of 5 match their replay.");
    assert!(asks_before_reload(&page));
    assert!(!asks_before_reload(&page), "no marks are left");

    page.wait_for_text("it has no address that your learners can open");
    page.set_value("Task", "nobody-leads");
    page.click("Try it yourself");
    page.set_value("Your name", "Ada");
    page.click("Begin");
    page.click("Menu");
    page.wait_for_control("Submit");
    assert!(!page.has_control("Notes for teachers"), "they lead to the answer key");

    page.back();
    page.wait_until(
        "the task",
        "document.querySelector('.assign select')?.value === 'nobody-leads'",
    );
}
