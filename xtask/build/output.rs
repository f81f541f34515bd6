//! Moves a built site into its folder, without touching any file that a build did not write.
//!
//! The folder may be a repository's checkout, or hold a host's own files such as `CNAME`. Each build therefore lists its
//! files in [`LIST_FILE_NAME`], and the next build replaces only those.

use anyhow::{Context, Result, bail};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Component, Path, PathBuf};

/// The list of the files that the last build wrote, one path per line.
pub const LIST_FILE_NAME: &str = ".faultline-files";

/// A part of `index.html` that identifies a Faultline site.
const SITE_MARK: &str = r#"property="og:site_name" content="Faultline""#;

/// Fails if `folder` holds another site, so that the error comes before the long compilation.
pub fn ensure_replaceable(folder: &Path) -> Result<()> {
    ensure_no_foreign_file(folder, &listed_files(folder), ["index.html"])
}

/// Copies the site in `staging` to `folder`, and deletes the files of the previous build that the new one lacks.
pub fn replace_site(staging: &Path, folder: &Path) -> Result<()> {
    let old = listed_files(folder);
    let new = relative_files(staging)?;
    copy_files(staging, folder, &new, &old)?;
    for stale in old.difference(&new).map(|file| folder.join(file)).filter(|it| it.is_file()) {
        fs::remove_file(&stale)?;
        // `remove_dir` fails for a folder that is not empty.
        let parents = stale.ancestors().skip(1).take_while(|parent| *parent != folder);
        _ = parents.into_iter().try_for_each(fs::remove_dir);
    }
    write_list(folder, &new)
}

/// Copies the files in `staging` to `folder`, and keeps the rest of the previous build.
pub fn add_files(staging: &Path, folder: &Path) -> Result<()> {
    copy_files(staging, folder, &relative_files(staging)?, &listed_files(folder))
}

fn copy_files(
    from: &Path,
    to: &Path,
    new: &BTreeSet<String>,
    old: &BTreeSet<String>,
) -> Result<()> {
    ensure_no_foreign_file(to, old, new.iter().map(String::as_str))?;
    fs::create_dir_all(to)?;

    // List the files first, so that an interrupted build leaves none that the next one would take for somebody else's.
    write_list(to, &old.union(new).cloned().collect())?;
    for file in new {
        let path = to.join(file);
        fs::create_dir_all(path.parent().unwrap_or(to))?;
        fs::copy(from.join(file), &path)
            .with_context(|| format!("{} cannot be written", path.display()))?;
    }
    Ok(())
}

fn ensure_no_foreign_file<'a>(
    folder: &Path,
    listed: &BTreeSet<String>,
    files: impl IntoIterator<Item = &'a str>,
) -> Result<()> {
    // Trunk and version 0.2.0 write no list. Their sites are overwritten, but nothing in them is deleted.
    let is_unlisted_build = listed.is_empty()
        && ["index.html", "faultline.html"].iter().any(|page| {
            fs::read_to_string(folder.join(page)).is_ok_and(|html| html.contains(SITE_MARK))
        });

    let is_foreign =
        |file: &&str| !listed.contains(*file) && folder.join(file).symlink_metadata().is_ok();
    if !is_unlisted_build && let Some(file) = files.into_iter().find(is_foreign) {
        bail!(
            "{} would be overwritten, but no build of Faultline wrote it.\n\
             Choose another folder, or move that file.",
            folder.join(file).display()
        );
    }
    Ok(())
}

/// Returns the files of the previous build. Ignores any path that leads out of the folder.
fn listed_files(folder: &Path) -> BTreeSet<String> {
    let list = fs::read_to_string(folder.join(LIST_FILE_NAME)).unwrap_or_default();
    let is_inside =
        |file: &&str| Path::new(file).components().all(|it| matches!(it, Component::Normal(_)));
    list.lines().filter(is_inside).map(String::from).collect()
}

fn write_list(folder: &Path, files: &BTreeSet<String>) -> Result<()> {
    let lines: String = files.iter().flat_map(|file| [file, "\n"]).collect();
    Ok(fs::write(folder.join(LIST_FILE_NAME), lines)?)
}

/// Returns the paths of all files in a folder and its subfolders, relative to it.
pub fn relative_files(folder: &Path) -> Result<BTreeSet<String>> {
    let relative =
        |file: &PathBuf| Ok(file.strip_prefix(folder)?.to_string_lossy().replace('\\', "/"));
    list_files_recursively(folder)?.iter().map(relative).collect()
}

/// Returns all files in a folder and its subfolders, sorted.
pub fn list_files_recursively(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(list_files_recursively(&path)?);
        } else {
            found.push(path);
        }
    }

    found.sort();
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a new folder with these files, each of which contains the folder's name.
    fn folder_with(name: &str, files: &[&str]) -> PathBuf {
        let folder = crate::shell::target_dir().join("output-tests").join(name);
        crate::page::remove_folder(&folder).unwrap();
        for file in files {
            fs::create_dir_all(folder.join(file).parent().unwrap()).unwrap();
            fs::write(folder.join(file), name).unwrap();
        }
        folder
    }

    #[test]
    fn a_build_replaces_the_previous_one_and_keeps_all_other_files() {
        let out = folder_with("checkout", &[".git/HEAD", "CNAME", "program/mine.txt"]);
        replace_site(&folder_with("first", &["index.html", "program/a/page.js"]), &out).unwrap();
        replace_site(&folder_with("second", &["index.html", "program/b/page.js"]), &out).unwrap();
        let files: Vec<_> = relative_files(&out).unwrap().into_iter().collect();
        let expected =
            [".git/HEAD", "CNAME", "index.html", "program/b/page.js", "program/mine.txt"];
        assert_eq!(files, [&[LIST_FILE_NAME][..], &expected].concat());
        assert_eq!(fs::read_to_string(out.join("index.html")).unwrap(), "second");
        assert!(!out.join("program/a").exists());
    }

    #[test]
    fn another_site_with_a_service_worker_is_left_as_it_is() {
        let out = folder_with("other", &["sw.js", ".git/HEAD"]);
        assert!(replace_site(&folder_with("third", &["index.html", "sw.js"]), &out).is_err());
        assert_eq!(
            relative_files(&out).unwrap().into_iter().collect::<Vec<_>>(),
            [".git/HEAD", "sw.js"]
        );
        assert_eq!(fs::read_to_string(out.join("sw.js")).unwrap(), "other");
    }

    #[test]
    fn a_site_of_an_earlier_version_is_overwritten() {
        let out = folder_with("earlier", &["sw.js", "CNAME"]);
        fs::copy(crate::shell::repo_root().join("index.html"), out.join("index.html")).unwrap();
        replace_site(&folder_with("fifth", &["index.html", "sw.js"]), &out).unwrap();
        assert_eq!(fs::read_to_string(out.join("sw.js")).unwrap(), "fifth");
        assert!(out.join("CNAME").exists());
    }

    #[test]
    fn a_list_cannot_name_a_file_outside_its_folder() {
        let parent = folder_with("parent", &["neighbour.txt", "site/CNAME"]);
        fs::write(parent.join("site").join(LIST_FILE_NAME), "../neighbour.txt\n\n").unwrap();
        replace_site(&folder_with("fourth", &["index.html"]), &parent.join("site")).unwrap();
        assert!(parent.join("neighbour.txt").exists());
    }
}
