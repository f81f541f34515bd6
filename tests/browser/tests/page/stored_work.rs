//! A learner's work in two tabs, under two names, in a frame and on another computer.

use browser::Page;

use super::submissions::submission_text;
use super::workbench::{begin_homework, editor_text, focus_editor};

const LESSON: &str = "lesson Two questions\nlab bully seed=1\n\
    step One\nask Who leads?\nright The highest\nwrong The lowest\n+0ms answer The highest wins.\n\
    step Two\nask Who follows?\nright The others\nwrong Nobody\n+0ms answer The others do.\n";

fn lesson_route() -> String {
    format!(
        "/learn?script={}&homework=1",
        LESSON.replace(' ', "%20").replace('\n', "%0A").replace('+', "%2B").replace('=', "%3D")
    )
}

fn answer(page: &Page, choice: &str) {
    page.click(choice);
    page.click("That is my answer");
    page.wait_until("the outcome", "document.querySelector('#lesson-outcome')");
}

/// Creates a submission, and returns its count of right answers.
fn right_answers(page: &Page, name: &str) -> String {
    let text = submission_text(page, name);
    assert!(!page.has_control("Did somebody else work here before you?"));
    page.press_key("Escape");
    text.split("[right answers: ").nth(1).and_then(|it| it.split(']').next()).expect(&text).into()
}

#[test]
fn homework_survives_an_older_tab_another_name_and_a_move() {
    let page = Page::open(&format!("#{}", lesson_route()));
    begin_homework(&page, "Zoë");
    let older = page.open_second_tab();
    page.goto(&format!("#{}", lesson_route()));
    page.wait_for_text("Working as Zoë");
    answer(&page, "The highest");

    let newer = page.switch_to_tab(older);
    page.wait_for_text("You were right");
    page.click("Next");
    // From here on, this tab hears of no change.
    page.eval("void Object.defineProperty(document, 'hidden', { value: true })");
    let older = page.switch_to_tab(newer);
    page.click("Next");
    answer(&page, "The others");
    let newer = page.switch_to_tab(older);
    answer(&page, "Nobody");
    page.reload();
    page.wait_for_text("Step 2 of 2");
    assert_eq!(right_answers(&page, "Zoë"), "2 of 2");

    page.goto("#/");
    page.click("Move my progress");
    page.wait_for_control("Your progress");
    let moved = page.eval("document.querySelector('.menu textarea').value");

    page.goto("#/learn/what-goes-first");
    page.click("Not you?");
    page.click("I am someone else");
    page.set_value("Your name", "Ben");
    page.click("Begin");
    page.switch_to_tab(newer);
    page.wait_for_text("Working as Ben");
    assert_eq!(right_answers(&page, "Ben"), "0 of 2");

    page.goto("#/");
    page.eval("localStorage.clear()");
    page.goto(&format!("#{}", lesson_route()));
    begin_homework(&page, "Ada");
    page.goto("#/");
    page.click("Move my progress");
    page.wait_for_control("Your progress");
    page.eval(&format!(
        "(it => (it.focus(), it.dispatchEvent(new Event('paste', {{ bubbles: true }})), \
         document.execCommand('insertText', false, {moved})))(document.querySelector('.menu textarea'))"
    ));
    page.click("Add this progress");
    page.wait_for_text("Added under the name Zoë. You are still working as Ada.");
    page.click("Switch to Zoë");
    page.wait_for_text("Working as Zoë");
    page.goto(&format!("#{}", lesson_route()));
    assert_eq!(right_answers(&page, "Zoë"), "2 of 2");
}

#[test]
fn a_program_is_shared_by_two_tabs_and_opens_again_with_its_lab() {
    let page = Page::open("#/lab/workbench");
    focus_editor(&page);
    let first = page.open_second_tab();
    page.goto("#/lab/workbench");
    focus_editor(&page);
    page.type_text("# one\n");

    page.switch_to_tab(first);
    page.wait_until(
        "the other tab's line",
        "document.querySelector('.cm-content').textContent.includes('# one')",
    );
    focus_editor(&page);
    page.type_text("# two\n");
    page.click("Run my code");
    page.wait_until("the new address", "location.hash.includes('?')");

    page.goto("#/about");
    page.goto("#/lab/workbench");
    assert!(editor_text(&page).starts_with("# two\n# one\n"), "{}", editor_text(&page));

    let lab = page.open_second_tab();
    page.goto(&format!("#{}", lesson_route()));
    begin_homework(&page, "Zoë");
    page.click("Not you?");
    page.click("I am someone else");
    page.switch_to_tab(lab);
    page.wait_until(
        "the next learner's lab",
        "document.querySelector('.cm-content')?.textContent.includes('# two') === false",
    );
}

#[test]
fn a_design_outlasts_the_story_and_the_visit() {
    let page = Page::open("#/lab/system");
    let shows_design = |is_shown: bool| {
        let has_part = "document.querySelector('.stage')?.textContent.includes('kiosk')";
        page.wait_until("the picture", &format!("{has_part} === {is_shown}"));
    };
    page.click("Explore");
    page.click("tab:Text");
    page.set_value(
        "Design as text",
        "users people\nservice kiosk\npeople -> kiosk\ngoal 99% within 500ms\n",
    );
    shows_design(true);
    page.wait_until("the design's address", "/[?&](program|script|zp|z)=/.test(location.hash)");

    // The second round returns to the address with which the page was opened.
    for _ in 0..2 {
        page.click("Back to the story");
        shows_design(false);
        page.wait_until("the story's address", "!/[?&](program|script|zp|z)=/.test(location.hash)");
        page.back();
        shows_design(true);
    }

    page.goto("#/about");
    page.goto("#/lab/system");
    shows_design(true);
}

#[test]
fn a_plain_frame_keeps_its_answers_across_a_reload() {
    let page = Page::open(&format!("#/embed{}", lesson_route()));
    begin_homework(&page, "Zoë");
    answer(&page, "The highest");

    page.reload();
    page.wait_for_text("You were right");
}

#[test]
fn a_task_says_at_once_that_it_cannot_keep_answers() {
    let page = Page::open(&format!("#/embed{}&remember=off", lesson_route()));
    page.wait_for_text("This frame cannot keep your answers");

    page.goto(&format!("#/embed{}&origin=*", lesson_route()));
    page.wait_until(
        "a frame whose host keeps them",
        "document.querySelector('.offer') && !document.querySelector('.unstored')",
    );

    page.eval("void (Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); })");
    page.goto(&format!("#{}", lesson_route()));
    page.wait_for_text("This browser cannot keep your answers");
    page.wait_for_control("Begin");
}

#[test]
fn a_teachers_lesson_outlasts_the_page() {
    let page = Page::open_on_website("#/grade");
    page.set_value("Task", "own");
    page.set_value("Lesson or challenge text", LESSON);
    page.reload();
    page.set_value("Task", "own");
    page.wait_until(
        "its link",
        "[...document.querySelectorAll('input')].some((it) => it.value.includes('questions'))",
    );
}

#[test]
fn a_corrected_name_keeps_the_answers_and_a_new_tab_asks_who_is_there() {
    let page = Page::open(&format!("#{}", lesson_route()));
    begin_homework(&page, "Zoe Mülelr");
    answer(&page, "The highest");
    page.click("Next");
    answer(&page, "The others");
    page.click("Next");

    page.click("Not you?");
    page.click("Cancel");
    page.wait_until("the dialog's end", "!document.querySelector('.name-dialog')");
    page.click("Not you?");
    page.set_value("Your name", "Zoë Müller");
    page.click("Correct my name");
    page.wait_for_text("Working as Zoë Müller");
    assert!(page.has_control("Submit your work"));
    page.reload();
    assert_eq!(right_answers(&page, "Zoë Müller"), "2 of 2");

    page.open_second_tab();
    page.goto(&format!("#{}", lesson_route()));
    page.wait_for_text("Are you Zoë Müller?");
    assert!(!page.text().contains("The others"));
    page.click("I am someone else");
    begin_homework(&page, "Zoe\u{308} Mu\u{308}ller");
    assert_eq!(right_answers(&page, "Zoë Müller"), "2 of 2");
}

#[test]
fn a_task_says_that_it_has_changed_since_the_stored_attempt() {
    let page = Page::open("#/about");
    let storage = include_str!("../../../released/5994bf03/storage.json");
    page.eval(&format!("void Object.assign(localStorage, {storage})"));
    page.goto("#/learn/four-of-five?homework=1");
    page.reload();

    page.click("Yes, show my work");
    page.wait_for_text("This task has changed");
    assert!(submission_text(&page, "O'Brien, Jr.").contains("[goals: 0 of 2]"));
}

#[test]
fn a_challenge_keeps_its_moves_across_a_reload() {
    let page = Page::open("#/learn/nobody-leads");
    page.wait_for_text("Leave five healthy servers");
    page.click("n1…");
    page.press_key("p");
    page.press_key("Shift+P");
    page.wait_for_text("This goal was not reached");
    page.click("Give me a hint");
    let screen = || (page.timeline_actions(), page.text_of(".clock"), page.text_of(".lesson-card"));
    let left = screen();
    assert_eq!(left.0.len(), 1);

    page.reload();
    page.wait_for_text("A leader needs three of the five");
    assert_eq!(screen(), left);

    page.click("Try again");
    page.reload();
    page.wait_for_text("A leader needs three of the five");
    assert_eq!(page.timeline_actions(), [""; 0]);
}

#[test]
fn a_lesson_keeps_its_first_answer_and_its_summary_until_it_starts_over() {
    let page = Page::open(&format!("#{}", lesson_route().replace("&homework=1", "")));
    answer(&page, "The lowest");
    page.reload();
    page.wait_for_text("Not quite");

    page.click("Next");
    answer(&page, "The others");
    page.click("Next");
    page.reload();
    page.wait_for_text("1 of 2 predictions right");

    page.click("Start over");
    page.reload();
    page.wait_for_control("The lowest");
}

#[test]
fn a_link_to_a_card_opens_it_once() {
    let page = Page::open("#/learn/leader-in-the-minority?card=2");
    answer(&page, "Only n1");
    page.click("Next");
    page.reload();
    page.wait_for_text("Your own cut");
}

#[test]
fn a_labs_practice_resumes_the_unfinished_round() {
    let round = "#/practice/raft/longer-log-wins/number=1";
    let page = Page::open(round);
    page.click("Refuse the vote");
    page.click("Next");
    page.goto("#/about");
    page.goto("#/practice/raft");
    page.wait_for_text("does not count towards your score");
    assert_eq!(page.route(), round);

    for _ in 0..2 {
        page.press_key("1");
        page.click("Next");
    }
    page.click("Another round");
    page.wait_until("another round", "/(\\/[a-z-]+){4}\\/number=/.test(location.hash)");
}

#[test]
fn a_check_that_ends_leaves_an_open_menu_alone() {
    let page = Page::open("#/learn/what-goes-first");
    page.wait_for_text("all features stay on");
    // The menu opens as soon as the check is shown, however fast the computer is.
    page.eval(
        "void new MutationObserver((_, observer) => { \
           if (!document.body.textContent.includes('with other random seeds')) return; \
           observer.disconnect(); \
           document.querySelector('.bar .menu-anchor.end > button').click(); \
         }).observe(document.body, { childList: true, subtree: true, characterData: true })",
    );
    page.set_value("Turns off first", "worth-per-ms");
    page.wait_for_text("what gives the least value for the time it takes");
    page.wait_for_next_frame();
    assert!(page.has_control("Submit"));
}
