//! Rules about the source that the compiler does not enforce.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use regex::Regex;

const REPO_ROOT: &str = env!("CARGO_MANIFEST_DIR");

/// Every Rust file below a folder of `src`, with its text.
fn rust_sources(folder: &str) -> Vec<(PathBuf, String)> {
    let mut found = Vec::new();
    let mut folders = vec![Path::new(REPO_ROOT).join("src").join(folder)];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).expect("the folder can be read") {
            let path = entry.expect("the entry can be read").path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|ending| ending == "rs") {
                let text = fs::read_to_string(&path).expect("the file is text");
                found.push((path, text));
            }
        }
    }

    found.sort();
    assert!(!found.is_empty(), "there are sources in {folder}");
    found
}

/// Returns the lines of code that contain any of these words, ignoring comments.
pub fn lines_containing(folder: &str, words: &[&str]) -> Vec<String> {
    let mut found = Vec::new();
    for (path, text) in rust_sources(folder) {
        for (number, line) in text.lines().enumerate() {
            let code = line.split("//").next().unwrap_or(line);
            if let Some(word) = words.iter().find(|word| code.contains(*word)) {
                found.push(format!("{}:{}: {word}", path.display(), number + 1));
            }
        }
    }
    found
}

fn assert_words_absent(folder: &str, words: &[&str], why: &str) {
    let found = lines_containing(folder, words);
    assert!(found.is_empty(), "{why}:\n{}", found.join("\n"));
}

#[test]
fn every_lab_has_the_same_entries_and_says_where_to_start_reading() {
    for lab in faultline::labs::ALL {
        let root = Path::new(REPO_ROOT);
        let folder = Path::new(REPO_ROOT).join("src/labs").join(lab.id);
        let names =
            fs::read_dir(&folder).unwrap().map(|it| it.unwrap().file_name().display().to_string());
        let names: Vec<_> =
            names.filter(|it| !it.starts_with('.')).collect::<BTreeSet<_>>().into_iter().collect();
        assert_eq!(
            names,
            ["Cargo.toml", "content", "lib.rs", "protocol", "spec", "tests", "view"],
            "{}",
            lab.id
        );

        let introduction = fs::read_to_string(folder.join("lib.rs")).unwrap();
        let pointer =
            introduction.split("//!\n").find(|it| it.contains("Start reading")).expect(lab.id);
        for path in pointer.split('`').skip(1).step_by(2) {
            assert!(folder.join(path).exists() || root.join(path).exists(), "{}: {path}", lab.id);
        }
    }
}

#[test]
fn a_protocol_imports_nothing_about_checking_or_drawing() {
    let forbidden = Regex::new(r"(crate|super)::(\{[^;]*)?\b(spec|view)\b|faultline_(picture|draw)|::stage\b|\b(Spec|World)\b").unwrap();
    let files =
        rust_sources("labs").into_iter().filter(|(path, _)| path.iter().any(|it| it == "protocol"));

    let found: Vec<_> = files
        .filter_map(|(path, text)| {
            let code = text
                .split("#[cfg(test)]\nmod ")
                .next()?
                .lines()
                .filter_map(|it| it.split("//").next());

            Some((
                path,
                forbidden
                    .find(&code.into_iter().collect::<Vec<_>>().join("\n"))?
                    .as_str()
                    .to_owned(),
            ))
        })
        .collect();
    assert_eq!(found, []);
}

/// The folders whose code must behave identically natively and in wasm.
const PORTABLE_FOLDERS: [&str; 10] = [
    "sim",
    "rulebook",
    "kit",
    "picture",
    "labs",
    "play",
    "course",
    "grading",
    "diagrams",
    "controller",
];

#[test]
fn portable_code_reads_no_wall_clock() {
    for module in PORTABLE_FOLDERS {
        assert_words_absent(
            module,
            &["std::time", "Instant::now", "SystemTime"],
            "time comes from the world",
        );
    }
}

#[test]
fn portable_code_uses_only_ordered_maps() {
    for module in PORTABLE_FOLDERS {
        assert_words_absent(module, &["HashMap", "HashSet"], "hash maps have no order");
    }
}

#[test]
fn portable_code_uses_only_the_seeded_simulation_rng() {
    let others = ["StdRng", "SmallRng", "rand::rng(", "thread_rng", "getrandom"];
    for module in PORTABLE_FOLDERS {
        assert_words_absent(module, &others, "chance comes from the world's own streams");
    }
}

#[test]
fn portable_code_uses_no_platform_float_function() {
    let platform = [
        ".ln()",
        ".exp()",
        ".powf(",
        ".powi(",
        ".log10()",
        ".log2()",
        ".sin()",
        ".cos()",
        ".tan()",
        ".exp2()",
        ".cbrt()",
        ".ln_1p()",
        ".exp_m1()",
        ".hypot(",
        ".tanh()",
    ];

    for module in PORTABLE_FOLDERS {
        assert_words_absent(module, &platform, "use the libm crate");
    }
}

/// Returns the top-level modules of `src/ui` that a file refers to.
fn referenced_modules(path: &str, text: &str, modules: &BTreeSet<String>) -> BTreeSet<String> {
    let code: Vec<&str> =
        text.lines().map(|line| line.split("//").next().unwrap_or(line)).collect();
    let code = code.join("\n");

    // In a top-level module's own file, the crate root is `super`. In its submodules it is `super::super`.
    let first = !path.contains('/') || path.ends_with("/mod.rs");
    let above = if first { "super::" } else { "super::super::" };
    let uses = Regex::new(&format!(r"(?:crate::|\b{above})(?:\{{([^}}]*)\}}|(\w+))")).unwrap();
    let words = Regex::new(r"(?:^|,)\s*(\w+)").unwrap();

    let mut named = BTreeSet::new();
    for found in uses.captures_iter(&code) {
        match (found.get(1), found.get(2)) {
            (Some(group), _) => {
                named.extend(words.captures_iter(group.as_str()).map(|word| word[1].to_string()));
            }
            (None, Some(one)) => {
                named.insert(one.as_str().to_string());
            }
            (None, None) => {}
        }
    }

    named.retain(|name| modules.contains(name));
    named
}

#[test]
fn ui_modules_have_no_dependency_cycle() {
    let root = Path::new(REPO_ROOT).join("src/ui");
    let files: Vec<(String, String)> = rust_sources("ui")
        .into_iter()
        .map(|(path, text)| (path.strip_prefix(&root).unwrap().to_owned(), text))
        .map(|(path, text)| (path.to_string_lossy().replace('\\', "/"), text))
        .filter(|(path, _)| path != "lib.rs")
        .collect();

    let module = |path: &str| path.split(['/', '.']).next().unwrap_or_default().to_string();
    let modules: BTreeSet<String> = files.iter().map(|(path, _)| module(path)).collect();
    let mut needs: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (path, text) in &files {
        let mut named = referenced_modules(path, text, &modules);
        named.remove(&module(path));
        needs.entry(module(path)).or_default().extend(named);
    }

    assert!(needs["player"].contains("stage"), "module dependencies are detected: {needs:#?}");
    // Repeatedly remove a module without dependencies. Any modules that remain form a cycle.
    while let Some(free) = needs.iter().find(|(_, others)| others.is_empty()) {
        let free = free.0.clone();
        needs.remove(&free);
        for others in needs.values_mut() {
            others.remove(&free);
        }
    }

    assert!(needs.is_empty(), "these modules of `src/ui` form or depend on a cycle: {needs:#?}");
}

/// Rustfmt does not format the inside of `html!` and similar macros.
#[test]
fn a_line_has_at_most_120_columns_besides_one_string_or_comment() {
    let text = Regex::new(r##"(?s)//[^\n]*|r#".*?"#|'\\?"'|"(?:[^"\\]|\\.)*""##).unwrap();
    let mut too_long = Vec::new();

    for (path, source) in rust_sources("") {
        let blank = |it: &regex::Captures| it[0].replace(|c| c != '\n', "\0");
        for (index, line) in text.replace_all(&source, blank).lines().enumerate() {
            let longest_text = line.split(|c| c != '\0').map(str::len).max().unwrap_or(0);
            if line.chars().count() - longest_text > 120 {
                too_long.push(format!("{}:{}", path.display(), index + 1));
            }
        }
    }
    assert!(too_long.is_empty(), "break these lines:\n{}", too_long.join("\n"));
}

#[test]
fn no_test_is_ignored_and_none_sleeps() {
    let tests = [Path::new(REPO_ROOT).join("src"), Path::new(REPO_ROOT).join("tests")];
    let sleeping = concat!("thread::", "sleep");
    let ignored = concat!("#[", "ignore");
    for folder in tests {
        let folder = folder.to_string_lossy().into_owned();
        assert_words_absent(
            &folder,
            &[sleeping, ignored],
            "a test is a claim that is always checked",
        );
    }
}

#[test]
fn every_colour_has_a_fallback_for_browsers_without_light_dark() {
    let styles = Path::new(REPO_ROOT).join("styles");
    for file in fs::read_dir(&styles).unwrap().map(|entry| entry.unwrap().path()) {
        let has_colours = fs::read_to_string(&file).unwrap().contains("light-dark(");
        assert_eq!(has_colours, file.ends_with("tokens.css"), "{}", file.display());
    }

    let tokens = fs::read_to_string(styles.join("tokens.css")).unwrap();
    let (colours, fallback) = tokens.split_once("@supports not").unwrap();
    for colour in Regex::new(r"([\w-]+): light-dark\(([^,]+),").unwrap().captures_iter(colours) {
        assert!(fallback.contains(&format!("{}: {};", &colour[1], &colour[2])), "{}", &colour[0]);
    }
}

/// With one such selector anywhere, Chromium restyles much of the page whenever a picture gains or loses an element.
#[test]
fn no_has_selector_contains_an_attribute_a_negation_or_a_wildcard() {
    for file in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/styles")).unwrap().flatten()
    {
        let text = std::fs::read_to_string(file.path()).unwrap();
        for argument in text.split(":has(").skip(1).filter_map(|it| it.split(')').next()) {
            assert!(
                !argument.contains(['[', '*']) && !argument.contains(":not("),
                "{file:?}: {argument}"
            );
        }
    }
}
