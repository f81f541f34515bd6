//! A story or a run as one file of slides, read back by a library that knows nothing of the writer.

use browser::Page;
use undoc::{Block, Section};

use crate::printing::{A4_INCHES, printed_page_count};

/// Presses *Save slides*, and returns the slides of the file.
fn save_slides(page: &Page, file: &str) -> Vec<Section> {
    page.eval(
        "(() => { window.saved = {}; let last; URL.createObjectURL = (blob) => (last = blob, 'blob:none'); \
         HTMLAnchorElement.prototype.click = function () { saved[this.download] = last; }; })()",
    );
    page.click("Save slides…");
    page.wait_for_text(&format!("Saved as {file}."));

    let read = format!(
        "saved['{file}'].bytes().then((bytes) => done(new TextDecoder('utf-16').decode(Uint16Array.from(bytes))))"
    );
    let bytes: Vec<u8> =
        page.eval_async(&read).as_str().unwrap().chars().map(|it| it as u8).collect();
    undoc::parse_bytes(&bytes).expect("it is a presentation").sections
}

fn title(slide: &Section) -> Option<String> {
    slide.content.iter().find_map(|block| match block {
        Block::Paragraph(it) if it.is_heading() => Some(it.plain_text()),
        _ => None,
    })
}

fn description(slide: &Section) -> Option<&str> {
    slide.content.iter().find_map(|block| match block {
        Block::Image { alt_text, .. } => alt_text.as_deref(),
        _ => None,
    })
}

fn link(slide: &Section) -> Option<&str> {
    slide.content.iter().find_map(|block| match block {
        Block::Paragraph(it) => it.runs.iter().find_map(|run| run.hyperlink.as_deref()),
        _ => None,
    })
}

#[test]
fn a_story_is_saved_and_printed_from_the_teachers_notes() {
    let page = Page::open_on_website("#/teach/raft");
    let slides = save_slides(&page, "raft-story.pptx");
    let sentences = crate::talks::raft_sentences();

    let titles: Vec<String> = slides.iter().filter_map(title).collect();
    assert!(titles[0].starts_with("Raft: "), "{}", titles[0]);
    assert_eq!(titles[1..], sentences);
    for (stop, slide) in (0..).zip(&slides) {
        assert!(description(slide).unwrap().contains("n5, follower"), "{stop}");
        assert!(link(slide).unwrap().ends_with(&format!("/#/lab/raft?stop={stop}")), "{stop}");
    }

    // Android ends the call, and says so, before it lays out the pages.
    page.eval("(window.print = () => dispatchEvent(new Event('afterprint')), 0)");
    page.click("Print slides…");
    assert_eq!(printed_page_count(&page, A4_INCHES), slides.len() as u64);

    page.press_key("Shift");
    assert_eq!(page.eval("!document.querySelector('.deck-pages')"), true, "the notes print again");

    page.click("Print slides…");
    let pdf = page.send_cdp_command("Page.printToPDF", serde_json::json!({}));
    assert_eq!(page.eval(&format!("atob({}).includes('/lab/raft?stop=16)')", pdf["data"])), true);

    page.goto_url(link(&slides[5]).unwrap());
    page.wait_for_text(&sentences[4]);
}

#[test]
fn captions_with_markup_stay_text_in_a_deck() {
    let caption = "<b onclick=\"x\">a & b</b> ]]> </a:t>";
    let script = format!("lab bully seed=1\n1s say {caption}\n+1s stop");
    let page =
        Page::open(&format!("#/lab/bully?script={}", faultline_play::share::link::encode(&script)));
    page.choose_menu_item("Share", "Slides…");

    let slides = save_slides(&page, "bully-run.pptx");
    assert_eq!(slides.iter().filter_map(title).collect::<Vec<_>>()[1..], [caption]);

    page.eval("(window.print = () => {}, 0)");
    page.click("Print slides…");
    assert_eq!(page.eval("document.querySelectorAll('.deck-pages h2')[1].textContent"), caption);
}

#[test]
fn a_saved_picture_has_its_icons_in_place() {
    let page = Page::open("#/lab/breaker?stop=1");
    page.open_share();
    page.click("tab:File");
    page.eval("(URL.createObjectURL = (blob) => (window.saved = blob, 'blob:none'), HTMLAnchorElement.prototype.click = () => {}, 0)");
    page.click("Save images");
    page.wait_until("a picture", "window.saved");

    // An icon that has lost its transform lands at the picture's origin, where the breaker draws nothing.
    let darkest = page.eval_async(
        "createImageBitmap(saved).then((image) => { const context = new OffscreenCanvas(1920, 1080).getContext('2d'); \
         context.drawImage(image, 0, 0); done(Math.min(...context.getImageData(24, 156, 30, 30).data)); })",
    );
    assert_eq!(darkest, 255);
}

#[test]
fn the_links_of_a_deck_have_its_language() {
    let page = Page::open_on_website("#/lab/bully?lang=zh-CN");
    page.eval("(window.print = () => {}, 0)");
    page.choose_menu_item("分享", "幻灯片…");
    page.click("打印幻灯片…");
    page.wait_until(
        "the link",
        "document.querySelector('.deck-pages a')?.href.endsWith('?stop=0&lang=zh-CN')",
    );
}
