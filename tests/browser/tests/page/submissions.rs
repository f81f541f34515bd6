//! A learner submits their work, and a teacher grades it in the page.

use browser::Page;

/// Solves the challenge by changing one setting, and waits until the other seeds have passed too.
fn solve_challenge(page: &Page) {
    page.wait_for_text("all features stay on");
    page.set_value("Turns off first", "worth-per-ms");
    page.wait_for_text("what gives the least value for the time it takes");
}

/// Returns the submission text for this name.
pub fn submission_text(page: &Page, name: &str) -> String {
    page.choose_menu_item("Menu", "Submit");
    page.set_value("Your name", name);
    page.click("Create submission");
    page.wait_until("the text", "document.querySelector('.hand-in textarea')");
    let text = page.eval("document.querySelector('.hand-in textarea').value");
    text.as_str().expect("the value is a string").to_string()
}

fn grade_table_cells(page: &Page) -> Vec<String> {
    let cells = page
        .eval("[...document.querySelectorAll('.grade td')].map(cell => cell.textContent.trim())");
    let cells = cells.as_array().expect("there is a table").iter();
    cells.map(|cell| cell.as_str().unwrap_or_default().to_string()).collect()
}

#[test]
fn a_challenge_is_solved_submitted_and_graded() {
    let page = Page::open("#/learn/what-goes-first");
    solve_challenge(&page);
    let text = submission_text(&page, "Ada <b>Lovelace</b>");
    assert!(text.contains("[goals: 2 of 2]\n[seeds: 4 of 4]"), "{text}");

    page.goto("#/grade");
    page.wait_for_text("Assign a task");
    let other = text.replace("[goals: 2 of 2]", "[goals: 1 of 2]").replace("Ada", "Bob");
    page.set_value(
        "Or paste submissions, one after another",
        &format!("{text}\nAnd this one:\n{other}"),
    );
    page.click("Grade these");
    page.wait_for_text("1 of 2 match their replay.");

    let cells = grade_table_cells(&page);
    let task = "What goes first?";
    assert_eq!(cells[..2], ["Ada <b>Lovelace</b>", "6 of 6"]);
    assert_eq!(cells[3..9], [task, "", "2 of 2", "4 of 4", "right", "Bob <b>Lovelace</b>"]);
    assert_eq!(cells[12..14], ["Bob <b>Lovelace</b>", ""]);
    assert_eq!(cells[15..20], [task, "", "2 of 2", "4 of 4", "wrong"]);
    assert_eq!(page.console_errors(), Vec::<String>::new());
}

#[test]
fn only_a_lesson_in_its_own_field_is_a_key() {
    let quiz = include_str!("../../../grading/cases/quiz.txt");
    let page = Page::open("#/grade");
    for text in [include_str!("../../../grading/cases/honest-answer.txt"), quiz] {
        page.set_value("Or paste submissions, one after another", text);
        page.click("Grade these");
    }
    page.wait_for_text("it is a lesson, not a submission");
    page.wait_for_text("Without a grade: 2.");

    page.click("Or paste your lesson");
    page.set_value("Your own lesson", quiz);
    page.click("Use it as the key");
    page.wait_for_text("Without a grade: 1.");
    assert_eq!(grade_table_cells(&page)[..2], ["Zoë Müller", "1 of 1"]);

    // A corrected key keeps the choices for the gradebook.
    page.set_value("Out of", "20");
    page.set_value("Your own lesson", &quiz.replace("do?", "do now?"));
    page.click("Use it as the key");
    page.wait_for_text("it was marked with your latest key");
    let out_of = "document.querySelector('[placeholder^=\"The sheet\"]')";
    page.wait_until("the form", out_of);
    assert_eq!(page.eval(&format!("{out_of}.value")), "20");
}

#[test]
fn learner_progress_persists_across_reloads_until_deleted() {
    let page = Page::open("#/learn/what-goes-first");
    solve_challenge(&page);
    page.reload();
    page.wait_for_text("all features stay on");
    page.choose_menu_item("Menu", "Submit");

    // Only stored work has this offer.
    page.click("Did somebody else work here before you?");
    page.click("Delete it and start over");
    page.wait_until("a new page", "!document.querySelector('.hand-in')");
    page.wait_for_text("all features stay on");

    let text = submission_text(&page, "Bob");
    assert!(text.contains("[goals: 0 of 2]"), "{text}");
    assert_eq!(page.console_errors(), Vec::<String>::new());
}

#[test]
fn seed_can_be_derived_from_the_learner_name() {
    let page = Page::open_on_website("#/grade");
    page.set_value("Task", "nobody-leads");
    page.click(
        "Derive the seed from each learner's name: runs differ, so copied solutions may fail",
    );
    page.wait_until(
        "the link",
        "[...document.querySelectorAll('input')].some(it => it.value.endsWith('/learn/nobody-leads?seed=name&homework=1'))",
    );
    page.goto("#/learn/nobody-leads?seed=name");
    page.wait_for_text("everybody gets a different run");
    page.set_value("Your name", "Ada Lovelace");
    page.click("Begin");
    page.wait_for_text("Leave five healthy servers");

    let text = submission_text(&page, "Ada Lovelace");
    let seed = text.lines().find(|it| it.starts_with("[seed: ")).expect("it has a seed");

    page.press_key("Escape");
    page.click("n1…");
    page.press_key("p");
    page.press_key("Shift+P");
    page.wait_for_text("This goal was not reached");
    page.click("Not you?");
    page.set_value("Your name", "Ada King");
    page.click("Correct my name");
    page.wait_for_text("Working as Ada King");

    let corrected = submission_text(&page, "Ada King");
    assert!(corrected.contains(seed) && corrected.contains("partition"), "{corrected}");
    assert_eq!(page.console_errors(), Vec::<String>::new());
}

#[test]
fn a_custom_lesson_is_played_and_submitted() {
    let lesson = "challenge Two left\nlab raft seed=3 load=0\nwhen agreed: try Crash somebody.\nallow crash\n\
        goal not agreed: Nobody leads.\nsolution crash leader\n";
    let page = Page::open("#/about");
    page.eval(&format!(
        "(() => {{ const data = new DataTransfer(); data.setData('text/plain', {lesson:?}); \
         document.body.dispatchEvent(new ClipboardEvent('paste', {{ clipboardData: data, bubbles: true, cancelable: true }})) }})()"
    ));
    page.wait_for_text("Crash somebody.");

    let text = submission_text(&page, "Ada");
    assert!(text.contains("[lesson: two-left "), "{text}");
    assert_eq!(page.console_errors(), Vec::<String>::new());
}

#[test]
fn the_form_gives_a_link_only_for_a_valid_text_and_leaves_out_its_solution() {
    let text = include_str!("../../../grading/homework-with-seed.txt");
    let solution = text.lines().position(|it| it.starts_with("solution")).expect("it has one");
    let link = "[...document.querySelectorAll('input')].find(it => it.value.includes('#/learn'))";
    let page = Page::open_on_website("#/grade");
    page.set_value("Task", "own");

    page.set_value(
        "Lesson or challenge text",
        &text.replacen("\nsolution", "\nsolution explode", 1),
    );
    page.wait_for_text(&format!("line {}, column", solution + 1));
    assert_eq!(page.eval(&format!("!!{link}")), false);

    page.set_value("Lesson or challenge text", text);
    page.wait_until("the link", link);
    assert_eq!(page.eval(&format!("{link}.value.includes('solution')")), false);

    let plain = text.replace("seed from name\n", "");
    let with_option = format!("{link}?.value.endsWith('&seed=name')");
    page.set_value("Lesson or challenge text", &plain);
    page.wait_until("a link without the option", &format!("{with_option} === false"));
    page.click("Derive the seed…");
    page.wait_until("the option", &with_option);
    page.set_value("Lesson or challenge text", &plain.replace("Open the", "Trip the"));
    page.wait_until("the edit", &format!("{with_option} && {link}.value.includes('Trip%20the')"));
}

#[test]
fn own_homework_with_a_seed_from_the_name_starts_as_a_link_and_in_a_frame() {
    let page = Page::open_on_website("#/grade");
    page.set_value("Task", "own");
    page.set_value(
        "Lesson or challenge text",
        include_str!("../../../grading/homework-with-seed.txt"),
    );

    let link =
        "[...document.querySelectorAll('input')].find(it => it.value.endsWith('&seed=name'))";
    page.wait_until("the link", link);

    let route = page.eval(&format!("{link}.value.split('#')[1]"));
    let route = route.as_str().expect("the route is a string");
    for (prefix, host) in [("#", ""), ("#/embed", "&origin=*")] {
        page.goto(&format!("{prefix}{route}{host}"));
        page.wait_for_text("Write your name");
        page.set_value("Your name", "Ada Lovelace");
        page.click("Begin");
        page.wait_for_text("Open the breaker by changing one setting.");
        assert!(submission_text(&page, "Ada Lovelace").contains("[seed: "));
        page.press_key("Escape");
    }
}

#[test]
fn the_teacher_chooses_the_task_the_column_and_teams() {
    let page = Page::open("#/grade");
    let ada = include_str!(
        "../../../grading/one-wrong-task/Ada Lovelace_101_assignsubmission_file_/homework.txt"
    );
    let cem = include_str!(
        "../../../grading/one-wrong-task/Cem Yilmaz_103_assignsubmission_file_/homework.txt"
    );

    page.set_value(
        "Or paste submissions, one after another",
        &(ada.replace("Ada Lovelace", "Ada & Ben") + cem),
    );
    page.click("Grade these");
    page.wait_for_text("2 of 2 match their replay.");

    let sheet = "Student,ID,Section,Homework 3 (55)\nPoints Possible,,,10\nAda,1,,\nBen,2,,\nCem Yilmaz,3,,\n";
    page.eval(&format!(
        "(() => {{ const list = new DataTransfer(); list.items.add(new File([{sheet:?}], 'class.csv')); \
         const input = document.querySelectorAll('.grade-in [type=file]')[2]; input.files = list.files; \
         input.dispatchEvent(new Event('change', {{ bubbles: true }})); \
         URL.createObjectURL = (blob) => (blob.text().then((text) => window.saved = text), 'blob:none'); \
         HTMLAnchorElement.prototype.click = () => {{}}; }})()"
    ));

    page.click("Allow teams: a submission by “Ada Lovelace & Ben Okafor” counts for both");
    page.set_value("Column to fill in", "Homework 3 (55)");
    page.click("Save for the gradebook (.csv)");
    page.wait_until(
        "one task",
        "/Ada,1,,10.00\\s+Ben,2,,10.00\\s+Cem Yilmaz,3,,\\s/.test(window.saved)",
    );
    page.click("The leader in the minority");
    page.click("Save for the gradebook (.csv)");
    page.wait_until(
        "both tasks",
        "/Ada,1,,5.00\\s+Ben,2,,5.00\\s+Cem Yilmaz,3,,2.78/.test(window.saved)",
    );
}

#[test]
fn a_moodle_archive_is_graded_into_a_gradebook_csv() {
    let page = Page::open("#/grade");
    let choose = |input: usize, name: &str, bytes: &[u8]| {
        page.eval(&format!(
            "(() => {{ const list = new DataTransfer(); list.items.add(new File([new Uint8Array({bytes:?})], '{name}')); \
             const input = document.querySelectorAll('.grade-in [type=file]')[{input}]; input.files = list.files; \
             input.dispatchEvent(new Event('change', {{ bubbles: true }})); }})()"
        ));
    };

    page.wait_for_control("Grade these");
    choose(0, "moodle.zip", include_bytes!("../../../grading/moodle.zip"));
    page.wait_for_text("4 of 4 match their replay.");
    choose(2, "sheet.csv", "Identifier,Full name,Grade,Maximum Grade\nParticipant 4712,李雷,,10\nParticipant 5,Ann Away,,10\n".as_bytes());
    page.wait_for_text("nothing was submitted");
    page.eval(
        "(URL.createObjectURL = (blob) => (blob.text().then((text) => window.saved = text), 'blob:none'), HTMLAnchorElement.prototype.click = () => {})",
    );
    page.click("Save for the gradebook (.csv)");
    page.wait_until(
        "the sheet",
        "/4712,李雷,[0-9.]+,10\\s+Participant 5,Ann Away,,10/.test(window.saved)",
    );
}

#[test]
fn homework_mode_hides_solutions_and_saves_progress_per_learner() {
    let page = Page::open_on_website("#/learn/what-goes-first");
    page.set_viewport_size(1440, 1000);
    page.choose_menu_item("Menu", "Share, embed or package");

    let link = "[...document.querySelectorAll('input')].some(it => it.value.endsWith('/learn/what-goes-first?homework=1'))";
    page.wait_until("the link", link);
    page.goto("#/learn/what-goes-first?homework=1");

    let begin = |name: &str| {
        page.wait_for_text("Write your name");
        page.set_value("Your name", name);
        page.click("Begin");
        page.wait_for_text(&format!("Working as {name}"));
    };

    begin("Ada");
    page.click("Give me a hint");
    page.click("Show me where to look");
    assert!(!page.text().contains("Show me how"));

    solve_challenge(&page);
    page.reload();
    page.click("Submit your work");
    page.wait_for_control("Create submission");
    page.press_key("Escape");
    page.click("Not you?");
    page.click("I am someone else");
    begin("Bob");
    assert!(submission_text(&page, "Bob").contains("[goals: 0 of 2]"));

    page.press_key("Escape");
    page.click("Not you?");
    page.click("I am someone else");
    begin("Ada");
    assert!(submission_text(&page, "Ada").contains("[goals: 2 of 2]"));
}
