//! A shared run is reproduced exactly, whenever and however it was shared, including through the address bar.

use browser::Page;
use faultline_play::{Limits, Script, run_script};
use rqrr::{Grid, SimpleGrid};
use serde_json::json;

/// A route with two scheduled actions, and the equivalent script.
const SCHEDULED_ACTIONS_ROUTE: &str = "#/lab/raft?seed=42&f=k1@1000~r1@2000~e@3000";
const SCHEDULED_ACTIONS_SCRIPT: &str = "lab raft seed=42\n1s crash n1\n2s restart n1\n3s stop\n";

/// The slider position of real-time speed.
const REAL_TIME_SLIDER_POSITION: &str = "9";

/// A shared run: a URL, or the text of a file.
enum SharedRun {
    Url(String),
    File(String),
}

/// A script that captures downloads instead of saving them.
const CAPTURE_DOWNLOADS_JS: &str = "(() => { window.saved = {}; let last; \
    window.URL.createObjectURL = (blob) => (last = blob, 'blob:none'); \
    window.HTMLAnchorElement.prototype.click = function () { last.text().then((text) => saved[this.download] = text); }; })()";

#[test]
fn every_sharing_method_reproduces_the_run_from_any_playback_position() {
    let prepared: Script = SCHEDULED_ACTIONS_SCRIPT.parse().expect("it is a script");
    let prepared = run_script(&prepared, Limits::default()).expect("it starts").digest;

    let page = Page::open_on_website(SCHEDULED_ACTIONS_ROUTE);
    let before = share_by_every_method(&page, "before");
    advance_to(&page, 1.2);
    page.kill(3);
    let during = share_by_every_method(&page, "during");
    let own = final_digest(&page);
    let after = share_by_every_method(&page, "after");
    assert_ne!(own, prepared, "the user killed one more node");

    let moments = [(during, &own), (before, &prepared), (after, &own)];
    for (taken, digest) in
        moments.into_iter().take(if crate::sample::is_full_run() { 3 } else { 1 })
    {
        for (how, taken) in taken {
            let page = Page::blank();
            match &taken {
                SharedRun::Url(address) => {
                    page.goto_url(address);
                    page.wait_for_control("Play");
                }
                SharedRun::File(text) => {
                    page.goto("");
                    paste_text(&page, text);
                    page.wait_for_control("Play");
                }
            }

            assert_eq!(&final_digest(&page), digest, "{how}");
        }
    }
}

/// Shares the run by every method, and returns each result with a label.
fn share_by_every_method(page: &Page, when: &str) -> Vec<(String, SharedRun)> {
    page.eval(CAPTURE_DOWNLOADS_JS);
    page.open_share();
    page.click("tab:Link");

    let shown = || page.eval("document.querySelector('.share textarea').value");
    let shown = || shown().as_str().expect("the value is a string").to_string();
    let link = shown();
    page.click("tab:QR code");

    let code = decode_qr_code(page);
    page.click("tab:File");
    page.click("Script .txt");
    page.wait_until("the script", "!!saved['raft.txt']");

    let file = page.eval("saved['raft.txt']").as_str().expect("the value is a string").to_string();
    page.click("tab:Embed");
    let frame = shown();
    let frame = frame.split('"').nth(1).expect("its source comes first").replace("&amp;", "&");
    page.click("Save for a course…");

    let package = "Object.entries(saved).find(([name]) => name.endsWith('.zip'))?.[1]";
    page.wait_until("the package", &format!("!!{package}"));
    let course = page.eval(&format!("{package}.match(/data-src=\"(faultline[^\"]*)/)[1]"));
    let course = course.as_str().expect("it opens the file").replace("&amp;", "&");
    page.press_key("Escape");

    // The address bar is updated to the same position as the link.
    let at = link.split('&').find(|part| part.starts_with("at=")).expect("the link has a position");
    if when != "before" {
        page.wait_until("the address", &format!("location.hash.includes('&{at}&')"));
    }

    let address = page.eval("location.href").as_str().expect("the value is a URL").to_string();
    // The single-file page needs no server.
    let disk = browser::file_url(browser::dist_dir());
    let single = format!("{disk}/faultline.html#/lab/raft?{}", url_fragment(&link));
    [
        ("the address bar", SharedRun::Url(address)),
        ("a link", SharedRun::Url(link)),
        ("a QR code", SharedRun::Url(code)),
        ("a frame", SharedRun::Url(frame)),
        ("a package", SharedRun::Url(format!("{disk}/{course}"))),
        ("the page in one file", SharedRun::Url(single)),
        ("a file", SharedRun::File(file)),
    ]
    .into_iter()
    .map(|(how, taken)| (format!("{how}, {when} it was played"), taken))
    .collect()
}

/// Returns the fragment of a link, which describes the run.
fn url_fragment(link: &str) -> &str {
    link.split_once('#').expect("it has a hash").1
}

/// Decodes the QR code on the page.
fn decode_qr_code(page: &Page) -> String {
    let dark = page.eval(
        "[...document.querySelector('.qr path').getAttribute('d').matchAll(/M(\\d+) (\\d+)h/g)].map(([, x, y]) => [+x, +y])",
    );
    let size = page.eval("document.querySelector('.qr').viewBox.baseVal.width - 8");
    let dark: Vec<(u64, u64)> = serde_json::from_value(dark).expect("the values are coordinates");
    let size = size.as_f64().expect("it is a number") as usize;
    let mut modules = vec![false; size * size];

    dark.iter().for_each(|(x, y)| modules[*y as usize * size + *x as usize] = true);
    let code = Grid::new(SimpleGrid::from_func(size, |x, y| modules[y * size + x]));
    code.decode().expect("it can be read").1
}

/// Steps from change to change until the run has reached this time.
fn advance_to(page: &Page, seconds: f64) {
    let clock = || page.text_of("[data-clock]").trim_end_matches(" s").parse().unwrap_or(0.0);
    while clock() < seconds {
        page.step_to_next_change();
    }
}

/// Plays the run to the end of its script, unless it is already there, and returns its digest.
fn final_digest(page: &Page) -> String {
    page.open_tab("Script");
    let digest = "document.querySelector('textarea.script').value.match(/^digest (.*)$/m)?.[1]";
    if page.eval(&format!("!{digest}")) == true {
        page.set_speed(REAL_TIME_SLIDER_POSITION);
        page.click("Play");
    }
    page.wait_until("the end", &format!("!!{digest}"));
    page.wait_until("it stands still", "!!document.querySelector('[data-playing=false]')");
    page.eval(digest).as_str().expect("the value is a string").to_string()
}

/// Pastes a text into the page.
fn paste_text(page: &Page, text: &str) {
    page.eval(&format!(
        "(() => {{ const clipboardData = new DataTransfer(); clipboardData.setData('text/plain', {}); \
          document.body.dispatchEvent(new ClipboardEvent('paste', {{ clipboardData, bubbles: true, cancelable: true }})); }})()",
        json!(text)
    ));
}

#[test]
fn a_script_can_be_pasted_or_dropped_on_the_catalogue() {
    let page = Page::open("");
    paste_text(&page, "hello");
    page.wait_for_text("his is not a script");
    paste_text(&page, "lab bully seed=3\n1s Kill Node 5\n2s stop\n");
    page.wait_until("the lab", "location.hash.startsWith('#/lab/bully')");
    page.wait_for_control("Play");

    // A lab accepts a pasted link as well as a script.
    paste_text(&page, &format!("{}{SCHEDULED_ACTIONS_ROUTE}", browser::base_url()));
    page.wait_until("the other lab", "location.hash.startsWith('#/lab/raft')");
    page.wait_for_control("Play");
}

#[test]
fn actions_survive_a_reload_without_adding_history_entries() {
    let page = Page::open("#/lab/bully?seed=1");
    let length = page.eval("history.length");
    page.kill(5);
    page.step_to_next_change();

    let clock = page.text_of("[data-clock]");
    page.wait_until("the address", "/f=k5@.*&at=/.test(location.hash)");
    let position = "document.querySelector('.scrubber').ariaValueText.match(/event ([0-9]+)/)[1]";
    page.wait_until("the moment", &format!("location.hash.includes(`at=${{{position}}}`)"));
    page.reload();
    page.wait_for_action("crash n5");
    assert_eq!((page.text_of("[data-clock]"), page.eval("history.length")), (clock, length));

    // An action in the past saves the earlier run, and a reload keeps both runs.
    page.step_to_previous_event();
    page.kill(4);
    page.wait_until("the new run", "location.hash.includes('k4@')");
    page.reload();
    page.wait_for_action("crash n4");
    assert_eq!(
        page.eval("document.querySelector('[data-chip]').ariaLabel.includes('scenario')"),
        false
    );
    page.choose_menu_item("Your runs", "First run…");
    page.wait_until("the earlier run", "!location.hash.includes('k4@')");

    // Following a link to the same lab starts the run that the link describes.
    page.eval("location.hash = '#/lab/bully?seed=1'");
    page.wait_until("a new run", "!document.querySelector('[data-chip]')");
    page.back();
    page.wait_for_action("crash n5");
}
