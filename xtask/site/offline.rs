//! Makes the site installable and usable offline.

use anyhow::{Context, Result, anyhow, ensure};
use resvg::{tiny_skia, usvg};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::single_file::HTML_FILE_NAME;
use faultline_build::page::{self, PROGRAM_DIR, SERVICE_WORKER_SCRIPT};
use faultline_build::{languages, output, shell};

/// The web app manifest.
pub const MANIFEST_FILE_NAME: &str = "manifest.webmanifest";

/// The icon sizes that browsers require for installation, in pixels.
const ICON_SIZES: [u32; 2] = [192, 512];

/// Returns the icons' file names.
pub fn icon_names() -> impl Iterator<Item = String> {
    ICON_SIZES.into_iter().map(|size| format!("icon-{size}.png"))
}

/// Writes the manifest and its icons.
pub fn write_offline_support(dist: &Path) -> Result<()> {
    let assets = shell::repo_root().join("assets");
    fs::copy(assets.join(MANIFEST_FILE_NAME), dist.join(MANIFEST_FILE_NAME))?;
    let icon = fs::read_to_string(assets.join("favicon.svg"))?;
    for (name, size) in icon_names().zip(ICON_SIZES) {
        fs::write(dist.join(name), render_png(&icon, size)?)?;
    }
    Ok(())
}

/// Lists the files of a full offline copy for `assets/offline.js`, each with its size after gzip, which most hosts use.
pub fn write_file_list(dist: &Path, program: &str) -> Result<()> {
    let pseudo_language = languages::file_name(faultline_translation::PSEUDO_TAG);
    // Some hosts convert Markdown files or hide `package.json`.
    let unneeded = [
        ".br",
        ".gz",
        ".md",
        "package.json",
        SERVICE_WORKER_SCRIPT,
        &pseudo_language,
        HTML_FILE_NAME,
    ];

    let mut sizes = BTreeMap::new();
    for file in output::relative_files(dist)? {
        let is_link_preview = file.starts_with("lab/") && file.ends_with(".png");
        if file != "index.html"
            && !is_link_preview
            && !unneeded.iter().any(|end| file.ends_with(end))
        {
            let path = dist.join(&file);
            sizes.insert(
                file,
                path.with_added_extension("gz").metadata().or(path.metadata())?.len(),
            );
        }
    }

    Ok(fs::write(dist.join(program).join("files.json"), serde_json::to_string(&sizes)?)?)
}

/// Writes the service worker, with the list of the files that it may answer for.
pub fn write_service_worker(dist: &Path) -> Result<()> {
    const EMPTY_LIST: &str = "const FILES = [];";

    let mut files = output::relative_files(dist)?;
    let copies = [".br", ".gz"];
    files.retain(|file| {
        !file.starts_with(PROGRAM_DIR) && !copies.iter().any(|it| file.ends_with(it))
    });
    files.remove(SERVICE_WORKER_SCRIPT);

    let script = page::read_asset(SERVICE_WORKER_SCRIPT)?;
    ensure!(script.contains(EMPTY_LIST), "{SERVICE_WORKER_SCRIPT} lacks the line `{EMPTY_LIST}`");
    let list = format!("const FILES = {};", serde_json::to_string(&files)?);
    fs::write(dist.join(SERVICE_WORKER_SCRIPT), script.replace(EMPTY_LIST, &list))?;

    // A host would prefer a compressed copy of the script that this one replaces.
    for copy in copies.map(|it| dist.join(format!("{SERVICE_WORKER_SCRIPT}{it}"))) {
        if copy.exists() {
            fs::remove_file(copy)?;
        }
    }
    Ok(())
}

/// Renders a square SVG as a PNG.
fn render_png(svg: &str, size: u32) -> Result<Vec<u8>> {
    let tree = usvg::Tree::from_str(svg, &usvg::Options::default(), &usvg::Resolvers::default())?;
    let mut picture = tiny_skia::Pixmap::new(size, size).context("invalid icon size")?;
    let scale = size as f32 / tree.size().width();
    resvg::render(&tree, tiny_skia::Transform::from_scale(scale, scale), &mut picture.as_mut());
    picture.encode_png().map_err(|error| anyhow!("cannot encode the icon: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read_manifest() -> serde_json::Value {
        let text =
            fs::read_to_string(shell::repo_root().join("assets").join(MANIFEST_FILE_NAME)).unwrap();
        serde_json::from_str(&text).unwrap()
    }

    #[test]
    fn two_deployments_on_one_origin_install_as_separate_apps() {
        // An `id` in the manifest would be resolved against the origin, not against the manifest's URL. Without an
        // `id`, the start URL identifies the app.
        assert_eq!(read_manifest().get("id"), None);
        assert_eq!(read_manifest()["start_url"], "./");
    }

    #[test]
    fn the_npm_package_has_the_crate_version() {
        let text = fs::read_to_string(shell::repo_root().join("assets/package.json")).unwrap();
        let package: serde_json::Value = serde_json::from_str(&text).unwrap();
        assert_eq!(package["version"], env!("CARGO_PKG_VERSION"));
    }

    #[test]
    fn the_manifest_lists_exactly_the_built_icons() {
        let manifest = read_manifest();
        let icons: Vec<_> = icon_names().chain(["favicon.svg".to_owned()]).collect();
        let listed = manifest["icons"].as_array().unwrap().iter().map(|icon| icon["src"].clone());
        assert_eq!(listed.collect::<Vec<_>>(), icons);
    }
}
