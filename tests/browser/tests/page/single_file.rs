//! The single-file build, opened from disk in Chromium and Firefox, and included in a course package.

use browser::{Browser, Page, StoragePolicy};
use std::fs;
use std::path::PathBuf;

fn single_file_path() -> PathBuf {
    let file = browser::dist_dir().join("faultline.html");
    assert!(file.is_file(), "`cargo xtask build` makes {}", file.display());
    file
}

/// A script that captures downloads instead of saving them.
const CAPTURE_DOWNLOADS_JS: &str = "(() => { window.saved = {}; let last; \
    window.URL.createObjectURL = (blob) => (last = blob, 'blob:none'); \
    window.HTMLAnchorElement.prototype.click = function () { saved[this.download] = last; }; })()";

fn assert_opens_and_plays(browser: Browser) {
    let file = single_file_path();
    let bytes = fs::metadata(&file).expect("it was built").len();
    // The Python interpreter accounts for about a third of the file.
    assert!((100_000..=8_850_000).contains(&bytes), "{bytes} bytes");
    let page = Page::blank_in(browser, StoragePolicy::Allowed);
    page.goto_url(&format!("{}#/lab/raft?seed=1", browser::file_url(&file)));
    page.step_to_next_change();
    page.click("Step");
    page.click("Play");
    page.click("Pause");

    // The PNG export of the diagram is not blank.
    page.eval(CAPTURE_DOWNLOADS_JS);
    page.open_share();
    page.click("tab:File");
    page.click("Diagram .png");
    page.wait_until("the picture", "!!saved['raft.png']");
    let colours = page.eval_async(
        "createImageBitmap(saved['raft.png']).then((picture) => { \
           const canvas = Object.assign(document.createElement('canvas'), { width: picture.width, height: picture.height }); \
           const context = canvas.getContext('2d'); context.drawImage(picture, 0, 0); \
           const { data } = context.getImageData(0, 0, picture.width, picture.height); \
           const colours = new Set(); for (let at = 0; at < data.length; at += 4) colours.add((data[at] << 16) | (data[at + 1] << 8) | data[at + 2]); \
           done([picture.width, colours.size]); })",
    );
    assert_eq!(colours[0], 2_400);
    assert!(colours[1].as_u64() > Some(20), "{colours}");
    // The Rust source of the rules is in the file.
    page.press_key("Escape");
    page.open_tab("Rules");
    page.click("Rust source");
    page.wait_until("a source", "document.querySelectorAll('.source-lines li').length > 10");
    // The catalogue's thumbnails are in the file too.
    page.eval("location.hash = '#/course/all'");
    let labs = faultline::labs::LISTING.len();
    let pictures = "[...document.querySelectorAll('[id^=course-] .thumb svg')].filter((picture) => picture.children.length > 1).length";
    page.wait_until("every lab's picture", &format!("{pictures} === {labs}"));
    let loaded = page.eval("performance.getEntriesByType('resource').map(({ name }) => name).filter((name) => !/^(data|blob):/.test(name))");
    assert_eq!(loaded, serde_json::json!([]), "nothing is fetched");
    assert_eq!(page.console_errors(), [""; 0]);
}

#[test]
fn single_file_build_runs_a_lab_without_a_server() {
    assert_opens_and_plays(Browser::Chromium);
}

#[test]
fn single_file_build_runs_without_a_server_in_firefox() {
    assert_opens_and_plays(Browser::Firefox);
}

#[test]
fn share_dialog_downloads_the_single_file_build_and_a_course_package() {
    single_file_path();
    let page = Page::open("#/lab/bully?seed=1&f=k5@1000~5s_expect_agreed~6s_stop");
    page.eval(CAPTURE_DOWNLOADS_JS);
    page.open_share();
    page.click("tab:File");
    page.click("All of Faultline in one file…");
    page.wait_until("the file", "saved['faultline.html']?.size > 100000");
    page.click("tab:Embed");
    page.click("From the start…");
    page.click("View only");
    page.set_value("Title", "Who is next?");
    page.set_value("Task for the learner", "Kill the leader.");
    page.click("Save for a course…");

    let package = "Object.entries(saved).find(([name]) => /^faultline-bully-[0-9a-f]{8}.zip$/.test(name))?.[1]";
    page.wait_until("the package", &format!("{package}?.size > 100000"));
    let inside = page.eval_async(&format!(
        "{package}.text().then((text) => done(['imsmanifest.xml', 'cmi5.xml', 'tincan.xml', 'index.html', 'lms.js', 'licences.txt', 'Lucide Contributors', \
         'faultline.html#/embed/lab/bully?sum=', '&amp;seed=1&amp;f=k5@1000', '<title>Who is next?</title>', 'Kill the leader.', \
         'Every live node follows'].filter((part) => !text.includes(part))))"
    ));
    assert_eq!(inside, serde_json::json!([]), "all of these are in the package");
}

#[test]
fn single_file_build_can_save_a_copy_of_itself() {
    let page = Page::blank();
    page.goto_url(&format!("{}#/lab/bully?seed=1", browser::file_url(&single_file_path())));
    page.open_share();
    page.eval(CAPTURE_DOWNLOADS_JS);
    page.click("tab:File");
    page.click("All of Faultline in one file…");
    page.wait_until("the file", "saved['faultline.html']?.size > 100000");

    let copy = page.eval_async("saved['faultline.html'].text().then(done)");
    let copied = browser::repo_root().join("target/browser/copy.html");
    fs::create_dir_all(copied.parent().expect("the path has a parent")).expect("it can be made");
    fs::write(&copied, copy.as_str().expect("the value is a string")).expect("it can be written");
    page.goto_url(&format!("{}#/lab/raft?seed=1", browser::file_url(&copied)));
    page.click("Step");
}

#[test]
fn a_lesson_with_two_labs_opens_in_the_site_and_the_single_file() {
    let lesson = include_str!("../../../authoring/two-labs.txt");
    for url in [browser::base_url(), browser::file_url(&single_file_path())] {
        let page = Page::blank();
        page.goto_url(&format!("{url}#/about"));
        page.wait_for_control("All labs");
        page.eval(&format!(
            "(() => {{ const data = new DataTransfer(); data.setData('text/plain', {lesson:?}); \
             document.body.dispatchEvent(new ClipboardEvent('paste', {{ clipboardData: data, bubbles: true, cancelable: true }})) }})()"
        ));
        page.wait_for_text("won a majority of the votes");

        // The link opens without any lab that was downloaded before.
        page.reload();
        page.click("Next");
        page.wait_for_text("In Bully, the highest node leads.");
        assert_eq!(page.console_errors(), Vec::<String>::new());
    }
}

#[test]
fn a_page_from_a_disk_gives_out_no_address() {
    let page = Page::blank();
    let url = browser::file_url(&single_file_path());
    let assert_no_address = |advice: &str| {
        page.wait_for_text(advice);
        let fields = "[...document.querySelectorAll('input, textarea')].some((it) => it.value.includes('file:'))";
        assert_eq!(page.eval(&format!("{fields} || !!document.querySelector('.qr')")), false);
    };

    page.goto_url(&format!("{url}#/lab/bully?seed=1"));
    page.open_share();
    for tab in ["tab:Link", "tab:Embed", "tab:QR code", "tab:Present"] {
        page.click(tab);
        assert_no_address("open Faultline from a website");
    }

    for route in ["/teach/bully", "/grade"] {
        page.goto_url("about:blank");
        page.goto_url(&format!("{url}#{route}"));
        assert_no_address("open Faultline from a website");
    }
}
