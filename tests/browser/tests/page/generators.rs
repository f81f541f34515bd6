//! Figures in the real output of site generators, each set up with the lines that the manual gives.
//!
//! The projects are in `tests/browser/courses`, and share the page `notes.md`.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use browser::{Page, base_url, repo_root};
use faultline_build::page::{copy_folder, remove_folder};
use faultline_build::{generators, npm, shell};
use serde_json::json;

const NOTES: &str = include_str!("../../courses/notes.md");

const FRAME: &str = "document.querySelector('fault-line iframe')";

/// Returns the first code block under the generator's heading in the manual, with the URL of the site under test.
fn setup_lines(generator: &str) -> String {
    let manual = include_str!("../../../../docs/course_pages.md");
    let (_, section) = manual.split_once(&format!("\n### {generator}")).expect("a set-up section");
    let (_language, lines) = section.split("```").nth(1).unwrap().split_once('\n').unwrap();
    lines.replace("https://HOST/", &base_url())
}

/// A working copy of a generator's project.
struct Project(PathBuf);

impl Project {
    fn copy(project: &str, name: &str) -> Project {
        let folder = shell::target_dir().join("browser/courses").join(name);
        remove_folder(&folder).unwrap();
        copy_folder(&repo_root().join("tests/browser/courses").join(project), &folder).unwrap();
        Project(folder)
    }

    fn append(self, file: &str, text: &str) -> Project {
        let path = self.0.join(file);
        fs::write(&path, fs::read_to_string(&path).unwrap_or_default() + text).unwrap();
        self
    }

    /// Runs a generator that writes into `out`, and returns the URL of that folder.
    fn build(&self, program: PathBuf, args: &[&str]) -> String {
        let url = browser::serve(&self.0.join("out"));
        shell::run(Command::new(program).args(args).env("SITE_URL", &url).current_dir(&self.0))
            .unwrap();
        url
    }
}

/// Returns the Python environment. Tests run in parallel, and only one of them may install it.
fn python() -> PathBuf {
    static PYTHON: std::sync::OnceLock<PathBuf> = std::sync::OnceLock::new();
    PYTHON.get_or_init(|| generators::python().unwrap()).clone()
}

/// Serves a reveal.js deck with this Markdown on its first slide, and returns the URL of its folder.
fn serve_deck(name: &str, markdown: &str) -> String {
    let deck = Project::copy("reveal", name).append("notes.md", markdown);
    let Project(folder) = deck.append("notes.html", &setup_lines("reveal.js"));
    copy_folder(&npm::dev_dependency_dir("reveal.js").unwrap().join("dist"), &folder.join("dist"))
        .unwrap();
    browser::serve(&folder)
}

fn open(url: &str, width: u32, scheme: &str) -> Page {
    let page = Page::blank();
    // The test server sends Faultline's own strict policy, but the generators write inline scripts.
    page.send_cdp_command("Page.setBypassCSP", json!({ "enabled": true }));
    page.set_viewport_size(width, 900);
    page.set_color_scheme(scheme);
    page.goto_url(url);
    page
}

fn wait_for_figure(page: &Page) {
    page.wait_until("the figure", "document.querySelector('fault-line').dataset.state === 'ready'");
}

fn wait_in_frame(page: &Page, condition: &str) {
    let holds = page.eval_in_frame(&format!(
        "new Promise((done) => {{ setInterval(() => ({condition}) && done(true), 20); setTimeout(done, 20000, false); }})"
    ));
    assert_eq!(holds, true, "{condition}");
}

fn wait_for_theme(page: &Page, theme: &str) {
    wait_in_frame(page, &format!("document.documentElement.dataset.scheme === '{theme}'"));
}

fn assert_notes_work(site: &str) {
    for (width, scheme) in [(390, "light"), (390, "dark"), (680, "light"), (680, "dark")] {
        eprintln!("{width} px, {scheme}");
        let page = open(&format!("{site}notes.html"), width, scheme);
        wait_for_figure(&page);
        wait_for_theme(&page, scheme);
        wait_in_frame(&page, "document.body.innerText.includes('errors < 50% & the')");
        wait_in_frame(
            &page,
            "document.querySelector('.figure').getBoundingClientRect().bottom <= innerHeight + 1",
        );
        page.wait_until(
            "the figure to fill its column and no more",
            &format!("(box => box.left >= 0 && box.right <= {width} && box.width > 0.7 * {width})({FRAME}.getBoundingClientRect())"),
        );
        let text = page.text();
        assert!(text.contains("This block stays code.") && !text.contains("lab breaker"), "{text}");

        let shows = |state: &str| {
            format!("document.querySelector('[data-lab][data-value]').textContent === '{state}'")
        };
        page.wait_until("the value", &shows("closed"));
        page.click("Break the service");
        page.wait_until("the action's effect", &shows("open"));
        let remote = "performance.getEntriesByType('resource').map(({ name }) => name)
            .filter((url) => url.startsWith('http') && new URL(url).hostname !== location.hostname)";
        assert_eq!(page.eval(remote), json!([]));
    }
}

#[test]
fn figures_work_in_mkdocs_material() {
    let site = Project::copy("mkdocs", "mkdocs")
        .append("docs/notes.md", NOTES)
        .append("mkdocs.yml", &setup_lines("MkDocs"))
        .build(python(), &["-m", "mkdocs", "build", "--strict", "--site-dir", "out"]);
    assert_notes_work(&site);

    let page = open(&site, 680, "light");
    // Instant navigation is ready once the theme has made the links absolute.
    page.wait_until(
        "instant navigation",
        "document.querySelector('article p a').getAttribute('href').startsWith('http')",
    );
    page.eval("window.isSameDocument = true");
    page.click("Read the notes");
    wait_for_figure(&page);
    assert_eq!(page.eval("window.isSameDocument"), true);
    page.eval("document.querySelector('label[title=Dark]').click()");
    wait_for_theme(&page, "dark");
}

#[test]
fn figures_work_in_sphinx() {
    let site = Project::copy("sphinx", "sphinx")
        .append("notes.md", NOTES)
        .append("conf.py", &setup_lines("Sphinx"))
        .build(python(), &["-m", "sphinx", "--fail-on-warning", "--quiet", ".", "out"]);
    assert_notes_work(&site);
}

#[test]
fn figures_work_in_mdbook() {
    let site = Project::copy("mdbook", "mdbook")
        .append("src/notes.md", NOTES)
        .append("theme/head.hbs", &setup_lines("mdBook"))
        .build(generators::mdbook().unwrap(), &["build", "--dest-dir", "out"]);
    assert_notes_work(&site);
}

#[test]
fn figures_work_in_reveal_js() {
    assert_notes_work(&serve_deck("reveal", NOTES));
}

#[test]
fn the_clicker_keeps_working_after_a_click_in_a_figure_a_lab_or_a_lesson() {
    for block in ["# figure: ui=figure\nlab breaker", "lab breaker", "# figure: learn=no-answer"] {
        eprintln!("{block}");
        let site = serve_deck("clicker", &format!("```faultline\n{block}\n```\n"));
        let page = open(&format!("{site}notes.html"), 1280, "dark");
        wait_for_figure(&page);

        // A frame receives clicks only after it has been painted.
        page.eval_in_frame(
            "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))",
        );

        let centre = page.centre_of(FRAME);
        for event in ["mouseMoved", "mousePressed", "mouseReleased"] {
            page.send_mouse_event(event, centre);
        }
        page.wait_until(
            "the frame to take the focus",
            &format!("document.activeElement === {FRAME}"),
        );

        for (key, slide) in [("PageDown", 1), ("PageDown", 2), ("PageUp", 1), ("PageUp", 0)] {
            page.press_key(key);
            page.wait_until("the slide to change", &format!("Reveal.getIndices().h === {slide}"));
        }
    }
}
