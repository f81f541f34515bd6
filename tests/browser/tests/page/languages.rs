//! Choosing a language, and previewing translation files.

use browser::Page;
use serde_json::json;

const CATALOGUE_REQUESTS: &str = "performance.getEntriesByType('resource').filter(({ name }) => name.includes('/languages/')).length";

/// The first three lines of a PO file for a language that is not shipped.
const HEADER: &str = "msgid \"\"\nmsgstr \"Language: de\\nContent-Type: text/plain; charset=UTF-8\\nPlural-Forms: nplurals=2; plural=(n != 1);\\n\"\n\n";

fn wait_for_language(page: &Page, tag: &str) {
    page.wait_until(tag, &format!("document.documentElement.lang === '{tag}' && !document.querySelector('#loading, .later')"));
}

fn choose_language(page: &Page, name: &str) {
    page.eval("[...document.querySelectorAll('.bar .menu-anchor.end > button')].at(-1).click()");
    page.click(name);
}

/// Drops PO files, given their names and their entries.
fn drop_files(page: &Page, files: &[(&str, &str)]) {
    let header = json!(HEADER);
    let files = json!(files);
    page.eval_async(&format!(
        "const dataTransfer = new DataTransfer();
        for (const [name, entries] of {files}) dataTransfer.items.add(new File([{header}, entries], name));
        done(document.body.dispatchEvent(new DragEvent('drop', {{ dataTransfer, bubbles: true, cancelable: true }})));"
    ));
}

#[test]
fn a_link_comes_before_the_learners_choice_and_that_before_the_browser() {
    let page = Page::blank();
    let source = "Object.defineProperty(navigator, 'languages', { value: ['xx', 'es-MX', 'en'] })";
    page.send_cdp_command("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source }));
    page.goto("#/?lang=xx");
    wait_for_language(&page, "es");
    choose_language(&page, "English");
    wait_for_language(&page, "en");

    for (address, tag) in
        [("?a#/about", "en"), ("?lang=ES#/about", "es"), ("?lang=es#/about?lang=zh_CN", "zh-CN")]
    {
        page.goto(address);
        wait_for_language(&page, tag);
    }

    page.eval("location.hash = '/grade'");
    wait_for_language(&page, "en");
    page.eval("location.hash = '/glossary'");
    wait_for_language(&page, "zh-CN");
    assert!(page.route().ends_with("/glossary?lang=zh-CN"), "{}", page.route());
}

#[test]
fn english_needs_no_catalogue_and_switching_keeps_the_run() {
    let page = Page::open("#/lab/raft?lang=en&seed=1");
    assert_eq!(page.eval("document.querySelectorAll('.notice').length"), 0);
    page.click("Kill n4…");
    page.wait_until("the action in the URL", "location.hash.includes('f=')");
    assert_eq!(page.eval(CATALOGUE_REQUESTS), 0);

    let actions = page.timeline_actions();
    choose_language(&page, "Español");
    wait_for_language(&page, "es");
    assert!(page.route().ends_with("&lang=es"), "{}", page.route());

    choose_language(&page, "English");
    wait_for_language(&page, "en");
    page.wait_for_action(&actions[0]);
    assert_eq!(page.eval(CATALOGUE_REQUESTS), 1);
}

#[test]
fn the_readers_region_decides_the_script_and_the_decimal_mark() {
    for (own, tag, time) in [("es-MX", "es", "1.5"), ("es-ES", "es", "1,5"), ("zh-TW", "en", "1.5")]
    {
        let page = Page::blank();
        let source =
            format!("Object.defineProperty(navigator, 'languages', {{ value: ['{own}'] }})");
        page.send_cdp_command("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source }));
        page.goto("#/embed/lab/raft?seed=1&t=1500");
        wait_for_language(&page, tag);
        page.wait_for_text(time);
    }
}

#[test]
fn a_failed_download_gives_english_and_a_notice() {
    let page = Page::blank();
    page.send_cdp_command("Network.enable", json!({}));
    page.send_cdp_command("Network.setBypassServiceWorker", json!({ "bypass": true }));
    page.send_cdp_command("Network.setBlockedURLs", json!({ "urls": ["*/languages/*"] }));
    page.goto("#/about?lang=es");
    page.wait_until("the notice", "document.querySelector('.toasts .notice')");
    wait_for_language(&page, "en");
    // The browser may log the blocked request.
    page.console_errors();
}

#[test]
fn dropped_files_are_previewed_as_text_and_their_problems_have_lines() {
    let page = Page::open("#/course/all");
    drop_files(
        &page,
        &[
            ("good.po", "msgid \"The course\"\nmsgstr \"Der <u>Kurs</u>\"\n"),
            ("picture.po", "msgctxt \"thumbnail\"\nmsgid \"fault\"\nmsgstr \"<u>Fehler</u>\"\n"),
            ("wrong.po", "msgid \"Language: {language}\"\nmsgstr \"Sprache: {sprache}\"\n"),
            ("broken.po", "nonsense\n"),
        ],
    );

    wait_for_language(&page, "de");
    page.wait_for_text("Der <u>Kurs</u>");
    assert_eq!(page.eval("document.body.textContent.includes('<u>Fehler</u>')"), true);
    assert_eq!(page.eval("document.querySelectorAll('u').length"), 0);

    page.wait_for_control("Language: de");
    let report = page.text_of(".translation-preview").to_lowercase();
    assert!(report.contains("broken.po: line 4") && report.contains("wrong.po: line "), "{report}");

    page.click("End the preview");
    wait_for_language(&page, "en");
    page.wait_for_text("The course");
    assert!(!page.has_control("End the preview"));
}

/// Switches to Spanish, in which the text of the element must differ, and back to English.
fn switch_there_and_back(page: &Page, selector: &str) {
    let text = format!("document.querySelector('{selector}')?.textContent");
    let english = page.eval(&text);
    choose_language(page, "Español");
    page.wait_until("the translation", &format!("{text} && {text} !== {english}"));
    choose_language(page, "English");
    page.wait_until("the English text", &format!("{text} === {english}"));
}

#[test]
fn switching_keeps_the_runs_the_undo_history_and_the_selection() {
    let page = Page::open("#/lab/raft?lang=en&seed=1");
    page.click("Kill n4…");
    page.wait_until("the action in the URL", "location.hash.includes('f=')");

    let actions = page.timeline_actions();
    page.click("Undo");
    page.click("n2…");
    page.wait_until("the selection", "document.querySelector('.verbs')");
    switch_there_and_back(&page, ".verbs");
    drop_files(&page, &[("de.po", "")]);
    wait_for_language(&page, "de");
    page.choose_menu_item("Playhead…", "Redo");
    page.wait_for_action(&actions[0]);
}

#[test]
fn switching_keeps_a_hint_and_the_open_action_of_a_shift() {
    let page = Page::blank();
    for (route, control, result) in [
        ("no-answer", ".hints button", ".hints .revealed"),
        ("outage-1", ".operation", "#operation-details"),
    ] {
        page.goto(&format!("#/learn/{route}?lang=en"));
        let control = format!("document.querySelector('{control}')");
        page.wait_until("the control", &control);
        page.eval(&format!("{control}.click()"));
        page.wait_until(result, &format!("document.querySelector('{result}')"));
        switch_there_and_back(&page, result);
    }
}

#[test]
fn a_broken_file_keeps_the_preview_and_the_report_covers_nothing() {
    let page = Page::open("#/lab/request");
    page.set_viewport_size(1280, 800);
    drop_files(&page, &[("de.po", "msgid \"Look inside\"\nmsgstr \"Hineinsehen\"\n")]);
    page.wait_for_text("Hineinsehen");
    drop_files(&page, &[("de.po", "nonsense\n")]);
    page.wait_for_text("de.po: Line 4");
    assert!(page.text().contains("Hineinsehen"));

    let [report, lab] = [".translation-preview", ".lab"].map(area_of);
    let is_clear = format!("{report}.bottom <= {lab}.top && {lab}.bottom <= innerHeight");
    assert_eq!(page.eval(&is_clear), true);
}

#[test]
fn the_navigation_never_covers_the_button_of_a_spanish_question() {
    let page = Page::open("#/learn/leader-in-the-minority?lang=es");
    page.set_viewport_size(1024, 768);
    for selector in [".lesson-ways .spread ~ button", ".offer input"] {
        let control = format!("document.querySelector('{selector}')");
        page.wait_until(selector, &control);
        page.eval(&format!("{control}.click()"));
    }

    let [button, footer, card] = [".lesson-ask .main", ".lesson-ways", ".lesson-card"].map(area_of);
    page.wait_until(
        "the button",
        &format!("{button}.bottom <= Math.min({footer}.top, {card}.bottom)"),
    );
}

fn area_of(selector: &str) -> String {
    format!("document.querySelector('{selector}').getBoundingClientRect()")
}
