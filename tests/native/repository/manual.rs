//! The manual's examples work, its reference is complete, and its links resolve.

use std::fs;
use std::path::{Path, PathBuf};

use faultline::labs::{ALL, find, request};
use faultline_course::lesson;
use faultline_play::script::ACTS;
use faultline_play::share::embed::Embed;
use faultline_play::share::link::{Link, pairs};
use faultline_play::story::Story;
use faultline_play::{Limits, Script, run_script};
use faultline_testkit::cases::Vocabulary;
use faultline_testkit::story::written_story_problems;
use regex::Regex;

const REPO_ROOT: &str = env!("CARGO_MANIFEST_DIR");

/// Returns the text of a file, given its path in the repository.
fn read_repo_file(path: impl AsRef<Path>) -> String {
    let path = Path::new(REPO_ROOT).join(path);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns the contents of a page's code blocks in this language.
fn code_blocks(page: &str, language: &str) -> Vec<String> {
    let text = read_repo_file(page);
    let fence = format!("{language}\n");
    let blocks = text.split("```").skip(1).step_by(2);
    blocks.filter_map(|block| block.strip_prefix(fence.as_str())).map(String::from).collect()
}

/// Returns a page's examples that start with `keyword`. The tutorial's `mylab` is a copy of the lab `request`.
fn examples_starting_with(page: &str, keyword: &str) -> Vec<String> {
    let examples =
        ["text", "faultline"].into_iter().flat_map(|it| code_blocks(page, it)).filter(|block| {
            block
                .lines()
                .find(|line| !line.starts_with("# "))
                .is_some_and(|line| line.starts_with(keyword))
        });

    let examples: Vec<_> = examples.map(|text| text.replace("lab mylab", "lab request")).collect();
    assert!(!examples.is_empty(), "{page} has no example that starts with `{keyword}`");
    examples
}

#[test]
fn example_scripts_run_without_failed_expectations() {
    for page in ["docs/scripts.md", "docs/adding_a_lab.md"] {
        let is_case = |text: &String| text.contains("\ntells ");
        for text in examples_starting_with(page, "lab ").into_iter().filter(|it| !is_case(it)) {
            let script: Script = text.parse().unwrap_or_else(|error| panic!("{error}\n{text}"));
            let outcome = run_script(&script, Limits::default()).unwrap();
            assert_eq!(outcome.problems, [], "{page}:\n{text}");
        }
    }
}

#[test]
fn the_script_reference_lists_every_action() {
    let page = read_repo_file("docs/scripts.md").replace("\\|", "|");
    for action in ACTS {
        assert!(page.contains(&format!("\n| `{}` |", action.name)), "{}", action.name);
    }
}

#[test]
fn example_links_parse_without_warnings() {
    let link = Regex::new(r#"#/(?:embed/)?lab/(\w+)\?([^\s`"]+)"#).unwrap();
    for page in ["docs/scripts.md", "docs/frames.md", "docs/embedding.md"] {
        let text = read_repo_file(page);
        assert!(link.is_match(&text), "{page} has no link");
        for found in link.captures_iter(&text) {
            let options = Embed::read(&pairs(&found[2]));
            let run = Link::read(find(&found[1]).unwrap(), &options.rest);
            assert_eq!([options.notices, run.notices].concat(), [""; 0], "{}", &found[0]);
        }
    }
}

#[test]
fn tutorial_lesson_is_valid() {
    for text in examples_starting_with("docs/adding_a_lab.md", "lesson ") {
        assert_eq!(lesson::check(&text, ALL), []);
    }
}

#[test]
fn tutorial_story_has_its_evidence_and_fails_if_it_stops_too_early() {
    let vocabulary = Vocabulary::of(&Path::new(REPO_ROOT).join("src/labs/request"));
    let problems = |text: String| {
        let story = Story::parse(text.leak(), &request::LAB).unwrap();
        assert_eq!(story.parts.iter().flat_map(|part| &part.captions).count(), 3);
        written_story_problems(&request::LAB, story, &vocabulary)
    };

    for text in examples_starting_with("docs/adding_a_lab.md", "problem:") {
        let too_early = problems(text.replace("550ms", "516ms"));
        assert!(too_early.iter().any(|it| it.contains("Not charged")), "{too_early:?}");
        assert_eq!(problems(text), [""; 0]);
    }
}

#[test]
fn tutorial_diffs_apply_to_the_request_lab() {
    let files = [
        "lib.rs",
        "content/mod.rs",
        "protocol/variants.rs",
        "protocol/node.rs",
        "view/machines.rs",
        "view/actions.rs",
    ];

    let source = files.map(|file| read_repo_file(format!("src/labs/request/{file}"))).concat();
    let diffs = code_blocks("docs/adding_a_lab.md", "diff");
    assert!(!diffs.is_empty());

    for diff in diffs {
        let before = diff.lines().filter_map(|line| line.strip_prefix([' ', '-']));
        let before = before.collect::<Vec<_>>().join("\n");
        assert_eq!(source.matches(before.as_str()).count(), 1, "{diff}");
    }
}

/// Returns the Markdown files directly in a folder of the repository.
fn markdown_files(folder: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(Path::new(REPO_ROOT).join(folder)).unwrap();
    let paths = entries.map(|entry| entry.unwrap().path());
    paths.filter(|path| path.extension().is_some_and(|extension| extension == "md")).collect()
}

/// Returns a page without its code blocks.
fn text_without_code_blocks(page: &Path) -> String {
    read_repo_file(page).split("```").step_by(2).collect()
}

/// Returns whether a page has a heading with this anchor, by GitHub's rules.
fn has_anchor(page: &Path, anchor: &str) -> bool {
    text_without_code_blocks(page).lines().filter(|line| line.starts_with('#')).any(|line| {
        let title = line.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        title.chars().filter(|c| c.is_alphanumeric() || "-_".contains(*c)).eq(anchor.chars())
    })
}

#[test]
fn every_relative_link_resolves() {
    // A target with a colon is an absolute URL or a rustdoc path.
    let link = Regex::new(r"\]\(([^\s:)]+)\)").unwrap();
    let mut count = 0;
    let mut broken = Vec::new();
    for page in [markdown_files(""), markdown_files("docs")].concat() {
        let text = text_without_code_blocks(&page);
        for found in link.captures_iter(&text) {
            let (file, anchor) = found[1].split_once('#').unwrap_or((&found[1], ""));
            let target =
                if file.is_empty() { page.clone() } else { page.parent().unwrap().join(file) };
            if !(target.exists() && (anchor.is_empty() || has_anchor(&target, anchor))) {
                broken.push(format!("{}: {}", page.display(), &found[1]));
            }
            count += 1;
        }
    }

    assert!(count > 50, "only {count} links were found");
    assert_eq!(broken, [""; 0]);
}

#[test]
fn the_index_lists_every_page() {
    let index = read_repo_file("docs/README.md");
    for page in markdown_files("docs") {
        let name = page.file_name().unwrap().to_string_lossy();
        assert!(name == "README.md" || index.contains(&format!("]({name})")), "{name}");
    }
}
