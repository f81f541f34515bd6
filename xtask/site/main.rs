//! Builds the site for a deployment. `cargo xtask` runs this for `build`, `package` and `install`.
//!
//! It is a separate program because it draws pictures of the labs, and so must wait for the library to compile.

mod archive;
mod landing_pages;
mod offline;
mod single_file;
mod sizes;
mod split;
mod stills;

use anyhow::{Context, Result, ensure};
use clap::Parser;
use faultline_build::page::{self, BOOT_SCRIPT, Bindgen, Profile, SERVICE_WORKER_SCRIPT};
use faultline_build::site_url::SiteUrl;
use faultline_build::{esbuild, shell, sources};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Instant;

/// See `cargo xtask --help`.
#[derive(Parser)]
enum Task {
    Build {
        #[arg(long)]
        dev: bool,
        #[arg(long)]
        whole: bool,
        #[arg(long)]
        site: Option<SiteUrl>,
        #[arg(long)]
        out: Option<PathBuf>,
    },
    Single,
    Archive,
    CompleteTrunk,
}

fn main() -> ExitCode {
    shell::exit_code(match Task::parse() {
        Task::Build { dev, whole, site, out } => {
            let profile = match (dev, whole) {
                (true, _) => Profile::Quick,
                (false, true) => Profile::Unsplit,
                (false, false) => Profile::Split,
            };
            build(profile, site.as_ref(), &out.unwrap_or_else(page::dist))
        }
        Task::Single => single_file::write(&page::dist()),
        Task::Archive => archive::write(),
        Task::CompleteTrunk => complete_trunk(),
    })
}

/// Builds the site into `dist`. A build that fails leaves the previous site as it was.
fn build(profile: Profile, site: Option<&SiteUrl>, dist: &Path) -> Result<()> {
    let started = Instant::now();
    let is_replaceable = |files: Vec<String>| {
        files.iter().all(|file| file == single_file::FILE)
            || files.iter().any(|file| file == SERVICE_WORKER_SCRIPT)
    };
    ensure!(
        page::file_names(dist).map_or(true, is_replaceable),
        "{} is not a built page: choose another folder",
        dist.display()
    );

    let wasm = page::compile(profile)?;
    let new = dist.with_extension("new");
    let manifest = format!("<link rel=\"manifest\" href=\"{}\">", offline::MANIFEST);
    let mut parts = Vec::new();
    let program = page::assemble(&new, &sources::lab_ids()?, &manifest, |out| {
        match profile {
            Profile::Split => parts = split::write(&wasm, out)?,
            Profile::Unsplit | Profile::Quick => {
                page::generate_bindings(&mut Bindgen::new(), &wasm, out)?
            }
        }
        let modules = page::MODULES.map(|file| out.join(file));
        modules.iter().filter(|file| file.exists()).try_for_each(|file| esbuild::minify(file))?;
        stills::write(out)
    })?;
    let index = new.join("index.html");
    let html = stills::with_front_page(&fs::read_to_string(&index)?)?;
    fs::write(&index, landing_pages::with_canonical_url(&html, "", site)?)?;
    landing_pages::write(&new, site)?;
    offline::write(&new, &program)?;
    if profile != Profile::Quick {
        single_file::write(&new)?;
        eprintln!("compressing");
        sizes::compress(&new)?;
        sizes::report(&new, &program, &parts)?;
    }
    page::remove_folder(dist)?;
    fs::rename(&new, dist)?;
    eprintln!("built {} in {:.1} s", dist.display(), started.elapsed().as_secs_f64());
    Ok(())
}

/// Adds to Trunk's output the files that `index.html` does not list.
fn complete_trunk() -> Result<()> {
    let folder = std::env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
    let folder = folder.context("TRUNK_STAGING_DIR is not set: only Trunk runs this command")?;
    fs::write(folder.join(BOOT_SCRIPT), page::boot_script()?)?;
    // Without a list of files the service worker caches nothing.
    for script in [page::JOB_WORKER_SCRIPT, SERVICE_WORKER_SCRIPT] {
        fs::write(folder.join(script), page::asset(script)?)?;
    }
    faultline_build::font::write(&folder)?;
    faultline_build::editor::write(&folder)?;
    offline::write_manifest(&folder)?;
    landing_pages::write(&folder, None)?;
    sources::write(&sources::lab_ids()?, &folder)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn the_source_of_every_rule_of_every_lab_is_found() {
        for lab in faultline::labs::ALL {
            let found = faultline::play::sources::parse(&sources::file_content(lab.id).unwrap());
            let rules: BTreeSet<_> = lab.rulebook().rules.into_iter().map(|it| it.name).collect();
            assert_eq!(found.iter().map(|it| it.rule.clone()).collect::<BTreeSet<_>>(), rules);
            for source in found {
                assert!(!source.marks.is_empty(), "{}: {source:#?}", lab.id);
                assert!(source.lines.len() > 1, "{}: {source:#?}", lab.id);
            }
        }
    }
}
