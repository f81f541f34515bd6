//! Course progress, and the pages for teachers.

use browser::Page;
use serde_json::json;

use crate::printing::{A4_INCHES, US_LETTER_INCHES, printed_page_count};

#[test]
fn teaching_notes_for_each_lab_fit_on_one_printed_page() {
    let page = Page::open("#/lab/raft");
    page.choose_menu_item("Menu", "Notes for teachers");
    page.wait_for_text("Show it in five minutes");
    page.wait_for_text("The leader in the minority");
    for lab in crate::sample::labs_under_test() {
        page.goto(&format!("#/teach/{}", lab.id));
        page.wait_until(
            "its notes",
            &format!("document.querySelector('h1')?.textContent === {:?}", lab.title),
        );

        assert_eq!(
            (printed_page_count(&page, A4_INCHES), printed_page_count(&page, US_LETTER_INCHES)),
            (1, 1),
            "{}",
            lab.id
        );
    }

    assert_eq!(page.console_errors(), Vec::<String>::new());
}

#[test]
fn course_schedule_has_the_selected_number_of_weeks() {
    let page = Page::open("#/");
    page.click("For teachers");
    page.wait_for_text("Term schedule");

    let weeks = || page.eval("document.querySelectorAll('.term tbody tr').length");
    assert_eq!(weeks(), 12);
    page.set_value("Weeks", "6");
    assert_eq!(weeks(), 6);

    page.click("How to write a lesson");
    page.wait_for_text("faultline check my-lesson.txt");
    assert_eq!(page.console_errors(), Vec::<String>::new());
}

#[test]
fn a_paths_last_lesson_leads_to_its_ending() {
    let page = Page::open("#/");
    page.wait_for_text("You have done 0 of");
    let count = |css: &str| page.eval(&format!("document.querySelectorAll('{css}').length"));
    let way_count = count(".way");

    // Finish every step but the last, which `#/next` finishes.
    let last = page.eval(
        "(ids => (ids.slice(0, -1).forEach(id => localStorage.setItem(`done-${id}`, 'done')), ids.at(-1)))\
         ([...document.querySelectorAll('.tile a')].map(it => it.hash.replace('#/lab/', 'story-').replace('#/learn/', '')))",
    );
    page.goto(&format!("#/next/{}", last.as_str().unwrap()));
    page.wait_for_text("What you learned");
    assert_eq!(page.eval("document.activeElement.id"), "path-ending-title");
    assert_eq!(count(".learned dt"), count(".tile"));
    assert_eq!(count(".to-repeat a"), 0);
    assert_eq!(count(".way"), way_count);

    page.tab_to("A university course A path…");
    page.press_key("Enter");
    page.wait_until("the next path", "!document.querySelector('.path-ending')");
    assert_eq!(page.route(), "#/course/university");
    assert_eq!(page.console_errors(), Vec::<String>::new());
}

#[test]
fn progress_can_be_imported_as_text_and_persists() {
    let page = Page::open("#/");
    page.wait_for_text("You have done 0 of");
    page.click("Move my progress");
    page.set_value("Your progress", "lab raft");
    page.click("Add this progress");
    page.wait_for_text("This text names no lesson");
    page.set_value("Your progress", "> leader-in-the-minority: done\n> slow-or-wrong: step 3");
    page.click("Add this progress");
    page.wait_for_text("You have done 1 of");
    page.wait_for_control("Raft Lesson Finished");

    // Restarting a finished lesson keeps it marked as done.
    page.goto("#/learn/leader-in-the-minority");
    page.wait_for_text("How many can fail?");
    page.goto("#/lab/raft");
    page.click("Faultline: all labs");
    page.wait_for_control("Raft Lesson Finished");
    page.wait_until("its place in the course", "!!document.activeElement.closest('#course-raft')");
    page.eval("document.querySelector('.tile [aria-current]').click()");
    page.wait_until("the next step", "location.hash.startsWith('#/lab/breaker')");
    page.goto("#/learn/slow-or-wrong");
    page.wait_for_text("Step 3 of");
    assert_eq!(page.console_errors(), Vec::<String>::new());
}

#[test]
fn an_embedded_page_neither_reads_nor_writes_progress() {
    let page = Page::open("#/");
    page.eval("localStorage.setItem('done-leader-in-the-minority', 'done')");
    page.eval(
        "(document.body.innerHTML = '<iframe width=1000 height=700></iframe>',
          document.querySelector('iframe').src = location.pathname + '?framed#/')",
    );
    let inside = "document.querySelector('iframe').contentDocument.body.innerText";
    page.wait_until("the course in the frame", &format!("{inside}.includes('You have done 0 of')"));
    assert_eq!(page.eval("localStorage.length"), json!(1));
}

#[test]
fn no_worksheet_section_is_split_across_pages() {
    let page = Page::open("#/teach/raft");
    page.click("Worksheet…");
    page.wait_for_text("Why do you think so?");
    assert!(!page.text().contains("Both n1 and n5"));

    let tall = "[...document.querySelectorAll('.worksheet :is(figure, .ask, header)')].filter(part => part.offsetHeight > 900).length";
    assert_eq!(page.eval(tall), 0);

    // The worksheet has seven steps, and two fit on each page.
    let pages = [printed_page_count(&page, A4_INCHES), printed_page_count(&page, US_LETTER_INCHES)];
    assert!(pages[0] <= 4 && pages[1] <= 4, "{pages:?}");
    page.click("Answer key");
    page.wait_for_text("Both n1 and n5");
    assert_eq!(page.console_errors(), Vec::<String>::new());
}

#[test]
fn custom_lesson_is_validated_and_rendered_as_a_worksheet() {
    let page = Page::open("#/worksheet");
    let text = "lesson Mine\nlab raft seed=1 load=0\nstep One\nwhen agreed: ask Who leads?\n\
        if agreed: Somebody\nif not agreed: Nobody\n+1s answer {leader} does.\n";
    page.wait_for_text("The text of your lesson");
    page.set_value("The text of your lesson", &text.replace("if not agreed", "if agreed"));
    page.click("Worksheet");
    page.wait_for_text("this choice is right, but so is the one in line 6");
    page.set_value("The text of your lesson", text);
    page.click("Worksheet");
    page.wait_for_text("Why do you think so?");
    assert_eq!(page.console_errors(), Vec::<String>::new());
}
